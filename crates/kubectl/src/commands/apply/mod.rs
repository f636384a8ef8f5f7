//! `kubectl apply -f -`: creates the manifest's objects, or patches them with the difference to the configuration that was applied last.
//!
//! Models k8s.io/kubectl/pkg/cmd/apply (apply.go, patcher.go). Leaves out: `--server-side`, `--prune`.

mod diff;

pub(crate) use diff::Versions;

use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::{Cause, CommandError};
use crate::fields;
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag};
use crate::manifests::first_document;
use crate::outcome::Outcome;
use crate::output::{Printer, print_result};
use crate::record::record;
use crate::update;
use rollscope_api::decode::{cannot_be_handled, decode, drop_null_members};
use rollscope_api::defaults::convert_to_v2;
use rollscope_api::go_text;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::patch::strategic;
use rollscope_cluster::apiserver::patch::strategies::PatchSchema;
use rollscope_cluster::apiserver::request::{DeleteOptions, PatchType};

pub(crate) const FLAGS: &[Flag] = &[
    flag("validate", FlagType::OptionalText("strict")),
    flag("record", FlagType::OptionalText("true")),
    flag("overwrite", FlagType::Bool),
    flag("force", FlagType::Bool),
    flag("wait", FlagType::Bool),
    flag("grace-period", FlagType::Int(32)),
    flag("cascade", FlagType::OptionalText("background")),
];

