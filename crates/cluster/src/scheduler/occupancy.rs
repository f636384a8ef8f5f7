//! The Pods that take up room on nodes. Pods of one template form a group, so that trying a Pod costs no time for each other Pod.

use super::needs::{KnownNeeds, Needs};
use rollscope_api::node::{Node, by_number};
use rollscope_api::pod::Pod;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(super) struct Occupancy {
    pub(super) groups: Vec<Group>,
}

/// Pods with the same namespace, labels and spec.
#[derive(Clone, Debug)]
pub(super) struct Group {
    /// One of the Pods, which may be gone by now.
    pub(super) example: Rc<Pod>,
    pub(super) needs: Rc<Needs>,
    /// For each node, in the order of the scheduler's list.
    pub(super) counts: Vec<Count>,
    total: i64,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Count {
    pub(super) all: i64,
    /// Those that are not being deleted.
    pub(super) staying: i64,
}

/// A Pod takes up its node from its binding until it has ended, even while it is terminating.
pub(super) fn takes_room(pod: &Pod) -> bool {
    !pod.node_name.is_empty() && !pod.has_ended()
}

/// Returns whether a change of a Pod leaves all counts as they are.
pub(super) fn count_alike(old: Option<&Pod>, new: Option<&Pod>) -> bool {
    let Some((old, new)) = old.zip(new) else { return old.is_none() && new.is_none() };
    is_same_group(old, new) && old.metadata.deletion_timestamp.is_some() == new.metadata.deletion_timestamp.is_some()
}

impl Occupancy {
    pub(super) fn of<'a>(pods: impl Iterator<Item = &'a Rc<Pod>>, nodes: &[Rc<Node>], known: &mut KnownNeeds) -> Occupancy {
        let mut occupancy = Occupancy::default();
        pods.filter(|pod| takes_room(pod)).for_each(|pod| occupancy.count(pod, 1, nodes, known));
        occupancy
    }

    pub(super) fn replace(&mut self, [old, new]: [Option<&Pod>; 2], nodes: &[Rc<Node>], known: &mut KnownNeeds) {
        new.into_iter().for_each(|pod| self.count(pod, 1, nodes, known));
        old.into_iter().for_each(|pod| self.count(pod, -1, nodes, known));
    }

    /// Adds up a number over the Pods of each node.
    pub(super) fn sum_by_node(&self, nodes: usize, of_pod: impl Fn(&Group) -> i64, count: fn(&Count) -> i64) -> Vec<i64> {
        let mut sums = vec![0i64; nodes];
        for (group, each) in self.groups.iter().map(|group| (group, of_pod(group))).filter(|&(_, each)| each != 0) {
            sums.iter_mut().zip(&group.counts).for_each(|(sum, pods)| *sum = sum.saturating_add(each.saturating_mul(count(pods))));
        }
        sums
    }

    /// Ignores Pods on nodes that do not exist.
    fn count(&mut self, pod: &Pod, by: i64, nodes: &[Rc<Node>], known: &mut KnownNeeds) {
        let Ok(node) = nodes.binary_search_by(|node| by_number(&node.metadata.name, &pod.node_name)) else { return };
        let index = self.groups.iter().position(|group| is_same_group(&group.example, pod)).unwrap_or_else(|| {
            let counts = vec![Count::default(); nodes.len()];
            self.groups.push(Group { example: Rc::new(pod.clone()), needs: known.of(&pod.spec), counts, total: 0 });
            self.groups.len() - 1
        });
        let group = &mut self.groups[index];
        group.total += by;
        group.counts[node].all += by;
        group.counts[node].staying += by * i64::from(pod.metadata.deletion_timestamp.is_none());
        if group.total == 0 {
            self.groups.swap_remove(index);
        }
    }
}

fn is_same_group(a: &Pod, b: &Pod) -> bool {
    a.metadata.namespace == b.metadata.namespace && a.metadata.labels == b.metadata.labels && a.spec == b.spec
}
