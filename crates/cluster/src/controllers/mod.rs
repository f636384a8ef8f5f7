//! The controllers of kube-controller-manager.
//!
//! A controller may touch what its `sync` receives: its own state, its caches (to read), its work queue and its client. Its rules are pure
//! functions from objects to decisions. To add one:
//!
//! 1. Write a folder with its rules, an `on_change` that adds keys to the queue, and a `sync`. Instead of a timer, use `queue.add_after`.
//! 2. Give it a client in `apiserver/clients/` with the requests that it needs.
//! 3. Add a variant to [`Controller`], and follow the compiler through `process.rs`.
//! 4. If it records decisions, add a variant to `Rule` in `trace.rs`, and sentences to `explain` in the playground.
//!
//! These steps are for a controller that failures can stop, crash or delay. The others read the store instead of caches, and are phases of
//! their own in `cluster/instant.rs`.

pub mod autoscaler;
pub mod caches;
pub mod deployment;
pub(crate) mod disruption;
pub(crate) mod endpoint_slices;
pub mod first_design;
pub(crate) mod garbage_collector;
pub mod gate_keeper;
pub mod nodes;
mod ownership;
pub(crate) mod pod_collector;
mod process;
pub mod replica_set;
mod sync_error;
mod workqueue;

pub use process::Process;
pub use sync_error::SyncError;

use crate::object::Resource;
use rollscope_api::first_design::REPLICATION_CONTROLLER;

/// A controller that syncs the keys in its work queue one by one. Within an instant, they run in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Controller {
    Deployment,
    ReplicaSet,
}

impl Controller {
    pub fn all() -> impl Iterator<Item = Controller> {
        [Controller::Deployment, Controller::ReplicaSet].into_iter()
    }

    /// Returns the controller that is named after this kind. Ignores case. One controller serves ReplicaSets and ReplicationControllers.
    pub fn of_kind(kind: &str) -> Option<Controller> {
        let kind = if kind.eq_ignore_ascii_case(REPLICATION_CONTROLLER) { Controller::ReplicaSet.kind() } else { kind };
        Controller::all().find(|controller| controller.kind().eq_ignore_ascii_case(kind))
    }

    pub fn kind(self) -> &'static str {
        self.watches()[0].info().kind
    }

    /// Returns the resources that its caches hold, beginning with its own.
    fn watches(self) -> &'static [Resource] {
        match self {
            Controller::Deployment => &[Resource::Deployments, Resource::ReplicaSets, Resource::Pods],
            Controller::ReplicaSet => &[Resource::ReplicaSets, Resource::Pods],
        }
    }
}
