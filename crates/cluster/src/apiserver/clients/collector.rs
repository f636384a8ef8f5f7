//! The client of the garbage collector: it reads and deletes any object, and removes owner references and finalizers.

use crate::apiserver::ApiServer;
use crate::apiserver::deletion::{delete_object, remove_finalizer};
use crate::apiserver::request::{DeleteOptions, Propagation};
use crate::apiserver::store::Store;
use crate::object::Resource;
use rollscope_api::meta::Uid;

/// A request about an object that no longer exists does nothing.
pub(crate) struct CollectorClient<'a>(&'a mut ApiServer);

impl<'a> CollectorClient<'a> {
    pub(crate) fn new(server: &'a mut ApiServer) -> Self {
        CollectorClient(server)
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
