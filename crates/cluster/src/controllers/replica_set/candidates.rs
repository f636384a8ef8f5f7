//! An index of active Pods that narrows down which ones are deleted first.
//!
//! Upstream has no such index: it sorts all Pods of a ReplicaSet to delete even one, so a rollout of N Pods can sort N times.

use super::ranking::{Candidate, Standing, age_rank};
use crate::controllers::caches::GroupKey;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::pod::Pod;
use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Debug, Default)]
pub struct CandidateIndex {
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
    /// Covers Pods that have left, too. A wider spread only makes the shortlist longer.
    spread: Spread,
}

impl CandidateIndex {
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
        let (candidate, next_number) = (Candidate::new(pod), self.node_numbers.len());
        let node = *self.node_numbers.entry(pod.node_name.clone()).or_insert(next_number);
        let buckets = self.groups.entry(GroupKey::of(pod)).or_default();
        let spread = Spread::of(&candidate);
        let bucket = buckets.entry(BucketKey { node, standing: candidate.standing() }).or_insert(Bucket { pods: VecDeque::new(), spread });
        bucket.spread = bucket.spread.union(spread);
        bucket.pods.insert(bucket.pods.partition_point(|other| other.uid < candidate.uid), candidate);
    }

    fn remove(&mut self, pod: &Pod) {
        let group = GroupKey::of(pod);
        let key = BucketKey { node: self.node_numbers[&pod.node_name], standing: Candidate::new(pod).standing() };
        let buckets = self.groups.get_mut(&group).expect("every active Pod is in its group");
        let bucket = buckets.get_mut(&key).expect("every active Pod is in its bucket");
        bucket.pods.remove(bucket.pods.partition_point(|other| other.uid < pod.metadata.uid));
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
        Candidate { rank, ..Candidate::new(pod) }
    }

    /// Returns a list that contains the `count` Pods of these groups that are deleted first. Returns `None` if their order may have
    /// cycles, because it then depends on all Pods.
    ///
    /// If four nodes have 5, 5, 4 and 3 Ready Pods, only those on the first two can be among the first 10.
    pub(super) fn shortlist(&self, of_group: impl Fn(&GroupKey) -> bool, count: usize, now: SimTime) -> Option<Vec<Candidate>> {
        let tier = |key: &BucketKey| (key.standing, Reverse(self.by_node[key.node]));
        let mut buckets: Vec<_> = self.index.buckets(of_group).map(|(key, bucket)| (tier(key), bucket)).collect();
        let mut shortlist = Vec::new();
        while shortlist.len() < count
            && let Some(first @ (_, Reverse(rank))) = buckets.iter().map(|&(tier, _)| tier).min()
        {
            let tied = buckets.iter().filter(|(tier, _)| *tier == first).map(|(_, bucket)| bucket);
            let per_bucket = match tied.clone().map(|bucket| bucket.spread).reduce(Spread::union)?.order(now) {
                Order::ByUid => count,
                Order::Transitive => usize::MAX,
                Order::MayHaveCycles => return None,
            };
            for bucket in tied {
                shortlist.extend(bucket.pods.iter().take(per_bucket).map(|candidate| Candidate { rank, ..*candidate }));
            }
            buckets.retain(|(tier, _)| *tier != first);
        }
        Some(shortlist)
    }
}

/// The lowest and highest values of the properties that are compared after the rank.
#[derive(Clone, Copy, Debug)]
struct Spread {
    ready_since: [Option<i64>; 2],
    restarts: [i32; 2],
    created: [i64; 2],
}

/// How Pods with the same standing and rank are ordered.
enum Order {
    ByUid,
    Transitive,
    /// Pods that became Ready in the same second are compared by restarts and age, but those a few seconds apart by UID. The two
    /// comparisons can contradict each other.
    MayHaveCycles,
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

    fn order(self, now: SimTime) -> Order {
        let Spread { ready_since, restarts, created } = self;
        let age = |since| age_rank(since, now);
        let same_restarts_and_age = restarts[0] == restarts[1] && age(created[0]) == age(created[1]);
        if same_restarts_and_age && ready_since[0].map(age) == ready_since[1].map(age) {
            Order::ByUid
        } else if same_restarts_and_age || ready_since[0] == ready_since[1] {
            Order::Transitive
        } else {
            Order::MayHaveCycles
        }
    }
}
