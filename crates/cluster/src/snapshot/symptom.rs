//! Reads from its status and its Events why a Pod of a snapshot is not Ready.

use super::Snapshot;
use super::messages::missing_object;
use crate::kubelet::{Probe, ProbeKind};
use crate::references::{self, Reference};
use ecow::EcoString;
use rollscope_api::event::Event;
use rollscope_api::pod::{ContainerState, ContainerStatus, Pod, Terminated};
use rollscope_api::time::Time;
use std::rc::Rc;

/// A Pod counts as starting for so long, plus the initial delay of its probes.
const PATIENCE_SECONDS: i64 = 120;
/// The reasons with which a container waits when nothing is wrong.
const HARMLESS: [&str; 3] = ["", "ContainerCreating", "PodInitializing"];
/// The Events that report a failure before any container is created.
const SETUP_FAILURES: [&str; 5] = ["FailedMount", "FailedAttachVolume", "FailedMapVolume", "FailedCreatePodSandBox", "NetworkNotReady"];

/// The first of these that fits. Each `container` is a name.
#[derive(Clone, Debug, PartialEq)]
pub enum Symptom {
    /// Holds the scheduler's message.
    Unschedulable(EcoString),
    PullFails {
        container: EcoString,
    },
    Crashes {
        container: EcoString,
        how: Crash,
    },
    GateClosed(EcoString),
    /// A Secret or ConfigMap is missing, or the key that the reference has.
    Missing {
        object: Reference,
        message: EcoString,
    },
    /// Other Pods have a disk on another node.
    DiskInUse {
        message: EcoString,
    },
    /// Any other failure that the kubelet reports.
    Fails {
        reason: &'static str,
        message: EcoString,
    },
    /// It has had its time to start. Names the first container that runs and is not ready, if there is one.
    NotReady {
        container: Option<EcoString>,
    },
    Starting,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crash {
    Exits,
    InitFails,
    OutOfMemory,
    KilledBy(ProbeKind),
}

impl Snapshot {
    /// Returns `None` for a Pod that is Ready, terminating or finished, or whose node is lost.
    pub fn symptom(&self, pod: &Pod) -> Option<Symptom> {
        if pod.is_ready() || !pod.is_active() || self.lost_node_of(pod).is_some() {
            return None;
        }
        if let Some(scheduled) = pod.status.condition("PodScheduled").filter(|it| !it.status && pod.node_name.is_empty()) {
            return Some(Symptom::Unschedulable(scheduled.message.clone()));
        }
        let pull_fails = |status: &&ContainerStatus| matches!(waiting(status), Some(("ErrImagePull" | "ImagePullBackOff", _)));
        let crashes = |it: &&ContainerStatus| matches!(waiting(it), Some(("CrashLoopBackOff", _))) || (!it.ready && it.restart_count >= 2);
        let has_ready_containers = pod.status.container_statuses.iter().all(|it| it.ready) && !pod.status.container_statuses.is_empty();
        let closed_gate = || pod.spec.readiness_gates().find(|gate| has_ready_containers && pod.status.gate(gate) != Some(true));
        let is_overdue = self.now.0 - unready_since(pod).unwrap_or(self.now).0 > PATIENCE_SECONDS + initial_delay_seconds(pod);
        let symptom = statuses(pod).find(pull_fails).map(|status| Symptom::PullFails { container: status.name.clone() });
        let symptom = symptom
            .or_else(|| statuses(pod).find(crashes).map(|it| Symptom::Crashes { container: it.name.clone(), how: self.crash(pod, it) }))
            .or_else(|| closed_gate().map(|gate| Symptom::GateClosed(gate.into())))
            .or_else(|| failure_of_container(pod))
            .or_else(|| self.failure_of_setup(pod, is_overdue));
        let unready = statuses(pod).find(|status| !status.ready && matches!(status.state, ContainerState::Running { .. }));
        Some(symptom.unwrap_or_else(|| {
            if is_overdue { Symptom::NotReady { container: unready.map(|it| it.name.clone()) } } else { Symptom::Starting }
        }))
    }

