//! An index of active Pods that narrows down which ones are deleted first.
//!
//! Upstream has no such index: it sorts all Pods of a ReplicaSet to delete even one, so a rollout of N Pods can sort N times.

use super::ranking::{Candidate, Standing};
use crate::controllers::caches::GroupKey;
use ecow::EcoString;
use rollscope_api::pod::Pod;
use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Debug, Default)]
pub struct CandidateIndex {
    /// Nodes are numbered as they appear. Unbound Pods count as being on the node with the empty name.
    node_numbers: BTreeMap<EcoString, usize>,
    /// Each bucket is in order of creation and not empty. Its candidates have no rank yet.
    groups: BTreeMap<GroupKey, BTreeMap<BucketKey, VecDeque<Candidate>>>,
}

/// The common properties of the Pods in a bucket. Only times and restarts decide between them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct BucketKey {
    node: usize,
    standing: Standing,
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
            by_node[key.node] += bucket.len() as i32;
        }
        Ranks { index: self, by_node }
    }

    fn buckets(&self, of_group: impl Fn(&GroupKey) -> bool) -> impl Iterator<Item = (&BucketKey, &VecDeque<Candidate>)> {
        self.groups.iter().filter(move |(group, _)| of_group(group)).flat_map(|(_, buckets)| buckets)
    }

    fn insert(&mut self, pod: &Pod) {
        let (candidate, next_number) = (Candidate::new(pod), self.node_numbers.len());
        let node = *self.node_numbers.entry(pod.node_name.clone()).or_insert(next_number);
        let buckets = self.groups.entry(GroupKey::of(pod)).or_default();
        let bucket = buckets.entry(BucketKey { node, standing: candidate.standing() }).or_default();
        bucket.insert(bucket.partition_point(|other| other.uid < candidate.uid), candidate);
    }

    fn remove(&mut self, pod: &Pod) {
        let group = GroupKey::of(pod);
        let key = BucketKey { node: self.node_numbers[&pod.node_name], standing: Candidate::new(pod).standing() };
        let buckets = self.groups.get_mut(&group).expect("every active Pod is in its group");
        let bucket = buckets.get_mut(&key).expect("every active Pod is in its bucket");
        bucket.remove(bucket.partition_point(|other| other.uid < pod.metadata.uid));
        if bucket.is_empty() {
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

    /// Returns Pods of the given groups that are deleted before all their other Pods, and at least `count` if there are as many.
    ///
    /// With Ready Pods on four nodes that have 5, 5, 4 and 3 of them, a count of 2 gives the 10 Pods on the first two nodes.
    pub(super) fn shortlist(&self, of_group: impl Fn(&GroupKey) -> bool, count: usize) -> Vec<Candidate> {
        let tier = |key: &BucketKey| (key.standing, Reverse(self.by_node[key.node]));
        let mut buckets: Vec<_> = self.index.buckets(of_group).map(|(key, bucket)| (tier(key), bucket)).collect();
        let mut shortlist = Vec::new();
        while shortlist.len() < count
            && let Some(first) = buckets.iter().map(|&(tier, _)| tier).min()
        {
            for ((_, Reverse(rank)), bucket) in buckets.extract_if(.., |(tier, _)| *tier == first) {
                shortlist.extend(bucket.iter().map(|candidate| Candidate { rank, ..*candidate }));
            }
        }
        shortlist
    }
}
