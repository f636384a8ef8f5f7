//! Plans agree with arithmetic, with their own scenarios, and with a search through all strategies.

use rollscope_cluster::time::SimTime;
use rollscope_plan::answer::{advice, headline};
use rollscope_plan::{Breach, Given, Input, Map, Needed, Nodes, Plan, Room, Run, Runner, StartUp, Survey, parse_span};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::link::decode;
use rollscope_playground::scenario::{self, Scenario};
use rollscope_words::Language::En;

const CHECKOUT: &str = include_str!("../web/src/plan.yaml");
const DUMP: &str = include_str!("plan/dump.yaml");

/// Reads flags as the command does: `ready=30s nodes=4`.
fn given(flags: &str) -> Given {
    let mut given = Given::default();
    for (name, value) in flags.split_whitespace().filter_map(|flag| flag.split_once('=')) {
        match name {
            "ready" => given.ready = Some(StartUp::parse(value).expect(name)),
            "terminate" => given.terminate_ms = Some(parse_span(value).expect(name)),
            "nodes" => given.nodes = Some(Nodes::parse(value).expect(name)),
            "free" => given.free = Room::parse(value).expect(name),
            "timeout" => given.timeout_ms = Some(parse_span(value).expect(name)),
            "available" => given.available = Some(Needed::parse(value).expect(name)),
            "replicas" => given.replicas = Some(value.parse().expect(name)),
            "runs" => given.runs = Some(value.parse().expect(name)),
            _ => panic!("there is no flag {name}"),
        }
    }
    given
}

fn plan(text: &str, flags: &str) -> Plan {
    let input = Input::read(text, "default", En).expect("the text is valid");
    Plan::new(&input, &input.deployments()[0], &given(flags), En).expect("it can be simulated")
}

fn survey(text: &str, flags: &str) -> Survey {
    let mut survey = Survey::new(plan(text, flags));
    let mut runner = Runner::new(&survey.plan);
    (0..survey.plan.units()).for_each(|unit| survey.add(&runner.run(unit)));
    survey
}

fn verdict(survey: &Survey) -> String {
    let diagnosis = survey.tallies[Map::WRITTEN].stuck_seed.and_then(|seed| survey.plan.diagnose(Map::WRITTEN, seed, En));
    headline(survey, Map::WRITTEN, diagnosis.as_ref(), En)
}

fn fastest(survey: &Survey) -> Option<(u32, u32)> {
    survey.plan.map.strategies[survey.fastest()?].pods()
}

fn with_strategy(surge: u32, unavailable: u32) -> String {
    CHECKOUT.replace("maxSurge: 1", &format!("maxSurge: {surge}")).replace("maxUnavailable: 0", &format!("maxUnavailable: {unavailable}"))
}

/// Adds lines to the spec of the Pods, or with two more spaces to the container.
fn with_pod(lines: &str) -> String {
    lines.lines().fold(CHECKOUT.to_string(), |text, line| format!("{text}      {line}\n"))
}

/// Returns the Deployment with a volume that only one node can have, for which the detailed kubelet runs.
fn with_disk() -> String {
    with_pod("  volumeMounts: [{name: data, mountPath: /data}]\nvolumes: [{name: data, persistentVolumeClaim: {claimName: data}}]")
        + "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
}

/// Measures a scenario as the page does, with a history.
fn replay(scenario: Scenario, strategy: usize, seed: u32) -> Run {
    let from = scenario.steps.last().map_or(SimTime::START, |step| step.at);
    let mut experiment = Experiment::from_scenario(scenario);
    experiment.branch_mut().look_ahead(&mut || true);
    Run::of(strategy, seed, &experiment.branch().measure("default/checkout", from).expect("the Deployment exists"))
}

#[test]
fn with_room_and_one_start_up_time_a_rollout_takes_whole_waves() {
    for replicas in [1, 2, 5, 12, 30] {
        let survey = survey(CHECKOUT, &format!("ready=20s replicas={replicas} available=0"));
        assert_eq!(survey.plan.runs, 1, "nothing is random");
        for (strategy, tally) in survey.plan.map.strategies.iter().zip(&survey.tallies) {
            let (surge, unavailable) = strategy.pods().expect("the map has only rolling updates");
            let waves = u64::from(u32::div_ceil(replicas, surge + unavailable));
            let expected = (Some(waves * (20 + 10) * 1_000), replicas - unavailable, replicas + surge.min(replicas - unavailable));
            assert_eq!((tally.takes_ms(), tally.fewest_available, tally.most_pods), expected, "{replicas} replicas, {strategy:?}");
        }
    }
}

