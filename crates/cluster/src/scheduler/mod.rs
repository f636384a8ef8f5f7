//! The scheduler: assigns Pods to nodes in turn, and skips nodes that cannot take them.
//!
//! Implements the binding of the node model in the scenario format.

use crate::apiserver::Watch;
use crate::apiserver::clients::SchedulerClient;
use crate::apiserver::store::Change;
use ecow::EcoString;
use rollscope_api::meta::Uid;
use rollscope_api::node::{Node, Taint, by_number};
use rollscope_api::pod::Pod;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(crate) struct Scheduler {
    watch: Watch,
    /// In order of number.
    nodes: Vec<Rc<Node>>,
    last_used_node: EcoString,
    unbound: BTreeMap<Uid, Rc<Pod>>,
    /// The unbound Pods that are new, or for which a node has changed since the last try.
    due: BTreeSet<Uid>,
}

impl Scheduler {
    pub(crate) fn new(watch: Watch) -> Scheduler {
        Scheduler { watch, nodes: Vec::new(), last_used_node: EcoString::new(), unbound: BTreeMap::new(), due: BTreeSet::new() }
    }

    /// Tries to bind the oldest Pod that is due. Returns whether there was one.
    pub(crate) fn try_next_pod(&mut self, client: &mut SchedulerClient<'_>) -> bool {
        for change in client.read(&mut self.watch) {
            self.on_change(change);
        }
        let Some(uid) = self.due.pop_first() else { return false };
        let pod = &self.unbound[&uid];
        let (before, after) =
            self.nodes.split_at(self.nodes.partition_point(|node| by_number(&node.metadata.name, &self.last_used_node).is_le()));
        if let Some(node) = after.iter().chain(before).find(|node| can_run(node, pod)) {
            self.last_used_node = node.metadata.name.clone();
            client.bind(pod, node.metadata.name.clone());
        }
        true
    }

    fn on_change(&mut self, change: &Change) {
        match change.of::<Pod>() {
            (old, Some(pod)) if pod.node_name.is_empty() => {
                self.unbound.insert(pod.metadata.uid, pod.clone());
                self.due.extend(old.is_none().then_some(pod.metadata.uid));
            }
            (Some(pod), _) if pod.node_name.is_empty() => {
                self.unbound.remove(&pod.metadata.uid);
                self.due.remove(&pod.metadata.uid);
            }
            _ => {}
        }
        let (old, new) = change.of::<Node>();
        if old.is_some() || new.is_some() {
            let index = self.nodes.partition_point(|node| by_number(&node.metadata.name, change.key()).is_lt());
            self.nodes.splice(index..index + usize::from(old.is_some()), new.cloned());
            self.due.extend(self.unbound.keys());
        }
    }
}

/// Returns whether a node is Ready, not cordoned, and has no NoSchedule or NoExecute taint that the Pod does not tolerate.
fn can_run(node: &Node, pod: &Pod) -> bool {
    let repels = |taint: &Taint| taint.effect != "PreferNoSchedule" && taint.toleration_in(&pod.spec).is_none();
    node.is_ready() && !node.unschedulable && !node.taints.iter().any(repels)
}
