//! The client of the kubelets: they watch changes, write their Nodes and Leases, report on Pods and remove those that have ended.

use super::Reason;
use crate::apiserver::events::{EventMemory, NewEvent, involved};
use crate::apiserver::pods::begin_pod_deletion;
use crate::apiserver::store::Store;
use crate::apiserver::store::{Change, key};
use crate::apiserver::{ApiServer, Watch};
use crate::object::{Object, Resource, Unstructured};
use crate::references::Reference;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::event::InvolvedObject;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;
use std::rc::Rc;

pub(super) const LEASE_NAMESPACE: &str = "kube-node-lease";
const LEASE_SECONDS: i64 = 40;

pub(crate) struct KubeletClient<'a>(&'a mut ApiServer);

/// An Event about a Pod.
pub(crate) struct PodEvent {
    /// The kubelet, or the controller that attaches volumes for it.
    pub(crate) is_from_kubelet: bool,
    /// The container, or empty.
    pub(crate) field_path: EcoString,
    pub(crate) reason: Reason,
    pub(crate) message: EcoString,
    /// How often it occurred since it was last recorded.
    pub(crate) count: i32,
}

impl<'a> KubeletClient<'a> {
    pub(crate) fn new(server: &'a mut ApiServer) -> Self {
        KubeletClient(server)
    }

    pub(crate) fn now(&self) -> SimTime {
        self.0.now
    }

    pub(crate) fn read(&self, watch: &mut Watch) -> &[Change] {
        self.0.read(watch)
    }

    pub(crate) fn store(&self) -> &Store {
        &self.0.store
    }

    pub(crate) fn register_node(&mut self, mut node: Node) {
        node.release = self.0.release;
        self.0.save(node);
    }

    /// Does nothing if the node was deleted.
    pub(crate) fn update_node_status(&mut self, name: &str, change: impl FnOnce(&mut Node)) {
        self.0.change::<Node>(name, change);
    }

    pub(crate) fn create_lease(&mut self, node: &str) {
        let spec = Value::map([("holderIdentity", Value::from(node)), ("leaseDurationSeconds", Value::from(LEASE_SECONDS))]);
        let value = Value::map([("apiVersion", Value::from("coordination.k8s.io/v1")), ("kind", Value::from("Lease")), ("spec", spec)]);
        let mut metadata = ObjectMeta { name: node.into(), namespace: LEASE_NAMESPACE.into(), ..ObjectMeta::default() };
        self.0.now.stamp_creation(&mut metadata);
        self.0.create_object(Resource::Leases, Object::Unstructured(Rc::new(Unstructured { metadata, value })));
    }

    /// Does nothing if the Lease was deleted.
    pub(crate) fn renew_lease(&mut self, node: &str) {
        let Some(ref old @ Object::Unstructured(ref lease)) = self.0.store.get(Resource::Leases, &key(LEASE_NAMESPACE, node)).cloned()
        else {
            return;
        };
        let mut lease = Unstructured::clone(lease);
        lease.value.entry("spec").set("renewTime", Value::from(self.0.now.api().with_microseconds(self.0.now.nanos() / 1_000)));
        self.0.replace_object(Resource::Leases, old, Object::Unstructured(Rc::new(lease)));
    }

    /// Expects the Pod as it is stored. Does nothing if its status stays the same.
    pub(crate) fn update_pod_status(&mut self, stored: &Pod, change: impl FnOnce(&mut Pod)) {
        let mut new = stored.clone();
        new.status.observed_generation = self.0.observed_generation(stored);
        change(&mut new);
        if new.status != stored.status {
            self.0.save(new);
        }
    }

    /// Returns a ConfigMap, Secret or claim that a Pod refers to.
    pub(crate) fn find(&self, pod: &Pod, reference: &Reference) -> Option<&Value> {
        reference.find(&self.0.store, &pod.metadata.namespace)
    }

    pub(crate) fn record(&mut self, memory: &mut EventMemory, pod: &Pod, event: PodEvent) {
        let (source, host) =
            if event.is_from_kubelet { ("kubelet", pod.node_name.clone()) } else { ("attachdetach-controller", EcoString::new()) };
        let object = InvolvedObject { field_path: event.field_path, ..involved(Resource::Pods, &pod.metadata) };
        let mut new = NewEvent::new(source, object, event.reason, event.message);
        (new.host, new.count) = (host, event.count);
        self.0.record(memory, new);
    }

    /// Deletes a Pod whose containers have ended. Only finalizers can keep it.
    pub(crate) fn remove_pod(&mut self, pod: &Pod) {
        begin_pod_deletion(self.0, &pod.metadata.key(), Some(0));
    }
}
