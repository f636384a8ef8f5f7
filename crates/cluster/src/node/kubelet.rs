//! Kubelets: registration of nodes, heartbeats, and what happens when a node goes down or comes back.

use super::binding::by_number;
use super::conditions::set_ready;
use super::{Kubelet, NodeEvent, NodeEventKind, Subject};
use crate::apiserver::store::key;
use crate::cluster::Cluster;
use crate::object::{Object, Resource, Unstructured};
use crate::time::SimTime;
use rollscope_api::meta::{Labels, ObjectMeta, Uid};
use rollscope_api::node::{Node, NodeCondition};
use rollscope_api::value::Value;
use std::rc::Rc;
use std::time::Duration;

const LEASE_NAMESPACE: &str = "kube-node-lease";
const LEASE_SECONDS: i64 = 40;
const RENEW_EVERY: Duration = Duration::from_secs(10);
const POST_EVERY: Duration = Duration::from_secs(300);

/// The conditions that a healthy kubelet posts: type, status, reason, message.
const HEALTHY: [(&str, &str, &str, &str); 4] = [
    ("MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
    ("DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
    ("PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
    ("Ready", "True", "KubeletReady", "kubelet is posting ready status"),
];

impl Cluster {
    /// Creates nodes `node-1` to `node-COUNT`, all Ready.
    pub(crate) fn add_nodes(&mut self, count: u32) {
        for number in 1..=count {
            let name = format!("node-{number}");
            let mut labels = Labels::new();
            for (label, value) in [("hostname", name.as_str()), ("os", "linux"), ("arch", "amd64")] {
                labels.insert(format!("kubernetes.io/{label}"), value.to_string());
                if self.nodes.heartbeats && label != "hostname" {
                    labels.insert(format!("beta.kubernetes.io/{label}"), value.to_string());
                }
            }
            let now = self.now.api();
            let metadata =
                ObjectMeta { name: name.as_str().into(), labels: Rc::new(labels), creation_timestamp: Some(now), ..ObjectMeta::default() };
            let (kind, status, reason, message) = HEALTHY[3];
            let ready = NodeCondition {
                kind: kind.to_string(),
                status: status.to_string(),
                last_heartbeat_time: now,
                last_transition_time: now,
                reason: reason.to_string(),
                message: message.to_string(),
            };
            let node = Node { metadata, conditions: vec![ready], ..Node::default() };
            self.create_object(Resource::Nodes, Object::Node(Rc::new(node)));
            // Lower than the ranks of all Pods, which start at 0.
            let rank = i64::from(number) - (1 << 32);
            self.nodes.kubelets.insert(name.clone(), Kubelet { rank, ..Kubelet::default() });
            if self.nodes.heartbeats {
                self.register_lease(&name);
                self.begin_heartbeats(&name);
            }
        }
    }

    fn register_lease(&mut self, node: &str) {
        let spec = Value::map([("holderIdentity", Value::from(node)), ("leaseDurationSeconds", Value::from(LEASE_SECONDS))]);
        let value = Value::map([("apiVersion", Value::from("coordination.k8s.io/v1")), ("kind", Value::from("Lease")), ("spec", spec)]);
        let metadata = ObjectMeta {
            name: node.into(),
            namespace: LEASE_NAMESPACE.into(),
            creation_timestamp: Some(self.now.api()),
            ..ObjectMeta::default()
        };
        self.create_object(Resource::Leases, Object::Unstructured(Rc::new(Unstructured { metadata, value })));
    }

    /// Renews the Lease and posts the status, as a kubelet does when it starts, and schedules the next heartbeats.
    fn begin_heartbeats(&mut self, node: &str) {
        if let Some(kubelet) = self.nodes.kubelets.get_mut(node) {
            kubelet.epoch += 1;
        }
        self.heartbeat(node, NodeEventKind::RenewLease);
        self.heartbeat(node, NodeEventKind::PostStatus);
    }

    /// Sends one heartbeat and schedules the next one.
    pub(super) fn heartbeat(&mut self, node: &str, kind: NodeEventKind) {
        let period = match kind {
            NodeEventKind::RenewLease => {
                self.renew_lease(node);
                RENEW_EVERY
            }
            _ => {
                self.post_status(node);
                POST_EVERY
            }
        };
        let Some(kubelet) = self.nodes.kubelets.get(node) else { return };
        let event = NodeEvent { subject: Subject::Kubelet(node.to_string()), epoch: kubelet.epoch, kind };
        let (at, rank) = (self.now + period, kubelet.rank);
        self.nodes.events.schedule(at, rank, event);
    }

    fn renew_lease(&mut self, node: &str) {
        let key = key(LEASE_NAMESPACE, node);
        let Some(old) = self.store.get(Resource::Leases, &key).cloned() else { return };
        if let Object::Unstructured(lease) = &old {
            let mut lease = Unstructured::clone(lease);
            lease.value.entry("spec").set("renewTime", Value::from(micro_time(self.now)));
            self.replace_object(Resource::Leases, &old, Object::Unstructured(Rc::new(lease)));
        }
    }

    fn post_status(&mut self, name: &str) {
        let Some(old) = self.store.node(name).cloned() else { return };
        let now = self.now.api();
        let mut node = Node::clone(&old);
        let posted = |&(kind, status, reason, message): &(&str, &str, &str, &str)| {
            let same = old.condition(kind).filter(|c| c.status == status);
            NodeCondition {
                kind: kind.to_string(),
                status: status.to_string(),
                last_heartbeat_time: now,
                last_transition_time: same.map_or(now, |c| c.last_transition_time),
                reason: reason.to_string(),
                message: message.to_string(),
            }
        };
        node.conditions = HEALTHY.iter().map(posted).collect();
        self.replace_object(Resource::Nodes, &Object::Node(old), Object::Node(Rc::new(node)));
    }

    /// Takes a node down or brings it back up. Does nothing if it is in that state already.
    pub(super) fn set_node_down(&mut self, name: &str, down: bool) {
        let now = self.now;
        let Some(kubelet) = self.nodes.kubelets.get_mut(name) else { return };
        if kubelet.down == down {
            return;
        }
        kubelet.down = down;
        kubelet.epoch += 1;
        if down {
            return;
        }
        let mut pods: Vec<Uid> = self.nodes.pods.iter().filter(|(_, state)| state.pod.node_name == name).map(|(&uid, _)| uid).collect();
        pods.sort_by_key(|uid| self.nodes.pods[uid].number);
        for &uid in &pods {
            if let Some(wait) = self.pod_state(uid).remaining_termination.take() {
                self.nodes.schedule(uid, now + wait, NodeEventKind::Remove);
            }
        }
        if self.nodes.heartbeats {
            self.begin_heartbeats(name);
        }
        for uid in pods {
            let state = &self.nodes.pods[&uid];
            if state.terminating {
                continue;
            }
            if state.accepted {
                // The node lifecycle controller may have marked the Pod as not Ready.
                self.write_pod_status(uid, |pod| {
                    let statuses = &pod.status.container_statuses;
                    let ready = !statuses.is_empty() && statuses.iter().all(|c| c.ready);
                    set_ready(pod, ready, now.api());
                });
            } else {
                self.accept(uid);
            }
        }
    }

    /// Returns the names of all nodes, in order of number.
    pub fn node_names(&self) -> Vec<String> {
        let mut names: Vec<String> = self.nodes.kubelets.keys().cloned().collect();
        names.sort_by(|a, b| by_number(a, b));
        names
    }

    pub fn is_node_down(&self, name: &str) -> bool {
        self.nodes.is_down(name)
    }
}

/// Formats a `metav1.MicroTime`: RFC 3339 with six decimals.
fn micro_time(now: SimTime) -> String {
    let text = now.api().to_string();
    format!("{}.{:06}Z", text.trim_end_matches('Z'), now.0 / 1_000 % 1_000_000)
}
