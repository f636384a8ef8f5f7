//! Ownership of Pods: adopts matching ones without an owner, and releases those that no longer match.
//!
//! Models `claimPods` of replica_set.go and `PodControllerRefManager` of pkg/controller/controller_ref_manager.go. Pods are
//! counted by group, and only iterated over if there are any to adopt or release.

use super::decision::ReplicaSetDecision;
use crate::apiserver::client::OwnerChange;
use crate::cluster::Cluster;
use crate::controllers::Controller;
use crate::controllers::SyncError;
use crate::controllers::caches::{GroupKey, PodGroup, PodIndex};
use crate::object::Resource;
use crate::trace::Rule;
use rollscope_api::meta::{Labels, OwnerReference, Uid};
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use std::rc::Rc;

/// The counts of a ReplicaSet's Pods, before the sync creates or deletes any.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ClaimedPods {
    pub(super) active: i32,
    /// Active Pods with all labels of the template.
    pub(super) fully_labeled: i32,
    /// The number of active Pods that are Ready, by the time of the transition. A time may occur more than once.
    pub(super) ready_since: Vec<(Time, i32)>,
    pub(super) terminating: i32,
    /// The active Pods that this sync adopted, as they were cached, in order of creation. They are included in the counts.
    adopted: Vec<Rc<Pod>>,
}

impl ClaimedPods {
    pub(super) fn ready(&self) -> i32 {
        self.ready_since.iter().map(|(_, count)| count).sum()
    }

    /// Returns the active Pods in upstream's order: first those that the ReplicaSet owned before, then adopted ones.
    pub(super) fn active_pods(&self, cached: &PodIndex, rs: &ReplicaSet) -> Vec<Rc<Pod>> {
        let own = cached.groups_of(rs.metadata.uid).filter(|(key, _)| selects(rs, key));
        let mut pods = active_in_order(own.map(|(_, group)| group));
        pods.retain(|pod| self.adopted.iter().all(|adopted| adopted.metadata.uid != pod.metadata.uid));
        pods.extend(self.adopted.iter().cloned());
        pods
    }

    pub(super) fn has_adopted(&self) -> bool {
        !self.adopted.is_empty()
    }

    /// Expects the UID of one of the active Pods.
    pub(super) fn get<'a>(&'a self, uid: Uid, cached: &'a PodIndex, rs: &ReplicaSet) -> &'a Pod {
        let own = cached.groups_of(rs.metadata.uid).find_map(|(_, group)| group.pods.get(&uid));
        let pod = own.or_else(|| self.adopted.iter().find(|pod| pod.metadata.uid == uid));
        pod.expect("an active Pod is either cached or adopted")
    }

    fn count_group(&mut self, rs: &ReplicaSet, key: &GroupKey, group: &PodGroup) {
        self.active += group.active;
        self.terminating += group.terminating;
        if has_template_labels(rs, &key.labels) {
            self.fully_labeled += group.active;
        }
        self.ready_since.extend(group.ready_since.iter().map(|(&since, &count)| (since, count)));
    }

    fn count_adopted(&mut self, rs: &ReplicaSet, pod: Rc<Pod>) {
        self.active += 1;
        if has_template_labels(rs, &pod.metadata.labels) {
            self.fully_labeled += 1;
        }
        if pod.is_ready() {
            self.ready_since.push((pod.ready_since().unwrap_or_default(), 1));
        }
        self.adopted.push(pod);
    }
}

/// Adopts and releases Pods. Tries all of them before it returns an error. Models `ClaimPods`.
pub(super) fn claim_pods(cluster: &mut Cluster, rs: &ReplicaSet) -> Result<ClaimedPods, SyncError> {
    let mut claimed = ClaimedPods::default();
    let cached = &cluster.controller(Controller::ReplicaSet).caches.pods;
    let mut foreign = Vec::new();
    for (key, group) in cached.groups_of(rs.metadata.uid) {
        if selects(rs, key) { claimed.count_group(rs, key, group) } else { foreign.push(group) }
    }
    if rs.metadata.deletion_timestamp.is_some() {
        return Ok(claimed);
    }
    let to_release = active_in_order(foreign.into_iter());
    let ownerless = cached.groups_of(Uid::default()).filter(|(key, _)| *key.namespace == *rs.metadata.namespace && selects(rs, key));
    let mut to_adopt = active_in_order(ownerless.map(|(_, group)| group));
    // Owner references made by users may have UID 0, too.
    to_adopt.retain(|pod| pod.metadata.controller_of().is_none());

    let mut failure = None;
    for pod in to_release {
        failure = failure.or(release_pod(cluster, rs, &pod).err());
    }
    let may_adopt = if to_adopt.is_empty() { Ok(()) } else { recheck_deletion_timestamp(cluster, rs) };
    for pod in to_adopt {
        match may_adopt.clone().and_then(|()| adopt_pod(cluster, rs, &pod)) {
            Ok(true) => claimed.count_adopted(rs, pod),
            Ok(false) => {}
            Err(error) => failure = failure.or(Some(error)),
        }
    }
    failure.map_or(Ok(claimed), Err)
}

