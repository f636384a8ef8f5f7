//! Lists what happened to a cluster's objects: Events, changed conditions, failing Pods.
//!
//! Records are made from the changes of each step or input, so every record knows its moment.

use crate::pod_columns::pod_status;
use crate::pod_state::container_failure;
use crate::rollout::is_condition_good;
use ecow::{EcoString, eco_format};
use rollscope_api::deployment::DeploymentCondition;
use rollscope_api::event::Event;
use rollscope_api::meta::{ObjectMeta, Uid};
use rollscope_api::pod::{ContainerState, ContainerStatus, Pod};
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::object::Object;
use rollscope_cluster::time::SimTime;
use serde::{Deserialize, Serialize};

/// The reasons of Events about a volume that a Pod waits for. Its status does not show that.
pub(crate) const VOLUME_WARNINGS: [&str; 2] = ["FailedMount", "FailedAttachVolume"];

/// A place in the history of a branch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
pub struct Moment {
    /// Number of steps that the cluster has made before it.
    pub steps: usize,
    /// Number of inputs before it.
    pub inputs: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    pub at: SimTime,
    /// The moment right after it.
    pub moment: Moment,
    /// Kind and name: `Pod web-5d8f9c4b7d-x2x4z`.
    pub object: EcoString,
    pub kind: RecordKind,
}

#[derive(Clone, Debug, PartialEq)]
pub enum RecordKind {
    /// An Event was recorded, perhaps not for the first time.
    Event {
        warning: bool,
        reason: &'static str,
        message: EcoString,
        /// How often it had been recorded by then.
        count: u32,
        /// The scheduler or a kubelet reports normal progress. Each Pod has four such Events or more.
        is_routine: bool,
    },
    /// The status or reason of a condition changed.
    Condition {
        /// The condition's type.
        kind: EcoString,
        /// Empty if the condition was removed.
        status: EcoString,
        reason: EcoString,
        message: EcoString,
        /// The new status is the desired one.
        good: bool,
    },
    /// A Pod became unready, or one of its containers failed.
    Trouble {
        /// The STATUS that `kubectl get pods` prints.
        status: EcoString,
    },
}

impl Record {
    /// Returns whether `next_event` and `previous_event` stop here. They skip most Events of the API, because there are too many.
    pub(crate) fn is_stop(&self) -> bool {
        match self.kind {
            RecordKind::Event { reason, count, .. } => count == 1 && VOLUME_WARNINGS.contains(&reason),
            _ => true,
        }
    }
}

/// Returns the records of a step or an input that made these changes.
pub(crate) fn records(changes: &[Change], at: SimTime, moment: Moment) -> Vec<Record> {
    let mut records = Vec::new();
    for change in changes {
        let mut push = |object: EcoString, kind: RecordKind| records.push(Record { at, moment, object, kind });
        if let Some(pod) = newly_failing_pod(change) {
            push(named("Pod", &pod.metadata), RecordKind::Trouble { status: pod_status(pod).into() });
        }
        match (&change.old, &change.new) {
            (Some(Object::Event(old)), Some(Object::Event(new))) if is_mere_repetition(old, new) => {}
            (_, Some(Object::Event(event))) => {
                let object = eco_format!("{} {}", event.involved_object.kind, event.involved_object.name);
                let (warning, count) = (event.kind == "Warning", event.count.max(1) as u32);
                let is_routine = !warning && is_from_scheduler_or_node(event);
                push(object, RecordKind::Event { warning, reason: event.reason, message: event.message.clone(), count, is_routine });
            }
            (old, Some(Object::Deployment(new))) => {
                let old = match old {
                    Some(Object::Deployment(old)) => old.status.conditions.as_slice(),
                    _ => &[],
                };
                changed_conditions(old, &new.status.conditions, |kind| push(named("Deployment", &new.metadata), kind));
            }
            (Some(Object::Node(old)), Some(Object::Node(new))) if new.is_ready() != old.is_ready() => {
                let (kind, good) = ("Ready".into(), new.is_ready());
                let status = if good { "True" } else { "Unknown" }.into();
                push(
                    named("Node", &new.metadata),
                    RecordKind::Condition { kind, status, reason: EcoString::new(), message: EcoString::new(), good },
                );
            }
            _ => {}
        }
    }
    records
}

