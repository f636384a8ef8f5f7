//! Describes Nodes. Leaves out: addresses, huge pages and ResourceSlices, which Nodes do not have here.

use super::layout::{each, fill, join, lines, rfc1123z, sorted_by};
use crate::commands::api_resources::has_leases;
use crate::context::Context;
use crate::fields::{age, at, items, members, name, namespace, plain, text};
use crate::tables::node_roles;
use rollscope_api::node::ResourceList;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::release::Fact;
use rollscope_api::time::Time;
use rollscope_api::value::Value;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::resources::{add_all, pod_resources, resource_list};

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
[Capacity:
{$capacity}]
[Allocatable:
{$allocatable}]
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
[  {$proxy}:\t]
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
    let pods = context.cluster.store().list(Resource::Pods).filter_map(Object::as_pod);
    let pods: Vec<Value> = pods.filter(|pod| pod.node_name == name(node) && !pod.has_ended()).map(|pod| pod.to_value()).collect();
    let room = resource_list(node.at_path(&["status", "allocatable"]));
    let pod_row = |pod: &Value| {
        let usage = Usage::of(std::slice::from_ref(pod));
        let [cpu, memory] = ["cpu", "memory"].map(|resource| usage.cells(resource, &room, PERCENTAGE_OF_ZERO));
        format!("  {}\t{}\t\t{cpu}\t{memory}\t{}", namespace(pod), name(pod), age(pod, context.cluster.now()))
    };
    let amounts = |key| lines(members(node, &["status", key]).into_iter().map(|(name, amount)| format!("  {name}:\t{}", plain(amount))));
    let taints = sorted_by(items(node, &["spec", "taints"]), "{effect},{key}").map(|taint| fill("{key}[={value}]:{effect}", taint, &[]));
    let parts: &[(&str, &str)] = &[
        ("roles", &node_roles(node)),
        ("taints", &join(taints, "\n\t")),
        ("lease", &lease(context, name(node)).unwrap_or_else(|reason| format!("Lease:\tFailed to get lease: {reason}"))),
        ("conditions", &each(CONDITION, items(node, &["status", "conditions"]))),
        ("addresses", &each("  {type}:\t{address}", items(node, &["status", "addresses"]))),
        ("capacity", &amounts("capacity")),
        ("allocatable", &amounts("allocatable")),
        ("proxy", if context.cluster.release().has(Fact::DescribeOmitsKubeProxy) { "" } else { "Kube-Proxy Version" }),
        ("count", &pods.len().to_string()),
        ("pods", &lines(pods.iter().map(pod_row))),
        ("totals", &Usage::of(&pods).totals(&room)),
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

/// The percentage that kubectl prints for a Pod on a Node without capacity. It is Go's result of a division by zero.
const PERCENTAGE_OF_ZERO: i64 = i64::MIN;

/// The requests and the limits of some Pods together.
struct Usage([ResourceList; 2]);

impl Usage {
    fn of(pods: &[Value]) -> Usage {
        Usage(["requests", "limits"].map(|kind| {
            let mut sum = ResourceList::new();
            pods.iter().for_each(|pod| add_all(&mut sum, &pod_resources(at(pod, &["spec"]), kind)));
            sum
        }))
    }

    /// Returns the rows of "Allocated resources". Extended resources, such as GPUs, have no percentages.
    fn totals(&self, room: &ResourceList) -> String {
        const STANDARD: [&str; 3] = ["cpu", "memory", "ephemeral-storage"];
        let standard = STANDARD.iter().map(|resource| format!("  {resource}\t{}", self.cells(resource, room, 0)));
        let extended = room.keys().filter(|name| *name != "pods" && !STANDARD.contains(&name.as_str())).map(|name| {
            let [requests, limits] = self.amounts(name);
            format!("  {name}\t{requests}\t{limits}")
        });
        lines(standard.chain(extended))
    }

    /// Returns `500m (12%)` for the requests and likewise for the limits. Percentages are cut off after floating-point arithmetic.
    fn cells(&self, resource: &str, room: &ResourceList, without_room: i64) -> String {
        let number = |amount: &Quantity| if resource == "cpu" { amount.milli_value() } else { amount.value() } as f64;
        let room = room.get(resource).filter(|room| room.sign() != 0);
        let cell =
            |amount: Quantity| format!("{amount} ({}%)", room.map_or(without_room, |room| (number(&amount) / number(room) * 100.0) as i64));
        self.amounts(resource).map(cell).join("\t")
    }

    fn amounts(&self, resource: &str) -> [Quantity; 2] {
        self.0.each_ref().map(|list| list.get(resource).cloned().unwrap_or_else(|| Quantity::new(0, Format::DecimalSI)))
    }
}
