//! The state of a cluster, as plain data.

use crate::apiserver::pods::PreparedSpecs;
use crate::apiserver::store::{Change, Key, Store};
use crate::controllers::garbage_collector::GarbageCollector;
use crate::controllers::node_lifecycle::NodeControllers;
use crate::controllers::state::ControllerState;
use crate::controllers::{CONTROLLERS, Controller};
use crate::events::EventNames;
use crate::node::{ImageBehaviour, MainContainer, NodeModel};
use crate::random::Random;
use crate::time::SimTime;
use crate::trace::{Decision, Rule};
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
    pub(crate) now: SimTime,
    /// The namespace of kubectl's context; empty if it sets none. Kept here, so that it is as it was when time goes back.
    pub context_namespace: String,
    pub(crate) store: Store,
    pub(crate) random: Random,
    /// In the order of [`CONTROLLERS`].
    pub(crate) controllers: [ControllerState; CONTROLLERS.len()],
    pub(crate) nodes: NodeModel,
    pub(crate) garbage: GarbageCollector,
    pub(crate) node_controllers: NodeControllers,
    pub(crate) pods_named: u64,
    pub(crate) event_names: EventNames,
    pub(crate) pod_specs: PreparedSpecs,
    /// Set while a batch of writes runs. Its changes are delivered at its end.
    pub(crate) in_batch: bool,
    /// All changes since the last call of `take_changes`.
    pub(crate) changes: Vec<Change>,
    /// The decisions made in the current step.
    pub(crate) decisions: Vec<Decision>,
}

impl Cluster {
    /// Creates a cluster at time zero with its nodes and namespaces.
    pub fn new(config: &ClusterConfig) -> Cluster {
        let mut cluster = Cluster {
            now: SimTime::START,
            context_namespace: String::new(),
            store: Store::default(),
            random: Random::new(config.seed),
            controllers: std::array::from_fn(|_| ControllerState { running: true, ..ControllerState::default() }),
            nodes: NodeModel::new(config),
            garbage: GarbageCollector::default(),
            node_controllers: NodeControllers::new(config.nodes_fail),
            pods_named: 0,
            event_names: EventNames::default(),
            pod_specs: PreparedSpecs::default(),
            in_batch: false,
            changes: Vec::new(),
            decisions: Vec::new(),
        };
        cluster.create_namespaces(config.nodes_fail);
        cluster.add_nodes(config.nodes);
        cluster.changes.clear();
        cluster
    }

    /// Returns the namespace of kubectl commands that do not name one.
    pub fn namespace_of_context(&self) -> &str {
        if self.context_namespace.is_empty() { "default" } else { &self.context_namespace }
    }

    pub fn now(&self) -> SimTime {
        self.now
    }

    pub fn store(&self) -> &Store {
        &self.store
    }

    /// Returns how many names of Pods have been generated.
    pub fn generated_pod_names(&self) -> u64 {
        self.pods_named
    }

    pub fn controller(&self, controller: Controller) -> &ControllerState {
        &self.controllers[controller as usize]
    }

    pub(crate) fn controller_mut(&mut self, controller: Controller) -> &mut ControllerState {
        &mut self.controllers[controller as usize]
    }

    /// Returns all changes since the last call, in order.
    pub fn take_changes(&mut self) -> Vec<Change> {
        std::mem::take(&mut self.changes)
    }

    /// Records a decision about the object with this key, as part of the current step. `function` is the name upstream.
    pub(crate) fn record_decision(&mut self, object: &Key, function: &'static str, rule: Rule) {
        self.decisions.push(Decision { object: object.clone(), function, rule });
    }
}
