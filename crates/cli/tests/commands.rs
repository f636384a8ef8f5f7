//! Runs every command as a process. Scripts rely on these flags, exit codes and JSON keys, so later releases may only add to them.

use serde_json::{Value, json};
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

const COMMANDS: [&str; 12] = ["run", "explain", "compare", "plan", "svg", "link", "lint", "default", "convert", "hash", "parity", "test"];
const MANIFEST: &str = include_str!("../../../web/src/first.yaml");
const SCENARIO: &str = include_str!("../../../tests/compat/38878c3/experiment.yaml");
const LINKS: &str = include_str!("../../../tests/compat/38878c3/links.txt");
const DOCUMENT: &str = include_str!("../../../docs/cli.md");

/// The working directory of one test.
struct Folder(PathBuf);

struct Printed {
    out: String,
    err: String,
}

impl Folder {
    fn new(test: &str) -> Folder {
        let folder = Folder(Path::new(env!("CARGO_TARGET_TMPDIR")).join("commands").join(test));
        fs::create_dir_all(&folder.0).expect("the target folder is writable");
        folder.write("web.yaml", MANIFEST);
        folder.write("branches-and-failures.yaml", SCENARIO);
        folder
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).expect("the target folder is writable");
    }

    /// Runs `rollscope` with the words of `line`, and checks its exit code.
    #[track_caller]
    fn run(&self, line: &str, code: i32) -> Printed {
        self.pipe("", line, code)
    }

    #[track_caller]
    fn pipe(&self, input: &str, line: &str, code: i32) -> Printed {
        let mut command = Command::new(env!("CARGO_BIN_EXE_rollscope"));
        command.args(line.split_whitespace()).current_dir(&self.0).env_remove("CLICOLOR_FORCE");
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("Cargo has built it");
        child.stdin.take().expect("the input is piped").write_all(input.as_bytes()).expect("the command reads its input");
        let output = child.wait_with_output().expect("the command ends");
        let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("the output is UTF-8"));
        assert_eq!(output.status.code(), Some(code), "rollscope {line}\n{out}{err}");
        Printed { out, err }
    }
}

impl Printed {
    fn values(&self) -> Vec<Value> {
        serde_json::Deserializer::from_str(&self.out).into_iter().collect::<Result<_, _>>().expect("the output is JSON")
    }
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no {part:?} in:\n{text}");
}

#[track_caller]
fn assert_keys(object: &Value, keys: &str) {
    for key in keys.split_whitespace() {
        assert!(object.get(key).is_some(), "no key {key} in {object}");
    }
}

#[test]
fn run_takes_a_file_standard_input_or_a_link() {
    let folder = Folder::new("run");
    let account = folder.run("run branches-and-failures.yaml", 0).out;
    assert_has(&account, "0:01  $ kubectl set image deployment/web web=web:2\n");
    assert_eq!(folder.pipe(SCENARIO, "run -", 0).out, account);
    for link in LINKS.lines().take(5) {
        assert_has(&folder.run(&format!("run {link}"), 0).out, "ScalingReplicaSet");
    }
    assert_has(&folder.pipe(&SCENARIO.replace("deployment/web", "deployment/other"), "run -", 0).out, "NotFound");
    assert_has(&folder.pipe("colour: red\n", "run -", 2).err, "-:1:1: unknown key");
    assert_has(&folder.run(&format!("run {}", &LINKS[..40]), 2).err, "cut off");
}

#[test]
fn a_trace_has_one_object_per_line() {
    let trace = Folder::new("trace").pipe(SCENARIO, "run - --trace", 0);
    let lines = trace.values();
    assert_eq!(lines.len(), trace.out.lines().count());
    lines.iter().for_each(|line| assert_keys(line, "t"));
    let last = |key: &str| lines.iter().rfind(|line| line.get(key).is_some()).unwrap_or_else(|| panic!("no line has {key}"));
    assert_keys(last("run"), "exit ended out err");
    assert_eq!(last("run")["out"], json!([[4, "deployment.apps/web scaled"]]));
    assert_keys(&last("event")["event"], "object type reason message");
    assert_keys(&last("inject")["inject"], "node state");
    let [deployment, set, node] = ["deployments", "replicaSets", "nodes"].map(|key| &last("deployments")[key][0]);
    for object in [deployment, set] {
        assert_keys(object, "name revision specReplicas replicas readyReplicas availableReplicas terminatingReplicas");
    }
    assert_keys(deployment, "generation observedGeneration paused updatedReplicas unavailableReplicas collisionCount");
    assert_keys(&deployment["conditions"][0], "type status reason message lastUpdateTime lastTransitionTime");
    assert_keys(set, "owner hash revisionHistory desired max fullyLabeledReplicas");
    assert_keys(&set["pods"], "pending running ready terminating");
    assert_keys(node, "name ready taints unschedulable");
}

