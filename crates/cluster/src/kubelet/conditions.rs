//! The conditions of a Pod that its kubelet sets.

use ecow::{EcoString, eco_format};
use rollscope_api::pod::{GateCondition, Pod, PodCondition};
use rollscope_api::time::Time;

/// The kubelet's order. Conditions set by others follow.
const ORDER: [&str; 5] = ["PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"];

/// The status, reason and message of a condition.
pub(super) type Finding = (bool, &'static str, EcoString);

/// Sets Ready and ContainersReady of a Pod whose containers are all alike.
pub(super) fn set_ready(pod: &mut Pod, ready: bool, now: Time) {
    let finding = readiness(pod.spec.containers().iter().filter(|_| !ready).map(|container| container.name.as_str()));
    set_readiness(pod, finding, now);
}

/// Sets ContainersReady, and Ready, which also needs all readiness gates to be open.
pub(super) fn set_readiness(pod: &mut Pod, containers: Finding, now: Time) {
    let closed = |gate: &str| match pod.status.gate(gate) {
        None => Some(format!("corresponding condition of pod readiness gate {gate:?} does not exist.")),
        Some(false) => Some(format!("the status of pod readiness gate {gate:?} is not \"True\", but False")),
        Some(true) => None,
    };
    let closed: Vec<String> = pod.spec.readiness_gates().filter(|_| containers.0).filter_map(closed).collect();
    let ready = if closed.is_empty() { containers.clone() } else { (false, "ReadinessGatesNotReady", closed.join(", ").into()) };
    set(pod, "Ready", ready, now);
    set(pod, "ContainersReady", containers, now);
}

pub(super) fn set_gate(pod: &mut Pod, kind: &EcoString, status: bool, now: Time) {
    let condition = GateCondition { kind: kind.clone(), status, last_transition_time: now };
    match pod.status.gates.make_mut().iter_mut().find(|gate| gate.kind == *kind) {
        Some(gate) if gate.status == status => {}
        Some(gate) => *gate = condition,
        None => pod.status.gates.push(condition),
    }
}

/// Sets Ready after a gate has changed.
pub(super) fn judge_again(pod: &mut Pod, now: Time) {
    if let Some(containers) = pod.status.condition("ContainersReady") {
        set_readiness(pod, (containers.status, containers.reason, containers.message.clone()), now);
    }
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
    let observed_generation = pod.status.observed_generation;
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
