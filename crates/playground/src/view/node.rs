//! Nodes with the numbers of their Pods.

use super::{DeploymentView, NodeView, PodState};
use rollscope_api::node::{Node, Taint};
use rollscope_cluster::cluster::Cluster;
use std::collections::BTreeMap;

/// Counts only Pods that belong to one of the Deployments.
pub(super) fn nodes(cluster: &Cluster, deployments: &[DeploymentView]) -> Vec<NodeView> {
    let mut counts: BTreeMap<&str, (u32, u32)> = BTreeMap::new();
    let pods = deployments.iter().flat_map(|d| &d.replica_sets).flat_map(|rs| rs.pods.iter());
    for pod in pods.filter(|pod| pod.state != PodState::Terminating) {
        let (pods, available) = counts.entry(&pod.node).or_default();
        *pods += 1;
        *available += u32::from(pod.state == PodState::Available);
    }
    let view = |node: &Node| {
        let (pods, available) = counts.get(node.metadata.name.as_str()).copied().unwrap_or_default();
        NodeView {
            name: node.metadata.name.to_string(),
            ready: node.is_ready(),
            is_down: cluster.kubelets().is_down(&node.metadata.name),
            cordoned: node.unschedulable,
            taints: node.taints.iter().filter(|taint| !taint.key.starts_with("node.kubernetes.io/")).map(taint_text).collect(),
            pods,
            available,
        }
    };
    cluster.store().nodes().map(|node| view(node)).collect()
}

pub(super) fn taint_text(taint: &Taint) -> String {
    let value = if taint.value.is_empty() { String::new() } else { format!("={}", taint.value) };
    format!("{}{value}:{}", taint.key, taint.effect)
}
