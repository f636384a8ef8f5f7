//! One sync of a ReplicaSet: sends the requests that its rules call for, and records their outcome.

use super::availability::Availability;
use super::census::{self, Census};
use super::decision::ReplicaSetDecision;
use super::status;
use super::victims::Selection;
use crate::apiserver::clients::{Reason, ReplicaSetClient};
use crate::apiserver::store::Key;
use crate::controllers::SyncError;
use crate::controllers::caches::Caches;
use crate::object::Kind;
use crate::time::SimTime;
use ecow::{EcoString, eco_format, eco_vec};
use rollscope_api::meta::ObjectMeta;
use rollscope_api::names::is_dns1123_subdomain;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetStatus};
use std::time::Duration;

/// The most Pods that one sync creates or deletes. Corresponds to `BurstReplicas`.
const BURST: i32 = 500;

/// The resource versions that the caches must reach before they can be trusted. They take the place of Kubernetes' expectations and its
/// consistency store, which keep a controller from doing the same thing twice.
#[derive(Clone, Debug, Default)]
pub(super) struct Written {
    /// The last creation, adoption or status. Until the caches show it, the ReplicaSet is not synced (since 1.36).
    pub(super) counted: u64,
    /// The last creation or deletion. Until the caches show it, no Pod is created or deleted.
    expected: u64,
    /// The time of the last sync that counted the Pods.
    pub(super) looked_at: SimTime,
}

pub(super) struct Sync<'a, 'server> {
    pub(super) replica_set: &'a ReplicaSet,
    pub(super) caches: &'a Caches,
    pub(super) client: ReplicaSetClient<'server>,
    pub(super) written: &'a mut Written,
    pub(super) decisions: Vec<ReplicaSetDecision>,
}

impl Sync<'_, '_> {
    /// Returns the time after which to look for Pods that have become available, if that is needed.
    pub(super) fn run(&mut self, selection: &Selection<'_>) -> Result<Option<Duration>, SyncError> {
        let (replica_set, now) = (self.replica_set, self.client.now());
        let pods = self.claim_pods()?;
        let missing = replica_set.spec.replicas.saturating_sub(pods.active).clamp(-BURST, BURST);
        let mut failure = None;
        if self.written.expected > self.caches.version {
            self.decisions.push(ReplicaSetDecision::ExpectationsPending);
        } else if replica_set.metadata.deletion_timestamp.is_none() && missing != 0 {
            failure = if missing > 0 { self.create_pods(missing, &pods) } else { self.delete_pods(-missing, &pods, selection) };
        }
        let availability = Availability { release: self.client.0.release(), replica_set, now };
        let status = status::of(availability, &pods, failure.as_ref());
        self.write_status(&status)?;
        self.written.looked_at = now;
        failure.map_or(Ok(availability.look_after_sync(&pods, &status)), Err)
    }

    /// Releases and adopts Pods, and counts those that belong to the ReplicaSet. Tries all of them before it returns an error.
    fn claim_pods(&mut self) -> Result<Census, SyncError> {
        let mut pods = Census::of(self.replica_set, &self.caches.pods);
        let mut failure = None;
        for pod in census::to_release(self.replica_set, &self.caches.pods) {
            match self.client.release(self.replica_set, &pod) {
                Ok(version) => self.decisions.extend(version.map(|_| ReplicaSetDecision::Released { pod: pod.metadata.name.clone() })),
                Err(error) => failure = failure.or(Some(error)),
            }
        }
        for pod in census::to_adopt(self.replica_set, &self.caches.pods) {
            match self.client.adopt(self.replica_set, &pod) {
                Ok(Some(version)) => {
                    self.written.counted = self.written.counted.max(version);
                    self.decisions.push(ReplicaSetDecision::Adopted { pod: pod.metadata.name.clone() });
                    pods.add_adopted(self.replica_set, pod);
                }
                Ok(None) => {}
                Err(error) => failure = failure.or(Some(error)),
            }
        }
        failure.map_or(Ok(pods), Err)
    }

