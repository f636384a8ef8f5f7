//! Admission of new objects: checks that what they refer to exists, and completes the selectors of Pods.
//!
//! Corresponds to the admission plugins NamespaceLifecycle, ServiceAccount and Priority. Lets objects into namespaces that are being deleted,
//! as the recorded clusters do, and mounts no token.

use super::store::Store;
use crate::object::Resource;
use crate::references;
use rollscope_api::errors::ApiError;
use rollscope_api::meta::Labels;
use rollscope_api::pod::{Pod, PodSpec};
use rollscope_api::value::{Data, Value};
use std::rc::Rc;

/// Fails with NotFound if the namespace does not exist.
pub(super) fn admit_creation(store: &Store, resource: Resource, namespace: &str) -> Result<(), ApiError> {
    let missing = resource.info().namespaced && store.get(Resource::Namespaces, namespace).is_none();
    if missing { Err(ApiError::not_found("namespaces", namespace)) } else { Ok(()) }
}

/// Fails with Forbidden if the ServiceAccount or the PriorityClass of a Pod does not exist.
pub(super) fn admit_references(store: &Store, pod: &Pod) -> Result<(), ApiError> {
    let namespace = &pod.metadata.namespace;
    let Some(missing) = references::for_admission(pod.spec.value()).find(|reference| reference.find(store, namespace).is_none()) else {
        return Ok(());
    };
    let name = &missing.name;
    let why = match missing.resource {
        Resource::ServiceAccounts => format!("error looking up service account {namespace}/{name}: serviceaccount \"{name}\" not found"),
        _ => format!("no PriorityClass with name {name} was found"),
    };
    // A name is only generated after these checks.
    Err(ApiError::forbidden("pods", if pod.metadata.name.is_empty() { &pod.metadata.generate_name } else { &pod.metadata.name }, &why))
}

/// Names the default ServiceAccount in a Pod that projects its token, which would be invalid without one.
pub(super) fn name_default_account(pod: &mut Pod) {
    let spec = pod.spec.value();
    let mut sources =
        spec.list("volumes").iter().filter_map(|volume| volume.get("projected")).flat_map(|projected| projected.list("sources"));
    if spec.text("serviceAccountName").is_empty() && sources.any(|source| source.get("serviceAccountToken").is_some()) {
        let mut spec = spec.clone();
        spec.set("serviceAccountName", Value::from("default"));
        pod.spec = Rc::new(PodSpec::new(spec));
    }
}

/// Adds the Pod's own values of `matchLabelKeys` and `mismatchLabelKeys` to the selectors of its affinity terms and spread constraints.
pub(super) fn resolve_label_keys(value: &mut Value, labels: &Labels) {
    for (list, operator) in [("matchLabelKeys", "In"), ("mismatchLabelKeys", "NotIn")] {
        let own = value.list(list).iter().filter_map(|key| labels.get_key_value(key.as_str()?));
        let requirement = |(key, own): (&String, &String)| {
            let [key, operator, own] = [key, operator, own].map(Value::from);
            Value::map([("key", key), ("operator", operator), ("values", Value::from(vec![own]))])
        };
        let added: Vec<Value> = own.map(requirement).collect();
        if let Some(selector) = value.get("labelSelector").filter(|_| !added.is_empty()) {
            let all = [selector.list("matchExpressions"), &added].concat();
            value.entry("labelSelector").set("matchExpressions", Value::from(all));
        }
    }
    match &mut value.data {
        Data::List(items) => items.iter_mut().for_each(|item| resolve_label_keys(item, labels)),
        Data::Map(members) => members.values_mut().for_each(|member| resolve_label_keys(member, labels)),
        _ => {}
    }
}
