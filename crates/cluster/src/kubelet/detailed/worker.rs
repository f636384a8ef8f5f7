//! The worker of one Pod, which runs one sync at a time.
//!
//! A sync shows the containers in the status as the last relist saw them, then stops and starts containers. It lasts as long as its pulls,
//! starts, hooks and stops do, so its results only show in the next sync. Within an instant the order is: probes, exits, the relist, syncs.

use super::Context;
use super::container::Container;
use super::probes::Prober;
use super::run::Creation;
use super::spec::{PodPlan, ProbeKind, Role, seconds};
use super::start::{FailedPulls, Start};
use super::volumes::Mounts;
use crate::kubelet::Exit;
use crate::kubelet::images::Images;
use crate::time::SimTime;
use ecow::eco_format;
use rollscope_api::pod::{Pod, PodPhase};
use std::collections::VecDeque;
use std::rc::Rc;
use std::time::Duration;

const RESYNC: Duration = Duration::from_secs(60);
const RETRY_AFTER_ERROR: Duration = Duration::from_secs(10);

#[derive(Clone, Debug)]
pub(super) struct Worker {
    plan: Rc<PodPlan>,
    /// The init containers, followed by the others.
    pub(super) containers: Vec<Container>,
    state: State,
    wants_sync: bool,
    /// There was a relist since the last sync ended, or there will be one by then.
    relisted_by: SimTime,
    /// The next relist that finds something new. Others are skipped.
    next_relist: Option<SimTime>,
    /// No relist has seen the sandbox yet.
    has_new_sandbox: bool,
    pub(super) mounts: Option<Mounts>,
    failed_pulls: FailedPulls,
    /// The grace period of the Pod's deletion.
    deletion: Option<Duration>,
    pub(super) shown: Shown,
    /// The status must be written.
    pub(super) is_dirty: bool,
}

/// The parts of the status that are not about one container.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Shown {
    pub(super) phase: PodPhase,
    pub(super) has_sandbox: bool,
    /// Once true, it stays so.
    pub(super) is_initialized: bool,
}

#[derive(Clone, Debug)]
pub(super) enum State {
    /// The kubelet has not seen the Pod yet.
    Unknown,
    /// Holds the time of the next sync, unless that could change nothing.
    Idle(Option<SimTime>),
    /// A request was taken. The sync begins once there has been a relist.
    Taken {
        is_last: bool,
    },
    WaitingForVolumes,
    /// A Pod of a snapshot that stays as it is until it is deleted.
    Held,
    /// A terminating Pod of a snapshot, which is removed at this time.
    Leaving(SimTime),
    Syncing(Sync),
    Terminating,
    /// All containers have ended for good. A deleted Pod is removed at the next relist.
    Ended,
    /// The kubelet is about to remove it. Afterwards, only finalizers can keep it.
    Removed {
        is_requested: bool,
    },
}

#[derive(Clone, Debug)]
pub(super) struct Sync {
    /// The containers to stop, each with the probe that it failed, if any. The first one is being stopped once `is_stopping` is set.
    stops: VecDeque<(usize, Option<ProbeKind>)>,
    is_stopping: bool,
    starts: Vec<(usize, Start)>,
}

impl Worker {
    pub(super) fn new(plan: &Rc<PodPlan>, images: &mut Images) -> Worker {
        let mut containers: Vec<Container> = Vec::with_capacity(plan.containers.len());
        for spec in &plan.containers {
            let twin = containers.iter().find(|other| other.spec.image == spec.image).map(|other| other.place);
            containers.push(Container::new(spec, twin.unwrap_or_else(|| images.count_pod(&spec.image))));
        }
        let (wants_sync, relisted_by, next_relist, has_new_sandbox, mounts, failed_pulls, deletion, shown, is_dirty) = Default::default();
        let (plan, state) = (plan.clone(), State::Unknown);
        Worker {
            plan,
            containers,
            state,
            wants_sync,
            relisted_by,
            next_relist,
            has_new_sandbox,
            mounts,
            failed_pulls,
            deletion,
            shown,
            is_dirty,
        }
    }

    /// Goes on with a Pod of a snapshot in this state.
    pub(super) fn adopt(&mut self, state: State, pod: &Pod, now: SimTime) {
        self.mounts = Mounts::new(&self.plan, now).filter(|_| !self.shown.has_sandbox && matches!(state, State::Idle(_)));
        (self.state, self.deletion) =
            (state, pod.metadata.deletion_timestamp.map(|_| seconds(pod.metadata.deletion_grace_period_seconds.unwrap_or(0))));
    }

