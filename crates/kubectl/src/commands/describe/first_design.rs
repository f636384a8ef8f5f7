//! Describes the Deployments and ReplicationControllers of the first design.

use super::layout::{fill, join};
use super::workloads::{phases, template_and_conditions};
use crate::context::Context;
use crate::fields::{name, namespace, text};
use rollscope_api::deployment::Deployment;
use rollscope_api::first_design::label_selector;
use rollscope_api::labels::format_label_selector;
use rollscope_api::meta::{Uid, object_key};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::value::Value;
use rollscope_cluster::controllers::deployment::replica_sets::ReplicaSets;
use rollscope_cluster::controllers::first_design::claimant;
use rollscope_cluster::object::{Kind, Resource};
use std::rc::Rc;

const DEPLOYMENT: &str = "
Name:\t{metadata.name}
Namespace:\t{metadata.namespace}
CreationTimestamp:\t{metadata.creationTimestamp:time}
Labels:\t{metadata.labels:labels|<none>}
Annotations:\t{metadata.annotations:annotations|<none>}
Selector:\t{$selector}
Replicas:\t{spec.replicas|0} desired | {status.replicas|0} ready | {status.updatedReplicas|0} updated and ready
StrategyType:\t{spec.strategy.type}
[RollingUpdateStrategy:\t{spec.strategy.rollingUpdate.maxUnavailable} max unavailable, {spec.strategy.rollingUpdate.maxSurge} max surge, \
    {spec.strategy.rollingUpdate.minReadySeconds|0} min ready seconds]
{$template}
OldReplicationControllers:\t{$old|<none>}
NewReplicationController:\t{$new|<none>}";

const REPLICATION_CONTROLLER: &str = "
Name:\t{metadata.name}
Namespace:\t{metadata.namespace}
Selector:\t{$selector}
Labels:\t{metadata.labels:labels|<none>}
Annotations:\t{metadata.annotations:annotations|<none>}
Replicas:\t{status.replicas|0} current / {spec.replicas|0} desired
Pods Status:\t{$phases}
{$template}";

pub(super) fn deployment(context: &Context<'_>, object: &Value) -> String {
    let store = context.cluster.store();
    let controllers = store.deployment(&object_key(namespace(object), name(object))).map(|deployment| {
        let deployments = || store.list(Resource::Deployments).filter_map(Deployment::of);
        let all = store.list(Resource::ReplicationControllers).filter_map(ReplicaSet::of);
        ReplicaSets::new(deployment, all.filter(|controller| claimant(deployments(), controller) == Some(deployment)).cloned().collect())
    });
    let size = |each: &Rc<ReplicaSet>| format!("{} ({}/{} replicas created)", each.metadata.name, each.status.replicas, each.spec.replicas);
    let ReplicaSets { old, new } = controllers.unwrap_or_default();
    let (old, new) = (join(old.iter().map(size), ", "), new.as_ref().map(size).unwrap_or_default());
    fill(
        DEPLOYMENT,
        object,
        &[("selector", &selector(object)), ("template", &template_and_conditions(context, object)), ("old", &old), ("new", &new)],
    )
}

pub(super) fn replication_controller(context: &Context<'_>, object: &Value) -> String {
    let uid = Uid::parse(text(object, &["metadata", "uid"]));
    let pods = context.cluster.store().pods_in(namespace(object)).filter(|pod| pod.metadata.controller_of().map(|owner| owner.uid) == uid);
    let phases = phases(&pods.map(|pod| pod.to_value()).collect::<Vec<_>>());
    fill(
        REPLICATION_CONTROLLER,
        object,
        &[("selector", &selector(object)), ("phases", &phases), ("template", &template_and_conditions(context, object))],
    )
}

fn selector(object: &Value) -> String {
    format_label_selector(label_selector(object).as_ref())
}
