//! The description from which a cluster is created.

use crate::kubelet::{ImageBehaviour, MainContainer};
use crate::snapshot::Snapshot;
use crate::time::SimTime;
use rollscope_api::limits::Limits;
use rollscope_api::meta::Labels;
use rollscope_api::node::{ResourceList, Taint};
use rollscope_api::release::Release;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterConfig {
    /// The release of the API server, the controllers and kubectl.
    pub release: Release,
    /// Nodes are named `node-1`, `node-2`, …
    pub nodes: u32,
    /// Describes the nodes in order of number. If it is empty, they have room for anything and get Pods in turn.
    pub node_groups: Vec<NodeGroup>,
    pub kubelet: KubeletModel,
    /// How containers behave, by image.
    pub images: BTreeMap<String, ImageBehaviour>,
    /// The time after which a plain init container completes, unless its image says how it ends. `None` means never.
    pub init_containers: Option<Duration>,
    pub main_container: MainContainer,
    /// Nodes send heartbeats and the node controllers run only if nodes can fail.
    pub nodes_fail: bool,
    /// The simple kubelet gives Pods addresses, which Services need. The detailed one always does.
    pub addresses: bool,
    /// Metrics are taken every 15 s, which autoscalers need.
    pub metrics: bool,
    /// The seed for delays that are drawn from a range.
    pub seed: u64,
    /// Scenario files do not have them: they depend on where a scenario runs.
    pub limits: Limits,
    /// The objects and the time with which the cluster starts. It then has their nodes, and none of its own.
    pub snapshot: Option<Rc<Snapshot>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum KubeletModel {
    /// All containers of a Pod behave as its main image says, whatever its spec asks for.
    #[default]
    Simple,
    /// Each container runs on its own, with probes, hooks, volumes and Events. New Pods also go through admission.
    Detailed,
}

/// Nodes that are alike.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeGroup {
    pub count: u32,
    /// Has `cpu`, `memory` and `pods`, and may have other resources.
    pub capacity: ResourceList,
    /// Come on top of the labels that every node has.
    pub labels: Labels,
    pub taints: Vec<Taint>,
}

impl ClusterConfig {
    /// Returns the description of a cluster that goes on from a snapshot.
    pub fn of_snapshot(snapshot: Rc<Snapshot>) -> ClusterConfig {
        ClusterConfig {
            nodes: snapshot.nodes().count() as u32,
            kubelet: KubeletModel::Detailed,
            init_containers: Some(Duration::ZERO),
            main_container: MainContainer::Named,
            metrics: snapshot.workloads.iter().any(|workload| snapshot.autoscaler_of(workload).is_some()),
            snapshot: Some(snapshot),
            ..ClusterConfig::default()
        }
    }

    /// Returns the time at which the cluster starts.
    pub fn start(&self) -> SimTime {
        self.snapshot.as_ref().map_or(SimTime::START, |snapshot| snapshot.start())
    }

    /// Replaces the nodes.
    pub fn with_node_groups(self, node_groups: Vec<NodeGroup>) -> ClusterConfig {
        ClusterConfig { nodes: node_groups.iter().map(|group| group.count).sum(), node_groups, ..self }
    }

    pub fn is_detailed(&self) -> bool {
        self.kubelet == KubeletModel::Detailed
    }

    /// Returns whether the scheduler filters and scores nodes.
    pub fn has_capacity(&self) -> bool {
        self.snapshot.as_ref().map_or(!self.node_groups.is_empty(), |snapshot| snapshot.has_capacity)
    }
}

impl Default for ClusterConfig {
    fn default() -> ClusterConfig {
        ClusterConfig {
            release: Release::default(),
            nodes: 3,
            node_groups: Vec::new(),
            kubelet: KubeletModel::Simple,
            images: BTreeMap::new(),
            init_containers: None,
            main_container: MainContainer::First,
            nodes_fail: false,
            addresses: false,
            metrics: false,
            seed: 0,
            limits: Limits::HERE,
            snapshot: None,
        }
    }
}
