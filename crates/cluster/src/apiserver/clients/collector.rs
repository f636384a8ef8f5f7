//! The client of the garbage collectors: they read and delete any object, and remove owner references and finalizers.

use crate::apiserver::ApiServer;
use crate::apiserver::deletion::{delete_object, remove_finalizer};
use crate::apiserver::pods::{Disruption, begin_pod_deletion, disrupt_pod};
use crate::apiserver::request::{DeleteOptions, Propagation};
use crate::apiserver::store::Store;
use crate::object::Resource;
use crate::time::SimTime;
use rollscope_api::meta::Uid;

/// A request about an object that no longer exists does nothing.
pub(crate) struct CollectorClient<'a>(&'a mut ApiServer);

impl<'a> CollectorClient<'a> {
    pub(crate) fn new(server: &'a mut ApiServer) -> Self {
        CollectorClient(server)
    }

    pub(crate) fn now(&self) -> SimTime {
        self.0.now
    }

    /// Marks a Pod without a node as Failed, and deletes it without a grace period.
    pub(crate) fn delete_orphaned_pod(&mut self, key: &str) {
        disrupt_pod(self.0, key, Disruption::DeletionByPodGC);
        begin_pod_deletion(self.0, key, Some(0));
    }

    pub(crate) fn store(&self) -> &Store {
        &self.0.store
    }

    pub(crate) fn delete(&mut self, resource: Resource, key: &str, propagation: Propagation) {
        let _not_found = delete_object(self.0, resource, key, &DeleteOptions { propagation, ..DeleteOptions::default() });
    }

    pub(crate) fn remove_finalizer(&mut self, resource: Resource, key: &str, finalizer: &str) {
        remove_finalizer(self.0, resource, key, finalizer);
    }

    pub(crate) fn remove_owner_reference(&mut self, resource: Resource, key: &str, owner: Uid) {
        let Some(old) = self.0.store.get(resource, key).cloned() else { return };
        let mut new = old.clone();
        new.metadata_mut().owner_references.retain(|other| other.uid != owner);
        self.0.replace_object(resource, &old, new);
    }
}
