//! The conditions of a Pod that its kubelet sets.

use ecow::{EcoString, eco_format};
use rollscope_api::pod::{Pod, PodCondition};
use rollscope_api::time::Time;

/// The kubelet's order. Conditions set by others follow.
const ORDER: [&str; 5] = ["PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"];

/// The status, reason and message of a condition.
pub(super) type Finding = (bool, &'static str, EcoString);

/// Sets Ready and ContainersReady of a Pod whose containers are all alike.
pub(super) fn set_ready(pod: &mut Pod, ready: bool, now: Time) {
    let finding = readiness(pod.spec.containers().iter().filter(|_| !ready).map(|container| container.name.as_str()));
    set(pod, "Ready", finding.clone(), now);
    set(pod, "ContainersReady", finding, now);
}

/// Judges a Pod by the names of its containers that are not ready.
pub(super) fn readiness<'a>(unready: impl Iterator<Item = &'a str>) -> Finding {
    let mut unready = unready.peekable();
    match unready.peek() {
        None => (true, "", EcoString::new()),
        Some(_) => (false, "ContainersNotReady", listing("containers with unready status", unready)),
    }
}

pub(super) fn listing<'a>(heading: &str, names: impl Iterator<Item = &'a str>) -> EcoString {
    eco_format!("{heading}: [{}]", names.collect::<Vec<_>>().join(" "))
}

/// Sets a condition without reason and message.
pub(super) fn set_plain(pod: &mut Pod, kind: &'static str, status: bool, now: Time) {
    set(pod, kind, (status, "", EcoString::new()), now);
}

/// Adds or replaces a condition. Keeps the time of the last transition if the status stays the same.
pub(super) fn set(pod: &mut Pod, kind: &'static str, (status, reason, message): Finding, now: Time) {
    let observed_generation = pod.metadata.generation;
    let mut condition = PodCondition { kind, status, observed_generation, last_transition_time: Some(now), reason, message };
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
