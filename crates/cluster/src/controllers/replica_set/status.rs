//! The status of a ReplicaSet, and when it changes next without any change of a Pod.

use super::census::Census;
use crate::controllers::SyncError;
use crate::controllers::deployment::conditions::REPLICA_FAILURE;
use crate::time::SimTime;
use ecow::eco_format;
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetCondition, ReplicaSetStatus};
use rollscope_api::time::Time;
use std::time::Duration;

/// The condition ReplicaFailure keeps its first message for as long as syncs fail. Corresponds to `calculateStatus`.
pub(super) fn of(replica_set: &ReplicaSet, pods: &Census, failure: Option<&SyncError>, now: SimTime) -> ReplicaSetStatus {
    let mut conditions = replica_set.status.conditions.clone();
    match (failure, conditions.iter().position(|condition| condition.kind == REPLICA_FAILURE)) {
        (Some(error), None) => conditions.push(ReplicaSetCondition {
            kind: REPLICA_FAILURE.into(),
            status: "True".into(),
            last_transition_time: now.api(),
            reason: if pods.active < replica_set.spec.replicas { "FailedCreate" } else { "FailedDelete" }.into(),
            message: eco_format!("{error}"),
        }),
        (None, Some(index)) => drop(conditions.remove(index)),
        _ => {}
    }
    ReplicaSetStatus {
        observed_generation: replica_set.metadata.generation,
        replicas: pods.active,
        fully_labeled_replicas: pods.fully_labeled,
        ready_replicas: waits(replica_set, pods, now).map(|(_, count)| count).sum(),
        available_replicas: waits(replica_set, pods, now).filter(|(wait, _)| wait.is_zero()).map(|(_, count)| count).sum(),
        terminating_replicas: Some(pods.terminating),
        conditions,
    }
}

/// Returns the time until the next Pod becomes available. Corresponds to `FindMinNextPodAvailabilityCheck`.
pub(super) fn next_check(replica_set: &ReplicaSet, pods: &Census, now: SimTime) -> Option<Duration> {
    waits(replica_set, pods, now).map(|(wait, _)| wait).filter(|wait| !wait.is_zero()).min()
}

/// Counts the ready Pods by what is left of their minReadySeconds. If the time since when a Pod is Ready is missing, all of it is left.
fn waits(replica_set: &ReplicaSet, pods: &Census, now: SimTime) -> impl Iterator<Item = (Duration, i32)> {
    let min_ready = Duration::from_secs(replica_set.spec.min_ready_seconds.try_into().unwrap_or(0));
    let left = move |since: Time| if since == Time::default() { min_ready } else { (SimTime::from_api(since) + min_ready).since(now) };
    pods.ready_since.iter().map(move |&(since, count)| (left(since), count))
}