#[test]
fn svg_follows_its_flags() {
    let folder = Folder::new("svg");
    let svg = |flags: &str, code| folder.run(&format!("svg branches-and-failures.yaml {flags}"), code);
    let plain = svg("", 0).out;
    assert!(plain.starts_with("<svg ") && plain.ends_with("</svg>\n"));
    assert_has(&plain, "5 available");
    assert_eq!(svg("--at 1:03 --deployment web --theme auto --lang en --width 680", 0).out, plain);
    let changes =
        [("--at 20s", "8 available"), ("--width 400", "viewBox=\"0 0 400 "), ("--lang zh-CN", "可用"), ("--animate", "@keyframes")];
    for (flags, part) in changes {
        assert_has(&svg(flags, 0).out, part);
        assert!(!plain.contains(part), "{part}");
    }
    let [light, dark] = ["--theme light", "--theme dark"].map(|flags| svg(flags, 0).out);
    assert_ne!(light, dark);
    assert_eq!([plain, light, dark].map(|svg| svg.contains("prefers-color-scheme")), [true, false, false]);
    for flags in ["--at soon", "--at 9h", "--deployment other", "--theme blue", "--lang fr", "--width 319", "--width 2001"] {
        assert_eq!(svg(flags, 2).out, "");
    }
}

#[test]
fn links_and_pictures_leave_out_the_values_of_secrets() {
    let folder = Folder::new("secrets");
    let steps = [
        "create secret generic db --from-literal=password=hunter2",
        "create deployment web --image=web:1",
        "set env deployment/web MODE=careful",
        "set env deployment/web --list",
    ];
    let steps = steps.map(|line| json!({"at": "0s", "run": format!("kubectl {line}")}));
    folder.write("a.yaml", &json!({"scenario": "v1", "name": "a", "about": "A.", "steps": steps, "until": "5s"}).to_string());
    for (flags, has_secret, has_variable) in [("", false, true), (" --with-secrets", true, true), (" --mask-env", false, false)] {
        let link = folder.run(&format!("link a.yaml{flags}"), 0);
        assert_eq!(link.err.contains("The values of Secrets are left out: password."), !has_secret, "{flags}");
        let account = folder.run(&format!("run {}", link.out), 0).out;
        assert_eq!((account.contains("hunter2"), account.contains("careful")), (has_secret, has_variable), "{flags}");
    }
    let picture = folder.run("svg a.yaml --animate", 0);
    assert_has(&picture.err, "left out: password.");
    assert!(!picture.out.contains("hunter2"));
}

#[test]
fn link_holds_the_scenario_and_the_moment() {
    let folder = Folder::new("link");
    let link = folder.pipe(SCENARIO, "link - --at 0:02", 0).out;
    assert!(link.starts_with("#s"), "{link}");
    let address = folder.run(&format!("link {link} --base https://rollscope.example/#old"), 0).out;
    assert_eq!(address, format!("https://rollscope.example/{link}"));
    assert_eq!(folder.run(&format!("svg {address}"), 0).out, folder.pipe(SCENARIO, "svg - --at 2s", 0).out);
    assert_has(&folder.run("link #scenario/update", 0).out, "#s");
}

#[test]
fn lint_fails_if_a_cluster_would_refuse() {
    let folder = Folder::new("lint");
    assert_has(&folder.run("lint web.yaml", 0).out, "web.yaml: a cluster would take this");
    assert_has(&folder.pipe(&MANIFEST.replace("replicas", "repicas"), "lint - -o text", 1).out, "--> standard input:8:3");
    let in_shop = MANIFEST.replacen("metadata:", "metadata:\n  namespace: shop", 1);
    for (line, code) in [("lint -", 0), ("lint - --namespaces blog,shop", 0), ("lint - --namespaces blog", 1)] {
        folder.pipe(&in_shop, line, code);
    }
    assert_has(&folder.pipe(&MANIFEST.replace("app: nginx", "app: web"), "lint - --update-from web.yaml", 1).out, "field is immutable");
}

