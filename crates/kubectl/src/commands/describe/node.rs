//! Describes Nodes. Leaves out: capacity, addresses and ResourceSlices, which Nodes do not have here.

use super::layout::{each, fill, join, lines, rfc1123z, sorted_by};
use crate::commands::api_resources::has_leases;
use crate::context::Context;
use crate::fields::{age, items, members, name, namespace, text};
use crate::tables::node_roles;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::time::Time;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

const NODE: &str = "
Name:\t{metadata.name}
Roles:\t{$roles}
Labels:\t{metadata.labels:labels|<none>}
Annotations:\t{metadata.annotations:annotations|<none>}
CreationTimestamp:\t{metadata.creationTimestamp:time}
Taints:\t{$taints|<none>}
Unschedulable:\t{spec.unschedulable|false}
{$lease}
[Conditions:
  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage
  ----\t------\t-----------------\t------------------\t------\t-------
{$conditions}]
Addresses:
[{$addresses}]
System Info:
  Machine ID:\t{status.nodeInfo.machineID}
  System UUID:\t{status.nodeInfo.systemUUID}
  Boot ID:\t{status.nodeInfo.bootID}
  Kernel Version:\t{status.nodeInfo.kernelVersion}
  OS Image:\t{status.nodeInfo.osImage}
  Operating System:\t{status.nodeInfo.operatingSystem}
  Architecture:\t{status.nodeInfo.architecture}
  Container Runtime Version:\t{status.nodeInfo.containerRuntimeVersion}
  Kubelet Version:\t{status.nodeInfo.kubeletVersion}
Non-terminated Pods:\t({$count} in total)
  Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge
  ---------\t----\t\t------------\t----------\t---------------\t-------------\t---
[{$pods}]
Allocated resources:
  (Total limits may be over 100 percent, i.e., overcommitted.)
  Resource\tRequests\tLimits
  --------\t--------\t------
{$totals}";

const CONDITION: &str = "  {type} \t{status} \t{lastHeartbeatTime:time} \t{lastTransitionTime:time} \t{reason} \t{message}";
const LEASE: &str = "Lease:\n  HolderIdentity:\t{spec.holderIdentity|<unset>}\n  AcquireTime:\t{$acquired}\n  RenewTime:\t{$renewed}";

pub(super) fn node(context: &Context<'_>, node: &Value) -> String {
    let runs_here =
        |pod: &Value| text(pod, &["spec", "nodeName"]) == name(node) && !matches!(text(pod, &["status", "phase"]), "Succeeded" | "Failed");
    let pods: Vec<Value> = context.cluster.api_list(Resource::Pods, None).iter().map(|pod| pod.to_value()).filter(runs_here).collect();
    let pod_row = |pod: &Value| {
        let [cpu, memory] = ["cpu", "memory"].map(|resource| usage(std::slice::from_ref(pod), resource, PERCENTAGE_OF_ZERO));
        format!("  {}\t{}\t\t{cpu}\t{memory}\t{}", namespace(pod), name(pod), age(pod, context.cluster.now()))
    };
    let taints = sorted_by(items(node, &["spec", "taints"]), "{effect},{key}").map(|taint| fill("{key}[={value}]:{effect}", taint, &[]));
    let totals = ["cpu", "memory", "ephemeral-storage"].map(|resource| format!("  {resource}\t{}", usage(&pods, resource, "0%")));
    let parts: &[(&str, &str)] = &[
        ("roles", &node_roles(node)),
        ("taints", &join(taints, "\n\t")),
        ("lease", &lease(context, name(node)).unwrap_or_else(|reason| format!("Lease:\tFailed to get lease: {reason}"))),
        ("conditions", &each(CONDITION, items(node, &["status", "conditions"]))),
        ("addresses", &each("  {type}:\t{address}", items(node, &["status", "addresses"]))),
        ("count", &pods.len().to_string()),
        ("pods", &lines(pods.iter().map(pod_row))),
        ("totals", &totals.join("\n")),
    ];
    fill(NODE, node, parts)
}

fn lease(context: &Context<'_>, node: &str) -> Result<String, String> {
    if !has_leases(context) {
        return Err(format!("the server could not find the requested resource (get leases.coordination.k8s.io {node})"));
    }
    let lease = context.cluster.api_get(Resource::Leases, "kube-node-lease", node).map_err(|error| error.message)?;
    let time = |key| micro_time(text(&lease, &["spec", key])).map_or("<unset>".into(), |at| rfc1123z(Some(at)));
    Ok(fill(LEASE, &lease, &[("acquired", &time("acquireTime")), ("renewed", &time("renewTime"))]))
}

/// Parses a time such as `2000-01-01T00:00:00.000000Z` and drops the fraction.
fn micro_time(text: &str) -> Option<Time> {
    let (seconds, _) = text.split_once('.').unwrap_or((text.strip_suffix('Z')?, ""));
    Time::parse(&format!("{seconds}Z"))
}

/// The percentage that kubectl prints for a Node without capacity. It is Go's result of a division by zero.
const PERCENTAGE_OF_ZERO: &str = "-9223372036854775808%";

/// Returns the cells for the requests and limits of a resource.
fn usage(pods: &[Value], resource: &str, percentage: &str) -> String {
    ["requests", "limits"].map(|list| format!("{} ({percentage})", total(pods, list, resource))).join("\t")
}

/// Sums up what all containers have for a resource in `list`, which is `requests` or `limits`. Models `getPodsTotalRequestsAndLimits`
/// without init containers.
fn total(pods: &[Value], list: &str, resource: &str) -> String {
    let mut sum: Option<Quantity> = None;
    for container in pods.iter().flat_map(|pod| items(pod, &["spec", "containers"])) {
        for (_, amount) in members(container, &["resources", list]).into_iter().filter(|(name, _)| *name == resource) {
            let Some(amount) = amount.as_str().and_then(|amount| Quantity::parse(amount).ok()) else { continue };
            match &mut sum {
                Some(sum) => sum.add(&amount),
                None => sum = Some(amount),
            }
        }
    }
    sum.unwrap_or_else(|| Quantity::new(0, Format::DecimalSI)).canonical()
}
