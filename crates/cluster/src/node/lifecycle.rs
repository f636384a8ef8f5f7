//! The life of a Pod on its node: accepted, pulled, started, ready, crashed, restarted, removed.

use super::conditions::{set_plain, set_ready};
use super::{ImageBehaviour, NodeEvent, NodeEventKind, PodState, Subject};
use crate::apiserver::pods::remove_pod;
use crate::cluster::Cluster;
use ecow::{EcoString, eco_format};
use rollscope_api::meta::Uid;
use rollscope_api::pod::{ContainerState, ContainerStatus, PodPhase, Terminated};
use std::rc::Rc;
use std::time::Duration;

const FIRST_PULL: Duration = Duration::from_secs(1);
const FIRST_BACK_OFF: Duration = Duration::from_secs(10);
const MAX_BACK_OFF: Duration = Duration::from_secs(300);
/// A run of this length resets the back-off.
const LONG_RUN: Duration = Duration::from_secs(600);

impl Cluster {
    /// Runs all node events that are due, in order of Pod creation. Returns whether there were any.
    pub(crate) fn run_node_events(&mut self) -> bool {
        let mut ran = false;
        while let Some(event) = self.nodes.pop_due(self.now) {
            self.run_node_event(event);
            ran = true;
        }
        ran
    }

    fn run_node_event(&mut self, event: NodeEvent) {
        let uid = match event.subject {
            Subject::Pod(uid) => uid,
            Subject::Kubelet(name) => return self.heartbeat(&name, event.kind),
        };
        match event.kind {
            NodeEventKind::Run { ready } => self.run(uid, ready),
            NodeEventKind::BecomeReady if !self.nodes.pods[&uid].readiness_injected => self.set_pod_ready(uid, true),
            NodeEventKind::BecomeReady => {}
            NodeEventKind::Crash => self.crash(uid),
            NodeEventKind::Restart => self.restart(uid),
            NodeEventKind::Pull { next } => self.pull(uid, next),
            NodeEventKind::BackOffPulling => self.wait_for_image(uid, "ImagePullBackOff"),
            NodeEventKind::Remove => {
                let key = self.nodes.pods[&uid].pod.metadata.key();
                remove_pod(self, &key);
            }
            NodeEventKind::RenewLease | NodeEventKind::PostStatus => unreachable!("only kubelets have heartbeats"),
        }
    }

    pub(super) fn pod_state(&mut self, uid: Uid) -> &mut PodState {
        Rc::make_mut(self.nodes.pods.get_mut(&uid).expect("events of deleted Pods are void"))
    }

    /// Gives the Pod's containers the current behaviour of their image.
    fn update_behaviour(&mut self, uid: Uid) -> Rc<ImageBehaviour> {
        let image = self.nodes.behaviour(&self.nodes.pods[&uid].image_name);
        self.pod_state(uid).image = image.clone();
        image
    }

    fn schedule_in(&mut self, uid: Uid, delay: Duration, kind: NodeEventKind) {
        self.nodes.schedule(uid, self.now + delay, kind);
    }

    /// Handles a newly bound Pod: sets its first status, then pulls the image or starts the containers.
    pub(super) fn accept(&mut self, uid: Uid) {
        self.pod_state(uid).accepted = true;
        let now = self.now.api();
        self.write_pod_status(uid, |pod| {
            pod.status.phase = PodPhase::Pending;
            pod.status.start_time = Some(now);
            let creating = || ContainerState::Waiting { reason: "ContainerCreating", message: EcoString::new() };
            let status = |c: &rollscope_api::pod::Container| ContainerStatus {
                name: c.name.clone(),
                image: c.image.clone(),
                state: creating(),
                last_termination: None,
                ready: false,
                started: false,
                restart_count: 0,
            };
            pod.status.container_statuses = pod.spec.containers().iter().map(status).collect();
            set_plain(pod, "PodReadyToStartContainers", false, now);
            set_plain(pod, "Initialized", true, now);
            set_ready(pod, false, now);
        });
        self.pull_or_start(uid);
    }

    /// Pulls the image, which takes time only if it fails, and starts the containers.
    pub(super) fn pull_or_start(&mut self, uid: Uid) {
        if self.update_behaviour(uid).pull_fails {
            self.schedule_in(uid, FIRST_PULL, NodeEventKind::Pull { next: FIRST_BACK_OFF });
        } else {
            self.start(uid);
        }
    }

