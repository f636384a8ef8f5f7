//! Explains dumps of simulated clusters, and compares each answer with what the simulation went on to do.

use crate::files;
use rollscope_api::meta::object_key;
use rollscope_api::time::Time;
use rollscope_api::value::{Data, Value};
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::controllers::deployment::conditions::{PROGRESSING, TIMED_OUT, find};
use rollscope_cluster::object::Resource;
use rollscope_cluster::random::Random;
use rollscope_cluster::snapshot::Snapshot;
use rollscope_cluster::time::SimTime;
use rollscope_explain::{Analysis, State, Verdict, json};
use rollscope_playground::branch::{Branch, HORIZON};
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::series::is_over;
use rollscope_playground::{dump, reader, scenario, view};
use rollscope_words::Language;
use std::rc::Rc;

const WEB: &str = "default/web";
const CHANGE_AT_SECONDS: u64 = 120;

/// The name, the behaviour of `web:2`, more fields of the new container, more fields of the new Pod, and the expected cause with its detail.
type Failure = (&'static str, &'static str, &'static str, &'static str, &'static str, Option<&'static str>);

const FAILURES: [Failure; 14] = [
    ("image", "{pull: fails}", "", "", "image-pull", None),
    ("crash", "{ready: never, crash: 3s}", "", "", "crash-loop", None),
    ("memory", "{ready: never, oom: 3s}", "", "", "crash-loop", Some("out-of-memory")),
    ("init container", "{}", "", "initContainers: [{name: migrate, image: 'migrate:1'}]", "crash-loop", Some("init-container")),
    ("liveness", "{ready: 5m}", "livenessProbe: {httpGet: {port: 80}, periodSeconds: 5}", "", "crash-loop", Some("liveness-probe")),
    ("never ready", "{ready: never}", "", "", "not-ready", None),
    ("secret", "{}", "envFrom: [{secretRef: {name: db}}]", "", "other", Some("missing-secret")),
    ("key", "{}", "env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: b}}}]", "", "other", Some("missing-configmap")),
    (
        "mount",
        "{}",
        "volumeMounts: [{name: v, mountPath: /v}]",
        "volumes: [{name: v, configMap: {name: files}}]",
        "other",
        Some("missing-configmap"),
    ),
    ("claim", "{}", "", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]", "unschedulable", Some("volume")),
    ("account", "{}", "", "serviceAccountName: robot", "other", Some("refused")),
    ("limit range", "{}", "resources: {limits: {memory: 3Gi}}", "", "other", Some("refused")),
    ("room", "{}", "resources: {requests: {cpu: 5}}", "", "unschedulable", None),
    ("gate", "{}", "", "readinessGates: [{conditionType: example.com/open}]", "readiness-gate", None),
];

/// Returns a run in which `web` changes from `web:1` to `web:2`.
fn rollout(behaviour: &str, of_container: &str, of_pod: &str) -> Experiment {
    let deployment = |image: &str, of_container: &str, of_pod: &str| {
        let container =
            format!("{{name: web, image: '{image}', readinessProbe: {{httpGet: {{port: 80}}, periodSeconds: 1}}, {of_container}}}");
        let template = format!("{{metadata: {{labels: {{app: web}}}}, spec: {{containers: [{container}], {of_pod}}}}}");
        format!(
            "kind: Deployment\napiVersion: apps/v1\nmetadata: {{name: web}}\nspec: {{replicas: 4, selector: {{matchLabels: {{app: web}}}}, template: {template}}}"
        )
    };
    let limits = "kind: LimitRange\napiVersion: v1\nmetadata: {name: small}\nspec: {limits: [{type: Container, max: {memory: 1Gi}}]}";
    let text = format!(
        "scenario: v1\nname: run\nabout: A rollout.\nuntil: 3h\ncluster:\n  nodes: [{{count: 3, cpu: 4, memory: 16Gi}}]\n  kubelet: detailed\n  \
         images: {{'web:1': {{ready: 20s}}, 'web:2': {behaviour}, 'migrate:1': {{crash: 2s}}}}\nsteps:\n\
         - {{at: 0s, run: kubectl create configmap settings --from-literal=a=1}}\n- {{at: 0s, apply: {limits:?}}}\n- {{at: 0s, apply: {:?}}}\n\
         - {{at: {CHANGE_AT_SECONDS}s, apply: {:?}}}",
        deployment("web:1", "", ""),
        deployment("web:2", of_container, of_pod),
    );
    Experiment::from_scenario(scenario::parse(&text, None).expect("the scenario is valid"))
}

