//! Compares the engine with everything that was recorded from Kubernetes' own code, and checks that the comparison notices changes.
#![allow(clippy::print_stdout, reason = "the tests report how many lines agree")]

use crate::files;
use rollscope_conformance::{Report, compare_pods, compare_snapshot, compare_trace, compare_vectors};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Folders with facts about single functions of the API: recorded ones, and cases in which this engine once differed.
const FACTS: [&str; 2] = ["api", "api-recorded"];

/// Returns the name and text of each file of facts.
fn facts(folder: &str) -> Vec<(String, String)> {
    let paths = files::with_extension(&format!("tests/conformance/{folder}"), "jsonl");
    paths.iter().map(|path| (files::stem(path), files::read(path))).collect()
}

fn print_report(name: &str, report: &Report) {
    for (kind, tally) in &report.tallies {
        println!("{name}: {kind}: {} of {} lines agree, {} of {} values", tally.agree, tally.total, tally.fields_agree, tally.fields);
        tally.differences.iter().for_each(|difference| println!("  {difference}"));
    }
    report.allowances.iter().for_each(|(allowance, count)| println!("{name}: in {count} of kubectl's outputs, {allowance}"));
}

#[test]
fn all_recorded_facts_agree() {
    let mut differing = Vec::new();
    for (name, text) in FACTS.into_iter().flat_map(facts) {
        let report = compare_vectors(&format!("{name}.jsonl"), &text).expect("the file has facts");
        print_report(&name, &report);
        if !report.agrees() {
            differing.push(name);
        }
    }
    assert!(differing.is_empty(), "these files differ: {}", differing.join(", "));
}

#[test]
fn the_explanations_of_all_dumps_agree() {
    let mut total = Report::default();
    let dumps = ["yaml", "json"].into_iter().flat_map(|extension| files::with_extension("tests/conformance/snapshots", extension));
    for path in dumps.filter(|path| !path.to_string_lossy().ends_with(".expected.json")) {
        let bytes = std::fs::read(&path).expect("the dump can be read");
        let dump = rollscope_playground::reader::decode(&bytes).expect("the dump is text").text;
        let recorded = files::read(&path.with_extension("expected.json"));
        total.add(&compare_snapshot(&files::stem(&path), &dump, &recorded).expect("the outcome is JSON"));
    }
    print_report("snapshots", &total);
    assert!(total.agrees(), "some explanations differ");
}

/// Runs the scenarios of a folder and compares their traces with the recorded ones, line by line.
fn assert_traces_agree(folder: &str) {
    let mut total = Report::default();
    let mut differing = Vec::new();
    for path in files::with_extension(&format!("tests/conformance/{folder}"), "yaml") {
        let (name, scenario) = (files::stem(&path), files::read(&path));
        let report = match folder {
            "kubelet" => compare_pods(&name, &scenario, &files::read(&path.with_extension("pod.jsonl"))),
            _ => compare_trace(&name, &scenario, &files::read(&path.with_extension("trace.jsonl"))),
        };
        let report = report.unwrap_or_else(|error| panic!("{}:{error}", path.display()));
        total.add(&report);
        if !report.agrees() {
            differing.push(name);
        }
    }
    assert!(!total.tallies.is_empty(), "{folder} has no traces");
    print_report(folder, &total);
    assert!(differing.is_empty(), "these traces of {folder} differ: {}", differing.join(", "));
}

#[test]
fn traces_of_rollouts_agree() {
    assert_traces_agree("scenarios");
}

#[test]
fn traces_with_failures_agree() {
    assert_traces_agree("scenarios-faults");
}

#[test]
fn traces_with_the_scheduler_agree() {
    assert_traces_agree("scenarios-nodes");
}

#[test]
fn traces_with_autoscalers_agree() {
    assert_traces_agree("scenarios-autoscale");
}

#[test]
fn traces_with_disruption_budgets_agree() {
    assert_traces_agree("scenarios-budgets");
}

#[test]
fn traces_with_services_agree() {
    assert_traces_agree("scenarios-services");
}

#[test]
fn traces_with_several_controllers_agree() {
    assert_traces_agree("scenarios-together");
}

/// Covers situations that were reported from real clusters.
#[test]
fn traces_of_reported_situations_agree() {
    assert_traces_agree("scenarios-field");
}

#[test]
fn recordings_of_the_kubelet_agree() {
    assert_traces_agree("kubelet");
}

#[test]
fn a_kubelet_that_is_late_or_wrong_is_noticed() {
    let [scenario, recorded] =
        ["yaml", "pod.jsonl"].map(|end| files::read(&files::root().join(format!("tests/conformance/kubelet/sidecar-startup.{end}"))));
    for (right, wrong) in [("ready: 12s", "ready: 18s"), ("completes: 4s", "crash: 4s"), ("image: app:1", "image: app:2")] {
        let report = compare_pods("changed", &scenario.replace(right, wrong), &recorded).expect("the scenario is valid");
        assert!(!report.agrees(), "{wrong}");
    }
}

