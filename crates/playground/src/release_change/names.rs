//! Carries commands over to another release, in which ReplicaSets and Pods have other names.
//!
//! Both releases run side by side. The counterpart of a ReplicaSet has the same Deployment and revision, and that of a Pod the same place among
//! the Pods of its ReplicaSet.

use crate::branch::Branch;
use crate::command::{Command, Input};
use crate::rollout::revision;
use crate::scenario::{FirstView, Scenario, parse};
use crate::simulation::Simulation;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::controllers::deployment::replica_sets::POD_TEMPLATE_HASH;
use rollscope_cluster::object::{Kind, Resource};

/// Returns the inputs of a branch with the names that a cluster of another release gives.
pub(crate) fn with_names_of(config: &ClusterConfig, branch: &Branch) -> Vec<Input> {
    let mut inputs = branch.inputs().to_vec();
    let Some(last) = inputs.iter().rposition(|input| may_name_a_hash(&as_json(input, config))) else { return inputs };
    let [mut before, mut after] = [branch.config(), config].map(Simulation::new);
    for input in &mut inputs[..=last] {
        for simulation in [&mut before, &mut after] {
            while simulation.step(input.at).is_some() {
                simulation.take_changes();
            }
        }
        if !before.reaches(input.at) || !after.reaches(input.at) {
            break;
        }
        let renamed = rename(input, config, [&before.cluster, &after.cluster]);
        before.run(&input.command);
        if let Some(command) = renamed {
            input.command = command;
        }
        after.run(&input.command);
    }
    inputs
}

/// Writes an input as a scenario file, so that every kind of command is one text.
fn as_json(input: &Input, config: &ClusterConfig) -> String {
    let (name, about, config) = ("step".to_string(), "A step.".to_string(), config.clone());
    Scenario { name, about, config, steps: vec![input.clone()], until: input.at, view: FirstView::default() }.to_json()
}

/// A hash is a number of 32 bits, with another character for each digit.
fn may_name_a_hash(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_alphanumeric()).any(|word| word.len() >= 5 && word.chars().all(|c| "456789bcdf".contains(c)))
}

/// Returns `None` if the command names nothing that has another name.
fn rename(input: &Input, config: &ClusterConfig, [before, after]: [&Cluster; 2]) -> Option<Command> {
    let original = as_json(input, config);
    let mut names: Vec<[&str; 2]> = Vec::new();
    for old in replica_sets(before) {
        let Some(new) = replica_sets(after).find(|new| place(after, new) == place(before, old)) else { continue };
        let [Some(old_hash), Some(new_hash)] = [old, new].map(|rs| rs.metadata.labels.get(POD_TEMPLATE_HASH)) else { continue };
        if original.contains(old_hash.as_str()) {
            let pods = pods_of(before, old).into_iter().zip(pods_of(after, new));
            names.extend(pods.map(|(old, new)| [old.metadata.name.as_str(), new.metadata.name.as_str()]));
            names.push([old_hash.as_str(), new_hash.as_str()]);
        }
    }
    let renamed = names.iter().fold(original.clone(), |text, [old, new]| text.replace(old, new));
    let scenario = (renamed != original).then(|| parse(&renamed, None).ok()).flatten()?;
    scenario.steps.into_iter().next().map(|step| step.command)
}

fn replica_sets(cluster: &Cluster) -> impl Iterator<Item = &ReplicaSet> {
    cluster.store().list(Resource::ReplicaSets).filter_map(ReplicaSet::of).map(AsRef::as_ref)
}

/// Returns what a ReplicaSet has in common with its counterpart: its name without the hash, because it may have lost its owner.
fn place<'a>(cluster: &Cluster, replica_set: &'a ReplicaSet) -> (&'a str, &'a str, u32) {
    let metadata = &replica_set.metadata;
    (metadata.namespace.as_str(), metadata.name.rsplit_once('-').map_or("", |(owner, _)| owner), revision(cluster, metadata))
}

/// Returns the Pods of a ReplicaSet, oldest first.
fn pods_of<'a>(cluster: &'a Cluster, replica_set: &ReplicaSet) -> Vec<&'a Pod> {
    let is_own = |pod: &&Pod| pod.metadata.controller_of().is_some_and(|owner| owner.uid == replica_set.metadata.uid);
    let mut pods: Vec<&Pod> = cluster.store().pods().map(AsRef::as_ref).filter(is_own).collect();
    pods.sort_by_key(|pod| pod.metadata.uid);
    pods
}
