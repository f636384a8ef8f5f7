//! Decides which job of a plan comes next, and collects the outcomes. It knows nothing of workers.
//!
//! While a dial is dragged, each new plan gets its first unit and is shown before the next one is set up. All other units wait.

use crate::plan_job::{Inspection, Job, Outcome};
use rollscope_plan::{Given, Map, Plan, Problem, Run, Survey, WhatIf};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The inputs of a plan.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Question {
    pub text: String,
    /// The chosen Deployment. Empty for the first one.
    pub key: String,
    pub given: Given,
}

/// The latest answer, as far as it is known.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct PlanAnswer {
    pub deployments: Vec<String>,
    pub problems: Vec<Problem>,
    pub survey: Option<Rc<Survey>>,
    /// The strategy that gauges and chart show.
    pub shown: usize,
    pub inspection: Option<Rc<Inspection>>,
    /// With the strategy that they were tried with.
    pub what_ifs: Option<(usize, Rc<[WhatIf]>)>,
}

/// Identifies a job that is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ticket {
    kind: Kind,
    /// Counts the plans whose runs differ. Outcomes for an earlier one are dropped.
    edition: u32,
    /// Counts the jobs.
    number: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    SetUp,
    Unit(usize),
    Inspect,
    Fail,
}

#[derive(Debug, Default)]
pub(super) struct Progress {
    pub(super) answer: PlanAnswer,
    /// The question has changed since the last set-up began.
    is_outdated: bool,
    edition: u32,
    /// A plan that replaces the shown one as soon as it has a run.
    coming: Option<Plan>,
    next_unit: usize,
    /// Units whose worker was ended.
    repeated_units: Vec<usize>,
    under_way: Vec<Ticket>,
    jobs_given: u32,
}

impl Progress {
    pub(super) fn ask_again(&mut self) {
        self.is_outdated = true;
    }

    /// Returns whether more outcomes are to come.
    pub(super) fn is_busy(&self) -> bool {
        self.is_outdated || !self.under_way.is_empty()
    }

    /// Returns whether a job no longer serves the present question.
    pub(super) fn is_stale(&self, ticket: Ticket) -> bool {
        self.is_outdated || ticket.edition != self.edition
    }

    pub(super) fn next_job(&mut self, question: &Question) -> Option<(Ticket, Job)> {
        let is_under_way = |kind: Kind| self.under_way.iter().any(|ticket| ticket.kind == kind && ticket.edition == self.edition);
        let (kind, job) = match (&self.coming, &self.answer.survey) {
            _ if is_under_way(Kind::SetUp) => return None,
            _ if self.is_outdated && !(self.coming.is_some() && (self.next_unit == 0 || is_under_way(Kind::Unit(0)))) => {
                self.is_outdated = false;
                let Question { text, key, given } = question.clone();
                (Kind::SetUp, Job::SetUp { text, key, given })
            }
            _ if self.is_outdated && self.next_unit > 0 => return None,
            (Some(plan), _) => self.next_unit(&plan.clone())?,
            (None, Some(survey)) => {
                let (survey, detail) = (survey.clone(), self.next_detail(survey).filter(|(kind, _)| !is_under_way(*kind)));
                detail.or_else(|| self.next_unit(&survey.plan))?
            }
            (None, None) => return None,
        };
        self.jobs_given += 1;
        let ticket = Ticket { kind, edition: self.edition, number: self.jobs_given };
        self.under_way.push(ticket);
        Some((ticket, job))
    }

    fn next_unit(&mut self, plan: &Plan) -> Option<(Kind, Job)> {
        let unit = self.repeated_units.pop().or(Some(self.next_unit).filter(|unit| *unit < plan.units()))?;
        self.next_unit = self.next_unit.max(unit + 1);
        Some((Kind::Unit(unit), Job::Unit(plan.clone(), unit)))
    }

    /// The chart shows an early run at once, and the middle one when all are done.
    fn next_detail(&self, survey: &Survey) -> Option<(Kind, Job)> {
        let (PlanAnswer { shown, inspection, what_ifs, .. }, plan) = (&self.answer, &survey.plan);
        let seed = survey.tallies[*shown].seed()?;
        let is_good = |known: &Rc<Inspection>| known.strategy == *shown && (known.seed == seed || survey.runs() < plan.runs);
        if !inspection.as_ref().is_some_and(is_good) {
            return Some((Kind::Inspect, Job::Inspect(plan.clone(), *shown, seed)));
        }
        what_ifs.as_ref().is_none_or(|(strategy, _)| strategy != shown).then(|| (Kind::Fail, Job::Fail(plan.clone(), *shown)))
    }

    /// Takes back a job whose worker is ended. It is given again if it is still needed.
    pub(super) fn cancel(&mut self, ticket: Ticket) {
        self.under_way.retain(|other| *other != ticket);
        match ticket.kind {
            Kind::SetUp => self.is_outdated = true,
            Kind::Unit(unit) if ticket.edition == self.edition => self.repeated_units.push(unit),
            Kind::Unit(_) | Kind::Inspect | Kind::Fail => {}
        }
    }

