//! maxSurge and maxUnavailable as numbers of Pods. Corresponds to `ResolveFenceposts`.

use super::decision::Bound;
use rollscope_api::deployment::{DeploymentSpec, DeploymentStrategy};
use rollscope_api::int_or_string::IntOrString;

/// The bounds of a Deployment. Both are 0 for Recreate.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bounds {
    pub max_surge: Bound,
    pub max_unavailable: Bound,
}

impl Bounds {
    /// Counts both as 0 if one cannot be resolved. Validation rejects such values.
    pub fn of(spec: &DeploymentSpec) -> Bounds {
        let DeploymentStrategy::RollingUpdate { max_surge, max_unavailable } = &spec.strategy else { return Bounds::default() };
        let rounded = max_unavailable.scaled_value(spec.replicas, spec.rounds_unavailable_up).unwrap_or_default();
        let (surge, unavailable) = match max_surge.scaled_value(spec.replicas, true) {
            Ok(surge) if spec.rounds_unavailable_up => (surge, rounded),
            _ => resolve(max_surge, max_unavailable, spec.replicas).unwrap_or_default(),
        };
        let resolved = if spec.replicas == 0 { 0 } else { unavailable.min(spec.replicas) };
        Bounds {
            max_surge: Bound { written: max_surge.clone(), rounded: surge, resolved: surge },
            max_unavailable: Bound { written: max_unavailable.clone(), rounded, resolved },
        }
    }
}

/// Resolves maxSurge (rounded up) and maxUnavailable (rounded down) to numbers of Pods.
///
/// With 10 replicas and 25% for both, returns (3, 2). If both are zero, returns (0, 1), so that a rollout can always make
/// progress: 1% of 2 replicas gives 0 unavailable Pods, but then one is replaced after the other. Fails if a string is not a percentage.
pub fn resolve(max_surge: &IntOrString, max_unavailable: &IntOrString, replicas: i32) -> Result<(i32, i32), String> {
    Ok(allow_progress(max_surge.scaled_value(replicas, true)?, max_unavailable.scaled_value(replicas, false)?))
}

/// Like [`resolve`], but counts a value that cannot be resolved as 0, since a manifest that is being edited may contain one.
pub fn surge_and_unavailable(max_surge: &IntOrString, max_unavailable: &IntOrString, replicas: i32) -> (u32, u32) {
    in_pods([max_surge, max_unavailable], replicas, false)
}

/// Like [`surge_and_unavailable`], but rounds as the design of the Deployment does. Returns `None` for Recreate.
pub fn surge_and_unavailable_of(spec: &DeploymentSpec) -> Option<(u32, u32)> {
    let DeploymentStrategy::RollingUpdate { max_surge, max_unavailable } = &spec.strategy else { return None };
    Some(in_pods([max_surge, max_unavailable], spec.replicas, spec.rounds_unavailable_up))
}

fn in_pods([max_surge, max_unavailable]: [&IntOrString; 2], replicas: i32, rounds_unavailable_up: bool) -> (u32, u32) {
    let pods = |bound: &IntOrString, round_up| bound.scaled_value(replicas, round_up).unwrap_or(0).max(0);
    let (surge, unavailable) = allow_progress(pods(max_surge, true), pods(max_unavailable, rounds_unavailable_up));
    (surge.unsigned_abs(), unavailable.unsigned_abs())
}

/// Returns the fewest available Pods and the most Pods in total that a rolling update allows. `None` for Recreate, which
/// has neither limit.
///
/// With 10 replicas and 25% for both maxSurge and maxUnavailable: (8, 13).
pub fn bounds_of(spec: &DeploymentSpec) -> Option<(u32, u32)> {
    let replicas = spec.replicas.max(0) as u32;
    let (surge, unavailable) = surge_and_unavailable_of(spec)?;
    Some((replicas.saturating_sub(unavailable), replicas.saturating_add(surge)))
}

/// Returns `replicas + maxSurge`.
pub(super) fn ceiling(spec: &DeploymentSpec) -> i32 {
    spec.replicas.wrapping_add(Bounds::of(spec).max_surge.resolved)
}

fn allow_progress(surge: i32, unavailable: i32) -> (i32, i32) {
    if (surge, unavailable) == (0, 0) { (0, 1) } else { (surge, unavailable) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rollscope_api::deployment::Deployment;
    use rollscope_api::value::Value;

    #[test]
    fn max_surge_rounds_up_and_max_unavailable_rounds_down() {
        let percent = |text: &str| IntOrString::String(text.into());
        let cases = [("25%", "25%", 3, (1, 0)), ("25%", "25%", 25, (7, 6)), ("0%", "1%", 3, (0, 1)), ("x", "50%", 4, (0, 2))];
        for (surge, unavailable, replicas, expected) in cases {
            let strategy = DeploymentStrategy::RollingUpdate { max_surge: percent(surge), max_unavailable: percent(unavailable) };
            let spec = DeploymentSpec { replicas, strategy, ..Deployment::from_value(&Value::default()).spec };
            assert_eq!(surge_and_unavailable_of(&spec), Some(expected), "{surge}/{unavailable} of {replicas}");
        }
    }
}
