//! Deployments with their ReplicaSets and Pods, as plain strings and numbers that a page can draw.
//!
//! Pods are counted here from the Pods that are drawn, so that users who count them get the same figures. Only the four figures of a
//! ReplicaSet come from its status, as in `kubectl get rs`.

mod bounds;
mod first_design;
mod names;
mod obstacles;
mod pod;
mod recovery;
mod replica_set;
mod rows;
mod stuck;
mod unowned;

use crate::pod_state::PodState;
use crate::rollout::{is_coming_up, is_complete, is_condition_good, owned_replica_sets};
use crate::set_kind::SetKind;
use bounds::{Counts, bounds};
use ecow::EcoString;
use names::name_replica_sets;
use replica_set::replica_set_view;
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use rollscope_api::release::Fact;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::deployment::replica_sets::find_new_replica_set;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::Step;
use rollscope_kubectl::RefusedEvictions;
use rollscope_words::Language;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

pub(crate) use obstacles::{lasting_obstacle, may_make_way, obstacles};
pub(crate) use pod::pod_view;
pub(crate) use recovery::recovers_at;
pub(crate) use rows::autoscaler_of;
pub use rows::{Fill, LoadDial, Row, RowBar, RowKind};
pub(crate) use unowned::unowned_view;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeploymentView {
    /// `namespace/name`.
    pub key: String,
    pub name: String,
    /// `spec.replicas`.
    pub replicas: u32,
    /// The image of the Pod template.
    pub image: String,
    pub generation: i64,
    pub observed_generation: i64,
    pub min_ready_seconds: u32,
    /// The controller may count a Pod as available long after its minReadySeconds are over.
    pub counts_late: bool,
    pub paused: bool,
    /// Set once the Deployment itself is being deleted and waits for its dependents.
    pub terminating_itself: bool,
    /// Seconds until the progress deadline. `None` if the controller is not watching for progress.
    pub deadline_left: Option<u64>,
    pub available: u32,
    /// Pods that are not terminating.
    pub pods: u32,
    pub terminating: u32,
    /// The fewest available Pods that the controller allows during a rollout. `None` for Recreate.
    pub floor: Option<Bound>,
    /// The most Pods that the controller allows during a rollout. `None` for Recreate.
    pub ceiling: Option<Bound>,
    /// In the order of the API.
    pub conditions: Vec<ConditionView>,
    pub kind: SetKind,
    /// Newest revision first.
    pub replica_sets: Vec<ReplicaSetView>,
    pub stuck: Option<Stuck>,
    /// How to undo a stuck rollout. `None` if there is no earlier revision.
    pub undo: Option<Undo>,
    /// Of its autoscaler, disruption budget and Service.
    pub rows: Vec<Row>,
}

/// Why a rollout is stuck.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stuck {
    /// `1.91 is stuck: the image cannot be pulled.`
    pub title: String,
    /// The consequences: `1.9.1 keeps serving. Kubernetes does not roll back by itself.` May be empty.
    pub details: String,
    /// A controller will try again and succeed, so there is nothing to undo.
    pub ends_by_itself: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Undo {
    /// `kubectl rollout undo deployment/web`
    pub command: String,
    /// The short name of the ReplicaSet that it returns to.
    pub version: String,
    /// The part of `version` to mark, as in `ReplicaSetView`.
    pub marked: Range<usize>,
}

/// A limit for the number of Pods during a rollout, compared with the current number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bound {
    /// The limit, as a number of Pods.
    pub at: u32,
    /// The comparison: `Minimum 23: reached`.
    pub verdict: String,
    /// How the limit is calculated: `25 − maxUnavailable 2`.
    pub sum: String,
    /// True if the current number is beyond the limit, unless Pods are still coming up or about to go.
    pub crossed: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConditionView {
    /// The condition's type.
    pub kind: String,
    /// `True`, `False` or `Unknown`.
    pub status: String,
    pub reason: String,
    pub message: String,
    /// The status is the desired one: `False` for ReplicaFailure, `True` for others.
    pub good: bool,
}

