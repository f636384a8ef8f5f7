//! A dump in a scenario, in storage and in a link: it comes back whole, and sharing passes on no more than it should.

use crate::files;
use rollscope_cluster::snapshot::Snapshot;
use rollscope_explain::{Analysis, Verdict};
use rollscope_playground::branch::Branch;
use rollscope_playground::command::{Command, Input};
use rollscope_playground::experiment::{Experiment, Restoring, SavedBranch};
use rollscope_playground::reader::{self, Content, recognise};
use rollscope_playground::redact::Masks;
use rollscope_playground::scenario::{Scenario, pack_dump, parse, parse_injection, unpack_dump};
use rollscope_playground::view::snapshot;
use rollscope_playground::{dump, link};
use rollscope_words::Language;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

const UNDO: &str = "kubectl rollout undo deployment/checkout -n shop";

fn read(text: &str) -> Rc<Snapshot> {
    let dump = dump::read(text);
    assert_eq!(dump.unread, []);
    Rc::new(dump.into_snapshot())
}

fn recorded_dumps() -> Vec<(String, Rc<Snapshot>)> {
    let paths = files::below("tests/conformance/snapshots").into_iter().filter(|path| !path.to_string_lossy().contains(".expected."));
    let text = |path: std::path::PathBuf| reader::decode(&std::fs::read(path).expect("the file is there")).expect("it is text").text;
    let dumps: Vec<_> = paths.map(|path| (files::stem(&path), read(&text(path.clone())))).collect();
    assert!(dumps.len() > 30);
    dumps
}

/// Returns the scenario that a reader of the link gets, and all of its text.
fn through_link(scenario: &Scenario, masks: Masks, masks_names: bool) -> (Scenario, String) {
    let received = link::decode(&link::encode(&dump::share(scenario, masks, masks_names).0)).expect("the link is intact").into_scenario();
    let text = received.to_json();
    (received, text)
}

fn verdict(scenario: &Scenario) -> Verdict {
    let analysis = Analysis::new(scenario.config.snapshot.clone().expect("it has a dump"));
    let mut verdicts = (0..analysis.count()).map(|index| analysis.verdict(index, Language::En));
    verdicts.find(|it| format!("{}/{}", it.namespace, it.name) == scenario.view.deployment).expect("the Deployment is kept")
}

/// Returns the parts of a verdict that have no names in them.
fn gist(verdict: &Verdict) -> String {
    let causes: Vec<_> = verdict.causes.iter().map(|cause| &cause.kind).collect();
    let fixes: Vec<bool> = verdict.fixes.iter().map(|fix| fix.completes).collect();
    format!("{} {} {causes:?} {fixes:?} {:?}", verdict.state.name(), verdict.summary, verdict.outlook)
}

fn shown(branch: &Branch, name: &str) -> String {
    let view = snapshot(branch.cluster(), branch.steps(), Language::En);
    let deployment = view.deployments.iter().find(|it| it.key == name).expect("the Deployment is there");
    format!("{}, {}, {} Pods, {} available", view.clock, deployment.image, deployment.pods, deployment.available)
}

fn after_a_minute(scenario: Scenario) -> String {
    let (name, end) = (scenario.view.deployment.clone(), scenario.until + Duration::from_secs(60));
    let mut experiment = Experiment::from_scenario(scenario);
    experiment.branch_mut().seek(end);
    shown(experiment.branch(), &name)
}

#[test]
fn a_dump_is_recognised_but_a_dumped_deployment_stays_a_manifest() {
    let example = dump::example();
    let deployment = dump::read(&example).objects[0].to_yaml();
    let scenario = dump::scenario(read(&example), "shop/cart", &[]);
    for (text, content) in [
        (format!("$ {}\n{example}", dump::COMMAND), Content::Dump),
        (deployment, Content::Manifest),
        ("NAME   READY   UP-TO-DATE\nweb    3/4     1\n".to_string(), Content::Printout),
        (scenario.to_yaml(), Content::Scenario),
        (scenario.to_json(), Content::Scenario),
    ] {
        assert_eq!(recognise("", &text), content, "{text:.200}");
    }
}

