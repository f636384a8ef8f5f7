//! Restoring a saved experiment: its branches are played again, in slices if that takes long.

use super::open::OpenedScenario;
use super::saved::SavedExperiment;
use super::storage;
use super::{ExperimentsState, scenario_error, shown_name};
use crate::app::lesson::open::is_lesson;
use crate::app::limits::read_link;
use crate::app::{App, Message, Notice};
use crate::browser::frames::{Frames, time_limit};
use crate::browser::{address, clock};
use crate::words::language;
use rollscope_playground::experiment::{Experiment, Restoring};
use rollscope_playground::gallery::Example;
use rollscope_playground::scenario::unpack_dump;
use yew::prelude::*;

/// A page is drawn only afterwards if restoring takes no longer than this, in milliseconds.
const AT_ONCE_MS: f64 = 120.0;
/// How long restoring may take in each frame, in milliseconds.
const SLICE_MS: f64 = 12.0;

pub(super) struct Restore {
    restoring: Restoring,
    source: Source,
    _frames: Frames,
}

/// Where an experiment comes from.
pub(super) enum Source {
    Saved {
        saved: Box<SavedExperiment>,
        /// The id of an experiment that the user reopens. A reload restores the tab's own experiment.
        reopened: Option<String>,
    },
    Opened(OpenedScenario),
}

impl ExperimentsState {
    pub(in crate::app) fn is_restoring(&self) -> bool {
        self.restore.is_some()
    }

    /// How much has been restored, from 0 to 1.
    pub(in crate::app) fn progress(&self) -> Option<f64> {
        self.restore.as_ref().map(|restore| restore.restoring.progress())
    }
}

impl App {
    /// Opens the experiment of a link, or restores this tab's own. A new tab offers the one that was saved last.
    pub(in crate::app) fn open(&mut self, ctx: &Context<App>, text: Option<String>) {
        let link = address::fragment();
        // After a change, a reload restores the changed experiment, although its link is still in the address.
        let is_open_already = text.is_some() && link.as_deref() == Some(self.experiments.storage.link());
        if let Some(fragment) = link.as_deref().filter(|fragment| is_lesson(fragment)) {
            self.open_own(ctx, text);
            self.lesson.is_first_load = self.follow_lesson(ctx, fragment);
            return;
        }
        match link.filter(|_| !is_open_already).map(|link| (read_link(&link), link)) {
            Some((Ok(link), fragment)) => {
                if text.is_some() {
                    self.experiments.storage.begin_new();
                }
                self.open_link(ctx, link, fragment);
                self.check_manifest();
            }
            Some((Err(notice), _)) => {
                self.open_own(ctx, text);
                self.messages.notice = Some(notice);
            }
            None => self.open_own(ctx, text),
        }
    }

    fn open_own(&mut self, ctx: &Context<App>, text: Option<String>) {
        match text.map(|text| (self.restore(ctx, &text, None), text)) {
            Some((Ok(()), _)) => return,
            Some((Err(reason), text)) => {
                self.experiments.storage.set_aside(&mut self.store, &text);
                self.experiments.damaged = Some(text);
                self.messages.notice = Some(Notice::Damaged(reason));
            }
            None => {
                self.welcome();
                let last = storage::summaries(&self.store).into_iter().find(|summary| summary.commands > 0 || summary.pods > 0);
                self.messages.notice = last.map(|summary| Notice::LastExperiment {
                    name: shown_name(&summary.name, &summary.example),
                    saved_at: clock::format(summary.saved_at, language().tag()),
                    id: summary.id,
                });
            }
        }
        // A restored experiment is checked when it is shown.
        self.check_manifest();
    }

    pub(super) fn reopen(&mut self, ctx: &Context<App>, id: String) {
        self.experiments.is_open = false;
        (self.messages.notice, self.messages.status) = (None, None);
        let Some(text) = storage::read(&self.store, &id) else { return };
        if let Err(reason) = self.restore(ctx, &text, Some(id)) {
            self.experiments.damaged = Some(text);
            self.messages.notice = Some(Notice::Damaged(reason));
        }
    }

    /// Begins to restore an experiment. Returns a message if its text is damaged.
    fn restore(&mut self, ctx: &Context<App>, text: &str, reopened: Option<String>) -> Result<(), String> {
        let saved = SavedExperiment::parse(text)?;
        let dump = saved.dump.as_deref().map(unpack_dump).transpose().map_err(|error| scenario_error(&error))?;
        let restoring =
            Restoring::with_dump(dump.as_ref(), &saved.branches, saved.current, saved.born).map_err(|error| scenario_error(&error))?;
        self.replay(ctx, restoring, Source::Saved { saved: Box::new(saved), reopened });
        Ok(())
    }

    /// Plays an experiment and shows it, at once or after some frames.
    pub(super) fn replay(&mut self, ctx: &Context<App>, mut restoring: Restoring, source: Source) {
        if restoring.run(&mut time_limit(AT_ONCE_MS)) {
            self.show_replayed(ctx, restoring.finish(), source);
        } else {
            let frames = Frames::start(ctx.link().callback(|_| Message::Restore));
            self.experiments.restore = Some(Restore { restoring, source, _frames: frames });
        }
    }

    /// Restores a further slice.
    pub(in crate::app) fn restore_slice(&mut self, ctx: &Context<App>) {
        let Some(mut restore) = self.experiments.restore.take() else { return };
        if restore.restoring.run(&mut time_limit(SLICE_MS)) {
            // A progress bar has taken the place of the page.
            self.manifest.editor.unmount();
            self.show_replayed(ctx, restore.restoring.finish(), restore.source);
        } else {
            self.experiments.restore = Some(restore);
        }
    }

    /// Returns whether this tab's own experiment was being restored.
    pub(super) fn cancel_restoring(&mut self) -> bool {
        let Some(restore) = self.experiments.restore.take() else { return false };
        self.manifest.editor.unmount();
        matches!(restore.source, Source::Saved { reopened: None, .. })
    }

    fn show_replayed(&mut self, ctx: &Context<App>, experiment: Experiment, source: Source) {
        match source {
            Source::Saved { saved, reopened } => self.show_restored(experiment, *saved, reopened),
            Source::Opened(opened) => self.show_opened(ctx, experiment, opened),
        }
    }

    fn show_restored(&mut self, experiment: Experiment, saved: SavedExperiment, reopened: Option<String>) {
        if let Some(id) = &reopened {
            self.leave_experiment();
            self.experiments.storage.continue_from(&self.store, id);
        }
        let state = &mut self.experiments;
        (state.name, state.about) = (saved.name, saved.about);
        (state.example, state.shows_watch_list) = (Example::find(&saved.example), saved.shows_watch_list);
        (state.is_first_visit, state.is_from_link, state.is_touched) = (saved.is_first_visit, false, true);
        if let Some(panel) = saved.panel {
            self.open_panel(panel);
        }
        self.replace_experiment(experiment, saved.draft, saved.history, saved.edit);
        (self.display.stage.grouping, self.time.speed) = (saved.grouping, saved.speed);
        self.show_deployment_of_dump();
    }
}
