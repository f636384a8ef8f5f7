//! Counts of Pods over time, with one sample for each instant that changed a count, and the flows of requests.

mod counter;

use crate::rollout::is_complete;
use counter::PodCounter;
use rollscope_api::node::ResourceList;
use rollscope_api::pod::Pod;
use rollscope_cluster::apiserver::store::{Change, Key};
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::resources::pod_resources;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::traffic::Flow;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Thousandths of a core, and bytes.
pub type Amounts = [i64; 2];

/// The Pods of all Deployments at the end of an instant. Holds until the next sample.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    pub at: SimTime,
    /// Sorted by key. Those that have not changed are shared with the sample before.
    pub deployments: Vec<Rc<DeploymentSample>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeploymentSample {
    /// `namespace/name`.
    pub key: String,
    pub available: u32,
    /// Includes the available Pods, and those that wait for `minReadySeconds`.
    pub ready: u32,
    /// Pods that are not terminating.
    pub pods: u32,
    pub terminating: u32,
    /// Those of the terminating Pods whose containers have ended.
    pub ended: u32,
    /// The requests of all Pods that have not ended, including pending and terminating ones.
    pub requested: Amounts,
    /// The fewest available Pods that the controller allows during a rollout. `None` for Recreate.
    pub floor: Option<u32>,
    /// The most Pods that the controller allows during a rollout. `None` for Recreate.
    pub ceiling: Option<u32>,
    /// `metadata.generation`, which a change of the spec increments.
    pub generation: i64,
    pub complete: bool,
    /// The rollout has made no progress for longer than its progress deadline.
    pub is_late: bool,
    /// True while the first Pods are being created. Then it is no outage if fewer Pods than `floor` are available.
    pub coming_up: bool,
    /// ReplicaSets that have Pods which are not terminating, oldest revision first.
    pub replica_sets: Vec<ReplicaSetSample>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaSetSample {
    pub name: String,
    pub revision: u32,
    /// Color, from 1 to 5.
    pub hue: u8,
    /// The image's tag, or its name if it has no tag.
    pub version: String,
    /// Pods that are not terminating.
    pub pods: u32,
    /// It has the Deployment's present template.
    pub is_new: bool,
}

impl Sample {
    pub fn of(cluster: &Cluster) -> Sample {
        Sample { at: cluster.now(), deployments: PodCounter::default().count(cluster).into_iter().map(Rc::new).collect() }
    }

    pub fn deployment(&self, key: &str) -> Option<&DeploymentSample> {
        self.shared(key).map(Rc::as_ref)
    }

    fn shared(&self, key: &str) -> Option<&Rc<DeploymentSample>> {
        self.deployments.get(self.deployments.binary_search_by(|deployment| deployment.key.as_str().cmp(key)).ok()?)
    }
}

pub fn amounts(list: &ResourceList) -> Amounts {
    [list.get("cpu").map_or(0, |cpu| cpu.milli_value()), list.get("memory").map_or(0, |memory| memory.value())]
}

pub(crate) fn requests(pod: &Pod) -> Amounts {
    amounts(&pod_resources(pod.spec.value(), "requests"))
}

pub(crate) fn add_amounts(a: Amounts, b: Amounts) -> Amounts {
    [a[0].saturating_add(b[0]), a[1].saturating_add(b[1])]
}

/// Returns whether the rollout of the Deployment `key` is complete now. Unlike samples, this also works in the middle of an instant.
pub fn is_over(cluster: &Cluster, key: &str) -> bool {
    cluster.store().deployment(key).is_some_and(|deployment| is_complete(deployment))
}

/// The samples of a run. Consecutive ones differ.
#[derive(Clone, Debug, Default)]
pub(crate) struct Series {
    samples: Vec<Rc<Sample>>,
    counter: PodCounter,
    /// By the key of the Service. An empty flow follows its deletion.
    flows: BTreeMap<Key, Vec<Rc<Flow>>>,
}

impl Series {
    pub(crate) fn samples(&self) -> &[Rc<Sample>] {
        &self.samples
    }

    pub(crate) fn all_flows(&self) -> impl Iterator<Item = &[Rc<Flow>]> {
        self.flows.values().map(Vec::as_slice)
    }

    pub(crate) fn flows(&self, service: &str) -> &[Rc<Flow>] {
        self.flows.get(service).map_or(&[], Vec::as_slice)
    }

    /// Updates the counts with the latest changes. Without this call, `record` counts all Pods again.
    pub(crate) fn follow(&mut self, cluster: &Cluster, changes: &[Change]) {
        self.counter.follow(cluster, changes);
    }

    /// Records the Pods at the end of an instant. Replaces the sample if the instant was recorded before.
    pub(crate) fn record(&mut self, cluster: &Cluster) {
        if self.samples.last().is_some_and(|last| last.at == cluster.now()) {
            self.samples.pop();
        }
        let share = |new: DeploymentSample| {
            let same = self.samples.last().and_then(|last| last.shared(&new.key)).filter(|old| ***old == new);
            same.cloned().unwrap_or_else(|| Rc::new(new))
        };
        let sample = Sample { at: cluster.now(), deployments: self.counter.count(cluster).into_iter().map(share).collect() };
        if self.samples.last().is_none_or(|last| last.deployments != sample.deployments) {
            self.samples.push(Rc::new(sample));
        }
        self.record_flows(cluster);
    }

    fn record_flows(&mut self, cluster: &Cluster) {
        for (service, flow) in cluster.traffic().flows() {
            let flows = self.flows.entry(service.clone()).or_default();
            flows.extend(flows.last().is_none_or(|last| last != flow).then(|| flow.clone()));
        }
        for (_, flows) in self.flows.iter_mut().filter(|(service, _)| cluster.traffic().flow(service).is_none()) {
            let has_ended = flows.last().is_some_and(|last| last.requests_per_second > 0);
            flows.extend(has_ended.then(|| Rc::new(Flow { since: cluster.now(), ..Flow::default() })));
        }
    }

    pub(crate) fn forget_after(&mut self, time: SimTime) {
        let kept = self.samples.partition_point(|sample| sample.at <= time);
        self.samples.truncate(kept);
        self.counter = PodCounter::default();
        self.flows.values_mut().for_each(|flows| flows.truncate(flows.partition_point(|flow| flow.since <= time)));
    }
}
