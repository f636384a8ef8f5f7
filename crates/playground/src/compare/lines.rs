//! Finds the lines in which runs differ: of the Deployment and the objects around it, of its images, of the cluster, and of their inputs.
//!
//! Objects are compared as they are at the end, so it does not matter by which command a field was set.

use super::{Played, is_common};
use crate::command::{Command, Input};
use crate::format::clock;
use crate::headline::headline;
use crate::rollout::{owned_replica_sets, version};
use crate::scenario::{cluster_json, image_text};
use rollscope_api::deployment::Deployment;
use rollscope_api::value::{Data, Value};
use rollscope_api::yaml;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;
use rollscope_words::Language;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Values under these keys are the user's own text, which pictures leave out.
const PRIVATE: [&str; 5] = ["env", "args", "command", "annotations", "httpHeaders"];
/// The beginnings of paths that a title does without.
const OBVIOUS: [&str; 4] = ["strategy.rollingUpdate.", "strategy.", "template.spec.", "template."];
/// The first words of the names of commands whose effect shows in the objects.
const EDITS: [&str; 7] = ["apply", "create", "edit", "image", "patch", "scale", "set"];

/// A field with its value, such as `maxSurge: 3`, or an input with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Identifies the field in all runs.
    path: String,
    name: String,
    value: String,
    at: Option<SimTime>,
}

impl Line {
    pub(super) fn describe(&self, language: Language, hides_values: bool) -> String {
        let is_hidden = hides_values && self.path.split('.').any(|key| PRIVATE.contains(&key));
        match self.at {
            Some(at) => language.say("{} at {}", &[&self.name, &clock(at)]),
            None if is_hidden => format!("{}: …", self.name),
            None if self.name.ends_with("image") => format!("{}: {}", self.name, self.value.rsplit('/').next().unwrap_or_default()),
            None => format!("{}: {}", self.name, self.value),
        }
    }
}

/// Returns the lines of each run that not all others have.
pub(super) fn differing(played: &[Rc<Played>], keys: &[String]) -> Vec<Vec<Line>> {
    let all: Vec<Vec<Line>> = played.iter().zip(keys).map(|(run, key)| fields(run, key)).collect();
    let differs = |line: &&Line| !all.iter().all(|other| other.iter().any(|it| it.path == line.path && it.value == line.value));
    let mut titles: Vec<Vec<Line>> = all.iter().map(|lines| lines.iter().filter(differs).cloned().collect()).collect();
    for title in &mut titles {
        // Its parameters say so already.
        let has_parameters = title.iter().any(|line| line.path.starts_with("strategy.rollingUpdate."));
        title.retain(|line| !(has_parameters && line.path == "strategy.type"));
    }
    let own: Vec<Vec<&Input>> = played.iter().map(|run| run.changes().filter(|input| !is_common(played, input)).collect()).collect();
    let edit_times = |run: &Rc<Played>| run.changes().filter(|input| is_edit(input)).map(|input| input.at).collect::<BTreeSet<_>>();
    let has_common_past = played.iter().any(|run| run.changes().next().is_some_and(|first| is_common(played, first)));
    let differ_in_time = has_common_past && played.iter().any(|run| edit_times(run) != edit_times(&played[0]));
    let with_inputs = |lists_edits: bool| -> Vec<Vec<Line>> {
        let inputs = |index: usize| own[index].iter().filter(|input| lists_edits || !is_edit(input)).map(|input| of_input(input));
        titles.iter().enumerate().map(|(index, title)| inputs(index).chain(title.iter().cloned()).collect()).collect()
    };
    let short = with_inputs(differ_in_time);
    let is_ambiguous = |index: usize| (0..index).any(|other| short[other] == short[index] && own[other] != own[index]);
    if (0..short.len()).any(is_ambiguous) { with_inputs(true) } else { short }
}

fn is_edit(input: &Input) -> bool {
    match &input.command {
        Command::Apply(_) | Command::Edit { .. } => true,
        Command::Inject(inject) => matches!(inject.injection, Injection::Image { .. }),
        command => headline(command, "", None, Language::En).split(' ').next().is_some_and(|verb| EDITS.contains(&verb)),
    }
}

fn of_input(input: &Input) -> Line {
    let name = match &input.command {
        Command::Inject(inject) => inject.text.replace(['{', '}'], "").replace("\":", ": ").replace(",\"", ", ").replace('"', ""),
        Command::Apply(_) => "apply".to_string(),
        command => headline(command, "", None, Language::En),
    };
    Line { path: String::new(), name, value: String::new(), at: Some(input.at) }
}

