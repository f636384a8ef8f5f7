//! Builds the view of a ReplicaSet and its Pods.

use super::{PodView, ReplicaSetView, ViewContext, pod_view};
use crate::format::pod_count;
use crate::pod_state::PodState;
use crate::rollout::{hue, revision, version};
use crate::set_kind::SetKind;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::controllers::deployment::replica_sets::POD_TEMPLATE_HASH;
use rollscope_cluster::trace::Step;
use rollscope_words::Language;
use std::rc::Rc;

pub(super) fn replica_set_view(
    context: ViewContext<'_>,
    min_ready_seconds: i32,
    is_new: bool,
    rs: &ReplicaSet,
    pods: &[&Rc<Pod>],
) -> ReplicaSetView {
    let action = context.last_action.filter(|step| concerns(step, rs));
    let is_chosen = |pod: &Pod| action.is_some_and(|step| created_or_deleted(step, &pod.metadata));
    let min_ready_seconds = min_ready_seconds.max(0) as u32;
    let view = |pod: &&Rc<Pod>| pod_view(context.cluster, pod, min_ready_seconds, is_chosen(pod));
    let mut pods: Vec<PodView> = pods.iter().filter_map(view).collect();
    sort_pods(&mut pods);
    let image = context.cluster.main_container().image_of_replica_set(rs).to_string();
    let available = match rs.metadata.is_first_design {
        true => pods.iter().filter(|pod| pod.state == PodState::Available).count() as u32,
        false => rs.status.available_replicas.max(0) as u32,
    };
    let labels = if rs.metadata.is_first_design { &rs.spec.template.metadata.labels } else { &rs.metadata.labels };
    ReplicaSetView {
        kind: SetKind::of(context.cluster.release()),
        name: rs.metadata.name.to_string(),
        hash: labels.get(POD_TEMPLATE_HASH).cloned().unwrap_or_default(),
        revision: revision(context.cluster, &rs.metadata),
        hue: hue(context.cluster, &rs.metadata),
        // Set once all ReplicaSets of the Deployment are known.
        tag: String::new(),
        marked: 0..0,
        version: version(&image),
        is_new,
        image,
        desired: rs.spec.replicas.max(0) as u32,
        current: rs.status.replicas.max(0) as u32,
        ready: rs.status.ready_replicas.max(0) as u32,
        available,
        terminating: pods.iter().filter(|pod| pod.state == PodState::Terminating).count() as u32,
        trouble: trouble(&pods, context.language),
        pods: pods.into(),
    }
}

/// Sorts Pods as they are drawn. The sort is stable, so that a Pod keeps its place among Pods of the same state.
pub(super) fn sort_pods(pods: &mut [PodView]) {
    pods.sort_by_key(|pod| (pod.state, pod.seconds_left));
}

/// Returns whether the ReplicaSet was synced in a step, or was the subject of a decision in it.
fn concerns(step: &Step, rs: &ReplicaSet) -> bool {
    let key = rs.metadata.key();
    step.key == key || step.decisions.iter().any(|decision| *decision.object == *key)
}

/// Returns whether the Pod was created, or its deletion requested, at the time of the step. The step must concern its ReplicaSet.
fn created_or_deleted(step: &Step, pod: &ObjectMeta) -> bool {
    let at = step.at.api();
    // The deletion timestamp is when the grace period ends.
    let deletion_requested_at = pod.deletion_timestamp.map(|end| end.0 - pod.deletion_grace_period_seconds.unwrap_or(0));
    pod.creation_timestamp == Some(at) || deletion_requested_at == Some(at.0)
}

fn trouble(pods: &[PodView], language: Language) -> Option<String> {
    let failing: Vec<&PodView> = pods.iter().filter(|pod| pod.state.is_trouble()).collect();
    let first = failing.first()?;
    // STATUS does not name the trouble while a Pod waits for a volume, or runs between two failures.
    let is_named = !matches!(&*first.status, "Pending" | "ContainerCreating" | "Running") && !first.status.contains('/');
    let reason = if is_named { &first.status } else { first.state.word(language) };
    Some(language.say("{}: {}", &[&pod_count(failing.len() as u32, language), &reason]))
}
