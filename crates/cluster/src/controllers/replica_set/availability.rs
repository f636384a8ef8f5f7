//! Counts the Pods that have been ready for minReadySeconds, and says when the controller looks again.
//!
//! Since 1.34, it looks whenever a Pod becomes available. Earlier releases look minReadySeconds + 1 s after a Pod became ready, and
//! minReadySeconds after a sync that found all Pods ready. Their queue keeps only the earliest of these times: with 10 s and Pods that are
//! ready at 1, 3, 6 and 8 s, one is counted at 12 s and the others at 22 s.

use super::census::Census;
use crate::time::SimTime;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetStatus};
use rollscope_api::time::Time;
use std::time::Duration;

/// Earlier releases count a Pod that has been ready for *more* than minReadySeconds. Real timers fire late, so their looks find it.
const TIMER_LAG: Duration = Duration::from_nanos(1);

/// The rules for one ReplicaSet at one time.
#[derive(Clone, Copy)]
pub(super) struct Availability<'a> {
    pub(super) release: Release,
    pub(super) replica_set: &'a ReplicaSet,
    pub(super) now: SimTime,
}

impl Availability<'_> {
    pub(super) fn count(self, pods: &Census) -> i32 {
        self.waits(pods).filter(|(wait, _)| wait.is_zero()).map(|(_, count)| count).sum()
    }

    /// Returns the delay of the look that follows when a Pod becomes ready.
    pub(super) fn look_after_readiness(self) -> Duration {
        self.min_ready() + if self.is_lagging() { Duration::from_secs(1) + TIMER_LAG } else { Duration::ZERO }
    }

    /// Returns the delay of the look that follows a sync. Corresponds to `FindMinNextPodAvailabilityCheck`.
    pub(super) fn look_after_sync(self, pods: &Census, status: &ReplicaSetStatus) -> Option<Duration> {
        if !self.is_lagging() {
            return self.waits(pods).map(|(wait, _)| wait).filter(|wait| !wait.is_zero()).min();
        }
        let replicas = self.replica_set.spec.replicas;
        (status.ready_replicas == replicas && status.available_replicas != replicas).then(|| self.min_ready() + TIMER_LAG)
    }

    /// Counts the ready Pods by what is left of their minReadySeconds. If the time since when a Pod is Ready is missing, all of it is left.
    fn waits(self, pods: &Census) -> impl Iterator<Item = (Duration, i32)> {
        let needed = self.min_ready() + if self.is_lagging() { TIMER_LAG } else { Duration::ZERO };
        let left = move |since: Time| if since == Time::default() { needed } else { (SimTime::from_api(since) + needed).since(self.now) };
        pods.ready_since.iter().map(move |&(since, count)| (left(since), count))
    }

    fn min_ready(self) -> Duration {
        Duration::from_secs(self.replica_set.spec.min_ready_seconds.try_into().unwrap_or(0))
    }

    fn is_lagging(self) -> bool {
        !self.release.has(Fact::AvailableToTheSecond) && !self.min_ready().is_zero()
    }
}
