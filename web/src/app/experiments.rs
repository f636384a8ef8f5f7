//! Experiments: saved after every change, restored after a reload, and exchanged as scenario files. Beginning another one keeps the last.

mod export;
mod file;
mod open;
mod restore;
pub(super) mod saved;
mod session;
pub(super) mod storage;

use super::manifest::{FIRST_MANIFEST, OpenEdit};
use super::{Action, App, Message, Notice, Panel};
use crate::browser::clock;
use crate::browser::files::{self, OpenedFile};
use crate::browser::room::STAGE_ID;
use crate::components::EDITOR_ID;
use crate::engine::Engine;
use crate::words::{language, t, tf};
use restore::Restore;
use rollscope_playground::branch::Branch;
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::gallery::Example;
use rollscope_playground::redact::{Found, Masks};
use rollscope_playground::scenario::ScenarioError;
use rollscope_playground::view::SimTime;
use saved::{SavedExperiment, VERSION, VERSION_WITH_DUMP};
use std::rc::Rc;
use storage::{ExperimentStorage, Summary};
use yew::prelude::*;

/// The scenario of a first visit, and the time at which it is half way, in milliseconds.
const FIRST_SCENARIO: &str = "frontend-detailed";
const HALF_WAY: u64 = 50_000;
/// The longest name of an experiment, in characters.
const MAX_NAME: usize = 80;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ExperimentsAction {
    ToggleDialog,
    /// Begins a new experiment with the first manifest.
    New,
    /// Begins a new experiment without a manifest, so that the user can paste one.
    Paste,
    /// Begins the page's scenario with this id.
    StartExample(&'static str),
    OpenFiles(Vec<OpenedFile>),
    /// Opens the saved experiment with this id.
    Reopen(String),
    Delete(String),
    /// Stores the experiment again that was deleted last.
    UndoDelete,
    Rename(String),
    ShowWatchList(bool),
    SaveFile,
    CopyScenario,
    ExportEverything,
    /// Asks for a file that `ExportEverything` has written.
    ChooseExport,
    DownloadDamaged,
}

/// Experiments as the top bar and the dialog show them.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ExperimentView {
    pub name: String,
    /// The page's scenario that it began as.
    pub example: Option<&'static Example>,
    pub shows_watch_list: bool,
    /// Other experiments that can be reopened.
    pub others: Rc<Vec<Summary>>,
    pub is_saved: bool,
    pub found: Rc<Found>,
    pub masks: Masks,
    /// `None` without a dump.
    pub masks_names: Option<bool>,
    /// Says that a file holds only one branch.
    pub note_on_branches: Option<String>,
    pub news: Option<String>,
    /// The name of the experiment that `UndoDelete` brings back.
    pub deleted: Option<String>,
}

pub(super) struct ExperimentsState {
    storage: ExperimentStorage,
    /// Empty until there is a Deployment, and for a scenario that the user has not renamed.
    name: String,
    about: String,
    example: Option<&'static Example>,
    shows_watch_list: bool,
    /// The experiment of a first visit, until the user changes something in it. Its heading says what the page is for.
    pub(super) is_first_visit: bool,
    /// Nothing is saved until the user has done something.
    pub(super) is_touched: bool,
    /// The experiment comes from a link. Moving in time does not make it the user's own.
    pub(super) is_from_link: bool,
    /// True while the dialog is open.
    pub(super) is_open: bool,
    others: Rc<Vec<Summary>>,
    /// The values that a file would have, as of when the dialog was opened.
    found: Rc<Found>,
    /// The result of an import, until the dialog is opened again.
    news: Option<String>,
    /// The text and the summary of the experiment that was deleted last.
    deleted: Option<(String, Summary)>,
    /// The text of a saved experiment that could not be read.
    damaged: Option<String>,
    restore: Option<Restore>,
    /// The last saved state, without branches, and `Engine::changes` at that time.
    last_saved: Option<(usize, SavedExperiment)>,
}

