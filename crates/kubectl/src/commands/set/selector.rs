//! `kubectl set selector`: replaces the whole selector of Services. Gives the results of set_selector.go.

use super::objects;
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::find::Info;
use crate::flags::Call;
use crate::outcome::Outcome;
use crate::output::print_result;
use crate::record::record;
use crate::selectors::{go_expressions, label_selector};
use crate::update;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::PatchType;
use rollscope_cluster::object::Resource;

pub(crate) fn selector(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let Some((text, resources)) = call.args.split_last() else {
        return Err(CommandError::new("one selector is required").hint("kubectl set selector service/NAME KEY=VALUE"));
    };
    let selector = label_selector(text)?.to_value();
    let errors = objects(context, call, resources)?.iter().filter_map(|info| change(context, call, info, &selector).err()).collect();
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

fn change(context: &mut Context<'_>, call: &Call, info: &Info, selector: &Value) -> Result<(), CommandError> {
    if info.resource != Resource::Services {
        return Err(CommandError::new("setting a selector is only supported for Services"));
    }
    if !selector.list("matchExpressions").is_empty() {
        return Err(CommandError::new(format!("match expression {} not supported on this object", go_expressions(selector, [""; 3]))));
    }
    let mut changed = info.object.clone();
    match selector.get("matchLabels") {
        Some(labels) => changed.entry("spec").set("selector", labels.clone()),
        None => drop(changed.entry("spec").as_map_mut().map(|members| members.remove("selector"))),
    }
    if !call.text("resource-version").is_empty() {
        changed.entry("metadata").set("resourceVersion", Value::from(call.text("resource-version")));
    }
    record(call, &mut changed);
    let dry_run = DryRun::from_call(call)?;
    if let Some(patch) = update::difference(&info.object, &changed)?.filter(|_| dry_run != DryRun::Client) {
        changed = update::patch(context, info, PatchType::Strategic, &patch, dry_run == DryRun::Server)?;
    }
    print_result(context, call, info.resource, &changed, "selector updated")
}
