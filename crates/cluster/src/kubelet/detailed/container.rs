//! A container of a Pod in three views: as it is, as the last relist saw it, and as the status shows it.

use super::probes::Prober;
use super::run::Run;
use super::spec::{ContainerSpec, ProbeKind, Role};
use super::start::{BackOff, StartError};
use super::stop::{RunningHook, Stop};
use crate::kubelet::images::Images;
use crate::kubelet::{Exit, ImageBehaviour};
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::pod::{ContainerState, ContainerStatus};
use std::ops::Range;
use std::rc::Rc;

/// Older runs and marks are forgotten.
const KEPT_RUNS: usize = 32;
const KEPT_MARKS: usize = 64;

#[derive(Clone, Debug)]
pub struct Container {
    pub spec: Rc<ContainerSpec>,
    /// The latest runs, oldest first.
    pub runs: Vec<Run>,
    /// The latest pulls, failed probes and times of readiness, oldest first.
    pub marks: Vec<Mark>,
    /// The number of earlier Pods with its image.
    pub(super) place: u64,
    /// How it behaves according to a snapshot.
    pub(super) finding: Option<Rc<ImageBehaviour>>,
    pub(super) seen: Option<Seen>,
    pub(super) status: ContainerStatus,
    /// The number of the run that the status is about.
    pub(super) shown_run: Option<i32>,
    /// One for each probe of the spec, once there is a sandbox.
    pub(super) probers: Vec<Prober>,
    /// The result of the last attempt to start it.
    pub(super) error: Option<StartError>,
    pub(super) back_off: BackOff,
    pub(super) hook: Option<RunningHook>,
    pub(super) stop: Option<Stop>,
}

/// The newest run at the last relist.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Seen {
    pub(super) number: i32,
    pub(super) has_exited: bool,
}

/// A stretch of time in which something was done for a container.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub kind: MarkKind,
    /// For a probe, from the first to the last of several failures in a row.
    pub time: Range<SimTime>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    Pull,
    FailedPull,
    FailedProbe(ProbeKind),
    /// The status shows it as running and ready. While that lasts, the time ends at `SimTime::NEVER`.
    Ready,
}

impl Container {
    /// Returns the present run, whether or not the status shows it yet.
    pub fn running(&self) -> Option<&Run> {
        self.runs.last().filter(|run| !run.has_exited)
    }

    pub fn run(&self, number: i32) -> Option<&Run> {
        self.runs.iter().rfind(|run| run.number == number)
    }

    pub fn status(&self) -> &ContainerStatus {
        &self.status
    }

    pub(super) fn new(spec: &Rc<ContainerSpec>, place: u64) -> Container {
        let (name, image) = (spec.name.clone(), spec.image.clone());
        let state = ContainerState::Waiting { reason: "ContainerCreating", message: EcoString::new() };
        let status = ContainerStatus { name, image, state, last_termination: None, ready: false, started: false, restart_count: 0 };
        let (runs, marks, seen, shown_run, probers, error, back_off, hook, stop) = Default::default();
        Container { spec: spec.clone(), runs, marks, place, finding: None, seen, status, shown_run, probers, error, back_off, hook, stop }
    }

    pub(in crate::kubelet) fn behaviour(&self, images: &Images) -> Rc<ImageBehaviour> {
        let found = self.finding.clone().filter(|_| images.described(&self.spec.image).is_none());
        found.unwrap_or_else(|| images.behaviour(&self.spec.image))
    }

    /// Lets a run become ready whose time for that was observed. Returns whether it was due.
    pub(super) fn become_ready(&mut self, now: SimTime) -> bool {
        let Some(run) = self.runs.last_mut().filter(|run| run.becomes_ready_at().is_some_and(|at| at <= now)) else { return false };
        run.forced_readiness = Some(true);
        self.status.ready = self.shown_run == Some(run.number) && self.spec.role != Role::Init;
        true
    }

    pub(super) fn add_run(&mut self, run: Run) {
        push_bounded(&mut self.runs, run, KEPT_RUNS);
    }

    pub(super) fn add_mark(&mut self, kind: MarkKind, time: Range<SimTime>) {
        push_bounded(&mut self.marks, Mark { kind, time }, KEPT_MARKS);
    }

    /// Begins or ends a mark, if the status says so.
    pub(super) fn mark_readiness(&mut self, now: SimTime) {
        let is_ready = self.status.ready && self.spec.role != Role::Init;
        match self.marks.iter_mut().rfind(|mark| mark.kind == MarkKind::Ready && mark.time.end == SimTime::NEVER) {
            Some(mark) if !is_ready => mark.time.end = now,
            None if is_ready => self.add_mark(MarkKind::Ready, now..SimTime::NEVER),
            _ => {}
        }
    }

