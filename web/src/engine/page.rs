//! Everything that the components draw from the experiment. `Engine::page` computes it in one place, whenever the experiment or what the
//! user has chosen to see has changed.

pub(crate) mod apply;
pub(crate) mod basis;
pub(crate) mod failures;
pub(crate) mod forecast;
mod incident;
pub(crate) mod progress;
pub(crate) mod records;
pub(crate) mod terminal;
pub(crate) mod timeline;

use super::Engine;
use super::memo::Memo;
use crate::words::language;
use apply::{ApplyOutcome, ImageStart, Preview};
use basis::Basis;
use failures::{FailureChoices, FailuresView};
use forecast::Outlook;
use progress::Progress;
use records::{RecordsChoices, RecordsView};
use rollscope_figure::scene::UNOWNED;
use rollscope_playground::chart::Chart;
use rollscope_playground::explain::{Upcoming, failed_requests};
use rollscope_playground::fixes::Fix;
use rollscope_playground::manifest::Manifest;
use rollscope_playground::time_axis::TimeAxis;
use rollscope_playground::view::{self, DeploymentView, Detail, Snapshot, Subject, WhyDecision};
use rollscope_words::Language;
use std::collections::BTreeSet;
use std::rc::Rc;
use terminal::{EntriesSource, Entry};
use timeline::{BranchView, ChartSource, LookBack, Mark, TimelineSource, TimelineView};

/// The playhead moves at least this far, in per cent of the chart: about a pixel.
const LEAST_MOVE: f64 = 0.05;

/// The part of the experiment that the user has chosen to see.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Selection {
    /// The key of a Deployment, or `UNOWNED`. Any other text stands for the first Deployment.
    pub deployment: String,
    /// The object whose details are open.
    pub details: Option<Subject>,
    pub failures: FailureChoices,
    pub records: RecordsChoices,
    /// Beginnings of quiet times that the chart does not fold, in milliseconds.
    pub unfolded: BTreeSet<u64>,
    /// Terminal entries with a lower index were cleared away.
    pub first_entry: usize,
    /// The `kubectl edit` whose editor is open.
    pub open_edit: Option<Entry>,
    pub draft: Rc<Manifest>,
    /// If the draft can be applied, a trial tells what this would do.
    pub can_apply: bool,
    /// While time runs, there are no trials.
    pub is_playing: bool,
    /// The experiment belongs to an incident that is not solved yet.
    pub hides_cause: bool,
    pub language: Language,
}

/// The view of the page, which the components draw. Large parts are shared, so that a page is cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct Page {
    pub clock: Clock,
    pub snapshot: Rc<Snapshot>,
    /// The index of the Deployment that is shown.
    pub deployment: usize,
    pub details: Option<Rc<Detail>>,
    pub explained: Option<ExplainedAction>,
    /// `None` until it is known.
    pub upcoming: Option<Upcoming>,
    pub outlook: Outlook,
    pub basis: Rc<Basis>,
    /// Changes that have completed the stuck rollout in a copy.
    pub fixes: Rc<[Fix]>,
    pub failed_requests: Option<WhyDecision>,
    pub progress: Progress,
    pub timeline: Rc<TimelineView>,
    pub branches: Rc<Vec<BranchView>>,
    pub failures: Rc<FailuresView>,
    pub records: Rc<RecordsView>,
    pub entries: Rc<Vec<Entry>>,
    /// How many commands and failures there have been until now.
    pub command_count: usize,
    pub is_draft_applied: bool,
    /// The experiment will apply the draft later.
    pub is_draft_planned: bool,
    pub has_changed_since_applied: bool,
    /// Values of the draft that kubectl has changed since it was applied. Apply would set them back.
    pub outdated: Vec<String>,
    /// The effect of applying the draft, once it is known.
    pub apply_outcome: Option<ApplyOutcome>,
    /// Shown as long as there is no Deployment.
    pub preview: Option<Rc<Preview>>,
    /// Namespaces that the draft needs and the cluster does not have.
    pub missing_namespaces: Vec<String>,
    /// How the images of the draft start.
    pub image_starts: Rc<Vec<ImageStart>>,
}

impl Page {
    pub(crate) fn shown_deployment(&self) -> Option<&DeploymentView> {
        self.snapshot.deployments.get(self.deployment)
    }
}

