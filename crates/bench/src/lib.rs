//! The rollout that is measured: creates a Deployment, waits until all Pods are available, and updates its image.

#[cfg(not(target_family = "wasm"))]
pub mod dump;

use rollscope_api::limits::Limits;
use rollscope_api::quantity::Quantity;
use rollscope_cluster::cluster::{Cluster, ClusterConfig, KubeletModel, NodeGroup};
use rollscope_cluster::controllers::deployment::progress;
use rollscope_cluster::kubelet::{Delay, ImageBehaviour};
use rollscope_cluster::time::SimTime;
use rollscope_playground::command::{Command, Input};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::scenario::{FirstView, Scenario, account, parse_injection};
use rollscope_playground::simulation::Simulation;
use std::time::Duration;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Readiness {
    /// All Pods that are created together become ready together, so one sync sees them all.
    Together,
    /// Pods take one of 97 different times to become ready.
    InGroups,
    /// Pods become ready one after another within ten seconds, and each one causes syncs of its own. The oracle's `--spread`.
    OneByOne,
}

impl Readiness {
    pub const ALL: [Readiness; 3] = [Readiness::Together, Readiness::InGroups, Readiness::OneByOne];

    pub fn name(self) -> &'static str {
        match self {
            Readiness::Together => "together",
            Readiness::InGroups => "in groups",
            Readiness::OneByOne => "one by one",
        }
    }

    fn delays_ms(self) -> Vec<u64> {
        match self {
            Readiness::Together => vec![1_000],
            Readiness::InGroups => (1..=97).map(|k| 1_000 + k * 37).collect(),
            // 7919 and 9973 are prime, so the delays jump back and forth and none is used twice.
            Readiness::OneByOne => (0..9_973).map(|k| 1_000 + k * 7_919 % 9_973).collect(),
        }
    }
}

const IMAGES: [&str; 2] = ["nginx:1.14.2", "nginx:1.16.1"];
/// Continues the container of the manifest.
const DETAILS: &str = "        resources: {requests: {cpu: 100m, memory: 128Mi}}
        startupProbe: {httpGet: {port: 80}, periodSeconds: 2, failureThreshold: 30}
        readinessProbe: {httpGet: {port: 80}}
        livenessProbe: {httpGet: {port: 80}}
";
/// The interval at which the oracle checks whether a rollout is complete.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Creates Pods and updates all of them. Returns the number of writes to the API server.
pub fn roll_out(pods: u32, readiness: Readiness) -> u64 {
    roll_out_in(&config(pods, readiness), pods, "")
}

/// Like `roll_out`, with an autoscaler under load, a disruption budget, and a Service with traffic.
pub fn roll_out_in_company(pods: u32, readiness: Readiness) -> u64 {
    let target = "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}";
    let objects = [
        ("autoscaling/v2", "HorizontalPodAutoscaler", format!("{target}, minReplicas: {pods}, maxReplicas: {pods}")),
        ("policy/v1", "PodDisruptionBudget", "selector: {matchLabels: {app: web}}, maxUnavailable: 10%".to_string()),
        ("v1", "Service", "selector: {app: web}, ports: [{port: 80}]".to_string()),
    ];
    let documents = objects
        .map(|(version, kind, spec)| format!("---\n{{apiVersion: {version}, kind: {kind}, metadata: {{name: web}}, spec: {{{spec}}}}}\n"));
    let mut simulation = Simulation::new(&ClusterConfig { addresses: true, metrics: true, ..config(pods, readiness) });
    simulation.run(&Command::Apply(documents.concat().into()));
    simulation.run(&Command::Inject(parse_injection(&format!("{{load: app=web, cpu: {}m}}", pods * 80)).expect("it is an injection")));
    roll_out_from(simulation, pods, "        resources: {requests: {cpu: 100m}}\n")
}

/// Like `roll_out`, with the detailed kubelet, three probes, and nodes with capacity.
pub fn roll_out_in_detail(pods: u32, nodes: u32, readiness: Readiness) -> u64 {
    let amount = |text: &str| Quantity::parse(text).expect("it is a quantity");
    let capacity = [("cpu", "64"), ("memory", "256Gi"), ("pods", "250")].map(|(name, text)| (name.to_string(), amount(text)));
    let group = NodeGroup { count: nodes, capacity: capacity.into(), labels: Default::default(), taints: Vec::new() };
    let config = ClusterConfig { kubelet: KubeletModel::Detailed, ..config(pods, readiness) }.with_node_groups(vec![group]);
    roll_out_in(&config, pods, DETAILS)
}

/// Like `roll_out`, under a quota that has room for all Pods.
pub fn roll_out_under_quota(pods: u32) -> u64 {
    let quota = "        resources: {requests: {cpu: 100m}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {pods: 1M, requests.cpu: 1M}}}
";
    roll_out_in(&config(pods, Readiness::Together), pods, quota)
}

