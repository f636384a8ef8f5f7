//! Two to four runs of a Deployment on one time axis, with the lines in which they differ and their figures.
//!
//! Each run is a whole scenario. [`Playing`] plays one, and [`Comparison::new`] puts the results side by side. [`Base`] makes scenarios that
//! vary one change.

mod base;
mod lines;
mod played;
mod stored;
mod table;
mod variation;

pub use base::{Base, Offer};
pub use lines::Line;
pub use played::{Played, Playing};
pub use stored::Runs;
pub use table::{Cell, Phrase, Row, takes_text};
pub use variation::Variation;

use crate::assumptions::left_out;
use crate::chart::{Chart, chart};
use crate::command::Input;
use crate::measure::{Measurement, Stuck};
use crate::time_axis::TimeAxis;
use rollscope_api::hint::Hint;
use rollscope_cluster::time::SimTime;
use rollscope_words::Language;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The names of runs. There are no more runs than letters.
pub const LETTERS: [&str; 4] = ["A", "B", "C", "D"];
/// How much the axis shows before the first rollout, and after the last change of one that is stuck. In milliseconds.
const LEAD: u64 = 5_000;
const STUCK_FOR: u64 = 30_000;
/// How long the whole axis takes to play at most, in milliseconds.
const LONGEST_PLAY: f64 = 30_000.0;

#[derive(Debug, Default)]
pub struct Comparison {
    pub runs: Vec<Run>,
    pub axis: TimeAxis,
    /// The most Pods that any run has or allows within the axis.
    pub scale: i32,
    /// The time of the change that is compared, if it was given.
    change_at: Option<SimTime>,
}

#[derive(Debug)]
pub struct Run {
    pub letter: &'static str,
    /// `namespace/name`.
    pub deployment: String,
    /// The lines in which it differs from some other run.
    pub lines: Vec<Line>,
    pub measured: Measurement,
    pub stuck: Option<Stuck>,
    /// The message of a command that fails in this run, but not in the first one.
    pub refused: Option<String>,
    pub chart: Chart,
    pub played: Rc<Played>,
}

/// The times at which the keys for time stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// A controller creates, deletes or resizes something.
    Action,
    /// A count of Pods changes.
    Event,
}

impl Comparison {
    /// Compares the Deployment with this name or key, or the first one if it is empty. Only the first four runs count.
    ///
    /// `change_at` is the time of the change that is measured. Without it, this is where the runs first differ.
    pub fn new(played: &[Rc<Played>], deployment: &str, change_at: Option<SimTime>) -> Result<Comparison, Hint> {
        let played = &played[..played.len().min(LETTERS.len())];
        let keys = keys(played, deployment)?;
        let starts = starts(played, &keys, change_at);
        let mut runs = Vec::new();
        for (index, lines) in lines::differing(played, &keys).into_iter().enumerate() {
            let (letter, key, run) = (LETTERS[index], &keys[index], &played[index]);
            if let Some(met) = run.early_limit() {
                return Err(met.message());
            }
            runs.push(Run {
                letter,
                deployment: key.clone(),
                lines,
                measured: run.measure(key, starts[index]).ok_or_else(|| no_deployment(letter, key))?,
                stuck: run.stuck(key),
                refused: run.errors.iter().find(|error| !played[0].errors.contains(error)).cloned(),
                chart: chart(run.samples(), key),
                played: run.clone(),
            });
        }
        let axis = axis(&runs);
        let scale = runs.iter().map(|run| run.most_from(axis.start())).max().unwrap_or(0).max(3);
        Ok(Comparison { runs, axis, scale, change_at })
    }

    /// Returns when the first of the rollouts begins.
    pub fn from(&self) -> SimTime {
        self.runs.iter().map(|run| run.measured.from).min().unwrap_or_default()
    }

    /// Returns the nearest time on the axis.
    pub fn within(&self, time: SimTime) -> SimTime {
        time.clamp(SimTime::from_millis(self.axis.start()), SimTime::from_millis(self.axis.end()))
    }

    /// Returns the whole second half way through the shortest rollout, when all runs are under way.
    pub fn middle(&self) -> SimTime {
        let end = self.runs.iter().filter_map(|run| run.measured.completed_at).filter(|at| *at > self.from()).min();
        let middle = self.from().millis().midpoint(end.map_or(self.from().millis() + STUCK_FOR, SimTime::millis));
        self.within(SimTime::from_millis(middle.next_multiple_of(1_000)))
    }

    /// Returns the time after so many milliseconds of playing. A long axis passes faster than real time, and folded time faster still.
    pub fn after_playing(&self, now: SimTime, milliseconds: f64) -> SimTime {
        let length = ((self.axis.end() - self.axis.start()) as f64).clamp(1.0, LONGEST_PLAY);
        SimTime::from_millis(self.axis.time_at(self.axis.place(now.millis()) + 100.0 * milliseconds / length))
    }

    /// Returns the next stop of any run, or the end of the axis.
    pub fn next(&self, stop: Stop, after: SimTime) -> SimTime {
        self.within(SimTime::from_millis(self.stops(stop).filter(|at| *at > after.millis()).min().unwrap_or(self.axis.end())))
    }

