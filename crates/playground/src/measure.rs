//! The one measure of a run, for forecasts, lessons, comparisons and plans.
//!
//! A run is given by its Pod counts: `Branch::samples`, or those that [`measure`] records of a `Simulation` without history.

mod run;
mod stuck;

pub use crate::series::Amounts;
pub use run::{Until, measure};
pub use stuck::Stuck;

use crate::series::{DeploymentSample, Sample, add_amounts};
use rollscope_cluster::time::SimTime;
use std::rc::Rc;
use std::time::Duration;

/// The figures of a run between two times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Measurement {
    pub from: SimTime,
    pub until: SimTime,
    /// When the rollout completed. `None` if it is not complete at the end of the run.
    pub completed_at: Option<SimTime>,
    /// When it first exceeded its progress deadline, which makes `kubectl rollout status` fail.
    pub late_at: Option<SimTime>,
    /// The most Pods at once, without terminating ones.
    pub most_pods: u32,
    pub most_with_terminating: u32,
    /// The same without those whose containers have ended, which nodes and quotas no longer count.
    pub most_taking_room: u32,
    /// The fewest available Pods since the first ones came up. `None` if they have not.
    pub fewest_available: Option<u32>,
    /// The fewest available Pods, even while the first ones are coming up.
    pub lowest_available: u32,
    /// When `lowest_available` is first reached.
    pub lowest_at: SimTime,
    /// The sum of all times with only `lowest_available` Pods.
    pub lowest_for: Duration,
    /// The requests of all Pods right before `from`.
    pub requested_before: Amounts,
    /// The peaks of CPU and of memory, with pending and terminating Pods. They may be at different times.
    pub most_requested: Amounts,
    /// Progress is what restarts the progress deadline: a new ReplicaSet, more new, ready or available Pods, or fewer old ones.
    pub longest_without_progress: Duration,
    /// Rounded, but never to 0. `None` if no Service gets requests, or if only Pods were counted.
    pub failed_requests: Option<u32>,
}

/// The Pods that are counted.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Scope<'a> {
    /// By `namespace/name`.
    Deployment(&'a str),
    /// All Deployments together.
    All,
}

impl Measurement {
    /// Measures the Deployment `key` (`namespace/name`). Returns `None` if it does not exist during the run.
    pub fn of(run: &[Rc<Sample>], key: &str) -> Option<Measurement> {
        Measurement::between(run, Scope::Deployment(key), run.first()?.at, run.last()?.at)
    }

    /// Counts Pods from the end of the instant `from` on. Returns `None` if there is nothing to count.
    pub(crate) fn between(run: &[Rc<Sample>], scope: Scope<'_>, from: SimTime, until: SimTime) -> Option<Measurement> {
        let before = run[..run.partition_point(|sample| sample.at < from)].last().and_then(|sample| scope.count(sample));
        let requested_before = before.map_or([0; 2], |counts| counts.requested);
        let mut measured = Measurement { from, until, requested_before, lowest_available: u32::MAX, ..Measurement::default() };
        let within = samples_from(run, from);
        let within = &within[..within.partition_point(|sample| sample.at <= until)];
        let (mut last, mut waits_since) = (None::<Counts>, None);
        for (index, sample) in within.iter().enumerate() {
            let (at, end) = (sample.at.max(from), within.get(index + 1).map_or(until, |next| next.at));
            let Some(counts) = scope.count(sample) else {
                (measured.completed_at, waits_since) = (None, None);
                continue;
            };
            measured.add(&counts, at, end);
            let still_waits = last.is_some_and(|last| !counts.is_ahead_of(&last));
            waits_since = (!counts.complete).then(|| waits_since.filter(|_| still_waits).unwrap_or(at));
            let waited = waits_since.map_or(Duration::ZERO, |since| end.since(since));
            measured.longest_without_progress = measured.longest_without_progress.max(waited);
            last = Some(counts);
        }
        last.map(|_| measured)
    }

