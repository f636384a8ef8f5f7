//! The history of a Deployment: deletes its oldest revisions, and rolls back to one of them.
//!
//! Only old clients ask the controller for a rollback, with an annotation. `kubectl rollout undo` changes the template itself.

use super::annotations::{ROLLBACK_TO_ANNOTATION, is_inherited, revision};
use super::decision::{DeploymentDecision, StillNeeded};
use super::replica_sets::{POD_TEMPLATE_HASH, ReplicaSets, birth, is_same_template};
use crate::apiserver::clients::Reason;
use crate::sort;
use rollscope_api::deployment::Deployment;
use rollscope_api::go_text::quote;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// Deletes old ReplicaSets beyond revisionHistoryLimit, unless they are in use.
///
/// With a limit of 10 and 12 old ReplicaSets, checks the two with the lowest revisions.
pub fn clean_up(deployment: &Deployment, replica_sets: &ReplicaSets) -> Option<DeploymentDecision> {
    let limit = deployment.spec.revision_history_limit?;
    let kept: Vec<_> = replica_sets.old.iter().filter(|old| old.metadata.deletion_timestamp.is_none()).collect();
    let old = kept.len() as i32;
    let surplus = Some(old.wrapping_sub(limit)).filter(|&surplus| surplus > 0)?;
    let usage = |old: &&Rc<ReplicaSet>| StillNeeded {
        replica_set: old.metadata.name.clone(),
        replicas: old.spec.replicas,
        status_replicas: old.status.replicas,
        unobserved: old.metadata.generation > old.status.observed_generation,
    };
    let (unused, needed): (Vec<_>, _) = lowest_revisions(&kept, surplus as usize)
        .iter()
        .map(usage)
        .partition(|usage| usage.replicas == 0 && usage.status_replicas == 0 && !usage.unobserved);
    let deleted = unused.into_iter().map(|usage| usage.replica_set).collect();
    Some(DeploymentDecision::HistoryCleanedUp { limit, old, surplus, deleted, needed })
}

/// Returns the `count` ReplicaSets with the lowest revisions. Age decides between equal ones, and if a revision is not a number.
pub fn lowest_revisions<'a>(replica_sets: &[&'a Rc<ReplicaSet>], count: usize) -> Vec<&'a Rc<ReplicaSet>> {
    sort::first(replica_sets, count, &|a, b| match revision(a).zip(revision(b)) {
        Some((first, second)) if first != second => first < second,
        _ => birth(a) < birth(b),
    })
}

/// Returns the highest revision and the one before it. Each is at least 0.
pub fn highest_revisions<'a>(replica_sets: impl Iterator<Item = &'a Rc<ReplicaSet>>) -> [i64; 2] {
    replica_sets.filter_map(|other| revision(other)).fold([0, 0], |[first, second], next| [first.max(next), second.max(first.min(next))])
}

/// Returns the requested revision, where 0 stands for the previous one.
pub(super) fn requested_rollback(deployment: &Deployment) -> Option<i64> {
    deployment.metadata.annotation(ROLLBACK_TO_ANNOTATION)?.parse().ok()
}

/// Removes the request, and gives the Deployment the template and annotations of a revision if it can. Also returns the Event about it.
pub(super) fn roll_back(deployment: &mut Deployment, replica_sets: &ReplicaSets, requested: i64) -> (DeploymentDecision, Reason, String) {
    Rc::make_mut(&mut deployment.metadata.annotations).remove(ROLLBACK_TO_ANNOTATION);
    let wanted = if requested == 0 { highest_revisions(replica_sets.all())[1] } else { requested };
    let Some(target) = replica_sets.all().find(|other| wanted != 0 && revision(other) == Some(wanted)) else {
        let message = if wanted == 0 { "Unable to find last revision." } else { "Unable to find the revision to rollback to." };
        let decision = DeploymentDecision::RollbackRevisionNotFound { revision: wanted };
        return (decision, Reason::Warning("DeploymentRollbackRevisionNotFound"), message.to_string());
    };
    let (name, replica_set) = (quote(&deployment.metadata.name), target.metadata.name.clone());
    if is_same_template(&deployment.spec.template, &target.spec.template) {
        let message = format!("The rollback revision contains the same template as current deployment {name}");
        let decision = DeploymentDecision::RollbackTemplateUnchanged { revision: wanted, replica_set };
        return (decision, Reason::Warning("DeploymentRollbackTemplateUnchanged"), message);
    }
    deployment.spec.template = target.spec.template.clone();
    Rc::make_mut(&mut Rc::make_mut(&mut deployment.spec.template).metadata.labels).remove(POD_TEMPLATE_HASH);
    let annotations = Rc::make_mut(&mut deployment.metadata.annotations);
    annotations.retain(|key, _| !is_inherited(key));
    annotations
        .extend(target.metadata.annotations.iter().filter(|(key, _)| is_inherited(key)).map(|(key, value)| (key.clone(), value.clone())));
    let message = format!("Rolled back deployment {name} to revision {wanted}");
    (DeploymentDecision::RolledBack { revision: wanted, replica_set }, Reason::Normal("DeploymentRollback"), message)
}
