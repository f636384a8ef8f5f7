//! The status of a ReplicaSet.

use super::availability::Availability;
use super::census::Census;
use crate::controllers::SyncError;
use crate::controllers::deployment::conditions::REPLICA_FAILURE;
use ecow::eco_format;
use rollscope_api::release::Fact;
use rollscope_api::replica_set::{ReplicaSetCondition, ReplicaSetStatus};

/// The condition ReplicaFailure keeps its first message for as long as syncs fail. Corresponds to `calculateStatus`.
pub(super) fn of(availability: Availability<'_>, pods: &Census, failure: Option<&SyncError>) -> ReplicaSetStatus {
    let Availability { release, replica_set, now } = availability;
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
        ready_replicas: pods.ready_since.iter().map(|(_, count)| count).sum(),
        available_replicas: availability.count(pods),
        terminating_replicas: release.has(Fact::TerminatingReplicas).then_some(pods.terminating),
        conditions,
    }
}
