//! The figures of a comparison in words: its table, and how each run does against the first.

use super::{Comparison, Run};
use crate::format::{clock, duration, thousands, with_commas};
use crate::measure::Measurement;
use crate::rollout::version;
use crate::series::Sample;
use rollscope_cluster::time::SimTime;
use rollscope_words::{Language, key};
use std::cmp::Ordering;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub label: &'static str,
    /// One for each run.
    pub cells: Vec<Cell>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    pub text: String,
    /// `for 9 s`
    pub note: Option<String>,
    /// No run that completes does better in this row.
    pub is_best: bool,
    pub is_bad: bool,
}

/// A part of a sentence, with its punctuation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub text: String,
    pub is_bad: bool,
}

/// A cell with its rank: the lowest is the best. `None` is never the best.
type Ranked = (Option<i64>, Cell);

impl Comparison {
    /// `Four ways to roll out v3`
    pub fn heading(&self, language: Language) -> String {
        let image = |run: &Run| {
            let cluster = &run.played.end;
            Some(version(&cluster.main_container().of_deployment(cluster.store().deployment(&run.deployment)?)?.image))
        };
        let Some(first) = self.runs.first() else { return String::new() };
        let common = image(first).filter(|_| self.runs.iter().all(|run| image(run) == image(first)));
        let name = common.as_deref().or(first.deployment.rsplit('/').next()).unwrap_or_default();
        match self.runs.len() {
            1 => language.say("One run so far", &[]),
            2 => language.say("Two ways to roll out {}", &[&name]),
            3 => language.say("Three ways to roll out {}", &[&name]),
            _ => language.say("Four ways to roll out {}", &[&name]),
        }
    }

    /// Leaves out CPU, memory and requests if no run has any.
    pub fn rows(&self, language: Language) -> Vec<Row> {
        let count = |count: u32| (Some(i64::from(count)), plain(thousands(count)));
        let has_requested = |resource: usize| self.runs.iter().any(|run| run.measured.most_requested[resource] > 0);
        let has_requests = self.runs.iter().any(|run| run.measured.failed_requests.is_some());
        let row = |label: &'static str, cell: &dyn Fn(&Run) -> Ranked| Row { label: language.word(label), cells: self.cells(cell) };
        let mut rows = vec![
            row(key("Complete after"), &|run| time(run.measured.takes(), language)),
            row(key("Available at least"), &|run| available(run, language)),
            row(key("Pods at most"), &|run| count(run.measured.most_pods)),
            row(key("with those leaving"), &|run| count(run.measured.most_taking_room)),
        ];
        rows.extend(has_requested(0).then(|| row(key("Extra CPU at peak"), &|run| cpu(run.measured.extra()[0]))));
        rows.extend(has_requested(1).then(|| row(key("Extra memory, Mi"), &|run| memory(run.measured.extra()[1]))));
        rows.push(row(key("Longest without progress"), &|run| longest_wait(run, language)));
        rows.extend(has_requests.then(|| row(key("Failed requests"), &failed_requests)));
        rows
    }

    /// A run that is stuck needs little room, which is no merit.
    fn cells(&self, cell: &dyn Fn(&Run) -> Ranked) -> Vec<Cell> {
        let completing = |run: &Run| {
            let (rank, cell) = cell(run);
            (rank.filter(|_| run.measured.completed_at.is_some() && self.runs.len() > 1), cell)
        };
        let ranked: Vec<Ranked> = self.runs.iter().map(completing).collect();
        let best = ranked.iter().filter_map(|(rank, _)| *rank).min();
        ranked.into_iter().map(|(rank, cell)| Cell { is_best: rank.is_some() && rank == best && !cell.is_bad, ..cell }).collect()
    }

    /// Returns a sentence about each run after the first: `25 s shorter, 4 fewer available, room for 8 more Pods.`
    pub fn against(&self, language: Language) -> Vec<(&'static str, Vec<Phrase>)> {
        let Some((first, others)) = self.runs.split_first() else { return Vec::new() };
        let sentence = |run: &Run| {
            let mut phrases = vec![time_against(run, first, language), available_against(run, first, language)];
            phrases.extend(run.measured.completed_at.map(|_| room_against(run, first, language)));
            let last = phrases.len() - 1;
            for (index, phrase) in phrases.iter_mut().enumerate() {
                phrase.text += if index < last { language.word(", ") } else { language.word(".") };
            }
            (run.letter, phrases)
        };
        others.iter().map(sentence).collect()
    }
}

impl Run {
    /// Says what goes wrong in it, in whole sentences. `hides_values` leaves out kubectl's messages, which may quote private values.
    pub fn troubles(&self, language: Language, hides_values: bool) -> Vec<String> {
        let stuck = self.stuck.as_ref().map(|stuck| language.say("{} does not complete: {}.", &[&self.letter, &stuck.describe(language)]));
        let late = self.measured.late_at.filter(|_| self.stuck.is_none());
        let late = late.map(|at| language.say("{} misses its progress deadline at {}.", &[&self.letter, &clock(at)]));
        let message = self.refused.as_deref().map(|message| if hides_values { "…" } else { message });
        let refused = message.map(|message| language.say("A command fails in {}: {}", &[&self.letter, &message]));
        let young = self.has_young_pods().then(|| {
            language
                .say("In {}, old Pods count as unavailable at first: they have not been ready for minReadySeconds yet.", &[&self.letter])
        });
        [refused, stuck, late, young].into_iter().flatten().collect()
    }

