//! The room on nodes with capacity: which Pods take it up, and which find none.

use crate::series::{Amounts, add_amounts, amounts, requests};
use ecow::EcoString;
use rollscope_api::node::Node;
use rollscope_api::pod::{Pod, PodSpec};
use rollscope_api::value::Value;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::scheduler::{Placement, Verdict};
use rollscope_words::Language;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The resources that the stage draws, in the order of `Amounts`.
pub(super) const RESOURCES: [&str; 2] = ["cpu", "memory"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RoomView {
    /// By the name of the node.
    pub nodes: BTreeMap<EcoString, NodeRoom>,
    /// For each ReplicaSet with Pods that fit nowhere.
    pub unplaced: BTreeMap<Owner, Unplaced>,
}

/// The namespace and the name of a Pod's controller. The name is empty if it has none.
pub type Owner = (EcoString, EcoString);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeRoom {
    pub capacity: Amounts,
    /// Terminating Pods count until their containers have ended.
    pub requested: Amounts,
    pub shares: BTreeMap<Owner, Share>,
    /// `key=value`, for the keys that the placement of some Pod depends on.
    pub labels: Vec<String>,
}

/// The Pods of one owner on a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    pub pods: usize,
    pub requested: Amounts,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unplaced {
    /// The first sentence of the scheduler's latest message.
    pub message: String,
    /// A sentence for CPU and one for memory, if nodes lack them.
    pub shortages: Vec<String>,
}

impl NodeRoom {
    /// Is negative if Pods that name their node ask for more than it has.
    pub fn free(&self, resource: usize) -> i64 {
        self.capacity[resource] - self.requested[resource]
    }
}

/// Returns `None` if nodes have no capacity.
pub(super) fn room(cluster: &Cluster, language: Language) -> Option<RoomView> {
    if !cluster.scheduler().has_capacity() {
        return None;
    }
    let empty = |node: &Rc<Node>| (node.metadata.name.clone(), NodeRoom { capacity: amounts(&node.capacity), ..NodeRoom::default() });
    let mut nodes: BTreeMap<EcoString, NodeRoom> = cluster.store().nodes().map(empty).collect();
    let mut refused: BTreeMap<Owner, (&Pod, &Placement)> = BTreeMap::new();
    // The scheduler spreads Pods over zones by default.
    let mut keys = BTreeSet::from(["topology.kubernetes.io/zone"]);
    // Pods of one template follow each other, so their spec is read once.
    let mut last: Option<(&Rc<PodSpec>, Amounts)> = None;
    for pod in cluster.store().pods().filter(|pod| !pod.has_ended()) {
        let (_, asked) = *match &mut last {
            Some(known) if *known.0 == pod.spec => known,
            last => {
                add_label_keys(pod.spec.value(), &mut keys);
                last.insert((&pod.spec, requests(pod)))
            }
        };
        let owner = (pod.metadata.namespace.clone(), pod.metadata.controller_of().map(|owner| owner.name.clone()).unwrap_or_default());
        if let Some(node) = nodes.get_mut(&pod.node_name) {
            let share = node.shares.entry(owner).or_default();
            (share.pods, share.requested, node.requested) =
                (share.pods + 1, add_amounts(share.requested, asked), add_amounts(node.requested, asked));
        } else if let Some(placement) = cluster.scheduler().placement(pod.metadata.uid).filter(|_| pod.node_name.is_empty())
            && refused.get(&owner).is_none_or(|(_, other)| other.at < placement.at)
        {
            refused.insert(owner, (pod, placement));
        }
    }
    keys.remove("kubernetes.io/hostname");
    for (room, node) in nodes.values_mut().zip(cluster.store().nodes()) {
        room.labels = keys.iter().filter_map(|key| Some(format!("{key}={}", node.metadata.labels.get(*key)?))).collect();
    }
    let unplaced = refused.into_iter().map(|(owner, (pod, placement))| (owner, unplaced(pod, placement, &nodes, language))).collect();
    Some(RoomView { nodes, unplaced })
}

/// Formats an amount of `RESOURCES[resource]`: `0.25 CPU`, `512 Mi` or `1.5 Gi`.
pub fn amount_text(resource: usize, amount: i64) -> String {
    const GI: i64 = 1 << 30;
    let (thousandths, unit) = match RESOURCES[resource] {
        "cpu" => (amount, "CPU"),
        _ if amount.saturating_abs() < GI || amount % (GI / 8) != 0 && amount.saturating_abs() < 10 * GI => {
            (amount / (1 << 20) * 1_000, "Mi")
        }
        _ => ((amount as f64 / GI as f64 * 1_000.0) as i64, "Gi"),
    };
    let (sign, size) = (if amount < 0 { "−" } else { "" }, thousandths.unsigned_abs());
    let number = format!("{}.{:03}", size / 1_000, size % 1_000);
    format!("{sign}{} {unit}", number.trim_end_matches('0').trim_end_matches('.'))
}

/// Returns `0.5 CPU, 1 Gi`, without resources that are not asked for.
pub(super) fn amounts_text(amounts: Amounts, language: Language) -> String {
    language
        .list(&(0..amounts.len()).filter(|&index| amounts[index] > 0).map(|index| amount_text(index, amounts[index])).collect::<Vec<_>>())
}

/// Adds the keys of the node labels that a Pod selects, prefers or is spread over.
fn add_label_keys<'a>(spec: &'a Value, keys: &mut BTreeSet<&'a str>) {
    fn add_all<'a>(value: &'a Value, member: &str, keys: &mut BTreeSet<&'a str>) {
        keys.extend(value.get(member).and_then(Value::as_str));
        let members = value.as_map().into_iter().flatten().map(|(_, inner)| inner);
        members.chain(value.items()).for_each(|inner| add_all(inner, member, keys));
    }
    keys.extend(spec.get("nodeSelector").and_then(Value::as_map).into_iter().flatten().map(|(key, _)| key.as_str()));
    let places: [(&[&str], _); 3] =
        [(&["affinity", "nodeAffinity"], "key"), (&["affinity"], "topologyKey"), (&["topologySpreadConstraints"], "topologyKey")];
    for (path, member) in places {
        spec.at_path(path).into_iter().for_each(|value| add_all(value, member, keys));
    }
}

