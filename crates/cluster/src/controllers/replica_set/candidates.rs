//! An index of active Pods that finds the ones that are deleted first.
//!
//! Upstream has no such index: it sorts all Pods of a ReplicaSet to delete even one, so a rollout of N Pods can sort N times.

use super::ranking::{Candidate, Standing, age_rank};
use crate::controllers::caches::GroupKey;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use rollscope_api::release::Release;
use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Debug, Default)]
pub(super) struct CandidateIndex {
    release: Release,
    /// Nodes are numbered as they appear. Unbound Pods count as being on the node with the empty name.
    node_numbers: BTreeMap<EcoString, usize>,
    groups: BTreeMap<GroupKey, BTreeMap<BucketKey, Bucket>>,
}

/// The common properties of the Pods in a bucket. Only times and restarts decide between them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct BucketKey {
    node: usize,
    standing: Standing,
}

#[derive(Clone, Debug)]
struct Bucket {
    /// In order of UID, and without ranks. Never empty.
    pods: VecDeque<Candidate>,
    /// Never shrinks when Pods are removed. Wider bounds are slower, but still correct.
    spread: Spread,
}

impl CandidateIndex {
    pub(super) fn new(release: Release) -> CandidateIndex {
        CandidateIndex { release, ..CandidateIndex::default() }
    }

    /// Applies a change to a Pod. `old` is `None` for a creation, `new` for a deletion.
    pub(super) fn update(&mut self, old: Option<&Pod>, new: Option<&Pod>) {
        if let Some(old) = old.filter(|pod| pod.is_active()) {
            self.remove(old);
        }
        if let Some(new) = new.filter(|pod| pod.is_active()) {
            self.insert(new);
        }
    }

    /// Counts the active Pods of the related groups on each node.
    pub(super) fn rank_by(&self, is_related: impl Fn(&GroupKey) -> bool) -> Ranks<'_> {
        let mut by_node = vec![0; self.node_numbers.len()];
        for (key, bucket) in self.buckets(is_related) {
            by_node[key.node] += bucket.pods.len() as i32;
        }
        Ranks { index: self, by_node }
    }

    fn buckets(&self, of_group: impl Fn(&GroupKey) -> bool) -> impl Iterator<Item = (&BucketKey, &Bucket)> {
        self.groups.iter().filter(move |(group, _)| of_group(group)).flat_map(|(_, buckets)| buckets)
    }

    fn insert(&mut self, pod: &Pod) {
        let (candidate, next_number) = (Candidate::new(pod, self.release), self.node_numbers.len());
        let node = *self.node_numbers.entry(pod.node_name.clone()).or_insert(next_number);
        let buckets = self.groups.entry(GroupKey::of(pod)).or_default();
        let spread = Spread::of(&candidate);
        let bucket = buckets.entry(BucketKey { node, standing: candidate.standing() }).or_insert(Bucket { pods: VecDeque::new(), spread });
        bucket.spread = bucket.spread.union(spread);
        bucket.pods.insert(bucket.pods.partition_point(|other| other.uid < candidate.uid), candidate);
    }

    fn remove(&mut self, pod: &Pod) {
        let group = GroupKey::of(pod);
        let key = BucketKey { node: self.node_numbers[&pod.node_name], standing: Candidate::new(pod, self.release).standing() };
        let buckets = self.groups.get_mut(&group).expect("every active Pod is in its group");
        let bucket = buckets.get_mut(&key).expect("every active Pod has a bucket");
        let index = bucket.pods.binary_search_by_key(&pod.metadata.uid, |other| other.uid).expect("every active Pod is in its bucket");
        bucket.pods.remove(index);
        if bucket.pods.is_empty() {
            buckets.remove(&key);
        }
        if buckets.is_empty() {
            self.groups.remove(&group);
        }
    }
}

/// The ranks of a ReplicaSet's Pods: the number of related Pods on each node.
pub(super) struct Ranks<'a> {
    index: &'a CandidateIndex,
    by_node: Vec<i32>,
}

