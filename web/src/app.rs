//! The page's one stateful component. Whatever the user does arrives in `update` as an `Action`. Each group of actions has a file in `app/`,
//! with its state and its effects; `app/keyboard.rs` lists the keys that work anywhere.

mod assumptions;
mod compare;
mod course;
mod display;
mod draw;
mod dump;
mod experiments;
mod failures;
mod keyboard;
mod lesson;
mod limits;
mod manifest;
mod messages;
mod next_step;
mod planner;
mod records;
mod release;
mod share;
mod store;
mod terminal;
mod time;

use crate::browser::dom::Layout;
use crate::browser::room::STAGE_ID;
use crate::browser::{address, dom, files, keys, storage};
use crate::check::Findings;
use crate::engine::Engine;
use crate::engine::page::Page;
use crate::words::set_language;
use rollscope_api::release::Release;
use std::rc::Rc;
use yew::prelude::*;

pub(crate) use assumptions::AssumptionsAction;
pub(crate) use compare::{Choice, CompareAction, CompareView, Group, Shared};
pub(crate) use course::handout::Handout;
pub(crate) use course::{CourseAction, CourseMode, CourseState, OpenCourse, SHORT_PATH_FRAGMENT};
pub(crate) use display::panels::{OpenPanels, Panel};
pub(crate) use display::settings::{Settings, Theme};
pub(crate) use display::{DisplayAction, StageChoices};
pub(crate) use dump::{Answer, DumpAction, DumpView};
pub(crate) use experiments::storage::Summary;
pub(crate) use experiments::{ExperimentView, ExperimentsAction, shown_name, storage::ExperimentStorage};
pub(crate) use failures::FailuresAction;
pub(crate) use keyboard::{FocusedElement, action_of_key};
pub(crate) use lesson::drafts::Draft;
pub(crate) use lesson::open::{TEMPLATE, describe, fragment_of, fragment_of_draft};
pub(crate) use lesson::progress::LessonProgress;
pub(crate) use lesson::run::{Phase, RunView};
pub(crate) use lesson::texts::outcome;
pub(crate) use lesson::write::{Writing, WritingAction};
pub(crate) use lesson::{BetLine, LessonAction, LessonView};
pub(crate) use manifest::{EditView, ManifestAction};
pub(crate) use messages::Notice;
pub(crate) use next_step::NextStep;
pub(crate) use planner::{Dial, PlanAnswer, PlannerAction, PlannerLook, Question, Slider};
pub(crate) use records::RecordsAction;
pub(crate) use share::embed::{EmbedChoices, EmbedForm, Readers};
pub(crate) use share::{QrDrawing, ShareAction, SharedLink, qr_code};
pub(crate) use terminal::{CompletionAction, OpenList, TerminalAction};
pub(crate) use time::{FASTEST, SLOWEST, TimeAction};

/// Something that the user does. Each group is a file in `app/`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
    Time(TimeAction),
    Manifest(ManifestAction),
    Terminal(TerminalAction),
    Failures(FailuresAction),
    Assumptions(AssumptionsAction),
    /// Replays the experiment in this release.
    Release(Release),
    Records(RecordsAction),
    Display(DisplayAction),
    Share(ShareAction),
    Experiments(ExperimentsAction),
    Lesson(LessonAction),
    Course(CourseAction),
    Compare(CompareAction),
    Dump(DumpAction),
    Planner(PlannerAction),
}

pub(crate) enum Message {
    /// The user did something with an element.
    Act(Action),
    /// The user pressed a key that works anywhere on the page.
    Key(Action),
    /// While time runs: the milliseconds since the last frame.
    Frame(f64),
    /// Time goes from event to event, because the user prefers reduced motion.
    NextEvent,
    /// There is time to compute the future.
    Idle,
    /// CodeMirror is there, to take the place of the text field.
    EditorLoaded,
    /// The manifest was checked in the background.
    Checked(Findings),
    /// An experiment is being restored, one slice per frame.
    Restore,
    /// A dump is being read or explained, one slice per frame.
    WorkOnDump,
    /// The browser has copied the experiment to the clipboard, or has refused to.
    Copied(bool),
    /// The same for the link.
    LinkCopied(bool),
    /// The page has said long enough that the link is copied.
    CopiedSeen,
    /// Kubernetes' documentation was loaded for this command, or could not be. Then kubectl prints an error.
    DocumentationLoaded(String),
    /// The lesson with this name was loaded. Without a text, there is none.
    LessonLoaded(String, Option<String>),
    /// The author of a lesson has changed nothing since this change.
    AuthorRests(usize),
    /// The work on a plan has gone on.
    Planner(planner::PlannerMessage),
    /// Another link has come into the address.
    AddressChanged,
    /// Another tab has stored or deleted something.
    StorageChanged,
    /// The user switched to another tab or closed the page.
    Hidden,
    /// The layout was folded or unfolded, because the window has another size.
    Folded,
}

