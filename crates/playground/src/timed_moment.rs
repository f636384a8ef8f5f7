//! Moments in storage, files and links, which later releases must find again although they may take other steps.
//!
//! The time decides. Counts only choose among the moments that have this time.

use crate::branch::Branch;
use crate::records::Moment;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::StepKind;
use serde::{Deserialize, Serialize};

/// The kinds of steps that storage formats 1 and 2 counted. Never add one: it would shift all moments that they stored.
const COUNTED_KINDS: [StepKind; 6] = [
    StepKind::Delivery,
    StepKind::NodeEvents,
    StepKind::GarbageCollection,
    StepKind::NodeControllers,
    StepKind::Sync(Controller::Deployment),
    StepKind::Sync(Controller::ReplicaSet),
];

/// A moment that is given by its time. Much can happen at the same time, so it also says how much of that is over.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimedMoment {
    pub at: SimTime,
    /// `None` after everything that happens at this time.
    pub within: Option<WithinInstant>,
}

impl From<SimTime> for TimedMoment {
    fn from(at: SimTime) -> TimedMoment {
        TimedMoment { at, within: None }
    }
}

/// A moment between two things that happen at the same time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct WithinInstant {
    /// The number of inputs and controller actions of this time that are over.
    pub actions: usize,
    /// The number of steps since the last of them. Only the release that wrote it takes the same ones.
    pub steps: usize,
}

impl Branch {
    /// Returns the moment that is shown. If nothing has happened since the last full second, the time is that second.
    pub fn timed_moment(&self) -> TimedMoment {
        let (now, here) = (self.now(), self.moment());
        if self.next_due().is_none_or(|due| due > now) {
            let last_step = self.steps().last().map_or(self.config().start(), |step| step.at);
            let last = self.done().last().map_or(last_step, |(input, _)| input.at.max(last_step));
            let rounded = [now.seconds() * 1_000, now.millis()].map(SimTime::from_millis);
            return TimedMoment { at: rounded.into_iter().find(|time| *time >= last).unwrap_or(now), within: None };
        }
        let actions: Vec<Moment> = self.actions_at(now).into_iter().filter(|action| *action <= here).collect();
        let last = actions.last().copied().unwrap_or_else(|| self.beginning_of(now));
        TimedMoment { at: now, within: Some(WithinInstant { actions: actions.len(), steps: here.steps - last.steps }) }
    }

    /// Moves to a moment, or to the nearest one of the same time if this release takes other steps.
    pub fn go_to_timed(&mut self, moment: TimedMoment) {
        self.seek(moment.at);
        let Some(within) = moment.within else { return };
        let actions = self.actions_at(moment.at);
        if within.actions > actions.len() {
            return;
        }
        let last = within.actions.checked_sub(1).map_or_else(|| self.beginning_of(moment.at), |index| actions[index]);
        let most_steps = match actions.get(within.actions) {
            None => self.moment().steps,
            Some(input) if input.inputs > last.inputs => input.steps,
            Some(action) => action.steps - 1,
        };
        self.go_back_within_instant(Moment { steps: last.steps.saturating_add(within.steps).min(most_steps), ..last });
    }

    /// Moves to a moment of storage format 1 or 2, which counted steps and inputs from the start of the branch.
    ///
    /// If the count of steps leads to another time or past an input, moves as far as the time and the count of inputs allow.
    pub(crate) fn go_to_counted(&mut self, at: SimTime, counted: Moment) {
        self.seek(at);
        let (beginning, end) = (self.beginning_of(at), self.moment());
        let inputs = counted.inputs.max(beginning.inputs).min(end.inputs);
        let steps_before = |input: usize| self.after_input(input).map_or(end.steps, |moment| moment.steps.min(end.steps));
        let fewest = if inputs > beginning.inputs { steps_before(inputs - 1) } else { beginning.steps + 1 };
        let most = steps_before(inputs);
        let next_step = (0..most).filter(|&step| COUNTED_KINDS.contains(&self.steps()[step].kind)).nth(counted.steps);
        self.go_back_within_instant(Moment { steps: next_step.filter(|&step| step >= fewest).unwrap_or(most), inputs });
    }

    /// Moves from the end of an instant to one of its moments, without changing the clock.
    fn go_back_within_instant(&mut self, moment: Moment) {
        let now = self.now();
        if moment < self.moment() {
            self.go_to(moment);
        }
        // The clock reaches an instant only with its first step.
        if self.now() < now {
            self.go_to(Moment { steps: moment.steps + 1, ..moment });
        }
    }

    /// Returns the moment before anything happens at a time.
    fn beginning_of(&self, time: SimTime) -> Moment {
        Moment {
            steps: self.known_steps().partition_point(|step| step.at < time),
            inputs: self.inputs().partition_point(|input| input.at < time),
        }
    }

    /// Returns the moments right after each known controller action and each known input of a time, in order.
    fn actions_at(&self, time: SimTime) -> Vec<Moment> {
        let steps = self.known_steps();
        let actions = self.actions().iter().filter(|&&step| steps[step].at == time).map(|&step| self.after_step(step));
        let inputs = self.inputs().iter().enumerate().filter(|(_, input)| input.at == time);
        let mut moments: Vec<Moment> = actions.chain(inputs.filter_map(|(index, _)| self.after_input(index))).collect();
        moments.sort();
        moments
    }
}
