//! The client of the node lifecycle and taint eviction controllers: they change Nodes, mark Pods as not Ready and evict them.
//!
//! It also reads for them, because their caches would always be up to date.

use super::kubelet::LEASE_NAMESPACE;
use super::{Connection, Reason};
use crate::apiserver::ApiServer;
use crate::apiserver::events::{NewEvent, involved};
use crate::apiserver::pods::{Disruption, begin_pod_deletion, disrupt_pod};
use crate::apiserver::store::key;
use crate::object::{Object, Resource};
use crate::time::SimTime;
use rollscope_api::event::InvolvedObject;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use std::rc::Rc;

const NODE_CONTROLLER: &str = "node-controller";

/// A request about an object that no longer exists does nothing.
pub(crate) struct NodeControllerClient<'a>(pub(crate) Connection<'a>);

impl NodeControllerClient<'_> {
    pub(crate) fn now(&self) -> SimTime {
        self.0.server.now
    }

    pub(crate) fn node(&self, name: &str) -> Option<&Rc<Node>> {
        self.0.server.store.node(name)
    }

    /// Returns all nodes in order of creation.
    pub(crate) fn nodes(&self) -> Vec<Rc<Node>> {
        let mut nodes: Vec<Rc<Node>> = self.0.server.store.nodes().cloned().collect();
        nodes.sort_by_key(|node| node.metadata.uid);
        nodes
    }

    pub(crate) fn pod(&self, key: &str) -> Option<&Rc<Pod>> {
        self.0.server.store.pod(key)
    }

    /// Returns the Pods of a node in order of creation.
    pub(crate) fn pods_on(&self, node: &str) -> Vec<Rc<Pod>> {
        let mut pods: Vec<Rc<Pod>> = self.0.server.store.pods().filter(|pod| pod.node_name == node).cloned().collect();
        pods.sort_by_key(|pod| pod.metadata.uid);
        pods
    }

    /// Returns the `renewTime` of a node's Lease. These strings sort by time.
    pub(crate) fn lease_renewal(&self, node: &str) -> Option<&str> {
        let Object::Unstructured(lease) = self.0.server.store.get(Resource::Leases, &key(LEASE_NAMESPACE, node))? else { return None };
        lease.value.at_path(&["spec", "renewTime"])?.as_str()
    }

    pub(crate) fn update_node(&mut self, name: &str, change: impl FnOnce(&mut Node)) {
        self.write(|server| server.change(name, change));
    }

    /// Sets the condition Ready of a Pod to False, with an Event. Does nothing unless it is True.
    pub(crate) fn mark_not_ready(&mut self, pod: &Pod) {
        if !pod.is_ready() {
            return;
        }
        let now = self.now().api();
        let mark = |pod: &mut Pod| {
            for ready in pod.status.conditions.make_mut().iter_mut().filter(|condition| condition.kind == "Ready") {
                (ready.status, ready.last_transition_time) = (false, Some(now));
            }
            pod.status.round_times();
        };
        self.write(|server| server.change(&pod.metadata.key(), mark));
        self.0.record(NODE_CONTROLLER, pod, Reason::Warning("NodeNotReady"), "Node is not ready".into());
    }

    /// Adds the condition DisruptionTarget to a Pod, and deletes it.
    pub(crate) fn evict(&mut self, pod: &str) {
        self.write(|server| disrupt_pod(server, pod, Disruption::DeletionByTaintManager));
        self.write(|server| begin_pod_deletion(server, pod, None));
    }

    pub(crate) fn record_about_node(&mut self, node: &ObjectMeta, reason: &'static str, message: &str) {
        let object = InvolvedObject { resource_version: 0, ..involved(Resource::Nodes, node) };
        self.0.server.record(&mut self.0.session.events, NewEvent::new(NODE_CONTROLLER, object, Reason::Normal(reason), message.into()));
    }

    /// The Event has no UID, because the taint eviction controller only knows the name of the Pod.
    pub(crate) fn record_about_eviction(&mut self, pod: &str, message: &str) {
        let (namespace, name) = pod.split_once('/').unwrap_or_default();
        let object = involved(Resource::Pods, &ObjectMeta { namespace: namespace.into(), name: name.into(), ..ObjectMeta::default() });
        let event = NewEvent::new("taint-eviction-controller", object, Reason::Normal("TaintManagerEviction"), message.into());
        self.0.server.record(&mut self.0.session.events, event);
    }

    fn write(&mut self, request: impl FnOnce(&mut ApiServer)) {
        request(self.0.server);
        (self.0.after_write)(self.0.server);
    }
}
