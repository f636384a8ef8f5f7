//! Releases of Kubernetes: the rules that no recorded trace covers, what the page says about them, and switching between them.
//!
//! `crates/cli/tests/releases.rs` compares the recorded traces.

use crate::files;
use rollscope_api::release::{Fact, Release};
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::link::{decode, encode};
use rollscope_playground::release_change::ReleaseChange;
use rollscope_playground::scenario::{Scenario, parse, trace};
use rollscope_playground::simulation::Done;
use rollscope_playground::view::{PodState, SimTime, Snapshot, StepKind, sentence_text, snapshot};
use rollscope_words::Language;
use serde_json::{Value, json};

fn recorded(name: &str, release: Release) -> Scenario {
    let text = files::read(&files::root().join(format!("tests/conformance/{name}.yaml")));
    let mut scenario = parse(&text, None).expect("the scenario is valid");
    scenario.config.release = release;
    scenario
}

/// Returns a scenario of two minutes. A step is a time in seconds, and a command line or an injection.
fn scenario(cluster: &Value, steps: &[(u32, Value)]) -> Scenario {
    let step = |(at, what): &(u32, Value)| json!({"at": format!("{at}s"), (if what.is_string() { "run" } else { "inject" }): what});
    let text = json!({"scenario": "v1", "name": "a", "about": "A.", "cluster": cluster, "steps": steps.iter().map(step).collect::<Vec<_>>(), "until": "2m"});
    parse(&text.to_string(), None).expect("the scenario is valid")
}

fn played(scenario: Scenario, seconds: u64) -> Experiment {
    let mut experiment = Experiment::from_scenario(scenario);
    experiment.branch_mut().seek(SimTime::from_millis(seconds * 1_000));
    experiment
}

fn view(experiment: &Experiment) -> Snapshot {
    snapshot(experiment.branch().cluster(), experiment.branch().steps(), Language::En)
}

fn waits(scenario: Scenario, seconds: u64) -> String {
    view(&played(scenario, seconds)).waits[0].iter().map(|wait| sentence_text(&wait.sentence) + "\n").collect()
}

/// Returns what a command prints.
fn output(experiment: &mut Experiment, line: &str) -> String {
    let index = experiment.apply(Command::Kubectl(line.to_string()));
    let (_, Done::Kubectl(job)) = experiment.branch().done().nth(index).expect("it has run") else { panic!("{line} is a command line") };
    job.lines().iter().map(|(line, _)| line.text.as_str()).collect::<Vec<_>>().join("\n")
}

fn switched(mut experiment: Experiment, release: Release) -> (Experiment, Vec<String>) {
    experiment.branch_mut().look_ahead(&mut || true);
    experiment.switch_release(release);
    experiment.branch_mut().look_ahead(&mut || true);
    let change = ReleaseChange::between(&experiment.branches()[0], experiment.branch(), "default/web");
    (experiment, change.outcome.iter().map(ToString::to_string).collect())
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no {part:?} in:\n{text}");
}

#[test]
fn files_and_links_keep_the_release() {
    for release in Release::ALL {
        let scenario = recorded("scenarios/docs-create", release);
        for text in [scenario.to_json(), scenario.to_yaml()] {
            assert_eq!(parse(&text, None).as_ref(), Ok(&scenario));
            assert_eq!(text.contains("release"), release != Release::V1_36, "earlier versions can still read files of 1.36");
        }
        assert_eq!(decode(&encode(&scenario)).expect("the link is intact").into_scenario(), scenario);
    }
}

#[test]
fn a_release_needs_no_quotes_and_must_be_known() {
    let read = |release: &str| {
        let text = format!("scenario: v1\nname: a\nabout: A.\ncluster: {{release: {release}}}\nsteps: []\nuntil: 1s");
        parse(&text, None).map(|scenario| scenario.config.release).map_err(|error| error.to_string())
    };
    assert_eq!([read("1.33"), read("'1.33'"), read("proposal")], [Ok(Release::V1_33), Ok(Release::V1_33), Ok(Release::Proposal)]);
    assert_eq!([read("1.33.13"), read("v1.33.5-gke.100")], [Ok(Release::V1_33), Ok(Release::V1_33)]);
    assert_has(&read("1.30").expect_err("the release is unknown"), "unknown release \"1.30\"");
    for unknown in ["1.33.x", "1.38", "1.333", "latest", "[1.33]", "null"] {
        assert_has(&read(unknown).expect_err("the release is unknown"), "want one of proposal, 1.15, 1.31,");
    }
}

