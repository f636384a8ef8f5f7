//! Gives points to the nodes that are fit for a Pod. Divisions round down; floating point is used where kube-scheduler uses it.

use super::filters::{Candidate, domain};
use super::needs::{Spread, amount_in};
use super::placement::{Scores, Verdict};
use crate::object::Resource;
use ecow::EcoString;
use rollscope_api::labels::LabelSelector;
use rollscope_api::meta::object_key;
use rollscope_api::value::Value;
use std::collections::BTreeSet;

const HOSTNAME: &str = "kubernetes.io/hostname";

/// Fills in the scores of the fit nodes, unless there is no choice.
pub(super) fn add(candidate: &Candidate<'_>, verdicts: &mut [(EcoString, Verdict)]) {
    let fit: Vec<usize> = (0..verdicts.len()).filter(|&index| verdicts[index].1.scores().is_some()).collect();
    if fit.len() < 2 {
        return;
    }
    let (spec, nodes) = (&candidate.pod.spec, fit.iter().map(|&index| &candidate.nodes[index]));
    let untolerated = nodes.clone().map(|node| {
        node.taints.iter().filter(|taint| taint.effect == "PreferNoSchedule" && taint.toleration_in(spec).is_none()).count() as i64
    });
    let taints = percent_of_highest(untolerated.collect());
    let node_affinity = percent_of_highest(nodes.map(|node| candidate.needs.liking_for(node)).collect());
    let (room, spread, other_pods) = (room(candidate, &fit), spread(candidate, &fit), other_pods(candidate, &fit));
    for (place, &index) in fit.iter().enumerate() {
        let points = [100 - taints[place], node_affinity[place], room[place].0, room[place].1, spread[place], other_pods[place]];
        let [taints, node_affinity, free_room, balance, spread, other_pods] = points.map(|points| points as u8);
        verdicts[index].1 = Verdict::Fit(Scores { taints, node_affinity, free_room, balance, spread, other_pods });
    }
}

fn percent_of_highest(mut numbers: Vec<i64>) -> Vec<i64> {
    let highest = numbers.iter().copied().max().unwrap_or(0).max(1);
    numbers.iter_mut().for_each(|number| *number = 100 * *number / highest);
    numbers
}

/// Returns the points for free room and for balance.
///
/// If a node would have 25 % of its CPU and 50 % of its memory in use, it gets (75 + 50) / 2 = 62 for free room, and its evenness is
/// 100 - 25 / 2 = 87. The points for balance say how much the Pod changes that evenness; 75 means not at all.
fn room(candidate: &Candidate<'_>, fit: &[usize]) -> Vec<(i64, i64)> {
    const NAMES: [&str; 2] = ["cpu", "memory"];
    let (needs, asked) = (candidate.needs, NAMES.map(|name| candidate.needs.request(name)));
    let used = NAMES.map(|name| candidate.sum_by_node(|group| group.needs.request(name)));
    let assumed = [0, 1].map(|resource| candidate.sum_by_node(|group| group.needs.assumed[resource]));
    let points = |&node: &usize| {
        let capacity = NAMES.map(|name| amount_in(&candidate.nodes[node].capacity, name).max(1));
        let free = [0, 1].map(|resource| {
            let left = (capacity[resource] - assumed[resource][node]).saturating_sub(needs.assumed[resource]).max(0);
            (i128::from(left) * 100 / i128::from(capacity[resource])) as i64
        });
        let evenness = |more: [i64; 2]| {
            let [cpu, memory] =
                [0, 1].map(|resource| ((used[resource][node] + more[resource]) as f64 / capacity[resource] as f64).min(1.0));
            ((1.0 - ((cpu - memory) / 2.0).abs()) * 100.0) as i64
        };
        ((free[0] + free[1]) / 2, if asked == [0, 0] { 0 } else { 50 + (50 + evenness(asked) - evenness([0, 0])) / 2 })
    };
    fit.iter().map(points).collect()
}

