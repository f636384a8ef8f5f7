//! Stand-ins for the objects around the Pods of a snapshot: nodes, quotas, namespaces, and all that their templates refer to.
//!
//! Such an object exists and is in order, unless a message says otherwise.

use super::messages::{ExceededQuota, missing_object};
use super::stand_ins::{SOME_NODE, metadata};
use super::symptom::claims;
use super::{Snapshot, Symptom, Workload};
use crate::apiserver::quota::pod_usage;
use crate::controllers::autoscaler::{AutoscalerSpec, ResourceMetric};
use crate::metrics::Load;
use crate::object::{Object, Resource, Unstructured};
use crate::references::{self, Reference, containers};
use crate::resources::{add_all, resource_list};
use ecow::EcoString;
use rollscope_api::labels::label_selector_as_selector;
use rollscope_api::node::{Node, NodeCondition, ResourceList};
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::value::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

impl Snapshot {
    /// Adds the nodes that Pods are on, or one if there is none at all.
    pub(super) fn complete_nodes(&mut self) {
        let named = self.pods().filter(|pod| !pod.has_ended()).map(|pod| pod.node_name.clone());
        let mut lacking: BTreeSet<EcoString> = named.filter(|name| !name.is_empty() && !self.nodes.contains_key(name)).collect();
        lacking.extend((lacking.is_empty() && self.nodes.is_empty()).then(|| SOME_NODE.into()));
        self.has_capacity = lacking.is_empty() && self.nodes().all(|node| node.capacity.contains_key("pods"));
        for name in lacking {
            let [kind, status, reason, message] = ["Ready", "True", "KubeletReady", ""].map(str::to_string);
            let ready = NodeCondition { kind, status, last_heartbeat_time: self.now, last_transition_time: self.now, reason, message };
            let node = Node { metadata: metadata(Resource::Nodes, "", &name, Some(self.now)), conditions: vec![ready], ..Node::default() };
            self.nodes.insert(name, Rc::new(node));
        }
    }

    /// Adds the quotas that refusals name, and the usage of those without a status.
    ///
    /// Scopes are not simulated, so a quota with scopes is only kept if it has refused a Pod.
    pub(super) fn complete_quotas(&mut self) {
        let exceeded = |it: &Rc<ReplicaSet>| Some((it.metadata.namespace.clone(), ExceededQuota::read(refusal_of(it)?)?));
        let named: Vec<_> = self.workloads.iter().flat_map(|workload| workload.replica_sets.all()).filter_map(exceeded).collect();
        self.unstructured.retain(|(resource, _), object| {
            let has = |key: &str| object.as_unstructured().and_then(|quota| quota.at_path(&["spec", key])).is_some();
            let is_named =
                named.iter().any(|(namespace, quota)| *namespace == object.metadata().namespace && object.metadata().name == quota.name);
            *resource != Resource::ResourceQuotas || is_named || !(has("scopes") || has("scopeSelector"))
        });
        for (namespace, ExceededQuota { name, used, limited, .. }) in named {
            let parts = [("spec", Value::map([("hard", amounts(&limited))])), ("status", Value::map([("used", amounts(&used))]))];
            let (resource, quota) = self.stand_in(Resource::ResourceQuotas, &namespace, &name, Value::map(parts));
            self.unstructured.entry((resource, quota.metadata().key())).or_insert(quota);
        }
        let mut unstructured = std::mem::take(&mut self.unstructured);
        for ((resource, _), object) in &mut unstructured {
            let (Resource::ResourceQuotas, Object::Unstructured(quota)) = (resource, object) else { continue };
            if quota.value.at_path(&["status", "used"]).is_none() {
                let (mut used, namespace) = (ResourceList::new(), &quota.metadata.namespace);
                self.pods()
                    .filter(|pod| pod.metadata.namespace == *namespace && !pod.has_ended())
                    .for_each(|pod| add_all(&mut used, &pod_usage(pod)));
                Rc::make_mut(quota).value.entry("status").set("used", amounts(&used));
            }
        }
        self.unstructured = unstructured;
    }

