//! Stand-ins for the ReplicaSets and Pods that a status counts and a snapshot lacks. Without them, the controllers would begin a rollout.

use super::objects::derived_uid;
use super::workload::Members;
use super::{ASSUMED, is_stand_in};
use crate::apiserver::store::key;
use crate::controllers::deployment::annotations::{REVISION_ANNOTATION, note_sizes};
use crate::controllers::deployment::conditions::{COMPLETE, PROGRESSING, find};
use crate::controllers::deployment::replica_sets::{POD_TEMPLATE_HASH, is_same_template};
use crate::object::{Kind, Resource};
use ecow::{EcoString, eco_vec};
use rollscope_api::deployment::{Deployment, DeploymentStrategy};
use rollscope_api::labels::LabelSelector;
use rollscope_api::meta::{ObjectMeta, OwnerReference};
use rollscope_api::pod::{Pod, PodCondition, PodPhase, PodSpec, PodStatus, PodTemplateSpec};
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetCondition, ReplicaSetSpec, ReplicaSetStatus};
use rollscope_api::time::Time;
use rollscope_api::value::{Data, Value};
use std::rc::Rc;

/// The most stand-ins for Pods in one snapshot. A status may claim any number.
pub(super) const MOST_PODS: i32 = 20_000;
/// The node of stand-ins for Pods.
pub(super) const SOME_NODE: &str = "assumed-node";

/// Returns the metadata of a stand-in.
pub(super) fn metadata(resource: Resource, namespace: &str, name: &str, created: Option<Time>) -> ObjectMeta {
    let (stored_key, namespace, name) = (key(namespace, name), namespace.into(), name.into());
    let uid = derived_uid(resource.info().kind, &stored_key);
    let mut metadata =
        ObjectMeta { name, namespace, stored_key, uid, resource_version: 1, creation_timestamp: created, ..Default::default() };
    metadata.annotate(ASSUMED, "true");
    metadata
}

/// `room` is the number of stand-ins for Pods that may still be made.
pub(super) fn complete(members: &mut Members, now: Time, room: &mut i32) {
    add_owners_of_pods(members, now);
    let Deployment { metadata, status, .. } = &members.deployment;
    if status.observed_generation >= metadata.generation && status.observed_generation > 0 {
        ensure_new(members);
    }
    add_rest_of_old(members);
    for replica_set in &members.replica_sets {
        let added = lacking_pods(replica_set, &members.pods, now, room);
        members.pods.extend(added);
    }
}

/// Adds the ReplicaSets that Pods name as their owners, with the images of these Pods. They count as old until one is found to be new.
fn add_owners_of_pods(Members { deployment, replica_sets, pods }: &mut Members, now: Time) {
    for pod in &*pods {
        let Some(owner) = pod.metadata.controller_of().filter(|owner| replica_sets.iter().all(|it| it.metadata.uid != owner.uid)) else {
            continue;
        };
        let active = pods.iter().filter(|other| other.is_active() && other.metadata.controller_of() == Some(owner));
        let ready = active.clone().filter(|pod| pod.is_ready());
        let is_available = |pod: &&Pod| pod.ready_since().unwrap_or_default().0 + i64::from(deployment.spec.min_ready_seconds) <= now.0;
        let counts = [active.count(), ready.clone().count(), ready.filter(is_available).count()].map(|count| count as i32);
        let mut replica_set = old_replica_set(deployment, &owner.name, counts);
        (replica_set.metadata.uid, replica_set.metadata.creation_timestamp) = (owner.uid, pod.metadata.creation_timestamp);
        Rc::make_mut(&mut replica_set.spec.template).spec = with_images_of(pod, &deployment.spec.template.spec);
        replica_sets.push(replica_set);
    }
}

fn with_images_of(pod: &Pod, spec: &PodSpec) -> Rc<PodSpec> {
    let mut spec = spec.value().clone();
    if let Data::List(containers) = &mut spec.entry("containers").data {
        for container in containers {
            let same = pod.spec.containers().iter().find(|other| other.name == container.text("name"));
            same.into_iter().for_each(|same| container.set("image", Value::from(same.image.as_str())));
        }
    }
    Rc::new(PodSpec::new(spec))
}

