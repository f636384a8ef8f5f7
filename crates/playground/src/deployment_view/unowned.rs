//! ReplicaSets and Pods that belong to no Deployment: left behind by `--cascade=orphan`, or created by hand.

use super::names::name_replica_sets;
use super::replica_set::{replica_set_view, sort_pods};
use super::{DeploymentView, PodView, ReplicaSetView, ViewContext, count_pods, pod_view, pods_by_owner};
use crate::pod_state::PodState;
use crate::rollout::deployment_of;
use crate::set_kind::SetKind;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::object::{Object, Resource};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Returns a view of a nameless Deployment that has them all. Pods without a ReplicaSet are in its last one, which is nameless too.
pub(crate) fn unowned_view(context: ViewContext<'_>) -> Option<DeploymentView> {
    let store = context.cluster.store();
    let all = store.list(Resource::ReplicaSets).filter_map(|object| match object {
        Object::ReplicaSet(rs) => Some(rs),
        _ => None,
    });
    let all: Vec<&Rc<ReplicaSet>> = all.collect();
    let has_no_deployment = |rs: &&&Rc<ReplicaSet>| deployment_of(context.cluster, rs).is_none_or(|key| store.deployment(&key).is_none());
    let kind = SetKind::of(context.cluster.release());
    let unowned: Vec<&Rc<ReplicaSet>> = all.iter().filter(has_no_deployment).copied().collect();
    let mut replica_sets: Vec<ReplicaSetView> = Vec::new();
    if !unowned.is_empty() {
        let pods = pods_by_owner(context.cluster);
        let view = |rs: &Rc<ReplicaSet>| {
            let pods = pods.get(&rs.metadata.uid).map(Vec::as_slice).unwrap_or_default();
            replica_set_view(context, rs.spec.min_ready_seconds, false, rs, pods)
        };
        replica_sets.extend(unowned.into_iter().map(view));
        name_replica_sets(&mut replica_sets);
    }
    let uids: BTreeSet<Uid> = all.iter().map(|rs| rs.metadata.uid).collect();
    let has_no_replica_set = |pod: &&Rc<Pod>| pod.metadata.controller_of().is_none_or(|owner| !uids.contains(&owner.uid));
    let mut pods: Vec<PodView> =
        store.pods().filter(has_no_replica_set).filter_map(|pod| pod_view(context.cluster, pod, 0, false)).collect();
    if !pods.is_empty() {
        sort_pods(&mut pods);
        let terminating = pods.iter().filter(|pod| pod.state == PodState::Terminating).count() as u32;
        replica_sets.push(ReplicaSetView { kind, hue: 5, terminating, pods: pods.into(), ..ReplicaSetView::default() });
    }
    (!replica_sets.is_empty()).then(|| DeploymentView {
        kind,
        available: count_pods(&replica_sets, |state| state == PodState::Available),
        pods: count_pods(&replica_sets, |state| state != PodState::Terminating),
        terminating: count_pods(&replica_sets, |state| state == PodState::Terminating),
        replicas: replica_sets.iter().map(|rs| rs.desired).sum(),
        replica_sets,
        ..DeploymentView::default()
    })
}
