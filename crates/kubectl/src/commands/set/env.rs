//! `kubectl set env`. Models set_env.go and k8s.io/kubectl/pkg/cmd/set/env. Leaves out: `--from`, `--prefix`, `--resolve`.

use super::resources::is_selected;
use super::{change_pod_specs, objects};
use crate::assignments::{self, Assignments, contradiction, is_assignment};
use crate::context::Context;
use crate::error::CommandError;
use crate::fields::text;
use crate::find::Info;
use crate::flags::Call;
use crate::outcome::Outcome;
use crate::update::{containers, pod_spec};
use rollscope_api::value::{Data, Value};

pub(crate) fn env(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let (resources, pairs) = assignments::split(&call.args, "environment", is_assignment)?;
    if resources.is_empty() && !call.has("filename") {
        return Err(CommandError::new("one or more resources must be specified as <resource> <name> or <resource>/<name>"));
    }
    let given = Assignments::parse(&[call.list("env"), pairs].concat(), flaw)?;
    if !given.contradictions().is_empty() {
        return Err(contradiction("the same environment variable", &[]));
    }
    let Assignments { set, remove } = given;
    let mut infos = objects(context, call, resources)?;
    let selector = if call.has("containers") { call.text("containers") } else { "*" };
    if call.bool("list") {
        for info in &mut infos {
            let Some(spec) = pod_spec(info.resource, &mut info.object) else { continue };
            for container in containers(spec, "containers").iter_mut().filter(|container| is_selected(text(container, &["name"]), selector))
            {
                update_env(container, &set, &remove, true)?;
            }
        }
        list(context, &infos, selector);
        return Ok(Outcome::Done);
    }
    let error_prefix = "failed to patch env update to pod template: ";
    let overwrite = call.bool_or("overwrite", true);
    let mut warnings: Vec<String> = Vec::new();
    let result = change_pod_specs(context, call, &infos, ("env updated", error_prefix), |info, spec, _| {
        let mut found = false;
        for key in ["containers", "initContainers"] {
            for container in containers(spec, key).iter_mut().filter(|container| is_selected(text(container, &["name"]), selector)) {
                found = true;
                update_env(container, &set, &remove, overwrite)?;
            }
        }
        if !found {
            let (kind, name) = (info.resource.info().kind, &info.name);
            warnings.push(format!("{kind}/{name} does not have any containers matching {}", rollscope_api::go_text::quote(selector)));
        }
        Ok(())
    });
    context.print_warnings(&warnings);
    result.map(|()| Outcome::Done)
}

const NAME_RULE: &str = "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not \
    start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is \
    '[-._a-zA-Z][-._a-zA-Z0-9]*')";

fn flaw(word: &str) -> Option<String> {
    let Some((name, _)) = word.split_once('=') else {
        return (!word.ends_with('-')).then(|| format!("unknown environment variable: {word}"));
    };
    let is_valid = name.starts_with(|c: char| !c.is_ascii_digit()) && name.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
    (!is_valid).then(|| format!("{} is not a valid key name: {NAME_RULE}", rollscope_api::go_text::quote(name)))
}

/// Sets and removes variables. Existing ones keep their position, new ones are added at the end. Models `updateEnv`.
fn update_env(container: &mut Value, set: &[(String, String)], remove: &[String], overwrite: bool) -> Result<(), CommandError> {
    let mut variables = match &container.entry("env").data {
        Data::List(variables) => variables.clone(),
        _ => Vec::new(),
    };
    let has_name = |variable: &Value, name: &str| text(variable, &["name"]) == name;
    let existing = |name: &str| variables.iter().find(|variable| has_name(variable, name));
    if !overwrite && let Some((name, variable)) = set.iter().find_map(|(name, _)| Some((name, existing(name)?))) {
        let value = text(variable, &["value"]);
        return Err(CommandError::new(format!("'{name}' already has a value ({value}), and --overwrite is false"))
            .hint("leave --overwrite=false out"));
    }
    variables.retain(|variable| !remove.iter().any(|name| has_name(variable, name)));
    for (name, value) in set {
        let new = Value::map([("name", Value::from(name.as_str())), ("value", Value::from(value.as_str()))]);
        match variables.iter_mut().find(|variable| has_name(variable, name)) {
            Some(variable) => *variable = new,
            None => variables.push(new),
        }
    }
    match variables.is_empty() {
        true => drop(container.as_map_mut().map(|members| members.remove("env"))),
        false => container.set("env", Value::from(variables)),
    }
    Ok(())
}

fn list(context: &mut Context<'_>, infos: &[Info], selector: &str) {
    for info in infos {
        let mut object = info.object.clone();
        let Some(spec) = pod_spec(info.resource, &mut object) else { continue };
        for container in containers(spec, "containers").iter().filter(|container| is_selected(text(container, &["name"]), selector)) {
            let name = text(container, &["name"]);
            context.println(format!("# {} {}, container {name}", info.resource.info().kind, info.name));
            for variable in crate::fields::items(container, &["env"]) {
                let name = text(variable, &["name"]);
                match variable.get("valueFrom") {
                    None => context.println(format!("{name}={}", text(variable, &["value"]))),
                    Some(from) => context.println(format!("# {name} from {}", reference(from))),
                }
            }
        }
    }
}

/// Models `envutil.GetEnvVarRefString`.
fn reference(from: &Value) -> String {
    let name_of = |key: &str, member: &str| text(from, &[key, member]).to_string();
    if from.get("configMapKeyRef").is_some() {
        format!("configmap {}, key {}", name_of("configMapKeyRef", "name"), name_of("configMapKeyRef", "key"))
    } else if from.get("secretKeyRef").is_some() {
        format!("secret {}, key {}", name_of("secretKeyRef", "name"), name_of("secretKeyRef", "key"))
    } else if from.get("fieldRef").is_some() {
        format!("field path {}", name_of("fieldRef", "fieldPath"))
    } else {
        format!("resource field {}", name_of("resourceFieldRef", "resource"))
    }
}