    fn crash(&self, pod: &Pod, status: &ContainerStatus) -> Crash {
        let name = format!("{{{}}}", status.name);
        let killed_by = |event: &Rc<Event>| {
            let message = event.message.to_lowercase();
            let is_kill = event.reason == "Killing" && event.involved_object.field_path.ends_with(name.as_str());
            let failed = |kind: &ProbeKind| message.contains(&format!("failed {} probe", kind.name()));
            [ProbeKind::Liveness, ProbeKind::Startup].into_iter().find(failed).filter(|_| is_kill)
        };
        let is_init = pod.spec.lasting_containers().all(|container| status.name != container.text("name"));
        match self.events_of(pod).find_map(killed_by) {
            _ if last_exit(status).is_some_and(|exit| exit.reason == "OOMKilled") => Crash::OutOfMemory,
            Some(probe) => Crash::KilledBy(probe),
            None if is_init => Crash::InitFails,
            None => Crash::Exits,
        }
    }

    /// Volumes and sandboxes often fail once, so a single failure only counts if it cannot pass by itself.
    fn failure_of_setup(&self, pod: &Pod, is_overdue: bool) -> Option<Symptom> {
        if has_sandbox(pod) {
            return None;
        }
        let failures = || self.events_of(pod).filter(|event| SETUP_FAILURES.contains(&event.reason));
        let lasting = |event: &Rc<Event>| match missing_object(&event.message) {
            Some(object) => Some(Symptom::Missing { object, message: event.message.clone() }),
            None => (event.message.contains("Multi-Attach") && self.shares_a_claim(pod))
                .then(|| Symptom::DiskInUse { message: event.message.clone() }),
        };
        let repeated = || failures().find(|event| is_overdue || event.count >= 3);
        failures()
            .find_map(lasting)
            .or_else(|| repeated().map(|event| Symptom::Fails { reason: event.reason, message: event.message.clone() }))
    }

    /// Returns whether a Pod on another node has mounted one of the Pod's claims.
    fn shares_a_claim(&self, pod: &Pod) -> bool {
        let is_rival = |other: &&Rc<Pod>| other.metadata.namespace == pod.metadata.namespace && other.node_name != pod.node_name;
        let mut rivals = self.pods().filter(is_rival).filter(|other| !other.has_ended() && has_sandbox(other));
        rivals.any(|other| claims(other).any(|claim| claims(pod).any(|own| own == claim)))
    }
}

fn failure_of_container(pod: &Pod) -> Option<Symptom> {
    let (reason, message) = statuses(pod).filter_map(waiting).find(|(reason, _)| !HARMLESS.contains(reason))?;
    Some(match missing_object(message).filter(|_| reason == "CreateContainerConfigError") {
        Some(object) => Symptom::Missing { object, message: message.clone() },
        None => Symptom::Fails { reason, message: message.clone() },
    })
}

/// Returns the statuses of the init containers, followed by the others.
pub fn statuses(pod: &Pod) -> impl Iterator<Item = &ContainerStatus> {
    pod.status.init_container_statuses.iter().chain(&pod.status.container_statuses)
}

/// Returns how the latest run of a container has ended that is over.
pub fn last_exit(status: &ContainerStatus) -> Option<&Terminated> {
    if let ContainerState::Terminated(ended) = &status.state { Some(ended) } else { status.last_termination.as_ref() }
}

pub fn unready_since(pod: &Pod) -> Option<Time> {
    pod.status.condition("Ready").and_then(|ready| ready.last_transition_time).or(pod.metadata.creation_timestamp)
}

/// Returns whether the kubelet has mounted the volumes of a Pod and has turned to its containers.
pub(crate) fn has_sandbox(pod: &Pod) -> bool {
    let is_tried = |status: &ContainerStatus| waiting(status).is_none_or(|(reason, _)| !HARMLESS.contains(&reason));
    pod.is_ready() || statuses(pod).any(is_tried) || pod.status.condition("PodReadyToStartContainers").is_some_and(|it| it.status)
}

pub(super) fn claims(pod: &Pod) -> impl Iterator<Item = Reference> {
    pod.spec.value().list("volumes").iter().filter_map(references::claim_of)
}

/// The probes of a container wait side by side, and so do its containers.
pub(super) fn initial_delay_seconds(pod: &Pod) -> i64 {
    let probes = pod.spec.lasting_containers().flat_map(Probe::all_of).filter(|probe| probe.kind != ProbeKind::Liveness);
    probes.map(|probe| probe.initial_delay.as_secs() as i64).max().unwrap_or(0)
}

fn waiting(status: &ContainerStatus) -> Option<(&'static str, &EcoString)> {
    if let ContainerState::Waiting { reason, message } = &status.state { Some((reason, message)) } else { None }
}
