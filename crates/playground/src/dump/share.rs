//! Prepares a scenario with a dump for other people: keeps only what one Deployment needs, and masks it on request.

use super::{identity, mask::mask, member_mut, take, text_at, with_objects};
use crate::command::{Command, Input};
use crate::redact::{Found, Masks, follow_hashes, redact};
use crate::scenario::{FirstView, Scenario, Subject};
use rollscope_api::labels::label_selector_as_selector;
use rollscope_api::value::{Data, Map, Value};
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::object::Resource;
use rollscope_cluster::snapshot::{Snapshot, Workload};
use std::collections::BTreeSet;
use std::rc::Rc;

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Does what `redact` does. Of a dump, it keeps the Deployment of the view and those that the steps name, and masks names if asked to.
pub fn share(scenario: &Scenario, masks: Masks, masks_names: bool) -> (Scenario, Found) {
    let mut shared = narrowed(scenario, masks_names);
    if masks_names && scenario.config.snapshot.is_some() {
        let plain = shared;
        shared = mask(&plain);
        follow_hashes(&plain, &mut shared);
    }
    let (shared, found) = redact(&shared, masks);
    (without_unused_secrets(&shared), found)
}

pub(crate) fn without_unused_secrets(scenario: &Scenario) -> Scenario {
    with_objects(scenario, &mut |objects| {
        let used = names_in_templates(objects);
        objects.retain(|object| object.text("kind") != "Secret" || used.contains(identity(object).2));
    })
}

/// Returns the scenario that shows a Deployment of a dump, given as `namespace/name`, and runs the commands at once.
pub fn scenario(snapshot: Rc<Snapshot>, deployment: &str, commands: &[String]) -> Scenario {
    let (name, about) = (deployment.rsplit('/').next().unwrap_or_default().to_string(), "A dump of a cluster.".to_string());
    let config = ClusterConfig::of_snapshot(snapshot);
    let steps = commands.iter().map(|line| Input { at: config.start(), command: Command::Kubectl(line.clone()) }).collect();
    let view = FirstView { deployment: deployment.to_string(), ..FirstView::default() };
    Scenario { name: if name.is_empty() { "dump".to_string() } else { name }, about, steps, until: config.start(), view, config }
}

/// Leaves all Secrets in the dump, so that redaction can find copies of their values.
pub(crate) fn narrowed(scenario: &Scenario, masks_names: bool) -> Scenario {
    let Some(snapshot) = &scenario.config.snapshot else { return scenario.clone() };
    let part = snapshot.part(chosen(scenario, snapshot));
    let own = own_objects(&part);
    let neighbours: BTreeSet<_> = part.other_pods().map(|pod| ("Pod", &*pod.metadata.namespace, &*pod.metadata.name)).collect();
    let is_applied = |step: &Input| matches!(&step.command, Command::Apply(_)) || text_of(&step.command).contains("apply");
    let needs_last_applied = !masks_names && scenario.steps.iter().any(is_applied);
    let mut narrowed = with_objects(scenario, &mut |objects| {
        let templates: Vec<Value> = objects.iter().filter(|object| own.contains(&identity(object))).cloned().collect();
        let used = names_in_templates(&templates);
        objects.retain(|object| {
            let [kind, namespace, name] = ["kind", "namespace", "name"].map(|key| text_at(object, &["involvedObject", key]));
            let is_own = own.contains(&identity(object)) || own.contains(&(kind, namespace, name));
            is_own || neighbours.contains(&identity(object)) || surrounds(object, &part, &used)
        });
        for object in objects {
            match object.text("kind") {
                "Node" => trim_node(object, &part),
                "ResourceQuota" => count_all_pods(object, snapshot),
                _ if neighbours.contains(&identity(object)) => trim_neighbour(object),
                _ => {}
            }
            if !needs_last_applied {
                member_mut(object, &["metadata", "annotations"]).and_then(|annotations| take(annotations, LAST_APPLIED));
            }
        }
    });
    let is_left_out = |key: &String, kind: &str| {
        let is_it = |object: &Value| key.split_once('/').is_some_and(|(namespace, name)| identity(object) == (kind, namespace, name));
        snapshot.source.iter().any(is_it) && !own.iter().any(|(_, namespace, name)| *key == format!("{namespace}/{name}"))
    };
    narrowed.view.object.take_if(|subject| match subject {
        Subject::Deployment(key) => is_left_out(key, "Deployment"),
        Subject::ReplicaSet(key) => is_left_out(key, "ReplicaSet"),
        Subject::Pod(key) => is_left_out(key, "Pod"),
        Subject::Node(_) => false,
    });
    narrowed
}

/// Returns the Deployment of the view, or else the first one, and those whose objects the steps name.
fn chosen(scenario: &Scenario, snapshot: &Snapshot) -> Vec<Rc<Workload>> {
    let texts: Vec<&str> = scenario.steps.iter().map(|step| text_of(&step.command)).collect();
    let words: BTreeSet<&str> = texts.iter().flat_map(|text| text.split(|c: char| !c.is_alphanumeric() && c != '-' && c != '.')).collect();
    let wanted = &scenario.view.deployment;
    let is_shown = |workload: &Workload| workload.deployment.metadata.key() == *wanted || workload.deployment.metadata.name == *wanted;
    let shown = snapshot.workloads.iter().position(|workload| is_shown(workload)).unwrap_or(0);
    let is_named = |workload: &Workload| {
        let metadata = &workload.deployment.metadata;
        let is_in_reach = metadata.namespace == "default" || words.contains(&*metadata.namespace);
        is_in_reach && (words.contains(&*metadata.name) || workload.pods.iter().any(|pod| words.contains(&*pod.metadata.name)))
    };
    snapshot.workloads.iter().enumerate().filter(|(index, it)| *index == shown || is_named(it)).map(|(_, it)| it.clone()).collect()
}

