//! Plays one run of a comparison to its end, and keeps only what is needed to draw and measure it.

use crate::branch::Branch;
use crate::command::Input;
use crate::limits::LimitMet;
use crate::measure::{Measurement, Stuck, incomplete_times, samples_of};
use crate::scenario::Scenario;
use crate::series::{Sample, Series};
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::time::SimTime;
use std::rc::Rc;

/// Before these words, a message repeats the whole patch.
const UNKNOWN_FIELD: &str = "strict decoding error";

/// A run that is being played, in small steps so that a page stays responsive.
#[derive(Debug)]
pub struct Playing {
    scenario: Scenario,
    branch: Branch,
    /// The time from which the future is being explored.
    goal: SimTime,
}

#[derive(Debug)]
pub struct Played {
    pub scenario: Scenario,
    series: Series,
    /// The cluster at the end of the known future.
    pub(super) end: Cluster,
    limit: Option<LimitMet>,
    /// The times of controllers' actions, in milliseconds.
    pub(super) actions: Vec<u64>,
    /// The messages of the changes that kubectl has refused.
    pub(super) errors: Vec<String>,
}

impl Playing {
    pub fn new(scenario: Scenario) -> Playing {
        let branch = Branch::new(scenario.config.clone(), scenario.steps.clone());
        Playing::continuing(scenario, branch)
    }

    /// Saves the work that a branch of this scenario has done already.
    pub fn continuing(scenario: Scenario, branch: Branch) -> Playing {
        let goal = scenario.steps.last().map_or(SimTime::START, |input| input.at).max(branch.now());
        Playing { scenario, branch, goal }
    }

    /// Calls `go_on` before each step, and returns `None` as soon as that returns `false`.
    ///
    /// The run ends an hour after its last input, or later as long as a rollout keeps replacing Pods.
    pub fn run(&mut self, go_on: &mut dyn FnMut() -> bool) -> Option<Played> {
        loop {
            if !self.branch.advance(self.goal, go_on) || !self.branch.look_ahead(go_on) {
                return None;
            }
            let end = self.branch.end_of_known_time();
            if self.branch.limit().is_some() || self.branch.known_until().is_none() || end <= self.goal || !self.has_got_further() {
                return Some(self.played());
            }
            self.goal = end;
        }
    }

    /// Returns whether a rollout that is not complete has replaced Pods since `goal`.
    fn has_got_further(&self) -> bool {
        let samples = self.branch.samples();
        let (Some(before), Some(last)) = (samples.iter().rfind(|sample| sample.at <= self.goal), samples.last()) else { return false };
        let mut unfinished = last.deployments.iter().filter(|now| !now.complete);
        unfinished.any(|now| before.deployment(&now.key).is_none_or(|before| before.replica_sets != now.replica_sets))
    }

    fn played(&self) -> Played {
        let branch = &self.branch;
        let mut actions: Vec<u64> = branch.actions().iter().map(|&action| branch.known_steps()[action].at.millis()).collect();
        actions.dedup();
        let errors = branch.known_results().filter(|(input, _)| input.command.changes()).filter_map(|(_, done)| done.error());
        Played {
            scenario: self.scenario.clone(),
            series: branch.history.series.clone(),
            end: branch.last_known_cluster().clone(),
            limit: branch.limit(),
            actions,
            errors: errors.map(|message| message.find(UNKNOWN_FIELD).map_or(&*message, |at| &message[at..]).to_string()).collect(),
        }
    }
}

impl Played {
    /// Plays a scenario at once.
    pub fn of(scenario: Scenario) -> Played {
        Playing::new(scenario).run(&mut || true).expect("nothing interrupts it")
    }

    /// Measures the Deployment `key` from a time on.
    pub fn measure(&self, key: &str, from: SimTime) -> Option<Measurement> {
        self.series.measure(&self.end, key, from)
    }

    /// Returns when the rollout begins that is under way at `parting`, or else the next one. Without a time, it is the last one.
    ///
    /// The creation of the Deployment counts only if there is no other rollout.
    pub fn start_of_change(&self, key: &str, parting: Option<SimTime>) -> SimTime {
        let mut times = incomplete_times(self.samples(), key);
        let last_rollout = times.iter().rposition(|time| time.is_rollout);
        let Some(parting) = parting else { return last_rollout.map_or(SimTime::START, |last| times[last].from) };
        if last_rollout > Some(0) {
            times.remove(0);
        }
        let (begun, later) = times.split_at(times.partition_point(|time| time.from <= parting));
        let under_way = begun.last().filter(|time| time.until.is_none_or(|until| until > parting));
        // Pods that go missing later do so because of what happens at `parting`.
        under_way.or(later.first().filter(|time| time.is_rollout)).map_or(parting, |time| time.from)
    }

    pub(super) fn samples(&self) -> &[Rc<Sample>] {
        self.series.samples()
    }

    pub(super) fn stuck(&self, key: &str) -> Option<Stuck> {
        Stuck::of(&self.end, key, self.limit)
    }

    /// Returns the limit if the run has met it before all inputs had their effect.
    pub(super) fn early_limit(&self) -> Option<LimitMet> {
        self.limit.filter(|met| self.scenario.steps.last().is_some_and(|input| met.at <= input.at))
    }

    pub(super) fn changes(&self) -> impl Iterator<Item = &Input> {
        self.scenario.steps.iter().filter(|input| input.command.changes())
    }

    pub(super) fn created_at(&self, key: &str) -> Option<SimTime> {
        samples_of(self.samples(), key).next().map(|(at, _)| at)
    }

    pub(super) fn find(&self, name: &str) -> Option<String> {
        find(self.samples(), name)
    }
}

/// Returns the key of the Deployment with this name or key, or of the first one if the name is empty.
pub(super) fn find(samples: &[Rc<Sample>], name: &str) -> Option<String> {
    let is_called = |key: &&String| name.is_empty() || *key == name || key.split_once('/').is_some_and(|(_, own)| own == name);
    samples.iter().flat_map(|sample| &sample.deployments).map(|deployment| &deployment.key).find(is_called).cloned()
}