#[test]
fn lint_prints_json() {
    let folder = Folder::new("lint-json");
    let lint = |replicas: &str, line: &str, code| folder.pipe(&MANIFEST.replace("replicas: 3", replicas), line, code).values().remove(0);
    let invalid = lint("replicas: -1", "lint - -o json", 1);
    assert_keys(&invalid["errors"][0], "line column type field badValue detail message hint");
    let gated = MANIFEST.replace("      containers:", "      schedulingGates: [{name: a}]\n      containers:");
    assert_keys(&folder.pipe(&gated, "lint - -o json", 0).values()[0]["notModelled"][0], "line column field message");
    let misspelt = lint("repicas: 3", "lint - --output json", 1);
    assert_eq!(misspelt["positions"], json!([{"line": 8, "column": 3}]));
    assert_keys(&misspelt["hints"][0], "line column hint");
    let update = lint("replicas: 4", "lint - -o json --update-from web.yaml", 0);
    assert_eq!((&update["generationBefore"], &update["generationAfter"]), (&json!(1), &json!(2)));
    for (report, stage, exit) in [(invalid, "validation", 1), (misspelt, "decoding", 1), (update, "accepted", 0)] {
        assert_eq!((&report["stage"], &report["exit"]), (&json!(stage), &json!(exit)));
        assert_keys(&report, "kubectl stdout strict lenient strictStatus yamlStrict yamlError positions");
        assert_keys(&report, "errors statusMessage orderVaries warnings notModelled hints");
        report.as_object().expect("it has keys").keys().for_each(|key| assert_has(DOCUMENT, &format!("`{key}`")));
    }
}

#[test]
fn compare_takes_files_variations_and_its_own_links() {
    let folder = Folder::new("compare");
    folder.write("recreate.yaml", &MANIFEST.replace("\nspec:\n", "\nspec:\n  strategy: {type: Recreate}\n"));
    let table = folder.run("compare web.yaml recreate.yaml --set failure=pull", 0).out;
    assert_has(&table, "\nB  type: Recreate  (recreate.yaml)\n");
    assert_has(&table, "C does not complete: the image nginx:1.7.10 cannot be pulled.");
    let line = "compare #scenario/frontend --set spec.strategy.rollingUpdate.maxSurge=5,maxUnavailable=0 --set strategy=Recreate";
    let runs = folder.run(&format!("{line} -o json"), 0).values().remove(0)["runs"].take();
    assert_eq!(runs[1]["differences"], json!(["maxSurge: 5", "maxUnavailable: 0"]));
    assert_eq!(
        [&runs[2]["completeAfterSeconds"], &runs[2]["noneAvailableSeconds"], &runs[2]["stuck"]],
        [&json!(16.0), &json!(9.0), &Value::Null]
    );
    runs[0].as_object().expect("it has keys").keys().for_each(|key| assert_has(DOCUMENT, &format!("`{key}`")));
    let link = folder.run(&format!("{line} -o link"), 0).out;
    assert_eq!(folder.run(&format!("compare {link}"), 0).out, folder.run(line, 0).out);
    assert_has(&folder.run(&format!("svg {link} --at 0:40"), 0).out, ">Three ways to roll out v3<");
    assert_has(&folder.run(&format!("svg {link} --at 9:00"), 2).err, "9:00 is outside the comparison, which goes from 0:25 to 1:30");
    assert_has(&folder.run(&format!("run {link}"), 2).err, "this is a comparison: use `rollscope compare`");
    for (arguments, message) in [
        ("", "there is only one run"),
        ("web.yaml web.yaml web.yaml --set seed=1", "these are 5 runs"),
        ("--set surge=1", "--set surge=1: want spec.FIELD, maxSurge"),
        ("--set spec.surge=1", "there is no such field"),
        ("--set maxSurge=0,maxUnavailable=0", "may not be 0 when `maxSurge` is 0"),
        ("--set spec.template.spec.containers[0].image=a", "has no effect"),
        ("web.yaml --deployment api", "Run A has no Deployment api."),
    ] {
        assert_has(&folder.run(&format!("compare web.yaml {arguments}"), 2).err, message);
    }
}

