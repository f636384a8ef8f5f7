//! A Deployment of a snapshot with its ReplicaSets and Pods.

use super::{CHANGED_AT, is_stand_in, stand_ins};
use crate::apiserver::store::{Key, key};
use crate::controllers::Controller;
use crate::controllers::deployment::replica_sets::{POD_TEMPLATE_HASH, ReplicaSets};
use crate::object::Kind;
use rollscope_api::deployment::Deployment;
use rollscope_api::labels::label_selector_as_selector;
use rollscope_api::meta::{ObjectMeta, Uid};
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A controller that has not seen a change for longer than this counts as stopped.
const LONGEST_LAG_SECONDS: i64 = 60;

#[derive(Debug)]
pub struct Workload {
    pub deployment: Rc<Deployment>,
    /// Both include stand-ins.
    pub replica_sets: ReplicaSets,
    pub pods: Vec<Rc<Pod>>,
    /// When the Deployment or one of its ReplicaSets last changed, if its controller has not seen that and the time is known.
    pub changed_at: Option<Time>,
}

/// The objects of a Deployment, before stand-ins are added.
pub(super) struct Members {
    pub(super) deployment: Deployment,
    pub(super) replica_sets: Vec<ReplicaSet>,
    pub(super) pods: Vec<Pod>,
}

/// The Deployments with their objects, and the ReplicaSets and Pods that are left.
type Grouped = (Vec<Rc<Workload>>, Vec<Rc<ReplicaSet>>, Vec<Rc<Pod>>);

pub(super) fn group(mut deployments: Vec<Deployment>, replica_sets: Vec<ReplicaSet>, pods: Vec<Pod>, now: Time) -> Grouped {
    deployments.sort_by(|a, b| (&a.metadata.namespace, &a.metadata.name).cmp(&(&b.metadata.namespace, &b.metadata.name)));
    let by_key: BTreeMap<Key, usize> = deployments.iter().enumerate().map(|(index, it)| (it.metadata.key(), index)).collect();
    let mut all: Vec<_> = deployments.into_iter().map(|deployment| Members { deployment, replica_sets: vec![], pods: vec![] }).collect();
    let (mut other_replica_sets, mut other_pods) = (Vec::new(), Vec::new());
    let mut by_replica_set: BTreeMap<Uid, Option<usize>> = BTreeMap::new();
    for mut replica_set in replica_sets {
        let index = owner_of(&replica_set.metadata, &all, &by_key);
        by_replica_set.insert(replica_set.metadata.uid, index);
        let Some(members) = index.map(|index| &mut all[index]) else {
            other_replica_sets.push(Rc::new(replica_set));
            continue;
        };
        replica_set.metadata.owner_references.retain(|owner| owner.controller != Some(true));
        replica_set.metadata.owner_references.insert(0, members.deployment.as_controller());
        members.replica_sets.push(replica_set);
    }
    for pod in pods {
        let by_name = || {
            let owner = pod.metadata.controller_of().filter(|owner| owner.kind == "ReplicaSet")?;
            let name = owner.name.strip_suffix(pod.metadata.labels.get(POD_TEMPLATE_HASH)?.as_str())?.strip_suffix('-')?;
            let index = *by_key.get(&key(&pod.metadata.namespace, name))?;
            let is_name_free = all[index].replica_sets.iter().all(|other| other.metadata.name != owner.name);
            (is_name_free && all[index].deployment.spec.selector.matches(&pod.metadata.labels)).then_some(index)
        };
        match pod.metadata.controller_of().and_then(|owner| by_replica_set.get(&owner.uid).copied()).unwrap_or_else(by_name) {
            Some(index) => all[index].pods.push(pod),
            None => other_pods.push(pod),
        }
    }
    let other_pods = other_pods.into_iter().filter_map(|pod| adopt(pod, &mut all)).map(Rc::new).collect();
    let mut room = stand_ins::MOST_PODS;
    (all.into_iter().map(|members| Rc::new(Workload::new(members, now, &mut room))).collect(), other_replica_sets, other_pods)
}

