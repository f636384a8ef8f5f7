//! Concludes from the Pods of a Deployment how its future Pods behave: which of them fail, and how long the others take to become Ready.

use super::symptom::{initial_delay_seconds, last_exit, statuses, unready_since};
use super::{Crash, Snapshot, Symptom, Workload};
use crate::controllers::deployment::annotations::revision;
use crate::kubelet::{Delay, Exit, ImageBehaviour, Probe, ProbeKind};
use crate::references::containers;
use crate::resources::resource_list;
use ecow::EcoString;
use rollscope_api::pod::{ContainerState, Pod, PodSpec};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// A Pod that became Ready later than this has probably been Ready before.
const LONGEST_START_SECONDS: i64 = 30 * 60;
/// A container that exits after more than an hour is in no loop.
const LONG_RUN_SECONDS: i64 = 3_600;
/// If no Pod has started yet, one takes this long, plus the initial delay of its probes.
const USUAL_START_SECONDS: i64 = 5;
/// A gate stays closed once a Pod has waited this much longer than others did.
const GATE_PATIENCE_SECONDS: i64 = 60;

/// How some containers of a Deployment behave.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub scope: Scope,
    /// The name of the container. `None` means all.
    pub container: Option<EcoString>,
    pub behaviour: Rc<ImageBehaviour>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Scope {
    /// The Pods of all revisions whose template has this spec.
    Template(Rc<PodSpec>),
    Image(EcoString),
    /// The containers with this image and a memory limit of at most so many bytes.
    ImageWithin(EcoString, i64),
    All,
}

impl Finding {
    /// `template` is that of the Pod's ReplicaSet.
    pub fn applies_to(&self, template: &Rc<PodSpec>, container: &str, image: &str) -> bool {
        self.container.as_ref().is_none_or(|name| name == container)
            && match &self.scope {
                Scope::Template(spec) => spec == template,
                Scope::Image(name) => name == image,
                Scope::ImageWithin(name, bytes) => name == image && memory_limit(template, container).is_some_and(|limit| limit <= *bytes),
                Scope::All => true,
            }
    }
}

impl Snapshot {
    /// Returns failures before times, and newer revisions first. The first finding that applies to a container counts.
    pub fn findings(&self, workload: &Workload) -> Vec<Finding> {
        let mut replica_sets: Vec<_> = workload.replica_sets.all().rev().collect();
        replica_sets.sort_by_key(|it| std::cmp::Reverse(revision(it)));
        let mut times = Vec::new();
        for replica_set in &replica_sets {
            let Some(takes) = workload.time_to_ready(replica_set) else { continue };
            let images = replica_set.spec.template.spec.lasting_containers().map(|it| Scope::Image(it.text("image").into()));
            let scopes = [Scope::Template(replica_set.spec.template.spec.clone())].into_iter().chain(images);
            times.extend(scopes.map(|scope| Finding { scope, container: None, behaviour: Rc::new(ready_after(Some(takes))) }));
        }
        times.sort_by_key(|finding| matches!(finding.scope, Scope::Image(_)));
        let example = Pod { spec: workload.deployment.spec.template.spec.clone(), ..Pod::default() };
        let (delay, known) = (initial_delay_seconds(&example), replica_sets.iter().find_map(|it| workload.time_to_ready(it)));
        let usual = known.filter(|&takes| takes >= seconds(delay)).unwrap_or(seconds(USUAL_START_SECONDS + delay));
        let mut findings = Vec::new();
        for (replica_set, pod) in replica_sets.iter().flat_map(|it| workload.pods_of(it).map(move |pod| (it, pod))) {
            findings.extend(self.failure(workload, replica_set, pod, usual).filter(|failure| !findings.contains(failure)));
        }
        findings.extend(times);
        findings.push(Finding { scope: Scope::All, container: None, behaviour: Rc::new(ready_after(Some(usual))) });
        findings
    }

