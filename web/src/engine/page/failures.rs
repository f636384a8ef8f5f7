//! The panel of failures: what can fail, the consequences of the failure that the user looks at, and which ones are active.

mod consequence;
mod kinds;
mod sentences;

use super::Selection;
use super::forecast::Outlook;
use crate::engine::Engine;
use crate::words::{t, tf};
pub(crate) use consequence::Consequence;
use consequence::consequence;
pub(crate) use kinds::{FailureKind, GROUPS, Group};
use rollscope_playground::failures::{
    Controller, Failure, has_free_cpu, in_force, pod_selector, requests_cpu, unused_secret, used_secrets,
};
use rollscope_playground::manifest::{Manifest, ManifestObject};
use rollscope_playground::view::SetKind;
use rollscope_playground::view::{DeploymentView, Snapshot};
use rollscope_playground::what_if::Outcome;
pub(crate) use sentences::injection_label;
use sentences::{active_failure, sentence};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The group of the trial that tells what a failure would cost.
const TRIAL: &str = "failures";
/// The trial that begins a rollout after a failure that changes nothing by itself, and its group.
const NEXT_ROLLOUT: &str = "failures-next";
/// How long the first one waits, in milliseconds, so that none runs for names that the pointer only passes.
const TRIAL_DELAY_MS: f64 = 60.0;

/// The user's choices in the panel.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FailureChoices {
    pub targets: BTreeMap<FailureKind, String>,
    /// How many Pods fail; `None` for all.
    pub counts: BTreeMap<FailureKind, Option<usize>>,
    /// The name that Tab leads to.
    pub current: FailureKind,
    /// True if that name has the focus.
    pub has_focus: bool,
    /// The name under the pointer.
    pub pointed: Option<FailureKind>,
    /// The failure that is shown on the stage before it is injected.
    pub aimed: Option<FailureKind>,
    /// The failure that was just injected. The panel describes it until the user looks at another one.
    pub injected: Option<Injected>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Injected {
    pub kind: FailureKind,
    pub sentence: String,
}

impl FailureChoices {
    /// The failure that the panel describes before it is injected.
    fn described(&self) -> Option<FailureKind> {
        let focused = self.has_focus.then_some(self.current).filter(|_| self.injected.is_none());
        self.aimed.or(self.pointed).or(focused)
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FailuresView {
    pub active: Vec<ActiveFailure>,
    pub current: FailureKind,
    pub described: Option<FailureKind>,
    /// Says what was just injected, and how to see its effect.
    pub injected: Option<String>,
    /// The described failure. `None` if there is nothing that it could hit.
    pub possible: Option<PossibleFailure>,
    /// Says why the described failure is not possible, in case it is not.
    pub why_not: &'static str,
    /// The described failure, if it is aimed.
    pub aimed: Option<FailureKind>,
    /// Names of the Pods that the aimed failure would hit.
    pub aimed_pods: Rc<BTreeSet<String>>,
}

/// A failure that lasts until the user lifts it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ActiveFailure {
    pub text: String,
    /// A caveat about lifting the failure.
    pub note: Option<&'static str>,
    pub failure: Failure,
}

/// A failure that can be injected now.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PossibleFailure {
    /// Possible targets: the value and its label.
    pub targets: Vec<(String, String)>,
    /// The value of the chosen target.
    pub target: String,
    /// Possible numbers of Pods; empty for failures that are not about Pods.
    pub counts: Vec<Option<usize>>,
    pub count: Option<usize>,
    pub failure: Failure,
    /// Says what happens.
    pub sentence: String,
    /// True until the consequence is known.
    pub is_computing: bool,
    /// `None` while time runs and if no Deployment is shown.
    pub consequence: Option<Consequence>,
}

