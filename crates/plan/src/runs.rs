//! Runs the rollouts of a plan, in units of work that depend on nothing but their number.

use crate::map::Strategy;
use crate::plan::Plan;
use crate::setup::documents;
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;
use rollscope_playground::command::{Command, Input, json_argument};
use rollscope_playground::images::set_image;
use rollscope_playground::measure::{Amounts, Measurement, Until, measure};
use rollscope_playground::scenario::{Scenario, parse};
use rollscope_playground::simulation::Simulation;
use rollscope_words::Language;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// A unit replaces about this many Pods, which takes some tens of milliseconds.
const PODS_PER_UNIT: usize = 800;

/// The figures of one rollout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Run {
    /// An index into `Map::strategies`.
    pub strategy: usize,
    pub seed: u32,
    /// `None` if it does not complete.
    pub takes_ms: Option<u64>,
    /// It exceeds the progress deadline.
    pub is_late: bool,
    pub fewest_available: u32,
    /// Without and with terminating Pods. Both include those that wait for a node.
    pub most_pods: u32,
    pub most_with_terminating: u32,
    /// The peak of the requests, above those before the rollout.
    pub extra: Amounts,
    pub longest_without_progress_ms: u64,
}

/// Does units of one plan.
pub struct Runner {
    plan: Plan,
    stage: Scenario,
    /// The cluster right before the rollout, with its seed. All strategies start from a copy.
    start: Option<(u32, Simulation)>,
}

impl Plan {
    /// Returns the number of units. The first ones run each strategy once, the next ones a second time, and so on.
    pub fn units(&self) -> usize {
        self.runs as usize * self.units_per_seed()
    }

    fn strategies_per_unit(&self) -> usize {
        (PODS_PER_UNIT / self.replicas.max(1) as usize).max(1)
    }

    fn units_per_seed(&self) -> usize {
        self.map.strategies.len().div_ceil(self.strategies_per_unit())
    }

    /// Returns the scenario of a run. It opens where the rollout begins, and ends when the rollout is over.
    pub fn scenario(&self, strategy: usize, seed: u32, language: Language) -> Scenario {
        let mut scenario = self.stage_with(strategy, seed);
        let about = language.say("{} is rolled out with {}.", &[&self.name(), &self.map.strategies[strategy].name(language)]);
        self.finish(&mut scenario, about, vec![self.set_image()], self.until());
        scenario
    }

    pub(crate) fn stage(&self) -> Scenario {
        parse(&self.stage.scenario, None).expect("the plan has written this scenario")
    }

    /// Returns the scenario up to the rollout, with a strategy written into its manifest.
    pub(crate) fn stage_with(&self, strategy: usize, seed: u32) -> Scenario {
        let mut scenario = self.stage();
        scenario.config.seed = seed.into();
        let applied = scenario
            .steps
            .iter_mut()
            .rev()
            .find_map(|step| if let Command::Apply(manifest) = &mut step.command { Some(manifest) } else { None });
        let manifest = applied.expect("the stage applies the Deployment");
        let mut objects = manifest.values();
        objects
            .last_mut()
            .into_iter()
            .for_each(|deployment| deployment.entry("spec").set("strategy", self.map.strategies[strategy].to_value()));
        *manifest = documents(objects.into_iter()).into();
        scenario
    }

    /// Adds commands at the end of a scenario, and lets it go on until nothing more is to be seen. Returns the measurement from there on,
    /// and the simulation at the end.
    pub(crate) fn finish(&self, scenario: &mut Scenario, about: String, commands: Vec<Command>, until: Until) -> (Measurement, Simulation) {
        let (mut simulation, at) = (scenario.play(), scenario.until);
        let inputs: Vec<Input> = commands.into_iter().map(|command| Input { at, command }).collect();
        let measured = measure(&mut simulation, &self.key, &inputs, until).expect("the stage has the Deployment");
        let last_change = match (measured.completed_at, measured.late_at) {
            (Some(at), _) => at + Duration::from_millis(self.terminate_ms),
            (None, late_at) => late_at.unwrap_or(measured.until),
        };
        scenario.steps.extend(inputs);
        scenario.until = SimTime::from_millis((last_change.seconds() + 1) * 1_000);
        (scenario.about, scenario.view.moment) = (about, Some(at.into()));
        (measured, simulation)
    }

    pub(crate) fn set_image(&self) -> Command {
        set_image(&self.key, "default", &self.stage.container, &self.stage.next_image)
    }

    /// A rollout counts as stuck after an hour without progress, besides the waits that are to be expected.
    pub(crate) fn until(&self) -> Until {
        let waits = Duration::from_millis(self.ready.longest_ms + self.terminate_ms) + Duration::from_secs(self.min_ready_seconds.into());
        Until { patience: Until::COMPLETE.patience + waits, ..Until::COMPLETE }
    }

    /// Returns the command that changes the strategy and the image at once. That has the same effect as the steps of `Plan::scenario`.
    fn patch(&self, strategy: &Strategy) -> Command {
        let container = Value::map([("name", self.stage.container.as_str().into()), ("image", self.stage.next_image.as_str().into())]);
        let template = Value::map([("spec", Value::map([("containers", vec![container].into())]))]);
        let patch = Value::map([("spec", Value::map([("strategy", strategy.to_value()), ("template", template)]))]);
        let patch = json_argument(&patch.to_json());
        Command::Kubectl(format!("kubectl patch deployment/{} -n {} -p {patch}", self.name(), self.namespace()))
    }
}

impl Runner {
    pub fn new(plan: &Plan) -> Runner {
        Runner { plan: plan.clone(), stage: plan.stage(), start: None }
    }

    /// Does the unit with this number, which is less than [`Plan::units`].
    pub fn run(&mut self, unit: usize) -> Vec<Run> {
        let plan = &self.plan;
        let seed = (unit / plan.units_per_seed()) as u32 + 1;
        self.stage.config.seed = seed.into();
        self.start.take_if(|(other, _)| *other != seed);
        let (_, start) = self.start.get_or_insert_with(|| (seed, self.stage.play()));
        let run = |(index, strategy): (usize, &Strategy)| {
            let input = Input { at: self.stage.until, command: plan.patch(strategy) };
            let measured = measure(&mut start.clone(), &plan.key, &[input], plan.until()).expect("the stage has the Deployment");
            Run::of(index, seed, &measured)
        };
        let first = unit % plan.units_per_seed() * plan.strategies_per_unit();
        plan.map.strategies.iter().enumerate().skip(first).take(plan.strategies_per_unit()).map(run).collect()
    }
}

impl Run {
    pub fn of(strategy: usize, seed: u32, measured: &Measurement) -> Run {
        Run {
            strategy,
            seed,
            takes_ms: measured.takes().map(|takes| takes.as_millis() as u64),
            is_late: measured.late_at.is_some(),
            fewest_available: measured.lowest_available,
            most_pods: measured.most_pods,
            most_with_terminating: measured.most_with_terminating,
            extra: measured.extra(),
            longest_without_progress_ms: measured.longest_without_progress.as_millis() as u64,
        }
    }
}
