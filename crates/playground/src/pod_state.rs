//! The state of a Pod in one word.
//!
//! Combines what the API spreads over phase, conditions, container states, deletion timestamp and node.

use rollscope_api::pod::{ContainerState, ContainerStatus, Pod};
use rollscope_api::release::Fact;
use rollscope_cluster::apiserver::store::{Key, key};
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::kubelet::{Container, Exit, Role};
use rollscope_cluster::scheduler::Filter;
use rollscope_cluster::time::SimTime;
use rollscope_words::Language;

/// State of a Pod that has not ended. Pods are drawn in the order of these variants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum PodState {
    Available,
    /// Ready, but not yet for `minReadySeconds`, or not yet counted.
    Ready,
    /// Its containers are being created, or run without being ready.
    Starting,
    /// Not assigned to a node yet.
    #[default]
    Pending,
    /// A Secret, a ConfigMap or a claim is missing, or another Pod holds its volume.
    Blocked,
    /// A container exits again and again, by itself or because a probe fails.
    CrashLoop,
    /// An image cannot be pulled, or its name is invalid.
    PullFails,
    /// Its node is gone or not ready.
    Unknown,
    /// Being deleted. Counts neither as available nor towards maxSurge.
    Terminating,
}

impl PodState {
    pub const ALL: [PodState; 9] = [
        PodState::Available,
        PodState::Ready,
        PodState::Starting,
        PodState::Pending,
        PodState::Blocked,
        PodState::CrashLoop,
        PodState::PullFails,
        PodState::Unknown,
        PodState::Terminating,
    ];

    pub fn word(self, language: Language) -> &'static str {
        match self {
            PodState::Available => language.word("available"),
            PodState::Ready => language.word("ready"),
            PodState::Starting => language.word("starting"),
            PodState::Pending => language.word("pending"),
            PodState::Blocked => language.word("waiting for config or volume"),
            PodState::CrashLoop => language.word("crash loop"),
            PodState::PullFails => language.word("image pull fails"),
            PodState::Unknown => language.word("unknown, node lost"),
            PodState::Terminating => language.word("terminating"),
        }
    }

    /// Returns whether something keeps a container from running.
    pub fn is_trouble(self) -> bool {
        matches!(self, PodState::Blocked | PodState::CrashLoop | PodState::PullFails)
    }

    /// Returns `None` for a Pod that has succeeded or failed: its ReplicaSet has replaced it.
    pub(crate) fn of(pod: &Pod, cluster: &Cluster, min_ready_seconds: u32) -> Option<PodState> {
        if pod.metadata.deletion_timestamp.is_some() {
            return Some(PodState::Terminating);
        }
        if pod.has_ended() {
            return None;
        }
        if pod.node_name.is_empty() {
            return Some(if waits_for_claim(pod, cluster) { PodState::Blocked } else { PodState::Pending });
        }
        if cluster.store().node(&pod.node_name).is_none_or(|node| !node.is_ready()) {
            return Some(PodState::Unknown);
        }
        let replica_set = || pod.metadata.controller_of().map(|owner| key(&pod.metadata.namespace, &owner.name)).unwrap_or_default();
        let counted_at = availability_counted_at(cluster, min_ready_seconds, &replica_set);
        Some(container_failure(pod).unwrap_or_else(|| match seconds_until_available(pod, min_ready_seconds, counted_at) {
            Some(0) => PodState::Available,
            Some(_) => PodState::Ready,
            None if cluster.kubelets().waits_for_volume(pod.metadata.uid) => PodState::Blocked,
            None if cluster.kubelets().containers(pod.metadata.uid).iter().any(|it| is_looping(it, cluster.now())) => PodState::CrashLoop,
            None => PodState::Starting,
        }))
    }
}

/// Returns the time by which a Pod of a ReplicaSet must have been ready for minReadySeconds to count as available now.
///
/// Up to 1.33, that is just before the last look of the ReplicaSet controller, which can be long ago.
pub(crate) fn availability_counted_at(cluster: &Cluster, min_ready_seconds: u32, replica_set: &dyn Fn() -> Key) -> SimTime {
    if min_ready_seconds == 0 || cluster.release().has(Fact::AvailableToTheSecond) {
        return cluster.now();
    }
    let look = cluster.controller(Controller::ReplicaSet).last_look(&replica_set());
    look.map_or(cluster.now(), |look| SimTime(look.0.saturating_sub(1)))
}

/// Returns `None` if the Pod is not ready. Models `IsPodAvailable`, in whole seconds like the API's times.
pub(crate) fn seconds_until_available(pod: &Pod, min_ready_seconds: u32, now: SimTime) -> Option<u32> {
    let due = available_at(SimTime::from_api(pod.ready_since()?), min_ready_seconds);
    Some(due.0.saturating_sub(now.0).div_ceil(1_000_000_000) as u32)
}

/// Returns when a Pod becomes available if it stays ready from `ready_since` on.
pub(crate) fn available_at(ready_since: SimTime, min_ready_seconds: u32) -> SimTime {
    SimTime(ready_since.0 + u64::from(min_ready_seconds) * 1_000_000_000)
}

/// Returns the trouble of the first container that the Pod's status shows as unable to run.
pub(crate) fn container_failure(pod: &Pod) -> Option<PodState> {
    let of_container = |status: &ContainerStatus, may_complete: &dyn Fn() -> bool| match &status.state {
        ContainerState::Waiting { reason, .. } => match *reason {
            "ErrImagePull" | "ImagePullBackOff" | "InvalidImageName" | "ErrImageNeverPull" => Some(PodState::PullFails),
            "CrashLoopBackOff" | "PostStartHookError" => Some(PodState::CrashLoop),
            "CreateContainerConfigError" => Some(PodState::Blocked),
            _ => None,
        },
        ContainerState::Terminated(ended) => (ended.exit_code != 0 || !may_complete()).then_some(PodState::CrashLoop),
        ContainerState::Running { .. } => None,
    };
    let is_job = || matches!(pod.spec.value().text("restartPolicy"), "Never" | "OnFailure");
    // Of the containers that have ended, only a plain init container that has completed is ready.
    let of_init = pod.status.init_container_statuses.iter().find_map(|status| of_container(status, &|| status.ready));
    of_init.or_else(|| pod.status.container_statuses.iter().find_map(|status| of_container(status, &is_job)))
}

/// Returns whether an unready container is between two failures. Its status says `Running` then, like that of one that starts normally.
fn is_looping(container: &Container, now: SimTime) -> bool {
    let Some(run) = container.runs.last().filter(|_| !container.status().ready) else { return false };
    let exits_again = run.exit.is_some_and(|(_, exit)| exit != Exit::Completed || container.spec.role != Role::Init);
    let fails_probes = !run.listens(now) || run.hangs.as_ref().is_some_and(|hangs| now < hangs.end);
    let earlier = container.run(run.number - 1);
    run.killed_by.is_some() || earlier.is_some_and(|earlier| exits_again || (earlier.killed_by.is_some() && fails_probes))
}

/// Returns whether the scheduler refuses a Pod because its claim is missing or in use.
fn waits_for_claim(pod: &Pod, cluster: &Cluster) -> bool {
    let placement = cluster.scheduler().placement(pod.metadata.uid);
    placement.is_some_and(|it| it.refusals().any(|refusal| matches!(refusal.filter, Filter::MissingClaim | Filter::ClaimInUse)))
}
