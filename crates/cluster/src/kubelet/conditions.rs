//! The conditions of a Pod that its kubelet sets.

use ecow::{EcoString, eco_format};
use rollscope_api::pod::{Pod, PodCondition};
use rollscope_api::time::Time;

/// The kubelet's order. Conditions set by others follow.
const ORDER: [&str; 5] = ["PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"];

/// Sets Ready and ContainersReady.
pub(super) fn set_ready(pod: &mut Pod, ready: bool, now: Time) {
    let (reason, message) = if ready {
        ("", EcoString::new())
    } else {
        let names: Vec<&str> = pod.spec.containers().iter().map(|c| c.name.as_str()).collect();
        ("ContainersNotReady", eco_format!("containers with unready status: [{}]", names.join(" ")))
    };
    for kind in ["Ready", "ContainersReady"] {
        let observed_generation = pod.metadata.generation;
        let condition =
            PodCondition { kind, status: ready, observed_generation, last_transition_time: Some(now), reason, message: message.clone() };
        put(pod, condition);
    }
}

/// Sets a condition without reason and message.
pub(super) fn set_plain(pod: &mut Pod, kind: &'static str, status: bool, now: Time) {
    let observed_generation = pod.metadata.generation;
    put(pod, PodCondition { kind, status, observed_generation, last_transition_time: Some(now), reason: "", message: EcoString::new() });
}

/// Adds or replaces a condition. Keeps the time of the last transition if the status stays the same.
fn put(pod: &mut Pod, mut condition: PodCondition) {
    let conditions = &mut pod.status.conditions;
    if let Some(old) = conditions.make_mut().iter_mut().find(|c| c.kind == condition.kind) {
        if old.status == condition.status {
            condition.last_transition_time = old.last_transition_time;
        }
        *old = condition;
    } else {
        let place = |kind: &str| ORDER.iter().position(|other| *other == kind).unwrap_or(ORDER.len());
        let index = conditions.iter().position(|c| place(c.kind) > place(condition.kind)).unwrap_or(conditions.len());
        conditions.reserve(ORDER.len().saturating_sub(conditions.len()));
        conditions.insert(index, condition);
    }
}
