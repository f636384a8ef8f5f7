//! The rules that all owners share: which objects they keep, adopt or release, and which changes of such objects wake them.
//!
//! Corresponds to `ClaimObject` (pkg/controller/controller_ref_manager.go) and to the controllers' event handlers.

use super::caches::Caches;
use super::workqueue::WorkQueue;
use crate::object::Kind;
use rollscope_api::labels::LabelSelector;
use rollscope_api::meta::ObjectMeta;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Claim {
    Keep,
    Adopt,
    Release,
    Ignore,
}

/// Decides what an owner does about an object in its namespace. An owner that is being deleted neither adopts nor releases.
pub(super) fn claim(owner: &ObjectMeta, selector: &LabelSelector, object: &ObjectMeta) -> Claim {
    let is_own = object.controller_of().map(|controller| controller.uid == owner.uid);
    match (is_own, is_own != Some(false) && selector.matches(&object.labels)) {
        (Some(true), true) => Claim::Keep,
        _ if owner.deletion_timestamp.is_some() => Claim::Ignore,
        (Some(true), false) => Claim::Release,
        (None, true) if object.deletion_timestamp.is_none() => Claim::Adopt,
        _ => Claim::Ignore,
    }
}

/// Queues the owners that a change of an object concerns: its controller before and after, and all that could newly adopt it.
pub(super) fn wake_owners<Owner: Kind>(
    [old, new]: [Option<&ObjectMeta>; 2],
    selector: fn(&Owner) -> &LabelSelector,
    caches: &Caches,
    queue: &mut WorkQueue,
) {
    let has_other_owner = old.map(ObjectMeta::controller_of) != new.map(ObjectMeta::controller_of);
    for owner in old.filter(|_| has_other_owner).into_iter().chain(new).filter_map(|object| caches.controller_of::<Owner>(object)) {
        queue.add(&owner.metadata().key());
    }
    let is_up_for_adoption = |new: &&ObjectMeta| {
        let is_news = old.map_or(new.deletion_timestamp.is_none(), |old| has_other_owner || old.labels != new.labels);
        new.controller_of().is_none() && !new.labels.is_empty() && is_news
    };
    let Some(orphan) = new.filter(is_up_for_adoption) else { return };
    for owner in caches.list::<Owner>().filter(|owner| owner.metadata().namespace == orphan.namespace) {
        if !selector(owner).is_empty() && selector(owner).matches(&orphan.labels) {
            queue.add(&owner.metadata().key());
        }
    }
}
