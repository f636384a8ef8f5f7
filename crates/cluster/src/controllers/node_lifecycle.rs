//! The node lifecycle controller: detects nodes that stop sending heartbeats, and taints them until they return.
//!
//! Models pkg/controller/nodelifecycle with the defaults of kube-controller-manager, for a single zone. Kubelets here never
//! report Ready as False, so the taint `not-ready` does not occur. The caches are always up to date. Leaves out labels that
//! exclude nodes from disruption.

use crate::apiserver::store::{Change, Store, key};
use crate::cluster::Cluster;
use crate::controllers::taint_eviction::TaintEviction;
use crate::events::{EventMemory, NewEvent, involved};
use crate::object::{Object, Resource};
use crate::time::SimTime;
use ecow::{EcoString, eco_format};
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::{Node, Taint};
use rollscope_api::pod::Pod;
use rollscope_api::time::Time;
use rollscope_api::value::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

const NODE_MONITOR_PERIOD: Duration = Duration::from_secs(5);
const NODE_MONITOR_GRACE_PERIOD: Duration = Duration::from_secs(50);
const LARGE_CLUSTER_SIZE_THRESHOLD: usize = 50;
/// In percent of all nodes.
const UNHEALTHY_ZONE_THRESHOLD: usize = 55;

const UNREACHABLE: &str = "node.kubernetes.io/unreachable";
const UNSCHEDULABLE: &str = "node.kubernetes.io/unschedulable";
const NO_SCHEDULE: &str = "NoSchedule";
pub(super) const NO_EXECUTE: &str = "NoExecute";

/// The memory of the node lifecycle and taint eviction controllers. They do nothing unless nodes can fail.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeControllers {
    running: bool,
    /// The nodes seen by the last monitoring. Models `knownNodeSet`.
    known_nodes: BTreeMap<EcoString, ObjectMeta>,
    health: BTreeMap<EcoString, NodeHealth>,
    /// Nodes whose NoSchedule taints may need an update. Models `nodeUpdateQueue`.
    node_update_queue: BTreeSet<EcoString>,
    next_monitoring: SimTime,
    disruption: Disruption,
    /// Nodes that will get the NoExecute taint, in this order. Models `zoneNoExecuteTainter`.
    tainting_queue: Vec<EcoString>,
    limiter: Limiter,
    pub(super) evictions: TaintEviction,
    pub(super) events: EventMemory,
}

/// Models `nodeHealthData`.
#[derive(Clone, Debug)]
struct NodeHealth {
    probe: SimTime,
    heartbeat: Time,
    lease_renewed: Option<String>,
}

/// How many nodes are not Ready. Models `ZoneState`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Disruption {
    #[default]
    Initial,
    Normal,
    Partial,
    Full,
}

/// The rate at which nodes get the NoExecute taint.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Rate {
    /// One node in 10 s.
    #[default]
    Normal,
    /// One node in 100 s. It takes 100.1 s, because upstream computes the rate in single precision and checks every 100 ms.
    Slow,
    Stopped,
}

impl Rate {
    fn interval(self) -> Option<Duration> {
        match self {
            Rate::Normal => Some(Duration::from_secs(10)),
            Rate::Slow => Some(Duration::from_millis(100_100)),
            Rate::Stopped => None,
        }
    }
}

/// A token bucket of size 1. Models `flowcontrol.RateLimiter`.
#[derive(Clone, Debug, Default)]
struct Limiter {
    rate: Rate,
    next_token: SimTime,
}

impl Limiter {
    fn try_accept(&mut self, now: SimTime) -> bool {
        let Some(interval) = self.rate.interval().filter(|_| self.next_token <= now) else { return false };
        self.next_token = now + interval;
        true
    }

    /// Changes the rate. An available token stays available, unless the new rate is zero. Models `SwapLimiter`.
    fn swap(&mut self, rate: Rate, now: SimTime) {
        if rate == self.rate {
            return;
        }
        let had_token = self.try_accept(now);
        self.rate = rate;
        if let Some(interval) = rate.interval() {
            self.next_token = if had_token { now } else { now + interval };
        }
    }
}

impl NodeControllers {
    pub(crate) fn new(nodes_fail: bool) -> NodeControllers {
        NodeControllers { running: nodes_fail, ..NodeControllers::default() }
    }

