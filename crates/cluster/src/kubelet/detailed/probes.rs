//! Probes: when they tick, what the application answers, and how answers become results.
//!
//! A probe ticks on a fixed grid. Ticks that can change nothing are skipped, so a Pod that is healthy costs no time.

use super::Context;
use super::container::{Container, MarkKind};
use super::run::Run;
use super::spec::{Action, Probe, ProbeKind};
use crate::apiserver::clients::{PodEvent, Reason};
use crate::time::SimTime;
use ecow::{EcoString, eco_format};
use rollscope_api::pod::ContainerState;
use std::time::Duration;

/// A kubelet's recorder passes on this many Events, and then one every five minutes, with the count of those in between.
const BURST_OF_EVENTS: u32 = 25;
const EVENT_PERIOD: Duration = Duration::from_secs(300);

#[derive(Clone, Debug)]
pub(super) struct Prober {
    pub(super) kind: ProbeKind,
    /// The run that the result is about.
    pub(super) run: Option<i32>,
    /// `None` while a startup probe is undecided.
    pub(super) result: Option<bool>,
    /// The probe ticks at once, and its period counts from there.
    pub(super) is_nudged: bool,
    next_tick: SimTime,
    /// It has decided, and does not ask again in this run.
    is_resting: bool,
    /// The last answer, and how often it came in a row. The count carries over restarts.
    streak: (bool, u32),
    /// A failure that comes once the timeout has passed.
    late_failure: Option<(SimTime, EcoString)>,
    /// Failures that were skipped, and when the last one was reported.
    unreported: (u32, SimTime),
}

/// The effect of a tick on the Pod.
#[derive(Clone, Copy, Default)]
pub(super) struct Effect {
    pub(super) changes_status: bool,
    pub(super) requests_sync: bool,
}

impl Prober {
    pub(super) fn new(probe: &Probe, now: SimTime) -> Prober {
        let (run, result, is_nudged, is_resting, streak, late_failure, unreported) = Default::default();
        Prober { kind: probe.kind, run, result, is_nudged, next_tick: now + probe.period, is_resting, streak, late_failure, unreported }
    }

    /// Returns the prober of a container from a snapshot. `run` is the number of its present run, and whether that passes its probes.
    pub(super) fn adopted(probe: &Probe, run: Option<(i32, bool)>, now: SimTime) -> Prober {
        let Some((number, true)) = run else { return Prober::new(probe, now) };
        Prober {
            run: Some(number),
            result: Some(true),
            streak: (true, 1),
            is_resting: probe.kind == ProbeKind::Startup,
            ..Prober::new(probe, now)
        }
    }

    /// Returns the first tick that is not before `time`, and the number of ticks before it.
    fn tick_from(&self, probe: &Probe, time: SimTime) -> (SimTime, u32) {
        let skipped = u32::try_from(time.since(self.next_tick).as_nanos().div_ceil(probe.period.as_nanos())).unwrap_or(u32::MAX);
        (self.next_tick + probe.period.saturating_mul(skipped), skipped)
    }

    /// Returns whether further failures only raise the count of an Event that is rarely passed on.
    fn is_repeating_failure(&self) -> bool {
        self.result == Some(false) && !self.streak.0 && self.streak.1 >= BURST_OF_EVENTS
    }
}

impl Container {
    /// Moves the probes past the ticks that were skipped.
    pub(super) fn skip_ticks_before(&mut self, now: SimTime, were_asked: bool) {
        for index in 0..self.probers.len() {
            let asks = were_asked && self.is_asked_by(&self.probers[index]);
            let prober = &mut self.probers[index];
            if prober.late_failure.is_none() {
                let skipped;
                (prober.next_tick, skipped) = prober.tick_from(&self.spec.probes[index], now);
                prober.unreported.0 += if asks && prober.is_repeating_failure() { skipped } else { 0 };
            }
        }
    }

    /// Makes probes tick no more. Their results stay.
    pub(super) fn end_probes(&mut self, is_ended: fn(ProbeKind) -> bool) {
        for prober in self.probers.iter_mut().filter(|prober| is_ended(prober.kind)) {
            (prober.next_tick, prober.is_nudged, prober.late_failure) = (SimTime::NEVER, false, None);
        }
    }