    pub(super) fn receive(&mut self, ticket: Ticket, outcome: Outcome) {
        self.under_way.retain(|other| *other != ticket);
        match outcome {
            _ if ticket.edition != self.edition => {}
            Outcome::SetUp { deployments, plan } => {
                self.answer.deployments = deployments;
                match plan {
                    Ok(plan) => self.adopt(*plan),
                    Err(problems) => self.fail(problems),
                }
            }
            Outcome::Unit(runs) => self.add(&runs),
            Outcome::Inspect(inspection) => self.answer.inspection = Some(Rc::new(inspection)),
            Outcome::Fail(strategy, what_ifs) => self.answer.what_ifs = Some((strategy, what_ifs.into())),
        }
    }

    /// Stops until the question changes.
    pub(super) fn give_up(&mut self, problem: Problem) {
        self.fail(vec![problem]);
        self.is_outdated = false;
    }

    /// Shows problems in place of the plan, and drops all work on it.
    fn fail(&mut self, problems: Vec<Problem>) {
        self.begin_edition(None);
        self.answer = PlanAnswer { deployments: std::mem::take(&mut self.answer.deployments), problems, ..PlanAnswer::default() };
    }

    fn adopt(&mut self, plan: Plan) {
        match self.answer.survey.as_mut().filter(|survey| self.coming.is_none() && survey.plan.has_same_runs(&plan)) {
            // Only limits have changed. The sentences about failures name one of them.
            Some(survey) => (Rc::make_mut(survey).plan, self.answer.what_ifs) = (plan, None),
            None => self.begin_edition(Some(plan)),
        }
    }

    fn begin_edition(&mut self, plan: Option<Plan>) {
        (self.edition, self.coming, self.next_unit) = (self.edition + 1, plan, 0);
        self.repeated_units.clear();
    }

    fn add(&mut self, runs: &[Run]) {
        if let Some(plan) = self.coming.take() {
            let PlanAnswer { deployments, survey, shown, .. } = std::mem::take(&mut self.answer);
            // The chosen cell stays chosen if the new map has it.
            let chosen = survey.filter(|old| shown != Map::WRITTEN && old.plan.key == plan.key);
            let chosen = chosen.map(|old| old.plan.map.strategies[shown].pods());
            let shown = plan.map.strategies.iter().position(|strategy| Some(strategy.pods()) == chosen).unwrap_or(Map::WRITTEN);
            self.answer = PlanAnswer { deployments, survey: Some(Rc::new(Survey::new(plan))), shown, ..PlanAnswer::default() };
        }
        self.answer.survey.iter_mut().for_each(|survey| Rc::make_mut(survey).add(runs));
    }
}

#[cfg(test)]
mod tests {
    use super::super::example;
    use super::*;
    use crate::plan_job::Workshop;
    use rollscope_words::Language;

    /// Does up to `jobs` jobs, and returns their kinds.
    fn work(progress: &mut Progress, question: &Question, jobs: usize) -> Vec<Kind> {
        let mut workshop = Workshop::default();
        let next = || {
            let (ticket, job) = progress.next_job(question)?;
            progress.receive(ticket, workshop.run(job, Language::En));
            Some(ticket.kind)
        };
        std::iter::from_fn(next).take(jobs).collect()
    }

    fn asked() -> (Progress, Question) {
        let mut question = example();
        question.given.runs = Some(3);
        (Progress { is_outdated: true, ..Progress::default() }, question)
    }

    #[test]
    fn a_changed_dial_drops_the_remaining_units_and_late_outcomes() {
        let (mut progress, mut question) = asked();
        assert_eq!(work(&mut progress, &question, 4), [Kind::SetUp, Kind::Unit(0), Kind::Inspect, Kind::Fail]);
        let (late, job) = progress.next_job(&question).expect("two units are left");
        question.given.terminate_ms = Some(5_000);
        progress.ask_again();
        assert_eq!(work(&mut progress, &question, 2), [Kind::SetUp, Kind::Unit(0)]);
        progress.receive(late, Workshop::default().run(job, Language::En));
        let survey = progress.answer.survey.expect("it has a run");
        assert_eq!((survey.plan.terminate_ms, survey.runs()), (5_000, 1));
    }

    #[test]
    fn another_timeout_needs_no_new_runs_and_a_cancelled_unit_is_repeated() {
        let (mut progress, mut question) = asked();
        work(&mut progress, &question, 4);
        let (cancelled, _) = progress.next_job(&question).expect("two units are left");
        progress.cancel(cancelled);
        work(&mut progress, &question, usize::MAX);
        question.given.timeout_ms = Some(900_000);
        progress.ask_again();
        assert_eq!(work(&mut progress, &question, usize::MAX), [Kind::SetUp, Kind::Fail]);
        assert!(!progress.is_busy());
        assert!(progress.answer.survey.is_some_and(|survey| survey.runs() == 3 && survey.fits(Map::WRITTEN)));
    }
}
