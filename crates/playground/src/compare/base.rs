//! A scenario with one change of a Deployment, and scenarios that vary that change.

use super::played::find;
use super::variation::{Variation, has_field, set_field};
use super::{Played, Run};
use crate::branch::Branch;
use crate::command::{Command, Input, json_argument};
use crate::experiment::Experiment;
use crate::failures::{Failure, ImageFailure, failing};
use crate::images::injection;
use crate::manifest::Manifest;
use crate::release_change::{check_release, with_names_of};
use crate::rollout::deployment_of_pod;
use crate::scenario::{FirstView, Scenario};
use crate::series::is_over;
use rollscope_api::hint::Hint;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::kubelet::{Delay, ImageBehaviour};
use rollscope_cluster::time::SimTime;
use rollscope_words::key;
use std::collections::BTreeMap;
use std::time::Duration;

/// The `minReadySeconds` that is offered. A rollout is added no sooner after the last one, so that the old Pods stay available with it.
const WAIT_SECONDS: u64 = 30;

#[derive(Debug)]
pub struct Base {
    pub scenario: Scenario,
    /// `namespace/name`.
    pub deployment: String,
    /// The indices of the steps that create the Deployment, and that give it the template whose rollout is varied.
    creation: usize,
    change: usize,
    /// The moment right after that change.
    branch: Branch,
}

/// A variation that a page offers.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    pub label: Hint,
    /// A few words in English, or none.
    pub note: &'static str,
    pub variations: Vec<Variation>,
}

impl Base {
    /// Takes the last rollout of a scenario. If it only creates the Deployment, adds one. `name` may be empty for the first Deployment.
    pub fn of_scenario(scenario: Scenario, name: &str) -> Option<Base> {
        let mut experiment = Experiment::from_scenario(scenario.clone());
        experiment.branch_mut().seek(scenario.steps.last()?.at);
        experiment.branch_mut().look_ahead(&mut || true);
        let deployment = find(experiment.branch().samples(), name)?;
        let change = experiment.branch().new_templates(&deployment).skip(1).last();
        Base::new(experiment, &scenario, deployment, change)
    }

    /// Takes the next change in a copy of the shown branch: the draft, or one that is planned, under way or was the last thing to happen.
    /// Failing those, it adds the next version of the image. The scenario has the name and description of `like`.
    pub fn of_next_change(experiment: &Experiment, name: &str, draft: Option<&Manifest>, like: &Scenario) -> Option<Base> {
        let mut experiment = experiment.with_only_shown_branch();
        let given = experiment.branch().moment().inputs;
        draft.into_iter().for_each(|draft| _ = experiment.apply_manifest(draft.clone()));
        experiment.branch_mut().look_ahead(&mut || true);
        let branch = experiment.branch();
        let deployment = find(branch.samples(), name).or_else(|| find(branch.samples(), ""))?;
        let changes = || branch.new_templates(&deployment).skip(1);
        let is_last = |&index: &usize| !branch.inputs()[index + 1..].iter().any(|input| input.command.changes());
        let present = changes().last().filter(|index| draft.is_none() && (is_last(index) || !is_over(branch.cluster(), &deployment)));
        let change = changes().find(|&index| index >= given).or(present);
        Base::new(experiment, like, deployment, change)
    }

    fn new(mut experiment: Experiment, like: &Scenario, deployment: String, change: Option<usize>) -> Option<Base> {
        if change.is_none() {
            let branch = experiment.branch_mut();
            let last = branch.inputs().last()?.at.max(branch.now());
            let complete = branch.measure(&deployment, SimTime::START)?.completed_at;
            let settled = complete.map(|at| SimTime::from_millis(at.millis().next_multiple_of(1_000)) + Duration::from_secs(WAIT_SECONDS));
            branch.seek(last.max(settled.unwrap_or_default()));
            experiment.branch().next_rollout(&deployment).into_iter().for_each(|command| _ = experiment.apply(command));
        }
        let mut branch = experiment.branch().clone();
        let (creation, last) = (branch.new_templates(&deployment).next()?, branch.new_templates(&deployment).last()?);
        let (change, scenario) = (change.unwrap_or(last), branch.played(&like.name, &like.about));
        branch.go_to(branch.after_input(change)?);
        Some(Base { scenario, deployment, creation, change, branch })
    }

    pub fn change_at(&self) -> SimTime {
        self.scenario.steps[self.change].at
    }

