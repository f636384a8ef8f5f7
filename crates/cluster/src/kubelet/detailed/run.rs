//! One run of a container, and the application in it. The kubelet only learns of it through relists and probes.

use super::spec::Role;
use super::{Container, Context, ProbeKind};
use crate::kubelet::{Delay, Exit, ImageBehaviour};
use crate::snapshot::bound_at;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::pod::Terminated;
use std::ops::Range;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The number of earlier runs.
    pub number: i32,
    pub image: EcoString,
    pub began: SimTime,
    /// When the application begins to listen, which may be in the future. `None` means never.
    pub listens_at: Option<SimTime>,
    /// The application needs a lock, which it gets once no older Pod of its Deployment runs.
    pub waits_for_lock: bool,
    /// When it got that lock.
    pub locked_at: Option<SimTime>,
    /// The time in which it listens but does not answer.
    pub hangs: Option<Range<SimTime>>,
    /// When it was sent SIGTERM.
    pub signalled_at: Option<SimTime>,
    /// The probe whose failure made the kubelet stop it.
    pub killed_by: Option<ProbeKind>,
    /// When and how it exits, as far as that is known. It may be in the future.
    pub exit: Option<(SimTime, Exit)>,
    pub has_exited: bool,
    /// The time from SIGTERM until it exits by itself.
    pub(super) needs_to_stop: Duration,
    /// An injection overrules the readiness probe.
    pub(super) forced_readiness: Option<bool>,
    /// When it becomes ready, whatever its probes say, if that time was observed on real Pods. May be `SimTime::NEVER`.
    pub(super) ready_at: Option<SimTime>,
}

/// The behaviour of a container that is being created.
#[derive(Clone, Debug)]
pub(super) struct Creation {
    pub(super) image: Rc<ImageBehaviour>,
    pub(super) runs_at: SimTime,
    listens_at: Option<SimTime>,
}

impl Creation {
    pub(super) fn begin(container: &Container, context: &mut Context<'_, '_>) -> Creation {
        let (image, now) = (container.behaviour(context.images), context.now);
        let bound = bound_at(context.pod).filter(|_| image.is_observed && container.runs.is_empty()).map(SimTime::from_api);
        let mut after =
            |from: SimTime, delay: &Option<Delay>| delay.as_ref().map(|it| from + it.for_pod(container.place, &mut context.images.random));
        let (listens_at, runs_at) =
            (after(bound.unwrap_or(now), &image.ready), after(now, &image.start).unwrap_or(now + Duration::from_secs(1)));
        let runs_at = listens_at.filter(|_| image.is_observed).map_or(runs_at, |ready_at| ready_at.clamp(now, runs_at));
        Creation { listens_at: listens_at.map(|at| at.max(runs_at)), runs_at, image }
    }

    pub(super) fn into_run(self, number: i32, (image, role): (&EcoString, Role), context: &Context<'_, '_>) -> Run {
        let (now, behaviour) = (context.now, &self.image);
        let completes = context.images.init_containers.filter(|_| role == Role::Init).map(|after| (after, Exit::Completed));
        // A node that was down starts the container late.
        let listens_at = self.listens_at.map(|at| now + at.since(self.runs_at));
        Run {
            number,
            image: image.clone(),
            began: now,
            listens_at: if behaviour.is_observed { Some(now) } else { listens_at },
            waits_for_lock: behaviour.needs_lock,
            locked_at: None,
            hangs: behaviour.hangs.map(|hang| now + hang.after..now + hang.after + hang.lasts.unwrap_or(Duration::MAX)),
            signalled_at: None,
            killed_by: None,
            exit: behaviour.crash.map(|after| (after, behaviour.exit)).or(completes).map(|(after, exit)| (now + after, exit)),
            has_exited: false,
            needs_to_stop: behaviour.terminate,
            forced_readiness: behaviour.is_observed.then_some(false),
            ready_at: behaviour.is_observed.then(|| listens_at.unwrap_or(SimTime::NEVER)),
        }
    }
}

impl Run {
    /// Returns a run of a snapshot that answers its probes, and stays unready.
    pub(super) fn observed(number: i32, image: &EcoString, began: SimTime) -> Run {
        let (waits_for_lock, locked_at, hangs, signalled_at, killed_by, exit, has_exited) = Default::default();
        Run {
            number,
            image: image.clone(),
            began,
            listens_at: Some(began),
            waits_for_lock,
            locked_at,
            hangs,
            signalled_at,
            killed_by,
            exit,
            has_exited,
            needs_to_stop: ImageBehaviour::default().terminate,
            forced_readiness: Some(false),
            ready_at: Some(SimTime::NEVER),
        }
    }

    /// Returns the observed time of its readiness, if that is still to come.
    pub(super) fn becomes_ready_at(&self) -> Option<SimTime> {
        self.ready_at.filter(|_| self.forced_readiness == Some(false) && !self.has_exited && self.signalled_at.is_none())
    }

    /// An application that ignores SIGTERM goes on listening.
    pub fn listens(&self, now: SimTime) -> bool {
        let has_closed = self.signalled_at.is_some() && !self.ignores_sigterm();
        !self.has_exited && !has_closed && !self.waits_for_lock && self.listens_at.is_some_and(|at| at <= now)
    }

    pub fn ignores_sigterm(&self) -> bool {
        self.needs_to_stop == Duration::MAX
    }

    pub fn is_hanging(&self, now: SimTime) -> bool {
        self.hangs.as_ref().is_some_and(|hangs| hangs.contains(&now))
    }

    /// Returns when the application next begins or ceases to answer by itself, apart from its exit.
    pub(crate) fn next_change(&self, now: SimTime) -> Option<SimTime> {
        let hangs = self.hangs.iter().flat_map(|hangs| [hangs.start, hangs.end]);
        hangs.chain(self.listens_at).filter(|&at| now < at && at < SimTime::NEVER && !self.has_exited).min()
    }

    /// Takes the lock if no other Pod has it.
    pub(super) fn try_lock(&mut self, context: &Context<'_, '_>) {
        if self.waits_for_lock && context.is_alone {
            (self.waits_for_lock, self.listens_at) = (false, self.listens_at.map(|at| at.max(context.now)));
            self.locked_at = Some(context.now);
        }
    }

    /// Sends SIGTERM, and SIGKILL after `patience`.
    pub(super) fn signal(&mut self, now: SimTime, patience: Duration) {
        if !self.has_exited {
            let needs = (*self.signalled_at.get_or_insert(now) + self.needs_to_stop).since(now);
            self.exit_by(now + needs.min(patience), if needs <= patience { Exit::Completed } else { Exit::Killed });
        }
    }

    /// Makes it exit at that time, unless it does so earlier.
    pub(super) fn exit_by(&mut self, at: SimTime, exit: Exit) {
        if self.exit.is_none_or(|(earlier, _)| at < earlier) {
            self.exit = Some((at, exit));
        }
    }

    /// Returns the time of an exit that is still to come.
    pub(super) fn exits_at(&self) -> Option<SimTime> {
        self.exit.filter(|_| !self.has_exited).map(|(at, _)| at)
    }

    pub(super) fn terminated(&self) -> Option<Terminated> {
        let (at, exit) = self.exit.filter(|_| self.has_exited)?;
        let (exit_code, reason) = exit.code_and_reason();
        Some(Terminated { exit_code, reason, started_at: self.began.api(), finished_at: at.api(), finished_nanos: at.nanos() })
    }
}
