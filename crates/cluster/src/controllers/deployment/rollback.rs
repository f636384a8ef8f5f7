//! Rollbacks that old clients request with an annotation. `kubectl rollout undo` changes the template itself instead.
//! Models pkg/controller/deployment/rollback.go.

use super::decision::DeploymentDecision;
use super::sync::get_all_replica_sets_and_sync_revision;
use super::util::annotations::{DEPRECATED_ROLLBACK_TO, set_deployment_annotations_to};
use super::util::replica_sets::{equal_ignore_hash, set_from_replica_set_template};
use super::util::revisions::{last_revision, revision};
use super::{record_decision, record_event};
use crate::cluster::Cluster;
use crate::controllers::{Controller, SyncError};
use rollscope_api::deployment::Deployment;
use rollscope_api::go_text::quote;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

const ROLLBACK_REVISION_NOT_FOUND: &str = "DeploymentRollbackRevisionNotFound";
const ROLLBACK_TEMPLATE_UNCHANGED: &str = "DeploymentRollbackTemplateUnchanged";
const ROLLBACK_DONE: &str = "DeploymentRollback";

/// Rolls the Deployment back to a revision, or to the previous one if `to` is 0, and removes the annotation. Models
/// `rollback`.
pub(super) fn rollback(cluster: &mut Cluster, d: &mut Deployment, rs_list: &[Rc<ReplicaSet>], to: i64) -> Result<(), SyncError> {
    let all_rss = get_all_replica_sets_and_sync_revision(cluster, d, rs_list, true)?.all();
    let wanted = if to == 0 { last_revision(&all_rss) } else { to };
    if wanted == 0 {
        return report_missing_revision(cluster, d, wanted, "Unable to find last revision.");
    }
    match all_rss.iter().find(|rs| revision(rs) == Ok(wanted)) {
        Some(rs) => rollback_to_template(cluster, d, rs, wanted),
        None => report_missing_revision(cluster, d, wanted, "Unable to find the revision to rollback to."),
    }
}

fn report_missing_revision(cluster: &mut Cluster, d: &mut Deployment, revision: i64, message: &str) -> Result<(), SyncError> {
    record_decision(cluster, d, "rollback", DeploymentDecision::RollbackRevisionNotFound { revision });
    record_event(cluster, d, "Warning", ROLLBACK_REVISION_NOT_FOUND, message.to_string());
    update_deployment_and_clear_rollback_to(cluster, d)
}

/// Copies template and annotations of the ReplicaSet to the Deployment. Models `rollbackToTemplate`.
fn rollback_to_template(cluster: &mut Cluster, d: &mut Deployment, rs: &ReplicaSet, revision: i64) -> Result<(), SyncError> {
    let replica_set = rs.metadata.name.clone();
    if equal_ignore_hash(&d.spec.template, &rs.spec.template) {
        record_decision(cluster, d, "rollbackToTemplate", DeploymentDecision::RollbackTemplateUnchanged { revision, replica_set });
        let message = format!("The rollback revision contains the same template as current deployment {}", quote(&d.metadata.name));
        record_event(cluster, d, "Warning", ROLLBACK_TEMPLATE_UNCHANGED, message);
        return update_deployment_and_clear_rollback_to(cluster, d);
    }
    record_decision(cluster, d, "rollbackToTemplate", DeploymentDecision::RolledBack { revision, replica_set });
    set_from_replica_set_template(d, &rs.spec.template);
    set_deployment_annotations_to(d, rs);
    update_deployment_and_clear_rollback_to(cluster, d)?;
    let message = format!("Rolled back deployment {} to revision {revision}", quote(&d.metadata.name));
    record_event(cluster, d, "Normal", ROLLBACK_DONE, message);
    Ok(())
}

/// Models `updateDeploymentAndClearRollbackTo`.
fn update_deployment_and_clear_rollback_to(cluster: &mut Cluster, d: &mut Deployment) -> Result<(), SyncError> {
    Rc::make_mut(&mut d.metadata.annotations).remove(DEPRECATED_ROLLBACK_TO);
    cluster.update_deployment(Controller::Deployment, d.clone()).map(drop)
}

/// Returns the requested revision, or `None` if the annotation is missing or not a number. Models `getRollbackTo`.
pub(super) fn get_rollback_to(d: &Deployment) -> Option<i64> {
    d.metadata.annotation(DEPRECATED_ROLLBACK_TO)?.parse().ok()
}
