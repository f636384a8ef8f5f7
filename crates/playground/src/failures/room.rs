//! Fills the nodes with Pods that request all of their free CPU, as other teams' Pods would.

use super::kubectl;
use crate::command::Command;
use crate::manifest::Manifest;
use rollscope_api::node::Node;
use rollscope_api::pod::PodSpec;
use rollscope_api::quantity::Quantity;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::resources::pod_resources;

/// Keeps the filling Pods apart from the quotas and affinity rules of the user's namespace.
const NAMESPACE: &str = "kube-system";
const LABEL: &str = "rollscope.dev/filler";

impl Manifest {
    /// Returns whether these are the Pods of the failure "no room".
    pub fn fills_nodes(&self) -> bool {
        self.is_only("Pod") && self.text().contains(LABEL)
    }
}

/// Returns whether the Pods of a Deployment, `namespace/name`, request CPU. Otherwise they fit on a node that has none left.
pub fn requests_cpu(cluster: &Cluster, deployment: &str) -> bool {
    // A Pod without a request gets its limit as one.
    let requests = |spec: &PodSpec| millicores(spec, "requests") > 0 || millicores(spec, "limits") > 0;
    cluster.store().deployment(deployment).is_some_and(|d| requests(&d.spec.template.spec))
}

/// Returns whether any node has CPU left.
pub fn has_free_cpu(cluster: &Cluster) -> bool {
    cluster.store().nodes().any(|node| free_millicores(cluster, node) > 0)
}

/// Returns the command that gives each node a Pod that requests the rest of its CPU.
pub(super) fn fill(cluster: &Cluster) -> Command {
    let filler = |node: &Node| {
        let (name, free) = (&node.metadata.name, free_millicores(cluster, node));
        (free > 0).then(|| {
            format!(
                "apiVersion: v1\nkind: Pod\nmetadata:\n  name: filler-{name}\n  namespace: {NAMESPACE}\n  labels: {{{LABEL}: cpu}}\n\
                 spec:\n  nodeName: {name}\n  tolerations: [{{operator: Exists}}]\n  \
                 containers: [{{name: filler, image: \"filler:v1\", resources: {{requests: {{cpu: {free}m}}}}}}]\n"
            )
        })
    };
    let pods: Vec<String> = cluster.store().nodes().filter_map(|node| filler(node)).collect();
    Command::Apply(pods.join("---\n").into())
}

/// Returns the command that lets the main container of a Deployment, `namespace/name`, request a tenth of a CPU.
pub(super) fn request_cpu(cluster: &Cluster, deployment: &str) -> Option<Command> {
    let d = cluster.store().deployment(deployment)?;
    let (metadata, container) = (&d.metadata, &cluster.main_container().of_deployment(d)?.name);
    Some(kubectl(format!("set resources deployment/{} -n {} -c {container} --requests=cpu=100m", metadata.name, metadata.namespace)))
}

/// Returns the command that removes the filling Pods at once, even from a node that is down.
pub(super) fn free() -> Command {
    kubectl(format!("delete pods -n {NAMESPACE} -l {LABEL} --force"))
}

pub(super) fn is_filled(cluster: &Cluster) -> bool {
    let is_filler = |object: &Object| matches!(object, Object::Pod(pod) if pod.metadata.labels.contains_key(LABEL));
    cluster.store().list_in(Resource::Pods, NAMESPACE).any(is_filler)
}

/// Terminating Pods count, as they do for the scheduler.
fn free_millicores(cluster: &Cluster, node: &Node) -> i64 {
    let pods = cluster.store().pods().filter(|pod| pod.node_name == node.metadata.name && !pod.has_ended());
    let capacity = node.capacity.get("cpu").map_or(0, Quantity::milli_value);
    pods.fold(capacity, |free, pod| free.saturating_sub(millicores(&pod.spec, "requests")))
}

fn millicores(spec: &PodSpec, kind: &str) -> i64 {
    pod_resources(spec.value(), kind).get("cpu").map_or(0, Quantity::milli_value)
}
