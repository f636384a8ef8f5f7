//! The taint eviction controller: deletes Pods from nodes with NoExecute taints that they do not tolerate, or no longer.
//!
//! Corresponds to pkg/controller/tainteviction.

use super::NO_EXECUTE;
use crate::apiserver::clients::NodeControllerClient;
use crate::apiserver::store::{Change, Key, Store};
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::node::{Node, Taint};
use rollscope_api::pod::Pod;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::time::Duration;

#[derive(Clone, Debug, Default)]
pub(super) struct TaintEviction {
    /// Nodes and Pods that changed since the last review.
    changed: Vec<Changed>,
    /// The NoExecute taints of each node that has any, as of the last review.
    taints: BTreeMap<EcoString, Vec<Taint>>,
    /// The time for which each Pod on such a node may still stay.
    countdowns: BTreeMap<Key, Range<SimTime>>,
    /// Pods to delete now. These deletions can no longer be cancelled.
    due: BTreeSet<Key>,
}

#[derive(Clone, Debug)]
enum Changed {
    Node(EcoString),
    Pod(Key),
}

impl TaintEviction {
    pub(super) fn on_change(&mut self, change: &Change) {
        let (old, new) = change.of::<Node>();
        if no_execute_taints(old.map(AsRef::as_ref)) != no_execute_taints(new.map(AsRef::as_ref)) {
            self.changed.push(Changed::Node(change.key().clone()));
        }
        let matters = match change.of::<Pod>() {
            (old, Some(new)) if self.taints.contains_key(&new.node_name) => {
                old.is_none_or(|old| old.node_name != new.node_name || old.spec.tolerations() != new.spec.tolerations())
            }
            (Some(_), None) => self.countdowns.contains_key(change.key()),
            _ => false,
        };
        self.changed.extend(matters.then(|| Changed::Pod(change.key().clone())));
    }

    /// Lets the countdowns of a snapshot run from when their nodes were tainted.
    pub(super) fn resume(&mut self, store: &Store, now: SimTime) {
        for pod in store.pods().filter(|pod| pod.metadata.deletion_timestamp.is_none()) {
            let taints = no_execute_taints(store.node(&pod.node_name).map(AsRef::as_ref));
            if let Stay::For(duration) = stay(pod, &taints) {
                let tainted = taints.iter().filter_map(|taint| taint.time_added).min();
                let since =
                    tainted.map_or(now, |tainted| SimTime::from_api(pod.metadata.creation_timestamp.unwrap_or(tainted).max(tainted)));
                self.countdowns.insert(pod.metadata.key(), since..since + duration);
            }
        }
    }

    /// Returns the time of the next action, or the start of time if there is one now.
    pub(super) fn next_due(&self) -> Option<SimTime> {
        let has_work = !self.changed.is_empty() || !self.due.is_empty();
        if has_work { Some(SimTime::START) } else { self.countdowns.values().map(|countdown| countdown.end).min() }
    }

    /// Starts and cancels countdowns after changes of taints and Pods. Returns whether it cancelled any.
    pub(super) fn review(&mut self, client: &mut NodeControllerClient<'_>) -> bool {
        let now = client.now();
        self.due.extend(self.countdowns.iter().filter(|(_, countdown)| countdown.end <= now).map(|(pod, _)| pod.clone()));
        let mut cancelled = false;
        for changed in std::mem::take(&mut self.changed) {
            let pods = match changed {
                Changed::Pod(key) => vec![key],
                Changed::Node(name) => self.review_node(name, client),
            };
            pods.iter().for_each(|pod| cancelled |= self.review_pod(pod, client));
        }
        cancelled
    }

    /// Deletes the first Pod, by name, that is due. Returns whether there was one.
    pub(super) fn evict_next(&mut self, client: &mut NodeControllerClient<'_>) -> bool {
        let Some(pod) = self.due.pop_first() else { return false };
        self.countdowns.remove(&pod);
        client.record_about_eviction(&pod, &format!("Marking for deletion Pod {pod}"));
        client.evict(&pod);
        true
    }

    /// Notes the taints of a node. Returns the Pods that they concern; those of a deleted node keep their countdowns.
    fn review_node(&mut self, name: EcoString, client: &NodeControllerClient<'_>) -> Vec<Key> {
        self.taints.remove(&name);
        let Some(node) = client.node(&name) else { return Vec::new() };
        let pods = client.pods_on(&name).iter().map(|pod| pod.metadata.key()).collect();
        self.taints.extend(Some((name, no_execute_taints(Some(node)))).filter(|(_, taints)| !taints.is_empty()));
        pods
    }

    /// Returns whether it cancelled a countdown.
    fn review_pod(&mut self, key: &Key, client: &mut NodeControllerClient<'_>) -> bool {
        let now = client.now();
        let stay = client.pod(key).map_or(Stay::Forever, |pod| stay(pod, self.taints.get(&pod.node_name).map_or(&[], Vec::as_slice)));
        // A countdown from an earlier instant is neither shortened nor extended.
        if matches!(stay, Stay::For(_)) && self.countdowns.get(key).is_some_and(|countdown| countdown.start < now) {
            return false;
        }
        let cancelled = self.countdowns.remove(key).is_some();
        if cancelled {
            client.record_about_eviction(key, &format!("Cancelling deletion of Pod {key}"));
        }
        match stay {
            Stay::Forever => {}
            Stay::Refused | Stay::For(Duration::ZERO) => drop(self.due.insert(key.clone())),
            Stay::For(duration) => drop(self.countdowns.insert(key.clone(), now..now + duration)),
        }
        cancelled
    }
}

/// How long a Pod may stay on a tainted node, from short to long.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stay {
    Refused,
    For(Duration),
    Forever,
}

fn stay(pod: &Pod, taints: &[Taint]) -> Stay {
    let under = |taint: &Taint| match taint.toleration_in(&pod.spec).map(|toleration| toleration.get("tolerationSeconds")?.as_i64()) {
        None => Stay::Refused,
        Some(Some(seconds)) => Stay::For(Duration::from_secs(seconds.try_into().unwrap_or(0))),
        Some(None) => Stay::Forever,
    };
    taints.iter().map(under).min().unwrap_or(Stay::Forever)
}

fn no_execute_taints(node: Option<&Node>) -> Vec<Taint> {
    node.iter().flat_map(|node| &node.taints).filter(|taint| taint.effect == NO_EXECUTE).cloned().collect()
}
