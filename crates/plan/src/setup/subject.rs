//! Cuts one Deployment out of the input, together with the objects that bear on its rollout.

use super::trial::Trial;
use super::{Notes, quota};
use crate::given::Given;
use crate::input::{Input, count_at, key_of, name_of, namespace_of};
use rollscope_api::labels::label_selector_as_selector;
use rollscope_api::value::{Data, Value};
use rollscope_cluster::references;
use rollscope_cluster::resources::pod_resources;
use rollscope_playground::assumptions::opening;
use rollscope_playground::command::Command;
use rollscope_playground::manifest::Manifest;
use rollscope_playground::measure::Amounts;
use rollscope_playground::series::amounts;
use std::time::Duration;

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

pub(super) struct Subject {
    pub(super) key: String,
    pub(super) replicas: u32,
    /// Without the fields that a cluster sets.
    pub(super) deployment: Value,
    /// Quotas, LimitRanges, and the objects that its Pods refer to.
    pub(super) companions: Vec<Value>,
    /// A manifest with the disruption budgets that cover its Pods.
    pub(super) budgets: String,
}

impl Subject {
    pub(super) fn new(input: &Input, written: &Value, given: &Given, notes: &mut Notes) -> Subject {
        let (namespace, language) = (namespace_of(written), notes.language);
        let mut subject = Subject {
            key: key_of(written),
            replicas: replicas(input, written, given, notes),
            deployment: as_manifest(written),
            companions: Vec::new(),
            budgets: String::new(),
        };
        let spec = subject.deployment.entry("spec");
        spec.set("replicas", i64::from(subject.replicas).into());
        if remove(spec, &["paused"]).and_then(|paused| paused.as_bool()) == Some(true) {
            notes.warnings.push(language.word("It is paused, so nothing is rolled out until it is resumed.").to_string());
        }
        if remove(spec, &["template", "spec", "affinity", "podAffinity", REQUIRED]).is_some_and(|terms| !terms.items().is_empty()) {
            notes.assumptions.push(language.word("The Pods that its affinity asks for run on every node.").to_string());
        }
        if is_unfinished(written) {
            let text =
                language.word("Its rollout is not complete in the dump. The plan is for the next one, after all Pods are available.");
            notes.warnings.push(text.to_string());
        }
        let references = references::of_pod(subject.pod_spec());
        let is_referred = |object: &&Value| {
            let is_meant = |reference: &references::Reference| {
                let info = reference.resource.info();
                info.kind == object.text("kind")
                    && reference.name == name_of(object)
                    && (!info.namespaced || namespace_of(object) == namespace)
            };
            references.iter().any(is_meant)
        };
        let objects = input.objects().iter().filter(is_referred).chain(input.in_namespace("LimitRange", namespace));
        subject.companions = objects.map(as_manifest).chain(quota::left_for(input, written, notes)).collect();
        let budgets = input.in_namespace("PodDisruptionBudget", namespace).filter(|budget| selects(budget, subject.template()));
        subject.budgets = documents(budgets.map(as_manifest));
        subject
    }

    pub(super) fn template(&self) -> &Value {
        self.deployment.at_path(&["spec", "template"]).unwrap_or(&self.deployment)
    }

    pub(super) fn pod_spec(&self) -> &Value {
        self.template().get("spec").unwrap_or(&self.deployment)
    }

    pub(super) fn request(&self) -> Amounts {
        amounts(&pod_resources(self.pod_spec(), "requests"))
    }

    /// Returns the companions, and then the Deployment.
    pub(super) fn manifest(&self) -> Manifest {
        self.manifest_with(self.replicas)
    }

    pub(super) fn manifest_with(&self, replicas: u32) -> Manifest {
        let mut deployment = self.deployment.clone();
        deployment.entry("spec").set("replicas", i64::from(replicas).into());
        documents(self.companions.iter().cloned().chain([deployment])).into()
    }

