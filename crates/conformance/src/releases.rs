//! Compares other releases with what was recorded of them: their hashes, and the scenarios that go as in 1.36.
//!
//! No trace is kept of a scenario in which a release differs only in hashes, words and terminatingReplicas. Its run is compared with the
//! trace of 1.36 instead, after both have lost what depends on these.

use super::Report;
use super::compare::{Comparison, compare};
use super::json::text;
use super::traces::{compare_texts, without_enum_descriptions};
use rollscope_api::release::Release;
use rollscope_manifest::lint::hash_template_in;
use rollscope_playground::scenario::{ScenarioError, parse, trace};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

const ALLOWANCE: &str = "the words of a release, the order of rows and their spacing are not compared: only 1.36 was recorded";
const ROWS_OF_SOME_RELEASES: [&str; 4] =
    ["was previously managed with", "creationTimestamp: null", "\"creationTimestamp\": null", "Kustomize Version"];

/// Compares lines with the hashes of a manifest by release. A line without a manifest has that of the line in `manifests` with the same `about`.
pub fn compare_hashes(name: &str, lines: &str, manifests: &str) -> Report {
    let parse = |line: &str| serde_json::from_str::<Value>(line).unwrap_or_default();
    let manifests: Vec<Value> = manifests.lines().map(parse).filter(|line| line["collisionCount"].is_null()).collect();
    let mut report = Report::default();
    for (index, line) in lines.lines().map(parse).enumerate() {
        let with_manifest =
            [&line].into_iter().chain(&manifests).find(|other| other["about"] == line["about"] && other["yaml"].is_string());
        let hash = |release: &String| {
            let hash = hash_template_in(release.parse().ok()?, text(with_manifest?, "yaml"), None);
            Some((release.clone(), json!(hash.unwrap_or_else(|error| error))))
        };
        let comparison = match line["hashes"].as_object() {
            Some(hashes) => compare(&line["hashes"], &hashes.keys().filter_map(hash).collect::<Map<_, _>>().into()),
            None => Comparison::failed(&line, "a line without hashes".to_string()),
        };
        report.count("hash", &format!("{name}:{} ({})", index + 1, text(&line, "about")), comparison);
    }
    report
}

/// Runs a scenario in a release, and compares it with the trace that was recorded in 1.36. `hashes` maps those of 1.36 to the release's.
pub fn compare_with_trace_of_1_36(
    release: Release,
    hashes: &BTreeMap<String, String>,
    name: &str,
    [scenario, recorded]: [&str; 2],
) -> Result<Report, ScenarioError> {
    let mut scenario = parse(scenario, None)?;
    scenario.config.release = release;
    let recorded = with_hashes(recorded, &|hash| hashes.get(hash)).replace(Release::V1_36.version(), release.version());
    let ours = with_hashes(&trace(&scenario), &|hash| hashes.values().find(|known| *known == hash));
    let mut report = compare_texts(name, &scenario, &essence(&recorded), &essence(&ours));
    report.allowances.insert(ALLOWANCE, report.tallies.get("run").map_or(0, |runs| runs.total));
    Ok(report)
}

/// Replaces each word that looks like a hash. One that was not recorded in both releases becomes `HASH`.
fn with_hashes<'a>(trace: &str, replacement: &dyn Fn(&str) -> Option<&'a String>) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric();
    let mut out = String::with_capacity(trace.len());
    for part in trace.split_inclusive(is_separator) {
        let word = part.trim_end_matches(is_separator);
        let is_hash = word.len() >= 7 && word.bytes().all(|c| b"456789bcdf".contains(&c));
        out.push_str(if is_hash { replacement(word).map_or("HASH", String::as_str) } else { word });
        out.push_str(&part[word.len()..]);
    }
    out
}

/// Removes ` from 2` from the Events of scaling, where 1.31 has it in another place or not at all.
fn without_former_sizes(line: &str) -> String {
    let mut parts = line.split(" from ");
    let first = parts.next().unwrap_or_default().to_string();
    parts.fold(first, |text, part| match part.trim_start_matches(|c: char| c.is_ascii_digit()) {
        rest if rest.len() < part.len() => text + rest,
        _ => text + " from " + part,
    })
}

/// Returns a trace without what differs between releases in every scenario.
fn essence(trace: &str) -> String {
    let parse = |line: &str| serde_json::from_str(&without_former_sizes(line)).unwrap_or_else(|_| json!(line));
    let mut lines: Vec<Value> = trace.lines().map(parse).collect();
    for line in lines.iter_mut().filter(|line| text(line, "run").contains(" explain ")) {
        *line = without_enum_descriptions(line).unwrap_or_default();
    }
    for line in lines.iter_mut().filter_map(Value::as_object_mut) {
        let command = line.get("run").and_then(Value::as_str).unwrap_or_default();
        let is_watch = [" -w", " --watch", " rollout status "].iter().any(|word| command.contains(word));
        for (key, items) in line.iter_mut().filter_map(|(key, member)| Some((key, member.as_array_mut()?))) {
            match key.as_str() {
                "out" | "err" => *items = rows(items, is_watch),
                _ => items.iter_mut().filter_map(Value::as_object_mut).for_each(|object| drop(object.remove("terminatingReplicas"))),
            }
            if key == "replicaSets" {
                items.sort_by(|a, b| text(a, "name").cmp(text(b, "name")));
            }
        }
    }
    without_repeated_samples(lines).iter().map(|line| format!("{line}\n")).collect()
}

/// Returns the rows that a command has printed, sorted. A watch prints one for each write, so its repetitions and times are left out.
fn rows(printed: &[Value], is_watch: bool) -> Vec<Value> {
    let is_common = |text: &str| !text.trim().is_empty() && !ROWS_OF_SOME_RELEASES.iter().any(|part| text.contains(part));
    let mut rows = Vec::new();
    for (at, text) in printed.iter().filter_map(|row| Some((&row[0], row[1].as_str()?))).filter(|(_, text)| is_common(text)) {
        let text = text.replace(" from default namespace", "");
        let cells: Vec<&str> = text.split_whitespace().collect();
        let is_age = |cell: &str| cell.starts_with(|first: char| first.is_ascii_digit());
        rows.push(match cells.split_last() {
            Some((last, others)) if is_watch && is_age(last) => others.join(" "),
            _ if is_watch => cells.join(" "),
            _ => format!("{at} {}", cells.join(" ")),
        });
    }
    rows.sort();
    if is_watch {
        rows.dedup();
    }
    rows.into_iter().map(Value::from).collect()
}

fn without_repeated_samples(mut lines: Vec<Value>) -> Vec<Value> {
    let mut last = Value::Null;
    lines.retain(|line| {
        if line.get("deployments").is_none() {
            return true;
        }
        let mut sample = line.clone();
        sample["t"] = Value::Null;
        std::mem::replace(&mut last, sample) != last
    });
    lines
}
