//! The event handlers of pkg/controller/deployment/deployment_controller.go, which add Deployments to the queue. Leaves out
//! resyncs, which change nothing, and deletions that a watch missed.

use crate::apiserver::store::{Change, Store};
use crate::cluster::Cluster;
use crate::controllers::Controller;
use crate::controllers::caches::Caches;
use crate::controllers::state::ControllerState;
use crate::object::{Object, Resource};
use rollscope_api::deployment::{Deployment, DeploymentStrategy};
use rollscope_api::meta::OwnerReference;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// Adds the Deployments that a change concerns to the queue.
pub(crate) fn on_change(cluster: &mut Cluster, change: &Change) {
    let (state, store) = (&mut cluster.controllers[Controller::Deployment as usize], &cluster.store);
    match (&change.old, &change.new) {
        // Models `addDeployment`, `updateDeployment` and `deleteDeployment`. The sync of a deleted Deployment does nothing.
        (_, Some(Object::Deployment(_))) | (Some(Object::Deployment(_)), None) => state.queue.add(change.key()),
        (None, Some(Object::ReplicaSet(rs))) => add_replica_set(state, rs),
        (Some(Object::ReplicaSet(old)), Some(Object::ReplicaSet(new))) => update_replica_set(state, old, new),
        (Some(Object::ReplicaSet(rs)), None) => delete_replica_set(state, rs),
        (Some(Object::Pod(pod)), None) => delete_pod(state, store, pod),
        _ => {}
    }
}

/// Models `addReplicaSet`.
fn add_replica_set(state: &mut ControllerState, rs: &ReplicaSet) {
    if rs.metadata.deletion_timestamp.is_some() {
        delete_replica_set(state, rs);
    } else if let Some(controller_ref) = rs.metadata.controller_of() {
        enqueue_controller(state, &rs.metadata.namespace, controller_ref);
    } else {
        enqueue_matching(state, rs);
    }
}

/// Models `updateReplicaSet`.
fn update_replica_set(state: &mut ControllerState, old: &ReplicaSet, new: &ReplicaSet) {
    let (old_ref, new_ref) = (old.metadata.controller_of(), new.metadata.controller_of());
    if let Some(old_ref) = old_ref.filter(|_| old_ref != new_ref) {
        enqueue_controller(state, &old.metadata.namespace, old_ref);
    }
    if let Some(new_ref) = new_ref {
        enqueue_controller(state, &new.metadata.namespace, new_ref);
    } else if old.metadata.labels != new.metadata.labels || old_ref != new_ref {
        enqueue_matching(state, new);
    }
}

/// Models `deleteReplicaSet`.
fn delete_replica_set(state: &mut ControllerState, rs: &ReplicaSet) {
    if let Some(controller_ref) = rs.metadata.controller_of() {
        enqueue_controller(state, &rs.metadata.namespace, controller_ref);
    }
}

/// Adds a Deployment with strategy Recreate once all of its Pods are gone. Models `deletePod`.
fn delete_pod(state: &mut ControllerState, store: &Store, pod: &Pod) {
    let Some(deployment) = get_deployment_for_pod(&state.caches, pod) else { return };
    if deployment.spec.strategy != DeploymentStrategy::Recreate {
        return;
    }
    let has_pods = |rs: &ReplicaSet| state.caches.pods.groups_of(rs.metadata.uid).next().is_some();
    if !list_replica_sets(store, &deployment).any(has_pods) {
        state.queue.add(&deployment.metadata.key());
    }
}

/// Lists the Deployment's ReplicaSets from the API server, not from the cache. Models `ListReplicaSets` with
/// `RsListFromClient`.
fn list_replica_sets<'a>(store: &'a Store, deployment: &Deployment) -> impl Iterator<Item = &'a ReplicaSet> {
    let uid = deployment.metadata.uid;
    let selector = &deployment.spec.selector;
    store.list_in(Resource::ReplicaSets, &deployment.metadata.namespace).filter_map(move |object| match object {
        Object::ReplicaSet(rs) => {
            let is_controlled = rs.metadata.controller_of().is_some_and(|owner| owner.uid == uid);
            (is_controlled && selector.matches(&rs.metadata.labels)).then_some(&**rs)
        }
        _ => None,
    })
}

/// Models `getDeploymentForPod`.
fn get_deployment_for_pod(caches: &Caches, pod: &Pod) -> Option<Rc<Deployment>> {
    let namespace = &pod.metadata.namespace;
    let controller_ref = pod.metadata.controller_of().filter(|owner| owner.kind == "ReplicaSet")?;
    let rs = caches.replica_sets.values().find(|rs| controller_ref.refers_to(namespace, &rs.metadata))?;
    resolve_controller_ref(caches, namespace, rs.metadata.controller_of()?)
}

/// Returns the owner, unless another Deployment has its name now. Models `resolveControllerRef`.
fn resolve_controller_ref(caches: &Caches, namespace: &str, controller_ref: &OwnerReference) -> Option<Rc<Deployment>> {
    if controller_ref.kind != "Deployment" {
        return None;
    }
    caches.deployments.values().find(|d| controller_ref.refers_to(namespace, &d.metadata)).cloned()
}

fn enqueue_controller(state: &mut ControllerState, namespace: &str, controller_ref: &OwnerReference) {
    if let Some(deployment) = resolve_controller_ref(&state.caches, namespace, controller_ref) {
        state.queue.add(&deployment.metadata.key());
    }
}

/// Adds all Deployments that could adopt a ReplicaSet. Models `getDeploymentsForReplicaSet`.
fn enqueue_matching(state: &mut ControllerState, rs: &ReplicaSet) {
    let labels = &rs.metadata.labels;
    for deployment in state.caches.deployments.values().filter(|d| d.metadata.namespace == rs.metadata.namespace) {
        let selector = &deployment.spec.selector;
        if !labels.is_empty() && !selector.is_empty() && selector.matches(labels) {
            state.queue.add(&deployment.metadata.key());
        }
    }
}
