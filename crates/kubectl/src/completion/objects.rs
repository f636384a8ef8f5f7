//! The objects in the cluster that an unfinished command can name.

use super::Typed;
use crate::fields::{items, text};
use crate::record::CHANGE_CAUSE;
use crate::replica_sets::REVISION;
use crate::resources::mapping_in;
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::key;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::{Object, Resource};

/// An unfinished command and the cluster.
pub(super) struct Objects<'a> {
    cluster: &'a Cluster,
    /// The command without `kubectl`: `rollout undo`.
    pub(super) path: &'static str,
    pub(super) typed: &'a Typed,
}

impl<'a> Objects<'a> {
    pub(super) fn new(cluster: &'a Cluster, path: &'static str, typed: &'a Typed) -> Objects<'a> {
        Objects { cluster, path, typed }
    }

    fn namespace(&self) -> &str {
        let given = [self.typed.flag("namespace").unwrap_or_default(), &self.cluster.context_namespace];
        given.into_iter().find(|namespace| !namespace.is_empty()).unwrap_or("default")
    }

    /// Lists the objects of a resource in the namespace of the command, or in all namespaces with `-A`.
    pub(super) fn list(&self, resource: Resource) -> Box<dyn Iterator<Item = &'a Object> + '_> {
        let store = self.cluster.store();
        match resource.info().namespaced && self.typed.flag("all-namespaces").is_none() {
            true => Box::new(store.list_in(resource, self.namespace())),
            false => Box::new(store.list(resource)),
        }
    }

    /// Lists the objects of a resource in all namespaces.
    pub(super) fn all(&self, resource: Resource) -> impl Iterator<Item = &'a Object> {
        self.cluster.store().list(resource)
    }

    /// Returns the resource types that the first argument names.
    pub(super) fn types(&self) -> Vec<Resource> {
        if matches!(self.path, "logs" | "top pod" | "create poddisruptionbudget") {
            return vec![Resource::Pods];
        }
        let Some(first) = self.typed.args.first() else { return Vec::new() };
        let first = first.split('/').next().unwrap_or_default();
        first.split(',').filter_map(|name| self.resource(name)).collect()
    }

    pub(super) fn release(&self) -> Release {
        self.cluster.release()
    }

    /// Returns the resource in whose table the objects of a type are.
    pub(super) fn resource(&self, name: &str) -> Option<Resource> {
        Some(mapping_in(self.release(), name).ok()?.0.stored())
    }

    /// Returns the type and the name of the object that the arguments name.
    pub(super) fn named(&self) -> Option<(Resource, String)> {
        let first = self.typed.args.first()?;
        let (resource, name) = match first.split_once('/') {
            Some((resource, name)) => (resource, name),
            None if self.path == "logs" => ("pods", first.as_str()),
            None => (first.as_str(), self.typed.args.get(1)?.as_str()),
        };
        Some((self.resource(resource)?, name.to_string()))
    }

    fn object(&self) -> Option<Value> {
        let (resource, name) = self.named()?;
        let namespace = if resource.info().namespaced { self.namespace() } else { "" };
        self.cluster.store().get(resource, &key(namespace, &name)).map(Object::to_value)
    }

    /// Returns the name and image of each container of the named object, followed by its init containers.
    pub(super) fn containers(&self) -> Vec<(String, String)> {
        let Some(object) = self.object() else { return Vec::new() };
        let spec = object.at_path(&["spec", "template"]).unwrap_or(&object).get("spec");
        let all = spec.into_iter().flat_map(|spec| spec.list("containers").iter().chain(spec.list("initContainers")));
        all.map(|container| (container.text("name").to_string(), container.text("image").to_string())).collect()
    }

    /// Returns the images of all Deployments and ReplicaSets, sorted.
    pub(super) fn images(&self) -> Vec<String> {
        let mut images: Vec<String> = Vec::new();
        for resource in [Resource::Deployments, Resource::ReplicaSets] {
            for object in self.cluster.store().list(resource) {
                let object = object.to_value();
                let containers = items(&object, &["spec", "template", "spec", "containers"]);
                images.extend(containers.iter().map(|container| text(container, &["image"]).to_string()));
            }
        }
        images.sort();
        images.dedup();
        images
    }

    /// Returns the revisions of the named Deployment, latest first, with their change cause or their images.
    pub(super) fn revisions(&self) -> Vec<(i64, String)> {
        let Some((Resource::Deployments, name)) = self.named() else { return Vec::new() };
        let mut revisions = Vec::new();
        for object in self.cluster.store().list_in(Resource::ReplicaSets, self.namespace()) {
            let metadata = object.metadata();
            let is_owned = metadata.owner_references.iter().any(|owner| owner.kind == "Deployment" && owner.name == name);
            let Some(revision) = metadata.annotations.get(REVISION).filter(|_| is_owned) else { continue };
            let value = object.to_value();
            let containers = items(&value, &["spec", "template", "spec", "containers"]);
            let images: Vec<&str> = containers.iter().map(|container| text(container, &["image"])).collect();
            let cause = metadata.annotations.get(CHANGE_CAUSE).map(ToString::to_string);
            revisions.extend(revision.parse().ok().map(|number: i64| (number, cause.unwrap_or_else(|| images.join(", ")))));
        }
        revisions.sort_by_key(|(number, _)| std::cmp::Reverse(*number));
        revisions
    }

    /// Returns the labels of all objects of the named types, sorted by key.
    pub(super) fn labels(&self) -> Vec<(String, String)> {
        self.labels_of(self.types())
    }

    pub(super) fn labels_of(&self, types: Vec<Resource>) -> Vec<(String, String)> {
        let mut labels: Vec<(String, String)> = Vec::new();
        for resource in types {
            for object in self.list(resource) {
                labels.extend(object.metadata().labels.iter().map(|(key, value)| (key.to_string(), value.to_string())));
            }
        }
        labels.sort();
        labels.dedup();
        labels
    }
}
