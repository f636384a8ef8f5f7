//! The Deployment controller: rolls out a Deployment's template by creating and resizing ReplicaSets.
//!
//! Corresponds to pkg/controller/deployment. The rules are pure functions that return a [`DeploymentDecision`] with its
//! numbers: start with `rolling.rs`. `sync.rs` asks them in turn and carries their decisions out. The controller has no state of its own.
//! Sums of 32 bits wrap, as they do in Kubernetes. Leaves out logs, metrics and namespaces that are being deleted.

pub mod annotations;
pub mod bounds;
pub mod conditions;
pub mod decision;
pub mod history;
mod new_replica_set;
pub mod progress;
pub(super) mod recreate;
pub mod replica_sets;
pub mod rolling;
pub mod scale;
pub mod status;
mod sync;

use super::SyncError;
use super::caches::Caches;
use super::ownership::wake_owners;
use super::workqueue::WorkQueue;
use crate::apiserver::clients::DeploymentClient;
use crate::apiserver::store::{Change, Key};
use crate::object::Resource;
use decision::DeploymentDecision;
use rollscope_api::deployment::Deployment;
use rollscope_api::pod::Pod;
use rollscope_api::release::Release;
use rollscope_api::replica_set::ReplicaSet;
use sync::Sync;

/// The maximum number of retries before a Deployment is dropped from the queue.
const MAX_RETRIES: u32 = 15;

/// Adds the Deployments that a change concerns to the queue.
pub(super) fn on_change(release: Release, change: &Change, caches: &Caches, queue: &mut WorkQueue) {
    match change.resource {
        Resource::Deployments => queue.add(change.key()),
        Resource::ReplicaSets => {
            let versions = <[_; 2]>::from(change.of::<ReplicaSet>()).map(|version| Some(&version?.metadata));
            wake_owners::<Deployment>(versions, |owner| &owner.spec.selector, caches, queue);
        }
        _ => {
            let (Some(gone), None) = change.of::<Pod>() else { return };
            recreate::waited_for(release, gone, caches).into_iter().for_each(|deployment| queue.add(&deployment.metadata.key()));
        }
    }
}

/// Takes the next step towards a Deployment's spec. A sync that fails is retried with a back-off.
pub(super) fn sync(key: &Key, caches: &Caches, queue: &mut WorkQueue, client: DeploymentClient<'_>) -> Vec<DeploymentDecision> {
    let Some(cached) = caches.get::<Deployment>(key) else {
        queue.forget(key);
        return Vec::new();
    };
    let now = client.now();
    let (mut decisions, result) = Sync::run(cached, caches, queue, client);
    let failures = queue.failures(key);
    match result {
        Ok(()) => queue.forget(key),
        // The process no longer exists.
        Err(SyncError::Crashed) => {}
        Err(error) if failures < MAX_RETRIES => {
            decisions.push(DeploymentDecision::Retried { error: error.to_string(), failures, after: queue.add_rate_limited(key, now) });
        }
        Err(error) => {
            queue.forget(key);
            decisions.push(DeploymentDecision::GivenUp { error: error.to_string(), failures });
        }
    }
    decisions
}
