//! ResourceQuotas: whether a namespace has room for another Pod.
//!
//! Models the admission plugin ResourceQuota (k8s.io/apiserver/pkg/admission/plugin/resourcequota) with the evaluator of
//! Pods (pkg/quota/v1/evaluator/core). Usage is counted from the existing Pods, so it is always up to date. Leaves out
//! scopes, quotas for other objects, and the controller that writes a quota's status.

use super::store::Store;
use crate::object::{Object, Resource};
use rollscope_api::errors::ApiError;
use rollscope_api::pod::{Pod, PodPhase, PodSpec};
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::Value;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Quantities by resource name. Models `v1.ResourceList`.
type ResourceList = BTreeMap<String, Quantity>;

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
        if matches!(pod.status.phase, PodPhase::Succeeded | PodPhase::Failed) {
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

/// Returns the requests or limits of a whole Pod.
///
/// This is the sum over its containers and sidecars, or what an init container needs together with the sidecars before it,
/// if that is more. With an app container of 500m, a sidecar of 100m and a later init container of 800m of CPU: max(500m +
/// 100m, 800m + 100m) = 900m. Pod-level resources take precedence, and overhead is added. Models `PodRequests` and
/// `PodLimits` (k8s.io/component-helpers/resource).
fn pod_resources(spec: &Value, kind: &str) -> ResourceList {
    let items = |key: &str| spec.get(key).map(Value::items).unwrap_or_default();
    let mut total = ResourceList::new();
    for container in items("containers") {
        add_all(&mut total, &container_resources(container, kind));
    }
    let (mut sidecars, mut greatest) = (ResourceList::new(), ResourceList::new());
    for container in items("initContainers") {
        let mut asked = container_resources(container, kind);
        if container.get("restartPolicy").and_then(Value::as_str) == Some("Always") {
            add_all(&mut total, &asked);
            add_all(&mut sidecars, &asked);
            asked = sidecars.clone();
        } else {
            add_all(&mut asked, &sidecars);
        }
        raise_all(&mut greatest, &asked);
    }
    raise_all(&mut total, &greatest);
    for (name, amount) in resource_list(spec.at_path(&["resources", kind])) {
        if ["cpu", "memory"].contains(&name.as_str()) || name.starts_with("hugepages-") {
            total.insert(name, amount);
        }
    }
    let mut overhead = resource_list(spec.get("overhead"));
    if kind == "limits" {
        overhead.retain(|name, _| total.get(name).is_some_and(|amount| amount.sign() != 0));
    }
    add_all(&mut total, &overhead);
    total
}

/// Returns the requests or limits of a container. A missing request is the limit, as defaulting sets it.
fn container_resources(container: &Value, kind: &str) -> ResourceList {
    let list = |kind: &str| resource_list(container.at_path(&["resources", kind]));
    let mut asked = list(kind);
    if kind == "requests" {
        for (name, amount) in list("limits") {
            asked.entry(name).or_insert(amount);
        }
    }
    asked
}

/// Parses quantities. Invalid ones were rejected earlier.
fn resource_list(value: Option<&Value>) -> ResourceList {
    let amount = |value: &Value| match value.as_i64() {
        Some(number) => Some(Quantity::new(number, Format::DecimalSI)),
        None => Quantity::parse(value.as_str()?).ok(),
    };
    let members = value.and_then(Value::as_map).into_iter().flatten();
    members.filter_map(|(name, value)| Some((name.clone(), amount(value)?))).collect()
}

fn add_all(to: &mut ResourceList, amounts: &ResourceList) {
    for (name, amount) in amounts {
        match to.get_mut(name) {
            Some(sum) => sum.add(amount),
            None => {
                to.insert(name.clone(), amount.clone());
            }
        }
    }
}

fn raise_all(to: &mut ResourceList, amounts: &ResourceList) {
    for (name, amount) in amounts {
        if to.get(name).is_none_or(|there| there < amount) {
            to.insert(name.clone(), amount.clone());
        }
    }
}