    /// Creates Pods in batches of 1, 2, 4, … and returns the first error. No batch starts after it, so a full quota costs one request per
    /// sync. Corresponds to `slowStartBatch`.
    fn create_pods(&mut self, count: i32, pods: &Census) -> Option<SyncError> {
        let pod = new_pod(self.replica_set);
        let (mut succeeded, mut failure) = (0, None);
        for attempt in 1..=count.unsigned_abs() {
            if failure.is_some() && attempt.is_power_of_two() {
                break;
            }
            match self.create_pod(&pod) {
                Ok(()) => succeeded += 1,
                Err(error) => failure = failure.or(Some(error)),
            }
        }
        let (desired, active) = (self.replica_set.spec.replicas, pods.active);
        self.decisions.push(ReplicaSetDecision::PodsCreated { desired, active, diff: count, burst: BURST, succeeded });
        let refusal = failure.as_ref().filter(|error| **error != SyncError::Crashed);
        self.decisions.extend(refusal.map(|error| ReplicaSetDecision::CreationRefused { message: error.to_string() }));
        failure
    }

    fn create_pod(&mut self, pod: &Pod) -> Result<(), SyncError> {
        if pod.metadata.labels.is_empty() {
            return Err(SyncError::Other("unable to create pods, no labels".to_string()));
        }
        let response = self.client.create_pod(pod);
        match &response {
            Ok(pod) => {
                [self.written.counted, self.written.expected] = [pod.metadata.resource_version; 2];
                self.client.record(self.replica_set, Reason::Normal("SuccessfulCreate"), &["Created pod: ", &pod.metadata.name].concat());
            }
            Err(SyncError::Crashed) => {}
            Err(error) => self.client.record(self.replica_set, Reason::Warning("FailedCreate"), &format!("Error creating: {error}")),
        }
        response.map(drop)
    }

    /// The API server refuses no deletion, so the only error is a crash.
    fn delete_pods(&mut self, count: i32, pods: &Census, selection: &Selection<'_>) -> Option<SyncError> {
        let victims = selection.choose(pods, count as usize);
        let mut requests: Vec<(Key, EcoString)> = victims.iter().map(|victim| (victim.key.clone(), victim.pod.clone())).collect();
        let (desired, active) = (self.replica_set.spec.replicas, pods.active);
        self.decisions.push(ReplicaSetDecision::PodsDeleted { desired, active, diff: count, burst: BURST, victims });
        // Kubernetes sends all requests at once. They are served in the order of their URL paths.
        requests.sort_unstable();
        let delete = |(key, name): &(Key, EcoString)| {
            if let Some(version) = self.client.delete_pod(key)? {
                self.written.expected = self.written.expected.max(version);
                self.client.record(self.replica_set, Reason::Normal("SuccessfulDelete"), &["Deleted pod: ", name].concat());
            }
            Ok(())
        };
        requests.iter().try_for_each(delete).err()
    }

    fn write_status(&mut self, status: &ReplicaSetStatus) -> Result<(), SyncError> {
        if *status == self.replica_set.status {
            return Ok(());
        }
        let stored = self.client.update_status(self.replica_set, status)?;
        self.written.counted = self.written.counted.max(stored.metadata.resource_version);
        self.decisions.push(ReplicaSetDecision::StatusUpdated {
            replicas: status.replicas,
            fully_labeled: status.fully_labeled_replicas,
            ready: status.ready_replicas,
            available: status.available_replicas,
            terminating: status.terminating_replicas.unwrap_or(0),
        });
        Ok(())
    }
}

fn new_pod(replica_set: &ReplicaSet) -> Pod {
    let template = &replica_set.spec.template;
    let metadata = ObjectMeta {
        namespace: replica_set.metadata.namespace.clone(),
        generate_name: pods_prefix(&replica_set.metadata.name),
        labels: template.metadata.labels.clone(),
        annotations: template.metadata.annotations.clone(),
        finalizers: template.metadata.finalizers.clone(),
        owner_references: eco_vec![replica_set.as_controller()],
        ..ObjectMeta::default()
    };
    Pod { metadata, spec: template.spec.clone(), ..Pod::default() }
}

/// Returns the name with a dash, or without one if that would not be valid in the name of a Pod. Corresponds to `getPodsPrefix`.
pub fn pods_prefix(name: &str) -> EcoString {
    // For this check, Kubernetes replaces the trailing dash and the character before it by a letter.
    let masked: String = name.chars().take(name.chars().count().saturating_sub(1)).chain(['a']).collect();
    if is_dns1123_subdomain(&masked).is_empty() { eco_format!("{name}-") } else { name.into() }
}