    /// Does all that has fallen due since the Pod last acted.
    pub(super) fn catch_up(&mut self, context: &mut Context<'_, '_>) {
        self.containers.iter_mut().for_each(|container| container.skip_ticks_before(context.now, true));
        self.run(context);
    }

    /// Continues after the node was down. No probe asked meanwhile, and the node controller may have changed the status.
    pub(super) fn resume(&mut self, now: SimTime) {
        self.containers.iter_mut().for_each(|container| container.skip_ticks_before(now, false));
        self.is_dirty = !matches!(self.state, State::Unknown);
    }

    pub(super) fn run(&mut self, context: &mut Context<'_, '_>) {
        while self.let_containers_become_ready(context.now)
            || self.probe(context)
            || self.let_containers_exit(context.now)
            || self.relist_if_due(context.now)
            || self.work(context)
        {}
    }

    /// Accepts the Pod, or notices its deletion or new images.
    pub(super) fn follow_pod(&mut self, context: &mut Context<'_, '_>) {
        if self.plan.spec != context.pod.spec {
            self.plan = Rc::new(PodPlan::read(&context.pod.spec));
            self.containers.iter_mut().zip(&self.plan.containers).for_each(|(container, spec)| {
                container.finding.take_if(|_| container.spec.image != spec.image);
                container.spec = spec.clone();
            });
            self.wants_sync = true;
        }
        let deletion = context.pod.metadata.deletion_grace_period_seconds.map(seconds);
        if let Some(grace_period) = deletion.filter(|_| deletion != self.deletion) {
            self.containers.iter_mut().filter(|_| self.deletion.is_some()).for_each(|container| container.hurry(grace_period, context.now));
            (self.deletion, self.wants_sync) = (deletion, true);
            if let State::Leaving(at) = &mut self.state {
                *at = (context.now + grace_period).min(*at);
            }
        }
        if matches!(self.state, State::Unknown) {
            (self.state, self.wants_sync, self.mounts) = (State::Idle(None), true, Mounts::new(&self.plan, context.now));
        }
    }

    pub(super) fn try_volumes_soon(&mut self, context: &mut Context<'_, '_>) {
        self.mounts.iter_mut().for_each(|mounts| mounts.try_soon(context.now));
    }

    pub(super) fn crash(&mut self, context: &mut Context<'_, '_>) {
        let running = self.containers.iter_mut().filter_map(|container| container.runs.last_mut());
        running.for_each(|run| run.exit_by(context.now, Exit::Error));
    }

    /// Overrules the readiness probes until the containers' next run.
    pub(super) fn force_readiness(&mut self, ready: bool) {
        for container in self.containers.iter_mut().filter(|container| container.spec.role == Role::Regular) {
            container.runs.last_mut().into_iter().for_each(|run| (run.forced_readiness, run.ready_at) = (Some(ready), None));
            (container.status.ready, container.status.started) = (ready, container.status.started || ready);
        }
        self.is_dirty = true;
    }

    /// Gives the containers of an image its present behaviour, if they are being created or run without being ready.
    pub(super) fn start_again(&mut self, image: &str, context: &mut Context<'_, '_>) {
        for (index, container) in self.containers.iter_mut().enumerate().filter(|(_, it)| it.spec.image == image && !it.status.ready) {
            let starts = if let State::Syncing(sync) = &mut self.state { &mut sync.starts[..] } else { &mut [] };
            if let Some((_, start)) = starts.iter_mut().find(|(other, start)| *other == index && matches!(start, Start::Creating(_))) {
                *start = Start::Due(None);
            } else if let Some(run) = container.running().filter(|run| run.signalled_at.is_none()) {
                let renewed = Creation::begin(container, context).into_run(run.number, (&run.image, container.spec.role), context);
                let renewed = super::Run { began: run.began, ..renewed };
                container.runs.pop();
                container.runs.push(renewed);
            }
        }
    }

    /// Returns when the Pod next has something to do by itself.
    pub(super) fn next_due(&self, now: SimTime) -> Option<SimTime> {
        let of_state = match &self.state {
            State::Idle(timer) => *timer,
            State::Taken { .. } => Some(self.relisted_by),
            State::Leaving(at) => Some(*at),
            State::Syncing(sync) => sync.starts.iter().find_map(|(_, start)| start.next_due()),
            State::Ended => self.deletion.map(|_| self.relisted_by),
            State::Unknown | State::Held | State::WaitingForVolumes | State::Terminating | State::Removed { .. } => None,
        };
        let of_containers = self.containers.iter().flat_map(|container| {
            let (exit, stop) = (container.runs.last().and_then(|run| run.exits_at()), container.stop.and_then(|stop| stop.next_due()));
            [
                exit,
                stop,
                container.runs.last().and_then(|run| run.becomes_ready_at()),
                container.hook.map(|hook| hook.ends),
                container.next_probe(now, self.deletion.is_some()),
            ]
        });
        let next_try = self.mounts.as_ref().and_then(|mounts| mounts.next_try);
        of_containers.chain([of_state, self.next_relist, next_try]).flatten().filter(|&due| due < SimTime::NEVER).min()
    }