    /// Schedules the events of a run that begins now.
    fn start(&mut self, uid: Uid) {
        let image = self.nodes.pods[&uid].image.clone();
        let k = self.nodes.pods[&uid].number_within_image;
        self.pod_state(uid).readiness_injected = false;
        let ready = image.ready.as_ref().map(|delay| delay.for_pod(k, &mut self.random));
        let start = image.start.as_ref().map(|delay| delay.for_pod(k, &mut self.random)).or(ready).unwrap_or_default();
        match ready {
            Some(ready) if start >= ready => self.schedule_in(uid, start, NodeEventKind::Run { ready: true }),
            Some(ready) => {
                self.schedule_in(uid, start, NodeEventKind::Run { ready: false });
                if image.crash.is_none_or(|crash| ready < start + crash) {
                    self.schedule_in(uid, ready, NodeEventKind::BecomeReady);
                }
            }
            None => self.schedule_in(uid, start, NodeEventKind::Run { ready: false }),
        }
    }

    fn run(&mut self, uid: Uid, ready: bool) {
        let now = self.now;
        let state = self.pod_state(uid);
        state.running_since = now;
        let (restarts, crash) = (state.restarts, state.image.crash);
        self.write_pod_status(uid, |pod| {
            pod.status.phase = PodPhase::Running;
            set_plain(pod, "PodReadyToStartContainers", true, now.api());
            for c in pod.status.container_statuses.make_mut() {
                if let ContainerState::Terminated(ended) = &c.state {
                    c.last_termination = Some(ended.clone());
                }
                c.state = ContainerState::Running { started_at: now.api() };
                (c.started, c.ready, c.restart_count) = (true, ready, restarts);
            }
            set_ready(pod, ready, now.api());
        });
        if let Some(delay) = crash {
            self.schedule_in(uid, delay, NodeEventKind::Crash);
        }
    }

    /// Sets the result of the readiness probes.
    pub(super) fn set_pod_ready(&mut self, uid: Uid, ready: bool) {
        let now = self.now.api();
        self.write_pod_status(uid, |pod| {
            pod.status.container_statuses.make_mut().iter_mut().for_each(|c| c.ready = ready);
            set_ready(pod, ready, now);
        });
    }

    /// Ends the containers with exit code 1. The first restart is immediate; later ones wait for a back-off.
    pub(super) fn crash(&mut self, uid: Uid) {
        let now = self.now;
        let state = self.pod_state(uid);
        if now.since(state.running_since) >= LONG_RUN {
            state.back_off = Duration::ZERO;
        }
        let (wait, running_since) = (state.back_off, state.running_since);
        state.restarts += 1;
        state.back_off = next_back_off(wait);
        self.write_pod_status(uid, |pod| {
            let place = format!("pod={}_{}({})", pod.metadata.name, pod.metadata.namespace, pod.metadata.uid);
            for c in pod.status.container_statuses.make_mut() {
                (c.started, c.ready) = (false, false);
                let ended = Terminated {
                    exit_code: 1,
                    reason: "Error",
                    started_at: running_since.api(),
                    finished_at: now.api(),
                    finished_nanos: now.nanos(),
                };
                if wait.is_zero() {
                    c.state = ContainerState::Terminated(ended);
                    continue;
                }
                let message = eco_format!("back-off {} restarting failed container={} {place}", go_duration(wait), c.name);
                c.last_termination = Some(ended);
                c.state = ContainerState::Waiting { reason: "CrashLoopBackOff", message };
            }
            set_ready(pod, false, now.api());
        });
        if wait.is_zero() {
            self.restart(uid);
        } else {
            self.schedule_in(uid, wait, NodeEventKind::Restart);
        }
    }

    pub(super) fn restart(&mut self, uid: Uid) {
        self.update_behaviour(uid);
        self.start(uid);
    }

    /// Tries to pull the image. If that fails, schedules the next attempt after `next`.
    fn pull(&mut self, uid: Uid, next: Duration) {
        if self.update_behaviour(uid).pull_fails {
            self.wait_for_image(uid, "ErrImagePull");
            self.schedule_in(uid, FIRST_PULL, NodeEventKind::BackOffPulling);
            self.schedule_in(uid, next, NodeEventKind::Pull { next: next_back_off(next) });
            return;
        }
        self.wait_for_image(uid, "ContainerCreating");
        self.start(uid);
    }

    fn wait_for_image(&mut self, uid: Uid, reason: &'static str) {
        self.write_pod_status(uid, |pod| {
            for c in pod.status.container_statuses.make_mut() {
                let message = match reason {
                    "ErrImagePull" => eco_format!("failed to pull and unpack image {:?}: not found", c.image),
                    "ImagePullBackOff" => eco_format!("Back-off pulling image {:?}", c.image),
                    _ => EcoString::new(),
                };
                c.state = ContainerState::Waiting { reason, message };
            }
        });
    }
}

fn next_back_off(wait: Duration) -> Duration {
    if wait.is_zero() { FIRST_BACK_OFF } else { (wait * 2).min(MAX_BACK_OFF) }
}

/// Formats whole seconds as Go does: `10s`, `1m20s`, `5m0s`.
fn go_duration(duration: Duration) -> String {
    let seconds = duration.as_secs();
    if seconds < 60 { format!("{seconds}s") } else { format!("{}m{}s", seconds / 60, seconds % 60) }
}
