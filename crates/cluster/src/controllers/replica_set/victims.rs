//! Chooses the Pods to delete when a ReplicaSet is scaled down, by the rules in `ranking.rs`. Corresponds to `getPodsToDelete`.

use super::candidates::{CandidateIndex, Ranks};
use super::census::{Census, owns};
use super::decision::{RankingRule, Victim};
use super::ranking::{Candidate, first_for_deletion, less};
use crate::controllers::caches::{Caches, GroupKey};
use crate::time::SimTime;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;

/// Everything that the choice depends on.
pub(super) struct Selection<'a> {
    pub(super) replica_set: &'a ReplicaSet,
    pub(super) caches: &'a Caches,
    pub(super) candidates: &'a CandidateIndex,
    pub(super) now: SimTime,
}

impl Selection<'_> {
    pub(super) fn choose(&self, pods: &Census, count: usize) -> Vec<Victim> {
        if count >= pods.active as usize {
            return pods.active_pods(self.replica_set, &self.caches.pods).iter().map(|pod| victim(pod, None)).collect();
        }
        let ranks = self.ranks();
        // Include the first Pod that stays: the last victim's reason is a comparison with it.
        let from_index = || ranks.first(|group| owns(self.replica_set, group), count + 1, self.now);
        // The index does not show yet that Pods were adopted.
        let sorted = pods.adopted.is_empty().then(from_index).flatten().unwrap_or_else(|| self.sort(pods, &ranks, count + 1));
        self.with_reasons(pods, &sorted).take(count).collect()
    }

    pub(super) fn rank_all(&self, pods: &Census) -> Vec<Victim> {
        self.with_reasons(pods, &self.sort(pods, &self.ranks(), usize::MAX)).collect()
    }

    fn sort(&self, pods: &Census, ranks: &Ranks<'_>, count: usize) -> Vec<Candidate> {
        let candidates: Vec<_> = pods.active_pods(self.replica_set, &self.caches.pods).iter().map(|pod| ranks.candidate(pod)).collect();
        first_for_deletion(&candidates, count, self.now)
    }

    /// Gives each Pod the rule that ranks it before the next one.
    fn with_reasons(&self, pods: &Census, sorted: &[Candidate]) -> impl Iterator<Item = Victim> {
        let rules = sorted.windows(2).map(|pair| Some(less(&pair[0], &pair[1], self.now).unwrap_or(RankingRule::Tie)));
        sorted.iter().zip(rules.chain([None])).map(|(candidate, because)| {
            let cached = self.caches.pods.groups_of(self.replica_set.metadata.uid).find_map(|(_, group)| group.pods.get(&candidate.uid));
            let pod = cached.or_else(|| pods.adopted.iter().find(|pod| pod.metadata.uid == candidate.uid));
            victim(pod.expect("an active Pod is either cached or adopted"), because)
        })
    }

    /// Counts the active Pods on each node that ReplicaSets with the same owner select, whoever owns these Pods. A ReplicaSet without an
    /// owner has no related Pods, not even its own.
    fn ranks(&self) -> Ranks<'_> {
        let owner = |replica_set: &ReplicaSet| replica_set.metadata.controller_of().map(|owner| owner.uid);
        let own = owner(self.replica_set);
        let siblings: Vec<_> = self.caches.list::<ReplicaSet>().filter(|other| own.is_some() && owner(other) == own).collect();
        let selects = |sibling: &ReplicaSet, group: &GroupKey| {
            sibling.metadata.namespace == group.namespace && sibling.spec.selector.matches(&group.labels)
        };
        self.candidates.rank_by(|group| siblings.iter().any(|sibling| selects(sibling, group)))
    }
}

fn victim(pod: &Pod, because: Option<RankingRule>) -> Victim {
    Victim { key: pod.metadata.key(), pod: pod.metadata.name.clone(), because }
}
