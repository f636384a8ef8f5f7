//! Simulates the hour after a snapshot, and notes what becomes of its Deployments.
//!
//! A Pod that fails keeps its kubelet busy for the whole hour without changing anything. So a simulation ends once the Deployments have been
//! quiet for longer than anything in it can take.

use crate::verdict::revision_of;
use crate::{Case, Cause, CauseKind};
use rollscope_api::deployment::Deployment;
use rollscope_api::limits::HORIZON;
use rollscope_api::meta::{ObjectMeta, object_key};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::{Change, Key};
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::autoscaler::AutoscalerSpec;
use rollscope_cluster::controllers::deployment::conditions::{COMPLETE, PROGRESSING, TIMED_OUT, find};
use rollscope_cluster::controllers::deployment::progress::{deadline_seconds, is_complete};
use rollscope_cluster::kubelet::{Delay, Role};
use rollscope_cluster::object::{Kind, Object, Resource};
use rollscope_cluster::snapshot::{Snapshot, Symptom, Workload, refusal_of};
use rollscope_cluster::time::SimTime;
use rollscope_playground::command::Command;
use rollscope_playground::simulation::{Done, Simulation};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// The most other Deployments that are simulated beside one that waits for room.
const MOST_COMPANIONS: usize = 5;
/// Covers the longest back-off of a kubelet, and an autoscaler's wait before it scales down.
const LONGEST_RETRY: Duration = Duration::from_secs(400);
const MARGIN: Duration = Duration::from_secs(30);

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outlook {
    /// When the present condition ProgressDeadlineExceeded began, or else when the next one will.
    pub deadline_exceeded_at: Option<Time>,
    /// `None` if the snapshot does not tell.
    pub end: Option<End>,
}

/// A Deployment an hour after the snapshot.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct End {
    pub completes: bool,
    /// `None` also if it is complete all along.
    pub completes_at: Option<Time>,
    /// The sizes above zero, by revision.
    pub replica_sets: BTreeMap<i64, i32>,
}

/// The hour of one Deployment.
#[derive(Clone, Debug, Default)]
pub(crate) struct Course {
    pub(crate) end: End,
    pub(crate) deadline_exceeded_at: Option<Time>,
    /// It is not complete, but still makes progress at the end.
    pub(crate) is_moving: bool,
    /// Its containers are ready now and then, and keep exiting.
    pub(crate) flaps: bool,
    pub(crate) has_other_template: bool,
    pub(crate) is_deleted: bool,
    /// The replicas and the available Pods at the end.
    pub(crate) replicas: i32,
    pub(crate) available: i32,
    /// The fewest available Pods, and when there first are so few.
    pub(crate) lowest: (i32, Time),
    pub(crate) first_eviction: Option<Time>,
    /// The time, the revision and its new size.
    pub(crate) first_resize: Option<(Time, i64, i32)>,
    /// The scheduler's message about a Pod that has no node at the end, or the API server's about one that it refuses.
    pub(crate) obstacle: Option<String>,
    was_complete: bool,
    incomplete_at: Option<Time>,
}

/// A cluster at the time of its snapshot.
pub(crate) struct Start {
    simulation: Simulation,
    snapshot: Rc<Snapshot>,
    /// The longest time in which nothing changes although something still will.
    patience: Duration,
    /// A Deployment that is complete may not stay so.
    is_restless: bool,
}

pub(crate) struct Trial {
    pub(crate) exit: Option<i32>,
    pub(crate) output: Vec<String>,
    /// For each Deployment. `None` if it cannot be simulated, or the simulation has met a limit.
    pub(crate) courses: Vec<Option<Course>>,
}

impl End {
    pub(crate) fn at_rest(workload: &Workload) -> End {
        End { completes: true, completes_at: None, replica_sets: sizes(workload.replica_sets.all()) }
    }
}

