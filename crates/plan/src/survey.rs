//! Adds up the runs of a plan, in any order, and judges each strategy by the limits.

use crate::format::whole_seconds;
use crate::map::Map;
use crate::plan::Plan;
use crate::runs::Run;
use rollscope_playground::measure::Amounts;

/// A limit on time holds if this percentage of the runs keeps it.
const CONFIDENCE_PERCENT: usize = 95;

/// A plan with the runs that are done so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Survey {
    pub plan: Plan,
    /// One for each strategy.
    pub tallies: Vec<Tally>,
}

/// The runs of one strategy. Of each, only the duration is kept; the other figures are the worst of all runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The milliseconds and the seeds of the runs that complete, in ascending order.
    pub completed: Vec<(u64, u32)>,
    pub stuck: u32,
    /// The lowest seed of a run that does not complete.
    pub stuck_seed: Option<u32>,
    /// The number of runs that exceed the progress deadline.
    pub late: u32,
    pub fewest_available: u32,
    pub most_pods: u32,
    pub most_with_terminating: u32,
    pub extra: Amounts,
    pub longest_without_progress_ms: u64,
}

/// A limit that a strategy breaks, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Breach {
    Stuck,
    Available,
    Timeout,
    Deadline,
}

impl Breach {
    /// Returns a word for programs.
    pub fn code(self) -> &'static str {
        match self {
            Breach::Stuck => "stuck",
            Breach::Available => "available",
            Breach::Timeout => "timeout",
            Breach::Deadline => "deadline",
        }
    }
}

impl Survey {
    pub fn new(plan: Plan) -> Survey {
        let empty = Tally {
            completed: Vec::new(),
            stuck: 0,
            stuck_seed: None,
            late: 0,
            fewest_available: plan.replicas,
            most_pods: 0,
            most_with_terminating: 0,
            extra: [0; 2],
            longest_without_progress_ms: 0,
        };
        Survey { tallies: vec![empty; plan.map.strategies.len()], plan }
    }

    pub fn add(&mut self, runs: &[Run]) {
        runs.iter().for_each(|run| self.tallies[run.strategy].add(run));
    }

    /// Returns the number of runs that every strategy has had.
    pub fn runs(&self) -> u32 {
        self.tallies.iter().map(Tally::runs).min().unwrap_or(0)
    }

    /// Returns the limits that a strategy breaks, the gravest first. A rollout that never ends is not also called slow.
    pub fn breaches(&self, strategy: usize) -> Vec<Breach> {
        let (plan, tally) = (&self.plan, &self.tallies[strategy]);
        let is_too_often = |runs: u32| tally.stuck == 0 && runs as usize * 100 > tally.runs() as usize * (100 - CONFIDENCE_PERCENT);
        let breaches = [
            (Breach::Stuck, tally.stuck > 0),
            (Breach::Available, tally.fewest_available < plan.needed),
            (Breach::Timeout, plan.timeout_ms.is_some_and(|timeout_ms| is_too_often(tally.runs_from(timeout_ms)))),
            (Breach::Deadline, is_too_often(tally.late)),
        ];
        breaches.into_iter().filter_map(|(breach, is_broken)| is_broken.then_some(breach)).collect()
    }

    pub fn fits(&self, strategy: usize) -> bool {
        self.tallies[strategy].runs() > 0 && self.breaches(strategy).is_empty()
    }

    /// Returns the fastest strategy that breaks no limit.
    pub fn fastest(&self) -> Option<usize> {
        (0..self.tallies.len()).filter(|strategy| self.fits(*strategy)).min_by_key(|strategy| self.rank(*strategy))
    }

    /// Returns the fastest strategy that fits. Without one, returns the fastest of those that complete and lack the fewest available Pods.
    pub fn best(&self) -> Option<usize> {
        let completing = (0..self.tallies.len()).filter(|strategy| self.tallies[*strategy].takes_ms().is_some());
        let lacking = |strategy: usize| self.plan.needed.saturating_sub(self.tallies[strategy].fewest_available);
        self.fastest().or_else(|| completing.min_by_key(|strategy| (lacking(*strategy), self.rank(*strategy))))
    }

    /// Times count in whole seconds. Of equal ones, the manifest's own strategy wins, then the smaller maxSurge, then the smaller maxUnavailable.
    fn rank(&self, strategy: usize) -> (Option<u64>, bool, Option<(u32, u32)>) {
        (self.tallies[strategy].takes_ms().map(whole_seconds), strategy != Map::WRITTEN, self.plan.map.strategies[strategy].pods())
    }
}

impl Tally {
    fn add(&mut self, run: &Run) {
        match run.takes_ms {
            Some(takes_ms) => {
                let place = self.completed.partition_point(|other| *other < (takes_ms, run.seed));
                self.completed.insert(place, (takes_ms, run.seed));
            }
            None => (self.stuck, self.stuck_seed) = (self.stuck + 1, Some(self.stuck_seed.map_or(run.seed, |seed| seed.min(run.seed)))),
        }
        self.late += u32::from(run.is_late);
        self.fewest_available = self.fewest_available.min(run.fewest_available);
        self.most_pods = self.most_pods.max(run.most_pods);
        self.most_with_terminating = self.most_with_terminating.max(run.most_with_terminating);
        self.extra = [0, 1].map(|resource| self.extra[resource].max(run.extra[resource]));
        self.longest_without_progress_ms = self.longest_without_progress_ms.max(run.longest_without_progress_ms);
    }

    pub fn runs(&self) -> u32 {
        self.completed.len() as u32 + self.stuck
    }

    /// Returns the duration of the middle run. `None` if any run is stuck.
    pub fn takes_ms(&self) -> Option<u64> {
        self.percentile_ms(50).filter(|_| self.stuck == 0)
    }

    /// Returns the seed of the run that stands for all: a stuck one, or else the middle one.
    pub fn seed(&self) -> Option<u32> {
        self.stuck_seed.or_else(|| Some(self.percentile(50)?.1))
    }

    /// Returns the time within which this percentage of the complete runs end.
    pub fn percentile_ms(&self, percent: usize) -> Option<u64> {
        Some(self.percentile(percent)?.0)
    }

    fn percentile(&self, percent: usize) -> Option<(u64, u32)> {
        self.completed.get((self.completed.len() * percent).div_ceil(100).saturating_sub(1)).copied()
    }

    /// Returns the number of complete runs that take this long or longer.
    pub fn runs_from(&self, milliseconds: u64) -> u32 {
        (self.completed.len() - self.completed.partition_point(|(takes_ms, _)| *takes_ms < milliseconds)) as u32
    }
}
