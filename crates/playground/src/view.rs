//! The view model: everything that the page shows about one moment, as strings and numbers.

mod containers;
mod detail;
mod node;
mod node_detail;
mod objects;
mod placement;
mod room;

use crate::branch::Branch;
use crate::deployment_view::{ViewContext, deployment_views, unowned_view};
use crate::explain::{waits, why};
use rollscope_api::deployment::Deployment;
use rollscope_api::event::Event;
use rollscope_api::release::Release;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::{Object, Resource};
use rollscope_kubectl::RefusedEvictions;
use rollscope_words::Language;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

pub use crate::deployment_view::{
    Bound, ConditionView, DeploymentView, Fill, LoadDial, PodView, ReplicaSetView, Row, RowBar, RowKind, Stuck, Undo,
};
pub use crate::explain::{Piece, Wait, WhyDecision, WhyView, sentence_text};
pub use crate::format::{clock, decimal, duration, pod_count, thousands};
pub use crate::pod_state::PodState;
pub use crate::rollout::version;
pub use crate::scenario::Subject;
pub use crate::series::Amounts;
pub use crate::set_kind::SetKind;
pub use containers::{ContainerView, ContainersView, Span, SpanKind};
pub use detail::{Detail, OriginView, Turn, detail};
pub use node_detail::NodeDetail;
pub use objects::{ObjectView, deployments_yaml, object_yaml, objects};
pub use placement::{PlacementView, RefusedNodes, SCORE_PARTS, ScoredNodes};
pub use rollscope_cluster::cluster::ClusterConfig;
pub use rollscope_cluster::kubelet::{Delay, Exit, ImageBehaviour};
pub use rollscope_cluster::time::SimTime;
pub use rollscope_cluster::trace::{Step, StepKind};
pub use room::{NodeRoom, Owner, RoomView, amount_text};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// Virtual time: `1:53`.
    pub clock: String,
    pub release: Release,
    /// Sorted by namespace and name.
    pub deployments: Vec<DeploymentView>,
    /// ReplicaSets and Pods that belong to no Deployment, drawn like one.
    pub loose: Option<DeploymentView>,
    /// Sorted by name.
    pub nodes: Vec<NodeView>,
    /// `None` if nodes have no capacity.
    pub room: Option<Rc<RoomView>>,
    /// The images of all Deployments and ReplicaSets, sorted.
    pub images: Vec<String>,
    /// Explains the last action. `None` if the controllers have done nothing yet.
    pub why: Option<WhyView>,
    /// The waits of each Deployment, in the order of `deployments`.
    pub waits: Vec<Vec<Wait>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeView {
    pub name: String,
    pub ready: bool,
    /// The node has stopped, which Kubernetes may not have noticed.
    pub is_down: bool,
    pub cordoned: bool,
    /// As kubectl prints them, `key=value:NoSchedule`. Without the taints that follow from `ready` and `cordoned`.
    pub taints: Vec<String>,
    /// Pods on the node that are not terminating.
    pub pods: u32,
    pub available: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventView {
    /// Name of the Event object.
    pub name: String,
    /// When it was last recorded: `1:53`.
    pub clock: String,
    pub warning: bool,
    pub reason: &'static str,
    /// The object that it is about: `Pod web-5d8f9c4b7d-x2x4z`.
    pub object: String,
    pub message: String,
    /// How often it was recorded.
    pub count: u32,
}

/// Returns a view of the cluster. `steps` are the steps that led to its present state.
pub fn snapshot(cluster: &Cluster, steps: &[Rc<Step>], language: Language) -> Snapshot {
    snapshot_with(cluster, steps, &[], language)
}

/// Like `snapshot`, for the present moment of a branch. It also shows what running commands wait for.
pub fn snapshot_of(branch: &Branch, steps: &[Rc<Step>], language: Language) -> Snapshot {
    snapshot_with(branch.cluster(), steps, &branch.refused_evictions(), language)
}

fn snapshot_with(cluster: &Cluster, steps: &[Rc<Step>], refused: &[RefusedEvictions], language: Language) -> Snapshot {
    let last_action = steps.iter().rev().find(|step| step.acted && matches!(step.kind, StepKind::Sync(_)));
    let context = ViewContext { cluster, last_action: last_action.map(AsRef::as_ref), refused, language };
    let deployments = deployment_views(context);
    Snapshot {
        clock: clock(cluster.now()),
        release: cluster.release(),
        nodes: node::nodes(cluster, &deployments),
        room: room::room(cluster, language).map(Rc::new),
        loose: unowned_view(context),
        images: images(cluster),
        waits: deployments.iter().map(|deployment| waits(cluster, deployment, language)).collect(),
        why: why(cluster, steps, &deployments, language),
        deployments,
    }
}

/// Returns the keys of the Deployments that were created or changed since a snapshot.
pub fn changed_deployments(before: &Snapshot, cluster: &Cluster) -> Vec<String> {
    let is_known =
        |d: &Deployment| before.deployments.iter().any(|old| old.key == d.metadata.key() && old.generation == d.metadata.generation);
    let all = cluster.store().list(Resource::Deployments).filter_map(|object| match object {
        Object::Deployment(d) if !is_known(d) => Some(d.metadata.key().into()),
        _ => None,
    });
    all.collect()
}

fn images(cluster: &Cluster) -> Vec<String> {
    let owners = cluster.store().list(Resource::Deployments).chain(cluster.store().list(Resource::ReplicaSets));
    let templates = owners.filter_map(|object| match object {
        Object::Deployment(d) => Some(&d.spec.template),
        Object::ReplicaSet(rs) => Some(&rs.spec.template),
        _ => None,
    });
    let names: BTreeSet<&str> = templates.flat_map(|template| template.spec.containers()).map(|c| c.image.as_str()).collect();
    names.into_iter().map(str::to_string).collect()
}

/// Returns the last `most` Events that match, newest first.
fn events(cluster: &Cluster, most: usize, matches: impl Fn(&Event) -> bool) -> Vec<EventView> {
    let all = cluster.store().list(Resource::Events).filter_map(|object| match object {
        Object::Event(event) => Some(event.as_ref()),
        _ => None,
    });
    let mut events: Vec<&Event> = all.filter(|event| matches(event)).collect();
    // Several Events can have the same time, but each write gets a higher resourceVersion.
    events.sort_by_key(|event| Reverse(event.metadata.resource_version));
    events.into_iter().take(most).map(event_view).collect()
}

fn event_view(event: &Event) -> EventView {
    EventView {
        name: event.metadata.name.to_string(),
        clock: clock(SimTime::from_api(event.last_timestamp)),
        warning: event.kind == "Warning",
        reason: event.reason,
        object: format!("{} {}", event.involved_object.kind, event.involved_object.name),
        message: event.message.to_string(),
        count: event.count.max(1) as u32,
    }
}