    /// Returns the time from `from` until the rollout is complete.
    pub fn takes(&self) -> Option<Duration> {
        self.completed_at.map(|at| at.since(self.from))
    }

    /// Returns how much more the Pods request at the peak than before.
    pub fn extra(&self) -> Amounts {
        [0, 1].map(|resource| self.most_requested[resource].saturating_sub(self.requested_before[resource]).max(0))
    }

    /// Adds counts that hold from `at` to `end`.
    fn add(&mut self, counts: &Counts, at: SimTime, end: SimTime) {
        self.completed_at = counts.complete.then(|| self.completed_at.unwrap_or(at));
        self.late_at = self.late_at.or(counts.is_late.then_some(at));
        self.most_pods = self.most_pods.max(counts.pods);
        self.most_with_terminating = self.most_with_terminating.max(counts.pods + counts.terminating);
        self.most_taking_room = self.most_taking_room.max(counts.pods + counts.terminating - counts.ended);
        self.most_requested = [0, 1].map(|resource| self.most_requested[resource].max(counts.requested[resource]));
        if !counts.coming_up {
            self.fewest_available = Some(self.fewest_available.map_or(counts.available, |fewest| fewest.min(counts.available)));
        }
        if counts.available < self.lowest_available {
            (self.lowest_available, self.lowest_at, self.lowest_for) = (counts.available, at, Duration::ZERO);
        }
        if counts.available == self.lowest_available {
            self.lowest_for += end.since(at);
        }
    }
}

/// The numbers of a sample that are measured, added up over a scope.
#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    pods: u32,
    /// Pods of the new ReplicaSet.
    updated: u32,
    /// Of the new ReplicaSet, once it has Pods.
    revision: u32,
    ready: u32,
    available: u32,
    terminating: u32,
    ended: u32,
    requested: Amounts,
    complete: bool,
    is_late: bool,
    coming_up: bool,
}

impl Scope<'_> {
    fn count(self, sample: &Sample) -> Option<Counts> {
        let nothing = Counts { complete: !sample.deployments.is_empty(), ..Counts::default() };
        match self {
            Scope::Deployment(key) => Some(nothing.with(sample.deployment(key)?)),
            Scope::All => Some(sample.deployments.iter().fold(nothing, |sum, deployment| sum.with(deployment))),
        }
    }
}

impl Counts {
    fn with(self, deployment: &DeploymentSample) -> Counts {
        let new = deployment.replica_sets.iter().find(|rs| rs.is_new);
        Counts {
            pods: self.pods + deployment.pods,
            updated: self.updated + new.map_or(0, |rs| rs.pods),
            revision: self.revision.saturating_add(new.map_or(0, |rs| rs.revision)),
            ready: self.ready + deployment.ready,
            available: self.available + deployment.available,
            terminating: self.terminating + deployment.terminating,
            ended: self.ended + deployment.ended,
            requested: add_amounts(self.requested, deployment.requested),
            complete: self.complete && deployment.complete,
            is_late: self.is_late || deployment.is_late,
            coming_up: self.coming_up || deployment.coming_up,
        }
    }

    /// Follows `DeploymentProgressing`, but counts the Pods themselves, as the status may be behind.
    fn is_ahead_of(&self, before: &Counts) -> bool {
        let numbers = |counts: &Counts| [counts.revision, counts.updated, counts.ready, counts.available];
        let has_fewer_old = self.pods - self.updated < before.pods - before.updated;
        has_fewer_old || numbers(self).into_iter().zip(numbers(before)).any(|(now, before)| now > before)
    }
}

/// Returns the samples from a time on, beginning with the one that holds at that time.
pub(crate) fn samples_from(samples: &[Rc<Sample>], from: SimTime) -> &[Rc<Sample>] {
    &samples[samples.partition_point(|sample| sample.at <= from).saturating_sub(1)..]
}

/// A time in which a Deployment is not complete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Incomplete {
    pub(crate) from: SimTime,
    /// `None` if the Deployment does not become complete, or is changed before.
    pub(crate) until: Option<SimTime>,
    /// False if Pods fail after a rollout and are replaced. For Kubernetes, the rollout stays complete.
    pub(crate) is_rollout: bool,
}

