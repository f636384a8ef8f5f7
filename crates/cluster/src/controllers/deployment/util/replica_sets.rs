//! Functions over the ReplicaSets of a Deployment: finding the new one, sorting and summing. Models deployment_util.go and
//! the sorts and filters of ReplicaSets in pkg/controller/controller_utils.go.

use super::annotations::DESIRED_REPLICAS_ANNOTATION;
use super::revisions::revision;
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::{Labels, ObjectMeta};
use rollscope_api::pod::PodTemplateSpec;
use rollscope_api::replica_set::ReplicaSet;
use std::cmp::Ordering;
use std::rc::Rc;

/// The label that distinguishes the ReplicaSets of a Deployment and their Pods. Models `DefaultDeploymentUniqueLabelKey`.
pub const POD_TEMPLATE_HASH: &str = "pod-template-hash";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReplicaSets {
    /// The ReplicaSet with the Deployment's current template.
    pub new: Option<Rc<ReplicaSet>>,
    /// All others, oldest first.
    pub old: Vec<Rc<ReplicaSet>>,
}

impl ReplicaSets {
    /// Returns the old ReplicaSets, followed by the new one.
    pub fn all(&self) -> Vec<Rc<ReplicaSet>> {
        self.old.iter().chain(&self.new).cloned().collect()
    }

    pub fn new_name(&self) -> Option<&str> {
        self.new.as_ref().map(|rs| rs.metadata.name.as_str())
    }
}

/// Compares two templates without the label pod-template-hash. Models `EqualIgnoreHash`.
pub fn equal_ignore_hash(template1: &PodTemplateSpec, template2: &PodTemplateSpec) -> bool {
    fn labels(template: &PodTemplateSpec) -> impl Iterator<Item = (&String, &String)> {
        template.metadata.labels.iter().filter(|(key, _)| *key != POD_TEMPLATE_HASH)
    }
    let same_other_metadata =
        || ObjectMeta { labels: template2.metadata.labels.clone(), ..template1.metadata.clone() } == template2.metadata;
    template1.spec == template2.spec && labels(template1).eq(labels(template2)) && same_other_metadata()
}

/// Returns the ReplicaSet with the Deployment's template. If there are several, returns the oldest. Models
/// `FindNewReplicaSet`.
pub fn find_new_replica_set(deployment: &Deployment, rs_list: &[Rc<ReplicaSet>]) -> Option<Rc<ReplicaSet>> {
    let same_template = |rs: &&Rc<ReplicaSet>| equal_ignore_hash(&rs.spec.template, &deployment.spec.template);
    rs_list.iter().filter(same_template).min_by(|a, b| by_creation_timestamp(a, b)).cloned()
}

/// Returns all ReplicaSets but the new one, oldest first. Models the second result of `FindOldReplicaSets`.
pub fn find_old_replica_sets(new_rs: Option<&ReplicaSet>, rs_list: &[Rc<ReplicaSet>]) -> Vec<Rc<ReplicaSet>> {
    let new_uid = new_rs.map(|rs| rs.metadata.uid);
    let mut old: Vec<_> = rs_list.iter().filter(|rs| Some(rs.metadata.uid) != new_uid).cloned().collect();
    old.sort_by(|a, b| by_creation_timestamp(a, b));
    old
}

/// Returns the only ReplicaSet with replicas, or the newest one if none has any. Returns `None` if several have replicas.
/// Models `FindActiveOrLatest`.
pub fn find_active_or_latest(replica_sets: &ReplicaSets) -> Option<Rc<ReplicaSet>> {
    match &filter_active_replica_sets(&replica_sets.all())[..] {
        [] => replica_sets.new.as_ref().or(replica_sets.old.iter().max_by(|a, b| by_creation_timestamp(a, b))).cloned(),
        [only] => Some(only.clone()),
        _ => None,
    }
}

/// Copies a ReplicaSet's template to the Deployment, without the hash. Models `SetFromReplicaSetTemplate`.
pub fn set_from_replica_set_template(deployment: &mut Deployment, template: &PodTemplateSpec) {
    let mut template = template.clone();
    Rc::make_mut(&mut template.metadata.labels).remove(POD_TEMPLATE_HASH);
    deployment.spec.template = Rc::new(template);
}

/// Models `CloneAndAddLabel`.
pub fn with_pod_template_hash(labels: &Labels, hash: &str) -> Labels {
    let mut labels = labels.clone();
    labels.insert(POD_TEMPLATE_HASH.to_string(), hash.to_string());
    labels
}

