//! The taint eviction controller: deletes Pods from nodes with NoExecute taints that they do not tolerate, or no longer.
//!
//! Models pkg/controller/tainteviction. The caches are always up to date.

use super::node_lifecycle::{NO_EXECUTE, pods_of_node};
use crate::apiserver::pods::{Disruption, begin_pod_deletion, disrupt_pod};
use crate::apiserver::store::{Change, Key};
use crate::cluster::Cluster;
use crate::events::NewEvent;
use crate::node::toleration_matches;
use crate::object::Object;
use crate::time::SimTime;
use ecow::{EcoString, eco_format};
use rollscope_api::event::InvolvedObject;
use rollscope_api::node::{Node, Taint};
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

#[derive(Clone, Debug, Default)]
pub(super) struct TaintEviction {
    /// Nodes and Pods that changed since the last run.
    updates: Vec<Update>,
    /// The NoExecute taints of each node.
    tainted_nodes: BTreeMap<EcoString, Vec<Taint>>,
    /// Scheduled deletions. Those without a delay are `None`. Models `TimedWorkerQueue`.
    workers: BTreeMap<Key, Option<TimedWorker>>,
    /// Pods to delete now. These deletions can no longer be cancelled.
    due: BTreeSet<Key>,
}

#[derive(Clone, Debug, PartialEq)]
enum Update {
    Node(EcoString),
    Pod(Key),
}

/// A deletion after a delay.
#[derive(Clone, Debug)]
struct TimedWorker {
    created_at: SimTime,
    fire_at: SimTime,
    fired: bool,
}

impl TaintEviction {
    /// Models `NodeUpdated` and `PodUpdated`.
    pub(super) fn on_change(&mut self, change: &Change) {
        match (&change.old, &change.new) {
            (old, Some(Object::Node(new))) => {
                let before = match old {
                    Some(Object::Node(old)) => no_execute_taints(old),
                    _ => Vec::new(),
                };
                if before != no_execute_taints(new) {
                    self.updates.push(Update::Node(new.metadata.name.clone()));
                }
            }
            (Some(Object::Node(old)), None) => self.updates.push(Update::Node(old.metadata.name.clone())),
            (old, Some(Object::Pod(new))) => {
                let same = match old {
                    Some(Object::Pod(old)) => old.node_name == new.node_name && tolerations(old) == tolerations(new),
                    _ => false,
                };
                if !same && self.tainted_nodes.contains_key(&*new.node_name) {
                    self.updates.push(Update::Pod(change.key().clone()));
                }
            }
            (Some(Object::Pod(_)), None) if self.workers.contains_key(change.key()) => self.updates.push(Update::Pod(change.key().clone())),
            _ => {}
        }
    }

    /// Returns the time of the next action, or the start of time if there is one now.
    pub(super) fn next_due(&self) -> Option<SimTime> {
        if !self.updates.is_empty() || !self.due.is_empty() {
            return Some(SimTime::START);
        }
        self.workers.values().flatten().filter(|worker| !worker.fired).map(|worker| worker.fire_at).min()
    }

    /// Moves Pods whose delay has ended to `due`.
    fn fire(&mut self, now: SimTime) {
        for (key, worker) in &mut self.workers {
            if let Some(worker) = worker.as_mut().filter(|worker| !worker.fired && worker.fire_at <= now) {
                worker.fired = true;
                self.due.insert(key.clone());
            }
        }
    }

    /// Schedules a deletion, unless there is one for the Pod. Models `AddWork`.
    fn add_work(&mut self, pod: &Key, created_at: SimTime, fire_at: SimTime) {
        if self.workers.contains_key(pod) {
            return;
        }
        let timed = fire_at > created_at;
        if !timed {
            self.due.insert(pod.clone());
        }
        self.workers.insert(pod.clone(), timed.then_some(TimedWorker { created_at, fire_at, fired: false }));
    }
}

impl Cluster {
    /// Schedules and cancels deletions after changes of taints and Pods. Returns whether an Event was recorded.
    pub(super) fn handle_updates(&mut self) -> bool {
        let now = self.now;
        self.node_controllers.evictions.fire(now);
        let mut recorded = false;
        for update in std::mem::take(&mut self.node_controllers.evictions.updates) {
            recorded |= match update {
                Update::Node(name) => self.handle_node_update(&name),
                Update::Pod(key) => self.handle_pod_update(&key),
            };
        }
        recorded
    }