    /// Returns whether a Pod that is not ready stays so, because it has had more time than others with its template needed.
    /// One that is still pulling its image, or has time left from its startup probe, does not.
    pub fn stays_unready(&self, workload: &Workload, pod: &Pod) -> bool {
        let owner = workload.replica_sets.all().find(|it| pod.metadata.controller_of().is_some_and(|owner| owner.uid == it.metadata.uid));
        let waited = seconds(self.now.0 - bound_at(pod).unwrap_or_default().0);
        matches!(self.symptom(pod), Some(Symptom::NotReady { .. }))
            && !is_within_startup_probe(pod, waited)
            && self.events_of(pod).next().is_none_or(|latest| latest.reason != "Pulling" || statuses(pod).any(|it| it.started))
            && owner.and_then(|owner| workload.time_to_ready(owner)).is_none_or(|takes| takes < waited)
    }

    /// Returns the readiness gates that have opened for some Pods and are not overdue for any, with the time that this took.
    pub fn opening_gates(&self, workload: &Workload) -> BTreeMap<EcoString, Duration> {
        let mut delays: BTreeMap<EcoString, i64> = BTreeMap::new();
        let mut longest_wait = 0;
        for pod in workload.pods.iter().filter(|pod| pod.is_active()) {
            let Some(since) = containers_ready_at(pod) else { continue };
            for gate in pod.status.gates.iter().filter(|gate| gate.status) {
                let delay = (gate.last_transition_time.0 - since.0).max(0);
                delays.entry(gate.kind.clone()).and_modify(|least| *least = delay.min(*least)).or_insert(delay);
            }
            longest_wait = if pod.is_ready() { longest_wait } else { longest_wait.max(self.now.0 - since.0) };
        }
        delays
            .into_iter()
            .filter(|(_, delay)| longest_wait <= delay + GATE_PATIENCE_SECONDS)
            .map(|(gate, delay)| (gate, seconds(delay)))
            .collect()
    }

    fn failure(&self, workload: &Workload, replica_set: &ReplicaSet, pod: &Pod, usual: Duration) -> Option<Finding> {
        let template = &replica_set.spec.template.spec;
        let (name, behaviour) = match self.symptom(pod)? {
            Symptom::PullFails { container } => (Some(container), ImageBehaviour { pull_fails: true, ..ready_after(Some(usual)) }),
            Symptom::Crashes { container, .. } if restarts_after_long_run(pod, &container) => return None,
            Symptom::Crashes { container, how } => (Some(container.clone()), crashing(pod, &container, how, usual)),
            Symptom::NotReady { container } if self.stays_unready(workload, pod) && !is_exception(workload, replica_set, pod) => {
                let is_init = |name: &EcoString| pod.spec.lasting_containers().all(|container| *name != container.text("name"));
                let crash = container.as_ref().is_some_and(is_init).then_some(Duration::MAX);
                (container, ImageBehaviour { crash, exit: Exit::Completed, ..ready_after(None) })
            }
            Symptom::Fails { .. } => (None, ready_after(None)),
            _ => return None,
        };
        let own = name.as_ref().and_then(|name| containers(template.value()).find(|container| *name == container.text("name")));
        let (Some(own), behaviour) = (own, Rc::new(behaviour)) else {
            // New Pods lack a container that was injected, so the others fail in its place.
            return Some(Finding { scope: Scope::Template(template.clone()), container: None, behaviour: Rc::new(ready_after(None)) });
        };
        let image = own.text("image");
        let has_image =
            |it: &Pod| containers(it.spec.value()).any(|other| other.text("name") == own.text("name") && other.text("image") == image);
        let mut others =
            workload.replica_sets.all().filter(|other| other.spec.template.spec != *template).flat_map(|it| workload.pods_of(it));
        let limit = memory_limit(template, own.text("name")).filter(|_| behaviour.exit == Exit::OutOfMemory);
        let is_alike = |it: &Pod| limit.is_none_or(|limit| memory_limit(&it.spec, own.text("name")).is_some_and(|other| other <= limit));
        let of_image = limit.map_or_else(|| Scope::Image(image.into()), |limit| Scope::ImageWithin(image.into(), limit));
        let works_elsewhere = !behaviour.pull_fails && others.any(|other| other.is_ready() && has_image(other) && is_alike(other));
        Some(Finding { scope: if works_elsewhere { Scope::Template(template.clone()) } else { of_image }, container: name, behaviour })
    }
}