    /// Returns the scenario with all of these variations.
    pub fn vary(&self, variations: &[Variation]) -> Result<Scenario, Hint> {
        let mut scenario = Scenario { view: FirstView::default(), ..self.scenario.clone() };
        // Other releases have other hashes, which commands may name.
        if let Some(release) =
            variations.iter().rev().find_map(|it| if let Variation::Release(release) = it { Some(*release) } else { None })
        {
            scenario.config.release = check_release(&scenario.config, release)?;
            scenario.steps = with_names_of(&scenario.config, &self.branch);
        }
        let (mut patch, mut after_creation, mut before, mut after) = (Value::null(), Vec::new(), Vec::new(), Vec::new());
        let (image, mut behaviour) = self.new_image();
        for variation in variations {
            match variation {
                Variation::Field(path, value) => {
                    let first = if is_for_new_pods_only(path) { self.change } else { self.creation };
                    self.set_in_manifests(&mut scenario.steps[first..], path, value)?;
                    match &scenario.steps[first].command {
                        Command::Apply(_) => {}
                        _ if first != self.change => after_creation.push(self.patch_of(path, value)),
                        _ if is_in_list(path) => before.push(self.patch_of(path, value)),
                        // One patch has them all, because maxSurge and maxUnavailable are only valid together.
                        _ => _ = set_field(patch.entry("spec"), path, value),
                    }
                }
                Variation::Ready(ready) => behaviour = with_ready(behaviour, ready.clone()),
                Variation::Image(failure) => behaviour = failing(&behaviour, *failure),
                Variation::NodeDown => after.extend(Failure::NodeDown(self.fullest_node()).commands(&self.branch, &"".into())),
                Variation::Drain => after.push(crate::failures::drain(&self.fullest_node())),
                Variation::Release(_) => {}
                Variation::Seed(seed) => scenario.config.seed = *seed,
            }
        }
        before.extend((!patch.is_null()).then(|| self.patch("merge", &patch)));
        before.extend((behaviour != self.new_image().1).then(|| injection(&image, &behaviour)));
        // Back to front, so that the indices stay right.
        for (index, beside, commands) in
            [(self.change + 1, self.change, after), (self.change, self.change, before), (self.creation + 1, self.creation, after_creation)]
        {
            let at = self.scenario.steps[beside].at;
            commands.iter().for_each(|command| _ = command.prepare(&mut scenario.config));
            scenario.steps.splice(index..index, commands.into_iter().map(|command| Input { at, command }));
        }
        Ok(scenario)
    }

    /// Fails unless a run of `vary` ends with the fields that were set.
    pub fn check(&self, variations: &[Variation], run: &Run) -> Result<(), Hint> {
        if let Some(message) = &run.refused {
            return Err(Hint::new("A command fails in {}: {}", &[&run.letter, message]));
        }
        let spec = spec_of(&run.played, &self.deployment);
        let is_missing = |variation: &&Variation| matches!(variation, Variation::Field(path, value) if !has_field(&spec, path, value));
        match variations.iter().find(is_missing) {
            Some(Variation::Field(path, _)) => {
                Err(Hint::new("spec.{} has no effect: there is no such field, or a later step sets it again.", &[&path.join(".")]))
            }
            _ => Ok(()),
        }
    }

