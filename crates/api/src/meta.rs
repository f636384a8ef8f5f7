//! Object metadata and owner references (`k8s.io/apimachinery/pkg/apis/meta/v1`).

use crate::time::Time;
use crate::value::{Data, Map, Value};
use ecow::{EcoString, EcoVec};
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

pub type Labels = BTreeMap<String, String>;

/// Returns an empty map that all objects without labels or annotations share.
pub fn no_labels() -> Rc<Labels> {
    thread_local!(static EMPTY: Rc<Labels> = Rc::default());
    EMPTY.with(Rc::clone)
}

/// An object's UID. Objects are numbered as they are created, so UIDs sort by age. Those from another cluster come before all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Uid {
    /// The halves of a UUID from another cluster, or `u64::MAX` and the number.
    high: u64,
    low: u64,
}

/// The end of the text of every numbered UID.
const NUMBERED: &str = "-0000-4000-8000-000000000000";

impl Default for Uid {
    fn default() -> Uid {
        Uid::numbered(0)
    }
}

impl fmt::Display for Uid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Uid { high, low } = *self;
        if self.is_numbered() {
            return write!(f, "{low:08x}{NUMBERED}");
        }
        write!(f, "{:08x}-{:04x}-{:04x}-{:04x}-{:012x}", high >> 32, (high >> 16) as u16, high as u16, low >> 48, low << 16 >> 16)
    }
}

impl Uid {
    pub const MIN: Uid = Uid::foreign(0, 0);
    pub const MAX: Uid = Uid::numbered(u64::MAX);

    pub const fn numbered(number: u64) -> Uid {
        Uid { high: u64::MAX, low: number }
    }

    pub const fn foreign(high: u64, low: u64) -> Uid {
        Uid { high, low }
    }

    pub fn is_numbered(self) -> bool {
        self.high == u64::MAX
    }

    /// Returns the number, or the first 24 bits of a UID from another cluster.
    pub fn number(self) -> u64 {
        if self.is_numbered() { self.low } else { self.high >> 40 }
    }