    /// Returns the time of the next action, or the start of time if there is one now.
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        if !self.running {
            return None;
        }
        if !self.node_update_queue.is_empty() {
            return Some(SimTime::START);
        }
        let token = (!self.tainting_queue.is_empty() && self.limiter.rate != Rate::Stopped).then_some(self.limiter.next_token);
        [Some(self.next_monitoring), token, self.evictions.next_due()].into_iter().flatten().min()
    }

    pub(crate) fn on_change(&mut self, change: &Change) {
        if !self.running {
            return;
        }
        if let Some(Object::Node(node)) = &change.new {
            self.node_update_queue.insert(node.metadata.name.clone());
        }
        self.evictions.on_change(change);
    }

    /// Chooses the rate for tainting nodes. Models `setLimiterInZone`.
    fn set_limiter(&mut self, state: Disruption, nodes: usize, now: SimTime) {
        let rate = match state {
            Disruption::Partial if nodes > LARGE_CLUSTER_SIZE_THRESHOLD => Rate::Slow,
            Disruption::Partial => Rate::Stopped,
            _ => Rate::Normal,
        };
        self.limiter.swap(rate, now);
    }
}

impl Cluster {
    /// Does the first thing that is due. Returns whether there was any.
    pub(crate) fn run_node_controllers(&mut self) -> bool {
        if !self.node_controllers.running {
            return false;
        }
        let now = self.now;
        let recorded = self.handle_updates();
        if self.evict_first_due() {
            return true;
        }
        if let Some(name) = self.node_controllers.node_update_queue.pop_first() {
            self.do_no_schedule_tainting_pass(&name);
            return true;
        }
        if self.node_controllers.next_monitoring <= now {
            self.node_controllers.next_monitoring = now + NODE_MONITOR_PERIOD;
            self.monitor_node_health();
            return true;
        }
        if !self.node_controllers.tainting_queue.is_empty() && self.node_controllers.limiter.try_accept(now) {
            self.do_no_execute_tainting_pass();
            return true;
        }
        recorded
    }

    /// Adds or removes NoSchedule taints, depending on the condition Ready and on whether the node is cordoned. Models
    /// `doNoScheduleTaintingPass`.
    fn do_no_schedule_tainting_pass(&mut self, name: &str) {
        let Some(node) = self.store.node(name).cloned() else { return };
        let is_unknown = node.condition("Ready").is_some_and(|c| c.status == "Unknown");
        let wanted = [(UNREACHABLE, is_unknown), (UNSCHEDULABLE, node.unschedulable)];
        let has = |key: &str| node.taints.iter().any(|taint| taint.key == key && taint.effect == NO_SCHEDULE);
        let missing = wanted.iter().filter(|&&(key, wanted)| wanted && !has(key)).map(|&(key, _)| key).collect::<Vec<_>>();
        let surplus = wanted.iter().filter(|&&(key, wanted)| !wanted && has(key)).map(|&(key, _)| key).collect::<Vec<_>>();
        self.add_taints(name, &missing, NO_SCHEDULE);
        self.remove_taints(name, &surplus, NO_SCHEDULE);
    }

    /// Checks the heartbeats of all nodes. Models `monitorNodeHealth`.
    fn monitor_node_health(&mut self) {
        let nodes = nodes_in_order(&self.store);
        self.classify_nodes(&nodes);
        let mut ready = 0;
        for node in &nodes {
            if self.monitor_node(node) {
                ready += 1;
            }
        }
        self.handle_disruption(&nodes, ready);
    }

    /// Registers new nodes and forgets deleted ones. Models `classifyNodes` and the use of its result in
    /// `monitorNodeHealth`.
    fn classify_nodes(&mut self, nodes: &[Rc<Node>]) {
        for node in nodes {
            let name = &node.metadata.name;
            if !self.node_controllers.known_nodes.contains_key(name) {
                let message = eco_format!("Node {name} event: Registered Node {name} in Controller");
                self.record_node_event(&node.metadata, "RegisteredNode", message);
                self.node_controllers.known_nodes.insert(name.clone(), node.metadata.clone());
                self.mark_node_as_reachable(node);
            }
        }
        let gone = |name: &&EcoString| nodes.iter().all(|node| node.metadata.name != **name);
        let gone: Vec<EcoString> = self.node_controllers.known_nodes.keys().filter(gone).cloned().collect();
        for name in gone {
            if let Some(metadata) = self.node_controllers.known_nodes.remove(&name) {
                self.record_node_event(&metadata, "RemovingNode", eco_format!("Node {name} event: Removing Node {name} from Controller"));
            }
        }
    }

