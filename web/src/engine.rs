//! The experiment behind the page: takes commands, moves in time, and computes the future while the page is idle.

mod memo;
pub(crate) mod page;
mod trials;

use crate::browser::editor::Note;
use crate::words::{language, place, t, tf};
use page::PageMemory;
use page::basis::Fixes;
use rollscope_api::release::Release;
use rollscope_kubectl::is_read_only;
use rollscope_playground::branch::{Branch, Moved};
use rollscope_playground::command::{Command, Input};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::manifest::Manifest;
use rollscope_playground::shell::{Job, kubectl_calls};
use rollscope_playground::simulation::Done;
use rollscope_playground::view::{SimTime, clock};
use std::time::Duration;
use trials::Trials;

/// A new experiment: three nodes. The images of the documentation take a few seconds to start.
const FIRST_EXPERIMENT: &str = include_str!("first.json");

/// An experiment, with everything that was computed about it.
pub(crate) struct Engine {
    experiment: Experiment,
    trials: Trials,
    fixes: Fixes,
    changes: usize,
    memory: PageMemory,
}

impl Engine {
    pub(crate) fn new(experiment: Experiment) -> Engine {
        Engine { experiment, trials: Trials::default(), fixes: Fixes::default(), changes: 0, memory: PageMemory::default() }
    }

    pub(crate) fn first_experiment() -> Experiment {
        let mut experiment = Experiment::restore(FIRST_EXPERIMENT).expect("the first experiment is a valid scenario");
        experiment.switch_release(Release::NEWEST);
        experiment
    }

    pub(crate) fn experiment(&self) -> &Experiment {
        &self.experiment
    }

    /// The branch that is shown.
    pub(crate) fn branch(&self) -> &Branch {
        self.experiment.branch()
    }

    /// Returns the experiment to be changed. Every change except playback goes through here, so that the page is computed again.
    pub(crate) fn change(&mut self) -> &mut Experiment {
        self.changes += 1;
        &mut self.experiment
    }

    /// The number of changes so far. It differs whenever something may have changed.
    pub(crate) fn changes(&self) -> usize {
        self.changes
    }

    /// Applies a manifest. Returns the errors if kubectl or the API server rejects it.
    pub(crate) fn apply(&mut self, manifest: Manifest) -> Vec<Note> {
        let index = self.change().apply_manifest(manifest.clone());
        let process = self.branch().done().nth(index).and_then(|(_, done)| process(done));
        if process.is_none_or(|process| process.exit == Some(0)) {
            return Vec::new();
        }
        let note = |(line, text)| Note { line, place: place(language(), line, 0), text, ..Note::default() };
        manifest.refusals(self.branch().cluster()).into_iter().map(note).collect()
    }

    /// Moves in time. Returns a message if there is nothing to move to.
    pub(crate) fn travel(&mut self, travel: impl FnOnce(&mut Branch) -> Moved) -> Option<String> {
        match travel(self.change().branch_mut()) {
            Moved::There => None,
            Moved::NothingDue | Moved::NothingWithin(_) if self.branch().limit().is_some() => self.limit_message(),
            Moved::AtStart => Some(tf("Nothing happens before {}.", &[&clock(self.branch().now())])),
            Moved::NothingDue => {
                Some(t("Nothing will happen by itself: change the manifest, run a command, or inject a failure.").to_string())
            }
            Moved::NothingWithin(_) => Some(self.rest_message().unwrap_or_else(|| t("No controller has anything left to do.").to_string())),
        }
    }

    /// Computes the future while `go_on` returns true, and moves to the last known change, or further if more was played. Returns a message
    /// if the experiment is there already.
    pub(crate) fn travel_to_end(&mut self, go_on: &mut dyn FnMut() -> bool) -> Option<String> {
        self.experiment.branch_mut().look_ahead(go_on);
        if self.is_at_end() {
            let message = self.rest_message();
            return Some(message.unwrap_or_else(|| tf("The future after {} is not computed yet.", &[&clock(self.branch().now())])));
        }
        let end = self.end();
        self.change().branch_mut().seek(end);
        None
    }

    pub(crate) fn is_at_end(&self) -> bool {
        self.branch().now() >= self.end()
    }

    fn end(&self) -> SimTime {
        self.branch().played_until().max(self.branch().end())
    }

