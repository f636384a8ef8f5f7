//! The log of a simulated application. No program runs, so its lines only say what the model of its image did.

use rollscope_api::pod::{ContainerState, ContainerStatus, Pod};
use rollscope_api::time::Time;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::{Exit, Role, Run};
use rollscope_cluster::time::SimTime;

/// The log of one run until now. Later it only grows at its end.
pub(super) struct Log {
    pub(super) lines: Vec<(SimTime, String)>,
    /// The time of the next line, if that is known already.
    pub(super) next_line: Option<SimTime>,
    pub(super) has_ended: bool,
}

impl Log {
    /// The log of a Pod that no longer exists.
    pub(super) const GONE: Log = Log { lines: Vec::new(), next_line: None, has_ended: true };

    /// Returns the log of the run that began in that second, if the kubelet still knows it.
    pub(super) fn of(cluster: &Cluster, pod: &Pod, container: &str, started_at: Time) -> Option<Log> {
        if !cluster.kubelets().is_detailed() {
            return Log::of_status(status_of(pod, container)?, started_at);
        }
        let container = cluster.kubelets().containers(pod.metadata.uid).iter().find(|other| other.spec.name == container)?;
        let run = container.runs.iter().rfind(|run| run.began.api() == started_at)?;
        Some(Log::of_run(run, container.spec.role, cluster.now()))
    }

    fn of_run(run: &Run, role: Role, now: SimTime) -> Log {
        let is_server = |at: &SimTime| role != Role::Init && (run.ignores_sigterm() || run.signalled_at.is_none_or(|signal| *at <= signal));
        let hang = run.hangs.as_ref();
        let happenings = [
            (Some(run.began).filter(|_| run.waits_for_lock || run.locked_at.is_some()), "waiting for the leader lock"),
            (run.locked_at, "took the leader lock"),
            (run.listens_at.filter(|at| !run.waits_for_lock && is_server(at)), "listening"),
            (hang.map(|hang| hang.start), "hanging: requests get no answer"),
            (hang.map(|hang| hang.end).filter(|&end| end < SimTime::NEVER), "no longer hanging"),
            (run.signalled_at, if run.ignores_sigterm() { "received SIGTERM, and ignores it" } else { "received SIGTERM, shutting down" }),
        ];
        let mut lines = vec![(run.began, format!("started from image {}", run.image))];
        lines.extend(happenings.into_iter().filter_map(|(at, text)| Some((at?, text.to_string()))));
        lines.sort_by_key(|(at, _)| *at);
        if let Some((at, exit)) = run.exit {
            lines.retain(|(earlier, _)| *earlier <= at);
            lines.push((at, exit_line(exit).to_string()));
        }
        let next_line = lines.iter().map(|(at, _)| *at).find(|&at| at > now);
        // An exit that is due now shows only once it has happened, because a probe may still come first.
        let past = lines.iter().take_while(|(at, _)| *at <= now).count();
        lines.truncate(past.min(lines.len() - usize::from(run.exit.is_some() && !run.has_exited)));
        Log { lines, next_line, has_ended: run.has_exited }
    }

    /// The simple kubelet keeps nothing but the status.
    fn of_status(status: &ContainerStatus, started_at: Time) -> Option<Log> {
        let current = if let ContainerState::Terminated(ended) = &status.state { Some(ended) } else { None };
        let ended = current.into_iter().chain(&status.last_termination).find(|ended| ended.started_at == started_at);
        let mut lines = vec![(SimTime::from_api(started_at), "started".to_string())];
        lines.extend(ended.map(|ended| (SimTime::from_api(ended.finished_at), format!("exited with code {}", ended.exit_code))));
        let is_known = ended.is_some() || status.state == ContainerState::Running { started_at };
        is_known.then_some(Log { lines, next_line: None, has_ended: ended.is_some() })
    }
}

pub(super) fn status_of<'a>(pod: &'a Pod, container: &str) -> Option<&'a ContainerStatus> {
    pod.status.container_statuses.iter().chain(&pod.status.init_container_statuses).find(|status| status.name == container)
}

fn exit_line(exit: Exit) -> &'static str {
    match exit {
        Exit::Completed => "exited with code 0",
        Exit::Error => "crashed with exit code 1",
        Exit::OutOfMemory => "ran out of memory and was killed, exit code 137",
        Exit::Killed => "was killed by SIGKILL, exit code 137",
    }
}
