//! The resources that Pods ask for, as quotas and the scheduler count them.

use rollscope_api::node::ResourceList;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::Value;

/// Returns the requests or limits of a whole Pod.
///
/// This is the sum over its containers and sidecars, or what an init container needs together with the sidecars before it,
/// if that is more. With an app container of 500m, a sidecar of 100m and a later init container of 800m of CPU: max(500m +
/// 100m, 800m + 100m) = 900m. Pod-level resources take precedence, and overhead is added. Models `PodRequests` and
/// `PodLimits` (k8s.io/component-helpers/resource).
pub fn pod_resources(spec: &Value, kind: &str) -> ResourceList {
    pod_resources_or(spec, kind, &ResourceList::new())
}

/// Like [`pod_resources`], but a container that does not ask for one of the `assumed` resources counts with that amount.
pub(crate) fn pod_resources_or(spec: &Value, kind: &str, assumed: &ResourceList) -> ResourceList {
    let asked_by = |container: &Value| assumed.clone().into_iter().chain(container_resources(container, kind)).collect::<ResourceList>();
    let mut total = ResourceList::new();
    for container in spec.list("containers") {
        add_all(&mut total, &asked_by(container));
    }
    let (mut sidecars, mut greatest) = (ResourceList::new(), ResourceList::new());
    for container in spec.list("initContainers") {
        let mut asked = asked_by(container);
        if container.text("restartPolicy") == "Always" {
            add_all(&mut total, &asked);
            add_all(&mut sidecars, &asked);
            asked = sidecars.clone();
        } else {
            add_all(&mut asked, &sidecars);
        }
        raise_all(&mut greatest, &asked);
    }
    raise_all(&mut total, &greatest);
    for (name, amount) in resource_list(spec.at_path(&["resources", kind])) {
        if ["cpu", "memory"].contains(&name.as_str()) || name.starts_with("hugepages-") {
            total.insert(name, amount);
        }
    }
    let mut overhead = resource_list(spec.get("overhead"));
    if kind == "limits" {
        overhead.retain(|name, _| total.get(name).is_some_and(|amount| amount.sign() != 0));
    }
    add_all(&mut total, &overhead);
    total
}

/// Returns the requests or limits of a container. A missing request is the limit, as defaulting sets it.
fn container_resources(container: &Value, kind: &str) -> ResourceList {
    let list = |kind: &str| resource_list(container.at_path(&["resources", kind]));
    let mut asked = list(kind);
    if kind == "requests" {
        for (name, amount) in list("limits") {
            asked.entry(name).or_insert(amount);
        }
    }
    asked
}

/// Parses quantities. Invalid ones were rejected earlier.
pub fn resource_list(value: Option<&Value>) -> ResourceList {
    let amount = |value: &Value| match value.as_i64() {
        Some(number) => Some(Quantity::new(number, Format::DecimalSI)),
        None => Quantity::parse(&value.as_str().map_or_else(|| value.to_json(), str::to_string)).ok(),
    };
    let members = value.and_then(Value::as_map).into_iter().flatten();
    members.filter_map(|(name, value)| Some((name.clone(), amount(value)?))).collect()
}

pub fn add_all(to: &mut ResourceList, amounts: &ResourceList) {
    for (name, amount) in amounts {
        match to.get_mut(name) {
            Some(sum) => sum.add(amount),
            None => {
                to.insert(name.clone(), amount.clone());
            }
        }
    }
}

fn raise_all(to: &mut ResourceList, amounts: &ResourceList) {
    for (name, amount) in amounts {
        if to.get(name).is_none_or(|there| there < amount) {
            to.insert(name.clone(), amount.clone());
        }
    }
}
