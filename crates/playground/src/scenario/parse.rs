//! Parses scenario files. Rejects everything unknown, and says at which line and column.

use super::cluster::read_cluster;
use super::dump::read_dump;
use super::duration::parse_duration;
use super::first_view::{FirstView, read_first_view};
use super::image::fit_to_kubelet;
use super::injection::read_injection;
use crate::command::{Command, Input};
use crate::shell;
use rollscope_api::hint::Hint;
use rollscope_api::value::{Data, Map, Position, Value};
use rollscope_api::yaml;
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::snapshot::Snapshot;
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::{EditCommand, Saved, arguments, split_words};
use rollscope_words::key;
use std::fmt;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// The file's name without `.yaml`.
    pub name: String,
    /// One sentence.
    pub about: String,
    pub config: ClusterConfig,
    /// Sorted by time.
    pub steps: Vec<Input>,
    /// The end of the scenario. No step is later.
    pub until: SimTime,
    pub view: FirstView,
}

/// The first error in a scenario file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    pub at: Position,
    pub message: Hint,
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.at.line, self.at.column, self.message)
    }
}

pub(crate) fn fail<T>(value: &Value, message: impl Into<Hint>) -> Result<T, ScenarioError> {
    Err(ScenarioError { at: value.at, message: message.into() })
}

fn quoted(text: &str) -> String {
    format!("{text:?}")
}

pub(super) fn fail_key<T>(value: &Value, message: impl Into<Hint>) -> Result<T, ScenarioError> {
    Err(ScenarioError { at: value.key_at, message: message.into() })
}

/// Parses a scenario. `file` is the name of its file without `.yaml`, if it has one: the scenario must have the same name.
pub fn parse(text: &str, file: Option<&str>) -> Result<Scenario, ScenarioError> {
    parse_with_dump(text, file, None)
}

/// Parses a scenario whose dump may be stored apart from it, as that of all branches of an experiment is.
pub(crate) fn parse_with_dump(text: &str, file: Option<&str>, stored: Option<&Rc<Snapshot>>) -> Result<Scenario, ScenarioError> {
    let root = document(text)?;
    let required = ["scenario", "name", "about", "steps", "until"];
    let members = object(&root, &required, &["cluster", "dump", "view"])?;
    let dump = match (members["scenario"].as_str(), members.get("dump")) {
        (Some("v1"), None) => None,
        (Some("v1"), Some(dump)) => return fail_key(dump, key("a dump needs scenario: v2")),
        (Some("v2"), dump) => dump.map(read_dump).transpose()?.or(stored.cloned()),
        _ => return fail(&members["scenario"], key("scenario must be v1 or v2")),
    };
    let name = text_of(&members["name"])?;
    if file.is_some_and(|file| file != name) {
        return fail(&members["name"], Hint::new("name must be the file's name without .yaml, {}", &[&quoted(file.unwrap_or_default())]));
    }
    let mut config = dump.map_or_else(ClusterConfig::default, ClusterConfig::of_snapshot);
    if let Some(cluster) = members.get("cluster") {
        config = read_cluster(cluster, config)?;
    }
    let start = config.start();
    let until = duration(&members["until"])?;
    let mut steps = read_steps(&members["steps"], start, until)?;
    let mut nodes = config.nodes;
    for (step, item) in steps.iter_mut().zip(members["steps"].items()) {
        step.command.prepare(&mut config);
        let (Command::Inject(injection), Some(written)) = (&mut step.command, item.get("inject")) else { continue };
        match &mut injection.injection {
            Injection::Node { name, .. } if config.snapshot.iter().flat_map(|it| it.nodes()).any(|node| node.metadata.name == *name) => {}
            Injection::Node { name, .. } if (1..=nodes).any(|number| *name == format!("node-{number}")) => {}
            Injection::Node { name, .. } => return fail(written, Hint::new("there is no {}", &[name])),
            Injection::Nodes(groups) if config.has_capacity() => nodes = nodes.max(groups.iter().map(|group| group.count).sum()),
            Injection::Nodes(_) => return fail(written, key("this needs a list of nodes in cluster")),
            Injection::Image { becomes, .. } => fit_to_kubelet(becomes, written.get("becomes").unwrap_or(written), config.kubelet)?,
            _ => {}
        }
    }
    let until = start + until;
    let view = members.get("view").map_or_else(|| Ok(FirstView::default()), |view| read_first_view(view, start, until))?;
    Ok(Scenario { name, about: text_of(&members["about"])?, config, steps, until, view })
}

/// Parses YAML that must have exactly one document and no duplicate keys.
pub(crate) fn document(text: &str) -> Result<Value, ScenarioError> {
    let mut documents = yaml::parse_documents(text).into_iter();
    let first = match documents.next() {
        Some(Ok(document)) => document,
        Some(Err(error)) => {
            // A text that begins with `{` has an error about JSON, although hardly anybody writes that.
            let error = yaml::parse_first(text).err().unwrap_or(error);
            return Err(ScenarioError { at: error.begins_at, message: error.message.into() });
        }
        None => return Err(ScenarioError { at: Position { line: 1, column: 1 }, message: key("empty file").into() }),
    };
    if let Some(duplicate) = first.duplicates.first() {
        return Err(ScenarioError { at: duplicate.position, message: Hint::new("key {} twice", &[&quoted(&duplicate.key)]) });
    }
    match documents.next() {
        None => Ok(first.value),
        Some(Ok(second)) => fail(&second.value, key("want one document")),
        Some(Err(error)) => Err(ScenarioError { at: error.position, message: error.message.into() }),
    }
}

