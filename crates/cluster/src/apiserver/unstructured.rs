//! Defaults and validation of kinds that are only stored, as far as they affect what kubectl prints.
//!
//! Models the defaulting of core/v1 and autoscaling/v2 (pkg/apis/core/v1, pkg/apis/autoscaling/v2) and the conversion from
//! autoscaling/v1. Leaves out addresses of Services and scaling behaviour.

use crate::object::{Object, Resource};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use rollscope_api::errors::FieldError;
use rollscope_api::quantity::Quantity;
use rollscope_api::value::{Data, Map, Value};
use std::rc::Rc;

/// Applies defaults to kinds that are only stored. Fails with the decoder's message if a quantity or a Secret's value is invalid.
pub(super) fn apply_defaults(resource: Resource, object: &mut Value) -> Result<(), String> {
    match resource {
        Resource::HorizontalPodAutoscalers => default_horizontal_pod_autoscaler(object),
        Resource::Services => default_service(object),
        Resource::ResourceQuotas => canonicalize(object.entry("spec").entry("hard"))?,
        Resource::LimitRanges => default_limit_range(object)?,
        Resource::Secrets => default_secret(object)?,
        Resource::PersistentVolumeClaims => default(object.entry("spec"), "volumeMode", Value::from("Filesystem")),
        Resource::PriorityClasses => default(object, "preemptionPolicy", Value::from("PreemptLowerPriority")),
        Resource::Namespaces => {
            let name = object.at_path(&["metadata", "name"]).cloned().unwrap_or_default();
            let labels = object.entry("metadata").entry("labels");
            labels.set("kubernetes.io/metadata.name", name);
            default(object.entry("spec"), "finalizers", Value::from(vec![Value::from("kubernetes")]));
        }
        _ => {}
    }
    Ok(())
}

/// Returns the initial status, or `None` if the kind has none.
pub(super) fn first_status(resource: Resource) -> Option<Value> {
    match resource {
        Resource::HorizontalPodAutoscalers => Some(Value::map([("currentMetrics", Value::null()), ("desiredReplicas", Value::from(0))])),
        Resource::Services => Some(Value::map([("loadBalancer", Value::map([]))])),
        Resource::PersistentVolumeClaims => Some(Value::map([("phase", Value::from("Pending"))])),
        Resource::ResourceQuotas => Some(Value::map([])),
        Resource::Namespaces => Some(Value::map([("phase", Value::from("Active"))])),
        _ => None,
    }
}

/// Validates everything but metadata. Checks only what the simulation depends on.
pub(super) fn validate(resource: Resource, object: &Value) -> Vec<FieldError> {
    match resource {
        Resource::HorizontalPodAutoscalers => validate_autoscaler(object),
        Resource::PersistentVolumeClaims => validate_claim(object),
        _ => Vec::new(),
    }
}

/// Returns a new claim as it is once a disk has been provisioned for it, which takes no time here.
pub(super) fn bound(claim: &Object) -> Object {
    let mut claim = claim.clone();
    if let Object::Unstructured(stored) = &mut claim {
        let stored = Rc::make_mut(stored);
        let spec = stored.value.entry("spec");
        default(spec, "volumeName", Value::from(format!("pvc-{}", stored.metadata.uid)));
        let [modes, size] = [&["accessModes"][..], &["resources", "requests"]].map(|path| spec.at_path(path).cloned().unwrap_or_default());
        stored.value.set("status", Value::map([("accessModes", modes), ("capacity", size), ("phase", Value::from("Bound"))]));
    }
    claim
}

