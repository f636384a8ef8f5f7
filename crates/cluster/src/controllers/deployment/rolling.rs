//! Rolling update: scales up the new ReplicaSet and scales down old ones within maxSurge and maxUnavailable.
//!
//! Example: 10 replicas, maxSurge 3, maxUnavailable 2, so at most 13 Pods in total and at least 8 available. The new
//! ReplicaSet starts with 3 Pods, and 2 old ones are removed at once. That leaves 11, so 2 more new Pods are created. From
//! then on, each new Pod that becomes available lets an old one go.

use super::decision::{Bound, DeploymentDecision, NewReplicaSetSize, ScaleDownCalculation, SizeChange, SurgeCalculation, Unhealthy};
use super::replica_sets::{ReplicaSets, total};
use super::status::availability;
use rollscope_api::deployment::{Deployment, DeploymentStrategy};

/// Decides the next size of the new ReplicaSet, if there is one. Fails if maxSurge is not a percentage.
pub fn grow_new(deployment: &Deployment, replica_sets: &ReplicaSets) -> Result<Option<DeploymentDecision>, String> {
    let Some(new) = &replica_sets.new else { return Ok(None) };
    let (replica_set, replicas) = (new.metadata.name.clone(), deployment.spec.replicas);
    if new.spec.replicas > replicas {
        return Ok(Some(DeploymentDecision::NewReplicaSetTooLarge(SizeChange::of(new, replicas))));
    }
    if new.spec.replicas == replicas {
        return Ok(Some(DeploymentDecision::NewReplicaSetAtSize { replica_set, replicas }));
    }
    Ok(Some(match next_size(deployment, replica_sets)? {
        size if size.to == size.from => DeploymentDecision::NewReplicaSetBlocked { replica_set, size },
        size => DeploymentDecision::NewReplicaSetScaled { replica_set, size },
    }))
}

/// Returns the next size of the new ReplicaSet: as many replicas as fit below `spec.replicas` + maxSurge. For Recreate, that is all.
///
/// With 10 replicas, maxSurge 3, 8 old Pods and 3 new ones: 10 + 3 - (8 + 3) = 2 more Pods fit, so it gets 3 + 2 = 5.
pub fn next_size(deployment: &Deployment, replica_sets: &ReplicaSets) -> Result<NewReplicaSetSize, String> {
    let (replicas, from) = (deployment.spec.replicas, replica_sets.new.as_ref().map_or(0, |new| new.spec.replicas));
    let DeploymentStrategy::RollingUpdate { max_surge, .. } = &deployment.spec.strategy else {
        return Ok(NewReplicaSetSize { from, to: replicas, surge: None });
    };
    let surge = max_surge.scaled_value(replicas, true)?;
    let (current_pod_count, max_total_pods) = (replica_sets.total(|each| each.spec.replicas), replicas.wrapping_add(surge));
    let (room, missing) = (max_total_pods.wrapping_sub(current_pod_count), replicas.wrapping_sub(from));
    let to = if current_pod_count < max_total_pods { from.wrapping_add(room.min(missing)) } else { from };
    let max_surge = Bound { written: max_surge.clone(), rounded: surge, resolved: surge };
    Ok(NewReplicaSetSize {
        from,
        to,
        surge: Some(SurgeCalculation { replicas, max_surge, current_pod_count, max_total_pods, room, missing }),
    })
}

/// Scales down old ReplicaSets, oldest first: by their unavailable replicas, and then as far as enough Pods stay available.
///
/// With 10 replicas, maxUnavailable 2 and 10 available Pods, 10 - (10 - 2) = 2 available ones can go.
pub fn shrink_old(deployment: &Deployment, replica_sets: &ReplicaSets) -> Vec<DeploymentDecision> {
    if total(replica_sets.active_old(), |old| old.spec.replicas) == 0 {
        return vec![DeploymentDecision::NoOldReplicas];
    }
    let sum = removable(deployment, replica_sets);
    if sum.max_scaled_down <= 0 {
        return vec![DeploymentDecision::NothingToScaleDown(sum)];
    }
    let (unhealthy, error) = remove_unavailable(replica_sets, sum.max_scaled_down);
    let spare = availability(deployment, replica_sets.active_old().chain(&replica_sets.new));
    let mut budget = spare.total_scale_down_count;
    let scaled = replica_sets.active_old().filter_map(|old| {
        let cleaned = unhealthy.iter().find(|cleaned| cleaned.size.replica_set == old.metadata.name);
        let from = cleaned.map_or(old.spec.replicas, |cleaned| cleaned.size.to);
        let to = from - spend(&mut budget, from)?;
        Some(SizeChange { from, ..SizeChange::of(old, to) })
    });
    let then = match error {
        Some(_) => None,
        None if spare.available <= spare.min_available => Some(DeploymentDecision::OldReplicaSetsKept(spare)),
        None => Some(DeploymentDecision::OldReplicaSetsScaledDown { scaled: scaled.collect(), sum: spare }),
    };
    let first = (!unhealthy.is_empty() || error.is_some()).then_some(DeploymentDecision::OldReplicaSetsCleanedUp { sum, unhealthy, error });
    first.into_iter().chain(then).collect()
}

/// Calculates how many old Pods can be removed without dropping below the minimum.
///
/// With 10 replicas, maxUnavailable 2, 13 Pods in total and 3 new ones that are not available yet: 13 - (10 - 2) - 3 = 2.
/// Subtracting the unavailable new Pods keeps a broken new version from replacing the old one.
fn removable(deployment: &Deployment, replica_sets: &ReplicaSets) -> ScaleDownCalculation {
    let of_new = availability(deployment, replica_sets.new.iter());
    let new_replicas = total(replica_sets.new.iter(), |new| new.spec.replicas);
    let (all_pods_count, new_unavailable) = (replica_sets.total(|each| each.spec.replicas), new_replicas.wrapping_sub(of_new.available));
    ScaleDownCalculation {
        replicas: of_new.replicas,
        max_unavailable: of_new.max_unavailable,
        min_available: of_new.min_available,
        all_pods_count,
        new_replicas,
        new_available: of_new.available,
        new_unavailable,
        max_scaled_down: all_pods_count.wrapping_sub(of_new.min_available).wrapping_sub(new_unavailable),
    }
}

/// Chooses up to `budget` unavailable replicas. A ReplicaSet with more available replicas than desired ones ends the search with an error.
fn remove_unavailable(replica_sets: &ReplicaSets, mut budget: i32) -> (Vec<Unhealthy>, Option<String>) {
    let mut unhealthy = Vec::new();
    for old in replica_sets.active_old() {
        let (from, available) = (old.spec.replicas, old.status.available_replicas);
        if budget > 0 && available > from {
            let message = "when cleaning up unhealthy replicas, got invalid request to scale down";
            return (unhealthy, Some(format!("{message} {} {from} -> {available}", old.metadata.key())));
        }
        let count = spend(&mut budget, from.wrapping_sub(available));
        unhealthy.extend(count.map(|count| Unhealthy { size: SizeChange::of(old, from - count), available }));
    }
    (unhealthy, None)
}

/// Takes as much as is wanted and left from a budget. Returns `None` if that is nothing.
fn spend(budget: &mut i32, wanted: i32) -> Option<i32> {
    Some(wanted.min(*budget)).filter(|&amount| amount > 0).inspect(|amount| *budget -= amount)
}