    /// Returns whether the container has started or exited since the last relist.
    pub(super) fn relist(&mut self) -> bool {
        let seen = self.runs.last().map(|run| Seen { number: run.number, has_exited: run.has_exited });
        std::mem::replace(&mut self.seen, seen) != seen
    }

    pub(super) fn is_seen_running(&self) -> bool {
        self.seen.is_some_and(|seen| !seen.has_exited)
    }

    /// Returns the latest exit that a relist has seen.
    pub(super) fn last_seen_exit(&self) -> Option<(SimTime, Exit)> {
        let seen = self.seen?;
        self.run(seen.number - i32::from(!seen.has_exited))?.exit
    }

    /// Returns whether the last relist saw an exit after which the container is not started again.
    pub fn is_over(&self) -> bool {
        let Some((_, exit)) = self.last_seen_exit().filter(|_| !self.is_seen_running()) else { return false };
        let ends_on_success = self.spec.role == Role::Init || self.spec.restart_policy == "OnFailure";
        self.spec.restart_policy == "Never" || (ends_on_success && exit == Exit::Completed)
    }

    /// Returns the result of a probe for the run that the status shows. The outer `None` means that the probe has not seen that run yet.
    pub(super) fn result(&self, kind: ProbeKind) -> Option<Option<bool>> {
        let prober = self.probers.iter().find(|prober| prober.kind == kind)?;
        (prober.run.is_some() && prober.run == self.shown_run).then_some(prober.result)
    }

    /// Returns whether the next container in the Pod's order may start.
    pub(super) fn has_cleared_the_way(&self) -> bool {
        match self.spec.role {
            Role::Init => self.status.ready,
            Role::Sidecar => {
                self.is_seen_running()
                    && (self.spec.probe(ProbeKind::Startup).is_none() || self.result(ProbeKind::Startup) == Some(Some(true)))
            }
            Role::Regular => true,
        }
    }

    /// Brings the status up to the last relist. `first_reason` is what a container waits with before its first run.
    pub(super) fn show(&mut self, first_reason: &'static str, is_deleted: bool) {
        self.shown_run = self.seen.map(|seen| seen.number);
        let run = self.shown_run.and_then(|number| self.run(number));
        let (is_running, forced, image) =
            (self.is_seen_running(), run.and_then(|run| run.forced_readiness), run.map(|run| run.image.clone()));
        let is_observed = run.is_some_and(|run| run.ready_at.is_some());
        let earlier = run.and_then(|run| self.run(run.number - 1)?.terminated());
        (self.status.state, self.status.last_termination) = match (run, &self.error) {
            (Some(run), _) if is_running => (ContainerState::Running { started_at: run.began.api() }, earlier),
            (_, Some(error)) if !is_deleted => {
                (ContainerState::Waiting { reason: error.reason, message: error.message.clone() }, run.and_then(Run::terminated))
            }
            _ => {
                let waiting = ContainerState::Waiting { reason: first_reason, message: EcoString::new() };
                (run.and_then(Run::terminated).map_or(waiting, ContainerState::Terminated), earlier)
            }
        };
        (self.status.restart_count, self.status.image) = (self.shown_run.unwrap_or(0), image.unwrap_or_else(|| self.spec.image.clone()));
        let passes = |kind| self.result(kind).map(|result| result == Some(true)).or(self.spec.probe(kind).is_none().then_some(true));
        // Until the startup probe has seen a new run, `started` keeps its value.
        let started = is_running && (is_observed || passes(ProbeKind::Startup).unwrap_or(self.status.started));
        let ready = match &self.status.state {
            ContainerState::Terminated(ended) => self.spec.role == Role::Init && ended.exit_code == 0,
            _ => self.spec.role != Role::Init && started && forced.or(passes(ProbeKind::Readiness)) == Some(true),
        };
        (self.status.started, self.status.ready) = (started, ready);
        for prober in self.probers.iter_mut().filter(|prober| prober.kind == ProbeKind::Readiness) {
            prober.is_nudged |= started && !ready;
        }
    }
}

/// Most containers run once, so the list gets no spare capacity.
fn push_bounded<T>(list: &mut Vec<T>, item: T, kept: usize) {
    list.drain(..(list.len() + 1).saturating_sub(kept));
    list.reserve_exact(1);
    list.push(item);
}
