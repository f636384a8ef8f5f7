//! The ReplicaSet with the Deployment's current template: how it is made, and how an existing one is kept up to date.

use super::annotations::{self, REVISION_ANNOTATION};
use super::decision::{DeploymentDecision, SizeChange};
use super::history::highest_revisions;
use super::replica_sets::{POD_TEMPLATE_HASH, ReplicaSets};
use super::rolling::next_size;
use crate::object::Kind;
use ecow::{EcoString, eco_format, eco_vec};
use rollscope_api::deployment::Deployment;
use rollscope_api::labels::LabelSelector;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::names::generate_replica_set_name;
use rollscope_api::pod::PodTemplateSpec;
use rollscope_api::pod_template_hash::compute_hash_of_parts;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetSpec, ReplicaSetStatus};
use std::rc::Rc;

/// The maximum length of the annotation revision-history. It has room for about 100 revisions or more.
const HISTORY_LIMIT_CHARS: usize = 2000;

/// Returns a ReplicaSet for the Deployment's template. Its name contains the hash of the template, so no second one can be created.
pub(super) fn create(
    release: Release,
    deployment: &Deployment,
    replica_sets: &ReplicaSets,
) -> Result<(ReplicaSet, Vec<DeploymentDecision>), String> {
    let (spec, collision_count) = (&deployment.spec, deployment.status.collision_count);
    let hash = compute_hash_of_parts(release, &spec.template.metadata.to_value(), spec.template.spec.value(), collision_count);
    let (mut template, mut selector) = (PodTemplateSpec::clone(&spec.template), LabelSelector::clone(&spec.selector));
    template.metadata.label(POD_TEMPLATE_HASH, hash.as_str());
    selector.match_labels.insert(POD_TEMPLATE_HASH.to_string(), hash.clone());
    let replica_set: EcoString = match release.has(Fact::LongNamesAreCut) {
        true => generate_replica_set_name(&deployment.metadata.name, &hash).into(),
        false => eco_format!("{}-{hash}", deployment.metadata.name),
    };
    let mut metadata = ObjectMeta {
        name: replica_set.clone(),
        namespace: deployment.metadata.namespace.clone(),
        labels: template.metadata.labels.clone(),
        owner_references: eco_vec![deployment.as_controller()],
        ..ObjectMeta::default()
    };
    let [max_old_revision, _] = highest_revisions(replica_sets.old.iter());
    let revision = max_old_revision.wrapping_add(1);
    annotations::promote(deployment, &mut metadata, Some(revision), HISTORY_LIMIT_CHARS);
    annotations::note_sizes(deployment, &mut metadata);
    let size = next_size(deployment, replica_sets)?;
    let (selector, template) = (Rc::new(selector), Rc::new(template));
    let spec = ReplicaSetSpec { replicas: size.to, min_ready_seconds: spec.min_ready_seconds, selector, template };
    let mut decisions = Vec::from_iter(rollover(&replica_set, replica_sets));
    decisions.push(DeploymentDecision::NewReplicaSetCreated { replica_set, hash, collision_count, max_old_revision, revision, size });
    Ok((ReplicaSet { metadata, spec, status: ReplicaSetStatus::default() }, decisions))
}

/// Gives the new ReplicaSet, if there is one, the highest revision and the Deployment's annotations and minReadySeconds. It only needs to
/// be written if there are decisions.
pub(super) fn renew(deployment: &Deployment, replica_sets: &ReplicaSets) -> Option<(Rc<ReplicaSet>, Vec<DeploymentDecision>)> {
    let cached = replica_sets.new.as_ref()?;
    let [max_old_revision, _] = highest_revisions(replica_sets.old.iter());
    let mut renewed = ReplicaSet::clone(cached);
    renewed.spec.min_ready_seconds = deployment.spec.min_ready_seconds;
    // With a revision that is not a number, inherited annotations wait for a write that has another cause.
    let is_promoted = annotations::promote(deployment, &mut renewed.metadata, Some(max_old_revision.wrapping_add(1)), HISTORY_LIMIT_CHARS);
    let (min_ready_seconds_from, min_ready_seconds_to) = (cached.spec.min_ready_seconds, renewed.spec.min_ready_seconds);
    let [from, to] = [&**cached, &renewed].map(|version| version.metadata.annotation(REVISION_ANNOTATION).unwrap_or_default());
    let (replica_set, mut decisions) = (cached.metadata.name.clone(), Vec::new());
    if from != to {
        decisions.extend(rollover(&replica_set, replica_sets));
        decisions.push(DeploymentDecision::RevisionSet { replica_set, from: from.to_string(), to: to.to_string(), max_old_revision });
    } else if is_promoted == Some(true) || min_ready_seconds_from != min_ready_seconds_to {
        decisions.push(DeploymentDecision::NewReplicaSetUpdated { replica_set, min_ready_seconds_from, min_ready_seconds_to });
    }
    Some((Rc::new(renewed), decisions))
}

/// Counts a name that a ReplicaSet with another owner or template has taken. The count is part of the next hash.
pub(super) fn count_collision(deployment: &mut Deployment, replica_set: EcoString) -> DeploymentDecision {
    let from = deployment.status.collision_count;
    let to = *deployment.status.collision_count.insert(from.unwrap_or(0).wrapping_add(1));
    DeploymentDecision::CollisionCounted { replica_set, from, to }
}

/// Returns a decision if a new revision starts before the previous rollout is complete.
fn rollover(new: &EcoString, replica_sets: &ReplicaSets) -> Option<DeploymentDecision> {
    let old: Vec<SizeChange> = replica_sets.active_old().map(|old| SizeChange::of(old, old.spec.replicas)).collect();
    (old.len() > 1).then(|| DeploymentDecision::RolloverChoice { replica_set: new.clone(), old })
}
