//! Describes Pods and Pod templates.

use super::container::{container, resources};
use super::layout::{each, fill, join, lines, sorted_by};
use super::volumes::volume;
use super::workloads::controller;
use crate::context::Context;
use crate::fields::{NULL, at, items, members, plain, since, text, time};
use rollscope_api::release::Release;
use rollscope_api::value::Value;

const POD: &str = "
Name:\t{metadata.name}
Namespace:\t{metadata.namespace}
[Priority:\t{spec.priority}]
[Priority Class Name:\t{spec.priorityClassName}]
[Runtime Class Name:\t{spec.runtimeClassName}]
[Service Account:\t{spec.serviceAccountName}]
Node:\t{$node|<none>}
[Start Time:\t{status.startTime:time_if_set}]
Labels:\t{metadata.labels:labels|<none>}
Annotations:\t{metadata.annotations:annotations|<none>}
Status:\t{$status}
[Reason:\t{status.reason}]
[Message:\t{status.message}]
[SeccompProfile:\t{spec.securityContext.seccompProfile.type}]
IP:\t{status.podIP}
IPs:{$ips:below|\t<none>}
[Controlled By:\t{$controller}]
[NominatedNodeName:\t{status.nominatedNodeName}]
[{$resources}]
[Init Containers:\n{$init_containers}]
Containers:{$containers:below| <none>}
[Readiness Gates:\n  Type\tStatus\n{$gates}]
[Conditions:\n  Type\tStatus\n{$conditions}]
Volumes:{$volumes:below|\t<none>}
QoS Class:\t{$qos}
Node-Selectors:\t{spec.nodeSelector:labels|<none>}
Tolerations:\t{$tolerations|<none>}
[Topology Spread Constraints:\t{$spread}]";

const TERMINATING: &str = "Terminating (lasts {$age})\nTermination Grace Period:\t{metadata.deletionGracePeriodSeconds|0}s";

const TEMPLATE: &str = "
Pod Template:
  Labels:\t{metadata.labels:labels|<none>}
[  Annotations:\t{metadata.annotations:annotations}]
[  Service Account:\t{spec.serviceAccountName}]
[  Init Containers:\n{$init_containers}]
  Containers:{$containers:below| <none>}
  Volumes:{$volumes:below|\t<none>}
[  Topology Spread Constraints:\t{$spread}]
[  Priority Class Name:\t{spec.priorityClassName}]
  Node-Selectors:\t{spec.nodeSelector:labels|<none>}
  Tolerations:\t{$tolerations|<none>}
";

const SPREAD: &str = "{topologyKey}:{whenUnsatisfiable} when max skew {maxSkew|0} is exceeded[ for selector {labelSelector:selector}]";

pub(super) fn pod(context: &Context<'_>, pod: &Value) -> String {
    let status = match (text(pod, &["status", "phase"]), time(pod, &["metadata", "deletionTimestamp"])) {
        (phase @ ("Failed" | "Succeeded"), _) | (phase, None) => phase.to_string(),
        (_, deleted) => fill(TERMINATING, pod, &[("age", &since(deleted, context.cluster.now()))]),
    };
    let conditions = items(pod, &["status", "conditions"]);
    let gate = |gate: &Value| {
        let condition = conditions.iter().find(|condition| condition.get("type") == gate.get("conditionType"));
        fill("  {$type} \t{status|<none>} ", condition.unwrap_or(&NULL), &[("type", text(gate, &["conditionType"]))])
    };
    let amounts = resources(at(pod, &["spec"]), "  ");
    let own_resources = pod.at_path(&["spec", "resources"]).map(|_| fill("Resources:\n[{$amounts}]", pod, &[("amounts", &amounts)]));
    let parts: &[(&str, &str)] = &[
        ("node", &fill("[{spec.nodeName}/]{status.hostIP}", pod, &[])),
        ("status", &status),
        ("ips", &each("  IP:\t{ip}", items(pod, &["status", "podIPs"]))),
        ("controller", &controller(pod)),
        ("resources", &own_resources.unwrap_or_default()),
        ("gates", &lines(items(pod, &["spec", "readinessGates"]).iter().map(gate))),
        ("conditions", &each("  {type} \t{status} ", conditions)),
        ("qos", &qos_class(pod)),
    ];
    with_spec(context.cluster.release(), pod, Some(parts))
}

/// Describes a Pod template without aligning its columns. The text ends with a line break.
pub(crate) fn describe_pod_template(release: Release, template: &Value) -> String {
    with_spec(release, template, None)
}

/// Adds the parts that Pods and templates have in common. `pod_parts` is `None` for a template.
fn with_spec(release: Release, object: &Value, pod_parts: Option<&[(&str, &str)]>) -> String {
    let (layout, indent, next_constraint) = if pod_parts.is_some() { (POD, "  ", "\n\t") } else { (TEMPLATE, "   ", "\n  \t") };
    let list = |key| items(object, &["spec", key]);
    let containers = |key| lines(list(key).iter().map(|item| container(release, item, pod_parts.and(Some(object)), indent)));
    let constraints = sorted_by(list("topologySpreadConstraints"), "{topologyKey}").map(|constraint| fill(SPREAD, constraint, &[]));
    let parts: &[(&str, &str)] = &[
        ("init_containers", &containers("initContainers")),
        ("containers", &containers("containers")),
        ("volumes", &lines(list("volumes").iter().map(|item| volume(release, item, indent)))),
        ("tolerations", &join(sorted_by(list("tolerations"), "{key}").map(toleration), "\n\t")),
        ("spread", &join(constraints, next_constraint)),
    ];
    fill(layout, object, &[parts, pod_parts.unwrap_or_default()].concat())
}

fn toleration(toleration: &Value) -> String {
    let operator = if text(toleration, &["operator"]) == "Exists" { " op=Exists" } else { "" };
    fill("{key}[={value}][:{effect}]{$operator}[ for {tolerationSeconds}s]", toleration, &[("operator", operator)]).trim_start().into()
}

/// Returns the QoS class of the status, or computes it from requests and limits. Models `qos.GetPodQOS`.
fn qos_class(object: &Value) -> String {
    let status_class = text(object, &["status", "qosClass"]);
    if !status_class.is_empty() {
        return status_class.to_string();
    }
    let containers = || items(object, &["spec", "containers"]).iter().chain(items(object, &["spec", "initContainers"]));
    let resources = |container: &Value, list: &str| -> Vec<(String, String)> {
        let all = members(container, &["resources", list]).into_iter();
        all.filter(|(name, amount)| matches!(*name, "cpu" | "memory") && plain(amount) != "0").map(|(n, a)| (n.into(), plain(a))).collect()
    };
    if containers().all(|c| resources(c, "requests").is_empty() && resources(c, "limits").is_empty()) {
        return "BestEffort".into();
    }
    let is_guaranteed = containers().all(|c| {
        let (requests, limits) = (resources(c, "requests"), resources(c, "limits"));
        limits.len() == 2 && requests.iter().all(|request| limits.contains(request))
    });
    if is_guaranteed { "Guaranteed".into() } else { "Burstable".into() }
}
