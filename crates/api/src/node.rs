//! Nodes (`k8s.io/api/core/v1`), reduced to readiness, taints, cordoning and capacity.

use crate::meta::ObjectMeta;
use crate::pod::PodSpec;
use crate::quantity::Quantity;
use crate::release::Release;
use crate::time::Time;
use crate::value::Value;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Quantities by the name of their resource.
pub type ResourceList = BTreeMap<String, Quantity>;

/// Keeps Pods off a node, or evicts them. Models `v1.Taint`.
#[derive(Clone, Debug, PartialEq)]
pub struct Taint {
    pub key: String,
    /// May be empty.
    pub value: String,
    /// NoSchedule, PreferNoSchedule or NoExecute.
    pub effect: String,
    /// Only set for NoExecute taints.
    pub time_added: Option<Time>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeCondition {
    /// For example `Ready`.
    pub kind: String,
    /// True, False or Unknown.
    pub status: String,
    /// When the kubelet last reported the condition.
    pub last_heartbeat_time: Time,
    /// When `status` last changed.
    pub last_transition_time: Time,
    /// A CamelCase word such as `KubeletReady`.
    pub reason: String,
    pub message: String,
}

/// Models `v1.Node`, without addresses and images.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Node {
    pub metadata: ObjectMeta,
    /// True for a cordoned node.
    pub unschedulable: bool,
    pub taints: Vec<Taint>,
    pub conditions: Vec<NodeCondition>,
    /// All of it is allocatable. Empty if the cluster does not describe its nodes.
    pub capacity: Rc<ResourceList>,
    /// The release that its kubelet reports.
    pub release: Release,
}

/// The key of the NoSchedule taint that a cordoned node gets.
pub const UNSCHEDULABLE_TAINT: &str = "node.kubernetes.io/unschedulable";

impl Node {
    pub fn is_ready(&self) -> bool {
        self.condition("Ready").is_some_and(|c| c.status == "True")
    }

    pub fn condition(&self, kind: &str) -> Option<&NodeCondition> {
        self.conditions.iter().find(|c| c.kind == kind)
    }

    /// Converts a node from a request. The status is copied from `old`, because users cannot change it.
    pub fn from_value(value: &Value, old: Option<&Node>) -> Node {
        let taint = |item: &Value| {
            let text = |key: &str| item.get(key).and_then(Value::as_str).unwrap_or_default().to_string();
            Taint { key: text("key"), value: text("value"), effect: text("effect"), time_added: Time::parse(&text("timeAdded")) }
        };
        Node {
            metadata: value.get("metadata").map(ObjectMeta::from_value).unwrap_or_default(),
            unschedulable: value.at_path(&["spec", "unschedulable"]).and_then(Value::as_bool).unwrap_or(false),
            taints: value.at_path(&["spec", "taints"]).map(Value::items).unwrap_or_default().iter().map(taint).collect(),
            conditions: old.map(|node| node.conditions.clone()).unwrap_or_default(),
            capacity: old.map(|node| node.capacity.clone()).unwrap_or_default(),
            release: old.map(|node| node.release).unwrap_or_default(),
        }
    }

    /// Returns the object as the API server sends it.
    pub fn to_value(&self) -> Value {
        let mut spec = Value::map([]);
        if !self.taints.is_empty() {
            spec.set("taints", Value::from(self.taints.iter().map(Taint::to_value).collect::<Vec<_>>()));
        }
        if self.unschedulable {
            spec.set("unschedulable", Value::from(true));
        }
        let empty = ["bootID", "containerRuntimeVersion", "kernelVersion", "kubeProxyVersion", "machineID", "osImage", "systemUUID"];
        let mut info = Value::map([
            ("architecture", Value::from("amd64")),
            ("kubeletVersion", Value::from(self.release.version())),
            ("operatingSystem", Value::from("linux")),
        ]);
        for key in empty {
            info.set(key, Value::from(""));
        }
        let mut status = Value::map([
            ("daemonEndpoints", Value::map([("kubeletEndpoint", Value::map([("Port", Value::from(0))]))])),
            ("nodeInfo", info),
        ]);
        for (name, amount) in &*self.capacity {
            for key in ["capacity", "allocatable"] {
                status.entry(key).set(name, Value::from(amount.canonical()));
            }
        }
        if !self.conditions.is_empty() {
            status.set("conditions", Value::from(self.conditions.iter().map(NodeCondition::to_value).collect::<Vec<_>>()));
        }
        Value::map([
            ("apiVersion", Value::from("v1")),
            ("kind", Value::from("Node")),
            ("metadata", self.metadata.to_value()),
            ("spec", spec),
            ("status", status),
        ])
    }
}

/// Compares the names of nodes such that node-2 comes before node-10.
pub fn by_number(a: &str, b: &str) -> Ordering {
    (a.len(), a).cmp(&(b.len(), b))
}

impl Taint {
    /// Returns the first toleration of a Pod that matches this taint. An empty key or effect matches any.
    pub fn toleration_in<'a>(&self, spec: &'a PodSpec) -> Option<&'a Value> {
        spec.tolerations().iter().find(|toleration| {
            let text = |key: &str| toleration.text(key);
            ["", &self.effect].contains(&text("effect"))
                && ["", &self.key].contains(&text("key"))
                && (text("operator") == "Exists" || text("value") == self.value)
        })
    }

    fn to_value(&self) -> Value {
        let mut value = Value::map([("effect", Value::from(self.effect.as_str())), ("key", Value::from(self.key.as_str()))]);
        if !self.value.is_empty() {
            value.set("value", Value::from(self.value.as_str()));
        }
        if let Some(time) = self.time_added {
            value.set("timeAdded", Value::from(time.to_string()));
        }
        value
    }
}

impl NodeCondition {
    fn to_value(&self) -> Value {
        Value::map([
            ("lastHeartbeatTime", Value::from(self.last_heartbeat_time.to_string())),
            ("lastTransitionTime", Value::from(self.last_transition_time.to_string())),
            ("message", Value::from(self.message.as_str())),
            ("reason", Value::from(self.reason.as_str())),
            ("status", Value::from(self.status.as_str())),
            ("type", Value::from(self.kind.as_str())),
        ])
    }
}
