//! Takes over a ReplicationController that was made by hand: its template gets the hash, then its Pods, and then its selector.
//!
//! In any other order, it would lose Pods and replace them. The next step follows from the objects alone, so a crash does no harm.

use super::selection::{hash, hash_label};
use crate::controllers::caches::PodIndex;
use crate::controllers::deployment::replica_sets::POD_TEMPLATE_HASH;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

pub(super) enum Step {
    LabelTemplate,
    /// The replication manager has not seen the template yet, and may still create Pods without the label.
    Wait,
    LabelPods(Vec<Rc<Pod>>),
    ExtendSelector,
}

/// Returns the hash to add, and the next step. `None` if the selector has a hash already.
pub(super) fn next_step(controller: &ReplicaSet, pods: &PodIndex) -> Option<(String, Step)> {
    if controller.spec.selector.match_labels.contains_key(POD_TEMPLATE_HASH) {
        return None;
    }
    let hash = hash(&controller.spec.template);
    let groups = pods.groups_of(controller.metadata.uid).filter(|(key, _)| key.labels.get(POD_TEMPLATE_HASH) != Some(&hash));
    let unlabelled: Vec<Rc<Pod>> = groups.flat_map(|(_, group)| group.pods.values().cloned()).collect();
    let step = if hash_label(controller) != Some(&hash) {
        Step::LabelTemplate
    } else if controller.status.observed_generation < controller.metadata.generation {
        Step::Wait
    } else if unlabelled.is_empty() {
        Step::ExtendSelector
    } else {
        Step::LabelPods(unlabelled)
    };
    Some((hash, step))
}
