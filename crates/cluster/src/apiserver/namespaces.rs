//! The initial namespaces, and deletion of namespaces.
//!
//! Models the registry of Namespaces (pkg/registry/core/namespace). Leaves out the controller that empties and finalizes a
//! deleted namespace, so it stays in phase Terminating.

use super::ApiServer;
use super::request::{DeleteOptions, Deleted};
use super::write::Target;
use crate::object::{Object, Resource, Unstructured};
use rollscope_api::errors::ApiError;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::value::Value;
use std::rc::Rc;

impl ApiServer {
    /// Creates `default` and `kube-system`, and `kube-node-lease` if nodes can fail.
    pub(crate) fn create_namespaces(&mut self, nodes_fail: bool) {
        for name in ["default", "kube-system"].into_iter().chain(nodes_fail.then_some("kube-node-lease")) {
            let mut metadata = ObjectMeta { name: name.into(), creation_timestamp: Some(self.now().api()), ..ObjectMeta::default() };
            metadata.label("kubernetes.io/metadata.name", name);
            let value = Value::map([
                ("apiVersion", Value::from("v1")),
                ("kind", Value::from("Namespace")),
                ("spec", Value::map([("finalizers", Value::from(vec![Value::from("kubernetes")]))])),
                ("status", Value::map([("phase", Value::from("Active"))])),
            ]);
            self.create_object(Resource::Namespaces, Object::Unstructured(Rc::new(Unstructured { metadata, value })));
            self.add_default_account(name);
        }
    }

    /// Gives a new namespace the ServiceAccount of Pods that name none.
    pub(super) fn add_default_account(&mut self, namespace: &str) {
        if self.is_detailed {
            let mut metadata = ObjectMeta { name: "default".into(), namespace: namespace.into(), ..ObjectMeta::default() };
            self.now.stamp_creation(&mut metadata);
            let value = Value::map([("apiVersion", Value::from("v1")), ("kind", Value::from("ServiceAccount"))]);
            self.create_object(Resource::ServiceAccounts, Object::Unstructured(Rc::new(Unstructured { metadata, value })));
        }
    }

    /// Marks a namespace as being deleted. Fails with NotFound or Conflict. Models `REST.Delete`.
    pub(crate) fn delete_namespace(&mut self, target: Target<'_>, options: &DeleteOptions) -> Result<Deleted, ApiError> {
        let missing = || ApiError::not_found("namespaces", target.name);
        let old = self.store().get(Resource::Namespaces, target.name).cloned().ok_or_else(missing)?;
        let found = old.metadata().uid;
        if let Some(uid) = options.uid.filter(|uid| *uid != found) {
            let message = format!("Precondition failed: UID in precondition: {uid}, UID in object meta: {found}");
            return Err(ApiError::conflict_because("namespaces", target.name, &message));
        }
        let now = self.now().api();
        let mut new = old.clone();
        if let Object::Unstructured(stored) = &mut new {
            let stored = Rc::make_mut(stored);
            stored.metadata.deletion_timestamp.get_or_insert(now);
            stored.value.entry("status").set("phase", Value::from("Terminating"));
        }
        if !options.dry_run {
            new = self.replace_object(Resource::Namespaces, &old, new);
        }
        Ok(Deleted::Pending(new.to_value()))
    }
}
