//! Converts an object of any release to the form in which the simulated API server stores it.

use super::{ListType, autoscaler, member_mut, take, text_at, times};
use rollscope_api::decode::decode;
use rollscope_api::defaults;
use rollscope_api::hint::Hint;
use rollscope_api::schema::{self, Struct};
use rollscope_api::value::{Data, Map, Position, Value};
use rollscope_cluster::snapshot::CHANGED_AT;

/// The annotation that stands in for the fields of a Pod template that the schema does not have: a JSON map from their paths to their
/// values. Without it, a rollout that changes only such a field would seem to have two ReplicaSets with the same template.
pub const UNKNOWN_FIELDS: &str = "rollscope.dev/unknown-fields";

/// The kinds that matter to a rollout, with the API version that is simulated.
const KINDS: [(&str, &str); 15] = [
    ("Deployment", "apps/v1"),
    ("ReplicaSet", "apps/v1"),
    ("Pod", "v1"),
    ("Event", "v1"),
    ("Node", "v1"),
    ("HorizontalPodAutoscaler", "autoscaling/v2"),
    ("PodDisruptionBudget", "policy/v1"),
    ("ResourceQuota", "v1"),
    ("LimitRange", "v1"),
    ("Service", "v1"),
    ("Namespace", "v1"),
    ("ConfigMap", "v1"),
    ("Secret", "v1"),
    ("ServiceAccount", "v1"),
    ("PersistentVolumeClaim", "v1"),
];

/// A field that gives away the kind. Programs that print Go's structs leave out `kind` everywhere.
const TELLING_FIELDS: [(&[&str], &str); 8] = [
    (&["spec", "strategy"], "Deployment"),
    (&["spec", "template", "metadata", "labels", "pod-template-hash"], "ReplicaSet"),
    (&["spec", "containers"], "Pod"),
    (&["involvedObject"], "Event"),
    (&["status", "allocatable"], "Node"),
    (&["spec", "scaleTargetRef"], "HorizontalPodAutoscaler"),
    (&["status", "disruptionsAllowed"], "PodDisruptionBudget"),
    (&["spec", "hard"], "ResourceQuota"),
];

/// The members of an Event of events.k8s.io, with their names in the core API.
const EVENT_MEMBERS: [(&str, &str); 7] = [
    ("regarding", "involvedObject"),
    ("note", "message"),
    ("reportingController", "reportingComponent"),
    ("deprecatedSource", "source"),
    ("deprecatedCount", "count"),
    ("deprecatedFirstTimestamp", "firstTimestamp"),
    ("deprecatedLastTimestamp", "lastTimestamp"),
];

/// Sets a missing kind and API version.
pub(super) fn complete_type(object: &mut Value, list: &ListType) {
    if !object.text("kind").is_empty() || object.get("metadata").is_none() {
        return;
    }
    if let Some(kind) = list.kind.strip_suffix("List").filter(|kind| !kind.is_empty()) {
        object.set("kind", kind.into());
        object.set("apiVersion", list.api_version.as_str().into());
    } else if let Some((_, kind)) = TELLING_FIELDS.iter().find(|(path, _)| object.at_path(path).is_some()) {
        object.set("kind", Value::from(*kind));
    }
}

/// Returns `None` for a kind that does not matter.
pub(super) fn convert(mut object: Value) -> Result<Option<Value>, (Position, Hint)> {
    let has_name = !text_at(&object, &["metadata", "name"]).is_empty();
    if has_name && object.text("kind").is_empty() {
        return Err((object.at, Hint::new("missing key {}", &[&"\"kind\""])));
    }
    let Some(&(kind, version)) = KINDS.iter().find(|(kind, _)| *kind == object.text("kind")) else { return Ok(None) };
    let written = object.text("apiVersion").to_string();
    // Custom resources may have the same kind, such as Knative's Service. Their groups are domains.
    if written.contains('.') && !written.starts_with("events.k8s.io/") || object.get("metadata").is_none() && object.get("name").is_some() {
        return Ok(None);
    }
    if !has_name {
        return Err((object.at, Hint::new("missing key {}", &[&"\"metadata.name\""])));
    }
    check_containers(&object, kind)?;
    note_unobserved_change(&mut object, kind);
    drop_bulk(&mut object);
    convert_members(&mut object, kind, &written);
    // The beta versions of Deployments and ReplicaSets have defaults of their own, such as no progress deadline.
    let is_beta = version == "apps/v1" && schema::root(&written, kind).is_some() && written != version;
    object.set("apiVersion", if is_beta { written.as_str() } else { version }.into());
    let decoded = decode(&object).map_err(|error| (error.position, error.message.into()))?;
    let mut converted = decoded.value;
    if !decoded.strict_errors.is_empty() {
        note_unknown_fields(&object, &mut converted);
    }
    if is_beta {
        defaults::apply(&mut converted);
        take(converted.entry("spec"), "rollbackTo");
        converted.set("apiVersion", version.into());
    }
    defaults::apply(&mut converted);
    Ok(Some(converted))
}