fn analyse(text: &str, now: Option<Time>) -> Analysis {
    let dump = dump::read(text);
    let now = now.or(dump.latest).expect("the dump has times");
    Analysis::new(Rc::new(Snapshot::new(dump.objects.into(), now)))
}

/// Prints the kinds of `kubectl get deploy,rs,pods,events,nodes`, without some.
fn print(cluster: &Cluster, left_out: &[Resource]) -> String {
    let kinds = [Resource::Deployments, Resource::ReplicaSets, Resource::Pods, Resource::Events, Resource::Nodes];
    let objects = kinds.into_iter().filter(|kind| !left_out.contains(kind)).flat_map(|kind| cluster.store().list(kind));
    Value::map([("kind", "List".into()), ("items", objects.map(|object| object.to_value()).collect::<Vec<_>>().into())]).to_json()
}

fn verdict_at(branch: &mut Branch, seconds: u64, left_out: &[Resource]) -> Verdict {
    branch.seek(SimTime::from_millis(seconds * 1_000));
    analyse(&print(branch.cluster(), left_out), Some(branch.now().api())).verdict(0, Language::En)
}

/// Runs on for an hour. Returns whether `web` is complete then, the sizes of its ReplicaSets, and when its deadline has passed.
fn hour_later(branch: &mut Branch) -> (bool, Vec<i32>, Option<Time>) {
    branch.seek(branch.now() + HORIZON);
    let store = branch.cluster().store();
    let mut sizes: Vec<i32> = store.list(Resource::ReplicaSets).filter_map(|it| it.replicas()).filter(|&size| size > 0).collect();
    sizes.sort_unstable();
    let status = &store.deployment(WEB).expect("it exists").status;
    (is_over(branch.cluster(), WEB), sizes, find(status, PROGRESSING).filter(|_| TIMED_OUT.holds(status)).map(|it| it.last_transition_time))
}

fn forecast(verdict: &Verdict) -> Option<(bool, Vec<i32>, Option<Time>)> {
    let end = verdict.outlook.end.as_ref()?;
    let mut sizes: Vec<i32> = end.replica_sets.values().copied().collect();
    sizes.sort_unstable();
    Some((end.completes, sizes, verdict.outlook.deadline_exceeded_at))
}

#[test]
fn a_failure_is_named_at_any_moment_and_its_forecast_and_fixes_come_true() {
    let mut random = Random::new(35);
    for (name, behaviour, of_container, of_pod, cause, detail) in FAILURES {
        let run = rollout(behaviour, of_container, of_pod);
        for seconds in [(); 3].map(|()| CHANGE_AT_SECONDS + 130 + random.below(900)) {
            let mut run = run.clone();
            let (verdict, case) = (verdict_at(run.branch_mut(), seconds, &[]), format!("{name} at {seconds} s"));
            let causes: Vec<_> = verdict.causes.iter().map(|it| (it.kind.name(), it.detail)).collect();
            assert_eq!((verdict.state, causes), (State::Stuck, vec![(cause, detail)]), "{case}");
            assert!(verdict.fixes.iter().any(|fix| fix.completes), "{case}: {:#?}", verdict.fixes);
            for fix in &verdict.fixes {
                let mut fixed = run.clone();
                fixed.apply(Command::Kubectl(fix.command.clone()));
                // A simulated image runs out of memory whatever its limit, and the answer says that it assumes otherwise.
                let is_assumed = fix.command.contains("--limits=memory=");
                assert_eq!(hour_later(fixed.branch_mut()).0 || is_assumed, fix.completes, "{case}: {}", fix.command);
            }
            assert_eq!(forecast(&verdict), Some(hour_later(run.branch_mut())), "{case}");
        }
    }
}

