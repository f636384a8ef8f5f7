//! The storage of all objects, in place of etcd.
//!
//! Leaves out old versions of objects. A clone of the cluster serves instead.

use crate::object::{Kind, Object, RESOURCES, Resource};
use ecow::EcoString;
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::Uid;
use rollscope_api::node::Node;
use rollscope_api::pod::{Pod, PodSpec};
use rollscope_api::replica_set::ReplicaSet;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::rc::Rc;

/// `namespace/name`, or `name` for cluster-scoped objects. Sorts like URL paths.
pub type Key = EcoString;

pub use rollscope_api::meta::object_key as key;

/// A change to an object. `old` is `None` for a creation, `new` for a deletion.
#[derive(Clone, Debug)]
pub struct Change {
    pub resource: Resource,
    pub old: Option<Object>,
    pub new: Option<Object>,
}

impl Change {
    /// Returns the old and the new object. Both are `None` if the change is about another kind.
    pub(crate) fn of<T: Kind>(&self) -> (Option<&Rc<T>>, Option<&Rc<T>>) {
        (self.old.as_ref().and_then(T::of), self.new.as_ref().and_then(T::of))
    }

    /// Returns the resource version of the write.
    pub(crate) fn version(&self) -> u64 {
        self.new.as_ref().or(self.old.as_ref()).map_or(0, |object| object.metadata().resource_version)
    }

    pub fn key(&self) -> &Key {
        let object = self.old.as_ref().or(self.new.as_ref()).expect("only objects that exist are deleted");
        &object.metadata().stored_key
    }
}

/// A clone shares all objects.
#[derive(Clone, Debug)]
pub struct Store {
    resource_version: u64,
    created: u64,
    tables: [BTreeMap<Key, Object>; RESOURCES.len()],
}

impl Default for Store {
    fn default() -> Store {
        Store { resource_version: 1, created: 0, tables: Default::default() }
    }
}

impl Store {
    /// Returns the resource version of the last write.
    pub fn resource_version(&self) -> u64 {
        self.resource_version
    }

    pub fn get(&self, resource: Resource, key: &str) -> Option<&Object> {
        self.tables[resource.stored() as usize].get(key)
    }

    /// Lists objects in order of namespace and name.
    pub fn list(&self, resource: Resource) -> impl Iterator<Item = &Object> {
        self.tables[resource.stored() as usize].values()
    }

    pub fn count(&self, resource: Resource) -> usize {
        self.tables[resource.stored() as usize].len()
    }

    /// Lists objects of one namespace in order of name.
    pub fn list_in(&self, resource: Resource, namespace: &str) -> impl Iterator<Item = &Object> + Clone {
        let prefix = Key::from(namespace) + "/";
        self.tables[resource.stored() as usize]
            .range(prefix.clone()..)
            .take_while(move |(key, _)| key.starts_with(prefix.as_str()))
            .map(|(_, object)| object)
    }

    pub fn find<T: Kind>(&self, key: &str) -> Option<&Rc<T>> {
        T::of(self.get(T::RESOURCE, key)?)
    }

    pub fn deployment(&self, key: &str) -> Option<&Rc<Deployment>> {
        self.find(key)
    }

    pub fn replica_set(&self, key: &str) -> Option<&Rc<ReplicaSet>> {
        self.find(key)
    }

    pub fn pod(&self, key: &str) -> Option<&Rc<Pod>> {
        self.find(key)
    }

    pub fn node(&self, name: &str) -> Option<&Rc<Node>> {
        self.find(name)
    }

    pub fn pods(&self) -> impl Iterator<Item = &Rc<Pod>> {
        self.list(Resource::Pods).filter_map(Pod::of)
    }

    pub fn pods_in(&self, namespace: &str) -> impl Iterator<Item = &Rc<Pod>> + Clone {
        self.list_in(Resource::Pods, namespace).filter_map(Pod::of)
    }

    pub fn nodes(&self) -> impl Iterator<Item = &Rc<Node>> {
        self.list(Resource::Nodes).filter_map(Node::of)
    }

    /// Returns the UID of a Pod's Deployment, and the spec in the template of its ReplicaSet.
    pub fn origin_of(&self, pod: &Pod) -> Option<(Uid, &Rc<PodSpec>)> {
        let replica_set = self.replica_set(&key(&pod.metadata.namespace, &pod.metadata.controller_of()?.name))?;
        Some((replica_set.metadata.controller_of()?.uid, &replica_set.spec.template.spec))
    }

    /// Returns a creation for each object, as a component sees them when it starts.
    pub fn as_creations(&self) -> Vec<Change> {
        let of = |resource| self.list(resource).map(move |object| Change { resource, old: None, new: Some(object.clone()) });
        RESOURCES.iter().flat_map(|info| of(info.resource)).collect()
    }

    /// Stores objects that have their UIDs, keys and resource versions already.
    pub(super) fn load(&mut self, objects: Vec<(Resource, Object)>) {
        for (resource, object) in objects {
            let metadata = object.metadata();
            self.resource_version = self.resource_version.max(metadata.resource_version);
            let uids = metadata.owner_references.iter().map(|owner| owner.uid).chain([metadata.uid]);
            self.created = uids.filter(|uid| uid.is_numbered()).map(Uid::number).fold(self.created, u64::max);
            self.tables[resource as usize].insert(metadata.key(), object);
        }
    }

    /// Creates or updates an object, or deletes it if `new` is `None`.
    ///
    /// Assigns the UID and key of a new object and the resource version of every object written. The `old` object of a deletion has
    /// the version of the deletion, as in watches.
    pub(super) fn commit(&mut self, resource: Resource, key: Key, new: Option<Object>) -> Change {
        let resource = resource.stored();
        let table = &mut self.tables[resource as usize];
        self.resource_version += 1;
        let Some(mut new) = new else {
            let gone = table.remove(&key).map(|mut object| {
                object.metadata_mut().resource_version = self.resource_version;
                object
            });
            return Change { resource, old: gone, new: None };
        };
        new.metadata_mut().resource_version = self.resource_version;
        let old = match table.entry(key) {
            Entry::Occupied(mut entry) => Some(entry.insert(new.clone())),
            Entry::Vacant(entry) => {
                self.created += 1;
                let metadata = new.metadata_mut();
                (metadata.uid, metadata.stored_key) = (Uid::numbered(self.created), entry.key().clone());
                entry.insert(new.clone());
                None
            }
        };
        Change { resource, old, new: Some(new) }
    }
}
