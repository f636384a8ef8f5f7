//! Counts the Pods of each Deployment at the end of an instant.

use super::{Amounts, DeploymentSample, ReplicaSetSample, add_amounts, requests};
use crate::pod_state::{PodState, availability_counted_at, available_at};
use crate::rollout::{hue, is_coming_up, is_complete, owner_uid, revision, version};
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::Uid;
use rollscope_api::pod::{Pod, PodSpec};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::deployment::bounds::bounds_of;
use rollscope_cluster::controllers::deployment::conditions::TIMED_OUT;
use rollscope_cluster::controllers::deployment::replica_sets::find_new_replica_set;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Keeps its counts up to date with each change, because few of a thousand Pods change in one instant.
#[derive(Clone, Debug, Default)]
pub(super) struct PodCounter {
    /// The resource version for which the counts are valid. If the cluster has another one, all Pods are counted again.
    version: u64,
    /// The number of Pods in each class that is not empty.
    pods: BTreeMap<Class, u32>,
    /// The sums of CPU and memory for each ReplicaSet whose Pods request any. They are wide enough never to overflow.
    requested: BTreeMap<Uid, [i128; 2]>,
    /// The two specs that were read last, with their requests. In a rollout, these are the old and the new one.
    known_specs: [Option<(Rc<PodSpec>, Amounts)>; 2],
}

/// How a Pod is counted, with the UID of its ReplicaSet. Valid until the Pod or its node changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Class {
    Terminating(Uid),
    /// Terminating, and its containers have ended. It takes no room any more.
    Ended(Uid),
    /// Counts those of the next two classes once more.
    Active(Uid),
    NotReady(Uid),
    /// Ready since a time. Becomes available after `minReadySeconds` without another change.
    Ready(Uid, SimTime),
}

impl Class {
    /// Returns the ReplicaSet whose requests include the Pod's.
    fn requester(self) -> Option<Uid> {
        match self {
            Class::Terminating(owner) | Class::Active(owner) | Class::NotReady(owner) | Class::Ready(owner, _) => Some(owner),
            Class::Ended(_) => None,
        }
    }
}

/// Counts of the Pods of one ReplicaSet.
struct Counts<'a> {
    replica_set: &'a Rc<ReplicaSet>,
    available: u32,
    /// Neither available nor terminating.
    unavailable: u32,
    ready: u32,
    terminating: u32,
    ended: u32,
    requested: Amounts,
}

impl PodCounter {
    /// Returns a sample for each Deployment, sorted by namespace and name.
    pub(super) fn count(&mut self, cluster: &Cluster) -> Vec<DeploymentSample> {
        let version = cluster.store().resource_version();
        if self.version != version {
            *self = PodCounter { version, ..PodCounter::default() };
            for pod in cluster.store().pods() {
                let class = classify(cluster, pod);
                self.add(class, 1);
                self.add_requests(class.and_then(Class::requester).zip(Some(pod.as_ref())), 1);
            }
        }
        let all = cluster.store().list(Resource::Deployments).filter_map(|object| match object {
            Object::Deployment(d) => Some(d.as_ref()),
            _ => None,
        });
        let mut owned: BTreeMap<Uid, Vec<&Rc<ReplicaSet>>> = BTreeMap::new();
        for object in cluster.store().list(Resource::ReplicaSets) {
            if let Object::ReplicaSet(rs) = object
                && let Some(owner) = owner_uid(cluster, rs)
            {
                owned.entry(owner).or_default().push(rs);
            }
        }
        let sample = |d: &Deployment| {
            let mut replica_sets = owned.remove(&d.metadata.uid).unwrap_or_default();
            replica_sets.retain(|rs| rs.metadata.namespace == d.metadata.namespace);
            replica_sets.sort_by_key(|rs| rs.metadata.uid);
            let counts: Vec<Counts> = replica_sets.into_iter().map(|rs| self.counts_of(rs, d, cluster)).collect();
            deployment_sample(cluster, d, &counts)
        };
        all.map(sample).collect()
    }

    /// Applies the latest changes of the cluster, unless earlier ones were missed or the state of a node has changed.
    pub(super) fn follow(&mut self, cluster: &Cluster, changes: &[Change]) {
        let version = cluster.store().resource_version();
        if self.version + changes.len() as u64 != version || changes.iter().any(changes_node_readiness) {
            return;
        }
        self.version = version;
        for change in changes {
            let pods: [Option<&Pod>; 2] = [&change.old, &change.new].map(|object| Some(&**object.as_ref()?.as_pod()?));
            let [old, new] = pods.map(|pod| classify(cluster, pod?));
            if old != new {
                self.add(old, -1);
                self.add(new, 1);
            }
            // The requests of a Pod never change.
            let [old, new] = [old, new].map(|class| class?.requester());
            if old != new {
                self.add_requests(old.zip(pods[0]), -1);
                self.add_requests(new.zip(pods[1]), 1);
            }
        }
    }

