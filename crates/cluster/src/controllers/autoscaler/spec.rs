//! The spec of a HorizontalPodAutoscaler (autoscaling/v2), read from a defaulted and valid object.

use super::decision::Target;
use crate::apiserver::store::{Key, key};
use crate::object::{Object, Resource};
use rollscope_api::quantity::Quantity;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use std::time::Duration;

/// The default of `--horizontal-pod-autoscaler-downscale-stabilization`.
pub(super) const DOWNSCALE_WINDOW: Duration = Duration::from_secs(300);
const TOLERANCE: f64 = 0.1;

#[derive(Clone, Copy, Debug)]
pub struct AutoscalerSpec<'a> {
    namespace: &'a str,
    spec: &'a Value,
}

/// The rules for one direction, `scaleUp` or `scaleDown`.
#[derive(Clone, Copy, Debug)]
pub(super) struct ScalingRules<'a>(&'a Value);

/// A metric of type Resource or ContainerResource.
#[derive(Clone, Copy, Debug)]
pub struct ResourceMetric<'a> {
    pub resource: &'a str,
    /// `None` for all containers together.
    pub container: Option<&'a str>,
    pub target: Target,
}

impl<'a> AutoscalerSpec<'a> {
    pub fn of(autoscaler: &'a Object) -> Option<AutoscalerSpec<'a>> {
        Some(AutoscalerSpec { namespace: &autoscaler.metadata().namespace, spec: autoscaler.as_unstructured()?.get("spec")? })
    }

    pub fn min_replicas(self) -> i32 {
        number(self.spec, "minReplicas")
    }

    pub fn max_replicas(self) -> i32 {
        number(self.spec, "maxReplicas")
    }

    pub fn metrics(self) -> &'a [Value] {
        self.spec.list("metrics")
    }

    /// Returns the resource and key of the object to scale. Fails with the controller's message for other kinds than ours.
    pub fn target(self, release: Release) -> Result<(Resource, Key), String> {
        let text = |key: &str| self.spec.get("scaleTargetRef").map_or("", |target| target.text(key));
        let group = text("apiVersion").rsplit_once('/').map_or("", |(group, _)| group);
        let is_first_design = release.has(Fact::FirstDesign);
        match (if group == "extensions" && release.has(Fact::BetaApis) { "apps" } else { group }, text("kind")) {
            (_, "Deployment") if is_first_design => Ok((Resource::Deployments, key(self.namespace, text("name")))),
            ("", "ReplicationController") if is_first_design => Ok((Resource::ReplicaSets, key(self.namespace, text("name")))),
            ("apps", "Deployment") => Ok((Resource::Deployments, key(self.namespace, text("name")))),
            ("apps", "ReplicaSet") => Ok((Resource::ReplicaSets, key(self.namespace, text("name")))),
            ("apps", "StatefulSet") => Err(format!("statefulsets.apps {:?} not found", text("name"))),
            (group, kind) => Err(format!("no matches for kind {kind:?} in group {group:?}")),
        }
    }

    /// Returns the rules for scaling up and down, if the autoscaler has a `behavior`.
    pub(super) fn behavior(self) -> Option<[ScalingRules<'a>; 2]> {
        let behavior = self.spec.get("behavior")?;
        Some([ScalingRules(behavior.get("scaleUp")?), ScalingRules(behavior.get("scaleDown")?)])
    }

    /// Returns the ratios of use to target at which the replicas stay as they are.
    pub(super) fn tolerated(self, release: Release) -> std::ops::RangeInclusive<f64> {
        let tolerance = |rules: ScalingRules<'_>| millis(rules.0, "tolerance").map_or(TOLERANCE, |millis| millis as f64 * 0.001);
        let [up, down] =
            self.behavior().filter(|_| release.has(Fact::ConfigurableTolerance)).map_or([TOLERANCE; 2], |rules| rules.map(tolerance));
        // Older releases compare the distance from 1 with the tolerance, and in floating point 1.1 - 1 is a little more than 0.1.
        1.0 - down..=if release.has(Fact::ToleranceIncludesItsBounds) { 1.0 + up } else { (1.0 + up).next_down() }
    }
}

impl<'a> ScalingRules<'a> {
    /// Only the window for scaling down is not filled in by defaulting.
    pub(super) fn window(self) -> Duration {
        self.0.get("stabilizationWindowSeconds").and_then(Value::as_i64).map_or(DOWNSCALE_WINDOW, seconds)
    }

    pub(super) fn select_policy(self) -> &'a str {
        self.0.text("selectPolicy")
    }

    /// Returns for each policy its period, its value, and whether that is a percentage.
    pub(super) fn policies(self) -> impl Iterator<Item = (Duration, i32, bool)> {
        let read = |policy| (seconds(number(policy, "periodSeconds").into()), number(policy, "value"), policy.text("type") == "Percent");
        self.0.list("policies").iter().map(read)
    }
}

impl<'a> ResourceMetric<'a> {
    /// Returns `None` for metrics of other types.
    pub fn of(metric: &'a Value) -> Option<ResourceMetric<'a>> {
        let source = metric.get("resource").or(metric.get("containerResource"))?;
        let target = source.get("target")?;
        let utilization = || Target::Utilization(number(target, "averageUtilization").into());
        let target = millis(target, "averageValue").map_or_else(utilization, Target::AverageValue);
        Some(ResourceMetric { resource: source.text("name"), container: source.get("container").and_then(Value::as_str), target })
    }
}

fn number(object: &Value, key: &str) -> i32 {
    object.get(key).and_then(Value::as_i64).and_then(|number| number.try_into().ok()).unwrap_or(0)
}

fn seconds(seconds: i64) -> Duration {
    Duration::from_secs(seconds.unsigned_abs())
}

/// Reads a quantity in thousandths.
pub(super) fn millis(object: &Value, key: &str) -> Option<i64> {
    let amount = object.get(key)?;
    Quantity::parse(&amount.as_str().map_or_else(|| amount.to_json(), str::to_string)).ok().map(|amount| amount.milli_value())
}
