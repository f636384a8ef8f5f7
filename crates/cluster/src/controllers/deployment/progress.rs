//! The progress of a rollout and its deadline. Models pkg/controller/deployment/progress.go.

use super::decision::{DeploymentDecision, Progress};
use super::record_decision;
use super::sync::{calculate_status, write_status};
use super::util::conditions::*;
use super::util::replica_sets::ReplicaSets;
use super::util::rollout::{
    deployment_complete, deployment_progressing, deployment_timed_out, has_progress_deadline, nanoseconds_to_deadline, progress_deadline,
};
use crate::cluster::Cluster;
use crate::controllers::{Controller, SyncError};
use crate::time::SimTime;
use rollscope_api::deployment::{Deployment, DeploymentCondition, DeploymentStatus};
use rollscope_api::go_text::quote;
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);

/// Updates the status during a rollout. If it stays the same, schedules a check after the progress deadline. Models
/// `syncRolloutStatus`.
pub(super) fn sync_rollout_status(cluster: &mut Cluster, replica_sets: &ReplicaSets, d: &mut Deployment) -> Result<(), SyncError> {
    let now = cluster.now();
    let mut new_status = calculate_status(replica_sets, d, now.api());
    if let Some(decision) = estimate_progress(replica_sets, d, &mut new_status, now) {
        record_decision(cluster, d, "syncRolloutStatus", decision);
    }
    match get_replica_failures(replica_sets).into_iter().next() {
        Some(failure) => set_deployment_condition(&mut new_status, failure),
        None => remove_deployment_condition(&mut new_status, REPLICA_FAILURE),
    }
    if d.status == new_status {
        requeue_stuck_deployment(cluster, d, &new_status);
        return Ok(());
    }
    write_status(cluster, replica_sets, d, new_status)
}

/// Sets the condition Progressing. Returns a decision if it says something new. The first half of `syncRolloutStatus`.
///
/// Once a rollout is complete it stays complete, even if Pods become unavailable, until the template changes.
fn estimate_progress(
    replica_sets: &ReplicaSets,
    d: &Deployment,
    new_status: &mut DeploymentStatus,
    now: SimTime,
) -> Option<DeploymentDecision> {
    if !has_progress_deadline(d) {
        remove_deployment_condition(new_status, PROGRESSING);
        return None;
    }
    let current = get_deployment_condition(&d.status, PROGRESSING);
    let was_complete = current.is_some_and(|condition| condition.reason == NEW_RS_AVAILABLE_REASON);
    if was_complete && new_status.replicas == new_status.updated_replicas {
        return None;
    }
    let (kind, name) = replica_sets.new_name().map_or(("Deployment", d.metadata.name.as_str()), |name| ("ReplicaSet", name));
    let condition = |status: &str, reason: &str, predicate: &str| {
        new_deployment_condition(PROGRESSING, status, reason, &[kind, &quote(name), predicate].join(" "), now.api())
    };
    if deployment_complete(d, new_status) {
        set_deployment_condition(new_status, condition("True", NEW_RS_AVAILABLE_REASON, "has successfully progressed."));
        (!was_complete).then_some(DeploymentDecision::Completed { replicas: d.spec.replicas })
    } else if deployment_progressing(d, new_status) {
        let mut progressing = condition("True", REPLICA_SET_UPDATED_REASON, "is progressing.");
        if let Some(current) = current.filter(|current| current.status == "True") {
            progressing.last_transition_time = current.last_transition_time;
        }
        // `set_deployment_condition` ignores a condition with the same reason, but each progress must restart the deadline.
        remove_deployment_condition(new_status, PROGRESSING);
        new_status.conditions.push(progressing);
        Some(DeploymentDecision::Progressed { before: progress(&d.status), after: progress(new_status) })
    } else if deployment_timed_out(d, new_status, now) {
        set_deployment_condition(new_status, condition("False", TIMED_OUT_REASON, "has timed out progressing."));
        let before = current.filter(|condition| condition.reason != TIMED_OUT_REASON)?;
        let (last_update, deadline_seconds) = (before.last_update_time, progress_deadline(d)?);
        Some(DeploymentDecision::ProgressTimedOut { last_update, deadline_seconds, now })
    } else {
        None
    }
}

fn progress(status: &DeploymentStatus) -> Progress {
    Progress {
        replicas: status.replicas,
        updated: status.updated_replicas,
        ready: status.ready_replicas,
        available: status.available_replicas,
    }
}

/// Returns the conditions ReplicaFailure of the new ReplicaSet. If there are none, returns those of the old ones. Models
/// `getReplicaFailures`.
fn get_replica_failures(replica_sets: &ReplicaSets) -> Vec<DeploymentCondition> {
    let failures = |conditions: &[rollscope_api::replica_set::ReplicaSetCondition]| -> Vec<DeploymentCondition> {
        conditions.iter().filter(|c| c.kind == REPLICA_FAILURE).map(replica_set_to_deployment_condition).collect()
    };
    let of_new = replica_sets.new.as_ref().map(|rs| failures(&rs.status.conditions)).unwrap_or_default();
    if !of_new.is_empty() {
        return of_new;
    }
    replica_sets.old.iter().flat_map(|rs| failures(&rs.status.conditions)).collect()
}

/// Adds a Deployment without progress to the queue 1 s after its deadline, or after a back-off if the deadline is less than
/// 1 s away. Models `requeueStuckDeployment`.
fn requeue_stuck_deployment(cluster: &mut Cluster, d: &Deployment, new_status: &DeploymentStatus) {
    let Some(deadline_seconds) = progress_deadline(d) else { return };
    let Some(current) = get_deployment_condition(&d.status, PROGRESSING) else { return };
    if deployment_complete(d, new_status) || current.reason == TIMED_OUT_REASON {
        return;
    }
    let now = cluster.now();
    let key = d.metadata.key();
    let left = nanoseconds_to_deadline(current.last_update_time, deadline_seconds, now);
    let left = Duration::from_nanos(u64::try_from(left).unwrap_or(0));
    let queue = &mut cluster.controller_mut(Controller::Deployment).queue;
    let after = if left < SECOND {
        queue.add_rate_limited(&key, now)
    } else {
        queue.add_after(&key, now, left + SECOND);
        left + SECOND
    };
    let last_update = current.last_update_time;
    record_decision(
        cluster,
        d,
        "requeueStuckDeployment",
        DeploymentDecision::DeadlineAwaited { last_update, deadline_seconds, now, after },
    );
}
