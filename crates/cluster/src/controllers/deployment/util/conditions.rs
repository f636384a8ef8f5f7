//! The conditions of a Deployment: types, reasons and functions to set them. Models the first part of deployment_util.go.

use rollscope_api::deployment::{DeploymentCondition, DeploymentStatus};
use rollscope_api::replica_set::ReplicaSetCondition;
use rollscope_api::time::Time;

/// At least `replicas - maxUnavailable` Pods are available. Models `DeploymentAvailable`.
pub const AVAILABLE: &str = "Available";
/// The rollout makes progress or is complete. Models `DeploymentProgressing`.
pub const PROGRESSING: &str = "Progressing";
/// A ReplicaSet cannot create or delete a Pod. Models `DeploymentReplicaFailure` and `ReplicaSetReplicaFailure`.
pub const REPLICA_FAILURE: &str = "ReplicaFailure";

/// Reason for Progressing: Pods were created, became ready or available, or old ones were removed.
pub const REPLICA_SET_UPDATED_REASON: &str = "ReplicaSetUpdated";
/// Reason for Progressing: the new ReplicaSet could not be created.
pub const FAILED_RS_CREATE_REASON: &str = "ReplicaSetCreateError";
/// Reason for Progressing: the new ReplicaSet was created.
pub const NEW_REPLICA_SET_REASON: &str = "NewReplicaSetCreated";
/// Reason for Progressing: a ReplicaSet with this template exists already.
pub const FOUND_NEW_RS_REASON: &str = "FoundNewReplicaSet";
/// Reason for Progressing: the rollout is complete.
pub const NEW_RS_AVAILABLE_REASON: &str = "NewReplicaSetAvailable";
/// Reason for Progressing: there was no progress for progressDeadlineSeconds.
pub const TIMED_OUT_REASON: &str = "ProgressDeadlineExceeded";
/// Reason for Progressing: the Deployment is paused.
pub const PAUSED_DEPLOY_REASON: &str = "DeploymentPaused";
/// Reason for Progressing: the Deployment was resumed.
pub const RESUMED_DEPLOY_REASON: &str = "DeploymentResumed";
pub const MINIMUM_REPLICAS_AVAILABLE: &str = "MinimumReplicasAvailable";
pub const MINIMUM_REPLICAS_UNAVAILABLE: &str = "MinimumReplicasUnavailable";

/// Models `NewDeploymentCondition`.
pub fn new_deployment_condition(kind: &str, status: &str, reason: &str, message: &str, now: Time) -> DeploymentCondition {
    DeploymentCondition {
        kind: kind.into(),
        status: status.into(),
        last_update_time: now,
        last_transition_time: now,
        reason: reason.into(),
        message: message.into(),
    }
}

/// Models `GetDeploymentCondition`.
pub fn get_deployment_condition<'a>(status: &'a DeploymentStatus, kind: &str) -> Option<&'a DeploymentCondition> {
    status.conditions.iter().find(|condition| condition.kind == kind)
}

/// Replaces the condition of this type, unless status and reason are the same. Keeps the time of the last transition if the
/// status is the same. Models `SetDeploymentCondition`.
pub fn set_deployment_condition(status: &mut DeploymentStatus, mut condition: DeploymentCondition) {
    if let Some(current) = get_deployment_condition(status, &condition.kind).filter(|current| current.status == condition.status) {
        if current.reason == condition.reason {
            return;
        }
        condition.last_transition_time = current.last_transition_time;
    }
    remove_deployment_condition(status, &condition.kind);
    status.conditions.push(condition);
}

/// Models `RemoveDeploymentCondition`.
pub fn remove_deployment_condition(status: &mut DeploymentStatus, kind: &str) {
    // `retain` would copy shared conditions even if it removes none.
    if get_deployment_condition(status, kind).is_some() {
        status.conditions.retain(|condition| condition.kind != kind);
    }
}

/// Models `ReplicaSetToDeploymentCondition`.
pub fn replica_set_to_deployment_condition(condition: &ReplicaSetCondition) -> DeploymentCondition {
    DeploymentCondition {
        kind: condition.kind.clone(),
        status: condition.status.clone(),
        last_update_time: condition.last_transition_time,
        last_transition_time: condition.last_transition_time,
        reason: condition.reason.clone(),
        message: condition.message.clone(),
    }
}