#[test]
fn the_stage_counts_a_pod_as_available_when_the_controller_does() {
    for release in [Release::V1_33, Release::V1_34] {
        let mut experiment = played(recorded("releases/scenarios/min-ready-seconds", release), 0);
        for second in 1..120 {
            experiment.branch_mut().seek(SimTime::from_millis(second * 1_000 + 500));
            let deployment = view(&experiment).deployments.remove(0);
            for rs in &deployment.replica_sets {
                assert_eq!(rs.count(PodState::Available), rs.available, "{release} at {second} s");
            }
            let sample = experiment.branch().samples().iter().rfind(|sample| sample.at <= experiment.branch().now());
            assert_eq!(sample.expect("there are Pods").deployments[0].available, deployment.available, "{release} at {second} s");
        }
    }
}

#[test]
fn why_names_the_waits_of_older_releases() {
    let text = waits(recorded("releases/scenarios/min-ready-seconds", Release::V1_33), 17);
    assert_has(&text, "minReadySeconds is over for 2 Pods");
    assert_has(&text, "The controller looks again at 0:22");
    assert_has(&text, "It counts as available at the controller's first look after 0:18.");

    let is_unnoticed = |release| {
        let scenario = recorded("releases/scenarios/recreate-in-the-middle", release);
        (1..scenario.until.seconds()).step_by(5).any(|second| waits(scenario.clone(), second).contains("The old Pods are gone, but"))
    };
    assert_eq!([Release::V1_34, Release::V1_35].map(is_unnoticed), [true, false]);

    let refused = view(&played(recorded("releases/scenarios/a-very-long-name", Release::V1_33), 5)).deployments.remove(0).stuck;
    assert_has(&refused.expect("the rollout is stuck").title, "its name has more than 253 characters");

    let steps = [(0, json!("kubectl create deployment web --image=web:1")), (5, json!({"node": "node-1", "state": "down"}))];
    assert_has(&waits(scenario(&json!({"release": "1.31"}), &steps), 10), "silent for 40 s");
}

#[test]
fn pods_have_generations_as_their_release_says() {
    for kubelet in ["simple", "detailed"] {
        for (release, expected) in [("1.32", "//"), ("1.33", "1//"), ("1.34", "1/1/1")] {
            let steps = [(0, json!("kubectl create deployment web --image=web:1"))];
            let mut experiment = played(scenario(&json!({"release": release, "kubelet": kubelet}), &steps), 10);
            let fields = ["metadata.generation", "status.observedGeneration", "status.conditions[?(@.type==\"Ready\")].observedGeneration"];
            let path = fields.map(|field| format!("{{.items[0].{field}}}")).join("/");
            assert_eq!(output(&mut experiment, &format!("kubectl get pods -o jsonpath='{path}'")), expected, "{release}, {kubelet}");
        }
    }
}

#[test]
fn a_controller_with_a_late_cache_creates_no_pod_twice() {
    for release in ["1.35", "1.36"] {
        let steps = [
            (0, json!({"controller": "replicaset", "watchDelay": "3s"})),
            (0, json!("kubectl create deployment web --image=web:1 --replicas=3")),
        ];
        let steps = [&steps[..], &[(1, json!("kubectl scale deployment web --replicas=5"))]].concat();
        let experiment = played(scenario(&json!({"release": release}), &steps), 60);
        assert_eq!((experiment.branch().cluster().generated_names(), view(&experiment).deployments[0].available), (5, 5), "{release}");
    }
}

