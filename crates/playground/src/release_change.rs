//! Says how an experiment goes otherwise in another release.

mod names;

pub(crate) use names::with_names_of;

use crate::branch::Branch;
use crate::command::Input;
use crate::forecast::forecast;
use crate::format::clock;
use crate::series::Sample;
use crate::simulation::Done;
use rollscope_api::hint::Hint;
use rollscope_api::release::{Fact, Release};
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::time::SimTime;
use std::fmt::Display;
use std::rc::Rc;

/// The most commands that are named for ending differently.
const MAX_COMMANDS: usize = 3;

/// Fails if a cluster cannot have a release. The objects of a dump have owners and revisions, which the first design cannot hold.
pub fn check_release(config: &ClusterConfig, release: Release) -> Result<Release, Hint> {
    match config.snapshot.is_some() && release.has(Fact::FirstDesign) {
        true => Err(Hint::new("{} cannot be set together with a dump", &[&"release: proposal"])),
        false => Ok(release),
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ReleaseChange {
    pub from: Release,
    pub to: Release,
    /// Sentences about the new branch.
    pub outcome: Vec<Hint>,
}

impl ReleaseChange {
    /// Compares a branch with its replay, as far as their futures are known. `key` is the Deployment that the user sees.
    pub fn between(before: &Branch, after: &Branch, key: &str) -> ReleaseChange {
        let mut outcome = commands(before, after);
        match first_difference(before, after) {
            Some(at) => outcome.push(Hint::new("The numbers of Pods first differ at {}.", &[&clock(at)])),
            None => outcome.push(Hint::new("The numbers of Pods are the same at all times.", &[])),
        }
        outcome.extend(rollout(before, after, key));
        if before.inputs() != after.inputs() {
            outcome.push(Hint::new("Commands that name a ReplicaSet or a Pod now use its new hash.", &[]));
        }
        ReleaseChange { from: before.config().release, to: after.config().release, outcome }
    }
}

/// Names the commands that fail in only one of the branches.
fn commands(before: &Branch, after: &Branch) -> Vec<Hint> {
    let difference = |((_, was), (input, is)): ((_, &Done), (&Input, &Done))| {
        let Done::Kubectl(job) = is else { return None };
        let values: [&dyn Display; 2] = [&clock(input.at), &job.line.lines().next().unwrap_or_default()];
        match (was.error().is_some(), is.error().is_some()) {
            (false, true) => Some(Hint::new("The command at {} now fails: {}.", &values)),
            (true, false) => Some(Hint::new("The command at {} no longer fails: {}.", &values)),
            _ => None,
        }
    };
    before.known_results().zip(after.known_results()).filter_map(difference).take(MAX_COMMANDS).collect()
}

fn rollout(before: &Branch, after: &Branch, key: &str) -> Vec<Hint> {
    let [Some(was), Some(is)] = [before, after].map(|branch| forecast(branch.samples(), key, SimTime::START, branch.known_until())) else {
        return Vec::new();
    };
    let completion = match (was.complete_at.map(clock), is.complete_at.map(clock)) {
        (Some(was), Some(is)) if was != is => Some(Hint::new("The rollout is complete at {} instead of {}.", &[&is, &was])),
        (None, Some(is)) => Some(Hint::new("The rollout now completes, at {}.", &[&is])),
        (Some(_), None) if !after.is_cut_short() => Some(Hint::new("The rollout no longer completes.", &[])),
        _ => None,
    };
    let most = (was.most_pods != is.most_pods).then(|| Hint::new("Pods at most: {} instead of {}.", &[&is.most_pods, &was.most_pods]));
    let least = was.least_available.zip(is.least_available).filter(|(was, is)| was != is);
    let least = least.map(|(was, is)| Hint::new("Available at least: {} instead of {}.", &[&is, &was]));
    [completion, most, least].into_iter().flatten().collect()
}

/// Returns the first time at which any Deployment has other numbers of Pods.
fn first_difference(before: &Branch, after: &Branch) -> Option<SimTime> {
    let known = [before, after].map(|branch| branch.known_until().filter(|_| branch.is_cut_short()).unwrap_or(SimTime::NEVER));
    let mut times: Vec<SimTime> = before.samples().iter().chain(after.samples()).map(|sample| sample.at.rounded()).collect();
    times.sort_unstable();
    let mut known_times = times.into_iter().take_while(|at| known.iter().all(|until| at < until));
    known_times.find(|&at| counts_at(before.samples(), at) != counts_at(after.samples(), at))
}

fn counts_at(samples: &[Rc<Sample>], at: SimTime) -> Vec<(&str, [u32; 3])> {
    let last = samples[..samples.partition_point(|sample| sample.at.rounded() <= at)].last();
    let deployments = last.into_iter().flat_map(|sample| &sample.deployments);
    deployments.map(|d| (d.key.as_str(), [d.available, d.pods, d.terminating])).collect()
}
