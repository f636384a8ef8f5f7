//! `kubectl patch`. Models k8s.io/kubectl/pkg/cmd/patch.

use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::find::{self, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::output::{Printer, print_object};
use crate::record::patch_record;
use rollscope_api::errors::ApiError;
use rollscope_api::go_text::quote;
use rollscope_api::value::Value;
use rollscope_api::yaml::{self, json_error};
use rollscope_cluster::apiserver::request::{FieldValidation, PatchOptions, PatchType, Subresource};

pub(crate) const FLAGS: &[Flag] = &[
    short("patch", 'p', FlagType::Text),
    flag("type", FlagType::Text),
    flag("subresource", FlagType::Text),
    flag("record", FlagType::OptionalText("true")),
];

/// Runs `kubectl patch`. Models `RunPatch`.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let text = call.text("patch");
    if text.is_empty() {
        return Err(CommandError::new("must specify --patch or --patch-file containing the contents of the patch"));
    }
    let kind = match call.text("type").to_lowercase().as_str() {
        "" | "strategic" => PatchType::Strategic,
        "merge" => PatchType::Merge,
        "json" => PatchType::Json,
        _ => return Err(CommandError::new(format!("--type must be one of [json merge strategic], not {}", quote(call.text("type"))))),
    };
    let subresource = match call.text("subresource") {
        "" => None,
        "status" => Some(Subresource::Status),
        "scale" => Some(Subresource::Scale),
        "resize" => return Err(CommandError::new("--subresource=resize is not modelled here; there are: scale, status")),
        _ => return Err(CommandError::path_not_served()),
    };
    let patch = parse(text)?;
    let dry_run = DryRun::from_call(call)?;
    let mut found = find::find(context, call, Query { args: &call.args, ..Query::default() })?;
    let mut errors = found.take_errors();
    if found.infos.is_empty() && errors.is_empty() {
        return Err(CommandError::new("no objects passed to patch"));
    }
    if let Some(reason) = json_error(text).filter(|_| text.trim_start().starts_with('{') && !found.infos.is_empty()) {
        // kubectl sends a text that starts with a brace unchanged, and the server reports the syntax error.
        let prefix = if kind == PatchType::Strategic { "" } else { "error decoding patch: " };
        return Err(ApiError::bad_request(format!("{prefix}{reason}")).into());
    }
    for info in &found.infos {
        // Let the server compute the result of `--dry-run=client`, too: kubectl merges patches by the same rules.
        let options =
            PatchOptions { dry_run: dry_run != DryRun::None, validation: FieldValidation::Warn, beta_version: info.beta_version() };
        let served = context.cluster.api_patch(info.resource, &info.namespace, &info.name, subresource, kind, &patch, options);
        let result = match served {
            Ok(served) => {
                context.print_warnings(&served.warnings);
                let operation = if served.object == info.object { "patched (no change)" } else { "patched" };
                let mut object = served.object;
                if dry_run == DryRun::Client {
                    // A dry run by kubectl does not increment the generation.
                    let generation = info.object.at_path(&["metadata", "generation"]).cloned();
                    generation.into_iter().for_each(|generation| object.entry("metadata").set("generation", generation));
                } else if dry_run == DryRun::None {
                    object = patch_record(context, call, info)?.unwrap_or(object);
                }
                // `kubectl patch` does not add `(dry run)`.
                print_object(context, &Printer::from_call(call)?, info.resource, &object, operation)?;
                Ok(())
            }
            Err(error) => Err(error.into()),
        };
        errors.extend(result.err());
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

/// Parses a patch in YAML or JSON. Returns null for a text that starts with a brace and is not valid JSON. Models `yaml.ToJSON`.
fn parse(text: &str) -> Result<Value, CommandError> {
    if text.trim_start().starts_with('{') && json_error(text).is_some() {
        return Ok(Value::null());
    }
    match yaml::parse_documents(text).into_iter().next() {
        Some(Ok(document)) => Ok(document.value),
        Some(Err(error)) => Err(CommandError::new(format!("unable to parse {}: {}", quote(text), error.yaml_message()))),
        None => Ok(Value::null()),
    }
}