/// A ReplicaSet without a controller belongs to the Deployment that would adopt it.
fn owner_of(replica_set: &ObjectMeta, all: &[Members], by_key: &BTreeMap<Key, usize>) -> Option<usize> {
    let Some(owner) = replica_set.controller_of() else {
        let selects = |it: &Deployment| !it.spec.selector.is_empty() && it.spec.selector.matches(&replica_set.labels);
        return all.iter().position(|it| it.deployment.metadata.namespace == replica_set.namespace && selects(&it.deployment));
    };
    let index = *by_key.get(&key(&replica_set.namespace, &owner.name)).filter(|_| owner.kind == "Deployment")?;
    (all[index].deployment.metadata.uid == owner.uid).then_some(index)
}

/// Gives a Pod without a controller to the ReplicaSet that would adopt it. Returns it if there is none.
fn adopt(mut pod: Pod, all: &mut [Members]) -> Option<Pod> {
    if pod.metadata.controller_of().is_some() {
        return Some(pod);
    }
    for members in all.iter_mut().filter(|members| members.deployment.metadata.namespace == pod.metadata.namespace) {
        if let Some(owner) = members.replica_sets.iter().find(|it| it.spec.selector.matches(&pod.metadata.labels)) {
            pod.metadata.owner_references.push(owner.as_controller());
            members.pods.push(pod);
            return None;
        }
    }
    Some(pod)
}

impl Workload {
    fn new(mut members: Members, now: Time, room: &mut i32) -> Workload {
        let owners = members.replica_sets.iter_mut().map(|it| &mut it.metadata).chain([&mut members.deployment.metadata]);
        let changed_at = owners.filter_map(take_time_of_change).max();
        if is_usable(&members.deployment) {
            stand_ins::complete(&mut members, now, room);
        }
        let replica_sets = ReplicaSets::new(&members.deployment, members.replica_sets.into_iter().map(Rc::new).collect());
        Workload {
            deployment: Rc::new(members.deployment),
            replica_sets,
            pods: members.pods.into_iter().map(Rc::new).collect(),
            changed_at,
        }
    }

    /// Returns whether the Deployment has the selector and the containers that its controller needs.
    pub fn is_usable(&self) -> bool {
        is_usable(&self.deployment)
    }

    /// Returns the Pods of a ReplicaSet, without stand-ins.
    pub fn pods_of<'a>(&'a self, replica_set: &ReplicaSet) -> impl Iterator<Item = &'a Rc<Pod>> + Clone + use<'a> {
        let uid = replica_set.metadata.uid;
        self.pods
            .iter()
            .filter(move |pod| pod.metadata.controller_of().is_some_and(|owner| owner.uid == uid) && !is_stand_in(&pod.metadata))
    }

    /// Returns whether a controller has yet to see the last change of the Deployment or of its new ReplicaSet.
    pub fn is_behind(&self, controller: Controller) -> bool {
        match controller {
            Controller::Deployment => self.deployment.status.observed_generation < self.deployment.metadata.generation,
            _ => self.replica_sets.new.as_ref().is_some_and(|new| new.status.observed_generation < new.metadata.generation),
        }
    }

    /// If the time of the change is not known, the latest time in the Deployment and its ReplicaSets stands for it.
    pub(super) fn shows_stopped(&self, controller: Controller, now: Time) -> bool {
        let created =
            self.replica_sets.all().map(|it| &it.metadata).chain([&self.deployment.metadata]).filter_map(|it| it.creation_timestamp);
        let latest = || created.chain(self.deployment.status.conditions.iter().map(|condition| condition.last_update_time)).max();
        self.is_behind(controller) && self.changed_at.or_else(latest).is_some_and(|changed| now.0 - changed.0 > LONGEST_LAG_SECONDS)
    }
}

fn is_usable(Deployment { spec, .. }: &Deployment) -> bool {
    let has_selector = !spec.selector.is_empty() && label_selector_as_selector(Some(&spec.selector.to_value())).is_ok();
    has_selector
        && spec.replicas >= 0
        && spec.selector.matches(&spec.template.metadata.labels)
        && !spec.template.spec.containers().is_empty()
}

fn take_time_of_change(metadata: &mut ObjectMeta) -> Option<Time> {
    metadata.annotation(CHANGED_AT)?;
    Time::parse(&Rc::make_mut(&mut metadata.annotations).remove(CHANGED_AT)?)
}
