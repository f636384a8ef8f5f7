//! Columns and rows of Nodes, Events, ConfigMaps, quotas, budgets, Namespaces and Leases.

use super::{Column, NAME, column, wide};
use crate::event_times::EventTimes;
use crate::fields::{age, flag, items, members, name, number, plain, since_exact, text};
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;

pub(super) const NODE_COLUMNS: &[Column] = &[
    NAME,
    column("Status"),
    column("Roles"),
    column("Age"),
    column("Version"),
    wide("Internal-IP"),
    wide("External-IP"),
    wide("OS-Image"),
    wide("Kernel-Version"),
    wide("Container-Runtime"),
];
pub(super) const EVENT_COLUMNS: &[Column] = &[
    column("Last Seen"),
    column("Type"),
    column("Reason"),
    column("Object"),
    wide("Subobject"),
    wide("Source"),
    column("Message"),
    wide("First Seen"),
    wide("Count"),
    Column { name: "Name", wide: true, is_name: true },
];
pub(super) const CONFIG_MAP_COLUMNS: &[Column] = &[NAME, column("Data"), column("Age")];
pub(super) const QUOTA_COLUMNS: &[Column] = &[NAME, column("Request"), column("Limit"), column("Age")];
pub(super) const OLD_QUOTA_COLUMNS: &[Column] = &[NAME, column("Age"), column("Request"), column("Limit")];
pub(super) const BUDGET_COLUMNS: &[Column] =
    &[NAME, column("Min Available"), column("Max Unavailable"), column("Allowed Disruptions"), column("Age")];
pub(super) const NAMESPACE_COLUMNS: &[Column] = &[NAME, column("Status"), column("Age")];
pub(super) const LEASE_COLUMNS: &[Column] = &[NAME, column("Holder"), column("Age")];

/// Models `printNode`.
pub(super) fn node(release: Release, object: &Value, now: SimTime) -> Vec<String> {
    let ready = items(object, &["status", "conditions"]).iter().find(|c| text(c, &["type"]) == "Ready");
    let mut status = match ready.map(|c| text(c, &["status"])) {
        Some("True") => "Ready".to_string(),
        Some(_) => "NotReady".to_string(),
        None => "Unknown".to_string(),
    };
    if flag(object, &["spec", "unschedulable"]) {
        status.push_str(",SchedulingDisabled");
    }
    let info = |key: &str, default: &str| {
        let text = text(object, &["status", "nodeInfo", key]);
        if text.is_empty() { default.to_string() } else { text.to_string() }
    };
    let mut kernel = info("kernelVersion", "<unknown>");
    let architecture = info("architecture", "");
    if !architecture.is_empty() && release.has(Fact::NodesShowArchitecture) {
        kernel.push_str(&format!(" ({architecture})"));
    }
    let address = |kind: &str| {
        let found = items(object, &["status", "addresses"]).iter().find(|a| text(a, &["type"]) == kind);
        found.map_or("<none>", |address| text(address, &["address"])).to_string()
    };
    vec![
        name(object).to_string(),
        status,
        node_roles(object),
        age(object, now),
        info("kubeletVersion", ""),
        address("InternalIP"),
        address("ExternalIP"),
        info("osImage", "<unknown>"),
        kernel,
        info("containerRuntimeVersion", "<unknown>"),
    ]
}

/// Models `findNodeRoles`.
pub(crate) fn node_roles(object: &Value) -> String {
    let role = |(key, value): (&str, &Value)| match key.strip_prefix("node-role.kubernetes.io/") {
        Some(role) if !role.is_empty() => Some(role.to_string()),
        _ if key == "kubernetes.io/role" => value.as_str().filter(|role| !role.is_empty()).map(str::to_string),
        _ => None,
    };
    let mut roles: Vec<String> = members(object, &["metadata", "labels"]).into_iter().filter_map(role).collect();
    roles.sort();
    roles.dedup();
    if roles.is_empty() { "<none>".into() } else { roles.join(",") }
}

/// Models `printEvent`.
pub(super) fn event(object: &Value, now: SimTime) -> Vec<String> {
    let EventTimes { first, last, count } = EventTimes::of(object);
    let kind = text(object, &["involvedObject", "kind"]).to_lowercase();
    let target = match text(object, &["involvedObject", "name"]) {
        "" => kind,
        name => format!("{kind}/{name}"),
    };
    let source_part = |old, new| object.at_path(&["source", old]).and_then(Value::as_str).unwrap_or(object.text(new));
    let (component, host) = (source_part("component", "reportingComponent"), source_part("host", "reportingInstance"));
    let source = [component, host].into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ");
    vec![
        since_exact(last, now),
        text(object, &["type"]).to_string(),
        text(object, &["reason"]).to_string(),
        target,
        text(object, &["involvedObject", "fieldPath"]).to_string(),
        source,
        text(object, &["message"]).trim().to_string(),
        since_exact(first, now),
        count.to_string(),
        name(object).to_string(),
    ]
}

/// Models `printConfigMap`.
pub(super) fn config_map(object: &Value, now: SimTime) -> Vec<String> {
    let data = members(object, &["data"]).len() + members(object, &["binaryData"]).len();
    vec![name(object).to_string(), data.to_string(), age(object, now)]
}

/// Models `printResourceQuota`.
pub(super) fn resource_quota(release: Release, object: &Value, now: SimTime) -> Vec<String> {
    let (mut requests, mut limits) = (Vec::new(), Vec::new());
    for (resource, hard) in members(object, &["status", "hard"]) {
        let used = object.at_path(&["status", "used", resource]).map_or_else(|| "0".into(), plain);
        let cell = format!("{resource}: {used}/{}", plain(hard));
        if resource.starts_with("limits.") { limits.push(cell) } else { requests.push(cell) }
    }
    let mut cells = vec![name(object).to_string(), requests.join(", "), limits.join(", ")];
    cells.insert(if release.has(Fact::QuotaAgeIsLast) { 3 } else { 1 }, age(object, now));
    cells
}

/// Returns the cells that `printPodDisruptionBudget` prints.
pub(super) fn budget(object: &Value, now: SimTime) -> Vec<String> {
    let bound = |key: &str| object.at_path(&["spec", key]).map_or_else(|| "N/A".into(), plain);
    let allowed = number(object, &["status", "disruptionsAllowed"]).to_string();
    vec![name(object).to_string(), bound("minAvailable"), bound("maxUnavailable"), allowed, age(object, now)]
}

/// Models `printNamespace`.
pub(super) fn namespace(object: &Value, now: SimTime) -> Vec<String> {
    vec![name(object).to_string(), text(object, &["status", "phase"]).to_string(), age(object, now)]
}

/// Models `printLease`.
pub(super) fn lease(object: &Value, now: SimTime) -> Vec<String> {
    vec![name(object).to_string(), text(object, &["spec", "holderIdentity"]).to_string(), age(object, now)]
}
