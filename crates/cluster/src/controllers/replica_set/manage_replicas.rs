//! Creates missing Pods and deletes surplus ones. Models `manageReplicas` of replica_set.go.

use super::claim::{ClaimedPods, controller_ref};
use super::decision::ReplicaSetDecision;
use super::slow_start::slow_start_batch;
use super::victims::get_pods_to_delete;
use crate::apiserver::store::Key;
use crate::cluster::Cluster;
use crate::controllers::{Controller, SyncError};
use crate::object::Resource;
use crate::trace::Rule;
use ecow::{EcoString, eco_format, eco_vec};
use rollscope_api::meta::ObjectMeta;
use rollscope_api::names::is_dns1123_subdomain;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// The maximum number of Pods that one sync creates or deletes. Models `BurstReplicas`.
const BURST_REPLICAS: i32 = 500;

/// Models `SlowStartInitialBatchSize`.
const SLOW_START_INITIAL_BATCH_SIZE: i32 = 1;

/// Models `manageReplicas`.
pub(super) fn manage_replicas(cluster: &mut Cluster, rs: &Rc<ReplicaSet>, pods: &ClaimedPods) -> Result<(), SyncError> {
    let diff = pods.active.saturating_sub(rs.spec.replicas);
    let count = diff.saturating_abs().min(BURST_REPLICAS);
    match diff {
        ..0 => create_missing_pods(cluster, rs, pods, count),
        0 => Ok(()),
        1.. => delete_surplus_pods(cluster, rs, pods, count),
    }
}

fn create_missing_pods(cluster: &mut Cluster, rs: &ReplicaSet, pods: &ClaimedPods, diff: i32) -> Result<(), SyncError> {
    let key = rs.metadata.key();
    let now = cluster.now();
    cluster.controller_mut(Controller::ReplicaSet).expectations.expect_creations(&key, i64::from(diff), now);
    let pod = pod_from_template(rs);
    let batches = slow_start_batch(diff, SLOW_START_INITIAL_BATCH_SIZE, || create_pod(cluster, rs, &pod));
    // Pods that were not created will not be delivered.
    for _ in batches.successes..diff {
        cluster.controller_mut(Controller::ReplicaSet).expectations.creation_observed(&key);
    }
    let (desired, active) = (rs.spec.replicas, pods.active);
    let decision = ReplicaSetDecision::PodsCreated { desired, active, diff, burst: BURST_REPLICAS, succeeded: batches.successes };
    cluster.record_decision(&key, "manageReplicas", Rule::ReplicaSet(decision));
    report_refusal(cluster, &key, "slowStartBatch", batches.failure, |message| ReplicaSetDecision::CreationRefused { message })
}

/// Records why a request was refused and returns the error.
fn report_refusal(
    cluster: &mut Cluster,
    key: &Key,
    function: &'static str,
    failure: Option<SyncError>,
    decision: impl FnOnce(String) -> ReplicaSetDecision,
) -> Result<(), SyncError> {
    let Some(error) = failure else { return Ok(()) };
    if error != SyncError::Crashed {
        cluster.record_decision(key, function, Rule::ReplicaSet(decision(error.to_string())));
    }
    Err(error)
}

/// Creates a Pod and records an Event. Models `RealPodControl.createPods`.
fn create_pod(cluster: &mut Cluster, rs: &ReplicaSet, pod: &Pod) -> Result<(), SyncError> {
    let by = Controller::ReplicaSet;
    if pod.metadata.labels.is_empty() {
        return Err(SyncError::Other("unable to create pods, no labels".to_string()));
    }
    let about = (Resource::ReplicaSets, &rs.metadata);
    match cluster.create_pod(by, pod) {
        Ok(pod) => {
            cluster.controller_mut(Controller::ReplicaSet).written.wrote_pod(
                &rs.metadata.key(),
                rs.metadata.uid,
                pod.metadata.resource_version,
            );
            cluster.record_event(by, about, ("Normal", "SuccessfulCreate"), ["Created pod: ", &pod.metadata.name].concat().into());
            Ok(())
        }
        Err(SyncError::Crashed) => Err(SyncError::Crashed),
        Err(error) => {
            cluster.record_event(by, about, ("Warning", "FailedCreate"), eco_format!("Error creating: {error}"));
            Err(error)
        }
    }
}

/// Models `GetPodFromTemplate`.
fn pod_from_template(rs: &ReplicaSet) -> Pod {
    let template = &rs.spec.template;
    let metadata = ObjectMeta {
        namespace: rs.metadata.namespace.clone(),
        generate_name: pods_prefix(&rs.metadata.name),
        labels: template.metadata.labels.clone(),
        annotations: template.metadata.annotations.clone(),
        finalizers: template.metadata.finalizers.clone(),
        owner_references: eco_vec![controller_ref(rs)],
        ..ObjectMeta::default()
    };
    Pod { metadata, spec: template.spec.clone(), ..Pod::default() }
}

/// Returns the name with a dash, or without one if that would not be valid in the name of a Pod. Models `getPodsPrefix`.
pub fn pods_prefix(name: &str) -> EcoString {
    // For this check, upstream replaces the trailing dash and the character before it by a letter.
    let masked: String = name.chars().take(name.chars().count().saturating_sub(1)).chain(['a']).collect();
    if is_dns1123_subdomain(&masked).is_empty() { eco_format!("{name}-") } else { name.into() }
}

fn delete_surplus_pods(cluster: &mut Cluster, rs: &ReplicaSet, pods: &ClaimedPods, diff: i32) -> Result<(), SyncError> {
    let key = rs.metadata.key();
    let now = cluster.now();
    let victims = get_pods_to_delete(cluster, rs, pods, diff as usize);
    let mut keys: Vec<Key> = victims.iter().map(|victim| victim.key.clone()).collect();
    cluster.controller_mut(Controller::ReplicaSet).expectations.expect_deletions(&key, keys.iter().cloned(), now);
    let (desired, active) = (rs.spec.replicas, pods.active);
    let decision = ReplicaSetDecision::PodsDeleted { desired, active, diff, burst: BURST_REPLICAS, victims };
    cluster.record_decision(&key, "manageReplicas", Rule::ReplicaSet(decision));

    // Upstream sends all requests at once. They are served in the order of their URL paths.
    keys.sort_unstable();
    let mut failure = None;
    for pod in &keys {
        failure = failure.or(delete_pod(cluster, rs, pod).err());
    }
    report_refusal(cluster, &key, "manageReplicas", failure, |message| ReplicaSetDecision::DeletionRefused { message })
}

/// Deletes a Pod and records an Event. Succeeds if the Pod no longer exists. Models `RealPodControl.DeletePod`.
fn delete_pod(cluster: &mut Cluster, rs: &ReplicaSet, pod: &str) -> Result<(), SyncError> {
    let by = Controller::ReplicaSet;
    let about = (Resource::ReplicaSets, &rs.metadata);
    let Err(error) = cluster.delete_pod(by, pod) else {
        let name = pod.rsplit('/').next().unwrap_or(pod);
        cluster.record_event(by, about, ("Normal", "SuccessfulDelete"), ["Deleted pod: ", name].concat().into());
        return Ok(());
    };
    // This deletion will not be delivered.
    cluster.controller_mut(Controller::ReplicaSet).expectations.deletion_observed(&rs.metadata.key(), pod);
    if error.is_not_found() {
        return Ok(());
    }
    if error == SyncError::Crashed {
        return Err(error);
    }
    cluster.record_event(by, about, ("Warning", "FailedDelete"), eco_format!("Error deleting: {error}"));
    Err(SyncError::Other(format!("unable to delete pods: {error}")))
}