fn validate_claim(object: &Value) -> Vec<FieldError> {
    const MODES: [&str; 4] = ["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];
    let modes: Vec<&str> = object.at_path(&["spec", "accessModes"]).into_iter().flat_map(Value::items).filter_map(Value::as_str).collect();
    let unknown = modes.iter().filter(|mode| !MODES.contains(mode));
    let mut errors: Vec<_> = unknown.map(|&mode| FieldError::not_supported("spec.accessModes", mode, &MODES)).collect();
    if modes.is_empty() {
        errors.push(FieldError::required("spec.accessModes", "at least 1 access mode is required"));
    }
    if modes.contains(&"ReadWriteOncePod") && modes.iter().any(|&mode| mode != "ReadWriteOncePod") {
        errors.push(FieldError::forbidden("spec.accessModes", "may not use ReadWriteOncePod with other access modes"));
    }
    if object.at_path(&["spec", "resources", "requests", "storage"]).is_none() {
        errors.push(FieldError::required("spec.resources[storage]", ""));
    }
    errors
}

fn validate_autoscaler(object: &Value) -> Vec<FieldError> {
    let mut errors = Vec::new();
    let number = |key: &str| object.at_path(&["spec", key]).and_then(Value::as_i64).unwrap_or(0);
    let (least, most) = (number("minReplicas"), number("maxReplicas"));
    if least < 1 {
        errors.push(FieldError::invalid("spec.minReplicas", least, "must be greater than or equal to 1"));
    }
    match most {
        0 => errors.push(FieldError::required("spec.maxReplicas", "")),
        ..0 => errors.push(FieldError::invalid("spec.maxReplicas", most, "must be greater than or equal to 1")),
        _ => {}
    }
    if most < least {
        errors.push(FieldError::invalid("spec.maxReplicas", most, "must be greater than or equal to `minReplicas`"));
    }
    errors
}

fn default(object: &mut Value, key: &str, value: Value) {
    let member = object.entry(key);
    if member.is_null() {
        *member = value;
    }
}

/// Models `SetDefaults_HorizontalPodAutoscaler` and the conversion from autoscaling/v1.
fn default_horizontal_pod_autoscaler(object: &mut Value) {
    object.set("apiVersion", Value::from("autoscaling/v2"));
    let spec = object.entry("spec");
    default(spec, "minReplicas", Value::from(1));
    let utilization = spec.as_map_mut().and_then(|members| members.remove("targetCPUUtilizationPercentage"));
    let utilization = utilization.as_ref().and_then(Value::as_i64).unwrap_or(80);
    let target = Value::map([("averageUtilization", Value::from(utilization)), ("type", Value::from("Utilization"))]);
    let cpu = Value::map([("name", Value::from("cpu")), ("target", target)]);
    let metric = Value::map([("resource", cpu), ("type", Value::from("Resource"))]);
    if spec.get("metrics").is_none_or(|metrics| metrics.items().is_empty()) {
        spec.set("metrics", Value::from(vec![metric]));
    }
}

/// Models `SetDefaults_Service`.
fn default_service(object: &mut Value) {
    let spec = object.entry("spec");
    default(spec, "sessionAffinity", Value::from("None"));
    default(spec, "type", Value::from("ClusterIP"));
    let kind = spec.get("type").and_then(Value::as_str).unwrap_or_default().to_string();
    if kind != "ExternalName" {
        default(spec, "internalTrafficPolicy", Value::from("Cluster"));
    }
    if kind == "NodePort" || kind == "LoadBalancer" {
        default(spec, "externalTrafficPolicy", Value::from("Cluster"));
    }
    if kind == "LoadBalancer" {
        default(spec, "allocateLoadBalancerNodePorts", Value::from(true));
    }
    let Data::List(ports) = &mut spec.entry("ports").data else {
        spec.as_map_mut().and_then(|members: &mut Map| members.remove("ports"));
        return;
    };
    for port in ports {
        let number = port.get("port").cloned().unwrap_or_default();
        default(port, "protocol", Value::from("TCP"));
        default(port, "targetPort", number);
    }
}

/// Converts quantities to their canonical form: `1024Mi` to `1Gi`.
fn canonicalize(amounts: &mut Value) -> Result<(), String> {
    for amount in amounts.as_map_mut().into_iter().flat_map(Map::values_mut) {
        let text = match &amount.data {
            Data::String(text) => text.clone(),
            Data::Int(_) | Data::Float(_) => amount.to_json(),
            _ => return Err("quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'".to_string()),
        };
        amount.data = Data::String(Quantity::parse(&text)?.canonical());
    }
    Ok(())
}

/// A container's default limit is the maximum, and its default request is that limit, or else the minimum.
fn default_limit_range(object: &mut Value) -> Result<(), String> {
    let Data::List(limits) = &mut object.entry("spec").entry("limits").data else { return Ok(()) };
    for limit in limits {
        limit.as_map_mut().into_iter().flat_map(Map::values_mut).try_for_each(canonicalize)?;
        for (from, to) in [("max", "default"), ("default", "defaultRequest"), ("min", "defaultRequest")] {
            let amounts = limit.get(from).and_then(Value::as_map).filter(|_| limit.text("type") == "Container").cloned();
            amounts.into_iter().flatten().for_each(|(name, amount)| default(limit.entry(to), &name, amount));
        }
    }
    Ok(())
}

/// Moves `stringData` to `data`.
fn default_secret(object: &mut Value) -> Result<(), String> {
    default(object, "type", Value::from("Opaque"));
    for encoded in object.get("data").map(Value::string_map).unwrap_or_default().values() {
        if let Err(error) = STANDARD.decode(encoded.replace(['\r', '\n'], "")) {
            let place = if let base64::DecodeError::InvalidByte(place, _) = error { place } else { encoded.len() / 4 * 4 };
            return Err(format!("illegal base64 data at input byte {place}"));
        }
    }
    for (key, text) in object.as_map_mut().and_then(|members| members.remove("stringData")).unwrap_or_default().string_map() {
        object.entry("data").set(&key, Value::from(STANDARD.encode(text)));
    }
    Ok(())
}