    /// Checks one node. Returns whether it is Ready. Models `updateNodeFunc` in `monitorNodeHealth`.
    fn monitor_node(&mut self, node: &Rc<Node>) -> bool {
        let was_ready = node.is_ready();
        let pods = pods_of_node(&self.store, &node.metadata.name);
        let now_ready = self.try_update_node_health(node);
        if now_ready {
            self.mark_node_as_reachable(node);
        } else if !has_no_execute_taint(node) {
            let tainting_queue = &mut self.node_controllers.tainting_queue;
            tainting_queue.retain(|name| *name != node.metadata.name);
            tainting_queue.push(node.metadata.name.clone());
        }
        if was_ready && !now_ready {
            let name = &node.metadata.name;
            self.record_node_event(&node.metadata, "NodeNotReady", eco_format!("Node {name} status is now: NodeNotReady"));
            self.mark_pods_not_ready(&pods);
        }
        now_ready
    }

    /// Sets the conditions of a node to Unknown if its last heartbeat is too old. Returns whether it is Ready afterwards.
    /// Models `tryUpdateNodeHealth`.
    fn try_update_node_health(&mut self, node: &Rc<Node>) -> bool {
        let now = self.now;
        let name = &node.metadata.name;
        let heartbeat = node.condition("Ready").map(|c| c.last_heartbeat_time).unwrap_or_default();
        let lease_renewed = lease_renewed(&self.store, name);
        let health = &mut self.node_controllers.health;
        let saved_lease = health.get(name).and_then(|health| health.lease_renewed.clone());
        if health.get(name).is_none_or(|health| health.heartbeat != heartbeat) {
            health.insert(name.clone(), NodeHealth { probe: now, heartbeat, lease_renewed: None });
        }
        let health = health.get_mut(name).expect("the entry was inserted above");
        if lease_renewed > saved_lease {
            health.lease_renewed = lease_renewed.clone();
            health.probe = now;
        }
        let ready = node.is_ready();
        let is_overdue = now > health.probe + NODE_MONITOR_GRACE_PERIOD;
        if !is_overdue || node.condition("Ready").is_none_or(|c| c.status == "Unknown") {
            return ready;
        }
        health.lease_renewed = lease_renewed;
        let mut new = Node::clone(node);
        for condition in new.conditions.iter_mut().filter(|c| c.status != "Unknown") {
            condition.status = "Unknown".to_string();
            condition.reason = "NodeStatusUnknown".to_string();
            condition.message = "Kubelet stopped posting node status.".to_string();
            condition.last_transition_time = now.api();
        }
        self.write_node(node, new);
        false
    }

    /// Sets the Pods of an unreachable node to not Ready. Models `MarkPodsNotReady`.
    fn mark_pods_not_ready(&mut self, pods: &[Rc<Pod>]) {
        for old in pods {
            let mut pod = Pod::clone(old);
            let Some(ready) = pod.status.conditions.make_mut().iter_mut().find(|c| c.kind == "Ready" && c.status) else { continue };
            ready.status = false;
            ready.last_transition_time = Some(self.now.api());
            pod.status.round_times();
            self.replace_object(Resource::Pods, &Object::Pod(old.clone()), Object::Pod(Rc::new(pod)));
            let object = involved(Resource::Pods, &old.metadata);
            let message = "Node is not ready".into();
            self.record_node_controller_event(NewEvent {
                source: "node-controller",
                object,
                kind: "Warning",
                reason: "NodeNotReady",
                message,
            });
        }
    }

    /// Adjusts the rate for tainting nodes if the share of nodes that are not Ready has changed. Models `ComputeZoneState`
    /// and `handleDisruption`.
    fn handle_disruption(&mut self, nodes: &[Rc<Node>], ready: usize) {
        let now = self.now;
        let not_ready = nodes.len() - ready;
        let state = match (ready, not_ready) {
            (0, 0) => return,
            (0, _) => Disruption::Full,
            (_, 3..) if not_ready * 100 >= nodes.len() * UNHEALTHY_ZONE_THRESHOLD => Disruption::Partial,
            _ => Disruption::Normal,
        };
        let before = std::mem::replace(&mut self.node_controllers.disruption, state);
        if state == before {
            return;
        }
        if state == Disruption::Full {
            for node in nodes {
                self.mark_node_as_reachable(node);
            }
            self.node_controllers.limiter.swap(Rate::Stopped, now);
            return;
        }
        if before == Disruption::Full {
            for node in nodes {
                if let Some(health) = self.node_controllers.health.get_mut(&node.metadata.name) {
                    health.probe = now;
                }
            }
        }
        self.node_controllers.set_limiter(state, nodes.len(), now);
    }