/// The annotation with the manifest that was applied last.
pub(crate) const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Runs `kubectl apply -f -`. Models `ApplyOptions.Run`.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let is_subcommand = |word: &&String| ["view-last-applied", "edit-last-applied", "set-last-applied"].contains(&word.as_str());
    if let Some(subcommand) = call.args.first().filter(is_subcommand) {
        let object = if call.args.len() > 1 { call.args[1..].join(" ") } else { "TYPE NAME".to_string() };
        let nearest = format!("kubectl get {object} -o jsonpath='{{.metadata.annotations.{}}}'", LAST_APPLIED.replace('.', "\\."));
        return Err(CommandError::new(format!("kubectl apply {subcommand} is not modelled here")).hint(nearest));
    }
    if !call.args.is_empty() {
        return Err(call.usage_error(&format!("Unexpected args: [{}]", call.args.join(" "))).hint("kubectl apply -f -"));
    }
    if !call.has("filename") {
        return Err(CommandError::new("must specify one of -f and -k").hint("kubectl apply -f -"));
    }
    let dry_run = DryRun::from_call(call)?;
    let mut found = find::find(context, call, Query::default())?;
    let mut errors = found.take_errors();
    if found.infos.is_empty() && errors.is_empty() && found.left_out.is_empty() {
        return Err(CommandError::new("no objects passed to apply"));
    }
    context.print_warnings(&found.warnings);
    context.print_left_out(call, &found.left_out);
    for info in found.infos {
        if let Err(error) = apply_one_object(context, call, info, dry_run) {
            errors.push(error);
        }
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

/// Models `applyOneObject`.
fn apply_one_object(context: &mut Context<'_>, call: &Call, mut info: Info, dry_run: DryRun) -> Result<(), CommandError> {
    record(call, &mut info.object);
    let generate_name = fields::text(&info.object, &["metadata", "generateName"]);
    if info.name.is_empty() && !generate_name.is_empty() {
        return Err(CommandError::new(format!("from {generate_name}: cannot use generate name with apply")));
    }
    match info.read(context) {
        Ok(current) if dry_run == DryRun::Client && !call.release.has(Fact::ClientDryRunMerges) => {
            print_result(context, call, info.resource, &current, "configured")
        }
        Ok(current) => configure(context, call, &info, current, dry_run),
        Err(error) if error.is_not_found() => create(context, call, info, dry_run),
        Err(error) => {
            let doing = format!("retrieving current configuration of:\n{}\nfrom server for:", describe(&info));
            Err(CommandError::from(error.cause).with_source(&doing, &info.source))
        }
    }
}

/// Models `Info.String`.
fn describe(info: &Info) -> String {
    let (resource, name, namespace) = (info.resource.info(), go_text::quote(&info.name), go_text::quote(&info.namespace));
    let version =
        rollscope_api::beta::version_of(&info.object).map_or_else(|| format!("{}/{}", resource.group, resource.version), str::to_string);
    let (resource, kind) = (format!("{version}, Resource={}", resource.plural), format!("{version}, Kind={}", resource.kind));
    format!("Resource: \"{resource}\", GroupVersionKind: \"{kind}\"\nName: {name}, Namespace: {namespace}")
}

fn create(context: &mut Context<'_>, call: &Call, info: Info, dry_run: DryRun) -> Result<(), CommandError> {
    let mut object = with_last_applied(&info.object);
    drop_null_members(&mut object);
    if dry_run != DryRun::Client {
        if let Some(metadata) = object.entry("metadata").as_map_mut() {
            metadata.remove("resourceVersion");
        }
        let served = context.cluster.api_create(info.resource, &info.namespace, &object, dry_run == DryRun::Server);
        let served = served.map_err(|error| CommandError::from(error).with_source("creating", &info.source))?;
        context.print_warnings(&served.warnings);
        object = served.object;
    }
    print_result(context, call, info.resource, &object, "created")
}

/// Adds the annotation `LAST_APPLIED`. Its value is the object as JSON, without this annotation. Models `GetModifiedConfiguration`.
pub(crate) fn with_last_applied(object: &Value) -> Value {
    let mut object = object.clone();
    let annotations = object.entry("metadata").entry("annotations");
    match annotations.as_map_mut() {
        Some(members) => drop(members.remove(LAST_APPLIED)),
        None => *annotations = Value::map([]),
    }
    let configuration = format!("{}\n", go_text::marshal(&object));
    object.entry("metadata").entry("annotations").set(LAST_APPLIED, Value::from(configuration));
    object
}

/// Patches an object that exists already. Models the second half of `applyOneObject`, and `Patcher.Patch`.
fn configure(context: &mut Context<'_>, call: &Call, info: &Info, current: Value, dry_run: DryRun) -> Result<(), CommandError> {
    let last_applied = current.at_path(&["metadata", "annotations", LAST_APPLIED]).and_then(Value::as_str);
    if last_applied.is_none() {
        let name = format!("{}/{}", info.resource.info().plural, info.name);
        context.eprintln(format!(
            "Warning: resource {name} is missing the {LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should \
             only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing \
             annotation will be patched automatically."
        ));
    }
    let mut modified = with_last_applied(&info.object);
    let mut original = last_applied.and_then(first_document).unwrap_or_else(|| Value::map([]));
    if info.object.get("apiVersion") != current.get("apiVersion") {
        convert_old_version(&mut modified, &mut original).map_err(|error| error.with_source("patching", &info.source))?;
    }
    let patch_error = |error: CommandError, patch: &str| {
        error.with_source(&format!("applying patch:\n{patch}\nto:\n{}\nfor:", describe(info)), &info.source)
    };
    let patch = match Versions::new(&current, &modified).with_last_applied(&original).patch(schema_of(&current)) {
        Ok(patch) => patch,
        Err(reason) => {
            // kubectl tries three sources of the schema. All give the same error, and the first two attempts print it as a warning.
            for tried in ["openapi v3 spec", "openapi spec"] {
                context.eprintln(format!("warning: error calculating patch from {tried}: {reason}"));
            }
            let error = CommandError::new(patch_creation_error(last_applied.unwrap_or_default(), &modified, &current, &reason));
            return Err(patch_error(error.with_source("patching", &info.source), ""));
        }
    };
    let patch_json = go_text::marshal(&patch);
    let mut object = current;
    if patch_json != "{}" {
        object = match send(context, info, &object, &patch, dry_run) {
            Ok(object) => object,
            Err(error) if call.bool("force") && can_force(&error) => recreate(context, info, &modified, &error)?,
            Err(error) => return Err(patch_error(error.with_source("patching", &info.source), &patch_json)),
        };
    }
    if object.at_path(&["metadata", "deletionTimestamp"]).is_some() {
        context.eprintln(format!("Warning: Detected changes to resource {} which is currently being deleted.", info.name));
    }
    let operation = if patch_json == "{}" && Printer::from_call(call)? == Printer::Operation { "unchanged" } else { "configured" };
    print_result(context, call, info.resource, &object, operation)
}

/// The real kubectl patches an autoscaler of autoscaling/v1 in that version. Here the server has only autoscaling/v2, so both manifests are
/// converted. Fields that the old version lacks must be refused first, because the new one may know them.
fn convert_old_version(modified: &mut Value, original: &mut Value) -> Result<(), CommandError> {
    if let Some(message) = decode(modified).map_or_else(|error| Some(error.message), |decoded| decoded.strict_message()) {
        let message = cannot_be_handled(modified, modified.text("kind"), &message);
        return Err(CommandError::from(rollscope_api::errors::ApiError::bad_request(message)));
    }
    convert_to_v2(modified);
    convert_to_v2(original);
    Ok(())
}

/// Models `createPatchErrFormat`.
fn patch_creation_error(original: &str, modified: &Value, current: &Value, reason: &str) -> String {
    let (modified, current) = (go_text::marshal(modified), go_text::marshal(current));
    format!("creating patch with:\noriginal:\n{original}\nmodified:\n{modified}\n\ncurrent:\n{current}\n\nfor: {reason}")
}

fn send(context: &mut Context<'_>, info: &Info, current: &Value, patch: &Value, dry_run: DryRun) -> Result<Value, CommandError> {
    if dry_run == DryRun::Client {
        return Ok(strategic::apply(current.clone(), patch, schema_of(current)).map_err(rollscope_api::errors::ApiError::from)?);
    }
    update::patch(context, info, PatchType::Strategic, patch, dry_run == DryRun::Server)
}

/// Returns whether `--force` replaces the object after this error. Models the condition before `deleteAndCreate`.
fn can_force(error: &CommandError) -> bool {
    use rollscope_api::errors::Reason;
    matches!(&error.cause, Cause::Api(error, _) if matches!(error.reason, Reason::Conflict | Reason::Invalid))
}

/// Deletes and creates an object. Models `deleteAndCreate`, but does not wait until the object is gone.
fn recreate(context: &mut Context<'_>, info: &Info, modified: &Value, patch_error: &CommandError) -> Result<Value, CommandError> {
    context.cluster.api_delete(info.resource, &info.namespace, &info.name, &DeleteOptions::default())?;
    let created = context.cluster.api_create(info.resource, &info.namespace, modified, false);
    let failed = |error| {
        let doing = format!("recreating {} after {}", info.resource.info().group_resource(), patch_error.text());
        CommandError::from(error).with_source(&doing, &info.source)
    };
    created.map(|served| served.object).map_err(failed)
}

/// Returns the schema that says how lists are merged in a strategic merge patch.
pub(crate) fn schema_of(object: &Value) -> PatchSchema {
    PatchSchema::of_kind(object.text("apiVersion"), object.text("kind"))
}
