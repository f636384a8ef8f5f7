//! Shares the work of all plans among threads, and shows its progress.

use super::{EN, Format};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use rollscope_plan::answer::{Advice, advice, headline};
use rollscope_plan::{Diagnosis, Given, Input, Map, Plan, Problem, Remedy, Runner, Survey, WhatIf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The stack of the main thread, which deeply nested manifests need.
const STACK_BYTES: usize = 8 << 20;
const NOT_POISONED: &str = "a thread that panics ends the program";

pub(super) struct Task<'a> {
    pub input: &'a Input,
    pub given: Given,
    pub threads: usize,
    /// Decides which strategies get links.
    pub format: Format,
}

/// Everything that is printed about one Deployment.
pub(super) struct Report {
    pub survey: Survey,
    pub headline: String,
    /// Why the manifest's own strategy is stuck.
    pub diagnosis: Option<Diagnosis>,
    pub advice: Advice,
    pub what_ifs: Vec<WhatIf>,
    /// For each strategy, the fragment of a link to the run that stands for it.
    pub links: Vec<Option<String>>,
}

impl Task<'_> {
    /// Returns the results in the order of the keys.
    pub(super) fn reports(&self, keys: &[String]) -> Vec<Result<Report, Problem>> {
        let plans = self.map("Setting up", keys, |key| Plan::new(self.input, key, &self.given, EN));
        let surveys = self.surveys(&plans.iter().flatten().collect::<Vec<_>>());
        let mut reports = self.map("Trying failures", &surveys, |survey| self.report(survey)).into_iter();
        plans.into_iter().map(|plan| plan.map(|_| reports.next().expect("each plan has a report"))).collect()
    }

    fn surveys(&self, plans: &[&Plan]) -> Vec<Survey> {
        let surveys: Vec<Mutex<Survey>> = plans.iter().map(|plan| Mutex::new(Survey::new((*plan).clone()))).collect();
        // The number of each plan's first unit, and then that of all units.
        let firsts = plans.iter().fold(vec![0], |mut firsts, plan| {
            firsts.push(firsts[firsts.len() - 1] + plan.units());
            firsts
        });
        self.share("Rolling out", firsts[plans.len()], |last: &mut Option<(usize, Runner)>, unit| {
            let index = firsts.partition_point(|first| *first <= unit) - 1;
            last.take_if(|(other, _)| *other != index);
            let (_, runner) = last.get_or_insert_with(|| (index, Runner::new(plans[index])));
            let runs = runner.run(unit - firsts[index]);
            surveys[index].lock().expect(NOT_POISONED).add(&runs);
        });
        surveys.into_iter().map(|survey| survey.into_inner().expect(NOT_POISONED)).collect()
    }

    fn report(&self, survey: &Survey) -> Report {
        let (plan, advice) = (&survey.plan, advice(survey, EN));
        let diagnosis = survey.tallies[Map::WRITTEN].stuck_seed.and_then(|seed| plan.diagnose(Map::WRITTEN, seed, EN));
        let link = |strategy: usize| {
            let is_wanted = match self.format {
                Format::Text => false,
                Format::Markdown => strategy == Map::WRITTEN || advice.strategy == Some(strategy),
                Format::Json => true,
            };
            survey.tallies[strategy].seed().filter(|_| is_wanted).map(|seed| plan.link(strategy, seed, EN))
        };
        Report {
            survey: survey.clone(),
            headline: headline(survey, Map::WRITTEN, diagnosis.as_ref(), EN),
            diagnosis,
            what_ifs: plan.what_ifs(Map::WRITTEN, EN),
            links: (0..survey.tallies.len()).map(link).collect(),
            advice,
        }
    }

    fn map<T: Sync, U: Send>(&self, title: &'static str, items: &[T], work: impl Fn(&T) -> U + Sync) -> Vec<U> {
        let results = Mutex::new(Vec::new());
        self.share(title, items.len(), |(): &mut (), index| {
            let result = work(&items[index]);
            results.lock().expect(NOT_POISONED).push((index, result));
        });
        let mut results = results.into_inner().expect(NOT_POISONED);
        results.sort_by_key(|(index, _)| *index);
        results.into_iter().map(|(_, result)| result).collect()
    }

    /// Calls `work` for each number below `count`. A thread takes the next number when it is free, and keeps a state of its own.
    ///
    /// The progress bar is on standard error, and only if that is a terminal.
    fn share<State: Default>(&self, title: &'static str, count: usize, work: impl Fn(&mut State, usize) + Sync) {
        let style = ProgressStyle::with_template("{msg} {wide_bar} {percent} % {eta}").expect("the template is valid");
        let bar = ProgressBar::with_draw_target(Some(count as u64), ProgressDrawTarget::stderr()).with_style(style).with_message(title);
        let next = AtomicUsize::new(0);
        let take_turns = || {
            let mut state = State::default();
            for number in std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed)).take_while(|number| *number < count) {
                work(&mut state, number);
                bar.inc(1);
            }
        };
        std::thread::scope(|scope| {
            for _ in 1..self.threads.min(count) {
                // If the system refuses a thread, the others do its share.
                let _ = std::thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, take_turns);
            }
            take_turns();
        });
        bar.finish_and_clear();
    }
}

impl Report {
    /// Returns the changes besides the strategy that complete a stuck rollout, unless a strategy fits.
    pub(super) fn remedies(&self) -> impl Iterator<Item = &Remedy> {
        self.diagnosis.iter().flat_map(|diagnosis| &diagnosis.remedies).filter(|_| self.survey.fastest().is_none())
    }

    /// Returns `12 replicas, maxSurge 1, maxUnavailable 0`.
    pub(super) fn as_written(&self) -> String {
        let plan = &self.survey.plan;
        format!("{} replica{}, {}", plan.replicas, if plan.replicas == 1 { "" } else { "s" }, plan.map.strategies[Map::WRITTEN].name(EN))
    }

    /// Returns the heading of the map.
    pub(super) fn map_title(&self) -> String {
        match self.survey.plan.runs {
            1 => "Time to complete".to_string(),
            runs => format!("Time to complete, the middle one of {runs} runs"),
        }
    }

    /// Returns the rows of the map below its heading: maxSurge, and the strategy in each column.
    pub(super) fn map_rows(&self) -> impl Iterator<Item = (&str, Vec<Option<usize>>)> {
        let map = &self.survey.plan.map;
        let cells = |row: usize| (0..map.unavailables.len()).map(|column| map.cell(row, column)).collect();
        map.surges.iter().enumerate().map(move |(row, surge)| (surge.text.as_str(), cells(row)))
    }
}