impl ExperimentsState {
    pub(super) fn new(storage: ExperimentStorage) -> ExperimentsState {
        ExperimentsState {
            storage,
            name: String::new(),
            about: String::new(),
            example: None,
            shows_watch_list: false,
            is_first_visit: false,
            is_touched: false,
            is_from_link: false,
            is_open: false,
            others: Rc::default(),
            found: Rc::default(),
            news: None,
            deleted: None,
            damaged: None,
            restore: None,
            last_saved: None,
        }
    }

    /// The scenario whose watch list is shown.
    pub(super) fn watched(&self) -> Option<&'static Example> {
        self.example.filter(|_| self.shows_watch_list)
    }

    pub(super) fn shown_name(&self) -> String {
        shown_name(&self.name, self.example_id())
    }

    fn example_id(&self) -> &'static str {
        self.example.map_or("", |example| example.id)
    }
}

/// The user's name for an experiment, or the title of the scenario that it began as.
pub(crate) fn shown_name(name: &str, example: &str) -> String {
    match Example::find(example) {
        _ if !name.is_empty() => name.to_string(),
        Some(example) => t(example.title).to_string(),
        None => t("New experiment").to_string(),
    }
}

/// The last manifest with a Deployment or a ReplicationController that has been applied, or else the first one that will be.
fn last_manifest(branch: &Branch) -> Option<String> {
    let manifest = |command: &Command| match command {
        Command::Apply(manifest)
            if manifest.objects().iter().any(|object| ["Deployment", "ReplicationController"].contains(&object.kind.as_str())) =>
        {
            Some(manifest.text().to_string())
        }
        _ => None,
    };
    let last = branch.done().filter_map(|(input, _)| manifest(&input.command)).last();
    last.or_else(|| branch.inputs().iter().find_map(|input| manifest(&input.command)))
}

fn scenario_error(error: &ScenarioError) -> String {
    let message = language().translate(&error.message);
    match error.at.line {
        0 => tf("{}.", &[&message]),
        line => tf("Line {}, column {}: {}.", &[&line, &error.at.column, &message]),
    }
}

impl App {
    pub(super) fn act_on_experiments(&mut self, ctx: &Context<App>, action: ExperimentsAction) {
        match action {
            ExperimentsAction::ToggleDialog if self.experiments.is_open => self.experiments.is_open = false,
            ExperimentsAction::ToggleDialog => self.show_experiments(),
            ExperimentsAction::New => self.start_over(FIRST_MANIFEST),
            ExperimentsAction::Paste => self.start_over(""),
            ExperimentsAction::StartExample(id) => Example::find(id).into_iter().for_each(|example| self.start_example(example)),
            ExperimentsAction::OpenFiles(files) => self.open_files(ctx, files),
            ExperimentsAction::Reopen(id) => self.reopen(ctx, id),
            ExperimentsAction::Delete(id) => {
                self.experiments.deleted = storage::delete(&mut self.store, &id);
                self.messages
                    .notice
                    .take_if(|notice| matches!(notice, Notice::StartedOver(it) | Notice::LastExperiment { id: it, .. } if *it == id));
                self.follow_storage();
            }
            ExperimentsAction::UndoDelete => {
                if let Some((text, summary)) = self.experiments.deleted.take() {
                    storage::add(&mut self.store, text, summary);
                }
                self.follow_storage();
            }
            ExperimentsAction::Rename(name) => {
                self.experiments.name = name.chars().filter(|c| !c.is_control()).take(MAX_NAME).collect();
            }
            ExperimentsAction::ShowWatchList(is_shown) => {
                (self.experiments.shows_watch_list, self.experiments.is_open) = (is_shown, false);
            }
            ExperimentsAction::SaveFile => self.save_file(),
            ExperimentsAction::CopyScenario => self.copy_scenario(ctx),
            ExperimentsAction::ExportEverything => self.export_everything(),
            ExperimentsAction::ChooseExport => {
                files::choose_json(ctx.link().callback(|files| Message::Act(Action::Experiments(ExperimentsAction::OpenFiles(files)))));
            }
            ExperimentsAction::DownloadDamaged => {
                if let Some(text) = &self.experiments.damaged {
                    files::download("rollscope-broken.json", text);
                }
            }
        }
    }