/// Where the page is in time. While time runs fast, only this is computed for every frame.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Clock {
    pub now_millis: u64,
    /// Controller actions until now.
    pub actions: usize,
    /// All controller actions that are known.
    pub known_actions: usize,
    /// How many marks of the timeline are in the past.
    pub passed_marks: usize,
    pub is_at_start: bool,
    pub is_at_end: bool,
    /// The experiment has commands after this moment.
    pub has_commands_ahead: bool,
}

/// The controller action that Why explains.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ExplainedAction {
    /// Counted from 1.
    pub number: usize,
    /// The second of virtual time in which it happened.
    pub second: u64,
}

/// The inputs from which a page was computed, besides the experiment itself.
#[derive(Debug, PartialEq)]
pub(crate) struct PageSource {
    /// `Engine::changes`.
    changes: usize,
    is_future_known: bool,
    /// Set only while time runs, so that the chart grows as the future is computed.
    known_steps: Option<usize>,
    finished_trials: usize,
    selection: Selection,
}

/// The last page, and parts of it that often stay the same while time runs.
#[derive(Default)]
pub(crate) struct PageMemory {
    page: Memo<PageSource, Page>,
    /// Keyed by `Engine::changes` and the language.
    snapshot: Memo<(usize, Language), Snapshot>,
    entries: Memo<EntriesSource, Vec<Entry>>,
    chart: Memo<ChartSource, Chart>,
    timeline: Memo<TimelineSource, TimelineView>,
    look_back: LookBack,
}

impl Engine {
    /// Returns the page for a selection. Nothing is computed if neither the experiment nor the selection has changed.
    pub(crate) fn page(&mut self, selection: Selection) -> Rc<Page> {
        self.update_snapshot(selection.language);
        self.update_page(selection);
        self.set_clock(|clock, last, _| clock != last)
    }

    /// Computes the snapshot or, if that is up to date, the page. Returns `false` if both were up to date.
    pub(crate) fn prepare_page(&mut self, selection: Selection) -> bool {
        self.update_snapshot(selection.language) || self.update_page(selection)
    }

    /// Returns `false` if the snapshot was up to date.
    fn update_snapshot(&mut self, language: Language) -> bool {
        let source = (self.changes(), language);
        if self.memory.snapshot.is_from(&source) {
            return false;
        }
        self.memory.snapshot.set(source, view::snapshot_of(self.branch(), self.branch().steps(), language));
        true
    }

    /// Returns `false` if the page was up to date. Expects an up-to-date snapshot.
    fn update_page(&mut self, selection: Selection) -> bool {
        let source = PageSource {
            changes: self.changes(),
            is_future_known: self.is_future_known(),
            known_steps: selection.is_playing.then(|| self.branch().known_steps().len()),
            finished_trials: self.finished_trials(),
            selection,
        };
        if self.memory.page.is_from(&source) {
            return false;
        }
        let page = self.compute_page(&source);
        let page = if source.selection.hides_cause { page.without_cause() } else { page };
        // Computing the page may have started other trials.
        self.memory.page.set(PageSource { finished_trials: self.finished_trials(), ..source }, page);
        true
    }

    fn finished_trials(&self) -> usize {
        self.trials.finished() + self.fixes.search.found().len()
    }

    /// Returns the last page with a new clock, which is fast enough for every frame. It is the same page if nobody would see a difference.
    pub(crate) fn page_with_new_clock(&mut self) -> Rc<Page> {
        self.set_clock(|clock, last, axis| {
            let is_same_second = clock.now_millis / 1_000 == last.now_millis / 1_000;
            let moved_by = (axis.place(clock.now_millis) - axis.place(last.now_millis)).abs();
            moved_by >= LEAST_MOVE || !is_same_second || clock != Clock { now_millis: clock.now_millis, ..last }
        })
    }

    /// Gives the last page a new clock if it differs enough from the last one.
    fn set_clock(&mut self, differs: impl Fn(Clock, Clock, &TimeAxis) -> bool) -> Rc<Page> {
        let last = self.memory.page.value();
        let clock = self.clock(&last.timeline);
        if differs(clock, last.clock, &last.timeline.axis) {
            let page = Page { clock, ..Page::clone(last) };
            self.memory.page.update(page);
        }
        self.memory.page.value().clone()
    }

