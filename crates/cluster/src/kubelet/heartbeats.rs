//! Registers nodes and sends their heartbeats, except while a node is down.

use crate::apiserver::clients::KubeletClient;
use crate::cluster::NodeGroup;
use crate::time::SimTime;
use crate::timer_queue::TimerQueue;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::{Node, NodeCondition};
use rollscope_api::time::Time;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

/// The conditions that a healthy kubelet posts: type, status, reason, message.
const HEALTHY: [[&str; 4]; 4] = [
    ["MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"],
    ["DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"],
    ["PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"],
    ["Ready", "True", "KubeletReady", "kubelet is posting ready status"],
];

#[derive(Clone, Debug, Default)]
pub(super) struct Heartbeats {
    /// Heartbeats are only sent if nodes can fail.
    are_sent: bool,
    /// In order of number.
    names: Rc<Vec<String>>,
    down: BTreeSet<String>,
    /// The next heartbeats, with the numbers of their nodes.
    timers: TimerQueue<(u32, Heartbeat)>,
}

#[derive(Clone, Copy, Debug)]
enum Heartbeat {
    Lease,
    Status,
}

impl Heartbeats {
    pub(super) fn new(are_sent: bool) -> Heartbeats {
        Heartbeats { are_sent, ..Heartbeats::default() }
    }

    pub(super) fn node_names(&self) -> Vec<String> {
        self.names.to_vec()
    }

    pub(super) fn is_down(&self, node: &str) -> bool {
        self.down.contains(node)
    }

    /// Creates the next node, which is Ready.
    pub(super) fn register(&mut self, group: Option<&NodeGroup>, client: &mut KubeletClient<'_>) {
        let number = self.names.len() as u32 + 1;
        let (name, now) = (format!("node-{number}"), client.now().api());
        Rc::make_mut(&mut self.names).push(name.clone());
        let mut metadata = ObjectMeta { name: name.as_str().into(), creation_timestamp: Some(now), ..ObjectMeta::default() };
        metadata.label("kubernetes.io/hostname", name.as_str());
        for prefix in ["kubernetes.io"].into_iter().chain(self.are_sent.then_some("beta.kubernetes.io")) {
            metadata.label(&format!("{prefix}/os"), "linux");
            metadata.label(&format!("{prefix}/arch"), "amd64");
        }
        let mut node = Node { metadata, conditions: vec![condition(HEALTHY[3], None, now)], ..Node::default() };
        if let Some(group) = group {
            equip(&mut node, group);
        }
        client.register_node(node);
        if self.are_sent {
            client.create_lease(&name);
            self.begin(number, client);
        }
    }

    /// Takes over a node of a snapshot. It is down unless it is Ready.
    pub(super) fn adopt(&mut self, node: &Node, client: &mut KubeletClient<'_>) {
        let name = node.metadata.name.to_string();
        Rc::make_mut(&mut self.names).push(name.clone());
        if self.are_sent {
            client.create_lease(&name);
        }
        if !node.is_ready() {
            self.down.insert(name);
        } else if self.are_sent {
            self.timers.schedule(client.now(), 0, (self.names.len() as u32, Heartbeat::Lease));
        }
    }

    /// Changes the node with this number, or registers it if it is the next one.
    pub(super) fn describe(&mut self, number: u32, group: &NodeGroup, client: &mut KubeletClient<'_>) {
        match self.names.get(number as usize - 1) {
            Some(name) => client.update_node_status(name, |node| equip(node, group)),
            None => self.register(Some(group), client),
        }
    }

    /// Returns whether the node exists and was in the other state.
    pub(super) fn set_down(&mut self, node: &str, down: bool, client: &mut KubeletClient<'_>) -> bool {
        let Some(number) = self.names.iter().position(|name| name == node).map(|index| index as u32 + 1) else { return false };
        if down {
            self.timers.cancel(|&(other, _)| other == number);
            return self.down.insert(node.to_string());
        }
        let was_down = self.down.remove(node);
        if was_down && self.are_sent {
            self.begin(number, client);
        }
        was_down
    }

    pub(super) fn next_due(&self) -> Option<SimTime> {
        self.timers.next_due()
    }

    /// Returns whether any heartbeat was due.
    pub(super) fn send_due(&mut self, client: &mut KubeletClient<'_>) -> bool {
        let mut sent = false;
        while let Some((_, (number, heartbeat))) = self.timers.pop_due(client.now()) {
            self.send(number, heartbeat, client);
            sent = true;
        }
        sent
    }

    fn begin(&mut self, number: u32, client: &mut KubeletClient<'_>) {
        self.send(number, Heartbeat::Lease, client);
        self.send(number, Heartbeat::Status, client);
    }

    /// Sends one heartbeat and schedules the next one of its kind.
    fn send(&mut self, number: u32, heartbeat: Heartbeat, client: &mut KubeletClient<'_>) {
        let (name, now) = (&self.names[number as usize - 1], client.now());
        let period_seconds = match heartbeat {
            Heartbeat::Lease => {
                client.renew_lease(name);
                10
            }
            Heartbeat::Status => {
                client.update_node_status(name, |node| {
                    node.conditions = HEALTHY.map(|healthy| condition(healthy, node.condition(healthy[0]), now.api())).into();
                });
                300
            }
        };
        self.timers.schedule(now + Duration::from_secs(period_seconds), i64::from(number), (number, heartbeat));
    }
}

fn equip(node: &mut Node, group: &NodeGroup) {
    group.labels.iter().for_each(|(key, value)| node.metadata.label(key, value.as_str()));
    node.taints.retain(|taint| !group.taints.iter().any(|other| (&other.key, &other.effect) == (&taint.key, &taint.effect)));
    node.taints.extend_from_slice(&group.taints);
    node.capacity = Rc::new(group.capacity.clone());
}

fn condition(texts: [&str; 4], before: Option<&NodeCondition>, now: Time) -> NodeCondition {
    let [kind, status, reason, message] = texts.map(str::to_string);
    let last_transition_time = before.filter(|before| before.status == status).map_or(now, |before| before.last_transition_time);
    NodeCondition { kind, status, last_heartbeat_time: now, last_transition_time, reason, message }
}
