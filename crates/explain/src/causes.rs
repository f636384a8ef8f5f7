//! Finds the causes for which a Deployment is not complete. `evidence.rs` puts those of single Pods into words.

use crate::{Case, Evidence};
use rollscope_api::deployment::DeploymentStrategy;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::time::Time;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::deployment::conditions::{PROGRESSING, REPLICA_FAILURE, find};
use rollscope_cluster::kubelet::ProbeKind;
use rollscope_cluster::object::Resource;
use rollscope_cluster::snapshot::messages::{ExceededQuota, NodeReason, missing_object};
use rollscope_cluster::snapshot::{Crash, Symptom, is_stand_in, refusal_of};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CauseKind {
    NotObserved,
    Quota,
    NodeLost,
    Unschedulable,
    ImagePull,
    CrashLoop,
    ReadinessGate,
    Other,
    NotReady,
    Unknown,
    Starting,
    MinReadySeconds,
    RecreateWait,
    Paused,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    pub kind: CauseKind,
    /// A narrower word for the cause, such as `out-of-memory`.
    pub detail: Option<&'static str>,
    /// The scheduler's reasons, such as `cpu`.
    pub reasons: Vec<&'static str>,
    pub sentence: String,
    pub evidence: Vec<Evidence>,
}

impl CauseKind {
    /// Returns the word in JSON.
    pub fn name(self) -> &'static str {
        match self {
            CauseKind::NotObserved => "not-observed",
            CauseKind::Quota => "quota",
            CauseKind::NodeLost => "node-lost",
            CauseKind::Unschedulable => "unschedulable",
            CauseKind::ImagePull => "image-pull",
            CauseKind::CrashLoop => "crash-loop",
            CauseKind::ReadinessGate => "readiness-gate",
            CauseKind::Other => "other",
            CauseKind::NotReady => "not-ready",
            CauseKind::Unknown => "unknown",
            CauseKind::Starting => "starting",
            CauseKind::MinReadySeconds => "min-ready-seconds",
            CauseKind::RecreateWait => "recreate-wait",
            CauseKind::Paused => "paused",
        }
    }

    /// The others belong to every rollout, or are intended.
    pub fn is_fault(self) -> bool {
        self <= CauseKind::Unknown
    }

    fn of(symptom: &Symptom) -> CauseKind {
        match symptom {
            Symptom::Unschedulable(_) => CauseKind::Unschedulable,
            Symptom::PullFails { .. } => CauseKind::ImagePull,
            Symptom::Crashes { .. } => CauseKind::CrashLoop,
            Symptom::GateClosed(_) => CauseKind::ReadinessGate,
            Symptom::Missing { .. } | Symptom::DiskInUse { .. } | Symptom::Fails { .. } => CauseKind::Other,
            Symptom::NotReady { .. } => CauseKind::NotReady,
            Symptom::Starting => CauseKind::Starting,
        }
    }
}

impl Cause {
    fn new(kind: CauseKind, sentence: String, evidence: Vec<Evidence>) -> Cause {
        Cause { kind, detail: None, reasons: Vec::new(), sentence, evidence }
    }
}

impl<'a> Case<'a> {
    /// Returns at least one, and each kind once.
    pub(crate) fn causes(self) -> Vec<Cause> {
        let mut causes: Vec<Cause> = [self.not_observed(), self.node_lost()].into_iter().flatten().chain(self.of_new_pods()).collect();
        causes.extend([self.refused(), self.not_available_yet(), self.recreate_wait(), self.paused()].into_iter().flatten());
        let new = self.workload.replica_sets.new.as_ref().map(|new| new.metadata.uid);
        let is_unseen = |pod: &Pod| is_stand_in(&pod.metadata) && !pod.is_ready() && pod.metadata.controller_of().map(|it| it.uid) == new;
        let is_explained = causes.iter().any(|cause| cause.kind.is_fault() || cause.kind == CauseKind::Paused);
        if causes.is_empty() || !self.workload.is_usable() || (!is_explained && self.workload.pods.iter().any(|pod| is_unseen(pod))) {
            causes.push(self.unknown());
        }
        causes.sort_by_key(|cause| cause.kind);
        causes.dedup_by_key(|cause| cause.kind);
        causes
    }

    /// Returns the Pods of the new ReplicaSet that are not Ready, each with its symptom.
    pub(crate) fn symptoms(self) -> impl Iterator<Item = (&'a Pod, Symptom)> {
        let pods = self.workload.replica_sets.new.iter().flat_map(move |new| self.workload.pods_of(new));
        pods.filter_map(move |pod| Some((&**pod, self.snapshot.symptom(pod)?)))
    }

