//! The controllers of kube-controller-manager.
//!
//! To add a controller:
//!
//! 1. Write a folder with its event handler and its sync. It reads [`caches::Caches`] and writes through `apiserver/client.rs`.
//! 2. Add a variant to [`Controller`] and a row to `CONTROLLERS`.
//! 3. If it records decisions, add a variant to `Rule` in `trace.rs`, and sentences to `explain` in the playground.
//!
//! Memory that it needs between syncs belongs in [`state::ControllerState`]. Instead of a timer, use `queue.add_after`.
//!
//! Garbage collection, node lifecycle and taint eviction do not sync keys. They are phases of their own in `instant.rs`.

pub mod caches;
pub mod deployment;
mod expectations;
pub(crate) mod garbage_collector;
pub(crate) mod node_lifecycle;
pub mod replica_set;
pub mod state;
mod sync_error;
mod taint_eviction;
mod workqueue;

pub use sync_error::SyncError;

use crate::apiserver::store::{Change, Key};
use crate::cluster::Cluster;
use crate::object::Resource;

/// A controller that syncs the keys in its work queue one by one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Controller {
    Deployment,
    ReplicaSet,
}

/// A row of `CONTROLLERS`.
pub(crate) struct ControllerInfo {
    pub(crate) controller: Controller,
    /// The kind that it is named after.
    pub(crate) kind: &'static str,
    /// The component in the source of its Events.
    pub(crate) event_source: &'static str,
    /// The resources that its caches hold.
    pub(crate) watches: &'static [Resource],
    /// Handles a change that its caches already contain: adds the keys that it concerns to the queue.
    pub(crate) on_change: fn(&mut Cluster, &Change),
    /// Syncs a key from the queue. If that fails, adds the key again.
    pub(crate) sync: fn(&mut Cluster, &Key),
}

/// All controllers that sync keys, in the order in which they run within an instant.
pub(crate) const CONTROLLERS: [ControllerInfo; 2] = [
    ControllerInfo {
        controller: Controller::Deployment,
        kind: "Deployment",
        event_source: "deployment-controller",
        watches: &[Resource::Deployments, Resource::ReplicaSets, Resource::Pods],
        on_change: deployment::handlers::on_change,
        sync: deployment::process_next_work_item,
    },
    ControllerInfo {
        controller: Controller::ReplicaSet,
        kind: "ReplicaSet",
        event_source: "replicaset-controller",
        watches: &[Resource::ReplicaSets, Resource::Pods],
        on_change: replica_set::handlers::on_change,
        sync: replica_set::process_next_work_item,
    },
];

impl Controller {
    pub fn all() -> impl Iterator<Item = Controller> {
        CONTROLLERS.iter().map(|info| info.controller)
    }

    /// Returns the controller that is named after this kind. Ignores case.
    pub fn of_kind(kind: &str) -> Option<Controller> {
        Controller::all().find(|controller| controller.kind().eq_ignore_ascii_case(kind))
    }

    pub fn kind(self) -> &'static str {
        self.info().kind
    }

    pub(crate) fn info(self) -> &'static ControllerInfo {
        const { assert!(rows_are_in_order()) }
        &CONTROLLERS[self as usize]
    }
}

/// Returns whether the rows are in the order of the enum.
const fn rows_are_in_order() -> bool {
    let mut row = 0;
    while row < CONTROLLERS.len() {
        if CONTROLLERS[row].controller as usize != row {
            return false;
        }
        row += 1;
    }
    true
}
