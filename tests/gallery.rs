//! The scenarios of the page's gallery show what their descriptions promise, and every experiment can be saved and restored.

use rollscope_api::pod::Pod;
use rollscope_cluster::time::SimTime;
use rollscope_playground::command::Command;
use rollscope_playground::experiment::{Experiment, Restoring};
use rollscope_playground::gallery::{Example, LISTED};
use rollscope_playground::scenario::parse;
use rollscope_playground::simulation::Done;
use rollscope_playground::view::{DeploymentView, Snapshot, snapshot};
use rollscope_words::Language;
use std::rc::Rc;

/// Plays a scenario to its end.
fn played(id: &str) -> Experiment {
    let scenario = Example::find(id).expect("the gallery has this scenario").scenario();
    let until = scenario.until;
    let mut experiment = Experiment::from_scenario(scenario);
    experiment.branch_mut().seek(until);
    experiment
}

fn snapshot_at(experiment: &mut Experiment, seconds: u64) -> Snapshot {
    experiment.branch_mut().seek(SimTime::from_millis(seconds * 1_000));
    snapshot(experiment.branch().cluster(), experiment.branch().steps(), Language::En)
}

fn deployment_at(experiment: &mut Experiment, seconds: u64) -> DeploymentView {
    snapshot_at(experiment, seconds).deployments.into_iter().next().expect("there is a Deployment")
}

/// Returns the status and reason of a condition.
fn condition(d: &DeploymentView, kind: &str) -> (String, String) {
    d.conditions.iter().find(|c| c.kind == kind).map(|c| (c.status.clone(), c.reason.clone())).unwrap_or_default()
}

fn is_complete(d: &DeploymentView) -> bool {
    condition(d, "Progressing").1 == "NewReplicaSetAvailable" && d.available == d.replicas && d.pods == d.replicas
}

/// Returns the size of each ReplicaSet, newest revision first.
fn sizes(d: &DeploymentView) -> Vec<u32> {
    d.replica_sets.iter().map(|rs| rs.desired).collect()
}

/// Returns the fewest available Pods and the most Pods between two times, measured every second.
fn extremes(experiment: &mut Experiment, from: u64, to: u64) -> (u32, u32) {
    let all: Vec<DeploymentView> = (from..=to).map(|second| deployment_at(experiment, second)).collect();
    (all.iter().map(|d| d.available).min().unwrap_or(0), all.iter().map(|d| d.pods).max().unwrap_or(0))
}

/// Returns the Pods with an image that ends in `:v2`, and the others.
fn new_and_old_pods(experiment: &mut Experiment, seconds: u64) -> (Vec<Rc<Pod>>, Vec<Rc<Pod>>) {
    experiment.branch_mut().seek(SimTime::from_millis(seconds * 1_000));
    experiment.branch().cluster().store().pods().cloned().partition(|pod| pod.spec.containers()[0].image.ends_with(":v2"))
}

/// Runs kubectl at the present moment, and returns what it prints.
fn kubectl(experiment: &mut Experiment, arguments: &str) -> String {
    experiment.apply(Command::Kubectl(format!("kubectl {arguments}")));
    let Some((_, Done::Kubectl(process))) = experiment.branch().done().last() else { panic!("kubectl {arguments} has not run") };
    assert_eq!(process.exit, Some(0), "{:?}", process.err);
    process.out.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n")
}

/// Checks that after half an hour the rollout has not got beyond its first Pod, and that no old Pod was lost.
fn assert_stays_stuck(experiment: &mut Experiment, replicas: u32) {
    assert_eq!(extremes(experiment, 20, 200), (replicas, replicas + 1));
    let end = deployment_at(experiment, 1_800);
    assert_eq!((sizes(&end), end.replica_sets[0].ready, end.available), (vec![1, replicas], 0, replicas));
}

/// Gives a command after `assert_stays_stuck`, which must complete the rollout. Returns the fewest available Pods on the way.
fn complete_with(experiment: &mut Experiment, command: Command) -> u32 {
    experiment.apply(command);
    let fewest = extremes(experiment, 1_800, 2_100).0;
    assert!(is_complete(&deployment_at(experiment, 2_100)));
    fewest
}

