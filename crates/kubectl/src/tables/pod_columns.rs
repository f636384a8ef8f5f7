//! The columns READY, STATUS and RESTARTS of a Pod. They have the values of `printPod`.

use crate::fields::{exact_time, flag, items, number, text};
use rollscope_api::value::Value;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodColumns {
    /// For example `1/2`. Sidecars count, other init containers do not.
    pub ready: String,
    pub status: String,
    pub restarts: i64,
    /// When the last of those restarts was caused, in nanoseconds since the start.
    pub(super) last_exit: Option<i64>,
}

impl PodColumns {
    pub fn of(pod: &Value) -> PodColumns {
        let is_sidecar = |name: &str| {
            items(pod, &["spec", "initContainers"]).iter().any(|it| it.text("name") == name && it.text("restartPolicy") == "Always")
        };
        let is_running_sidecar = |status: &Value| is_sidecar(status.text("name")) && flag(status, &["started"]);
        let (init, regular) = (items(pod, &["status", "initContainerStatuses"]), items(pod, &["status", "containerStatuses"]));
        // Init containers after the first unfinished one are not looked at.
        let done = init.iter().take_while(|status| has_completed(status) || is_running_sidecar(status)).count();
        let reached = &init[..init.len().min(done + 1)];
        let is_initialized = done == init.len() || has_condition(pod, "Initialized", "status", "True");
        let regular = if is_initialized { regular } else { &[] };
        let counted = reached.iter().filter(|status| !is_initialized || is_sidecar(status.text("name"))).chain(regular);
        let ready = init[..done].iter().filter(|status| is_running_sidecar(status) && flag(status, &["ready"])).count()
            + regular.iter().filter(|status| is_serving(status)).count();
        let sidecars = items(pod, &["spec", "initContainers"]).iter().filter(|container| is_sidecar(container.text("name"))).count();
        let of_init = init.get(done).map(|status| match why_not_running(status).filter(|why| why != "PodInitializing") {
            Some(why) => format!("Init:{why}"),
            None => format!("Init:{done}/{}", init.len()),
        });
        PodColumns {
            ready: format!("{ready}/{}", items(pod, &["spec", "containers"]).len() + sidecars),
            status: status(pod, regular, of_init),
            restarts: counted.clone().map(|status| number(status, &["restartCount"])).sum(),
            last_exit: counted.filter_map(|status| exact_time(status, &["lastState", "terminated", "finishedAt"])).max(),
        }
    }
}

/// A deletion counts most, then the first container that is not running, then an unfinished init container, then the Pod's own status.
fn status(pod: &Value, statuses: &[Value], of_init: Option<String>) -> String {
    let (phase, reason) = (text(pod, &["status", "phase"]), text(pod, &["status", "reason"]));
    let is_deleted = pod.at_path(&["metadata", "deletionTimestamp"]).is_some();
    let serves = statuses.iter().any(is_serving);
    let failure = statuses.iter().find(|status| number(status, &["state", "terminated", "exitCode"]) != 0).and_then(why_not_running);
    let first = statuses.iter().find_map(why_not_running).or(of_init);
    String::from(match first.as_deref() {
        _ if is_deleted && reason == "NodeLost" => "Unknown",
        _ if is_deleted && !matches!(phase, "Failed" | "Succeeded") => "Terminating",
        Some("Completed") if serves && has_condition(pod, "Ready", "status", "True") => "Running",
        Some("Completed") => failure.as_deref().unwrap_or(if serves { "NotReady" } else { "Completed" }),
        Some(why) => why,
        None if has_condition(pod, "PodScheduled", "reason", "SchedulingGated") => "SchedulingGated",
        None if reason.is_empty() => phase,
        None => reason,
    })
}

fn has_condition(pod: &Value, kind: &str, key: &str, value: &str) -> bool {
    items(pod, &["status", "conditions"]).iter().any(|condition| condition.text("type") == kind && condition.text(key) == value)
}

fn has_completed(status: &Value) -> bool {
    status.at_path(&["state", "terminated"]).is_some_and(|ended| number(ended, &["exitCode"]) == 0)
}

fn is_serving(status: &Value) -> bool {
    flag(status, &["ready"]) && status.at_path(&["state", "running"]).is_some()
}

fn why_not_running(status: &Value) -> Option<String> {
    match text(status, &["state", "waiting", "reason"]) {
        "" => status.at_path(&["state", "terminated"]).map(termination_reason),
        reason => Some(reason.to_string()),
    }
}

fn termination_reason(terminated: &Value) -> String {
    let (reason, signal) = (text(terminated, &["reason"]), number(terminated, &["signal"]));
    match signal {
        _ if !reason.is_empty() => reason.to_string(),
        0 => format!("ExitCode:{}", number(terminated, &["exitCode"])),
        _ => format!("Signal:{signal}"),
    }
}
