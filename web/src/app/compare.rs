//! Compare: two to four runs in place of the stage. It has a time of its own and changes nothing, so leaving it returns to the same moment.

mod candidates;
mod time;

use super::{Action, App, DisplayAction, ExperimentsAction, Message, Panel, TimeAction};
use crate::browser::frames::{Frames, time_limit};
use crate::browser::room::STAGE_ID;
use crate::components::{CHOICES_ID, CHOOSE_ID};
use crate::words::{language, t};
use candidates::{Candidates, Source};
pub(crate) use candidates::{Choice, Group};
use rollscope_playground::branch::Branch;
use rollscope_playground::compare::{Base, Comparison, LETTERS, Runs};
use rollscope_playground::view::SimTime;
use rollscope_words::Language;
use std::rc::Rc;
use yew::prelude::*;

/// How long the runs may be computed in one frame, in milliseconds.
const SLICE_MS: f64 = 12.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum CompareAction {
    /// Compares the branches, or offers variations if there is only one.
    Branches,
    /// Offers variations of the next change.
    Variations,
    Close,
    /// Shows the choice of runs in place of the table, or the table again.
    Choose(bool),
    /// Adds the candidate with this index, or takes it away.
    Toggle(usize),
    /// Leaves with the run of this index as the branch that is shown.
    OpenRun(usize),
    Time(TimeAction),
    /// While time runs: the milliseconds since the last frame.
    Frame(f64),
    /// There is time to compute runs.
    Compute,
}

#[derive(Default)]
pub(super) struct CompareState {
    open: Option<OpenComparison>,
    /// The runs of a link whose first one is being restored.
    pub(super) linked: Option<Runs>,
}

struct OpenComparison {
    candidates: Candidates,
    /// The last one that was computed. It stays while another choice of runs is being played.
    shown: Option<Result<Shared, Failed>>,
    is_outdated: bool,
    now: SimTime,
    is_choosing: bool,
    playing: Option<Frames>,
    computing: Option<Frames>,
    /// `Engine::changes` when it was opened.
    changes: usize,
}

/// The reason why there is no comparison, in every language.
type Failed = Rc<dyn Fn(Language) -> String>;

/// Equal only to itself, so that components need not look into it.
#[derive(Clone, Debug)]
pub(crate) struct Shared(pub Rc<Comparison>);

impl PartialEq for Shared {
    fn eq(&self, other: &Shared) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CompareView {
    /// `None` until the runs have been played.
    pub shown: Option<Result<Shared, String>>,
    pub is_outdated: bool,
    pub now: SimTime,
    pub is_playing: bool,
    /// The number of runs that are chosen.
    pub count: usize,
    /// `None` while the table is shown.
    pub choices: Option<Rc<Vec<Choice>>>,
}

impl CompareState {
    pub(super) fn is_open(&self) -> bool {
        self.open.is_some()
    }

    pub(super) fn close(&mut self) {
        self.open = None;
    }

    /// Returns the runs that are shown, and their time.
    pub(super) fn shown(&self) -> Option<(&Comparison, SimTime)> {
        let open = self.open.as_ref()?;
        let Shared(comparison) = open.shown.as_ref()?.as_ref().ok()?;
        Some((comparison, comparison.within(open.now)))
    }

    pub(super) fn view(&self) -> Option<CompareView> {
        let open = self.open.as_ref()?;
        Some(CompareView {
            shown: open.shown.clone().map(|shown| shown.map_err(|failed| failed(language()))),
            is_outdated: open.is_outdated,
            now: self.shown().map_or(open.now, |(_, now)| now),
            is_playing: open.playing.is_some(),
            count: open.candidates.chosen.len(),
            choices: open.is_choosing.then(|| Rc::new(open.candidates.choices())),
        })
    }
}

impl App {
    /// Carries out what an action means in a comparison. Returns the action if it concerns the rest of the page.
    pub(super) fn act_if_comparing(&mut self, ctx: &Context<App>, action: Action) -> Option<Action> {
        match action {
            Action::Compare(action) => self.act_on_compare(ctx, action),
            action if !self.compare.is_open() => return Some(action),
            Action::Time(action) => self.act_on_compare(ctx, CompareAction::Time(action)),
            // The keys of the first four panels open the runs.
            Action::Display(DisplayAction::TogglePanel(panel)) => {
                let index = Panel::ALL.iter().position(|other| *other == panel).unwrap_or_default();
                self.act_on_compare(ctx, CompareAction::OpenRun(index));
            }
            Action::Terminal(_) => {}
            action => {
                match action {
                    Action::Experiments(ExperimentsAction::OpenFiles(_)) => self.compare.close(),
                    Action::Share(_) => self.compare.pause(),
                    _ => {}
                }
                return Some(action);
            }
        }
        None
    }

    pub(super) fn act_on_compare(&mut self, ctx: &Context<App>, action: CompareAction) {
        let Some(open) = &mut self.compare.open else {
            let count = self.engine.experiment().branches().len();
            let others = (0..count).rev().filter(|index| *index != self.engine.experiment().current());
            let mut latest: Vec<usize> = others.take(LETTERS.len() - 1).chain([self.engine.experiment().current()]).collect();
            latest.sort_unstable();
            return match action {
                CompareAction::Branches if count > 1 => self.open_comparison(latest, None),
                CompareAction::Branches | CompareAction::Variations => self.open_comparison(Vec::new(), None),
                _ => {}
            };
        };
        match action {
            CompareAction::Branches | CompareAction::Variations => self.show_choices(true),
            CompareAction::Close => self.leave_comparison(),
            CompareAction::Choose(is_choosing) => self.show_choices(is_choosing),
            CompareAction::Toggle(index) => open.is_outdated |= open.candidates.toggle(index),
            CompareAction::OpenRun(index) => self.open_run(index),
            CompareAction::Time(action) => self.move_in_comparison(ctx, &action),
            CompareAction::Frame(milliseconds) => self.compare.play_frame(milliseconds),
            CompareAction::Compute => self.compute_runs(),
        }
    }

