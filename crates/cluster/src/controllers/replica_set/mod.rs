//! The ReplicaSet controller: keeps the number of a ReplicaSet's Pods at `spec.replicas`.
//!
//! Corresponds to pkg/controller/replicaset. `sync.rs` writes; the other files are rules that only read. Leaves out
//! namespaces that are being deleted.

mod availability;
mod candidates;
mod census;
pub mod decision;
pub mod ranking;
mod status;
mod sync;
mod victims;

pub use sync::pods_prefix;

use super::caches::Caches;
use super::ownership::wake_owners;
use super::workqueue::WorkQueue;
use crate::apiserver::clients::ReplicaSetClient;
use crate::apiserver::store::{Change, Key};
use crate::object::Resource;
use crate::time::SimTime;
use availability::Availability;
use candidates::CandidateIndex;
use census::Census;
use decision::{ReplicaSetDecision, Victim};
use rollscope_api::pod::Pod;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;
use std::collections::BTreeMap;
use sync::{Sync, Written};
use victims::Selection;

#[derive(Clone, Debug)]
pub(super) struct ReplicaSetController {
    release: Release,
    /// The last writes for each ReplicaSet. They only matter if changes are delivered with a delay.
    written: BTreeMap<Key, Written>,
    candidates: CandidateIndex,
}

impl ReplicaSetController {
    pub(super) fn new(release: Release) -> ReplicaSetController {
        ReplicaSetController { release, written: BTreeMap::new(), candidates: CandidateIndex::new(release) }
    }

    pub(super) fn last_look(&self, key: &str) -> Option<SimTime> {
        self.written.get(key).map(|written| written.looked_at)
    }

    /// Adds the ReplicaSets that a change concerns to the queue.
    pub(super) fn on_change(&mut self, change: &Change, caches: &Caches, queue: &mut WorkQueue, now: SimTime) {
        if change.resource == Resource::ReplicaSets {
            return queue.add(change.key());
        }
        let [old, new] = <[_; 2]>::from(change.of::<Pod>()).map(|pod| pod.map(AsRef::as_ref));
        self.candidates.update(old, new);
        let mut wake = |pods: [Option<&Pod>; 2]| {
            wake_owners::<ReplicaSet>(pods.map(|pod| Some(&pod?.metadata)), |owner| &owner.spec.selector, caches, queue);
        };
        match (old, new) {
            // A terminating Pod counts as gone, so that it is replaced at once.
            (Some(old), Some(new)) if new.metadata.deletion_timestamp.is_some() => {
                wake([Some(new), None]);
                wake([Some(old).filter(|old| old.metadata.labels != new.metadata.labels), None]);
            }
            (Some(old), Some(new)) if new.is_ready() && !old.is_ready() => {
                wake([Some(old), Some(new)]);
                if let Some(owner) = caches.controller_of::<ReplicaSet>(&new.metadata) {
                    let delay = Availability { release: self.release, replica_set: owner, now }.look_after_readiness();
                    queue.add_after(&owner.metadata.key(), now, delay);
                }
            }
            _ => wake([old, new]),
        }
    }

    /// Claims Pods, creates or deletes some, and updates the status. A sync that fails is retried with a back-off, without a limit.
    pub(super) fn sync(
        &mut self,
        key: &Key,
        caches: &Caches,
        queue: &mut WorkQueue,
        client: ReplicaSetClient<'_>,
    ) -> Vec<ReplicaSetDecision> {
        let now = client.now();
        let is_behind = self.written.get(key).is_some_and(|written| written.counted > caches.version);
        if is_behind && self.release.has(Fact::ReplicaSetsWaitForTheirCache) {
            queue.add_rate_limited(key, now);
            return Vec::new();
        }
        let Some(replica_set) = caches.get::<ReplicaSet>(key) else {
            self.written.remove(key);
            queue.forget(key);
            return Vec::new();
        };
        let written = self.written.entry(key.clone()).or_default();
        let selection = Selection { replica_set, caches, candidates: &self.candidates, now };
        let mut sync = Sync { replica_set, caches, client, written, decisions: Vec::new() };
        match sync.run(&selection) {
            Ok(next_check) => {
                queue.forget(key);
                next_check.into_iter().for_each(|delay| queue.add_after(key, now, delay));
            }
            Err(_) => drop(queue.add_rate_limited(key, now)),
        }
        sync.decisions
    }

    pub(super) fn deletion_order(&self, replica_set: &ReplicaSet, caches: &Caches, now: SimTime) -> Vec<Victim> {
        Selection { replica_set, caches, candidates: &self.candidates, now }.rank_all(&Census::default())
    }
}
