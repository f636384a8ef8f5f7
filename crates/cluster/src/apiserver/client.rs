//! The typed client of the controllers.
//!
//! Models the registries of apps/v1 and core/v1 (`PrepareForCreate`, `PrepareForUpdate`) as far as controllers use them.
//! Controllers only write specs that were validated before, so Pods alone are validated again.

use super::write::IDLE_SCALINGS;
use crate::cluster::Cluster;
use crate::controllers::Controller;
use crate::controllers::SyncError;
use crate::events::{NewEvent, involved};
use crate::object::{Object, Resource};
use ecow::EcoString;
use rollscope_api::deployment::Deployment;
use rollscope_api::errors::ApiError;
use rollscope_api::meta::{ObjectMeta, OwnerReference, Uid};
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetStatus};
use std::rc::Rc;

impl Cluster {
    /// Counts a write of a controller. Fails if the controller has crashed.
    pub(crate) fn begin_write(&mut self, by: Controller) -> Result<(), SyncError> {
        match &mut self.controller_mut(by).writes_left {
            Some(0) => Err(SyncError::Crashed),
            Some(left) => {
                *left -= 1;
                Ok(())
            }
            None => Ok(()),
        }
    }

    /// Fails with AlreadyExists.
    pub(crate) fn create_replica_set(&mut self, by: Controller, mut rs: ReplicaSet) -> Result<Rc<ReplicaSet>, SyncError> {
        self.begin_write(by)?;
        let key = rs.metadata.key();
        if self.store.replica_set(&key).is_some() {
            return Err(ApiError::already_exists(&Resource::ReplicaSets.info().group_resource(), &rs.metadata.name).into());
        }
        rs.metadata.generation = 1;
        self.now().stamp_creation(&mut rs.metadata);
        rs.metadata.idle_scalings = IDLE_SCALINGS;
        self.commit(Resource::ReplicaSets, key.clone(), Some(Object::ReplicaSet(Rc::new(rs))));
        self.get_replica_set(&key)
    }

    /// Updates metadata and spec. Increments the generation if the spec changes. Fails with NotFound or Conflict.
    pub(crate) fn update_replica_set(&mut self, by: Controller, mut rs: ReplicaSet) -> Result<Rc<ReplicaSet>, SyncError> {
        self.begin_write(by)?;
        let old = self.replica_set_as_read(&rs.metadata)?;
        rs.status = old.status.clone();
        rs.metadata.generation = old.metadata.generation + i64::from(rs.spec != old.spec);
        rs.metadata.idle_scalings = old.metadata.idle_scalings;
        if rs.spec.replicas != old.spec.replicas {
            rs.metadata.idle_scalings = IDLE_SCALINGS;
        }
        self.replace_replica_set(&old, rs)
    }

    /// Fails with NotFound or Conflict.
    pub(crate) fn update_replica_set_status(
        &mut self,
        by: Controller,
        read: &ObjectMeta,
        status: ReplicaSetStatus,
    ) -> Result<Rc<ReplicaSet>, SyncError> {
        self.begin_write(by)?;
        let old = self.replica_set_as_read(read)?;
        let new = ReplicaSet { spec: old.spec.clone(), metadata: old.metadata.clone(), status };
        self.replace_replica_set(&old, new)
    }

    fn replica_set_as_read(&self, read: &ObjectMeta) -> Result<Rc<ReplicaSet>, SyncError> {
        let old = self.get_replica_set(&read.key())?;
        same_version(&old.metadata, read, Resource::ReplicaSets)?;
        Ok(old)
    }

    fn replace_replica_set(&mut self, old: &Rc<ReplicaSet>, mut new: ReplicaSet) -> Result<Rc<ReplicaSet>, SyncError> {
        new.metadata.resource_version = old.metadata.resource_version;
        let key = old.metadata.key();
        if new != **old {
            self.commit(Resource::ReplicaSets, key.clone(), Some(Object::ReplicaSet(Rc::new(new))));
        }
        self.get_replica_set(&key)
    }

    /// Fails with NotFound.
    pub(crate) fn get_replica_set(&self, key: &str) -> Result<Rc<ReplicaSet>, SyncError> {
        let missing = || not_found(Resource::ReplicaSets, key);
        self.store.replica_set(key).cloned().ok_or_else(missing)
    }

