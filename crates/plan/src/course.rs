//! The numbers of Pods during one run, for a chart.

use crate::plan::Plan;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::series::DeploymentSample;
use rollscope_words::Language;
use serde::{Deserialize, Serialize};

/// A chart has no more pixels than this for the changes of a run.
const MAX_POINTS: usize = 600;

/// The Pods from a time on, until the next point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Point {
    /// Since the start of the rollout.
    pub at_ms: u64,
    pub old: u32,
    pub new: u32,
    pub terminating: u32,
    pub available: u32,
}

impl Plan {
    /// Repeats a run, and returns its changes. Of a large one, returns the last one and evenly spaced others.
    pub fn course(&self, strategy: usize, seed: u32) -> Vec<Point> {
        let scenario = self.scenario(strategy, seed, Language::En);
        let (start, end) = (scenario.view.moment.unwrap_or_default().at, scenario.until);
        let mut experiment = Experiment::from_scenario(scenario);
        experiment.branch_mut().seek(end);
        let point = |at_ms: u64, sample: &DeploymentSample| {
            let new = sample.replica_sets.iter().filter(|rs| rs.is_new).map(|rs| rs.pods).sum();
            Point { at_ms, old: sample.pods - new, new, terminating: sample.terminating, available: sample.available }
        };
        let samples = experiment.branch().samples();
        let samples = &samples[samples.partition_point(|sample| sample.at <= start).saturating_sub(1)..];
        let spaced = samples.iter().step_by(samples.len().div_ceil(MAX_POINTS).max(1)).chain(samples.last());
        spaced.filter_map(|sample| Some(point(sample.at.since(start).as_millis() as u64, sample.deployment(&self.key)?))).collect()
    }
}
