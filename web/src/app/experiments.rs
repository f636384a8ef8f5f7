//! Experiments: saved after every change, restored after a reload, and exchanged as scenario files. Beginning another one keeps the last.

mod open;
mod restore;
pub(super) mod saved;
mod session;
pub(super) mod storage;

use super::manifest::{FIRST_MANIFEST, OpenEdit};
use super::{App, Message, Notice, Panel};
use crate::browser::clock;
use crate::browser::files::{self, OpenedFile};
use crate::browser::room::STAGE_ID;
use crate::browser::storage::Refusal;
use crate::components::EDITOR_ID;
use crate::engine::Engine;
use crate::words::{language, t, tf};
use restore::Restore;
use rollscope_playground::branch::Branch;
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::gallery::Example;
use rollscope_playground::scenario::{FirstView, Scenario, ScenarioError};
use rollscope_playground::view::SimTime;
use saved::{SavedExperiment, VERSION};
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
    OpenFile(OpenedFile),
    /// Opens the saved experiment with this id.
    Reopen(String),
    Delete(String),
    Rename(String),
    ShowWatchList(bool),
    SaveFile,
    CopyScenario,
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
    /// Experiments that could not be saved when another one began. They last as long as the page.
    unsaved: Vec<(Summary, String)>,
    /// Why the present experiment is not saved.
    refusal: Option<Refusal>,
    /// The text of a saved experiment that could not be read.
    damaged: Option<String>,
    restore: Option<Restore>,
    /// The last saved state, without branches, and `Engine::changes` at that time.
    last_saved: Option<(usize, SavedExperiment)>,
    /// The id under which a reopened experiment is still saved.
    reopened_from: Option<String>,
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
            unsaved: Vec::new(),
            refusal: None,
            damaged: None,
            restore: None,
            last_saved: None,
            reopened_from: None,
        }
    }

    /// The scenario whose watch list is shown.
    pub(super) fn watched(&self) -> Option<&'static Example> {
        self.example.filter(|_| self.shows_watch_list)
    }

    pub(super) fn view(&self) -> ExperimentView {
        ExperimentView {
            name: shown_name(&self.name, self.example_id()),
            example: self.example,
            shows_watch_list: self.shows_watch_list,
            others: self.others.clone(),
            is_saved: self.refusal.is_none(),
        }
    }

    fn example_id(&self) -> &'static str {
        self.example.map_or("", |example| example.id)
    }

    fn list_others(&mut self) {
        let unsaved = self.unsaved.iter().map(|(summary, _)| summary.clone());
        let saved = ExperimentStorage::summaries().into_iter().filter(|summary| summary.id != self.storage.id());
        self.others = Rc::new(unsaved.chain(saved).collect());
    }

    fn text(&self, id: &str) -> Option<String> {
        let unsaved = self.unsaved.iter().find(|(summary, _)| summary.id == id).map(|(_, text)| text.clone());
        unsaved.or_else(|| ExperimentStorage::read(id))
    }

    fn delete(&mut self, id: &str) {
        self.unsaved.retain(|(summary, _)| summary.id != id);
        ExperimentStorage::delete(id);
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

/// Converts a name to a file name of lower-case letters, digits and dashes.
fn file_name(name: &str) -> String {
    let plain: String = name.chars().map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { ' ' }).collect();
    let name = plain.split_whitespace().collect::<Vec<_>>().join("-");
    if name.is_empty() { "experiment".to_string() } else { name }
}

