//! A manifest does not describe its cluster, so an experiment assumes a healthy one. These assumptions are ordinary steps of the experiment.

pub(crate) mod nodes;
pub(crate) mod objects;
pub(crate) mod workload;

use crate::command::Command;
use crate::manifest::Manifest;
use rollscope_cluster::cluster::Cluster;

/// The annotation of objects that only stand in for real ones, and the label of nodes that may be fitted to a manifest.
pub(crate) const ASSUMED: &str = "rollscope.dev/assumed";

/// Returns the commands that give a cluster what a manifest needs. Its namespaces must exist by then.
pub(crate) fn commands_before(manifest: &Manifest, cluster: &Cluster) -> Vec<Command> {
    let objects = cluster.kubelets().is_detailed().then(|| objects::stand_ins(manifest, cluster)).flatten();
    nodes::fit_to(manifest, cluster).into_iter().chain(objects.map(Command::Apply)).collect()
}
