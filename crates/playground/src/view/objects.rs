//! A table of all objects of the cluster, whatever their kind. Leaves out Events, which have a list of their own.

use crate::pod_columns::pod_status;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::{Object, Resource, resources_of};
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::human_duration;

/// The listed resources, in the order of the rows.
const KINDS: [Resource; 12] = [
    Resource::Deployments,
    Resource::ReplicaSets,
    Resource::Pods,
    Resource::Nodes,
    Resource::ResourceQuotas,
    Resource::Services,
    Resource::EndpointSlices,
    Resource::ConfigMaps,
    Resource::HorizontalPodAutoscalers,
    Resource::PodDisruptionBudgets,
    Resource::Namespaces,
    Resource::Leases,
];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ObjectView {
    pub kind: &'static str,
    /// `namespace/name`, or only the name if the kind has no namespaces.
    pub key: String,
    pub name: String,
    /// As kubectl prints it: `113s`.
    pub age: String,
    /// Available and desired replicas, or the STATUS that kubectl prints. Empty for other kinds.
    pub state: String,
}

/// Returns the first `most` objects whose kind or name contains `filter`, and the number of all that do.
pub fn objects(cluster: &Cluster, filter: &str, most: usize) -> (Vec<ObjectView>, usize) {
    let (mut rows, mut count) = (Vec::new(), 0);
    let filter = filter.to_lowercase();
    for resource in KINDS {
        let kind = resource.served_in(cluster.release()).info().kind;
        let kind_matches = kind.to_lowercase().contains(&filter);
        for object in cluster.store().list(resource) {
            if !kind_matches && !object.metadata().name.contains(&filter) {
                continue;
            }
            count += 1;
            if rows.len() < most {
                rows.push(row(cluster, kind, object));
            }
        }
    }
    (rows, count)
}

/// Returns the object as `kubectl get -o yaml` prints it.
pub fn object_yaml(cluster: &Cluster, kind: &str, key: &str) -> Option<String> {
    Some(cluster.store().get(resources_of(cluster.release()).find(|info| info.kind == kind)?.resource, key)?.to_value().to_yaml())
}

/// Returns all Deployments as `kubectl get -o yaml` prints them, one document each.
pub fn deployments_yaml(cluster: &Cluster) -> String {
    cluster.store().list(Resource::Deployments).map(|object| object.to_value().to_yaml()).collect::<Vec<_>>().join("---\n")
}

fn row(cluster: &Cluster, kind: &'static str, object: &Object) -> ObjectView {
    let metadata = object.metadata();
    let created = metadata.creation_timestamp.map(SimTime::from_api);
    let age = created.map(|created| human_duration(cluster.now().0.saturating_sub(created.0) as i64));
    let state = match object {
        Object::Deployment(d) => format!("{}/{}", d.status.available_replicas, d.spec.replicas),
        Object::ReplicaSet(rs) => format!("{}/{}", rs.status.available_replicas, rs.spec.replicas),
        Object::Pod(pod) => pod_status(pod).into_owned(),
        Object::Node(node) => {
            let ready = if node.is_ready() { "Ready" } else { "NotReady" };
            format!("{ready}{}", if node.unschedulable { ",SchedulingDisabled" } else { "" })
        }
        Object::Event(_) | Object::EndpointSlice(_) | Object::Unstructured(_) => String::new(),
    };
    ObjectView { kind, key: metadata.key().into(), name: metadata.name.to_string(), age: age.unwrap_or_default(), state }
}