    /// Returns the previous stop of any run, or the start of the axis.
    pub fn previous(&self, stop: Stop, before: SimTime) -> SimTime {
        self.within(SimTime::from_millis(self.stops(stop).filter(|at| *at < before.millis()).max().unwrap_or(0)))
    }

    fn stops(&self, stop: Stop) -> impl Iterator<Item = u64> {
        self.runs.iter().flat_map(move |run| if stop == Stop::Action { &run.played.actions } else { &run.chart.times }).copied()
    }

    /// Returns what a link holds. `at` is the time that it shows first.
    pub fn to_runs(&self, at: Option<SimTime>) -> Runs {
        let first = self.runs.first().map(|run| &run.deployment);
        let deployment = first.filter(|first| self.runs.iter().all(|run| run.deployment == **first)).cloned().unwrap_or_default();
        Runs { scenarios: self.runs.iter().map(|run| run.played.scenario.clone()).collect(), deployment, change_at: self.change_at, at }
    }

    /// Returns sentences about what is not simulated and may change the outcome, each one once.
    pub fn left_out(&self, language: Language) -> Vec<String> {
        let of_run = |run: &Run| left_out(&run.played.end, &run.played.scenario.steps, &run.deployment, language);
        self.runs.iter().filter_map(of_run).collect::<BTreeSet<String>>().into_iter().collect()
    }
}

impl Run {
    /// Returns the lines that differ, or says that it has none of them. `hides_values` leaves out those that may be private.
    pub fn title(&self, language: Language, hides_values: bool) -> Vec<String> {
        let lines: Vec<String> = self.lines.iter().map(|line| line.describe(language, hides_values)).collect();
        if lines.is_empty() { vec![language.word("unchanged").to_string()] } else { lines }
    }

    fn most_from(&self, millis: u64) -> i32 {
        let Chart { times, pods, terminating, ceiling, .. } = &self.chart;
        let first = times.partition_point(|&time| time <= millis).saturating_sub(1);
        (first..times.len()).map(|row| (pods[row] + terminating[row]).max(ceiling[row])).max().unwrap_or(0)
    }

    /// Returns the last time that is worth showing, in milliseconds. Pods that keep crashing change the chart for ever.
    fn last_shown(&self) -> u64 {
        let Chart { times, bands, terminating, .. } = &self.chart;
        let changes =
            |&row: &usize| terminating[row] != terminating[row - 1] || bands.iter().any(|band| band.pods[row] != band.pods[row - 1]);
        let last = (1..times.len()).rfind(changes).map_or(0, |row| times[row]).max(self.measured.from.millis());
        self.measured.completed_at.map_or(last + STUCK_FOR, |at| at.millis().max(last))
    }
}

fn no_deployment(letter: &str, name: &str) -> Hint {
    match name {
        "" => Hint::new("Run {} has no Deployment.", &[&letter]),
        _ => Hint::new("Run {} has no Deployment {}.", &[&letter, &name]),
    }
}

/// Without a name, each run has the Deployment of the first run if it can, and otherwise its own first one.
fn keys(played: &[Rc<Played>], name: &str) -> Result<Vec<String>, Hint> {
    let mut keys: Vec<String> = Vec::new();
    for (run, letter) in played.iter().zip(LETTERS) {
        let same = keys.first().and_then(|first| run.find(first));
        keys.push(same.or_else(|| run.find(name)).ok_or_else(|| no_deployment(letter, name))?);
    }
    Ok(keys)
}

/// Returns the time from which each run is measured. Runs with a common past have the same one.
fn starts(played: &[Rc<Played>], keys: &[String], change_at: Option<SimTime>) -> Vec<SimTime> {
    let parting = change_at.or_else(|| first_difference(played));
    let starts: Vec<SimTime> = played.iter().zip(keys).map(|(run, key)| run.start_of_change(key, parting)).collect();
    let existed = |(run, key): (&Rc<Played>, &String)| run.created_at(key).zip(parting).is_some_and(|(created, parting)| created < parting);
    match starts.iter().min() {
        Some(&first) if played.iter().zip(keys).all(existed) => vec![first; starts.len()],
        _ => starts,
    }
}

/// Returns the time of the first change that not all runs have.
fn first_difference(played: &[Rc<Played>]) -> Option<SimTime> {
    played.iter().flat_map(|run| run.changes()).filter(|input| !is_common(played, input)).map(|input| input.at).min()
}

fn is_common(played: &[Rc<Played>], input: &Input) -> bool {
    let has = |steps: &[Input]| {
        let from = steps.partition_point(|other| other.at < input.at);
        steps[from..].iter().take_while(|other| other.at == input.at).any(|other| other == input)
    };
    played.iter().all(|run| has(&run.scenario.steps))
}

fn axis(runs: &[Run]) -> TimeAxis {
    let from = runs.iter().map(|run| run.measured.from.millis()).min().unwrap_or(0);
    let last = runs.iter().map(Run::last_shown).max().unwrap_or(0);
    let changes: BTreeSet<u64> = runs.iter().flat_map(|run| &run.chart.times).copied().collect();
    TimeAxis::new(from.saturating_sub(LEAD) / 1_000 * 1_000, last, &Vec::from_iter(changes), &BTreeSet::new())
}
