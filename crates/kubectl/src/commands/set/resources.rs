//! `kubectl set resources`. Models set_resources.go.

use super::{change_pod_specs, objects};
use crate::commands::run::invalid;
use crate::context::Context;
use crate::error::CommandError;
use crate::fields::text;
use crate::flags::Call;
use crate::outcome::Outcome;
use crate::update::containers;
use rollscope_api::quantity::Quantity;
use rollscope_api::value::Value;

pub(crate) fn resources(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let infos = objects(context, call, &call.args)?;
    if call.text("limits").is_empty() && call.text("requests").is_empty() {
        return Err(CommandError::new("you must specify an update to requests or limits (in the form of --requests/--limits)"));
    }
    let limits = resource_list(call, call.text("limits"))?;
    let requests = resource_list(call, call.text("requests"))?;
    let selector = if call.has("containers") { call.text("containers") } else { "*" };
    let error_prefix = "failed to patch resources update to pod template ";
    change_pod_specs(context, call, &infos, ("resource requirements updated", error_prefix), |_, spec, errors| {
        let mut found = false;
        for key in ["containers", "initContainers"] {
            for container in containers(spec, key).iter_mut().filter(|container| is_selected(text(container, &["name"]), selector)) {
                found = true;
                for (list, amounts) in [("limits", &limits), ("requests", &requests)] {
                    for (name, amount) in amounts {
                        container.entry("resources").entry(list).set(name, Value::from(amount.as_str()));
                    }
                }
            }
        }
        if !found {
            errors.push(CommandError::new(format!("error: unable to find container named {selector}")));
        }
        Ok(())
    })?;
    Ok(Outcome::Done)
}

/// Returns whether a container's name matches a pattern, in which `*` stands for any characters. Models `selectContainers`.
pub(super) fn is_selected(name: &str, pattern: &str) -> bool {
    let Some((start, rest)) = pattern.split_once('*') else { return name == pattern };
    let (middle, end) = rest.rsplit_once('*').unwrap_or(("", rest));
    let inner = name.strip_prefix(start).and_then(|name| name.strip_suffix(end));
    inner.and_then(|inner| middle.split('*').try_fold(inner, |rest, part| Some(rest.split_once(part)?.1))).is_some()
}

/// Models `populateResourceListV1`.
fn resource_list(call: &Call, spec: &str) -> Result<Vec<(String, String)>, CommandError> {
    let mut list = Vec::new();
    for statement in spec.split(',').filter(|_| !spec.is_empty()) {
        let [name, amount] = statement.split('=').collect::<Vec<_>>()[..] else {
            return Err(CommandError::new(format!("{} argument syntax {statement}, expected <resource>=<value>", invalid(call))));
        };
        let amount = Quantity::parse(amount).map_err(CommandError::new)?;
        list.push((name.to_string(), amount.canonical()));
    }
    Ok(list)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stars_match_any_characters() {
        for (name, selector) in [("web", "web"), ("web", "*"), ("web", "w*"), ("web", "*b"), ("web", "w*b"), ("web", "*e*"), ("web", "***")]
        {
            assert!(is_selected(name, selector), "{name} {selector}");
        }
        for (name, selector) in [("web", "we"), ("web", "x*"), ("web", "*x"), ("web", "web*b"), ("", "x"), ("web", "w*w*b")] {
            assert!(!is_selected(name, selector), "{name} {selector}");
        }
    }
}