/// Releases a Pod. Succeeds if it no longer exists. Models `ReleasePod`.
fn release_pod(cluster: &mut Cluster, rs: &ReplicaSet, pod: &Pod) -> Result<(), SyncError> {
    let release = OwnerChange::Release(rs.metadata.uid);
    match cluster.patch_owner_reference(Controller::ReplicaSet, Resource::Pods, &pod.metadata, release) {
        Err(error) if !error.is_not_found() => return Err(error),
        Err(_) => {}
        Ok(()) => {
            let released = ReplicaSetDecision::Released { pod: pod.metadata.name.clone() };
            cluster.record_decision(&rs.metadata.key(), "ClaimPods", Rule::ReplicaSet(released));
        }
    }
    Ok(())
}

/// Adopts a Pod. Returns whether it still exists. Models `AdoptPod`.
fn adopt_pod(cluster: &mut Cluster, rs: &ReplicaSet, pod: &Pod) -> Result<bool, SyncError> {
    let adopt = OwnerChange::Adopt(controller_ref(rs));
    match cluster.patch_owner_reference(Controller::ReplicaSet, Resource::Pods, &pod.metadata, adopt) {
        Err(error) if error.is_not_found() => return Ok(false),
        done => done?,
    }
    let version = cluster.store().pod(&pod.metadata.key()).map_or(0, |pod| pod.metadata.resource_version);
    cluster.controller_mut(Controller::ReplicaSet).written.wrote_pod(&rs.metadata.key(), rs.metadata.uid, version);
    let adopted = ReplicaSetDecision::Adopted { pod: pod.metadata.name.clone() };
    cluster.record_decision(&rs.metadata.key(), "ClaimPods", Rule::ReplicaSet(adopted));
    Ok(true)
}

/// Fails if the ReplicaSet is deleted or being deleted. Asks the API server, because the cache may be outdated. Models
/// `RecheckDeletionTimestamp`.
fn recheck_deletion_timestamp(cluster: &Cluster, rs: &ReplicaSet) -> Result<(), SyncError> {
    let fresh = cluster.get_replica_set(&rs.metadata.key())?;
    let (at, uid) = (rs.metadata.key(), rs.metadata.uid);
    if fresh.metadata.uid != uid {
        return Err(SyncError::Other(format!("original ReplicaSet {at} is gone: got uid {}, wanted {uid}", fresh.metadata.uid)));
    }
    match fresh.metadata.deletion_timestamp {
        Some(time) => Err(SyncError::Other(format!("{at} has just been deleted at {time}"))),
        None => Ok(()),
    }
}

/// Models `metav1.NewControllerRef`.
pub(super) fn controller_ref(rs: &ReplicaSet) -> OwnerReference {
    OwnerReference {
        api_version: "apps/v1".into(),
        kind: "ReplicaSet".into(),
        name: rs.metadata.name.clone(),
        uid: rs.metadata.uid,
        controller: Some(true),
        block_owner_deletion: Some(true),
    }
}

/// Returns whether the Pods of a group belong to the ReplicaSet, and will not be released.
pub(super) fn owns(rs: &ReplicaSet, key: &GroupKey) -> bool {
    key.controller == rs.metadata.uid && selects(rs, key)
}

fn selects(rs: &ReplicaSet, key: &GroupKey) -> bool {
    rs.spec.selector.matches(&key.labels)
}

fn has_template_labels(rs: &ReplicaSet, labels: &Rc<Labels>) -> bool {
    let of_template = &rs.spec.template.metadata.labels;
    Rc::ptr_eq(of_template, labels) || of_template.iter().all(|(key, value)| labels.get(key) == Some(value))
}

/// Returns the active Pods of several groups in order of creation.
fn active_in_order<'a>(groups: impl Iterator<Item = &'a PodGroup>) -> Vec<Rc<Pod>> {
    let groups = groups.filter(|group| group.active > 0);
    let mut pods: Vec<Rc<Pod>> = groups.flat_map(|group| group.pods.values()).filter(|pod| pod.is_active()).cloned().collect();
    pods.sort_by_key(|pod| pod.metadata.uid);
    pods
}
