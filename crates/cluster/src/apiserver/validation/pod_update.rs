//! Validation of updates of Pods. Apart from metadata, only images, a deadline and additional tolerations can change.
//!
//! Models `ValidatePodUpdate` (pkg/apis/core/validation). Leaves out scheduling gates, and the diff that upstream appends
//! to its message.

use rollscope_api::errors::FieldError;
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;

const UPDATABLE: &str = "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only \
                         additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was \
                         previously negative)";

pub(in crate::apiserver) fn validate(new: &Pod, old: &Pod) -> Vec<FieldError> {
    if new.spec == old.spec && new.node_name == old.node_name {
        return Vec::new();
    }
    let (before, after) = (old.spec.value(), new.spec.value());
    for key in ["containers", "initContainers"] {
        if items(before, key).len() != items(after, key).len() {
            return vec![FieldError::forbidden(format!("spec.{key}"), "pod updates may not add or remove containers")];
        }
    }
    let mut errors = validate_deadline(before, after);
    let is_kept = |old| items(after, "tolerations").iter().any(|new| changed_fields(old, new).all(|name| name == "tolerationSeconds"));
    if !items(before, "tolerations").iter().all(is_kept) {
        let message = "existing toleration can not be modified except its tolerationSeconds";
        errors.push(FieldError::forbidden("spec.tolerations", message));
    }
    if !differ_only_where_allowed(before, after) || new.node_name != old.node_name {
        errors.push(FieldError::forbidden("spec", format!("pod updates may not change fields other than {UPDATABLE}\n")));
    }
    errors
}

fn items<'a>(spec: &'a Value, key: &str) -> &'a [Value] {
    spec.get(key).map(Value::items).unwrap_or_default()
}

fn validate_deadline(before: &Value, after: &Value) -> Vec<FieldError> {
    let path = "spec.activeDeadlineSeconds";
    let seconds = |spec: &Value| spec.get("activeDeadlineSeconds").and_then(Value::as_i64);
    match (seconds(before), seconds(after)) {
        (_, Some(new)) if !(0..=i64::from(i32::MAX)).contains(&new) => {
            vec![FieldError::invalid(path, new, "must be between 0 and 2147483647, inclusive")]
        }
        (Some(old), Some(new)) if old < new => vec![FieldError::invalid(path, new, "must be less than or equal to previous value")],
        (Some(_), None) => {
            let null = rollscope_api::errors::BadValue::json(&Value::null());
            vec![FieldError::invalid(path, null, "must not update from a positive integer to nil value")]
        }
        _ => Vec::new(),
    }
}

fn differ_only_where_allowed(before: &Value, after: &Value) -> bool {
    changed_fields(before, after).all(|name| match name {
        "activeDeadlineSeconds" | "tolerations" => true,
        "containers" | "initContainers" => {
            items(before, name).iter().zip(items(after, name)).flat_map(|(old, new)| changed_fields(old, new)).all(|name| name == "image")
        }
        "terminationGracePeriodSeconds" => matches!([before, after].map(|spec| spec.get(name)?.as_i64()), [Some(..0), Some(1)]),
        _ => false,
    })
}

/// Iterates over the keys whose values differ between two maps. A key can occur twice.
fn changed_fields<'a>(old: &'a Value, new: &'a Value) -> impl Iterator<Item = &'a str> {
    let names = [old, new].into_iter().filter_map(Value::as_map).flatten().map(|(name, _)| name.as_str());
    names.filter(|name| old.get(name) != new.get(name))
}