    /// Returns when the kubelet next tries to start a container, after that has failed.
    pub(super) fn next_attempt(&self) -> Option<SimTime> {
        let errors = self.containers.iter().filter_map(|container| container.error.as_ref());
        let timer = if let State::Idle(timer) = self.state { timer } else { None };
        errors.filter_map(|error| error.retry_at.max(timer)).min()
    }

    /// Returns whether the Pod may still become ready by itself, or is busy with something else.
    pub(super) fn is_under_way(&self) -> bool {
        let may_answer = |container: &Container| {
            container
                .running()
                .is_some_and(|run| run.ready_at.or(run.listens_at).is_some_and(|at| at < SimTime::NEVER) && !run.waits_for_lock)
        };
        let is_starting = self.containers.iter().any(|container| !container.status.ready && may_answer(container));
        is_starting || matches!(self.state, State::Taken { .. } | State::Syncing(_) | State::Terminating)
    }

    /// Returns true once, when the Pod is to be removed.
    pub(super) fn take_removal(&mut self) -> bool {
        let State::Removed { is_requested } = &mut self.state else { return false };
        !std::mem::replace(is_requested, true)
    }

    pub(super) fn waits_for_lock(&self) -> bool {
        let starts = if let State::Syncing(sync) = &self.state { &sync.starts[..] } else { &[] };
        starts.iter().any(|(_, start)| matches!(start, Start::Creating(creation) if creation.image.needs_lock))
            || self.containers.iter().any(|container| container.running().is_some_and(|run| run.waits_for_lock))
    }

    pub(super) fn has_running_container(&self) -> bool {
        self.containers.iter().any(|container| container.running().is_some())
    }

    fn probe(&mut self, context: &mut Context<'_, '_>) -> bool {
        let Some(effect) = self.containers.iter_mut().find_map(|container| container.probe(context)) else { return false };
        self.is_dirty |= effect.changes_status;
        self.wants_sync |= effect.requests_sync;
        true
    }

    fn let_containers_become_ready(&mut self, now: SimTime) -> bool {
        let is_due = self.containers.iter_mut().any(|container| container.become_ready(now));
        self.is_dirty |= is_due;
        is_due
    }

    fn let_containers_exit(&mut self, now: SimTime) -> bool {
        let mut runs = self.containers.iter_mut().filter_map(|container| container.runs.last_mut());
        let Some(run) = runs.find(|run| run.exits_at().is_some_and(|at| at <= now)) else { return false };
        run.has_exited = true;
        // The relist of this instant has passed if a sync caused the exit just now.
        let is_sudden = run.signalled_at.unwrap_or(run.began) == now;
        self.expect_relist(if is_sudden { relist_after(now) } else { relist_after(SimTime(now.0.saturating_sub(1))) });
        true
    }

    fn expect_relist(&mut self, at: SimTime) {
        self.next_relist = Some(self.next_relist.map_or(at, |earlier| earlier.min(at)));
    }

    fn relist_if_due(&mut self, now: SimTime) -> bool {
        let is_due = self.next_relist.take_if(|due| *due <= now).is_some();
        if is_due {
            self.relist(now);
        }
        is_due
    }

    fn relist(&mut self, now: SimTime) {
        self.wants_sync |= self.containers.iter_mut().fold(false, |is_new, container| container.relist() | is_new);
        self.wants_sync |= std::mem::take(&mut self.has_new_sandbox);
        self.relisted_by = now;
    }

    /// Takes the next step of a stop, of the volumes or of the sync. Returns whether there was one.
    fn work(&mut self, context: &mut Context<'_, '_>) -> bool {
        let now = context.now;
        if self.continue_stops(context) {
            return true;
        }
        if let Some(mounts) = self.mounts.as_mut().filter(|mounts| mounts.next_try.is_some_and(|due| due <= now)) {
            let are_mounted = mounts.try_all(&self.plan, context);
            self.mounts.take_if(|_| are_mounted);
            return true;
        }
        match self.state {
            State::Idle(timer) if self.wants_sync || timer.is_some_and(|timer| timer <= now) => self.take_request(),
            State::Held if self.deletion.is_some() => self.take_request(),
            State::Leaving(at) if at <= now => self.state = State::Removed { is_requested: false },
            State::Taken { is_last } if self.relisted_by <= now => self.begin_sync(is_last, context),
            State::WaitingForVolumes if self.mounts.is_none() => self.create_sandbox(context),
            State::WaitingForVolumes if self.deletion.is_some() => self.end_sync(&[], now),
            State::Syncing(_) => return self.continue_sync(context),
            State::Terminating if self.containers.iter().all(|container| container.stop.is_none()) => self.finish(context),
            State::Ended if self.deletion.is_some() && self.relisted_by <= now => self.state = State::Removed { is_requested: false },
            _ => return false,
        }
        true
    }

