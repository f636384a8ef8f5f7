//! Takes over the Pods of a snapshot: rebuilds from a Pod's status what its kubelet knows, so that it goes on where it was.

use super::DetailedPods;
use super::container::{Container, MarkKind, Seen};
use super::probes::Prober;
use super::run::Run;
use super::spec::Role;
use super::start::{BackOff, StartError};
use super::worker::{Shown, State};
use crate::kubelet::images::Images;
use crate::kubelet::{Delay, Exit, Host, ImageBehaviour};
use crate::references::containers;
use crate::snapshot::{Snapshot, Symptom, bound_at, has_sandbox, is_stand_in, statuses};
use crate::time::SimTime;
use rollscope_api::pod::{ContainerState, ContainerStatus, Pod, Terminated};
use rollscope_api::value::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// The time until something happens that is overdue.
const SOON: Duration = Duration::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Course {
    /// Its containers behave as those of new Pods would.
    GoesOn,
    /// Its status stays as it is until it is deleted: its failure is not simulated, or it belongs to no Deployment.
    Held,
}

impl DetailedPods {
    pub(in crate::kubelet) fn adopt(&mut self, snapshot: &Snapshot, host: &mut Host<'_, '_>) {
        let mut courses = BTreeMap::new();
        for (workload, pod) in snapshot.usable_workloads().flat_map(|workload| workload.pods.iter().map(move |pod| (workload, pod))) {
            let is_injected =
                |name: &str| workload.replica_sets.all().all(|it| !names(it.spec.template.spec.value()).any(|own| own == name));
            let is_held = match snapshot.symptom(pod) {
                Some(Symptom::Fails { .. }) => true,
                Some(Symptom::PullFails { container } | Symptom::Crashes { container, .. }) => is_injected(&container),
                _ => snapshot.stays_unready(workload, pod) || (is_stand_in(&pod.metadata) && !pod.is_ready()),
            };
            courses.insert(pod.metadata.uid, if is_held { Course::Held } else { Course::GoesOn });
        }
        for pod in snapshot.pods() {
            self.register(pod, host.images, host.client.store());
            if !pod.node_name.is_empty() {
                self.adopt_pod(pod, courses.get(&pod.metadata.uid).copied().unwrap_or(Course::Held), host);
            }
        }
    }

    fn adopt_pod(&mut self, pod: &Rc<Pod>, course: Course, host: &mut Host<'_, '_>) {
        let (uid, now, has_sandbox) = (pod.metadata.uid, host.client.now(), has_sandbox(pod));
        if has_sandbox && !pod.has_ended() {
            self.attachments.adopt(pod, host.client);
        }
        let state = self.state(uid);
        state.ip = pod.status.ip.unwrap_or(state.ip);
        let worker = &mut state.worker;
        let goes_on = course == Course::GoesOn && pod.is_active();
        for container in &mut worker.containers {
            let assumed = pod.is_ready().then(|| container.assumed_status(pod));
            let status = statuses(pod).find(|status| status.name == container.spec.name).cloned().or(assumed);
            status.into_iter().for_each(|status| container.adopt(status, pod, goes_on.then_some(&*host.images), now));
        }
        let is_initialized = pod.status.condition("Initialized").is_some_and(|it| it.status) || pod.is_ready();
        worker.shown = Shown { phase: pod.status.phase, has_sandbox, is_initialized };
        let is_quiet = worker.containers.iter().all(|it| it.running().is_some() || (it.spec.role == Role::Init && it.status.ready));
        let state = match pod.metadata.deletion_timestamp {
            _ if pod.has_ended() => State::Ended,
            Some(gone_at) => State::Leaving(SimTime::from_api(gone_at).max(now)),
            None if course == Course::Held => State::Held,
            None => State::Idle((!is_quiet).then_some(now + SOON)),
        };
        worker.adopt(state, pod, now);
        let due = worker.next_due(now).filter(|_| !host.nodes.is_down(&pod.node_name));
        self.reschedule(uid, due);
    }
}