#[test]
fn without_room_each_wave_waits_for_old_pods_to_end() {
    let survey = survey(&with_strategy(0, 3), "ready=20s terminate=15s nodes=4 free=0.4cpu");
    assert_eq!((survey.plan.space.room, survey.tallies[Map::WRITTEN].takes_ms()), (Some(12), Some(4 * (15 + 20 + 10) * 1_000)));
    let recreate = CHECKOUT.replace("    rollingUpdate:\n      maxSurge: 1\n      maxUnavailable: 0\n", "    type: Recreate\n");
    let survey = self::survey(&recreate, "ready=20s terminate=15s available=6");
    assert_eq!((survey.tallies[Map::WRITTEN].takes_ms(), survey.breaches(Map::WRITTEN)), (Some(45_000), vec![Breach::Available]));
    let lines: Vec<String> = advice(&survey, En).lines.iter().map(|line| format!("{}{}", line.change.sign(), line.text)).collect();
    assert_eq!(lines[1..4], ["-  type: Recreate", "+  type: RollingUpdate", "+  rollingUpdate:"]);
}

#[test]
fn the_room_is_counted_node_by_node() {
    for (flags, room) in [
        ("nodes=4 free=0.9cpu/2Gi", Some(16)),
        ("nodes=5 free=2cpu/1Gi", Some(22)),
        ("nodes=4x2cpu/8Gi", Some(16)),
        ("nodes=4x2cpu/8Gi free=2cpu", Some(16)),
        ("nodes=4", None),
        ("", None),
    ] {
        assert_eq!(plan(CHECKOUT, flags).space.room, room, "{flags}");
    }
}

#[test]
fn every_run_is_a_scenario_that_a_file_and_a_link_replay_to_the_same_figures() {
    let disk = with_disk();
    for (text, flags) in [(CHECKOUT, "nodes=4 free=0.9cpu/2Gi"), (&disk, "nodes=1 replicas=3")] {
        let plan = plan(text, &format!("ready=25s..70s runs=2 available=2 {flags}"));
        let runs = Runner::new(&plan).run(plan.units() - 1);
        assert_eq!(runs.len(), plan.map.strategies.len());
        for run in runs {
            let file = scenario::parse(&plan.scenario(run.strategy, run.seed, En).to_yaml(), None).expect("the file is valid");
            let link = decode(&plan.link(run.strategy, run.seed, En)).expect("the link is whole").into_scenario();
            assert!(run.takes_ms.is_some_and(|takes_ms| takes_ms < file.until.millis() - 60_000), "the file goes on to the end: {run:?}");
            assert_eq!([file, link].map(|scenario| replay(scenario, run.strategy, run.seed)), [run; 2]);
        }
    }
}

#[test]
fn no_strategy_outside_the_map_is_faster() {
    for flags in [
        "available=10",
        "available=12",
        "available=5 nodes=4 free=0.9cpu",
        "available=11 nodes=5 free=0.5cpu",
        "available=9 nodes=3 free=0",
    ] {
        let flags = format!("ready=40s terminate=30s {flags}");
        let survey = survey(CHECKOUT, &flags);
        let all = (0..=12).flat_map(|surge| (0..=12 - survey.plan.needed).map(move |unavailable| (surge, unavailable))).skip(1);
        let takes_ms = |(surge, unavailable)| {
            let plan = plan(&with_strategy(surge, unavailable), &flags);
            replay(plan.scenario(Map::WRITTEN, 1, En), Map::WRITTEN, 1).takes_ms
        };
        assert_eq!(survey.fastest().and_then(|fastest| survey.tallies[fastest].takes_ms()), all.filter_map(takes_ms).min(), "{flags}");
    }
}

#[test]
fn the_order_of_units_makes_no_difference() {
    let forwards = survey(CHECKOUT, "ready=25s..70s replicas=4 runs=5");
    let mut backwards = Survey::new(forwards.plan.clone());
    (0..forwards.plan.units()).rev().for_each(|unit| backwards.add(&Runner::new(&forwards.plan).run(unit)));
    assert_eq!((backwards.runs(), &backwards), (5, &forwards));
}

