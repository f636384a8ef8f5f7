//! The planner, which covers the page: its manifest and dials, the work on their answer, and the way from a run into an experiment.

mod dials;
mod pool;
mod progress;

pub(crate) use dials::{Dial, Slider};
pub(crate) use progress::{PlanAnswer, Question};

use super::manifest::FIRST_MANIFEST;
use super::{Action, App, DisplayAction, ExperimentsAction, Message};
use crate::browser::editor::{self, Editor, Note};
use crate::browser::files::{self, OpenedFile};
use crate::browser::plan_worker::Reply;
use crate::browser::storage::{self, Area};
use crate::browser::{address, dom, frames};
use crate::components::{PLAN_EDITOR_ID, PLAN_TITLE_ID, PLANNER_ID, PLAY_ID};
use crate::plan_job::Outcome;
use crate::words::{language, place};
use pool::Pool;
use progress::{Progress, Ticket};
use rollscope_plan::answer::{Change, advice};
use rollscope_plan::{Given, Needed, Nodes, Problem, Room, StartUp};
use rollscope_playground::command::{Command, Input};
use rollscope_playground::link::decode;
use rollscope_playground::scenario::Scenario;
use rollscope_words::Language;
use std::rc::Rc;
use yew::prelude::*;

/// The fragment of the address that opens the planner.
const FRAGMENT: &str = "plan";
/// The tab keeps the question, and the mark while the planner is open, for a reload.
const QUESTION_KEY: &str = "rollscope.plan";
const OPEN_KEY: &str = "rollscope.plan-open";
/// A worker may go on with an old question for so long. On a slow device, starting another one is no faster.
const PATIENCE_MS: i32 = 1_000;
/// While runs come in, the planner is drawn at most this often.
const DRAW_EVERY_MS: f64 = 120.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PlannerAction {
    Open,
    Close,
    Edit(String),
    UseExample,
    OpenFiles(Vec<OpenedFile>),
    ChooseDeployment(String),
    /// Moves a handle of a dial, given by its index.
    Drag(Dial, usize, u32),
    Type(Dial, String),
    LeaveField,
    Show(usize),
    Play(usize),
    /// Opens the fragment of a link.
    Replay(String),
    CopyLines,
    /// Where there is little room, the manifest and the dials fold away.
    ToggleManifest,
    ToggleDials,
}

pub(crate) enum PlannerMessage {
    Reply(u32, Reply),
    /// These jobs were under way when the question changed, and have had their time.
    Overdue(Vec<(u32, Ticket)>),
    EditorLoaded,
    Copied(bool),
}

/// The state that only concerns how the planner looks.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct PlannerLook {
    /// The field that is being typed in, its text, and what is wrong with that.
    pub typed: Option<(Dial, String, Option<String>)>,
    pub shows_manifest: bool,
    pub shows_dials: bool,
    pub has_editor: bool,
    /// The browser has copied the lines, or has refused to.
    pub copied: Option<bool>,
}

#[derive(Default)]
pub(super) struct PlannerState {
    pub(super) is_open: bool,
    pub(super) question: Rc<Question>,
    pub(super) look: PlannerLook,
    progress: Progress,
    pool: Pool,
    /// The language of the answer.
    language: Language,
    /// The manifest of the experiment that the planner has taken or has made. It is not taken again.
    known_manifest: String,
    editor: Option<Editor>,
    sent_question: Rc<Question>,
    sent_problems: Vec<Problem>,
    drawn_at: f64,
}

fn example() -> Question {
    let given = Given {
        ready: Some(StartUp { shortest_ms: 25_000, longest_ms: 70_000 }),
        terminate_ms: Some(30_000),
        nodes: Some(Nodes { count: 4, size: Room::default() }),
        free: Room([Some(900), Some(2 << 30)]),
        timeout_ms: Some(300_000),
        available: Some(Needed::Pods(10)),
        ..Given::default()
    };
    Question { text: include_str!("../plan.yaml").to_string(), key: String::new(), given }
}

impl PlannerState {
    /// Takes the planner's fragment out of the address, so that the page opens its own experiment underneath.
    pub(super) fn new() -> PlannerState {
        let saved = storage::read(Area::Tab, QUESTION_KEY).and_then(|text| serde_json::from_str(&text).ok());
        let is_open = take_address() || storage::read(Area::Tab, OPEN_KEY).is_some();
        PlannerState { is_open, question: Rc::new(saved.unwrap_or_else(example)), ..PlannerState::default() }
    }

    pub(super) fn answer(&self) -> &PlanAnswer {
        &self.progress.answer
    }

    pub(super) fn is_busy(&self) -> bool {
        self.progress.is_busy()
    }