    /// Returns a message if nothing more will happen, as far as the future is known.
    pub(crate) fn rest_message(&self) -> Option<String> {
        if self.branch().limit_here().is_some() {
            return self.limit_message();
        }
        self.branch().is_at_rest().then(|| match self.branch().next_due() {
            None => t("Nothing more happens until you change something.").to_string(),
            Some(_) => t("Nothing more changes in the next hour, unless you change something.").to_string(),
        })
    }

    fn limit_message(&self) -> Option<String> {
        self.branch().limit().map(|met| language().translate(&met.message()))
    }

    /// Lets virtual time pass while `go_on` returns true. If nothing happens, the page changes only with each second.
    pub(crate) fn play(&mut self, duration: Duration, go_on: &mut dyn FnMut() -> bool) {
        let shown = |branch: &Branch| (branch.moment(), branch.now().seconds());
        let branch = self.experiment.branch_mut();
        let before = shown(branch);
        branch.advance(branch.now() + duration, go_on);
        self.changes += usize::from(shown(branch) != before);
        self.fixes.search.run(go_on);
    }

    /// Lets virtual time pass while `go_on` returns true, and stops at the last change.
    pub(crate) fn play_to_the_end(&mut self, go_on: &mut dyn FnMut() -> bool) {
        let branch = self.experiment.branch_mut();
        // Look ahead first: `is_at_rest` is false until the future is known.
        while branch.look_ahead(go_on) && go_on() && !branch.is_at_rest() {
            let Some(due) = branch.next_due() else { break };
            branch.advance(due, go_on);
            self.changes += 1;
        }
    }

    pub(crate) fn is_future_known(&mut self) -> bool {
        self.experiment.branch_mut().look_ahead(&mut || false)
    }

    /// Computes the future and the pending trials while `go_on` returns true. Returns whether all of it is known.
    pub(crate) fn compute_ahead(&mut self, go_on: &mut dyn FnMut() -> bool) -> bool {
        self.experiment.branch_mut().look_ahead(go_on) && self.fixes.search.run(go_on) && self.trials.run(&self.experiment, go_on)
    }

    /// The manifest that was applied last, with what kubectl has changed in it since.
    pub(crate) fn applied_as_deployed(&self) -> Option<String> {
        self.branch().applied().map(|manifest| manifest.as_deployed(self.branch().cluster()))
    }

    pub(crate) fn is_applied(&self, manifest: &Manifest) -> bool {
        self.branch().applied().is_some_and(|applied| applied.text() == manifest.text())
    }

    /// Returns true if the experiment will apply the manifest later.
    pub(crate) fn is_planned(&self, manifest: &Manifest) -> bool {
        let later = &self.branch().inputs()[self.branch().moment().inputs..];
        later.iter().any(|input| matches!(&input.command, Command::Apply(planned) if planned.text() == manifest.text()))
    }

    /// Returns true if kubectl has changed something since a manifest was last applied.
    pub(crate) fn has_changed_since_applied(&self) -> bool {
        let done: Vec<&Command> = self.branch().done().map(|(input, _)| &input.command).collect();
        let applies = |(input, done): (&Input, &Done)| match &input.command {
            Command::Apply(manifest) => !manifest.is_auxiliary(),
            _ => process(done).is_some_and(|job| job.applied.iter().any(|manifest| self.is_applied(manifest))),
        };
        let last = self.branch().done().enumerate().filter_map(|(index, pair)| applies(pair).then_some(index)).last();
        let Some(last) = last else { return false };
        let is_kubectl = |command: &&&Command| match command {
            // The manifest does not describe individual Pods.
            Command::Kubectl(line) => kubectl_calls(line)
                .iter()
                .any(|args| !is_read_only(args) && !matches!(&args[..], [verb, kind, ..] if verb == "delete" && kind.starts_with("pod"))),
            Command::Edit { .. } => true,
            Command::Apply(_) | Command::Inject(_) | Command::Interrupt => false,
        };
        done[last + 1..].iter().filter(is_kubectl).any(|command| command.changes())
    }
}

/// The run of a command line, if the command was one.
pub(crate) fn process(done: &Done) -> Option<&Job> {
    match done {
        Done::Kubectl(process) => Some(process),
        Done::Injected { .. } | Done::Interrupted => None,
    }
}