/// Sees to it that a ReplicaSet has the template of the Deployment, if the controller must have created one.
///
/// The templates of a real pair may differ here, for example if somebody has removed a password from only one of them.
fn ensure_new(Members { deployment, replica_sets, pods }: &mut Members) {
    let (spec, status) = (&deployment.spec, &deployment.status);
    let has_old_pods = status.replicas > 0 || status.terminating_replicas > Some(0) || pods.iter().any(|pod| !pod.has_ended());
    let waits =
        spec.paused || deployment.metadata.deletion_timestamp.is_some() || (spec.strategy == DeploymentStrategy::Recreate && has_old_pods);
    if (waits && status.updated_replicas == 0) || replica_sets.iter().any(|it| is_same_template(&it.spec.template, &spec.template)) {
        return;
    }
    let is_current = status.updated_replicas > 0 || spec.replicas == 0 || !COMPLETE.holds(status);
    let named = find(status, PROGRESSING).and_then(|it| it.message.strip_prefix("ReplicaSet ").or(it.message.split("replica set ").nth(1)));
    let named = named.and_then(|rest| rest.split('"').nth(1)).filter(|_| is_current);
    let revision = deployment.metadata.annotation(REVISION_ANNOTATION);
    let is_new = |it: &ReplicaSet| match named {
        Some(name) => it.metadata.name == name,
        None if is_stand_in(&it.metadata) => it.spec.template.spec == spec.template.spec,
        None => is_current && revision.is_some() && it.metadata.annotation(REVISION_ANNOTATION) == revision,
    };
    let index = replica_sets.iter().position(is_new).unwrap_or_else(|| {
        let name = named.map_or_else(|| format!("{}-new", deployment.metadata.name), str::to_string);
        let old = status.replicas.saturating_sub(status.updated_replicas).max(0);
        let counts = [status.replicas, status.ready_replicas, status.available_replicas].map(|all| all.saturating_sub(old).max(0));
        replica_sets.push(old_replica_set(deployment, &name, counts));
        replica_sets.len() - 1
    });
    make_new(&mut replica_sets[index], deployment);
}

fn make_new(replica_set: &mut ReplicaSet, deployment: &Deployment) {
    let (status, mut template) = (&deployment.status, PodTemplateSpec::clone(&deployment.spec.template));
    replica_set
        .spec
        .template
        .metadata
        .labels
        .get(POD_TEMPLATE_HASH)
        .into_iter()
        .for_each(|hash| template.metadata.label(POD_TEMPLATE_HASH, hash));
    replica_set.spec.template = Rc::new(template);
    if !is_stand_in(&replica_set.metadata) {
        return;
    }
    replica_set.metadata.annotate(REVISION_ANNOTATION, revision_of(deployment).to_string());
    // The status counts the Pods that all ReplicaSets ask for, and those that the old ones have.
    let [available, unavailable, all, updated] =
        [status.available_replicas, status.unavailable_replicas, status.replicas, status.updated_replicas].map(i64::from);
    replica_set.spec.replicas = (available + unavailable - all + updated).clamp(0, deployment.spec.replicas.into()) as i32;
    replica_set.status.replicas = replica_set.status.replicas.max(status.updated_replicas);
    replica_set.status.conditions.extend(find(status, "ReplicaFailure").map(|it| ReplicaSetCondition {
        kind: it.kind.clone(),
        status: it.status.clone(),
        last_transition_time: it.last_transition_time,
        reason: it.reason.clone(),
        message: it.message.clone(),
    }));
}

/// Adds one ReplicaSet for the old Pods that the Deployment counts, unless there are old ones.
fn add_rest_of_old(Members { deployment, replica_sets, .. }: &mut Members) {
    let status = &deployment.status;
    if replica_sets.iter().all(|it| is_same_template(&it.spec.template, &deployment.spec.template)) {
        let rest = |all: i32, of: fn(&ReplicaSetStatus) -> i32| {
            replica_sets.iter().fold(all, |rest, it| rest.saturating_sub(of(&it.status))).max(0)
        };
        let old = rest(status.replicas, |it| it.replicas);
        let is_observed = status.observed_generation >= deployment.metadata.generation;
        let counts =
            [old, rest(status.ready_replicas, |it| it.ready_replicas), rest(status.available_replicas, |it| it.available_replicas)];
        if old > 0 && (status.replicas > status.updated_replicas || (!is_observed && replica_sets.is_empty())) {
            replica_sets.push(old_replica_set(
                deployment,
                &format!("{}-old", deployment.metadata.name),
                counts.map(|count| count.min(old)),
            ));
        }
    }
}

