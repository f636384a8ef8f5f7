//! The conditions of a Deployment, and the states that the controller gives them.

use rollscope_api::deployment::{DeploymentCondition, DeploymentStatus};
use rollscope_api::time::Time;

/// At least `replicas - maxUnavailable` Pods are available.
pub const AVAILABLE: &str = "Available";
/// The rollout makes progress or is complete.
pub const PROGRESSING: &str = "Progressing";
/// A ReplicaSet cannot create or delete a Pod. ReplicaSets have this condition, too.
pub const REPLICA_FAILURE: &str = "ReplicaFailure";

/// A type of condition with a status and a reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct State {
    kind: &'static str,
    status: &'static str,
    pub reason: &'static str,
}

pub(super) const ENOUGH_AVAILABLE: State = State { kind: AVAILABLE, status: "True", reason: "MinimumReplicasAvailable" };
pub(super) const TOO_FEW_AVAILABLE: State = State { kind: AVAILABLE, status: "False", reason: "MinimumReplicasUnavailable" };
pub(super) const NEW_REPLICA_SET_CREATED: State = State { kind: PROGRESSING, status: "True", reason: "NewReplicaSetCreated" };
pub(super) const FOUND_NEW_REPLICA_SET: State = State { kind: PROGRESSING, status: "True", reason: "FoundNewReplicaSet" };
pub(super) const UNDER_WAY: State = State { kind: PROGRESSING, status: "True", reason: "ReplicaSetUpdated" };
pub const COMPLETE: State = State { kind: PROGRESSING, status: "True", reason: "NewReplicaSetAvailable" };
pub const TIMED_OUT: State = State { kind: PROGRESSING, status: "False", reason: "ProgressDeadlineExceeded" };
pub const CREATION_REFUSED: State = State { kind: PROGRESSING, status: "False", reason: "ReplicaSetCreateError" };
pub(super) const PAUSED: State = State { kind: PROGRESSING, status: "Unknown", reason: "DeploymentPaused" };
pub(super) const RESUMED: State = State { kind: PROGRESSING, status: "Unknown", reason: "DeploymentResumed" };

impl State {
    /// Returns whether the condition of this type has this reason.
    pub fn holds(self, status: &DeploymentStatus) -> bool {
        find(status, self.kind).is_some_and(|condition| condition.reason == self.reason)
    }

    /// Enters this state. If it holds already, the message and the times stay.
    pub(super) fn set(self, status: &mut DeploymentStatus, message: &str, now: Time) {
        if find(status, self.kind).is_none_or(|current| current.status != self.status || current.reason != self.reason) {
            self.renew(status, message, now);
        }
    }

    /// Enters this state, or confirms it with a new time of its last update.
    pub(super) fn renew(self, status: &mut DeploymentStatus, message: &str, now: Time) {
        let [kind, value, reason, message] = [self.kind, self.status, self.reason, message].map(Into::into);
        put(status, DeploymentCondition { kind, status: value, last_update_time: now, last_transition_time: now, reason, message });
    }
}

pub fn find<'a>(status: &'a DeploymentStatus, kind: &str) -> Option<&'a DeploymentCondition> {
    status.conditions.iter().find(|condition| condition.kind == kind)
}

/// Replaces the condition of this type and moves it to the end. Keeps the time of the last transition if the status is the same.
pub(super) fn put(status: &mut DeploymentStatus, mut condition: DeploymentCondition) {
    if let Some(current) = find(status, &condition.kind).filter(|current| current.status == condition.status) {
        condition.last_transition_time = current.last_transition_time;
    }
    remove(status, &condition.kind);
    status.conditions.push(condition);
}

pub(super) fn remove(status: &mut DeploymentStatus, kind: &str) {
    // `retain` would copy shared conditions even if it removes none.
    if find(status, kind).is_some() {
        status.conditions.retain(|condition| condition.kind != kind);
    }
}
