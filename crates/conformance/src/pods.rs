//! Compares a trace with a recording of the real kubelet, which sums up many runs.
//!
//! A recorded line has a window instead of a time. Each Pod must go through the states that all runs went through, its milestones, in order
//! and within their windows. Any other state must be one that some runs had there, or last only a moment. Each Event must first occur within
//! its window.

use super::Report;
use super::compare::{Comparison, compare};
use rollscope_playground::scenario::{ScenarioError, parse, trace};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Each window is widened by this many seconds on both sides.
const SLACK: f64 = 1.0;
/// A state that is replaced sooner need not be in the recording.
const MOMENT: f64 = 0.05;

/// Runs a scenario and compares it with a recording. The kinds of line in the report are `pod` and `pod event`.
pub fn compare_pods(name: &str, scenario: &str, recorded: &str) -> Result<Report, ScenarioError> {
    let read = |text: &str| text.lines().filter_map(|line| serde_json::from_str(line).ok()).collect::<Vec<Value>>();
    let (recorded, mut ours) = (read(recorded), read(&trace(&parse(scenario, None)?)));
    let until = recorded.first().map_or(0.0, |head| time(head, "until"));
    ours.retain(|line| time(line, "t") <= until);
    let mut report = Report::default();
    let pods: BTreeSet<&str> = recorded.iter().chain(&ours).filter_map(|line| line["pod"]["name"].as_str()).collect();
    for pod in pods {
        let [recorded, ours] = [&recorded, &ours].map(|lines| lines.iter().filter(|line| line["pod"]["name"] == pod).collect::<Vec<_>>());
        compare_states(&format!("{name}: Pod {pod}"), [&recorded, &ours], until, &mut report);
    }
    let [recorded, ours] = [&recorded, &ours].map(|lines| first_events(lines));
    for key in recorded.keys().chain(ours.keys()).collect::<BTreeSet<_>>() {
        let comparison = match (recorded.get(key), ours.get(key)) {
            (Some(row), Some(line)) if is_inside(line, row) => compare(&row["event"], &row["event"]),
            (Some(row), None) if !is_due(row, until) => continue,
            (Some(row), None) => Comparison::failed(&row["event"], format!("missing at {}", window(row))),
            (Some(row), Some(line)) => Comparison::failed(&row["event"], format!("at {} s, not at {}", line["t"], window(row))),
            (None, line) => Comparison::failed(&Value::Null, format!("not recorded, at {} s", line.map_or(0.0, |line| time(line, "t")))),
        };
        report.count("pod event", &format!("{name}: {key}"), comparison);
    }
    Ok(report)
}

/// Counts our lines up to the first difference.
fn compare_states(location: &str, [recorded, ours]: [&[&Value]; 2], until: f64, report: &mut Report) {
    let is_milestone = |row: &&Value| row["optional"] != true;
    let milestones: Vec<&Value> = recorded.iter().copied().filter(is_milestone).collect();
    let optional_after: Vec<&[&Value]> = recorded.split(is_milestone).collect();
    // A state can occur more than once, so the lines so far may be read as passing different numbers of milestones.
    let mut passed = BTreeSet::from([0]);
    for (index, line) in ours.iter().enumerate() {
        let fits = |row: &&Value| row["pod"] == line["pod"] && is_inside(line, row);
        let is_brief = ours.get(index + 1).is_some_and(|next| time(next, "t") - time(line, "t") < MOMENT);
        let stays = passed.iter().copied().filter(|&count| is_brief || optional_after[count].iter().any(fits));
        let next: BTreeSet<usize> =
            passed.iter().filter(|&&count| milestones.get(count).is_some_and(fits)).map(|count| count + 1).chain(stays).collect();
        if next.is_empty() {
            let expected = milestones.get(passed.last().copied().unwrap_or(0));
            let why = expected.map_or("no more states were recorded".to_string(), |row| {
                format!("the next milestone is at {}; {}", window(row), compare(&row["pod"], &line["pod"]).difference.unwrap_or_default())
            });
            return report.count("pod", location, Comparison::failed(&line["pod"], format!("unexpected state at {} s: {why}", line["t"])));
        }
        report.count("pod", location, compare(&line["pod"], &line["pod"]));
        passed = next;
    }
    for row in milestones[passed.last().copied().unwrap_or(0)..].iter().filter(|row| is_due(row, until)) {
        report.count("pod", location, Comparison::failed(&row["pod"], format!("missing {} at {}", row["pod"]["status"], window(row))));
    }
}

/// Returns the first line of each Event about a Pod, but not Scheduled. The two durations of a pull are left out.
fn first_events(lines: &[Value]) -> BTreeMap<String, &Value> {
    let text = |line: &Value, key: &str| line["event"][key].as_str().unwrap_or_default().to_string();
    let about_pods = lines.iter().rev().filter(|line| text(line, "object").starts_with("Pod/") && text(line, "reason") != "Scheduled");
    let key = |line: &Value| {
        let message = text(line, "message");
        let ends = message.split_once(" including waiting)").and_then(|(head, tail)| Some([head.rsplit_once(" in ")?.0, tail].concat()));
        [text(line, "object"), text(line, "container"), text(line, "type"), text(line, "reason"), ends.unwrap_or(message)].join(" ")
    };
    about_pods.map(|line| (key(line), line)).collect()
}

fn time(line: &Value, key: &str) -> f64 {
    line[key].as_f64().unwrap_or_default()
}

fn is_inside(line: &Value, row: &Value) -> bool {
    (time(row, "earliest") - SLACK..=time(row, "latest") + SLACK).contains(&time(line, "t"))
}

/// A line whose window reaches the end of the recording may be missing.
fn is_due(row: &Value, until: f64) -> bool {
    row["optional"] != true && time(row, "latest") + SLACK < until
}

fn window(row: &Value) -> String {
    format!("{} to {} s", row["earliest"], row["latest"])
}