    /// Compares these branches. Without any, it begins with the next change alone.
    fn open_comparison(&mut self, branches: Vec<usize>, change_at: Option<SimTime>) {
        if self.lesson.is_open() {
            return;
        }
        self.time.pause();
        self.cancel_aim();
        self.check_manifest();
        let (like, draft) = (self.scenario_for_link().0, self.manifest.parsed());
        let draft = (self.manifest.can_apply() && self.has_new_draft()).then_some(draft.as_ref());
        let chosen = &self.display.stage.deployment;
        let deployment = self.page.snapshot.deployments.get(self.page.deployment).map(|shown| &shown.key).filter(|_| chosen.is_empty());
        let base = Base::of_next_change(self.engine.experiment(), deployment.unwrap_or(chosen), draft, &like);
        if base.is_none() && branches.is_empty() {
            return self.show_status(t("Nothing to compare yet: apply a manifest with a Deployment first.").to_string());
        }
        let is_choosing = branches.len() < 2;
        self.compare.open = Some(OpenComparison {
            candidates: Candidates::new(self.engine.experiment(), like, base, branches, change_at),
            shown: None,
            is_outdated: true,
            now: self.engine.branch().now(),
            is_choosing,
            playing: None,
            computing: None,
            changes: self.engine.changes(),
        });
        self.messages.status = None;
        self.after_drawing.focus = Some(if is_choosing { CHOICES_ID } else { STAGE_ID });
    }

    /// Adds the other runs of a link as branches to its first one, which has just been opened.
    pub(super) fn show_linked_comparison(&mut self, is_from_link: bool) {
        let Some(runs) = self.compare.linked.take().filter(|_| is_from_link) else { return };
        let forked_at = runs.change_at.unwrap_or_default();
        let others = runs.scenarios.into_iter().skip(1).map(|scenario| self.engine.change().add_branch(scenario, forked_at));
        let branches = [0].into_iter().chain(others).collect();
        self.page = Rc::default();
        self.open_comparison(branches, runs.change_at);
    }

    fn show_choices(&mut self, is_choosing: bool) {
        if let Some(open) = &mut self.compare.open {
            open.is_choosing = is_choosing;
            self.after_drawing.focus = Some(if is_choosing { CHOICES_ID } else { CHOOSE_ID });
        }
    }

    /// Closes the choice of runs, or else the comparison.
    pub(super) fn escape_comparison(&mut self) {
        match &self.compare.open {
            Some(open) if open.is_choosing && open.candidates.chosen.len() > 1 => self.show_choices(false),
            _ => self.leave_comparison(),
        }
    }

    fn leave_comparison(&mut self) {
        self.compare.close();
        self.after_drawing.focus = Some(STAGE_ID);
    }

    fn open_run(&mut self, index: usize) {
        let Some((open, (comparison, now))) = self.compare.open.as_ref().filter(|open| !open.is_outdated).zip(self.compare.shown()) else {
            return;
        };
        let Some(run) = comparison.runs.get(index) else { return };
        let (scenario, deployment, from) = (run.played.scenario.clone(), run.deployment.clone(), run.measured.from);
        let is_same = |branch: &Branch| branch.inputs() == scenario.steps && *branch.config() == scenario.config;
        let existing = match open.candidates.source_of_run(index) {
            Source::Branch(branch, _) => Some(*branch),
            Source::Base | Source::Offer(_) => self.engine.experiment().branches().iter().position(is_same),
        };
        let before = self.branch_numbers();
        let experiment = self.engine.change();
        let branch = existing.unwrap_or_else(|| experiment.add_branch(scenario, from));
        experiment.switch(branch);
        experiment.branch_mut().seek(now);
        self.display.stage.deployment = deployment;
        self.experiments.is_touched |= existing.is_none();
        self.experiments.is_first_visit &= existing.is_some();
        self.leave_comparison();
        self.announce_moment(None);
        self.report_branches(&before);
    }

    fn compute_runs(&mut self) {
        let Some(open) = &mut self.compare.open else { return };
        let go_on = &mut time_limit(SLICE_MS);
        if !open.candidates.play_chosen(self.engine.experiment(), go_on) {
            return;
        }
        if std::mem::take(&mut open.is_outdated) {
            let failed = |hint| Rc::new(move |language: Language| language.translate(&hint)) as Failed;
            open.shown = Some(open.candidates.compare().map(|comparison| Shared(Rc::new(comparison))).map_err(failed));
        }
        if !open.is_choosing || open.candidates.play_others(self.engine.experiment(), go_on) {
            open.computing = None;
        }
    }

    /// Closes a comparison whose experiment has changed, and starts to compute the runs that are missing.
    pub(super) fn follow_comparison(&mut self, ctx: &Context<App>) {
        self.compare.open.take_if(|open| open.changes != self.engine.changes());
        if let Some(open) = &mut self.compare.open
            && open.computing.is_none()
            && (open.is_outdated || open.is_choosing && !open.candidates.play_others(self.engine.experiment(), &mut || false))
        {
            open.computing = Some(Frames::start(ctx.link().callback(|_| Message::Act(Action::Compare(CompareAction::Compute)))));
        }
    }
}
