//! The recorder of Events: one object for each message about an object, with a count.
//!
//! Models `k8s.io/client-go/tools/record` without its correlator: Events are neither combined nor dropped.

use super::ApiServer;
use super::clients::Reason;
use super::store::Key;
use crate::object::{Object, Resource};
use crate::time::SimTime;
use ecow::EcoString;
use fnv::FnvHasher;
use rollscope_api::event::{Event, InvolvedObject};
use rollscope_api::meta::ObjectMeta;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hasher;
use std::rc::Rc;

/// The Events that a recorder has recorded, as pairs of hash and key.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventMemory {
    recorded: BTreeSet<(u64, Key)>,
}

#[derive(Clone, Debug)]
pub(super) struct NewEvent {
    /// The component that records the Event, such as `deployment-controller`.
    source: &'static str,
    object: InvolvedObject,
    /// `Normal` or `Warning`.
    kind: &'static str,
    reason: &'static str,
    message: EcoString,
    /// The node, for the Events of a kubelet.
    pub(super) host: EcoString,
    /// How often it occurred since it was last recorded.
    pub(super) count: i32,
}

impl NewEvent {
    pub(super) fn new(source: &'static str, object: InvolvedObject, reason: Reason, message: EcoString) -> NewEvent {
        let (kind, reason) = match reason {
            Reason::Normal(reason) => ("Normal", reason),
            Reason::Warning(reason) => ("Warning", reason),
        };
        NewEvent { source, object, kind, reason, message, host: EcoString::new(), count: 1 }
    }

    /// Does not compare types, because the reason implies the type.
    fn repeats(&self, earlier: &Event) -> bool {
        let (object, other) = (&self.object, &earlier.involved_object);
        (object.uid, &object.name, &object.field_path) == (other.uid, &other.name, &other.field_path)
            && (self.reason, &self.message) == (earlier.reason, &earlier.message)
    }

    /// Returns a number that is the same for all repetitions of an Event.
    fn hash(&self) -> u64 {
        let mut hasher = FnvHasher::with_key(self.object.uid.number());
        hasher.write(self.message.as_bytes());
        hasher.finish()
    }
}

/// Returns a reference to an object, as recorders write it. Models `reference.GetReference`.
pub(super) fn involved(resource: Resource, metadata: &ObjectMeta) -> InvolvedObject {
    InvolvedObject {
        kind: resource.info().kind,
        namespace: metadata.namespace.clone(),
        name: metadata.name.clone(),
        uid: metadata.uid,
        api_version: resource.info().api_version().into(),
        resource_version: metadata.resource_version,
        field_path: EcoString::new(),
    }
}

impl ApiServer {
    /// Records an Event, or increments the count of the one that `memory` holds. Models `recordToSink`.
    pub(super) fn record(&mut self, memory: &mut EventMemory, new: NewEvent) {
        let now = self.now().api();
        let hash = new.hash();
        let mut similar = memory.recorded.range((hash, Key::new())..).take_while(|(other, _)| *other == hash);
        let repeated = similar.find_map(|(_, key)| match self.store().get(Resource::Events, key)? {
            old @ Object::Event(event) if new.repeats(event) => Some((old.clone(), Event::clone(event))),
            _ => None,
        });
        if let Some((old, mut event)) = repeated {
            event.count += new.count;
            event.last_timestamp = now;
            event.involved_object.resource_version = new.object.resource_version;
            self.replace_object(Resource::Events, &old, Object::Event(Rc::new(event)));
            return;
        }
        memory.recorded.insert((hash, self.create_event(new, None)));
    }

    /// Creates an Event without looking for an earlier one. Returns its key.
    pub(super) fn create_event(&mut self, new: NewEvent, microseconds: Option<[u32; 2]>) -> Key {
        let now = self.now.api();
        let namespace = if new.object.namespace.is_empty() { "default".into() } else { new.object.namespace.clone() };
        let name = self.event_names.next(&new.object.name, self.now);
        let NewEvent { source, object: involved_object, kind, reason, message, host, count } = new;
        let metadata = ObjectMeta { name, namespace, creation_timestamp: Some(now), ..ObjectMeta::default() };
        let (first_timestamp, last_timestamp) = (now, now);
        let event =
            Event { metadata, involved_object, reason, message, source, kind, first_timestamp, last_timestamp, count, host, microseconds };
        self.save(event).metadata.key()
    }
}

/// Makes names of Events unique. They end in the time, so only those of one instant can clash.
#[derive(Clone, Debug, Default)]
pub(super) struct EventNames {
    at: SimTime,
    seen: BTreeMap<EcoString, u32>,
}

impl EventNames {
    /// Returns `NAME.TIME`, with the time as hexadecimal nanoseconds since 1970. Further
    /// Events for the same object at the same time get a number: `web.d1a2b3c4.2`.
    fn next(&mut self, object: &EcoString, now: SimTime) -> EcoString {
        if self.at != now {
            *self = EventNames { at: now, ..EventNames::default() };
        }
        let since_1970 = rollscope_api::time::ZERO.0 as u64 * 1_000_000_000 + now.0;
        let count = self.seen.entry(object.clone()).or_insert(0);
        *count += 1;
        // Events are kept forever, and `eco_format!` would leave spare capacity.
        if *count == 1 { format!("{object}.{since_1970:x}") } else { format!("{object}.{since_1970:x}.{count}") }.into()
    }
}
