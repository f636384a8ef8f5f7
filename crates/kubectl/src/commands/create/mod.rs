//! `kubectl create -f -`, `create deployment`, `create namespace` and `create quota`. The other subcommands have files of their own.
//!
//! Models k8s.io/kubectl/pkg/cmd/create.

pub(super) mod budget;
pub(super) mod referenced;
pub(super) mod service;

use crate::commands::apply::with_last_applied;
use crate::commands::subcommands;
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::find::{self, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::output::{add_null_times_to_new, print_result};
use crate::record::record;
use rollscope_api::decode::drop_null_members;
use rollscope_api::first_design;
use rollscope_api::hint::Hint;
use rollscope_api::quantity::Quantity;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

pub(crate) const FLAGS: &[Flag] = &[
    flag("save-config", FlagType::Bool),
    flag("validate", FlagType::OptionalText("strict")),
    flag("record", FlagType::OptionalText("true")),
];
pub(crate) const DEPLOYMENT_FLAGS: &[Flag] =
    &[flag("image", FlagType::List), flag("port", FlagType::Int(32)), short("replicas", 'r', FlagType::Int(32))];

pub(crate) const QUOTA_FLAGS: &[Flag] = &[flag("hard", FlagType::Text)];

/// Subcommands of the real `kubectl create` that are not modelled.
const NOT_MODELLED: &[&str] =
    &["clusterrole", "clusterrolebinding", "cronjob", "ing", "ingress", "job", "priorityclass", "pc", "role", "rolebinding", "token"];

/// Runs `kubectl create -f -`. Models `RunCreate`.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if let Some(kind) = call.args.first().filter(|kind| NOT_MODELLED.contains(&kind.as_str())) {
        let modelled: Vec<&str> = subcommands("create").map(|(name, _)| name).collect();
        let error = CommandError::new(format!("kubectl create {kind} is not modelled here; there are: {}, -f -", modelled.join(", ")));
        return Err(error.hint("write a manifest and apply it"));
    }
    if !call.has("filename") {
        let error = if call.args.is_empty() {
            CommandError::new("must specify one of -f and -k")
        } else {
            call.usage_error(&format!("Unexpected args: [{}]", call.args.join(" ")))
        };
        return Err(error.hint(Hint::new("{}, or {}", &[&"kubectl create deployment NAME --image=IMAGE", &"kubectl create -f -"])));
    }
    let dry_run = DryRun::from_call(call)?;
    let mut found = find::find(context, call, Query::default())?;
    let mut errors = found.take_errors();
    context.print_warnings(&found.warnings);
    context.print_left_out(call, &found.left_out);
    if found.infos.is_empty() && errors.is_empty() && found.left_out.is_empty() {
        return Err(CommandError::new("no objects passed to create"));
    }
    for info in found.infos {
        let mut object = if call.bool("save-config") { with_last_applied(&info.object) } else { info.object.clone() };
        record(call, &mut object);
        drop_null_members(&mut object);
        let result = match dry_run {
            DryRun::Client => Ok(object),
            _ => send(context, info.resource, &info.namespace, &object, dry_run).map_err(|f| f.with_source("creating", &info.source)),
        };
        let result = result.and_then(|object| print_result(context, call, info.resource, &object, "created"));
        errors.extend(result.err());
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

pub(super) fn send(
    context: &mut Context<'_>,
    resource: Resource,
    namespace: &str,
    object: &Value,
    dry_run: DryRun,
) -> Result<Value, CommandError> {
    let served = context.cluster.api_create(resource, namespace, object, dry_run == DryRun::Server)?;
    context.print_warnings(&served.warnings);
    Ok(served.object)
}

/// Runs `kubectl create deployment`. Models `CreateDeploymentOptions.Run`.
pub(crate) fn deployment(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let name_count = call.args_before_dash.unwrap_or(call.args.len());
    let images = call.list("image");
    if !call.has("image") {
        return Err(CommandError::new("required flag(s) \"image\" not set").hint("kubectl create deployment NAME --image=IMAGE"));
    }
    let Some(name) = call.args.first().filter(|_| name_count == 1) else {
        return Err(call.usage_error(&format!("exactly one NAME is required, got {name_count}")));
    };
    let command = &call.args[1..];
    if images.len() > 1 && !command.is_empty() {
        return Err(CommandError::new("cannot specify multiple --image options and command"));
    }
    let mut object = new_deployment(call, name, images, command);
    first_design::adapt(call.release, &mut object).expect("the first design has all fields of a new Deployment");
    create_or_print(context, call, Resource::Deployments.served_in(call.release), object, "failed to create deployment: ")
}

/// Runs `kubectl create namespace`. Models `NamespaceOptions.Run`.
pub(crate) fn namespace(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let name = only_name(call)?;
    let object = Value::map([
        ("apiVersion", Value::from("v1")),
        ("kind", Value::from("Namespace")),
        ("metadata", Value::map([("name", Value::from(name))])),
        ("spec", Value::map([])),
        ("status", Value::map([])),
    ]);
    create_or_print(context, call, Resource::Namespaces, object, "")
}

/// Runs `kubectl create quota`. Models `QuotaOpts.Run`.
pub(crate) fn quota(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let name = only_name(call)?;
    let mut hard = Value::map([]);
    for pair in call.text("hard").split(',').filter(|pair| !pair.is_empty()) {
        match pair.split('=').collect::<Vec<_>>()[..] {
            [resource, amount] => {
                let amount = Quantity::parse(amount).map_err(|error| CommandError::new(error.to_string()))?;
                hard.set(resource, Value::from(amount.canonical()));
            }
            _ => return Err(CommandError::new(format!("Invalid argument syntax {pair}, expected <resource>=<value>"))),
        }
    }
    let spec = if call.text("hard").is_empty() { Value::map([]) } else { Value::map([("hard", hard)]) };
    let object = Value::map([
        ("apiVersion", Value::from("v1")),
        ("kind", Value::from("ResourceQuota")),
        ("metadata", Value::map([("name", Value::from(name))])),
        ("spec", spec),
        ("status", Value::map([])),
    ]);
    create_or_print(context, call, Resource::ResourceQuotas, object, "failed to create quota: ")
}

/// Returns an object that has nothing but the name on the command line.
fn named(resource: Resource, call: &Call) -> Result<Value, CommandError> {
    let metadata = Value::map([("name", Value::from(only_name(call)?))]);
    Ok(Value::map([
        ("apiVersion", Value::from(resource.info().api_version())),
        ("kind", Value::from(resource.info().kind)),
        ("metadata", metadata),
    ]))
}

fn only_name(call: &Call) -> Result<&str, CommandError> {
    match &call.args[..] {
        [name] => Ok(name),
        names => Err(call.usage_error(&format!("exactly one NAME is required, got {}", names.len()))),
    }
}

/// Creates the object of a subcommand, or only prints it with `--dry-run=client`. Errors of the server get `error_prefix`.
pub(super) fn create_or_print(
    context: &mut Context<'_>,
    call: &Call,
    resource: Resource,
    mut object: Value,
    error_prefix: &str,
) -> Result<Outcome, CommandError> {
    let namespaced = resource.info().namespaced;
    add_null_times_to_new(call.release, &mut object);
    if call.has("namespace") && namespaced {
        object.entry("metadata").set("namespace", Value::from(call.namespace()));
    }
    if call.bool("save-config") {
        object = with_last_applied(&object);
    }
    let dry_run = DryRun::from_call(call)?;
    if dry_run != DryRun::Client {
        let namespace = if namespaced { call.namespace() } else { "" };
        object = send(context, resource, namespace, &object, dry_run)
            .map_err(|error| if error_prefix.is_empty() { error } else { error.wrap(error_prefix) })?;
    }
    print_result(context, call, resource, &object, "created").map(|()| Outcome::Done)
}

/// Returns the new Deployment, with the empty fields that Go's structs print. Models `createDeployment`.
fn new_deployment(call: &Call, name: &str, images: &[String], command: &[String]) -> Value {
    let labels = || Value::map([("app", Value::from(name))]);
    let mut containers: Vec<Value> = images.iter().map(|image| container(image, command)).collect();
    if call.int_or("port", -1) >= 0 && !containers.is_empty() {
        let port = Value::map([("containerPort", Value::from(call.int_or("port", -1)))]);
        containers[0].set("ports", Value::from(vec![port]));
    }
    let template =
        Value::map([("metadata", Value::map([("labels", labels())])), ("spec", Value::map([("containers", Value::from(containers))]))]);
    let spec = Value::map([
        ("replicas", Value::from(call.int_or("replicas", 1))),
        ("selector", Value::map([("matchLabels", labels())])),
        ("strategy", Value::map([])),
        ("template", template),
    ]);
    Value::map([
        ("apiVersion", Value::from("apps/v1")),
        ("kind", Value::from("Deployment")),
        ("metadata", Value::map([("labels", labels()), ("name", Value::from(name))])),
        ("spec", spec),
        ("status", Value::map([])),
    ])
}

/// Returns a container named after its image. Models `buildPodSpec`, but does not add random characters to the names of images with dots.
fn container(image: &str, command: &[String]) -> Value {
    let name = image.rsplit('/').next().unwrap_or(image);
    let name = name.split(':').next().unwrap_or(name).split('@').next().unwrap_or(name).replace(['_', '.'], "-");
    let mut container = Value::map([("image", Value::from(image)), ("name", Value::from(name)), ("resources", Value::map([]))]);
    if !command.is_empty() {
        container.set("command", Value::from(command.iter().map(|word| Value::from(word.as_str())).collect::<Vec<_>>()));
    }
    container
}
