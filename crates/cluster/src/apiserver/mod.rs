//! The API server, the only writer of objects.
//!
//! Components of the cluster call it through `clients/`, kubectl through `request.rs`. A request is decoded and completed with defaults
//! (`body.rs`), admitted and validated (`write.rs`), and stored. The change is added to a log, which components read through a `Watch`.

mod admission;
mod body;
pub(crate) mod clients;
pub(crate) mod deletion;
pub(crate) mod endpoints;
pub(crate) mod events;
pub(crate) mod eviction;
mod limit_range;
mod namespaces;
pub mod patch;
pub(crate) mod pods;
pub(crate) mod quota;
pub mod request;
mod resume;
pub(crate) mod scale;
mod service_addresses;
pub mod store;
#[cfg(test)]
mod tests;
mod unstructured;
mod validation;
pub(crate) mod write;

use crate::object::{Kind, Object, Resource, Unstructured};
use crate::time::SimTime;
use events::EventNames;
use pods::PreparedSpecs;
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use std::rc::Rc;
use store::{Change, Key, Store};

#[derive(Clone, Debug, Default)]
pub(crate) struct ApiServer {
    release: Release,
    /// Checks and completes new Pods as a real cluster does, and shows the usage of quotas. The recorded clusters do neither.
    is_detailed: bool,
    now: SimTime,
    store: Store,
    /// The latest changes, one for each resource version.
    log: Vec<Change>,
    pods_named: u64,
    service_addresses: service_addresses::Counters,
    slices_named: u64,
    pod_specs: PreparedSpecs,
    event_names: EventNames,
    usage: quota::Usage,
    reported_refusals: Vec<Rc<resume::ReportedRefusal>>,
}

/// A position in the log of changes: the resource version of the last one that was read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Watch(u64);

impl ApiServer {
    pub(crate) fn new(release: Release, is_detailed: bool) -> ApiServer {
        ApiServer { release, is_detailed, ..ApiServer::default() }
    }

    pub(crate) fn release(&self) -> Release {
        self.release
    }

    /// Returns an object as clients see it.
    pub(crate) fn served(&self, resource: Resource, stored: &Object) -> Object {
        if self.is_detailed && resource == Resource::ResourceQuotas { quota::with_usage(self, stored) } else { stored.clone() }
    }

    pub(crate) fn now(&self) -> SimTime {
        self.now
    }

    pub(crate) fn advance_to(&mut self, time: SimTime) {
        self.now = self.now.max(time);
    }

    pub(crate) fn store(&self) -> &Store {
        &self.store
    }

    pub(crate) fn generated_names(&self) -> u64 {
        self.pods_named.max(self.slices_named)
    }

    /// Starts a watch for the changes from now on.
    pub(crate) fn watch(&self) -> Watch {
        Watch(self.store.resource_version())
    }

    /// Returns the changes that a watch has not read yet, and moves it past them.
    pub(crate) fn read(&self, watch: &mut Watch) -> &[Change] {
        let unread = self.store.resource_version() - std::mem::replace(watch, self.watch()).0;
        &self.log[self.log.len() - unread as usize..]
    }

    /// Empties the log. All watches must have read it.
    pub(crate) fn take_log(&mut self) -> Vec<Change> {
        std::mem::take(&mut self.log)
    }

    /// Creates or updates an object, or deletes it if `new` is `None`. Every write ends here.
    fn commit(&mut self, resource: Resource, key: Key, new: Option<Object>) -> &Change {
        let change = self.store.commit(resource, key, new);
        self.usage.follow(&self.store, &change);
        self.log.push(change);
        &self.log[self.log.len() - 1]
    }

    /// Stores an object that needs neither defaults nor validation. Returns it as it is stored.
    fn save<T: Kind>(&mut self, object: T) -> &Rc<T> {
        let change = self.commit(T::RESOURCE, object.metadata().key(), Some(object.into_object()));
        change.of().1.expect("an object of this kind was written")
    }

    /// Changes an object, if it exists. Writes nothing if it stays the same.
    fn change<T: Kind + Clone + PartialEq>(&mut self, key: &str, change: impl FnOnce(&mut T)) {
        let Some(old) = self.store.find::<T>(key) else { return };
        let mut new = T::clone(old);
        change(&mut new);
        if new != **old {
            self.save(new);
        }
    }

    /// Replaces the status of an object without a type of its own, unless it stays the same.
    fn set_status(&mut self, resource: Resource, key: &str, status: Value) {
        let Some(Object::Unstructured(old)) = self.store.get(resource, key) else { return };
        if old.value.get("status") != Some(&status) {
            let mut value = Value::map([("status", status)]);
            let others = old.value.as_map().into_iter().flatten().filter(|(name, _)| *name != "status");
            others.for_each(|(name, member)| value.set(name, member.clone()));
            let new = Unstructured { metadata: old.metadata.clone(), value };
            self.commit(resource, new.metadata.key(), Some(Object::Unstructured(Rc::new(new))));
        }
    }

    /// Creates an object that needs neither defaults nor validation. Returns its key.
    fn create_object(&mut self, resource: Resource, new: Object) -> Key {
        self.commit(resource, new.metadata().key(), Some(new)).key().clone()
    }

    /// Replaces an object, unless nothing changes. Returns it as it is stored.
    fn replace_object(&mut self, resource: Resource, old: &Object, new: Object) -> Object {
        if new == *old {
            return new;
        }
        self.commit(resource, old.metadata().key(), Some(new)).new.clone().expect("an object was written")
    }
}
