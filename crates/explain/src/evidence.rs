//! Puts the symptom of a Pod into a sentence, and quotes the parts of the snapshot that show it.

use crate::Case;
use crate::text::{excerpt, plain};
use crate::verdict::revision_of;
use rollscope_api::pod::{ContainerState, Pod};
use rollscope_api::value::Value;
use rollscope_cluster::references::containers;
use rollscope_cluster::snapshot::messages::{NodeReason, missing_object};
use rollscope_cluster::snapshot::{Crash, Symptom, last_exit, statuses, unready_since};
use std::fmt::Display;

/// The Events that are no warnings and still worth quoting. The last three say whether a cluster autoscaler is adding a node.
const TELLING: [&str; 5] = ["Killing", "Pulling", "TriggeredScaleUp", "NotTriggerScaleUp", "Nominated"];

#[derive(Clone, Debug, PartialEq)]
pub struct Evidence {
    /// `Pod web-6d4b75cb6d-x2x4z`
    pub object: String,
    pub text: String,
}

impl Evidence {
    /// The most that one cause quotes.
    pub(crate) const MOST: usize = 3;

    pub(crate) fn new(kind: &str, name: &str, text: &str) -> Evidence {
        Evidence { object: format!("{kind} {}", plain(name)), text: excerpt(text) }
    }
}