/// A failing probe repeats its Event for ever. So a Pod's Event gets another record only when its count reaches 2, 4, 8 and so on.
fn is_mere_repetition(old: &Event, new: &Event) -> bool {
    is_from_scheduler_or_node(new) && old.count.checked_ilog2() == new.count.checked_ilog2()
}

/// The only other Event about a Pod is that of its eviction.
fn is_from_scheduler_or_node(event: &Event) -> bool {
    event.involved_object.kind == "Pod" && event.reason != "TaintManagerEviction"
}

/// Returns the changed Pod if it just became unready, or if one of its containers just failed. Ignores Pods that are being deleted.
pub(crate) fn newly_failing_pod(change: &Change) -> Option<&Pod> {
    let (Some(Object::Pod(old)), Some(Object::Pod(new))) = (&change.old, &change.new) else { return None };
    let container_failed = container_failure(new).is_some() && container_failure(old).is_none();
    let became_unready = old.ready_since().is_some() && new.ready_since().is_none();
    (new.metadata.deletion_timestamp.is_none() && (container_failed || became_unready || was_killed_by_probe(old, new))).then_some(new)
}

/// The kubelet stops such a container and starts it again in one sync, so its status goes from one run straight to the next.
fn was_killed_by_probe(old: &Pod, new: &Pod) -> bool {
    let any = |old: &[ContainerStatus], new: &[ContainerStatus]| {
        old.iter().zip(new).any(|(old, new)| old.restart_count < new.restart_count && matches!(old.state, ContainerState::Running { .. }))
    };
    let (old, new) = (&old.status, &new.status);
    any(&old.container_statuses, &new.container_statuses) || any(&old.init_container_statuses, &new.init_container_statuses)
}

fn named(kind: &str, metadata: &ObjectMeta) -> EcoString {
    eco_format!("{kind} {}", metadata.name)
}

fn changed_conditions(old: &[DeploymentCondition], new: &[DeploymentCondition], mut push: impl FnMut(RecordKind)) {
    for condition in new {
        let before = old.iter().find(|other| other.kind == condition.kind);
        if before.is_none_or(|before| (&before.status, &before.reason) != (&condition.status, &condition.reason)) {
            push(RecordKind::Condition {
                kind: condition.kind.clone(),
                status: condition.status.clone(),
                reason: condition.reason.clone(),
                message: condition.message.clone(),
                good: is_condition_good(&condition.kind, &condition.status),
            });
        }
    }
    for removed in old.iter().filter(|condition| !new.iter().any(|other| other.kind == condition.kind)) {
        let (kind, good) = (removed.kind.clone(), removed.kind == "ReplicaFailure");
        push(RecordKind::Condition { kind, status: EcoString::new(), reason: EcoString::new(), message: EcoString::new(), good });
    }
}

/// The creation of an object, or a change of a ReplicaSet's size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Origin {
    pub(crate) uid: Uid,
    /// The moment right after it.
    pub(crate) moment: Moment,
}

/// Returns the origins of Deployments, ReplicaSets and Pods in the changes of a step or an input.
pub(crate) fn origins(changes: &[Change], moment: Moment) -> impl Iterator<Item = Origin> {
    let uid = |change: &Change| match (&change.old, change.new.as_ref()?) {
        (None, new @ (Object::Deployment(_) | Object::ReplicaSet(_) | Object::Pod(_))) => Some(new.metadata().uid),
        (Some(Object::ReplicaSet(old)), Object::ReplicaSet(new)) => (old.spec.replicas != new.spec.replicas).then_some(new.metadata.uid),
        _ => None,
    };
    changes.iter().filter_map(uid).map(move |uid| Origin { uid, moment })
}