    /// While it is open, dropped files and Escape are for the planner.
    pub(super) fn claim(&self, action: Action) -> Action {
        match action {
            Action::Experiments(ExperimentsAction::OpenFiles(files)) if self.is_open => Action::Planner(PlannerAction::OpenFiles(files)),
            Action::Display(DisplayAction::Escape) if self.is_open => Action::Planner(PlannerAction::Close),
            action => action,
        }
    }

    /// The dials of the example say nothing about another Deployment.
    fn set_text(&mut self, text: String) {
        let (example, question) = (example(), Rc::make_mut(&mut self.question));
        let common = text.lines().filter(|line| example.text.lines().any(|other| other == *line)).count();
        if question.given == example.given && (!text.contains("checkout") || common * 2 < text.lines().count()) {
            question.given = Given::default();
        }
        question.text = text;
    }

    fn open_files(&mut self, files: Vec<OpenedFile>) {
        let read =
            |file: OpenedFile| file.text.map(|text| text.text).map_err(|why| format!("{}: {}", file.name, language().translate(&why)));
        match files.into_iter().map(read).collect::<Result<Vec<_>, _>>() {
            Ok(texts) => {
                self.set_text(texts.join("\n---\n"));
                // The same text may follow a file that could not be read.
                self.progress.ask_again();
            }
            Err(message) => self.progress.give_up(Problem { line: 0, message, hints: Vec::new() }),
        }
    }
}

/// Returns whether the address asks for the planner, and removes that from it.
pub(super) fn take_address() -> bool {
    let is_asked = address::fragment().is_some_and(|fragment| fragment == FRAGMENT);
    if is_asked {
        address::replace_fragment("");
    }
    is_asked
}

impl App {
    pub(super) fn act_on_planner(&mut self, ctx: &Context<App>, action: PlannerAction) {
        let state = &mut self.planner;
        let survey = state.answer().survey.clone();
        let (before, plan) = (state.question.clone(), survey.as_ref().map(|survey| &survey.plan));
        state.look.copied = None;
        match action {
            PlannerAction::Open => return self.open_planner(ctx),
            PlannerAction::Close => return self.close_planner(),
            PlannerAction::Edit(text) => state.set_text(text),
            PlannerAction::UseExample => (state.question, state.look.typed) = (Rc::new(example()), None),
            PlannerAction::OpenFiles(files) => state.open_files(files),
            PlannerAction::ChooseDeployment(key) => Rc::make_mut(&mut state.question).key = key,
            PlannerAction::Drag(dial, handle, value) => {
                dial.drag(handle, value, &mut Rc::make_mut(&mut state.question).given, plan);
                state.look.typed = None;
            }
            PlannerAction::Type(dial, text) => {
                let error = dial.enter(&text, &mut Rc::make_mut(&mut state.question).given).err();
                state.look.typed = Some((dial, text, error));
            }
            PlannerAction::LeaveField => _ = state.look.typed.take_if(|(_, _, error)| error.is_none()),
            PlannerAction::Show(strategy) if plan.is_some_and(|plan| strategy < plan.map.strategies.len()) => {
                state.progress.answer.shown = strategy
            }
            PlannerAction::Show(_) => {}
            PlannerAction::Play(strategy) => {
                let seed = survey.as_ref().and_then(|survey| survey.tallies.get(strategy)?.seed());
                return self.play_planned(ctx, plan.zip(seed).map(|(plan, seed)| plan.scenario(strategy, seed, language())));
            }
            PlannerAction::Replay(link) => return self.play_planned(ctx, decode(&link).ok().map(|link| link.into_scenario())),
            PlannerAction::CopyLines => {
                let lines = survey.iter().flat_map(|survey| advice(survey, language()).lines).filter(|line| line.change != Change::Removed);
                let text: String = lines.map(|line| format!("  {}\n", line.text)).collect();
                files::copy(&text, ctx.link().callback(|is_copied| Message::Planner(PlannerMessage::Copied(is_copied))));
            }
            PlannerAction::ToggleManifest => state.look.shows_manifest = !state.look.shows_manifest,
            PlannerAction::ToggleDials => state.look.shows_dials = !state.look.shows_dials,
        }
        if self.planner.question != before {
            self.ask_again(ctx);
        }
        self.dispatch_plan_jobs(ctx);
    }

    /// Takes the manifest of the experiment if the user has worked on it since the last time.
    pub(super) fn open_planner(&mut self, ctx: &Context<App>) {
        self.time.pause();
        self.compare.pause();
        self.experiments.is_open = false;
        let (state, text) = (&mut self.planner, self.manifest.text());
        let is_untouched = self.experiments.is_first_visit && !self.experiments.is_touched;
        if !state.is_open && !is_untouched && ![FIRST_MANIFEST, &state.known_manifest].contains(&text) && text.contains("Deployment") {
            state.set_text(text.to_string());
        }
        state.known_manifest = text.to_string();
        if state.language != language() {
            (state.language, state.progress) = (language(), Progress::default());
        }
        state.is_open = true;
        // Without storage, a reload shows the experiment.
        let _ = storage::write(Area::Tab, OPEN_KEY, "1");
        self.after_drawing.focus = Some(PLAN_TITLE_ID);
        if !state.look.has_editor {
            let link = ctx.link().clone();
            editor::load(move || link.send_message(Message::Planner(PlannerMessage::EditorLoaded)));
        }
        self.ask_again(ctx);
        self.dispatch_plan_jobs(ctx);
    }

