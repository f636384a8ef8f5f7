//! Validates objects. Errors have the API server's wording and order.
//!
//! Models the `validation` packages of `pkg/apis` and the strategies of `pkg/registry`. Expects
//! decoded and defaulted objects, without the fields that `disabled_fields` drops. Leaves out the status, and
//! exceptions for stored objects that are no longer valid, which cannot occur here.
//!
//! The rules are tables, one for each type of the API. `rules` defines their vocabulary and applies them.

mod affinity;
pub(crate) mod annotations;
mod autoscaler;
mod budget;
mod container;
mod deployment;
mod env;
mod first_design;
mod formats;
pub(crate) mod ip;
mod locate;
mod meta;
mod pod;
mod quota;
mod resources;
mod rules;
mod scheduling;
mod security_context;
pub mod semantic;
mod service;
pub mod update;
mod volume;
mod volume_drivers;
mod windows;

pub use locate::position;

use crate::errors::FieldError;
use crate::release::Release;
use crate::schema;
use crate::value::{Data, Value};
use rules::{Rule, Rules, validate};

/// Validates a new object of a kind. Returns `None` for a kind without rules here. A Service must have its addresses and node ports.
///
/// Models the strategies' `Validate`. For a budget, the registry checks the metadata afterwards.
pub fn new_object_in(release: Release, kind: &str, object: &Value) -> Option<Vec<FieldError>> {
    if crate::first_design::has_its_type(object) {
        return Some(first_design::validate(release, object, None));
    }
    let rules: Rules = match kind {
        "Deployment" => &[meta::NEW_OBJECT, deployment::DEPLOYMENT],
        "ReplicaSet" => &[meta::NEW_OBJECT, deployment::REPLICA_SET],
        "Pod" => pod::POD,
        "ResourceQuota" => quota::QUOTA,
        "Service" => &[meta::NEW_SERVICE, service::SERVICE],
        "HorizontalPodAutoscaler" => &[meta::NEW_OBJECT, autoscaler::AUTOSCALER],
        "PodDisruptionBudget" => &[Rule::First(&[budget::BUDGET, meta::NEW_IN_REGISTRY])],
        _ => return None,
    };
    Some(validate(release, object, None, stored_type(kind), rules))
}

fn stored_type(kind: &str) -> Option<&'static schema::Struct> {
    let root = ["apps/v1", "v1", "autoscaling/v2", "policy/v1"].into_iter().find_map(|version| schema::root(version, kind));
    root.or((kind == "ResourceQuota").then(schema::resource_quota))
}

/// Validates a new Deployment in 1.36.
pub fn deployment(object: &Value) -> Vec<FieldError> {
    new_object_in(Release::default(), "Deployment", object).unwrap_or_default()
}

/// Validates a new ReplicaSet in 1.36.
pub fn replica_set(object: &Value) -> Vec<FieldError> {
    new_object_in(Release::default(), "ReplicaSet", object).unwrap_or_default()
}

/// Validates a new Pod in 1.36.
pub fn pod(object: &Value) -> Vec<FieldError> {
    new_object_in(Release::default(), "Pod", object).unwrap_or_default()
}

/// Validates a new ResourceQuota in 1.36.
pub fn resource_quota(object: &Value) -> Vec<FieldError> {
    new_object_in(Release::default(), "ResourceQuota", object).unwrap_or_default()
}

/// Validates a new Service in 1.36.
pub fn service(object: &Value) -> Vec<FieldError> {
    new_object_in(Release::default(), "Service", object).unwrap_or_default()
}

/// Validates a new HorizontalPodAutoscaler in 1.36.
pub fn autoscaler(object: &Value) -> Vec<FieldError> {
    new_object_in(Release::default(), "HorizontalPodAutoscaler", object).unwrap_or_default()
}

/// Validates a new PodDisruptionBudget in 1.36.
pub fn budget(object: &Value) -> Vec<FieldError> {
    new_object_in(Release::default(), "PodDisruptionBudget", object).unwrap_or_default()
}

/// Restores the empty lists and maps that `written` has and the decoded `object` lacks.
///
/// Decoding drops them because the server does not store them. But the server validates first, and some rules
/// distinguish `[]` from an unset field. Pass the result to the functions in this module and to `warnings`, but store
/// `object`. Call this before `disabled_fields::drop_from`, which must process both.
pub fn as_written(object: &Value, written: &Value) -> Value {
    let mut object = object.clone();
    restore_empty(&mut object, written);
    object
}

fn restore_empty(object: &mut Value, written: &Value) {
    match (&mut object.data, &written.data) {
        (Data::Map(members), Data::Map(given)) => {
            for (key, value) in given {
                match members.get_mut(key).filter(|member| !member.is_null()) {
                    Some(member) => restore_empty(member, value),
                    None if is_empty(value) => {
                        members.insert(key.clone(), value.clone());
                    }
                    None => {}
                }
            }
        }
        (Data::List(items), Data::List(given)) => items.iter_mut().zip(given).for_each(|(item, value)| restore_empty(item, value)),
        _ => {}
    }
}

/// Restores the notation that quantities have in `written`, such as `0.5` for `500m`. Errors show it where they print Go's structs.
pub fn restore_notation(object: &mut Value, written: &Value) {
    match (&mut object.data, &written.data) {
        (Data::Map(members), _) => {
            members.iter_mut().for_each(|(key, member)| written.get(key).into_iter().for_each(|given| restore_notation(member, given)));
        }
        (Data::List(items), _) => items.iter_mut().zip(written.items()).for_each(|(item, given)| restore_notation(item, given)),
        (Data::String(text), given) if crate::field::quantity(written).is_some_and(|amount| amount.canonical() == *text) => {
            object.data = given.clone();
        }
        _ => {}
    }
}

fn is_empty(value: &Value) -> bool {
    match &value.data {
        Data::List(items) => items.is_empty(),
        Data::Map(members) => members.is_empty(),
        _ => false,
    }
}
