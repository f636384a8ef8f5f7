//! ResourceQuotas: whether a namespace has room for another Pod.
//!
//! Models the admission plugin ResourceQuota (k8s.io/apiserver/pkg/admission/plugin/resourcequota) with the evaluator of
//! Pods (pkg/quota/v1/evaluator/core). Usage follows each write of a Pod, so it is always up to date. Leaves out
//! scopes, and quotas for other objects.

use super::ApiServer;
use super::store::{Change, Store};
use crate::object::{Object, RESOURCES, Resource, Unstructured};
use crate::references::containers;
use crate::resources::{add_all, pod_resources, resource_list};
use ecow::EcoString;
use rollscope_api::errors::ApiError;
use rollscope_api::node::ResourceList;
use rollscope_api::pod::Pod;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// If a quota limits one of these, every container must specify it. Sorted.
const MANDATORY: [&str; 6] = ["cpu", "limits.cpu", "limits.memory", "memory", "requests.cpu", "requests.memory"];

#[derive(Clone, Debug, Default)]
pub(super) struct Usage {
    /// The usage of all Pods that have not ended, for each namespace that has had a quota. Terminating Pods count.
    of_pods: BTreeMap<EcoString, ResourceList>,
    /// The usage that a quota of a snapshot has counted beyond that of the Pods in it, by the key of the quota.
    unseen: BTreeMap<EcoString, ResourceList>,
}

impl Usage {
    /// Takes over the usage in the status of each quota.
    pub(super) fn resume(&mut self, store: &Store) {
        for quota in store.list(Resource::ResourceQuotas) {
            let namespace = &quota.metadata().namespace;
            let of_pods = self.of_pods.entry(namespace.clone()).or_insert_with(|| namespace_usage(store, namespace));
            let mut unseen = resource_list(quota.as_unstructured().and_then(|quota| quota.at_path(&["status", "used"])));
            unseen.iter_mut().for_each(|(name, amount)| of_pods.get(name).into_iter().for_each(|seen| amount.sub(seen)));
            self.unseen.insert(quota.metadata().key(), unseen);
        }
    }

    pub(super) fn add_unseen(&mut self, quota: EcoString, amounts: &ResourceList) {
        add_all(self.unseen.entry(quota).or_default(), amounts);
    }

    fn counted_by(&self, quota: &Object) -> ResourceList {
        let mut used = self.of_pods.get(&quota.metadata().namespace).cloned().unwrap_or_default();
        self.unseen.get(&quota.metadata().key()).into_iter().for_each(|unseen| add_all(&mut used, unseen));
        used
    }

    /// `store` is the state after the change.
    pub(super) fn follow(&mut self, store: &Store, change: &Change) {
        let Some(object) = change.new.as_ref().or(change.old.as_ref()) else { return };
        let namespace = &object.metadata().namespace;
        if change.resource == Resource::ResourceQuotas {
            self.of_pods.entry(namespace.clone()).or_insert_with(|| namespace_usage(store, namespace));
        }
        let [old, new] = [&change.old, &change.new].map(|object| object.as_ref()?.as_pod().filter(|pod| !pod.has_ended()));
        let Some(used) = self.of_pods.get_mut(namespace).filter(|_| old.map(|pod| &pod.spec) != new.map(|pod| &pod.spec)) else { return };
        for (name, amount) in old.map(|pod| pod_usage(pod)).unwrap_or_default() {
            used.entry(name).and_modify(|sum| sum.sub(&amount));
        }
        add_all(used, &new.map(|pod| pod_usage(pod)).unwrap_or_default());
    }
}

/// Fails with Forbidden if the Pod exceeds a quota of its namespace, or does not say how much it needs of what a quota limits.
pub(super) fn admit_pod(server: &ApiServer, pod: &Pod) -> Result<(), ApiError> {
    let namespace = &pod.metadata.namespace;
    if !server.usage.of_pods.contains_key(namespace) {
        return Ok(());
    }
    let limits = |quota: &Object| resource_list(quota.as_unstructured().and_then(|quota| quota.at_path(&["spec", "hard"])));
    let quotas = server.store.list_in(Resource::ResourceQuotas, namespace).map(|quota| (quota, limits(quota)));
    let quotas: Vec<(&Object, ResourceList)> = quotas.collect();
    for (quota, hard) in &quotas {
        let name = &quota.metadata().name;
        let missing = unspecified(pod.spec.value(), hard);
        if !missing.is_empty() {
            let message = format!("failed quota: {name}: must specify {}", missing.join("; "));
            return Err(ApiError::forbidden("pods", &pod.metadata.name, &message));
        }
    }
    let requested = pod_usage(pod);
    for (quota, hard) in quotas {
        let (name, used) = (&quota.metadata().name, &server.usage.counted_by(quota));
        let over = exceeded(&requested, used, &hard);
        if over.is_empty() {
            continue;
        }
        let zero = Quantity::new(0, Format::DecimalSI);
        let show = |list: &ResourceList| {
            let parts = over.iter().map(|name| format!("{name}={}", list.get(*name).unwrap_or(&zero)));
            parts.collect::<Vec<_>>().join(",")
        };
        let (requested, used, limited) = (show(&requested), show(used), show(&hard));
        let message = format!("exceeded quota: {name}, requested: {requested}, used: {used}, limited: {limited}");
        return Err(ApiError::forbidden("pods", &pod.metadata.name, &message));
    }
    Ok(())
}

/// Returns a quota with the status that its controller would give it. Objects are counted as well as Pods.
pub(super) fn with_usage(server: &ApiServer, quota: &Object) -> Object {
    let Object::Unstructured(stored) = quota else { return quota.clone() };
    let (namespace, mut stored) = (&stored.metadata.namespace, Unstructured::clone(stored));
    let of_pods = server.usage.counted_by(quota);
    for (name, limit) in resource_list(stored.value.at_path(&["spec", "hard"])) {
        let counted =
            RESOURCES.iter().find(|info| info.group_resource() == name.trim_start_matches("count/") && info.resource != Resource::Pods);
        let count = counted.map_or(0, |info| server.store.list_in(info.resource, namespace).count());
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

/// Returns an entry such as `limits.cpu for: app,proxy` for each amount that containers lack. Resources of the whole Pod stand in for those
/// of its containers. Models `podEvaluator.Constraints`.
fn unspecified(spec: &Value, hard: &ResourceList) -> Vec<String> {
    let specifies = |owner: &Value, amount: &str| {
        let (kind, name) = amount.split_once('.').unwrap_or(("requests", amount));
        owner.at_path(&["resources", kind, name]).is_some()
    };
    if MANDATORY.iter().any(|amount| specifies(spec, amount)) {
        return Vec::new();
    }
    let entry = |amount: &&str| {
        let names: BTreeSet<&str> =
            containers(spec).filter(|container| !specifies(container, amount)).map(|container| container.text("name")).collect();
        (!names.is_empty()).then(|| format!("{amount} for: {}", Vec::from_iter(names).join(",")))
    };
    MANDATORY.iter().filter(|amount| hard.contains_key(**amount)).filter_map(entry).collect()
}

fn namespace_usage(store: &Store, namespace: &str) -> ResourceList {
    let mut used = ResourceList::new();
    for pod in store.list_in(Resource::Pods, namespace).filter_map(Object::as_pod).filter(|pod| !pod.has_ended()) {
        add_all(&mut used, &pod_usage(pod));
    }
    used
}

/// Returns what a Pod counts for in quotas. Models `PodUsageFunc` and `podComputeUsageHelper`.
pub(crate) fn pod_usage(pod: &Pod) -> ResourceList {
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
