//! `kubectl set image`, `set resources`, `set env` and `set selector`. Models k8s.io/kubectl/pkg/cmd/set.

mod env;
mod image;
mod resources;
mod selector;

pub(crate) use env::env;
pub(crate) use image::image;
pub(crate) use resources::resources;
pub(crate) use selector::selector;

use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::find::{self, Found, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::output::print_result;
use crate::record::record;
use crate::update;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::PatchType;

pub(crate) const FLAGS: &[Flag] =
    &[flag("all", FlagType::Bool), flag("local", FlagType::Bool), flag("record", FlagType::OptionalText("true"))];
pub(crate) const RESOURCES_FLAGS: &[Flag] =
    &[short("containers", 'c', FlagType::Text), flag("limits", FlagType::Text), flag("requests", FlagType::Text)];
pub(crate) const SELECTOR_FLAGS: &[Flag] = &[flag("resource-version", FlagType::Text)];
pub(crate) const ENV_FLAGS: &[Flag] = &[
    short("containers", 'c', FlagType::Text),
    short("env", 'e', FlagType::Repeated),
    flag("list", FlagType::Bool),
    flag("overwrite", FlagType::Bool),
];

/// Looks up the objects that a subcommand names. Fails if any of them does not exist.
fn objects(context: &Context<'_>, call: &Call, args: &[String]) -> Result<Vec<Info>, CommandError> {
    if call.bool("local") {
        let example = "Example resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'";
        return Err(CommandError::new(match call.has("filename") {
            true => "--local is not modelled here; use --dry-run=client".to_string(),
            false => format!("you must specify resources by --filename when --local is set.\n{example}"),
        }));
    }
    if call.bool("all") && !call.text("selector").is_empty() {
        return Err(CommandError::new("cannot set --all and --selector at the same time"));
    }
    let all = call.bool("all");
    let Found { infos, errors, .. } = find::find(context, call, Query { args, type_means_all: all, ..Query::default() })?;
    CommandError::aggregate(errors)?;
    Ok(infos)
}

/// Changes the Pod spec of each object with `edit`, sends the difference and prints `operation`. Errors of the server get `error_prefix`.
/// Models the second half of each subcommand's `Run`.
fn change_pod_specs(
    context: &mut Context<'_>,
    call: &Call,
    infos: &[Info],
    (operation, error_prefix): (&str, &str),
    mut edit: impl FnMut(&Info, &mut Value, &mut Vec<CommandError>) -> Result<(), CommandError>,
) -> Result<(), CommandError> {
    let dry_run = DryRun::from_call(call)?;
    let mut errors = Vec::new();
    for info in infos {
        let mut after = info.object.clone();
        let changed = match update::pod_spec(info.resource, &mut after) {
            Some(spec) => edit(info, spec, &mut errors),
            None => {
                let resource = info.resource.info();
                Err(CommandError::new(format!(
                    "the object is not a pod or does not have a pod template: *{}.{}",
                    resource.version, resource.kind
                )))
            }
        };
        record(call, &mut after);
        let result = changed.map_err(|error| {
            let name = format!("{}/{}", info.resource.info().plural, info.name);
            error.wrap(&format!("error: {name} "))
        });
        let result = result.and_then(|()| {
            let Some(patch) = update::difference(&info.object, &after)? else { return Ok(()) };
            let actual = match dry_run {
                DryRun::Client => after,
                _ => update::patch(context, info, PatchType::Strategic, &patch, dry_run == DryRun::Server)
                    .map_err(|error| error.wrap(error_prefix))?,
            };
            print_result(context, call, info.resource, &actual, operation)
        });
        errors.extend(result.err());
    }
    CommandError::aggregate(errors)
}
