//! Columns and rows of Deployments, ReplicaSets and Pods.

use super::{Column, NAME, column, wide};
use crate::fields::{age, exact_time, flag, items, name, number, since_exact, text};
use rollscope_api::labels::{format_label_selector, label_selector_as_selector};
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;

pub(super) const DEPLOYMENT_COLUMNS: &[Column] = &[
    NAME,
    column("Ready"),
    column("Up-to-date"),
    column("Available"),
    column("Age"),
    wide("Containers"),
    wide("Images"),
    wide("Selector"),
];
pub(super) const REPLICA_SET_COLUMNS: &[Column] =
    &[NAME, column("Desired"), column("Current"), column("Ready"), column("Age"), wide("Containers"), wide("Images"), wide("Selector")];
pub(super) const POD_COLUMNS: &[Column] = &[
    NAME,
    column("Ready"),
    column("Status"),
    column("Restarts"),
    column("Age"),
    wide("IP"),
    wide("Node"),
    wide("Nominated Node"),
    wide("Readiness Gates"),
];

/// Models `printDeployment`.
pub(super) fn deployment(object: &Value, now: SimTime) -> Vec<String> {
    let status = |key: &str| number(object, &["status", key]);
    let (containers, images) = container_cells(object);
    let selector = label_selector_as_selector(object.at_path(&["spec", "selector"]));
    vec![
        name(object).to_string(),
        format!("{}/{}", status("readyReplicas"), number(object, &["spec", "replicas"])),
        status("updatedReplicas").to_string(),
        status("availableReplicas").to_string(),
        age(object, now),
        containers,
        images,
        selector.map_or_else(|_| "<invalid>".into(), |selector| selector.to_string()),
    ]
}

/// Models `printReplicaSet`.
pub(super) fn replica_set(object: &Value, now: SimTime) -> Vec<String> {
    let (containers, images) = container_cells(object);
    vec![
        name(object).to_string(),
        number(object, &["spec", "replicas"]).to_string(),
        number(object, &["status", "replicas"]).to_string(),
        number(object, &["status", "readyReplicas"]).to_string(),
        age(object, now),
        containers,
        images,
        format_label_selector(object.at_path(&["spec", "selector"])),
    ]
}

/// Models `layoutContainerCells`.
fn container_cells(object: &Value) -> (String, String) {
    let containers = items(object, &["spec", "template", "spec", "containers"]);
    let join = |key: &str| containers.iter().map(|container| text(container, &[key])).collect::<Vec<_>>().join(",");
    (join("name"), join("image"))
}

/// Gives the cells of `printPod`.
pub(super) fn pod(object: &Value, now: SimTime) -> Vec<String> {
    let statuses = items(object, &["status", "containerStatuses"]);
    let total = items(object, &["spec", "containers"]).len() + sidecars(object).len();
    let count: i64 = statuses.iter().map(|status| number(status, &["restartCount"])).sum();
    let last = statuses.iter().filter_map(|status| exact_time(status, &["lastState", "terminated", "finishedAt"])).max();
    let restarts = if count != 0 && last.is_some() { format!("{count} ({} ago)", since_exact(last, now)) } else { count.to_string() };
    let or_none = |text: &str| if text.is_empty() { "<none>".to_string() } else { text.to_string() };
    let ip = items(object, &["status", "podIPs"]).first().map(|ip| text(ip, &["ip"])).unwrap_or_default();
    vec![
        name(object).to_string(),
        format!("{}/{total}", statuses.iter().filter(|status| is_serving(status)).count()),
        status_cell(object),
        restarts,
        age(object, now),
        or_none(ip),
        or_none(text(object, &["spec", "nodeName"])),
        or_none(text(object, &["status", "nominatedNodeName"])),
        readiness_gates(object),
    ]
}

/// Returns the names of the init containers that keep running.
fn sidecars(object: &Value) -> Vec<&str> {
    let init = items(object, &["spec", "initContainers"]).iter();
    init.filter(|container| text(container, &["restartPolicy"]) == "Always").map(|container| text(container, &["name"])).collect()
}

/// Returns the column STATUS. A deletion counts most, then the first container that is not running, then the Pod's own status.
fn status_cell(pod: &Value) -> String {
    let (phase, reason) = (text(pod, &["status", "phase"]), text(pod, &["status", "reason"]));
    let is_deleted = pod.at_path(&["metadata", "deletionTimestamp"]).is_some();
    let conditions = items(pod, &["status", "conditions"]);
    let has_condition = |kind, key, value| conditions.iter().any(|c| text(c, &["type"]) == kind && text(c, &[key]) == value);
    let statuses = items(pod, &["status", "containerStatuses"]);
    let serves = statuses.iter().any(is_serving);
    let failure = statuses.iter().find(|status| number(status, &["state", "terminated", "exitCode"]) != 0).and_then(why_not_running);
    let first = statuses.iter().find_map(why_not_running);
    String::from(match first.as_deref() {
        _ if is_deleted && reason == "NodeLost" => "Unknown",
        _ if is_deleted && !matches!(phase, "Failed" | "Succeeded") => "Terminating",
        Some("Completed") if serves && has_condition("Ready", "status", "True") => "Running",
        Some("Completed") => failure.as_deref().unwrap_or(if serves { "NotReady" } else { "Completed" }),
        Some(why) => why,
        None if has_condition("PodScheduled", "reason", "SchedulingGated") => "SchedulingGated",
        None if reason.is_empty() => phase,
        None => reason,
    })
}

fn is_serving(status: &Value) -> bool {
    flag(status, &["ready"]) && status.at_path(&["state", "running"]).is_some()
}

fn why_not_running(status: &Value) -> Option<String> {
    match text(status, &["state", "waiting", "reason"]) {
        "" => status.at_path(&["state", "terminated"]).map(termination_reason),
        reason => Some(reason.to_string()),
    }
}

fn termination_reason(terminated: &Value) -> String {
    let (reason, signal) = (text(terminated, &["reason"]), number(terminated, &["signal"]));
    match signal {
        _ if !reason.is_empty() => reason.to_string(),
        0 => format!("ExitCode:{}", number(terminated, &["exitCode"])),
        _ => format!("Signal:{signal}"),
    }
}

fn readiness_gates(object: &Value) -> String {
    let gates = items(object, &["spec", "readinessGates"]);
    if gates.is_empty() {
        return "<none>".into();
    }
    let is_true = |gate: &&Value| {
        let of_gate = |c: &&Value| text(c, &["type"]) == text(gate, &["conditionType"]);
        items(object, &["status", "conditions"]).iter().find(of_gate).is_some_and(|c| text(c, &["status"]) == "True")
    };
    format!("{}/{}", gates.iter().filter(is_true).count(), gates.len())
}