#[test]
fn default_prints_each_object() {
    let folder = Folder::new("default");
    let objects = folder.run("default web.yaml", 0).values();
    assert_keys(&objects[0], "apiVersion kind metadata spec");
    assert_eq!(objects[0]["spec"]["strategy"]["rollingUpdate"], json!({"maxSurge": "25%", "maxUnavailable": "25%"}));
    assert_eq!(folder.pipe(&format!("{MANIFEST}---\n{MANIFEST}"), "default -", 0).values().len(), 2);
    assert_eq!(folder.pipe("a: [", "default -", 1).out, "");
}

#[test]
fn hash_prints_the_label() {
    let folder = Folder::new("hash");
    assert_eq!(folder.run("hash web.yaml", 0).out, "6b799bd7f6\n");
    assert_eq!(folder.pipe(MANIFEST, "hash - --collision-count 0", 0).out, "5b5bf59fcb\n");
    assert_has(&folder.run("hash web.yaml --dump", 0).out, "(v1.PodTemplateSpec){");
    assert_eq!(folder.pipe("a: [", "hash -", 1).out, "");
}

#[test]
fn a_flag_chooses_the_release() {
    let folder = Folder::new("release");
    assert_has(&folder.run("run web.yaml --release 1.31", 0).out, "Scaled up replica set nginx-deployment-75fd5cdd7 to 3\n");
    assert_eq!(folder.run("hash web.yaml --release 1.31", 0).out, "75fd5cdd7\n");
    let link = folder.run("link web.yaml --release 1.33", 0).out;
    assert_has(&folder.run(&format!("run {link}"), 0).out, "\nRelease: 1.33.\n");
    let in_1_31 = SCENARIO.replace("cluster:\n", "cluster:\n  release: 1.31\n");
    assert_eq!(folder.pipe(&in_1_31, "run -", 0).out, folder.pipe(SCENARIO, "run - --release 1.31", 0).out);
    assert_eq!(folder.pipe(&in_1_31, "run - --release 1.36", 0).out, folder.pipe(SCENARIO, "run -", 0).out);
    assert_has(&folder.run("run web.yaml --release 1.30", 2).err, "unknown release \"1.30\", want one of proposal, 1.15, 1.31,");
}

#[test]
fn parity_notices_a_difference_in_a_scenario_that_goes_as_in_1_36() {
    let folder = Folder::new("parity-of-releases");
    for name in ["scenarios", "scenarios-faults", "releases/1.34"] {
        fs::create_dir_all(folder.0.join(name)).expect("the target folder is writable");
    }
    let hashes = include_str!("../../../tests/conformance/releases/1.34/hashes.json");
    let trace = include_str!("../../../tests/conformance/scenarios/one-replica-by-default.trace.jsonl");
    folder.write("scenarios/one-replica-by-default.yaml", include_str!("../../../tests/conformance/scenarios/one-replica-by-default.yaml"));
    let other_hashes = hashes.replace(": \"", ": \"b");
    let other_counts = trace.replace("\"readyReplicas\":1,", "\"readyReplicas\":7,");
    let other_output = trace.replace(" created", " made");
    for (hashes, trace, code) in [(hashes, trace, 0), (&*other_hashes, trace, 1), (hashes, &*other_counts, 1), (hashes, &*other_output, 1)]
    {
        folder.write("releases/1.34/hashes.json", hashes);
        folder.write("scenarios/one-replica-by-default.trace.jsonl", trace);
        folder.run("parity releases", code);
    }
}

#[test]
fn parity_fails_on_a_difference() {
    let folder = Folder::new("parity");
    let trace = include_str!("../../../tests/conformance/scenarios/docs-update.trace.jsonl");
    folder.write("docs-update.yaml", include_str!("../../../tests/conformance/scenarios/docs-update.yaml"));
    folder.write("docs-update.trace.jsonl", trace);
    folder.write("names.jsonl", include_str!("../../../tests/conformance/api/names.jsonl"));
    for paths in [".", "docs-update.trace.jsonl", "docs-update.yaml names.jsonl"] {
        assert_has(&folder.run(&format!("parity {paths}"), 0).out, "12 of 12");
    }
    folder.write("docs-update.trace.jsonl", &trace.replace("Scaled up", "Grew"));
    assert_has(&folder.run("parity .", 1).out, "first differences:");
}

