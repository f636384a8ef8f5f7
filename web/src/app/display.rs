//! How the page looks: grouping and marks on the stage, open details, panels, dialogs, and the user's settings.

pub(super) mod panels;
pub(super) mod settings;

use super::{Action, App, Message, OpenPanels};
use crate::browser::dom::{self, Layout};
use crate::browser::translations;
use crate::components::{DETAIL_ID, DUMP_ID, EXPERIMENTS_ID, HELP_ID, HELP_LANGUAGE_ID, INPUT_ID, LANGUAGE_ID, LESSONS_ID, SHARE_ID};
use crate::engine::page::{Page, shown_deployment};
use crate::words::set_language;
use panels::Panel;
use rollscope_playground::scenario::Grouping;
use rollscope_playground::view::{PodState, PodView, Subject, changed_deployments};
use rollscope_words::Language;
use settings::{Settings, Theme};
use yew::Context;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum DisplayAction {
    GroupBy(Grouping),
    /// Marks the Pods in a state on the stage, or removes the mark.
    MarkState(PodState),
    /// Moves the keyboard's cursor to a Pod.
    PointAt(String),
    OpenDetails(Subject),
    CloseDetails,
    /// Shows the Deployment with this key.
    ShowDeployment(String),
    OpenPanel(Panel),
    /// Opens a panel, or closes it if it is open.
    TogglePanel(Panel),
    NextTheme,
    SetTheme(Theme),
    /// Makes everything larger, for a projector.
    SetProjector(bool),
    SetLanguage(Language),
    /// The texts of this language are loaded.
    Speak(Language),
    /// Enables or disables keys without Ctrl, such as F and the arrows.
    SetSingleKeys(bool),
    ToggleHelp,
    CloseNotice,
    CloseStatus,
    /// Closes what is open: a dialog, the details, an aimed failure, a mark. If there is nothing, removes the focus.
    Escape,
}

/// The user's choices on the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StageChoices {
    /// The key of the Deployment that is shown; empty for the first one.
    pub deployment: String,
    pub grouping: Grouping,
    /// The state whose Pods are marked.
    pub marked: Option<PodState>,
    /// The Pod that has the keyboard focus.
    pub pointed: Option<String>,
}

impl StageChoices {
    /// The index of the Pod under the cursor, if it is one of these.
    pub(crate) fn pointed_in(&self, pods: &[PodView]) -> Option<usize> {
        let pointed = self.pointed.as_ref()?;
        pods.iter().position(|pod| pod.name == *pointed)
    }
}

pub(super) struct DisplayState {
    pub(super) settings: Settings,
    pub(super) layout: Layout,
    pub(super) stage: StageChoices,
    /// The object whose details are open.
    pub(super) details: Option<Subject>,
    /// The element with the keyboard's focus from which the details were opened.
    opener: Option<dom::Focused>,
    is_help_open: bool,
}

impl DisplayState {
    pub(super) fn new(settings: Settings) -> DisplayState {
        DisplayState { settings, layout: Layout::read(), stage: StageChoices::default(), details: None, opener: None, is_help_open: false }
    }

    /// The details close when their object is gone.
    pub(super) fn forget_missing_details(&mut self, page: &Page) {
        if page.details.is_none() {
            self.details = None;
        }
    }
}

impl App {
    pub(super) fn act_on_display(&mut self, ctx: &Context<App>, action: DisplayAction) {
        let stage = &mut self.display.stage;
        match action {
            DisplayAction::GroupBy(grouping) => stage.grouping = grouping,
            DisplayAction::MarkState(state) => stage.marked = Some(state).filter(|state| stage.marked != Some(*state)),
            DisplayAction::PointAt(pod) => stage.pointed = Some(pod),
            DisplayAction::ShowDeployment(key) => stage.deployment = key,
            DisplayAction::OpenDetails(subject) => {
                if let Subject::Pod(key) = &subject {
                    stage.pointed = key.rsplit('/').next().map(str::to_string);
                }
                self.open_details(subject);
            }
            DisplayAction::CloseDetails => self.close_details(),
            DisplayAction::OpenPanel(panel) | DisplayAction::TogglePanel(panel) if self.lesson.hides_cause() && panel.names_causes() => {}
            DisplayAction::OpenPanel(panel) => self.open_panel(panel),
            DisplayAction::TogglePanel(panel) => {
                let layout = self.layout();
                self.change_panels(|panels| panels.toggle(panel, layout));
                self.after_drawing.focus = (panel == Panel::Kubectl && self.panels().has(panel)).then_some(INPUT_ID);
            }
            DisplayAction::NextTheme => self.change_settings(|settings| settings.theme = settings.theme.next()),
            DisplayAction::SetTheme(theme) => self.change_settings(|settings| settings.theme = theme),
            DisplayAction::SetProjector(is_projector) => self.change_settings(|settings| settings.is_projector = is_projector),
            DisplayAction::SetSingleKeys(are_on) => self.change_settings(|settings| settings.has_single_keys = are_on),
            DisplayAction::SetLanguage(language) => {
                let speak = ctx.link().callback(|language| Message::Act(Action::Display(DisplayAction::Speak(language))));
                translations::load(language, move || speak.emit(language));
            }
            DisplayAction::Speak(language) => {
                self.speak(language);
                self.translate_lesson(ctx);
            }
            DisplayAction::ToggleHelp => self.display.is_help_open = !self.display.is_help_open,
            DisplayAction::CloseNotice => self.messages.notice = None,
            DisplayAction::CloseStatus => self.messages.close_line(),
            DisplayAction::Escape => self.escape(),
        }
    }

