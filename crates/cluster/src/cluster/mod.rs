//! A cluster: its components, as plain data. Only this module sees all of them.

mod config;
mod fingerprint;
mod inject;
mod instant;
mod requests;
mod resume;

pub use config::{ClusterConfig, KubeletModel, NodeGroup};

use crate::apiserver::clients::KubeletClient;
use crate::apiserver::store::{Change, Store};
use crate::apiserver::{ApiServer, Watch};
use crate::controllers::autoscaler::AutoscalerController;
use crate::controllers::disruption::DisruptionController;
use crate::controllers::endpoint_slices::EndpointSliceController;
use crate::controllers::garbage_collector::GarbageCollector;
use crate::controllers::gate_keeper::GateKeeper;
use crate::controllers::nodes::NodeControllers;
use crate::controllers::pod_collector::PodCollector;
use crate::controllers::{Controller, Process};
use crate::kubelet::{ImageBehaviour, Kubelets, MainContainer};
use crate::metrics::{Metrics, PodMetrics};
use crate::scheduler::Scheduler;
use crate::time::SimTime;
use crate::traffic::{Backend, Traffic};
use rollscope_api::pod::Pod;
use rollscope_api::release::Release;
use std::cell::Cell;

/// A cluster at one moment. A clone is cheap, because it shares all objects.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// The namespace of kubectl's context; empty if it sets none. Kept here, so that it is as it was when time goes back.
    pub context_namespace: String,
    /// Counts the objects that kubectl reads, as a measure of its work. Nothing in the cluster depends on it.
    pub objects_read: Cell<u64>,
    server: ApiServer,
    scheduler: Scheduler,
    kubelets: Kubelets,
    /// The changes that the garbage collector and all controllers have received.
    watch: Watch,
    garbage: GarbageCollector,
    pod_collector: PodCollector,
    node_controllers: NodeControllers,
    /// In the order of [`Controller`].
    controllers: Vec<Process>,
    autoscaler: AutoscalerController,
    disruption: DisruptionController,
    endpoint_slices: EndpointSliceController,
    gate_keeper: GateKeeper,
    metrics: Metrics,
    traffic: Traffic,
}

impl Cluster {
    /// Creates a cluster at time zero with its nodes and namespaces, or at the time of a snapshot with its objects.
    pub fn new(config: &ClusterConfig) -> Cluster {
        let mut server = ApiServer::new(config.release, config.is_detailed());
        config.snapshot.iter().for_each(|snapshot| server.load(snapshot));
        let mut cluster = Cluster {
            context_namespace: String::new(),
            objects_read: Cell::default(),
            scheduler: Scheduler::new(config, server.watch()),
            kubelets: Kubelets::new(config, server.watch()),
            watch: server.watch(),
            garbage: GarbageCollector::default(),
            pod_collector: PodCollector::default(),
            node_controllers: NodeControllers::new(config.nodes_fail),
            controllers: Controller::all().map(|controller| Process::new(controller, config.release)).collect(),
            autoscaler: AutoscalerController::new(config.release),
            disruption: DisruptionController::default(),
            endpoint_slices: EndpointSliceController::default(),
            gate_keeper: GateKeeper::default(),
            metrics: Metrics::new(config.metrics),
            traffic: Traffic::default(),
            server,
        };
        match &config.snapshot {
            Some(snapshot) => cluster.resume(snapshot),
            None => {
                cluster.server.create_namespaces(config.nodes_fail);
                cluster.kubelets.register_nodes(config, &mut KubeletClient::new(&mut cluster.server));
            }
        }
        cluster.publish();
        cluster.take_changes();
        cluster
    }

    /// Returns the namespace of kubectl commands that do not name one.
    pub fn namespace_of_context(&self) -> &str {
        if self.context_namespace.is_empty() { "default" } else { &self.context_namespace }
    }

    pub fn release(&self) -> Release {
        self.server.release()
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

    pub fn scheduler(&self) -> &Scheduler {
        &self.scheduler
    }

    pub fn main_container(&self) -> MainContainer {
        self.kubelets.main_container()
    }

    pub fn controller(&self, controller: Controller) -> &Process {
        &self.controllers[controller as usize]
    }

    pub fn autoscaler(&self) -> &AutoscalerController {
        &self.autoscaler
    }

    pub fn gate_keeper(&self) -> &GateKeeper {
        &self.gate_keeper
    }

    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// Returns `None` for a Pod that did not run when the last metrics were taken.
    pub fn pod_metrics(&self, pod: &Pod) -> Option<PodMetrics> {
        self.metrics.of(pod)
    }

    pub fn traffic(&self) -> &Traffic {
        &self.traffic
    }

    /// Sends one request to a Service. Returns the endpoint that gets it, if there is one.
    pub fn send_request(&mut self, service: &str) -> Option<Backend> {
        self.traffic.send_request(service)
    }

    /// Returns how many names have been generated for Pods or for EndpointSlices, whichever is more.
    pub fn generated_names(&self) -> u64 {
        self.server.generated_names()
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