#[test]
fn a_healthy_rollout_raises_no_alarm_at_any_moment() {
    let slow = "livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 30}, envFrom: [{configMapRef: {name: settings}}]";
    let mut run = rollout("{ready: 20s, terminate: 8s}", slow, "");
    let completion = (CHANGE_AT_SECONDS..).find(|&seconds| verdict_at(run.branch_mut(), seconds + 1, &[]).state == State::Complete);
    let completion = completion.expect("it completes") + 1;
    for seconds in 0..completion + 20 {
        for left_out in [&[][..], &[Resource::Events, Resource::Nodes], &[Resource::ReplicaSets]] {
            let verdict = verdict_at(run.branch_mut(), seconds, left_out);
            assert!(
                verdict.state >= State::Progressing && verdict.causes.iter().all(|it| !it.kind.is_fault()),
                "{seconds} s: {verdict:#?}"
            );
            let end = verdict.outlook.end.expect("there is a forecast");
            assert!(end.completes, "{seconds} s without {left_out:?}");
            let off = end.completes_at.filter(|_| seconds >= CHANGE_AT_SECONDS).map(|at| at.since_zero().abs_diff(completion as i64));
            assert!(off.is_none_or(|off| off <= 3), "{seconds} s without {left_out:?}: off by {off:?} s");
        }
    }
}

#[test]
fn a_disk_on_another_node_needs_recreate() {
    let mut run = rollout("{}", "", "");
    let claim = "kind: PersistentVolumeClaim\napiVersion: v1\nmetadata: {name: data}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
    let mount = r#"{"spec":{"replicas":1,"template":{"spec":{"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}],
        "containers":[{"name":"web","volumeMounts":[{"name":"v","mountPath":"/v"}]}]}}}}"#;
    run.branch_mut().seek(SimTime::from_millis(200_000));
    run.apply(Command::Apply(claim.into()));
    run.apply(Command::Kubectl(format!("kubectl patch deployment web -p '{}'", mount.replace('\n', ""))));
    run.branch_mut().seek(SimTime::from_millis(300_000));
    run.apply(Command::Kubectl("kubectl rollout restart deployment/web".to_string()));
    let verdict = verdict_at(run.branch_mut(), 340, &[]);
    assert_eq!((verdict.state, verdict.causes[0].detail), (State::Stuck, Some("volume")), "{verdict:#?}");
    assert!(verdict.fixes.iter().any(|fix| fix.completes && fix.command.contains("Recreate")), "{:#?}", verdict.fixes);
    assert_eq!(forecast(&verdict), Some(hour_later(run.branch_mut())));
}

#[test]
fn an_image_that_still_serves_is_not_blamed_for_a_new_variable() {
    let mut run =
        rollout("{ready: never, crash: 3s}", "env: [{name: DB_PASSWORD, value: hunter2}, {name: MODE, value: 'db://u:hunter2@db/x'}]", "");
    run.branch_mut().seek(SimTime::from_millis(400_000));
    let verdict = analyse(&print(run.branch().cluster(), &[]).replace("web:2", "web:1"), None).verdict(0, Language::En);
    let changes: Vec<_> = verdict.changes.iter().flat_map(|it| &it.fields).map(|it| (it.path.as_str(), it.new.as_deref())).collect();
    assert_eq!(changes, [("containers[web].env[DB_PASSWORD]", Some("***")), ("containers[web].env[MODE]", Some("db://***@db/x"))]);
    assert!(verdict.state == State::Stuck && verdict.fixes[0].completes, "{verdict:#?}");
}

