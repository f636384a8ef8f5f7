//! Past a limit, everything stops at once and names it. Below the limits, cost grows in proportion.

use crate::files;
use rollscope_api::limits::{self, Limits};
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;
use rollscope_playground::chart::chart;
use rollscope_playground::command::{Command, Input};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::forecast::forecast;
use rollscope_playground::lesson;
use rollscope_playground::limits::{Limit, LimitMet};
use rollscope_playground::link::decode;
use rollscope_playground::manifest::Manifest;
use rollscope_playground::scenario::{Scenario, account, parse, trace, trace_and_simulation};
use rollscope_playground::view::thousands;

const SMALL: Limits = Limits { pods: 100, detailed_pods: 50, work: 20_000 };
const CRASH: &str = r#"{images: {"web:1": {crash: 5s}, "bad:1": {pull: fails}}}"#;

fn seconds(seconds: u64) -> SimTime {
    SimTime::from_millis(seconds * 1_000)
}

fn kubectl(line: &str) -> Command {
    Command::Kubectl(format!("kubectl {line}"))
}

fn create(name: &str, replicas: u32) -> String {
    format!("create deployment {name} --image=web:1 --replicas={replicas}")
}

/// Returns a scenario with a command every five seconds.
fn scenario(cluster: &str, lines: &[String], until: &str, limits: Limits) -> Scenario {
    let text = format!("scenario: v1\nname: a\nabout: a\ncluster: {cluster}\nsteps: []\nuntil: {until}");
    let empty = parse(&text, None).expect("the scenario is valid");
    let steps = (0..).zip(lines).map(|(index, line)| Input { at: seconds(5 * index), command: kubectl(line) }).collect();
    Scenario { steps, config: ClusterConfig { limits, ..empty.config.clone() }, ..empty }
}

fn played(scenario: &Scenario) -> Experiment {
    let mut experiment = Experiment::from_scenario(scenario.clone());
    experiment.branch_mut().seek(scenario.until);
    experiment
}

/// Returns the limit that a scenario meets, after checking that the account, the trace and an experiment agree on it.
fn limit_of(scenario: &Scenario) -> Option<LimitMet> {
    let mut account = account(scenario);
    while account.next_second().is_some() {}
    let experiment = played(scenario);
    assert_eq!(experiment.branch().limit_here(), account.limit());
    let has_line = trace(scenario).lines().last().is_some_and(|line| line.contains("\"limit\":"));
    assert_eq!(has_line, account.limit().is_some());
    account.limit()
}

#[test]
fn each_way_to_ask_for_too_many_pods_is_stopped_before_they_exist() {
    let surge = r#"patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":5000,"maxUnavailable":0}}}}'"#;
    let stuck = ["set image deployment/web web=bad:1", "scale deployment/web --replicas=11"];
    let sidecars = "create deployment web --image=a --image=b --image=c --image=d --replicas=80";
    let cases = [
        ("one Deployment", "{}", vec![create("web", 999_999)], Limit::Pods, 999_999, 0),
        ("the largest number", "{}", vec![create("web", i32::MAX as u32)], Limit::Pods, i32::MAX as u64, 0),
        ("several that add up", "{}", ["a", "b", "c"].map(|name| create(name, 40)).into(), Limit::Pods, 120, 10),
        ("the detailed kubelet", "{kubelet: detailed}", vec![create("web", 51)], Limit::DetailedPods, 51, 0),
        ("containers", "{}", vec![sidecars.into()], Limit::Containers, 320, 0),
        (
            "scaling with a huge surge",
            CRASH,
            vec![create("web", 10), surge.into(), stuck[0].into(), stuck[1].into()],
            Limit::Pods,
            5_011,
            15,
        ),
    ];
    for (name, cluster, lines, limit, needed, at) in cases {
        let scenario = scenario(cluster, &lines, "1m", SMALL);
        let met = limit_of(&scenario).unwrap_or_else(|| panic!("{name} meets no limit"));
        assert_eq!((met.limit, met.needed, met.at), (limit, needed, seconds(at)), "{name}");
        assert!(played(&scenario).branch().cluster().store().count(Resource::Pods) <= 100, "{name}");
        assert_eq!(scenario.limit_in_advance(), (needed != 5_011).then_some(met), "{name}");
    }
}

