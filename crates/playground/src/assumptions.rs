//! A manifest does not describe its cluster, so an experiment assumes a healthy one. These assumptions are ordinary steps of the experiment.

mod dry_run;
mod left_out;
mod list;
pub(crate) mod nodes;
pub(crate) mod objects;
pub(crate) mod workload;

pub use left_out::left_out;
pub use list::{Alternative, Assumption, assumptions};

use crate::command::Command;
use crate::manifest::Manifest;
use crate::scenario::parse_cluster;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};

/// The annotation of objects that only stand in for real ones, and the label of nodes that may be fitted to a manifest.
pub(crate) const ASSUMED: &str = "rollscope.dev/assumed";

/// Returns the cluster of a new experiment.
pub fn healthy_cluster() -> ClusterConfig {
    let nodes = format!("[{{count: 3, cpu: 4, memory: 16Gi, labels: {{{ASSUMED}: \"true\"}}}}]");
    let text = format!("cluster: {{nodes: {nodes}, kubelet: detailed, initContainers: 2s, mainContainer: named, seed: 7}}");
    parse_cluster(&text).expect("the text has the scenario format")
}

/// Returns the commands that give a cluster what a manifest needs. Its namespaces must exist by then.
pub(crate) fn commands_before(manifest: &Manifest, cluster: &Cluster) -> Vec<Command> {
    let objects = cluster.kubelets().is_detailed().then(|| objects::stand_ins(manifest, cluster)).flatten();
    nodes::fit_to(manifest, cluster).into_iter().chain(objects.map(Command::Apply)).collect()
}
