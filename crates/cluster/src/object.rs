//! The objects of the API, and the table of resources that the API server serves.

use rollscope_api::deployment::Deployment;
use rollscope_api::endpoint_slice::EndpointSlice;
use rollscope_api::event::Event;
use rollscope_api::meta::{ObjectMeta, OwnerReference};
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::value::Value;
use std::rc::Rc;

/// The resources that the API server serves, in the order of their URL paths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Resource {
    ConfigMaps,
    Endpoints,
    Events,
    LimitRanges,
    Namespaces,
    Nodes,
    PersistentVolumeClaims,
    Pods,
    ResourceQuotas,
    Secrets,
    ServiceAccounts,
    Services,
    Deployments,
    ReplicaSets,
    HorizontalPodAutoscalers,
    Leases,
    EndpointSlices,
    PodDisruptionBudgets,
    PriorityClasses,
    /// The first design serves this in place of `Deployments`, and stores its objects there.
    FirstDeployments,
    /// The first design serves this in place of `ReplicaSets`, and stores its objects there.
    ReplicationControllers,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ResourceInfo {
    pub resource: Resource,
    /// Empty for the core group.
    pub group: &'static str,
    /// The preferred version.
    pub version: &'static str,
    pub kind: &'static str,
    pub plural: &'static str,
    pub singular: &'static str,
    pub short_names: &'static [&'static str],
    pub namespaced: bool,
}

const fn info(
    resource: Resource,
    group: &'static str,
    version: &'static str,
    kind: &'static str,
    plural: &'static str,
    singular: &'static str,
    short_names: &'static [&'static str],
) -> ResourceInfo {
    let namespaced = !matches!(resource, Resource::Namespaces | Resource::Nodes | Resource::PriorityClasses);
    ResourceInfo { resource, group, version, kind, plural, singular, short_names, namespaced }
}

/// In the order of [`Resource`].
pub const RESOURCES: [ResourceInfo; 19] = [
    info(Resource::ConfigMaps, "", "v1", "ConfigMap", "configmaps", "configmap", &["cm"]),
    info(Resource::Endpoints, "", "v1", "Endpoints", "endpoints", "endpoints", &["ep"]),
    info(Resource::Events, "", "v1", "Event", "events", "event", &["ev"]),
    info(Resource::LimitRanges, "", "v1", "LimitRange", "limitranges", "limitrange", &["limits"]),
    info(Resource::Namespaces, "", "v1", "Namespace", "namespaces", "namespace", &["ns"]),
    info(Resource::Nodes, "", "v1", "Node", "nodes", "node", &["no"]),
    info(Resource::PersistentVolumeClaims, "", "v1", "PersistentVolumeClaim", "persistentvolumeclaims", "persistentvolumeclaim", &["pvc"]),
    info(Resource::Pods, "", "v1", "Pod", "pods", "pod", &["po"]),
    info(Resource::ResourceQuotas, "", "v1", "ResourceQuota", "resourcequotas", "resourcequota", &["quota"]),
    info(Resource::Secrets, "", "v1", "Secret", "secrets", "secret", &[]),
    info(Resource::ServiceAccounts, "", "v1", "ServiceAccount", "serviceaccounts", "serviceaccount", &["sa"]),
    info(Resource::Services, "", "v1", "Service", "services", "service", &["svc"]),
    info(Resource::Deployments, "apps", "v1", "Deployment", "deployments", "deployment", &["deploy"]),
    info(Resource::ReplicaSets, "apps", "v1", "ReplicaSet", "replicasets", "replicaset", &["rs"]),
    info(
        Resource::HorizontalPodAutoscalers,
        "autoscaling",
        "v2",
        "HorizontalPodAutoscaler",
        "horizontalpodautoscalers",
        "horizontalpodautoscaler",
        &["hpa"],
    ),
    info(Resource::Leases, "coordination.k8s.io", "v1", "Lease", "leases", "lease", &[]),
    info(Resource::EndpointSlices, "discovery.k8s.io", "v1", "EndpointSlice", "endpointslices", "endpointslice", &[]),
    info(Resource::PodDisruptionBudgets, "policy", "v1", "PodDisruptionBudget", "poddisruptionbudgets", "poddisruptionbudget", &["pdb"]),
    info(Resource::PriorityClasses, "scheduling.k8s.io", "v1", "PriorityClass", "priorityclasses", "priorityclass", &["pc"]),
];

