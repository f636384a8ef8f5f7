//! Chooses the Pods to delete when a ReplicaSet is scaled down, by the rules in `ranking.rs`.
//!
//! Models `getPodsToDelete`, `getPodsRankedByRelatedPodsOnSameNode` and `getIndirectlyRelatedPods` of replica_set.go.

use super::candidates::Ranks;
use super::claim::{ClaimedPods, owns};
use super::decision::{RankingRule, Victim};
use super::ranking::{Candidate, less, sort_for_deletion};
use crate::cluster::Cluster;
use crate::controllers::Controller;
use crate::controllers::state::ControllerState;
use crate::time::SimTime;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// Models `getPodsToDelete`.
pub(super) fn get_pods_to_delete(cluster: &Cluster, rs: &ReplicaSet, pods: &ClaimedPods, diff: usize) -> Vec<Victim> {
    let (state, now) = (cluster.controller(Controller::ReplicaSet), cluster.now());
    let cached = &state.caches.pods;
    if diff >= pods.active as usize {
        return pods.active_pods(cached, rs).iter().map(|pod| victim(pod, None)).collect();
    }
    let ranks = rank_by_related_pods(state, rs);
    // Include the first Pod that stays: the last victim's reason is a comparison with it.
    let count = diff + 1;
    // The index may not show yet that Pods were adopted.
    let indexed = if pods.has_adopted() { None } else { ranks.first(|group| owns(rs, group), count, now) };
    let sorted = indexed.unwrap_or_else(|| sort_active_pods(&pods.active_pods(cached, rs), &ranks, count, now));
    with_rules(&sorted, now).take(diff).map(|(uid, because)| victim(pods.get(uid, cached, rs), because)).collect()
}

/// Returns all of a ReplicaSet's active Pods in the order in which scaling down would delete them now.
pub fn deletion_order(cluster: &Cluster, rs: &ReplicaSet) -> Vec<Victim> {
    let (state, now) = (cluster.controller(Controller::ReplicaSet), cluster.now());
    let (pods, cached) = (ClaimedPods::default(), &state.caches.pods);
    let sorted = sort_active_pods(&pods.active_pods(cached, rs), &rank_by_related_pods(state, rs), usize::MAX, now);
    with_rules(&sorted, now).map(|(uid, because)| victim(pods.get(uid, cached, rs), because)).collect()
}

fn victim(pod: &Pod, because: Option<RankingRule>) -> Victim {
    Victim { key: pod.metadata.key(), pod: pod.metadata.name.clone(), because }
}

/// Only the first `count` candidates are in order.
fn sort_active_pods(pods: &[Rc<Pod>], ranks: &Ranks<'_>, count: usize, now: SimTime) -> Vec<Candidate> {
    let mut candidates: Vec<_> = pods.iter().map(|pod| ranks.candidate(pod)).collect();
    sort_for_deletion(&mut candidates, count, now);
    candidates
}

/// Pairs each Pod with the rule that ranks it before the next one.
fn with_rules(sorted: &[Candidate], now: SimTime) -> impl Iterator<Item = (Uid, Option<RankingRule>)> {
    let rules = sorted.windows(2).map(move |pair| Some(less(&pair[0], &pair[1], now).unwrap_or(RankingRule::Tie)));
    sorted.iter().map(|candidate| candidate.uid).zip(rules.chain([None]))
}

/// Counts the active Pods on each node that belong to ReplicaSets with the same owner. Models `getIndirectlyRelatedPods` and
/// `getPodsRankedByRelatedPodsOnSameNode`.
///
/// Like upstream, matches Pods by selector, whoever owns them. A ReplicaSet without an owner has no related Pods, not even
/// its own.
fn rank_by_related_pods<'a>(state: &'a ControllerState, rs: &ReplicaSet) -> Ranks<'a> {
    let owner = |rs: &ReplicaSet| rs.metadata.controller_of().map(|owner| owner.uid);
    let related: Vec<_> = state.caches.replica_sets.values().filter(|other| owner(rs).is_some() && owner(other) == owner(rs)).collect();
    state
        .candidates
        .rank_by(|group| related.iter().any(|rs| rs.metadata.namespace == group.namespace && rs.spec.selector.matches(&group.labels)))
}