/// Returns whether no autoscaler is about to change the replicas of a Deployment.
pub(crate) fn is_calm(snapshot: &Snapshot, workload: &Workload) -> bool {
    let Some((autoscaler, spec)) = snapshot.autoscaler_of(workload).and_then(|it| it.as_unstructured().zip(AutoscalerSpec::of(it))) else {
        return true;
    };
    let (replicas, status) = (workload.deployment.spec.replicas, autoscaler.get("status").unwrap_or(autoscaler));
    let holds_back = |condition: &Value| ["Stabilized", "Limit"].iter().any(|end| condition.text("reason").ends_with(end));
    let wants_same = status.get("desiredReplicas").and_then(Value::as_i64) == Some(replicas.into());
    (spec.min_replicas()..=spec.max_replicas()).contains(&replicas) && wants_same && !status.list("conditions").iter().any(holds_back)
}

impl Case<'_> {
    /// Returns a cluster with this Deployment first. If it waits for room, those that are about to give some back come along.
    pub(crate) fn part(self, causes: &[Cause]) -> Start {
        let has = |kind| causes.iter().any(|cause| cause.kind == kind);
        let (needs_node, needs_quota) = (has(CauseKind::Unschedulable), has(CauseKind::Quota));
        let may_help = |other: &&Rc<Workload>| {
            let is_near = needs_node || (needs_quota && other.deployment.metadata.namespace == self.workload.deployment.metadata.namespace);
            let placed = || other.pods.iter().filter(|pod| !pod.has_ended() && !pod.node_name.is_empty()).count() as i32;
            let moves = || other.pods.iter().all(|pod| self.snapshot.symptom(pod).is_none_or(|it| it == Symptom::Starting));
            is_near && !Rc::ptr_eq(other, self.workload) && placed() > other.deployment.spec.replicas && moves()
        };
        let companions = self.snapshot.workloads.iter().filter(may_help).take(MOST_COMPANIONS);
        Start::new(self.snapshot.part([self.workload].into_iter().chain(companions).cloned().collect()))
    }
}

impl Start {
    fn new(snapshot: Snapshot) -> Start {
        let snapshot = Rc::new(snapshot);
        let (mut patience, mut is_restless) = (Duration::ZERO, false);
        for workload in &snapshot.workloads {
            let (findings, spec) = (snapshot.findings(workload), &workload.deployment.spec);
            let starts = findings.iter().filter_map(|it| it.behaviour.ready.as_ref().map(Delay::longest)).max().unwrap_or_default();
            let specs = workload.pods.iter().map(|pod| &pod.spec).chain([&spec.template.spec]);
            let graces = workload.pods.iter().filter_map(|pod| pod.metadata.deletion_grace_period_seconds);
            let ends = specs.map(|spec| spec.termination_grace_period_seconds()).chain(graces).max().unwrap_or(0).clamp(0, 3_600);
            let gates: Duration = snapshot.opening_gates(workload).into_values().sum();
            let flaps = findings.iter().any(|it| it.behaviour.crash.is_some() && it.behaviour.ready.is_some());
            let (scales, is_lost) =
                (snapshot.autoscaler_of(workload).is_some(), workload.pods.iter().any(|pod| snapshot.lost_node_of(pod).is_some()));
            let own = starts + gates + Duration::from_secs(ends as u64 + u64::from(spec.min_ready_seconds.unsigned_abs())) + MARGIN;
            patience = patience.max(if flaps || is_lost { HORIZON } else { own + LONGEST_RETRY * u32::from(scales) });
            is_restless |= flaps || scales;
        }
        Start { simulation: Simulation::new(&ClusterConfig::of_snapshot(snapshot.clone())), snapshot, patience, is_restless }
    }
}

impl Trial {
    /// Follows the first Deployment of a part, until it is complete.
    pub(crate) fn of_part(start: &Start, command: Option<&str>) -> Trial {
        Trial::run(start, command, 1, !start.is_restless)
    }

    /// An autoscaler that is calm only runs if the command names it or its Deployment, because it looks at many Pods every 15 s.
    pub(crate) fn of_cluster(snapshot: &Snapshot, command: &str) -> Trial {
        let may_act = |workload: &Workload, autoscaler: &Object| {
            let is_named = [&workload.deployment.metadata, autoscaler.metadata()].iter().any(|it| command.contains(it.name.as_str()));
            snapshot.workloads.len() <= MOST_COMPANIONS || is_named || !is_calm(snapshot, workload)
        };
        Trial::run(&Start::new(snapshot.with_autoscalers(may_act)), Some(command), snapshot.workloads.len(), false)
    }