impl Ranks<'_> {
    pub(super) fn candidate(&self, pod: &Pod) -> Candidate {
        let rank = self.index.node_numbers.get(&pod.node_name).map_or(0, |&node| self.by_node[node]);
        Candidate { rank, ..Candidate::new(pod, self.index.release) }
    }

    /// Returns the `count` Pods of these groups that are deleted first, in order. Returns `None` if their order may have cycles,
    /// because it then depends on all other Pods, too.
    pub(super) fn first(&self, of_group: impl Fn(&GroupKey) -> bool, count: usize, now: SimTime) -> Option<Vec<Candidate>> {
        let mut searched = Vec::new();
        let mut first: Vec<(SortKey, &Candidate)> = Vec::with_capacity(count + 1);
        for (&BucketKey { node, standing }, bucket) in self.index.buckets(of_group) {
            let tier = (standing, Reverse(self.by_node[node]));
            if first.get(count - 1).is_some_and(|(last, _)| tier > last.tier) {
                continue;
            }
            searched.push((tier, bucket));
            let least_seniority = bucket.spread.least_seniority(now);
            for pod in &bucket.pods {
                let is_among_first = |key: SortKey| first.get(count - 1).is_none_or(|(last, _)| key < *last);
                if !is_among_first(SortKey { tier, seniority: least_seniority, uid: pod.uid }) {
                    // The rest of the bucket has higher UIDs.
                    break;
                }
                let key = SortKey { tier, seniority: Seniority::of(pod, now), uid: pod.uid };
                if is_among_first(key) {
                    first.insert(first.partition_point(|(other, _)| *other < key), (key, pod));
                    first.truncate(count);
                }
            }
        }
        for same_tier in first.chunk_by(|(a, _), (b, _)| a.tier == b.tier) {
            let spreads = searched.iter().filter(|(tier, _)| *tier == same_tier[0].0.tier).map(|(_, bucket)| bucket.spread);
            if spreads.reduce(Spread::union).is_some_and(|spread| spread.may_have_cycles(now)) {
                return None;
            }
        }
        Some(first.into_iter().map(|(SortKey { tier: (_, Reverse(rank)), .. }, pod)| Candidate { rank, ..*pod }).collect())
    }
}

/// Agrees with `ranking::less`, unless [`Spread::may_have_cycles`] is true.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
struct SortKey {
    /// The standing and the rank.
    tier: (Standing, Reverse<i32>),
    seniority: Seniority,
    uid: Uid,
}

/// The properties that are compared after the rank. Times are binary logarithms.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
struct Seniority {
    ready_for: Option<i32>,
    restarts: Reverse<(i32, i32)>,
    age: i32,
}

impl Seniority {
    fn of(pod: &Candidate, now: SimTime) -> Seniority {
        let ready_for = pod.ready_since.map(|since| age_rank(since, now));
        Seniority { ready_for, restarts: Reverse(pod.restarts), age: age_rank(pod.created, now) }
    }
}

/// The lowest and highest values among some Pods.
#[derive(Clone, Copy, Debug)]
struct Spread {
    ready_since: [Option<i64>; 2],
    restarts: [(i32, i32); 2],
    created: [i64; 2],
}

impl Spread {
    fn of(pod: &Candidate) -> Spread {
        Spread { ready_since: [pod.ready_since; 2], restarts: [pod.restarts; 2], created: [pod.created; 2] }
    }

    fn union(self, other: Spread) -> Spread {
        fn widest<T: Copy + Ord>(a: [T; 2], b: [T; 2]) -> [T; 2] {
            [a[0].min(b[0]), a[1].max(b[1])]
        }
        Spread {
            ready_since: widest(self.ready_since, other.ready_since),
            restarts: widest(self.restarts, other.restarts),
            created: widest(self.created, other.created),
        }
    }

