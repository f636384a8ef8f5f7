//! The lines of a trace as JSON: samples of Deployments and ReplicaSets, Events, commands and injections.

use super::companions::CompanionSamples;
use crate::shell::Job;
use rollscope_api::deployment::{Deployment, DeploymentCondition};
use rollscope_api::meta::Uid;
use rollscope_api::pod::{Pod, PodPhase};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::{Line, as_recorded};
use serde::{Serialize, Serializer};
use serde_json::value::RawValue;
use std::collections::BTreeMap;

/// A time, written in seconds since time zero. Whole seconds have no decimal point.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Seconds(pub(super) SimTime);

impl Serialize for Seconds {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let time = self.0.rounded();
        if time.nanos() == 0 {
            serializer.serialize_u64(time.seconds())
        } else {
            // Below 2^53 nanoseconds, the shortest text of the quotient is the exact decimal.
            serializer.serialize_f64(time.0 as f64 / 1e9)
        }
    }
}

/// The status of all objects at one time. Does not contain the time, so that equal samples can be recognized.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Sample {
    deployments: Vec<DeploymentSample>,
    replica_sets: Vec<ReplicaSetSample>,
    #[serde(skip_serializing_if = "Option::is_none")]
    nodes: Option<Vec<NodeSample>>,
    /// The number of Pods without a node, if nodes have capacity.
    #[serde(skip_serializing_if = "Option::is_none")]
    unscheduled: Option<usize>,
    #[serde(flatten)]
    companions: CompanionSamples,
}

#[derive(Serialize)]
pub(super) struct SampleLine<'a> {
    pub(super) t: Seconds,
    #[serde(flatten)]
    pub(super) sample: &'a Sample,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct DeploymentSample {
    name: String,
    generation: i64,
    observed_generation: i64,
    spec_replicas: i32,
    paused: bool,
    replicas: i32,
    updated_replicas: i32,
    ready_replicas: i32,
    available_replicas: i32,
    unavailable_replicas: i32,
    terminating_replicas: i32,
    collision_count: i32,
    revision: String,
    conditions: Vec<ConditionSample>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct ConditionSample {
    #[serde(rename = "type")]
    kind: String,
    status: String,
    reason: String,
    message: String,
    last_update_time: i64,
    last_transition_time: i64,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct ReplicaSetSample {
    name: String,
    owner: String,
    hash: String,
    revision: String,
    revision_history: String,
    desired: String,
    max: String,
    spec_replicas: i32,
    replicas: i32,
    fully_labeled_replicas: i32,
    ready_replicas: i32,
    available_replicas: i32,
    terminating_replicas: i32,
    pods: PodCounts,
}

/// The Pods of one ReplicaSet. Each counts once: a terminating Pod only as terminating, a ready Pod not as running.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
struct PodCounts {
    pending: u32,
    running: u32,
    ready: u32,
    terminating: u32,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct NodeSample {
    name: String,
    /// Only if nodes can fail.
    #[serde(flatten)]
    health: Option<NodeHealth>,
    /// The number of Pods by the name of their owner, if nodes have capacity.
    #[serde(skip_serializing_if = "Option::is_none")]
    pods: Option<BTreeMap<String, u32>>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct NodeHealth {
    ready: String,
    unschedulable: bool,
    taints: Vec<String>,
}

pub(super) fn sample(cluster: &Cluster, config: &ClusterConfig) -> Sample {
    let mut pods: BTreeMap<Uid, PodCounts> = BTreeMap::new();
    for pod in cluster.store().pods() {
        if let Some(owner) = pod.metadata.controller_of() {
            pods.entry(owner.uid).or_default().add(pod);
        }
    }
    let mut deployments = Vec::new();
    let mut replica_sets = Vec::new();
    for object in cluster.store().list(Resource::Deployments).chain(cluster.store().list(Resource::ReplicaSets)) {
        match object {
            Object::Deployment(d) => deployments.push(deployment_sample(d)),
            Object::ReplicaSet(rs) => replica_sets.push(replica_set_sample(rs, pods.get(&rs.metadata.uid).copied().unwrap_or_default())),
            _ => {}
        }
    }
    let nodes = (config.nodes_fail || config.has_capacity()).then(|| node_samples(cluster, config));
    let unscheduled = config.has_capacity().then(|| cluster.store().pods().filter(|pod| pod.node_name.is_empty()).count());
    Sample { deployments, replica_sets, nodes, unscheduled, companions: CompanionSamples::of(cluster.store()) }
}

fn deployment_sample(d: &Deployment) -> DeploymentSample {
    let condition = |c: &DeploymentCondition| ConditionSample {
        kind: c.kind.to_string(),
        status: c.status.to_string(),
        reason: c.reason.to_string(),
        message: c.message.to_string(),
        last_update_time: Time::since_zero(c.last_update_time),
        last_transition_time: Time::since_zero(c.last_transition_time),
    };
    DeploymentSample {
        name: d.metadata.name.to_string(),
        generation: d.metadata.generation,
        observed_generation: d.status.observed_generation,
        spec_replicas: d.spec.replicas,
        paused: d.spec.paused,
        replicas: if d.metadata.is_first_design { d.status.ready_replicas } else { d.status.replicas },
        updated_replicas: d.status.updated_replicas,
        ready_replicas: d.status.ready_replicas,
        available_replicas: d.status.available_replicas,
        unavailable_replicas: d.status.unavailable_replicas,
        terminating_replicas: d.status.terminating_replicas.unwrap_or(0),
        collision_count: d.status.collision_count.unwrap_or(0),
        revision: d.metadata.annotation("deployment.kubernetes.io/revision").unwrap_or_default().to_string(),
        conditions: d.status.conditions.iter().map(condition).collect(),
    }
}

fn replica_set_sample(rs: &ReplicaSet, pods: PodCounts) -> ReplicaSetSample {
    let annotation = |name: &str| rs.metadata.annotation(&format!("deployment.kubernetes.io/{name}")).unwrap_or_default().to_string();
    ReplicaSetSample {
        name: rs.metadata.name.to_string(),
        owner: rs.metadata.controller_of().map(|owner| owner.name.to_string()).unwrap_or_default(),
        hash: rs.metadata.labels.get("pod-template-hash").cloned().unwrap_or_default(),
        revision: annotation("revision"),
        revision_history: annotation("revision-history"),
        desired: annotation("desired-replicas"),
        max: annotation("max-replicas"),
        spec_replicas: rs.spec.replicas,
        replicas: rs.status.replicas,
        fully_labeled_replicas: rs.status.fully_labeled_replicas,
        ready_replicas: rs.status.ready_replicas,
        available_replicas: rs.status.available_replicas,
        terminating_replicas: rs.status.terminating_replicas.unwrap_or(0),
        pods,
    }
}

fn node_samples(cluster: &Cluster, config: &ClusterConfig) -> Vec<NodeSample> {
    let mut pods: BTreeMap<&str, BTreeMap<String, u32>> = BTreeMap::new();
    for pod in cluster.store().pods().filter(|_| config.has_capacity()) {
        let owner = pod.metadata.controller_of().map(|owner| owner.name.to_string()).unwrap_or_default();
        *pods.entry(&pod.node_name).or_default().entry(owner).or_default() += 1;
    }
    let sample = |node: &std::rc::Rc<rollscope_api::node::Node>| {
        let mut taints: Vec<String> = node.taints.iter().map(|taint| format!("{}:{}", taint.key, taint.effect)).collect();
        taints.sort();
        let ready = node.condition("Ready").map(|c| c.status.clone()).unwrap_or_default();
        NodeSample {
            name: node.metadata.name.to_string(),
            health: config.nodes_fail.then_some(NodeHealth { ready, unschedulable: node.unschedulable, taints }),
            pods: config.has_capacity().then(|| pods.remove(node.metadata.name.as_str()).unwrap_or_default()),
        }
    };
    cluster.store().nodes().map(sample).collect()
}

impl PodCounts {
    fn add(&mut self, pod: &Pod) {
        let count = if pod.metadata.deletion_timestamp.is_some() {
            &mut self.terminating
        } else if pod.is_ready() {
            &mut self.ready
        } else if pod.status.phase == PodPhase::Running {
            &mut self.running
        } else {
            &mut self.pending
        };
        *count += 1;
    }
}

#[derive(Serialize)]
pub(super) struct EventLine<'a> {
    pub(super) t: Seconds,
    pub(super) event: EventEntry<'a>,
}

#[derive(Serialize)]
pub(super) struct EventEntry<'a> {
    pub(super) object: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) container: Option<&'a str>,
    #[serde(rename = "type")]
    pub(super) kind: &'a str,
    pub(super) reason: &'a str,
    pub(super) message: &'a str,
}