    pub(super) fn experiment_view(&self) -> ExperimentView {
        let state = &self.experiments;
        ExperimentView {
            name: state.shown_name(),
            example: state.example,
            shows_watch_list: state.shows_watch_list,
            others: state.others.clone(),
            is_saved: state.storage.is_saved(&self.store),
            found: state.found.clone(),
            masks: self.share.masks,
            masks_names: self.masks_names(),
            note_on_branches: self.note_on_branches(),
            news: state.news.clone(),
            deleted: state.deleted.as_ref().map(|(_, summary)| shown_name(&summary.name, &summary.example)),
        }
    }

    fn show_experiments(&mut self) {
        let found = Rc::new(self.scenario_for_file(Masks::default()).1);
        (self.experiments.is_open, self.experiments.found, self.experiments.news) = (true, found, None);
        self.follow_storage();
    }

    /// Saves what was refused if there is room now, and shows what other tabs have stored.
    pub(super) fn follow_storage(&mut self) {
        self.store.retry();
        Rc::make_mut(&mut self.lesson.progress).read();
        if self.experiments.is_open {
            self.experiments.others = Rc::new(self.experiments.storage.others(&self.store));
        }
    }

    /// Another tab may have moved or deleted the experiment that this one still shows, or the browser may have cleared its storage.
    pub(super) fn save_again_if_gone(&mut self) {
        if storage::read(&self.store, self.experiments.storage.id()).is_none() {
            self.experiments.last_saved = None;
        }
    }

    /// Shows a rollout that is half way, so that a first visitor sees at once what the page is for.
    pub(super) fn welcome(&mut self) {
        let example = Example::find(FIRST_SCENARIO);
        let mut experiment = example.map_or_else(Engine::first_experiment, |example| Experiment::from_scenario(example.scenario()));
        experiment.branch_mut().seek(SimTime::from_millis(HALF_WAY));
        self.begin(experiment, String::new(), String::new(), example);
        let state = &mut self.experiments;
        (state.is_first_visit, state.is_touched, state.shows_watch_list) = (true, false, false);
    }

    fn start_over(&mut self, manifest: &str) {
        let was_restoring = self.cancel_restoring();
        let last = (was_restoring || self.is_worth_saving()).then(|| self.experiments.storage.id().to_string());
        if was_restoring {
            self.experiments.storage.begin_new();
        }
        self.begin(Engine::first_experiment(), String::new(), String::new(), None);
        if manifest != FIRST_MANIFEST {
            self.set_text(manifest.to_string());
        }
        self.open_panel(Panel::Manifest);
        self.after_drawing.focus = Some(EDITOR_ID);
        // If the last one is not saved, the warning says so.
        self.messages.notice = last.filter(|_| self.store.refusal().is_none()).map(Notice::StartedOver);
    }

    fn begin(&mut self, experiment: Experiment, name: String, about: String, example: Option<&'static Example>) {
        self.messages.status = None;
        self.leave_experiment();
        let has_dump = experiment.branch().config().snapshot.is_some();
        let draft = last_manifest(experiment.branch()).or(has_dump.then(String::new));
        let state = &mut self.experiments;
        (state.name, state.about, state.example) = (name, about, example);
        (state.shows_watch_list, state.is_open) = (example.is_some(), false);
        (state.is_first_visit, state.is_from_link, state.is_touched) = (false, false, has_dump || !experiment.branch().inputs().is_empty());
        self.messages.notice = None;
        self.replace_experiment(experiment, draft.unwrap_or_else(|| FIRST_MANIFEST.to_string()), Vec::new(), None);
    }

    pub(super) fn begin_with_dump(&mut self, experiment: Experiment, name: String) {
        if self.cancel_restoring() {
            self.experiments.storage.begin_new();
        }
        self.begin(experiment, name, String::new(), None);
    }

    /// Begins the experiment of a lesson. The present one is saved.
    pub(super) fn begin_experiment_of_lesson(&mut self, title: String) {
        if self.cancel_restoring() {
            self.experiments.storage.begin_new();
        }
        self.begin(Engine::first_experiment(), title, String::new(), None);
    }