fn text_of(command: &Command) -> &str {
    match command {
        Command::Apply(manifest) => manifest.text(),
        Command::Kubectl(line) | Command::Edit { line, .. } => line,
        Command::Inject(inject) => &inject.text,
        Command::Interrupt => "",
    }
}

/// Returns the kind, namespace and name of the Deployments and of everything that belongs to them.
fn own_objects(part: &Snapshot) -> BTreeSet<(&str, &str, &str)> {
    let mut own = Vec::new();
    for workload in &part.workloads {
        own.push(("Deployment", &workload.deployment.metadata));
        own.extend(workload.replica_sets.all().map(|replica_set| ("ReplicaSet", &replica_set.metadata)));
        own.extend(workload.pods.iter().map(|pod| ("Pod", &pod.metadata)));
        own.extend(part.autoscaler_of(workload).map(|autoscaler| ("HorizontalPodAutoscaler", autoscaler.metadata())));
    }
    own.into_iter().map(|(kind, metadata)| (kind, &*metadata.namespace, &*metadata.name)).collect()
}

/// Returns whether an object that does not belong to the Deployments affects them. `used` has the names that their Pods mention.
fn surrounds(object: &Value, part: &Snapshot, used: &BTreeSet<String>) -> bool {
    let (kind, namespace, name) = identity(object);
    let deployments = part.workloads.iter().map(|workload| &workload.deployment);
    let mut deployments = deployments.filter(|it| it.metadata.namespace == if kind == "Namespace" { name } else { namespace });
    let selector = match kind {
        "Node" | "Secret" => return true,
        "Namespace" | "ResourceQuota" | "LimitRange" => return deployments.next().is_some(),
        "ConfigMap" | "ServiceAccount" | "PersistentVolumeClaim" => return deployments.next().is_some() && used.contains(name),
        "PodDisruptionBudget" => object.at_path(&["spec", "selector"]).cloned(),
        "Service" => object.at_path(&["spec", "selector"]).map(|labels| Value::map([("matchLabels", labels.clone())])),
        _ => return false,
    };
    let selector = label_selector_as_selector(selector.as_ref());
    selector.is_ok_and(|selector| deployments.any(|deployment| selector.matches(&deployment.spec.template.metadata.labels)))
}

/// Returns the names to which Pods and their templates refer.
fn names_in_templates(objects: &[Value]) -> BTreeSet<String> {
    fn collect(key: &str, value: &Value, names: &mut BTreeSet<String>) {
        match &value.data {
            Data::String(name) if key == "name" || key.ends_with("Name") => drop(names.insert(name.clone())),
            Data::List(items) => items.iter().for_each(|item| collect(key, item, names)),
            Data::Map(members) => members.iter().for_each(|(key, member)| collect(key, member, names)),
            _ => {}
        }
    }
    let mut names = BTreeSet::new();
    objects.iter().filter_map(|object| object.get("spec")).for_each(|spec| collect("", spec, &mut names));
    names
}

fn keep(object: &mut Value, path: &[&str], keys: &[&str]) {
    if let Some(members) = member_mut(object, path).and_then(Value::as_map_mut) {
        members.retain(|key, _| keys.contains(&key.as_str()));
    }
}

/// Keeps what the scheduler looks at. The node loses the room that the Pods which are left out have taken.
fn trim_node(node: &mut Value, part: &Snapshot) {
    keep(node, &["metadata"], &["name", "uid", "creationTimestamp", "deletionTimestamp", "labels"]);
    keep(node, &["spec"], &["taints", "unschedulable"]);
    keep(node, &["status"], &["conditions", "capacity", "allocatable"]);
    if let Some(smaller) = part.nodes().find(|other| part.has_capacity && other.metadata.name == identity(node).2) {
        let room: Map = smaller.capacity.iter().map(|(name, amount)| (name.clone(), amount.canonical().into())).collect();
        node.entry("status").set("allocatable", room.into());
    }
}

/// Gives a quota without a status what all Pods of the dump use.
fn count_all_pods(quota: &mut Value, snapshot: &Snapshot) {
    let (_, namespace, name) = identity(quota);
    let counted = snapshot.list_in(Resource::ResourceQuotas, namespace).find(|other| other.metadata().name == name);
    if let Some(status) = counted.and_then(|counted| counted.as_unstructured()?.get("status")) {
        quota.set("status", status.clone());
    }
}

/// Keeps the labels, size, ports and claims of a Pod that is in the way.
fn trim_neighbour(pod: &mut Value) {
    member_mut(pod, &["metadata"]).and_then(|metadata| take(metadata, "annotations"));
    for key in ["containers", "initContainers"] {
        if let Some(Data::List(containers)) = member_mut(pod, &["spec", key]).map(|list| &mut list.data) {
            containers.iter_mut().for_each(|container| keep(container, &[], &["name", "image", "ports", "resources", "restartPolicy"]));
        }
    }
}
