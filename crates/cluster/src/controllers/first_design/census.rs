//! Counts the Pods of a ReplicationController, whose status says neither how many are ready nor since when.

use crate::controllers::caches::PodIndex;
use crate::controllers::deployment::conditions::REPLICA_FAILURE;
use crate::time::SimTime;
use rollscope_api::pod::{ContainerState, Pod};
use rollscope_api::replica_set::ReplicaSet;
use std::time::Duration;

/// The reasons for which a container waits in any normal start.
const STARTING: [&str; 2] = ["ContainerCreating", "PodInitializing"];

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Census {
    /// Pods that have not ended and are not being deleted.
    pub(super) active: i32,
    pub(super) ready: i32,
    /// Pods that have been ready for minReadySeconds.
    pub(super) available: i32,
    /// The time until the next ready Pod becomes available.
    pub(super) next_check: Option<Duration>,
}

impl Census {
    pub(super) fn of<'a>(
        controllers: impl IntoIterator<Item = &'a ReplicaSet>,
        pods: &PodIndex,
        min_ready: Duration,
        now: SimTime,
    ) -> Census {
        let mut census = Census::default();
        for (_, group) in controllers.into_iter().flat_map(|controller| pods.groups_of(controller.metadata.uid)) {
            census.active += group.active;
            for (&since, &count) in &group.ready_since {
                census.ready += count;
                match (SimTime::from_api(since) + min_ready).since(now) {
                    Duration::ZERO => census.available += count,
                    left => census.next_check = Some(census.next_check.map_or(left, |other| other.min(left))),
                }
            }
        }
        census
    }
}

/// Returns why Pods of a ReplicationController fail to come up, such as `CrashLoopBackOff`. Pods that are merely slow give no reason.
pub(super) fn failure<'a>(controller: &'a ReplicaSet, pods: &'a PodIndex) -> Option<&'a str> {
    let refusal = controller.status.conditions.iter().find(|condition| condition.kind == REPLICA_FAILURE);
    let groups = pods.groups_of(controller.metadata.uid).filter(|(_, group)| group.active > group.ready_since.values().sum());
    let mut active = groups.flat_map(|(_, group)| group.pods.values()).filter(|pod| pod.is_active());
    refusal.map(|condition| condition.reason.as_str()).or_else(|| active.find_map(|pod| pod_failure(pod)))
}

fn pod_failure(pod: &Pod) -> Option<&'static str> {
    let unscheduled = pod.status.condition("PodScheduled").filter(|condition| !condition.status).map(|condition| condition.reason);
    let mut containers = pod.status.init_container_statuses.iter().chain(&pod.status.container_statuses);
    unscheduled.or_else(|| {
        containers.find_map(|container| match container.state {
            ContainerState::Waiting { reason, .. } if !STARTING.contains(&reason) => Some(reason),
            _ => None,
        })
    })
}