    /// Takes over the resources that a LimitRange has given the Pod of the trial, as the simple kubelet has no admission.
    ///
    /// The simple kubelet reads neither ConfigMaps nor Secrets, so they stay out of its runs and their links.
    pub(super) fn adopt(&mut self, trial: &Trial, is_detailed: bool) {
        let has_limit_range = self.companions.iter().any(|object| object.text("kind") == "LimitRange");
        let spec = self.deployment.entry("spec").entry("template").entry("spec");
        for list in ["containers", "initContainers"].into_iter().filter(|_| has_limit_range) {
            let admitted = trial.admitted.as_ref().map_or(&[][..], |admitted| admitted.list(list));
            let Some(Data::List(containers)) = spec.as_map_mut().and_then(|spec| spec.get_mut(list)).map(|list| &mut list.data) else {
                continue;
            };
            for (container, admitted) in containers.iter_mut().zip(admitted) {
                admitted.get("resources").into_iter().for_each(|resources| container.set("resources", resources.clone()));
            }
        }
        self.companions.retain(|object| is_detailed || !["ConfigMap", "Secret", "LimitRange"].contains(&object.text("kind")));
    }

    /// The start-up time includes the wait for readiness gates, so they open at once.
    pub(super) fn gate_openings(&self) -> Vec<Command> {
        self.pod_spec().list("readinessGates").iter().map(|gate| opening(gate.text("conditionType"), Some(Duration::ZERO))).collect()
    }
}

/// Returns whether the selector of a Deployment or a budget matches a Pod or a template.
pub(super) fn selects(owner: &Value, pod: &Value) -> bool {
    let labels = pod.at_path(&["metadata", "labels"]).map(Value::string_map).unwrap_or_default();
    label_selector_as_selector(owner.at_path(&["spec", "selector"])).is_ok_and(|selector| selector.matches(&labels))
}

/// An autoscaler holds the replicas within its bounds. Its load is unknown, so it does nothing else.
fn replicas(input: &Input, deployment: &Value, given: &Given, notes: &mut Notes) -> u32 {
    let written = count_at(deployment, &["spec", "replicas"]).unwrap_or(1);
    let scales_it = |autoscaler: &&Value| {
        let target = autoscaler.at_path(&["spec", "scaleTargetRef"]);
        target.is_some_and(|target| (target.text("kind"), target.text("name")) == ("Deployment", name_of(deployment)))
    };
    let Some(autoscaler) = input.in_namespace("HorizontalPodAutoscaler", namespace_of(deployment)).find(scales_it) else {
        return given.replicas.unwrap_or(written);
    };
    let [least, most] = ["minReplicas", "maxReplicas"].map(|bound| count_at(autoscaler, &["spec", bound]).unwrap_or(1));
    let replicas = given.replicas.unwrap_or(if written == 0 { 0 } else { written.max(least).min(most) });
    let text =
        notes.language.say("The autoscaler holds the replicas at {} during the rollout. It may ask for up to {}.", &[&replicas, &most]);
    notes.assumptions.push(text);
    replicas
}

fn is_unfinished(deployment: &Value) -> bool {
    let count = |part: &str, name: &str| count_at(deployment, &[part, name]).unwrap_or(0);
    let has_status = deployment.at_path(&["status", "observedGeneration"]).is_some();
    has_status && ["replicas", "updatedReplicas", "availableReplicas"].iter().any(|name| count("status", name) != count("spec", "replicas"))
}

/// Returns an object without its status, and with no more metadata than its name and labels.
pub(super) fn as_manifest(object: &Value) -> Value {
    let mut object = object.clone();
    remove(&mut object, &["status"]);
    if let Some(metadata) = object.entry("metadata").as_map_mut() {
        metadata.retain(|key, _| ["name", "namespace", "labels"].contains(&key.as_str()));
    }
    object
}

fn remove(value: &mut Value, path: &[&str]) -> Option<Value> {
    let (last, parents) = path.split_last()?;
    parents.iter().try_fold(value, |value, key| value.as_map_mut()?.get_mut(key))?.as_map_mut()?.remove(last)
}

pub(crate) fn documents(objects: impl Iterator<Item = Value>) -> String {
    objects.map(|object| object.to_yaml()).collect::<Vec<_>>().join("---\n")
}
