//! `kubectl run`: creates a Pod without a controller. Gives the results of k8s.io/kubectl/pkg/cmd/run. Leaves out: attaching to the Pod.

use crate::assignments::parse_labels;
use crate::commands::create::create_or_print;
use crate::context::Context;
use crate::error::CommandError;
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use rollscope_api::defaults::image_name_error;
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::names::config_key;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

pub(crate) const FLAGS: &[Flag] = &[
    flag("image", FlagType::Text),
    flag("image-pull-policy", FlagType::Text),
    flag("restart", FlagType::Text),
    short("labels", 'l', FlagType::Text),
    flag("env", FlagType::Repeated),
    flag("port", FlagType::Text),
    short("filename", 'f', FlagType::List),
    flag("command", FlagType::Bool),
    flag("save-config", FlagType::Bool),
    short("stdin", 'i', FlagType::Bool),
    short("tty", 't', FlagType::Bool),
    flag("attach", FlagType::Bool),
    flag("rm", FlagType::Bool),
];

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if call.has("filename") && call.release.has(Fact::RunHasPlainerErrors) {
        let flags = ["shorthand -f", "--filename"].into_iter().skip(usize::from(!call.letters.contains('f')));
        let reason = "it is ignored by kubectl run and will be removed in a future release";
        flags.for_each(|flag| context.println(format!("Flag {flag} has been deprecated, {reason}")));
    }
    if !call.has("image") {
        return Err(CommandError::new("required flag(s) \"image\" not set").hint("kubectl run NAME --image=IMAGE"));
    }
    let Some(name) = call.args.first().map(String::as_str) else {
        return Err(misuse(call, "NAME is required for run", "").hint("kubectl run NAME --image=IMAGE"));
    };
    validate(call)?;
    let restart_policy = Some(call.text("restart")).filter(|policy| !policy.is_empty()).unwrap_or("Always");
    let spec = Value::map([
        ("containers", Value::from(vec![container(call, name)?])),
        ("dnsPolicy", Value::from("ClusterFirst")),
        ("restartPolicy", Value::from(restart_policy)),
    ]);
    let labels = match call.text("labels") {
        "" => Value::map([("run", Value::from(name))]),
        given => parse_labels(given)?,
    };
    let pod = Value::map([
        ("apiVersion", Value::from("v1")),
        ("kind", Value::from("Pod")),
        ("metadata", Value::map([("labels", labels), ("name", Value::from(name))])),
        ("spec", spec),
        ("status", Value::map([])),
    ]);
    create_or_print(context, call, Resource::Pods, pod, "")
}

fn validate(call: &Call) -> Result<(), CommandError> {
    let (image, restart, pull) = (call.text("image"), call.text("restart"), call.text("image-pull-policy"));
    Err(if image.is_empty() {
        CommandError::new("--image is required").hint("kubectl run NAME --image=IMAGE")
    } else if image_name_error(image).is_some() {
        CommandError::new(format!("{} image name {}: invalid reference format", invalid(call), quote(image)))
    } else if call.bool("stdin") || call.bool("attach") {
        let error = CommandError::new("attaching to a container (-i, -t, --attach) is not simulated, because no programs run here");
        match call.args.iter().any(|word| ["load", "while ", "wget", "curl"].iter().any(|sign| word.contains(sign))) {
            true => error.hint(Hint::new(
                "to put load on Pods, turn the load dial on the stage, or write `{}` in a scenario; `curl SERVICE` sends one request",
                &[&"inject: {load: SELECTOR, cpu: 500m}"],
            )),
            false => error.hint(format!("kubectl run {} --image={image}", call.args[0])),
        }
    } else if call.bool("tty") {
        misuse(call, "-i/--stdin is required for containers with -t/--tty=true", "")
    } else if !matches!(restart, "" | "Always" | "OnFailure" | "Never") {
        misuse(call, &format!("invalid restart policy: {restart}"), ", valid values are: Always, OnFailure, Never")
    } else if call.bool("rm") {
        misuse(call, "--rm should only be used for attached containers", "")
    } else if !matches!(pull, "" | "Always" | "IfNotPresent" | "Never") {
        misuse(call, &format!("invalid image pull policy: {pull}"), ", valid values are: Always, IfNotPresent, Never")
    } else {
        return Ok(());
    })
}

/// Creates an error about flags. Newer releases add `advice` instead of pointing to `--help`.
fn misuse(call: &Call, message: &str, advice: &str) -> CommandError {
    if call.release.has(Fact::RunHasPlainerErrors) { CommandError::new(format!("{message}{advice}")) } else { call.usage_error(message) }
}

/// Returns the first word of some errors of `run` and `set resources`.
pub(super) fn invalid(call: &Call) -> &'static str {
    if call.release.has(Fact::RunHasPlainerErrors) { "invalid" } else { "Invalid" }
}

/// The words after the name become the container's `args`, or its `command` with `--command`.
fn container(call: &Call, name: &str) -> Result<Value, CommandError> {
    let mut container =
        Value::map([("image", Value::from(call.text("image"))), ("name", Value::from(name)), ("resources", Value::map([]))]);
    let words = call.args[1..].iter().map(|word| Value::from(word.as_str())).collect();
    let variables = call.list("env").iter().map(|text| variable(text)).collect::<Result<_, _>>()?;
    let port = Some(call.text("port")).filter(|port| !port.is_empty()).map(|port| match port.parse::<i64>() {
        Ok(number) => Ok(Value::map([("containerPort", Value::from(number as i32))])),
        Err(_) if call.release.has(Fact::RunHasPlainerErrors) => Err(CommandError::new("--port must be a number")),
        Err(_) => Err(CommandError::new(format!("strconv.Atoi: parsing {}: invalid syntax", quote(port)))),
    });
    let lists: [(&str, Vec<Value>); 3] =
        [(if call.bool("command") { "command" } else { "args" }, words), ("env", variables), ("ports", Vec::from_iter(port.transpose()?))];
    for (key, list) in lists.into_iter().filter(|(_, list)| !list.is_empty()) {
        container.set(key, Value::from(list));
    }
    if !call.text("image-pull-policy").is_empty() {
        container.set("imagePullPolicy", Value::from(call.text("image-pull-policy")));
    }
    Ok(container)
}

/// kubectl is stricter about names than the server: it allows letters, digits, `-`, `.` and `_`, and no digit at the start.
fn variable(text: &str) -> Result<Value, CommandError> {
    let is_name = |name: &str| config_key(name).is_empty() && !name.starts_with(|c: char| c.is_ascii_digit());
    match text.split_once('=').filter(|(name, _)| is_name(name)) {
        Some((name, "")) => Ok(Value::map([("name", Value::from(name))])),
        Some((name, value)) => Ok(Value::map([("name", Value::from(name)), ("value", Value::from(value))])),
        None => Err(CommandError::new(format!("invalid env: {text}"))),
    }
}
