//! Changing what a forecast rests on, and taking a fix that was tried.

use super::App;
use crate::components::PLAY_ID;
use rollscope_playground::assumptions::Alternative;
use rollscope_playground::fixes::Fix;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum AssumptionsAction {
    /// Replays the experiment in a new branch, as if this had been so.
    Assume(Alternative),
    /// Replays it with the detailed kubelet and the scheduler.
    SimulateInDetail,
    Fix(Fix),
}

impl App {
    pub(super) fn act_on_assumptions(&mut self, action: AssumptionsAction) {
        let experiment = self.engine.change();
        match action {
            AssumptionsAction::Assume(alternative) => experiment.assume(&alternative),
            AssumptionsAction::SimulateInDetail => experiment.simulate_in_detail(),
            AssumptionsAction::Fix(fix) => {
                experiment.apply(fix.command);
            }
        }
        // The button that was pressed is gone.
        self.after_drawing.focus = Some(PLAY_ID);
        self.announce_moment(None);
    }
}
