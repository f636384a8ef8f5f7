//! The ReplicaSets of a Deployment: which one is the new one, their order and their sums.

use crate::controllers::first_design;
use ecow::EcoString;
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::pod::PodTemplateSpec;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use std::rc::Rc;

pub use rollscope_api::first_design::POD_TEMPLATE_HASH;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReplicaSets {
    /// The ReplicaSet with the Deployment's current template.
    pub new: Option<Rc<ReplicaSet>>,
    /// All others, oldest first.
    pub old: Vec<Rc<ReplicaSet>>,
}

impl ReplicaSets {
    pub fn new(deployment: &Deployment, mut owned: Vec<Rc<ReplicaSet>>) -> ReplicaSets {
        let new = find_new_replica_set(deployment, &owned);
        owned.retain(|other| new.as_ref().is_none_or(|new| !Rc::ptr_eq(new, other)));
        owned.sort_by(|a, b| birth(a).cmp(&birth(b)));
        ReplicaSets { new, old: owned }
    }

    /// Returns the old ReplicaSets, followed by the new one.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &Rc<ReplicaSet>> + Clone {
        self.old.iter().chain(&self.new)
    }

    /// Returns the old ReplicaSets that have replicas, oldest first.
    pub fn active_old(&self) -> impl DoubleEndedIterator<Item = &Rc<ReplicaSet>> + Clone {
        self.old.iter().filter(|old| is_active(old))
    }

    /// Expects a name from a decision about these ReplicaSets.
    pub fn named(&self, name: &str) -> &Rc<ReplicaSet> {
        self.all().find(|other| other.metadata.name == name).expect("decisions only name ReplicaSets of their Deployment")
    }

    /// Adds up a count over all ReplicaSets.
    pub fn total(&self, count: fn(&ReplicaSet) -> i32) -> i32 {
        total(self.all(), count)
    }
}

/// Returns the ReplicaSet with the Deployment's template. If there are several, returns the oldest.
pub fn find_new_replica_set(deployment: &Deployment, owned: &[Rc<ReplicaSet>]) -> Option<Rc<ReplicaSet>> {
    if deployment.metadata.is_first_design {
        return first_design::find_new(deployment, owned);
    }
    owned.iter().filter(|other| is_same_template(&other.spec.template, &deployment.spec.template)).min_by_key(|other| birth(other)).cloned()
}

/// Returns a key that sorts the oldest ReplicaSet first. The name decides within a second.
pub fn birth(replica_set: &ReplicaSet) -> (Option<Time>, &EcoString) {
    (replica_set.metadata.creation_timestamp, &replica_set.metadata.name)
}

pub fn is_active(replica_set: &ReplicaSet) -> bool {
    replica_set.spec.replicas > 0
}

pub(super) fn total<'a>(replica_sets: impl Iterator<Item = &'a Rc<ReplicaSet>>, count: fn(&ReplicaSet) -> i32) -> i32 {
    replica_sets.fold(0, |sum, replica_set| sum.wrapping_add(count(replica_set)))
}

/// Compares two templates without the label pod-template-hash.
pub(crate) fn is_same_template(a: &PodTemplateSpec, b: &PodTemplateSpec) -> bool {
    let [labels_a, labels_b] = [a, b].map(|template| template.metadata.labels.iter().filter(|(key, _)| *key != POD_TEMPLATE_HASH));
    a.spec == b.spec && labels_a.eq(labels_b) && ObjectMeta { labels: b.metadata.labels.clone(), ..a.metadata.clone() } == b.metadata
}
