//! The garbage collector: deletes or orphans the dependents of deleted objects.
//!
//! Models pkg/controller/garbagecollector for Deployments, ReplicaSets and Pods, without delays and without its graph.

use crate::apiserver::clients::CollectorClient;
use crate::apiserver::deletion::{FOREGROUND_DELETION, ORPHAN};
use crate::apiserver::request::Propagation;
use crate::apiserver::store::{Change, Key, Store, key};
use crate::object::{Object, Resource};
use rollscope_api::meta::{ObjectMeta, OwnerReference, Uid};

#[derive(Clone, Debug, PartialEq)]
enum Work {
    /// Deletes the dependents of the owner with this UID, which is gone.
    DeleteDependents(Uid),
    /// Executes the finalizers of an object that is being deleted.
    ProcessFinalizers(Resource, Key),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct GarbageCollector {
    work: Vec<Work>,
}

impl GarbageCollector {
    /// Models `processGraphChanges`.
    pub(crate) fn on_change(&mut self, store: &Store, change: &Change) {
        if !matches!(change.resource, Resource::Deployments | Resource::ReplicaSets | Resource::Pods) {
            return;
        }
        match (&change.old, &change.new) {
            (Some(old), None) => {
                let metadata = old.metadata();
                if change.resource != Resource::Pods {
                    self.add(Work::DeleteDependents(metadata.uid));
                }
                for owner in &metadata.owner_references {
                    self.recheck_owner(store, owner, &metadata.namespace);
                }
            }
            (None, Some(new)) => {
                let metadata = new.metadata();
                for owner in metadata.owner_references.iter().filter(|owner| !owner_exists(store, owner, &metadata.namespace)) {
                    self.add(Work::DeleteDependents(owner.uid));
                }
            }
            (Some(old), Some(new)) => {
                let (old, new) = (old.metadata(), new.metadata());
                let begins = new.deletion_timestamp.is_some() && old.deletion_timestamp.is_none();
                if begins && new.finalizers.iter().any(|finalizer| finalizer == ORPHAN || finalizer == FOREGROUND_DELETION) {
                    self.add(Work::ProcessFinalizers(change.resource, change.key().clone()));
                }
                let blocks = |owner: &OwnerReference| owner.block_owner_deletion == Some(true);
                let still_blocks =
                    |owner: &OwnerReference| new.owner_references.iter().any(|other| other.uid == owner.uid && blocks(other));
                for owner in old.owner_references.iter().filter(|owner| blocks(owner) && !still_blocks(owner)) {
                    self.recheck_owner(store, owner, &new.namespace);
                }
            }
            (None, None) => {}
        }
    }

    pub(crate) fn has_work(&self) -> bool {
        !self.work.is_empty()
    }

    /// Does all pending work. Work that arises from it is left for the next run.
    pub(crate) fn run(&mut self, client: &mut CollectorClient<'_>) {
        for work in std::mem::take(&mut self.work) {
            match work {
                Work::DeleteDependents(owner) => delete_dependents_of(client, owner),
                Work::ProcessFinalizers(resource, key) => process_finalizers(client, resource, &key),
            }
        }
    }

    /// Checks an owner again that may be waiting for a dependent to be deleted or released. Models
    /// `addUnblockedOwnersToDeleteQueue`.
    fn recheck_owner(&mut self, store: &Store, owner: &OwnerReference, namespace: &str) {
        let Some(resource) = collected_resource(&owner.kind) else { return };
        let key = key(namespace, &owner.name);
        let is_waiting = |object: &Object| object.metadata().uid == owner.uid && object.metadata().deletion_timestamp.is_some();
        if store.get(resource, &key).is_some_and(is_waiting) {
            self.add(Work::ProcessFinalizers(resource, key));
        }
    }

    fn add(&mut self, work: Work) {
        if !self.work.contains(&work) {
            self.work.push(work);
        }
    }
}

/// Deletes the dependents of a deleted owner. Those that have other owners only lose the reference. Models
/// `attemptToDeleteItem`.
fn delete_dependents_of(client: &mut CollectorClient<'_>, owner: Uid) {
    for (resource, key) in dependents(client.store(), owner) {
        let Some(dependent) = client.store().get(resource, &key).cloned() else { continue };
        let metadata = dependent.metadata();
        let other = |other: &OwnerReference| other.uid != owner && owner_exists(client.store(), other, &metadata.namespace);
        if metadata.owner_references.iter().any(other) {
            client.remove_owner_reference(resource, &key, owner);
        } else {
            client.delete(resource, &key, Propagation::Background);
        }
    }
}

/// Orphans or deletes the dependents of an object that is being deleted, and removes its finalizer when that is done.
/// Models `attemptToOrphan` and `processDeletingDependentsItem`.
fn process_finalizers(client: &mut CollectorClient<'_>, resource: Resource, key: &str) {
    let Some(object) = client.store().get(resource, key) else { return };
    let ObjectMeta { uid, finalizers, .. } = object.metadata().clone();
    if finalizers.iter().any(|finalizer| finalizer == ORPHAN) {
        for (resource, key) in dependents(client.store(), uid) {
            client.remove_owner_reference(resource, &key, uid);
        }
        client.remove_finalizer(resource, key, ORPHAN);
    }
    if finalizers.iter().any(|finalizer| finalizer == FOREGROUND_DELETION) {
        let mut blocked = false;
        for (resource, key) in dependents(client.store(), uid) {
            let Some(dependent) = client.store().get(resource, &key) else { continue };
            let metadata = dependent.metadata();
            blocked |= metadata.owner_references.iter().any(|owner| owner.uid == uid && owner.block_owner_deletion == Some(true));
            if metadata.deletion_timestamp.is_none() {
                // A ReplicaSet waits for its own dependents in turn.
                client.delete(resource, &key, if resource == Resource::Pods { Propagation::Background } else { Propagation::Foreground });
            }
        }
        if !blocked {
            client.remove_finalizer(resource, key, FOREGROUND_DELETION);
        }
    }
}

/// Returns the ReplicaSets and Pods that refer to an owner, ReplicaSets first.
fn dependents(store: &Store, owner: Uid) -> Vec<(Resource, Key)> {
    let of = |resource| {
        let objects = store.list(resource).map(Object::metadata);
        let owned = objects.filter(|metadata| metadata.owner_references.iter().any(|other| other.uid == owner));
        owned.map(move |metadata| (resource, Key::from(metadata.key()))).collect::<Vec<_>>()
    };
    [of(Resource::ReplicaSets), of(Resource::Pods)].concat()
}

/// Returns whether an owner exists. Owners of kinds that are not collected always do.
fn owner_exists(store: &Store, owner: &OwnerReference, namespace: &str) -> bool {
    let Some(resource) = collected_resource(&owner.kind) else { return true };
    store.get(resource, &key(namespace, &owner.name)).is_some_and(|object| object.metadata().uid == owner.uid)
}

/// Returns the resource of an owner's kind, if objects of that kind are collected.
fn collected_resource(kind: &str) -> Option<Resource> {
    match kind {
        "Deployment" => Some(Resource::Deployments),
        "ReplicaSet" => Some(Resource::ReplicaSets),
        "Pod" => Some(Resource::Pods),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
