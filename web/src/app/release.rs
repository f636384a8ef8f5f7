//! Switching to another release of Kubernetes.

use super::{App, Notice};
use crate::words::language;
use rollscope_api::release::Release;
use rollscope_playground::release_change::{ReleaseChange, check_release};
use std::rc::Rc;

/// The last switch that began a branch.
#[derive(Clone, Copy)]
pub(super) struct Switch {
    /// The index of the branch that was replayed.
    origin: usize,
    /// `Engine::changes` afterwards.
    changes: usize,
}

impl App {
    pub(super) fn switch_release(&mut self, release: Release) {
        if let Err(reason) = check_release(self.engine.branch().config(), release) {
            return self.show_status(language().translate(&reason));
        }
        let key = self.page.shown_deployment().map(|deployment| deployment.key.clone()).unwrap_or_default();
        // Arrow keys choose each release on their way through the list. A replay that nobody has used makes way for the next one.
        let unused = self.last_switch.take().filter(|last| last.changes == self.engine.changes());
        let experiment = self.engine.change();
        if let Some(last) = unused {
            experiment.drop_branch(experiment.current());
            experiment.switch(last.origin);
        }
        let origin = experiment.current();
        experiment.branch_mut().look_ahead(&mut || true);
        experiment.switch_release(release);
        self.messages.notice.take_if(|notice| matches!(notice, Notice::ReleaseChanged(_)));
        if experiment.current() != origin {
            experiment.branch_mut().look_ahead(&mut || true);
            let change = ReleaseChange::between(&experiment.branches()[origin], experiment.branch(), &key);
            self.messages.notice = Some(Notice::ReleaseChanged(Rc::new(change)));
            self.last_switch = Some(Switch { origin, changes: self.engine.changes() });
        }
    }
}