    /// Lets the first probe act that is due. Returns `None` if there is none.
    pub(super) fn probe(&mut self, context: &mut Context<'_, '_>) -> Option<Effect> {
        let now = context.now;
        let is_due =
            |prober: &Prober| prober.late_failure.as_ref().map_or(prober.is_nudged || prober.next_tick <= now, |(at, _)| *at <= now);
        let index = self.probers.iter().position(is_due)?;
        let (before, spec) = (self.probers[index].result, self.spec.clone());
        let is_new_run = self.probers[index].late_failure.is_none() && self.probers[index].run != self.shown_run;
        match self.probers[index].late_failure.take() {
            Some((_, text)) => self.count_answer(index, Some(text), context),
            None => self.tick(index, &spec.probes[index], context),
        }
        let Prober { kind, run, result, .. } = self.probers[index];
        if !is_new_run && result == before {
            return Some(Effect::default());
        }
        let forced = self.running().and_then(|run| run.forced_readiness);
        match kind {
            ProbeKind::Readiness if run == self.shown_run => self.status.ready = forced.unwrap_or(result == Some(true)),
            ProbeKind::Startup if run == self.shown_run => self.status.started = result == Some(true),
            _ => {}
        }
        Some(Effect { changes_status: kind != ProbeKind::Liveness, requests_sync: kind != ProbeKind::Liveness || result == Some(false) })
    }

    /// Returns the next tick or late answer that may change something.
    pub(super) fn next_probe(&self, now: SimTime, is_deleted: bool) -> Option<SimTime> {
        let next = |(prober, probe): (&Prober, &Probe)| {
            let late = prober.late_failure.as_ref().map(|&(at, _)| at);
            late.or_else(|| Some(prober.tick_from(probe, self.matters_from(prober, probe, now, is_deleted)?).0))
        };
        self.probers.iter().zip(&self.spec.probes).filter_map(next).min()
    }

    /// Returns the time from which a tick may change something, unless something else happens first.
    fn matters_from(&self, prober: &Prober, probe: &Probe, now: SimTime, is_deleted: bool) -> Option<SimTime> {
        if prober.run != self.shown_run {
            return Some(now);
        }
        let run = self.run(prober.run.filter(|_| !prober.is_resting)?)?;
        if !matches!(self.status.state, ContainerState::Running { .. }) {
            return (prober.result != Some(false)).then_some(now);
        }
        if !self.is_asked_by(prober) {
            return None;
        }
        let is_erratic = run.waits_for_lock || (is_deleted && matches!(probe.action, Action::Exec { .. }));
        let steady_until = match succeeds(probe, run, now) {
            true if !is_erratic && prober.streak.0 && prober.result == Some(true) => run.next_change(now)?,
            false if !is_erratic && prober.is_repeating_failure() => {
                run.next_change(now).into_iter().fold(prober.unreported.1 + EVENT_PERIOD, SimTime::min)
            }
            _ => now,
        };
        Some(steady_until.max(first_question(probe, run)))
    }

    /// A startup probe only asks while the container is not started, and the other two only while it is.
    fn is_asked_by(&self, prober: &Prober) -> bool {
        let is_running = matches!(self.status.state, ContainerState::Running { .. });
        let has_port = self.spec.probe(prober.kind).is_some_and(|probe| probe.unknown_port().is_none());
        is_running && has_port && !prober.is_resting && self.status.started != (prober.kind == ProbeKind::Startup)
    }

    fn tick(&mut self, index: usize, probe: &Probe, context: &mut Context<'_, '_>) {
        let (now, prober) = (context.now, &mut self.probers[index]);
        if std::mem::take(&mut prober.is_nudged) {
            prober.next_tick = now;
        }
        prober.next_tick = prober.tick_from(probe, now + Duration::from_nanos(1)).0;
        if prober.run != self.shown_run {
            (prober.run, prober.is_resting) = (self.shown_run, false);
            prober.result = (probe.kind != ProbeKind::Startup).then_some(probe.kind == ProbeKind::Liveness);
            // A startup probe that knows nothing yet takes back what the last run had earned.
            self.status.started &= probe.kind != ProbeKind::Startup;
        }
        let Some(number) = prober.run.filter(|_| !prober.is_resting) else { return };
        if !matches!(self.status.state, ContainerState::Running { .. }) {
            prober.result = Some(false);
            return;
        }
        let is_asked = self.is_asked_by(&self.probers[index]);
        let Some(run) = self.runs.iter_mut().rfind(|run| run.number == number && is_asked && now >= first_question(probe, run)) else {
            return;
        };
        run.try_lock(context);
        match ask(probe, run, context) {
            Answer::Success => self.count_answer(index, None, context),
            Answer::Failure(text) => self.count_answer(index, Some(text), context),
            Answer::Timeout(text) => self.probers[index].late_failure = Some((now + probe.timeout, text)),
            Answer::Error(text) => {
                let message = eco_format!("{} probe errored and resulted in unknown state: {text}", probe.kind.title());
                context.report(&self.spec, Reason::Warning("Unhealthy"), message);
            }
        }
    }