/// Returns a ReplicaSet whose template differs from that of the Deployment by an annotation.
fn old_replica_set(deployment: &Deployment, name: &str, [replicas, ready_replicas, available_replicas]: [i32; 3]) -> ReplicaSet {
    let (spec, hash) = (&deployment.spec, name.rsplit('-').next().unwrap_or(name));
    let (mut template, mut selector) = (PodTemplateSpec::clone(&spec.template), LabelSelector::clone(&spec.selector));
    template.metadata.label(POD_TEMPLATE_HASH, hash);
    template.metadata.annotate(ASSUMED, name);
    selector.match_labels.insert(POD_TEMPLATE_HASH.to_string(), hash.to_string());
    let mut metadata = metadata(Resource::ReplicaSets, &deployment.metadata.namespace, name, deployment.metadata.creation_timestamp);
    (metadata.labels, metadata.owner_references, metadata.generation) =
        (template.metadata.labels.clone(), eco_vec![deployment.as_controller()], 1);
    let is_behind = deployment.status.observed_generation < deployment.metadata.generation;
    let was_last = is_behind || (deployment.status.updated_replicas == 0 && (spec.paused || COMPLETE.holds(&deployment.status)));
    metadata.annotate(REVISION_ANNOTATION, (revision_of(deployment) - i64::from(!was_last)).to_string());
    note_sizes(deployment, &mut metadata);
    let spec =
        ReplicaSetSpec { replicas, min_ready_seconds: spec.min_ready_seconds, selector: Rc::new(selector), template: Rc::new(template) };
    let status = ReplicaSetStatus { replicas, ready_replicas, available_replicas, observed_generation: 1, ..ReplicaSetStatus::default() };
    ReplicaSet { metadata, spec, status }
}

fn revision_of(deployment: &Deployment) -> i64 {
    deployment.metadata.annotation(REVISION_ANNOTATION).and_then(|text| text.parse::<u32>().ok()).map_or(1, i64::from)
}

/// A Pod that is being deleted may still be counted: kubectl lists ReplicaSets a moment before Pods.
fn lacking_pods(replica_set: &ReplicaSet, pods: &[Pod], now: Time, room: &mut i32) -> Vec<Pod> {
    let (owner, status) = (replica_set.as_controller(), &replica_set.status);
    let own = pods.iter().filter(|pod| !pod.has_ended() && pod.metadata.controller_of().is_some_and(|it| it.uid == owner.uid));
    let ready = own.clone().filter(|pod| pod.is_active() && pod.is_ready()).count() as i32;
    // Pods beyond the spec would be deleted at once.
    let lacking = status.replicas.min(replica_set.spec.replicas).saturating_sub(own.count() as i32).clamp(0, *room);
    *room -= lacking;
    let ready_since = |index: i32| match index.saturating_add(ready) {
        place if place < status.available_replicas => Some(Time(now.0 - i64::from(replica_set.spec.min_ready_seconds) - 1)),
        place if place < status.ready_replicas => Some(now),
        _ => None,
    };
    (0..lacking).map(|index| pod(replica_set, &owner, index, ready_since(index))).collect()
}

fn pod(replica_set: &ReplicaSet, owner: &OwnerReference, index: i32, ready_since: Option<Time>) -> Pod {
    let (ReplicaSet { metadata: of_owner, spec, .. }, name) = (replica_set, format!("{}-assumed-{}", owner.name, index + 1));
    let mut metadata = metadata(Resource::Pods, &of_owner.namespace, &name, of_owner.creation_timestamp);
    (metadata.labels, metadata.owner_references) = (spec.template.metadata.labels.clone(), eco_vec![owner.clone()]);
    let (status, message) = (ready_since.is_some(), EcoString::new());
    let ready = PodCondition { kind: "Ready", status, observed_generation: 0, last_transition_time: ready_since, reason: "", message };
    let status =
        PodStatus { phase: if status { PodPhase::Running } else { PodPhase::Pending }, conditions: eco_vec![ready], ..Default::default() };
    Pod { metadata, spec: spec.template.spec.clone(), node_name: SOME_NODE.into(), status }
}