impl Case<'_> {
    /// Returns `2 Pods of revision 5`.
    pub(crate) fn new_pods(self, count: usize) -> String {
        let revision = self.workload.replica_sets.new.as_deref().map_or(0, revision_of);
        self.say("{0} of revision {1}", &[&self.pod_count(count), &revision])
    }

    /// `count` is the number of Pods that this one stands for.
    pub(crate) fn describe(self, pod: &Pod, symptom: &Symptom, count: usize) -> String {
        let pods = self.new_pods(count);
        let waited = || self.distance(unready_since(pod).unwrap_or(self.snapshot.now));
        let missing = |kind: &str, name: &str| self.say("{} cannot start: the {} {} does not exist.", &[&pods, &kind, &name]);
        match symptom {
            Symptom::Unschedulable(message) => match missing_object(message) {
                Some(claim) => missing(claim.resource.info().kind, &claim.name),
                None => {
                    let reasons: Vec<String> = NodeReason::all_in(message).iter().map(|reason| self.node_reason(reason)).collect();
                    self.say("{} cannot be placed on any node: {}.", &[&pods, &self.language.list(&reasons)])
                }
            },
            Symptom::PullFails { container } => self.say("{} cannot pull the image {}.", &[&pods, &spec_of(pod, container).text("image")]),
            Symptom::Crashes { container, how } => self.describe_crash(pod, container, *how, &pods),
            Symptom::GateClosed(gate) => self.say("The containers in {} are ready, but the readiness gate {} is not True.", &[&pods, gate]),
            Symptom::Missing { object, .. } => match object.keys.first() {
                Some(key) => {
                    self.say("{} cannot start: the {} {} has no key {}.", &[&pods, &object.resource.info().kind, &object.name, key])
                }
                None => missing(object.resource.info().kind, &object.name),
            },
            Symptom::DiskInUse { .. } => {
                self.say("{} cannot start: a Pod on another node has the volume, which only one node can use.", &[&pods])
            }
            Symptom::Fails { reason: "FailedMount" | "FailedAttachVolume" | "FailedMapVolume", .. } => {
                self.say("{} cannot start: a volume cannot be mounted.", &[&pods])
            }
            Symptom::Fails { reason, .. } => self.say("{} cannot start: the kubelet reports {}.", &[&pods, reason]),
            Symptom::NotReady { container: Some(name) } if pod.spec.lasting_containers().all(|it| *name != it.text("name")) => {
                self.say("In {}, the init container {} has not ended after {}.", &[&pods, name, &waited()])
            }
            Symptom::NotReady { container: Some(name) } => {
                self.say("In {}, the container {} runs, but has not been ready for {}.", &[&pods, name, &waited()])
            }
            Symptom::NotReady { container: None } => self.say("{}: not Ready for {}.", &[&pods, &waited()]),
            Symptom::Starting => self.say("{}: not Ready yet after {}, and nothing is visibly wrong.", &[&pods, &waited()]),
        }
    }

    fn describe_crash(self, pod: &Pod, container: &str, how: Crash, pods: &str) -> String {
        let limit = spec_of(pod, container).at_path(&["resources", "limits", "memory"]).and_then(Value::as_str);
        match (how, limit) {
            (Crash::Exits, _) => self.say("In {}, the container {} keeps exiting.", &[&pods, &container]),
            (Crash::InitFails, _) => {
                self.say("In {}, the init container {} keeps failing, so the others never start.", &[&pods, &container])
            }
            (Crash::OutOfMemory, Some(limit)) => {
                self.say("In {}, the container {} keeps exceeding its memory limit of {}.", &[&pods, &container, &limit])
            }
            (Crash::OutOfMemory, None) => self.say("In {}, the container {} keeps running out of memory.", &[&pods, &container]),
            (Crash::KilledBy(probe), _) => self.say(
                "In {}, the kubelet keeps killing the container {}, because its {} fails.",
                &[&pods, &container, &format!("{}Probe", probe.name())],
            ),
        }
    }

    fn node_reason(self, reason: &NodeReason) -> String {
        match reason {
            NodeReason::Lacks(resource) if resource == "pods" => self.say("too many Pods", &[]),
            NodeReason::Lacks(resource) => self.say("too little {} left", &[resource]),
            NodeReason::Taint => self.say("a taint that is not tolerated", &[]),
            NodeReason::Cordoned => self.say("cordoned", &[]),
            NodeReason::NodeAffinity => self.say("other labels than the template asks for", &[]),
            NodeReason::PodAffinity => self.say("affinity to other Pods", &[]),
            NodeReason::PodAntiAffinity => self.say("anti-affinity to other Pods", &[]),
            NodeReason::Spread => self.say("a spread constraint", &[]),
            NodeReason::HostPort => self.say("a host port in use", &[]),
            NodeReason::ClaimInUse => self.say("a claim that another Pod uses", &[]),
            NodeReason::Other => self.say("the reason in the scheduler's message", &[]),
        }
    }

    /// Quotes the status of a Pod, and then the latest warnings that add to it.
    pub(crate) fn evidence(self, pod: &Pod, symptom: &Symptom) -> Vec<Evidence> {
        let of_condition = |kind: &str| pod.status.condition(kind).filter(|it| !it.message.is_empty()).map(|it| it.message.to_string());
        let status = match symptom {
            Symptom::Unschedulable(message) => {
                Some(message.split(" preemption:").next().unwrap_or_default().replace(" no new claims to deallocate,", ""))
            }
            Symptom::PullFails { container } | Symptom::Crashes { container, .. } => self.container_status(pod, container),
            Symptom::Missing { message, .. } | Symptom::DiskInUse { message } | Symptom::Fails { message, .. } => Some(message.to_string()),
            Symptom::GateClosed(_) | Symptom::NotReady { .. } | Symptom::Starting => of_condition("Ready"),
        };
        let mut evidence: Vec<Evidence> = status.iter().map(|text| Evidence::new("Pod", &pod.metadata.name, text)).collect();
        let mut quoted = vec!["BackOff", "FailedScheduling"];
        if *symptom != (Symptom::NotReady { container: None }) {
            quoted.push("Pulling");
        }
        for event in self.snapshot.events_of(pod).filter(|event| event.kind == "Warning" || TELLING.contains(&event.reason)) {
            let is_repeated = status.as_ref().is_some_and(|status| status.contains(event.message.trim_start_matches("Error: ")));
            if !quoted.contains(&event.reason) && !is_repeated && !event.message.starts_with("Error: ") && evidence.len() < Evidence::MOST {
                let times = if event.count > 1 { format!(" (x{})", event.count) } else { String::new() };
                evidence.push(Evidence::new("Event", &format!("{}{times}", event.reason), &event.message));
                quoted.push(event.reason);
            }
        }
        let is_tainted = matches!(symptom, Symptom::Unschedulable(message) if NodeReason::all_in(message).contains(&NodeReason::Taint));
        if let Some(node) = self.snapshot.nodes().find(|node| is_tainted && !node.is_ready()) {
            let text = node.condition("Ready").map(|ready| format!("Ready={}: {}", ready.status, ready.message));
            evidence.extend(text.map(|text| Evidence::new("Node", &node.metadata.name, &text)));
        }
        evidence
    }

    fn container_status(self, pod: &Pod, container: &str) -> Option<String> {
        let status = statuses(pod).find(|status| status.name == container)?;
        match (&status.state, last_exit(status)) {
            (ContainerState::Waiting { reason: reason @ ("ErrImagePull" | "ImagePullBackOff"), message }, _) => {
                Some(format!("{reason}: {message}"))
            }
            (_, Some(exit)) => {
                let (lasted, ended) = (exit.finished_at.0.saturating_sub(exit.started_at.0), self.when(exit.finished_at));
                let values: [&dyn Display; 5] = [&status.restart_count, &exit.exit_code, &exit.reason, &lasted, &ended];
                Some(self.say("Restarts: {}. The last run ended with exit code {} ({}) after {} s, at {}.", &values))
            }
            (_, None) => Some(format!("restartCount: {}", status.restart_count)),
        }
    }
}

/// Returns the whole spec if a status names a container that does not exist.
fn spec_of<'a>(pod: &'a Pod, container: &str) -> &'a Value {
    containers(pod.spec.value()).find(|it| it.text("name") == container).unwrap_or(pod.spec.value())
}