    /// Returns the objects that must exist besides the given ones.
    pub(super) fn surroundings(&self, given: &[(Resource, Object)]) -> Vec<(Resource, Object)> {
        let used = given.iter().map(|(_, object)| object.metadata().namespace.as_str()).filter(|name| !name.is_empty());
        let mut needed = Vec::new();
        for namespace in used.chain(["default", "kube-system", "kube-node-lease"]).collect::<BTreeSet<_>>() {
            let active = Value::map([("status", Value::map([("phase", Value::from("Active"))]))]);
            needed.push(self.stand_in(Resource::Namespaces, "", namespace, active));
            needed.push(self.stand_in(Resource::ServiceAccounts, namespace, "default", Value::null()));
            let workloads: Vec<&Workload> =
                self.usable_workloads().map(Rc::as_ref).filter(|it| it.deployment.metadata.namespace == namespace).collect();
            needed.extend(self.referenced(namespace, &workloads));
            let limits = workloads
                .iter()
                .find_map(|it| default_resources(it))
                .filter(|_| self.list_in(Resource::LimitRanges, namespace).count() == 0);
            needed.extend(limits.map(|limits| self.stand_in(Resource::LimitRanges, namespace, "assumed", limits)));
        }
        needed.retain(|(resource, it)| self.get(*resource, &it.metadata().namespace, &it.metadata().name).is_none());
        needed
    }

    /// Returns the objects and keys that the Pods of a Deployment are reported to lack.
    pub fn missing_objects(&self, workload: &Workload) -> Vec<Reference> {
        let of_pod = |pod: &Rc<Pod>| match self.symptom(pod)? {
            Symptom::Missing { object, .. } => Some(object),
            Symptom::Unschedulable(message) => missing_object(&message),
            _ => None,
        };
        let of_refusals = workload.replica_sets.all().filter_map(|it| missing_object(refusal_of(it)?));
        Reference::merged(workload.pods.iter().filter_map(of_pod).chain(of_refusals))
    }

    fn referenced(&self, namespace: &str, workloads: &[&Workload]) -> Vec<(Resource, Object)> {
        let (mut needed, mut missing, mut exclusive) = (Vec::new(), Vec::new(), Vec::new());
        for workload in workloads {
            let templates = workload.replica_sets.all().map(|it| &it.spec.template).chain([&workload.deployment.spec.template]);
            let specs = templates.map(|template| &template.spec).chain(workload.pods.iter().map(|pod| &pod.spec));
            needed.extend(specs.flat_map(|spec| references::of_pod(spec.value())));
            missing.extend(self.missing_objects(workload));
            let waiting = workload.pods.iter().filter(|pod| matches!(self.symptom(pod), Some(Symptom::DiskInUse { .. })));
            exclusive.extend(waiting.flat_map(|pod| claims(pod)));
        }
        let missing = Reference::merged(missing);
        let stand_in = |mut reference: Reference| {
            if let Some(lacking) = missing.iter().find(|it| (it.resource, &it.name) == (reference.resource, &reference.name)) {
                lacking.keys.first()?;
                reference.keys.retain(|key| !lacking.keys.contains(key));
            }
            let (resource, content) = (reference.resource, content(&reference, exclusive.contains(&reference)));
            Some(self.stand_in(resource, if resource.info().namespaced { namespace } else { "" }, &reference.name, content))
        };
        Reference::merged(needed).into_iter().filter_map(stand_in).collect()
    }

    fn stand_in(&self, resource: Resource, namespace: &str, name: &str, mut value: Value) -> (Resource, Object) {
        value.set("apiVersion", Value::from(resource.info().api_version()));
        value.set("kind", Value::from(resource.info().kind));
        (resource, Object::Unstructured(Rc::new(Unstructured { metadata: metadata(resource, namespace, name, Some(self.now)), value })))
    }

    pub fn autoscaler_of(&self, workload: &Workload) -> Option<&Object> {
        let own = &workload.deployment.metadata;
        let target = Ok((Resource::Deployments, own.key()));
        let scales_it = |it: &&Object| AutoscalerSpec::of(it).is_some_and(|spec| spec.target(Default::default()) == target);
        self.list_in(Resource::HorizontalPodAutoscalers, &own.namespace).find(scales_it)
    }