    fn add(&mut self, class: Option<Class>, pods: i32) {
        let Some(class) = class else { return };
        let active = if let Class::NotReady(owner) | Class::Ready(owner, _) = class { Some(Class::Active(owner)) } else { None };
        for class in active.into_iter().chain([class]) {
            let count = self.pods.entry(class).or_default();
            *count = count.checked_add_signed(pods).expect("a Pod leaves the class that it was counted in");
            if *count == 0 {
                self.pods.remove(&class);
            }
        }
    }

    fn add_requests(&mut self, owned: Option<(Uid, &Pod)>, pods: i128) {
        let Some((owner, pod)) = owned else { return };
        let known = self.known_specs.iter().flatten().find(|(spec, _)| Rc::ptr_eq(spec, &pod.spec)).map(|(_, asked)| *asked);
        let asked = known.unwrap_or_else(|| {
            let asked = requests(pod);
            self.known_specs = [Some((pod.spec.clone(), asked)), self.known_specs[0].take()];
            asked
        });
        if asked != [0; 2] {
            let sums = self.requested.entry(owner).or_default();
            *sums = [0, 1].map(|resource| sums[resource] + pods * i128::from(asked[resource]));
            if *sums == [0; 2] {
                self.requested.remove(&owner);
            }
        }
    }

    fn counts_of<'a>(&self, replica_set: &'a Rc<ReplicaSet>, d: &Deployment, cluster: &Cluster) -> Counts<'a> {
        let (owner, min_ready_seconds) = (replica_set.metadata.uid, d.spec.min_ready_seconds.max(0) as u32);
        let now = availability_counted_at(cluster, min_ready_seconds, &|| replica_set.metadata.key());
        let pods = |class: Class| self.pods.get(&class).copied().unwrap_or(0);
        let ready = self.pods.range(Class::Ready(owner, SimTime::START)..=Class::Ready(owner, SimTime::NEVER));
        let is_waiting = |class: &Class| matches!(class, Class::Ready(_, since) if available_at(*since, min_ready_seconds) > now);
        let waiting: u32 = ready.rev().take_while(|(class, _)| is_waiting(class)).map(|(_, pods)| pods).sum();
        let unavailable = pods(Class::NotReady(owner)) + waiting;
        Counts {
            replica_set,
            available: pods(Class::Active(owner)) - unavailable,
            unavailable,
            ready: pods(Class::Active(owner)) - pods(Class::NotReady(owner)),
            terminating: pods(Class::Terminating(owner)) + pods(Class::Ended(owner)),
            ended: pods(Class::Ended(owner)),
            requested: self.requested.get(&owner).map_or([0; 2], |sums| sums.map(|sum| i64::try_from(sum).unwrap_or(i64::MAX))),
        }
    }
}

fn changes_node_readiness(change: &Change) -> bool {
    let is_ready = |object: &Option<Object>| matches!(object, Some(Object::Node(node)) if node.is_ready());
    is_ready(&change.old) != is_ready(&change.new)
}

/// Returns `None` for a Pod that has ended or has no controller.
fn classify(cluster: &Cluster, pod: &Pod) -> Option<Class> {
    let owner = pod.metadata.controller_of()?.uid;
    Some(match (PodState::of(pod, cluster, 0)?, pod.ready_since()) {
        (PodState::Terminating, _) if pod.has_ended() => Class::Ended(owner),
        (PodState::Terminating, _) => Class::Terminating(owner),
        (PodState::Available | PodState::Ready, Some(since)) => Class::Ready(owner, SimTime::from_api(since)),
        _ => Class::NotReady(owner),
    })
}

fn deployment_sample(cluster: &Cluster, d: &Deployment, replica_sets: &[Counts<'_>]) -> DeploymentSample {
    let is_late = d.status.conditions.iter().any(|condition| condition.reason == TIMED_OUT.reason);
    let (key, generation) = (d.metadata.key().into(), d.metadata.generation);
    let mut sample = DeploymentSample { key, generation, complete: is_complete(d), is_late, ..DeploymentSample::default() };
    let owned: Vec<Rc<ReplicaSet>> = replica_sets.iter().map(|counts| counts.replica_set.clone()).collect();
    let new = find_new_replica_set(d, &owned);
    let mut active = 0;
    for counts in replica_sets {
        let (rs, pods) = (counts.replica_set, counts.available + counts.unavailable);
        active += usize::from(pods + counts.terminating > 0 || rs.spec.replicas > 0);
        sample.available += counts.available;
        sample.ended += counts.ended;
        sample.ready += counts.ready;
        sample.requested = add_amounts(sample.requested, counts.requested);
        sample.pods += pods;
        sample.terminating += counts.terminating;
        if pods > 0 {
            sample.replica_sets.push(ReplicaSetSample {
                name: rs.metadata.name.to_string(),
                revision: revision(cluster, &rs.metadata),
                hue: hue(cluster, &rs.metadata),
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
