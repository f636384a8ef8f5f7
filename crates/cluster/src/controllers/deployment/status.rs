//! The counts in a Deployment's status, and its conditions Available and ReplicaFailure. `progress.rs` has the condition Progressing.

use super::bounds::Bounds;
use super::conditions::{self, AVAILABLE, ENOUGH_AVAILABLE, REPLICA_FAILURE, TOO_FEW_AVAILABLE};
use super::decision::{AvailabilityCalculation, DeploymentDecision};
use super::replica_sets::{ReplicaSets, total};
use rollscope_api::deployment::{Deployment, DeploymentCondition, DeploymentStatus};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use std::rc::Rc;

/// Adds up the statuses of the ReplicaSets. Corresponds to `calculateStatus`.
pub fn count(deployment: &Deployment, replica_sets: &ReplicaSets, now: Time) -> DeploymentStatus {
    let AvailabilityCalculation { available, min_available, .. } = availability(deployment, replica_sets.all());
    // The sum is unknown if a ReplicaSet that was synced does not have this count.
    let terminating = |each: &Rc<ReplicaSet>| each.status.terminating_replicas.or((each.status.observed_generation == 0).then_some(0));
    let mut status = DeploymentStatus {
        observed_generation: deployment.metadata.generation,
        replicas: replica_sets.total(|each| each.status.replicas),
        updated_replicas: total(replica_sets.new.iter(), |new| new.status.replicas),
        ready_replicas: replica_sets.total(|each| each.status.ready_replicas),
        available_replicas: available,
        // During scaling down, there can be more available Pods than desired ones.
        unavailable_replicas: replica_sets.total(|each| each.spec.replicas).wrapping_sub(available).max(0),
        terminating_replicas: replica_sets.all().try_fold(0i32, |sum, each| Some(sum.wrapping_add(terminating(each)?))),
        ..deployment.status.clone()
    };
    if available >= min_available {
        ENOUGH_AVAILABLE.set(&mut status, "Deployment has minimum availability.", now);
    } else {
        TOO_FEW_AVAILABLE.set(&mut status, "Deployment does not have minimum availability.", now);
    }
    status
}

/// Compares the number of available Pods of some ReplicaSets with the Deployment's minimum.
pub(super) fn availability<'a>(deployment: &Deployment, replica_sets: impl Iterator<Item = &'a Rc<ReplicaSet>>) -> AvailabilityCalculation {
    let (replicas, max_unavailable) = (deployment.spec.replicas, Bounds::of(&deployment.spec).max_unavailable);
    let (min_available, available) =
        (replicas.wrapping_sub(max_unavailable.resolved), total(replica_sets, |each| each.status.available_replicas));
    AvailabilityCalculation {
        replicas,
        max_unavailable,
        min_available,
        available,
        total_scale_down_count: available.wrapping_sub(min_available),
    }
}

/// Returns a decision if the Deployment's condition Available is no longer right.
pub(super) fn availability_change(deployment: &Deployment, replica_sets: &ReplicaSets) -> Option<DeploymentDecision> {
    let sum = availability(deployment, replica_sets.all());
    let enough = sum.available >= sum.min_available;
    let before = conditions::find(&deployment.status, AVAILABLE).map(|condition| condition.status == "True");
    (before != Some(enough)).then_some(DeploymentDecision::AvailabilityChanged { sum, enough })
}

/// Shows the failure of the new ReplicaSet, or else that of the oldest one with a failure. A new message alone changes nothing.
pub(super) fn copy_replica_failure(replica_sets: &ReplicaSets, status: &mut DeploymentStatus) {
    let mut all = replica_sets.new.iter().chain(&replica_sets.old).flat_map(|each| &each.status.conditions);
    let Some(failure) = all.find(|condition| condition.kind == REPLICA_FAILURE).cloned() else {
        return conditions::remove(status, REPLICA_FAILURE);
    };
    if conditions::find(status, REPLICA_FAILURE).is_none_or(|shown| shown.status != failure.status || shown.reason != failure.reason) {
        let (kind, reason, message, since) = (failure.kind, failure.reason, failure.message, failure.last_transition_time);
        let copy =
            DeploymentCondition { kind, status: failure.status, last_update_time: since, last_transition_time: since, reason, message };
        conditions::put(status, copy);
    }
}