#[test]
fn test_finds_wrong_output_and_updates_it() {
    let folder = Folder::new("test");
    let story =
        "# A Deployment is created\n\n```console\n$ kubectl create deployment web --image=web:1\ndeployment.apps/web created\n```\n";
    folder.write("story.md", &story.replace("web created", "web deleted"));
    assert_has(&folder.run("test story.md", 1).out, "story.md: 1 mistake");
    assert_eq!(folder.run("test story.md --update", 0).out, "story.md: ok, output updated\n");
    assert_eq!(fs::read_to_string(folder.0.join("story.md")).expect("it was written"), story);
    assert_has(&folder.run("test .", 0).out, "story.md: ok");
}

#[test]
fn wrong_arguments_and_missing_files_exit_with_2() {
    let folder = Folder::new("arguments");
    assert_has(&folder.run("", 2).err, "Usage:");
    for command in COMMANDS {
        assert_has(&folder.run(command, 2).err, "Usage:");
        assert_has(&folder.run(&format!("{command} web.yaml --unknown"), 2).err, "--unknown");
        assert_has(&folder.run(&format!("{command} missing.yaml"), 2).err, "rollscope: missing.yaml: ");
    }
}

#[test]
fn the_manual_has_every_command_and_flag() {
    let folder = Folder::new("help");
    assert_eq!(folder.run("--version", 0).out, format!("rollscope {}\n", env!("CARGO_PKG_VERSION")));
    let help = folder.run("--help", 0).out;
    let listed = help.lines().skip_while(|line| *line != "Commands:").skip(1).map_while(|line| line.split_whitespace().next());
    assert_eq!(listed.filter(|command| *command != "help").collect::<Vec<_>>(), COMMANDS);
    let flags = |text: &str| -> std::collections::BTreeSet<String> {
        let words = text.split(|c: char| !c.is_ascii_lowercase() && c != '-').filter_map(|word| word.strip_prefix("--"));
        words.filter(|name| !name.starts_with('-') && *name != "help").map(str::to_string).collect()
    };
    for command in COMMANDS {
        let section = DOCUMENT.split("\n## ").find(|section| section.lines().next() == Some(command)).expect("each command has a section");
        assert_eq!(flags(section), flags(&folder.run(&format!("{command} --help"), 0).out), "{command}");
    }
}

#[test]
fn explain_answers_for_people_and_for_programs() {
    let folder = Folder::new("explain");
    folder.write("dump.yaml", include_str!("../../../tests/conformance/snapshots/two-namespaces.yaml"));
    let example = include_str!("../../../docs/explain.md").split("```").find_map(|block| block.strip_prefix("text\n"));
    assert_eq!(Some(folder.run("explain dump.yaml", 0).out.as_str()), example, "docs/explain.md shows this answer");
    let answer: Value =
        serde_json::from_str(&folder.run("explain dump.yaml -o json --then kubectl --now 2026-09-15T15:05:00+02:00", 0).out).expect("JSON");
    assert_eq!((&answer["now"], &answer["deployments"][0]["state"]), (&json!("2026-09-15T13:05:00Z"), &json!("stuck")));
    assert_eq!(answer["then"]["deployments"][0]["completes"], json!(true));
    assert_has(
        &folder.pipe("NAME   READY   UP-TO-DATE   AVAILABLE   AGE\nweb    3/4     1            3           2d\n", "explain -", 2).err,
        "-o yaml",
    );
    assert_has(&folder.run("explain web.yaml", 0).out, "this may be a manifest");
}

