//! ResourceQuotas: whether a namespace has room for another Pod.
//!
//! Models the admission plugin ResourceQuota (k8s.io/apiserver/pkg/admission/plugin/resourcequota) with the evaluator of
//! Pods (pkg/quota/v1/evaluator/core). Usage is counted from the existing Pods, so it is always up to date. Leaves out
//! scopes, and quotas for other objects.

use super::store::Store;
use crate::object::{Object, RESOURCES, Resource, Unstructured};
use crate::resources::{add_all, pod_resources, resource_list};
use rollscope_api::errors::ApiError;
use rollscope_api::node::ResourceList;
use rollscope_api::pod::{Pod, PodSpec};
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::Value;
use std::rc::Rc;

/// Fails with Forbidden if the Pod exceeds a quota of its namespace.
pub(crate) fn admit_pod(store: &Store, pod: &Pod) -> Result<(), ApiError> {
    let namespace = &pod.metadata.namespace;
    let quotas: Vec<&Object> = store.list_in(Resource::ResourceQuotas, namespace).collect();
    if quotas.is_empty() {
        return Ok(());
    }
    let requested = pod_usage(pod);
    let used = namespace_usage(store, namespace);
    for quota in quotas {
        let Object::Unstructured(stored) = quota else { continue };
        let hard = resource_list(stored.value.at_path(&["spec", "hard"]));
        let over = exceeded(&requested, &used, &hard);
        if over.is_empty() {
            continue;
        }
        let name = &stored.metadata.name;
        let zero = Quantity::new(0, Format::DecimalSI);
        let show = |list: &ResourceList| {
            let parts = over.iter().map(|name| format!("{name}={}", list.get(*name).unwrap_or(&zero)));
            parts.collect::<Vec<_>>().join(",")
        };
        let (requested, used, limited) = (show(&requested), show(&used), show(&hard));
        let message = format!("exceeded quota: {name}, requested: {requested}, used: {used}, limited: {limited}");
        return Err(ApiError::forbidden("pods", &pod.metadata.name, &message));
    }
    Ok(())
}

/// Returns a quota with the status that its controller would give it. Objects are counted as well as Pods.
pub(crate) fn with_usage(store: &Store, quota: &Object) -> Object {
    let Object::Unstructured(stored) = quota else { return quota.clone() };
    let (namespace, mut stored) = (&stored.metadata.namespace, Unstructured::clone(stored));
    let of_pods = namespace_usage(store, namespace);
    for (name, limit) in resource_list(stored.value.at_path(&["spec", "hard"])) {
        let counted =
            RESOURCES.iter().find(|info| info.group_resource() == name.trim_start_matches("count/") && info.resource != Resource::Pods);
        let count = counted.map_or(0, |info| store.list_in(info.resource, namespace).count());
        let used = of_pods.get(&name).map_or_else(|| count.to_string(), Quantity::canonical);
        stored.value.entry("status").entry("hard").set(&name, Value::from(limit.canonical()));
        stored.value.entry("status").entry("used").set(&name, Value::from(used));
    }
    Object::Unstructured(Rc::new(stored))
}

/// Returns the names of the resources whose total would exceed a quota, sorted.
fn exceeded<'a>(requested: &'a ResourceList, used: &ResourceList, hard: &ResourceList) -> Vec<&'a str> {
    let over = |name: &str, amount: &Quantity| {
        let Some(limit) = hard.get(name) else { return false };
        let mut total = amount.clone();
        if let Some(used) = used.get(name) {
            total.add(used);
        }
        total > *limit
    };
    requested.iter().filter(|(name, amount)| over(name, amount)).map(|(name, _)| name.as_str()).collect()
}

/// Returns the usage of all Pods that have not ended. Terminating ones count.
fn namespace_usage(store: &Store, namespace: &str) -> ResourceList {
    let mut used = ResourceList::new();
    // Neighbouring Pods usually share their spec, and so their usage.
    let mut last: Option<(&Rc<PodSpec>, ResourceList)> = None;
    for pod in store.list_in(Resource::Pods, namespace).filter_map(Object::as_pod) {
        if pod.has_ended() {
            continue;
        }
        let usage = match last.take() {
            Some((spec, usage)) if Rc::ptr_eq(spec, &pod.spec) => usage,
            _ => pod_usage(pod),
        };
        add_all(&mut used, &usage);
        last = Some((&pod.spec, usage));
    }
    used
}

/// Returns what a Pod counts for in quotas. Models `PodUsageFunc` and `podComputeUsageHelper`.
fn pod_usage(pod: &Pod) -> ResourceList {
    let spec = pod.spec.value();
    let one = Quantity::new(1, Format::DecimalSI);
    let mut usage = ResourceList::from([("count/pods".to_string(), one.clone()), ("pods".to_string(), one)]);
    for (name, amount) in pod_resources(spec, "requests") {
        let native = !name.contains('/') || name.contains("kubernetes.io/");
        let plain = ["cpu", "memory", "ephemeral-storage"].contains(&name.as_str()) || name.starts_with("hugepages-");
        if plain || !native {
            usage.insert(format!("requests.{name}"), amount.clone());
        }
        if plain {
            usage.insert(name, amount);
        }
    }
    for (name, amount) in pod_resources(spec, "limits") {
        if ["cpu", "memory", "ephemeral-storage"].contains(&name.as_str()) {
            usage.insert(format!("limits.{name}"), amount);
        }
    }
    usage
}