    /// Returns whether Pods stay ready but cease to be available at the start, because `minReadySeconds` has grown.
    fn has_young_pods(&self) -> bool {
        let (before, after) = self.played.samples().split_at(self.played.samples().partition_point(|it| it.at < self.measured.from));
        let waiting = |sample: Option<&Rc<Sample>>| sample?.deployment(&self.deployment).map(|it| it.ready - it.available);
        waiting(before.last()) == Some(0) && waiting(after.first().filter(|it| it.at == self.measured.from)) > Some(0)
    }

    /// Returns the fewest available Pods. Those of a new Deployment count once they have come up.
    pub fn fewest_available(&self) -> u32 {
        self.measured.fewest_available.unwrap_or(self.measured.lowest_available)
    }

    /// Says how long no Pod is available, if that happens although some should be.
    fn outage(&self, language: Language) -> Option<String> {
        let measured = &self.measured;
        (self.fewest_available() == 0 && measured.most_pods > 0).then(|| match self.chart.available.last() {
            Some(0) if self.stuck.is_some() => language.say("from {} on", &[&clock(measured.lowest_at)]),
            _ => language.say("for {}", &[&duration(measured.lowest_for, language)]),
        })
    }
}

/// Returns the time until a run is complete as `0:53`.
pub fn takes_text(measured: &Measurement) -> Option<String> {
    measured.takes().map(|takes| as_clock(seconds(takes)))
}

fn plain(text: String) -> Cell {
    Cell { text, ..Cell::default() }
}

fn seconds(time: Duration) -> i64 {
    ((time.as_millis() + 500) / 1_000) as i64
}

fn as_clock(seconds: i64) -> String {
    clock(SimTime::from_millis(seconds as u64 * 1_000))
}

fn time(takes: Option<Duration>, language: Language) -> Ranked {
    match takes.map(seconds) {
        Some(seconds) => (Some(seconds), plain(as_clock(seconds))),
        None => (None, Cell { is_bad: true, ..plain(language.word("never").to_string()) }),
    }
}

/// The wait of a run that is stuck only ends because the simulation does.
fn longest_wait(run: &Run, language: Language) -> Ranked {
    match run.measured.completed_at {
        Some(_) => time(Some(run.measured.longest_without_progress), language),
        None => (None, plain("–".to_string())),
    }
}

fn available(run: &Run, language: Language) -> Ranked {
    let (fewest, note) = (run.fewest_available(), run.outage(language));
    (Some(-i64::from(fewest)), Cell { is_bad: note.is_some(), note, ..plain(thousands(fewest)) })
}

fn cpu(millis: i64) -> Ranked {
    let cores = format!("{}.{:03}", with_commas(&(millis / 1_000).to_string()), millis % 1_000);
    (Some(millis), plain(cores.trim_end_matches('0').trim_end_matches('.').to_string()))
}

fn memory(bytes: i64) -> Ranked {
    let mebibytes = bytes.unsigned_abs().div_ceil(1 << 20);
    (Some(mebibytes as i64), plain(with_commas(&mebibytes.to_string())))
}

fn failed_requests(run: &Run) -> Ranked {
    let failed = run.measured.failed_requests;
    (failed.map(i64::from), plain(failed.map_or("–".to_string(), thousands)))
}

fn phrase(text: String) -> Phrase {
    Phrase { text, is_bad: false }
}

fn time_against(run: &Run, first: &Run, language: Language) -> Phrase {
    let text = |seconds: i64| duration(Duration::from_secs(seconds.unsigned_abs()), language);
    phrase(match (run.measured.takes().map(seconds), first.measured.takes().map(seconds)) {
        (None, _) => return Phrase { text: language.say("does not complete", &[]), is_bad: true },
        (Some(own), None) => language.say("complete after {}", &[&text(own)]),
        (Some(own), Some(other)) if own < other => language.say("{} shorter", &[&text(other - own)]),
        (Some(own), Some(other)) if own > other => language.say("{} longer", &[&text(own - other)]),
        _ => language.say("as long", &[]),
    })
}

fn available_against(run: &Run, first: &Run, language: Language) -> Phrase {
    if let Some(outage) = run.outage(language) {
        return Phrase { text: language.say("none available {}", &[&outage]), is_bad: true };
    }
    let (own, other) = (run.fewest_available(), first.fewest_available());
    phrase(match own.cmp(&other) {
        Ordering::Less => language.say("{} fewer available", &[&thousands(other - own)]),
        Ordering::Greater => language.say("{} more available", &[&thousands(own - other)]),
        Ordering::Equal => language.say("as many available", &[]),
    })
}

/// Room counts terminating Pods.
fn room_against(run: &Run, first: &Run, language: Language) -> Phrase {
    let (own, other) = (run.measured.most_taking_room, first.measured.most_taking_room);
    let needs_no_more = run.chart.pods.last().is_some_and(|&at_end| i64::from(own) <= i64::from(at_end));
    phrase(match (own.cmp(&other), own.abs_diff(other)) {
        (Ordering::Less, _) if needs_no_more => language.say("no extra room", &[]),
        (Ordering::Less, 1) => language.say("room for 1 Pod less", &[]),
        (Ordering::Less, fewer) => language.say("room for {} fewer Pods", &[&thousands(fewer)]),
        (Ordering::Greater, 1) => language.say("room for 1 more Pod", &[]),
        (Ordering::Greater, more) => language.say("room for {} more Pods", &[&thousands(more)]),
        (Ordering::Equal, _) => language.say("the same room", &[]),
    })
}
