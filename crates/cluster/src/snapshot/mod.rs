//! The objects of a real cluster at one moment, from which a simulated cluster can go on.
//!
//! `objects.rs` converts them, and `workload.rs` groups them by Deployment. Objects never tell everything: `stand_ins.rs` and
//! `surroundings.rs` add those that must exist, `symptom.rs` reads what is wrong with a Pod, and `behaviours.rs` concludes how future Pods
//! behave. `part.rs` cuts out what a few Deployments need. `cluster/resume.rs` hands all this to the components.

mod behaviours;
pub mod messages;
mod objects;
mod part;
mod stand_ins;
mod surroundings;
mod symptom;
mod workload;

pub(crate) use behaviours::bound_at;
pub use behaviours::{Finding, Scope, memory_limit};
pub use surroundings::refusal_of;
pub(crate) use symptom::has_sandbox;
pub use symptom::{Crash, Symptom, last_exit, statuses, unready_since};
pub use workload::Workload;

use crate::apiserver::store::{Key, key};
use crate::controllers::Controller;
use crate::object::{Kind, Object, Resource};
use crate::time::SimTime;
use ecow::EcoString;
use objects::Objects;
use rollscope_api::event::Event;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::{Node, ResourceList};
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::{Time, ZERO};
use rollscope_api::value::Value;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The annotation of objects that only stand in for real ones.
pub const ASSUMED: &str = "rollscope.dev/assumed";
/// The annotation with which a reader of dumps says when the spec of an object last changed. It is not kept.
pub const CHANGED_AT: &str = "rollscope.dev/changed-at";
/// The last time at which a cluster can start, 2250-01-01. Virtual time ends some decades later.
pub const LATEST: Time = Time(8_835_955_200);

#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The objects as they were given.
    pub source: Rc<[Value]>,
    pub now: Time,
    /// In order of namespace and name.
    pub workloads: Vec<Rc<Workload>>,
    /// The controllers that are more than a minute behind.
    pub stopped: Vec<Controller>,
    /// All nodes that Pods are on are given, with their capacity.
    pub has_capacity: bool,
    nodes: BTreeMap<EcoString, Rc<Node>>,
    /// ReplicaSets and Pods that belong to no Deployment.
    other_replica_sets: Vec<Rc<ReplicaSet>>,
    other_pods: Vec<Rc<Pod>>,
    /// By the key of the object that they are about, the latest last.
    events: BTreeMap<Key, Vec<Rc<Event>>>,
    /// Objects of the kinds without a type of their own.
    unstructured: BTreeMap<(Resource, Key), Object>,
    /// The requests of all Pods on each node. Only parts need them.
    requested: OnceCell<BTreeMap<EcoString, ResourceList>>,
}

impl PartialEq for Snapshot {
    fn eq(&self, other: &Snapshot) -> bool {
        self.now == other.now && (Rc::ptr_eq(&self.source, &other.source) || self.source == other.source)
    }
}

impl Snapshot {
    /// Expects decoded and defaulted objects in the preferred versions of their APIs, with times in whole seconds. They need not be valid.
    pub fn new(source: Rc<[Value]>, now: Time) -> Snapshot {
        let now = now.clamp(ZERO, LATEST);
        let Objects { deployments, replica_sets, pods, nodes, events, unstructured } = Objects::read(&source);
        let (workloads, other_replica_sets, other_pods) = workload::group(deployments, replica_sets, pods, now);
        let stopped = Controller::all().filter(|&controller| workloads.iter().any(|it| it.shows_stopped(controller, now))).collect();
        let (has_capacity, requested) = (false, OnceCell::new());
        let mut snapshot = Snapshot {
            source,
            now,
            workloads,
            stopped,
            has_capacity,
            nodes,
            other_replica_sets,
            other_pods,
            events,
            unstructured,
            requested,
        };
        snapshot.complete_nodes();
        snapshot.complete_quotas();
        snapshot
    }

    pub fn start(&self) -> SimTime {
        SimTime::from_api(self.now)
    }

    /// Returns whether an object of this kind was given.
    pub fn has_kind(&self, kind: &str) -> bool {
        self.source.iter().any(|object| object.text("kind") == kind)
    }

    /// Iterates over the nodes, including the stand-ins for missing ones.
    pub fn nodes(&self) -> impl Iterator<Item = &Rc<Node>> {
        self.nodes.values()
    }

    /// Returns the node of a Pod, if that is not Ready.
    pub fn lost_node_of(&self, pod: &Pod) -> Option<&Rc<Node>> {
        self.nodes.get(&pod.node_name).filter(|node| !node.is_ready())
    }

    /// Returns the Events about an object, the latest first.
    pub fn events_of<T: Kind>(&self, object: &T) -> impl Iterator<Item = &Rc<Event>> {
        let events = self.events.get(&object.metadata().key()).into_iter().flatten().rev();
        events.filter(|event| event.involved_object.kind == T::RESOURCE.info().kind)
    }

    /// Lists the objects of a namespace, for a kind without a type of its own.
    pub fn list_in(&self, resource: Resource, namespace: &str) -> impl Iterator<Item = &Object> {
        let from = self.unstructured.range((resource, Key::from(namespace) + "/")..);
        from.take_while(move |((other, _), object)| *other == resource && object.metadata().namespace == namespace)
            .map(|(_, object)| object)
    }

    /// Returns the Pods that belong to none of the Deployments.
    pub fn other_pods(&self) -> impl Iterator<Item = &Rc<Pod>> {
        self.other_pods.iter()
    }

    pub(crate) fn pods(&self) -> impl Iterator<Item = &Rc<Pod>> {
        self.workloads.iter().flat_map(|workload| &workload.pods).chain(&self.other_pods)
    }

    /// Returns the Deployments that the controllers can work with.
    pub(crate) fn usable_workloads(&self) -> impl Iterator<Item = &Rc<Workload>> {
        self.workloads.iter().filter(|workload| workload.is_usable())
    }

    /// Returns all objects that a cluster starts with, including stand-ins.
    pub(crate) fn objects(&self) -> Vec<(Resource, Object)> {
        let deployments = self.usable_workloads().map(|it| (Resource::Deployments, Object::Deployment(it.deployment.clone())));
        let replica_sets = self.usable_workloads().flat_map(|it| it.replica_sets.all()).chain(&self.other_replica_sets);
        let mut all: Vec<_> = deployments.collect();
        all.extend(replica_sets.map(|it| (Resource::ReplicaSets, Object::ReplicaSet(it.clone()))));
        all.extend(self.pods().map(|it| (Resource::Pods, Object::Pod(it.clone()))));
        all.extend(self.nodes().map(|it| (Resource::Nodes, Object::Node(it.clone()))));
        all.extend(self.events.values().flatten().map(|it| (Resource::Events, Object::Event(it.clone()))));
        all.extend(self.unstructured.iter().map(|((resource, _), object)| (*resource, object.clone())));
        let needed = self.surroundings(&all);
        all.extend(needed);
        all
    }

    fn get(&self, resource: Resource, namespace: &str, name: &str) -> Option<&Object> {
        self.unstructured.get(&(resource, key(if resource.info().namespaced { namespace } else { "" }, name)))
    }
}

pub fn is_stand_in(metadata: &ObjectMeta) -> bool {
    metadata.annotation(ASSUMED).is_some()
}
