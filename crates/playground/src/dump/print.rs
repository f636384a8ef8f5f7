//! Dumps of simulated clusters: the page's example, and what tests and benchmarks read.

use crate::experiment::Experiment;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::Resource;

/// The kinds of `COMMAND`, in its order.
const KINDS: &str = "Deployment ReplicaSet Pod Event HorizontalPodAutoscaler PodDisruptionBudget ResourceQuota Node";

/// Returns what `COMMAND` would print for all namespaces.
pub fn print(cluster: &Cluster) -> String {
    let objects = KINDS.split(' ').filter_map(Resource::of_kind).flat_map(|resource| cluster.store().list(resource));
    let items: Vec<Value> = objects.map(|object| object.to_value()).collect();
    Value::map([("apiVersion", "v1".into()), ("items", items.into()), ("kind", "List".into())]).to_yaml()
}

/// Returns a dump with two stuck rollouts and a healthy Deployment.
pub fn example() -> String {
    let experiment = Experiment::restore(include_str!("example.yaml")).expect("the example is a valid scenario");
    // Simulations begin in 2000, which no real cluster does.
    print(experiment.branch().cluster()).replace("2000-01-01T0", "2026-03-02T1")
}
