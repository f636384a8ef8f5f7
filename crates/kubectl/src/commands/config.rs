//! `kubectl config`: there is one context, and its namespace can be changed. Models k8s.io/kubectl/pkg/cmd/config.
//!
//! Leaves out: other contexts, clusters and users. `view -o json` prints sorted keys.

use crate::context::Context;
use crate::error::CommandError;
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::output::Printer;
use crate::tabwriter::TabWriter;
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

pub(crate) const SET_FLAGS: &[Flag] =
    &[flag("current", FlagType::Bool), flag("cluster", FlagType::Text), flag("user", FlagType::Text), flag("namespace", FlagType::Text)];
pub(crate) const LIST_FLAGS: &[Flag] = &[flag("no-headers", FlagType::Bool), short("output", 'o', FlagType::Text)];
pub(crate) const VIEW_FLAGS: &[Flag] = &[
    flag("minify", FlagType::Bool),
    flag("raw", FlagType::Bool),
    flag("flatten", FlagType::Bool),
    flag("merge", FlagType::OptionalText("true")),
];

/// The name of the only context, and of its cluster and user.
const NAME: &str = "rollscope";

/// Runs `kubectl config current-context`.
pub(crate) fn current_context(context: &mut Context<'_>, _: &Call) -> Result<Outcome, CommandError> {
    context.println(NAME);
    Ok(Outcome::Done)
}

/// Runs `kubectl config set-context`. As in a real cluster, the namespace does not have to exist.
pub(crate) fn set_context(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    match (&call.args[..], call.bool("current")) {
        ([], false) => return Err(CommandError::new("you must specify a non-empty context name or --current")),
        ([_], true) => return Err(CommandError::new("you cannot specify both a context name and --current")),
        ([], true) => {}
        ([name], false) if name == NAME => {}
        ([name], false) => return Err(only_context(format!("the context {} is not modelled here", quote(name)))),
        (args, _) => return Err(CommandError::new(format!("Unexpected args: [{}]", args.join(" ")))),
    }
    if let Some(other) = ["cluster", "user"].into_iter().find(|name| call.has(name) && call.text(name) != NAME) {
        return Err(only_context(format!("another {other} is not modelled here")));
    }
    if call.has("namespace") {
        context.cluster.context_namespace = call.text("namespace").to_string();
    }
    context.println(format!("Context {} modified.", quote(NAME)));
    Ok(Outcome::Done)
}

/// Runs `kubectl config use-context`.
pub(crate) fn use_context(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    match &call.args[..] {
        [name] if name == NAME => context.println(format!("Switched to context {}.", quote(NAME))),
        [name] if name.is_empty() => return Err(CommandError::new("empty context names are not allowed")),
        [name] => return Err(only_context(format!("no context exists with the name: {}", quote(name)))),
        args => return Err(CommandError::new(format!("Unexpected args: [{}]", args.join(" ")))),
    }
    Ok(Outcome::Done)
}

fn only_context(message: String) -> CommandError {
    CommandError::new(message).hint(Hint::new("there is only one context, {}", &[&NAME]))
}

/// Runs `kubectl config get-contexts`. Models `RunGetContexts`.
pub(crate) fn get_contexts(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let is_name_only = call.text("output") == "name";
    let mut lines = String::new();
    if !is_name_only && !call.bool("no-headers") {
        lines.push_str("CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n");
    }
    let is_listed = call.args.is_empty() || call.args.iter().any(|name| name == NAME);
    if is_listed {
        let row = format!("*\t{NAME}\t{NAME}\t{NAME}\t{}\n", context.cluster.context_namespace);
        lines.push_str(if is_name_only { "rollscope\n" } else { &row });
    }
    context.out.push_str(&TabWriter::for_tables().align(&lines));
    let unknown = call.args.iter().filter(|name| *name != NAME);
    CommandError::aggregate(unknown.map(|name| CommandError::new(format!("context {name} not found"))).collect()).map(|()| Outcome::Done)
}

/// Runs `kubectl config view`. `--minify` changes nothing, because there is only one context.
pub(crate) fn view(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if !call.args.is_empty() {
        return Err(call.usage_error(&format!("unexpected arguments: [{}]", call.args.join(" "))));
    }
    let printer = match Printer::from_call(call)? {
        Printer::Operation => Printer::Yaml,
        printer => printer,
    };
    // The resource is needed for names only, and a configuration has none.
    let text = printer.format(call.release, Resource::ConfigMaps, &kubeconfig(&context.cluster.context_namespace), "", 0)?;
    context.out.push_str(&text);
    Ok(Outcome::Done)
}

fn kubeconfig(namespace: &str) -> Value {
    let named = |key: &'static str, value: Value| Value::from(vec![Value::map([("name", Value::from(NAME)), (key, value)])]);
    let mut context = Value::map([("cluster", Value::from(NAME)), ("user", Value::from(NAME))]);
    if !namespace.is_empty() {
        context.set("namespace", Value::from(namespace));
    }
    Value::map([
        ("apiVersion", Value::from("v1")),
        ("kind", Value::from("Config")),
        ("clusters", named("cluster", Value::map([("server", Value::from("https://127.0.0.1:6443"))]))),
        ("users", named("user", Value::map([]))),
        ("contexts", named("context", context)),
        ("current-context", Value::from(NAME)),
    ])
}