    /// When the Pod is deleted, a sidecar has its turn once the regular containers and all later sidecars have exited.
    fn continue_stops(&mut self, context: &mut Context<'_, '_>) -> bool {
        (0..self.containers.len()).any(|index| {
            let (container, later) = self.containers[index..].split_first_mut().expect("the index is in range");
            let waits = matches!(self.state, State::Terminating) && container.spec.role == Role::Sidecar;
            container.continue_stop(!waits || later.iter().all(|other| other.stop.is_none()), context)
        })
    }

    fn take_request(&mut self) {
        (self.state, self.wants_sync) = (State::Taken { is_last: self.deletion.is_some() }, false);
    }

    fn begin_sync(&mut self, is_last: bool, context: &mut Context<'_, '_>) {
        self.show();
        let mut regular = self.containers.iter().filter(|container| container.spec.role == Role::Regular);
        let has_failed_for_good =
            |container: &Container| container.spec.role == Role::Init && container.is_over() && !container.status.ready;
        if is_last || regular.all(Container::is_over) || self.containers.iter().any(has_failed_for_good) {
            self.terminate(context);
        } else if self.shown.has_sandbox {
            self.plan_sync(context);
        } else {
            self.state = State::WaitingForVolumes;
        }
    }

    /// The probes tick from here on, across restarts.
    fn create_sandbox(&mut self, context: &mut Context<'_, '_>) {
        (self.shown.has_sandbox, self.has_new_sandbox, self.is_dirty) = (true, true, true);
        self.expect_relist(relist_after(context.now));
        for container in &mut self.containers {
            container.probers = container.spec.probes.iter().map(|probe| Prober::new(probe, context.now)).collect();
        }
        self.plan_sync(context);
    }

    /// Goes through the containers in order, as far as the init containers have cleared the way.
    fn plan_sync(&mut self, context: &mut Context<'_, '_>) {
        let mut sync = Sync { stops: VecDeque::new(), is_stopping: false, starts: Vec::new() };
        for (index, container) in self.containers.iter().enumerate() {
            let failed = [ProbeKind::Liveness, ProbeKind::Startup].into_iter().find(|&kind| container.result(kind) == Some(Some(false)));
            let must_stop = container.is_seen_running() && (failed.is_some() || container.status.image != container.spec.image);
            sync.stops.extend(must_stop.then_some((index, failed)));
            let is_restarted = failed.is_none() || container.spec.restart_policy != "Never";
            if (must_stop && is_restarted) || !(container.is_seen_running() || container.is_over()) {
                sync.starts.push((index, Start::Due(container.last_seen_exit().map(|(at, _)| at))));
            }
            if !container.has_cleared_the_way() && self.containers[index + 1..].iter().all(|later| later.seen.is_none()) {
                break;
            }
        }
        self.state = State::Syncing(sync);
        self.continue_sync(context);
    }

    /// Stops containers one after the other, then starts them likewise. Returns whether it got any further.
    fn continue_sync(&mut self, context: &mut Context<'_, '_>) -> bool {
        let State::Syncing(sync) = &mut self.state else { return false };
        while let Some(&(index, failed)) = sync.stops.front() {
            let container = &mut self.containers[index];
            if !std::mem::replace(&mut sync.is_stopping, true) {
                stop_for_restart(container, failed, self.plan.grace_period, context);
                return true;
            }
            if container.stop.is_some() {
                return false;
            }
            (sync.is_stopping, _) = (false, sync.stops.pop_front());
        }
        for (index, start) in &mut sync.starts {
            let (container, before) = (&mut self.containers[*index], std::mem::discriminant(start));
            let runs = container.runs.last().map(|run| run.number);
            container.continue_start(start, &mut self.failed_pulls, self.plan.grace_period, context);
            if container.runs.last().map(|run| run.number) != runs {
                self.next_relist = self.next_relist.into_iter().chain([relist_after(context.now)]).min();
            }
            if !matches!(start, Start::Done) {
                return std::mem::discriminant(start) != before;
            }
        }
        let tried: Vec<usize> = sync.starts.iter().map(|&(index, _)| index).collect();
        self.end_sync(&tried, context.now);
        true
    }

