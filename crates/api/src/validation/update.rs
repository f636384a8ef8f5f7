//! Validates updates, and keeps the fields that clients cannot change. Models `rest.BeforeUpdate` and the update
//! strategies of `pkg/registry`.

use super::autoscaler::AUTOSCALER;
use super::budget::BUDGET;
use super::deployment::{DEPLOYMENT, REPLICA_SET, SAME_SELECTOR};
use super::meta::{UPDATED_IN_REGISTRY, UPDATED_OBJECT};
use super::rules::{Rules, validate};
use super::semantic;
use super::service::{SERVICE, SERVICE_CHANGES};
use crate::errors::FieldError;
use crate::release::Release;
use crate::schema::{self, Type};
use crate::value::Value;

/// Validates an update of an object of a kind. Returns `None` for a kind without such rules. Models the strategies' `ValidateUpdate`.
///
/// `new` must have been processed by `prepare`. Like the server, may report an error in the metadata up to three times.
pub fn object_in(release: Release, kind: &str, new: &Value, old: &Value) -> Option<Vec<FieldError>> {
    if crate::first_design::has_its_type(new) {
        return Some(super::first_design::validate(release, new, Some(old)));
    }
    let rules: Rules = match kind {
        "Deployment" => &[UPDATED_OBJECT, DEPLOYMENT, SAME_SELECTOR],
        "ReplicaSet" => &[UPDATED_OBJECT, REPLICA_SET, SAME_SELECTOR],
        "Service" => &[UPDATED_OBJECT, SERVICE_CHANGES, SERVICE],
        "HorizontalPodAutoscaler" => &[UPDATED_OBJECT, AUTOSCALER],
        "PodDisruptionBudget" => &[UPDATED_IN_REGISTRY, BUDGET],
        _ => return None,
    };
    Some(validate(release, new, Some(old), super::stored_type(kind), rules))
}

/// Validates an update of a Deployment in 1.36.
pub fn deployment(new: &Value, old: &Value) -> Vec<FieldError> {
    object_in(Release::default(), "Deployment", new, old).unwrap_or_default()
}

/// Validates an update of a ReplicaSet in 1.36.
pub fn replica_set(new: &Value, old: &Value) -> Vec<FieldError> {
    object_in(Release::default(), "ReplicaSet", new, old).unwrap_or_default()
}

/// Validates an update of a Service in 1.36.
pub fn service(new: &Value, old: &Value) -> Vec<FieldError> {
    object_in(Release::default(), "Service", new, old).unwrap_or_default()
}

/// Validates an update of a HorizontalPodAutoscaler in 1.36.
pub fn autoscaler(new: &Value, old: &Value) -> Vec<FieldError> {
    object_in(Release::default(), "HorizontalPodAutoscaler", new, old).unwrap_or_default()
}

/// Validates an update of a PodDisruptionBudget in 1.36.
pub fn budget(new: &Value, old: &Value) -> Vec<FieldError> {
    object_in(Release::default(), "PodDisruptionBudget", new, old).unwrap_or_default()
}

/// Copies the fields that clients cannot change from the old object: status, UID and times. Also sets the generation.
/// Models `BeforeUpdate` with `PrepareForUpdate`.
pub fn prepare(new: &mut Value, old: &Value) {
    let generation = next_generation(new, old);
    if generation != 0 {
        new.entry("metadata").set("generation", Value::from(generation));
    }
    match get(old, "status") {
        Some(status) => new.set("status", status.clone()),
        None => {
            new.as_map_mut().map(|members| members.remove("status"));
        }
    }
    let empty = Value::map([]);
    let old_meta = get(old, "metadata").unwrap_or(&empty);
    let meta = new.entry("metadata");
    for key in ["creationTimestamp", "deletionTimestamp"] {
        if let Some(time) = get(old_meta, key) {
            meta.set(key, time.clone());
        }
    }
    for key in ["uid", "deletionGracePeriodSeconds"] {
        let unset = get(meta, key).is_none_or(|value| value.as_str() == Some(""));
        if let Some(value) = get(old_meta, key).filter(|_| unset) {
            meta.set(key, value.clone());
        }
    }
}

fn get<'a>(value: &'a Value, key: &str) -> Option<&'a Value> {
    value.get(key).filter(|member| !member.is_null())
}

/// Returns the generation after an update. It increases with changes to a Deployment's spec or annotations, and to the
/// spec of a ReplicaSet or a budget. Other kinds keep theirs. Models `PrepareForUpdate`.
pub fn next_generation(new: &Value, old: &Value) -> i64 {
    let generation = old.at_path(&["metadata", "generation"]).and_then(Value::as_i64).unwrap_or_default();
    let (kind, _) = crate::decode::type_meta(new);
    let grows = match kind {
        "Deployment" => !same_spec(new, old) || !same_annotations(new, old),
        "ReplicaSet" | "ReplicationController" | "PodDisruptionBudget" => !same_spec(new, old),
        _ => false,
    };
    generation + i64::from(grows)
}

/// Returns whether two objects of the same kind have equal specs. Models `Semantic.DeepEqual`.
pub fn same_spec(a: &Value, b: &Value) -> bool {
    let (kind, api_version) = crate::decode::type_meta(a);
    match schema::root(api_version, kind).and_then(|root| root.member("spec")) {
        Some(spec) => semantic::equal(&spec.field.kind, a.get("spec"), b.get("spec")),
        None => a.get("spec") == b.get("spec"),
    }
}

fn same_annotations(a: &Value, b: &Value) -> bool {
    const TEXT: Type = Type::Scalar("string", schema::Scalar::String);
    let path = ["metadata", "annotations"];
    semantic::equal(&Type::Map("map[string]string", &TEXT), a.at_path(&path), b.at_path(&path))
}
