//! The event handlers of replica_set.go, which add ReplicaSets to the queue and lower their expectations.

use crate::apiserver::store::{Change, Key};
use crate::cluster::Cluster;
use crate::controllers::Controller;
use crate::controllers::state::ControllerState;
use crate::object::{Object, Resource};
use crate::time::SimTime;
use rollscope_api::meta::{ObjectMeta, OwnerReference};
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;
use std::time::Duration;

/// Adds the ReplicaSets that a change concerns to the queue.
pub(crate) fn on_change(cluster: &mut Cluster, change: &Change) {
    let now = cluster.now();
    let state = cluster.controller_mut(Controller::ReplicaSet);
    let [old_pod, new_pod] = [&change.old, &change.new].map(|object| object.as_ref()?.as_pod().map(Rc::as_ref));
    state.candidates.update(old_pod, new_pod);
    match (&change.old, &change.new) {
        (Some(Object::ReplicaSet(old)), Some(Object::ReplicaSet(new))) => {
            if old.metadata.uid != new.metadata.uid {
                state.written.clear(change.key(), Some(old.metadata.uid));
                state.expectations.delete(change.key());
            }
            state.queue.add(change.key());
        }
        (_, Some(Object::ReplicaSet(_))) => state.queue.add(change.key()),
        (old, None) if change.resource == Resource::ReplicaSets => {
            state.written.clear(change.key(), old.as_ref().map(|object| object.metadata().uid));
            state.expectations.delete(change.key());
            state.queue.add(change.key());
        }
        (None, Some(Object::Pod(pod))) => add_pod(state, pod),
        (Some(Object::Pod(old)), Some(Object::Pod(new))) => update_pod(state, old, new, now),
        (Some(Object::Pod(pod)), None) => delete_pod(state, pod),
        _ => {}
    }
}

/// Models `addPod`.
fn add_pod(state: &mut ControllerState, pod: &Pod) {
    if pod.metadata.deletion_timestamp.is_some() {
        return delete_pod(state, pod);
    }
    match pod.metadata.controller_of() {
        Some(owner) => {
            if let Some(rs) = resolve_controller_ref(state, &pod.metadata.namespace, owner) {
                let key = rs.metadata.key();
                state.expectations.creation_observed(&key);
                state.queue.add(&key);
            }
        }
        None => enqueue_matching(state, &pod.metadata),
    }
}

/// Models `updatePod`.
fn update_pod(state: &mut ControllerState, old: &Pod, new: &Pod, now: SimTime) {
    let labels_changed = old.metadata.labels != new.metadata.labels;
    if new.metadata.deletion_timestamp.is_some() {
        // A terminating Pod is replaced now, not when it is gone.
        delete_pod(state, new);
        if labels_changed {
            delete_pod(state, old);
        }
        return;
    }
    let (old_owner, new_owner) = (old.metadata.controller_of(), new.metadata.controller_of());
    let owner_changed = old_owner != new_owner;
    if owner_changed
        && let Some(owner) = old_owner
        && let Some(rs) = resolve_controller_ref(state, &old.metadata.namespace, owner)
    {
        state.queue.add(&rs.metadata.key());
    }
    if let Some(owner) = new_owner {
        if let Some(rs) = resolve_controller_ref(state, &new.metadata.namespace, owner) {
            let key = rs.metadata.key();
            state.queue.add(&key);
            let min_ready_seconds = u64::try_from(rs.spec.min_ready_seconds).unwrap_or(0);
            if min_ready_seconds > 0 && !old.is_ready() && new.is_ready() {
                state.queue.add_after(&key, now, Duration::from_secs(min_ready_seconds));
            }
        }
    } else if labels_changed || owner_changed {
        enqueue_matching(state, &new.metadata);
    }
}

/// Models `deletePod`.
fn delete_pod(state: &mut ControllerState, pod: &Pod) {
    let Some(owner) = pod.metadata.controller_of() else { return };
    let Some(rs) = resolve_controller_ref(state, &pod.metadata.namespace, owner) else { return };
    let key = rs.metadata.key();
    state.expectations.deletion_observed(&key, &pod.metadata.key());
    state.queue.add(&key);
}

/// Returns the owner, unless another ReplicaSet has its name now. Models `resolveControllerRef`.
fn resolve_controller_ref(state: &ControllerState, namespace: &str, owner: &OwnerReference) -> Option<Rc<ReplicaSet>> {
    if owner.kind != "ReplicaSet" {
        return None;
    }
    // There are few ReplicaSets, so comparing their UIDs is faster than building a key.
    state.caches.replica_sets.values().find(|rs| owner.refers_to(namespace, &rs.metadata)).cloned()
}

/// Adds all ReplicaSets that could adopt a Pod. Models `getPodReplicaSets`.
fn enqueue_matching(state: &mut ControllerState, pod: &ObjectMeta) {
    if pod.labels.is_empty() {
        return;
    }
    let matches = |rs: &&Rc<ReplicaSet>| {
        let selector = &rs.spec.selector;
        rs.metadata.namespace == pod.namespace && !selector.is_empty() && selector.matches(&pod.labels)
    };
    let keys: Vec<Key> = state.caches.replica_sets.values().filter(matches).map(|rs| rs.metadata.key()).collect();
    keys.iter().for_each(|at| state.queue.add(at));
}