fn fields(run: &Played, key: &str) -> Vec<Line> {
    let (mut lines, cluster) = (Vec::new(), &run.end);
    if let Some(d) = cluster.store().deployment(key) {
        add_deployment(cluster, d, &mut lines);
        add_images(cluster, d, &mut lines);
        for resource in [Resource::HorizontalPodAutoscalers, Resource::PodDisruptionBudgets, Resource::ResourceQuotas] {
            for object in cluster.store().list_in(resource, &d.metadata.namespace) {
                let name = format!("{}/{} ", resource.info().kind, object.metadata().name);
                add(object.to_value().get("spec"), &name, &|path| format!("{name}{path}"), &mut lines);
            }
        }
    }
    let mut settings = read(&cluster_json(&run.scenario.config));
    settings.set("images", Value::null());
    settings.set("release", run.scenario.config.release.name().into());
    add(Some(&settings), "cluster.", &str::to_string, &mut lines);
    lines
}

fn add_deployment(cluster: &Cluster, d: &Deployment, lines: &mut Vec<Line>) {
    let mut spec = d.to_value().get("spec").cloned().unwrap_or_default();
    spec.set("minReadySeconds", d.spec.min_ready_seconds.into());
    // An autoscaler's number is a result.
    if cluster.store().list_in(Resource::HorizontalPodAutoscalers, &d.metadata.namespace).next().is_some() {
        spec.set("replicas", Value::null());
    }
    let only_container = if let [only] = d.spec.template.spec.containers() { format!("containers.{}.", only.name) } else { String::new() };
    let name = |path: &str| {
        let path = OBVIOUS.iter().find_map(|start| path.strip_prefix(start)).unwrap_or(path);
        path.strip_prefix(&only_container).unwrap_or(path).to_string()
    };
    add(Some(&spec), "", &name, lines);
    // An only container is the same one in all runs, whatever its name.
    lines.iter_mut().filter(|_| !only_container.is_empty()).for_each(|line| line.path = line.path.replace(&only_container, "container."));
    lines.sort_by_key(|line| !line.path.starts_with("strategy."));
}

/// Adds how the newest image behaves, and the oldest one if that is another.
fn add_images(cluster: &Cluster, d: &Deployment, lines: &mut Vec<Line>) {
    let main = cluster.main_container();
    let new = main.of_deployment(d).map(|container| container.image.as_str());
    let old = owned_replica_sets(cluster, d).min_by_key(|rs| rs.metadata.uid).map(|rs| main.image_of_replica_set(rs));
    for (root, image) in [("new image.", new), ("old image.", old.or(new))] {
        let Some(image) = image else { continue };
        let behaviour = read(&image_text(&cluster.kubelets().image_behaviour(image)));
        add(Some(&behaviour), root, &|path| format!("{} {path}", version(image)), lines);
        if old == new {
            break;
        }
    }
}

fn read(json: &str) -> Value {
    yaml::parse_first(json).map(|document| document.value).unwrap_or_default()
}

/// Adds a line for each value below a mapping. `name` turns its path into what users read.
fn add(value: Option<&Value>, root: &str, name: &dyn Fn(&str) -> String, lines: &mut Vec<Line>) {
    let mut leaves = Vec::new();
    value.into_iter().for_each(|value| flatten(value, "", &mut leaves));
    lines.extend(leaves.into_iter().map(|(path, value)| Line { name: name(&path), path: format!("{root}{path}"), value, at: None }));
}

/// Items of a list go by their names if they have some.
fn flatten(value: &Value, path: &str, leaves: &mut Vec<(String, String)>) {
    let below = |key: &str| if path.is_empty() { key.to_string() } else { format!("{path}.{key}") };
    match &value.data {
        Data::Null => {}
        Data::Map(members) => members.iter().for_each(|(key, member)| flatten(member, &below(key), leaves)),
        Data::List(items) if items.iter().any(|item| item.as_map().is_some()) => {
            for (index, item) in items.iter().enumerate() {
                let (mut item, key) = (item.clone(), item.get("name").and_then(Value::as_str).map_or(index.to_string(), str::to_string));
                item.as_map_mut().and_then(|members| members.remove("name"));
                flatten(&item, &below(&key), leaves);
            }
        }
        Data::String(text) => leaves.push((path.to_string(), text.clone())),
        _ => leaves.push((path.to_string(), value.to_json().replace('"', ""))),
    }
}
