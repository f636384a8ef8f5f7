//! Recreate: removes all old Pods before it creates new ones.

use super::decision::{DeploymentDecision, SizeChange};
use super::replica_sets::{ReplicaSets, total};
use crate::controllers::caches::{Caches, GroupKey, PodIndex};
use crate::controllers::ownership::{Claim, claim};
use rollscope_api::deployment::{Deployment, DeploymentStrategy};
use rollscope_api::pod::Pod;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// Scales old ReplicaSets to 0, or waits for their Pods. Returns `None` once all have ended; terminating ones have not.
pub(crate) fn remove_old(
    release: Release,
    deployment: &Deployment,
    replica_sets: &ReplicaSets,
    cached: &PodIndex,
) -> Option<DeploymentDecision> {
    let old: Vec<SizeChange> = replica_sets.active_old().map(|old| SizeChange::of(old, 0)).collect();
    if !old.is_empty() {
        return Some(DeploymentDecision::RecreateScaledDown { old });
    }
    let is_seen = |key: &GroupKey| release.has(Fact::RecreateFindsPodsByOwner) || deployment.spec.selector.matches(&key.labels);
    let groups = |old: &ReplicaSet| cached.groups_of(old.metadata.uid).filter(|(key, _)| is_seen(key));
    let running = |old: &ReplicaSet| groups(old).map(|(_, group)| group.active + group.terminating).sum();
    let pods: Vec<_> =
        replica_sets.old.iter().map(|old| (old.metadata.name.clone(), running(old))).filter(|&(_, count)| count > 0).collect();
    let old_replicas = total(replica_sets.old.iter(), |old| old.status.replicas);
    (old_replicas > 0 || !pods.is_empty()).then_some(DeploymentDecision::RecreateWaits { old_replicas, pods })
}

/// Gives the new ReplicaSet all replicas at once.
pub(crate) fn grow_new(deployment: &Deployment, replica_sets: &ReplicaSets) -> Option<DeploymentDecision> {
    let size = SizeChange::of(replica_sets.new.as_ref()?, deployment.spec.replicas);
    (size.from != size.to).then_some(DeploymentDecision::RecreateScaledUp(size))
}

/// Returns the Deployment with strategy Recreate whose last Pod this was. Since 1.37, any of its Pods counts.
pub(super) fn waited_for<'a>(release: Release, gone: &Pod, caches: &'a Caches) -> Option<&'a Rc<Deployment>> {
    let deployment = caches.controller_of::<Deployment>(&caches.controller_of::<ReplicaSet>(&gone.metadata)?.metadata)?;
    let is_own = |other: &&Rc<ReplicaSet>| claim(&deployment.metadata, &deployment.spec.selector, &other.metadata) == Claim::Keep;
    let has_pods = || caches.list().filter(is_own).any(|own| caches.pods.groups_of(own.metadata.uid).next().is_some());
    (deployment.spec.strategy == DeploymentStrategy::Recreate && (release.has(Fact::RecreateHearsOfEveryPod) || !has_pods()))
        .then_some(deployment)
}
