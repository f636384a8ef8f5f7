//! Stores changes and delivers them to all watchers. Every write ends here.
//!
//! Models the path from etcd through the watch cache to informers, without delays.

use super::store::{Change, Key};
use crate::cluster::Cluster;
use crate::controllers::CONTROLLERS;
use crate::object::{Object, Resource};

impl Cluster {
    /// Creates or updates an object, or deletes it if `new` is `None`. Delivers the change before it
    /// returns, except within a batch.
    pub(super) fn commit(&mut self, resource: Resource, key: Key, new: Option<Object>) -> Change {
        self.batch(|cluster| {
            let change = cluster.store.commit(resource, key, new);
            cluster.publish(&change);
            change
        })
    }

    /// Runs `writes` and delivers their changes together at the end, in order.
    ///
    /// All node events of an instant are one batch, so controllers see Pods that become Ready together at the same time. A
    /// batch within a batch is part of the outer one.
    pub(crate) fn batch<T>(&mut self, writes: impl FnOnce(&mut Cluster) -> T) -> T {
        if self.in_batch {
            return writes(self);
        }
        self.in_batch = true;
        let version = self.store.resource_version();
        let result = writes(self);
        if self.store.resource_version() != version {
            self.after_writes();
        }
        self.in_batch = false;
        result
    }

    /// Passes a change to nodes, garbage collection and node controllers at once, and to the inboxes of other controllers.
    fn publish(&mut self, change: &Change) {
        self.update_node_model(change);
        self.garbage.on_change(&self.store, change);
        self.node_controllers.on_change(change);
        for info in CONTROLLERS.iter().filter(|info| info.watches.contains(&change.resource)) {
            self.controllers[info.controller as usize].receive(change, self.now);
        }
        self.changes.push(change.clone());
    }

    /// Brings everything up to date before the writer continues. Repeats these until there is nothing left to do:
    ///
    /// 1. The scheduler binds new Pods, and the kubelets of their nodes accept them.
    /// 2. All changes are delivered to the caches of the controllers, and their event handlers run.
    fn after_writes(&mut self) {
        loop {
            // This is the only call of the scheduler, so it always runs between two actions of a writer.
            let bound = self.bind_new_pods();
            if !self.deliver() && !bound {
                return;
            }
        }
    }

    /// Creates an object that needs neither defaults nor validation. Returns its key.
    pub(crate) fn create_object(&mut self, resource: Resource, new: Object) -> Key {
        let key = new.metadata().key();
        self.commit(resource, key, Some(new)).key().clone()
    }

    /// Replaces an object, unless nothing changes. Returns it as it is stored.
    pub(crate) fn replace_object(&mut self, resource: Resource, old: &Object, new: Object) -> Object {
        if new == *old {
            return new;
        }
        let key = old.metadata().key();
        let change = self.commit(resource, key, Some(new));
        change.new.expect("an object was written")
    }
}
