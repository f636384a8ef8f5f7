//! Counts the size of a simulation and the work that it has done.
//!
//! Work is counted and not timed, so that a limit is met at the same moment on every machine. The unit is about the effort of one write.

use super::{Limit, LimitMet};
use crate::command::Command;
use crate::shell::Job;
use rollscope_api::limits::{CONTAINERS_PER_POD, Limits, MAX_DEPLOYMENTS, MAX_STEPS, WORK_PER_POD};
use rollscope_api::meta::ObjectMeta;
use rollscope_api::pod::PodSpec;
use rollscope_cluster::apiserver::store::{Change, Store};
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::{Step, StepKind};
use std::mem::replace;

/// Decoding and validating the objects of a command.
const WORK_OF_COMMAND: usize = 50;
const WORK_OF_STEP: usize = 2;
/// Asking a running command whether it goes on.
const WORK_OF_POLL: usize = 4;
const WORK_OF_LINE: usize = 1;
const WORK_OF_READ: u64 = 20;
const VERDICTS_PER_UNIT: u64 = 4;
/// One unit of work stands for looking at so many objects, for so many bytes of kubectl's output, or for so many of another text.
const OBJECTS_PER_UNIT: usize = 8;
const OUTPUT_BYTES_PER_UNIT: usize = 8;
const TEXT_BYTES_PER_UNIT: usize = 128;

/// The resources that stand for Pods. Each of them counts the same Pods in its own way, so only the largest sum matters.
const SIZED: [Resource; 3] = [Resource::Deployments, Resource::ReplicaSets, Resource::Pods];

#[derive(Clone, Debug, Default)]
pub(crate) struct Meter {
    work: u64,
    /// In the order of `SIZED`.
    sums: [Size; SIZED.len()],
    /// The Pods that ReplicaSets have above their size. They exist for a moment longer if another ReplicaSet is synced first.
    surplus: Size,
    /// The Pods that exist or are asked for.
    size: Size,
    /// The most Pods that have existed at once, without terminating ones.
    most_pods: u64,
    last_step_at: SimTime,
    nodes_seen_at: SimTime,
    metrics_at: SimTime,
    /// Those of the scheduler that have been counted.
    verdicts: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Size {
    pods: u64,
    containers: u64,
}

impl Meter {
    pub(crate) fn work(&self) -> u64 {
        self.work
    }

    fn add_work(&mut self, units: usize) {
        self.work += units as u64;
    }

    /// Counts a step without its writes.
    pub(crate) fn count_step(&mut self, step: &Step, cluster: &Cluster) {
        let (store, verdicts) = (cluster.store(), cluster.scheduler().verdicts());
        self.work += verdicts / VERDICTS_PER_UNIT - replace(&mut self.verdicts, verdicts) / VERDICTS_PER_UNIT;
        let looked_at = match step.kind {
            StepKind::Sync(Controller::Deployment) => store.count(Resource::ReplicaSets),
            // Once in an instant, the metrics look at all Pods and the node controllers at all nodes.
            StepKind::NodeEvents if replace(&mut self.metrics_at, cluster.metrics().taken_at()) != self.metrics_at => {
                2 * store.count(Resource::Pods)
            }
            StepKind::NodeControllers if replace(&mut self.nodes_seen_at, step.at) != step.at => {
                OBJECTS_PER_UNIT * store.count(Resource::Nodes)
            }
            StepKind::Autoscaler => 4 * store.count(Resource::Pods) + 10 * OBJECTS_PER_UNIT,
            StepKind::EndpointSlices | StepKind::Traffic => store.count(Resource::EndpointSlices),
            StepKind::Scheduler | StepKind::GarbageCollection => store.count(Resource::Pods),
            StepKind::Sync(Controller::ReplicaSet)
            | StepKind::NodeEvents
            | StepKind::NodeControllers
            | StepKind::Delivery
            | StepKind::Disruption => 0,
        };
        self.add_work(WORK_OF_STEP + looked_at / OBJECTS_PER_UNIT);
        if replace(&mut self.last_step_at, step.at) != step.at {
            // Each instant has a sample of all Deployments.
            self.add_work((store.count(Resource::Deployments) + store.count(Resource::ReplicaSets)) / 2);
        }
    }

    /// Counts a command without its writes and its output.
    pub(crate) fn count_command(&mut self, command: &Command, store: &Store) {
        let (text, commands) = match command {
            Command::Apply(manifest) => (manifest.text(), 1),
            Command::Kubectl(line) => (line.as_str(), 1 + line.matches("&&").count()),
            _ => ("", 1),
        };
        self.count_text(text);
        let events = if command.changes() { 0 } else { store.count(Resource::Events) };
        self.add_work(commands * WORK_OF_COMMAND + events / OBJECTS_PER_UNIT);
        self.count_scan(store);
    }

    /// Counts a look at all Deployments, ReplicaSets and Pods.
    pub(crate) fn count_scan(&mut self, store: &Store) {
        self.add_work(SIZED.iter().map(|&resource| store.count(resource)).sum::<usize>() / OBJECTS_PER_UNIT);
    }

    /// Counts a text that is read or written as a whole.
    pub(crate) fn count_text(&mut self, text: &str) {
        self.add_work(text.len() / TEXT_BYTES_PER_UNIT);
    }

