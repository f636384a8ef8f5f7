//! The defaults of the first design of Deployments: one replica, the selector from the template, and one Pod for both bounds.

use super::{pod_spec, set_default, set_default_if_null};
use crate::first_design::POD_TEMPLATE_HASH;
use crate::value::{Map, Value};

pub(super) fn deployment(object: &mut Value) {
    let mut labels = template_labels(object);
    // A template that is copied from an old ReplicationController has this label, and the selector must match the other versions too.
    labels.remove(POD_TEMPLATE_HASH);
    let spec = object.entry("spec");
    complete_spec(spec, labels);
    let strategy = spec.entry("strategy");
    set_default(strategy, "type", "RollingUpdate");
    if strategy.text("type") == "RollingUpdate" {
        for key in ["maxUnavailable", "maxSurge"] {
            set_default_if_null(strategy.entry("rollingUpdate"), key, 1);
        }
    }
}

pub(super) fn replication_controller(object: &mut Value) {
    let labels = template_labels(object);
    fill_map(object.entry("metadata"), "labels", labels.clone());
    complete_spec(object.entry("spec"), labels);
}

fn template_labels(object: &Value) -> Map {
    object.at_path(&["spec", "template", "metadata", "labels"]).and_then(Value::as_map).cloned().unwrap_or_default()
}

fn complete_spec(spec: &mut Value, selector: Map) {
    set_default_if_null(spec, "replicas", 1);
    fill_map(spec, "selector", selector);
    pod_spec::template(spec.entry("template"));
    pod_spec::convert_template(spec.entry("template"));
}

/// Sets a map that is missing or empty.
fn fill_map(parent: &mut Value, key: &str, labels: Map) {
    if !labels.is_empty() && parent.get(key).and_then(Value::as_map).is_none_or(Map::is_empty) {
        parent.set(key, Value::from(labels));
    }
}