impl Workload {
    /// Returns the median time from the binding of a ReplicaSet's Pods until their containers were ready.
    pub fn time_to_ready(&self, replica_set: &ReplicaSet) -> Option<Duration> {
        let took = |pod: &Rc<Pod>| Some(containers_ready_at(pod)?.0 - bound_at(pod)?.0);
        let never_restarted = self.pods_of(replica_set).filter(|pod| statuses(pod).all(|status| status.restart_count == 0));
        let mut times: Vec<i64> = never_restarted.filter_map(took).filter(|took| (0..=LONGEST_START_SECONDS).contains(took)).collect();
        times.sort_unstable();
        times.get(times.len().checked_sub(1)? / 2).copied().map(seconds)
    }
}

/// Returns whether a Pod has been Ready before, and others with its template still are. Its replacement would work.
fn is_exception(workload: &Workload, replica_set: &ReplicaSet, pod: &Pod) -> bool {
    let started =
        statuses(pod).filter_map(|it| if let ContainerState::Running { started_at } = it.state { Some(started_at) } else { None });
    started.max().zip(unready_since(pod)).is_some_and(|(started, since)| started < since)
        && workload.pods_of(replica_set).any(|it| it.is_ready())
}

/// Restarts add up over weeks, for example with each reboot of a node.
fn restarts_after_long_run(pod: &Pod, container: &str) -> bool {
    let running = statuses(pod).find(|it| it.name == container && matches!(it.state, ContainerState::Running { .. }));
    running.and_then(last_exit).is_some_and(|exit| exit.finished_at.0 - exit.started_at.0 > LONG_RUN_SECONDS)
}

fn is_within_startup_probe(pod: &Pod, waited: Duration) -> bool {
    let is_starting =
        |name: &str| statuses(pod).any(|it| it.name == name && !it.started && matches!(it.state, ContainerState::Running { .. }));
    let mut probes = pod.spec.lasting_containers().filter(|it| is_starting(it.text("name"))).flat_map(Probe::all_of);
    probes
        .any(|it| it.kind == ProbeKind::Startup && waited.saturating_sub(it.initial_delay) < it.period.saturating_mul(it.failure_threshold))
}

/// Returns the memory limit of a container in bytes.
pub fn memory_limit(spec: &PodSpec, container: &str) -> Option<i64> {
    let container = containers(spec.value()).find(|it| it.text("name") == container)?;
    Some(resource_list(container.at_path(&["resources", "limits"])).get("memory")?.value())
}

/// A container that was ready until its last exit becomes ready in each run, which lets a rollout go on.
fn crashing(pod: &Pod, container: &str, how: Crash, usual: Duration) -> ImageBehaviour {
    let exit = statuses(pod).find(|status| status.name == container).and_then(last_exit);
    let lasted = exit.map_or(Duration::ZERO, |exit| seconds(exit.finished_at.0 - exit.started_at.0)).max(Duration::from_secs(1));
    let was_ready = exit.zip(unready_since(pod)).is_some_and(|(exit, since)| exit.started_at < since);
    let exit = match how {
        Crash::KilledBy(_) => return ImageBehaviour { ready: None, ..ImageBehaviour::default() },
        Crash::OutOfMemory => Exit::OutOfMemory,
        Crash::Exits if exit.is_some_and(|exit| exit.exit_code == 0) => Exit::Completed,
        _ => Exit::Error,
    };
    ImageBehaviour { crash: Some(lasted), exit, ..ready_after(was_ready.then(|| usual.min(lasted / 2))) }
}

fn ready_after(takes: Option<Duration>) -> ImageBehaviour {
    ImageBehaviour { ready: takes.map(|takes| Delay::InTurn(vec![takes])), is_observed: true, ..ImageBehaviour::default() }
}

pub(crate) fn bound_at(pod: &Pod) -> Option<Time> {
    let scheduled = pod.status.condition("PodScheduled").filter(|it| it.status).and_then(|it| it.last_transition_time);
    scheduled.or(pod.status.start_time).or(pod.metadata.creation_timestamp)
}

/// Releases before 1.11 only have the condition Ready.
fn containers_ready_at(pod: &Pod) -> Option<Time> {
    pod.status.condition("ContainersReady").or(pod.status.condition("Ready")).filter(|it| it.status)?.last_transition_time
}

fn seconds(seconds: i64) -> Duration {
    Duration::from_secs(seconds.try_into().unwrap_or(0))
}
