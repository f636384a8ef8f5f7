//! The scheduler of the node model: assigns Pods to nodes in turn, and skips nodes that cannot take them.

use super::NodeModel;
use crate::apiserver::store::Change;
use crate::cluster::Cluster;
use crate::object::Object;
use ecow::EcoString;
use rollscope_api::meta::Uid;
use rollscope_api::node::{Node, Taint};
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;
use std::cmp::Ordering;

impl Cluster {
    /// Binds new Pods, after Pods that no node could take if a node has changed since. Returns whether there were any.
    pub(crate) fn bind_new_pods(&mut self) -> bool {
        let mut pods = std::mem::take(&mut self.nodes.new_pods);
        if std::mem::take(&mut self.nodes.nodes_changed) {
            pods.splice(0..0, std::mem::take(&mut self.nodes.unschedulable_pods));
        }
        for &uid in &pods {
            self.bind_pod(uid);
        }
        !pods.is_empty()
    }

    fn bind_pod(&mut self, uid: Uid) {
        let Some(state) = self.nodes.pods.get(&uid) else { return };
        let pod = state.pod.clone();
        let node: EcoString = if pod.node_name.is_empty() {
            let Some(name) = self.next_node(&pod) else {
                self.nodes.unschedulable_pods.push(uid);
                return;
            };
            self.nodes.last_used_node = name.clone();
            self.assign_pod(&pod, name.clone());
            name
        } else {
            pod.node_name.clone()
        };
        if !self.nodes.is_down(&node) {
            self.accept(uid);
        }
    }

    /// Returns the first node after the one used last that can run the Pod. After the highest number comes the lowest again.
    fn next_node(&self, pod: &Pod) -> Option<EcoString> {
        let NodeModel { in_turn, last_used_node, .. } = &self.nodes;
        let next = in_turn.partition_point(|node| by_number(&node.metadata.name, last_used_node).is_le());
        let (before, after) = in_turn.split_at(next);
        after.iter().chain(before).find(|node| can_run(node, pod)).map(|node| node.metadata.name.clone())
    }
}

impl NodeModel {
    /// Adds, replaces or removes a node in the scheduler's list.
    pub(super) fn update_node(&mut self, change: &Change) {
        self.nodes_changed = true;
        let index = self.in_turn.partition_point(|node| by_number(&node.metadata.name, change.key()).is_lt());
        if change.old.is_some() {
            self.in_turn.remove(index);
        }
        if let Some(Object::Node(node)) = &change.new {
            self.in_turn.insert(index, node.clone());
        }
    }
}

/// Compares names such that node-2 comes before node-10.
pub(super) fn by_number(a: &str, b: &str) -> Ordering {
    a.len().cmp(&b.len()).then_with(|| a.cmp(b))
}

/// Returns whether a node is Ready, not cordoned, and has no NoSchedule or NoExecute taint that the Pod does not tolerate.
fn can_run(node: &Node, pod: &Pod) -> bool {
    let blocks = |taint: &&Taint| taint.effect == "NoSchedule" || taint.effect == "NoExecute";
    node.is_ready() && !node.unschedulable && node.taints.iter().filter(blocks).all(|taint| tolerates(pod, taint))
}

/// Models `v1helper.TolerationsTolerateTaint`.
fn tolerates(pod: &Pod, taint: &Taint) -> bool {
    let tolerations = pod.spec.value().get("tolerations").map(Value::items).unwrap_or_default();
    tolerations.iter().any(|toleration| toleration_matches(toleration, taint))
}

/// Models `Toleration.ToleratesTaint`.
pub(crate) fn toleration_matches(toleration: &Value, taint: &Taint) -> bool {
    let text = |key: &str| toleration.get(key).and_then(Value::as_str).unwrap_or_default();
    (text("effect").is_empty() || text("effect") == taint.effect)
        && (text("key").is_empty() || text("key") == taint.key)
        && (text("operator") == "Exists" || text("value") == taint.value)
}
