//! Measures a rollout in a run, without drawing it.
//!
//! A run is given by its Pod counts: `Branch::samples`, or those that a `Series` has recorded of a `Simulation`.

use crate::series::{DeploymentSample, Sample};
use rollscope_cluster::time::SimTime;
use std::rc::Rc;
use std::time::Duration;

/// The main figures of one Deployment in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measurement {
    /// When the rollout completed. `None` if it is not complete at the end of the run.
    pub completed_at: Option<SimTime>,
    /// The most Pods at once, without terminating ones.
    pub most_pods: u32,
    /// The fewest available Pods since the first ones came up. `None` if they have not.
    pub fewest_available: Option<u32>,
}

impl Measurement {
    /// Measures the Deployment `key` (`namespace/name`). Returns `None` if it does not exist during the run.
    pub fn of(run: &[Rc<Sample>], key: &str) -> Option<Measurement> {
        let deployments: Vec<(SimTime, &DeploymentSample)> = samples_of(run, key).collect();
        let exists_at_end = run.last()?.deployment(key).is_some();
        let complete_at_end = deployments.iter().rev().take_while(|(_, sample)| exists_at_end && sample.complete);
        Some(Measurement {
            completed_at: complete_at_end.last().map(|(at, _)| *at),
            most_pods: deployments.iter().map(|(_, sample)| sample.pods).max()?,
            fewest_available: deployments.iter().filter(|(_, sample)| !sample.coming_up).map(|(_, sample)| sample.available).min(),
        })
    }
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
