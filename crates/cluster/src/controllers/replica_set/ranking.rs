//! The order in which Pods are deleted when a ReplicaSet is scaled down.
//!
//! Models `ActivePodsWithRanks` of pkg/controller/controller_utils.go.

use super::decision::RankingRule;
use crate::sort;
use crate::time::SimTime;
use rollscope_api::meta::Uid;
use rollscope_api::pod::{Pod, PodPhase};
use rollscope_api::release::{Fact, Release};
use std::cmp::Ordering;

/// Models `PodDeletionCost`.
pub(super) const POD_DELETION_COST: &str = "controller.kubernetes.io/pod-deletion-cost";

/// The properties of a Pod that its rank depends on. Times are in nanoseconds since the start.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Candidate {
    pub uid: Uid,
    /// The Pod is bound to a node.
    pub assigned: bool,
    /// Pending is 0, Unknown 1, Running 2. Models `podPhaseToOrdinal`.
    pub phase: u8,
    pub ready: bool,
    pub ready_since: Option<i64>,
    pub deletion_cost: i32,
    /// The number of related Pods on the same node.
    pub rank: i32,
    /// The highest restart count of its regular containers, and that of its sidecars.
    pub restarts: (i32, i32),
    pub created: i64,
}

/// The properties that [`less`] compares before the rank, in the same order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Standing {
    assigned: bool,
    phase: u8,
    ready: bool,
    deletion_cost: i32,
}

impl Candidate {
    /// Leaves the rank at 0. Adds the UID to the creation time, so that Pods created in the same second are ordered.
    pub(super) fn new(pod: &Pod, release: Release) -> Candidate {
        let nanoseconds = |time: rollscope_api::time::Time| time.since_zero().saturating_mul(1_000_000_000);
        let created = pod.metadata.creation_timestamp.map_or(0, nanoseconds);
        let uid = pod.metadata.uid;
        Candidate {
            uid,
            assigned: !pod.node_name.is_empty(),
            phase: if pod.status.phase == PodPhase::Running { 2 } else { 0 },
            ready: pod.is_ready(),
            ready_since: pod.ready_since().map(nanoseconds),
            deletion_cost: pod.metadata.annotation(POD_DELETION_COST).map_or(0, deletion_cost),
            rank: 0,
            restarts: (
                pod.status.container_statuses.iter().map(|c| c.restart_count).max().unwrap_or(0),
                if release.has(Fact::SidecarRestartsRankPods) { sidecar_restarts(pod) } else { 0 },
            ),
            created: created.saturating_add_unsigned(uid.number()),
        }
    }

    pub(super) fn standing(&self) -> Standing {
        Standing { assigned: self.assigned, phase: self.phase, ready: self.ready, deletion_cost: self.deletion_cost }
    }
}

fn sidecar_restarts(pod: &Pod) -> i32 {
    let is_sidecar = |name: &str| pod.spec.lasting_containers().any(|container| container.text("name") == name);
    let restarted = pod.status.init_container_statuses.iter().filter(|status| status.restart_count > 0 && is_sidecar(&status.name));
    restarted.map(|status| status.restart_count).max().unwrap_or(0)
}

/// Returns 0 if the text is invalid. Models `GetDeletionCostFromPodAnnotations`.
pub fn deletion_cost(text: &str) -> i32 {
    let well_formed = text == "0" || text.starts_with(|c: char| c == '-' || ('1'..='9').contains(&c));
    if well_formed { text.parse().unwrap_or(0) } else { 0 }
}

/// Returns the `count` Pods that are deleted first, in order.
pub fn first_for_deletion(candidates: &[Candidate], count: usize, now: SimTime) -> Vec<Candidate> {
    sort::first(candidates, count, &|a, b| less(a, b, now).is_some())
}

/// Returns the rule by which `a` is deleted before `b`, if there is one. The first criterion in which they differ decides.
pub fn less(a: &Candidate, b: &Candidate, now: SimTime) -> Option<RankingRule> {
    // Two different times of the same order of magnitude leave the choice to the UIDs, and not to the next criterion.
    let by_age = |times: [Option<i64>; 2], rule: fn(i32, i32) -> RankingRule| match times.map(|time| Some(age_rank(time?, now))) {
        _ if times[0] == times[1] => (Ordering::Equal, RankingRule::Tie),
        [Some(first), Some(second)] if first == second => (a.uid.cmp(&b.uid), RankingRule::Uid),
        [Some(first), Some(second)] => (first.cmp(&second), rule(first, second)),
        // A missing time counts as the latest.
        [first, second] => (first.cmp(&second), rule(-1, -1)),
    };
    let criteria = [
        (a.assigned.cmp(&b.assigned), RankingRule::Unassigned),
        (a.phase.cmp(&b.phase), RankingRule::Phase),
        (a.ready.cmp(&b.ready), RankingRule::NotReady),
        (a.deletion_cost.cmp(&b.deletion_cost), RankingRule::DeletionCost(a.deletion_cost, b.deletion_cost)),
        (b.rank.cmp(&a.rank), RankingRule::DoubledUp(a.rank, b.rank)),
        by_age([a, b].map(|pod| pod.ready_since.filter(|_| pod.ready)), RankingRule::ReadyTime),
        (b.restarts.0.cmp(&a.restarts.0), RankingRule::Restarts(a.restarts.0, b.restarts.0)),
        (b.restarts.1.cmp(&a.restarts.1), RankingRule::SidecarRestarts(a.restarts.1, b.restarts.1)),
        by_age([Some(a.created), Some(b.created)], RankingRule::CreationTime),
    ];
    let (order, rule) = criteria.into_iter().find(|(order, _)| order.is_ne())?;
    order.is_lt().then_some(rule)
}

