//! A cluster: its components, as plain data. Only this module sees all of them.

mod fingerprint;
mod inject;
mod instant;
mod requests;

use crate::apiserver::clients::KubeletClient;
use crate::apiserver::store::{Change, Store};
use crate::apiserver::{ApiServer, Watch};
use crate::controllers::garbage_collector::GarbageCollector;
use crate::controllers::nodes::NodeControllers;
use crate::controllers::{Controller, Process};
use crate::kubelet::{ImageBehaviour, Kubelets, MainContainer};
use crate::scheduler::Scheduler;
use crate::time::SimTime;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterConfig {
    /// Nodes are named `node-1`, `node-2`, …
    pub nodes: u32,
    /// How containers behave, by image.
    pub images: BTreeMap<String, ImageBehaviour>,
    pub main_container: MainContainer,
    /// Nodes send heartbeats and the node controllers run only if nodes can fail.
    pub nodes_fail: bool,
    /// The seed for delays that are drawn from a range.
    pub seed: u64,
}

impl Default for ClusterConfig {
    fn default() -> ClusterConfig {
        ClusterConfig { nodes: 3, images: BTreeMap::new(), main_container: MainContainer::First, nodes_fail: false, seed: 0 }
    }
}

/// A cluster at one moment. A clone is cheap, because it shares all objects.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// The namespace of kubectl's context; empty if it sets none. Kept here, so that it is as it was when time goes back.
    pub context_namespace: String,
    server: ApiServer,
    scheduler: Scheduler,
    kubelets: Kubelets,
    /// The changes that the garbage collector and all controllers have received.
    watch: Watch,
    garbage: GarbageCollector,
    node_controllers: NodeControllers,
    /// In the order of [`Controller`].
    controllers: Vec<Process>,
}

impl Cluster {
    /// Creates a cluster at time zero with its nodes and namespaces.
    pub fn new(config: &ClusterConfig) -> Cluster {
        let server = ApiServer::default();
        let mut cluster = Cluster {
            context_namespace: String::new(),
            scheduler: Scheduler::new(server.watch()),
            kubelets: Kubelets::new(config, server.watch()),
            watch: server.watch(),
            garbage: GarbageCollector::default(),
            node_controllers: NodeControllers::new(config.nodes_fail),
            controllers: Controller::all().map(Process::new).collect(),
            server,
        };
        cluster.server.create_namespaces(config.nodes_fail);
        cluster.kubelets.register_nodes(config, &mut KubeletClient::new(&mut cluster.server));
        cluster.publish();
        cluster.take_changes();
        cluster
    }

    /// Returns the namespace of kubectl commands that do not name one.
    pub fn namespace_of_context(&self) -> &str {
        if self.context_namespace.is_empty() { "default" } else { &self.context_namespace }
    }

    pub fn now(&self) -> SimTime {
        self.server.now()
    }

    pub fn store(&self) -> &Store {
        self.server.store()
    }

    pub fn kubelets(&self) -> &Kubelets {
        &self.kubelets
    }

    pub fn main_container(&self) -> MainContainer {
        self.kubelets.main_container()
    }

    pub fn controller(&self, controller: Controller) -> &Process {
        &self.controllers[controller as usize]
    }

    /// Returns how many names of Pods have been generated.
    pub fn generated_pod_names(&self) -> u64 {
        self.server.generated_pod_names()
    }

    /// Sets how containers of an image behave that start from now on.
    pub fn describe_image(&mut self, image: &str, behaviour: ImageBehaviour) {
        self.kubelets.describe_image(image, behaviour);
    }

    /// Returns all changes since the last call, in order.
    pub fn take_changes(&mut self) -> Vec<Change> {
        self.server.take_log()
    }
}
