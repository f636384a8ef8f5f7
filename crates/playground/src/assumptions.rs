//! A manifest does not describe its cluster, so an experiment assumes a healthy one. These assumptions are ordinary steps of the experiment.

mod dry_run;
pub(crate) mod gates;
mod left_out;
mod list;
pub(crate) mod nodes;
pub(crate) mod objects;
pub(crate) mod workload;

pub use gates::opening;
pub use left_out::left_out;
pub use list::{Alternative, Assumption, assumptions, assumptions_about_objects};

use crate::command::Command;
use crate::deployment_view::autoscaler_of;
use crate::manifest::{Manifest, ManifestObject};
use crate::scenario::parse_cluster;
use crate::simulation::Simulation;
use rollscope_api::deployment::Deployment;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::object::{Object, Resource};
use workload::Workload;

/// The annotation of objects that only stand in for real ones, and the label of nodes that may be fitted to a manifest.
pub(crate) use rollscope_cluster::snapshot::ASSUMED;

/// Returns the cluster of a new experiment.
pub fn healthy_cluster() -> ClusterConfig {
    let nodes = format!("[{{count: 3, cpu: 4, memory: 16Gi, labels: {{{ASSUMED}: \"true\"}}}}]");
    let text = format!("cluster: {{nodes: {nodes}, kubelet: detailed, initContainers: 2s, mainContainer: named, seed: 7}}");
    parse_cluster(&text).expect("the text has the scenario format")
}

/// Returns the commands that give a cluster what a manifest needs. Its namespaces must exist by then.
pub(crate) fn commands_before(manifest: &Manifest, cluster: &Cluster) -> Vec<Command> {
    let objects = cluster.kubelets().is_detailed().then(|| objects::stand_ins(manifest, cluster)).flatten();
    let mut autoscalers = manifest.values();
    autoscalers.retain(|value| value.text("kind") == "HorizontalPodAutoscaler");
    let workload = |object: &ManifestObject| {
        let (key, replicas) =
            (object.key(cluster.namespace_of_context()), object.replicas.map_or(1, |(replicas, _)| replicas.max(0) as usize));
        let most = autoscalers.iter().filter_map(|value| most_replicas_for(value, &object.name)).max().unwrap_or(0);
        Some((key, Workload::read(object.pod_spec.as_ref()?, replicas.max(most))))
    };
    let nodes = nodes::fit_to(manifest.objects().iter().filter_map(workload), cluster);
    nodes.into_iter().chain(gates::openings(manifest, cluster)).chain(objects.map(Command::Apply)).collect()
}

/// Returns maxReplicas if the autoscaler is that of the Deployment with this name.
fn most_replicas_for(autoscaler: &Value, deployment: &str) -> Option<usize> {
    let spec = autoscaler.get("spec")?;
    spec.get("scaleTargetRef").filter(|target| target.text("name") == deployment)?;
    spec.get("maxReplicas")?.as_i64()?.try_into().ok()
}

/// Returns the replicas of a Deployment, or the most that its autoscaler may give it.
fn most_replicas(cluster: &Cluster, d: &Deployment) -> usize {
    autoscaler_of(cluster, d).map_or(0, |(_, spec)| spec.max_replicas()).max(d.spec.replicas) as usize
}

/// Returns the command that makes room for the Pods that a kubectl command asks for. Tries it in a copy of the cluster.
pub(crate) fn room_for(command: &Command, simulation: &Simulation) -> Option<Command> {
    let cluster = &simulation.cluster;
    let adds_autoscaler = matches!(command, Command::Apply(manifest) if manifest.is_only("HorizontalPodAutoscaler"));
    if !(adds_autoscaler || matches!(command, Command::Kubectl(_) | Command::Edit { .. }))
        || !nodes::Nodes::of(cluster).is_some_and(|nodes| nodes.are_assumed())
    {
        return None;
    }
    let mut copy = simulation.clone();
    copy.run_whole(command);
    let grown = |object: &Object| {
        let Object::Deployment(d) = object else { return None };
        let most = most_replicas(&copy.cluster, d);
        let has_grown = cluster.store().deployment(&d.metadata.key()).is_none_or(|before| most_replicas(cluster, before) < most);
        has_grown.then(|| (d.metadata.key().to_string(), Workload::read(d.spec.template.spec.value(), most)))
    };
    nodes::fit_to(copy.cluster.store().list(Resource::Deployments).filter_map(grown), cluster)
}
