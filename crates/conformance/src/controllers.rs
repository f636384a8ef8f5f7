//! Converts the inputs of test vectors about controllers to Deployments and ReplicaSets, and updates back to JSON.

use super::json::text;
use rollscope_api::deployment::{Deployment, DeploymentStrategy};
use rollscope_api::int_or_string::IntOrString;
use rollscope_api::meta::{Labels, Uid};
use rollscope_api::pod::{PodSpec, PodTemplateSpec};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::{Time, ZERO};
use rollscope_api::value::Value;
use rollscope_cluster::controllers::deployment::annotations::{
    self, DESIRED_REPLICAS_ANNOTATION, MAX_REPLICAS_ANNOTATION, REVISION_ANNOTATION,
};
use rollscope_cluster::controllers::deployment::decision::DeploymentDecision;
use rollscope_cluster::controllers::deployment::replica_sets::{ReplicaSets, birth};
use serde_json::{Value as Json, json};
use std::rc::Rc;

/// Computes the output of a function from its recorded input.
pub(super) type Function = fn(&Json) -> Json;

pub(super) fn int(line: &Json, key: &str) -> i32 {
    line[key].as_i64().and_then(|number| i32::try_from(number).ok()).unwrap_or_default()
}

pub(super) fn int_or_string(value: &Json) -> IntOrString {
    match value {
        Json::String(text) => IntOrString::String(text.into()),
        number => IntOrString::Int(number.as_i64().and_then(|number| i32::try_from(number).ok()).unwrap_or_default()),
    }
}

pub(super) fn labels(value: &Json) -> Rc<Labels> {
    let member = |(key, value): (&String, &Json)| (key.clone(), value.as_str().unwrap_or_default().to_string());
    Rc::new(value.as_object().into_iter().flatten().map(member).collect())
}

pub(super) fn deployment(input: &Json) -> Deployment {
    let mut d = Deployment::from_value(&Value::default());
    d.metadata.name = "web".into();
    d.metadata.generation = input["generation"].as_i64().unwrap_or_default();
    d.metadata.annotations = labels(&input["deploymentAnnotations"]);
    d.spec.replicas = int(input, "replicas");
    d.spec.strategy = match text(input, "strategy") {
        "Recreate" => DeploymentStrategy::Recreate,
        _ => DeploymentStrategy::RollingUpdate {
            max_surge: int_or_string(&input["maxSurge"]),
            max_unavailable: int_or_string(&input["maxUnavailable"]),
        },
    };
    d.spec.revision_history_limit = input.get("revisionHistoryLimit").map(|_| int(input, "revisionHistoryLimit"));
    d.spec.progress_deadline_seconds = input["progressDeadlineSeconds"].as_i64().map(|_| int(input, "progressDeadlineSeconds"));
    d.status.replicas = int(input, "statusReplicas");
    d.status.collision_count = input.get("collisionCount").map(|_| int(input, "collisionCount"));
    d
}

/// Converts a ReplicaSet of an input. Its index determines the UID, so that UIDs are unique.
pub(super) fn replica_set((index, value): (usize, &Json)) -> ReplicaSet {
    let mut rs = ReplicaSet::from_value(&Value::default());
    rs.metadata.uid = Uid::numbered(index as u64 + 1);
    rs.metadata.name = text(value, "name").into();
    rs.metadata.creation_timestamp = Some(Time(ZERO.0 + i64::from(int(value, "created"))));
    for (key, annotation) in [("desired", DESIRED_REPLICAS_ANNOTATION), ("max", MAX_REPLICAS_ANNOTATION), ("revision", REVISION_ANNOTATION)]
    {
        if let Some(text) = value[key].as_str().filter(|text| key != "revision" || !text.is_empty()) {
            rs.metadata.annotate(annotation, text);
        }
    }
    rs.spec.replicas = int(value, if value.get("specReplicas").is_some() { "specReplicas" } else { "replicas" });
    if let Some(image) = value["image"].as_str() {
        rs.spec.template = template(image);
    }
    rs.status.replicas = int(value, "replicas");
    rs.status.ready_replicas = int(value, "readyReplicas");
    rs.status.available_replicas = int(value, "availableReplicas");
    rs.status.terminating_replicas = value["terminatingReplicas"].as_i64().map(|_| int(value, "terminatingReplicas"));
    rs
}

pub(super) fn template(image: &str) -> Rc<PodTemplateSpec> {
    let container = Value::map([("image", Value::from(image)), ("name", Value::from("web"))]);
    let spec = PodSpec::new(Value::map([("containers", Value::from(vec![container]))]));
    Rc::new(PodTemplateSpec { spec: Rc::new(spec), ..PodTemplateSpec::default() })
}

pub(super) fn list(input: &Json) -> Vec<Rc<ReplicaSet>> {
    input["replicaSets"].as_array().into_iter().flatten().enumerate().map(replica_set).map(Rc::new).collect()
}

/// Converts the ReplicaSets of an input. One of them may be marked as the new one.
pub(super) fn replica_sets(input: &Json) -> ReplicaSets {
    let is_new = |i: usize| input["replicaSets"][i]["new"] == true;
    let (new, mut old): (Vec<_>, Vec<_>) = list(input).into_iter().enumerate().partition(|&(i, _)| is_new(i));
    old.sort_by(|(_, a), (_, b)| birth(a).cmp(&birth(b)));
    ReplicaSets { new: new.into_iter().next().map(|(_, rs)| rs), old: old.into_iter().map(|(_, rs)| rs).collect() }
}

pub(super) fn names<'a>(list: impl IntoIterator<Item = &'a Rc<ReplicaSet>>) -> Vec<&'a str> {
    list.into_iter().map(|rs| rs.metadata.name.as_str()).collect()
}

/// Returns the updates that decisions call for, in the format of `steps` in the vectors.
pub(super) fn steps(decisions: &[DeploymentDecision], d: &Deployment, replica_sets: &ReplicaSets) -> Vec<Json> {
    let updates = decisions.iter().flat_map(|decision| {
        decision
            .size_changes()
            .into_iter()
            .filter_map(|size| annotations::resized(d, replica_sets.named(&size.replica_set), size.to, decision))
    });
    let step = |rs: ReplicaSet| {
        let annotation = |key: &str| rs.metadata.annotation(key);
        let (desired, max) = (annotation(DESIRED_REPLICAS_ANNOTATION), annotation(MAX_REPLICAS_ANNOTATION));
        json!({"verb": "update", "name": rs.metadata.name.as_str(), "specReplicas": rs.spec.replicas, "desired": desired, "max": max})
    };
    updates.map(step).collect()
}