    /// Deletes a ReplicaSet. Garbage collection deletes its Pods. Fails with NotFound.
    pub(crate) fn delete_replica_set(&mut self, by: Controller, key: &str) -> Result<(), SyncError> {
        self.begin_write(by)?;
        self.get_replica_set(key)?;
        self.commit(Resource::ReplicaSets, key.into(), None);
        Ok(())
    }

    /// Updates metadata and spec. Increments the generation if the spec or the annotations change. Fails with NotFound or
    /// Conflict.
    pub(crate) fn update_deployment(&mut self, by: Controller, mut d: Deployment) -> Result<Rc<Deployment>, SyncError> {
        self.begin_write(by)?;
        let old = self.get_deployment(&d.metadata.key())?;
        same_version(&old.metadata, &d.metadata, Resource::Deployments)?;
        d.status = old.status.clone();
        let changed = d.spec != old.spec || d.metadata.annotations != old.metadata.annotations;
        d.metadata.generation = old.metadata.generation + i64::from(changed);
        self.replace_deployment(&old, d)
    }

    /// Updates status and annotations, which the status subresource lets through. Fails with NotFound or Conflict.
    pub(crate) fn update_deployment_status(&mut self, by: Controller, d: &Deployment) -> Result<Rc<Deployment>, SyncError> {
        self.begin_write(by)?;
        let old = self.get_deployment(&d.metadata.key())?;
        same_version(&old.metadata, &d.metadata, Resource::Deployments)?;
        let metadata = ObjectMeta { annotations: d.metadata.annotations.clone(), ..old.metadata.clone() };
        let new = Deployment { metadata, spec: old.spec.clone(), status: d.status.clone() };
        self.replace_deployment(&old, new)
    }

    fn replace_deployment(&mut self, old: &Rc<Deployment>, mut new: Deployment) -> Result<Rc<Deployment>, SyncError> {
        new.metadata.resource_version = old.metadata.resource_version;
        let key = old.metadata.key();
        if new != **old {
            self.commit(Resource::Deployments, key.clone(), Some(Object::Deployment(Rc::new(new))));
        }
        self.get_deployment(&key)
    }

    /// Fails with NotFound.
    pub(crate) fn get_deployment(&self, key: &str) -> Result<Rc<Deployment>, SyncError> {
        let missing = || not_found(Resource::Deployments, key);
        self.store.deployment(key).cloned().ok_or_else(missing)
    }

    /// Adds or removes an owner reference. Models the strategic merge patches of `PodControllerRefManager` and
    /// `ReplicaSetControllerRefManager`, which fail with NotFound if the object has another UID now.
    pub(crate) fn patch_owner_reference(
        &mut self,
        by: Controller,
        resource: Resource,
        read: &ObjectMeta,
        change: OwnerChange,
    ) -> Result<(), SyncError> {
        self.begin_write(by)?;
        let key = read.key();
        let old = self.store.get(resource, &key).filter(|object| object.metadata().uid == read.uid).cloned();
        let old = old.ok_or_else(|| not_found(resource, &key))?;
        let mut new = old.clone();
        let owners = &mut new.metadata_mut().owner_references;
        match change {
            OwnerChange::Adopt(owner) => {
                owners.retain(|other| other.uid != owner.uid);
                owners.push(owner);
            }
            OwnerChange::Release(uid) => owners.retain(|owner| owner.uid != uid),
        }
        self.replace_object(resource, &old, new);
        Ok(())
    }

    /// Records an Event about an object.
    pub(crate) fn record_event(
        &mut self,
        by: Controller,
        (resource, metadata): (Resource, &ObjectMeta),
        (kind, reason): (&'static str, &'static str),
        message: EcoString,
    ) {
        let source = by.info().event_source;
        let mut memory = std::mem::take(&mut self.controller_mut(by).events);
        self.record(&mut memory, NewEvent { source, object: involved(resource, metadata), kind, reason, message });
        self.controller_mut(by).events = memory;
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum OwnerChange {
    Adopt(OwnerReference),
    /// Removes the owner with this UID.
    Release(Uid),
}

fn not_found(resource: Resource, key: &str) -> SyncError {
    let name = key.rsplit('/').next().unwrap_or(key);
    ApiError::not_found(&resource.info().group_resource(), name).into()
}

/// Fails with Conflict if an object has changed since it was read.
fn same_version(now: &ObjectMeta, read: &ObjectMeta, resource: Resource) -> Result<(), SyncError> {
    if read.resource_version != 0 && read.resource_version != now.resource_version {
        return Err(ApiError::conflict(&resource.info().group_resource(), &now.name).into());
    }
    Ok(())
}
