//! The timeline: the chart of Pods, the user's commands, the controllers' actions, and the branches.

use super::apply::start_up_label;
use super::failures::injection_label;
use crate::engine::memo::Memo;
use crate::words::{language, t, tf};
use rollscope_api::release::Release;
use rollscope_playground::branch::Branch;
use rollscope_playground::chart::{Chart, ShownTime, chart, time_axis};
use rollscope_playground::command::{Command, Input};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::failures::Injection;
use rollscope_playground::headline::headline;
use rollscope_playground::records::Moment;
use rollscope_playground::requests::Losses;
use rollscope_playground::series::Sample;
use rollscope_playground::simulation::Done;
use rollscope_playground::time_axis::TimeAxis;
use rollscope_playground::view::SetKind;
use rollscope_playground::view::{SimTime, clock, version};
use rollscope_words::{Language, key};
use std::collections::BTreeSet;
use std::rc::Rc;

/// While time is played, the timeline is computed again after this many milliseconds.
const PLAYED_STEP: u64 = 5_000;

/// The timeline. Times are in milliseconds.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct TimelineView {
    pub axis: TimeAxis,
    /// Commands, failures and the ends of rollouts, in order of time.
    pub marks: Vec<Mark>,
    pub ticks: Vec<Tick>,
    pub chart: Rc<Chart>,
    /// The requests within the axis, if the Deployment has a Service.
    pub requests: Option<Losses>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Mark {
    pub at: u64,
    pub label: String,
    pub kind: MarkKind,
    /// The moment after a command or failure.
    pub moment: Option<Moment>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MarkKind {
    /// A manifest or a command.
    #[default]
    Command,
    /// A failure, or its end.
    Failure,
    /// The end of a rollout.
    Complete,
    /// The progress deadline passes.
    Deadline,
}

/// A second in which controllers acted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tick {
    pub second: u64,
    /// How many actions there were.
    pub count: usize,
    /// The moment after the first of them.
    pub moment: Moment,
}

/// A branch in the menu.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct BranchView {
    pub number: usize,
    /// Where it begins: `from 1:30`.
    pub from: String,
    /// `None` if all branches have the same one.
    pub release: Option<Release>,
    /// The first command that other branches do not have.
    pub first_command: Option<String>,
    pub is_current: bool,
}

/// The inputs from which a chart was computed. They stay the same while a known future is played.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ChartSource {
    deployment: String,
    branch: usize,
    inputs: usize,
    actions: usize,
    samples: usize,
    last_sample: Option<Rc<Sample>>,
}

/// The inputs from which a timeline was computed.
#[derive(Debug, PartialEq)]
pub(crate) struct TimelineSource {
    chart: ChartSource,
    shown: ShownTime,
    /// Requests may change although no count of Pods does.
    last_change: SimTime,
    language: Language,
}

/// Decides where the chart begins: shortly before the last rollout at the time when the user changed something. It stays there while time
/// runs. Going back further moves it back.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LookBack {
    branch: usize,
    inputs: usize,
    /// In milliseconds.
    at: u64,
}

impl LookBack {
    /// `start` is where the chart begins now.
    pub(super) fn update(&mut self, branch: &Branch, start: u64) {
        let (number, inputs, now) = (branch.number(), branch.inputs().len(), branch.now().millis());
        if (self.branch, self.inputs) != (number, inputs) || now <= start {
            *self = LookBack { branch: number, inputs, at: now };
        }
    }
}

impl TimelineSource {
    pub(super) fn new(branch: &Branch, deployment: &str, look_back: LookBack, unfolded: BTreeSet<u64>) -> TimelineSource {
        let played_until = branch.played_until().millis() / PLAYED_STEP * PLAYED_STEP;
        let chart = ChartSource {
            deployment: deployment.to_string(),
            branch: branch.number(),
            inputs: branch.inputs().len(),
            actions: branch.actions().len(),
            samples: branch.samples().len(),
            last_sample: branch.samples().last().cloned(),
        };
        TimelineSource {
            chart,
            shown: ShownTime { looked_back_at: look_back.at, played_until, unfolded },
            last_change: branch.last_change(),
            language: language(),
        }
    }
}