    pub(crate) fn lost_pods(self) -> impl Iterator<Item = &'a Pod> + Clone {
        self.workload.pods.iter().map(AsRef::as_ref).filter(move |pod| !pod.has_ended() && self.snapshot.lost_node_of(pod).is_some())
    }

    /// Returns the message with which the API server refuses new Pods.
    pub(crate) fn refusal(self) -> Option<&'a str> {
        let copied =
            find(&self.workload.deployment.status, REPLICA_FAILURE).filter(|it| it.status == "True" && it.reason != "FailedDelete");
        self.workload.replica_sets.new.as_deref().and_then(refusal_of).or(copied.map(|it| &it.message)).map(|message| message.as_str())
    }

    /// Returns the Pods that keep Recreate from creating new ones.
    pub(crate) fn awaited_pods(self) -> Vec<&'a Pod> {
        let (workload, is_recreate) = (self.workload, self.workload.deployment.spec.strategy == DeploymentStrategy::Recreate);
        let new = workload.replica_sets.new.as_ref().map(|new| new.metadata.uid);
        let is_old = |pod: &&Pod| !pod.has_ended() && pod.metadata.controller_of().map(|owner| owner.uid) != new;
        workload.pods.iter().map(AsRef::as_ref).filter(|pod| is_recreate && is_old(pod)).collect()
    }

    fn of_new_pods(self) -> Vec<Cause> {
        let mut groups: BTreeMap<CauseKind, Vec<(&Pod, Symptom)>> = BTreeMap::new();
        self.symptoms().for_each(|(pod, symptom)| groups.entry(CauseKind::of(&symptom)).or_default().push((pod, symptom)));
        let cause = |(kind, mut group): (CauseKind, Vec<(&Pod, Symptom)>)| {
            // The Events of some Pods may have expired, so one that tells more speaks for the group.
            group.sort_by_key(|(_, symptom)| detail(symptom).is_none());
            let messages =
                group.iter().filter_map(|(_, symptom)| if let Symptom::Unschedulable(message) = symptom { Some(message) } else { None });
            let reasons: BTreeSet<&str> =
                messages.flat_map(|message| NodeReason::all_in(message)).map(|reason| reason_name(&reason)).collect();
            let (pod, symptom) = &group[0];
            let (sentence, evidence) = (self.describe(pod, symptom, group.len()), self.evidence(pod, symptom));
            Cause { kind, detail: detail(symptom), reasons: reasons.into_iter().collect(), sentence, evidence }
        };
        groups.into_iter().map(cause).collect()
    }

    fn not_observed(self) -> Option<Cause> {
        let controller = [Controller::Deployment, Controller::ReplicaSet].into_iter().find(|&it| self.workload.is_behind(it))?;
        let (deployment, new) = (&self.workload.deployment, self.workload.replica_sets.new.as_ref());
        let (metadata, observed) = match new.filter(|_| controller == Controller::ReplicaSet) {
            Some(new) => (&new.metadata, new.status.observed_generation),
            None => (&deployment.metadata, deployment.status.observed_generation),
        };
        let kind = controller.kind();
        let sentence = match self.workload.changed_at {
            Some(at) => self.say("The {} controller has not seen a change that was made {} ago.", &[&kind, &self.distance(at)]),
            None => self.say("The {} controller has not seen the last change.", &[&kind]),
        };
        let text = format!("generation: {}, observedGeneration: {observed}", metadata.generation);
        Some(Cause::new(CauseKind::NotObserved, sentence, vec![Evidence::new(kind, &metadata.name, &text)]))
    }

    fn refused(self) -> Option<Cause> {
        let message = self.refusal()?;
        let evidence = vec![Evidence::new("Deployment", &self.workload.deployment.metadata.name, &format!("{REPLICA_FAILURE}: {message}"))];
        if let Some(quota) = ExceededQuota::read(message) {
            return Some(Cause::new(
                CauseKind::Quota,
                self.say("The ResourceQuota {} has no room for another Pod.", &[&quota.name]),
                evidence,
            ));
        }
        let sentence = match missing_object(message) {
            Some(object) => {
                self.say("New Pods are refused, because the {} {} does not exist.", &[&object.resource.info().kind, &object.name])
            }
            None => self.say("The API server refuses to create new Pods.", &[]),
        };
        Some(Cause { detail: Some("refused"), ..Cause::new(CauseKind::Other, sentence, evidence) })
    }

    fn node_lost(self) -> Option<Cause> {
        let nodes: BTreeMap<&str, _> =
            self.lost_pods().filter_map(|pod| Some((pod.node_name.as_str(), self.snapshot.lost_node_of(pod)?))).collect();
        let names: Vec<&str> = nodes.keys().copied().collect();
        let sentence = match names[..] {
            [] => return None,
            [name] => self.say("The node {} is not Ready, with {} on it.", &[&name, &self.pod_count(self.lost_pods().count())]),
            _ => self.say("{} nodes are not Ready, with {} on them.", &[&names.len(), &self.pod_count(self.lost_pods().count())]),
        };
        let of_node = |(name, node): (&str, &Rc<Node>)| {
            let ready = node.condition("Ready")?;
            let text = self.say("Ready is {} since {}: {}", &[&ready.status, &self.when(ready.last_transition_time), &ready.message]);
            Some(Evidence::new("Node", name, &text))
        };
        Some(Cause::new(CauseKind::NodeLost, sentence, nodes.into_iter().filter_map(of_node).take(Evidence::MOST).collect()))
    }

    fn not_available_yet(self) -> Option<Cause> {
        let seconds = self.workload.deployment.spec.min_ready_seconds;
        let pods = self.workload.pods_of(self.workload.replica_sets.new.as_ref()?).filter(|pod| pod.is_active());
        let waiting = pods.filter_map(|pod| Some((pod.ready_since()?, pod)));
        let waiting: Vec<_> = waiting.filter(|(since, _)| seconds > 0 && Time(since.0 + i64::from(seconds)) > self.snapshot.now).collect();
        let (since, pod) = waiting.iter().min_by_key(|(since, _)| *since)?;
        let sentence = self.say("{}: Ready, but not yet for the {} s of minReadySeconds.", &[&self.new_pods(waiting.len()), &seconds]);
        let evidence = Evidence::new("Pod", &pod.metadata.name, &self.say("Ready since {}", &[&self.when(*since)]));
        Some(Cause::new(CauseKind::MinReadySeconds, sentence, vec![evidence]))
    }

    fn recreate_wait(self) -> Option<Cause> {
        let pods = Some(self.awaited_pods()).filter(|pods| !pods.is_empty())?;
        let leaving = |pod: &&Pod| {
            let text = self.say("Terminating, with its grace period ending at {}", &[&self.when(pod.metadata.deletion_timestamp?)]);
            Some(Evidence::new("Pod", &pod.metadata.name, &text))
        };
        let sentence = self.say("The strategy is Recreate, and earlier revisions still have {}.", &[&self.pod_count(pods.len())]);
        Some(Cause::new(CauseKind::RecreateWait, sentence, pods.iter().filter_map(leaving).take(Evidence::MOST).collect()))
    }

    fn paused(self) -> Option<Cause> {
        let deployment = Some(&self.workload.deployment).filter(|it| it.spec.paused)?;
        let evidence = Evidence::new("Deployment", &deployment.metadata.name, "spec.paused: true");
        Some(Cause::new(CauseKind::Paused, self.say("Somebody has paused the Deployment.", &[]), vec![evidence]))
    }

    fn unknown(self) -> Cause {
        let deployment = &self.workload.deployment;
        let sentence = match self.workload.is_usable() {
            true if deployment.status == Default::default() => {
                self.say("The Deployment has no status: this may be a manifest, not a dump.", &[])
            }
            true => self.say("The dump does not tell why it is not complete.", &[]),
            false => self.say("The Deployment lacks containers or a selector for them, so it cannot be simulated.", &[]),
        };
        let condition = find(&deployment.status, PROGRESSING).map(|it| format!("{}: {}", it.reason, it.message));
        Cause::new(
            CauseKind::Unknown,
            sentence,
            condition.iter().map(|text| Evidence::new("Deployment", &deployment.metadata.name, text)).collect(),
        )
    }
}