fn patch(deployment: &str, spec: &str) -> Command {
    Command::Kubectl(format!("kubectl patch deployment {deployment} -p '{{\"spec\":{spec}}}'"))
}

const ONE_UNAVAILABLE: &str = r#"{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}"#;

#[test]
fn detailed_versions_replace_simple_ones_in_the_list_but_not_at_their_addresses() {
    for id in ["bad-image", "proportional", "quota", "deadline", "frontend"] {
        let [simple, detailed] = [id, &format!("{id}-detailed")].map(|id| Example::find(id).expect("the address exists"));
        let model = |example: &Example| {
            let config = example.scenario().config;
            (LISTED.contains(example), config.is_detailed(), config.has_capacity())
        };
        assert_eq!([model(simple), model(detailed)], [(false, false, false), (true, true, true)], "{id}");
    }
}

#[test]
fn slow_starter_is_restarted_until_it_gets_a_startup_probe() {
    let mut experiment = played("slow-starter");
    let (new, _) = new_and_old_pods(&mut experiment, 55);
    let runs = &experiment.branch().cluster().kubelets().containers(new[0].metadata.uid)[0].runs;
    assert_eq!((runs[0].signalled_at, runs.len()), (Some(SimTime::from_millis(50_000)), 2));
    let events = kubectl(&mut experiment, &format!("describe pod {}", new[0].metadata.name));
    assert!(events.contains("Container shop failed liveness probe, will be restarted"), "{events}");
    let liveness = events.lines().find(|line| line.contains("Liveness probe failed"));
    assert!(liveness.is_some_and(|line| line.contains("(x3 over")), "{events}");
    assert_stays_stuck(&mut experiment, 3);
    let probe = r#"{"name":"shop","startupProbe":{"httpGet":{"path":"/healthz","port":8080},"failureThreshold":12}}"#;
    assert_eq!(complete_with(&mut experiment, patch("shop", &format!(r#"{{"template":{{"spec":{{"containers":[{probe}]}}}}}}"#))), 3);
}

#[test]
fn missing_secret_blocks_the_container_until_it_is_created() {
    let mut experiment = played("missing-secret");
    let (new, _) = new_and_old_pods(&mut experiment, 60);
    assert!(!new[0].node_name.is_empty());
    assert!(kubectl(&mut experiment, "get pods").contains("CreateContainerConfigError"));
    assert_stays_stuck(&mut experiment, 3);
    let secret = "{apiVersion: v1, kind: Secret, metadata: {name: db-credentials}, stringData: {password: example}}";
    assert_eq!(complete_with(&mut experiment, Command::Apply(format!("---\n{secret}").into())), 3);
}

#[test]
fn volume_held_by_the_old_pod_is_released_by_recreate() {
    let mut experiment = played("volume-held");
    let (new, old) = new_and_old_pods(&mut experiment, 60);
    assert!(!new[0].node_name.is_empty() && new[0].node_name != old[0].node_name);
    assert!(kubectl(&mut experiment, "get events").contains("Multi-Attach error"));
    assert_stays_stuck(&mut experiment, 1);
    assert_eq!(complete_with(&mut experiment, patch("wiki", r#"{"strategy":{"type":"Recreate","rollingUpdate":null}}"#)), 0);
}

#[test]
fn no_room_for_the_surge_needs_an_unavailable_pod() {
    let mut experiment = played("no-room");
    assert_eq!(kubectl(&mut experiment, "get nodes -o jsonpath={.items[*].status.allocatable.cpu}"), "2 2 2");
    let requests = kubectl(&mut experiment, "get pods -o jsonpath={.items[*].spec.containers[*].resources.requests.cpu}");
    assert_eq!(requests, ["1500m"; 4].join(" "));
    assert!(kubectl(&mut experiment, "get events").contains("0/3 nodes are available: 3 Insufficient cpu."));
    assert!(new_and_old_pods(&mut experiment, 21).0[0].node_name.is_empty());
    assert_stays_stuck(&mut experiment, 3);
    assert_eq!(complete_with(&mut experiment, patch("search", ONE_UNAVAILABLE)), 2);
}

#[test]
fn anti_affinity_with_a_pod_on_every_node_needs_an_unavailable_pod() {
    let mut experiment = played("anti-affinity");
    // The scheduler checks for room first, so this reason means that there is some.
    assert!(kubectl(&mut experiment, "get events").contains("0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules."));
    let (new, old) = new_and_old_pods(&mut experiment, 21);
    let mut nodes: Vec<&str> = new.iter().chain(&old).map(|pod| pod.node_name.as_str()).collect();
    nodes[1..].sort_unstable();
    assert_eq!(nodes, ["", "node-1", "node-2", "node-3"]);
    assert_stays_stuck(&mut experiment, 3);
    assert_eq!(complete_with(&mut experiment, patch("cache", ONE_UNAVAILABLE)), 2);
}

#[test]
fn every_command_of_the_gallery_succeeds_unless_it_shows_a_failure() {
    for example in Example::all() {
        let experiment = played(example.id);
        assert!((2..=4).contains(&example.watch.len()), "{} has {} things to watch", example.id, example.watch.len());
        for (input, done) in experiment.branch().done() {
            let Done::Kubectl(process) = done else { continue };
            let may_fail = example.id == "history" && process.line.contains("undo") || example.id.starts_with("deadline");
            assert!(may_fail || process.exit.is_none_or(|exit| exit == 0), "{}: {input:?} {:?}", example.id, process.err);
        }
    }
}

#[test]
fn create_completes_a_new_deployment() {
    assert!(is_complete(&deployment_at(&mut played("create"), 12)));
}

#[test]
fn update_always_has_three_available_pods_and_at_most_four() {
    let mut experiment = played("update");
    assert_eq!(extremes(&mut experiment, 20, 60), (3, 4));
    let end = deployment_at(&mut experiment, 60);
    assert_eq!((is_complete(&end), sizes(&end)), (true, vec![3, 0]));
}

#[test]
fn bad_image_keeps_the_old_pods_and_suggests_undo_before_the_deadline() {
    for id in ["bad-image", "bad-image-detailed"] {
        let mut experiment = played(id);
        let stuck = deployment_at(&mut experiment, 80);
        assert_eq!((stuck.available, sizes(&stuck)), (3, vec![1, 3, 0]));
        let reason = stuck.stuck.expect("the rollout is stuck");
        assert_eq!(reason.title, "1.91 is stuck: the image cannot be pulled.");
        assert_eq!(reason.details, "1.9.1 keeps serving. Kubernetes does not roll back by itself.");
        let undo = stuck.undo.expect("there is an earlier revision");
        assert_eq!((undo.command.as_str(), undo.version.as_str()), ("kubectl rollout undo deployment/nginx-deployment", "1.9.1"));
        let end = deployment_at(&mut experiment, 105);
        assert_eq!((is_complete(&end), end.replica_sets[0].revision, sizes(&end)), (true, 4, vec![3, 0, 0]));
        assert_eq!(extremes(&mut experiment, 60, 110).0, 3);
        assert_eq!(deployment_at(&mut experiment, 89).replica_sets[1].revision, 2);
    }
}

#[test]
fn proportional_adds_replicas_to_both_replica_sets() {
    for id in ["proportional", "proportional-detailed"] {
        let mut experiment = played(id);
        assert_eq!(sizes(&deployment_at(&mut experiment, 39)), [5, 8]);
        assert_eq!(sizes(&deployment_at(&mut experiment, 50)), [7, 11]);
    }
}

#[test]
fn pause_starts_no_rollout_until_the_deployment_is_resumed() {
    let mut experiment = played("pause");
    let paused = deployment_at(&mut experiment, 39);
    assert_eq!((paused.paused, sizes(&paused)), (true, vec![3]));
    let end = deployment_at(&mut experiment, 70);
    assert_eq!((is_complete(&end), sizes(&end)), (true, vec![3, 0]));
}

#[test]
fn quota_that_is_raised_helps_only_at_the_next_retry() {
    for id in ["quota", "quota-detailed"] {
        let mut experiment = played(id);
        assert_eq!(condition(&deployment_at(&mut experiment, 10), "ReplicaFailure"), ("True".into(), "FailedCreate".into()));
        assert_eq!(condition(&deployment_at(&mut experiment, 40), "Progressing").1, "ProgressDeadlineExceeded");
        // The quota is raised at 60 s.
        assert_eq!(deployment_at(&mut experiment, 65).pods, 2);
        assert_eq!(deployment_at(&mut experiment, 200).available, 3);
        let [before, after] = [30, 36].map(|second| deployment_at(&mut experiment, second));
        assert_eq!([&before, &after].map(|d| condition(d, "Progressing").0), ["True", "False"]);
        assert_eq!((after.pods, after.available, sizes(&after)), (before.pods, before.available, sizes(&before)));
    }
}

#[test]
fn deadline_is_reported_but_does_not_stop_the_rollout() {
    for id in ["deadline", "deadline-detailed"] {
        let mut experiment = played(id);
        let late = deployment_at(&mut experiment, 42);
        assert_eq!(condition(&late, "Progressing"), ("False".into(), "ProgressDeadlineExceeded".into()));
        assert_eq!(late.available, 3);
        assert!(is_complete(&deployment_at(&mut experiment, 220)));
        assert_eq!([40, 42].map(|second| condition(&deployment_at(&mut experiment, second), "Progressing").0), ["True", "False"]);
    }
}

#[test]
fn recreate_never_has_pods_of_two_versions() {
    let mut experiment = played("recreate");
    assert_eq!(extremes(&mut experiment, 20, 60).0, 0);
    for second in 20..60 {
        let d = deployment_at(&mut experiment, second);
        assert!(d.floor.is_none() && d.replica_sets.iter().filter(|rs| !rs.pods.is_empty()).count() <= 1, "{second}: {d:?}");
    }
    assert!(is_complete(&deployment_at(&mut experiment, 60)));
}

#[test]
fn min_ready_has_pods_that_are_ready_but_not_available_yet() {
    let mut experiment = played("min-ready");
    let new = &deployment_at(&mut experiment, 36).replica_sets[0];
    assert!(new.ready > new.available);
    assert!(is_complete(&deployment_at(&mut experiment, 120)));
}

#[test]
fn frontend_has_between_23_available_and_28_pods() {
    for id in ["frontend", "frontend-detailed"] {
        let mut experiment = played(id);
        assert_eq!(extremes(&mut experiment, 30, 140), (23, 28));
        assert!(is_complete(&deployment_at(&mut experiment, 140)));
        // The first new Pod is ready after 2 s, and available 5 s later.
        assert_eq!([31, 36, 38].map(|second| sizes(&deployment_at(&mut experiment, second))[1] < 23), [false, false, true]);
        assert_eq!(sizes(&deployment_at(&mut experiment, 31)), [5, 23]);
        let first_screen = deployment_at(&mut experiment, 50);
        assert_eq!((sizes(&first_screen), first_screen.available, first_screen.terminating), (vec![13, 15], 23, 0));
        assert_eq!([82, 84].map(|second| is_complete(&deployment_at(&mut experiment, second))), [false, true]);
    }
}

#[test]
fn rollover_stops_the_second_version_when_the_third_begins() {
    let mut experiment = played("rollover");
    let (second, third) = (sizes(&deployment_at(&mut experiment, 43)), sizes(&deployment_at(&mut experiment, 46)));
    assert!(second[0] < 25 && second[1] > 0, "{second:?}");
    assert!(third.len() == 3 && third[1] <= second[0], "{third:?}");
    let (fewest, most) = extremes(&mut experiment, 30, 160);
    assert!(fewest >= 23 && most <= 28, "{fewest} {most}");
    assert_eq!(sizes(&deployment_at(&mut experiment, 160)), [25, 0, 0]);
}

#[test]
fn adoption_keeps_the_pods_of_the_deleted_deployment() {
    let mut experiment = played("adoption");
    let names = |d: &DeploymentView| -> Vec<String> { d.replica_sets[0].pods.iter().map(|pod| pod.name.to_string()).collect() };
    let (before, after) = (deployment_at(&mut experiment, 14), deployment_at(&mut experiment, 45));
    assert!(snapshot_at(&mut experiment, 20).deployments.is_empty());
    assert_eq!((names(&after), after.replica_sets.len(), after.available), (names(&before), 1, 3));
}

#[test]
fn history_with_a_limit_of_zero_leaves_nothing_to_undo() {
    let mut experiment = played("history");
    assert_eq!(sizes(&deployment_at(&mut experiment, 28)), [2, 0, 0]);
    assert_eq!(sizes(&deployment_at(&mut experiment, 55)), [2, 0, 0]);
    assert_eq!(sizes(&deployment_at(&mut experiment, 66)), [2]);
    experiment.branch_mut().seek(SimTime::from_millis(80_000));
    let undo = experiment.branch().done().last().map(|(_, done)| done);
    assert!(matches!(undo, Some(Done::Kubectl(process)) if process.exit == Some(1)), "{undo:?}");
}

#[test]
fn a_saved_scenario_gives_the_same_experiment() {
    for example in Example::all() {
        let mut experiment = played(example.id);
        let text = experiment.branch().to_file(example.id, example.about).to_yaml();
        assert!(text.starts_with("scenario: v1\n"), "{text}");
        let scenario = parse(&text, Some(example.id)).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert!(scenario.until >= experiment.branch().played_until());
        let until = experiment.branch().played_until();
        let mut restored = Experiment::from_scenario(scenario);
        restored.branch_mut().seek(until);
        experiment.branch_mut().seek(until);
        assert_eq!(restored.branch().cluster().fingerprint(), experiment.branch().cluster().fingerprint(), "{}", example.id);
    }
}

#[test]
fn manifests_that_cannot_be_a_yaml_block_are_saved_unchanged() {
    let mut experiment = played("create");
    let manifests =
        ["  indented: first\n", "a: 1\r\nb: 2", "\n\nx: \"\u{7}\"", "tab:\t1\n\n\n", "# only a comment", "trailing: \n   \n", "é: 汉字 😀"];
    for manifest in manifests {
        experiment.apply(Command::Apply(manifest.into()));
    }
    let about = "With: # \"special\" characters.";
    let scenario = parse(&experiment.branch().to_file("saved", about).to_yaml(), Some("saved")).expect("the saved file is valid");
    assert_eq!((scenario.steps.as_slice(), scenario.about.as_str()), (experiment.branch().inputs(), about));
}

#[test]
fn all_branches_are_restored_at_the_moment_where_they_were_left() {
    let mut experiment = played("update");
    experiment.branch_mut().seek(SimTime::from_millis(24_000));
    experiment.fork();
    experiment.fork();
    experiment.drop_branch(1);
    experiment.fork();
    experiment.drop_branch(2);
    experiment.branch_mut().seek(SimTime::from_millis(50_000));
    experiment.branch_mut().step_back();
    experiment.switch(0);
    experiment.branch_mut().step_forward();
    let saved: Vec<_> = experiment.branches().iter().map(|branch| branch.to_saved("update", "Update.")).collect();
    let mut restoring = Restoring::new(&saved, experiment.current(), experiment.branches_created()).expect("the saved branches are valid");
    // The page restores branches in slices to stay responsive.
    let twenty_steps = || {
        let mut steps = 0;
        move || {
            steps += 1;
            steps < 20
        }
    };
    let mut slices = 1;
    while !restoring.run(&mut twenty_steps()) {
        slices += 1;
    }
    let mut restored = restoring.finish();
    assert!(slices > 4, "there were only {slices} slices");
    assert_eq!((restored.current(), restored.branches().len()), (0, 2));
    for (new, old) in restored.branches().iter().zip(experiment.branches()) {
        assert_eq!((new.number(), new.now(), new.moment()), (old.number(), old.now(), old.moment()));
        assert_eq!(new.forked_at(), old.forked_at());
        assert_eq!(new.cluster().fingerprint(), old.cluster().fingerprint());
        assert_eq!(new.played_until(), old.played_until());
    }
    restored.fork();
    assert_eq!(restored.branch().number(), 5, "the number of a deleted branch is used again");
}
