//! Finds the ReplicationControllers of a Deployment by their selectors, and the new one by its hash.

use crate::controllers::deployment::replica_sets::{POD_TEMPLATE_HASH, birth};
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::Labels;
use rollscope_api::pod::PodTemplateSpec;
use rollscope_api::pod_template_hash::compute_hash_of_parts;
use rollscope_api::release::Release;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

/// Returns the Deployment whose selector is a subset of the ReplicationController's. Of several, returns the oldest, so that they do not fight.
pub fn claimant<'a>(deployments: impl Iterator<Item = &'a Rc<Deployment>>, controller: &ReplicaSet) -> Option<&'a Rc<Deployment>> {
    oldest_selecting(deployments, &controller.metadata.namespace, &controller.spec.selector.match_labels)
}

/// Returns an older Deployment that would claim all ReplicationControllers that this one creates.
pub fn older_rival<'a>(deployments: impl Iterator<Item = &'a Rc<Deployment>>, deployment: &Deployment) -> Option<&'a Rc<Deployment>> {
    let oldest = oldest_selecting(deployments, &deployment.metadata.namespace, &deployment.spec.selector.match_labels);
    oldest.filter(|oldest| oldest.metadata.uid != deployment.metadata.uid)
}

/// Returns the ReplicationController with the hash of the Deployment's template. If there are several, returns the oldest.
pub(crate) fn find_new(deployment: &Deployment, controllers: &[Rc<ReplicaSet>]) -> Option<Rc<ReplicaSet>> {
    let hash = hash(&deployment.spec.template);
    controllers.iter().filter(|controller| hash_label(controller) == Some(&hash)).min_by_key(|controller| birth(controller)).cloned()
}

/// Returns the label `pod-template-hash` that new Pods get.
pub fn hash_label(controller: &ReplicaSet) -> Option<&String> {
    controller.spec.template.metadata.labels.get(POD_TEMPLATE_HASH)
}

/// Hashes a template without its label `pod-template-hash`, so that a Deployment can take the template of an old ReplicationController.
pub(super) fn hash(template: &PodTemplateSpec) -> String {
    let mut metadata = template.metadata.clone();
    Rc::make_mut(&mut metadata.labels).remove(POD_TEMPLATE_HASH);
    compute_hash_of_parts(Release::Proposal, &metadata.to_value(), template.spec.value(), None)
}

fn oldest_selecting<'a>(all: impl Iterator<Item = &'a Rc<Deployment>>, namespace: &str, labels: &Labels) -> Option<&'a Rc<Deployment>> {
    let selects = |deployment: &&Rc<Deployment>| deployment.metadata.namespace == namespace && deployment.spec.selector.matches(labels);
    all.filter(selects).min_by_key(|deployment| deployment.metadata.uid)
}
