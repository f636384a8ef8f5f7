//! LimitRanges: give containers default resources, and refuse Pods that ask for too much or too little.
//!
//! Corresponds to the admission plugin LimitRanger. Leaves out limits for claims, and the annotation that lists the defaults.

use crate::object::Object;
use crate::references::containers;
use crate::resources::{pod_resources, resource_list};
use rollscope_api::errors::ApiError;
use rollscope_api::node::ResourceList;
use rollscope_api::pod::Pod;
use rollscope_api::quantity::Quantity;
use rollscope_api::value::{Data, Value};

/// Adds the default limits and requests to the containers of a Pod's spec that have none of their own.
pub(super) fn fill_in(spec: &mut Value, ranges: &[Object]) {
    let lists = spec.as_map_mut().into_iter().flat_map(|members| members.iter_mut());
    for (_, list) in lists.filter(|(key, _)| ["containers", "initContainers"].contains(&key.as_str())) {
        let Data::List(containers) = &mut list.data else { continue };
        for container in containers {
            limits(ranges, "Container").for_each(|limit| add_defaults(container, limit));
        }
    }
}

/// Fails with Forbidden if a container or the whole Pod is outside a range.
pub(super) fn admit(pod: &Pod, ranges: &[Object]) -> Result<(), ApiError> {
    let (spec, mut problems) = (pod.spec.value(), Vec::new());
    for limit in limits(ranges, "Container") {
        for container in containers(spec) {
            check(limit, ["requests", "limits"].map(|kind| resource_list(container.at_path(&["resources", kind]))), &mut problems);
        }
    }
    limits(ranges, "Pod").for_each(|limit| check(limit, ["requests", "limits"].map(|kind| pod_resources(spec, kind)), &mut problems));
    match &problems[..] {
        [] => Ok(()),
        [only] => Err(ApiError::forbidden("pods", &pod.metadata.name, only)),
        _ => Err(ApiError::forbidden("pods", &pod.metadata.name, &format!("[{}]", problems.join(", ")))),
    }
}

fn limits<'a>(ranges: &'a [Object], kind: &'a str) -> impl Iterator<Item = &'a Value> {
    let specs = ranges.iter().filter_map(|range| range.as_unstructured()?.get("spec"));
    specs.flat_map(|spec| spec.list("limits")).filter(move |limit| limit.text("type") == kind)
}

fn add_defaults(container: &mut Value, limit: &Value) {
    for (kind, source) in [("limits", "default"), ("requests", "defaultRequest")] {
        for (name, amount) in limit.get(source).and_then(Value::as_map).into_iter().flatten() {
            if container.at_path(&["resources", kind, name]).is_none() {
                container.entry("resources").entry(kind).set(name, amount.clone());
            }
        }
    }
}

fn check(limit: &Value, [requests, limits]: [ResourceList; 2], problems: &mut Vec<String>) {
    let subject = limit.text("type");
    let mut found = Vec::new();
    // A minimum needs a request and a maximum needs a limit. The other amount only counts if it is given.
    let amounts = [("request", &requests), ("limit", &limits)];
    for (key, word, [needed, other]) in [("min", "minimum", amounts), ("max", "maximum", [amounts[1], amounts[0]])] {
        for (name, bound) in resource_list(limit.get(key)) {
            let is_outside = |amount: &&Quantity| if key == "min" { **amount < bound } else { **amount > bound };
            let outside =
                |(kind, list): (&str, &ResourceList)| list.get(&name).filter(is_outside).map(|amount| format!(", but {kind} is {amount}"));
            let missing = (!needed.1.contains_key(&name)).then(|| format!(".  No {} is specified", needed.0));
            let why = missing.or_else(|| outside(needed)).or_else(|| outside(other));
            found.extend(why.map(|why| format!("{word} {name} usage per {subject} is {bound}{why}")));
        }
    }
    for (name, bound) in resource_list(limit.get("maxLimitRequestRatio")) {
        let why = match [&requests, &limits].map(|list| list.get(&name).map_or(0.0, |amount| amount.milli_value() as f64)) {
            [0.0, _] => "no request is specified or request is 0".to_string(),
            [_, 0.0] => "no limit is specified or limit is 0".to_string(),
            [request, limit] if limit / request * 1000.0 > bound.milli_value() as f64 => {
                format!("provided ratio is {:.6}", limit / request)
            }
            _ => continue,
        };
        found.push(format!("{name} max limit to request ratio per {subject} is {bound}, but {why}"));
    }
    found.retain(|problem| !problems.contains(problem));
    problems.extend(found);
}
