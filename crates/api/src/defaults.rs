//! Sets default values in a decoded object before it is validated and stored.
//!
//! Models `SetObjectDefaults_Deployment`, `_ReplicaSet`, `_Pod`, `_Service` and `_HorizontalPodAutoscaler`
//! of pkg/apis with the default feature gates of 1.36. Includes changes caused by the conversion to the internal
//! types and back. Objects of other kinds only get a namespace.

mod autoscaler;
mod first_design;
mod image_name;
mod pod;
mod pod_spec;
mod service;
mod volumes;

pub use autoscaler::convert_to_v2;
pub use image_name::image_name_error;

use crate::value::{Data, Map, Value};

/// The namespace of kubectl's default context.
pub const NAMESPACE: &str = "default";

/// Kinds without a namespace.
const CLUSTER_SCOPED: [&str; 4] = ["Node", "Namespace", "PersistentVolume", "ClusterRole"];

/// Sets all defaults of an object, including its namespace.
pub fn apply(object: &mut Value) {
    let (kind, api_version) = crate::decode::type_meta(object);
    let (kind, api_version) = (kind.to_string(), api_version.to_string());
    if !CLUSTER_SCOPED.contains(&kind.as_str()) {
        set_default(object.entry("metadata"), "namespace", NAMESPACE);
    }
    match (kind.as_str(), api_version.as_str()) {
        ("Deployment", crate::first_design::API_VERSION) => first_design::deployment(object),
        ("ReplicationController", "v1") => first_design::replication_controller(object),
        ("Deployment", _) => deployment(object),
        ("ReplicaSet", _) => replica_set(object),
        ("Pod", "v1") => pod(object),
        ("Service", "v1") => service::service(object),
        ("HorizontalPodAutoscaler", _) => autoscaler::autoscaler(object),
        _ => {}
    }
}

/// Drops fields that only the server sets. Models `rest.WipeObjectMetaSystemFields`, and the reset of the generation in
/// each kind's strategy.
pub fn wipe_object_meta_system_fields(object: &mut Value) {
    const FIELDS: [&str; 7] =
        ["creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation", "managedFields", "selfLink", "uid"];
    if let Some(metadata) = member(object, "metadata").and_then(Value::as_map_mut) {
        metadata.retain(|key, _| !FIELDS.contains(&key.as_str()));
    }
}

/// Returns whether a field is missing, null or an empty string.
fn is_unset(value: &Value, key: &str) -> bool {
    match value.get(key).map(|member| &member.data) {
        None | Some(Data::Null) => true,
        Some(Data::String(text)) => text.is_empty(),
        _ => false,
    }
}

/// Sets a field that is missing, null or an empty string.
fn set_default<T>(value: &mut Value, key: &str, default: T)
where
    Value: From<T>,
{
    if is_unset(value, key) {
        value.set(key, Value::from(default));
    }
}

/// Sets a field that is missing or null. Used for fields that are pointers in Go.
fn set_default_if_null<T>(value: &mut Value, key: &str, default: T)
where
    Value: From<T>,
{
    if value.get(key).is_none_or(Value::is_null) {
        value.set(key, Value::from(default));
    }
}

/// Returns a field unless it is missing or null.
fn member<'a>(value: &'a mut Value, key: &str) -> Option<&'a mut Value> {
    value.as_map_mut()?.get_mut(key).filter(|member| !member.is_null())
}

/// Returns the items of a list field, or an empty slice.
fn items<'a>(value: &'a mut Value, key: &str) -> &'a mut [Value] {
    match member(value, key).map(|member| &mut member.data) {
        Some(Data::List(items)) => items,
        _ => &mut [],
    }
}

/// Defaults that differ between the versions of the Deployment API.
struct DeploymentDefaults {
    /// Missing selectors and labels are copied from the template's labels.
    labels_from_template: bool,
    /// Default of `maxSurge` and `maxUnavailable`.
    bound: Value,
    /// `rollingUpdate` gets defaults even if the strategy is not `RollingUpdate`.
    sets_unused_rolling_update: bool,
    revision_history_limit: i32,
    progress_deadline_seconds: i32,
}

fn deployment_defaults(api_version: &str) -> DeploymentDefaults {
    let apps_v1 = DeploymentDefaults {
        labels_from_template: false,
        bound: Value::from("25%"),
        sets_unused_rolling_update: false,
        revision_history_limit: 10,
        progress_deadline_seconds: 600,
    };
    match api_version {
        "apps/v1beta1" => DeploymentDefaults { labels_from_template: true, revision_history_limit: 2, ..apps_v1 },
        "extensions/v1beta1" => DeploymentDefaults {
            labels_from_template: true,
            bound: Value::from(1),
            sets_unused_rolling_update: true,
            revision_history_limit: i32::MAX,
            progress_deadline_seconds: i32::MAX,
        },
        _ => apps_v1,
    }
}

