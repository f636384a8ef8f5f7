//! Deletion of objects: at once, after a grace period, or once their finalizers are gone.
//!
//! Models `Store.Delete` and the part of `Store.Update` that completes a deletion (k8s.io/apiserver/pkg/registry/generic),
//! `rest.BeforeDelete` and `podStrategy.CheckGracefulDelete`. Only Pods have a grace period.

use super::ApiServer;
use super::request::{DeleteOptions, Propagation};
use crate::object::{Object, Resource};
use rollscope_api::errors::ApiError;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::pod::Pod;
use rollscope_api::time::Time;

/// Makes the garbage collector delete dependents first. Models `FinalizerDeleteDependents`.
pub(crate) const FOREGROUND_DELETION: &str = "foregroundDeletion";

/// Makes the garbage collector orphan dependents. Models `FinalizerOrphanDependents`.
pub(crate) const ORPHAN: &str = "orphan";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Deletion {
    /// The object is deleted. Holds its last state.
    Gone(Object),
    /// The object still exists and has a deletionTimestamp.
    Pending(Object),
}

/// Deletes an object, or sets its deletionTimestamp if it has a grace period or finalizers. Fails with NotFound, or with
/// Conflict if the UID does not match. Models `Store.Delete`.
pub(crate) fn delete_object(server: &mut ApiServer, resource: Resource, key: &str, options: &DeleteOptions) -> Result<Deletion, ApiError> {
    let info = resource.info();
    let name = key.rsplit('/').next().unwrap_or(key);
    let old = server.store().get(resource, key).cloned().ok_or_else(|| ApiError::not_found(&info.group_resource(), name))?;
    let found = old.metadata().uid;
    if let Some(uid) = options.uid.filter(|uid| *uid != found) {
        let message = format!(
            "the UID in the precondition ({uid}) does not match the UID in record ({found}). The object might have been deleted and then \
             recreated"
        );
        return Err(ApiError::conflict_because(&info.group_kind(), name, &message));
    }
    let now = server.now().api();
    let mut new = old.clone();
    let grace = match before_delete(&mut new, options.grace_period_seconds, now) {
        BeforeDelete::AlreadyDeleting => return Ok(Deletion::Pending(old)),
        BeforeDelete::Graceful(seconds) => Some(seconds),
        BeforeDelete::AtOnce => None,
    };
    set_deletion_finalizers(new.metadata_mut(), options.propagation);
    let kept = !new.metadata().finalizers.is_empty();
    if grace.is_none() && kept {
        mark_as_deleting(new.metadata_mut(), now);
    }
    let stays = kept || grace.is_some_and(|seconds| seconds > 0);
    if options.dry_run {
        return Ok(if stays { Deletion::Pending(new) } else { Deletion::Gone(new) });
    }
    // A grace period of zero is written before the object is deleted, so watches show both changes.
    let last = if kept || grace.is_some() { server.replace_object(resource, &old, new) } else { old.clone() };
    if stays {
        return Ok(Deletion::Pending(last));
    }
    let change = server.commit(resource, old.metadata().key(), None);
    Ok(Deletion::Gone(change.old.clone().unwrap_or(last)))
}

/// Removes a finalizer, and deletes the object if it was only waiting for that. Models `Store.Update` with
/// `ShouldDeleteDuringUpdate`.
pub(crate) fn remove_finalizer(server: &mut ApiServer, resource: Resource, key: &str, finalizer: &str) {
    let Some(old) = server.store().get(resource, key).cloned() else { return };
    let mut new = old.clone();
    new.metadata_mut().finalizers.retain(|other| other != finalizer);
    if should_delete_during_update(new.metadata(), old.metadata()) {
        server.commit(resource, old.metadata().key(), None);
    } else {
        server.replace_object(resource, &old, new);
    }
}

/// Returns whether an update removes the last finalizer of an object that is being deleted. Models
/// `ShouldDeleteDuringUpdate`.
pub(crate) fn should_delete_during_update(new: &ObjectMeta, old: &ObjectMeta) -> bool {
    let emptied = new.finalizers.is_empty() && !old.finalizers.is_empty();
    emptied && old.deletion_timestamp.is_some() && old.deletion_grace_period_seconds.is_none_or(|seconds| seconds == 0)
}

enum BeforeDelete {
    /// Deletes after this many seconds.
    Graceful(i64),
    /// The object is being deleted already, and not later than requested now.
    AlreadyDeleting,
    /// Deletes without a grace period.
    AtOnce,
}

/// Sets a Pod's deletionTimestamp, or moves it to an earlier time. Models `rest.BeforeDelete`.
fn before_delete(object: &mut Object, grace: Option<i64>, now: Time) -> BeforeDelete {
    let grace = grace.map(|seconds| if seconds < 0 { 1 } else { seconds });
    let Object::Pod(pod) = &*object else { return BeforeDelete::AtOnce };
    let Some(due) = pod.metadata.deletion_timestamp else {
        let seconds = check_graceful_delete(pod, grace);
        let metadata = object.metadata_mut();
        metadata.deletion_timestamp = Some(Time(now.0.saturating_add(seconds)));
        metadata.deletion_grace_period_seconds = Some(seconds);
        metadata.generation += i64::from(metadata.generation > 0);
        return BeforeDelete::Graceful(seconds);
    };
    let current = pod.metadata.deletion_grace_period_seconds.unwrap_or(0);
    if current == 0 {
        return BeforeDelete::AtOnce;
    }
    let Some(mut seconds) = grace.filter(|seconds| *seconds < current) else { return BeforeDelete::AlreadyDeleting };
    let mut earlier = Time(due.0 - current + seconds);
    if earlier < now {
        earlier = now;
        seconds = seconds.min(1);
    }
    let metadata = object.metadata_mut();
    metadata.deletion_timestamp = Some(earlier);
    metadata.deletion_grace_period_seconds = Some(seconds);
    BeforeDelete::Graceful(seconds)
}

/// Returns the grace period of a Pod in seconds: 0 if it is unbound or has ended. Models `podStrategy.CheckGracefulDelete`.
fn check_graceful_delete(pod: &Pod, grace: Option<i64>) -> i64 {
    if pod.node_name.is_empty() || pod.has_ended() {
        return 0;
    }
    match grace.unwrap_or_else(|| pod.spec.termination_grace_period_seconds()) {
        ..0 => 1,
        seconds => seconds,
    }
}

/// Adds the finalizer that tells the garbage collector what to do with dependents. Models
/// `deletionFinalizersForGarbageCollection`.
fn set_deletion_finalizers(metadata: &mut ObjectMeta, propagation: Propagation) {
    metadata.finalizers.retain(|finalizer| finalizer != ORPHAN && finalizer != FOREGROUND_DELETION);
    match propagation {
        Propagation::Background => {}
        Propagation::Foreground => metadata.finalizers.push(FOREGROUND_DELETION.to_string()),
        Propagation::Orphan => metadata.finalizers.push(ORPHAN.to_string()),
    }
}

/// Marks an object as being deleted that only its finalizers keep. Models `markAsDeleting`.
fn mark_as_deleting(metadata: &mut ObjectMeta, now: Time) {
    if metadata.deletion_timestamp.is_none() && metadata.generation > 0 {
        metadata.generation += 1;
    }
    metadata.deletion_timestamp = Some(metadata.deletion_timestamp.map_or(now, |at| at.min(now)));
    metadata.deletion_grace_period_seconds = Some(0);
}
