//! The annotations of a Deployment's ReplicaSets: their revision, the size that they were scaled for, and those that they inherit.

use super::bounds::ceiling;
use super::decision::DeploymentDecision;
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;

/// The revision of a ReplicaSet, or the current one of a Deployment.
pub const REVISION_ANNOTATION: &str = "deployment.kubernetes.io/revision";
/// The earlier revisions of a ReplicaSet, separated by commas.
pub const REVISION_HISTORY_ANNOTATION: &str = "deployment.kubernetes.io/revision-history";
/// The Deployment's replicas when the ReplicaSet was last scaled. If they differ now, the Deployment has been scaled.
pub const DESIRED_REPLICAS_ANNOTATION: &str = "deployment.kubernetes.io/desired-replicas";
/// The Deployment's replicas + maxSurge when the ReplicaSet was last scaled. Proportional scaling needs it.
pub const MAX_REPLICAS_ANNOTATION: &str = "deployment.kubernetes.io/max-replicas";
/// Requests a rollback from the controller.
pub(super) const ROLLBACK_TO_ANNOTATION: &str = "deprecated.deployment.rollback.to";

/// Returns whether an annotation is copied between a Deployment and its ReplicaSets.
pub(super) fn is_inherited(key: &str) -> bool {
    let own = [REVISION_ANNOTATION, REVISION_HISTORY_ANNOTATION, DESIRED_REPLICAS_ANNOTATION, MAX_REPLICAS_ANNOTATION];
    !own.contains(&key) && ![ROLLBACK_TO_ANNOTATION, "kubectl.kubernetes.io/last-applied-configuration"].contains(&key)
}

/// Returns 0 if there is no revision, and `None` if it is not a number.
pub fn revision(replica_set: &ReplicaSet) -> Option<i64> {
    replica_set.metadata.annotation(REVISION_ANNOTATION).map_or(Some(0), |text| text.parse().ok())
}

/// Reads one of the two size annotations. Returns `None` unless it is a number from 0 to 2147483647, without a sign.
///
/// 1.31 takes any number of 64 bits, and keeps the lower 32.
pub fn size(release: Release, replica_set: &ReplicaSet, key: &str) -> Option<i32> {
    let text = replica_set.metadata.annotation(key)?;
    if !release.has(Fact::SizeAnnotationsAreChecked) {
        return Some(text.parse::<i64>().ok()? as i32);
    }
    text.parse().ok().filter(|_| text.starts_with(|first: char| first.is_ascii_digit()))
}

/// Notes the size of the Deployment in one of its ReplicaSets. Returns whether that changes anything.
pub fn note_sizes(deployment: &Deployment, metadata: &mut ObjectMeta) -> bool {
    let sizes = [(DESIRED_REPLICAS_ANNOTATION, deployment.spec.replicas), (MAX_REPLICAS_ANNOTATION, ceiling(&deployment.spec))];
    sizes.into_iter().fold(false, |changed, (key, size)| set(metadata, key, &size.to_string()) | changed)
}

/// Returns the update that gives a ReplicaSet the size from a decision, or `None` if there is nothing to write. Only proportional scaling
/// writes the size annotations alone.
pub fn resized(deployment: &Deployment, replica_set: &ReplicaSet, to: i32, decision: &DeploymentDecision) -> Option<ReplicaSet> {
    let has_other_size = replica_set.spec.replicas != to;
    if !has_other_size && !matches!(decision, DeploymentDecision::ProportionalScaling { .. }) {
        return None;
    }
    let mut update = replica_set.clone();
    update.spec.replicas = to;
    (note_sizes(deployment, &mut update.metadata) || has_other_size).then_some(update)
}

/// Makes a ReplicaSet the Deployment's new one: it inherits annotations, and gets the revision unless its own is higher. Returns whether
/// that changes anything, or `None` if its revision is not a number.
///
/// The revision that it had joins its history, which loses its oldest entries beyond `history_limit` characters. With a limit of 5, `1,3`
/// and 7 give `1,3,7`, and then 8 gives `3,7,8`. Corresponds to `SetNewReplicaSetAnnotations`.
pub fn promote(deployment: &Deployment, metadata: &mut ObjectMeta, revision: Option<i64>, history_limit: usize) -> Option<bool> {
    let inherited = deployment.metadata.annotations.iter().filter(|(key, _)| is_inherited(key));
    let has_inherited = inherited.fold(false, |changed, (key, value)| set(metadata, key, value) | changed);
    let own = metadata.annotation(REVISION_ANNOTATION);
    if own.filter(|text| !text.is_empty()).map_or(Some(0), |text| text.parse().ok())? >= revision? {
        return Some(has_inherited);
    }
    let history = metadata.annotation(REVISION_HISTORY_ANNOTATION).unwrap_or_default();
    if let Some(longer) = own.and_then(|own| extend_history(history, own, history_limit)) {
        metadata.annotate(REVISION_HISTORY_ANNOTATION, longer);
    }
    metadata.annotate(REVISION_ANNOTATION, revision?.to_string());
    Some(true)
}

/// Returns the longest tail of the extended history that fits, if any does. A history that begins with an empty entry starts anew.
fn extend_history(history: &str, revision: &str, limit: usize) -> Option<String> {
    if history.is_empty() || history.starts_with(',') {
        return Some(revision.to_string());
    }
    let whole = format!("{history},{revision}");
    let mut tails = std::iter::successors(Some(whole.as_str()), |tail| Some(tail.split_once(',')?.1));
    tails.find(|tail| tail.len() <= limit).map(str::to_string)
}

/// Returns whether the annotation changes. Shared annotations are only copied then.
fn set(metadata: &mut ObjectMeta, key: &str, value: &str) -> bool {
    let differs = metadata.annotation(key) != Some(value);
    if differs {
        metadata.annotate(key, value);
    }
    differs
}
