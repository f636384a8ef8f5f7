//! The sync of a Deployment and the handling of its errors. Models the second half of
//! pkg/controller/deployment/deployment_controller.go.

use super::decision::DeploymentDecision;
use super::{claim, record_decision, record_event, recreate, rollback, rolling, sync};
use crate::apiserver::store::Key;
use crate::cluster::Cluster;
use crate::controllers::{Controller, SyncError};
use crate::trace::Rule;
use rollscope_api::deployment::{Deployment, DeploymentStrategy};

/// The maximum number of retries before a Deployment is dropped from the queue.
const MAX_RETRIES: u32 = 15;

/// Models `processNextWorkItem`.
pub(crate) fn process_next_work_item(cluster: &mut Cluster, key: &Key) {
    let result = sync_deployment(cluster, key);
    handle_err(cluster, result, key);
}

/// Models `handleErr`.
fn handle_err(cluster: &mut Cluster, result: Result<(), SyncError>, key: &Key) {
    let error = match result {
        // The process no longer exists.
        Err(SyncError::Crashed) => return,
        Err(error) => error.to_string(),
        Ok(()) => return cluster.controller_mut(Controller::Deployment).queue.forget(key),
    };
    let now = cluster.now();
    let queue = &mut cluster.controller_mut(Controller::Deployment).queue;
    let failures = queue.failures(key);
    let decision = if failures < MAX_RETRIES {
        let after = queue.add_rate_limited(key, now);
        DeploymentDecision::Retried { error, failures, after }
    } else {
        queue.forget(key);
        DeploymentDecision::GivenUp { error, failures }
    };
    cluster.record_decision(key, "handleErr", Rule::Deployment(decision));
}

/// Takes the next step towards the Deployment's spec. Models `syncDeployment`.
fn sync_deployment(cluster: &mut Cluster, key: &Key) -> Result<(), SyncError> {
    let Some(deployment) = cluster.controller(Controller::Deployment).caches.deployments.get(key) else { return Ok(()) };
    // The cache owns its object, so this is a copy. It keeps its resourceVersion through all writes of the sync, as
    // upstream's does.
    let mut d = Deployment::clone(deployment);
    if d.spec.selector.is_empty() {
        ignore_empty_selector(cluster, d);
        return Ok(());
    }
    let rs_list = claim::get_replica_sets_for_deployment(cluster, &d)?;
    if d.metadata.deletion_timestamp.is_some() {
        record_decision(cluster, &d, "syncStatusOnly", DeploymentDecision::BeingDeleted);
        return sync::sync_status_only(cluster, &mut d, &rs_list);
    }
    sync::check_paused_conditions(cluster, &mut d)?;
    if d.spec.paused {
        record_decision(cluster, &d, "sync", DeploymentDecision::Paused);
        return sync::sync(cluster, &mut d, &rs_list);
    }
    // The rollback must come first, because ReplicaSets get new revisions below.
    if let Some(revision) = rollback::get_rollback_to(&d) {
        return rollback::rollback(cluster, &mut d, &rs_list, revision);
    }
    if sync::is_scaling_event(cluster, &mut d, &rs_list)? {
        return sync::sync(cluster, &mut d, &rs_list);
    }
    match d.spec.strategy {
        DeploymentStrategy::Recreate => recreate::rollout_recreate(cluster, &mut d, &rs_list),
        DeploymentStrategy::RollingUpdate { .. } => rolling::rollout_rolling(cluster, &mut d, &rs_list),
    }
}

/// Records a warning and sets observedGeneration. Errors of that write are ignored.
fn ignore_empty_selector(cluster: &mut Cluster, mut d: Deployment) {
    record_decision(cluster, &d, "syncDeployment", DeploymentDecision::SelectsEverything);
    let message = "This deployment is selecting all pods. A non-empty selector is required.";
    record_event(cluster, &d, "Warning", "SelectingAll", message.to_string());
    if d.status.observed_generation < d.metadata.generation {
        d.status.observed_generation = d.metadata.generation;
        let _ignored = cluster.update_deployment_status(Controller::Deployment, &d);
    }
}
