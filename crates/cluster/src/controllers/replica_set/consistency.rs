//! Delays the sync of a ReplicaSet until the caches contain everything that the controller has written for it.
//!
//! Models pkg/controller/util/consistency as the ReplicaSet controller uses it (`StaleControllerConsistencyReplicaSet`). It
//! only matters if changes are delivered with a delay.

use crate::apiserver::store::Key;
use crate::controllers::caches::Caches;
use rollscope_api::meta::Uid;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
struct Versions {
    owner: Uid,
    pods: u64,
    replica_sets: u64,
}

/// The resource versions of the last writes, by ReplicaSet key. Models `RealConsistencyStore`.
#[derive(Clone, Debug, Default)]
pub struct WrittenVersions {
    by_key: BTreeMap<Key, Versions>,
}

impl WrittenVersions {
    /// Records the write of a Pod that belongs to a ReplicaSet.
    pub(super) fn wrote_pod(&mut self, key: &Key, owner: Uid, version: u64) {
        let versions = self.versions_of(key, owner);
        versions.pods = versions.pods.max(version);
    }

    /// Records the write of a ReplicaSet.
    pub(super) fn wrote_replica_set(&mut self, key: &Key, owner: Uid, version: u64) {
        let versions = self.versions_of(key, owner);
        versions.replica_sets = versions.replica_sets.max(version);
    }

    /// Models `ensureWrittenRecord`.
    fn versions_of(&mut self, key: &Key, owner: Uid) -> &mut Versions {
        let versions = self.by_key.entry(key.clone()).or_default();
        if versions.owner != owner {
            *versions = Versions { owner, ..Versions::default() };
        }
        versions
    }

    /// Forgets the writes for a ReplicaSet. If `owner` is given, it must match. Models `Clear`.
    pub(super) fn clear(&mut self, key: &str, owner: Option<Uid>) {
        if self.by_key.get(key).is_some_and(|versions| owner.is_none_or(|uid| uid == versions.owner)) {
            self.by_key.remove(key);
        }
    }

    /// Returns whether the caches contain all writes for a ReplicaSet, and forgets them if so. Models `EnsureReady`.
    pub(super) fn ensure_ready(&mut self, key: &str, caches: &Caches) -> bool {
        let behind = |versions: &Versions| versions.pods > caches.pods_seen || versions.replica_sets > caches.replica_sets_seen;
        if self.by_key.get(key).is_some_and(behind) {
            return false;
        }
        self.by_key.remove(key);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replica_set_waits_until_the_caches_contain_all_its_writes() {
        let (web, one, two) = (Key::from("default/web"), Uid(1), Uid(2));
        let mut written = WrittenVersions::default();
        let seen = |pods_seen, replica_sets_seen| Caches { pods_seen, replica_sets_seen, ..Caches::default() };
        assert!(written.ensure_ready(&web, &seen(0, 0)), "nothing was written");
        written.wrote_pod(&web, one, 7);
        written.wrote_pod(&web, one, 5);
        assert!(!written.ensure_ready(&web, &seen(6, 9)), "the latest Pod is missing");
        assert!(written.ensure_ready("default/api", &seen(6, 9)), "other ReplicaSets do not wait");
        written.wrote_replica_set(&web, one, 8);
        assert!(!written.ensure_ready(&web, &seen(7, 7)), "its own update is missing");
        written.clear(&web, Some(two));
        assert!(!written.ensure_ready(&web, &seen(7, 7)), "the UID belongs to another ReplicaSet");
        assert!(written.ensure_ready(&web, &seen(7, 8)));
        assert!(written.ensure_ready(&web, &seen(0, 0)), "the writes are forgotten");
        written.wrote_pod(&web, one, 10);
        written.wrote_replica_set(&web, two, 11);
        assert!(written.ensure_ready(&web, &seen(0, 11)), "the new one does not wait for the old one's Pods");
    }
}
