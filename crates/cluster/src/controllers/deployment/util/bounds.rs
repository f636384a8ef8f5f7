//! maxSurge and maxUnavailable as numbers of Pods. Models deployment_util.go. 32-bit sums wrap, as they do in Go.

use crate::controllers::deployment::decision::{Bound, NewReplicaSetSize, SurgeCalculation};
use crate::controllers::deployment::util::replica_sets::get_replica_count_for_replica_sets;
use rollscope_api::deployment::{Deployment, DeploymentSpec, DeploymentStrategy};
use rollscope_api::int_or_string::IntOrString;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// Resolves maxSurge (rounded up) and maxUnavailable (rounded down) to numbers of Pods.
///
/// With 10 replicas and 25% for both, returns (3, 2). If both are zero, returns (0, 1), so that a rollout can always make
/// progress: 1% of 2 replicas gives 0 unavailable Pods, but then one is replaced after the other. Percentages are
/// calculated in floating point, as upstream does. Fails if a string is not a percentage. Models `ResolveFenceposts`.
pub fn resolve_fenceposts(max_surge: &IntOrString, max_unavailable: &IntOrString, desired: i32) -> Result<(i32, i32), String> {
    match (max_surge.scaled_value(desired, true)?, max_unavailable.scaled_value(desired, false)?) {
        (0, 0) => Ok((0, 1)),
        resolved => Ok(resolved),
    }
}

/// Models `IsRollingUpdate`.
pub fn is_rolling_update(deployment: &Deployment) -> bool {
    matches!(deployment.spec.strategy, DeploymentStrategy::RollingUpdate { .. })
}

/// Returns how many Pods there can be above `spec.replicas`. 0 for Recreate. Models `MaxSurge`.
pub fn max_surge(deployment: &Deployment) -> i32 {
    max_surge_bound(deployment).resolved
}

/// Returns how many Pods can be unavailable, which is at most `spec.replicas`. 0 for Recreate. Models `MaxUnavailable`.
pub fn max_unavailable(deployment: &Deployment) -> i32 {
    max_unavailable_bound(deployment).resolved
}

/// Returns how many Pods must be available. 0 for Recreate. Models `MinAvailable`.
pub fn min_available(deployment: &Deployment) -> i32 {
    if !is_rolling_update(deployment) {
        return 0;
    }
    deployment.spec.replicas.wrapping_sub(max_unavailable(deployment))
}

pub fn max_surge_bound(deployment: &Deployment) -> Bound {
    let DeploymentStrategy::RollingUpdate { max_surge, max_unavailable } = &deployment.spec.strategy else { return Bound::default() };
    let replicas = deployment.spec.replicas;
    // Validation rejects values that cannot be resolved. Upstream would use 0 for them.
    let (resolved, _) = resolve_fenceposts(max_surge, max_unavailable, replicas).unwrap_or_default();
    Bound { written: max_surge.clone(), rounded: max_surge.scaled_value(replicas, true).unwrap_or_default(), resolved }
}

pub fn max_unavailable_bound(deployment: &Deployment) -> Bound {
    let DeploymentStrategy::RollingUpdate { max_surge, max_unavailable } = &deployment.spec.strategy else { return Bound::default() };
    let replicas = deployment.spec.replicas;
    let rounded = max_unavailable.scaled_value(replicas, false).unwrap_or_default();
    let (_, resolved) = resolve_fenceposts(max_surge, max_unavailable, replicas).unwrap_or_default();
    let resolved = if replicas == 0 { 0 } else { resolved.min(replicas) };
    Bound { written: max_unavailable.clone(), rounded, resolved }
}

/// Returns the fewest available Pods and the most Pods in total that a rolling update allows. `None` for Recreate, which
/// has neither limit.
///
/// With 10 replicas and 25% for both maxSurge and maxUnavailable: (8, 13).
pub fn bounds_of(spec: &DeploymentSpec) -> Option<(u32, u32)> {
    let DeploymentStrategy::RollingUpdate { max_surge, max_unavailable } = &spec.strategy else { return None };
    let replicas = spec.replicas.max(0) as u32;
    let (surge, unavailable) = surge_and_unavailable(max_surge, max_unavailable, spec.replicas);
    Some((replicas.saturating_sub(unavailable), replicas.saturating_add(surge)))
}

/// Like [`resolve_fenceposts`], but counts a value that cannot be resolved as 0, since a manifest that is being edited may
/// contain one.
pub fn surge_and_unavailable(max_surge: &IntOrString, max_unavailable: &IntOrString, replicas: i32) -> (u32, u32) {
    let surge = max_surge.scaled_value(replicas, true).unwrap_or(0).max(0) as u32;
    let unavailable = max_unavailable.scaled_value(replicas, false).unwrap_or(0).max(0) as u32;
    if surge == 0 && unavailable == 0 { (0, 1) } else { (surge, unavailable) }
}

/// Returns the next size of the new ReplicaSet: as many replicas as fit below `spec.replicas` + maxSurge. For Recreate,
/// returns all replicas.
///
/// With 10 replicas, maxSurge 3, 8 old Pods and 3 new ones (`from`): 10 + 3 - (8 + 3) = 2 more Pods fit, so the new
/// ReplicaSet gets 3 + 2 = 5. `all_rss` includes the new ReplicaSet if it exists. Models `NewRSNewReplicas`.
pub fn new_rs_new_replicas(deployment: &Deployment, all_rss: &[Rc<ReplicaSet>], from: i32) -> Result<NewReplicaSetSize, String> {
    let replicas = deployment.spec.replicas;
    let DeploymentStrategy::RollingUpdate { max_surge, .. } = &deployment.spec.strategy else {
        return Ok(NewReplicaSetSize { from, to: replicas, surge: None });
    };
    let surge = max_surge.scaled_value(replicas, true)?;
    let current_pod_count = get_replica_count_for_replica_sets(all_rss);
    let max_total_pods = replicas.wrapping_add(surge);
    let room = max_total_pods.wrapping_sub(current_pod_count);
    let missing = replicas.wrapping_sub(from);
    let to = if current_pod_count >= max_total_pods { from } else { from.wrapping_add(room.min(missing)) };
    let max_surge = Bound { written: max_surge.clone(), rounded: surge, resolved: surge };
    Ok(NewReplicaSetSize {
        from,
        to,
        surge: Some(SurgeCalculation { replicas, max_surge, current_pod_count, max_total_pods, room, missing }),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn max_surge_rounds_up_and_max_unavailable_rounds_down() {
        let percent = |text: &str| IntOrString::String(text.into());
        let cases = [("25%", "25%", 3, (1, 0)), ("25%", "25%", 25, (7, 6)), ("0%", "1%", 3, (0, 1)), ("x", "50%", 4, (0, 2))];
        for (surge, unavailable, replicas, expected) in cases {
            assert_eq!(
                surge_and_unavailable(&percent(surge), &percent(unavailable), replicas),
                expected,
                "{surge}/{unavailable} of {replicas}"
            );
        }
    }
}