#[test]
fn a_rollout_needs_room_for_its_surge_only_whichever_replica_set_is_synced_first() {
    for version in 2..8 {
        let lines = [create("web", 80), format!("set image deployment/web web=web:{version}")];
        assert_eq!(limit_of(&scenario("{}", &lines, "1m", SMALL)), None, "web:{version}");
    }
}

#[test]
fn under_a_quota_only_the_pods_that_exist_count() {
    let under = |pods: u32| scenario("{}", &[format!("create quota q --hard=pods={pods}"), create("web", 999_999)], "1m", SMALL);
    assert_eq!((limit_of(&under(20)), under(20).limit_in_advance()), (None, None));
    assert_eq!(limit_of(&under(300)).map(|met| (met.limit, met.needed)), Some((Limit::Pods, 300)));
    let mut lifted = under(20);
    lifted.steps.push(Input { at: seconds(30), command: kubectl("delete quota q") });
    assert_eq!(limit_of(&lifted).map(|met| (met.needed, met.at)), Some((999_999, seconds(30))));
}

#[test]
fn work_that_never_ends_stops_at_the_limit() {
    let watchers = [create("web", 3)].into_iter().chain(vec!["get pods -w".to_string(); 50]).collect();
    let cases = [
        ("a crash loop", CRASH, vec![create("web", 3)]),
        ("an image that cannot be pulled", r#"{kubelet: detailed, images: {"web:1": {pull: fails}}}"#, vec![create("web", 3)]),
        ("Pods without a node", "{nodes: [{cpu: 1, memory: 1Gi, pods: 1}]}", vec![create("web", 3)]),
        ("commands that watch", CRASH, watchers),
        ("commands that read", "{}", [create("web", 50)].into_iter().chain(vec!["get pods".to_string(); 500]).collect()),
    ];
    for (name, cluster, lines) in cases {
        let met = limit_of(&scenario(cluster, &lines, "100000h", SMALL)).unwrap_or_else(|| panic!("{name} meets no limit"));
        assert_eq!(met.limit, Limit::Work, "{name}");
        assert!(met.needed < 2 * met.allowed, "{name}: {met:?}");
    }
}

#[test]
fn a_crash_loop_of_a_week_and_quiet_centuries_are_within_the_limits() {
    assert_eq!(limit_of(&scenario(CRASH, &[create("web", 3)], "168h", Limits::BROWSER)), None);
    let quiet = scenario("{}", &[create("web", 3)], "2500000h", SMALL);
    assert_eq!(limit_of(&quiet), None);
    assert_eq!(played(&quiet).branch().now(), quiet.until);
}

#[test]
fn too_many_steps_and_deployments_are_named() {
    let steps = scenario("{}", &vec!["version".to_string(); limits::MAX_STEPS + 1], "100h", Limits::BROWSER);
    assert_eq!(
        steps.limit_in_advance().map(|met| met.to_string()).as_deref(),
        Some("10,001 steps are more than Rollscope's limit of 10,000.")
    );
    let many =
        scenario("{}", &(0..=limits::MAX_DEPLOYMENTS).map(|n| create(&format!("a{n}"), 0)).collect::<Vec<_>>(), "1s", Limits::BROWSER);
    // No controller runs, which keeps this test short.
    let mut simulation = rollscope_playground::simulation::Simulation::new(&many.config);
    many.steps.iter().for_each(|step| simulation.run(&step.command));
    assert_eq!(simulation.limit().map(|met| met.limit), Some(Limit::Deployments));
}

#[test]
fn a_command_that_asks_for_too_much_is_taken_back() {
    for (shown, name) in [(20, "at the end"), (2, "in the past")] {
        let mut experiment = played(&scenario("{}", &[create("web", 3), "set image deployment/web web=web:2".into()], "20s", SMALL));
        experiment.branch_mut().seek(seconds(shown));
        let state =
            |experiment: &Experiment| (experiment.branches().len(), experiment.branches_created(), experiment.branch().to_saved("a", "a"));
        let (before, inputs) = (state(&experiment), experiment.branch().moment().inputs);
        experiment.apply(kubectl("scale deployment/web --replicas=101"));
        assert_eq!(experiment.take_back_if_past_limit(1, inputs).map(|met| met.needed), Some(101), "{name}");
        assert_eq!(state(&experiment), before, "{name}");
        assert!(experiment.branch().samples().iter().flat_map(|sample| &sample.deployments).all(|d| d.floor == Some(3)), "{name}");
        experiment.apply(kubectl("scale deployment/web --replicas=70"));
        assert_eq!(experiment.take_back_if_past_limit(1, inputs), None, "{name}");
        experiment.branch_mut().seek(seconds(30));
        assert_eq!(experiment.branch().cluster().store().count(Resource::Pods), 70, "{name}");
    }
}

#[test]
fn at_a_limit_users_can_look_around_and_go_back() {
    let mut experiment = played(&scenario(CRASH, &[create("web", 3)], "100000h", SMALL));
    let met = experiment.branch().limit_here().expect("the crash loop never ends");
    assert!(!experiment.branch().is_at_rest() && experiment.branch().is_cut_short());
    let index = experiment.apply(kubectl("get pods"));
    assert!(experiment.branch().done().nth(index).is_some());
    assert_eq!(experiment.branch().now(), met.at);
    assert_eq!(experiment.try_command(kubectl("delete pods --all")).outcome("default/web"), None);
    experiment.branch_mut().seek(seconds(60));
    assert_eq!((experiment.branch().now(), experiment.branch().limit_here()), (seconds(60), None));
    experiment.apply(kubectl("set image deployment/web web=web:2"));
    experiment.branch_mut().look_ahead(&mut || true);
    assert_eq!(experiment.branch().limit(), None);
}

#[test]
fn lessons_name_the_limit_and_its_line() {
    let lesson = |commands: &str| format!("# A\n\n```console\n{commands}```\n");
    let mistakes = |text: &str| lesson::run(text, &|_| true).mistakes.iter().map(ToString::to_string).collect::<Vec<_>>();
    let large = lesson(&format!("$ @advance 1s\n$ kubectl {}\n", create("web", 999_999)));
    assert_eq!(mistakes(&large), ["5: 999,999 Pods are more than Rollscope's limit of 150,000."]);
    assert_eq!(lesson::parse(&large).map(drop).map_err(|mistakes| mistakes[0].line), Err(5));
    assert_eq!(mistakes(&lesson(&"$ @advance 2000000h\n".repeat(4))), ["5: Time would pass Rollscope's limit of 300 years."]);
}

#[test]
fn a_manifest_past_the_limit_names_the_line_of_its_replicas() {
    let manifest = files::read(&files::root().join("web/src/first.yaml")).replace("replicas: 3", "replicas: 2147483647");
    let line = manifest.lines().position(|line| line.contains("replicas:")).expect("it has replicas") as u32 + 1;
    let errors = Experiment::rolling_out(&Manifest::from(manifest)).map(drop);
    assert_eq!(errors, Err(vec![(line, "2,147,483,647 Pods are more than Rollscope's limit of 150,000.".to_string())]));
}

#[test]
fn no_recorded_scenario_comes_near_a_limit() {
    let tenth =
        Limits { pods: Limits::BROWSER.pods / 10, detailed_pods: Limits::BROWSER.detailed_pods / 10, work: Limits::BROWSER.work / 10 };
    let folders = std::fs::read_dir(files::root().join("tests/conformance")).expect("the folder exists");
    let names = folders.map(|entry| entry.expect("the folder is readable").file_name().to_string_lossy().into_owned());
    for folder in names.filter(|name| name.starts_with("scenarios") || name == "kubelet") {
        for path in files::with_extension(&format!("tests/conformance/{folder}"), "yaml") {
            let scenario = parse(&files::read(&path), None).unwrap_or_else(|error| panic!("{}:{error}", path.display()));
            assert_eq!((scenario.limit_with(tenth), scenario.limit_in_advance()), (None, None), "{}", path.display());
        }
    }
}

fn set_images(steps: usize) -> Scenario {
    let lines = [create("web", 3)].into_iter().chain((1..steps).map(|step| format!("set image deployment/web web=web:{}", step + 1)));
    scenario("{}", &lines.collect::<Vec<_>>(), &format!("{}s", 5 * steps), Limits::COMMAND_LINE)
}

#[test]
fn a_chart_of_many_rollouts_has_few_bands_and_the_right_names() {
    let experiment = played(&set_images(100));
    let chart = chart(experiment.branch().samples(), "default/web");
    assert_eq!(chart.bands.len(), 40);
    for revision in 1..=100 {
        let reading = chart.at(revision * 5_000 - 100).expect("the chart covers this time");
        let [(tag, _, 3)] = &reading.replica_sets[..] else { panic!("{reading:?}") };
        assert!([format!("r{revision}"), format!("web:{revision}")].contains(tag), "{tag} at revision {revision}");
    }
}

#[test]
fn work_grows_in_proportion_to_the_steps() {
    let work = |steps: usize| trace_and_simulation(&set_images(steps)).1.work();
    let (few, many) = (work(50), work(200));
    assert!(many < 5 * few, "{few} and {many}");
}

#[test]
fn a_rollout_that_completes_in_the_instant_of_the_next_step_is_forecast_as_complete() {
    let links = files::read(&files::root().join("tests/compat/38878c3/links.txt"));
    let link = decode(&links.lines().nth(4).expect("there are seven links")[1..]).expect("the link is intact");
    let mut experiment = Experiment::from_scenario(link.into_scenario());
    let branch = experiment.branch_mut();
    branch.look_ahead(&mut || true);
    let next = &branch.inputs()[1];
    let forecast = forecast(&branch.samples_before(next), "default/catalog", SimTime::START, None).expect("the Deployment is created");
    assert_eq!((forecast.complete_at, forecast.least_available), (Some(next.at), Some(10)));
}

#[test]
fn the_table_of_limits_has_the_figures_of_the_code() {
    let table = files::read(&files::root().join("docs/limits.md"));
    let both = |read: fn(Limits) -> u64| [read(Limits::COMMAND_LINE), read(Limits::BROWSER)];
    let rows = [
        ("Pods", both(|limits| limits.pods)),
        ("Pods with the detailed kubelet", both(|limits| limits.detailed_pods)),
        ("Work", both(|limits| limits.work)),
        ("Deployments", [limits::MAX_DEPLOYMENTS as u64; 2]),
        ("Steps", [limits::MAX_STEPS as u64; 2]),
        ("Nodes", [limits::MAX_NODES.into(); 2]),
        ("Nodes with capacity", [limits::MAX_DESCRIBED_NODES.into(); 2]),
        ("Keys and values in a text", [limits::MAX_VALUES as u64; 2]),
        ("Objects in a text", [limits::MAX_OBJECTS as u64; 2]),
        ("Keys and values in an object", [limits::MAX_OBJECT_VALUES as u64; 2]),
        ("Objects in a list", [limits::MAX_LISTED as u64; 2]),
    ];
    for (name, [command_line, browser]) in rows {
        let row = format!("| {name} | {} | {} |", thousands(command_line as u32), thousands(browser as u32));
        assert!(table.contains(&row), "docs/limits.md lacks {row}");
    }
}