    /// Takes the next request or sets the timer. If the sync started containers without any error, they are relisted at once.
    fn end_sync(&mut self, tried: &[usize], now: SimTime) {
        let errors = tried.iter().filter_map(|&index| self.containers[index].error.as_ref());
        let crash_back_off = errors.clone().filter(|error| error.reason == "CrashLoopBackOff").filter_map(|error| error.retry_at).min();
        let has_errors = errors.count() > 0;
        let wait = crash_back_off.map_or(if has_errors { RETRY_AFTER_ERROR } else { RESYNC }, |end| end.since(now).min(RESYNC));
        // The real factor is random, from 1 to 1.5.
        let timer = SimTime((now + wait * 5 / 4).0.next_multiple_of(1_000_000_000));
        self.state = State::Idle((has_errors || self.containers.iter().any(|container| may_become_ready(container, now))).then_some(timer));
        if self.wants_sync {
            self.take_request();
        }
        self.relisted_by = relist_after(now);
        if !tried.is_empty() && !has_errors {
            self.relist(now);
        }
    }

    /// Stops all running containers side by side. Only readiness probes go on.
    fn terminate(&mut self, context: &mut Context<'_, '_>) {
        (self.state, self.mounts) = (State::Terminating, None);
        for container in &mut self.containers {
            container.end_probes(|kind| kind != ProbeKind::Readiness);
            if container.is_seen_running() {
                let message = ["Stopping container ", &container.spec.name].concat().into();
                container.begin_stop(message, self.deletion.unwrap_or(self.plan.grace_period), context);
            }
        }
    }

    fn finish(&mut self, context: &mut Context<'_, '_>) {
        self.relist(context.now);
        self.show();
        self.containers.iter_mut().for_each(|container| container.end_probes(|_| true));
        let regular = self.containers.iter().filter(|container| container.spec.role == Role::Regular);
        match regular.map(Container::last_seen_exit).collect::<Option<Vec<_>>>() {
            Some(exits) if exits.iter().all(|&(_, exit)| exit == Exit::Completed) => self.shown.phase = PodPhase::Succeeded,
            None if self.deletion.is_some() => {}
            _ => self.shown.phase = PodPhase::Failed,
        }
        (self.state, self.shown.has_sandbox, self.relisted_by, self.next_relist) = (State::Ended, false, relist_after(context.now), None);
        context.attachments.release(context.pod, false, context.now);
    }

    fn show(&mut self) {
        let has_init_containers = self.containers[0].spec.role != Role::Regular;
        let first_reason = if has_init_containers { "PodInitializing" } else { "ContainerCreating" };
        self.containers.iter_mut().for_each(|container| container.show(first_reason, self.deletion.is_some()));
        self.shown.is_initialized |= !self.containers.iter().any(Container::holds_up_initialization);
        let have_run = self.containers.iter().all(|container| container.spec.role != Role::Regular || container.seen.is_some());
        (self.shown.phase, self.is_dirty) = (if have_run { PodPhase::Running } else { PodPhase::Pending }, true);
    }
}

fn stop_for_restart(container: &mut Container, failed: Option<ProbeKind>, grace_period: Duration, context: &mut Context<'_, '_>) {
    let (name, is_regular) = (&container.spec.name, container.spec.role == Role::Regular);
    let message = match failed {
        Some(kind) if is_regular => eco_format!("Container {name} failed {} probe, will be restarted", kind.name()),
        Some(kind) => eco_format!("Init container {name} failed {} probe", kind.name()),
        None => eco_format!("Container {name} definition changed, will be restarted"),
    };
    let of_probe = failed.and_then(|kind| container.spec.probe(kind)?.grace_period);
    container.runs.last_mut().into_iter().for_each(|run| run.killed_by = failed);
    container.begin_stop(message, of_probe.unwrap_or(grace_period), context);
}

/// A sync without an error can only change when the readiness probe of such a container ticks, so there is none for other Pods.
fn may_become_ready(container: &Container, now: SimTime) -> bool {
    let may_answer = |run: &super::Run| (run.listens(now) && !run.is_hanging(now)) || run.next_change(now).is_some();
    container.status.started
        && !container.status.ready
        && container.running().is_some_and(|run| run.forced_readiness.is_none() && may_answer(run))
}

/// The kubelet looks at its containers half a second after each whole second.
fn relist_after(time: SimTime) -> SimTime {
    SimTime::from_millis((time.millis() + 500) / 1_000 * 1_000 + 500)
}