#[test]
fn a_limit_on_time_holds_if_95_of_100_runs_keep_it() {
    let mut survey = survey(CHECKOUT, "ready=25s..70s replicas=2 runs=40");
    let times: Vec<u64> = survey.tallies[Map::WRITTEN].completed.iter().map(|(takes_ms, _)| *takes_ms).collect();
    survey.plan.timeout_ms = Some(times[37] + 1);
    assert!(survey.fits(Map::WRITTEN));
    survey.plan.timeout_ms = Some(times[37]);
    assert!(verdict(&survey).ends_with("and 3 of 40 runs take longer."), "{}", verdict(&survey));
}

#[test]
fn each_limit_and_each_obstacle_is_named() {
    let apart = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: checkout}}}]}}";
    let probes = with_pod("  readinessProbe: {tcpSocket: {port: 80}}\n  livenessProbe: {tcpSocket: {port: 80}}");
    let other = CHECKOUT.replace("checkout", "other").replace("replicas: 12", "replicas: 2");
    let quota = format!(
        "{CHECKOUT}---\n{other}---\n{{apiVersion: v1, kind: ResourceQuota, metadata: {{name: team}}, spec: {{hard: {{requests.cpu: 7}}}}}}"
    );
    let secret = with_pod("  env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: url}}}]")
        + "---\n{apiVersion: v1, kind: Secret, metadata: {name: db}}";
    for (text, flags, expected, best) in [
        (CHECKOUT, "ready=50s timeout=5m available=10", "Too slow for the CI job: it waits 5:00, the rollout takes 12:00.", Some((10, 2))),
        (&with_strategy(1, 4), "ready=5s available=10", "Too few stay available: 8 of 12, and you need 10.", Some((10, 2))),
        (
            CHECKOUT,
            "ready=11m replicas=1",
            "Misses its progress deadline of 10:00, so kubectl rollout status fails: 11:00 without progress.",
            None,
        ),
        (CHECKOUT, "ready=5s nodes=4 free=0.4cpu available=11", "Cannot start, because no node has enough cpu left.", Some((0, 1))),
        (CHECKOUT, "ready=5s nodes=2x2cpu", "Cannot start, because no node has enough cpu left.", None),
        (
            &with_pod(apart),
            "ready=5s replicas=3 nodes=3 available=2",
            "Cannot start, because anti-affinity rules out every node.",
            Some((0, 1)),
        ),
        (&quota, "ready=5s available=11", "Cannot start, because new Pods are refused, exceeded quota: team", Some((0, 1))),
        (
            &probes,
            "ready=70s replicas=2",
            "Cannot start, because checkout needs more than 31 s to start, so its liveness probe restarts it.",
            None,
        ),
        (&with_disk(), "ready=5s replicas=1 available=0", "Cannot start, because the volume data is ReadWriteOnce", Some((0, 1))),
        (&with_pod("nodeSelector: {kubernetes.io/arch: arm64}"), "ready=5s replicas=1 nodes=2", "It fits: 0:15", Some((1, 0))),
        (&secret, "replicas=2", "Cannot start, because the Secret db has no key url.", None),
        (CHECKOUT, "replicas=0", "It has no replicas, so there is nothing to roll out.", Some((1, 0))),
    ] {
        let survey = survey(text, flags);
        assert!(verdict(&survey).starts_with(expected), "{flags}: {}", verdict(&survey));
        assert_eq!(fastest(&survey), best, "{flags}");
    }
}

#[test]
fn if_nothing_fits_the_nearest_strategy_and_other_changes_are_named() {
    let full = survey(CHECKOUT, "ready=5s terminate=5s nodes=4 free=0.4cpu");
    assert_eq!(advice(&full, En).title, "Nothing fits. Nearest: 4:00 (11 available, 12 needed).");
    let diagnosis = full.plan.diagnose(Map::WRITTEN, 1, En).expect("it is stuck");
    assert_eq!(diagnosis.scheduler_message.as_deref(), Some("0/4 nodes are available: 4 Insufficient cpu."));
    assert!(diagnosis.remedies.iter().any(|remedy| remedy.label == "Add a node"), "{diagnosis:?}");
    assert_eq!(advice(&survey(CHECKOUT, "ready=50s timeout=30s"), En).details, ["Let the CI job wait at least 1:01."]);
}

