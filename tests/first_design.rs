//! The first design of Deployments: the order of a takeover, recovery from a crash at every write, and the words that users see.

use rollscope_api::first_design::POD_TEMPLATE_HASH;
use rollscope_api::release::Release;
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::{Process, arguments};
use rollscope_manifest::lint::{LintOptions, find_old_manifest, lint_in};
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::failures::{Failure, ImageFailure};
use rollscope_playground::gallery::Example;
use rollscope_playground::manifest::Manifest;
use rollscope_playground::view::{Snapshot, Subject, detail, sentence_text, snapshot_of};
use rollscope_words::Language;
use std::time::Duration;

const ROLLING: &str = "{rollingUpdate: {maxSurge: 1, maxUnavailable: 1, minReadySeconds: 2}}";

fn template(image: &str) -> String {
    format!("template: {{metadata: {{labels: {{app: web}}}}, spec: {{containers: [{{name: web, image: '{image}'}}]}}}}")
}

fn deployment(image: &str, strategy: &str) -> String {
    let spec = format!("{{replicas: 4, strategy: {strategy}, {}}}", template(image));
    format!("apiVersion: experimental/v1alpha1\nkind: Deployment\nmetadata: {{name: web}}\nspec: {spec}\n")
}

fn config() -> ClusterConfig {
    ClusterConfig { release: Release::Proposal, ..ClusterConfig::default() }
}

fn apply(cluster: &mut Cluster, manifest: &str) {
    let line = "kubectl apply -f -";
    let process = Process::start(cluster, line, &arguments(line).expect("it is a command"), Some(manifest));
    assert_eq!(process.exit, Some(0), "{:?}", process.err);
}

/// Returns a cluster in which a ReplicationController runs four Pods of web:1.
fn with_old_controller() -> Cluster {
    let mut cluster = Cluster::new(&config());
    apply(
        &mut cluster,
        &format!("apiVersion: v1\nkind: ReplicationController\nmetadata: {{name: old}}\nspec: {{replicas: 4, {}}}\n", template("web:1")),
    );
    while cluster.step(SimTime::from_millis(10_000)).is_some() {}
    cluster.take_changes();
    cluster
}

/// Runs until nothing is left to do. Returns all changes, the most Pods and the fewest ready ones after any step.
fn finish(cluster: &mut Cluster) -> (Vec<Change>, usize, usize) {
    let (mut most, mut fewest) = (0, usize::MAX);
    while cluster.step(SimTime::from_millis(600_000)).is_some() {
        let active = || cluster.store().pods().filter(|pod| pod.is_active());
        (most, fewest) = (most.max(active().count()), fewest.min(active().filter(|pod| pod.is_ready()).count()));
    }
    (cluster.take_changes(), most, fewest)
}

/// Returns the ReplicationControllers with their selectors and sizes, and the labels of all Pods.
fn result(cluster: &Cluster) -> Vec<String> {
    let controllers = cluster.store().list(Resource::ReplicaSets).filter_map(|object| Some(object.to_value().get("spec")?.to_json()));
    controllers.chain(cluster.store().pods().map(|pod| format!("{:?} {}", pod.metadata.labels, pod.is_ready()))).collect()
}

#[test]
fn a_takeover_labels_the_template_then_the_pods_then_the_selector_and_the_new_version_starts_at_zero() {
    let mut cluster = with_old_controller();
    apply(&mut cluster, &deployment("web:2", ROLLING));
    let label = |change: &Change| match (&change.old, &change.new) {
        (Some(Object::ReplicaSet(old)), Some(Object::ReplicaSet(new))) if old.spec.template != new.spec.template => Some("template"),
        (Some(Object::ReplicaSet(old)), Some(Object::ReplicaSet(new))) if old.spec.selector != new.spec.selector => Some("selector"),
        (Some(Object::Pod(old)), Some(Object::Pod(new))) if old.metadata.labels != new.metadata.labels => Some("pod"),
        (None, Some(Object::ReplicaSet(new))) if new.spec.replicas == 0 => Some("created at 0"),
        _ => None,
    };
    let writes: Vec<&str> = finish(&mut cluster).0.iter().filter_map(label).collect();
    assert_eq!(writes, ["template", "pod", "pod", "pod", "pod", "selector", "created at 0"]);
}

#[test]
fn a_crash_after_any_write_changes_neither_the_bounds_nor_the_result() {
    for (strategy, most_allowed, fewest_allowed) in [(ROLLING, 5, 3), ("{type: Recreate}", 4, 0)] {
        let mut start = with_old_controller();
        apply(&mut start, &deployment("web:2", strategy));
        let mut undisturbed = start.clone();
        // These are the writes of all components, so they include every write of each controller.
        let writes = finish(&mut undisturbed).0.iter().filter(|change| change.resource != Resource::Events).count() as u32;
        assert!(undisturbed.store().pods().all(|pod| pod.spec.containers()[0].image == "web:2" && pod.is_ready()));
        for (controller, writes) in Controller::all().flat_map(|controller| (0..=writes).map(move |writes| (controller, writes))) {
            let mut cluster = start.clone();
            cluster.inject(&Injection::CrashAfterWrites { controller, writes });
            let (_, most, fewest) = finish(&mut cluster);
            let case = format!("{strategy}: {controller:?} after {writes} writes");
            assert!(most <= most_allowed && fewest >= fewest_allowed, "{case}: {most} Pods, {fewest} ready");
            assert_eq!((result(&cluster), cluster.generated_names()), (result(&undisturbed), 8), "{case}");
        }
    }
}

