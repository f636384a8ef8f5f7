//! Sums up many runs of the real kubelet, which differ as they do on a node. tests/oracle/README.md describes the result.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use serde_json::{Value, json};

/// A state that never lasts this many seconds is left out.
const FLICKER: f64 = 0.05;

/// A state of a Pod in one run.
struct Change {
    at: f64,
    lasts: f64,
    /// The Pod's fields as JSON, so that states can be compared and sorted.
    state: String,
}

/// The changes to the same state between the same two milestones, in all runs.
struct Group<'a> {
    milestones_reached: usize,
    is_optional: bool,
    changes: Vec<&'a Change>,
}

/// Returns the lines of a `.pod.jsonl` file.
pub(crate) fn sum_up(traces: &[String], until: u32) -> Result<String> {
    let parse = |trace: &String| trace.lines().map(serde_json::from_str).collect::<Result<Vec<Value>, _>>();
    let runs = traces.iter().map(parse).collect::<Result<Vec<_>, _>>().context("the kubelet's trace is not JSON Lines")?;
    let pods: BTreeSet<&str> = runs.iter().flatten().filter_map(|line| line["pod"]["name"].as_str()).collect();
    let mut rows = Vec::new();
    for pod in pods {
        rows.extend(pod_rows(&runs.iter().map(|run| changes(run, pod)).collect::<Vec<_>>())?);
    }
    rows.extend(event_rows(&runs, until.into()));
    rows.retain(|row| row["earliest"].as_f64() <= Some(f64::from(until + 1)));
    let head = json!({ "runs": runs.len(), "until": until });
    Ok(std::iter::once(&head).chain(&rows).map(|row| format!("{row}\n")).collect())
}

fn time(line: &Value) -> f64 {
    line["t"].as_f64().unwrap_or_default()
}

fn changes(run: &[Value], pod: &str) -> Vec<Change> {
    let lines: Vec<&Value> = run.iter().filter(|line| line["pod"]["name"] == pod).collect();
    let ends = lines.iter().skip(1).map(|line| time(line)).chain([f64::INFINITY]);
    lines.iter().zip(ends).map(|(line, end)| Change { at: time(line), lasts: end - time(line), state: line["pod"].to_string() }).collect()
}

/// Milestones are the states that all runs go through in the same order, unless they often only flicker.
fn pod_rows(runs: &[Vec<Change>]) -> Result<Vec<Value>> {
    let orders: BTreeSet<Vec<&str>> = runs.iter().map(|run| run.iter().map(|change| change.state.as_str()).collect()).collect();
    let shared = orders.into_iter().reduce(|a, b| longest_common_subsequence(&a, &b)).unwrap_or_default();
    let lasting = groups(runs, &shared).into_iter().filter(|group| !group.is_optional && group.lasting_share() > 0.75);
    let milestones: Vec<&str> = lasting.map(|group| group.changes[0].state.as_str()).collect();
    let row = |group: Group<'_>| {
        let mut row = window(group.changes.iter().map(|change| change.at), group.is_optional);
        row["pod"] = serde_json::from_str(&group.changes[0].state)?;
        Ok(row)
    };
    groups(runs, &milestones).into_iter().filter(|group| group.lasting_share() > 0.0).map(row).collect()
}

fn longest_common_subsequence<'a>(a: &[&'a str], b: &[&'a str]) -> Vec<&'a str> {
    let mut row = vec![Vec::new(); b.len() + 1];
    for state in a {
        let above = row.clone();
        for (index, other) in b.iter().enumerate() {
            row[index + 1] = match state == other {
                true => [&above[index][..], &[*state]].concat(),
                false => std::cmp::max_by_key(&row[index], &above[index + 1], |states| states.len()).clone(),
            };
        }
    }
    row.pop().unwrap_or_default()
}

/// Returns the groups in the order of time.
fn groups<'a>(runs: &'a [Vec<Change>], milestones: &[&str]) -> Vec<Group<'a>> {
    let mut groups = BTreeMap::new();
    for run in runs {
        let mut milestones_reached = 0;
        for change in run {
            let is_optional = milestones.get(milestones_reached) != Some(&change.state.as_str());
            milestones_reached += usize::from(!is_optional);
            let new = Group { milestones_reached, is_optional, changes: Vec::new() };
            groups.entry((milestones_reached, is_optional, &change.state)).or_insert(new).changes.push(change);
        }
    }
    let mut groups: Vec<Group<'a>> = groups.into_values().collect();
    let place = |group: &Group<'_>| (group.milestones_reached, group.is_optional);
    groups.sort_by(|a, b| place(a).cmp(&place(b)).then(a.earliest().total_cmp(&b.earliest())));
    groups
}

