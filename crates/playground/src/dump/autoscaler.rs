//! Converts autoscalers of autoscaling/v1 and v2beta1 to autoscaling/v2, with their status. v2beta2 has the fields of v2.
//!
//! Older versions carry what they have no field for as JSON in annotations, with metrics in the form of v2beta1.

use super::{member_mut, take};
use rollscope_api::value::{Data, Map, Value};
use rollscope_api::yaml;

const ANNOTATION_PREFIX: &str = "autoscaling.alpha.kubernetes.io/";
/// The rest of an annotation's name, and the place of its content.
const CARRIED: [(&str, &str, &str); 4] = [
    ("metrics", "spec", "metrics"),
    ("behavior", "spec", "behavior"),
    ("current-metrics", "status", "currentMetrics"),
    ("conditions", "status", "conditions"),
];

/// The members of a metric's source in v2beta1, and where v2 has them. A target also gets a type.
const MOVED: [(&str, &str, &str, Option<&str>); 9] = [
    ("metricName", "metric", "name", None),
    ("selector", "metric", "selector", None),
    ("metricSelector", "metric", "selector", None),
    ("targetValue", "target", "value", Some("Value")),
    ("targetAverageValue", "target", "averageValue", Some("AverageValue")),
    ("targetAverageUtilization", "target", "averageUtilization", Some("Utilization")),
    ("currentValue", "current", "value", None),
    ("currentAverageValue", "current", "averageValue", None),
    ("currentAverageUtilization", "current", "averageUtilization", None),
];

pub(super) fn convert(autoscaler: &mut Value) {
    let target = member_mut(autoscaler, &["spec", "scaleTargetRef", "apiVersion"]);
    if let Some(version) = target.filter(|version| version.as_str() == Some("extensions/v1beta1")) {
        *version = "apps/v1".into();
    }
    for (name, parent, key) in CARRIED {
        let annotations = member_mut(autoscaler, &["metadata", "annotations"]);
        let text = annotations.and_then(|annotations| take(annotations, &format!("{ANNOTATION_PREFIX}{name}")));
        if let Some(Ok(document)) = text.as_ref().and_then(Value::as_str).map(yaml::parse_first) {
            autoscaler.entry(parent).set(key, if key == "behavior" { with_json_names(document.value) } else { document.value });
        }
    }
    for (parent, key, cpu_key, member) in [
        ("spec", "metrics", "targetCPUUtilizationPercentage", "targetAverageUtilization"),
        ("status", "currentMetrics", "currentCPUUtilizationPercentage", "currentAverageUtilization"),
    ] {
        let parent = autoscaler.entry(parent);
        let mut metrics = parent.list(key).to_vec();
        let has_cpu = metrics.iter().any(|metric| metric.get("resource").is_some_and(|resource| resource.text("name") == "cpu"));
        if let Some(utilization) = take(parent, cpu_key).filter(|_| !has_cpu) {
            let resource = Value::map([("name", "cpu".into()), (member, utilization)]);
            metrics.push(Value::map([("resource", resource), ("type", "Resource".into())]));
        }
        let sources = metrics.iter_mut().filter_map(Value::as_map_mut).flat_map(Map::values_mut);
        sources.for_each(|source| convert_source(source, key == "metrics"));
        parent.set(key, metrics.into());
    }
}

fn convert_source(source: &mut Value, is_target: bool) {
    if source.get("metricName").is_some() {
        take(source, "target").into_iter().for_each(|object| source.set("describedObject", object));
        let key = if is_target { "targetAverageValue" } else { "currentAverageValue" };
        take(source, "averageValue").into_iter().for_each(|average| source.set(key, average));
    }
    for (old, parent, key, target_type) in MOVED {
        let Some(member) = take(source, old) else { continue };
        source.entry(parent).set(key, member);
        target_type.into_iter().for_each(|name| source.entry(parent).set("type", name.into()));
    }
}

/// The annotation for `behavior` has the names of Go's fields, such as `ScaleUp`.
fn with_json_names(value: Value) -> Value {
    let json_name = |name: String| name.chars().enumerate().map(|(index, c)| if index == 0 { c.to_ascii_lowercase() } else { c }).collect();
    match value.data {
        Data::List(items) => items.into_iter().map(with_json_names).collect::<Vec<_>>().into(),
        Data::Map(members) => members.into_iter().map(|(name, member)| (json_name(name), with_json_names(member))).collect::<Map>().into(),
        data => data.into(),
    }
}