/// Continues `RESOURCES` with those that have no table of their own.
const OF_FIRST_DESIGN: [ResourceInfo; 2] = [
    info(Resource::FirstDeployments, "experimental", "v1alpha1", "Deployment", "deployments", "deployment", &["deploy"]),
    info(Resource::ReplicationControllers, "", "v1", "ReplicationController", "replicationcontrollers", "replicationcontroller", &["rc"]),
];

/// Returns the resources that a release serves.
pub fn resources_of(release: Release) -> impl Iterator<Item = &'static ResourceInfo> + Clone {
    RESOURCES.iter().map(move |info| info.resource.served_in(release).info())
}

impl Resource {
    pub fn info(self) -> &'static ResourceInfo {
        RESOURCES.get(self as usize).unwrap_or_else(|| &OF_FIRST_DESIGN[self as usize - RESOURCES.len()])
    }

    /// Returns the resource in whose table the objects are. Changes name that one.
    pub fn stored(self) -> Resource {
        match self {
            Resource::FirstDeployments => Resource::Deployments,
            Resource::ReplicationControllers => Resource::ReplicaSets,
            other => other,
        }
    }

    /// Returns the resource as which a release serves the objects of a table.
    pub fn served_in(self, release: Release) -> Resource {
        match self {
            Resource::Deployments if release.has(Fact::FirstDesign) => Resource::FirstDeployments,
            Resource::ReplicaSets if release.has(Fact::FirstDesign) => Resource::ReplicationControllers,
            other => other,
        }
    }

    pub fn of_kind(kind: &str) -> Option<Resource> {
        RESOURCES.iter().find(|info| info.kind == kind).map(|info| info.resource)
    }
}

impl ResourceInfo {
    /// Returns whether the server accepts objects in this version. It stores and returns them in the preferred one.
    pub fn is_served_in(&self, api_version: &str) -> bool {
        api_version == self.api_version() || (self.resource, api_version) == (Resource::HorizontalPodAutoscalers, "autoscaling/v1")
    }

    /// Like [`ResourceInfo::is_served_in`], with the beta versions of a release that has them.
    pub fn is_served_by(&self, release: Release, api_version: &str) -> bool {
        self.is_served_in(api_version) || release.has(Fact::BetaApis) && rollscope_api::beta::version(api_version, self.kind).is_some()
    }

    /// Returns `deployments.apps`, or just `pods` for the core group. Models `schema.GroupResource.String`.
    pub fn group_resource(&self) -> String {
        if self.group.is_empty() { self.plural.to_string() } else { format!("{}.{}", self.plural, self.group) }
    }

    /// Returns `Deployment.apps`, or just `Pod` for the core group. Models `schema.GroupKind.String`.
    pub fn group_kind(&self) -> String {
        if self.group.is_empty() { self.kind.to_string() } else { format!("{}.{}", self.kind, self.group) }
    }

    /// Returns `apps/v1`, or just `v1` for the core group. Models `schema.GroupVersion.String`.
    pub fn api_version(&self) -> String {
        if self.group.is_empty() { self.version.to_string() } else { [self.group, self.version].join("/") }
    }
}

/// An object of a kind without a type of its own, such as a Service.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Unstructured {
    pub metadata: ObjectMeta,
    /// All fields but `metadata`.
    pub value: Value,
}

/// An object of the API. A clone is cheap and shares its content.
#[derive(Clone, Debug, PartialEq)]
pub enum Object {
    Deployment(Rc<Deployment>),
    ReplicaSet(Rc<ReplicaSet>),
    Pod(Rc<Pod>),
    Node(Rc<Node>),
    Event(Rc<Event>),
    /// Only those that their controller writes.
    EndpointSlice(Rc<EndpointSlice>),
    Unstructured(Rc<Unstructured>),
}