/// Refuses a workload that somebody has shortened. Every real one has a container.
fn check_containers(object: &Value, kind: &str) -> Result<(), (Position, Hint)> {
    let path: &[&str] = match kind {
        "Pod" => &["spec", "containers"],
        "Deployment" | "ReplicaSet" => &["spec", "template", "spec", "containers"],
        _ => return Ok(()),
    };
    match object.at_path(path).map(Value::items) {
        Some([_, ..]) => Ok(()),
        _ => Err((object.at, Hint::new("missing key {}", &[&format!("\"{}\"", path.join("."))]))),
    }
}

/// Keeps the one fact in managedFields that matters: since when a controller has been behind.
fn note_unobserved_change(object: &mut Value, kind: &str) {
    let number = |path: [&str; 2]| object.at_path(&path).and_then(Value::as_i64).unwrap_or(0);
    if !matches!(kind, "Deployment" | "ReplicaSet") || number(["metadata", "generation"]) <= number(["status", "observedGeneration"]) {
        return;
    }
    let is_by_user = |entry: &&Value| kind == "ReplicaSet" || entry.text("manager") != "kube-controller-manager";
    let entries = object.at_path(&["metadata", "managedFields"]).map(Value::items).unwrap_or_default();
    let changes = entries.iter().filter(|entry| entry.text("subresource") != "status").filter(is_by_user);
    if let Some(time) = changes.filter_map(|entry| times::parse_time(entry.text("time"))).max() {
        object.entry("metadata").entry("annotations").set(CHANGED_AT, time.to_string().into());
    }
}

/// Drops what is large and says nothing about a rollout.
fn drop_bulk(object: &mut Value) {
    for (parent, key) in [("metadata", "managedFields"), ("metadata", "selfLink"), ("status", "images")] {
        member_mut(object, &[parent]).and_then(|parent| take(parent, key));
    }
}

fn convert_members(object: &mut Value, kind: &str, version: &str) {
    match kind {
        "HorizontalPodAutoscaler" => autoscaler::convert(object),
        // An empty selector selects no Pods there, and all Pods in policy/v1.
        "PodDisruptionBudget"
            if version == "policy/v1beta1" && object.at_path(&["spec", "selector"]).and_then(Value::as_map).is_some_and(Map::is_empty) =>
        {
            take(object.entry("spec"), "selector");
        }
        "Event" => {
            for (new, core) in EVENT_MEMBERS {
                take(object, new).into_iter().for_each(|member| object.set(core, member));
            }
            times::spell_plainly(object);
        }
        "Node" => times::spell_plainly(object),
        _ => {}
    }
}

fn note_unknown_fields(written: &Value, decoded: &mut Value) {
    let Some(template) = written.at_path(&["spec", "template"]) else { return };
    let mut unknown = Map::new();
    collect_unknown(schema::pod_template_spec(), template, "", &mut unknown);
    if !unknown.is_empty() {
        let annotations = decoded.entry("spec").entry("template").entry("metadata").entry("annotations");
        annotations.set(UNKNOWN_FIELDS, Value::from(unknown).to_json().into());
    }
}

fn collect_unknown(structure: &'static Struct, value: &Value, path: &str, unknown: &mut Map) {
    match &value.data {
        Data::List(items) => {
            items.iter().enumerate().for_each(|(index, item)| collect_unknown(structure, item, &format!("{path}[{index}]"), unknown));
        }
        Data::Map(members) => {
            for (name, member) in members.iter().filter(|(_, member)| !member.is_null()) {
                let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                match structure.member(name).map(|known| known.field.kind.element_struct()) {
                    None => drop(unknown.insert(path, member.clone())),
                    Some(Some(inner)) => collect_unknown(inner, member, &path, unknown),
                    Some(None) => {}
                }
            }
        }
        _ => {}
    }
}
