//! Counts the Pods of each Deployment at the end of an instant.

use super::{DeploymentSample, ReplicaSetSample};
use crate::pod_state::{PodState, available_at};
use crate::rollout::{hue, is_coming_up, is_complete, owned_replica_sets, revision, version};
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::Uid;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::deployment::util::bounds::bounds_of;
use rollscope_cluster::controllers::deployment::util::conditions::TIMED_OUT_REASON;
use rollscope_cluster::controllers::deployment::util::replica_sets::find_new_replica_set;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use std::rc::Rc;

/// Remembers the last count, and only examines Pods that have changed since. Few of a thousand Pods change in one instant.
#[derive(Clone, Debug, Default)]
pub(super) struct PodCounter {
    nodes: Vec<Rc<Node>>,
    /// Sorted by namespace and name.
    pods: Vec<(Rc<Pod>, Class)>,
}

/// How a Pod is counted, with the UID of its ReplicaSet. Valid until the Pod or its node changes.
#[derive(Clone, Copy, Debug)]
enum Class {
    /// Has ended, or has no controller.
    Ignored,
    Terminating(Uid),
    NotReady(Uid),
    /// Ready since a time. Becomes available after `minReadySeconds` without another change.
    Ready(Uid, SimTime),
}

/// Counts of the Pods of one ReplicaSet.
struct Counts<'a> {
    /// Index of the Deployment that owns it.
    deployment: usize,
    replica_set: &'a Rc<ReplicaSet>,
    available: u32,
    /// Neither available nor terminating.
    unavailable: u32,
    terminating: u32,
}

impl PodCounter {
    /// Returns a sample for each Deployment, sorted by namespace and name.
    pub(super) fn count(&mut self, cluster: &Cluster) -> Vec<DeploymentSample> {
        self.classify_changed_pods(cluster);
        let all = cluster.store().list(Resource::Deployments).filter_map(|object| match object {
            Object::Deployment(d) => Some(d.as_ref()),
            _ => None,
        });
        let deployments: Vec<&Deployment> = all.collect();
        let counts = self.count_by_replica_set(cluster, &deployments);
        let of_deployment = |index: usize| counts.iter().filter(|counts| counts.deployment == index).collect::<Vec<_>>();
        deployments.iter().enumerate().map(|(index, d)| deployment_sample(cluster, d, &of_deployment(index))).collect()
    }

    /// Keeps the classes of Pods that are still the same objects. Classifies all Pods again after a node has changed.
    fn classify_changed_pods(&mut self, cluster: &Cluster) {
        let store = cluster.store();
        let same_nodes = self.nodes.len() == store.nodes().count() && self.nodes.iter().zip(store.nodes()).all(|(a, b)| Rc::ptr_eq(a, b));
        if !same_nodes {
            self.nodes = store.nodes().cloned().collect();
            self.pods.clear();
        }
        let mut known = std::mem::take(&mut self.pods).into_iter().peekable();
        for pod in store.pods() {
            if !known.peek().is_some_and(|(old, _)| Rc::ptr_eq(old, pod)) {
                while known.next_if(|(old, _)| sort_key(old) < sort_key(pod)).is_some() {}
            }
            let unchanged = known.next_if(|(old, _)| Rc::ptr_eq(old, pod));
            self.pods.push(unchanged.unwrap_or_else(|| (pod.clone(), classify(cluster, pod))));
        }
    }

    fn count_by_replica_set<'a>(&self, cluster: &'a Cluster, deployments: &[&'a Deployment]) -> Vec<Counts<'a>> {
        let mut all = Vec::new();
        for (deployment, d) in deployments.iter().enumerate() {
            let replica_sets = owned_replica_sets(cluster, d);
            all.extend(replica_sets.map(|replica_set| Counts { deployment, replica_set, available: 0, unavailable: 0, terminating: 0 }));
        }
        all.sort_by_key(|counts| counts.replica_set.metadata.uid);
        for (_, class) in &self.pods {
            let (Class::Terminating(owner) | Class::NotReady(owner) | Class::Ready(owner, _)) = class else { continue };
            let Ok(index) = all.binary_search_by_key(owner, |counts| counts.replica_set.metadata.uid) else { continue };
            let counts = &mut all[index];
            let min_ready_seconds = deployments[counts.deployment].spec.min_ready_seconds.max(0) as u32;
            match class {
                Class::Terminating(_) => counts.terminating += 1,
                Class::Ready(_, since) if available_at(*since, min_ready_seconds) <= cluster.now() => counts.available += 1,
                _ => counts.unavailable += 1,
            }
        }
        all
    }
}

fn sort_key(pod: &Pod) -> (&str, &str) {
    (&pod.metadata.namespace, &pod.metadata.name)
}

fn classify(cluster: &Cluster, pod: &Pod) -> Class {
    let Some(owner) = pod.metadata.controller_of().map(|owner| owner.uid) else { return Class::Ignored };
    match PodState::of(pod, cluster, 0) {
        None => Class::Ignored,
        Some(PodState::Terminating) => Class::Terminating(owner),
        Some(PodState::Available | PodState::Ready) => {
            pod.ready_since().map_or(Class::NotReady(owner), |since| Class::Ready(owner, SimTime::from_api(since)))
        }
        Some(_) => Class::NotReady(owner),
    }
}

fn deployment_sample(cluster: &Cluster, d: &Deployment, replica_sets: &[&Counts<'_>]) -> DeploymentSample {
    let is_late = d.status.conditions.iter().any(|condition| condition.reason == TIMED_OUT_REASON);
    let (key, generation) = (d.metadata.key().into(), d.metadata.generation);
    let mut sample = DeploymentSample { key, generation, complete: is_complete(d), is_late, ..DeploymentSample::default() };
    let owned: Vec<Rc<ReplicaSet>> = replica_sets.iter().map(|counts| counts.replica_set.clone()).collect();
    let new = find_new_replica_set(d, &owned);
    let mut active = 0;
    for counts in replica_sets {
        let (rs, pods) = (counts.replica_set, counts.available + counts.unavailable);
        active += usize::from(pods + counts.terminating > 0 || rs.spec.replicas > 0);
        sample.available += counts.available;
        sample.pods += pods;
        sample.terminating += counts.terminating;
        if pods > 0 {
            sample.replica_sets.push(ReplicaSetSample {
                name: rs.metadata.name.to_string(),
                revision: revision(&rs.metadata),
                hue: hue(&rs.metadata),
                version: version(cluster.main_container().image_of_replica_set(rs)),
                pods,
                is_new: new.as_ref().is_some_and(|new| Rc::ptr_eq(new, rs)),
            });
        }
    }
    sample.replica_sets.sort_by_key(|rs| rs.revision);
    sample.coming_up = is_coming_up(d, active);
    (sample.floor, sample.ceiling) = bounds_of(&d.spec).unzip();
    sample
}
