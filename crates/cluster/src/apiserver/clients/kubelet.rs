//! The client of the kubelets: they watch changes, write their Nodes and Leases, report the status of Pods and remove those that have ended.

use crate::apiserver::pods::begin_pod_deletion;
use crate::apiserver::store::{Change, key};
use crate::apiserver::{ApiServer, Watch};
use crate::object::{Object, Resource, Unstructured};
use crate::time::SimTime;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;
use std::rc::Rc;

pub(super) const LEASE_NAMESPACE: &str = "kube-node-lease";
const LEASE_SECONDS: i64 = 40;

pub(crate) struct KubeletClient<'a>(&'a mut ApiServer);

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

    pub(crate) fn register_node(&mut self, node: Node) {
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
        lease.value.entry("spec").set("renewTime", Value::from(self.0.now.micro_time()));
        self.0.replace_object(Resource::Leases, old, Object::Unstructured(Rc::new(lease)));
    }

    /// Expects the Pod as it is stored. Does nothing if its status stays the same.
    pub(crate) fn update_pod_status(&mut self, stored: &Pod, change: impl FnOnce(&mut Pod)) {
        let mut new = stored.clone();
        new.status.observed_generation = new.metadata.generation;
        change(&mut new);
        if new.status != stored.status {
            self.0.save(new);
        }
    }

    /// Deletes a Pod whose containers have ended. Only finalizers can keep it.
    pub(crate) fn remove_pod(&mut self, pod: &Pod) {
        begin_pod_deletion(self.0, &pod.metadata.key(), Some(0));
    }
}
