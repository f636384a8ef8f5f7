//! The annotations that the controller sets on ReplicaSets, and those that it copies from the Deployment. Models
//! deployment_util.go.

use super::bounds::max_surge;
use super::revisions::{REVISION_ANNOTATION, REVISION_HISTORY_ANNOTATION, raise_revision};
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::{Labels, ObjectMeta};
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// The Deployment's replicas when the ReplicaSet was last scaled. If they differ now, the Deployment has been scaled.
pub const DESIRED_REPLICAS_ANNOTATION: &str = "deployment.kubernetes.io/desired-replicas";
/// The Deployment's replicas + maxSurge when the ReplicaSet was last scaled. Proportional scaling needs it.
pub const MAX_REPLICAS_ANNOTATION: &str = "deployment.kubernetes.io/max-replicas";
/// Requests a rollback from the controller. Models `DeprecatedRollbackTo`.
pub const DEPRECATED_ROLLBACK_TO: &str = "deprecated.deployment.rollback.to";
const LAST_APPLIED_CONFIG_ANNOTATION: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Copies the Deployment's annotations to its new ReplicaSet, and sets the revision if it is higher. A ReplicaSet that does
/// not `exist` yet also gets the size annotations. Returns whether anything changed. Models `SetNewReplicaSetAnnotations`.
pub fn set_new_replica_set_annotations(
    deployment: &Deployment,
    new_rs: &mut ReplicaSet,
    new_revision: &str,
    exists: bool,
    rev_history_limit_in_chars: usize,
) -> bool {
    let copied = copy_deployment_annotations_to_replica_set(deployment, new_rs);
    let Ok(raised) = raise_revision(&mut new_rs.metadata, new_revision, rev_history_limit_in_chars) else {
        // Upstream returns false here even if annotations were copied.
        return false;
    };
    let replicas = deployment.spec.replicas;
    let sized = !exists && set_replicas_annotations(new_rs, replicas, replicas.wrapping_add(max_surge(deployment)));
    copied | raised | sized
}

/// Returns whether an annotation is not copied between Deployment and ReplicaSet. Models `skipCopyAnnotation`.
fn skip_copy_annotation(key: &str) -> bool {
    let own = [
        LAST_APPLIED_CONFIG_ANNOTATION,
        REVISION_ANNOTATION,
        REVISION_HISTORY_ANNOTATION,
        DESIRED_REPLICAS_ANNOTATION,
        MAX_REPLICAS_ANNOTATION,
        DEPRECATED_ROLLBACK_TO,
    ];
    own.contains(&key)
}

/// Returns whether anything changed. Models `copyDeploymentAnnotationsToReplicaSet`.
fn copy_deployment_annotations_to_replica_set(deployment: &Deployment, rs: &mut ReplicaSet) -> bool {
    let mut changed = false;
    for (key, value) in &*deployment.metadata.annotations {
        if !skip_copy_annotation(key) && rs.metadata.annotations.get(key) != Some(value) {
            rs.metadata.annotate(key, value.as_str());
            changed = true;
        }
    }
    changed
}

/// Replaces the Deployment's annotations with those of the ReplicaSet that it is rolled back to. Models
/// `SetDeploymentAnnotationsTo`.
pub fn set_deployment_annotations_to(deployment: &mut Deployment, rollback_to: &ReplicaSet) {
    let own = deployment.metadata.annotations.iter().filter(|(key, _)| skip_copy_annotation(key));
    let theirs = rollback_to.metadata.annotations.iter().filter(|(key, _)| !skip_copy_annotation(key));
    let all: Labels = own.chain(theirs).map(|(key, value)| (key.clone(), value.clone())).collect();
    deployment.metadata.annotations = Rc::new(all);
}

/// Models `GetDesiredReplicasAnnotation`.
pub fn get_desired_replicas_annotation(rs: &ReplicaSet) -> Option<i32> {
    get_non_negative_int32_from_annotation(&rs.metadata, DESIRED_REPLICAS_ANNOTATION)
}

/// Models `getMaxReplicasAnnotation`.
pub fn get_max_replicas_annotation(rs: &ReplicaSet) -> Option<i32> {
    get_non_negative_int32_from_annotation(&rs.metadata, MAX_REPLICAS_ANNOTATION)
}

/// Returns `None` unless the value is a number from 0 to 2147483647. Models `getNonNegativeInt32FromAnnotation`.
fn get_non_negative_int32_from_annotation(metadata: &ObjectMeta, key: &str) -> Option<i32> {
    // Unlike Rust's `parse`, Go's `ParseUint` does not accept a plus sign.
    let digits = metadata.annotation(key).filter(|value| !value.starts_with('+'))?;
    digits.parse::<u32>().ok().and_then(|number| i32::try_from(number).ok())
}

/// Returns whether anything changed. Models `SetReplicasAnnotations`.
pub fn set_replicas_annotations(rs: &mut ReplicaSet, desired_replicas: i32, max_replicas: i32) -> bool {
    let changed = replicas_annotations_need_update(rs, desired_replicas, max_replicas);
    if changed {
        rs.metadata.annotate(DESIRED_REPLICAS_ANNOTATION, desired_replicas.to_string());
        rs.metadata.annotate(MAX_REPLICAS_ANNOTATION, max_replicas.to_string());
    }
    changed
}

/// Models `ReplicasAnnotationsNeedUpdate`.
pub fn replicas_annotations_need_update(rs: &ReplicaSet, desired_replicas: i32, max_replicas: i32) -> bool {
    let differs = |key: &str, number: i32| rs.metadata.annotation(key) != Some(number.to_string().as_str());
    differs(DESIRED_REPLICAS_ANNOTATION, desired_replicas) || differs(MAX_REPLICAS_ANNOTATION, max_replicas)
}
