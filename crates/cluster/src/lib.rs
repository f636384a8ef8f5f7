//! A Kubernetes cluster in virtual time: API server, controllers, scheduler and kubelets.
//!
//! A [`cluster::Cluster`] is plain data with one owner. Send it requests, call `step` to let time pass, and clone it to
//! keep a moment. Start reading at `cluster/instant.rs`, which runs the components in order. They know nothing of each other: each
//! watches changes and writes through its client in `apiserver/clients/`.

pub mod apiserver;
pub mod budget;
pub mod cluster;
mod conditions;
pub mod controllers;
pub mod injection;
pub mod kubelet;
pub mod metrics;
pub mod object;
pub mod random;
pub mod references;
pub mod resources;
pub mod scheduler;
pub mod service;
pub mod snapshot;
mod sort;
pub mod time;
mod timer_queue;
pub mod trace;
pub mod traffic;
