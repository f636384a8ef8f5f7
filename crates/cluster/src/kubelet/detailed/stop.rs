//! Stops a container: the preStop hook, SIGTERM, and SIGKILL at the end of the grace period. Also runs both kinds of hook.

use super::Context;
use super::container::Container;
use super::spec::Hook;
use crate::apiserver::clients::Reason;
use crate::time::SimTime;
use ecow::EcoString;
use std::time::Duration;

/// A container gets at least this long between SIGTERM and SIGKILL, even beyond the grace period.
const LEAST_PATIENCE: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, Debug)]
pub(super) struct Stop {
    began: SimTime,
    grace_period: Duration,
    is_signalled: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum HookKind {
    PostStart,
    PreStop,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct RunningHook {
    pub(super) kind: HookKind,
    pub(super) ends: SimTime,
}

impl Stop {
    /// Returns when the kubelet ceases to wait for the hook and for other containers.
    pub(super) fn next_due(&self) -> Option<SimTime> {
        (!self.is_signalled).then_some(self.began + self.grace_period)
    }
}

impl Container {
    pub(super) fn begin_stop(&mut self, message: EcoString, grace_period: Duration, context: &mut Context<'_, '_>) {
        context.report(&self.spec, Reason::Normal("Killing"), message);
        self.stop = Some(Stop { began: context.now, grace_period, is_signalled: false });
        self.begin_hook(HookKind::PreStop, context.now);
    }

    /// Ends the grace period this long from now, unless it ends earlier.
    pub(super) fn hurry(&mut self, left: Duration, now: SimTime) {
        if let Some(stop) = self.stop.as_mut().filter(|stop| now + left < stop.began + stop.grace_period) {
            *stop = Stop { began: now, grace_period: left, is_signalled: false };
        }
    }

    /// Takes the next step of a stop. A sidecar gets its signal only on its turn, or at the end of the grace period. Returns whether there
    /// was a step.
    pub(super) fn continue_stop(&mut self, has_turn: bool, context: &mut Context<'_, '_>) -> bool {
        if self.hook.is_some_and(|hook| hook.kind == HookKind::PreStop) && self.end_hook(context).is_some() {
            return true;
        }
        let (Some(stop), Some(run), now) = (&mut self.stop, self.runs.last_mut(), context.now) else { return false };
        if stop.next_due().is_some_and(|deadline| deadline <= now || (has_turn && self.hook.is_none())) {
            let spent = Duration::from_secs(now.since(stop.began).as_secs());
            run.signal(now, stop.grace_period.saturating_sub(spent).max(LEAST_PATIENCE));
            stop.is_signalled = true;
            return true;
        }
        self.stop.take_if(|stop| stop.is_signalled && run.has_exited).is_some()
    }

    pub(super) fn begin_hook(&mut self, kind: HookKind, now: SimTime) {
        self.hook = self.hook_spec(kind).map(|hook| RunningHook { kind, ends: now + hook.takes });
    }

    /// Returns whether the hook has succeeded, or `None` if it is still running.
    pub(super) fn end_hook(&mut self, context: &mut Context<'_, '_>) -> Option<bool> {
        let running = self.hook?;
        let hook = self.hook_spec(running.kind)?;
        let is_cut_off = hook.command.is_some() && self.running().is_none();
        if !is_cut_off && context.now < running.ends {
            return None;
        }
        let has_failed = is_cut_off || hook.fails;
        match running.kind {
            _ if !has_failed => {}
            HookKind::PostStart => context.report(&self.spec, Reason::Warning("FailedPostStartHook"), "PostStartHook failed"),
            HookKind::PreStop => context.report(&self.spec, Reason::Warning("FailedPreStopHook"), "PreStopHook failed"),
        }
        self.hook = None;
        Some(!has_failed)
    }

    fn hook_spec(&self, kind: HookKind) -> Option<&Hook> {
        if kind == HookKind::PostStart { self.spec.post_start.as_ref() } else { self.spec.pre_stop.as_ref() }
    }
}
