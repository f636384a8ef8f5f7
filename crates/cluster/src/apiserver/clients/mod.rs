//! One client for each component of the cluster. Like a role in RBAC, its methods are all that the component may do.
//!
//! Components only write specs that were validated before, so little more than Pods is validated again.

mod collector;
mod deployment;
mod endpoint_slices;
mod kubelet;
mod node_controllers;
mod replica_set;
mod scheduler;
mod status;

pub(crate) use collector::CollectorClient;
pub(crate) use deployment::DeploymentClient;
pub(crate) use endpoint_slices::EndpointSliceClient;
pub(crate) use kubelet::{KubeletClient, PodEvent};
pub(crate) use node_controllers::NodeControllerClient;
pub(crate) use replica_set::ReplicaSetClient;
pub(crate) use scheduler::SchedulerClient;
pub(crate) use status::{AutoscalerClient, StatusClient};

use super::ApiServer;
use super::events::{EventMemory, NewEvent, involved};
use crate::controllers::SyncError;
use crate::object::{Kind, Resource};
use ecow::EcoString;
use rollscope_api::errors::ApiError;
use rollscope_api::meta::{ObjectMeta, OwnerReference, Uid};
use rollscope_api::release::Release;
use std::rc::Rc;

/// The type and the reason of an Event.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Reason {
    Normal(&'static str),
    Warning(&'static str),
}

/// The way from a controller to the API server. A client wraps it and chooses what to offer.
pub(crate) struct Connection<'a> {
    server: &'a mut ApiServer,
    session: &'a mut Session,
    /// Lets the scheduler and the kubelets react to a write before the controller continues.
    after_write: &'a mut dyn FnMut(&mut ApiServer),
}

/// The state of a connection between two steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct Session {
    events: EventMemory,
    /// The number of writes until the controller crashes, if a failure makes it crash.
    pub(crate) writes_left: Option<u32>,
}

impl<'a> Connection<'a> {
    pub(crate) fn new(server: &'a mut ApiServer, session: &'a mut Session, after_write: &'a mut dyn FnMut(&mut ApiServer)) -> Self {
        Connection { server, session, after_write }
    }

    pub(crate) fn release(&self) -> Release {
        self.server.release
    }

    /// Sends a request. Fails if the controller has crashed.
    fn write<T>(&mut self, request: impl FnOnce(&mut ApiServer) -> Result<T, ApiError>) -> Result<T, SyncError> {
        if let Some(left) = &mut self.session.writes_left {
            *left = left.checked_sub(1).ok_or(SyncError::Crashed)?;
        }
        let response = request(self.server);
        (self.after_write)(self.server);
        Ok(response?)
    }

    /// Replaces an object with what `change` makes of the stored one. Fails with NotFound, or with Conflict if the object has changed since
    /// `read`. A resource version of 0 stands for any.
    fn update<T: Kind + PartialEq>(&mut self, read: &ObjectMeta, change: impl FnOnce(&T) -> T) -> Result<Rc<T>, SyncError> {
        self.write(|server| {
            let resource = T::RESOURCE.served_in(server.release());
            let stored = server.store.find::<T>(&read.key()).ok_or_else(|| not_found(resource, read))?;
            if ![0, stored.metadata().resource_version].contains(&read.resource_version) {
                return Err(ApiError::conflict(&resource.info().group_resource(), &read.name));
            }
            let new = change(stored);
            Ok(if new == **stored { stored.clone() } else { server.save(new).clone() })
        })
    }

    /// Makes `owner` the controller of an object. Returns the resource version of the write, or `None` if the object no longer exists.
    ///
    /// First reads the owner, because the garbage collector would delete what a deleted one adopts.
    fn adopt<Owner: Kind>(&mut self, owner: &Owner, resource: Resource, dependent: &ObjectMeta) -> Result<Option<u64>, SyncError> {
        let (key, uid) = (owner.metadata().key(), owner.metadata().uid);
        let stored = self.server.store.find::<Owner>(&key).map(|stored| stored.metadata());
        if !stored.is_some_and(|stored| stored.uid == uid && stored.deletion_timestamp.is_none()) {
            let kind = resource.info().kind;
            return Err(SyncError::Other(format!("can't adopt {kind} {}: {key} has just been deleted", dependent.key())));
        }
        self.set_owner(resource, dependent, uid, Some(owner.as_controller()))
    }

    /// Replaces or removes the reference to the owner with this UID. Returns the same as [`Connection::adopt`].
    fn set_owner(&mut self, resource: Resource, read: &ObjectMeta, uid: Uid, to: Option<OwnerReference>) -> Result<Option<u64>, SyncError> {
        self.write(|server| {
            let Some(old) = server.store.get(resource, &read.key()).filter(|old| old.metadata().uid == read.uid).cloned() else {
                return Ok(None);
            };
            let mut new = old.clone();
            let owners = &mut new.metadata_mut().owner_references;
            owners.retain(|owner| owner.uid != uid);
            owners.extend(to);
            Ok(Some(server.replace_object(resource, &old, new).metadata().resource_version))
        })
    }

    fn record<T: Kind>(&mut self, source: &'static str, about: &T, reason: Reason, message: EcoString) {
        let event = NewEvent::new(source, involved(T::RESOURCE.served_in(self.release()), about.metadata()), reason, message);
        self.server.record(&mut self.session.events, event);
    }
}

fn not_found(resource: Resource, read: &ObjectMeta) -> ApiError {
    ApiError::not_found(&resource.info().group_resource(), &read.name)
}
