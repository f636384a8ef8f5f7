//! Reads what the components of another cluster have reported: the status of Pods and nodes, and Events.
//!
//! Requests cannot set these, so the `from_value` functions of their types ignore them.

use crate::deployment::int32;
use crate::event::{Event, InvolvedObject};
use crate::meta::{ObjectMeta, Uid};
use crate::node::NodeCondition;
use crate::pod::{ContainerState, ContainerStatus, GateCondition, PodCondition, PodPhase, PodSpec, PodStatus, Terminated};
use crate::time::Time;
use crate::value::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The phase Unknown, which old releases have, counts as Running.
pub fn pod_status(status: &Value, spec: &PodSpec) -> PodStatus {
    let is_gate = |condition: &&Value| spec.readiness_gates().any(|gate| gate == condition.text("type"));
    let gate = |condition: &Value| GateCondition {
        kind: condition.text("type").into(),
        status: condition.text("status") == "True",
        last_transition_time: time(condition, "lastTransitionTime").unwrap_or_default(),
    };
    PodStatus {
        observed_generation: generation(status),
        phase: match status.text("phase") {
            "Running" | "Unknown" => PodPhase::Running,
            "Succeeded" => PodPhase::Succeeded,
            "Failed" => PodPhase::Failed,
            _ => PodPhase::Pending,
        },
        conditions: status.list("conditions").iter().filter(|condition| !is_gate(condition)).map(pod_condition).collect(),
        gates: status.list("conditions").iter().filter(is_gate).map(gate).collect(),
        start_time: time(status, "startTime"),
        container_statuses: status.list("containerStatuses").iter().map(container_status).collect(),
        init_container_statuses: status.list("initContainerStatuses").iter().map(container_status).collect(),
        ip: status.text("podIP").parse().ok(),
    }
}

pub fn node_condition(condition: &Value) -> NodeCondition {
    let [kind, status, reason, message] = ["type", "status", "reason", "message"].map(|key| condition.text(key).to_string());
    let [last_heartbeat_time, last_transition_time] =
        ["lastHeartbeatTime", "lastTransitionTime"].map(|key| time(condition, key).unwrap_or_default());
    NodeCondition { kind, status, last_heartbeat_time, last_transition_time, reason, message }
}

/// Expects an Event of the core API.
pub fn event(event: &Value) -> Event {
    let none = Value::null();
    let [metadata, about, source, series] = ["metadata", "involvedObject", "source", "series"].map(|key| event.get(key).unwrap_or(&none));
    let (metadata, event_time) = (ObjectMeta::from_value(metadata), time(event, "eventTime"));
    let first_timestamp = time(event, "firstTimestamp").or(event_time).or(metadata.creation_timestamp).unwrap_or_default();
    Event {
        metadata,
        involved_object: InvolvedObject {
            kind: word(about.text("kind")),
            namespace: about.text("namespace").into(),
            name: about.text("name").into(),
            uid: Uid::parse(about.text("uid")).unwrap_or_default(),
            api_version: about.text("apiVersion").into(),
            resource_version: about.text("resourceVersion").parse().unwrap_or(0),
            field_path: about.text("fieldPath").into(),
        },
        reason: word(event.text("reason")),
        message: event.text("message").into(),
        source: word(source.get("component").and_then(Value::as_str).unwrap_or(event.text("reportingComponent"))),
        kind: word(event.text("type")),
        first_timestamp,
        last_timestamp: time(series, "lastObservedTime").or(time(event, "lastTimestamp")).unwrap_or(first_timestamp),
        count: int32(series, "count").or(int32(event, "count")).unwrap_or(1),
        host: source.text("host").into(),
        microseconds: event_time.filter(|_| time(event, "lastTimestamp").is_none()).map(|_| [0; 2]),
    }
}

fn pod_condition(condition: &Value) -> PodCondition {
    PodCondition {
        kind: word(condition.text("type")),
        status: condition.text("status") == "True",
        observed_generation: generation(condition),
        last_transition_time: time(condition, "lastTransitionTime"),
        reason: word(condition.text("reason")),
        message: condition.text("message").into(),
    }
}

fn container_status(status: &Value) -> ContainerStatus {
    let (none, flag) = (Value::null(), |key: &str| status.get(key).and_then(Value::as_bool));
    let state = match ["running", "terminated", "waiting"].map(|key| status.at_path(&["state", key])) {
        [Some(running), ..] => ContainerState::Running { started_at: time(running, "startedAt").unwrap_or_default() },
        [_, Some(ended), _] => ContainerState::Terminated(terminated(ended)),
        [.., waiting] => {
            let waiting = waiting.unwrap_or(&none);
            ContainerState::Waiting { reason: word(waiting.text("reason")), message: waiting.text("message").into() }
        }
    };
    ContainerStatus {
        name: status.text("name").into(),
        image: status.text("image").into(),
        last_termination: status.at_path(&["lastState", "terminated"]).map(terminated),
        ready: flag("ready").unwrap_or(false),
        started: flag("started").unwrap_or(matches!(state, ContainerState::Running { .. })),
        restart_count: int32(status, "restartCount").unwrap_or(0).clamp(0, i32::MAX / 2),
        state,
    }
}

/// A container that could not be started has no time of its start, or that of 1970.
fn terminated(ended: &Value) -> Terminated {
    let finished_at = time(ended, "finishedAt").unwrap_or_default();
    Terminated {
        exit_code: int32(ended, "exitCode").unwrap_or(0),
        reason: word(ended.text("reason")),
        started_at: time(ended, "startedAt").filter(|at| at.since_zero() >= 0).unwrap_or(finished_at),
        finished_at,
        finished_nanos: 0,
    }
}

fn generation(value: &Value) -> i64 {
    value.get("observedGeneration").and_then(Value::as_i64).unwrap_or(0)
}

fn time(value: &Value, key: &str) -> Option<Time> {
    Time::parse(value.text(key))
}

/// Returns a reason or a type as a static text, which the engine's own are. Clusters use few different ones, and each is kept once.
fn word(text: &str) -> &'static str {
    thread_local!(static WORDS: RefCell<BTreeSet<&'static str>> = RefCell::default());
    WORDS.with_borrow_mut(|words| {
        words.get(text).copied().unwrap_or_else(|| {
            let word: &str = String::leak(text.to_string());
            words.insert(word);
            word
        })
    })
}
