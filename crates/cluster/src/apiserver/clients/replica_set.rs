//! The client of the ReplicaSet controller: it writes Pods, the status of ReplicaSets, and Events.

use super::{Connection, Reason};
use crate::apiserver::deletion::{Deletion, delete_object};
use crate::apiserver::pods::create_pod_object;
use crate::apiserver::request::DeleteOptions;
use crate::controllers::SyncError;
use crate::object::Resource;
use crate::time::SimTime;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetStatus};
use std::rc::Rc;

/// Writes to a Pod return their resource version, or `None` if the Pod no longer exists.
pub(crate) struct ReplicaSetClient<'a>(pub(crate) Connection<'a>);

impl ReplicaSetClient<'_> {
    pub(crate) fn now(&self) -> SimTime {
        self.0.server.now
    }

    /// Tries again after a conflict, so it fails only with NotFound.
    pub(crate) fn update_status(&mut self, read: &ReplicaSet, status: &ReplicaSetStatus) -> Result<Rc<ReplicaSet>, SyncError> {
        let update = |old: &ReplicaSet| ReplicaSet { metadata: old.metadata.clone(), spec: old.spec.clone(), status: status.clone() };
        match self.0.update(&read.metadata, update) {
            Err(error) if error.is_conflict() => self.0.update(&ObjectMeta { resource_version: 0, ..read.metadata.clone() }, update),
            response => response,
        }
    }

    /// Fails with NotFound, Invalid, AlreadyExists or Forbidden.
    pub(crate) fn create_pod(&mut self, pod: &Pod) -> Result<Rc<Pod>, SyncError> {
        self.0.write(|server| create_pod_object(server, pod))
    }

    /// Deletes a Pod after the grace period in its spec.
    pub(crate) fn delete_pod(&mut self, key: &str) -> Result<Option<u64>, SyncError> {
        let version = |(Deletion::Gone(pod) | Deletion::Pending(pod))| pod.metadata().resource_version;
        self.0.write(|server| Ok(delete_object(server, Resource::Pods, key, &DeleteOptions::default()).ok().map(version)))
    }

    pub(crate) fn adopt(&mut self, owner: &ReplicaSet, pod: &Pod) -> Result<Option<u64>, SyncError> {
        self.0.adopt(owner, Resource::Pods, &pod.metadata)
    }

    pub(crate) fn release(&mut self, owner: &ReplicaSet, pod: &Pod) -> Result<Option<u64>, SyncError> {
        self.0.set_owner(Resource::Pods, &pod.metadata, owner.metadata.uid, None)
    }

    pub(crate) fn record(&mut self, about: &ReplicaSet, reason: Reason, message: &str) {
        let source = if about.metadata.is_first_design { "replication-controller" } else { "replicaset-controller" };
        self.0.record(source, about, reason, message.into());
    }
}