fn recorded_dumps() -> impl Iterator<Item = (String, String)> {
    let paths = ["yaml", "json"].into_iter().flat_map(|extension| files::with_extension("tests/conformance/snapshots", extension));
    paths.filter(|path| !path.to_string_lossy().ends_with(".expected.json")).map(|path| {
        (files::stem(&path), reader::decode(&std::fs::read(&path).expect("the dump can be read")).expect("the dump is text").text)
    })
}

#[test]
fn an_experiment_starts_from_the_objects_as_they_are_and_begins_no_rollout() {
    for (name, text) in recorded_dumps() {
        let snapshot = analyse(&text, None).snapshot().clone();
        let mut experiment = Experiment::new(ClusterConfig::of_snapshot(snapshot.clone()));
        let store = experiment.branch().cluster().store().clone();
        for given in snapshot.source.iter().filter(|it| ["Deployment", "ReplicaSet", "Pod", "Node"].contains(&it.text("kind"))) {
            let (resource, metadata) =
                (Resource::of_kind(given.text("kind")).expect("it is served"), given.get("metadata").expect("it has some"));
            let key = object_key(metadata.text("namespace"), metadata.text("name"));
            let stored = store.get(resource, &key).unwrap_or_else(|| panic!("{name}: {key} is missing")).to_value();
            for field in ["uid", "creationTimestamp", "resourceVersion", "labels", "ownerReferences"] {
                assert_eq!(stored.at_path(&["metadata", field]), metadata.get(field), "{name}: {key}: {field}");
            }
        }
        assert_eq!(experiment.branch().now().api(), snapshot.now, "{name}");
        experiment.branch_mut().seek(snapshot.start());
        assert_eq!(experiment.branch().actions(), [0usize; 0], "{name}");
        for line in ["kubectl get all -A -o wide", "kubectl describe pods -A", "kubectl describe nodes", "kubectl events -A"] {
            experiment.apply(Command::Kubectl(line.to_string()));
        }
        experiment.branch_mut().seek(snapshot.start() + HORIZON / 4);
        assert_eq!(
            view::snapshot_of(experiment.branch(), experiment.branch().steps(), Language::En).deployments.len(),
            snapshot.workloads.len()
        );
    }
}

/// Replaces or removes one value somewhere in a tree.
fn damage(value: &mut Value, random: &mut Random) {
    let children: Vec<&mut Value> = match &mut value.data {
        Data::Map(members) => members.values_mut().collect(),
        Data::List(items) => items.iter_mut().collect(),
        _ => Vec::new(),
    };
    let (count, goes_on) = (children.len() as u64, random.below(8) > 0);
    if count > 0 && goes_on {
        return damage(children.into_iter().nth(random.below(count) as usize).expect("the index is in range"), random);
    }
    let texts = ["", "\u{1b}[2J'$(x)", "9999-12-31T23:59:59Z", "1970-01-01T00:00:00Z", "True", "False"];
    *value = match (&value.data, random.below(6) as usize) {
        (Data::Int(_), choice) => Value::from([0, -1, 1, 7, i32::MAX, i32::MIN][choice]),
        (Data::String(_), choice) => Value::from(texts[choice]),
        _ => Value::null(),
    };
}

#[test]
fn a_damaged_dump_gets_an_answer_without_control_characters() {
    for (seed, (name, text)) in (0..).zip(recorded_dumps()) {
        let (whole, mut random) = (dump::read(&text), Random::new(seed));
        for round in 0..4 {
            let mut objects = whole.objects.clone();
            objects.iter_mut().for_each(|object| (0..random.below(3)).for_each(|_| damage(object, &mut random)));
            let analysis = analyse(&Value::map([("kind", "List".into()), ("items", objects.into())]).to_json(), whole.latest);
            let then = analysis.after("kubectl rollout restart deployment", Language::En);
            let answer = json::report(&analysis, &analysis.verdicts(Language::ZhCn), Some(&then)).to_json();
            assert!(!answer.contains("\\u001b"), "{name}, round {round}: {answer}");
        }
    }
}