#[derive(Serialize)]
pub(super) struct RunLine<'a> {
    t: Seconds,
    run: &'a str,
    exit: Option<i32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ended: Option<Seconds>,
    out: Vec<(Seconds, String)>,
    err: Vec<(Seconds, String)>,
}

impl<'a> RunLine<'a> {
    pub(super) fn new(process: &'a Job) -> RunLine<'a> {
        let lines = |lines: &'a [Line]| {
            let mut texts: Vec<String> = lines.iter().map(|line| as_recorded(&line.text)).collect();
            order_events(&mut texts);
            lines.iter().map(|line| Seconds(line.at)).zip(texts).collect()
        };
        RunLine {
            t: Seconds(process.started),
            run: &process.line,
            exit: process.exit,
            ended: process.ended.map(Seconds),
            out: lines(&process.out),
            err: lines(&process.err),
        }
    }
}

/// Sorts neighbouring rows of a table of Events that show the same age by their text, as in recorded traces. kubectl's own sort leaves
/// their order open.
fn order_events(lines: &mut [String]) {
    let mut rest = lines;
    while let Some((header, rows)) = rest.split_first_mut() {
        rest = rows;
        let Some((from, to)) = age_column(header) else { continue };
        let count = rest.iter().take_while(|row| row.len() > to).count();
        let (table, after) = rest.split_at_mut(count);
        // `12s` for `12s (x3 over 40s)`.
        let age = |row: &str| row.get(from..to).and_then(|cell| cell.split_whitespace().next()).map(str::to_string);
        table.chunk_by_mut(|a, b| age(a) == age(b)).for_each(<[String]>::sort_unstable);
        rest = after;
    }
}

/// Returns where the column with the age of an Event begins and ends, if the line is the header of a table of Events.
fn age_column(header: &str) -> Option<(usize, usize)> {
    let mut columns = header.split_whitespace();
    let from = match [columns.next()?, columns.next()?, columns.next()?] {
        ["Type", "Reason", "Age"] => header.find("Age")?,
        ["LAST", "SEEN", _] if header.starts_with("LAST SEEN") => 0,
        _ => return None,
    };
    let name = if from == 0 { "LAST SEEN".len() } else { "Age".len() };
    let gap = header[from + name..].find(|c: char| !c.is_whitespace())?;
    Some((from, from + name + gap))
}

#[derive(Serialize)]
pub(super) struct InjectLine<'a> {
    pub(super) t: Seconds,
    pub(super) inject: &'a RawValue,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) pods: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) refused: Option<usize>,
}
