//! Runs `rollscope plan` as a process: exit codes, formats, shards and threads, and agreement with `rollscope run`.

use serde_json::Value;
use std::io::Write;
use std::process::{Command, Stdio};

const CHECKOUT: &str = include_str!("../../../web/src/plan.yaml");
const DOCUMENT: &str = include_str!("../../../docs/plan.md");
const KNOWN: &str = "--terminate 30s --nodes 4x4cpu/8Gi --free 0.9cpu/2Gi --timeout 5m --available 10";

/// Checks the exit code, and returns standard output, or standard error after exit code 2.
#[track_caller]
fn rollscope(input: &str, line: &str, code: i32) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_rollscope"));
    command.args(line.split_whitespace()).env_remove("CLICOLOR_FORCE").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("Cargo has built it");
    // After a wrong flag, the command ends without reading.
    let _ = child.stdin.take().expect("the input is piped").write_all(input.as_bytes());
    let output = child.wait_with_output().expect("the command ends");
    let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("the output is UTF-8"));
    assert_eq!(output.status.code(), Some(code), "rollscope {line}\n{out}{err}");
    if code == 2 { err } else { out }
}

#[track_caller]
fn deployments(input: &str, flags: &str, code: i32) -> Vec<Value> {
    let json: Value = serde_json::from_str(&rollscope(input, &format!("plan - -o json {flags}"), code)).expect("the output is JSON");
    assert_eq!(json["fits"], code == 0);
    json["deployments"].as_array().expect("there is a list").clone()
}

fn fleet() -> String {
    let deployment =
        |replicas| CHECKOUT.replace("checkout", &format!("app-{replicas}")).replace("replicas: 12", &format!("replicas: {replicas}"));
    (1..=5).map(deployment).collect::<Vec<_>>().join("---\n")
}

#[test]
fn the_example_of_the_document_prints_what_it_shows() {
    let (line, shown) =
        DOCUMENT.split("$ rollscope ").nth(1).and_then(|rest| rest.split("```").next()?.split_once('\n')).expect("an example");
    assert_eq!(rollscope(CHECKOUT, &line.replace("checkout.yaml", "-"), 1), shown);
}

#[test]
fn the_advised_lines_make_the_command_succeed() {
    let advised = &deployments(CHECKOUT, &format!("--ready 50s {KNOWN}"), 1)[0]["fastest"];
    let changed = CHECKOUT.replace("maxSurge: 1", &format!("maxSurge: {}", advised["maxSurge"]));
    let changed = changed.replace("maxUnavailable: 0", &format!("maxUnavailable: {}", advised["maxUnavailable"]));
    let again = &deployments(&changed, &format!("--ready 50s {KNOWN}"), 0)[0];
    assert_eq!((&again["asWritten"]["seconds"], &again["lines"]), (&advised["seconds"], &Value::Array(Vec::new())));
}

#[test]
fn run_replays_each_link_to_the_time_of_its_cell() {
    let plan = &deployments(CHECKOUT, "--ready 25s..70s --replicas 4 --runs 5 --nodes 2 --free 0.5cpu", 0)[0];
    for cell in plan["map"].as_array().expect("there is a map") {
        let trace = rollscope("", &format!("run --trace {}", cell["link"].as_str().expect("it has a link")), 0);
        let lines = trace.lines().map(|line| serde_json::from_str::<Value>(line).expect("the trace is JSON"));
        let is_complete = |line: &Value| line["deployments"].to_string().contains("NewReplicaSetAvailable");
        let completed = lines.filter(|line| line["t"].as_f64() > Some(60.0)).find(is_complete).expect("it completes");
        let late = completed["t"].as_f64().zip(cell["seconds"]["median"].as_f64()).map(|(at, takes)| at - 60.0 - takes);
        assert!(late.is_some_and(|late| (0.0..1.0).contains(&late)), "the trace has one sample a second: {completed} {cell}");
    }
}

#[test]
fn results_depend_neither_on_threads_nor_on_shards() {
    let plan = |flags: &str| deployments(&fleet(), &format!("--ready 5s..20s --runs 4 {flags}"), 0);
    let all = plan("--threads 1");
    assert_eq!((all.len(), &plan("--threads 7")), (5, &all));
    for (shard, indexes) in [("1/3", &[0, 3][..]), ("2/3", &[1, 4]), ("3/3", &[2]), ("0/3", &[2]), ("6/9", &[])] {
        assert_eq!(plan(&format!("--shard {shard}")), indexes.iter().map(|index| all[*index].clone()).collect::<Vec<_>>(), "{shard}");
    }
    assert_eq!(plan("--deployment app-2 --deployment default/app-4"), [all[1].clone(), all[3].clone()]);
}

#[test]
fn one_deployment_that_does_not_fit_fails_the_command() {
    let text = rollscope(&fleet(), "plan - --ready 20s --timeout 2m5s -n shop", 1);
    assert!(text.contains("4 of 5 Deployments fit as written\n"), "{text}");
    assert!(text.ends_with("  deployment/app-5 -n shop  Too slow for the CI job: it waits 2:05, the rollout takes 2:30.\n"), "{text}");
}

#[test]
fn markdown_has_links_for_a_page_or_else_commands() {
    let line = format!("plan - -o markdown --ready 50s {KNOWN}");
    let linked = rollscope(CHECKOUT, &format!("{line} --base https://rollscope.example/"), 1);
    for part in ["### ❌ `deployment/checkout`", "```diff\n", "[as written](https://rollscope.example/#s1:", "[lost node]("] {
        assert!(linked.contains(part), "{part}: {linked}");
    }
    assert!(rollscope(CHECKOUT, &line, 1).contains("# as written\nrollscope run '#s1:"));
}

#[test]
fn bad_input_names_its_flag_or_line() {
    let flags =
        ["ready 70s..25s", "ready 30", "terminate -1s", "nodes 0", "nodes 4x", "free much", "timeout 0s", "available 120%", "shard 4/3"];
    for flag in flags.into_iter().chain(["shard 1/0", "runs 201", "threads 0", "deployment other", "free 5cpu --nodes 2x4cpu"]) {
        let name = flag.split(' ').next().unwrap_or_default();
        assert!(rollscope(CHECKOUT, &format!("plan - --{flag}"), 2).contains(&format!("--{name}")), "{flag}");
    }
    for (input, expected) in [
        (CHECKOUT.replace("maxSurge", "maxSurg"), "-:10: "),
        (CHECKOUT.replace("maxSurge: 1", "maxSurge: 0"), "-:11: "),
        (CHECKOUT.replace("replicas: 12", "replicas: 999999"), "-:4: deployment/checkout: 999,999 Pods are more than Rollscope's limit"),
        ("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n".to_string(), "-: there is no Deployment to plan"),
        (String::new(), "-: there is no Deployment to plan"),
        (
            "NAME   READY   UP-TO-DATE   AVAILABLE   AGE\nweb    1/1     1            1           2d\n".to_string(),
            "-:1: this is one of kubectl's tables",
        ),
        (
            CHECKOUT.replace("Seconds: 10", "Seconds: 2000000000\n  progressDeadlineSeconds: 2147483647"),
            "-:4: deployment/checkout: its probes or",
        ),
    ] {
        let message = rollscope(&input, "plan -", 2);
        assert!(message.starts_with(&format!("rollscope: {expected}")), "{message}");
    }
}