#[test]
fn every_dump_comes_back_from_a_file_and_from_storage() {
    for (name, snapshot) in recorded_dumps() {
        let scenario = dump::scenario(snapshot.clone(), "", &[]);
        assert!(scenario.to_yaml().starts_with("scenario: v2\n"), "{name}");
        for text in [scenario.to_json(), scenario.to_yaml()] {
            assert!(parse(&text, None).expect("the file is valid") == scenario, "{name}");
        }
        assert!(unpack_dump(&pack_dump(&snapshot)).expect("it is intact") == snapshot, "{name}");
    }
}

#[test]
fn a_scenario_takes_the_output_of_kubectl_and_counts_from_its_time() {
    let objects: String = dump::example().lines().map(|line| format!("    {line}\n")).collect();
    let text = format!(
        "scenario: v2\nname: a\nabout: A.\nsteps: [{{at: 5s, run: {UNDO}}}]\nuntil: 5s\nview: {{deployment: shop/checkout}}\n\
         dump:\n  now: 2026-03-02T13:15:00+01:00\n  objects: |\n{objects}"
    );
    assert_eq!(after_a_minute(parse(&text, None).expect("it is valid")), "12:16:05, shop/checkout:2.4.0, 4 Pods, 4 available");
    for (old, new, message) in [
        ("v2\n", "v1\n", "a dump needs scenario: v2"),
        ("until:", "cluster: {nodes: 2}\nuntil:", "nodes cannot be set together with a dump"),
        ("until:", "cluster: {release: proposal}\nuntil:", "release: proposal cannot be set together with a dump"),
        ("+01:00", "", "now must be a time"),
        ("replicas: 2", "replicas: two", "of the objects: json: cannot unmarshal"),
    ] {
        let error = parse(&text.replacen(old, new, 1), None).expect_err("it has a mistake").to_string();
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn sharing_changes_no_verdict_and_masking_leaves_no_name() {
    for (name, snapshot) in recorded_dumps() {
        for workload in &snapshot.workloads {
            let scenario = dump::scenario(snapshot.clone(), &workload.deployment.metadata.key(), &[]);
            let (plain, _) = through_link(&scenario, Masks::default(), false);
            let (masked, text) = through_link(&scenario, Masks { secrets: true, variables: true }, true);
            assert_eq!(plain.config.snapshot.as_ref().map(|kept| kept.workloads.len()), Some(1), "{name}");
            let expected = gist(&verdict(&scenario));
            assert_eq!(gist(&verdict(&plain)), expected, "{name}");
            assert_eq!(gist(&verdict(&masked)), expected, "{name}, masked");
            let words: BTreeSet<&str> = text.split(|c: char| !c.is_alphanumeric() && !"-.".contains(c)).collect();
            for private in private_texts(&snapshot) {
                assert!(!words.contains(private.as_str()) && (private.len() < 9 || !text.contains(&private)), "{name} keeps {private}");
            }
        }
    }
}

/// Returns the names of Deployments, Pods and nodes, and the images and addresses of Pods.
fn private_texts(snapshot: &Snapshot) -> Vec<String> {
    let mut texts = Vec::new();
    for object in snapshot.source.iter().filter(|object| ["Deployment", "Pod", "Node"].contains(&object.text("kind"))) {
        let paths = [["metadata", "name"], ["metadata", "namespace"], ["status", "podIP"], ["status", "hostIP"]];
        texts.extend(paths.iter().filter_map(|path| object.at_path(path)?.as_str()));
        texts.extend(object.get("spec").into_iter().flat_map(|spec| spec.list("containers")).map(|container| container.text("image")));
    }
    texts.into_iter().filter(|text| !["default", "kube-system", "api"].contains(text)).map(str::to_string).collect()
}

#[test]
fn steps_do_the_same_after_masking() {
    let set_image = "kubectl set image deployment/checkout -n shop checkout=shop/checkout:2.4.0".to_string();
    let mut scenario =
        dump::scenario(read(&dump::example()), "shop/checkout", &[set_image, "kubectl scale deploy cart -n shop --replicas=3".into()]);
    let failure = parse_injection("{node: node-2, state: down}").expect("it is valid");
    scenario.steps.push(Input { at: scenario.until, command: Command::Inject(failure) });
    let (masked, text) = through_link(&scenario, Masks::default(), true);
    assert_eq!(masked.config.snapshot.as_ref().map(|kept| kept.workloads.len()), Some(2), "cart is named, and search is not");
    assert!(["shop", "checkout", "cart", "node-2", "2.4.0"].iter().all(|name| !text.contains(name)), "{text}");
    let counts = |scenario| after_a_minute(scenario).split(", ").skip(2).collect::<String>();
    assert_eq!(counts(masked), counts(through_link(&scenario, Masks::default(), false).0));
}

#[test]
fn a_link_has_no_secret_and_nothing_of_other_deployments() {
    let secret = |name, value| {
        format!("---\n{{apiVersion: v1, kind: Secret, metadata: {{name: {name}, namespace: shop}}, data: {{key: {value}}}}}\n")
    };
    let env = "[{name: URL, value: 'pg://me:hunter2@[fd00::17]/orders'}, {name: KEY, valueFrom: {secretKeyRef: {name: used, key: key}}}]";
    let mut dump = dump::read(&(dump::example() + &secret("used", "c3dvcmRmaXNo") + &secret("unused", "aHVudGVyMg==")));
    let template = dump.objects[0].entry("spec").entry("template").entry("spec");
    let mut container = template.list("containers")[0].clone();
    container.set("env", rollscope_api::yaml::parse_first(env).expect("YAML").value);
    template.set("containers", vec![container].into());
    let scenario = dump::scenario(Rc::new(dump.into_snapshot()), "shop/cart", &[]);
    let has = |masks, masks_names| {
        let (_, text) = through_link(&scenario, masks, masks_names);
        ["hunter2", "c3dvcmRmaXNo", "unused", "checkout", "orders", "fd00", "cart"].map(|word| text.contains(word))
    };
    assert_eq!(has(Masks::default(), false), [false, false, false, false, true, true, true]);
    assert_eq!(has(Masks { secrets: true, variables: true }, false), [false, false, false, false, false, false, true]);
    assert_eq!(has(Masks::default(), true), [false; 7]);
}

/// `tests/compat/dump-1/README.md` says what the samples show.
#[test]
fn the_samples_of_the_first_format_open() {
    let sample = |name: &str| files::read(&files::root().join("tests/compat/dump-1").join(name));
    let linked = link::decode(sample("link.txt").trim().trim_start_matches('#')).expect("the link is intact").into_scenario();
    for scenario in [linked, parse(&sample("checkout.yaml"), None).expect("the file is valid")] {
        assert!(after_a_minute(scenario).ends_with("shop/checkout:2.4.0, 4 Pods, 4 available"));
    }
    let stored: serde_json::Value = serde_json::from_str(&sample("experiment.json")).expect("it is JSON");
    let dump = unpack_dump(stored["dump"].as_str().expect("a text")).expect("the dump is intact");
    let branches: Vec<SavedBranch> = serde_json::from_value(stored["branches"].clone()).expect("the format is still read");
    let mut restoring = Restoring::with_dump(Some(&dump), &branches, 0, 0).expect("the scenarios are valid");
    assert!(restoring.run(&mut || true));
    let experiment = restoring.finish();
    let images = experiment.branches().iter().map(|branch| shown(branch, "shop/checkout").split(", ").nth(1).map(str::to_string));
    assert!(images.flatten().eq(["shop/checkout:2.5.O", "shop/checkout:2.4.0"]));
}
