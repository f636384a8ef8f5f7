//! Columns and rows of Deployments, ReplicaSets and Pods.

use super::{Column, NAME, PodColumns, column, wide};
use crate::fields::{age, items, name, number, since_exact, text};
use rollscope_api::labels::{format_label_selector, label_selector_as_selector};
use rollscope_api::release::{Fact, Release};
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
pub(super) const OLD_DEPLOYMENT_COLUMNS: &[Column] = &[
    NAME,
    column("Desired"),
    column("Current"),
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
pub(super) fn deployment(release: Release, object: &Value, now: SimTime) -> Vec<String> {
    let status = |key: &str| number(object, &["status", key]);
    let (containers, images) = container_cells(object);
    let selector = label_selector_as_selector(object.at_path(&["spec", "selector"]));
    let desired = number(object, &["spec", "replicas"]);
    let sizes = match release.has(Fact::OldKubectlWords) {
        true => vec![desired.to_string(), status("replicas").to_string()],
        false => vec![format!("{}/{desired}", status("readyReplicas"))],
    };
    let others = vec![
        status("updatedReplicas").to_string(),
        status("availableReplicas").to_string(),
        age(object, now),
        containers,
        images,
        selector.map_or_else(|_| "<invalid>".into(), |selector| selector.to_string()),
    ];
    [vec![name(object).to_string()], sizes, others].concat()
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
pub(super) fn container_cells(object: &Value) -> (String, String) {
    let containers = items(object, &["spec", "template", "spec", "containers"]);
    let join = |key: &str| containers.iter().map(|container| text(container, &[key])).collect::<Vec<_>>().join(",");
    (join("name"), join("image"))
}

/// Gives the cells of `printPod`.
pub(super) fn pod(object: &Value, now: SimTime) -> Vec<String> {
    let PodColumns { ready, status, restarts, last_exit } = PodColumns::of(object);
    let restarts = if restarts != 0 && last_exit.is_some() {
        format!("{restarts} ({} ago)", since_exact(last_exit, now))
    } else {
        restarts.to_string()
    };
    let or_none = |text: &str| if text.is_empty() { "<none>".to_string() } else { text.to_string() };
    let ip = items(object, &["status", "podIPs"]).first().map(|ip| text(ip, &["ip"])).unwrap_or_default();
    vec![
        name(object).to_string(),
        ready,
        status,
        restarts,
        age(object, now),
        or_none(ip),
        or_none(text(object, &["spec", "nodeName"])),
        or_none(text(object, &["status", "nominatedNodeName"])),
        readiness_gates(object),
    ]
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
