//! `kubectl taint`. Models k8s.io/kubectl/pkg/cmd/taint.

use crate::assignments::{self, contradiction};
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::fields::{items, text};
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag};
use crate::outcome::Outcome;
use crate::output::{Printer, print_object};
use crate::resources::mapping_for;
use crate::update;
use rollscope_api::go_text::quote;
use rollscope_api::names::{is_label_key, is_label_value};
use rollscope_api::value::{Map, Value};
use rollscope_cluster::apiserver::request::PatchType;
use rollscope_cluster::object::Resource;

pub(crate) const FLAGS: &[Flag] = &[flag("all", FlagType::Bool), flag("overwrite", FlagType::Bool)];

const EFFECTS: [&str; 3] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

/// A taint such as `key=value:NoSchedule`, or with a dash at its end the request to remove one.
#[derive(Clone, Copy)]
struct Taint<'a> {
    key: &'a str,
    value: &'a str,
    /// Empty in a removal of all effects.
    effect: &'a str,
    is_removal: bool,
}

impl<'a> Taint<'a> {
    fn parse(word: &'a str, earlier: &[Taint<'_>]) -> Result<Self, String> {
        let spec = word.strip_suffix('-').unwrap_or(word);
        let (pair, effect) = spec.split_once(':').unzip();
        let (key, value) = pair.and_then(|pair| pair.split_once('=')).unwrap_or((pair.unwrap_or(spec), ""));
        let taint = Taint { key, value, effect: effect.unwrap_or_default(), is_removal: spec != word };
        let reasons = [is_label_value(value).join("; "), is_label_key(key).join("; ")].into_iter().find(|reasons| !reasons.is_empty());
        let invalid = format!("invalid taint spec: {spec}");
        match (effect, reasons) {
            (Some(effect), _) if effect.contains(':') => Err(invalid),
            (Some(effect), _) if !EFFECTS.contains(&effect) => Err(format!("invalid taint effect: {effect}, unsupported taint effect")),
            (_, Some(reasons)) if !value.contains('=') => Err(format!("{invalid}, {reasons}")),
            (_, None) if taint.is_removal => Ok(taint),
            (Some(effect), None) if earlier.iter().any(|other| !other.is_removal && other.covers(&taint)) => {
                Err(format!("duplicated taints with the same key and effect: {{{key} {value} {effect} <nil>}}"))
            }
            (Some(_), None) => Ok(taint),
            _ => Err(invalid),
        }
    }

    fn from_value(taint: &'a Value) -> Self {
        Taint { key: text(taint, &["key"]), value: text(taint, &["value"]), effect: text(taint, &["effect"]), is_removal: false }
    }

    fn to_value(self) -> Value {
        let fields = [("effect", self.effect), ("key", self.key), ("value", self.value)].into_iter();
        fields.filter(|(_, text)| !text.is_empty()).map(|(name, text)| (name.to_string(), text.into())).collect::<Map>().into()
    }

    /// Returns whether this taint replaces or removes another.
    fn covers(&self, other: &Taint<'_>) -> bool {
        self.key == other.key && ["", other.effect].contains(&self.effect)
    }
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let (resources, words) = assignments::split(&call.args, "taint", |arg| arg.contains(['=', ':']) || arg.ends_with('-'))?;
    let [kind, names @ ..] = resources else {
        return Err(CommandError::new("one or more resources must be specified as <resource> <name>").hint("kubectl get nodes"));
    };
    if words.is_empty() {
        return Err(CommandError::new("at least one taint update is required").hint("kubectl taint nodes NODE KEY=VALUE:NoSchedule"));
    }
    let mut changes = Vec::new();
    for word in words {
        changes.push(Taint::parse(word, &changes).map_err(|message| call.usage_error(&message))?);
    }
    let kind = kind.to_lowercase();
    if mapping_for(&kind).map_err(CommandError::verbatim)? != Resource::Nodes {
        return Err(CommandError::new(format!("invalid resource type {kind}, only node types are supported")));
    }
    let (removals, additions): (Vec<Taint<'_>>, Vec<Taint<'_>>) = changes.iter().partition(|change| change.is_removal);
    let undoing = additions.iter().flat_map(|new| removals.iter().filter(|removal| removal.covers(new)));
    let undoing: Vec<String> = undoing.map(|removal| format!("{}={}", removal.key, removal.effect)).collect();
    let args = match (call.bool("all"), call.text("selector"), names) {
        _ if !undoing.is_empty() => return Err(contradiction("the following taint(s)", &[&undoing.join(", ")])),
        (false, "", []) => return Err(CommandError::new("at least one resource name must be specified since 'all' parameter is not set")),
        (false, "", _) => resources,
        (false, ..) | (true, "", _) => &resources[..1],
        (true, ..) => return Err(CommandError::new("setting 'all' parameter with a non empty selector is prohibited")),
    };
    let mut found = find::find(context, call, Query { args, type_means_all: call.bool("all"), ..Query::default() })?;
    let mut errors = found.take_errors();
    let operation = match (call.bool("overwrite"), &additions[..], &removals[..]) {
        (false, _, []) => "tainted",
        (false, [], _) => "untainted",
        _ => "modified",
    };
    for info in &found.infos {
        let taints = new_taints(info, &changes, call.bool("overwrite"));
        errors.extend(taints.and_then(|taints| send(context, call, info, taints, operation)).err());
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

/// Returns the added taints, followed by those of the Node that no change covers. Each removal needs a taint of its own to remove.
fn new_taints(node: &Info, changes: &[Taint<'_>], overwrite: bool) -> Result<Vec<Value>, CommandError> {
    let mut kept: Vec<Taint<'_>> = items(&node.object, &["spec", "taints"]).iter().map(Taint::from_value).collect();
    let (mut replaced, mut missing) = (Vec::new(), Vec::new());
    for change in changes {
        match (change.is_removal, kept.extract_if(.., |old| change.covers(old)).count()) {
            (false, 1..) if !overwrite => replaced.push(change.key),
            (true, 0) => missing.push(quote([change.key, change.effect].join(":").trim_end_matches(':'))),
            _ => {}
        }
    }
    if !replaced.is_empty() {
        let message =
            format!("node {} already has {} taint(s) with same effect(s) and --overwrite is false", node.name, replaced.join(","));
        return Err(CommandError::new(message).hint("add --overwrite"));
    }
    CommandError::aggregate(missing.iter().map(|name| CommandError::new(format!("taint {name} not found"))).collect())?;
    Ok(changes.iter().chain(&kept).filter(|taint| !taint.is_removal).map(|taint| taint.to_value()).collect())
}

fn send(context: &mut Context<'_>, call: &Call, info: &Info, taints: Vec<Value>, operation: &str) -> Result<(), CommandError> {
    let mut after = info.object.clone();
    match (taints.is_empty(), after.entry("spec").as_map_mut()) {
        (true, Some(spec)) => drop(spec.remove("taints")),
        _ => after.entry("spec").set("taints", Value::from(taints)),
    }
    let dry_run = DryRun::from_call(call)?;
    let object = match update::difference(&info.object, &after)? {
        Some(patch) if dry_run != DryRun::Client => update::patch(context, info, PatchType::Strategic, &patch, dry_run == DryRun::Server)?,
        _ => after,
    };
    print_object(context, &Printer::from_call(call)?, info.resource, &object, operation)
}
