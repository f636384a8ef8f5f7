//! `kubectl label` and `kubectl annotate`. Models k8s.io/kubectl/pkg/cmd/label and cmd/annotate.

use crate::assignments::{self, Assignments, contradiction, is_assignment};
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::{Cause, CommandError};
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::output::print_result;
use crate::record::{CHANGE_CAUSE, change_cause, patch_record};
use crate::update;
use rollscope_api::go_text::quote;
use rollscope_api::names::{in_words_of, is_label_value};
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::PatchType;
use std::collections::BTreeMap;

pub(crate) const FLAGS: &[Flag] = &[
    flag("overwrite", FlagType::Bool),
    flag("list", FlagType::Bool),
    flag("all", FlagType::Bool),
    short("all-namespaces", 'A', FlagType::Bool),
    flag("field-selector", FlagType::Text),
    flag("resource-version", FlagType::Text),
    flag("record", FlagType::OptionalText("true")),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Target {
    Labels,
    Annotations,
}

/// The labels or annotations to set and to remove.
struct Changes {
    target: Target,
    set: BTreeMap<String, String>,
    remove: Vec<String>,
}

/// Runs `kubectl label`. Models `RunLabel`.
pub(crate) fn label(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let (resources, words) = assignments::split(&call.args, "label", is_assignment)?;
    let given = Assignments::parse(words, |word| {
        let (_, value) = word.split_once('=')?;
        let reasons = Some(in_words_of(call.release, is_label_value(value).join(";"))).filter(|reasons| !reasons.is_empty())?;
        Some(if value.contains('=') {
            format!("invalid label spec: {word}")
        } else {
            format!("invalid label value: {}: {reasons}", quote(word))
        })
    })?;
    if !given.contradictions().is_empty() {
        return Err(contradiction("a label", &[]));
    }
    run(context, call, resources, &Changes { target: Target::Labels, set: given.set.into_iter().collect(), remove: given.remove })
}

/// Runs `kubectl annotate`. Models `RunAnnotate`.
pub(crate) fn annotate(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let (resources, words) = assignments::split(&call.args, "annotation", is_assignment)?;
    let given = Assignments::parse(words, |_| None)?;
    if !given.contradictions().is_empty() {
        return Err(contradiction("the following annotation(s)", &given.contradictions()));
    }
    run(context, call, resources, &Changes { target: Target::Annotations, set: given.set.into_iter().collect(), remove: given.remove })
}

fn run(context: &mut Context<'_>, call: &Call, resources: &[String], changes: &Changes) -> Result<Outcome, CommandError> {
    let target = if changes.target == Target::Labels { "label" } else { "annotation" };
    for (name, flag) in [("selector", "--selector"), ("field-selector", "--field-selector")] {
        if call.bool("all") && call.has(name) {
            return Err(CommandError::new(format!("cannot set --all and {flag} at the same time")));
        }
    }
    if call.bool("list") && call.has("output") && (changes.target == Target::Labels || call.release.has(Fact::IgnoredFlagsAreRefused)) {
        return Err(CommandError::new("--list and --output may not be specified together"));
    }
    if resources.is_empty() && !call.has("filename") {
        return Err(CommandError::new("one or more resources must be specified as <resource> <name> or <resource>/<name>"));
    }
    if changes.set.is_empty() && changes.remove.is_empty() && !call.bool("list") {
        return Err(CommandError::new(format!("at least one {target} update is required")));
    }
    let query =
        Query { args: resources, type_means_all: call.bool("all"), all_namespaces: call.bool("all-namespaces"), ..Query::default() };
    let mut found = find::find(context, call, query)?;
    let mut errors = found.take_errors();
    let single = found.single;
    if !single && !call.text("resource-version").is_empty() {
        return Err(CommandError::new("--resource-version may only be used with a single resource"));
    }
    for info in found.infos {
        errors.extend(change_one(context, call, info, changes, single).err());
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

fn change_one(context: &mut Context<'_>, call: &Call, info: Info, changes: &Changes, single: bool) -> Result<(), CommandError> {
    let key = if changes.target == Target::Labels { "labels" } else { "annotations" };
    let info = match info.is_from_manifest() {
        true => Info { object: info.read(context)?, ..info },
        false => info,
    };
    let current = info.object.at_path(&["metadata", key]).map(Value::string_map).unwrap_or_default();
    if !call.bool("overwrite") {
        forbid_overwrites(&current, changes)?;
    }
    let dry_run = DryRun::from_call(call)?;
    let sends_patch = dry_run != DryRun::Client && !call.bool("list");
    if changes.target == Target::Labels && sends_patch {
        for key in changes.remove.iter().filter(|key| !current.contains_key(*key)) {
            context.println(format!("label {} not found.", quote(key)));
        }
    }
    let added: Vec<_> = changes.set.iter().filter(|(key, value)| current.get(*key) != Some(value)).collect();
    let removed: Vec<_> = changes.remove.iter().filter(|key| current.contains_key(*key)).collect();
    let mut patch = Value::map([]);
    added.iter().for_each(|(name, value)| patch.set(name, Value::from(value.as_str())));
    removed.iter().for_each(|name| patch.set(name, Value::null()));
    let mut members = current.clone();
    members.extend(changes.set.clone());
    members.retain(|key, _| !changes.remove.contains(key));
    let mut object = info.object.clone();
    if !sends_patch {
        object.entry("metadata").set(key, Value::from(&members));
    } else if !added.is_empty() || !removed.is_empty() || changes.target == Target::Annotations || call.has("resource-version") {
        if changes.target == Target::Annotations
            && let Some(cause) = change_cause(call)
        {
            patch.set(CHANGE_CAUSE, Value::from(cause));
        }
        let mut metadata = Value::map([(key, patch)]);
        if call.has("resource-version") {
            metadata.set("resourceVersion", Value::from(call.text("resource-version")));
        }
        let patch = Value::map([("metadata", metadata)]);
        object = update::patch(context, &info, PatchType::Merge, &patch, dry_run == DryRun::Server)?;
        if changes.target == Target::Labels
            && dry_run == DryRun::None
            && let Some(recorded) = patch_record(context, call, &info)?
        {
            object = recorded;
        }
    }
    if call.bool("list") {
        return list(context, &info, &object, key, single);
    }
    let operation = match (changes.target, added.is_empty(), removed.is_empty()) {
        (Target::Annotations, ..) => "annotated",
        _ if !call.release.has(Fact::LabelSaysModified) => result_by_length(call, &current, &members),
        (Target::Labels, false, false) => "modified",
        (Target::Labels, false, true) => "labeled",
        (Target::Labels, true, false) => "unlabeled",
        (Target::Labels, true, true) => "not labeled",
    };
    print_result(context, call, info.resource, &object, operation)
}

/// Before 1.36 kubectl compared the object as JSON, in which an object without labels has gained an empty map.
fn result_by_length(call: &Call, old: &BTreeMap<String, String>, new: &BTreeMap<String, String>) -> &'static str {
    let length = |labels| Value::from(labels).to_json().len();
    match old == new && !old.is_empty() {
        true => "not labeled",
        false if length(new) < length(old) && !call.bool("overwrite") => "unlabeled",
        false => "labeled",
    }
}

/// Models `validateNoOverwrites` and `validateNoAnnotationOverwrites`.
fn forbid_overwrites(current: &BTreeMap<String, String>, changes: &Changes) -> Result<(), CommandError> {
    let conflicts = changes.set.iter().filter_map(|(key, value)| Some((key, current.get(key).filter(|current| *current != value)?)));
    match changes.target {
        Target::Labels => {
            let error = |(key, current): (&String, &String)| {
                CommandError::new(format!("'{key}' already has a value ({current}), and --overwrite is false"))
            };
            CommandError::aggregate(conflicts.map(error).collect()).map_err(|error| error.hint("add --overwrite"))
        }
        Target::Annotations => {
            let conflicts: Vec<String> = conflicts
                .filter(|(key, _)| *key != CHANGE_CAUSE)
                .map(|(key, current)| format!("'{key}' already has a value ({current})"))
                .collect();
            if conflicts.is_empty() {
                return Ok(());
            }
            let text = format!("--overwrite is false but found the following declared annotation(s): {}", conflicts.join("; "));
            Err(CommandError::from(Cause::Plain(text)).hint("add --overwrite"))
        }
    }
}

fn list(context: &mut Context<'_>, info: &Info, object: &Value, key: &str, single: bool) -> Result<(), CommandError> {
    if !single {
        let resource = info.resource.info();
        context.println(format!("Listing {key} for {}.{}/{}:", resource.kind, resource.group, info.name));
    }
    let indent = if single { "" } else { " " };
    for (key, value) in object.at_path(&["metadata", key]).map(Value::string_map).unwrap_or_default() {
        context.println(format!("{indent}{key}={value}"));
    }
    Ok(())
}
