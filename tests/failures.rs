//! Failures of real manifests: what fails, how, and what remains once the failure is lifted.

use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::kubelet::MainContainer;
use rollscope_cluster::time::SimTime;
use rollscope_playground::chart::chart;
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::failures::{ChosenPods, Failure, ImageFailure, PodFailure, in_force, pod_selector};
use rollscope_playground::manifest::Manifest;
use rollscope_playground::series::Sample;
use rollscope_playground::view::{sentence_text, snapshot};
use rollscope_words::Language;

const MANIFEST: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: notifier}
spec:
  replicas: 3
  selector: {matchLabels: {app: notifier}}
  template:
    metadata: {labels: {app: notifier}}
    spec: {containers: [{name: notifier, image: \"notifier:0.9.1\", readinessProbe: {tcpSocket: {port: 80}}}]}
";
const FAILURES: [ImageFailure; 4] = [ImageFailure::PullFails, ImageFailure::Crashes, ImageFailure::Slow, ImageFailure::NeverReady];

fn seek(experiment: &mut Experiment, seconds: u64) {
    experiment.branch_mut().seek(SimTime::from_millis(seconds * 1_000));
}

/// Returns the available Pods of the Deployment `notifier`, and those of each version, oldest first.
fn pods(experiment: &Experiment) -> (u32, Vec<(String, u32)>) {
    let sample = Sample::of(experiment.branch().cluster());
    let deployment = sample.deployment("default/notifier").expect("the Deployment exists");
    (deployment.available, deployment.replica_sets.iter().map(|rs| (rs.version.clone(), rs.pods)).collect())
}

#[test]
fn an_image_that_fails_before_it_is_ready_takes_no_old_pod_away() {
    let (old, new) = (Manifest::from(MANIFEST), Manifest::from(MANIFEST.replace("0.9.1", "0.9.2")));
    let image = "notifier:0.9.2".to_string();
    for (failure, is_applied_first) in FAILURES.into_iter().flat_map(|failure| [(failure, false), (failure, true)]) {
        let mut experiment = Experiment::new(ClusterConfig::default());
        experiment.apply_manifest(old.clone());
        seek(&mut experiment, 30);
        let failure = Failure::Image(image.clone(), failure);
        if is_applied_first {
            experiment.apply_manifest(new.clone());
        }
        experiment.inject(&failure, &new);
        if !is_applied_first {
            experiment.apply_manifest(new.clone());
        }
        for at in 31..90 {
            seek(&mut experiment, at);
            assert_eq!(pods(&experiment), (3, vec![("0.9.1".into(), 3), ("0.9.2".into(), 1)]), "{failure:?} at {at} s");
        }
        assert_eq!(in_force(experiment.branch(), std::slice::from_ref(&image)), std::slice::from_ref(&failure));
    }
}

#[test]
fn a_lifted_failure_leaves_the_image_as_it_was() {
    let manifest = Manifest::from(MANIFEST);
    let image = "notifier:0.9.1".to_string();
    for second in FAILURES {
        let mut experiment = Experiment::new(ClusterConfig::default());
        experiment.apply_manifest(manifest.clone());
        seek(&mut experiment, 30);
        assert_eq!(pods(&experiment).0, 3);
        let before = experiment.branch().cluster().kubelets().image_behaviour(&image);
        for failure in FAILURES.into_iter().chain([second]) {
            experiment.inject(&Failure::Image(image.clone(), failure), &manifest);
            assert_ne!(experiment.branch().cluster().kubelets().image_behaviour(&image), before, "{failure:?}");
        }
        let failure = Failure::Image(image.clone(), second);
        assert_eq!(in_force(experiment.branch(), std::slice::from_ref(&image)), std::slice::from_ref(&failure));
        for command in failure.lift(experiment.branch()) {
            experiment.apply(command);
        }
        assert_eq!(experiment.branch().cluster().kubelets().image_behaviour(&image), before);
        assert_eq!(in_force(experiment.branch(), std::slice::from_ref(&image)), []);
    }
}

/// The application comes after a proxy that is ready sooner.
const WITH_SIDECAR: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: billing}
spec:
  replicas: 3
  selector: {matchLabels: {app: billing}}
  template:
    metadata: {labels: {app: billing}}
    spec:
      containers:
      - {name: proxy, image: \"proxy:2.14\", readinessProbe: {tcpSocket: {port: 81}, periodSeconds: 5}}
      - {name: billing, image: \"billing:v1\", startupProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 20}}
";

#[test]
fn pods_behave_as_their_main_container() {
    for (main_container, expected) in [(MainContainer::First, ["2.14", "proxy:2.14"]), (MainContainer::Named, ["v1", "billing:v1"])] {
        let mut experiment = Experiment::new(ClusterConfig { main_container, ..ClusterConfig::default() });
        experiment.apply_manifest(WITH_SIDECAR.into());
        let available = [19, 22].map(|at| {
            seek(&mut experiment, at);
            Sample::of(experiment.branch().cluster()).deployments[0].available
        });
        assert_eq!(available, [0, 3], "the Pods are ready when their slowest container is");
        let restored = Experiment::restore(&experiment.branch().to_file("a", "b").to_yaml()).expect("the file is valid");
        for experiment in [&experiment, &restored] {
            let view = snapshot(experiment.branch().cluster(), experiment.branch().steps(), Language::En);
            let rs = &view.deployments[0].replica_sets[0];
            assert_eq!([&rs.version, &rs.image], expected);
        }
        experiment.inject(&Failure::Image("billing:v1".to_string(), ImageFailure::PullFails), &Manifest::from(WITH_SIDECAR));
        experiment.apply(Command::Kubectl("kubectl rollout restart deployment/billing".to_string()));
        seek(&mut experiment, 100);
        let is_complete = Sample::of(experiment.branch().cluster()).deployments[0].complete;
        assert_eq!(is_complete, main_container == MainContainer::First, "only the main container's image counts");
    }
}

#[test]
fn failures_of_pods_spare_those_of_helm_test() {
    let test = "apiVersion: v1\nkind: Pod\nmetadata: {name: a-test, labels: {app: notifier}}\nspec: {containers: [{name: curl, image: curl}]}\n---\n";
    let mut experiment = Experiment::new(ClusterConfig::default());
    experiment.apply_manifest(format!("{test}{MANIFEST}").into());
    seek(&mut experiment, 30);
    let selector = pod_selector(experiment.branch().cluster(), "default/notifier", None).expect("the Deployment exists");
    let pods = ChosenPods { namespace: "default".to_string(), selector, count: Some(1) };
    experiment.inject(&Failure::Pods(pods, PodFailure::Delete), &Manifest::from(MANIFEST));
    assert_eq!(Sample::of(experiment.branch().cluster()).deployments[0].pods, 2);
    assert!(experiment.branch().cluster().store().pod("default/a-test").is_some_and(|pod| pod.is_active()));
}

#[test]
fn after_a_failed_pull_the_kubelet_says_when_it_tries_again() {
    let manifest = Manifest::from(MANIFEST);
    let mut experiment = Experiment::new(ClusterConfig::default());
    let failure = Failure::Image("notifier:0.9.1".to_string(), ImageFailure::PullFails);
    experiment.inject(&failure, &manifest);
    experiment.apply_manifest(manifest);
    let stuck = |experiment: &Experiment| {
        let view = snapshot(experiment.branch().cluster(), experiment.branch().steps(), Language::En);
        (view.deployments[0].stuck.clone().expect("no Pod runs"), view.waits[0][0].clone())
    };
    // It tries at 1, 11, 31 and 71 s.
    seek(&mut experiment, 40);
    assert_eq!(stuck(&experiment).0.title, "0.9.1 is stuck: the image cannot be pulled.");
    for command in failure.lift(experiment.branch()) {
        experiment.apply(command);
    }
    let (stuck, wait) = stuck(&experiment);
    assert_eq!((stuck.title.as_str(), stuck.ends_by_itself), ("The image of 0.9.1 works again.", true));
    assert_eq!(stuck.details, "The kubelet tries it at 1:11, because each failure has doubled the delay.");
    assert!(sentence_text(&wait.sentence).ends_with("the kubelet tries it at 1:11.") && !wait.stuck);
    assert!(!experiment.branch().awaits_controllers());
    seek(&mut experiment, 82);
    assert_eq!(pods(&experiment).0, 3);
}

#[test]
fn a_quota_without_room_stops_the_next_rollout() {
    let mut experiment = Experiment::new(ClusterConfig::default());
    experiment.apply_manifest(MANIFEST.into());
    seek(&mut experiment, 30);
    let outcomes = |pods: u32| {
        let quota = Failure::quota("default", pods).commands(experiment.branch(), &Manifest::from(MANIFEST));
        let mut trial = experiment.try_commands(quota);
        trial.run(&mut || true);
        let mut next = trial.then(experiment.branch().next_rollout("default/notifier"));
        next.run(&mut || true);
        [trial, next].map(|trial| trial.outcome("default/notifier").expect("the Deployment exists"))
    };
    for (pods, is_complete) in [(3, false), (4, true)] {
        let [quota, next] = outcomes(pods);
        assert!(quota.changes_nothing(), "{quota:?}");
        assert_eq!(next.takes.is_some(), is_complete, "a quota of {pods}");
    }
}

#[test]
fn stage_and_chart_agree_on_the_new_version_while_a_quota_stops_it() {
    let mut experiment = Experiment::new(ClusterConfig::default());
    experiment.apply_manifest(MANIFEST.into());
    let set_image = |experiment: &mut Experiment, at: u64, version: &str| {
        seek(experiment, at);
        experiment.apply(Command::Kubectl(format!("kubectl set image deployment/notifier notifier=notifier:{version}")));
    };
    set_image(&mut experiment, 30, "0.9.2");
    seek(&mut experiment, 60);
    experiment.inject(&Failure::quota("default", 3), &Manifest::from(MANIFEST));
    set_image(&mut experiment, 61, "0.9.3");
    let new_versions = |experiment: &mut Experiment, at: u64| {
        seek(experiment, at);
        let branch = experiment.branch();
        let stage = snapshot(branch.cluster(), branch.steps(), Language::En).deployments.remove(0).replica_sets;
        let on_stage = stage.into_iter().find(|rs| rs.is_new && !rs.pods.is_empty()).map(|rs| rs.version);
        let chart = chart(branch.samples(), "default/notifier");
        let row = chart.times.partition_point(|time| *time <= branch.now().millis()) - 1;
        (on_stage, chart.new_band(row).map(|band| chart.bands[band].version.clone()))
    };
    let version = |version: &str| Some(version.to_string());
    assert_eq!(new_versions(&mut experiment, 59), (version("0.9.2"), version("0.9.2")));
    assert_eq!(new_versions(&mut experiment, 70), (None, None), "0.9.3 is new and has no Pod");
}