impl Engine {
    /// Computes the panel. Unless time runs, starts a trial of the described failure.
    pub(super) fn failures(&mut self, selection: &Selection, snapshot: &Snapshot, outlook: &Outlook) -> FailuresView {
        let images: BTreeSet<&str> = selection.draft.images().chain(snapshot.images.iter().map(String::as_str)).collect();
        let images: Vec<String> = images.into_iter().map(str::to_string).collect();
        let active = in_force(self.branch(), &images);
        let deployment = super::shown_deployment(snapshot, &selection.deployment);
        let context = Context { engine: self, selection, snapshot, deployment, active: &active };
        let choices = &selection.failures;
        let described = choices.described();
        let mut view = FailuresView {
            current: choices.current,
            described,
            injected: choices.injected.as_ref().filter(|_| described.is_none()).map(|injected| describe_injected(injected, outlook)),
            possible: described.filter(|kind| context.is_simulated(*kind)).and_then(|kind| context.possible(kind)),
            why_not: described.map_or("", |kind| kind.why_not(context.is_simulated(kind))),
            aimed: choices.aimed.filter(|_| !selection.is_playing),
            active: Vec::new(),
            aimed_pods: Rc::default(),
        };
        view.active = active.into_iter().map(|failure| active_failure(failure, self.branch(), &selection.draft)).collect();
        // Pods without a Deployment have no forecast.
        let has_forecast = |shown: &&DeploymentView| snapshot.deployments.iter().any(|deployment| deployment.key == shown.key);
        let deployment = deployment.filter(has_forecast).filter(|_| !selection.is_playing);
        self.try_failure(&mut view, deployment, &selection.draft, outlook);
        view
    }

    /// Runs a trial of the described failure and adds its consequence for the Deployment.
    fn try_failure(&mut self, view: &mut FailuresView, deployment: Option<&DeploymentView>, draft: &Manifest, outlook: &Outlook) {
        let (Some(kind), Some(possible), Some(deployment)) = (view.described, &mut view.possible, deployment) else {
            self.trials.start(&self.experiment, NEXT_ROLLOUT, 0.0, Vec::new());
            return self.trials.start(&self.experiment, TRIAL, 0.0, Vec::new());
        };
        let commands = possible.failure.commands(self.experiment.branch(), draft);
        let delay_ms = if view.aimed.is_some() { 0.0 } else { TRIAL_DELAY_MS };
        self.trials.start(&self.experiment, TRIAL, delay_ms, vec![(kind.id(), commands)]);
        let outcome = self.trials.outcome(TRIAL, kind.id(), &deployment.key);
        let has_next = outcome.as_ref().is_some_and(Outcome::changes_nothing);
        let next = has_next.then(|| (NEXT_ROLLOUT, self.experiment.branch().next_rollout(&deployment.key)));
        self.trials.start(&self.experiment, NEXT_ROLLOUT, 0.0, next.into_iter().collect());
        self.trials.continue_after(TRIAL, NEXT_ROLLOUT);
        let next = self.trials.outcome(NEXT_ROLLOUT, NEXT_ROLLOUT, &deployment.key);
        let anyway = match outlook {
            Outlook::Known { forecast, .. } => Some(forecast),
            Outlook::NoDeployment | Outlook::Computing => None,
        };
        possible.is_computing = outcome.is_none() || has_next && next.is_none();
        possible.consequence = outcome.as_ref().map(|outcome| consequence(outcome, deployment, anyway, next.as_ref()));
        view.aimed_pods = Rc::new(outcome.filter(|_| view.aimed.is_some()).into_iter().flat_map(|outcome| outcome.hit).collect());
    }
}

/// The inputs from which possible failures are computed.
struct Context<'a> {
    engine: &'a Engine,
    selection: &'a Selection,
    snapshot: &'a Snapshot,
    deployment: Option<&'a DeploymentView>,
    active: &'a [Failure],
}