    /// Returns common variations, without those that would change nothing.
    pub fn offers(&self) -> Vec<Offer> {
        let offer = |label: Hint, note: &'static str, settings: &str| Offer {
            label,
            note,
            variations: Variation::parse_all(settings).expect("the settings are valid"),
        };
        let bounds = |surge: &str, unavailable: &str, note: &'static str| {
            let label = Hint::new("maxSurge {}, maxUnavailable {}", &[&surge, &unavailable]);
            offer(label, note, &format!("maxSurge={surge},maxUnavailable={unavailable}"))
        };
        let d = self.branch.cluster().store().deployment(&self.deployment);
        let wait = self.wait_seconds(d.and_then(|d| d.spec.progress_deadline_seconds));
        let mut offers = vec![
            bounds("25%", "25%", key("the defaults")),
            bounds("25%", "0", key("never fewer available")),
            offer(key("type: Recreate").into(), key("all old Pods first"), "strategy=Recreate"),
            bounds("1", "0", key("one at a time")),
            bounds("100%", "0", key("all new Pods first")),
            offer(Hint::new("minReadySeconds {}", &[&wait]), "", &format!("{}={wait}", self.min_ready_seconds_field())),
        ];
        let spec = d.and_then(|d| d.to_value().get("spec").cloned());
        let is_so = |it: &Variation| matches!((it, &spec), (Variation::Field(path, value), Some(spec)) if has_field(spec, path, value));
        offers.retain(|offer| !offer.variations.iter().all(is_so));
        let one = |label: &'static str, variation: Variation| Offer { label: label.into(), note: "", variations: vec![variation] };
        offers.extend(self.new_image().1.ready.map(|ready| one(key("It starts twice as slowly"), Variation::Ready(Some(twice(ready))))));
        offers.extend([
            one(key("Its image cannot be pulled"), Variation::Image(ImageFailure::PullFails)),
            one(key("Its containers crash"), Variation::Image(ImageFailure::Crashes)),
            one(key("A node is lost"), Variation::NodeDown),
            one(key("A node is drained"), Variation::Drain),
        ]);
        let others = Release::ALL.into_iter().filter(|release| *release != self.scenario.config.release);
        offers.extend(others.map(|it| Offer { label: it.to_string().into(), note: "", variations: vec![Variation::Release(it)] }));
        offers
    }

    fn min_ready_seconds_field(&self) -> &'static str {
        if self.scenario.config.release.has(Fact::FirstDesign) { "spec.strategy.rollingUpdate.minReadySeconds" } else { "minReadySeconds" }
    }

    /// Returns a `minReadySeconds` within the progress deadline and, unless they are very young, the age of the old Pods.
    fn wait_seconds(&self, deadline: Option<i32>) -> u64 {
        let (cluster, now) = (self.branch.cluster(), self.branch.now());
        let own = cluster.store().pods().filter(|pod| deployment_of_pod(cluster, pod).as_ref() == Some(&self.deployment));
        let age = own.filter_map(|pod| Some(now.since(SimTime::from_api(pod.ready_since()?)).as_secs() / 5 * 5)).min();
        let limits = [age.filter(|age| *age > 0), deadline.map(|deadline| u64::from(deadline.unsigned_abs()) / 2)];
        limits.into_iter().flatten().fold(WAIT_SECONDS, u64::min)
    }

    fn new_image(&self) -> (String, ImageBehaviour) {
        let cluster = self.branch.cluster();
        let container = cluster.store().deployment(&self.deployment).and_then(|d| cluster.main_container().of_deployment(d));
        let image = container.map_or("", |container| &container.image);
        (image.to_string(), cluster.kubelets().image_behaviour(image))
    }

    /// Returns the node with the most Pods of the Deployment.
    fn fullest_node(&self) -> String {
        let (cluster, mut counts) = (self.branch.cluster(), BTreeMap::<&str, usize>::new());
        let own = cluster.store().pods().filter(|pod| deployment_of_pod(cluster, pod).as_ref() == Some(&self.deployment));
        own.filter(|pod| !pod.node_name.is_empty()).for_each(|pod| *counts.entry(&pod.node_name).or_default() += 1);
        counts.into_iter().rev().max_by_key(|(_, pods)| *pods).map_or("node-1", |(node, _)| node).to_string()
    }

    /// Later manifests would take the field back, so all get it.
    fn set_in_manifests(&self, steps: &mut [Input], path: &[String], value: &Value) -> Result<(), Hint> {
        let context = self.branch.cluster().namespace_of_context();
        for input in steps {
            let Command::Apply(manifest) = &mut input.command else { continue };
            let is_own = manifest.objects().iter().map(|object| object.kind == "Deployment" && object.key(context) == self.deployment);
            let Some(index) = is_own.into_iter().position(|is_own| is_own) else { continue };
            let mut objects = manifest.values();
            set_field(objects[index].entry("spec"), path, value)
                .ok_or_else(|| Hint::new("The manifest has no list item for spec.{}.", &[&path.join(".")]))?;
            *manifest = objects.iter().map(Value::to_yaml).collect::<Vec<_>>().join("---\n").into();
        }
        Ok(())
    }

    /// Returns a command that sets a field. Only a JSON patch can reach into a list.
    fn patch_of(&self, path: &[String], value: &Value) -> Command {
        let mut merge = Value::null();
        if set_field(merge.entry("spec"), path, value).is_some() {
            return self.patch("merge", &merge);
        }
        let add = Value::map([("op", "add".into()), ("path", format!("/spec/{}", path.join("/")).into()), ("value", value.clone())]);
        self.patch("json", &vec![add].into())
    }

    fn patch(&self, kind: &str, patch: &Value) -> Command {
        let (namespace, name) = self.deployment.split_once('/').unwrap_or_default();
        let patch = json_argument(&patch.to_json());
        Command::Kubectl(format!("kubectl patch deployment/{name} -n {namespace} --type={kind} -p {patch}"))
    }
}

/// Returns whether a field is set from the change on. Others are set from the start, so that the old Pods have them too.
fn is_for_new_pods_only(path: &[String]) -> bool {
    !matches!(path[0].as_str(), "template" | "replicas" | "selector") || path.last().is_some_and(|key| key == "image")
}

fn is_in_list(path: &[String]) -> bool {
    path.iter().any(|key| key.parse::<usize>().is_ok())
}

fn spec_of(played: &Played, key: &str) -> Value {
    played.end.store().deployment(key).and_then(|d| d.to_value().get("spec").cloned()).unwrap_or_default()
}

/// A container that is ready sooner must also run by then.
fn with_ready(behaviour: ImageBehaviour, ready: Option<Delay>) -> ImageBehaviour {
    let start = behaviour.start.clone().filter(|start| ready.as_ref().is_none_or(|ready| start.longest() <= ready.longest()));
    ImageBehaviour { start, ready, needs_lock: false, ..behaviour }
}

fn twice(delay: Delay) -> Delay {
    match delay {
        Delay::InTurn(list) => Delay::InTurn(list.into_iter().map(|time| time.saturating_mul(2)).collect()),
        Delay::Range(from, to) => Delay::Range(from.saturating_mul(2), to.saturating_mul(2)),
    }
}
