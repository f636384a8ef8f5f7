//! Converts the objects of a snapshot to the types of the API server. Leaves out those that no component could work with.

use crate::apiserver::store::{Key, key};
use crate::object::{Object, Resource, Unstructured};
use crate::resources::resource_list;
use ecow::EcoString;
use fnv::FnvHasher;
use rollscope_api::deployment::Deployment;
use rollscope_api::event::Event;
use rollscope_api::meta::{ObjectMeta, Uid};
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::value::Value;
use rollscope_api::{reported, validation};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hasher;
use std::rc::Rc;

/// Higher generations and resource versions would overflow when they grow.
const HIGHEST_COUNT: i64 = i64::MAX / 2;

#[derive(Default)]
pub(super) struct Objects {
    pub(super) deployments: Vec<Deployment>,
    pub(super) replica_sets: Vec<ReplicaSet>,
    pub(super) pods: Vec<Pod>,
    pub(super) nodes: BTreeMap<EcoString, Rc<Node>>,
    pub(super) events: BTreeMap<Key, Vec<Rc<Event>>>,
    pub(super) unstructured: BTreeMap<(Resource, Key), Object>,
}

/// Gives each object a UID of its own. People replace UIDs before they publish a dump, or leave them out.
#[derive(Default)]
struct Uids {
    taken: BTreeSet<Uid>,
    derived: BTreeSet<Uid>,
}

impl Objects {
    pub(super) fn read(source: &[Value]) -> Objects {
        let (mut objects, mut uids) = (Objects::default(), Uids::default());
        for value in source {
            Resource::of_kind(value.text("kind")).into_iter().for_each(|resource| objects.add(resource, value, &mut uids));
        }
        let owned = objects.replica_sets.iter_mut().map(|it| &mut it.metadata).chain(objects.pods.iter_mut().map(|it| &mut it.metadata));
        owned.for_each(|metadata| uids.follow_owners(metadata));
        objects.events.values_mut().for_each(|events| events.sort_by_key(|event| event.last_timestamp));
        objects
    }

    fn add(&mut self, resource: Resource, value: &Value, uids: &mut Uids) {
        let none = Value::null();
        let status = value.get("status").unwrap_or(&none);
        let mut identify = |metadata: &mut ObjectMeta| uids.identify(resource, metadata);
        match resource {
            Resource::Deployments => {
                let mut deployment = Deployment::from_value(value);
                identify(&mut deployment.metadata);
                self.deployments.push(deployment);
            }
            Resource::ReplicaSets => {
                let mut replica_set = ReplicaSet::from_value(value);
                identify(&mut replica_set.metadata);
                let spec = &replica_set.spec;
                let is_usable = spec.replicas >= 0 && !spec.selector.is_empty() && !spec.template.spec.containers().is_empty();
                self.replica_sets.extend(is_usable.then_some(replica_set));
            }
            Resource::Pods => {
                let mut pod = Pod::from_value(value);
                identify(&mut pod.metadata);
                pod.status = reported::pod_status(status, &pod.spec);
                self.pods.extend(Some(pod).filter(|pod| !pod.spec.containers().is_empty()));
            }
            Resource::Nodes => {
                let mut node = Node::from_value(value, None);
                identify(&mut node.metadata);
                node.conditions = status.list("conditions").iter().map(reported::node_condition).collect();
                node.capacity = Rc::new(resource_list(status.get("allocatable").or(status.get("capacity"))));
                if node.condition("Ready").is_some() {
                    self.nodes.insert(node.metadata.name.clone(), Rc::new(node));
                }
            }
            Resource::Events => {
                let mut event = reported::event(value);
                identify(&mut event.metadata);
                let about = key(&event.involved_object.namespace, &event.involved_object.name);
                self.events.entry(about).or_default().push(Rc::new(event));
            }
            _ if is_usable(resource, value) => {
                let (mut metadata, mut value) = (value.get("metadata").map(ObjectMeta::from_value).unwrap_or_default(), value.clone());
                identify(&mut metadata);
                value.as_map_mut().and_then(|members| members.remove("metadata"));
                self.unstructured.insert((resource, metadata.key()), Object::Unstructured(Rc::new(Unstructured { metadata, value })));
            }
            _ => {}
        }
    }
}

/// Controllers rely on the validation of the objects that they act on.
fn is_usable(resource: Resource, value: &Value) -> bool {
    match resource {
        Resource::HorizontalPodAutoscalers => validation::autoscaler(value).is_empty(),
        Resource::PodDisruptionBudgets => validation::budget(value).is_empty(),
        Resource::Services => validation::service(value).is_empty(),
        Resource::Endpoints | Resource::EndpointSlices | Resource::Leases => false,
        _ => true,
    }
}

impl Uids {
    fn identify(&mut self, resource: Resource, metadata: &mut ObjectMeta) {
        metadata.stored_key = metadata.key();
        metadata.generation = metadata.generation.min(HIGHEST_COUNT);
        metadata.resource_version = metadata.resource_version.clamp(1, HIGHEST_COUNT as u64);
        if metadata.uid == Uid::default() || !self.taken.insert(metadata.uid) {
            metadata.uid = derived_uid(resource.info().kind, &metadata.stored_key);
            self.derived.insert(metadata.uid);
        }
    }

    fn follow_owners(&self, metadata: &mut ObjectMeta) {
        for owner in metadata.owner_references.make_mut() {
            let derived = derived_uid(&owner.kind, &key(&metadata.namespace, &owner.name));
            if owner.uid == Uid::default() || self.derived.contains(&derived) {
                owner.uid = derived;
            }
        }
    }
}

/// Returns a UID that depends only on the kind and key of an object.
pub(super) fn derived_uid(kind: &str, key: &str) -> Uid {
    let hash = |texts: [&str; 2]| {
        let mut hasher = FnvHasher::default();
        texts.iter().for_each(|text| hasher.write(text.as_bytes()));
        hasher.finish()
    };
    Uid::foreign(hash([kind, key]) >> 1, hash([key, kind]))
}