impl Group<'_> {
    fn earliest(&self) -> f64 {
        self.changes.iter().map(|change| change.at).fold(f64::INFINITY, f64::min)
    }

    fn lasting_share(&self) -> f64 {
        self.changes.iter().filter(|change| change.lasts >= FLICKER).count() as f64 / self.changes.len() as f64
    }
}

/// Each Event gets the window of its first occurrence, and the least and greatest number of occurrences.
fn event_rows(runs: &[Vec<Value>], until: f64) -> Vec<Value> {
    let mut events = BTreeMap::new();
    for (index, run) in runs.iter().enumerate() {
        for (at, event) in run.iter().filter_map(|line| Some((time(line), line.get("event")?))) {
            let (_, times) = events.entry(identity(event)).or_insert((event, vec![Vec::new(); runs.len()]));
            times[index].push(at);
        }
    }
    let row = |(event, times): (&Value, Vec<Vec<f64>>)| {
        let mut row = window(times.iter().filter_map(|run| run.first().copied()), times.iter().any(Vec::is_empty));
        let counts = times.iter().map(|run| run.iter().filter(|&&at| at <= until).count());
        (row["count"], row["event"]) = (json!([counts.clone().min(), counts.max()]), event.clone());
        row
    };
    let mut rows: Vec<Value> = events.into_values().map(row).collect();
    let earliest = |row: &Value| row["earliest"].as_f64().unwrap_or_default();
    rows.sort_by(|a, b| a["event"]["object"].as_str().cmp(&b["event"]["object"].as_str()).then(earliest(a).total_cmp(&earliest(b))));
    rows
}

/// The durations in `Successfully pulled image "a" in 1s (1s including waiting)` differ from run to run.
fn identity(event: &Value) -> String {
    let mut event = event.clone();
    if let Some((start, _)) =
        event["message"].as_str().filter(|text| text.contains("including waiting")).and_then(|text| text.split_once(" in "))
    {
        event["message"] = start.into();
    }
    event.to_string()
}

/// Returns the start of a row, with times in tenths of a second.
fn window(times: impl Iterator<Item = f64> + Clone, is_optional: bool) -> Value {
    let [earliest, latest] = [times.clone().reduce(f64::min), times.reduce(f64::max)].map(|at| at.map(|at| (at * 10.0).round() / 10.0));
    let mut row = json!({ "earliest": earliest, "latest": latest });
    if is_optional {
        row["optional"] = true.into();
    }
    row
}

#[cfg(test)]
mod tests {
    use super::*;

    fn trace(states: &[(f64, &str)], messages: &[(f64, &str)]) -> String {
        let states = states.iter().map(|(at, status)| json!({"t": at, "pod": {"name": "a", "status": status}}));
        let events = messages.iter().map(|(at, message)| json!({"t": at, "event": {"message": message}}));
        states.chain(events).map(|line| format!("{line}\n")).collect()
    }

    #[test]
    fn states_of_all_runs_are_milestones_and_others_are_optional() {
        let runs = [
            trace(&[(0.0, "Pending"), (0.01, "Creating"), (1.0, "Running"), (30.0, "Late")], &[]),
            trace(&[(0.0, "Pending"), (0.02, "Creating"), (0.5, "Error"), (2.04, "Running"), (30.0, "Late")], &[]),
        ];
        let expected = r#"{"runs":2,"until":10}
{"earliest":0.0,"latest":0.0,"pod":{"name":"a","status":"Creating"}}
{"earliest":0.5,"latest":0.5,"optional":true,"pod":{"name":"a","status":"Error"}}
{"earliest":1.0,"latest":2.0,"pod":{"name":"a","status":"Running"}}
"#;
        assert_eq!(sum_up(&runs, 10).expect("the traces are JSON"), expected);
    }

    #[test]
    fn events_are_counted_up_to_the_end_whatever_durations_they_name() {
        let runs = [
            trace(&[], &[(1.0, "Pulled in 1s (1s including waiting)"), (2.0, "Back-off"), (9.0, "Back-off"), (11.0, "Back-off")]),
            trace(&[], &[(1.5, "Pulled in 1.5s (1.5s including waiting)")]),
        ];
        let expected = r#"{"runs":2,"until":10}
{"count":[1,1],"earliest":1.0,"event":{"message":"Pulled in 1s (1s including waiting)"},"latest":1.5}
{"count":[0,2],"earliest":2.0,"event":{"message":"Back-off"},"latest":2.0,"optional":true}
"#;
        assert_eq!(sum_up(&runs, 10).expect("the traces are JSON"), expected);
    }
}
