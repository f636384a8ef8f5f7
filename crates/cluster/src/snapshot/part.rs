//! Cuts out the part of a snapshot that a few Deployments need, so that their forecast costs no time for the rest of the cluster.
//!
//! The other Pods stay as they are. Most of them only take room, which the nodes of the part lack from the start.

use super::symptom::claims;
use super::{Snapshot, Workload};
use crate::apiserver::store::Key;
use crate::object::{Object, Resource};
use crate::references::containers;
use crate::resources::{add_all, pod_resources};
use ecow::EcoString;
use rollscope_api::labels::LabelSelector;
use rollscope_api::meta::Uid;
use rollscope_api::node::{Node, ResourceList};
use rollscope_api::pod::Pod;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::{Data, Value};
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The kinds that a part takes from the namespaces of its Deployments.
const KEPT: [Resource; 6] = [
    Resource::ConfigMaps,
    Resource::LimitRanges,
    Resource::PersistentVolumeClaims,
    Resource::ResourceQuotas,
    Resource::Secrets,
    Resource::ServiceAccounts,
];

impl Snapshot {
    /// Expects Deployments of this snapshot. The part has no source.
    pub fn part(&self, workloads: Vec<Rc<Workload>>) -> Snapshot {
        let own: Vec<&Rc<Pod>> = workloads.iter().flat_map(|workload| &workload.pods).collect();
        let other_pods = self.neighbours(&workloads, &own);
        let events = own.iter().filter(|pod| !pod.is_ready()).filter_map(|pod| self.events.get_key_value(&pod.metadata.key()));
        let mut unstructured = BTreeMap::new();
        for workload in &workloads {
            let namespace = &workload.deployment.metadata.namespace;
            let kept = KEPT.into_iter().flat_map(|resource| self.list_in(resource, namespace).map(move |object| (resource, object)));
            let all = kept.chain(self.autoscaler_of(workload).map(|it| (Resource::HorizontalPodAutoscalers, it)));
            unstructured.extend(all.map(|(resource, object)| ((resource, object.metadata().key()), object.clone())));
        }
        Snapshot {
            source: Rc::new([]),
            now: self.now,
            stopped: self.stopped.clone(),
            has_capacity: self.has_capacity,
            nodes: self.nodes_with_room_for(own.iter().copied().chain(&other_pods)),
            other_replica_sets: Vec::new(),
            events: events.map(|(key, events)| (Key::clone(key), events.clone())).collect(),
            other_pods,
            workloads,
            unstructured,
            requested: OnceCell::new(),
        }
    }

    /// Returns the whole snapshot with only some of the autoscalers of its Deployments.
    pub fn with_autoscalers(&self, keep: impl Fn(&Workload, &Object) -> bool) -> Snapshot {
        let mut snapshot = self.clone();
        for autoscaler in self.workloads.iter().filter_map(|it| self.autoscaler_of(it).filter(|autoscaler| !keep(it, autoscaler))) {
            snapshot.unstructured.remove(&(Resource::HorizontalPodAutoscalers, autoscaler.metadata().key()));
        }
        snapshot
    }

    /// Returns the other Pods that matter by more than their size: by their labels, their host ports or their claims.
    fn neighbours(&self, workloads: &[Rc<Workload>], own: &[&Rc<Pod>]) -> Vec<Rc<Pod>> {
        let templates =
            workloads.iter().flat_map(|it| it.replica_sets.all().map(|it| &it.spec.template).chain([&it.deployment.spec.template]));
        let (mut selectors, mut has_host_port) = (Vec::new(), false);
        for spec in templates.map(|template| template.spec.value()) {
            ["affinity", "topologySpreadConstraints"]
                .iter()
                .filter_map(|key| spec.get(key))
                .for_each(|it| find_selectors(it, &mut selectors));
            has_host_port |= uses_host_port(spec);
        }
        let own_claims: BTreeSet<_> = own.iter().flat_map(|pod| claims(pod)).collect();
        if selectors.is_empty() && !has_host_port && own_claims.is_empty() {
            return Vec::new();
        }
        let own: BTreeSet<Uid> = own.iter().map(|pod| pod.metadata.uid).collect();
        let matters = |pod: &&Rc<Pod>| {
            selectors.iter().any(|selector| selector.matches(&pod.metadata.labels))
                || (has_host_port && uses_host_port(pod.spec.value()))
                || (!own_claims.is_empty() && claims(pod).any(|claim| own_claims.contains(&claim)))
        };
        self.pods().filter(matters).filter(|pod| !own.contains(&pod.metadata.uid) && !pod.node_name.is_empty()).cloned().collect()
    }

    /// Returns the nodes without the room that all Pods but these take.
    fn nodes_with_room_for<'a>(&self, kept: impl Iterator<Item = &'a Rc<Pod>>) -> BTreeMap<EcoString, Rc<Node>> {
        let mut nodes = self.nodes.clone();
        if self.has_capacity {
            let (all, kept) = (self.requested.get_or_init(|| requests_by_node(self.pods())), requests_by_node(kept));
            for (name, node) in nodes.iter_mut().filter(|(name, _)| all.contains_key(*name)) {
                for (resource, room) in Rc::make_mut(&mut Rc::make_mut(node).capacity) {
                    all[name].get(resource).into_iter().for_each(|amount| room.sub(amount));
                    kept.get(name).and_then(|kept| kept.get(resource)).into_iter().for_each(|amount| room.add(amount));
                    if room.sign() < 0 {
                        *room = Quantity::new(0, Format::DecimalSI);
                    }
                }
            }
        }
        nodes
    }
}

fn requests_by_node<'a>(pods: impl Iterator<Item = &'a Rc<Pod>>) -> BTreeMap<EcoString, ResourceList> {
    let mut sums: BTreeMap<EcoString, ResourceList> = BTreeMap::new();
    for pod in pods.filter(|pod| !pod.has_ended()) {
        let mut requests = pod_resources(pod.spec.value(), "requests");
        requests.insert("pods".to_string(), Quantity::new(1, Format::DecimalSI));
        add_all(sums.entry(pod.node_name.clone()).or_default(), &requests);
    }
    sums
}

fn find_selectors(value: &Value, found: &mut Vec<LabelSelector>) {
    found.extend(value.get("labelSelector").map(LabelSelector::from_value).filter(|selector| !found.contains(selector)));
    match &value.data {
        Data::List(items) => items.iter().for_each(|item| find_selectors(item, found)),
        Data::Map(members) => members.values().for_each(|member| find_selectors(member, found)),
        _ => {}
    }
}

fn uses_host_port(spec: &Value) -> bool {
    containers(spec).flat_map(|container| container.list("ports")).any(|port| port.get("hostPort").is_some())
}
