//! The columns STATUS and RESTARTS of `kubectl get pods`. They have the values of `printPod`.
//!
//! kubectl computes them from a Pod's JSON, which is too slow for thousands of Pods in each frame. A test compares the two.

use rollscope_api::pod::{ContainerState, ContainerStatus, Pod};
use std::borrow::Cow;

/// A deletion counts most, then the first container that is not running, then an unfinished init container, then the phase.
pub(crate) fn pod_status(pod: &Pod) -> Cow<'static, str> {
    if pod.metadata.deletion_timestamp.is_some() && !pod.has_ended() {
        return Cow::Borrowed("Terminating");
    }
    let (init, done) = (&pod.status.init_container_statuses, init_containers_done(pod));
    let regular = if is_initialized(pod, done) { pod.status.container_statuses.as_slice() } else { &[] };
    let serves = || regular.iter().any(|status| status.ready && why_not_running(status).is_none());
    Cow::Borrowed(match (regular.iter().find_map(why_not_running), init.get(done).map(why_not_running)) {
        (Some("Completed"), _) if serves() && pod.is_ready() => "Running",
        (Some("Completed"), _) => {
            let failed = regular.iter().find(|status| exit_code(status).is_some_and(|code| code != 0));
            failed.and_then(why_not_running).unwrap_or(if serves() { "NotReady" } else { "Completed" })
        }
        (Some(reason), _) => reason,
        (None, Some(None | Some("PodInitializing"))) => return format!("Init:{done}/{}", init.len()).into(),
        (None, Some(Some(reason))) => return format!("Init:{reason}").into(),
        (None, None) => pod.status.phase.as_str(),
    })
}

/// Counts the restarts of init containers while the Pod is being initialized, and those of sidecars and regular containers afterwards.
pub(crate) fn pod_restarts(pod: &Pod) -> u32 {
    let done = init_containers_done(pod);
    let is_initialized = is_initialized(pod, done);
    let restarted = pod.status.init_container_statuses.iter().take(done + 1).filter(|status| status.restart_count > 0);
    let init = restarted.filter(|status| !is_initialized || is_sidecar(pod, status));
    let regular = pod.status.container_statuses.iter().filter(|_| is_initialized);
    init.chain(regular).map(|status| status.restart_count.max(0) as u32).sum()
}

/// Counts the init containers before the first one that has neither completed nor, as a sidecar, started.
fn init_containers_done(pod: &Pod) -> usize {
    let is_done = |status: &&ContainerStatus| exit_code(status) == Some(0) || (status.started && is_sidecar(pod, status));
    pod.status.init_container_statuses.iter().take_while(is_done).count()
}

fn is_initialized(pod: &Pod, done: usize) -> bool {
    done == pod.status.init_container_statuses.len() || pod.status.condition("Initialized").is_some_and(|condition| condition.status)
}

fn is_sidecar(pod: &Pod, status: &ContainerStatus) -> bool {
    pod.spec.value().list("initContainers").iter().any(|it| it.text("name") == status.name && it.text("restartPolicy") == "Always")
}

fn exit_code(status: &ContainerStatus) -> Option<i32> {
    if let ContainerState::Terminated(ended) = &status.state { Some(ended.exit_code) } else { None }
}

fn why_not_running(status: &ContainerStatus) -> Option<&'static str> {
    match &status.state {
        ContainerState::Waiting { reason, .. } => Some(reason),
        ContainerState::Terminated(ended) => Some(ended.reason),
        ContainerState::Running { .. } => None,
    }
}