    /// Removes the NoExecute taint, and the node from the queue for it. Models `markNodeAsReachable`.
    fn mark_node_as_reachable(&mut self, node: &Node) {
        if has_no_execute_taint(node) {
            self.remove_taints(&node.metadata.name, &[UNREACHABLE], NO_EXECUTE);
        }
        self.node_controllers.tainting_queue.retain(|name| *name != node.metadata.name);
    }

    /// Adds the NoExecute taint to the next node in the queue, unless it is Ready again. Models `doNoExecuteTaintingPass`.
    fn do_no_execute_tainting_pass(&mut self) {
        let name = self.node_controllers.tainting_queue.remove(0);
        if self.store.node(&name).is_some_and(|node| !node.is_ready()) {
            self.add_taints(&name, &[UNREACHABLE], NO_EXECUTE);
        }
    }

    /// Models `AddOrUpdateTaintOnNode`.
    fn add_taints(&mut self, name: &str, keys: &[&str], effect: &str) {
        let Some(node) = self.store.node(name).cloned().filter(|_| !keys.is_empty()) else { return };
        let mut new = Node::clone(&node);
        for key in keys {
            let taint = Taint { key: key.to_string(), value: String::new(), effect: effect.to_string(), time_added: Some(self.now.api()) };
            match new.taints.iter_mut().find(|other| other.key == *key && other.effect == effect) {
                Some(existing) => *existing = taint,
                None => new.taints.push(taint),
            }
        }
        self.write_node(&node, new);
    }

    /// Models `RemoveTaintOffNode`.
    fn remove_taints(&mut self, name: &str, keys: &[&str], effect: &str) {
        let Some(node) = self.store.node(name).cloned().filter(|_| !keys.is_empty()) else { return };
        let mut new = Node::clone(&node);
        new.taints.retain(|taint| !(taint.effect == effect && keys.contains(&&*taint.key)));
        self.write_node(&node, new);
    }

    fn write_node(&mut self, old: &Rc<Node>, new: Node) {
        self.replace_object(Resource::Nodes, &Object::Node(old.clone()), Object::Node(Rc::new(new)));
    }

    /// Models `RecordNodeEvent` and `RecordNodeStatusChange`.
    fn record_node_event(&mut self, node: &ObjectMeta, reason: &'static str, message: EcoString) {
        let mut object = involved(Resource::Nodes, node);
        object.resource_version = 0;
        self.record_node_controller_event(NewEvent { source: "node-controller", object, kind: "Normal", reason, message });
    }

    /// Records an Event of either of the node controllers.
    pub(super) fn record_node_controller_event(&mut self, event: NewEvent) {
        let mut memory = std::mem::take(&mut self.node_controllers.events);
        self.record(&mut memory, event);
        self.node_controllers.events = memory;
    }
}

/// Returns all nodes in order of creation.
fn nodes_in_order(store: &Store) -> Vec<Rc<Node>> {
    let mut nodes: Vec<Rc<Node>> = store.nodes().cloned().collect();
    nodes.sort_by_key(|node| node.metadata.uid);
    nodes
}

/// Returns the Pods of a node in order of creation.
pub(super) fn pods_of_node(store: &Store, node: &str) -> Vec<Rc<Pod>> {
    let mut pods: Vec<Rc<Pod>> = store.pods().filter(|pod| *pod.node_name == *node).cloned().collect();
    pods.sort_by_key(|pod| pod.metadata.uid);
    pods
}

fn has_no_execute_taint(node: &Node) -> bool {
    node.taints.iter().any(|taint| taint.key == UNREACHABLE && taint.effect == NO_EXECUTE)
}

/// Returns the `renewTime` of a node's Lease. These strings sort by time.
fn lease_renewed(store: &Store, node: &str) -> Option<String> {
    match store.get(Resource::Leases, &key("kube-node-lease", node))? {
        Object::Unstructured(lease) => lease.value.at_path(&["spec", "renewTime"]).and_then(Value::as_str).map(str::to_string),
        _ => None,
    }
}
