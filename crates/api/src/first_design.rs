//! The objects of the first design of Deployments, as clients send and receive them: Deployments and ReplicationControllers.
//!
//! The engine holds them as `Deployment` and `ReplicaSet`, with `ObjectMeta::is_first_design` set. `manifests.rs` adapts later manifests.

mod manifests;

pub use manifests::{Adaptation, Unsupported, adapt, is_written_for_it};

use crate::decode::type_meta;
use crate::deployment::{Deployment, DeploymentStrategy};
use crate::meta::ObjectMeta;
use crate::pod::PodTemplateSpec;
use crate::replica_set::ReplicaSet;
use crate::value::Value;

/// The design names no API version, so this is our choice.
pub const API_VERSION: &str = "experimental/v1alpha1";

pub const REPLICATION_CONTROLLER: &str = "ReplicationController";

/// The label that distinguishes the versions of a Deployment and their Pods.
pub const POD_TEMPLATE_HASH: &str = "pod-template-hash";

/// Returns whether an object has one of the two types of the design.
pub fn has_its_type(object: &Value) -> bool {
    matches!(type_meta(object), ("Deployment", API_VERSION) | (REPLICATION_CONTROLLER, "v1"))
}

/// Returns `spec.selector` of a Deployment, ReplicaSet or ReplicationController as a label selector, even if it is a plain map.
pub fn label_selector(object: &Value) -> Option<Value> {
    let selector = object.at_path(&["spec", "selector"])?.clone();
    Some(if has_its_type(object) { Value::map([("matchLabels", selector)]) } else { selector })
}

pub(crate) fn deployment_value(deployment: &Deployment) -> Value {
    let (spec, status) = (&deployment.spec, &deployment.status);
    let mut strategy = spec.strategy.to_value();
    if matches!(spec.strategy, DeploymentStrategy::RollingUpdate { .. }) && spec.min_ready_seconds != 0 {
        strategy.entry("rollingUpdate").set("minReadySeconds", Value::from(spec.min_ready_seconds));
    }
    let selector = Value::from(&spec.selector.match_labels);
    let mut object = object(("Deployment", API_VERSION), &deployment.metadata, spec.replicas, selector, &spec.template);
    object.entry("spec").set("strategy", strategy);
    let counts = [("replicas", status.ready_replicas), ("updatedReplicas", status.updated_replicas)];
    object.set("status", Value::map(counts.map(|(key, count)| (key, Value::from(count)))));
    object
}

pub(crate) fn replication_controller_value(ReplicaSet { metadata, spec, status }: &ReplicaSet) -> Value {
    let selector = Value::from(&spec.selector.match_labels);
    let mut object = object((REPLICATION_CONTROLLER, "v1"), metadata, spec.replicas, selector, &spec.template);
    object.entry("status").set("replicas", Value::from(status.replicas));
    if status.observed_generation != 0 {
        object.entry("status").set("observedGeneration", Value::from(status.observed_generation));
    }
    object
}

fn object((kind, version): (&str, &str), metadata: &ObjectMeta, replicas: i32, selector: Value, template: &PodTemplateSpec) -> Value {
    Value::map([
        ("apiVersion", Value::from(version)),
        ("kind", Value::from(kind)),
        ("metadata", metadata.to_value()),
        ("spec", Value::map([("replicas", Value::from(replicas)), ("selector", selector), ("template", template.to_value())])),
    ])
}
