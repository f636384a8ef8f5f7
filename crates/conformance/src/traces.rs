//! Compares the trace of a scenario with the recorded one, line by line.

use super::Report;
use super::compare::{Comparison, compare};
use super::ties::{sort_keys, with_ties_ordered};
use rollscope_api::release::Release;
use rollscope_playground::scenario::{Scenario, ScenarioError, parse, trace};
use serde_json::Value;
use std::collections::BTreeMap;

/// Identifies a line: its kind, its time in milliseconds, and its index among the lines with the same kind and time.
type LineId = (&'static str, i64, usize);

/// Runs a scenario and compares its trace with the recorded one.
///
/// Compares lines that have the same kind, time and order. A line that only one of the traces has is a difference. The kinds are
/// `sample`, `event`, `run` and `inject`.
pub fn compare_trace(name: &str, scenario: &str, recorded: &str) -> Result<Report, ScenarioError> {
    let scenario = parse(scenario, None)?;
    Ok(compare_texts(name, &scenario, recorded, &trace(&scenario)))
}

/// Like `compare_trace`, but runs the scenario in this release, whichever it names.
pub fn compare_trace_in(release: Release, name: &str, scenario: &str, recorded: &str) -> Result<Report, ScenarioError> {
    let mut scenario = parse(scenario, None)?;
    scenario.config.release = release;
    Ok(compare_texts(name, &scenario, recorded, &trace(&scenario)))
}

pub(crate) fn compare_texts(name: &str, scenario: &Scenario, recorded: &str, ours: &str) -> Report {
    let (recorded, ours) = (lines_by_id(recorded), lines_by_id(ours));
    let mut report = Report::default();
    for (id, line) in &recorded {
        let comparison = match ours.get(id) {
            Some(our_line) if id.0 == "run" && line != our_line => {
                let command_number = ours.range(("run", i64::MIN, 0)..*id).count();
                match compare_with_allowance(line, our_line, scenario, command_number) {
                    Some((allowance, comparison)) if comparison.difference.is_none() => {
                        *report.allowances.entry(allowance).or_default() += 1;
                        comparison
                    }
                    _ => compare(line, our_line),
                }
            }
            Some(our_line) => compare(line, our_line),
            None => Comparison::failed(line, format!("missing: {line}")),
        };
        report.count(id.0, &describe(name, *id), comparison);
    }
    for (id, line) in ours.iter().filter(|(id, _)| !recorded.contains_key(id)) {
        let difference = Some(format!("not recorded: {line}"));
        report.count(id.0, &describe(name, *id), Comparison { difference, ..Comparison::default() });
    }
    report
}

/// Compares the output of a command less strictly, if there is an allowance for it. Also returns the description of the allowance.
fn compare_with_allowance(
    recorded: &Value,
    ours: &Value,
    scenario: &Scenario,
    command_number: usize,
) -> Option<(&'static str, Comparison)> {
    if recorded["run"].as_str()?.split(' ').any(|word| word == "explain") {
        let allowance = "the paragraph \"Possible enum values\" is not compared: Rollscope lists the values without describing them";
        return Some((allowance, compare(&without_enum_descriptions(recorded)?, ours)));
    }
    if recorded["err"].to_string().contains("managedFields") {
        let allowance = "the patched object that a refusal quotes is not compared: Rollscope's objects have no managedFields";
        return Some((allowance, compare(&without_quoted_object(recorded)?, &without_quoted_object(ours)?)));
    }
    let keys = sort_keys(scenario, command_number)?;
    let comparison = compare(&with_ties_ordered(recorded, &keys)?, &with_ties_ordered(ours, &keys)?);
    Some(("rows with the same sort key are compared in any order", comparison))
}

/// Removes the object from `patch: Invalid value: "{…}": REASON`.
fn without_quoted_object(run: &Value) -> Option<Value> {
    let mut run = run.clone();
    let message = run.pointer_mut("/err/0/1")?;
    let (start, rest) = message.as_str()?.split_once("patch: Invalid value: \"{")?;
    *message = Value::from([start, rest.rsplit_once("}\": ")?.1].concat());
    Some(run)
}

/// Removes each paragraph "Possible enum values", and the blank line before it, from the output of `kubectl explain`.
pub(crate) fn without_enum_descriptions(run: &Value) -> Option<Value> {
    let mut run = run.clone();
    let lines = run["out"].as_array_mut()?;
    while let Some(heading) = lines.iter().position(|line| line[1] == "    Possible enum values:") {
        let length = lines[heading..].iter().position(|line| line[1] == "" || line[1] == "    ")?;
        lines.drain(heading.checked_sub(1)?..heading + length);
    }
    Some(run)
}

fn describe(name: &str, (kind, milliseconds, _): LineId) -> String {
    format!("{name}: {kind} at {} s", milliseconds as f64 / 1_000.0)
}

fn lines_by_id(text: &str) -> BTreeMap<LineId, Value> {
    let mut lines = BTreeMap::new();
    let mut counts: BTreeMap<(&str, i64), usize> = BTreeMap::new();
    for line in text.lines().filter(|line| !line.is_empty()) {
        let value: Value = serde_json::from_str(line).unwrap_or_else(|_| Value::String(line.to_string()));
        let kinds = [("event", "event"), ("run", "run"), ("inject", "inject"), ("deployments", "sample")];
        let kind = kinds.into_iter().find(|(key, _)| value.get(key).is_some()).map_or("unknown", |(_, kind)| kind);
        let milliseconds = (value.get("t").and_then(Value::as_f64).unwrap_or(-1.0) * 1_000.0).round() as i64;
        let count = counts.entry((kind, milliseconds)).or_insert(0);
        lines.insert((kind, milliseconds, *count), value);
        *count += 1;
    }
    lines
}