    pub(crate) fn into_course(self) -> Option<Course> {
        self.courses.into_iter().next().flatten()
    }

    fn run(start: &Start, command: Option<&str>, followed: usize, ends_when_complete: bool) -> Trial {
        let (mut simulation, begin) = (start.simulation.clone(), start.snapshot.start());
        let workloads = &start.snapshot.workloads[..followed];
        let mut courses: BTreeMap<Key, Course> =
            workloads.iter().map(|it| (it.deployment.metadata.key(), Course::new(it, begin))).collect();
        if let Some(line) = command {
            while simulation.step(begin).is_some() {}
            simulation.run(&Command::Kubectl(line.to_string()));
        }
        // A command may mend a Pod that is backing off, or change how long a new one takes.
        let (patience, mut last_change) = (start.patience + LONGEST_RETRY * u32::from(command.is_some()), begin);
        loop {
            let changes = simulation.take_changes();
            let cluster = &simulation.cluster;
            if changes.iter().fold(false, |matters, change| note(change, cluster, &mut courses) | matters) {
                last_change = cluster.now();
            }
            let is_running = matches!(simulation.done.first(), Some(Done::Kubectl(job)) if job.exit.is_none());
            let is_done = ends_when_complete && courses.values().all(|it| it.was_complete) && cluster.next_due() != Some(cluster.now());
            // The back-off after a refusal is at most as long as all earlier ones together.
            let until = if is_running { SimTime::NEVER } else { last_change + patience + last_change.since(begin) };
            if (is_done && !is_running) || simulation.step(until.min(begin + HORIZON)).is_none() {
                break;
            }
        }
        let is_moving = last_change + patience > begin + HORIZON;
        let finish = |workload: &Rc<Workload>| {
            let course =
                courses.remove(&workload.deployment.metadata.key()).filter(|_| workload.is_usable() && simulation.limit().is_none())?;
            Some(course.finish(workload, &simulation.cluster, is_moving.then_some(start.patience)))
        };
        let job = simulation.done.iter().find_map(|done| if let Done::Kubectl(job) = done { Some(job) } else { None });
        let output = job.iter().flat_map(|job| job.lines()).map(|(line, _)| line.text.clone()).collect();
        Trial { exit: job.and_then(|job| job.exit), output, courses: workloads.iter().map(finish).collect() }
    }
}

/// Returns whether a change is more than another attempt of a kubelet.
fn note(change: &Change, cluster: &Cluster, courses: &mut BTreeMap<Key, Course>) -> bool {
    let now = cluster.now().api();
    let owner = |metadata: &ObjectMeta| metadata.controller_of().map(|owner| object_key(&metadata.namespace, &owner.name));
    match (&change.old, &change.new) {
        (_, Some(Object::Deployment(deployment))) => {
            courses.get_mut(change.key()).into_iter().for_each(|course| course.follow(deployment, now))
        }
        (old, Some(Object::ReplicaSet(new))) if old.as_ref().and_then(Object::replicas).unwrap_or(0) != new.spec.replicas => {
            if let Some(course) = owner(&new.metadata).and_then(|key| courses.get_mut(&key)) {
                course.first_resize.get_or_insert((now, revision_of(new), new.spec.replicas));
            }
        }
        (Some(Object::Pod(old)), Some(Object::Pod(new))) => {
            let is_evicted = old.is_active() && !new.is_active() && new.status.condition("DisruptionTarget").is_some();
            let replica_set = || cluster.store().replica_set(&owner(&new.metadata)?);
            if let Some(course) = is_evicted.then(replica_set).flatten().and_then(|it| courses.get_mut(&owner(&it.metadata)?)) {
                course.first_eviction.get_or_insert(now);
            }
            return old.node_name != new.node_name;
        }
        _ => {}
    }
    matches!(change.resource, Resource::Deployments | Resource::ReplicaSets | Resource::Pods)
}