pub(crate) struct App {
    engine: Engine,
    /// The view that the components draw. Only `finish_update` sets it.
    page: Rc<Page>,
    time: time::TimeState,
    manifest: manifest::ManifestState,
    terminal: terminal::TerminalState,
    failures: failures::FailuresState,
    last_switch: Option<release::Switch>,
    records: records::RecordsState,
    display: display::DisplayState,
    experiments: experiments::ExperimentsState,
    share: share::ShareState,
    lesson: lesson::LessonState,
    course: CourseState,
    compare: compare::CompareState,
    dump: dump::DumpState,
    planner: planner::PlannerState,
    messages: messages::Messages,
    store: store::Store,
    after_drawing: AfterDrawing,
    /// Sends the user's actions to `update`. Components keep it, so it must not be another one for each drawing.
    act: Callback<Action>,
    /// Calls `App::tab_completes`.
    tab_completes: Callback<usize, bool>,
}

/// Effects that must wait until the page has been drawn.
#[derive(Default)]
struct AfterDrawing {
    /// The id of an element that gets the focus.
    focus: Option<&'static str>,
    /// More than the clock was drawn.
    is_page_new: bool,
}

impl Component for App {
    type Message = Message;
    type Properties = ();

    fn create(ctx: &Context<App>) -> App {
        let store = store::Store::default();
        let (storage, saved) = ExperimentStorage::open(&store);
        let settings = Settings::read();
        set_language(settings.language);
        settings.apply();
        let link = ctx.link().clone();
        let mut app = App {
            engine: Engine::new(Engine::first_experiment()),
            page: Rc::default(),
            time: time::TimeState::default(),
            manifest: manifest::ManifestState::new(ctx),
            terminal: terminal::TerminalState::default(),
            failures: failures::FailuresState::default(),
            last_switch: None,
            records: records::RecordsState::default(),
            display: display::DisplayState::new(settings),
            experiments: experiments::ExperimentsState::new(storage),
            share: share::ShareState::default(),
            lesson: lesson::LessonState::new(),
            course: CourseState::default(),
            compare: compare::CompareState::default(),
            dump: dump::DumpState::default(),
            planner: planner::PlannerState::new(),
            messages: messages::Messages::default(),
            store,
            after_drawing: AfterDrawing::default(),
            act: ctx.link().callback(Message::Act),
            tab_completes: Callback::from(move |caret| link.get_component().is_some_and(|app| app.tab_completes(caret))),
        };
        app.open(ctx, saved);
        if app.planner.is_open {
            app.open_planner(ctx);
        }
        app.follow_run(ctx);
        app.follow_comparison(ctx);
        app.finish_update(Redraw::Page);
        listen(ctx);
        app
    }

    fn update(&mut self, ctx: &Context<App>, message: Message) -> bool {
        let mut redraw = Redraw::Page;
        match message {
            Message::Act(action) => self.act(ctx, action),
            Message::Key(action) => match self.action_here(action) {
                Some(action) => self.act(ctx, action),
                None => return false,
            },
            Message::Frame(milliseconds) => redraw = self.play_frame(milliseconds),
            Message::NextEvent => self.play_next_event(),
            Message::Idle => redraw = self.compute_ahead(),
            Message::EditorLoaded => self.manifest.editor.is_loaded = true,
            Message::Checked(findings) => self.manifest.set_findings(findings),
            Message::Restore => self.restore_slice(ctx),
            Message::WorkOnDump => self.work_on_dump(),
            Message::Copied(is_copied) => self.report_copied(is_copied),
            Message::LinkCopied(is_copied) => self.report_link_copied(ctx, is_copied),
            Message::CopiedSeen => self.share.copied = None,
            Message::DocumentationLoaded(line) => self.run_line(&line),
            Message::LessonLoaded(name, text) => self.open_lesson(ctx, name, text),
            Message::AuthorRests(changes) => self.preview_lesson(ctx, changes),
            Message::Planner(message) => return self.update_planner(ctx, message),
            Message::AddressChanged if planner::take_address() => self.open_planner(ctx),
            Message::AddressChanged => self.follow_address(ctx),
            Message::StorageChanged => self.follow_storage(),
            Message::Hidden => {
                self.time.pause();
                self.compare.pause();
                self.save_again_if_gone();
            }
            Message::Folded => self.display.layout = Layout::read(),
        }
        if self.follow_run(ctx) {
            redraw = Redraw::Page;
        }
        self.follow_comparison(ctx);
        self.finish_update(redraw)
    }

    fn view(&self, _: &Context<App>) -> Html {
        self.draw()
    }