fn unplaced(pod: &Pod, placement: &Placement, nodes: &BTreeMap<EcoString, NodeRoom>, language: Language) -> Unplaced {
    let message = pod.status.condition("PodScheduled").map_or("", |condition| &condition.message);
    let asked = requests(pod);
    let shortage = |resource: usize| {
        let lacks =
            |verdict: &Verdict| matches!(verdict, Verdict::Refused(it) if it.lacking.iter().any(|name| name == RESOURCES[resource]));
        let lacking = placement.verdicts.iter().filter(|(_, verdict)| lacks(verdict)).filter_map(|(name, _)| nodes.get(name));
        let most = lacking.map(|node| node.free(resource)).max().filter(|&most| most < asked[resource])?;
        let [asked, most] = [asked[resource], most.max(0)].map(|amount| amount_text(resource, amount));
        Some(language.say("A Pod requests {}; nodes that lack it have at most {} free.", &[&asked, &most]))
    };
    let first_sentence = message.find(". ").map_or(message, |end| &message[..=end]);
    Unplaced { message: first_sentence.to_string(), shortages: (0..RESOURCES.len()).filter_map(shortage).collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_have_a_unit_in_which_they_add_up() {
        let cases = [
            (0, 0, "0 CPU"),
            (0, 50, "0.05 CPU"),
            (0, 10_000, "10 CPU"),
            (0, -500, "−0.5 CPU"),
            (1, 200 << 20, "200 Mi"),
            (1, 1_536 << 20, "1.5 Gi"),
            (1, 3_896 << 20, "3896 Mi"),
            (1, 100 << 30, "100 Gi"),
        ];
        for (resource, amount, text) in cases {
            assert_eq!(amount_text(resource, amount), text);
        }
    }
}