/// Covers hundreds of valid and invalid commands.
#[test]
fn output_of_kubectl_agrees() {
    assert_traces_agree("scenarios-kubectl");
}

/// Covers scenarios that `cargo xtask differential` found and that were fixed since.
#[test]
fn traces_that_once_differed_agree() {
    assert_traces_agree("scenarios-differential");
}

/// Returns a copy in which one value is different.
fn altered(value: &Value) -> Value {
    let mut copy = value.clone();
    match &mut copy {
        Value::Null => copy = json!("x"),
        Value::Bool(flag) => *flag = !*flag,
        Value::Number(number) => copy = json!(number.as_i64().unwrap_or_default() + 1),
        Value::String(text) => text.push('x'),
        Value::Array(items) => match items.last_mut() {
            Some(last) => *last = altered(last),
            None => items.push(json!("x")),
        },
        Value::Object(members) => match members.values_mut().last() {
            Some(last) => *last = altered(last),
            None => copy = json!({"x": "x"}),
        },
    }
    copy
}

fn parse_lines(text: &str) -> (Vec<Value>, BTreeSet<String>) {
    let lines: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).expect("each line is JSON")).collect();
    let keys = lines.iter().flat_map(|line| line.as_object().expect("each line is an object").keys().cloned()).collect();
    (lines, keys)
}

/// Returns whether the comparison notices a change of this key in any of the first 200 lines that have it.
///
/// One line would not be enough, because some inputs give the same result after a change.
fn is_compared(lines: &[Value], key: &str) -> bool {
    let agrees = |line: &Value| compare_vectors("line", &line.to_string()).is_some_and(|report| report.agrees());
    lines.iter().filter(|line| line.get(key).is_some()).take(200).any(|line| {
        let mut changed = line.clone();
        changed[key] = altered(&line[key]);
        agrees(line) && !agrees(&changed)
    })
}

#[test]
fn a_changed_value_in_a_recorded_fact_is_noticed() {
    let mut ignored = Vec::new();
    for (name, text) in facts("api") {
        let (lines, keys) = parse_lines(&text);
        let keys = keys.into_iter().filter(|key| key != "about" && !is_compared(&lines, key));
        ignored.extend(keys.map(|key| format!("{name}: {key}")));
    }
    assert!(ignored.is_empty(), "changes of these values are not noticed: {}", ignored.join(", "));
}

#[test]
fn a_changed_value_in_a_recorded_trace_is_noticed() {
    let read = |name: &str| files::read(&files::root().join("tests/conformance/scenarios").join(name));
    let (scenario, trace) = (read("docs-create.yaml"), read("docs-create.trace.jsonl"));
    let agrees = |trace: &str| compare_trace("docs-create", &scenario, trace).expect("the trace is well formed").agrees();
    assert!(agrees(&trace), "the unchanged trace does not agree");
    let (lines, keys) = parse_lines(&trace);
    for key in keys {
        let mut changed = lines.clone();
        let line = changed.iter_mut().find(|line| line.get(&key).is_some()).expect("a line has this key");
        line[&key] = altered(&line[&key]);
        let changed: Vec<String> = changed.iter().map(Value::to_string).collect();
        assert!(!agrees(&changed.join("\n")), "a change of {key} is not noticed");
    }
}

#[test]
fn rows_may_change_places_only_if_they_are_tied() {
    let path = files::root().join("tests/conformance/scenarios-differential/equal-rows-under-sort-by.yaml");
    let agrees_after_swap = |a: usize, b: usize| {
        let (mut lines, _) = parse_lines(&files::read(&path.with_extension("trace.jsonl")));
        let run = lines.iter_mut().find(|line| line["run"] == "kubectl get pods --sort-by=.spec.nodeName -o wide");
        let rows = run.and_then(|run| run["out"].as_array_mut()).expect("the trace has this command");
        assert_ne!(rows[a], rows[b]);
        rows.swap(a, b);
        let lines: Vec<String> = lines.iter().map(Value::to_string).collect();
        compare_trace("ties", &files::read(&path), &lines.join("\n")).expect("the scenario is valid").agrees()
    };
    assert!(agrees_after_swap(1, 2), "both Pods are on node-1");
    assert!(!agrees_after_swap(1, 60), "the Pods are on different nodes");
}

#[test]
fn an_empty_or_unknown_fact_does_not_agree() {
    for line in ["{}", "no JSON", r#"{"function":"nobody","input":1,"output":2}"#, r#"{"input":"1","canonical":"1"}"#] {
        assert!(!compare_vectors("line", line).is_some_and(|report| report.agrees()), "{line}");
    }
    assert!(compare_vectors("nothing", "").is_some_and(|report| !report.agrees()), "an empty file agrees");
}