/// Sets the defaults of a Deployment of any API version. Models each version's `SetDefaults_Deployment`.
pub fn deployment(object: &mut Value) {
    let api_version = crate::decode::type_meta(object).1;
    let (defaults, converts) = (deployment_defaults(api_version), api_version != "extensions/v1beta1");
    if defaults.labels_from_template {
        default_labels(object);
    }
    let spec = object.entry("spec");
    set_default_if_null(spec, "replicas", 1);
    let strategy = spec.entry("strategy");
    set_default(strategy, "type", "RollingUpdate");
    let is_rolling_update = strategy.get("type").and_then(Value::as_str) == Some("RollingUpdate");
    let unused = !is_rolling_update && defaults.sets_unused_rolling_update && strategy.get("rollingUpdate").is_some_and(|r| !r.is_null());
    if is_rolling_update || unused {
        let rolling_update = strategy.entry("rollingUpdate");
        for key in ["maxUnavailable", "maxSurge"] {
            set_default_if_null(rolling_update, key, defaults.bound.data.clone());
        }
    }
    set_default_if_null(spec, "revisionHistoryLimit", defaults.revision_history_limit);
    set_default_if_null(spec, "progressDeadlineSeconds", defaults.progress_deadline_seconds);
    complete_rolling_update(spec);
    pod_spec::template(spec.entry("template"));
    // Kubernetes no longer converts extensions/v1beta1, so that version misses the defaults that the conversion adds.
    if converts {
        pod_spec::convert_template(spec.entry("template"));
    }
    if crate::decode::type_meta(object).1 == "apps/v1beta1" {
        rollback_to_annotation(object);
    }
}

/// Models the conversion to the internal type and back. The fields are not pointers there, so unset ones become 0.
fn complete_rolling_update(spec: &mut Value) {
    if let Some(rolling_update) = member(spec, "strategy").and_then(|strategy| member(strategy, "rollingUpdate")) {
        for key in ["maxUnavailable", "maxSurge"] {
            set_default_if_null(rolling_update, key, 0);
        }
    }
}

/// Adds what the conversion to the stored version does to a defaulted Deployment of extensions/v1beta1. [`deployment`] leaves that out.
pub fn convert_from_extensions(object: &mut Value) {
    if crate::decode::type_meta(object) == ("Deployment", crate::beta::EXTENSIONS) {
        pod_spec::convert_template(object.entry("spec").entry("template"));
        rollback_to_annotation(object);
    }
}

/// Converts `rollbackTo` to an annotation.
fn rollback_to_annotation(object: &mut Value) {
    let rollback_to = object.entry("spec").as_map_mut().and_then(|spec| spec.remove("rollbackTo")).filter(|value| !value.is_null());
    if let Some(rollback_to) = rollback_to {
        let revision = rollback_to.get("revision").and_then(Value::as_i64).unwrap_or(0);
        let annotations = object.entry("metadata").entry("annotations");
        annotations.set(crate::beta::ROLLBACK_TO, Value::from(revision.to_string()));
    }
}

/// Copies the template's labels to a missing selector and to missing labels.
fn default_labels(object: &mut Value) {
    let labels = object.at_path(&["spec", "template", "metadata", "labels"]).filter(|labels| !labels.is_null()).cloned();
    let Some(labels) = labels else { return };
    let spec = object.entry("spec");
    if spec.get("selector").is_none_or(Value::is_null) {
        spec.set("selector", Value::map([("matchLabels", labels.clone())]));
    }
    let metadata = object.entry("metadata");
    if metadata.get("labels").and_then(Value::as_map).is_none_or(Map::is_empty) {
        metadata.set("labels", labels);
    }
}

/// Sets the defaults of a ReplicaSet of any API version. Models each version's `SetDefaults_ReplicaSet`.
pub fn replica_set(object: &mut Value) {
    if crate::decode::type_meta(object).1 == "extensions/v1beta1" {
        default_labels(object);
    }
    let spec = object.entry("spec");
    set_default_if_null(spec, "replicas", 1);
    pod_spec::template(spec.entry("template"));
    pod_spec::convert_template(spec.entry("template"));
}

/// Sets the defaults of a Pod. Models `SetObjectDefaults_Pod`, which sets more than the defaults of a template.
pub fn pod(object: &mut Value) {
    pod::pod(object);
}