impl Context<'_> {
    fn is_simulated(&self, kind: FailureKind) -> bool {
        kind.failure("", None, "").is_simulated(self.engine.branch().config())
    }

    /// Returns `None` if there is nothing to hit.
    fn possible(&self, kind: FailureKind) -> Option<PossibleFailure> {
        let choices = &self.selection.failures;
        let is_active = |target: &str| self.active.contains(&kind.failure(target, None, self.namespace()));
        let targets: Vec<(String, String)> = self.targets(kind).into_iter().filter(|(value, _)| !is_active(value)).collect();
        let chosen = choices.targets.get(&kind).and_then(|value| targets.iter().find(|(target, _)| target == value));
        let (target, label) = chosen.or(targets.first()).cloned()?;
        let first_count = if matches!(kind, FailureKind::DeletePods | FailureKind::EvictPods) { Some(1) } else { None };
        let count = choices.counts.get(&kind).copied().unwrap_or(first_count);
        let (branch, cluster) = (self.engine.branch(), self.engine.branch().cluster());
        let failure = match (kind.failure(&target, count, self.namespace()), self.deployment) {
            (Failure::Image(image, failure), Some(deployment)) if self.next_image().as_ref() == Some(&image) => {
                Failure::NextImage { deployment: deployment.key.clone(), image, failure }
            }
            (Failure::MissingSecret(_), Some(deployment)) if target == unused_secret(cluster, &deployment.key) => {
                Failure::NextSecret { deployment: deployment.key.clone(), name: target.clone() }
            }
            (Failure::NoRoom, Some(deployment)) if self.has_deployment() && !requests_cpu(cluster, &deployment.key) => {
                Failure::NextWithoutRoom(deployment.key.clone())
            }
            (failure, _) => failure,
        };
        Some(PossibleFailure {
            targets,
            target,
            counts: if kind.is_about_pods() { vec![Some(1), Some(2), Some(5), None] } else { Vec::new() },
            count,
            sentence: self.set_kind().reword(sentence(&failure, &label, failure.goes_unnoticed(branch, &self.selection.draft))),
            failure,
            is_computing: false,
            consequence: None,
        })
    }

    /// False if the stage is empty, or shows Pods without a Deployment.
    fn has_deployment(&self) -> bool {
        self.deployment.is_some_and(|shown| self.engine.branch().cluster().store().deployment(&shown.key).is_some())
    }

    /// The namespace of the Deployment.
    fn namespace(&self) -> &str {
        self.deployment.and_then(|deployment| deployment.key.split_once('/')).map_or("default", |(namespace, _)| namespace)
    }

    /// Possible targets, the most interesting one first: the value and its label.
    fn targets(&self, kind: FailureKind) -> Vec<(String, String)> {
        let named_alike = |name: String| (name.clone(), name);
        match kind {
            _ if kind.is_about_image() => self.image_targets(),
            _ if kind.is_about_node() => self.nodes(kind).into_iter().map(named_alike).collect(),
            _ if kind.is_about_pods() => self.pods(),
            FailureKind::NoRoom if has_free_cpu(self.engine.branch().cluster()) => vec![(String::new(), t("All nodes").to_string())],
            FailureKind::NoRoom => Vec::new(),
            FailureKind::MissingSecret => self.secrets(),
            FailureKind::Quota => self.quotas().into_iter().map(|pods| (pods.to_string(), tf("{} Pods", &[&pods]))).collect(),
            _ => {
                Controller::all().map(|controller| (controller.kind().to_lowercase(), self.set_kind().reword(controller.kind()))).collect()
            }
        }
    }

    fn set_kind(&self) -> SetKind {
        SetKind::of(self.engine.branch().cluster().release())
    }

    /// All images, and the next version of the Deployment's own. If its rollout is complete, no container is about to start, so that a
    /// failure of another image would have no effect yet. Then the next version is the first one.
    fn image_targets(&self) -> Vec<(String, String)> {
        let (images, next) = (self.images(), self.next_image());
        let mut targets: Vec<_> = images.iter().map(|image| (image.clone(), short_image(image, &images))).collect();
        let is_complete =
            self.deployment.is_some_and(|d| d.observed_generation == d.generation && [d.available, d.pods] == [d.replicas; 2]);
        if let Some(next) = next {
            let name = tf("{}, the next version", &[&short_image(&next, &images)]);
            targets.insert(if is_complete { 0 } else { targets.len() }, (next, name));
        }
        targets
    }

    /// The version that could follow the present one of the Deployment.
    fn next_image(&self) -> Option<String> {
        let cluster = self.engine.branch().cluster();
        let container = cluster.main_container().of_deployment(cluster.store().deployment(&self.deployment?.key)?)?;
        Some(self.engine.branch().next_image(&container.image))
    }

    /// The images that run the applications: first the Deployment's own, beginning with one of the draft that does not run yet.
    fn images(&self) -> Vec<String> {
        let drafts = || self.selection.draft.objects().iter().filter(|object| object.kind == "Deployment");
        let namespace = self.engine.branch().cluster().namespace_of_context();
        let own_draft = drafts().find(|object| self.deployment.is_none_or(|deployment| deployment.key == object.key(namespace)));
        let main = self.engine.branch().config().main_container;
        let image_of = |object: &ManifestObject| object.main_container(main).map(|container| container.image.clone());
        let running = |deployment: &DeploymentView| deployment.replica_sets.iter().map(|rs| rs.image.clone()).collect::<Vec<_>>();
        let own_running: Vec<String> = self.deployment.into_iter().flat_map(running).collect();
        let own_new = own_draft.and_then(image_of).filter(|image| !own_running.contains(image));
        let own = own_new.into_iter().chain(own_running);
        let others = drafts().filter_map(image_of).chain(self.snapshot.deployments.iter().flat_map(running));
        let mut images: Vec<String> = Vec::new();
        for image in own.chain(others) {
            if !images.contains(&image) {
                images.push(image);
            }
        }
        images
    }

    /// The nodes that can fail in this way, first those with most Pods of the Deployment.
    fn nodes(&self, kind: FailureKind) -> Vec<String> {
        let is_down = |name: &String| self.active.contains(&Failure::NodeDown(name.clone()));
        let is_drained = |name: &String| kind == FailureKind::DrainNode && self.active.contains(&Failure::Cordoned(name.clone()));
        let pods = || self.deployment.into_iter().flat_map(|deployment| &deployment.replica_sets).flat_map(|rs| rs.pods.iter());
        let names = self.snapshot.nodes.iter().map(|node| node.name.clone());
        let mut names: Vec<String> = names.filter(|name| !is_down(name) && !is_drained(name)).collect();
        names.sort_by_cached_key(|name| Reverse(pods().filter(|pod| *pod.node == **name).count()));
        names
    }

    /// Selectors for all Pods of the Deployment and for those of each ReplicaSet.
    fn pods(&self) -> Vec<(String, String)> {
        let Some(deployment) = self.deployment.filter(|deployment| deployment.pods > 0) else { return Vec::new() };
        let selector = |hash: Option<&str>| pod_selector(self.engine.branch().cluster(), &deployment.key, hash);
        let all = selector(None).map(|selector| (selector, deployment.name.clone()));
        let with_pods = deployment.replica_sets.iter().filter(|rs| rs.desired > 0 && !rs.hash.is_empty());
        let each = with_pods.filter_map(|rs| Some((selector(Some(&rs.hash))?, rs.tag.clone())));
        all.into_iter().chain(each).collect()
    }

    /// The Secrets that the Deployment uses, and one that its next revision could need.
    fn secrets(&self) -> Vec<(String, String)> {
        let Some(deployment) = self.deployment.filter(|_| self.has_deployment()) else { return Vec::new() };
        let cluster = self.engine.branch().cluster();
        let used = used_secrets(cluster, &deployment.key).into_iter().map(|name| (name.clone(), name));
        let unused = unused_secret(cluster, &deployment.key);
        used.chain([(unused.clone(), tf("{}, a new one", &[&unused]))]).collect()
    }

    /// Sizes of a quota: the Pods that the namespace holds now, a few more, and half as many. Empty if there is a quota.
    fn quotas(&self) -> Vec<u32> {
        let is_here = |key: &str| key.split_once('/').is_some_and(|(namespace, _)| namespace == self.namespace());
        if self.active.iter().any(|failure| matches!(failure, Failure::Quota(key, _) if is_here(key))) {
            return Vec::new();
        }
        let all = self.snapshot.deployments.iter().chain(&self.snapshot.loose).filter(|deployment| is_here(&deployment.key));
        let used: u32 = all.map(|deployment| deployment.pods + deployment.terminating).sum();
        let mut sizes = vec![used, used + 1, used + 2];
        sizes.extend((used > 1).then_some(used / 2));
        sizes
    }
}

/// `node-1 goes down. Play shows what follows.`
fn describe_injected(injected: &Injected, outlook: &Outlook) -> String {
    let hint = match outlook {
        Outlook::Known { is_at_rest: false, .. } => t("Play shows what follows."),
        Outlook::Known { .. } if injected.kind.is_about_image() => {
            t("Only containers that start from now on are affected: delete a Pod to see it.")
        }
        _ => return injected.sentence.clone(),
    };
    format!("{}{}{hint}", injected.sentence, t(" "))
}

/// An image's tag if all images have the same name, otherwise what follows the last slash.
fn short_image(image: &str, all: &[String]) -> String {
    let last = image.rsplit('/').next().unwrap_or(image);
    match last.split_once(':') {
        Some((name, tag)) if all.iter().all(|other| other.rsplit('/').next().and_then(|last| last.split(':').next()) == Some(name)) => {
            tag.to_string()
        }
        _ => last.to_string(),
    }
}
