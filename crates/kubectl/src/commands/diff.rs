//! `kubectl diff`: compares objects with the result of a dry run of `apply`, in the unified format of `diff -u -N`.
//!
//! Models k8s.io/kubectl/pkg/cmd/diff. Leaves out: `--server-side`, `--prune`, other diff programs.

use super::apply::{LAST_APPLIED, Versions, schema_of};
use crate::context::Context;
use crate::error::CommandError;
use crate::find::{self, Info, Query};
use crate::flags::Call;
use crate::manifests::first_document;
use crate::outcome::Outcome;
use crate::output::with_null_times;
use crate::update;
use rollscope_api::decode::drop_null_members;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::PatchType;
use rollscope_cluster::object::Resource;
use similar::algorithms::{Capture, Replace, myers};
use similar::group_diff_ops;
use std::ops::Range;

/// The unchanged lines around each change.
const CONTEXT_LINES: usize = 3;

/// Exits with 0 if nothing would change, 1 if something would, and 2 after an error.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    context.exit_on_error = 2;
    if !call.args.is_empty() {
        return Err(call.usage_error(&format!("Unexpected args: [{}]", call.args.join(" "))).hint("kubectl diff -f -"));
    }
    if !call.has("filename") {
        return Err(CommandError::new("must specify one of -f and -k").hint("kubectl diff -f -"));
    }
    let mut found = find::find(context, call, Query::default())?;
    CommandError::aggregate(found.take_errors())?;
    found.left_out.iter().for_each(|note| context.eprintln(note));
    found.infos.sort_by_key(file_name);
    let mut text = String::new();
    for info in &found.infos {
        let (live, merged) = live_and_merged(context, info)?;
        let changes = hunks(&live, &merged);
        if !changes.is_empty() {
            let [from, to] = ["LIVE", "MERGED"].map(|folder| format!("/tmp/{folder}/{}", file_name(info)));
            let time = context.cluster.now().api().to_string().replace('T', " ").replace('Z', ".000000000 +0000");
            text += &format!("diff -u -N {from} {to}\n--- {from}\t{time}\n+++ {to}\t{time}\n{changes}");
        }
    }
    context.out.push_str(&text);
    context.exit_on_error = 1;
    if text.is_empty() { Ok(Outcome::Done) } else { Err(CommandError::silent()) }
}

/// Returns a name such as `apps.v1.Deployment.default.web`.
fn file_name(info: &Info) -> String {
    let resource = info.resource.info();
    format!("{}.{}.{}.{}", resource.api_version().replace('/', "."), resource.kind, info.namespace, info.name)
}

/// Returns an object as YAML, before and after the manifest is applied. The first text is empty if the object does not exist.
fn live_and_merged(context: &mut Context<'_>, info: &Info) -> Result<(String, String), CommandError> {
    let (mut live, mut merged) = match info.read(context) {
        Ok(live) => {
            let merged = patched(context, info, &live)?;
            (Some(live), merged)
        }
        Err(error) if error.is_not_found() => {
            let mut object = info.object.clone();
            drop_null_members(&mut object);
            object.entry("metadata").as_map_mut().map(|metadata| metadata.remove("resourceVersion"));
            (None, context.cluster.api_create(info.resource, &info.namespace, &object, true)?.object)
        }
        Err(error) => return Err(error),
    };
    if info.resource == Resource::Secrets {
        mask(live.as_mut(), &mut merged);
    }
    let yaml = |object: &Value| with_null_times(context.cluster.release(), object).to_yaml();
    Ok((live.as_ref().map(yaml).unwrap_or_default(), yaml(&merged)))
}

/// Sends the patch of `apply` as a dry run. Unlike `apply`, it leaves the annotation `LAST_APPLIED` as it is.
fn patched(context: &mut Context<'_>, info: &Info, live: &Value) -> Result<Value, CommandError> {
    let last_applied = live.at_path(&["metadata", "annotations", LAST_APPLIED]).and_then(Value::as_str).and_then(first_document);
    let mut modified = info.object.clone();
    let annotations = modified.entry("metadata").entry("annotations");
    match annotations.as_map_mut() {
        Some(members) => drop(members.remove(LAST_APPLIED)),
        None => *annotations = Value::map([]),
    }
    let original = last_applied.unwrap_or_else(|| Value::map([]));
    let patch = Versions::new(live, &modified).with_last_applied(&original).patch(schema_of(live)).map_err(CommandError::new)?;
    update::patch(context, info, PatchType::Strategic, &patch, true)
}

/// Hides the values of a Secret, but not which of them change. Models `Masker`.
fn mask(live: Option<&mut Value>, merged: &mut Value) {
    let data = |secret: Option<&Value>| secret.and_then(|secret| secret.get("data")).map(Value::string_map).unwrap_or_default();
    let (before, after) = (data(live.as_deref()), data(Some(merged)));
    for (secret, own, other, changed) in [(live, &before, &after, "*** (before)"), (Some(merged), &after, &before, "*** (after)")] {
        let Some(secret) = secret else { continue };
        for (key, value) in own {
            let has_changed = other.get(key).is_some_and(|other| other != value);
            secret.entry("data").set(key, Value::from(if has_changed { changed } else { "***" }));
        }
    }
}

/// Returns the changes from one text to another, each with the lines around it. Empty if the texts are equal.
fn hunks(old: &str, new: &str) -> String {
    let (old, new): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
    let mut changes = Replace::new(Capture::new());
    let Ok(()) = myers::diff(&mut changes, &old[..], 0..old.len(), &new[..], 0..new.len());
    let mut text = String::new();
    for hunk in group_diff_ops(changes.into_inner().into_ops(), CONTEXT_LINES) {
        let (Some(first), Some(last)) = (hunk.first(), hunk.last()) else { continue };
        let (from, to) = (first.old_range().start..last.old_range().end, first.new_range().start..last.new_range().end);
        text += &format!("@@ -{} +{} @@\n", line_numbers(from), line_numbers(to));
        for change in &hunk {
            let (removed, added) = (&old[change.old_range()], &new[change.new_range()]);
            let parts = if removed == added { [(' ', removed), (' ', &[])] } else { [('-', removed), ('+', added)] };
            parts.iter().for_each(|(sign, lines)| text.extend(lines.iter().map(|line| format!("{sign}{line}\n"))));
        }
    }
    text
}

/// Returns the first line and the number of lines: `6,7`. An empty range has the number of the line before it.
fn line_numbers(range: Range<usize>) -> String {
    match range.len() {
        0 => format!("{},0", range.start),
        1 => range.end.to_string(),
        count => format!("{},{count}", range.start + 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_have_the_unified_format() {
        let lines = |letters: &str| letters.chars().map(|letter| format!("{letter}\n")).collect::<String>();
        for (name, old, new, expected) in [
            ("no change", "abc", "abc", ""),
            ("a new file", "", "ab", "@@ -0,0 +1,2 @@|+a|+b|"),
            ("a single line", "a", "b", "@@ -1 +1 @@|-a|+b|"),
            ("near changes", "abcde", "aXcd", "@@ -1,5 +1,4 @@| a|-b|+X| c| d|-e|"),
            ("distant changes", "abcdefghi", "XbcdefghY", "@@ -1,4 +1,4 @@|-a|+X| b| c| d|@@ -6,4 +6,4 @@| f| g| h|-i|+Y|"),
        ] {
            assert_eq!(hunks(&lines(old), &lines(new)).replace('\n', "|"), expected, "{name}");
        }
    }
}