impl Object {
    pub fn metadata(&self) -> &ObjectMeta {
        match self {
            Object::Deployment(object) => &object.metadata,
            Object::ReplicaSet(object) => &object.metadata,
            Object::Pod(object) => &object.metadata,
            Object::Node(object) => &object.metadata,
            Object::Event(object) => &object.metadata,
            Object::EndpointSlice(object) => &object.metadata,
            Object::Unstructured(object) => &object.metadata,
        }
    }

    /// Returns the metadata for a change. Copies the object if it is shared.
    pub fn metadata_mut(&mut self) -> &mut ObjectMeta {
        match self {
            Object::Deployment(object) => &mut Rc::make_mut(object).metadata,
            Object::ReplicaSet(object) => &mut Rc::make_mut(object).metadata,
            Object::Pod(object) => &mut Rc::make_mut(object).metadata,
            Object::Node(object) => &mut Rc::make_mut(object).metadata,
            Object::Event(object) => &mut Rc::make_mut(object).metadata,
            Object::EndpointSlice(object) => &mut Rc::make_mut(object).metadata,
            Object::Unstructured(object) => &mut Rc::make_mut(object).metadata,
        }
    }

    /// Returns the object as the API server sends it.
    pub fn to_value(&self) -> Value {
        match self {
            Object::Deployment(object) => object.to_value(),
            Object::ReplicaSet(object) => object.to_value(),
            Object::Pod(object) => object.to_value(),
            Object::Node(object) => object.to_value(),
            Object::Event(object) => object.to_value(),
            Object::EndpointSlice(object) => object.to_value(),
            Object::Unstructured(object) => {
                let mut value = object.value.clone();
                value.set("metadata", object.metadata.to_value());
                value
            }
        }
    }

    /// Returns `spec.replicas` of a Deployment or ReplicaSet.
    pub fn replicas(&self) -> Option<i32> {
        match self {
            Object::Deployment(object) => Some(object.spec.replicas),
            Object::ReplicaSet(object) => Some(object.spec.replicas),
            _ => None,
        }
    }

    /// Returns all fields but `metadata` of an object without a type of its own.
    pub fn as_unstructured(&self) -> Option<&Value> {
        if let Object::Unstructured(object) = self { Some(&object.value) } else { None }
    }

    pub fn as_pod(&self) -> Option<&Rc<Pod>> {
        Pod::of(self)
    }
}

/// A kind of object that has a type of its own.
pub trait Kind: Sized {
    const RESOURCE: Resource;

    /// Returns `None` if the object is of another kind.
    fn of(object: &Object) -> Option<&Rc<Self>>;
    fn into_object(self) -> Object;
    fn metadata(&self) -> &ObjectMeta;

    /// Returns the reference that makes this object the controller of another.
    fn as_controller(&self) -> OwnerReference {
        let (info, ObjectMeta { name, uid, .. }) = (Self::RESOURCE.info(), self.metadata());
        let (api_version, kind) = (info.api_version().into(), info.kind.into());
        OwnerReference { api_version, kind, name: name.clone(), uid: *uid, controller: Some(true), block_owner_deletion: Some(true) }
    }
}

macro_rules! kinds {
    ($($kind:ident in $resource:ident),*) => {$(
        impl Kind for $kind {
            const RESOURCE: Resource = Resource::$resource;

            fn of(object: &Object) -> Option<&Rc<$kind>> {
                if let Object::$kind(object) = object { Some(object) } else { None }
            }

            fn into_object(self) -> Object {
                Object::$kind(Rc::new(self))
            }

            fn metadata(&self) -> &ObjectMeta {
                &self.metadata
            }
        }
    )*};
}

kinds!(Deployment in Deployments, ReplicaSet in ReplicaSets, Pod in Pods, Node in Nodes, Event in Events, EndpointSlice in EndpointSlices);