pub(super) fn age_rank(since: i64, now: SimTime) -> i32 {
    log2(i64::try_from(now.0).unwrap_or(i64::MAX).saturating_sub(since))
}

/// Returns the binary logarithm of a duration in nanoseconds, rounded down, or -1 if it is not positive.
///
/// Models `int64(math.Log2(float64(d)))`, which rounds twice: `d` to 53 bits, and the logarithm to the nearest double. From
/// 2^49 (6.5 days) on, durations just below a power of two therefore give the exponent of that power.
fn log2(duration: i64) -> i32 {
    if duration <= 0 {
        return -1;
    }
    if duration < 1 << 48 {
        return 63 - duration.leading_zeros() as i32;
    }
    // Round to 53 bits, half to even. This may carry over to the next power.
    let excess = (64 - duration.leading_zeros()).saturating_sub(53);
    let (kept, rest) = (duration >> excess, duration & ((1 << excess) - 1));
    let half = if excess == 0 { 1 } else { 1i64 << (excess - 1) };
    let rounds_up = rest > half || (rest == half && kept & 1 == 1);
    let rounded = i128::from(kept + i64::from(rounds_up)) << excess;
    let exponent = 127 - rounded.leading_zeros() as i32;
    // Doubles between 32 and 64 are 2^-47 apart. A duration that is smaller than 2^e by the fraction x has a logarithm that
    // is smaller by x / ln 2.
    let missing = (1i128 << (exponent + 1)) - rounded;
    let lowered = missing * 1_442_695_040_888_963_407;
    let nearest_is_next = exponent + 1 >= 49 && lowered < (1i128 << (exponent + 1 - 48)) * 1_000_000_000_000_000_000;
    exponent + i32::from(nearest_is_next)
}

#[cfg(test)]
mod tests {
    use super::*;
    use rollscope_api::pod::{ContainerState, ContainerStatus};
    use rollscope_api::time::ZERO;
    use rollscope_api::yaml::parse_first;

    #[test]
    fn restarts_of_sidecars_count_since_1_32() {
        let text = "spec: {containers: [{name: web}], initContainers: [{name: proxy, restartPolicy: Always}, {name: setup}]}";
        let pod = |uid: u64, restarted: &str| {
            let mut pod = Pod::from_value(&parse_first(text).expect("the text is YAML").value);
            let (name, image, state) = (restarted.into(), "".into(), ContainerState::Running { started_at: ZERO });
            let status = ContainerStatus { name, image, state, last_termination: None, ready: true, started: true, restart_count: 2 };
            pod.metadata.uid = Uid::numbered(uid);
            pod.status.init_container_statuses.push(status);
            pod
        };
        let rule = |release| less(&Candidate::new(&pod(3, "proxy"), release), &Candidate::new(&pod(2, "setup"), release), SimTime(1_000));
        assert_eq!([Release::V1_31, Release::V1_32].map(rule), [None, Some(RankingRule::SidecarRestarts(2, 0))]);
    }

    #[test]
    fn logarithms_round_like_go() {
        let power = |exponent: u32| 1i64 << exponent;
        let table = [
            (i64::MIN, -1),
            (0, -1),
            (1, 0),
            (2, 1),
            (3, 1),
            (power(40) - 1, 39),
            (power(40), 40),
            (power(48) - 1, 47),
            // Just below these powers, the double nearest to the logarithm is an integer.
            (power(49) - 1, 49),
            (power(49) - 2, 48),
            (power(50) - 2, 50),
            (power(50) - 3, 49),
            (power(51) - 5, 51),
            (power(51) - 6, 50),
            (power(53) - 22, 53),
            (power(53) - 23, 52),
            // The duration itself is rounded to 53 bits.
            (power(54) - 45, 54),
            (power(54) - 46, 53),
            (power(60) - 2880, 60),
            (power(60) - 2881, 59),
            (power(62) - 11_520, 62),
            (power(62) - 11_521, 61),
            (i64::MAX, 63),
        ];
        for (duration, expected) in table {
            assert_eq!(log2(duration), expected, "{duration}");
        }
    }

    #[test]
    fn deletion_costs_are_integers_without_a_plus_sign() {
        let table = [("0", 0), ("-5", -5), ("10", 10), ("+10", 0), ("010", 0), ("1e3", 0), ("", 0), ("-", 0), ("2147483648", 0)];
        for (text, expected) in table {
            assert_eq!(deletion_cost(text), expected, "{text:?}");
        }
    }
}
