//! The lines of a trace about single Pods, which it has with the detailed kubelet.

use super::trace::Seconds;
use rollscope_api::meta::Uid;
use rollscope_api::pod::{ContainerState, ContainerStatus, Pod, Terminated};
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::object::Object;
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::PodColumns;
use serde::Serialize;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct PodLines {
    /// The Pods that changed in the instant `at`, and whether they are gone.
    changed: BTreeMap<Uid, (Rc<Pod>, bool)>,
    at: SimTime,
    last: BTreeMap<Uid, PodEntry>,
    pub(super) lines: Vec<PodLine>,
}

#[derive(Serialize)]
pub(super) struct PodLine {
    pub(super) t: Seconds,
    pod: PodEntry,
}

#[derive(Clone, PartialEq, Serialize)]
#[serde(untagged)]
enum PodEntry {
    Gone {
        name: String,
        gone: bool,
    },
    There {
        name: String,
        ready: String,
        status: String,
        restarts: i64,
        phase: &'static str,
        conditions: BTreeMap<&'static str, String>,
        containers: Vec<ContainerEntry>,
    },
}

#[derive(Clone, PartialEq, Serialize)]
struct ContainerEntry {
    name: String,
    state: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    message: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    last: Option<String>,
    started: bool,
    ready: bool,
    restarts: i32,
}

impl PodLines {
    pub(super) fn follow(&mut self, change: &Change, now: SimTime) {
        let Some(Object::Pod(pod)) = change.new.as_ref().or(change.old.as_ref()) else { return };
        if now != self.at {
            self.end_instant();
        }
        self.at = now;
        self.changed.insert(pod.metadata.uid, (pod.clone(), change.new.is_none()));
    }

    /// Gives each Pod a line that differs from its last one.
    pub(super) fn end_instant(&mut self) {
        for (uid, (pod, is_gone)) in std::mem::take(&mut self.changed) {
            let entry = if is_gone { PodEntry::Gone { name: pod.metadata.name.to_string(), gone: true } } else { entry(&pod) };
            if self.last.insert(uid, entry.clone()).as_ref() != Some(&entry) {
                self.lines.push(PodLine { t: Seconds(self.at), pod: entry });
            }
        }
    }
}

fn entry(pod: &Pod) -> PodEntry {
    let (PodColumns { ready, status, restarts, .. }, of) = (PodColumns::of(&pod.to_value()), &pod.status);
    let conditions = of.conditions.iter().filter(|condition| condition.kind != "PodScheduled").map(|condition| {
        (condition.kind, [if condition.status { "True" } else { "False" }, condition.reason].join(" ").trim_end().to_string())
    });
    let containers = of.init_container_statuses.iter().chain(&of.container_statuses).map(container).collect();
    let (name, phase) = (pod.metadata.name.to_string(), of.phase.as_str());
    PodEntry::There { name, ready, status, restarts, phase, conditions: conditions.collect(), containers }
}

fn container(status: &ContainerStatus) -> ContainerEntry {
    let terminated = |ended: &Terminated| format!("terminated {} {}", ended.reason, ended.exit_code);
    let (state, message) = match &status.state {
        ContainerState::Waiting { reason, message } => (format!("waiting {reason}"), message.to_string()),
        ContainerState::Running { .. } => ("running".to_string(), String::new()),
        ContainerState::Terminated(ended) => (terminated(ended), String::new()),
    };
    let (name, last) = (status.name.to_string(), status.last_termination.as_ref().map(terminated));
    ContainerEntry { name, state, message, last, started: status.started, ready: status.ready, restarts: status.restart_count }
}
