//! The Pod garbage collector: deletes Pods whose node does not exist.
//!
//! Corresponds to pkg/controller/podgc. Leaves out the limit on Pods that have ended, and nodes that are marked as out of service.

use crate::apiserver::clients::CollectorClient;
use crate::apiserver::store::{Change, Store};
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use std::collections::BTreeMap;

const PERIOD_SECONDS: u64 = 20;
/// The time that a missing node gets to come back, from the first look that misses it.
const QUARANTINE_SECONDS: u64 = 40;

#[derive(Clone, Debug, Default)]
pub(crate) struct PodCollector {
    /// Nodes that are missing, and when their Pods are deleted.
    missing: BTreeMap<EcoString, SimTime>,
}

impl PodCollector {
    pub(crate) fn on_change(&mut self, store: &Store, change: &Change, now: SimTime) {
        let missing = match (change.of::<Node>(), change.of::<Pod>()) {
            ((Some(node), None), _) => &node.metadata.name,
            (_, (None, Some(pod))) if !pod.node_name.is_empty() && store.node(&pod.node_name).is_none() => &pod.node_name,
            _ => return,
        };
        let next_look = (now.seconds() / PERIOD_SECONDS + 1) * PERIOD_SECONDS;
        self.missing.entry(missing.clone()).or_insert(SimTime::from_millis((next_look + QUARANTINE_SECONDS) * 1_000));
    }

    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.missing.values().min().copied()
    }

    /// Returns whether it deleted a Pod.
    pub(crate) fn run_due(&mut self, client: &mut CollectorClient<'_>) -> bool {
        let now = client.now();
        let mut orphans = Vec::new();
        for (node, _) in self.missing.extract_if(.., |_, due| *due <= now).filter(|(node, _)| client.store().node(node).is_none()) {
            orphans.extend(client.store().pods().filter(|pod| pod.node_name == node).map(|pod| pod.metadata.key()));
        }
        orphans.iter().for_each(|pod| client.delete_orphaned_pod(pod));
        !orphans.is_empty()
    }
}
