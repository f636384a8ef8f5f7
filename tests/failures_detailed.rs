//! With the detailed kubelet and nodes with capacity, each failure does what its label says, its preview is true, and it can be lifted.

use rollscope_cluster::time::SimTime;
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::failures::{
    ChosenPods, Controller, Failure, ImageFailure, PodFailure, has_free_cpu, in_force, requests_cpu, unused_secret, used_secrets,
};
use rollscope_playground::manifest::Manifest;
use rollscope_playground::series::Sample;
use rollscope_playground::simulation::Done;
use rollscope_playground::what_if::Outcome;
use std::time::Duration;

const WEB: &str = "default/web";
const DETAILED: &str = "kubelet: detailed, nodes: [{count: 3, cpu: 2, memory: 4Gi}]";
const READINESS: &str = "readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}";
const LIVENESS: &str = "livenessProbe: {httpGet: {port: 80}}";

/// Returns an experiment in which three Pods have run for 30 s. The arguments are members of `cluster` and of the container.
fn running(cluster: &str, container: &str) -> Experiment {
    let text = format!(
        "scenario: v1
name: web
about: Three Pods.
cluster: {{{cluster}}}
steps:
- at: 0s
  apply: |
    apiVersion: v1
    kind: Secret
    metadata: {{name: db}}
    stringData: {{password: example}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {{name: web}}
    spec:
      replicas: 3
      selector: {{matchLabels: {{app: web}}}}
      template:
        metadata: {{labels: {{app: web}}}}
        spec: {{containers: [{{name: web, image: \"web:v1\", {container}}}]}}
until: 30s
"
    );
    Experiment::restore(&text).expect("the scenario is valid")
}

fn next_image(failure: ImageFailure) -> Failure {
    Failure::NextImage { deployment: WEB.to_string(), image: "web:v2".to_string(), failure }
}

fn wait(experiment: &mut Experiment, seconds: u64) {
    let until: SimTime = experiment.branch().now() + Duration::from_secs(seconds);
    experiment.branch_mut().seek(until);
}

/// Injects a failure, and returns the preview that it had.
fn inject(experiment: &mut Experiment, failure: &Failure) -> Outcome {
    let draft = Manifest::from("");
    let mut trial = experiment.try_commands(failure.commands(experiment.branch(), &draft));
    trial.run(&mut || true);
    experiment.inject(failure, &draft);
    assert_eq!(trial.refused(), None, "{failure:?}");
    trial.outcome(WEB).expect("the Deployment exists")
}

fn active(experiment: &Experiment) -> Vec<Failure> {
    in_force(experiment.branch(), &["web:v1".to_string(), "web:v2".to_string()])
}

/// Lifts all failures. After the longest back-off the rollout must be complete, and the saved experiment must give the same cluster.
fn assert_recovers(experiment: &mut Experiment) {
    for failure in active(experiment) {
        for command in failure.lift(experiment.branch()) {
            experiment.apply(command);
        }
    }
    assert_eq!(active(experiment), []);
    wait(experiment, 500);
    assert_eq!(progress(experiment), (3, true), "{}", kubectl(experiment, "get pods"));
    assert!(experiment.branch().applied().is_some_and(|manifest| manifest.deployment(WEB, "default").is_some()));
    let mut restored = Experiment::restore(&experiment.branch().to_file("web", "Saved.").to_yaml()).expect("the file is valid");
    restored.branch_mut().seek(experiment.branch().now());
    assert_eq!(restored.branch().cluster().fingerprint(), experiment.branch().cluster().fingerprint());
}

/// Returns the available Pods, and whether the rollout is complete.
fn progress(experiment: &Experiment) -> (u32, bool) {
    let sample = Sample::of(experiment.branch().cluster());
    sample.deployment(WEB).map(|d| (d.available, d.complete)).expect("the Deployment exists")
}

fn kubectl(experiment: &mut Experiment, arguments: &str) -> String {
    experiment.apply(Command::Kubectl(format!("kubectl {arguments}")));
    let Some((_, Done::Kubectl(process))) = experiment.branch().done().last() else { panic!("kubectl {arguments} has not run") };
    process.out.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n")
}

#[test]
fn failing_images_show_their_symptom_until_they_are_lifted() {
    let both = format!("{READINESS}, {LIVENESS}");
    // The last two columns are the Pods that are hit, and whether old Pods are lost.
    let cases = [
        (ImageFailure::PullFails, READINESS, "ImagePullBackOff", 1, false),
        (ImageFailure::Crashes, READINESS, "Back-off restarting failed container", 3, true),
        (ImageFailure::NeverReady, READINESS, "connection refused", 1, false),
        (ImageFailure::Slow, READINESS, "connection refused", 3, false),
        (ImageFailure::OutOfMemory, READINESS, "OOMKilled", 3, true),
        (ImageFailure::Hangs, READINESS, "context deadline exceeded", 3, true),
        (ImageFailure::Hangs, &both, "failed liveness probe, will be restarted", 3, true),
    ];
    for (failure, probes, symptom, hit, loses_pods) in cases {
        let mut experiment = running(DETAILED, probes);
        assert!(!next_image(failure).goes_unnoticed(experiment.branch(), &Manifest::from("")));
        let preview = inject(&mut experiment, &next_image(failure));
        assert_eq!((preview.hit.len(), preview.after.lowest_available < 3), (hit, loses_pods), "{failure:?}");
        wait(&mut experiment, 290);
        let seen = kubectl(&mut experiment, "get pods,events -o json");
        assert!(seen.contains(symptom), "{failure:?} does not show {symptom}");
        assert_eq!(active(&experiment), [Failure::Image("web:v2".to_string(), failure)]);
        assert_recovers(&mut experiment);
    }
}

#[test]
fn without_a_probe_that_notices_an_application_that_does_not_answer_is_ready() {
    let (tcp, startup) = ("readinessProbe: {tcpSocket: {port: 80}}", "startupProbe: {httpGet: {port: 80}, periodSeconds: 2}");
    let cases = [
        (ImageFailure::NeverReady, "", true),
        (ImageFailure::NeverReady, tcp, false),
        (ImageFailure::NeverReady, startup, false),
        (ImageFailure::Slow, "", true),
        (ImageFailure::Slow, READINESS, false),
        (ImageFailure::Hangs, "", true),
        (ImageFailure::Hangs, tcp, true),
        (ImageFailure::Hangs, startup, true),
        (ImageFailure::Hangs, LIVENESS, false),
    ];
    for (failure, probe, expected) in cases {
        let (mut experiment, draft) = (running(DETAILED, probe), Manifest::from(""));
        assert_eq!(next_image(failure).goes_unnoticed(experiment.branch(), &draft), expected, "{failure:?} {probe}");
        let preview = inject(&mut experiment, &next_image(failure));
        let looks_healthy = preview.takes.is_some_and(|takes| takes.as_secs() < 20) && preview.after.lowest_available == 3;
        assert_eq!(looks_healthy, expected, "{failure:?} {probe}");
        assert_eq!(active(&experiment)[0].goes_unnoticed(experiment.branch(), &draft), expected);
    }
}

#[test]
fn an_image_that_fails_from_the_start_is_mended_completely() {
    for (behaviour, failure) in [("oom: 20s", ImageFailure::OutOfMemory), ("hangs: {after: 5s}", ImageFailure::Hangs)] {
        let mut experiment = running(&format!("{DETAILED}, images: {{\"web:v1\": {{{behaviour}}}}}"), &format!("{READINESS}, {LIVENESS}"));
        assert_eq!(active(&experiment), [Failure::Image("web:v1".to_string(), failure)]);
        assert_recovers(&mut experiment);
        assert_eq!(experiment.branch().cluster().kubelets().image_behaviour("web:v1"), Default::default());
    }
}

#[test]
fn an_application_that_needs_a_lock_can_be_slow_too() {
    let mut experiment = running(&format!("{DETAILED}, images: {{\"web:v1\": {{ready: alone}}}}"), READINESS);
    let slow = Failure::Image("web:v1".to_string(), ImageFailure::Slow);
    inject(&mut experiment, &slow);
    assert_eq!(active(&experiment), [slow]);
}

#[test]
fn failures_of_pods_nodes_and_controllers_hit_what_their_preview_says() {
    let pods = |failure| Failure::Pods(ChosenPods { namespace: "default".into(), selector: "app=web".into(), count: Some(2) }, failure);
    let node = || "node-1".to_string();
    // The numbers are the Pods that are hit, and the fewest available ones.
    let cases = [
        (pods(PodFailure::Crash), 2, 1),
        (pods(PodFailure::Unready), 2, 1),
        (pods(PodFailure::Delete), 2, 1),
        (pods(PodFailure::Evict), 2, 1),
        (Failure::NodeDown(node()), 1, 2),
        (Failure::Drained(node()), 1, 2),
        (Failure::Cordoned(node()), 0, 3),
        (Failure::ControllerStopped(Controller::ReplicaSet), 0, 3),
        (Failure::quota("default", 3), 0, 3),
    ];
    for ((failure, hit, fewest), probe) in cases.iter().flat_map(|case| [(case, ""), (case, READINESS)]) {
        let mut experiment = running(DETAILED, probe);
        let preview = inject(&mut experiment, failure);
        assert_eq!((preview.hit.len(), preview.after.lowest_available), (*hit, *fewest), "{failure:?} {probe}");
        wait(&mut experiment, 100);
        assert_recovers(&mut experiment);
    }
}

#[test]
fn a_drain_waits_for_a_disruption_budget() {
    let mut experiment = running(DETAILED, READINESS);
    experiment.apply(Command::Kubectl("kubectl create pdb web --selector=app=web --min-available=3".into()));
    wait(&mut experiment, 1);
    let preview = inject(&mut experiment, &Failure::Drained("node-1".into()));
    assert_eq!((preview.hit.len(), preview.after.lowest_available), (0, 3));
}

#[test]
fn a_deleted_secret_stops_only_pods_that_start_later() {
    let variable = "env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]";
    let mut experiment = running(DETAILED, variable);
    assert_eq!(Vec::from_iter(used_secrets(experiment.branch().cluster(), WEB)), ["db"]);
    let failure = Failure::MissingSecret("default/db".to_string());
    assert!(inject(&mut experiment, &failure).changes_nothing());
    kubectl(&mut experiment, "rollout restart deployment/web");
    wait(&mut experiment, 60);
    assert!(kubectl(&mut experiment, "get pods").contains("CreateContainerConfigError"));
    assert_eq!((progress(&experiment), active(&experiment)), ((3, false), vec![failure]));
    assert_recovers(&mut experiment);
}

#[test]
fn a_revision_that_needs_a_new_secret_waits_for_it() {
    let mut experiment = running(DETAILED, READINESS);
    for expected in ["web-credentials", "web-credentials-2"] {
        let name = unused_secret(experiment.branch().cluster(), WEB);
        let preview = inject(&mut experiment, &Failure::NextSecret { deployment: WEB.to_string(), name });
        assert_eq!((preview.hit.len(), preview.takes), (1, None));
        wait(&mut experiment, 60);
        assert_eq!(active(&experiment), [Failure::MissingSecret(format!("default/{expected}"))]);
        assert_recovers(&mut experiment);
    }
    assert_eq!(used_secrets(experiment.branch().cluster(), WEB).len(), 2, "the second source is added to the first");
}

#[test]
fn filled_nodes_have_no_room_for_pods_that_request_cpu() {
    for resources in ["resources: {requests: {cpu: 250m}}", "resources: {limits: {cpu: 1}}", ""] {
        let mut experiment = running(DETAILED, resources);
        assert_eq!(requests_cpu(experiment.branch().cluster(), WEB), !resources.is_empty());
        if resources.is_empty() {
            let preview = inject(&mut experiment, &Failure::NextWithoutRoom(WEB.to_string()));
            assert_eq!((preview.hit.len(), preview.hit_elsewhere, preview.takes), (1, 0, None));
        } else {
            assert!(inject(&mut experiment, &Failure::NoRoom).changes_nothing());
            kubectl(&mut experiment, "rollout restart deployment/web");
        }
        wait(&mut experiment, 60);
        assert!(kubectl(&mut experiment, "get events").contains("3 Insufficient cpu") && !has_free_cpu(experiment.branch().cluster()));
        assert_eq!((progress(&experiment), active(&experiment)), ((3, false), vec![Failure::NoRoom]));
        assert_recovers(&mut experiment);
    }
}

#[test]
fn failures_that_the_simple_model_cannot_show_are_never_injected() {
    let mut experiment = running("nodes: 3", "envFrom: [{secretRef: {name: absent}}]");
    let before = experiment.branch().to_file("web", "Saved.").to_yaml();
    let secret = Failure::MissingSecret("default/db".to_string());
    for failure in [next_image(ImageFailure::Hangs), next_image(ImageFailure::OutOfMemory), secret, Failure::NoRoom] {
        assert!(!failure.is_simulated(experiment.branch().config()));
        experiment.inject(&failure, &Manifest::from(""));
    }
    assert_eq!((experiment.branch().to_file("web", "Saved.").to_yaml(), active(&experiment)), (before, vec![]));
    assert!(!next_image(ImageFailure::NeverReady).goes_unnoticed(experiment.branch(), &Manifest::from("")));
}
