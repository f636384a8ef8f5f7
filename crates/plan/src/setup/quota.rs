//! Reduces the quotas of a namespace by what its other workloads use, because a plan simulates one Deployment alone.

use super::Notes;
use super::subject::as_manifest;
use crate::input::{Input, count_at, name_of, namespace_of};
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::Value;
use rollscope_cluster::resources::{pod_resources, resource_list};

/// Returns the quotas that apply to the Pods of a Deployment.
///
/// In a dump, the status of a quota says what is used. Otherwise, the other Deployments and StatefulSets of the input count.
pub(super) fn left_for(input: &Input, deployment: &Value, notes: &mut Notes) -> Vec<Value> {
    let namespace = namespace_of(deployment);
    let reduce = |quota: &Value| {
        let workloads = ["Deployment", "StatefulSet"].into_iter().flat_map(|kind| input.in_namespace(kind, namespace));
        let others: Vec<&Value> = workloads.filter(|other| !std::ptr::eq(*other, deployment)).collect();
        let used = resource_list(quota.at_path(&["status", "used"]));
        let mut left = as_manifest(quota);
        for (name, hard) in resource_list(quota.at_path(&["spec", "hard"])) {
            let by_others = match used.get(&name) {
                Some(used) => usage(deployment, &name).map(|own| thousandths(used) - own),
                None => others.iter().map(|other| usage(other, &name)).sum(),
            };
            if let Some(by_others) = by_others.filter(|by_others| *by_others > 0) {
                left.entry("spec").entry("hard").set(&name, quantity_text((thousandths(&hard) - by_others).max(0), hard.format()).into());
            }
        }
        let (language, name) = (notes.language, name_of(quota));
        notes.assumptions.push(match used.is_empty() {
            true => language.say("Only the Deployments and StatefulSets of the input use the quota {}.", &[&name]),
            false => language.say("Others keep using as much of the quota {} as in the dump.", &[&name]),
        });
        left
    };
    input.in_namespace("ResourceQuota", namespace).map(reduce).collect()
}

/// Returns how many thousandths of a quota's resource the Pods of a workload use. `None` if it is not about Pods.
fn usage(workload: &Value, resource: &str) -> Option<i128> {
    let spec = workload.at_path(&["spec", "template", "spec"])?;
    let amount = |kind: &str, name: &str| pod_resources(spec, kind).get(name).map_or(0, thousandths);
    let each = match (resource, resource.split_once('.')) {
        ("pods" | "count/pods", _) => 1_000,
        ("cpu" | "memory" | "ephemeral-storage", _) => amount("requests", resource),
        ("requests.storage", _) => return None,
        (_, Some((kind @ ("requests" | "limits"), name))) => amount(kind, name),
        _ => return None,
    };
    let pods = count_at(workload, &["status", "replicas"]).or(count_at(workload, &["spec", "replicas"])).unwrap_or(1);
    Some(each * i128::from(pods))
}

fn thousandths(amount: &Quantity) -> i128 {
    if amount.value() < i64::MAX / 1_000 { amount.milli_value().into() } else { i128::from(amount.value()) * 1_000 }
}

fn quantity_text(thousandths: i128, format: Format) -> String {
    match i64::try_from(thousandths / 1_000) {
        Ok(whole) if thousandths % 1_000 == 0 => Quantity::new(whole, format).canonical(),
        _ => format!("{thousandths}m"),
    }
}
