//! Events (`k8s.io/api/core/v1`).

use crate::meta::{ObjectMeta, Uid};
use crate::time::Time;
use crate::value::{Map, Value};
use ecow::{EcoString, eco_format};

/// The object that an Event is about. Models the fields of `v1.ObjectReference` that recorders set.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct InvolvedObject {
    pub kind: &'static str,
    /// Empty for Nodes.
    pub namespace: EcoString,
    pub name: EcoString,
    pub uid: Uid,
    pub api_version: EcoString,
    /// The object's version when the Event was first recorded; 0 if unknown.
    pub resource_version: u64,
    /// The container, such as `spec.containers{web}`. Empty if the Event is about the whole object.
    pub field_path: EcoString,
}

/// An Event as `record.EventRecorder` creates it. Models `v1.Event`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Event {
    pub metadata: ObjectMeta,
    pub involved_object: InvolvedObject,
    /// A CamelCase word such as `ScalingReplicaSet`.
    pub reason: &'static str,
    pub message: EcoString,
    /// The component that recorded the Event.
    pub source: &'static str,
    /// Normal or Warning.
    pub kind: &'static str,
    pub first_timestamp: Time,
    pub last_timestamp: Time,
    /// Number of times that the same Event was recorded.
    pub count: i32,
    /// The node of the kubelet that recorded the Event, or empty.
    pub host: EcoString,
    /// The microseconds of both timestamps, if the Event was recorded through events.k8s.io, as the scheduler's are. Such an Event is sent
    /// with `eventTime` and `series` in place of timestamps and count.
    pub microseconds: Option<[u32; 2]>,
}

impl Event {
    /// Returns the object as the API server sends it.
    pub fn to_value(&self) -> Value {
        let text = |text: &str| Value::from(text);
        let mut involved = Map::new();
        let members = [
            ("apiVersion", self.involved_object.api_version.clone()),
            ("fieldPath", self.involved_object.field_path.clone()),
            ("kind", self.involved_object.kind.into()),
            ("name", self.involved_object.name.clone()),
            ("namespace", self.involved_object.namespace.clone()),
            ("uid", eco_format!("{}", self.involved_object.uid)),
        ];
        for (key, member) in members.into_iter().filter(|(_, member)| !member.is_empty()) {
            involved.insert(key.to_string(), Value::from(&*member));
        }
        if self.involved_object.resource_version != 0 {
            involved.insert("resourceVersion".to_string(), Value::from(self.involved_object.resource_version.to_string()));
        }
        let mut event = Value::map([
            ("apiVersion", text("v1")),
            ("eventTime", Value::null()),
            ("firstTimestamp", Value::null()),
            ("involvedObject", Value::from(involved)),
            ("kind", text("Event")),
            ("lastTimestamp", Value::null()),
            ("message", text(&self.message)),
            ("metadata", self.metadata.to_value()),
            ("reason", text(self.reason)),
            ("reportingComponent", text(self.source)),
            ("reportingInstance", text(&self.host)),
            ("source", Value::map([])),
            ("type", text(self.kind)),
        ]);
        match self.microseconds {
            None => self.add_counted_times(&mut event),
            Some(microseconds) => self.add_series(&mut event, microseconds),
        }
        event
    }

    fn add_counted_times(&self, event: &mut Value) {
        event.set("count", Value::from(self.count));
        event.set("firstTimestamp", Value::from(self.first_timestamp.to_string()));
        event.set("lastTimestamp", Value::from(self.last_timestamp.to_string()));
        event.entry("source").set("component", Value::from(self.source));
        if !self.host.is_empty() {
            event.entry("source").set("host", Value::from(self.host.as_str()));
        }
    }

    fn add_series(&self, event: &mut Value, [first, last]: [u32; 2]) {
        event.set("action", Value::from(if self.reason == "Scheduled" { "Binding" } else { "Scheduling" }));
        event.set("eventTime", Value::from(self.first_timestamp.with_microseconds(first)));
        event.set("reportingInstance", Value::from(format!("{}-control-plane", self.source)));
        if self.count > 1 {
            let last = Value::from(self.last_timestamp.with_microseconds(last));
            event.set("series", Value::map([("count", Value::from(self.count)), ("lastObservedTime", last)]));
        }
    }
}
