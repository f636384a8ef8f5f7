//! Deletion in the background, in the foreground and with orphans, and Pods whose owner does not exist.

use super::*;
use crate::apiserver::request::DeleteOptions;
use crate::cluster::{Cluster, ClusterConfig};
use crate::time::SimTime;
use rollscope_api::meta::OwnerReference;
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;
use rollscope_api::yaml::parse_documents;
use std::rc::Rc;

const REPLICA_SET: &str = "
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web, namespace: default}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: web}]}
";

fn manifest(text: &str) -> Value {
    parse_documents(text).remove(0).expect("the manifest is YAML").value
}

/// Returns a cluster with a ReplicaSet and two Pods, all Ready.
fn cluster() -> Cluster {
    let mut cluster = Cluster::new(&ClusterConfig::default());
    cluster.api_create(Resource::ReplicaSets, "default", &manifest(REPLICA_SET), false).expect("the ReplicaSet is valid");
    advance(&mut cluster, 5);
    assert_eq!(pods(&cluster).len(), 2);
    cluster
}

fn advance(cluster: &mut Cluster, seconds: u64) {
    let until = SimTime(cluster.now().0 + seconds * 1_000_000_000);
    while cluster.step(until).is_some() {}
}

fn delete(cluster: &mut Cluster, propagation: Propagation) {
    let options = DeleteOptions { propagation, ..DeleteOptions::default() };
    cluster.api_delete(Resource::ReplicaSets, "default", "web", &options).expect("the ReplicaSet exists");
    cluster.settle();
}

fn replace(cluster: &mut Cluster, pod: &Object) {
    cluster.api_update(Resource::Pods, "default", &pod.metadata().name, &pod.to_value(), false).expect("only the owners change");
}

fn pods(cluster: &Cluster) -> Vec<Rc<Pod>> {
    cluster.store().pods().cloned().collect()
}

fn replica_set_exists(cluster: &Cluster) -> bool {
    cluster.store().replica_set("default/web").is_some()
}

#[test]
fn background_deletion_deletes_the_owner_before_its_pods() {
    let mut cluster = cluster();
    delete(&mut cluster, Propagation::Background);
    assert!(!replica_set_exists(&cluster));
    assert!(pods(&cluster).iter().all(|pod| pod.metadata.deletion_timestamp.is_some()));
    advance(&mut cluster, 1);
    assert_eq!(pods(&cluster), []);
    assert_eq!(cluster.next_due(), None);
}

#[test]
fn foreground_deletion_deletes_the_pods_before_their_owner() {
    let mut cluster = cluster();
    delete(&mut cluster, Propagation::Foreground);
    let waiting = cluster.store().replica_set("default/web").expect("the ReplicaSet waits for its Pods").metadata.clone();
    assert_eq!((waiting.finalizers, waiting.deletion_grace_period_seconds), (vec![FOREGROUND_DELETION.to_string()], Some(0)));
    assert!(pods(&cluster).iter().all(|pod| pod.metadata.deletion_timestamp.is_some()));
    advance(&mut cluster, 1);
    assert_eq!(pods(&cluster), []);
    assert!(!replica_set_exists(&cluster));
}

#[test]
fn foreground_deletion_does_not_wait_for_released_pods() {
    let mut cluster = cluster();
    delete(&mut cluster, Propagation::Foreground);
    for pod in pods(&cluster).into_iter().map(Object::Pod) {
        assert!(replica_set_exists(&cluster));
        let mut released = pod.clone();
        released.metadata_mut().owner_references.clear();
        replace(&mut cluster, &released);
        cluster.settle();
    }
    assert!(!replica_set_exists(&cluster));
}

#[test]
fn orphaned_pods_survive_their_owner() {
    let mut cluster = cluster();
    delete(&mut cluster, Propagation::Orphan);
    assert!(!replica_set_exists(&cluster));
    advance(&mut cluster, 60);
    let left = pods(&cluster);
    assert_eq!(left.len(), 2);
    assert!(left.iter().all(|pod| pod.metadata.owner_references.is_empty() && pod.metadata.deletion_timestamp.is_none()));
}

#[test]
fn a_pod_with_another_owner_survives() {
    let mut cluster = cluster();
    let pod = Object::Pod(pods(&cluster)[0].clone());
    let second = Object::Pod(pods(&cluster)[1].clone());
    let mut owned = pod.clone();
    let owner = OwnerReference {
        api_version: "v1".into(),
        kind: "Pod".into(),
        name: second.metadata().name.clone(),
        uid: second.metadata().uid,
        controller: None,
        block_owner_deletion: None,
    };
    // Garbage collection deletes the second Pod, too, but later in the same run. Until then it counts as an owner.
    owned.metadata_mut().owner_references.push(owner.clone());
    replace(&mut cluster, &owned);
    delete(&mut cluster, Propagation::Background);
    advance(&mut cluster, 60);
    let left = pods(&cluster);
    assert_eq!(left.len(), 1, "dependents of Pods are not deleted");
    assert_eq!(left[0].metadata.owner_references, [owner]);
}

#[test]
fn a_pod_whose_owner_never_existed_is_deleted() {
    let mut cluster = Cluster::new(&ClusterConfig::default());
    let text = "
apiVersion: v1
kind: Pod
metadata:
  name: stray
  namespace: default
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: gone, uid: 00000063-0000-4000-8000-000000000000}
spec: {containers: [{name: web, image: web}]}
";
    cluster.api_create(Resource::Pods, "default", &manifest(text), false).expect("the Pod is valid");
    cluster.settle();
    assert!(pods(&cluster)[0].metadata.deletion_timestamp.is_some());
    advance(&mut cluster, 1);
    assert_eq!(pods(&cluster), []);
}
