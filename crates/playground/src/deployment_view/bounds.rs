//! The two limits of a rolling update, floor and ceiling, and how the current numbers of Pods compare with them.

use super::Bound;
use crate::format::thousands;
use rollscope_api::deployment::{DeploymentSpec, DeploymentStrategy};
use rollscope_cluster::controllers::deployment::bounds::surge_and_unavailable_of;
use rollscope_words::Language;
use std::cmp::Ordering;

/// Current numbers of Pods.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counts {
    pub(super) available: u32,
    /// Pods that are not terminating.
    pub(super) pods: u32,
    /// Sum of `spec.replicas` of all ReplicaSets.
    pub(super) desired: u32,
    /// True while the Deployment is creating its first Pods.
    pub(super) coming_up: bool,
}

/// maxUnavailable or maxSurge, and the limit that follows from it.
struct Limit {
    replicas: u32,
    /// As in the manifest: `25%` or `1`.
    written: String,
    /// Resolved to a number of Pods.
    resolved: u32,
    /// Replicas minus maxUnavailable, or plus maxSurge.
    at: u32,
    rounds_up: bool,
}

/// Returns the floor and the ceiling. `None` for Recreate, which has neither.
pub(super) fn bounds(spec: &DeploymentSpec, counts: Counts, language: Language) -> Option<(Bound, Bound)> {
    let DeploymentStrategy::RollingUpdate { max_unavailable, max_surge } = &spec.strategy else { return None };
    let replicas = spec.replicas.max(0) as u32;
    let (surge, unavailable) = surge_and_unavailable_of(spec)?;
    let (floor, ceiling) = (replicas.saturating_sub(unavailable), replicas.saturating_add(surge));
    let floor =
        Limit { replicas, written: max_unavailable.to_string(), resolved: unavailable, at: floor, rounds_up: spec.rounds_unavailable_up };
    let ceiling = Limit { replicas, written: max_surge.to_string(), resolved: surge, at: ceiling, rounds_up: true };
    Some((compare_with_floor(&floor, counts, language), compare_with_ceiling(&ceiling, counts, language)))
}

fn compare_with_floor(floor: &Limit, counts: Counts, language: Language) -> Bound {
    let verdict = match counts.available.cmp(&floor.at) {
        Ordering::Equal => language.say("Minimum {}: reached", &[&thousands(floor.at)]),
        Ordering::Greater => language.say("{} above the minimum", &[&thousands(counts.available - floor.at)]),
        Ordering::Less if counts.coming_up => language.say("Minimum {}: not yet", &[&thousands(floor.at)]),
        Ordering::Less => language.say("{} below the minimum", &[&thousands(floor.at - counts.available)]),
    };
    Bound {
        at: floor.at,
        verdict,
        sum: floor.sum('−', "maxUnavailable", language),
        crossed: counts.available < floor.at && !counts.coming_up,
    }
}

fn compare_with_ceiling(ceiling: &Limit, counts: Counts, language: Language) -> Bound {
    // The ReplicaSets have been scaled down already, and their next syncs will delete the surplus Pods.
    let about_to_go = counts.pods > ceiling.at && counts.desired <= ceiling.at;
    let verdict = match counts.pods.cmp(&ceiling.at) {
        _ if about_to_go => language.say("{} about to be deleted", &[&thousands(counts.pods - ceiling.at)]),
        Ordering::Equal => language.say("Maximum {}: reached", &[&thousands(ceiling.at)]),
        Ordering::Less => language.say("{} below the maximum", &[&thousands(ceiling.at - counts.pods)]),
        Ordering::Greater => language.say("{} above the maximum", &[&thousands(counts.pods - ceiling.at)]),
    };
    Bound { at: ceiling.at, verdict, sum: ceiling.sum('+', "maxSurge", language), crossed: counts.pods > ceiling.at && !about_to_go }
}

impl Limit {
    /// Shows how the limit is computed: `25 − maxUnavailable 2`, or `3 − 0 (25 %, rounded down)`.
    fn sum(&self, sign: char, field: &str, language: Language) -> String {
        let (replicas, resolved) = (thousands(self.replicas), thousands(self.resolved));
        let Some(percent) = self.written.strip_suffix('%') else { return format!("{replicas} {sign} {field} {resolved}") };
        let sum = format!("{replicas} {sign} {resolved}");
        let exact = percent.parse::<u64>().unwrap_or(0) * u64::from(self.replicas);
        match (u64::from(self.resolved) * 100).cmp(&exact) {
            Ordering::Equal => language.say("{} ({} %)", &[&sum, &percent]),
            Ordering::Less => language.say("{} ({} %, rounded down)", &[&sum, &percent]),
            // If both fields come to 0, the controller takes 1 for maxUnavailable.
            Ordering::Greater if !self.rounds_up => language.say("{} ({} %, but at least 1)", &[&sum, &percent]),
            Ordering::Greater => language.say("{} ({} %, rounded up)", &[&sum, &percent]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn available_pods_are_compared_with_the_floor() {
        let compare = |available: u32, coming_up: bool| {
            let floor = Limit { replicas: 25, written: "2".into(), resolved: 2, at: 23, rounds_up: false };
            compare_with_floor(&floor, Counts { available, coming_up, ..Counts::default() }, Language::En)
        };
        let at_floor = compare(23, false);
        assert_eq!((at_floor.verdict.as_str(), at_floor.sum.as_str()), ("Minimum 23: reached", "25 − maxUnavailable 2"));
        assert_eq!(compare(25, false).verdict, "2 above the minimum");
        assert_eq!((compare(18, false).verdict.as_str(), compare(18, false).crossed), ("5 below the minimum", true));
        assert_eq!((compare(0, true).verdict.as_str(), compare(0, true).crossed), ("Minimum 23: not yet", false));
    }

    #[test]
    fn surplus_pods_do_not_cross_the_ceiling_once_their_replica_sets_are_scaled_down() {
        let compare = |desired: u32| {
            let ceiling = Limit { replicas: 3, written: "1".into(), resolved: 1, at: 4, rounds_up: true };
            compare_with_ceiling(&ceiling, Counts { pods: 5, desired, ..Counts::default() }, Language::En)
        };
        assert_eq!((compare(4).verdict.as_str(), compare(4).crossed), ("1 about to be deleted", false));
        assert_eq!((compare(5).verdict.as_str(), compare(5).crossed), ("1 above the maximum", true));
    }

    #[test]
    fn percentages_say_how_they_are_rounded() {
        let cases = [
            (3, "25%", 0, 3, "3 − 0 (25 %, rounded down)"),
            (3, "25%", 1, 4, "3 − 1 (25 %, rounded up)"),
            (8, "25%", 2, 6, "8 − 2 (25 %)"),
            (3, "25%", 1, 2, "3 − 1 (25 %, but at least 1)"),
            (3, "2", 2, 1, "3 − maxUnavailable 2"),
        ];
        for (replicas, written, resolved, at, expected) in cases {
            let limit = Limit { replicas, written: written.into(), resolved, at, rounds_up: at > replicas };
            assert_eq!(limit.sum('−', "maxUnavailable", Language::En), expected);
        }
    }
}
