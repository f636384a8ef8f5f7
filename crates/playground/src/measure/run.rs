//! Measures a branch, or a simulation that keeps no history.

use super::{Counts, Measurement, Scope};
use crate::branch::{Branch, HORIZON};
use crate::command::Input;
use crate::requests::{failed_requests, service_of};
use crate::series::Series;
use crate::simulation::Simulation;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::StepKind;
use std::time::Duration;

/// The end of a run, after its last input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Until {
    /// It ends once the rollout is complete, the old Pods are gone and no request fails.
    pub complete: bool,
    /// It ends when it has got no further for so long. Pods that keep crashing and becoming ready again get it no further.
    pub patience: Duration,
}

impl Until {
    pub const COMPLETE: Until = Until { complete: true, patience: HORIZON };
    /// For failures that take a while to show, such as a lost node.
    pub const REST: Until = Until { complete: false, patience: HORIZON };
}

/// Gives the inputs, runs on, and measures the Deployment `key` from the present time. Returns `None` if it never exists.
///
/// The inputs must be in order and not in the past, and the cluster must have what they need, such as nodes that can fail.
pub fn measure(simulation: &mut Simulation, key: &str, inputs: &[Input], until: Until) -> Option<Measurement> {
    let (from, scope, mut series) = (simulation.cluster.now(), Scope::Deployment(key), Series::default());
    let counts = |series: &Series| scope.count(series.samples().last()?);
    simulation.take_changes();
    series.record(&simulation.cluster);
    let mut furthest = counts(&series).unwrap_or_default();
    let requested_before = furthest.requested;
    let (mut inputs, mut patience_ends, mut has_changed) = (inputs.iter().peekable(), from + until.patience, false);
    loop {
        if let Some(step) = simulation.step(inputs.peek().map_or(patience_ends, |input| input.at)) {
            has_changed |= step.changed || step.acted || step.kind == StepKind::NodeControllers;
        } else if let Some(input) = inputs.next().filter(|input| simulation.reaches(input.at)) {
            simulation.run(&input.command);
            (patience_ends, has_changed) = (input.at + until.patience, true);
        } else {
            break;
        }
        let changes = simulation.take_changes();
        let cluster = &simulation.cluster;
        series.follow(cluster, &changes);
        if simulation.next_due() == Some(cluster.now()) {
            continue;
        }
        if std::mem::take(&mut has_changed) {
            series.record(cluster);
        }
        let Some(now) = counts(&series) else { continue };
        if is_further(&now, &furthest) {
            (furthest, patience_ends) = (now, cluster.now() + until.patience);
        }
        let is_over = || now.complete && now.terminating == 0 && simulation.running_jobs().next().is_none() && is_serving(cluster, key);
        if until.complete && inputs.peek().is_none() && is_over() {
            break;
        }
    }
    let measured = series.measure(&simulation.cluster, key, from)?;
    Some(Measurement { requested_before, ..measured })
}

fn is_further(now: &Counts, furthest: &Counts) -> bool {
    (now.pods, now.updated) != (furthest.pods, furthest.updated) || now.available > furthest.available
}

/// Returns whether no request of the Deployment's Service fails, and no change is on its way to kube-proxy.
fn is_serving(cluster: &Cluster, key: &str) -> bool {
    let traffic = cluster.traffic();
    let is_failing = |service: &str| traffic.flow(service).is_some_and(|flow| flow.per_second().failed > 0.0);
    service_of(cluster, key).is_none_or(|service| !traffic.has_news_for(&service) && !is_failing(&service))
}

impl Series {
    /// Measures from a time up to `end`, the cluster after the last sample.
    pub(crate) fn measure(&self, end: &Cluster, key: &str, from: SimTime) -> Option<Measurement> {
        let until = end.now().max(from);
        let measured = Measurement::between(self.samples(), Scope::Deployment(key), from, until)?;
        let flows = service_of(end, key).map(|service| self.flows(&service));
        Some(Measurement { failed_requests: failed_requests(&mut flows.into_iter(), from, until), ..measured })
    }
}

impl Branch {
    /// Measures the Deployment `key` from a time to the end of the known future. Call `look_ahead` first.
    pub fn measure(&self, key: &str, from: SimTime) -> Option<Measurement> {
        self.history.series.measure(self.last_known_cluster(), key, from)
    }
}
