//! The node lifecycle controller: detects nodes that stop sending heartbeats, and taints them until they return.
//!
//! Corresponds to pkg/controller/nodelifecycle with its defaults, for a single zone. Kubelets here never report Ready as False, so the
//! taint `not-ready` does not occur. Leaves out labels that exclude nodes from disruption.

use super::NO_EXECUTE;
use super::tainting::{Disruption, TaintingLine};
use crate::apiserver::clients::NodeControllerClient;
use crate::apiserver::store::Change;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::{Node, Taint, UNSCHEDULABLE_TAINT};
use rollscope_api::release::{Fact, Release};
use rollscope_api::time::Time;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

const MONITOR_PERIOD: Duration = Duration::from_secs(5);

const UNREACHABLE: &str = "node.kubernetes.io/unreachable";
const NO_SCHEDULE: &str = "NoSchedule";

/// Returns for how long a node may be silent and still count as Ready.
pub fn grace_period(release: Release) -> Duration {
    Duration::from_secs(if release.has(Fact::LongerNodeGracePeriod) { 50 } else { 40 })
}

#[derive(Clone, Debug, Default)]
pub(super) struct NodeLifecycle {
    known: BTreeMap<EcoString, KnownNode>,
    /// Nodes whose NoSchedule taints may be outdated.
    changed: BTreeSet<EcoString>,
    pub(super) next_look: SimTime,
    /// `None` before the first look.
    disruption: Option<Disruption>,
    line: TaintingLine,
}

#[derive(Clone, Debug)]
struct KnownNode {
    metadata: ObjectMeta,
    /// The times in the node's status and in its Lease.
    heartbeat: (Option<Time>, Option<String>),
    /// When the controller first saw that heartbeat.
    heard_at: SimTime,
}

impl NodeLifecycle {
    pub(super) fn on_change(&mut self, change: &Change) {
        self.changed.extend(change.of::<Node>().1.map(|node| node.metadata.name.clone()));
    }

    pub(super) fn next_due(&self) -> SimTime {
        if self.changed.is_empty() { self.line.next_due().into_iter().fold(self.next_look, SimTime::min) } else { SimTime::START }
    }

    /// Does the first thing that is due. Returns whether there was any.
    pub(super) fn run_first_due(&mut self, client: &mut NodeControllerClient<'_>) -> bool {
        let now = client.now();
        if let Some(name) = self.changed.pop_first() {
            // Taints are added in one write and removed in another.
            client.update_node(&name, |node| no_schedule_taints(node, true).for_each(|key| add_taint(node, key, NO_SCHEDULE, now)));
            client.update_node(&name, |node| no_schedule_taints(node, false).for_each(|key| remove_taint(node, key, NO_SCHEDULE)));
        } else if self.next_look <= now {
            self.next_look = now + MONITOR_PERIOD;
            self.look(client);
        } else if let Some(name) = self.line.pop_due(now) {
            if client.node(&name).is_some_and(|node| !node.is_ready()) {
                client.update_node(&name, |node| add_taint(node, UNREACHABLE, NO_EXECUTE, now));
            }
        } else {
            return false;
        }
        true
    }

    /// Looks at the heartbeats of all nodes. Corresponds to `monitorNodeHealth`.
    fn look(&mut self, client: &mut NodeControllerClient<'_>) {
        let (nodes, now) = (client.nodes(), client.now());
        nodes.iter().for_each(|node| self.listen_to(node, client));
        let names: BTreeSet<&EcoString> = nodes.iter().map(|node| &node.metadata.name).collect();
        for (name, gone) in self.known.extract_if(.., |name, _| !names.contains(name)) {
            client.record_about_node(&gone.metadata, "RemovingNode", &format!("Node {name} event: Removing Node {name} from Controller"));
        }
        let not_ready = nodes.iter().filter(|node| !self.judge(node, client)).count();
        let disruption = Disruption::of(not_ready, nodes.len());
        if nodes.is_empty() || self.disruption == Some(disruption) {
            return;
        }
        if disruption == Disruption::Full {
            nodes.iter().for_each(|node| self.spare(node, client));
        }
        if self.disruption.replace(disruption) == Some(Disruption::Full) {
            self.known.values_mut().for_each(|known| known.heard_at = now);
        }
        self.line.set_pace(disruption.pace(nodes.len()), now);
    }