    /// Models `handleNodeUpdate`.
    fn handle_node_update(&mut self, name: &str) -> bool {
        let taints = self.store.node(name).map(|node| no_execute_taints(node));
        let tainted_nodes = &mut self.node_controllers.evictions.tainted_nodes;
        let Some(taints) = taints else {
            tainted_nodes.remove(name);
            return false;
        };
        if taints.is_empty() {
            tainted_nodes.remove(name);
        } else {
            tainted_nodes.insert(name.into(), taints.clone());
        }
        let mut recorded = false;
        for pod in pods_of_node(&self.store, name) {
            let key = Key::from(pod.metadata.key());
            recorded |= if taints.is_empty() { self.cancel_work_with_event(&key) } else { self.process_pod_on_node(&key, &pod, &taints) };
        }
        recorded
    }

    /// Models `handlePodUpdate`.
    fn handle_pod_update(&mut self, key: &Key) -> bool {
        let Some(pod) = self.store.pod(key).cloned() else { return self.cancel_work_with_event(key) };
        match self.node_controllers.evictions.tainted_nodes.get(&*pod.node_name).cloned() {
            Some(taints) => self.process_pod_on_node(key, &pod, &taints),
            None => false,
        }
    }

    /// Schedules the deletion of a Pod for the end of its toleration. Models `processPodOnNode`.
    fn process_pod_on_node(&mut self, key: &Key, pod: &Pod, taints: &[Taint]) -> bool {
        let now = self.now;
        let tolerated = match matching_toleration_time(pod, taints) {
            Tolerated::Not => {
                let cancelled = self.cancel_work_with_event(key);
                self.node_controllers.evictions.add_work(key, now, now);
                return cancelled;
            }
            Tolerated::Forever => return self.cancel_work_with_event(key),
            Tolerated::For(duration) => duration,
        };
        let mut cancelled = false;
        let mut start = now;
        if let Some(Some(planned)) = self.node_controllers.evictions.workers.get(key) {
            start = planned.created_at;
            if start < now {
                // The deletion that is already scheduled comes first.
                return false;
            }
            cancelled = self.cancel_work_with_event(key);
        }
        self.node_controllers.evictions.add_work(key, start, now + tolerated);
        cancelled
    }

    /// Models `cancelWorkWithEvent`.
    fn cancel_work_with_event(&mut self, key: &Key) -> bool {
        if !matches!(self.node_controllers.evictions.workers.remove(key), Some(Some(_))) {
            return false;
        }
        self.record_eviction(key, eco_format!("Cancelling deletion of Pod {key}"));
        true
    }

    /// Deletes the first Pod, by name, that is due. Returns whether there was one. Models `deletePodHandler`.
    pub(super) fn evict_first_due(&mut self) -> bool {
        let Some(key) = self.node_controllers.evictions.due.pop_first() else { return false };
        self.record_eviction(&key, eco_format!("Marking for deletion Pod {key}"));
        disrupt_pod(self, &key, Disruption::DeletionByTaintManager);
        begin_pod_deletion(self, &key, None);
        self.node_controllers.evictions.workers.remove(&key);
        true
    }

    fn record_eviction(&mut self, pod: &str, message: EcoString) {
        let (namespace, name) = pod.split_once('/').unwrap_or_default();
        // The controller only knows the name of the Pod.
        let object = InvolvedObject {
            kind: "Pod",
            namespace: namespace.into(),
            name: name.into(),
            api_version: "v1".into(),
            ..InvolvedObject::default()
        };
        let source = "taint-eviction-controller";
        self.record_node_controller_event(NewEvent { source, object, kind: "Normal", reason: "TaintManagerEviction", message });
    }
}

enum Tolerated {
    Not,
    For(Duration),
    Forever,
}

/// Returns the shortest of the tolerations that match the taints. Models `GetMatchingTolerations` and
/// `getMinTolerationTime`.
fn matching_toleration_time(pod: &Pod, taints: &[Taint]) -> Tolerated {
    let mut shortest: Option<u64> = None;
    for taint in taints {
        let Some(toleration) = tolerations(pod).iter().find(|toleration| toleration_matches(toleration, taint)) else {
            return Tolerated::Not;
        };
        if let Some(seconds) = toleration.get("tolerationSeconds").and_then(Value::as_i64) {
            let seconds = u64::try_from(seconds).unwrap_or(0);
            shortest = Some(shortest.map_or(seconds, |other| other.min(seconds)));
        }
    }
    shortest.map_or(Tolerated::Forever, |seconds| Tolerated::For(Duration::from_secs(seconds)))
}

fn tolerations(pod: &Pod) -> &[Value] {
    pod.spec.value().get("tolerations").map(Value::items).unwrap_or_default()
}

fn no_execute_taints(node: &Node) -> Vec<Taint> {
    node.taints.iter().filter(|taint| taint.effect == NO_EXECUTE).cloned().collect()
}
