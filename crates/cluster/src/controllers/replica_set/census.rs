//! Finds and counts the Pods of a ReplicaSet, and those that it must adopt or release.
//!
//! Pods are counted by group, and only iterated over if there are any to adopt or release.

use crate::controllers::caches::{GroupKey, PodGroup, PodIndex};
use crate::controllers::ownership::{Claim, claim};
use rollscope_api::meta::{Labels, Uid};
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use std::rc::Rc;

/// The counts of a ReplicaSet's Pods, before the sync creates or deletes any.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Census {
    pub(super) active: i32,
    /// Active Pods with all labels of the template.
    pub(super) fully_labeled: i32,
    /// The number of active Pods that are Ready, by the time of the transition. A time may occur more than once.
    pub(super) ready_since: Vec<(Time, i32)>,
    pub(super) terminating: i32,
    /// The Pods that this sync adopted, in order of creation. They are counted, although the caches still show them without an owner.
    pub(super) adopted: Vec<Rc<Pod>>,
}

impl Census {
    pub(super) fn of(replica_set: &ReplicaSet, cached: &PodIndex) -> Census {
        let mut census = Census::default();
        for (key, group) in own_groups(replica_set, cached) {
            census.add_active(replica_set, &key.labels, group.active);
            census.terminating += group.terminating;
            census.ready_since.extend(group.ready_since.iter().map(|(&since, &count)| (since, count)));
        }
        census
    }

    pub(super) fn add_adopted(&mut self, replica_set: &ReplicaSet, pod: Rc<Pod>) {
        self.add_active(replica_set, &pod.metadata.labels, 1);
        self.ready_since.extend(pod.is_ready().then(|| (pod.ready_since().unwrap_or_default(), 1)));
        self.adopted.push(pod);
    }

    /// Returns the active Pods in order of creation, followed by the adopted ones.
    pub(super) fn active_pods(&self, replica_set: &ReplicaSet, cached: &PodIndex) -> Vec<Rc<Pod>> {
        let mut pods = active_in_order(own_groups(replica_set, cached));
        pods.extend(self.adopted.iter().cloned());
        pods
    }

    fn add_active(&mut self, replica_set: &ReplicaSet, labels: &Rc<Labels>, count: i32) {
        let of_template = &replica_set.spec.template.metadata.labels;
        self.active += count;
        if Rc::ptr_eq(of_template, labels) || of_template.iter().all(|(key, value)| labels.get(key) == Some(value)) {
            self.fully_labeled += count;
        }
    }
}

pub(super) fn to_release(replica_set: &ReplicaSet, cached: &PodIndex) -> Vec<Rc<Pod>> {
    let strays = cached.groups_of(replica_set.metadata.uid).filter(|(key, _)| !owns(replica_set, key));
    with_claim(Claim::Release, replica_set, active_in_order(strays))
}

pub(super) fn to_adopt(replica_set: &ReplicaSet, cached: &PodIndex) -> Vec<Rc<Pod>> {
    let matches = |key: &GroupKey| key.namespace == replica_set.metadata.namespace && replica_set.spec.selector.matches(&key.labels);
    with_claim(Claim::Adopt, replica_set, active_in_order(cached.groups_of(Uid::default()).filter(|(key, _)| matches(key))))
}

/// Returns whether the Pods of a group belong to the ReplicaSet, and will not be released.
pub(super) fn owns(replica_set: &ReplicaSet, key: &GroupKey) -> bool {
    key.controller == replica_set.metadata.uid && replica_set.spec.selector.matches(&key.labels)
}

fn with_claim(wanted: Claim, replica_set: &ReplicaSet, mut pods: Vec<Rc<Pod>>) -> Vec<Rc<Pod>> {
    pods.retain(|pod| claim(&replica_set.metadata, &replica_set.spec.selector, &pod.metadata) == wanted);
    pods
}

fn own_groups<'a>(replica_set: &ReplicaSet, cached: &'a PodIndex) -> impl Iterator<Item = (&'a GroupKey, &'a PodGroup)> {
    cached.groups_of(replica_set.metadata.uid).filter(|(key, _)| owns(replica_set, key))
}

fn active_in_order<'a>(groups: impl Iterator<Item = (&'a GroupKey, &'a PodGroup)>) -> Vec<Rc<Pod>> {
    let groups = groups.map(|(_, group)| group).filter(|group| group.active > 0);
    let mut pods: Vec<Rc<Pod>> = groups.flat_map(|group| group.pods.values()).filter(|pod| pod.is_active()).cloned().collect();
    pods.sort_by_key(|pod| pod.metadata.uid);
    pods
}