    /// Registers a new node, or notes its new heartbeat.
    fn listen_to(&mut self, node: &Node, client: &mut NodeControllerClient<'_>) {
        let (name, now) = (&node.metadata.name, client.now());
        let heartbeat = (node.condition("Ready").map(|ready| ready.last_heartbeat_time), client.lease_renewal(name).map(str::to_string));
        match self.known.get_mut(name) {
            Some(known) if heartbeat > known.heartbeat => (known.heartbeat, known.heard_at) = (heartbeat, now),
            Some(_) => {}
            None => {
                client.record_about_node(
                    &node.metadata,
                    "RegisteredNode",
                    &format!("Node {name} event: Registered Node {name} in Controller"),
                );
                self.known.insert(name.clone(), KnownNode { metadata: node.metadata.clone(), heartbeat, heard_at: now });
                if node.is_ready() {
                    self.spare(node, client);
                }
            }
        }
    }

    /// Marks a node that has been silent for too long, and its Pods. Returns whether it is Ready afterwards.
    fn judge(&mut self, node: &Rc<Node>, client: &mut NodeControllerClient<'_>) -> bool {
        let (name, now, release) = (&node.metadata.name, client.now(), client.0.release());
        if node.is_ready() && now <= self.known[name].heard_at + grace_period(release) {
            self.spare(node, client);
            return true;
        }
        if node.is_ready() && !release.has(Fact::NodeTaintsComeTogether) {
            // The taint follows the condition that the node had before this look.
            self.spare(node, client);
        } else if !has_taint(node, UNREACHABLE, NO_EXECUTE) {
            self.line.join(name);
        }
        if node.is_ready() {
            let pods = client.pods_on(name);
            client.update_node(name, |node| lose_contact(node, now));
            client.record_about_node(&node.metadata, "NodeNotReady", &format!("Node {name} status is now: NodeNotReady"));
            pods.iter().for_each(|pod| client.mark_not_ready(pod));
        }
        false
    }

    /// Keeps the Pods of a node from being evicted.
    fn spare(&mut self, node: &Node, client: &mut NodeControllerClient<'_>) {
        if has_taint(node, UNREACHABLE, NO_EXECUTE) {
            client.update_node(&node.metadata.name, |node| remove_taint(node, UNREACHABLE, NO_EXECUTE));
        }
        self.line.leave(&node.metadata.name);
    }
}

/// Returns the keys of the NoSchedule taints that a node should have, or of those that it should not.
fn no_schedule_taints(node: &Node, wanted: bool) -> impl Iterator<Item = &'static str> + use<> {
    let is_unreachable = node.condition("Ready").is_some_and(|ready| ready.status == "Unknown");
    let states = [(UNREACHABLE, is_unreachable), (UNSCHEDULABLE_TAINT, node.unschedulable)];
    states.into_iter().filter(move |&(_, applies)| applies == wanted).map(|(key, _)| key)
}

fn lose_contact(node: &mut Node, now: SimTime) {
    for condition in &mut node.conditions {
        [condition.status, condition.reason, condition.message] =
            ["Unknown", "NodeStatusUnknown", "Kubelet stopped posting node status."].map(str::to_string);
        condition.last_transition_time = now.api();
    }
}

fn has_taint(node: &Node, key: &str, effect: &str) -> bool {
    node.taints.iter().any(|taint| taint.key == key && taint.effect == effect)
}

fn add_taint(node: &mut Node, key: &str, effect: &str, now: SimTime) {
    if !has_taint(node, key, effect) {
        node.taints.push(Taint { key: key.to_string(), value: String::new(), effect: effect.to_string(), time_added: Some(now.api()) });
    }
}

fn remove_taint(node: &mut Node, key: &str, effect: &str) {
    node.taints.retain(|taint| taint.key != key || taint.effect != effect);
}