/// Returns the members of a mapping. Fails if a required one is missing, or if there is one that is neither required nor optional.
pub(crate) fn object<'a>(value: &'a Value, required: &[&str], optional: &[&str]) -> Result<&'a Map, ScenarioError> {
    let Some(members) = value.as_map() else { return fail(value, key("want a mapping")) };
    let mut in_order: Vec<(&String, &Value)> = members.iter().collect();
    in_order.sort_by_key(|(_, member)| member.key_at);
    if let Some((key, member)) = in_order.iter().find(|(key, _)| !required.contains(&key.as_str()) && !optional.contains(&key.as_str())) {
        return fail_key(member, Hint::new("unknown key {}", &[&quoted(key)]));
    }
    match required.iter().find(|key| !members.contains_key(key)) {
        Some(key) => fail(value, Hint::new("missing key {}", &[&quoted(key)])),
        None => Ok(members),
    }
}

pub(crate) fn text_of(value: &Value) -> Result<String, ScenarioError> {
    match &value.data {
        Data::String(text) if !text.is_empty() => Ok(text.clone()),
        Data::Int(number) => Ok(number.to_string()),
        _ => fail(value, key("want text")),
    }
}

/// Parses one of several words.
pub(super) fn one_of<T: Clone>(value: &Value, allowed: &[(&str, T)]) -> Result<T, ScenarioError> {
    match allowed.iter().find(|(word, _)| value.as_str() == Some(word)) {
        Some((_, meaning)) => Ok(meaning.clone()),
        None => fail(value, Hint::new("want one of {}", &[&allowed.iter().map(|(word, _)| *word).collect::<Vec<_>>().join(", ")])),
    }
}

pub(super) fn duration(value: &Value) -> Result<Duration, ScenarioError> {
    let text = match &value.data {
        Data::String(text) => text.clone(),
        Data::Int(number) => number.to_string(),
        _ => return fail(value, key("want a duration such as 1m30s")),
    };
    match parse_duration(&text) {
        Some(duration) => Ok(duration),
        None => fail(value, Hint::new("bad duration {}", &[&quoted(&text)])),
    }
}

fn read_steps(value: &Value, start: SimTime, until: Duration) -> Result<Vec<Input>, ScenarioError> {
    let Data::List(items) = &value.data else { return fail(value, key("want a list")) };
    let mut steps: Vec<Input> = Vec::new();
    for item in items {
        let members = object(item, &["at"], &["apply", "run", "saved", "inject", "interrupt"])?;
        let at = duration(&members["at"])?;
        let command = read_command(item, members)?;
        let at = start + at;
        if steps.last().is_some_and(|before| at < before.at) {
            return fail(item, key("steps must be in order of time"));
        }
        if at > start + until {
            return fail(&members["at"], key("a step must not be after until"));
        }
        steps.push(Input { at, command });
    }
    Ok(steps)
}

fn read_command(item: &Value, members: &Map) -> Result<Command, ScenarioError> {
    let saved = members.get("saved");
    match (members.get("apply"), members.get("run"), members.get("inject"), members.get("interrupt")) {
        (Some(manifest), None, None, None) if saved.is_none() => Ok(Command::Apply(text_of(manifest)?.into())),
        (None, Some(run), None, None) => match saved {
            Some(saved) => Ok(Command::Edit { line: edit_line(run)?, saved: read_saved(saved)? }),
            None => Ok(Command::Kubectl(kubectl_line(run)?)),
        },
        (None, None, Some(inject), None) if saved.is_none() => Ok(Command::Inject(read_injection(inject)?)),
        (None, None, None, Some(interrupt)) if saved.is_none() && interrupt.as_bool() == Some(true) => Ok(Command::Interrupt),
        _ => fail(item, key("a step has one of apply, run and inject")),
    }
}

/// Parses the command line of a step with `saved`, which must be a `kubectl edit`.
fn edit_line(value: &Value) -> Result<String, ScenarioError> {
    let line = kubectl_line(value)?;
    let opens = arguments(&line).is_ok_and(|args| EditCommand::parse(&args).is_some());
    if opens { Ok(line) } else { fail(value, key("saved goes with kubectl edit")) }
}

/// Parses the result of an editor: a patch, `unchanged` or `empty`.
fn read_saved(value: &Value) -> Result<Saved, ScenarioError> {
    match &value.data {
        Data::Map(_) => Ok(Saved::Patch(value.clone())),
        Data::String(word) if word == "unchanged" => Ok(Saved::Unchanged),
        Data::String(word) if word == "empty" => Ok(Saved::Empty),
        _ => fail(value, key("saved is a patch, unchanged or empty")),
    }
}

fn kubectl_line(value: &Value) -> Result<String, ScenarioError> {
    let line = text_of(value)?;
    // Earlier releases took any words after `kubectl`. If the shell cannot run them, it says so at that step.
    let begins_with_kubectl = split_words(&line).is_ok_and(|words| words.first().is_some_and(|word| word == "kubectl"));
    match shell::check(&line) {
        Err(reason) if !begins_with_kubectl => fail(value, reason),
        _ => Ok(line),
    }
}

pub(super) fn controller(value: &Value) -> Result<Controller, ScenarioError> {
    let name = value.as_str().filter(|name| name.chars().all(|c| c.is_ascii_lowercase()));
    match name.and_then(Controller::of_kind) {
        Some(controller) => Ok(controller),
        None => fail(value, key("want one of deployment and replicaset")),
    }
}