/// Gives three Pods a new image every five seconds, as `rollscope run` does. Returns the number of lines of the account.
pub fn set_images(steps: u32) -> u64 {
    let step = |number: u32| {
        let command = match number {
            0 => Command::Apply(manifest(3, "web:0").into()),
            _ => Command::Kubectl(format!("kubectl set image deployment/web web=web:{number}")),
        };
        Input { at: SimTime::from_millis(u64::from(number) * 5_000), command }
    };
    let (steps, until) = ((0..steps).map(step).collect(), SimTime::from_millis(u64::from(steps) * 5_000));
    let scenario =
        Scenario { name: String::new(), about: String::new(), config: ClusterConfig::default(), steps, until, view: FirstView::default() };
    let mut account = account(&scenario);
    std::iter::from_fn(|| account.next_second()).map(|lines| lines.len() as u64).sum()
}

fn roll_out_in(config: &ClusterConfig, pods: u32, details: &str) -> u64 {
    roll_out_from(Simulation::new(config), pods, details)
}

fn roll_out_from(mut simulation: Simulation, pods: u32, details: &str) -> u64 {
    for image in IMAGES {
        simulation.run(&Command::Apply((manifest(pods, image) + details).into()));
        while !is_complete(&simulation.cluster) {
            assert!(simulation.next_due().is_some(), "the rollout is stuck");
            let until = simulation.cluster.now() + POLL_INTERVAL;
            while simulation.step(until).is_some() {
                simulation.take_changes();
            }
        }
    }
    simulation.cluster.store().resource_version()
}

fn is_complete(cluster: &Cluster) -> bool {
    let d = cluster.store().deployment("default/web").expect("the manifest is valid");
    progress::is_complete(d, &d.status) && d.status.terminating_replicas == Some(0)
}

fn config(pods: u32, readiness: Readiness) -> ClusterConfig {
    let delays = readiness.delays_ms().into_iter().map(Duration::from_millis).collect();
    let behaviour = ImageBehaviour { ready: Some(Delay::InTurn(delays)), ..ImageBehaviour::default() };
    let images = IMAGES.map(|image| (image.to_string(), behaviour.clone()));
    ClusterConfig {
        nodes: pods / 100 + 1,
        images: images.into(),
        limits: Limits { work: u64::MAX, ..Limits::COMMAND_LINE },
        ..ClusterConfig::default()
    }
}

fn manifest(replicas: u32, image: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: {replicas}
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: {image}
"
    )
}

/// Ten minutes in which 1,000 Pods are created and updated, one by one.
pub struct History(Experiment);

impl Default for History {
    fn default() -> History {
        const PODS: u32 = 1_000;
        let mut experiment = Experiment::new(config(PODS, Readiness::OneByOne));
        for (minute, image) in (0..).zip(IMAGES) {
            experiment.branch_mut().seek(SimTime::from_millis(minute * 60_000));
            experiment.apply(Command::Apply(manifest(PODS, image).into()));
        }
        experiment.branch_mut().seek(SimTime::from_millis(600_000));
        History(experiment)
    }
}

impl History {
    pub const MOMENTS: u32 = 1_000;

    /// Goes to one of the moments that lie across the history. Numbers that follow each other are far apart.
    pub fn go_to(&mut self, number: u32) {
        let branch = self.0.branch_mut();
        let index = u64::from(number) * 617 % u64::from(History::MOMENTS);
        let step = branch.known_steps().len() as u64 * index / u64::from(History::MOMENTS);
        branch.go_to(branch.after_step(step as usize));
    }
}

#[cfg(target_family = "wasm")]
pub mod browser {
    use super::{History, Readiness, roll_out};
    use wasm_bindgen::prelude::wasm_bindgen;

    #[wasm_bindgen(js_name = readinessNames)]
    pub fn readiness_names() -> Vec<String> {
        Readiness::ALL.map(|readiness| readiness.name().to_string()).into()
    }

    #[wasm_bindgen(js_name = rollOut)]
    pub fn roll_out_in_browser(pods: u32, readiness: usize) -> f64 {
        roll_out(pods, Readiness::ALL[readiness]) as f64
    }

    #[wasm_bindgen(js_name = History)]
    #[derive(Default)]
    pub struct HistoryInBrowser(History);

    #[wasm_bindgen(js_class = History)]
    impl HistoryInBrowser {
        #[wasm_bindgen(constructor)]
        pub fn new() -> HistoryInBrowser {
            HistoryInBrowser::default()
        }

        #[wasm_bindgen(js_name = goTo)]
        pub fn go_to(&mut self, number: u32) {
            self.0.go_to(number);
        }
    }
}
