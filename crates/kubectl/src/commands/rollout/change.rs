//! `kubectl rollout pause`, `resume` and `restart`. Models rollout_pause.go, rollout_resume.go, rollout_restart.go and the functions that
//! change the object (k8s.io/kubectl/pkg/polymorphichelpers).

use super::objects;
use crate::context::Context;
use crate::error::CommandError;
use crate::fields;
use crate::find::Info;
use crate::first_design::Missing;
use crate::flags::Call;
use crate::outcome::Outcome;
use crate::output::print_result;
use crate::update;
use rollscope_api::go_text::quote;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::PatchType;
use rollscope_cluster::object::Resource;

/// The change that a subcommand makes to a Deployment, and its messages.
struct Change {
    edit: fn(&mut Value, now: &str) -> Result<(), &'static str>,
    not_supported: &'static str,
    operation: &'static str,
    /// The message, or the error, if the Deployment stays the same.
    unchanged: Result<&'static str, &'static str>,
}

/// Runs `kubectl rollout pause`. Models `RunPause`.
pub(crate) fn pause(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    Missing::Pause.check(context)?;
    let edit = |object: &mut Value, _: &str| {
        if fields::flag(object, &["spec", "paused"]) {
            return Err("is already paused");
        }
        object.entry("spec").set("paused", Value::from(true));
        Ok(())
    };
    run(context, call, &Change { edit, not_supported: "pausing is not supported", operation: "paused", unchanged: Ok("already paused") })
}

/// Runs `kubectl rollout resume`. Models `RunResume`.
pub(crate) fn resume(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    Missing::Resume.check(context)?;
    let edit = |object: &mut Value, _: &str| {
        if !fields::flag(object, &["spec", "paused"]) {
            return Err("is not paused");
        }
        if let Some(spec) = object.entry("spec").as_map_mut() {
            spec.remove("paused");
        }
        Ok(())
    };
    run(context, call, &Change { edit, not_supported: "resuming is not supported", operation: "resumed", unchanged: Ok("already resumed") })
}

/// Runs `kubectl rollout restart`. Models `RunRestart`.
pub(crate) fn restart(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let edit = |object: &mut Value, now: &str| {
        if fields::flag(object, &["spec", "paused"]) {
            return Err("can't restart paused deployment (run rollout resume first)");
        }
        let annotations = object.entry("spec").entry("template").entry("metadata").entry("annotations");
        annotations.set("kubectl.kubernetes.io/restartedAt", Value::from(now));
        Ok(())
    };
    let again = "if restart has already been triggered within the past second, please wait before attempting to trigger another";
    run(context, call, &Change { edit, not_supported: "restarting is not supported", operation: "restarted", unchanged: Err(again) })
}

fn run(context: &mut Context<'_>, call: &Call, change: &Change) -> Result<Outcome, CommandError> {
    let mut found = objects(context, call)?;
    let mut errors = found.take_errors();
    if found.infos.is_empty() && errors.is_empty() {
        context.eprintln(format!("No resources found in {} namespace.", call.namespace()));
        return Ok(Outcome::Done);
    }
    for info in &found.infos {
        if let Err(error) = change_one(context, call, info, change) {
            errors.push(error);
        }
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

fn change_one(context: &mut Context<'_>, call: &Call, info: &Info, change: &Change) -> Result<(), CommandError> {
    let now = context.cluster.now().api().to_string();
    let mut after = info.object.clone();
    let edited = if info.resource.stored() == Resource::Deployments { (change.edit)(&mut after, &now) } else { Err(change.not_supported) };
    edited.map_err(|reason| {
        let error = CommandError::new(format!("error: {} {} {reason}", info.resource.info().group_resource(), quote(&info.name)));
        match reason.starts_with("can't") {
            true => error.hint(format!("kubectl rollout resume deployment/{}", info.name)),
            false => error,
        }
    })?;
    let Some(patch) = update::difference(&info.object, &after)? else {
        return match change.unchanged {
            Ok(operation) => print_result(context, call, info.resource, &info.object, operation),
            Err(reason) => Err(CommandError::new(format!("failed to create patch for {}: {reason}", info.name))),
        };
    };
    let object = update::patch(context, info, PatchType::Strategic, &patch, false).map_err(|error| error.wrap("failed to patch: "))?;
    print_result(context, call, info.resource, &object, change.operation)
}