pub(super) fn timeline(branch: &Branch, source: &TimelineSource, last_chart: &mut Memo<ChartSource, Chart>) -> TimelineView {
    let chart = last_chart.get(source.chart.clone(), |source| chart(branch.samples(), &source.deployment));
    let axis = time_axis(branch, &chart, &source.shown);
    let mark = |label: &'static str, kind: MarkKind| move |&at: &u64| Mark { at, label: t(label).to_string(), kind, moment: None };
    let (recoveries, completions): (Vec<u64>, Vec<u64>) = chart.completions.iter().partition(|at| chart.recoveries.contains(at));
    let recoveries = recoveries.iter().map(mark(key("all available"), MarkKind::Complete));
    let completions = completions.iter().map(mark(key("complete"), MarkKind::Complete));
    let deadlines = chart.deadlines.iter().map(mark(key("deadline"), MarkKind::Deadline));
    let all = command_marks(branch, &source.chart.deployment).into_iter().chain(completions).chain(recoveries).chain(deadlines);
    let mut marks: Vec<Mark> = all.filter(|mark| (axis.start()..=axis.end()).contains(&mark.at)).collect();
    marks.sort_by_key(|mark| mark.at);
    let requests = branch.losses(&source.chart.deployment, SimTime::from_millis(axis.start()), SimTime::from_millis(axis.end()));
    TimelineView { ticks: ticks(branch, &axis), marks, chart, axis, requests }
}

/// A mark for each command that may matter for a Deployment, those still to come too.
fn command_marks(branch: &Branch, deployment: &str) -> Vec<Mark> {
    let has_failed = |done: &Done| matches!(done, Done::Kubectl(process) if process.exit.is_some_and(|code| code != 0));
    let failed: Vec<bool> = branch.done().map(|(_, done)| has_failed(done)).collect();
    let is_shown = |(index, input): &(usize, &Input)| input.command.changes() && branch.concerns(*index, deployment);
    let marks = branch.inputs().iter().enumerate().filter(is_shown).map(|(index, input)| {
        let (label, kind) = label(branch, input, deployment);
        let label = match &input.command {
            _ if !failed.get(index).is_some_and(|failed| *failed) => label,
            Command::Apply(_) => tf("{}: failed", &[&"apply"]),
            _ => tf("{}: failed", &[&label]),
        };
        Mark { at: input.at.millis(), label, kind, moment: branch.after_input(index) }
    });
    marks.collect()
}

fn ticks(branch: &Branch, axis: &TimeAxis) -> Vec<Tick> {
    let mut ticks: Vec<Tick> = Vec::new();
    for &action in branch.actions() {
        let second = branch.known_steps()[action].at.millis() / 1_000;
        match ticks.last_mut() {
            _ if second * 1_000 < axis.start() => {}
            _ if second * 1_000 > axis.end() => break,
            Some(last) if last.second == second => last.count += 1,
            _ => ticks.push(Tick { second, count: 1, moment: branch.after_step(action) }),
        }
    }
    ticks
}

pub(super) fn branches(experiment: &Experiment) -> Vec<BranchView> {
    let has_several_releases = experiment.branches().iter().any(|other| other.config().release != experiment.branch().config().release);
    let view = |(index, branch): (usize, &Branch)| BranchView {
        release: has_several_releases.then_some(branch.config().release),
        number: branch.number(),
        from: branch.forked_at().map_or_else(|| t("from the start").to_string(), |at| tf("from {}", &[&clock(at)])),
        first_command: experiment.first_difference(index).map(|input| label(branch, input, "").0),
        is_current: index == experiment.current(),
    };
    experiment.branches().iter().enumerate().map(view).collect()
}

/// The name of a command that is still to come: `apply v3`, `rollout undo`.
pub(crate) fn planned_label(command: &Command) -> String {
    match command {
        Command::Apply(manifest) if !manifest.is_auxiliary() => {
            tf("apply {}", &[&manifest.main_image("").map(version).unwrap_or_default()]).trim_end().to_string()
        }
        Command::Inject(injection) => injection_label(&injection.text),
        _ => headline(command, "", None, language()),
    }
}

/// The label of a command's mark for a Deployment, and the kind of the mark.
fn label(branch: &Branch, input: &Input, deployment: &str) -> (String, MarkKind) {
    let command = &input.command;
    match command {
        Command::Apply(manifest) if manifest.is_only("ResourceQuota") => (t("quota").to_string(), MarkKind::Failure),
        Command::Apply(manifest) if manifest.fills_nodes() => (t("no room").to_string(), MarkKind::Failure),
        Command::Apply(manifest) if manifest.is_assumed() => (t("assumed").to_string(), MarkKind::Command),
        Command::Inject(injection)
            if matches!(
                injection.injection,
                Injection::Nodes(_) | Injection::Load(_) | Injection::Traffic { .. } | Injection::GateOpens { .. }
            ) =>
        {
            (SetKind::of(branch.cluster().release()).reword(injection_label(&injection.text)), MarkKind::Command)
        }
        Command::Inject(injection) => match start_up_label(&injection.injection) {
            Some(label) => (label, MarkKind::Command),
            None => (SetKind::of(branch.cluster().release()).reword(injection_label(&injection.text)), MarkKind::Failure),
        },
        Command::Apply(_) | Command::Kubectl(_) | Command::Edit { .. } | Command::Interrupt => {
            (headline(command, deployment, branch.manifest_before(input), language()), MarkKind::Command)
        }
    }
}