    /// Returns the CPU that the Pods of a Deployment use together. `None` unless its autoscaler reports that, and goes by nothing else.
    pub fn load_of(&self, workload: &Workload) -> Option<Load> {
        let autoscaler = self.autoscaler_of(workload)?;
        let [metric] = AutoscalerSpec::of(autoscaler)?.metrics() else { return None };
        ResourceMetric::of(metric).filter(|metric| metric.resource == "cpu" && metric.container.is_none())?;
        let current = autoscaler.as_unstructured()?.get("status")?.list("currentMetrics").first()?.at_path(&["resource", "current"])?;
        let ready: Vec<&Rc<Pod>> = workload.pods.iter().filter(|pod| pod.is_active() && pod.is_ready()).collect();
        let requested = pod_usage(ready.first()?).get("cpu").map_or(0, |amount| amount.milli_value());
        let average = match current.get("averageUtilization").and_then(Value::as_i64) {
            Some(percent) if requested > 0 => percent.saturating_mul(requested).saturating_add(99) / 100,
            _ => resource_list(Some(current)).get("averageValue")?.milli_value(),
        };
        let selector = label_selector_as_selector(Some(&workload.deployment.spec.selector.to_value())).ok()?;
        let (namespace, cpu_millis) = (autoscaler.metadata().namespace.to_string(), average.max(0).saturating_mul(ready.len() as i64));
        Some(Load { namespace, text: selector.to_string(), selector, cpu_millis })
    }
}

/// Returns the message with which the API server refuses the Pods of a ReplicaSet.
pub fn refusal_of(replica_set: &ReplicaSet) -> Option<&EcoString> {
    let mut failures = replica_set.status.conditions.iter().filter(|it| it.kind == "ReplicaFailure" && it.status == "True");
    failures.find(|failure| failure.reason != "FailedDelete").map(|failure| &failure.message)
}

fn content(reference: &Reference, is_exclusive: bool) -> Value {
    let data = |text: &str| Value::from(reference.keys.iter().map(|key| (key.to_string(), Value::from(text))).collect::<Map>());
    match reference.resource {
        Resource::ConfigMaps => Value::map([("data", data("assumed"))]),
        Resource::Secrets => Value::map([("data", data("YXNzdW1lZA==")), ("type", Value::from("Opaque"))]),
        Resource::PersistentVolumeClaims => {
            let modes = Value::from(vec![Value::from(if is_exclusive { "ReadWriteOnce" } else { "ReadWriteMany" })]);
            let spec = Value::map([("accessModes", modes), ("volumeName", Value::from(reference.name.as_str()))]);
            Value::map([("spec", spec), ("status", Value::map([("phase", Value::from("Bound"))]))])
        }
        _ => Value::null(),
    }
}

/// Returns a LimitRange with the amounts that a Pod has and its template lacks, if the Pod says that it got them from one.
fn default_resources(workload: &Workload) -> Option<Value> {
    let is_completed = |pod: &&Rc<Pod>| pod.metadata.annotation("kubernetes.io/limit-ranger").is_some();
    let (template, pod) =
        workload.replica_sets.all().rev().find_map(|it| Some((&it.spec.template.spec, workload.pods_of(it).find(is_completed)?)))?;
    let mut limit = Value::map([("type", Value::from("Container"))]);
    for (container, (kind, field)) in
        containers(pod.spec.value()).flat_map(|it| [(it, ("limits", "default")), (it, ("requests", "defaultRequest"))])
    {
        let Some(written) = containers(template.value()).find(|other| other.text("name") == container.text("name")) else { continue };
        let given = container.at_path(&["resources", kind]).and_then(Value::as_map).into_iter().flatten();
        let is_added = |name: &str| [kind, "limits"].iter().all(|kind| written.at_path(&["resources", kind, name]).is_none());
        given.filter(|(name, _)| is_added(name)).for_each(|(name, amount)| limit.entry(field).set(name, amount.clone()));
    }
    Some(Value::map([("spec", Value::map([("limits", Value::from(vec![limit]))]))]))
}

fn amounts(list: &ResourceList) -> Value {
    Value::from(&list.iter().map(|(name, amount)| (name.clone(), amount.canonical())).collect::<BTreeMap<_, _>>())
}