    fn rendered(&mut self, ctx: &Context<App>, _first: bool) {
        self.planner_was_drawn(ctx);
        if !std::mem::take(&mut self.after_drawing.is_page_new) {
            return;
        }
        self.messages.was_drawn();
        self.compute_when_idle(ctx);
        self.update_editor(ctx);
        self.update_terminal();
        self.update_dialogs();
        if let Some(id) = self.after_drawing.focus.take() {
            self.focus(id);
        }
        dom::rescue_focus(STAGE_ID);
    }
}

/// Parts of the page to compute and draw again after an update.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Redraw {
    /// Everything that has changed.
    Page,
    /// Only the clock, while time runs and nothing else changes or is worth drawing.
    Clock,
    /// The change, if any.
    IfChanged,
    /// Nothing yet: the next page is being prepared.
    Nothing,
}

impl App {
    fn act(&mut self, ctx: &Context<App>, action: Action) {
        let action = self.planner.claim(action);
        let Some(action) = self.act_if_comparing(ctx, action) else { return };
        let before = (self.branch_numbers(), self.command_count());
        let given = self.engine.branch().moment().inputs;
        let is_typed = matches!(action, Action::Terminal(_));
        let is_view =
            matches!(action, Action::Display(_) | Action::Experiments(_) | Action::Records(_) | Action::Share(_) | Action::Lesson(_));
        let is_view = is_view || matches!(action, Action::Dump(_));
        let is_command = matches!(action, Action::Manifest(_) | Action::Terminal(_) | Action::Failures(_));
        let only_looks =
            is_view || matches!(action, Action::Planner(_)) || self.experiments.is_from_link && matches!(action, Action::Time(_));
        self.experiments.is_touched |= !only_looks;
        match action {
            Action::Time(action) => self.act_on_time(ctx, action),
            Action::Manifest(action) => self.act_on_manifest(action),
            Action::Terminal(action) => self.act_on_terminal(ctx, action),
            Action::Failures(action) => self.act_on_failures(action),
            Action::Assumptions(action) => self.act_on_assumptions(action),
            Action::Release(release) => self.switch_release(release),
            Action::Records(action) => self.act_on_records(action),
            Action::Display(action) => self.act_on_display(ctx, action),
            Action::Share(action) => self.act_on_share(ctx, action),
            // Branches of another experiment are no news.
            Action::Experiments(action) => return self.act_on_experiments(ctx, action),
            Action::Lesson(action) => return self.act_on_lesson(ctx, action),
            Action::Dump(action) => self.act_on_dump(ctx, action),
            Action::Planner(action) => return self.act_on_planner(ctx, action),
            Action::Course(action) => self.act_on_course(ctx, action),
            Action::Compare(action) => self.act_on_compare(ctx, action),
        }
        if is_command {
            self.refuse_if_too_large(before.0[0], given, is_typed);
        }
        let has_changed = before != (self.branch_numbers(), self.command_count());
        if has_changed && is_command {
            self.follow_changed_deployment();
        }
        self.experiments.is_first_visit &= !has_changed;
        self.experiments.is_touched |= has_changed;
        if self.experiments.is_touched && matches!(self.messages.notice, Some(Notice::FromLink(_))) {
            self.messages.notice = None;
        }
        self.report_branches(&before.0);
    }

    /// Computes the page again, tells screen readers, and saves the experiment. Returns whether there is something to draw.
    fn finish_update(&mut self, redraw: Redraw) -> bool {
        self.follow_release();
        self.follow_applied();
        let page = match redraw {
            Redraw::Nothing => return false,
            Redraw::Clock => self.engine.page_with_new_clock(),
            Redraw::Page | Redraw::IfChanged => self.engine.page(self.selection()),
        };
        if redraw != Redraw::Page && Rc::ptr_eq(&page, &self.page) {
            return false;
        }
        self.after_drawing.is_page_new |= redraw != Redraw::Clock;
        self.page = page;
        self.display.forget_missing_details(&self.page);
        self.terminal.forget_missing_entries(&self.page);
        if redraw == Redraw::Page && self.lesson.is_list_open {
            self.lesson.drafts = Rc::new(Draft::all(&self.store));
        }
        self.report_limit();
        self.announce();
        if self.time.may_save() {
            self.save();
        }
        true
    }
}

fn listen(ctx: &Context<App>) {
    dom::follow_focus();
    keys::listen(ctx.link().callback(Message::Key));
    address::on_fragment_change(ctx.link().callback(|()| Message::AddressChanged));
    dom::on_hidden(ctx.link().callback(|()| Message::Hidden));
    dom::on_fold(ctx.link().callback(|()| Message::Folded));
    dom::on_leaving(ExperimentStorage::mark_left, ExperimentStorage::unmark_left);
    storage::on_change(ctx.link().callback(|()| Message::StorageChanged));
    let link = ctx.link().clone();
    storage::ask_before_closing(Callback::from(move |()| link.get_component().is_some_and(|app| app.store.refusal().is_some())));
    files::listen(ctx.link().callback(|files| Message::Act(Action::Experiments(ExperimentsAction::OpenFiles(files)))));
}