    fn compute_page(&mut self, source: &PageSource) -> Page {
        let PageSource { is_future_known, selection, .. } = source;
        let snapshot = self.memory.snapshot.value().clone();
        let key = self.charted_deployment(&snapshot, &selection.deployment);
        let branch = self.experiment.branch();
        self.memory.look_back.update(branch, self.memory.timeline.value().axis.start());
        let timeline_source = TimelineSource::new(branch, &key, self.memory.look_back, selection.unfolded.clone());
        let timeline = self.memory.timeline.get(timeline_source, |source| timeline::timeline(branch, source, &mut self.memory.chart));
        let entries = EntriesSource::new(branch, selection.first_entry, selection.open_edit.clone());
        let outlook = self.outlook(&key, *is_future_known);
        let failures = self.failures(selection, &snapshot, &outlook);
        let (is_draft_applied, has_changed_since_applied) = (self.is_applied(&selection.draft), self.has_changed_since_applied());
        let wants_trial = selection.can_apply && (!is_draft_applied || has_changed_since_applied);
        let explained_step = snapshot.why.as_ref().map(|why| why.step);
        let apply_outcome = self.try_to_apply(&selection.draft, &key, wants_trial);
        let fixes = self.fixes(snapshot.deployments.iter().find(|deployment| deployment.key == key));
        let branch = self.experiment.branch();
        Page {
            basis: Rc::new(self.basis(&key)),
            fixes: fixes.into(),
            failed_requests: failed_requests(branch, &key, language()),
            clock: self.clock(&timeline),
            deployment: snapshot.deployments.iter().position(|deployment| deployment.key == key).unwrap_or(0),
            details: selection.details.as_ref().and_then(|subject| view::detail(branch, &snapshot, subject, language())).map(Rc::new),
            explained: explained_step.map(|step| ExplainedAction {
                number: branch.actions().partition_point(|&action| action <= step),
                second: branch.known_steps()[step].at.millis() / 1_000,
            }),
            upcoming: self.upcoming(&snapshot.deployments, &outlook),
            progress: self.progress(&outlook),
            outlook,
            branches: Rc::new(timeline::branches(&self.experiment)),
            failures: Rc::new(failures),
            records: Rc::new(records::records(branch, selection.records.clone(), explained_step)),
            entries: self.memory.entries.get(entries, |source| terminal::entries(branch, source)),
            command_count: branch.done().count(),
            is_draft_applied,
            is_draft_planned: self.is_planned(&selection.draft),
            has_changed_since_applied,
            outdated: self.outdated(&selection.draft),
            missing_namespaces: selection.draft.missing_namespaces(branch.cluster()),
            // In a lesson, it is not up to the learner how an image starts.
            image_starts: Rc::new(if self.experiment.is_lesson { Vec::new() } else { self.image_starts(&selection.draft) }),
            preview: if snapshot.deployments.is_empty() && branch.next_input().is_none() {
                self.preview(&selection.draft, apply_outcome.as_ref()).map(Rc::new)
            } else {
                None
            },
            apply_outcome,
            timeline,
            snapshot,
        }
    }

    /// The key of the Deployment in the chart: the one that is shown or, before there is one, the first that will be created.
    fn charted_deployment(&self, snapshot: &Snapshot, key: &str) -> String {
        let chosen = snapshot.deployments.iter().find(|deployment| deployment.key == key);
        let shown = chosen.or(snapshot.deployments.first()).map(|deployment| deployment.key.clone());
        let first =
            || self.branch().samples().iter().find_map(|sample| sample.deployments.first()).map(|deployment| deployment.key.clone());
        shown.or_else(first).unwrap_or_default()
    }

    fn clock(&self, timeline: &TimelineView) -> Clock {
        let branch = self.branch();
        let (now_millis, here, steps) = (branch.now().millis(), branch.moment(), branch.steps().len());
        let has_passed = |mark: &Mark| mark.at <= now_millis && mark.moment.is_none_or(|moment| moment.inputs <= here.inputs);
        Clock {
            now_millis,
            actions: branch.actions().partition_point(|&action| action < steps),
            known_actions: branch.actions().len(),
            passed_marks: timeline.marks.partition_point(has_passed),
            is_at_start: branch.now() == branch.config().start() && here.inputs == 0,
            is_at_end: self.is_at_end(),
            has_commands_ahead: here.inputs < branch.inputs().len(),
        }
    }
}

/// The Deployment with this key, or else the first one. Objects without a Deployment are shown as if they had one.
pub(crate) fn shown_deployment<'a>(snapshot: &'a Snapshot, key: &str) -> Option<&'a DeploymentView> {
    let unowned = snapshot.loose.as_ref();
    if key == UNOWNED && unowned.is_some() {
        return unowned;
    }
    let chosen = snapshot.deployments.iter().find(|deployment| deployment.key == key);
    chosen.or(snapshot.deployments.first()).or(unowned)
}