    /// Counts a success, or a failure with its text.
    fn count_answer(&mut self, index: usize, failure: Option<EcoString>, context: &mut Context<'_, '_>) {
        let (now, probe, prober) = (context.now, &self.spec.probes[index], &mut self.probers[index]);
        let (kind, is_success) = (probe.kind, failure.is_none());
        prober.streak = (is_success, if prober.streak.0 == is_success { prober.streak.1.saturating_add(1) } else { 1 });
        let is_repeated = prober.streak.1 > 1;
        if prober.streak.1 >= if is_success { probe.success_threshold } else { probe.failure_threshold } {
            prober.result = Some(is_success);
            if kind == ProbeKind::Startup || (kind == ProbeKind::Liveness && !is_success) {
                (prober.is_resting, prober.streak.1) = (true, 0);
            }
        }
        let (skipped, _) = std::mem::replace(&mut prober.unreported, (0, now));
        let Some(text) = failure else { return };
        let (field_path, message) = (self.spec.field_path.clone(), eco_format!("{} probe failed: {text}", kind.title()));
        context.record(PodEvent {
            is_from_kubelet: true,
            field_path,
            reason: Reason::Warning("Unhealthy"),
            message,
            count: 1 + skipped as i32,
        });
        match self.marks.iter_mut().rfind(|mark| mark.kind == MarkKind::FailedProbe(kind)) {
            Some(mark) if is_repeated => mark.time.end = now,
            _ => self.add_mark(MarkKind::FailedProbe(kind), now..now),
        }
    }
}

enum Answer {
    Success,
    Failure(EcoString),
    Timeout(EcoString),
    /// The probe could not run, which counts neither way.
    Error(&'static str),
}

/// The delay counts from `startedAt`, which has whole seconds.
fn first_question(probe: &Probe, run: &Run) -> SimTime {
    SimTime::from_api(run.began.api()) + probe.initial_delay
}

/// A connection succeeds even if the application hangs.
fn succeeds(probe: &Probe, run: &Run, now: SimTime) -> bool {
    run.listens(now) && (matches!(probe.action, Action::Tcp { .. }) || !run.is_hanging(now))
}

fn ask(probe: &Probe, run: &Run, context: &Context<'_, '_>) -> Answer {
    let (ip, timeout, listens) = (context.ip, probe.timeout.as_secs(), run.listens(context.now));
    let refused = |port: &str| eco_format!("dial tcp {ip}:{port}: connect: connection refused");
    match &probe.action {
        Action::Exec { .. } if context.pod.metadata.deletion_timestamp.is_some() => {
            Answer::Error("rpc error: code = Canceled desc = context canceled")
        }
        Action::Exec { .. } if run.has_exited => Answer::Error("container is not running"),
        _ if succeeds(probe, run, context.now) => Answer::Success,
        Action::Exec { command } if listens => Answer::Timeout(eco_format!("command timed out: \"{command}\" timed out after {timeout}s")),
        Action::Exec { .. } => Answer::Failure(EcoString::new()),
        Action::Tcp { port } => Answer::Failure(refused(port)),
        Action::Grpc { port } => {
            Answer::Timeout(eco_format!("timeout: failed to connect service \"{ip}:{port}\" within {timeout}s: context deadline exceeded"))
        }
        Action::Http { scheme, port, path } => {
            let get = |why: &str| eco_format!("Get \"{scheme}://{ip}:{port}{path}\": {why}");
            match listens {
                true => Answer::Timeout(get("context deadline exceeded (Client.Timeout exceeded while awaiting headers)")),
                false => Answer::Failure(get(&refused(port))),
            }
        }
    }
}