fn names(spec: &Value) -> impl Iterator<Item = &str> {
    containers(spec).map(|container| container.text("name"))
}

impl Container {
    /// Returns the status that a container of a Ready Pod must have.
    fn assumed_status(&self, pod: &Pod) -> ContainerStatus {
        let at = pod.ready_since().unwrap_or_default();
        let completed = Terminated { exit_code: 0, reason: "Completed", started_at: at, finished_at: at, finished_nanos: 0 };
        let state =
            if self.spec.role == Role::Init { ContainerState::Terminated(completed) } else { ContainerState::Running { started_at: at } };
        ContainerStatus { state, ready: true, started: self.spec.role != Role::Init, ..self.status.clone() }
    }

    /// `images` is `None` if nothing happens in the container any more.
    fn adopt(&mut self, status: ContainerStatus, pod: &Pod, images: Option<&Images>, now: SimTime) {
        let (number, is_waiting) = (status.restart_count, matches!(status.state, ContainerState::Waiting { .. }));
        if let Some(ended) = &status.last_termination {
            self.add_run(self.ended_run(number - i32::from(!is_waiting), ended));
        }
        match &status.state {
            ContainerState::Terminated(ended) => self.add_run(self.ended_run(number, ended)),
            ContainerState::Running { started_at } => {
                let mut run = Run::observed(number, &self.spec.image, SimTime::from_api(*started_at).min(now));
                if status.ready {
                    (run.ready_at, run.forced_readiness) = (Some(run.began), Some(true));
                    self.add_mark(MarkKind::Ready, pod.ready_since().map_or(run.began, SimTime::from_api)..SimTime::NEVER);
                } else if let Some(images) = images {
                    self.continue_run(&mut run, &self.behaviour(images), pod, now);
                }
                self.add_run(run);
            }
            ContainerState::Waiting { reason: "" | "ContainerCreating" | "PodInitializing", .. } => {}
            ContainerState::Waiting { reason, message } => {
                self.error = Some(StartError { reason, message: message.clone(), retry_at: None })
            }
        }
        self.seen = self.runs.last().map(|run| Seen { number: run.number, has_exited: run.has_exited });
        self.back_off = BackOff::after(number, self.runs.last().map_or(now, |run| run.began));
        (self.shown_run, self.status) = (self.seen.map(|seen| seen.number), status);
        if images.is_some() && has_sandbox(pod) {
            let run = self.running().map(|run| (run.number, run.ready_at.is_some()));
            self.probers = self.spec.probes.iter().map(|probe| Prober::adopted(probe, run, now)).collect();
        }
    }

    /// Plans the rest of a run that is not ready yet.
    fn continue_run(&self, run: &mut Run, behaviour: &ImageBehaviour, pod: &Pod, now: SimTime) {
        let from = bound_at(pod).filter(|_| run.number == 0).map_or(run.began, SimTime::from_api);
        let ready_at = behaviour.ready.as_ref().map(Delay::longest).map(|takes| (from + takes).max(now + SOON));
        let completes = (self.spec.role == Role::Init).then_some((Duration::ZERO, Exit::Completed));
        run.exit = behaviour
            .crash
            .map(|after| (after, behaviour.exit))
            .or(completes)
            .map(|(after, exit)| ((run.began + after).max(now + SOON), exit));
        match behaviour.is_observed {
            true => run.ready_at = ready_at.or(run.ready_at),
            false => (run.listens_at, run.ready_at, run.forced_readiness) = (ready_at, None, None),
        }
    }

    fn ended_run(&self, number: i32, ended: &Terminated) -> Run {
        let exit = match (ended.exit_code, ended.reason) {
            (_, "OOMKilled") => Exit::OutOfMemory,
            (0, _) => Exit::Completed,
            (137, _) => Exit::Killed,
            _ => Exit::Error,
        };
        let exit = Some((SimTime::from_api(ended.finished_at), exit));
        Run { exit, has_exited: true, ..Run::observed(number, &self.spec.image, SimTime::from_api(ended.started_at)) }
    }
}