    /// Shows another experiment in place of the present one, which is not saved.
    pub(super) fn show_experiment(&mut self, experiment: Experiment) {
        let (draft, history) = (last_manifest(experiment.branch()), std::mem::take(&mut self.terminal.history));
        self.replace_experiment(experiment, draft.unwrap_or_else(|| FIRST_MANIFEST.to_string()), history, None);
    }

    /// Saves the experiment of a lesson from now on.
    pub(super) fn keep_experiment(&mut self) {
        self.experiments.is_touched = true;
        self.messages.status = None;
        self.after_drawing.focus = Some(STAGE_ID);
    }

    fn replace_experiment(&mut self, experiment: Experiment, draft: String, history: Vec<String>, edit: Option<OpenEdit>) {
        self.engine = Engine::new(experiment);
        self.compare.close();
        self.time.pause();
        self.manifest.draft = draft;
        self.manifest.applied = self.engine.branch().applied().map(|applied| applied.text().to_string());
        self.terminal = super::terminal::TerminalState::with_history(history);
        self.failures = Default::default();
        self.last_switch = None;
        self.records = Default::default();
        (self.display.stage, self.display.details) = Default::default();
        self.experiments.last_saved = None;
        self.replace_text(edit);
    }

    /// Saves the present experiment, so that it can be reopened.
    fn leave_experiment(&mut self) {
        if self.lesson.close() {
            return;
        }
        self.save();
        if self.is_worth_saving() {
            self.experiments.storage.begin_new();
        }
    }

    pub(super) fn command_count(&self) -> usize {
        self.engine.experiment().branches().iter().map(|branch| branch.inputs().len()).max().unwrap_or(0)
    }

    fn is_worth_saving(&self) -> bool {
        self.experiments.is_touched && !self.lesson.is_open()
    }

    fn summary(&self) -> Summary {
        Summary {
            name: self.experiments.name.clone(),
            example: self.experiments.example_id().to_string(),
            saved_at: clock::now(),
            pods: self.page.snapshot.deployments.iter().map(|deployment| u64::from(deployment.pods)).sum(),
            commands: self.command_count() as u64,
            ..Summary::default()
        }
    }

    fn to_saved(&self, with_branches: bool) -> SavedExperiment {
        let (state, experiment) = (&self.experiments, self.engine.experiment());
        let branches = experiment.branches().iter().filter(|_| with_branches);
        SavedExperiment {
            version: VERSION,
            dump: None,
            name: state.name.clone(),
            about: state.about.clone(),
            example: state.example_id().to_string(),
            shows_watch_list: state.shows_watch_list,
            is_first_visit: state.is_first_visit,
            branches: branches.map(|branch| branch.to_saved("rollscope", "An experiment from the page.")).collect(),
            current: experiment.current(),
            born: experiment.branches_created(),
            draft: self.manifest.draft.clone(),
            edit: self.manifest.edit.clone(),
            history: self.terminal.history.clone(),
            grouping: self.display.stage.grouping,
            speed: self.time.speed,
            panel: None,
        }
    }

    /// Gives a new experiment the name of its Deployment. The user can choose another one.
    fn name_after_deployment(&mut self) {
        let deployment = self.page.shown_deployment().map(|deployment| &deployment.name);
        let state = &mut self.experiments;
        if let Some(name) = deployment.filter(|_| state.name.is_empty() && state.example.is_none()) {
            state.name = name.clone();
        }
    }

    /// Saves the experiment if anything in it has changed.
    pub(super) fn save(&mut self) {
        if self.experiments.is_restoring() || !self.is_worth_saving() {
            return;
        }
        self.name_after_deployment();
        let now = Some((self.engine.changes(), self.to_saved(false)));
        if self.experiments.last_saved == now {
            return;
        }
        self.experiments.last_saved = now;
        let (mut saved, summary) = (self.to_saved(true), self.summary());
        if let Some(snapshot) = &self.engine.branch().config().snapshot {
            (saved.version, saved.dump) = (VERSION_WITH_DUMP, Some(self.dump.packed(snapshot).to_string()));
        }
        self.experiments.storage.save(&mut self.store, &saved, summary);
        self.store.retry();
    }
}
