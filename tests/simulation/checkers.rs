//! Invariants that hold after every step, and the state in which every experiment must end.

use super::placement::{no_node_is_above_its_capacity, no_volume_is_on_two_nodes};
use super::surroundings::{Sent, counts_match_a_recount, no_eviction_exceeds_a_budget};
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::{ObjectMeta, Uid};
use rollscope_api::pod::Pod;
use rollscope_api::release::Release;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::deployment::annotations::{self, MAX_REPLICAS_ANNOTATION};
use rollscope_cluster::controllers::deployment::bounds::bounds_of;
use rollscope_cluster::controllers::deployment::decision::DeploymentDecision;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::trace::{Rule, Step, StepKind};
use rollscope_playground::explain::Wait;
use rollscope_playground::view::snapshot;
use rollscope_words::Language;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Remembers what later states are compared with.
#[derive(Default)]
pub(crate) struct Checkers {
    revisions: BTreeMap<Uid, i64>,
    generations: BTreeMap<Uid, i64>,
    /// All ReplicaSets before the current step.
    replica_sets: BTreeMap<Uid, Rc<ReplicaSet>>,
    requests: Sent,
}

fn deployments(cluster: &Cluster) -> impl Iterator<Item = &Rc<Deployment>> {
    cluster.store().list(Resource::Deployments).filter_map(|object| match object {
        Object::Deployment(d) => Some(d),
        _ => None,
    })
}

fn replica_sets(cluster: &Cluster) -> impl Iterator<Item = &Rc<ReplicaSet>> {
    cluster.store().list(Resource::ReplicaSets).filter_map(|object| match object {
        Object::ReplicaSet(rs) => Some(rs),
        _ => None,
    })
}

fn replica_sets_of<'a>(cluster: &'a Cluster, d: &Deployment) -> impl Iterator<Item = &'a Rc<ReplicaSet>> + use<'a> {
    let uid = d.metadata.uid;
    replica_sets(cluster).filter(move |rs| rs.metadata.controller_of().is_some_and(|owner| owner.uid == uid))
}

fn revision_of(metadata: &ObjectMeta) -> i64 {
    metadata.annotation("deployment.kubernetes.io/revision").and_then(|text| text.parse().ok()).unwrap_or(0)
}

impl Checkers {
    pub(crate) fn after_changes(&mut self, cluster: &Cluster, changes: &[Change]) {
        no_eviction_exceeds_a_budget(cluster, changes);
        self.requests.equal_those_served_and_failed(cluster);
        if cluster.next_due() != Some(cluster.now()) {
            counts_match_a_recount(cluster);
        }
    }

    pub(crate) fn after_step(&mut self, cluster: &Cluster, step: &Step) {
        if !step.changed && step.kind != StepKind::Delivery {
            return;
        }
        every_object_has_at_most_one_controller(cluster);
        caches_match_a_recount(cluster);
        if cluster.kubelets().is_detailed() {
            no_node_is_above_its_capacity(cluster);
            no_volume_is_on_two_nodes(cluster);
        }
        self.revisions_and_generations_only_grow(cluster);
        self.rolling_updates_keep_their_bounds(cluster, step);
        self.after_command(cluster);
    }

    /// Remembers the ReplicaSets as users have changed them, since users may set any size.
    pub(crate) fn after_command(&mut self, cluster: &Cluster) {
        self.replica_sets = replica_sets(cluster).map(|rs| (rs.metadata.uid, rs.clone())).collect();
    }

    fn revisions_and_generations_only_grow(&mut self, cluster: &Cluster) {
        for d in deployments(cluster) {
            let (name, revision, generation) = (&d.metadata.name, revision_of(&d.metadata), d.metadata.generation);
            let before = self.revisions.insert(d.metadata.uid, revision).unwrap_or(0);
            // A Deployment that has lost its ReplicaSets starts counting again.
            let highest = replica_sets_of(cluster, d).map(|rs| revision_of(&rs.metadata)).max().unwrap_or(0);
            assert!(revision >= before.min(highest), "the revision of {name} went from {before} to {revision}");
            let before = self.generations.insert(d.metadata.uid, generation).unwrap_or(0);
            assert!(generation >= before, "the generation of {name} went from {before} to {generation}");
            assert!(d.status.observed_generation <= generation, "{name} has observed a generation of the future");
        }
    }

    /// Checks the sizes that a sync gives to the ReplicaSets of a Deployment: maxSurge limits their sum, and maxUnavailable limits how
    /// many available Pods they may lose.
    ///
    /// Only changes by the controller are checked, because users and failures may exceed both limits.
    fn rolling_updates_keep_their_bounds(&self, cluster: &Cluster, step: &Step) {
        let controller = cluster.controller(Controller::Deployment);
        // A controller that receives watch events late decides from outdated objects.
        let is_up_to_date = controller.watch_delay.is_zero() && controller.inbox.is_empty();
        if step.kind != StepKind::Sync(Controller::Deployment) || !is_up_to_date {
            return;
        }
        let Some(d) = cluster.store().deployment(&step.key) else { return };
        let Some((fewest_available, most_pods)) = bounds_of(&d.spec) else { return };
        let after: Vec<&Rc<ReplicaSet>> = replica_sets_of(cluster, d).collect();
        let before: Vec<&Rc<ReplicaSet>> = after.iter().filter_map(|rs| self.replica_sets.get(&rs.metadata.uid)).collect();
        let is_proportional = is_proportional(step);

        if !is_proportional || were_sized_together(&before) {
            let (size_before, size) = (total_size(&before), total_size(&after));
            let most = size_before.max(most_pods as i32);
            assert!(size <= most, "{}: the total size went from {size_before} to {size}, above {most}", step.key);
        }
        // Proportional scaling follows a change of replicas by a user, and does not consider which Pods are available.
        if !is_proportional {
            let (kept_before, kept) = (self.available_pods_kept(&before), self.available_pods_kept(&after));
            // Kubernetes also relies on available Pods that a ReplicaSet is about to delete, because its size was already reduced.
            let surplus: i32 = before.iter().map(|rs| (rs.status.available_replicas - rs.spec.replicas).max(0)).sum();
            let fewest = kept_before.min(fewest_available as i32 - surplus);
            assert!(kept >= fewest, "{}: the available Pods went from {kept_before} to {kept}, below {fewest}", step.key);
        }
    }