    /// Shows the Deployment that the user has just created or changed, unless it is shown already.
    pub(super) fn follow_changed_deployment(&mut self) {
        let (before, chosen) = (&self.page.snapshot, &self.display.stage.deployment);
        let changed = changed_deployments(before, self.engine.branch().cluster());
        let is_shown = |key: &String| key == chosen || shown_deployment(before, chosen).is_some_and(|shown| shown.key == *key);
        if !changed.iter().any(is_shown) {
            self.display.stage.deployment = changed.into_iter().next().unwrap_or_else(|| chosen.clone());
        }
    }

    pub(super) fn open_panel(&mut self, panel: Panel) {
        if self.panels().last() != Some(panel) {
            self.change_panels(|panels| panels.open(panel));
        }
    }

    /// The open panels. Lessons have their own.
    pub(super) fn panels(&self) -> &OpenPanels {
        if self.lesson.is_open() { &self.lesson.panels } else { &self.display.settings.panels }
    }

    fn change_panels(&mut self, change: impl FnOnce(&mut OpenPanels)) {
        if self.lesson.is_open() {
            change(&mut self.lesson.panels);
        } else {
            self.change_settings(|settings| change(&mut settings.panels));
        }
    }

    /// The layout of the panels. Beside a lesson, there is room for one.
    pub(super) fn layout(&self) -> Layout {
        let layout = self.display.layout;
        Layout { has_one_panel: layout.has_one_panel || self.lesson.is_open(), ..layout }
    }

    pub(super) fn change_settings(&mut self, change: impl FnOnce(&mut Settings)) {
        let before = self.display.settings.clone();
        change(&mut self.display.settings);
        self.display.settings.apply();
        self.display.settings.save(&before);
    }

    fn speak(&mut self, language: Language) {
        if language == self.display.settings.language {
            return;
        }
        set_language(language);
        self.change_settings(|settings| settings.language = language);
        self.check_manifest();
        self.messages.status = None;
        // The page is drawn from scratch, because all of its texts change.
        self.manifest.editor.unmount();
        self.after_drawing.focus = Some(if self.display.is_help_open { HELP_LANGUAGE_ID } else { LANGUAGE_ID });
    }

    fn escape(&mut self) {
        if self.close_share() {
            return;
        }
        if self.dump.is_open() {
            self.dump.close();
        } else if self.display.is_help_open || self.experiments.is_open || self.lesson.is_list_open {
            (self.display.is_help_open, self.experiments.is_open, self.lesson.is_list_open) = (false, false, false);
        } else if self.compare.is_open() {
            self.escape_comparison();
        } else if self.display.details.is_some() {
            self.close_details();
        } else if !self.cancel_aim() && self.display.stage.marked.take().is_none() {
            dom::blur();
        }
    }

    /// Whoever opens details with the keyboard finds the focus in them, and back where it was when they close.
    fn open_details(&mut self, subject: Subject) {
        // They have the maximum, and the order in which Pods are deleted, and why each object is as it is.
        if self.lesson.hides_run() || self.lesson.hides_cause() {
            return;
        }
        if self.display.details.is_none() {
            self.display.opener = dom::keyboard_focus();
        }
        // The buttons of a node's card open its Pods, and are gone afterwards.
        let replaces_node = matches!(self.display.details, Some(Subject::Node(_))) && dom::keyboard_focus().is_some();
        if self.display.opener.is_some() || self.display.layout.is_phone || replaces_node {
            self.after_drawing.focus = Some(DETAIL_ID);
        }
        self.display.details = Some(subject);
    }

    fn close_details(&mut self) {
        self.display.details = None;
        if let Some(opener) = self.display.opener.take() {
            opener.focus();
        }
    }

    /// Opens and closes the dialogs, which only the browser can do.
    pub(super) fn update_dialogs(&self) {
        dom::show_dialog(HELP_ID, self.display.is_help_open);
        dom::show_dialog(EXPERIMENTS_ID, self.experiments.is_open);
        dom::show_dialog(LESSONS_ID, self.lesson.is_list_open);
        dom::show_dialog(DUMP_ID, self.dump.is_open());
        dom::show_dialog(SHARE_ID, self.share.link.is_some());
    }
}