#[test]
fn run_rolls_out_a_plain_manifest_and_says_what_that_rests_on() {
    let folder = Folder::new("manifest");
    let printed = folder.run("run web.yaml", 0);
    assert!(printed.out.contains("A new version is rolled out in") && printed.out.contains("Assumed: 3 nodes"), "{}", printed.out);
    assert_eq!(printed.err, "");
    let utf16: Vec<u8> = format!("\u{feff}{MANIFEST}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    fs::write(folder.0.join("powershell.yaml"), utf16).expect("the target folder is writable");
    assert_eq!(folder.run("run powershell.yaml", 0).out, printed.out);

    let stuck = folder.pipe(&MANIFEST.replace("containerPort: 80", "{containerPort: 80, hostPort: 80}"), "run -", 1).out;
    assert!(stuck.contains("is stuck: its host port is taken on every node.") && stuck.contains("in a copy: Use Recreate"), "{stuck}");
    let gated = MANIFEST.replace("      containers:", "      schedulingGates: [{name: example.com/ready}]\n      containers:");
    for line in ["run -", "run --trace -"] {
        assert!(folder.pipe(&gated, line, 0).err.ends_with("Not simulated, and may change the outcome: scheduling gates.\n"));
    }
    assert!(folder.pipe("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n", "run -", 2).err.contains("there is no Deployment"));
    assert!(folder.pipe(&MANIFEST.replace("replicas: 3", "replicas: -3"), "run -", 2).err.contains("spec.replicas"));
}

#[test]
fn every_command_names_the_limit_that_it_meets() {
    let folder = Folder::new("limits");
    let scenario = |replicas: u32| {
        let step = format!("{{at: 0s, run: kubectl create deployment web --image=web:1 --replicas={replicas}}}");
        format!("scenario: v1\nname: large\nabout: Many Pods.\nsteps: [{step}]\nuntil: 0s\n")
    };
    let limit = "999,999 Pods are more than Rollscope's limit of 150,000.";
    folder.write("large.yaml", &scenario(999_999));
    for command in ["run", "run --trace", "svg", "link"] {
        let printed = folder.run(&format!("{command} large.yaml"), 2);
        assert_eq!((printed.out.as_str(), printed.err), ("", format!("rollscope: large.yaml: {limit}\n")), "{command}");
    }
    folder.write("large.md", "# Large\n\n```console\n$ kubectl create deployment web --image=web:1 --replicas=999999\n```\n");
    assert!(folder.run("test large.md", 1).out.contains(&format!("large.md:4: {limit}")));
    folder.write("large.yaml", &scenario(30_001));
    let printed = folder.run("link large.yaml", 0);
    assert!(printed.out.starts_with("#s") && printed.err.contains("but a browser does not"), "{}", printed.err);
}

#[test]
fn every_command_recognises_what_it_is_given() {
    let folder = Folder::new("reader");
    let link = folder.pipe(SCENARIO, "link -", 0).out;
    let lesson =
        "# Three Pods\n\n```console\n$ kubectl create deployment web --image=web:1 --replicas=3\ndeployment.apps/web created\n```\n";
    let account = folder.run("run branches-and-failures.yaml", 0).out;
    for (name, text) in
        [("renamed(2).txt", SCENARIO), ("mail.txt", &format!("Look: <https://rollscope.example/{}\n{}>", &link[..40], &link[40..]))]
    {
        folder.write(name, text);
        assert_eq!(folder.run(&format!("run {name}"), 0).out, account, "{name}");
    }
    assert_has(&folder.pipe(lesson, "run -", 0).out, "3 available of 3");
    assert_has(&folder.pipe(lesson, "test -", 0).out, "-: ok");
    assert_has(&folder.run(&format!("test {}", folder.pipe(lesson, "link -", 0).out), 0).out, ": ok");
    assert_has(&folder.run("test web.yaml", 1).out, "this is a manifest, not a lesson: use `rollscope lint`");
    for command in ["lint", "default", "hash"] {
        assert_has(&folder.pipe(SCENARIO, &format!("{command} -"), 1).err, "this is a scenario, not a manifest: use `rollscope run`");
        assert_has(&folder.pipe(lesson, &format!("{command} -"), 1).err, "this is a lesson");
    }
    for command in COMMANDS.into_iter().filter(|command| *command != "parity") {
        assert_has(&folder.run(&format!("{command} https://example.com/web.yaml"), 2).err, "Rollscope fetches nothing");
    }
}

#[test]
fn every_command_names_the_real_cause_of_a_refusal() {
    let folder = Folder::new("causes");
    let fenced = format!("```yaml\n{MANIFEST}```\n");
    for (command, code) in [("lint", 1), ("default", 1), ("hash", 1), ("run", 2), ("svg", 2), ("link", 2)] {
        let printed = folder.pipe(&fenced, &format!("{command} -"), code);
        assert_has(&(printed.out + &printed.err), "hint: line 1 is a Markdown fence");
    }
    let json = folder.pipe(&fenced, "lint - -o json", 1).values().remove(0);
    assert_has(json["kubectl"].as_str().expect("it is a text"), "found character that cannot start any token");
    assert_eq!(json["hints"][0]["line"], 1);
}

#[test]
fn default_and_hash_pass_over_other_kinds() {
    let folder = Folder::new("other-kinds");
    let others = "{apiVersion: networking.k8s.io/v1, kind: Ingress}\n---\n{apiVersion: batch/v1, kind: Job, spec: {template: {}}}\n";
    let chart = format!("apiVersion: v1\nkind: Service\nmetadata: {{name: web}}\n---\n{others}---\n{MANIFEST}");
    assert_eq!(folder.pipe(&chart, "hash -", 0).out, folder.run("hash web.yaml", 0).out);
    let printed = folder.pipe(&chart, "default -", 0);
    assert_eq!(printed.values().pop(), folder.run("default web.yaml", 0).values().pop());
    assert_has(&printed.err, "Ingress, Job");
    assert_has(&folder.pipe(&chart.replace("Deployment", "Deploymnet"), "default -", 1).err, "Deploymnet");
}

#[test]
fn lint_groups_its_notes_and_does_not_blame_a_cluster_for_a_limit() {
    let folder = Folder::new("notes");
    let role = "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: a}\n---\n";
    let printed = folder.pipe(&(role.repeat(1_200) + &MANIFEST.replace("replicas", "repicas")), "lint -", 1).out;
    assert_has(&printed, "note: Role is not simulated.\n --> standard input:2:7, also lines 6, 10, 14, 18 and 1195 more\n");
    assert!(printed.contains("did you mean `replicas`?") && printed.ends_with("1 error, 0 warnings, 1 note\n"), "{printed}");
    assert_eq!(folder.pipe(&role.repeat(7), "lint - -o json", 0).values()[0]["notModelled"].as_array().map(Vec::len), Some(7));
    let printed = folder.pipe(&format!("{MANIFEST}x: [{}]", "0,".repeat(40_000)), "lint -", 1).out;
    assert!(printed.contains("Rollscope's own limit") && !printed.contains("a cluster would") && printed.len() < 1_000, "{printed}");
    folder.write("huge.yaml", &" ".repeat(33 << 20));
    assert_has(&folder.run("lint huge.yaml", 2).err, "larger than 32 MB, which is Rollscope's own limit");
}

#[test]
fn a_manifest_from_an_old_tutorial_gets_both_offers() {
    let folder = Folder::new("old-manifest");
    folder.write("old.yaml", &MANIFEST.replace("apps/v1", "extensions/v1beta1"));
    assert_has(
        &folder.run("lint old.yaml", 1).out,
        "rollscope lint --release 1.15 old.yaml\nto convert it to apps/v1: rollscope convert old.yaml",
    );
    assert_has(&folder.run("run old.yaml", 2).err, "rollscope run --release 1.15 old.yaml");
    folder.run("lint --release 1.15 old.yaml", 0);
    folder.run("run --release 1.15 old.yaml", 0);
    let converted = folder.run("convert old.yaml", 0);
    assert_eq!(converted.out, MANIFEST);
    assert_has(&converted.err, "nginx-deployment: revisionHistoryLimit is now 10, and had no limit");
    assert_has(&folder.run("convert web.yaml", 1).err, "has a beta version");
}

#[test]
fn lint_and_default_follow_the_release() {
    let folder = Folder::new("lint-by-release");
    folder.write("new.yaml", &MANIFEST.replace("      containers:", "      hostnameOverride: web\n      containers:"));
    assert_has(&folder.run("lint --release 1.33 new.yaml", 1).out, "Kubernetes 1.33 does not have this field");
    let keeps = |release: &str| folder.run(&format!("default --release {release} new.yaml"), 0).out.contains("hostnameOverride");
    assert_eq!(["1.34", "1.35"].map(keeps), [false, true]);
}

#[test]
fn explain_prints_a_link_that_run_can_play() {
    let folder = Folder::new("explain-link");
    folder.write("dump.yaml", &rollscope_playground::dump::example());
    let link = folder.run("explain dump.yaml --link --deployment checkout --mask-names --base https://example.com/", 0).out;
    assert!(link.starts_with("https://example.com/#s1:"), "{link}");
    assert_has(&folder.run(&format!("run {link}"), 0).out, "A dump with masked names.");
    assert_has(&folder.run("explain dump.yaml --link --deployment nobody", 2).err, "the dump has no Deployment nobody");
}
