//! Reads the labels, topology and room that the Pods of a Deployment need from nodes.

use super::nodes::is_given;
use rollscope_api::value::Value;
use rollscope_cluster::references::containers;
use rollscope_cluster::resources::pod_resources;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const HOSTNAME: &str = "kubernetes.io/hostname";
pub(super) const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

pub(crate) struct Workload {
    pub(super) replicas: usize,
    /// The labels that a node must have, each with the values that will do.
    pub(super) labels: BTreeMap<String, Vec<String>>,
    /// The labels that divide nodes into zones or the like.
    pub(super) topology_keys: BTreeSet<String>,
    /// Two of its Pods may be unable to share a node, because of anti-affinity or a host port.
    pub(super) is_exclusive: bool,
    pub(super) min_domains: usize,
    /// The requests of one Pod, including `pods`. CPU is in thousandths.
    pub(super) requests: BTreeMap<String, i64>,
}

impl Workload {
    pub(crate) fn read(spec: &Value, replicas: usize) -> Workload {
        let required = |kind: &str| spec.at_path(&["affinity", kind, REQUIRED]).map(Value::items).unwrap_or_default();
        let spread = spec.list("topologySpreadConstraints");
        let terms = required("podAffinity").iter().chain(required("podAntiAffinity")).chain(spread);
        let amounts = pod_resources(spec, "requests").into_iter().map(|(name, amount)| {
            let amount = if name == "cpu" { amount.milli_value() } else { amount.value() };
            (name, amount)
        });
        Workload {
            replicas,
            labels: required_labels(spec),
            topology_keys: terms.map(|term| term.text("topologyKey").to_string()).filter(|key| key != HOSTNAME).collect(),
            is_exclusive: !required("podAntiAffinity").is_empty() || has_host_port(spec),
            min_domains: spread.iter().filter_map(|term| term.get("minDomains")?.as_i64()?.try_into().ok()).max().unwrap_or(0),
            requests: amounts.chain([("pods".to_string(), 1)]).collect(),
        }
    }

    /// Returns the number of nodes or zones that its Pods need at least.
    pub(super) fn domains(&self) -> usize {
        self.min_domains.max(if self.is_exclusive { self.replicas } else { 0 })
    }
}

pub(crate) fn has_host_port(spec: &Value) -> bool {
    let key = if spec.get("hostNetwork").and_then(Value::as_bool) == Some(true) { "containerPort" } else { "hostPort" };
    containers(spec).flat_map(|container| container.list("ports")).any(|port| port.get(key).and_then(Value::as_i64).is_some_and(|n| n > 0))
}

/// Reads the nodeSelector and the first term of the required node affinity.
fn required_labels(spec: &Value) -> BTreeMap<String, Vec<String>> {
    let terms = spec.at_path(&["affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms"]).map(Value::items).unwrap_or_default();
    let expressions = terms.first().map(|term| term.list("matchExpressions")).unwrap_or_default().iter().filter_map(|expression| {
        let values: Vec<String> = expression.list("values").iter().filter_map(Value::as_str).map(str::to_string).collect();
        let beside = |step: i64| Some(vec![values.first()?.parse::<i64>().ok()?.checked_add(step)?.to_string()]);
        let values = match expression.text("operator") {
            "In" => Some(values).filter(|values| !values.is_empty()),
            "Exists" => Some(vec!["true".to_string()]),
            "Gt" => beside(1),
            "Lt" => beside(-1),
            _ => None,
        };
        Some((expression.text("key").to_string(), values?))
    });
    let selector = spec.get("nodeSelector").map(Value::string_map).unwrap_or_default().into_iter().map(|(key, value)| (key, vec![value]));
    expressions.chain(selector).filter(|(key, values)| key != HOSTNAME || !values.iter().any(|value| is_given(key, value))).collect()
}
