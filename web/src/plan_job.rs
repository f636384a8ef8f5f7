//! The jobs into which the page divides a plan, and the code that does them in a worker.

use rollscope_plan::{Diagnosis, Given, Input, Plan, Point, Problem, Run, Runner, WhatIf};
use rollscope_words::Language;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Deserialize, Serialize)]
pub(crate) enum Job {
    /// Plans the Deployment `key`, or else the first one.
    SetUp {
        text: String,
        key: String,
        given: Given,
    },
    Unit(Plan, usize),
    /// Repeats a run, given by strategy and seed.
    Inspect(Plan, usize, u32),
    /// Tries the failures with a strategy.
    Fail(Plan, usize),
}

#[derive(Clone, Debug, Deserialize, Serialize)]
pub(crate) enum Outcome {
    SetUp { deployments: Vec<String>, plan: Result<Box<Plan>, Vec<Problem>> },
    Unit(Vec<Run>),
    Inspect(Inspection),
    Fail(usize, Vec<WhatIf>),
}

/// One run in detail.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) struct Inspection {
    pub strategy: usize,
    pub seed: u32,
    pub course: Vec<Point>,
    pub diagnosis: Option<Diagnosis>,
}

/// Does jobs, and keeps what the next ones are likely to need.
#[derive(Default)]
pub(crate) struct Workshop {
    input: Option<(String, Language, Input)>,
    runner: Option<(Plan, Runner)>,
}

impl Workshop {
    pub(crate) fn run(&mut self, job: Job, language: Language) -> Outcome {
        match job {
            Job::SetUp { text, key, given } => match self.read(text, language) {
                Ok(input) => set_up(input, &key, &given, language),
                Err(problems) => Outcome::SetUp { deployments: Vec::new(), plan: Err(problems) },
            },
            Job::Unit(plan, unit) => {
                self.runner.take_if(|(other, _)| !other.has_same_runs(&plan));
                Outcome::Unit(self.runner.get_or_insert_with(|| (plan.clone(), Runner::new(&plan))).1.run(unit))
            }
            Job::Inspect(plan, strategy, seed) => {
                let (course, diagnosis) = (plan.course(strategy, seed), plan.diagnose(strategy, seed, language));
                Outcome::Inspect(Inspection { strategy, seed, course, diagnosis })
            }
            Job::Fail(plan, strategy) => Outcome::Fail(strategy, plan.what_ifs(strategy, language)),
        }
    }

    /// Fails also if the text has no Deployment.
    fn read(&mut self, text: String, language: Language) -> Result<&Input, Vec<Problem>> {
        let known = self.input.take().filter(|(other, in_language, _)| (other, *in_language) == (&text, language));
        let input = known.map_or_else(|| Input::read(&text, "default", language), |(_, _, input)| Ok(input))?;
        input.check().map_err(|why| vec![Problem { line: 0, message: language.translate(&why), hints: Vec::new() }])?;
        Ok(&self.input.insert((text, language, input)).2)
    }
}

fn set_up(input: &Input, key: &str, given: &Given, language: Language) -> Outcome {
    let deployments = input.deployments();
    let key = deployments.iter().find(|other| *other == key).or(deployments.first()).map_or("", String::as_str);
    let with_unread = |mut plan: Plan| {
        let unread = input.unread.iter().map(|unread| language.say("Line {} is not read: {}", &[&unread.line, &unread.message]));
        plan.warnings.extend(unread.take(3));
        Box::new(plan)
    };
    Outcome::SetUp { plan: Plan::new(input, key, given, language).map(with_unread).map_err(|problem| vec![problem]), deployments }
}