impl ConditionView {
    pub(crate) fn new(kind: &str, status: &str, reason: &str, message: &str) -> ConditionView {
        let good = is_condition_good(kind, status);
        ConditionView { kind: kind.into(), status: status.into(), reason: reason.into(), message: message.into(), good }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaSetView {
    pub kind: SetKind,
    pub name: String,
    /// The label `pod-template-hash`.
    pub hash: String,
    /// For a ReplicationController, its place by age.
    pub revision: u32,
    /// Color, from 1 to 5. Does not change when an undo gives the ReplicaSet a new revision.
    pub hue: u8,
    /// The short name in sentences, lanes and charts: the version or, if that is not unique or too long, the revision: `r3`.
    pub tag: String,
    /// The part of `tag` to mark, because another version looks alike: `9.1` of `1.9.1` beside `1.91`. Mostly empty.
    pub marked: Range<usize>,
    /// The image's tag, or its name if it has no tag.
    pub version: String,
    /// The image of the container that runs the application.
    pub image: String,
    /// True for the ReplicaSet with the Deployment's present template. Until the controller has created it, all are old.
    pub is_new: bool,
    /// `spec.replicas`.
    pub desired: u32,
    /// `status.replicas`.
    pub current: u32,
    /// `status.readyReplicas`.
    pub ready: u32,
    /// `status.availableReplicas`, or the available Pods of a ReplicationController.
    pub available: u32,
    pub terminating: u32,
    /// In the order in which they are drawn.
    pub pods: Rc<[PodView]>,
    /// The number of failing Pods and the first one's reason: `2 Pods: ImagePullBackOff`.
    pub trouble: Option<String>,
}

impl ReplicaSetView {
    /// Returns the number of Pods in a state.
    pub fn count(&self, state: PodState) -> u32 {
        self.pods.iter().filter(|pod| pod.state == state).count() as u32
    }
}

/// A Pod. A page needs thousands of these for each frame, so they hold only what every Pod shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PodView {
    pub name: EcoString,
    pub state: PodState,
    /// Empty if the Pod has no node.
    pub node: EcoString,
    /// Seconds until a ready Pod becomes available.
    pub seconds_left: Option<u32>,
    pub restarts: u32,
    /// The STATUS that `kubectl get pods` prints.
    pub status: Cow<'static, str>,
    /// The last action created or deleted the Pod.
    pub chosen: bool,
    /// `Some(false)` if the requests that it gets from the Service fail, and `None` if it gets none.
    pub answers: Option<bool>,
    /// `kubectl drain` waits, because a disruption budget has refused its eviction.
    pub is_refused: bool,
}

impl PodView {
    /// Returns the generated end of the name: `x2x4z` for `web-5d8f9c4b7d-x2x4z`.
    pub fn short_name(&self) -> &str {
        self.name.rsplit('-').next().unwrap_or_default()
    }

    /// Returns the name for a sentence: `Pod …x2x4z`.
    pub(crate) fn name_in_sentence(&self) -> String {
        format!("Pod …{}", self.short_name())
    }
}

/// The data that all views are made from.
#[derive(Clone, Copy)]
pub(crate) struct ViewContext<'a> {
    pub(crate) cluster: &'a Cluster,
    /// The last step in which a controller changed something. Its Pods are marked.
    pub(crate) last_action: Option<&'a Step>,
    pub(crate) refused: &'a [RefusedEvictions],
    pub(crate) language: Language,
}

/// Returns a view of each Deployment, sorted by namespace and name.
pub(crate) fn deployment_views(context: ViewContext<'_>) -> Vec<DeploymentView> {
    let pods = pods_by_owner(context.cluster);
    let all = context.cluster.store().list(Resource::Deployments).filter_map(|object| match object {
        Object::Deployment(d) => Some(d),
        _ => None,
    });
    all.map(|d| deployment_view(context, d, &pods)).collect()
}

fn pods_by_owner(cluster: &Cluster) -> BTreeMap<Uid, Vec<&Rc<Pod>>> {
    let mut pods: BTreeMap<Uid, Vec<&Rc<Pod>>> = BTreeMap::new();
    for pod in cluster.store().pods() {
        if let Some(owner) = pod.metadata.controller_of() {
            pods.entry(owner.uid).or_default().push(pod);
        }
    }
    pods
}

