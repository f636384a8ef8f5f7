//! Chooses the part of a run that the questions and goals of lessons measure. They count the Pods of all Deployments together.

use super::measure::{Measure, Value};
use crate::branch::{Branch, HORIZON};
use crate::measure::{Measurement, Scope, samples_from};
use crate::requests::failed_requests;
use crate::series::Sample;
use rollscope_cluster::time::SimTime;
use std::rc::Rc;
use std::time::Duration;

/// The moment at which a section starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    pub at: SimTime,
    /// Number of inputs before it.
    pub inputs: usize,
}

impl Start {
    /// Returns the present moment.
    pub fn now(branch: &Branch) -> Start {
        Start { at: branch.now(), inputs: branch.moment().inputs }
    }
}

/// The value of each measure for one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measurements {
    pub most_pods: u32,
    pub most_pods_with_leaving: u32,
    pub fewest_available: u32,
    /// `None` if the rollout is not complete within an hour.
    pub complete_after: Option<Duration>,
    /// Rounded, but never to 0.
    pub failed_requests: u32,
}

impl Measurements {
    /// Measures from the first change since `start` until the rollout is complete. Returns `None` if nothing has been changed.
    ///
    /// Call `Branch::look_ahead` first: this only counts what is known of the future.
    pub fn of_rollout(branch: &Branch, start: Start) -> Option<Measurements> {
        let changes = Changes::since(branch, start)?;
        let until = changes.complete_at.unwrap_or(changes.last + HORIZON);
        Some(count(branch, changes.first, until, Some(&changes)))
    }

    /// Measures everything from `start` on, including what happens after the rollout is complete.
    pub fn since(branch: &Branch, start: Start) -> Measurements {
        let changes = Changes::since(branch, start);
        let until = changes.as_ref().map_or(start.at, |changes| changes.last) + HORIZON;
        count(branch, start.at, until, changes.as_ref())
    }

    pub fn value(&self, measure: Measure) -> Value {
        match measure {
            Measure::MostPods => Value::Pods(self.most_pods),
            Measure::MostPodsWithLeaving => Value::Pods(self.most_pods_with_leaving),
            Measure::FewestAvailable => Value::Pods(self.fewest_available),
            Measure::CompleteAfter => self.complete_after.map_or(Value::Never, Value::Time),
            Measure::FailedRequests => Value::Requests(self.failed_requests),
        }
    }
}

/// The first and last change of a section, and when the rollout that they cause is complete.
struct Changes {
    first: SimTime,
    last: SimTime,
    complete_at: Option<SimTime>,
}

impl Changes {
    fn since(branch: &Branch, start: Start) -> Option<Changes> {
        let inputs = branch.known_results().skip(start.inputs);
        let mut changes = inputs.filter(|(input, done)| input.command.changes() && done.error().is_none()).map(|(input, _)| input.at);
        let first = changes.next()?;
        let last = changes.last().unwrap_or(first);
        let complete_at = rollout_begins_at(branch.samples(), first).and_then(|begins_at| {
            let from = begins_at.max(last);
            let complete = samples_from(branch.samples(), from).iter().find(|sample| is_complete(sample))?;
            Some(complete.at.max(from)).filter(|&at| at <= last + HORIZON)
        });
        Some(Changes { first, last, complete_at })
    }

    fn complete_after(&self) -> Option<Duration> {
        self.complete_at.map(|at| at.since(self.first))
    }
}

/// Returns when the first Pod changes from a time on, or the Deployment has something to do. That is later than the change if a node goes
/// down, and `None` if only maxSurge was changed, for example.
fn rollout_begins_at(samples: &[Rc<Sample>], from: SimTime) -> Option<SimTime> {
    let (before, after) = samples.split_at(samples.partition_point(|sample| sample.at < from));
    let counts = |sample: &Rc<Sample>| sample.deployments.iter().map(|d| (d.pods, d.available, d.terminating)).collect::<Vec<_>>();
    let counts_before = before.last().map(counts);
    after.iter().find(|sample| !is_complete(sample) || Some(counts(sample)) != counts_before).map(|sample| sample.at)
}

pub(super) fn is_complete(sample: &Sample) -> bool {
    !sample.deployments.is_empty() && sample.deployments.iter().all(|deployment| deployment.complete)
}

fn count(branch: &Branch, from: SimTime, until: SimTime, changes: Option<&Changes>) -> Measurements {
    let measured = Measurement::between(branch.samples(), Scope::All, from, until).unwrap_or_default();
    // The last old Pods lose their requests after the rollout is complete.
    let requests_until = changes.map_or(from, |changes| changes.last) + HORIZON;
    Measurements {
        most_pods: measured.most_pods,
        most_pods_with_leaving: measured.most_with_terminating,
        fewest_available: measured.lowest_available,
        complete_after: changes.and_then(Changes::complete_after),
        failed_requests: failed_requests(&mut branch.history.series.all_flows(), from, requests_until).unwrap_or(0),
    }
}
