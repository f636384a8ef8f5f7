//! Pods that have failed, but whose image works by now.

use super::{ReplicaSetView, obstacles};
use crate::pod_state::PodState;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::time::SimTime;

/// Returns when the first failing Pod of a ReplicaSet starts again. `None` if the image still fails.
pub(crate) fn recovers_at(cluster: &Cluster, namespace: &str, rs: &ReplicaSetView) -> Option<SimTime> {
    let image = cluster.kubelets().image_behaviour(&rs.image);
    if image.pull_fails || image.crash.is_some() || !obstacles(cluster, namespace, rs).is_empty() {
        return None;
    }
    let failing = rs.pods.iter().filter(|pod| matches!(pod.state, PodState::PullFails | PodState::CrashLoop));
    let pods = failing.filter_map(|pod| cluster.store().pod(&format!("{namespace}/{}", pod.name)));
    pods.filter_map(|pod| cluster.kubelets().next_attempt(pod.metadata.uid)).min()
}