impl Course {
    fn new(workload: &Workload, begin: SimTime) -> Course {
        let deployment = &workload.deployment;
        Course {
            lowest: (deployment.status.available_replicas, begin.api()),
            was_complete: is_complete(deployment, &deployment.status),
            ..Course::default()
        }
    }

    fn follow(&mut self, deployment: &Deployment, now: Time) {
        let (status, is_complete) = (&deployment.status, is_complete(deployment, &deployment.status));
        // Scaling down makes a Deployment incomplete only within an instant.
        if self.was_complete && !is_complete {
            self.incomplete_at = Some(now);
        }
        if is_complete && !self.was_complete && self.incomplete_at != Some(now) {
            self.end.completes_at = Some(now);
        }
        self.was_complete = is_complete;
        self.lowest = self.lowest.min((status.available_replicas, now));
        let timed_out = find(status, PROGRESSING).filter(|_| TIMED_OUT.holds(status));
        self.deadline_exceeded_at = self.deadline_exceeded_at.or(timed_out.map(|condition| condition.last_transition_time));
    }

    /// `patience` is given if something has changed within it before the end of the hour.
    fn finish(self, workload: &Workload, cluster: &Cluster, patience: Option<Duration>) -> Course {
        let (store, own) = (cluster.store(), &workload.deployment.metadata);
        let Some(deployment) = store.deployment(&own.key()) else { return Course { is_deleted: true, ..Course::default() } };
        let in_namespace = store.list_in(Resource::ReplicaSets, &own.namespace).filter_map(ReplicaSet::of);
        let replica_sets = in_namespace.filter(|it| it.metadata.controller_of().is_some_and(|owner| owner.uid == own.uid));
        let selected =
            store.pods_in(&own.namespace).filter(|pod| pod.is_active() && deployment.spec.selector.matches(&pod.metadata.labels));
        let pods: Vec<_> = selected.filter(|pod| store.origin_of(pod).is_some_and(|(uid, _)| uid == own.uid)).collect();
        let mut containers =
            pods.iter().flat_map(|pod| cluster.kubelets().containers(pod.metadata.uid)).filter(|it| it.spec.role != Role::Init);
        let flaps = containers.any(|it| {
            let behaviour = cluster.kubelets().behaviour_of(it);
            behaviour.crash.is_some() && behaviour.ready.is_some() && it.runs.last().is_some_and(|run| run.exit.is_some())
        });
        let unscheduled = pods.iter().find_map(|pod| pod.status.condition("PodScheduled").filter(|it| !it.status)).map(|it| &it.message);
        let (status, completes) = (&deployment.status, self.was_complete && !flaps);
        let last_progress =
            find(status, PROGRESSING).filter(|_| !TIMED_OUT.holds(status) && !COMPLETE.holds(status) && !deployment.spec.paused);
        let last_progress = last_progress.map(|it| it.last_update_time).filter(|_| cluster.controller(Controller::Deployment).running);
        let deadline = last_progress.zip(deadline_seconds(deployment)).map(|(last, seconds)| Time(last.0 + i64::from(seconds) + 1));
        let is_moving = patience.zip(last_progress).is_some_and(|(patience, last)| SimTime::from_api(last) + patience > cluster.now());
        Course {
            end: End { completes, completes_at: self.end.completes_at.filter(|_| completes), replica_sets: sizes(replica_sets.clone()) },
            deadline_exceeded_at: self.deadline_exceeded_at.or(deadline.filter(|_| !is_moving)),
            is_moving: is_moving && !flaps && patience < Some(HORIZON),
            flaps,
            has_other_template: deployment.spec.template.spec != workload.deployment.spec.template.spec,
            replicas: deployment.spec.replicas,
            available: status.available_replicas,
            obstacle: unscheduled.or(replica_sets.clone().find_map(|it| refusal_of(it))).map(ToString::to_string),
            ..self
        }
    }
}

fn sizes<'a>(replica_sets: impl Iterator<Item = &'a Rc<ReplicaSet>>) -> BTreeMap<i64, i32> {
    replica_sets.filter(|it| it.spec.replicas > 0).map(|it| (revision_of(it), it.spec.replicas)).collect()
}