#[test]
fn probes_autoscalers_and_limit_ranges_count() {
    let delayed = plan(&with_pod("  readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 40}"), "ready=25s..70s");
    assert_eq!(delayed.ready, StartUp { shortest_ms: 40_000, longest_ms: 70_000 });
    let risky = plan(&with_pod("  readinessProbe: {tcpSocket: {port: 80}}\n  livenessProbe: {tcpSocket: {port: 80}}"), "ready=25s..70s");
    assert!(risky.warnings[0].contains("more than 21 s to start, its liveness probe may restart it"), "{:?}", risky.warnings);
    let autoscaler = "---\n{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {minReplicas: 3, maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: checkout}}}";
    assert_eq!(plan(&(CHECKOUT.replace("  replicas: 12\n", "") + autoscaler), "").replicas, 3);
    let defaults =
        "---\n{apiVersion: v1, kind: LimitRange, metadata: {name: a}, spec: {limits: [{type: Container, defaultRequest: {cpu: 300m}}]}}";
    assert_eq!(plan(&(CHECKOUT.replace("            cpu: 500m\n", "") + defaults), "nodes=2 free=0.7cpu").space.room, Some(16));
}

#[test]
fn a_dump_gives_start_up_times_and_free_room_unless_they_are_given() {
    let measured = plan(DUMP, "");
    assert_eq!((measured.key.as_str(), measured.ready), ("shop/checkout", StartUp { shortest_ms: 28_000, longest_ms: 41_000 }));
    let free_cpu: Vec<Option<i64>> = measured.space.free.iter().map(|free| free.0[0]).collect();
    assert_eq!((free_cpu.len(), free_cpu.into_iter().sum(), measured.space.room), (2, Some(4_000 - 1_200 - 3 * 500), Some(5)));
    assert_eq!(plan(&format!("$ kubectl get deploy,pods,nodes -A -o yaml\n{DUMP}"), ""), measured);
    let overruled = plan(DUMP, "ready=5s free=0");
    assert_eq!((overruled.ready.longest_ms, overruled.space.room), (5_000, Some(3)));
}

#[test]
fn a_bad_image_a_drain_and_a_lost_node_are_tried() {
    let texts = |text: &str, flags: &str| -> Vec<String> {
        let what_ifs = plan(text, &format!("ready=20s terminate=5s nodes=4 available=10 {flags}")).what_ifs(Map::WRITTEN, En);
        assert!(what_ifs.iter().all(|what_if| decode(&what_if.link).is_ok()));
        what_ifs.into_iter().map(|what_if| what_if.text).collect()
    };
    let roomy = texts(&with_strategy(1, 2), "");
    assert_eq!(roomy[0], "10 of 12 stay available. The rollout fails after 10:01, and is not undone.");
    assert_eq!(roomy[1], "9 of 12 stay available, and you need 10. All are back after 0:30.");
    assert!(roomy[2].starts_with("9 of 12 stay available, and you need 10. All are back after 6:"), "{roomy:?}");
    assert!(texts(CHECKOUT, "free=0.4cpu")[2].ends_with("The others do not all come back, because no node has enough cpu left."));
    let budget = |spec: &str| {
        format!(
            "{CHECKOUT}---\n{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: a}}, spec: {{{spec}, selector: {{matchLabels: {{app: checkout}}}}}}}}"
        )
    };
    // A budget counts ready Pods, so it lets the next one go while the last still waits for minReadySeconds.
    assert_eq!(texts(&budget("maxUnavailable: 1"), "")[1], "10 of 12 stay available. All are back after 1:20.");
    assert_eq!(texts(&budget("minAvailable: 12"), "")[1], "12 of 12 stay available. The disruption budget blocks the drain for ever.");
}

#[test]
fn links_hold_no_values_of_secrets() {
    let secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: correct-horse}}";
    for key in ["password", "missing"] {
        let plan = plan(&(with_pod(&format!("  env: [{{name: A, valueFrom: {{secretKeyRef: {{name: db, key: {key}}}}}}}]")) + secret), "");
        let scenario = decode(&plan.link(Map::WRITTEN, 1, En)).expect("the link is whole").into_scenario().to_json();
        assert!(scenario.contains("secretKeyRef") && !scenario.contains("correct-horse"), "{scenario}");
    }
}
