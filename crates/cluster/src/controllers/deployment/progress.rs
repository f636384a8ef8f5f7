//! The condition Progressing: whether a rollout is complete, makes progress, is paused or has exceeded its deadline.

use super::conditions::{self, COMPLETE, PAUSED, PROGRESSING, RESUMED, TIMED_OUT, UNDER_WAY};
use super::decision::{DeploymentDecision, Progress};
use super::replica_sets::ReplicaSets;
use crate::controllers::workqueue::WorkQueue;
use crate::time::SimTime;
use rollscope_api::deployment::{Deployment, DeploymentStatus};
use rollscope_api::go_text::quote;
use rollscope_api::time::Time;
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);

/// Returns whether all replicas have the new template and are available, and no old ones are left.
pub fn is_complete(deployment: &Deployment, status: &DeploymentStatus) -> bool {
    [status.replicas, status.updated_replicas, status.available_replicas] == [deployment.spec.replicas; 3]
        && status.observed_generation >= deployment.metadata.generation
}

/// Returns whether there are more updated, ready or available replicas than before, or fewer old ones.
pub fn has_progressed(before: &DeploymentStatus, after: &DeploymentStatus) -> bool {
    let [before, after] = [before, after].map(|status| {
        let old = status.replicas.wrapping_sub(status.updated_replicas);
        [status.updated_replicas, status.ready_replicas, status.available_replicas, old.saturating_neg()]
    });
    before.iter().zip(after).any(|(&before, after)| after > before)
}

/// Returns whether there was no progress for longer than progressDeadlineSeconds.
///
/// A status that still says complete belongs to the previous rollout, and never times out.
pub fn has_timed_out(deployment: &Deployment, status: &DeploymentStatus, now: SimTime) -> bool {
    let Some(deadline) = Deadline::of(deployment, status) else { return false };
    TIMED_OUT.holds(status) || (!COMPLETE.holds(status) && deadline.nanoseconds_left(now) < 0)
}

/// Returns progressDeadlineSeconds, or `None` if there is no deadline. The maximum value stands for none.
pub fn deadline_seconds(deployment: &Deployment) -> Option<i32> {
    deployment.spec.progress_deadline_seconds.filter(|&seconds| seconds != i32::MAX)
}

/// Stops the deadline when a Deployment is paused, and starts it anew when it is resumed. One that has passed stays so.
pub(super) fn follow_pause(deployment: &mut Deployment, now: SimTime) -> Option<DeploymentDecision> {
    let paused = deployment.spec.paused;
    deadline_seconds(deployment).filter(|_| paused != PAUSED.holds(&deployment.status) && !TIMED_OUT.holds(&deployment.status))?;
    let (state, message) = if paused { (PAUSED, "Deployment is paused") } else { (RESUMED, "Deployment is resumed") };
    state.set(&mut deployment.status, message, now.api());
    Some(DeploymentDecision::DeadlineSuspended { paused })
}

/// Sets the condition in a new status. Returns a decision if it says something new.
///
/// Once a rollout is complete it stays complete, even if Pods become unavailable, until there are Pods of another template.
pub(super) fn judge(
    deployment: &Deployment,
    replica_sets: &ReplicaSets,
    status: &mut DeploymentStatus,
    now: SimTime,
) -> Option<DeploymentDecision> {
    let before = &deployment.status;
    if deadline_seconds(deployment).is_none() {
        conditions::remove(status, PROGRESSING);
        return None;
    }
    if COMPLETE.holds(before) && status.replicas == status.updated_replicas {
        return None;
    }
    let (kind, name) =
        replica_sets.new.as_ref().map_or(("Deployment", &deployment.metadata.name), |new| ("ReplicaSet", &new.metadata.name));
    let message = |predicate| [kind, &quote(name), predicate].join(" ");
    if is_complete(deployment, status) {
        COMPLETE.set(status, &message("has successfully progressed."), now.api());
        return Some(DeploymentDecision::Completed { replicas: deployment.spec.replicas });
    }
    if has_progressed(before, status) {
        UNDER_WAY.renew(status, &message("is progressing."), now.api());
        return Some(DeploymentDecision::Progressed { before: counts(before), after: counts(status) });
    }
    let deadline = Deadline::of(deployment, before).filter(|_| has_timed_out(deployment, before, now))?;
    TIMED_OUT.set(status, &message("has timed out progressing."), now.api());
    let Deadline { last_update, deadline_seconds } = deadline;
    (!TIMED_OUT.holds(before)).then_some(DeploymentDecision::ProgressTimedOut { last_update, deadline_seconds, now })
}

/// Adds a Deployment without progress to the queue 1 s after its deadline, or after a back-off if the deadline is less than 1 s away.
pub(super) fn await_deadline(deployment: &Deployment, queue: &mut WorkQueue, now: SimTime) -> Option<DeploymentDecision> {
    let (key, status) = (deployment.metadata.key(), &deployment.status);
    let deadline = Deadline::of(deployment, status).filter(|_| !is_complete(deployment, status) && !TIMED_OUT.holds(status))?;
    let left = Duration::from_nanos(deadline.nanoseconds_left(now).try_into().unwrap_or(0));
    // A complete rollout never times out. If it lacks Pods, Kubernetes goes on syncing it every 5 ms, which changes nothing.
    if left < SECOND && COMPLETE.holds(status) {
        return None;
    }
    let after = if left < SECOND { queue.add_rate_limited(&key, now) } else { left + SECOND };
    queue.add_after(&key, now, after);
    let Deadline { last_update, deadline_seconds } = deadline;
    Some(DeploymentDecision::DeadlineAwaited { last_update, deadline_seconds, now, after })
}

struct Deadline {
    /// The time of the last progress.
    last_update: Time,
    deadline_seconds: i32,
}

impl Deadline {
    fn of(deployment: &Deployment, status: &DeploymentStatus) -> Option<Deadline> {
        Some(Deadline {
            last_update: conditions::find(status, PROGRESSING)?.last_update_time,
            deadline_seconds: deadline_seconds(deployment)?,
        })
    }

    /// With the last progress at 10 s and a deadline of 600 s, 10 s are left at 600 s, and -1 s at 611 s.
    fn nanoseconds_left(&self, now: SimTime) -> i128 {
        (i128::from(self.last_update.since_zero()) + i128::from(self.deadline_seconds)) * 1_000_000_000 - i128::from(now.0)
    }
}

fn counts(status: &DeploymentStatus) -> Progress {
    Progress {
        replicas: status.replicas,
        updated: status.updated_replicas,
        ready: status.ready_replicas,
        available: status.available_replicas,
    }
}
