//! `kubectl autoscale`. Models k8s.io/kubectl/pkg/cmd/autoscale.

use crate::commands::apply::with_last_applied;
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag};
use crate::outcome::Outcome;
use crate::output::{add_null_times_to_new, print_result};
use crate::record::record;
use rollscope_api::quantity::Quantity;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

pub(crate) const FLAGS: &[Flag] = &[
    flag("min", FlagType::Int(32)),
    flag("max", FlagType::Int(32)),
    flag("cpu-percent", FlagType::Int(32)),
    flag("cpu", FlagType::Text),
    flag("memory", FlagType::Text),
    flag("name", FlagType::Text),
    flag("save-config", FlagType::Bool),
    flag("record", FlagType::OptionalText("true")),
];

const INCOMPATIBLE: &str = "failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1";

/// Runs `kubectl autoscale`. Models `AutoscaleOptions.Run`.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if call.has("cpu-percent") && call.release.has(Fact::AutoscaleHasCpuAndMemory) {
        context.println("Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).");
    }
    if !call.has("max") {
        return Err(CommandError::new("required flag(s) \"max\" not set"));
    }
    let (min, max) = (call.int_or("min", -1), call.int_or("max", -1));
    if max < 1 {
        return Err(CommandError::new(format!("--max=MAXPODS is required and must be at least 1, max: {max}")));
    }
    if max < min {
        return Err(CommandError::new(format!("--max=MAXPODS must be larger or equal to --min=MINPODS, max: {max}, min: {min}")));
    }
    let percent = call.int_or("cpu-percent", -1);
    if percent > 0 && call.has("cpu") {
        return Err(CommandError::new("--cpu-percent and --cpu are mutually exclusive"));
    }
    let mut metrics = Vec::new();
    if percent > 0 {
        metrics.push(metric("cpu", target_percent(percent)));
    }
    for (flag, unit) in [("cpu", "m"), ("memory", "Mi")] {
        if !call.text(flag).is_empty() {
            metrics.push(metric(flag, parse_target(call.text(flag), flag, unit)?));
        }
    }
    let dry_run = DryRun::from_call(call)?;
    let mut found = find::find(context, call, Query { args: &call.args, ..Query::default() })?;
    let mut errors = found.take_errors();
    if found.infos.is_empty() && errors.is_empty() {
        return Err(CommandError::new("no objects passed to autoscale"));
    }
    for info in &found.infos {
        errors.extend(create(context, call, info, &metrics, dry_run).err());
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

fn create(context: &mut Context<'_>, call: &Call, info: &Info, metrics: &[Value], dry_run: DryRun) -> Result<(), CommandError> {
    let target_resource = info.resource.info();
    if !matches!(info.resource.stored(), Resource::Deployments | Resource::ReplicaSets) {
        return Err(CommandError::new(format!(
            "cannot autoscale a {}: the server could not find the requested resource",
            target_resource.kind
        )));
    }
    let name = if call.text("name").is_empty() { &info.name } else { call.text("name") };
    let target = Value::map([
        ("apiVersion", Value::from(target_resource.api_version())),
        ("kind", Value::from(target_resource.kind)),
        ("name", Value::from(info.name.as_str())),
    ]);
    let mut spec = Value::map([("maxReplicas", Value::from(call.int_or("max", -1))), ("scaleTargetRef", target)]);
    if call.int_or("min", -1) > 0 {
        spec.set("minReplicas", Value::from(call.int_or("min", -1)));
    }
    if !metrics.is_empty() {
        spec.set("metrics", Value::from(metrics.to_vec()));
    }
    let mut object = Value::map([
        ("apiVersion", Value::from("autoscaling/v2")),
        ("kind", Value::from("HorizontalPodAutoscaler")),
        ("metadata", Value::map([("name", Value::from(name))])),
        ("spec", spec),
    ]);
    add_null_times_to_new(call.release, &mut object);
    record(call, &mut object);
    if call.has("namespace") {
        object.entry("metadata").set("namespace", Value::from(info.namespace.as_str()));
    }
    let resource = Resource::HorizontalPodAutoscalers;
    if dry_run == DryRun::Client {
        // Go's structs print these fields even if they are empty.
        object.set("status", Value::map([("currentMetrics", Value::null()), ("desiredReplicas", Value::from(0_i64))]));
    } else {
        if call.bool("save-config") {
            object = with_last_applied(&object);
        }
        let served = context.cluster.api_create(resource, &info.namespace, &object, dry_run == DryRun::Server);
        let served = served.map_err(|error| {
            // kubectl tries again with autoscaling/v1. The error is the same if that version supports the metrics.
            let cpu = call.text("cpu");
            if cpu.ends_with('%') && !call.has("memory") || !call.release.has(Fact::AutoscaleHasCpuAndMemory) {
                return CommandError::from(error);
            }
            CommandError::new(format!("{INCOMPATIBLE}: {}", if cpu.is_empty() { "empty input" } else { "%!w(<nil>)" }))
        })?;
        context.print_warnings(&served.warnings);
        object = served.object;
    }
    if call.release.has(Fact::OldKubectlWords) && !call.has("output") {
        return print_result(context, call, info.resource, &info.object, "autoscaled");
    }
    print_result(context, call, resource, &object, if dry_run == DryRun::Client { "created" } else { "autoscaled" })
}

fn metric(resource: &str, target: Value) -> Value {
    let source = Value::map([("name", Value::from(resource)), ("target", target)]);
    Value::map([("resource", source), ("type", Value::from("Resource"))])
}

fn target_percent(percent: i64) -> Value {
    Value::map([("averageUtilization", Value::from(percent)), ("type", Value::from("Utilization"))])
}

/// Parses a percentage or a quantity. A number without a unit gets `unit`. Models `parseResourceInput`.
fn parse_target(input: &str, resource: &str, unit: &str) -> Result<Value, CommandError> {
    let input = input.trim();
    if let Some(percent) = input.strip_suffix('%') {
        let percent = percent.trim().parse::<i32>().ok().filter(|percent| *percent >= 0);
        let percent = percent.ok_or_else(|| CommandError::new(format!("invalid percentage value: {input}")))?;
        return Ok(target_percent(i64::from(percent)));
    }
    let has_no_unit = !input.is_empty() && input.bytes().all(|b| b.is_ascii_digit() || b == b'.');
    let text = if has_no_unit { format!("{input}{unit}") } else { input.to_string() };
    let quantity = Quantity::parse(&text).map_err(|_| CommandError::new(format!("invalid resource {resource} value: {input}")))?;
    Ok(Value::map([("averageValue", Value::from(quantity.canonical())), ("type", Value::from("AverageValue"))]))
}