    /// Returns how many Pods that were available before the step can remain with these sizes.
    fn available_pods_kept(&self, replica_sets: &[&Rc<ReplicaSet>]) -> i32 {
        let available = |rs: &ReplicaSet| self.replica_sets.get(&rs.metadata.uid).map_or(0, |before| before.status.available_replicas);
        replica_sets.iter().map(|rs| available(rs).min(rs.spec.replicas)).sum()
    }
}

fn is_proportional(step: &Step) -> bool {
    step.decisions.iter().any(|decision| matches!(decision.rule, Rule::Deployment(DeploymentDecision::ProportionalScaling { .. })))
}

fn total_size(replica_sets: &[&Rc<ReplicaSet>]) -> i32 {
    replica_sets.iter().map(|rs| rs.spec.replicas).sum()
}

/// Returns whether all ReplicaSets got their sizes from the same Deployment at the same time.
///
/// If not, because a user scaled one or it was adopted, proportional scaling may exceed maxSurge: Kubernetes computes each share
/// from the annotation `max-replicas` of that ReplicaSet.
fn were_sized_together(replica_sets: &[&Rc<ReplicaSet>]) -> bool {
    let scaled = || replica_sets.iter().filter(|rs| rs.spec.replicas > 0);
    let maximums: BTreeSet<Option<i32>> = scaled().map(|rs| annotations::size(Release::default(), rs, MAX_REPLICAS_ANNOTATION)).collect();
    maximums.len() <= 1 && maximums.into_iter().all(|max| max.is_some_and(|max| total_size(replica_sets) <= max))
}

fn every_object_has_at_most_one_controller(cluster: &Cluster) {
    for object in cluster.store().list(Resource::Pods).chain(cluster.store().list(Resource::ReplicaSets)) {
        let controllers = object.metadata().owner_references.iter().filter(|owner| owner.controller == Some(true)).count();
        assert!(controllers <= 1, "{} has {controllers} controllers", object.metadata().key());
    }
}

/// Compares the counts that the controllers' caches update with each change to a new count of all Pods.
fn caches_match_a_recount(cluster: &Cluster) {
    for controller in [Controller::Deployment, Controller::ReplicaSet] {
        for (key, group) in cluster.controller(controller).caches.pods.groups() {
            let count = |is_counted: fn(&Pod) -> bool| group.pods.values().filter(|pod| is_counted(pod)).count() as i32;
            let active = count(Pod::is_active);
            assert_eq!(group.active, active, "active Pods of {key:?}");
            assert_eq!(group.ready_since.values().sum::<i32>(), count(|pod| pod.is_active() && pod.is_ready()), "ready Pods of {key:?}");
            let terminating = count(|pod| !pod.has_ended() && pod.metadata.deletion_timestamp.is_some());
            assert_eq!(group.terminating, terminating, "terminating Pods of {key:?}");
        }
    }
}

/// Checks that every Deployment is complete, or stuck for a reason that the page shows. Returns `complete` or the reason for each.
pub(crate) fn final_states(cluster: &Cluster) -> Vec<&'static str> {
    let owners: BTreeSet<Uid> = deployments(cluster).map(|d| d.metadata.uid).collect();
    for rs in replica_sets(cluster) {
        let owner = rs.metadata.controller_of().map(|owner| owner.uid);
        assert!(owner.is_none_or(|uid| owners.contains(&uid)), "the owner of {} does not exist", rs.metadata.name);
    }
    let view = snapshot(cluster, &[], Language::En);
    let waits = |d: &Deployment| view.deployments.iter().position(|shown| shown.key == d.metadata.key()).map(|i| &view.waits[i][..]);
    deployments(cluster).map(|d| final_state(d, cluster, waits(d).unwrap_or_default())).collect()
}

fn final_state(d: &Deployment, cluster: &Cluster, waits: &[Wait]) -> &'static str {
    let (name, replicas, status) = (&d.metadata.name, d.spec.replicas, &d.status);
    let is_complete = status.observed_generation == d.metadata.generation
        && [status.updated_replicas, status.replicas, status.available_replicas] == [replicas; 3]
        && status.terminating_replicas.unwrap_or(0) == 0;
    if is_complete {
        let owned: BTreeSet<Uid> = replica_sets_of(cluster, d).map(|rs| rs.metadata.uid).collect();
        let is_owned = |pod: &&Rc<Pod>| pod.metadata.controller_of().is_some_and(|owner| owned.contains(&owner.uid));
        let pods = cluster.store().pods().filter(is_owned).count();
        assert_eq!(pods as i64, i64::from(replicas), "{name} is complete, but has another number of Pods");
        return "complete";
    }
    // An exceeded deadline only says that the rollout is stuck, not why.
    let reason = waits.iter().find(|wait| wait.stuck && !wait.is_deadline);
    reason.map(|wait| wait.kind).unwrap_or_else(|| {
        let replica_sets: Vec<_> = replica_sets_of(cluster, d).map(|rs| (&rs.metadata.name, rs.spec.replicas, &rs.status)).collect();
        panic!("{name} is neither complete nor stuck for a reason: {:?} {status:?}; its ReplicaSets are {replica_sets:?}", d.spec)
    })
}
