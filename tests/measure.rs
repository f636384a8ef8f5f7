//! The figures of a run, against sums that can be checked by hand, with and without history.

use rollscope_cluster::time::SimTime;
use rollscope_playground::command::Input;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::measure::{Measurement, Stuck, Until, measure};
use rollscope_playground::scenario::{Scenario, parse};
use rollscope_playground::simulation::Simulation;
use rollscope_words::Language;
use std::time::Duration;

const WEB: &str = "default/web";
const CHANGE: SimTime = SimTime(60_000_000_000);
const NEW_IMAGE: &str = "run: kubectl set image deployment/web web=web:2";
const ONE_BY_ONE: &str = "strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}";
const RECREATE: &str = "strategy: {type: Recreate}";
const STEADY: &str = "images: {'web:1': {terminate: 4s}, 'web:2': {ready: 10s}}";

/// Four Pods of 250m and 1Mi with a Service, and a change at 1:00.
fn scenario(cluster: &str, spec: &str, change: &str) -> Scenario {
    let text = format!(
        "scenario: v1\nname: a\nabout: A.\ncluster: {{{cluster}}}\nuntil: 60s\nsteps:\n- at: 0s\n  apply: |\n    apiVersion: apps/v1\n    \
         kind: Deployment\n    metadata: {{name: web}}\n    spec: {{replicas: 4, selector: {{matchLabels: {{app: web}}}}, {spec},\n      \
         template: {{metadata: {{labels: {{app: web}}}},\n        \
         spec: {{containers: [{{name: web, image: 'web:1', resources: {{requests: {{cpu: 250m, memory: 1Mi}}}}}}]}}}}}}\n\
         - at: 0s\n  run: kubectl expose deployment web --port=80\n- at: 60s\n  {change}\n"
    );
    parse(&text, None).expect("the scenario is valid")
}

fn run(scenario: &Scenario, until: Until) -> (Measurement, Option<Stuck>) {
    let mut simulation = Simulation::new(&scenario.config);
    let (before, changes): (Vec<Input>, Vec<Input>) = scenario.steps.iter().cloned().partition(|input| input.at < CHANGE);
    measure(&mut simulation, WEB, &before, Until::COMPLETE);
    while simulation.step(CHANGE).is_some() {}
    let measured = measure(&mut simulation, WEB, &changes, until).expect("the Deployment exists");
    (measured, Stuck::of(&simulation.cluster, WEB, simulation.limit()))
}

fn seconds(seconds: u64) -> Duration {
    Duration::from_secs(seconds)
}

#[test]
fn four_waves_of_ten_seconds_take_forty_and_need_room_for_two_more_pods() {
    let (measured, stuck) = run(&scenario(STEADY, ONE_BY_ONE, NEW_IMAGE), Until::COMPLETE);
    assert_eq!((measured.takes(), measured.late_at, stuck), (Some(seconds(40)), None, None));
    assert_eq!((measured.fewest_available, measured.most_pods, measured.most_with_terminating), (Some(4), 5, 6));
    assert_eq!((measured.requested_before, measured.extra()), ([1_000, 4 << 20], [500, 2 << 20]));
    assert_eq!(measured.longest_without_progress, seconds(10));
    assert!(measured.until < CHANGE + seconds(50), "it ends when the last old Pod is gone, not at {}", measured.until);
}

#[test]
fn recreate_needs_no_room_and_has_no_pod_while_the_old_ones_stop_and_the_new_ones_start() {
    let (measured, _) = run(&scenario(STEADY, RECREATE, NEW_IMAGE), Until::COMPLETE);
    assert_eq!((measured.takes(), measured.extra()), (Some(seconds(14)), [0, 0]));
    assert_eq!((measured.lowest_available, measured.lowest_at, measured.lowest_for), (0, CHANGE, seconds(14)));
    assert!(measured.failed_requests.is_some_and(|failed| failed >= 1_000), "100 a second fail: {:?}", measured.failed_requests);
}

#[test]
fn a_pod_whose_containers_have_ended_takes_no_room() {
    let (measured, _) = run(&scenario("kubelet: detailed", RECREATE, NEW_IMAGE), Until::COMPLETE);
    assert_eq!((measured.most_with_terminating, measured.most_taking_room, measured.extra()), (8, 4, [0, 0]));
}

#[test]
fn a_pod_that_becomes_ready_is_progress_before_it_is_available() {
    let (measured, _) = run(&scenario(STEADY, &format!("minReadySeconds: 7, {ONE_BY_ONE}"), NEW_IMAGE), Until::COMPLETE);
    assert_eq!(measured.longest_without_progress, seconds(10), "not 10 s + 7 s");
}

#[test]
fn a_branch_has_the_same_figures_as_a_run_without_history() {
    let random = "seed: 7, images: {'web:1': {terminate: 0s}, 'web:2': {ready: 2s..40s}}";
    let cases = [
        (random, "minReadySeconds: 5", NEW_IMAGE, Until::COMPLETE),
        (random, RECREATE, NEW_IMAGE, Until::COMPLETE),
        ("kubelet: detailed", ONE_BY_ONE, NEW_IMAGE, Until::COMPLETE),
        (STEADY, ONE_BY_ONE, "inject: {node: node-1, state: down}", Until::REST),
    ];
    for (cluster, spec, change, until) in cases {
        let scenario = scenario(cluster, spec, change);
        let (without_history, _) = run(&scenario, until);
        let mut experiment = Experiment::from_scenario(scenario);
        experiment.branch_mut().look_ahead(&mut || true);
        let of_branch = experiment.branch().measure(WEB, CHANGE).expect("the Deployment exists");
        // The runs end at different times, and one that stays at its lowest stays there for longer.
        let lowest_for = if of_branch.lowest_available == 4 { without_history.lowest_for } else { of_branch.lowest_for };
        assert_eq!(Measurement { until: without_history.until, lowest_for, ..of_branch }, without_history, "{cluster}, {spec}, {change}");
        assert!(of_branch.takes().is_some_and(|takes| takes > Duration::ZERO));
    }
}

#[test]
fn a_run_that_does_not_complete_says_why() {
    let cases = [
        ("images: {'web:2': {pull: fails}}", ONE_BY_ONE, "image", "the image cannot be pulled"),
        ("images: {'web:2': {ready: never}}", ONE_BY_ONE, "not-ready", "its Pods do not become ready"),
        ("images: {'web:2': {start: 1s, ready: never, crash: 2s}}", ONE_BY_ONE, "crash", "its container keeps crashing"),
        ("nodes: [{cpu: 1, memory: 1Gi}]", ONE_BY_ONE, "no-node", "no node has enough cpu left"),
        (STEADY, ONE_BY_ONE, "paused", "the Deployment is paused"),
    ];
    for (cluster, spec, code, clause) in cases {
        let change =
            if code == "paused" { NEW_IMAGE.replace("run:", "run: kubectl rollout pause deploy/web &&") } else { NEW_IMAGE.into() };
        let (measured, stuck) = run(&scenario(cluster, spec, &change), Until { patience: seconds(700), ..Until::COMPLETE });
        let stuck = stuck.expect("it is stuck");
        assert_eq!((stuck.code(), stuck.describe(Language::En).as_str()), (code, clause));
        assert_eq!((measured.takes(), measured.longest_without_progress), (None, seconds(700)), "{code}");
        assert_eq!(measured.late_at, (code != "paused").then_some(CHANGE + seconds(601)), "{code}");
    }
}
