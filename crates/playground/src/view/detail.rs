//! Everything about one Deployment, ReplicaSet, Pod or node that the user has opened.

use super::containers::{ContainersView, containers};
use super::node_detail::{NodeDetail, node_detail};
use super::placement::{PlacementView, placement};
use super::room::amounts_text;
use super::{ConditionView, EventView, PodView, Snapshot, WhyDecision, clock, events};
use crate::branch::Branch;
use crate::command::Command;
use crate::deployment_view::pod_view;
use crate::explain;
use crate::pod_columns::pod_status;
use crate::pod_state::available_at;
use crate::records::Moment;
use crate::rollout::revision;
use crate::scenario::Subject;
use crate::series::requests;
use crate::set_kind::SetKind;
use rollscope_api::deployment::{Deployment, DeploymentStrategy};
use rollscope_api::meta::ObjectMeta;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::release::Fact;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::deployment::annotations::REVISION_HISTORY_ANNOTATION;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_words::{Language, key};

/// Maximum number of an object's Events.
const EVENTS_SHOWN: usize = 50;

#[derive(Clone, Debug, PartialEq)]
pub struct Detail {
    pub subject: Subject,
    pub kind: &'static str,
    pub name: String,
    /// Short name and color of the ReplicaSet that this is, or that the Pod belongs to.
    pub tag: Option<(String, u8)>,
    pub set_kind: SetKind,
    pub pod: Option<PodView>,
    /// Labels and values. A label is either a text to translate or the name of an API field.
    pub facts: Vec<(&'static str, String)>,
    /// In the order of the API.
    pub conditions: Vec<ConditionView>,
    /// Newest first.
    pub events: Vec<EventView>,
    /// Why the object exists.
    pub origin: Option<OriginView>,
    /// Why a ReplicaSet has its present size. `None` if it was created with it.
    pub sized: Option<OriginView>,
    /// A Pod's place in the order of deletion.
    pub turn: Option<Turn>,
    pub containers: Option<ContainersView>,
    pub placement: Option<PlacementView>,
    pub node: Option<NodeDetail>,
    /// As `kubectl get -o yaml` prints it.
    pub yaml: String,
}

/// The action that created an object or changed its size.
#[derive(Clone, Debug, PartialEq)]
pub struct OriginView {
    /// When it happened: `1:53`.
    pub clock: String,
    /// The moment right after it.
    pub moment: Moment,
    /// Changes by controllers. Empty if the user's command made the change.
    pub decisions: Vec<WhyDecision>,
    pub command: Option<String>,
}

/// A Pod's place in the order in which its ReplicaSet would delete Pods now.
#[derive(Clone, Debug, PartialEq)]
pub struct Turn {
    /// From 1.
    pub rank: usize,
    /// Number of Pods in the order.
    pub of: usize,
    /// The Pod that would be deleted right before this one, and why.
    pub after: Option<(String, String)>,
    /// The Pod that would be deleted right after this one, and why.
    pub before: Option<(String, String)>,
}

/// Returns `None` if the object does not exist now.
pub fn detail(branch: &Branch, snapshot: &Snapshot, subject: &Subject, language: Language) -> Option<Detail> {
    let (resource, kind, key) = match subject {
        Subject::Deployment(key) => (Resource::Deployments, "Deployment", key),
        Subject::ReplicaSet(key) => (Resource::ReplicaSets, SetKind::of(branch.cluster().release()).name(), key),
        Subject::Pod(key) => (Resource::Pods, "Pod", key),
        Subject::Node(name) => (Resource::Nodes, "Node", name),
    };
    let object = branch.cluster().store().get(resource, key)?;
    let metadata = object.metadata();
    let mut origins = branch.origins_of(metadata.uid);
    let origin = origins.next().map(|moment| origin_view(branch, snapshot, moment, language));
    let sized = origins.last().map(|moment| origin_view(branch, snapshot, moment, language));
    let events = events(branch.cluster(), EVENTS_SHOWN, |event| {
        let object = &event.involved_object;
        object.namespace == metadata.namespace && object.kind == kind && object.name == metadata.name
    });
    let mut detail = Detail {
        subject: subject.clone(),
        kind,
        name: metadata.name.to_string(),
        tag: None,
        set_kind: SetKind::of(branch.cluster().release()),
        pod: None,
        facts: vec![(rollscope_words::key("Created"), metadata.creation_timestamp.map(at).unwrap_or_default())],
        conditions: Vec::new(),
        events,
        origin,
        sized,
        turn: None,
        containers: None,
        placement: None,
        node: None,
        yaml: object.to_value().to_yaml(),
    };
    match object {
        Object::Deployment(d) => add_deployment(&mut detail, d),
        Object::ReplicaSet(rs) => add_replica_set(&mut detail, branch, snapshot, rs, language),
        Object::Pod(pod) => add_pod(&mut detail, branch, snapshot, pod, language),
        Object::Node(node) => add_node(&mut detail, branch, node, language),
        _ => {}
    }
    Some(detail)
}

fn at(time: Time) -> String {
    clock(SimTime::from_api(time))
}

fn owner(metadata: &ObjectMeta) -> String {
    let owner = metadata.controller_of().filter(|_| !metadata.is_first_design);
    owner.map(|owner| format!("{} {}", owner.kind, owner.name)).unwrap_or_default()
}

fn origin_view(branch: &Branch, snapshot: &Snapshot, moment: Moment, language: Language) -> OriginView {
    if let Some(input) = branch.input_before(moment) {
        let command = match &input.command {
            Command::Kubectl(line) | Command::Edit { line, .. } => {
                crate::shell::as_typed(line).trim().lines().next().unwrap_or_default().to_string()
            }
            Command::Apply(_) => "kubectl apply -f -".to_string(),
            Command::Inject(_) | Command::Interrupt => String::new(),
        };
        return OriginView { clock: clock(input.at), moment, decisions: Vec::new(), command: Some(command) };
    }
    let step = moment.steps.checked_sub(1).and_then(|index| branch.known_steps().get(index));
    let mut decisions = step.map(|step| explain::changes(step, &snapshot.deployments, language)).unwrap_or_default();
    SetKind::of(branch.cluster().release()).reword_decisions(&mut decisions);
    OriginView { clock: step.map(|step| clock(step.at)).unwrap_or_default(), moment, decisions, command: None }
}

fn add_deployment(detail: &mut Detail, d: &Deployment) {
    let conditions = d.status.conditions.iter();
    detail.conditions = conditions.map(|c| ConditionView::new(&c.kind, &c.status, &c.reason, &c.message)).collect();
    let strategy = match &d.spec.strategy {
        DeploymentStrategy::RollingUpdate { max_unavailable, max_surge } => {
            format!("RollingUpdate, maxSurge {max_surge}, maxUnavailable {max_unavailable}")
        }
        DeploymentStrategy::Recreate => "Recreate".to_string(),
    };
    let seconds = |seconds: i32| format!("{seconds} s");
    let limit = |limit: Option<i32>| limit.map(|limit| limit.to_string()).unwrap_or_default();
    detail.facts.extend([
        (key("Namespace"), d.metadata.namespace.to_string()),
        ("spec.replicas", d.spec.replicas.to_string()),
        ("spec.strategy", strategy),
        ("minReadySeconds", seconds(d.spec.min_ready_seconds)),
        ("progressDeadlineSeconds", d.spec.progress_deadline_seconds.map(seconds).unwrap_or_default()),
        ("revisionHistoryLimit", limit(d.spec.revision_history_limit)),
    ]);
}

fn add_replica_set(detail: &mut Detail, branch: &Branch, snapshot: &Snapshot, rs: &ReplicaSet, language: Language) {
    let mut views = snapshot.deployments.iter().chain(&snapshot.loose).flat_map(|d| &d.replica_sets);
    let view = views.find(|view| view.name == rs.metadata.name);
    detail.tag = view.map(|view| (view.tag.clone(), view.hue));
    let image = (key("Image"), view.map(|view| view.image.clone()).unwrap_or_default());
    let sizes = [("spec.replicas", rs.spec.replicas.to_string()), ("status.replicas", rs.status.replicas.to_string())];
    if rs.metadata.is_first_design {
        let selector: Vec<String> = rs.spec.selector.match_labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
        return detail.facts.extend([image, ("spec.selector", selector.join(", "))].into_iter().chain(sizes));
    }
    let revision = revision(branch.cluster(), &rs.metadata);
    let revision = match rs.metadata.annotation(REVISION_HISTORY_ANNOTATION) {
        Some(earlier) => language.say("{}, before: {}", &[&revision, &earlier.replace(',', ", ")]),
        None => revision.to_string(),
    };
    let conditions = rs.status.conditions.iter();
    detail.conditions = conditions.map(|c| ConditionView::new(&c.kind, &c.status, &c.reason, &c.message)).collect();
    detail.facts.extend([(key("Owner"), owner(&rs.metadata)), (key("Revision"), revision), image].into_iter().chain(sizes));
    detail
        .facts
        .extend([("readyReplicas", rs.status.ready_replicas.to_string()), ("availableReplicas", rs.status.available_replicas.to_string())]);
}

fn add_pod(detail: &mut Detail, branch: &Branch, snapshot: &Snapshot, pod: &Pod, language: Language) {
    let replica_sets = snapshot.deployments.iter().chain(&snapshot.loose).flat_map(|d| d.replica_sets.iter().map(move |rs| (d, rs)));
    let mut owners = replica_sets.filter(|(_, rs)| rs.pods.iter().any(|other| other.name == pod.metadata.name));
    let mut min_ready_seconds = 0;
    if let Some((d, rs)) = owners.next() {
        detail.tag = (rs.revision > 0).then(|| (rs.tag.clone(), rs.hue));
        min_ready_seconds = d.min_ready_seconds;
    }
    detail.pod = pod_view(branch.cluster(), pod, min_ready_seconds, false);
    let status = |is_true: bool| if is_true { "True" } else { "False" };
    let conditions = pod.status.conditions.iter();
    detail.conditions = conditions.map(|c| ConditionView::new(c.kind, status(c.status), c.reason, &c.message)).collect();
    let ready = pod.ready_since();
    let is_exact = min_ready_seconds == 0 || branch.cluster().release().has(Fact::AvailableToTheSecond);
    let available = ready.map(|since| clock(available_at(SimTime::from_api(since), min_ready_seconds)));
    detail.facts.extend([
        (key("Ready since"), ready.map(at).unwrap_or_default()),
        (if is_exact { key("Counts as available from") } else { key("Available at the first look after") }, available.unwrap_or_default()),
        ("STATUS", pod_status(pod).into_owned()),
        (key("Node"), pod.node_name.to_string()),
        (key("Owner"), owner(&pod.metadata)),
        (key("Image"), branch.cluster().main_container().image_of_pod(pod).to_string()),
    ]);
    if snapshot.room.is_some() {
        detail.facts.push((key("Requests"), amounts_text(requests(pod), language)));
    }
    detail.turn = turn(branch, pod, language);
    detail.containers = containers(branch.cluster(), pod, &detail.events, language);
    detail.placement = placement(branch.cluster(), pod, language);
}

fn add_node(detail: &mut Detail, branch: &Branch, node: &Node, language: Language) {
    let ready = node.condition("Ready");
    detail.conditions = ready.iter().map(|c| ConditionView::new(&c.kind, &c.status, &c.reason, &c.message)).collect();
    detail.node = Some(node_detail(branch.cluster(), node, language));
}

/// Returns `None` if the Pod has no ReplicaSet, has ended or is being deleted.
fn turn(branch: &Branch, pod: &Pod, language: Language) -> Option<Turn> {
    let owner = pod.metadata.controller_of().filter(|_| pod.is_active())?;
    let rs = branch.cluster().store().replica_set(&format!("{}/{}", pod.metadata.namespace, owner.name))?;
    let order = branch.cluster().controller(Controller::ReplicaSet).deletion_order(rs, branch.cluster().now());
    let index = order.iter().position(|victim| victim.key == pod.metadata.key())?;
    let name = |index: usize| order[index].pod.to_string();
    let reason = |rule| explain::deletion_reason(rule, language);
    Some(Turn {
        rank: index + 1,
        of: order.len(),
        after: index.checked_sub(1).and_then(|previous| Some((name(previous), reason(order[previous].because?)))),
        before: order[index].because.map(|rule| (name(index + 1), reason(rule))),
    })
}
