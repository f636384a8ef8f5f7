//! Serves the requests of kubectl, between two steps.

use super::Cluster;
use crate::apiserver::deletion::{Deletion, delete_object};
use crate::apiserver::eviction::evict_pod;
use crate::apiserver::request::{DeleteOptions, Deleted, PatchOptions, PatchRequest, PatchType, Served, Subresource};
use crate::apiserver::store::key;
use crate::apiserver::write::{self, Target};
use crate::apiserver::{ApiServer, endpoints, scale};
use crate::object::{Object, Resource};
use rollscope_api::errors::ApiError;
use rollscope_api::value::Value;

impl Cluster {
    /// Fails with NotFound. Models `Store.Get`.
    pub fn api_get(&self, resource: Resource, namespace: &str, name: &str) -> Result<Value, ApiError> {
        self.objects_read.update(|read| read + 1);
        let service = self.store().get(Resource::Services, &key(namespace, name)).filter(|_| resource == Resource::Endpoints);
        let derived = service.and_then(|service| endpoints::derived(self.store(), service));
        derived.map_or_else(|| self.server.get(Target { resource, namespace, name }), |endpoints| Ok(endpoints.to_value()))
    }

    /// Lists objects of one namespace or of all, in order of namespace and name. Models `Store.List`.
    pub fn api_list(&self, resource: Resource, namespace: Option<&str>) -> Vec<Object> {
        let served = |stored| self.server.served(resource, stored);
        let mut objects: Vec<Object> = match namespace {
            Some(namespace) if resource.info().namespaced => self.store().list_in(resource, namespace).map(served).collect(),
            _ => self.store().list(resource).map(served).collect(),
        };
        if resource == Resource::Endpoints {
            let services = self.api_list(Resource::Services, namespace);
            objects.splice(..0, services.iter().filter_map(|service| endpoints::derived(self.store(), service)));
            objects.sort_by_key(|object| object.metadata().key());
            objects.dedup_by_key(|object| object.metadata().key());
        }
        objects
    }

    /// Creates an object. Rejects unknown fields. Models `Store.Create`.
    pub fn api_create(&mut self, resource: Resource, namespace: &str, object: &Value, dry_run: bool) -> Result<Served, ApiError> {
        let served = self.serve(dry_run, |server| write::create(server, resource, namespace, object))?;
        Ok(if dry_run { with_version(served, None) } else { served })
    }

    /// Replaces an object. Rejects unknown fields. Fails with Conflict if the object contains an outdated resourceVersion.
    /// Models `Store.Update`.
    pub fn api_update(
        &mut self,
        resource: Resource,
        namespace: &str,
        name: &str,
        object: &Value,
        dry_run: bool,
    ) -> Result<Served, ApiError> {
        let target = Target { resource, namespace, name };
        self.serve_update(target, dry_run, |server| server.put(target, object))
    }

    /// Patches an object or one of its subresources. Models `handlers.PatchResource`.
    #[allow(clippy::too_many_arguments, reason = "they are the parts of the request's URL")]
    pub fn api_patch(
        &mut self,
        resource: Resource,
        namespace: &str,
        name: &str,
        subresource: Option<Subresource>,
        kind: PatchType,
        patch: &Value,
        options: PatchOptions,
    ) -> Result<Served, ApiError> {
        let target = Target { resource, namespace, name };
        let request = PatchRequest { target, subresource, kind, patch, options };
        self.serve_update(target, options.dry_run, |server| server.patch(request))
    }

    /// Returns the Scale (autoscaling/v1) of a Deployment or ReplicaSet. Fails with NotFound. Models `ScaleREST.Get`.
    pub fn api_get_scale(&self, resource: Resource, namespace: &str, name: &str) -> Result<Value, ApiError> {
        scale::get(&self.server, Target { resource, namespace, name })
    }

    /// Sets the number of replicas. Models `ScaleREST.Update`.
    pub fn api_update_scale(
        &mut self,
        resource: Resource,
        namespace: &str,
        name: &str,
        scale: &Value,
        dry_run: bool,
    ) -> Result<Served, ApiError> {
        let target = Target { resource, namespace, name };
        self.serve_update(target, dry_run, |server| scale::update(server, target, scale))
    }

    /// Deletes an object, or sets its deletionTimestamp. Models `Store.Delete`.
    pub fn api_delete(&mut self, resource: Resource, namespace: &str, name: &str, options: &DeleteOptions) -> Result<Deleted, ApiError> {
        let target = Target { resource, namespace, name };
        if resource == Resource::Namespaces {
            return self.write(|server| server.delete_namespace(target, options));
        }
        let deletion = self.write(|server| delete_object(server, resource, &target.key(), options))?;
        Ok(match deletion {
            Deletion::Gone(object) => Deleted::Gone(object.to_value()),
            Deletion::Pending(object) => Deleted::Pending(object.to_value()),
        })
    }

    /// Evicts a Pod. Fails with NotFound, or if a disruption budget refuses it.
    pub fn api_evict(&mut self, namespace: &str, name: &str, options: &DeleteOptions) -> Result<(), ApiError> {
        let pod = self.store().pod(&key(namespace, name)).cloned().ok_or_else(|| ApiError::not_found("pods", name))?;
        self.write(|server| evict_pod(server, &pod, options))
    }

    /// Runs a write, on a copy of the API server if it is a dry run.
    fn serve(&mut self, dry_run: bool, write: impl FnOnce(&mut ApiServer) -> Result<Served, ApiError>) -> Result<Served, ApiError> {
        if dry_run { write(&mut self.server.clone()) } else { self.write(write) }
    }

    /// Like [`Cluster::serve`], but the response to a dry run keeps the object's resourceVersion.
    fn serve_update(
        &mut self,
        target: Target<'_>,
        dry_run: bool,
        write: impl FnOnce(&mut ApiServer) -> Result<Served, ApiError>,
    ) -> Result<Served, ApiError> {
        let version = self.store().get(target.resource, &target.key()).map(|object| object.metadata().resource_version);
        let served = self.serve(dry_run, write)?;
        Ok(if dry_run { with_version(served, version) } else { served })
    }
}

fn with_version(mut served: Served, version: Option<u64>) -> Served {
    let metadata = served.object.entry("metadata");
    match version {
        Some(version) => metadata.set("resourceVersion", Value::from(version.to_string())),
        None => {
            metadata.as_map_mut().and_then(|members| members.remove("resourceVersion"));
        }
    }
    served
}
