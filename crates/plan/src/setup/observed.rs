//! Measures start-up times and the room on nodes from the Pods and Nodes of a dump.

use super::subject::{Subject, selects};
use crate::given::StartUp;
use crate::input::{Input, count_at, name_of, namespace_of};
use crate::stuck::first_sentence;
use rollscope_api::labels::{Selector, label_selector_as_selector};
use rollscope_api::meta::Labels;
use rollscope_api::node::{ResourceList, Taint};
use rollscope_api::pod::PodSpec;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::time::Time;
use rollscope_api::value::Value;
use rollscope_cluster::resources::{add_all, pod_resources, resource_list};
use std::collections::BTreeMap;

/// A Pod that became ready later than this, or than its progress deadline, has probably been ready before.
const LONGEST_START_SECONDS: u32 = 600;

/// A node of a dump that has Pods of the Deployment, or may get some.
pub(super) struct ObservedNode {
    /// Its allocatable resources without the requests of other Pods. An amount may be negative.
    pub(super) left: ResourceList,
    pub(super) labels: Labels,
    pub(super) has_own_pods: bool,
    /// It is ready, not cordoned, and has no taint that keeps the Pods away.
    pub(super) is_open: bool,
}

/// Returns the shortest and the longest start-up, and the number of Pods that tell it. Pods with restarts do not.
pub(super) fn start_up(input: &Input, subject: &Subject) -> Option<(StartUp, u32)> {
    let deadline = count_at(&subject.deployment, &["spec", "progressDeadlineSeconds"]).filter(|seconds| *seconds < i32::MAX as u32);
    let longest = i64::from(deadline.unwrap_or(0).max(LONGEST_START_SECONDS));
    let seconds = |pod: &Value| {
        let statuses = pod.get("status")?.list("containerStatuses");
        let has_restarted = statuses.iter().any(|container| count_at(container, &["restartCount"]).unwrap_or(0) > 0);
        let seconds = since_true(pod, "Ready")?.0 - since_true(pod, "PodScheduled")?.0;
        (!has_restarted && (0..=longest).contains(&seconds)).then_some(seconds.unsigned_abs())
    };
    let times: Vec<u64> = input.of_kind("Pod").filter(|pod| is_own(pod, subject)).filter_map(seconds).collect();
    Some((StartUp { shortest_ms: times.iter().min()? * 1_000, longest_ms: times.iter().max()? * 1_000 }, times.len() as u32))
}

/// Returns `None` if the input has no nodes that say how large they are.
pub(super) fn nodes(input: &Input, subject: &Subject) -> Option<Vec<ObservedNode>> {
    let mut by_node: BTreeMap<&str, (ResourceList, bool)> = BTreeMap::new();
    for pod in input.of_kind("Pod") {
        let has_ended = pod.get("status").is_some_and(|status| ["Succeeded", "Failed"].contains(&status.text("phase")));
        let Some(spec) = pod.get("spec").filter(|_| !has_ended) else { continue };
        let (requested, has_own_pods) = by_node.entry(spec.text("nodeName")).or_default();
        if is_own(pod, subject) {
            *has_own_pods = true;
        } else {
            add_all(requested, &pod_resources(spec, "requests"));
            add_all(requested, &ResourceList::from([("pods".to_string(), Quantity::new(1, Format::DecimalSI))]));
        }
    }
    let (spec, selector) = (PodSpec::new(subject.pod_spec().clone()), node_selector(subject.pod_spec()));
    let observe = |node: &Value| {
        let mut left = Some(resource_list(node.at_path(&["status", "allocatable"]))).filter(|left| left.contains_key("cpu"))?;
        let (requested, has_own_pods) = by_node.get(name_of(node)).cloned().unwrap_or_default();
        left.iter_mut().for_each(|(name, amount)| requested.get(name).into_iter().for_each(|requested| amount.sub(requested)));
        let labels = node.at_path(&["metadata", "labels"]).map(Value::string_map).unwrap_or_default();
        Some(ObservedNode { left, has_own_pods, is_open: is_open(node, &spec) && selector.matches(&labels), labels })
    };
    let mut nodes: Vec<ObservedNode> = input.of_kind("Node").filter_map(observe).collect();
    // A closed node stays, so that the scheduler has something to refuse.
    if nodes.iter().any(|node| node.is_open || node.has_own_pods) {
        nodes.retain(|node| node.is_open || node.has_own_pods);
    }
    Some(nodes).filter(|nodes| !nodes.is_empty())
}

/// Returns the scheduler's message about a Pod of the Deployment that finds no node.
pub(super) fn unschedulable<'a>(input: &'a Input, subject: &Subject) -> Option<&'a str> {
    let mut conditions = input
        .of_kind("Pod")
        .filter(|pod| is_own(pod, subject))
        .flat_map(|pod| pod.get("status"))
        .flat_map(|status| status.list("conditions"));
    conditions.find(|condition| condition.text("reason") == "Unschedulable").map(|condition| first_sentence(condition.text("message")))
}

fn is_own(pod: &Value, subject: &Subject) -> bool {
    let owners = pod.get("metadata").map_or(&[][..], |metadata| metadata.list("ownerReferences"));
    // The name of a ReplicaSet is that of its Deployment and a hash. Selectors alone may overlap, as those of a canary do.
    let is_of_other = |owner: &Value| owner.text("name").rsplit_once('-').is_none_or(|(name, _)| name != name_of(&subject.deployment));
    namespace_of(pod) == namespace_of(&subject.deployment) && !owners.iter().any(is_of_other) && selects(&subject.deployment, pod)
}

/// Returns since when a condition of a Pod or a node is true.
fn since_true(object: &Value, kind: &str) -> Option<Time> {
    Time::parse(true_condition(object, kind)?.text("lastTransitionTime"))
}

fn true_condition<'a>(object: &'a Value, kind: &str) -> Option<&'a Value> {
    object.get("status")?.list("conditions").iter().find(|condition| (condition.text("type"), condition.text("status")) == (kind, "True"))
}

fn is_open(node: &Value, pod: &PodSpec) -> bool {
    let repels = |taint: &Value| {
        let [key, value, effect] = ["key", "value", "effect"].map(|part| taint.text(part).to_string());
        effect != "PreferNoSchedule" && Taint { key, value, effect, time_added: None }.toleration_in(pod).is_none()
    };
    let is_cordoned = node.at_path(&["spec", "unschedulable"]).and_then(Value::as_bool) == Some(true);
    let is_tainted = node.get("spec").is_some_and(|spec| spec.list("taints").iter().any(repels));
    true_condition(node, "Ready").is_some() && !is_cordoned && !is_tainted
}

fn node_selector(spec: &Value) -> Selector {
    let labels = spec.get("nodeSelector").cloned().unwrap_or_else(|| Value::map([]));
    label_selector_as_selector(Some(&Value::map([("matchLabels", labels)]))).unwrap_or_else(|_| Selector::nothing())
}