#[test]
fn an_autoscaler_of_1_37_acts_at_once_and_keeps_its_period() {
    let steps = [
        (0, json!("kubectl create deployment web --image=web:1")),
        (2, json!("kubectl autoscale deployment web --min=2 --max=5")),
        (10, json!("kubectl label hpa web team=a")),
        (22, json!(r#"kubectl patch hpa web -p '{"spec":{"minReplicas":3}}'"#)),
    ];
    let syncs = |release: &str| {
        let experiment = played(scenario(&json!({"release": release}), &steps), 50);
        let syncs = experiment.branch().steps().iter().filter(|step| step.kind == StepKind::Autoscaler);
        (syncs.map(|step| step.at.seconds()).collect::<Vec<_>>(), experiment)
    };
    let line = "kubectl get hpa web -o jsonpath='{.metadata.generation}/{.status.observedGeneration}/{.status.conditions[?(@.type==\"ScaledToZero\")].reason}'";
    for (release, times, fields) in [("1.36", vec![17, 32, 47], "//"), ("1.37", vec![2, 17, 22, 32, 47], "2/2/NotScaledToZero")] {
        let (actual, mut experiment) = syncs(release);
        assert_eq!((actual, output(&mut experiment, line).as_str()), (times, fields), "{release}");
    }
}

#[test]
fn autoscalers_and_the_scheduler_use_the_words_of_their_release() {
    for (name, release, words) in [
        ("scenarios-autoscale/hpa-no-target", Release::V1_32, r#"deployments/scale.apps \"web\" not found"#),
        ("scenarios-autoscale/hpa-two-for-one", Release::V1_37, "controlled by more than one HPA (e.g. [default/again default/web])"),
        ("scenarios-nodes/place-surge-no-room", Release::V1_37, "Insufficient cpu. preemption: "),
    ] {
        assert_has(&trace(&recorded(name, release)), words);
    }
}

#[test]
fn exactly_ten_per_cent_above_the_target_scales_up_to_1_32() {
    let rescales = |release| {
        let trace = trace(&recorded("scenarios-autoscale/hpa-average-value", release));
        trace.lines().filter(|line| line.contains("\"SuccessfulRescale\"")).map(str::to_string).collect::<Vec<_>>()
    };
    assert_ne!(rescales(Release::V1_32), rescales(Release::V1_33));
    assert_eq!(rescales(Release::V1_33), rescales(Release::V1_36));
}

#[test]
fn a_switch_begins_a_branch_and_says_what_differs() {
    let original = played(recorded("releases/scenarios/min-ready-seconds", Release::V1_36), 50);
    let (experiment, outcome) = switched(original.clone(), Release::V1_33);
    assert_eq!(experiment.branches().iter().map(|branch| branch.config().release).collect::<Vec<_>>(), [Release::V1_36, Release::V1_33]);
    assert_eq!((experiment.branch().now(), view(&experiment).release), (original.branch().now(), Release::V1_33));
    assert_eq!(outcome[0], "The numbers of Pods first differ at 0:11.");
    assert_has(&outcome[1], "The rollout is complete at");
    assert_eq!(switched(original, Release::V1_37).1, ["The numbers of Pods are the same at all times."]);
}

#[test]
fn a_switch_renames_the_pods_and_replica_sets_in_commands() {
    let mut original = played(scenario(&json!({}), &[(0, json!("kubectl create deployment web --image=web:1 --replicas=2"))]), 10);
    let names = output(&mut original, "kubectl get pods,replicasets -o name");
    let names: Vec<&str> = names.lines().collect();
    output(&mut original, &format!("kubectl delete {} --wait=false", names[1]));
    output(&mut original, &format!("kubectl annotate {} seen=yes", names[2]));
    let (mut experiment, outcome) = switched(original, Release::V1_34);
    assert_eq!(
        outcome,
        ["The numbers of Pods are the same at all times.", "Commands that name a ReplicaSet or a Pod now use its new hash."]
    );
    assert_eq!(output(&mut experiment, "kubectl get replicasets -o jsonpath={.items[0].metadata.annotations.seen}"), "yes");
}

#[test]
fn a_switch_names_commands_that_end_differently() {
    let steps = [
        (0, json!("kubectl create deployment web --image=web:1")),
        (5, json!("kubectl get deployment web -o yaml | grep terminatingReplicas")),
    ];
    let (_, outcome) = switched(played(scenario(&json!({}), &steps), 10), Release::V1_34);
    assert_eq!(outcome[0], "The command at 0:05 now fails: kubectl get deployment web -o yaml | grep terminatingReplicas.");
}

/// `UPDATE=1` writes the table.
#[test]
fn the_document_lists_all_facts() {
    const HEADING: &str = "## All differences\n\nEach sentence is true in the releases beside it, and in no others.\n";
    let row = |fact: &Fact| {
        let range = |releases: &[Release]| match releases {
            [first, .., Release::NEWEST] => format!("since {first}"),
            [first, .., last] => format!("{first} to {last}"),
            _ => releases[0].to_string(),
        };
        let ranges: Vec<String> = Release::ALL.split(|release| !release.has(*fact)).filter(|run| !run.is_empty()).map(range).collect();
        format!("| {} | {} |\n", ranges.join(", "), fact.sentence().replace('|', "\\|"))
    };
    let table = |facts: &[Fact]| {
        format!("\n### {}\n\n| Releases | Fact |\n|---|---|\n{}", facts[0].part(), facts.iter().map(row).collect::<String>())
    };
    let path = files::root().join("docs/releases.md");
    let text = files::read(&path);
    let (before, _) = text.split_once(HEADING).expect("the document has this section");
    let actual = format!("{before}{HEADING}{}", Fact::ALL.chunk_by(|a, b| a.part() == b.part()).map(table).collect::<String>());
    assert!(files::update(&path, &actual) || text == actual, "docs/releases.md is outdated: run this test with UPDATE=1");
}