    /// Returns `None` unless the text is a UUID.
    pub fn parse(text: &str) -> Option<Uid> {
        if let Some(number) = text.strip_suffix(NUMBERED) {
            return u32::from_str_radix(number, 16).ok().map(|number| Uid::numbered(number.into()));
        }
        let bits = u128::from_str_radix(&text.replace('-', ""), 16).ok().filter(|_| text.split('-').map(str::len).eq([8, 4, 4, 4, 12]))?;
        Some(Uid::foreign((bits >> 64) as u64, bits as u64)).filter(|uid| !uid.is_numbered())
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct OwnerReference {
    /// For example `apps/v1`.
    pub api_version: EcoString,
    pub kind: EcoString,
    pub name: EcoString,
    pub uid: Uid,
    /// True for the managing controller.
    pub controller: Option<bool>,
    /// A foreground deletion of the owner waits for this object.
    pub block_owner_deletion: Option<bool>,
}

/// Models `metav1.ObjectMeta`, without `managedFields` and `selfLink`.
#[derive(Clone, Debug, PartialEq)]
pub struct ObjectMeta {
    pub name: EcoString,
    /// Prefix for a generated name; empty if the name was not generated.
    pub generate_name: EcoString,
    /// Empty for cluster-scoped objects such as Nodes.
    pub namespace: EcoString,
    /// The result of [`ObjectMeta::key`], which never changes once the object is stored. Empty before creation. Never sent.
    pub stored_key: EcoString,
    /// Zero before creation.
    pub uid: Uid,
    /// Revision of the whole store at the last write of this object; zero before creation.
    pub resource_version: u64,
    /// Increases with each change of the spec; zero for kinds without generations.
    pub generation: i64,
    pub creation_timestamp: Option<Time>,
    /// The fraction of `creation_timestamp` in nanoseconds. The API drops it; only the server's own tables use it.
    pub creation_nanos: u32,
    /// Number of further requests to scale to the current size that still update the object. Stands in for
    /// `managedFields`: in a real cluster, the first two such requests move the ownership of `spec.replicas`. Never sent.
    pub idle_scalings: u8,
    /// The object belongs to the first design of Deployments, and is sent in its form. That has no owner references. Never sent.
    pub is_first_design: bool,
    /// Set when deletion is requested. The object is gone by this time, unless finalizers remain.
    pub deletion_timestamp: Option<Time>,
    /// Grace period of the deletion.
    pub deletion_grace_period_seconds: Option<i64>,
    /// Shared between objects with the same template.
    pub labels: Rc<Labels>,
    pub annotations: Rc<Labels>,
    /// At most one of them is the managing controller.
    pub owner_references: EcoVec<OwnerReference>,
    /// The object is only removed once this list is empty.
    pub finalizers: Vec<String>,
}

/// Returns `namespace/name`, or `name` for cluster-scoped objects.
pub fn object_key(namespace: &str, name: &str) -> EcoString {
    if namespace.is_empty() {
        return name.into();
    }
    let mut key = EcoString::with_capacity(namespace.len() + 1 + name.len());
    key.push_str(namespace);
    key.push('/');
    key.push_str(name);
    key
}

impl Default for ObjectMeta {
    fn default() -> ObjectMeta {
        ObjectMeta {
            name: EcoString::new(),
            generate_name: EcoString::new(),
            namespace: EcoString::new(),
            stored_key: EcoString::new(),
            uid: Uid::default(),
            resource_version: 0,
            generation: 0,
            creation_timestamp: None,
            creation_nanos: 0,
            idle_scalings: 0,
            is_first_design: false,
            deletion_timestamp: None,
            deletion_grace_period_seconds: None,
            labels: no_labels(),
            annotations: no_labels(),
            owner_references: EcoVec::new(),
            finalizers: Vec::new(),
        }
    }
}

impl ObjectMeta {
    /// Returns the owner that manages this object. Models `metav1.GetControllerOf`.
    pub fn controller_of(&self) -> Option<&OwnerReference> {
        self.owner_references.iter().find(|owner| owner.controller == Some(true))
    }

    /// Returns `namespace/name`, the key that controllers use in their queues. Models `MetaNamespaceKeyFunc`.
    pub fn key(&self) -> EcoString {
        if self.stored_key.is_empty() { object_key(&self.namespace, &self.name) } else { self.stored_key.clone() }
    }

    pub fn annotation(&self, key: &str) -> Option<&str> {
        // A linear search is faster: `==` compares lengths first, while `get` compares the long common prefixes.
        self.annotations.iter().find(|(other, _)| *other == key).map(|(_, value)| value.as_str())
    }

    pub fn annotate(&mut self, key: &str, value: impl Into<String>) {
        Rc::make_mut(&mut self.annotations).insert(key.to_string(), value.into());
    }

    pub fn label(&mut self, key: &str, value: impl Into<String>) {
        Rc::make_mut(&mut self.labels).insert(key.to_string(), value.into());
    }

    /// Converts decoded metadata. Fields with an unexpected type count as unset.
    pub fn from_value(value: &Value) -> ObjectMeta {
        let text = |key: &str| EcoString::from(value.get(key).and_then(Value::as_str).unwrap_or_default());
        let number = |key: &str| value.get(key).and_then(Value::as_i64);
        let time = |key: &str| value.get(key).and_then(Value::as_str).and_then(Time::parse);
        let map = |key: &str| Rc::new(value.get(key).map(Value::string_map).unwrap_or_default());
        ObjectMeta {
            name: text("name"),
            generate_name: text("generateName"),
            namespace: text("namespace"),
            stored_key: EcoString::new(),
            uid: Uid::parse(&text("uid")).unwrap_or_default(),
            resource_version: text("resourceVersion").parse().unwrap_or_default(),
            generation: number("generation").unwrap_or_default(),
            creation_timestamp: time("creationTimestamp"),
            creation_nanos: 0,
            idle_scalings: 0,
            is_first_design: false,
            deletion_timestamp: time("deletionTimestamp"),
            deletion_grace_period_seconds: number("deletionGracePeriodSeconds"),
            labels: map("labels"),
            annotations: map("annotations"),
            owner_references: value
                .get("ownerReferences")
                .map(Value::items)
                .unwrap_or_default()
                .iter()
                .map(OwnerReference::from_value)
                .collect(),
            finalizers: value.get("finalizers").map(strings).unwrap_or_default(),
        }
    }

    /// Returns the metadata as the API server sends it, without unset fields.
    pub fn to_value(&self) -> Value {
        let mut map = Map::new();
        let mut put = |key: &str, value: Value| map.insert(key.to_string(), value);
        for (key, text) in [("name", &self.name), ("generateName", &self.generate_name), ("namespace", &self.namespace)] {
            if !text.is_empty() {
                put(key, Value::from(text.as_str()));
            }
        }
        if self.uid != Uid::default() {
            put("uid", Value::from(self.uid.to_string()));
        }
        if self.resource_version != 0 {
            put("resourceVersion", Value::from(self.resource_version.to_string()));
        }
        if self.generation != 0 {
            put("generation", Value::from(self.generation));
        }
        for (key, time) in [("creationTimestamp", self.creation_timestamp), ("deletionTimestamp", self.deletion_timestamp)] {
            if let Some(time) = time {
                put(key, Value::from(time.to_string()));
            }
        }
        if let Some(seconds) = self.deletion_grace_period_seconds {
            put("deletionGracePeriodSeconds", Value::from(seconds));
        }
        for (key, members) in [("labels", &self.labels), ("annotations", &self.annotations)] {
            if !members.is_empty() {
                put(key, Value::from(&**members));
            }
        }
        if !self.owner_references.is_empty() && !self.is_first_design {
            put("ownerReferences", Value::from(self.owner_references.iter().map(OwnerReference::to_value).collect::<Vec<_>>()));
        }
        if !self.finalizers.is_empty() {
            put("finalizers", Value::from(self.finalizers.iter().map(|f| Value::from(f.as_str())).collect::<Vec<_>>()));
        }
        Value::from(map)
    }
}

impl OwnerReference {
    /// Returns whether this reference of an object in `namespace` refers to `owner`. Does not check the kind.
    pub fn refers_to(&self, namespace: &str, owner: &ObjectMeta) -> bool {
        self.uid == owner.uid && self.name == owner.name && namespace == owner.namespace
    }

    fn from_value(value: &Value) -> OwnerReference {
        let text = |key: &str| EcoString::from(value.get(key).and_then(Value::as_str).unwrap_or_default());
        let flag = |key: &str| value.get(key).and_then(Value::as_bool);
        OwnerReference {
            api_version: text("apiVersion"),
            kind: text("kind"),
            name: text("name"),
            uid: Uid::parse(&text("uid")).unwrap_or_default(),
            controller: flag("controller"),
            block_owner_deletion: flag("blockOwnerDeletion"),
        }
    }

    fn to_value(&self) -> Value {
        let mut value = Value::map([
            ("apiVersion", Value::from(self.api_version.as_str())),
            ("kind", Value::from(self.kind.as_str())),
            ("name", Value::from(self.name.as_str())),
            ("uid", Value::from(self.uid.to_string())),
        ]);
        for (key, flag) in [("controller", self.controller), ("blockOwnerDeletion", self.block_owner_deletion)] {
            if let Some(flag) = flag {
                value.set(key, Value::from(flag));
            }
        }
        value
    }
}

/// Returns the strings in a list.
pub(crate) fn strings(value: &Value) -> Vec<String> {
    let text = |item: &Value| match &item.data {
        Data::String(text) => Some(text.clone()),
        _ => None,
    };
    value.items().iter().filter_map(text).collect()
}