fn detail(symptom: &Symptom) -> Option<&'static str> {
    Some(match symptom {
        Symptom::Crashes { how: Crash::InitFails, .. } => "init-container",
        Symptom::Crashes { how: Crash::OutOfMemory, .. } => "out-of-memory",
        Symptom::Crashes { how: Crash::KilledBy(ProbeKind::Startup), .. } => "startup-probe",
        Symptom::Crashes { how: Crash::KilledBy(_), .. } => "liveness-probe",
        Symptom::Missing { object, .. } if object.resource == Resource::Secrets => "missing-secret",
        Symptom::Missing { object, .. } if object.resource == Resource::ConfigMaps => "missing-configmap",
        Symptom::Missing { .. } | Symptom::DiskInUse { .. } => "volume",
        Symptom::Fails { reason: "FailedMount" | "FailedAttachVolume" | "FailedMapVolume", .. } => "volume",
        Symptom::Unschedulable(message) if ["volume", "Volume"].iter().any(|word| message.contains(word)) => "volume",
        Symptom::Fails { reason: "FailedCreatePodSandBox" | "NetworkNotReady", .. } => "sandbox",
        Symptom::Fails { reason: "InvalidImageName" | "ErrImageNeverPull" | "ImageInspectError", .. } => "image",
        Symptom::Fails { .. } => "container",
        _ => return None,
    })
}

fn reason_name(reason: &NodeReason) -> &'static str {
    match reason {
        NodeReason::Lacks(resource) => match resource.as_str() {
            "cpu" => "cpu",
            "memory" => "memory",
            "pods" => "pod-limit",
            _ => "other",
        },
        NodeReason::Taint => "taint",
        NodeReason::Cordoned => "cordoned",
        NodeReason::NodeAffinity => "node-affinity",
        NodeReason::PodAffinity => "pod-affinity",
        NodeReason::PodAntiAffinity => "pod-anti-affinity",
        NodeReason::Spread => "topology-spread",
        NodeReason::HostPort => "host-port",
        NodeReason::ClaimInUse | NodeReason::Other => "other",
    }
}