    fn least_seniority(self, now: SimTime) -> Seniority {
        let [earliest, latest] = self.ready_since;
        // A missing time counts as the latest.
        let ready_for = earliest.and(latest).map(|since| age_rank(since, now));
        Seniority { ready_for, restarts: Reverse(self.restarts[1]), age: age_rank(self.created[1], now) }
    }

    /// Pods that became Ready in the same second are compared by restarts and age, but those a few seconds apart by UID. A cycle
    /// needs both kinds of comparison.
    fn may_have_cycles(self, now: SimTime) -> bool {
        let Spread { ready_since, restarts, created } = self;
        ready_since[0] != ready_since[1] && (restarts[0] != restarts[1] || age_rank(created[0], now) != age_rank(created[1], now))
    }
}

#[cfg(test)]
mod tests {
    use super::super::ranking::{POD_DELETION_COST, first_for_deletion};
    use super::*;
    use crate::random::Random;
    use rollscope_api::pod::{ContainerState, ContainerStatus, PodCondition, PodPhase};
    use rollscope_api::time::{Time, ZERO};

    /// Draws each property from as many values as `variety` says.
    fn random_pod(uid: u64, variety: [u64; 6], random: &mut Random) -> Pod {
        let [node, created, ready_since, restarts, cost, health] = variety.map(|values| random.below(values) as i64);
        let mut pod = Pod { node_name: "n".repeat(node as usize).into(), ..Pod::default() };
        (pod.metadata.uid, pod.metadata.creation_timestamp) = (Uid::numbered(uid), Some(Time(ZERO.0 + created)));
        pod.metadata.annotate(POD_DELETION_COST, cost.to_string());
        pod.status.phase = if health == 3 { PodPhase::Pending } else { PodPhase::Running };
        pod.status.conditions.push(PodCondition {
            kind: "Ready",
            status: health != 2,
            observed_generation: 0,
            last_transition_time: (health != 1).then_some(Time(ZERO.0 + 10 + ready_since)),
            reason: "",
            message: EcoString::new(),
        });
        pod.status.container_statuses.push(ContainerStatus {
            name: EcoString::new(),
            image: EcoString::new(),
            state: ContainerState::Running { started_at: ZERO },
            last_termination: None,
            ready: true,
            started: true,
            restart_count: restarts as i32,
        });
        pod
    }

    #[test]
    fn the_index_chooses_the_same_pods_as_a_full_sort() {
        const SEEDS: u64 = 2_000;
        let mut answered = 0;
        for seed in 0..SEEDS {
            let random = &mut Random::new(seed);
            let variety = [(); 6].map(|()| [1, 1, 2, 9][random.below(4) as usize]);
            let mut index = CandidateIndex::default();
            let mut pods: Vec<Pod> = (1..30 + random.below(100)).map(|uid| random_pod(uid, variety, random)).collect();
            pods.iter().for_each(|pod| index.update(None, Some(pod)));
            pods.drain(5..10).for_each(|pod| index.update(Some(&pod), None));
            for pod in pods.iter_mut().step_by(3) {
                let old = std::mem::replace(pod, random_pod(pod.metadata.uid.number(), variety, random));
                index.update(Some(&old), Some(pod));
            }
            let (count, now) = (1 + random.below(20) as usize, SimTime::from_millis(18_000 + random.below(30_000)));
            let Some(first) = index.rank_by(|_| true).first(|_| true, count, now) else { continue };
            let rank = |pod: &Pod| pods.iter().filter(|other| other.node_name == pod.node_name).count() as i32;
            let all: Vec<_> = pods.iter().map(|pod| Candidate { rank: rank(pod), ..Candidate::new(pod, index.release) }).collect();
            assert_eq!(first, first_for_deletion(&all, count, now), "seed {seed}");
            answered += 1;
        }
        assert!(answered > SEEDS / 2 && answered < SEEDS, "the index answered {answered} times");
    }
}