/// Returns whether the new ReplicaSet has all replicas and all of them are available. Models `IsSaturated`.
pub fn is_saturated(deployment: &Deployment, rs: Option<&ReplicaSet>) -> bool {
    let replicas = deployment.spec.replicas;
    let desired = |rs: &ReplicaSet| rs.metadata.annotation(DESIRED_REPLICAS_ANNOTATION).and_then(|text| text.parse::<i64>().ok());
    rs.is_some_and(|rs| {
        // Upstream parses 64 bits and compares the lower 32.
        desired(rs).is_some_and(|desired| desired as i32 == replicas)
            && rs.spec.replicas == replicas
            && rs.status.available_replicas == replicas
    })
}

/// Returns the ReplicaSets with replicas. Models `FilterActiveReplicaSets`.
pub fn filter_active_replica_sets(replica_sets: &[Rc<ReplicaSet>]) -> Vec<Rc<ReplicaSet>> {
    replica_sets.iter().filter(|rs| rs.spec.replicas > 0).cloned().collect()
}

/// Oldest first, then by name. Models `ReplicaSetsByCreationTimestamp`.
pub fn by_creation_timestamp(a: &ReplicaSet, b: &ReplicaSet) -> Ordering {
    let order = |rs: &ReplicaSet| rs.metadata.creation_timestamp;
    order(a).cmp(&order(b)).then_with(|| a.metadata.name.cmp(&b.metadata.name))
}

/// Largest first, then oldest first. Models `ReplicaSetsBySizeOlder`.
pub fn by_size_older(a: &ReplicaSet, b: &ReplicaSet) -> Ordering {
    b.spec.replicas.cmp(&a.spec.replicas).then_with(|| by_creation_timestamp(a, b))
}

/// Largest first, then newest first. Models `ReplicaSetsBySizeNewer`.
pub fn by_size_newer(a: &ReplicaSet, b: &ReplicaSet) -> Ordering {
    b.spec.replicas.cmp(&a.spec.replicas).then_with(|| by_creation_timestamp(b, a))
}

/// Sorts by revision, then oldest first. Models sorting by `ReplicaSetsByRevision`.
///
/// If a revision is not a number, upstream compares by age, which is not a consistent order. Rust's sort may panic then, so
/// this is an insertion sort, which Go uses for up to 12 elements.
pub fn sort_by_revision(replica_sets: &mut [Rc<ReplicaSet>]) {
    for end in 1..replica_sets.len() {
        let mut at = end;
        while at > 0 && by_revision(&replica_sets[at], &replica_sets[at - 1]).is_lt() {
            replica_sets.swap(at, at - 1);
            at -= 1;
        }
    }
}

fn by_revision(a: &ReplicaSet, b: &ReplicaSet) -> Ordering {
    match (revision(a), revision(b)) {
        (Ok(first), Ok(second)) if first != second => first.cmp(&second),
        _ => by_creation_timestamp(a, b),
    }
}

/// Returns the sum of `spec.replicas`. Models `GetReplicaCountForReplicaSets`.
pub fn get_replica_count_for_replica_sets(replica_sets: &[Rc<ReplicaSet>]) -> i32 {
    sum(replica_sets, |rs| rs.spec.replicas)
}

/// Returns the sum of `status.replicas`. Models `GetActualReplicaCountForReplicaSets`.
pub fn get_actual_replica_count_for_replica_sets(replica_sets: &[Rc<ReplicaSet>]) -> i32 {
    sum(replica_sets, |rs| rs.status.replicas)
}

/// Models `GetReadyReplicaCountForReplicaSets`.
pub fn get_ready_replica_count_for_replica_sets(replica_sets: &[Rc<ReplicaSet>]) -> i32 {
    sum(replica_sets, |rs| rs.status.ready_replicas)
}

/// Models `GetAvailableReplicaCountForReplicaSets`.
pub fn get_available_replica_count_for_replica_sets(replica_sets: &[Rc<ReplicaSet>]) -> i32 {
    sum(replica_sets, |rs| rs.status.available_replicas)
}

/// Returns `None` if a ReplicaSet that was synced does not have this count. Models
/// `GetTerminatingReplicaCountForReplicaSets`.
pub fn get_terminating_replica_count_for_replica_sets(replica_sets: &[Rc<ReplicaSet>]) -> Option<i32> {
    let seen = |rs: &&Rc<ReplicaSet>| rs.status.observed_generation != 0 || rs.status.terminating_replicas.is_some();
    replica_sets.iter().filter(seen).try_fold(0i32, |sum, rs| Some(sum.wrapping_add(rs.status.terminating_replicas?)))
}

fn sum(replica_sets: &[Rc<ReplicaSet>], count: impl Fn(&ReplicaSet) -> i32) -> i32 {
    replica_sets.iter().fold(0, |sum, rs| sum.wrapping_add(count(rs)))
}