#[test]
fn a_takeover_loses_no_pod_when_a_controller_is_behind() {
    for controller in Controller::all() {
        let mut cluster = with_old_controller();
        cluster.inject(&Injection::WatchDelay { controller, delay: Duration::from_secs(3) });
        let line = "kubectl scale rc old --replicas=6";
        Process::start(&mut cluster, line, &arguments(line).expect("it is a command"), None);
        apply(&mut cluster, &deployment("web:1", ROLLING));
        finish(&mut cluster);
        let labelled: Vec<bool> = cluster.store().pods().map(|pod| pod.metadata.labels.contains_key(POD_TEMPLATE_HASH)).collect();
        assert_eq!(labelled, [true; 4], "{controller:?}");
    }
}

fn shown(experiment: &Experiment, language: Language) -> Snapshot {
    snapshot_of(experiment.branch(), experiment.branch().steps(), language)
}

#[test]
fn no_moment_of_the_example_speaks_of_replica_sets() {
    let mut experiment = Experiment::restore(Example::find("first-design").expect("it is in the gallery").text).expect("it is valid");
    let mut headlines = Vec::new();
    for step in experiment.branch().actions().to_vec() {
        let moment = experiment.branch().after_step(step);
        experiment.branch_mut().go_to(moment);
        for language in Language::ALL {
            let snapshot = shown(&experiment, language);
            let old = detail(experiment.branch(), &snapshot, &Subject::ReplicaSet("default/web-old".into()), language).expect("it stays");
            let waits: Vec<_> = snapshot.waits.iter().flatten().map(|wait| &wait.sentence).collect();
            let text =
                format!("{:?}", (&snapshot.why, waits, old.kind, old.facts, old.events, old.origin, old.sized, old.yaml)).to_lowercase();
            assert!(!["replicaset", "replica set", "revision", "owner"].iter().any(|word| text.contains(word)), "{text}");
            headlines.extend(snapshot.why.map(|why| sentence_text(&why.headline)));
        }
    }
    for expected in [
        "The replication manager created 10 Pods of v1.",
        "The Deployment controller added pod-template-hash to 10 Pods of v1.",
        "The Deployment controller created v2 with 0 Pods.",
    ] {
        assert!(headlines.iter().any(|headline| headline.replace("web-old", "v1") == expected), "{expected} in {headlines:?}");
    }
}

#[test]
fn the_undo_of_a_stuck_rollout_restores_the_old_template() {
    let changes =
        [("'web:2'", "kubectl set image deployment/web web=web:1"), ("'web:2', args: [\"it's\"]", "kubectl patch deployment/web")];
    for (change, command) in changes {
        let mut experiment = Experiment::new(config());
        let old = deployment("web:1", ROLLING);
        experiment.apply_manifest(Manifest::from(old.as_str()));
        experiment.branch_mut().seek(SimTime::from_millis(10_000));
        let new = Manifest::from(old.replace("'web:1'", change));
        experiment.inject(&Failure::Image("web:2".into(), ImageFailure::PullFails), &new);
        experiment.apply_manifest(new);
        experiment.branch_mut().seek(SimTime::from_millis(60_000));
        let undo = shown(&experiment, Language::En).deployments.remove(0).undo.expect("the rollout is stuck");
        assert!(undo.command.starts_with(command), "{}", undo.command);
        experiment.apply(Command::Kubectl(undo.command));
        experiment.branch_mut().seek(SimTime::from_millis(120_000));
        let end = shown(&experiment, Language::En).deployments.remove(0);
        let sizes: Vec<(&str, u32)> = end.replica_sets.iter().map(|rs| (rs.image.as_str(), rs.available)).collect();
        assert_eq!(sizes, [("web:1", 4), ("web:2", 0)]);
    }
}

#[test]
fn other_releases_offer_the_design_for_its_manifests() {
    let own = deployment("web:1", ROLLING);
    let later = deployment("web:1", "{}").replace("experimental/v1alpha1", "extensions/v1beta1");
    let controller = format!("apiVersion: v1\nkind: ReplicationController\nmetadata: {{name: old}}\nspec: {{{}}}\n", template("web:1"));
    for (manifest, expected) in [
        (own.replace("experimental/v1alpha1", "apps/v1"), Release::Proposal),
        (own, Release::Proposal),
        (later.replace("replicas: 4", "selector: {app: web}"), Release::Proposal),
        (format!("{controller}---\n{later}"), Release::V1_15),
        (controller, Release::Proposal),
    ] {
        assert_eq!(find_old_manifest(Release::NEWEST, &manifest).map(|old| old.release), Some(expected), "{manifest}");
        assert_eq!(find_old_manifest(Release::Proposal, &manifest), None);
        let report = lint_in(Release::Proposal, &manifest, &LintOptions::default());
        assert!(!report.is_refused() && report.not_modelled.is_empty(), "{manifest}{:?}", report.findings);
    }
}
