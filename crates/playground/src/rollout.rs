//! Facts about a rollout that follow from its Deployment and ReplicaSets, without counting Pods.

use rollscope_api::deployment::Deployment;
use rollscope_api::meta::{ObjectMeta, Uid};
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::deployment::annotations::{REVISION_ANNOTATION, REVISION_HISTORY_ANNOTATION};
use rollscope_cluster::controllers::deployment::progress;
use rollscope_cluster::controllers::first_design::claimant;
use rollscope_cluster::object::{Kind, Object, Resource};
use std::rc::Rc;

/// Number of colors for ReplicaSets. The sixth one has the color of the first.
const HUES: u32 = 5;

/// Returns whether the rollout is complete, judging by the stored status. Models `DeploymentComplete`.
pub(crate) fn is_complete(d: &Deployment) -> bool {
    progress::is_complete(d, &d.status)
}

/// Returns whether a Deployment is still creating its first Pods, so that missing ones are no outage.
///
/// `active_replica_sets` is the number of ReplicaSets that have Pods or should have some.
pub(crate) fn is_coming_up(d: &Deployment, active_replica_sets: usize) -> bool {
    active_replica_sets <= 1
        && !d.status.is_rolled_out
        && d.status.conditions.iter().all(|condition| condition.reason != "NewReplicaSetAvailable")
}

/// Returns whether a condition of this type is as it should be: `False` for ReplicaFailure, `True` for all others.
pub(crate) fn is_condition_good(kind: &str, status: &str) -> bool {
    (status == "True") == (kind != "ReplicaFailure") && status != "Unknown"
}

pub(crate) fn owned_replica_sets<'a>(cluster: &'a Cluster, d: &'a Deployment) -> impl Iterator<Item = &'a Rc<ReplicaSet>> {
    cluster.store().list_in(Resource::ReplicaSets, &d.metadata.namespace).filter_map(|object| match object {
        Object::ReplicaSet(rs) if owner_uid(cluster, rs) == Some(d.metadata.uid) => Some(rs),
        _ => None,
    })
}

/// Returns the UID of the object that controls a ReplicaSet, or of the Deployment that selects a ReplicationController.
pub(crate) fn owner_uid(cluster: &Cluster, rs: &ReplicaSet) -> Option<Uid> {
    if rs.metadata.is_first_design {
        claimant(deployments(cluster), rs).map(|d| d.metadata.uid)
    } else {
        Some(rs.metadata.controller_of()?.uid)
    }
}

/// Like `owner_uid`, but returns the key.
pub(crate) fn deployment_of(cluster: &Cluster, rs: &ReplicaSet) -> Option<String> {
    if rs.metadata.is_first_design { claimant(deployments(cluster), rs).map(|d| d.metadata.key().into()) } else { owner_key(&rs.metadata) }
}

pub(crate) fn deployments(cluster: &Cluster) -> impl Iterator<Item = &Rc<Deployment>> {
    cluster.store().list(Resource::Deployments).filter_map(Deployment::of)
}

/// Returns the key of the object that controls this one.
fn owner_key(metadata: &ObjectMeta) -> Option<String> {
    metadata.controller_of().map(|owner| format!("{}/{}", metadata.namespace, owner.name))
}

/// Returns the key of the Deployment that a Pod belongs to.
pub(crate) fn deployment_of_pod(cluster: &Cluster, pod: &Pod) -> Option<String> {
    deployment_of(cluster, cluster.store().replica_set(&owner_key(&pod.metadata)?)?)
}

/// Returns 0 if there is no revision yet. ReplicationControllers have none, so those of a namespace are numbered by age instead.
pub(crate) fn revision(cluster: &Cluster, metadata: &ObjectMeta) -> u32 {
    if metadata.is_first_design {
        return cluster
            .store()
            .list_in(Resource::ReplicaSets, &metadata.namespace)
            .filter(|other| other.metadata().uid <= metadata.uid)
            .count() as u32;
    }
    metadata.annotation(REVISION_ANNOTATION).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// Returns the color of a ReplicaSet, from 1 to 5. It depends on the first revision, so an undo does not change it.
pub(crate) fn hue(cluster: &Cluster, metadata: &ObjectMeta) -> u8 {
    ((first_revision(cluster, metadata).max(1) - 1) % HUES + 1) as u8
}

/// Returns the revision that a ReplicaSet was created with. An undo gives it a new revision and adds the old one to its history.
fn first_revision(cluster: &Cluster, metadata: &ObjectMeta) -> u32 {
    let history = metadata.annotation(REVISION_HISTORY_ANNOTATION).unwrap_or_default();
    history.split(',').filter_map(|text| text.trim().parse().ok()).min().unwrap_or_else(|| revision(cluster, metadata))
}

/// Returns the tag of an image, or the last part of its name if it has no tag. A bare number would be no name, so `web:2` stays whole.
pub fn version(image: &str) -> String {
    let last = image.rsplit('/').next().unwrap_or(image);
    let without_digest = last.split('@').next().unwrap_or(last);
    let tag =
        without_digest.split_once(':').map(|(_, tag)| tag).filter(|tag| tag.is_ascii() && tag.contains(|c: char| !c.is_ascii_digit()));
    tag.unwrap_or(without_digest).to_string()
}

/// Returns whether a version can serve as the name of its ReplicaSet.
pub(crate) fn is_short(version: &str) -> bool {
    const LONGEST: usize = 12;
    (1..=LONGEST).contains(&version.chars().count())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_is_the_tag_or_the_last_part_of_the_name() {
        let cases =
            [("nginx:1.7.9", "1.7.9"), ("nginx", "nginx"), ("host:5000/a/web:v2", "v2"), ("host:5000/web", "web"), ("a/web:2", "web:2")];
        for (image, expected) in cases {
            assert_eq!(version(image), expected, "{image}");
        }
        assert_eq!(version("“shop:2”"), "“shop:2”", "half of what is no image name would be puzzling");
    }

    #[test]
    fn undo_changes_the_revision_but_not_the_color() {
        let (cluster, mut metadata) = (Cluster::new(&Default::default()), ObjectMeta::default());
        metadata.annotate(REVISION_ANNOTATION, "1");
        let before = hue(&cluster, &metadata);
        metadata.annotate(REVISION_ANNOTATION, "3");
        metadata.annotate(REVISION_HISTORY_ANNOTATION, "1");
        assert_eq!((revision(&cluster, &metadata), hue(&cluster, &metadata)), (3, before));
    }
}