    /// Counts the lines of a command line since `Job::printed` had this value.
    pub(crate) fn count_output(&mut self, job: &Job, printed: usize) {
        if job.printed > printed {
            self.add_work(job.lines_from(printed).iter().map(|(line, _)| WORK_OF_LINE + line.text.len() / OUTPUT_BYTES_PER_UNIT).sum());
        }
    }

    /// Counts telling so many running commands of so many changes.
    pub(crate) fn count_polls(&mut self, commands: usize, changes: usize) {
        self.add_work(commands * (WORK_OF_POLL + changes / OBJECTS_PER_UNIT));
    }

    /// Counts objects that kubectl has read from the API server.
    pub(crate) fn count_reads(&mut self, objects: u64) {
        self.work += objects * WORK_OF_READ;
    }

    /// `cluster` is the state after the changes.
    pub(crate) fn count_writes(&mut self, changes: &[Change], cluster: &Cluster) {
        self.add_work(changes.len() * if cluster.kubelets().is_detailed() { 2 } else { 1 });
        let before = (self.sums, self.surplus);
        for change in changes {
            let Some(index) = SIZED.iter().position(|&resource| resource == change.resource) else { continue };
            let [old, new] = [&change.old, &change.new].map(|object| object.as_ref().map(Size::of).unwrap_or_default());
            self.sums[index] = self.sums[index].plus(new).minus(old);
            let [old, new] = [&change.old, &change.new].map(|object| object.as_ref().map(Size::of_surplus).unwrap_or_default());
            self.surplus = self.surplus.plus(new).minus(old);
        }
        let [.., existing] = self.sums;
        self.most_pods = self.most_pods.max(existing.pods);
        if (self.sums, self.surplus) != before || changes.iter().any(|change| change.resource == Resource::ResourceQuotas) {
            let [deployments, replica_sets, _] = self.sums_without_quotas(cluster.store());
            self.size = deployments.max(replica_sets).max(existing.max(self.surplus).minus(self.surplus));
        }
    }

    /// Leaves out what is asked for under a quota, which may keep the Pods from being created. They count once they exist.
    fn sums_without_quotas(&self, store: &Store) -> [Size; SIZED.len()] {
        let mut sums = self.sums;
        let mut namespaces: Vec<&str> = store.list(Resource::ResourceQuotas).map(|quota| quota.metadata().namespace.as_str()).collect();
        namespaces.dedup();
        for (sum, resource) in sums.iter_mut().zip(SIZED).filter(|(_, resource)| *resource != Resource::Pods) {
            let under_quotas = namespaces.iter().flat_map(|namespace| store.list_in(resource, namespace));
            *sum = under_quotas.map(Size::of).fold(*sum, Size::minus);
        }
        sums
    }

    /// Returns the first limit that the simulation is past. `inputs` is the number of its commands.
    pub(crate) fn limit(&self, limits: &Limits, cluster: &Cluster, inputs: usize) -> Option<LimitMet> {
        let (pod_limit, pods) =
            if cluster.kubelets().is_detailed() { (Limit::DetailedPods, limits.detailed_pods) } else { (Limit::Pods, limits.pods) };
        let all = [
            (pod_limit, self.size.pods, pods),
            (Limit::Containers, self.size.containers, pods * CONTAINERS_PER_POD),
            (Limit::Deployments, cluster.store().count(Resource::Deployments) as u64, MAX_DEPLOYMENTS as u64),
            (Limit::Steps, inputs as u64, MAX_STEPS as u64),
            (Limit::Work, self.work, limits.work.saturating_add(WORK_PER_POD * self.most_pods)),
        ];
        let (limit, needed, allowed) = all.into_iter().find(|(_, needed, allowed)| needed > allowed)?;
        Some(LimitMet { limit, allowed, needed, at: cluster.now() })
    }
}

impl Size {
    /// Terminating objects ask for nothing, and neither does a paused Deployment.
    fn of(object: &Object) -> Size {
        let of = |metadata: &ObjectMeta, replicas: i32, spec: &PodSpec| {
            let pods = if metadata.deletion_timestamp.is_some() { 0 } else { replicas.max(0) as u64 };
            Size { pods, containers: pods * spec.container_count() as u64 }
        };
        match object {
            Object::Deployment(d) if !d.spec.paused => of(&d.metadata, d.spec.replicas, &d.spec.template.spec),
            Object::ReplicaSet(rs) => of(&rs.metadata, rs.spec.replicas, &rs.spec.template.spec),
            Object::Pod(pod) => of(&pod.metadata, 1, &pod.spec),
            _ => Size::default(),
        }
    }

    fn of_surplus(object: &Object) -> Size {
        let Object::ReplicaSet(rs) = object else { return Size::default() };
        let pods = rs.status.replicas.saturating_sub(rs.spec.replicas).max(0) as u64;
        Size { pods, containers: pods * rs.spec.template.spec.container_count() as u64 }
    }

    fn plus(self, other: Size) -> Size {
        Size { pods: self.pods + other.pods, containers: self.containers + other.containers }
    }

    fn minus(self, other: Size) -> Size {
        Size { pods: self.pods - other.pods, containers: self.containers - other.containers }
    }

    fn max(self, other: Size) -> Size {
        Size { pods: self.pods.max(other.pods), containers: self.containers.max(other.containers) }
    }
}
