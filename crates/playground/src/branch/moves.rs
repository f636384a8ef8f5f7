//! Moves from one action, event or input of a branch to the next or the previous one.

use super::{Branch, HORIZON};
use crate::command::Input;
use crate::records::Moment;
use rollscope_cluster::trace::Step;
use std::time::Duration;

/// The result of moving to the next or previous action, event or input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moved {
    There,
    /// There is none within this time. If there were other changes to come, the branch has moved to the last one.
    NothingWithin(Duration),
    /// There will never be one. If there were other changes to come, the branch has moved to the last one.
    NothingDue,
    /// The branch was at its start already.
    AtStart,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum NextChange<'a> {
    Action(&'a Step),
    Input(&'a Input),
}

impl Branch {
    /// Moves to right after the next change. If there is none, moves like `next_event`.
    pub fn step_forward(&mut self) -> Moved {
        self.go_to_next(|branch| branch.next_change().map(|(moment, _)| moment))
    }

    /// Returns the next known action, or the next input that may change the cluster, and the moment right after it.
    pub(crate) fn next_change(&self) -> Option<(Moment, NextChange<'_>)> {
        let (here, history) = (self.moment(), &self.history);
        let action = history.actions.get(history.actions.partition_point(|&action| action < here.steps));
        let action = action.map(|&action| (self.after_step(action), NextChange::Action(&history.steps[action])));
        let known_inputs = history.steps_before_input.iter().zip(&self.inputs).enumerate().skip(here.inputs);
        let mut inputs = known_inputs.filter(|(_, (_, input))| input.command.changes());
        let input = inputs.next().map(|(index, (&steps, input))| (Moment { steps, inputs: index + 1 }, NextChange::Input(input)));
        action.into_iter().chain(input).min_by_key(|(moment, _)| *moment)
    }

    /// Moves to right after the next event: a Deployment controller's action, a changed condition, a failing Pod, or an input that may
    /// change the cluster. If there is none, moves to right after the last change.
    pub fn next_event(&mut self) -> Moved {
        self.go_to_next(|branch| branch.history.next_stop(branch.moment()))
    }

    /// Explores the future until `find` returns a moment, and moves there.
    fn go_to_next(&mut self, find: impl Fn(&Branch) -> Option<Moment>) -> Moved {
        let until = self.horizon();
        loop {
            if let Some(moment) = find(self) {
                self.go_to(moment);
                return Moved::There;
            }
            if self.is_known_until(until) || !self.explore(until) {
                break;
            }
        }
        if let Some(stop) = self.history.next_stop(self.moment()) {
            self.go_to(stop);
            return Moved::There;
        }
        let steps = self.history.steps_to_last_change();
        if steps > self.shown.steps && self.comes_to_rest() {
            self.go_to(self.after_step(steps - 1));
        }
        if self.next_due_in(&self.ahead).is_none() { Moved::NothingDue } else { Moved::NothingWithin(HORIZON) }
    }

    /// Moves to right before the last action or input that may have changed the cluster.
    pub fn step_back(&mut self) -> Moved {
        let here = self.moment();
        let actions = &self.history.actions[..self.history.actions.partition_point(|&action| action < here.steps)];
        let before_action = actions.last().map(|&action| self.before_step(action));
        let last_input = self.inputs[..here.inputs].iter().rposition(|input| input.command.changes());
        let before_input = last_input.map(|index| Moment { steps: self.history.steps_before_input[index], inputs: index });
        match before_action.into_iter().chain(before_input).max() {
            None => Moved::AtStart,
            Some(moment) => {
                self.go_to(moment);
                Moved::There
            }
        }
    }

    /// Moves to right after the previous event, or to the start if there is none.
    pub fn previous_event(&mut self) -> Moved {
        match self.history.previous_stop(self.moment()) {
            Some(moment) => self.go_to(moment),
            None if self.now() == self.config.start() && self.moment().inputs == 0 => return Moved::AtStart,
            None => self.rewind(),
        }
        Moved::There
    }
}