fn deployment_view(context: ViewContext<'_>, d: &Deployment, pods: &BTreeMap<Uid, Vec<&Rc<Pod>>>) -> DeploymentView {
    let owned: Vec<Rc<ReplicaSet>> = owned_replica_sets(context.cluster, d).cloned().collect();
    let new = find_new_replica_set(d, &owned);
    let view = |rs: &Rc<ReplicaSet>| {
        let pods = pods.get(&rs.metadata.uid).map(Vec::as_slice).unwrap_or_default();
        let is_new = new.as_ref().is_some_and(|new| Rc::ptr_eq(new, rs));
        replica_set_view(context, d.spec.min_ready_seconds, is_new, rs, pods)
    };
    let mut replica_sets: Vec<ReplicaSetView> = owned.iter().map(view).collect();
    replica_sets.sort_by_key(|rs| std::cmp::Reverse((rs.is_new && d.metadata.is_first_design, rs.revision)));
    name_replica_sets(&mut replica_sets);
    rows::mark_requests(context.cluster, d, &mut replica_sets);
    let refusals = rows::mark_refusals(context, d, &mut replica_sets);
    let active = replica_sets.iter().filter(|rs| rs.desired > 0 || !rs.pods.is_empty()).count();
    let counts = Counts {
        available: count_pods(&replica_sets, |state| state == PodState::Available),
        pods: count_pods(&replica_sets, |state| state != PodState::Terminating),
        desired: replica_sets.iter().map(|rs| rs.desired).sum(),
        coming_up: is_coming_up(d, active),
    };
    let (floor, ceiling) = bounds(&d.spec, counts, context.language).unzip();
    let stuck = stuck::explain(context.cluster, d, &replica_sets, context.language);
    let main_container = context.cluster.main_container().of_deployment(d);
    DeploymentView {
        key: d.metadata.key().into(),
        name: d.metadata.name.to_string(),
        replicas: d.spec.replicas.max(0) as u32,
        image: main_container.map(|container| container.image.to_string()).unwrap_or_default(),
        generation: d.metadata.generation,
        observed_generation: d.status.observed_generation,
        min_ready_seconds: d.spec.min_ready_seconds.max(0) as u32,
        counts_late: !context.cluster.release().has(Fact::AvailableToTheSecond),
        paused: d.spec.paused,
        terminating_itself: d.metadata.deletion_timestamp.is_some(),
        deadline_left: deadline_left(d, context.cluster.now()),
        available: counts.available,
        pods: counts.pods,
        terminating: count_pods(&replica_sets, |state| state == PodState::Terminating),
        undo: stuck.as_ref().and_then(|stuck| stuck::undo(context.cluster, d, &replica_sets).filter(|_| !stuck.ends_by_itself)),
        stuck,
        conditions: d.status.conditions.iter().map(|c| ConditionView::new(&c.kind, &c.status, &c.reason, &c.message)).collect(),
        floor,
        ceiling,
        kind: SetKind::of(context.cluster.release()),
        replica_sets,
        rows: rows::rows(context.cluster, d, refusals, context.language),
    }
}

fn count_pods(replica_sets: &[ReplicaSetView], counts: impl Fn(PodState) -> bool) -> u32 {
    replica_sets.iter().flat_map(|rs| rs.pods.iter()).filter(|pod| counts(pod.state)).count() as u32
}

/// Returns the seconds until the rollout exceeds its progress deadline. Models `DeploymentTimedOut`.
fn deadline_left(d: &Deployment, now: SimTime) -> Option<u64> {
    let seconds = d.spec.progress_deadline_seconds.filter(|&seconds| seconds != i32::MAX && !d.spec.paused)?;
    let progressing = d.status.conditions.iter().find(|condition| condition.kind == "Progressing")?;
    let is_watched = !matches!(progressing.reason.as_str(), "NewReplicaSetAvailable" | "ProgressDeadlineExceeded");
    let last_progress = SimTime::from_api(progressing.last_update_time).seconds();
    (is_watched && !is_complete(d)).then(|| (last_progress + seconds.max(0) as u64).saturating_sub(now.seconds()))
}