/// The last manifest with a Deployment that has been applied, or else the first one that will be.
fn last_manifest(branch: &Branch) -> Option<String> {
    let manifest = |command: &Command| match command {
        Command::Apply(manifest) if manifest.objects().iter().any(|object| object.kind == "Deployment") => {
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
            ExperimentsAction::ToggleDialog => {
                self.experiments.is_open = !self.experiments.is_open;
                self.experiments.list_others();
            }
            ExperimentsAction::New => self.start_over(FIRST_MANIFEST),
            ExperimentsAction::Paste => self.start_over(""),
            ExperimentsAction::StartExample(id) => Example::find(id).into_iter().for_each(|example| self.start_example(example)),
            ExperimentsAction::OpenFile(file) => self.open_file(ctx, file),
            ExperimentsAction::Reopen(id) => self.reopen(ctx, id),
            ExperimentsAction::Delete(id) => {
                self.experiments.delete(&id);
                self.experiments.list_others();
            }
            ExperimentsAction::Rename(name) => {
                self.experiments.name = name.chars().filter(|c| !c.is_control()).take(MAX_NAME).collect();
            }
            ExperimentsAction::ShowWatchList(is_shown) => {
                (self.experiments.shows_watch_list, self.experiments.is_open) = (is_shown, false);
            }
            ExperimentsAction::SaveFile => {
                let name = self.file_name();
                files::download(&format!("{name}.yaml"), &self.scenario(&name).to_yaml());
                self.announce_text(t("Saved as a file.").to_string());
            }
            ExperimentsAction::CopyScenario => {
                files::copy(&self.scenario(&self.file_name()).to_yaml(), ctx.link().callback(Message::Copied));
            }
            ExperimentsAction::DownloadDamaged => {
                if let Some(text) = &self.experiments.damaged {
                    files::download("rollscope-broken.json", text);
                }
            }
        }
    }

    pub(super) fn report_copied(&mut self, is_copied: bool) {
        let text = if is_copied { "Copied as a scenario." } else { "The browser does not let this page copy. Save it as a file." };
        self.show_status(t(text).to_string());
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
        self.messages.notice = last.map(Notice::StartedOver);
    }

    fn begin(&mut self, experiment: Experiment, name: String, about: String, example: Option<&'static Example>) {
        self.messages.status = None;
        self.leave_experiment();
        let draft = last_manifest(experiment.branch());
        let state = &mut self.experiments;
        (state.name, state.about, state.example) = (name, about, example);
        (state.shows_watch_list, state.is_open, state.reopened_from) = (example.is_some(), false, None);
        (state.is_first_visit, state.is_from_link, state.is_touched) = (false, false, !experiment.branch().inputs().is_empty());
        self.messages.notice = None;
        self.replace_experiment(experiment, draft.unwrap_or_else(|| FIRST_MANIFEST.to_string()), Vec::new(), None);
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
        self.time.pause();
        self.manifest.draft = draft;
        self.manifest.applied = self.engine.branch().applied().map(|applied| applied.text().to_string());
        self.terminal = super::terminal::TerminalState::with_history(history);
        self.failures = Default::default();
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
        if !self.is_worth_saving() {
            return;
        }
        if self.experiments.refusal.is_some() {
            let unsaved = (self.summary(), self.to_saved(true).to_text());
            self.experiments.unsaved.insert(0, unsaved);
        }
        self.experiments.storage.begin_new();
    }

    pub(super) fn command_count(&self) -> usize {
        self.engine.experiment().branches().iter().map(|branch| branch.inputs().len()).max().unwrap_or(0)
    }

    fn is_worth_saving(&self) -> bool {
        self.experiments.is_touched && !self.lesson.is_open()
    }

    fn summary(&self) -> Summary {
        Summary {
            id: self.experiments.storage.id().to_string(),
            name: self.experiments.name.clone(),
            example: self.experiments.example_id().to_string(),
            saved_at: clock::now(),
            pods: self.page.snapshot.deployments.iter().map(|deployment| u64::from(deployment.pods)).sum(),
            commands: self.command_count() as u64,
            characters: 0,
        }
    }

    fn to_saved(&self, with_branches: bool) -> SavedExperiment {
        let (state, experiment) = (&self.experiments, self.engine.experiment());
        let branches = experiment.branches().iter().filter(|_| with_branches);
        SavedExperiment {
            version: VERSION,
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

    /// Saves the experiment if anything in it has changed. Tells the user once if that fails, or if another one had to be deleted.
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
        match self.experiments.storage.save(&self.to_saved(true), self.summary(), self.experiments.reopened_from.as_deref()) {
            Ok(deleted) => {
                self.experiments.refusal = None;
                if let Some(id) = self.experiments.reopened_from.take() {
                    ExperimentStorage::delete(&id);
                }
                if let Some(summary) = deleted.first() {
                    let name = shown_name(&summary.name, &summary.example);
                    self.messages.status = Some(tf("There is no more room: the oldest experiment, {}, was deleted.", &[&name]).into());
                }
            }
            Err(refusal) => {
                if self.experiments.refusal.replace(refusal).is_none() {
                    self.messages.notice = Some(match refusal {
                        Refusal::Full => Notice::StorageFull,
                        Refusal::Forbidden => Notice::StorageForbidden,
                    });
                }
            }
        }
    }

    /// Returns the experiment as a scenario that opens at the present moment, with the present view.
    fn scenario(&self, name: &str) -> Scenario {
        let state = &self.experiments;
        let about = match state.example {
            _ if !state.about.is_empty() => state.about.clone(),
            Some(example) => example.about.to_string(),
            None => format!("{}.", state.view().name),
        };
        let scenario = self.engine.branch().to_file(name, &about);
        let stage = &self.display.stage;
        let (deployment, object) = (stage.deployment.clone(), self.display.details.clone());
        Scenario { view: FirstView { grouping: stage.grouping, deployment, object, ..scenario.view }, ..scenario }
    }

    /// Returns the scenario for a link, with the name as the user has written it.
    pub(super) fn scenario_for_link(&self) -> Scenario {
        let name = &self.experiments.name;
        self.scenario(if name.is_empty() { self.file_name() } else { name.clone() }.as_str())
    }

    pub(super) fn file_name(&self) -> String {
        let state = &self.experiments;
        if state.name.is_empty() && state.example.is_some() { state.example_id().to_string() } else { file_name(&state.view().name) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_convert_to_file_names() {
        assert_eq!(file_name("Frontend, 25 replicas: v2 → v3"), "frontend-25-replicas-v2-v3");
        assert_eq!(file_name("上线"), "experiment");
    }
}
