//! Scaling of a Deployment. During a rollout, all ReplicaSets are scaled in proportion, so that the rollout neither speeds
//! up nor goes back.

use super::annotations::{self, DESIRED_REPLICAS_ANNOTATION, MAX_REPLICAS_ANNOTATION};
use super::bounds::{Bounds, ceiling};
use super::decision::{DeploymentDecision, Fraction, Share, SizeChange};
use super::replica_sets::{ReplicaSets, birth, is_active, total};
use rollscope_api::deployment::{Deployment, DeploymentStrategy};
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;
use std::cmp::Reverse;
use std::rc::Rc;

/// Returns a decision if `spec.replicas` has changed since a ReplicaSet with replicas was last scaled.
pub fn detect(release: Release, deployment: &Deployment, replica_sets: &ReplicaSets) -> Option<DeploymentDecision> {
    let replicas = deployment.spec.replicas;
    replica_sets.all().filter(|each| is_active(each)).find_map(|active| {
        let desired = annotations::size(release, active, DESIRED_REPLICAS_ANNOTATION).filter(|&desired| desired != replicas)?;
        Some(DeploymentDecision::ScalingEvent { replica_set: active.metadata.name.clone(), desired, replicas })
    })
}

/// Decides the sizes of the ReplicaSets after the Deployment was scaled. Returns `None` if there is nothing to do.
pub fn next_step(release: Release, deployment: &Deployment, replica_sets: &ReplicaSets) -> Option<DeploymentDecision> {
    if let Some(only) = only_one_to_scale(replica_sets) {
        let size = SizeChange::of(only, deployment.spec.replicas);
        return (size.from != size.to).then_some(DeploymentDecision::OnlyReplicaSetScaled(size));
    }
    let newest_first = replica_sets.active_old().rev();
    if replica_sets.new.as_ref().is_some_and(|new| is_saturated(deployment, new)) {
        return Some(DeploymentDecision::OldReplicaSetsNotNeeded { old: newest_first.map(|old| SizeChange::of(old, 0)).collect() });
    }
    let active = newest_first.chain(replica_sets.new.iter().filter(|new| is_active(new)));
    (deployment.spec.strategy != DeploymentStrategy::Recreate).then(|| distribute(release, deployment, active.collect()))
}

/// Returns the only ReplicaSet with replicas, or the newest one if none has any.
pub fn only_one_to_scale(replica_sets: &ReplicaSets) -> Option<&Rc<ReplicaSet>> {
    let mut active = replica_sets.all().filter(|each| is_active(each));
    active.next().or(replica_sets.all().next_back()).filter(|_| active.next().is_none())
}

/// Returns whether the new ReplicaSet was scaled for all replicas, has them, and all are available.
pub fn is_saturated(deployment: &Deployment, new: &ReplicaSet) -> bool {
    // Kubernetes parses 64 bits and compares the lower 32.
    let scaled_for = new.metadata.annotation(DESIRED_REPLICAS_ANNOTATION).and_then(|text| Some(text.parse::<i64>().ok()? as i32));
    [scaled_for, Some(new.spec.replicas), Some(new.status.available_replicas)] == [Some(deployment.spec.replicas); 3]
}

/// Puts the largest ReplicaSet first. Of equal ones, the newest gains first and the oldest loses first.
pub fn sort_by_size(replica_sets: &mut [&Rc<ReplicaSet>], to_add: i32) {
    match to_add {
        1.. => replica_sets.sort_by_key(|&each| Reverse((each.spec.replicas, birth(each)))),
        0 => {}
        ..0 => replica_sets.sort_by_key(|&each| (Reverse(each.spec.replicas), birth(each))),
    }
}

/// Returns the change that keeps a ReplicaSet's share, as far as the part of `to_add` that is `left` allows.
///
/// Example: a Deployment with maxSurge 3 is scaled from 10 to 15 replicas, while its ReplicaSets have 8 and 5. There can be 18 Pods now
/// instead of 13. The first ReplicaSet gets round(8 * 18 / 13) - 8 = 3 more, and the second round(5 * 18 / 13) - 5 = 2 more.
pub fn share(release: Release, deployment: &Deployment, replica_set: &ReplicaSet, to_add: i32, left: i32) -> Share {
    let (size, max_replicas) = (replica_set.spec.replicas, ceiling(&deployment.spec));
    // Without the annotation, the current number of replicas serves as an estimate.
    let estimates = annotations::size(release, replica_set, MAX_REPLICAS_ANNOTATION).into_iter().chain([deployment.status.replicas]);
    let max_replicas_before =
        estimates.filter(|_| deployment.spec.replicas != 0).find(|&before| before != 0 || !release.has(Fact::SizeAnnotationsAreChecked));
    let in_proportion = match max_replicas_before {
        // Go on amd64 converts infinity to the lowest integer.
        Some(0) => i32::MIN,
        Some(before) => divide_and_round(size.wrapping_mul(max_replicas), before),
        None if deployment.spec.replicas == 0 => 0,
        None => size,
    };
    let fraction = in_proportion.wrapping_sub(size);
    let proportion = match to_add {
        _ if [size, to_add, left].contains(&0) => 0,
        1.. => fraction.min(left),
        _ => fraction.max(left),
    };
    let (size, fraction) =
        (SizeChange::of(replica_set, size.wrapping_add(proportion)), Fraction { max_replicas, max_replicas_before, fraction });
    Share { size, fraction, allowed: left, proportion, leftover: 0 }
}

/// Distributes `spec.replicas` + maxSurge over the ReplicaSets that have replicas. The first one gets what rounding leaves over.
fn distribute(release: Release, deployment: &Deployment, mut active: Vec<&Rc<ReplicaSet>>) -> DeploymentDecision {
    let replicas = deployment.spec.replicas;
    let allowed_size = if replicas > 0 { ceiling(&deployment.spec) } else { 0 };
    let all_replicas = total(active.iter().copied(), |each| each.spec.replicas);
    let to_add = allowed_size.wrapping_sub(all_replicas);
    sort_by_size(&mut active, to_add);
    let (mut shares, mut left) = (Vec::new(), to_add);
    for replica_set in active {
        let share = share(release, deployment, replica_set, to_add, left);
        left = left.wrapping_sub(share.proportion);
        shares.push(share);
    }
    if let Some(first) = shares.first_mut() {
        (first.leftover, first.size.to) = (left, first.size.to.wrapping_add(left).max(0));
    }
    let max_surge = Bounds::of(&deployment.spec).max_surge;
    DeploymentDecision::ProportionalScaling { replicas, max_surge, allowed_size, all_replicas, to_add, shares }
}

/// Rounds half away from zero, with the same results as Kubernetes' division in floating point.
fn divide_and_round(dividend: i32, divisor: i32) -> i32 {
    let (dividend, divisor) = (i64::from(dividend), i64::from(divisor));
    let magnitude = (2 * dividend.abs() + divisor.abs()) / (2 * divisor.abs());
    (magnitude * dividend.signum() * divisor.signum()) as i32
}