/// The fewer Pods of the same kind a node has in its domains, the more points it gets.
fn spread(candidate: &Candidate<'_>, fit: &[usize]) -> Vec<i64> {
    let own = candidate.needs.spread.iter().filter(|spread| !spread.is_required);
    let defaults = if candidate.needs.spread.is_empty() { default_constraints(candidate) } else { Vec::new() };
    // Only the Pod's own constraints leave out the nodes that lack one of their keys.
    let has_keys = |&index: &usize| own.clone().all(|spread| domain(&candidate.nodes[index], &spread.topology_key).is_some());
    let mut crowding: Vec<Option<f64>> = fit.iter().map(|index| has_keys(index).then_some(0.0)).collect();
    for spread in own.clone().chain(&defaults) {
        let of_node = |index: usize| domain(&candidate.nodes[index], &spread.topology_key);
        let scored = fit.iter().copied().filter(has_keys);
        let (size, pods) = if spread.topology_key == HOSTNAME {
            (scored.count(), candidate.spread_by_node(spread))
        } else {
            let domains = candidate.spread_by_domain(spread, &own);
            let pods =
                (0..candidate.nodes.len()).map(|index| of_node(index).and_then(|domain| domains.get(domain)).map_or(0, |&pods| pods));
            (scored.map(of_node).collect::<BTreeSet<_>>().len(), pods.collect())
        };
        // The platform's logarithm may differ in its last bit.
        let weight = libm::log(size as f64 + 2.0);
        for (sum, &index) in crowding.iter_mut().zip(fit).filter(|&(_, &index)| of_node(index).is_some()) {
            *sum = sum.map(|sum| sum + (pods[index] as f64 * weight + (spread.max_skew - 1) as f64));
        }
    }
    let has_constraints = own.count() + defaults.len() > 0;
    let crowding = crowding.iter().map(|sum| sum.filter(|_| has_constraints).map(|sum| sum.round() as i64));
    let (lowest, highest) = (crowding.clone().flatten().min().unwrap_or(0), crowding.clone().flatten().max().unwrap_or(0));
    crowding.map(|sum| sum.map_or(0, |sum| if highest == 0 { 100 } else { 100 * (highest + lowest - sum) / highest })).collect()
}

/// Spreads a Pod over nodes and zones together with the others of its ReplicaSet and its Services, if it has any.
fn default_constraints(candidate: &Candidate<'_>) -> Vec<Spread> {
    let (store, metadata) = (candidate.store, &candidate.pod.metadata);
    let owner = metadata.controller_of().and_then(|owner| store.replica_set(&object_key(&metadata.namespace, &owner.name)));
    let mut selector = owner.map_or_else(LabelSelector::default, |owner| LabelSelector::clone(&owner.spec.selector));
    for service in store.list_in(Resource::Services, &metadata.namespace) {
        let labels = service.as_unstructured().and_then(|it| it.at_path(&["spec", "selector"])).map(Value::string_map).unwrap_or_default();
        if labels.iter().all(|(key, value)| metadata.labels.get(key) == Some(value)) {
            selector.match_labels.extend(labels);
        }
    }
    let constraint = |(key, max_skew): (&str, i64)| Spread {
        topology_key: key.to_string(),
        max_skew,
        is_required: false,
        selector: Some(selector.clone()),
        min_domains: 1,
        honors_affinity: true,
        honors_taints: false,
    };
    [(HOSTNAME, 3), ("topology.kubernetes.io/zone", 5)].into_iter().filter(|_| !selector.is_empty()).map(constraint).collect()
}

/// Adds up the preferences of the Pod for others and of others for it, and scales the sums to the range from 0 to 100.
fn other_pods(candidate: &Candidate<'_>, fit: &[usize]) -> Vec<i64> {
    let own = &candidate.pod.metadata;
    let mut sums = vec![0; fit.len()];
    let mut add = |topology_key: &str, weight: i64, pods: Vec<i64>| {
        let nearby = candidate.nearby(topology_key, &pods);
        sums.iter_mut().zip(fit).for_each(|(sum, &index)| *sum += weight * nearby[index]);
    };
    for (weight, term) in &candidate.needs.preferences {
        add(&term.topology_key, *weight, candidate.pods_by_node(|group| term.matches(own, &group.example.metadata)));
    }
    for group in &candidate.occupancy.groups {
        let terms =
            group.needs.preferences.iter().map(|(weight, term)| (*weight, term)).chain(group.needs.affinity.iter().map(|term| (1, term)));
        for (weight, term) in terms.filter(|(_, term)| term.matches(&group.example.metadata, own)) {
            add(&term.topology_key, weight, candidate.pods_by_node(|other| std::ptr::eq(other, group)));
        }
    }
    let (lowest, highest) = (sums.iter().copied().min().unwrap_or(0), sums.iter().copied().max().unwrap_or(0));
    sums.iter().map(|sum| (100.0 * ((sum - lowest) as f64 / (highest - lowest).max(1) as f64)) as i64).collect()
}