impl Incomplete {
    pub(crate) fn takes(&self) -> Option<Duration> {
        Some(self.until?.since(self.from))
    }
}

/// Returns the rollouts of a run, and the times after them in which Pods are missing.
///
/// A rollout begins with a change of the Deployment and ends when it is first complete, which may be at once.
pub(crate) fn incomplete_times(run: &[Rc<Sample>], key: &str) -> Vec<Incomplete> {
    let mut times: Vec<Incomplete> = Vec::new();
    let (mut generation, mut complete_pods) = (0, None);
    for (at, sample) in samples_of(run, key) {
        let changes_nothing = sample.complete && complete_pods == Some(sample.pods);
        let is_rollout = sample.generation != generation && !changes_nothing;
        let has_lost_pods = !sample.complete && times.last().is_some_and(|last| last.until.is_some());
        if is_rollout || has_lost_pods {
            times.push(Incomplete { from: at, until: None, is_rollout });
        }
        if let Some(Incomplete { until: until @ None, .. }) = times.last_mut() {
            *until = sample.complete.then_some(at);
        }
        (generation, complete_pods) = (sample.generation, sample.complete.then_some(sample.pods));
    }
    times
}

/// Returns the samples of one Deployment with their times.
pub(crate) fn samples_of<'a>(run: &'a [Rc<Sample>], key: &str) -> impl Iterator<Item = (SimTime, &'a DeploymentSample)> {
    run.iter().filter_map(move |sample| Some((sample.at, sample.deployment(key)?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Command;
    use crate::series::Series;
    use crate::simulation::Simulation;
    use rollscope_cluster::cluster::ClusterConfig;

    #[test]
    fn rolling_update_of_three_replicas_is_measured() {
        let mut simulation = Simulation::new(&ClusterConfig::default());
        let mut run = |line: &str, minutes: u64| {
            let mut series = Series::default();
            simulation.run(&Command::Kubectl(line.into()));
            while simulation.step(SimTime::from_millis(minutes * 60_000)).is_some() {
                series.record(&simulation.cluster);
            }
            Measurement::of(series.samples(), "default/web").expect("the Deployment exists")
        };
        let created = run("kubectl create deployment web --image=web:1 --replicas=3", 1);
        assert_eq!((created.most_pods, created.fewest_available), (3, Some(3)));
        let updated = run("kubectl set image deployment/web web=web:2", 2);
        assert_eq!((updated.most_pods, updated.fewest_available), (4, Some(3)));
        assert!(updated.completed_at > created.completed_at);
    }

    #[test]
    fn pods_that_fail_after_a_rollout_are_replaced_without_another_one() {
        let (mut simulation, mut series) = (Simulation::new(&ClusterConfig::default()), Series::default());
        let mut takes = |line: &str, until: u64| {
            simulation.run(&Command::Kubectl(line.into()));
            while simulation.step(SimTime::from_millis(until * 1_000)).is_some() {
                series.record(&simulation.cluster);
            }
            let last = *incomplete_times(series.samples(), "default/web").last().expect("the Deployment was created");
            (last.takes().map(|takes| takes.as_secs()), last.is_rollout)
        };
        assert_eq!(takes("kubectl create deployment web --image=web:1 --replicas=3", 10), (Some(1), true));
        assert_eq!(takes("kubectl set image deployment/web web=web:2", 20), (Some(3), true));
        assert_eq!(takes("kubectl delete pod --all", 30), (Some(1), false));
        assert_eq!(takes("kubectl rollout pause deployment/web", 40), (Some(1), false), "no Pod changes");
        assert_eq!(takes("kubectl rollout resume deployment/web", 50), (Some(1), false));
        assert_eq!(takes("kubectl scale deployment/web --replicas=4", 60), (Some(1), true));
        assert_eq!(takes("kubectl scale deployment/web --replicas=2", 70), (Some(0), true));
    }
}
