//! The ReplicaSet controller. Models pkg/controller/replicaset of Kubernetes 1.36, function for function, and the parts of
//! pkg/controller that it uses. Leaves out namespaces that are being deleted.

pub(super) mod candidates;
mod claim;
pub(super) mod consistency;
mod controller;
pub mod decision;
pub mod go_sort;
pub(super) mod handlers;
mod manage_replicas;
pub mod ranking;
mod slow_start;
mod status;
mod victims;

pub(crate) use controller::process_next_work_item;
pub use manage_replicas::pods_prefix;
pub use victims::deletion_order;