    /// Ends all workers, which frees their memory.
    pub(super) fn close_planner(&mut self) {
        let state = &mut self.planner;
        (state.is_open, state.editor) = (false, None);
        state.pool.end_all(&mut state.progress);
        storage::remove(Area::Tab, OPEN_KEY);
    }

    fn play_planned(&mut self, ctx: &Context<App>, scenario: Option<Scenario>) {
        let Some(scenario) = scenario else { return };
        self.close_planner();
        self.compare.close();
        let applied = |step: &Input| if let Command::Apply(manifest) = &step.command { Some(manifest.text().to_string()) } else { None };
        self.planner.known_manifest =
            scenario.steps.iter().rev().filter_map(applied).find(|text| text.contains("Deployment")).unwrap_or_default();
        self.open_scenario(ctx, scenario, false);
        self.after_drawing.focus = Some(PLAY_ID);
    }

    fn ask_again(&mut self, ctx: &Context<App>) {
        let state = &mut self.planner;
        state.progress.ask_again();
        if storage::write(Area::Tab, QUESTION_KEY, &serde_json::to_string(&*state.question).unwrap_or_default()).is_err() {
            // After a reload, an older question would pass for this one.
            storage::remove(Area::Tab, QUESTION_KEY);
        }
        let (jobs, link) = (state.pool.jobs(), ctx.link().clone());
        frames::after(PATIENCE_MS, move || link.send_message(Message::Planner(PlannerMessage::Overdue(jobs))));
    }

    fn dispatch_plan_jobs(&mut self, ctx: &Context<App>) {
        let PlannerState { is_open: true, pool, progress, question, .. } = &mut self.planner else { return };
        pool.dispatch(progress, question, &ctx.link().callback(|(id, reply)| Message::Planner(PlannerMessage::Reply(id, reply))));
    }

    /// Returns whether the planner is to be drawn again.
    pub(super) fn update_planner(&mut self, ctx: &Context<App>, message: PlannerMessage) -> bool {
        let state = &mut self.planner;
        let is_unit = matches!(message, PlannerMessage::Reply(_, Reply::Done(Outcome::Unit(_))));
        match message {
            PlannerMessage::Reply(id, reply) => state.pool.receive(id, reply, &mut state.progress),
            PlannerMessage::Overdue(jobs) => state.pool.end_stale(&jobs, &mut state.progress),
            PlannerMessage::EditorLoaded => state.look.has_editor = true,
            PlannerMessage::Copied(is_copied) => state.look.copied = Some(is_copied),
        }
        self.dispatch_plan_jobs(ctx);
        let (state, now) = (&mut self.planner, frames::now());
        let is_filling = is_unit && state.is_busy() && state.answer().survey.as_ref().is_some_and(|survey| survey.runs() > 1);
        let is_drawn = state.is_open && !(is_filling && now < state.drawn_at + DRAW_EVERY_MS);
        if is_drawn {
            state.drawn_at = now;
        }
        is_drawn
    }

    /// Shows or hides the dialog, and keeps its editor in step.
    pub(super) fn planner_was_drawn(&mut self, ctx: &Context<App>) {
        let state = &mut self.planner;
        dom::show_dialog(PLANNER_ID, state.is_open);
        if state.is_open && state.look.has_editor && state.editor.is_none() {
            let edit = ctx.link().callback(|text| Message::Act(Action::Planner(PlannerAction::Edit(text))));
            state.editor = Editor::mount(PLAN_EDITOR_ID, &state.question.text, edit, Callback::noop(), Callback::noop());
            (state.sent_question, state.sent_problems) = (state.question.clone(), Vec::new());
        }
        let Some(editor) = &state.editor else { return };
        if !Rc::ptr_eq(&state.sent_question, &state.question) {
            editor.set_text(&state.question.text);
            state.sent_question = state.question.clone();
        }
        if state.sent_problems != state.progress.answer.problems {
            state.sent_problems.clone_from(&state.progress.answer.problems);
            let note = |Problem { line, message, hints }: &Problem| Note {
                line: *line,
                column: 0,
                place: place(language(), *line, 0),
                text: message.clone(),
                hint: hints.join("; "),
            };
            editor.set_problems(&state.sent_problems.iter().filter(|problem| problem.line > 0).map(note).collect::<Vec<_>>());
        }
    }
}
