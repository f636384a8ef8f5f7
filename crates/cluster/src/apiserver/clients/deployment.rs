//! The client of the Deployment controller: it writes Deployments, ReplicaSets and Events. That of the first design also labels Pods.

use super::{Connection, Reason};
use crate::apiserver::write::IDLE_SCALINGS;
use crate::controllers::SyncError;
use crate::object::Resource;
use crate::time::SimTime;
use rollscope_api::deployment::Deployment;
use rollscope_api::errors::{ApiError, FieldError};
use rollscope_api::meta::ObjectMeta;
use rollscope_api::names::is_dns1123_subdomain;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// Updates fail with NotFound, or with Conflict if the object has changed since it was read.
pub(crate) struct DeploymentClient<'a>(pub(crate) Connection<'a>);

impl DeploymentClient<'_> {
    pub(crate) fn now(&self) -> SimTime {
        self.0.server.now
    }

    /// Updates metadata and spec. Increments the generation if the spec or the annotations change.
    pub(crate) fn update(&mut self, new: &Deployment) -> Result<(), SyncError> {
        let update = |old: &Deployment| {
            let is_changed = new.spec != old.spec || new.metadata.annotations != old.metadata.annotations;
            let metadata = ObjectMeta { generation: old.metadata.generation + i64::from(is_changed), ..new.metadata.clone() };
            Deployment { metadata, spec: new.spec.clone(), status: old.status.clone() }
        };
        self.0.update(&new.metadata, update).map(drop)
    }

    /// Updates status and annotations, which the status subresource lets through.
    pub(crate) fn update_status(&mut self, new: &Deployment) -> Result<(), SyncError> {
        let update = |old: &Deployment| {
            let metadata = ObjectMeta { annotations: new.metadata.annotations.clone(), ..old.metadata.clone() };
            Deployment { metadata, spec: old.spec.clone(), status: new.status.clone() }
        };
        self.0.update(&new.metadata, update).map(drop)
    }

    /// Returns `None` if the name is taken.
    pub(crate) fn create_replica_set(&mut self, mut new: ReplicaSet) -> Result<Option<Rc<ReplicaSet>>, SyncError> {
        self.0.write(|server| {
            validate(&new, is_dns1123_subdomain(&new.metadata.name))?;
            (new.metadata.generation, new.metadata.idle_scalings) = (1, IDLE_SCALINGS);
            server.now.stamp_creation(&mut new.metadata);
            Ok(server.store.replica_set(&new.metadata.key()).is_none().then(|| server.save(new).clone()))
        })
    }

    /// Updates metadata and spec. Increments the generation if the spec changes.
    pub(crate) fn update_replica_set(&mut self, new: &ReplicaSet) -> Result<Rc<ReplicaSet>, SyncError> {
        if let Err(error) = validate(new, Vec::new()) {
            return self.0.write(|_| Err(error));
        }
        self.0.update(&new.metadata, |old: &ReplicaSet| {
            let generation = old.metadata.generation + i64::from(new.spec != old.spec);
            let idle_scalings = if new.spec.replicas == old.spec.replicas { old.metadata.idle_scalings } else { IDLE_SCALINGS };
            let metadata = ObjectMeta { generation, idle_scalings, ..new.metadata.clone() };
            ReplicaSet { metadata, spec: new.spec.clone(), status: old.status.clone() }
        })
    }

    /// Deletes a ReplicaSet, if it still exists. Garbage collection deletes its Pods.
    pub(crate) fn delete_replica_set(&mut self, replica_set: &ReplicaSet) -> Result<(), SyncError> {
        self.0.write(|server| {
            let key = replica_set.metadata.key();
            if server.store.replica_set(&key).is_some() {
                server.commit(Resource::ReplicaSets, key, None);
            }
            Ok(())
        })
    }

    /// Returns whether the ReplicaSet still exists.
    pub(crate) fn adopt(&mut self, owner: &Deployment, replica_set: &ReplicaSet) -> Result<bool, SyncError> {
        Ok(self.0.adopt(owner, Resource::ReplicaSets, &replica_set.metadata)?.is_some())
    }

    pub(crate) fn release(&mut self, owner: &Deployment, replica_set: &ReplicaSet) -> Result<(), SyncError> {
        self.0.set_owner(Resource::ReplicaSets, &replica_set.metadata, owner.metadata.uid, None).map(drop)
    }

    /// Does nothing if the Pod no longer exists.
    pub(crate) fn label_pod(&mut self, key: &str, label: &str, value: &str) -> Result<(), SyncError> {
        self.0.write(|server| {
            server.change(key, |pod: &mut Pod| pod.metadata.label(label, value));
            Ok(())
        })
    }

    pub(crate) fn record(&mut self, about: &Deployment, reason: Reason, message: &str) {
        self.0.record("deployment-controller", about, reason, message.into());
    }
}

/// Checks what the controller can get wrong although the Deployment is valid: the name, which it makes longer, and the size.
fn validate(new: &ReplicaSet, problems_of_name: Vec<String>) -> Result<(), ApiError> {
    let (name, replicas) = (new.metadata.name.as_str(), i64::from(new.spec.replicas));
    let of_name = problems_of_name.into_iter().map(|problem| FieldError::invalid("metadata.name", name, problem));
    let of_size = (replicas < 0).then(|| FieldError::invalid("spec.replicas", replicas, "must be greater than or equal to 0"));
    let errors: Vec<FieldError> = of_name.chain(of_size).collect();
    if errors.is_empty() { Ok(()) } else { Err(ApiError::invalid("ReplicaSet.apps", name, errors)) }
}
