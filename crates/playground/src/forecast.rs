//! Predicts how a rollout will end if the user changes nothing.

use crate::measure::{Measurement, incomplete_times, samples_of};
use crate::series::{DeploymentSample, Sample};
use rollscope_cluster::time::SimTime;
use std::rc::Rc;
use std::time::Duration;

/// The future of a Deployment from some time on, as far as it is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Forecast {
    /// When the rollout completes, or completed. `None` if it is not complete at the end of the known future.
    pub complete_at: Option<SimTime>,
    /// The rollout is complete already and stays so.
    pub is_complete: bool,
    /// The last rollout is complete, and Pods are missing or were missing after it. Then `complete_at` is the time when all are available
    /// again.
    pub is_recovery: bool,
    /// How long the last rollout takes from the change that begins it, or how long Pods are missing after it. `None` if this does not end.
    pub takes: Option<Duration>,
    /// The most Pods at once, without terminating ones.
    pub most_pods: u32,
    /// The most Pods at once, including terminating ones.
    pub most_with_terminating: u32,
    /// The fewest available Pods once the first ones have come up. `None` if they never do.
    pub least_available: Option<u32>,
    /// The fewest available Pods, even while the first ones are coming up.
    pub lowest_available: u32,
    /// When `lowest_available` is first reached. `None` if that is now.
    pub lowest_at: Option<SimTime>,
    /// When the first Pods come up, and how many are available then. `None` if they have come up before.
    pub up_at: Option<(SimTime, u32)>,
    pub most_available: u32,
    /// The largest difference between the floor and the available Pods. 0 if they never fall below it.
    pub below_floor: u32,
    /// When the difference first reaches `below_floor`. `None` if that is now.
    pub below_at: Option<SimTime>,
    /// The end of the known future. `None` if nothing will happen after it.
    pub known_until: Option<SimTime>,
}

/// Forecasts the Deployment `key` from the time `from` on. Returns `None` if it does not exist from then on.
///
/// `known_until` is the end of the known future, or `None` if nothing will happen after the last sample.
pub fn forecast(samples: &[Rc<Sample>], key: &str, from: SimTime, known_until: Option<SimTime>) -> Option<Forecast> {
    // The last sample up to `from` still holds at that time.
    let (past, future) = samples.split_at(samples.partition_point(|sample| sample.at <= from).saturating_sub(1));
    let measured = Measurement::of(future, key)?;
    let deployments: Vec<(SimTime, &DeploymentSample)> = samples_of(future, key).collect();
    let is_complete = measured.completed_at == deployments.first().map(|(at, _)| *at);
    let complete_before = past.iter().rev().take_while(|sample| is_complete && sample.deployment(key).is_some_and(|d| d.complete));
    let first_up = deployments.iter().position(|(_, sample)| !sample.coming_up);
    let (below_floor, below_at) = lowest_below_floor(&deployments);
    let complete_at = complete_before.last().map(|sample| sample.at).or(measured.completed_at);
    let last = incomplete_times(samples, key).pop();
    let later = |at: &SimTime| *at > from;
    Some(Forecast {
        complete_at,
        is_complete,
        is_recovery: last.is_some_and(|last| !last.is_rollout),
        takes: last.and_then(|last| last.takes()),
        most_pods: measured.most_pods,
        most_with_terminating: measured.most_with_terminating,
        least_available: measured.fewest_available,
        lowest_available: measured.lowest_available,
        lowest_at: Some(measured.lowest_at).filter(later),
        up_at: first_up.filter(|&index| index > 0).map(|index| (deployments[index].0, deployments[index].1.available)),
        most_available: deployments.iter().map(|(_, sample)| sample.available).max()?,
        below_floor,
        below_at: below_at.filter(later),
        known_until,
    })
}

/// Returns the largest difference between the floor and the available Pods, and when it is first reached.
fn lowest_below_floor(deployments: &[(SimTime, &DeploymentSample)]) -> (u32, Option<SimTime>) {
    let mut worst = (0, None);
    for (at, sample) in deployments.iter().filter(|(_, sample)| !sample.coming_up) {
        let missing = sample.floor.unwrap_or(0).saturating_sub(sample.available);
        if missing > worst.0 {
            worst = (missing, Some(*at));
        }
    }
    worst
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample(seconds: u64, available: u32, pods: u32, complete: bool) -> Rc<Sample> {
        let deployment = DeploymentSample {
            key: "default/web".into(),
            available,
            pods,
            terminating: 1,
            floor: Some(3),
            ceiling: Some(4),
            complete,
            ..DeploymentSample::default()
        };
        Rc::new(Sample { at: SimTime::from_millis(seconds * 1_000), deployments: vec![Rc::new(deployment)] })
    }

    #[test]
    fn only_samples_from_the_given_time_on_count() {
        let samples =
            [sample(0, 1, 9, false), sample(5, 3, 4, false), sample(8, 2, 4, true), sample(9, 3, 3, false), sample(12, 3, 3, true)];
        let early = forecast(&samples, "default/web", SimTime::from_millis(6_000), None).expect("the Deployment exists");
        assert_eq!((early.complete_at, early.is_complete), (Some(SimTime::from_millis(12_000)), false));
        assert_eq!((early.most_pods, early.most_with_terminating), (4, 5), "the nine Pods at 0 s do not count");
        assert_eq!((early.least_available, early.below_floor, early.below_at), (Some(2), 1, Some(SimTime::from_millis(8_000))));
        let later = forecast(&samples, "default/web", SimTime::from_millis(20_000), None).expect("the Deployment exists");
        assert_eq!((later.is_complete, later.least_available), (true, Some(3)));
        let during = forecast(&samples, "default/web", SimTime::from_millis(8_500), None).expect("the Deployment exists");
        assert_eq!((during.below_floor, during.below_at, during.lowest_at), (1, None, None), "it is so now, and not from now on");
        assert_eq!(
            (later.complete_at, later.below_at),
            (Some(SimTime::from_millis(12_000)), None),
            "the completion is remembered, the dip is over"
        );
        assert_eq!(forecast(&samples, "default/api", SimTime::START, None), None);
    }

    #[test]
    fn pods_that_come_up_for_the_first_time_are_not_missing() {
        let coming_up = |seconds, available| {
            let mut sample = sample(seconds, available, 3, false);
            Rc::make_mut(&mut Rc::make_mut(&mut sample).deployments[0]).coming_up = true;
            sample
        };
        let samples = [coming_up(0, 0), coming_up(2, 1), sample(4, 3, 3, true)];
        let from =
            |seconds: u64| forecast(&samples, "default/web", SimTime::from_millis(seconds * 1_000), None).expect("the Deployment exists");
        let up = Some((SimTime::from_millis(4_000), 3));
        assert_eq!((from(0).least_available, from(0).up_at), (Some(3), up));
        assert_eq!((from(3).up_at, from(5).up_at), (up, None), "they had come up before 5 s");
        let never = forecast(&samples[..2], "default/web", SimTime::START, None).expect("the Deployment exists");
        assert_eq!((never.least_available, never.up_at, never.most_available), (None, None, 1));
    }
}
