//! The views of Pods under the detailed kubelet: their states, their columns, their cards, and the records of their Events.

use crate::files;
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::PodColumns;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::records::RecordKind;
use rollscope_playground::scenario::parse;
use rollscope_playground::view::{PodState, PodView, Snapshot, SpanKind, Subject, detail, snapshot};
use rollscope_words::Language;

const RECORDINGS: &str = "tests/conformance/kubelet";

fn recording(name: &str) -> String {
    files::read(&files::root().join(format!("{RECORDINGS}/{name}.yaml")))
}

fn view(experiment: &Experiment) -> Snapshot {
    snapshot(experiment.branch().cluster(), experiment.branch().steps(), Language::En)
}

fn pods(snapshot: &Snapshot) -> impl Iterator<Item = &PodView> {
    snapshot.deployments.iter().chain(&snapshot.loose).flat_map(|d| &d.replica_sets).flat_map(|rs| rs.pods.iter())
}

/// Calls `visit` twice in each second of a scenario.
fn play(text: &str, mut visit: impl FnMut(&Experiment)) {
    let scenario = parse(text, None).expect("the scenario is valid");
    let until = scenario.until.millis();
    let mut experiment = Experiment::from_scenario(scenario);
    for millis in (0..=until).step_by(500) {
        experiment.branch_mut().seek(SimTime::from_millis(millis));
        visit(&experiment);
    }
}

#[test]
fn status_and_restarts_are_those_of_kubectl() {
    let mut compared = 0;
    for path in files::with_extension(RECORDINGS, "yaml") {
        play(&files::read(&path), |experiment| {
            let cluster = experiment.branch().cluster();
            for pod in pods(&view(experiment)) {
                let columns = PodColumns::of(&cluster.store().pod(&format!("default/{}", pod.name)).expect("it is drawn").to_value());
                let place = (path.display(), &pod.name, cluster.now());
                assert_eq!((&*pod.status, i64::from(pod.restarts)), (&*columns.status, columns.restarts), "{place:?}");
                compared += 1;
            }
        });
    }
    assert!(compared > 5_000, "only {compared} Pods were compared");
}

#[test]
fn a_pod_in_trouble_does_not_return_to_starting() {
    use PodState::*;
    let cases = [
        ("oom-killed", CrashLoop),
        ("exit-zero-restarts", CrashLoop),
        ("crash-with-probes", CrashLoop),
        ("liveness-kills-slow-starter", CrashLoop),
        ("startup-runs-out", CrashLoop),
        ("init-fails", CrashLoop),
        ("sidecar-crashes", CrashLoop),
        ("poststart-fails", CrashLoop),
        ("invalid-image-name", PullFails),
        ("env-missing", Blocked),
        ("volume-missing", Blocked),
    ];
    for (name, trouble) in cases {
        let mut troubled = Vec::new();
        // One recording repairs its image half way.
        play(&recording(name).replace("becomes: {completes:", "becomes: {crash:"), |experiment| {
            for pod in pods(&view(experiment)) {
                let place = (name, &pod.name, experiment.branch().now());
                assert!(pod.state == trouble || !pod.state.is_trouble(), "{place:?} is {:?}", pod.state);
                assert!(pod.state != Starting || !troubled.contains(&pod.name), "{place:?} is starting again");
                troubled.extend((pod.state == trouble && !troubled.contains(&pod.name)).then(|| pod.name.clone()));
            }
        });
        assert!(!troubled.is_empty(), "no Pod of {name} is {trouble:?}");
    }
}

#[test]
fn containers_that_end_as_they_should_are_no_trouble() {
    for name in ["init-in-order", "sigterm-ignored", "sidecar-shutdown-order", "prestop-overruns", "config-optional", "startup-saves"] {
        play(&recording(name), |experiment| {
            assert!(pods(&view(experiment)).all(|pod| !pod.state.is_trouble()), "{name} at {}", experiment.branch().now());
            assert!(!experiment.branch().records().iter().any(|record| matches!(record.kind, RecordKind::Trouble { .. })), "{name}");
        });
    }
}

#[test]
fn a_pod_leaves_its_trouble_when_the_cause_is_gone() {
    for name in ["env-recovers", "volume-recovers", "pull-recovers"] {
        let experiment = Experiment::restore(&recording(name)).expect("the scenario is valid");
        let states: Vec<PodState> = pods(&view(&experiment)).map(|pod| pod.state).collect();
        assert!(!states.is_empty() && states.iter().all(|state| *state == PodState::Available), "{name}: {states:?}");
    }
}

#[test]
fn a_probe_that_fails_for_an_hour_leaves_few_records() {
    let mut experiment = Experiment::restore(&recording("readiness-never")).expect("the scenario is valid");
    experiment.branch_mut().seek(SimTime::from_millis(3_600_000));
    let counts = experiment.branch().records().iter().filter_map(|record| match record.kind {
        RecordKind::Event { reason: "Unhealthy", count, .. } => Some((&record.object, count)),
        _ => None,
    });
    let (first, _) = counts.clone().next().expect("the probe fails");
    let counts: Vec<u32> = counts.filter(|(object, _)| *object == first).map(|(_, count)| count).collect();
    assert!(counts.len() <= 12 && counts.last() >= Some(&256), "{counts:?}");
}

#[test]
fn the_card_shows_a_container_as_ready_exactly_while_its_status_does() {
    let mut compared = 0;
    for path in files::with_extension(RECORDINGS, "yaml") {
        play(&files::read(&path), |experiment| {
            let (branch, snapshot) = (experiment.branch(), view(experiment));
            for pod in pods(&snapshot).filter(|_| branch.now().seconds() % 5 == 0) {
                let key = format!("default/{}", pod.name);
                let card = detail(branch, &snapshot, &Subject::Pod(key), Language::En).and_then(|card| card.containers);
                for row in card.iter().flat_map(|card| &card.rows) {
                    let place = (path.display(), &pod.name, &row.name, branch.now());
                    assert!(row.spans.iter().all(|span| span.time.start <= span.time.end && span.time.end <= branch.now()), "{place:?}");
                    let reaches_now = row.spans.iter().any(|span| span.kind == SpanKind::Ready && span.time.end == branch.now());
                    let has_just_ended =
                        || branch.records().iter().any(|record| record.at == branch.now()) || pod.state == PodState::Terminating;
                    assert!(
                        reaches_now == (row.state == "Running, ready") || (reaches_now && has_just_ended()),
                        "{place:?}: {}",
                        row.state
                    );
                    compared += 1;
                }
            }
        });
    }
    assert!(compared > 1_000, "only {compared} containers were compared");
}
