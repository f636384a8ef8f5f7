//! Lists what a forecast assumes, and what the snapshot does not tell.

use crate::course::Course;
use crate::text::shell_line;
use crate::verdict::revision_of;
use crate::{Case, Cause, CauseKind, Fix};
use rollscope_api::pod::Pod;
use rollscope_cluster::kubelet::Delay;
use rollscope_cluster::object::Resource;
use rollscope_cluster::references;
use rollscope_cluster::snapshot::{Crash, Finding, Scope, Symptom, is_stand_in};
use rollscope_playground::view::duration;

#[derive(Clone, Debug, PartialEq)]
pub struct Gap {
    pub sentence: String,
    /// Fetches what is missing.
    pub command: String,
}

impl Case<'_> {
    /// Lists only what matters for this Deployment.
    pub(crate) fn assumed(self, causes: &[Cause], course: &Course, fixes: &[Fix]) -> Vec<String> {
        let has = |kind| causes.iter().any(|cause| cause.kind == kind);
        let findings = self.snapshot.findings(self.workload);
        let mut assumed: Vec<String> = findings.iter().filter_map(|finding| self.assumed_failure(finding)).collect();
        let starts_pods = course.end.completes_at.is_some() || course.is_moving || fixes.iter().any(|fix| fix.completes);
        assumed.extend(starts_pods.then(|| self.assumed_start(&findings)));
        assumed.extend(
            self.snapshot
                .stopped
                .iter()
                .map(|it| self.say("The {} controller is more than a minute behind, and stays stopped.", &[&it.kind()])),
        );
        let is_leaving =
            self.workload.pods.iter().any(|pod| pod.metadata.deletion_timestamp.is_some() && self.snapshot.lost_node_of(pod).is_none());
        let is_owned = self.workload.deployment.metadata.controller_of().is_some();
        let conditional = [
            (has(CauseKind::NodeLost), self.language.word("Lost nodes stay lost.")),
            (
                has(CauseKind::Unschedulable),
                self.language.word("The scheduler is right, and no node is added. A Pod that leaves makes room for one of its size."),
            ),
            (
                has(CauseKind::Quota) && starts_pods,
                self.language.word("The delay before a refused Pod is tried again starts anew. The real one may already be 17 minutes."),
            ),
            (
                self.refusal().is_some() && !has(CauseKind::Quota),
                self.language.word("Pods like the refused one are refused too, as long as the reason lasts."),
            ),
            (
                has(CauseKind::NotReady) && course.end.completes,
                self.language.word("A Pod that is not ready and may still be starting becomes Ready soon."),
            ),
            (
                is_owned && !fixes.is_empty(),
                self.language.word("The owner of the Deployment lets a change stand. An operator usually reverts it."),
            ),
            (is_leaving, self.language.word("A terminating Pod is gone at the end of its grace period.")),
            (
                starts_pods && !self.snapshot.has_capacity,
                self.language.word("New Pods find a node, unless the scheduler has refused one like them."),
            ),
            (
                starts_pods && self.has_unseen_references(),
                self.language.word("Secrets, ConfigMaps and volumes are in order, unless a Pod reports otherwise."),
            ),
        ];
        assumed.extend(conditional.into_iter().filter(|(applies, _)| *applies).map(|(_, sentence)| sentence.to_string()));
        assumed.extend(self.assumed_gates().into_iter().chain(self.assumed_load()));
        assumed.dedup();
        assumed
    }

    fn assumed_failure(self, finding: &Finding) -> Option<String> {
        let is_failure = !finding.behaviour.works();
        match &finding.scope {
            Scope::Image(image) if is_failure => {
                Some(self.say("The image {} keeps failing, in any revision. Other images work.", &[image]))
            }
            Scope::ImageWithin(image, _) => {
                Some(self.say("The image {} keeps running out of memory at this limit. Any higher one is enough.", &[image]))
            }
            Scope::Template(spec) if is_failure => {
                let revision =
                    self.workload.replica_sets.all().rev().find(|it| it.spec.template.spec == *spec).map(|it| revision_of(it))?;
                Some(self.say("Pods with the template of revision {} keep failing. Those with another one work.", &[&revision]))
            }
            _ => None,
        }
    }

    fn assumed_start(self, findings: &[Finding]) -> String {
        let usual = findings.last().and_then(|finding| finding.behaviour.ready.as_ref()).map(Delay::longest).unwrap_or_default();
        let measured =
            self.workload.replica_sets.all().filter(|it| self.workload.time_to_ready(it) == Some(usual)).map(|it| revision_of(it)).max();
        let takes = duration(usual, self.language);
        match measured {
            Some(revision) => self.say("A Pod that works becomes Ready in {}, as those of revision {} did.", &[&takes, &revision]),
            None => self.say("A Pod that works becomes Ready in {}. No Pod in the dump shows how long it really takes.", &[&takes]),
        }
    }

    fn assumed_gates(self) -> Vec<String> {
        let opening = self.snapshot.opening_gates(self.workload);
        let describe = |gate: &str| match opening.get(gate) {
            Some(&delay) => self
                .say("The gate {} opens {} after the containers are ready, as it did before.", &[&gate, &duration(delay, self.language)]),
            None => self.say("Nobody opens the gate {}.", &[&gate]),
        };
        self.workload.deployment.spec.template.spec.readiness_gates().map(describe).collect()
    }

    fn assumed_load(self) -> Option<String> {
        let name = &self.snapshot.autoscaler_of(self.workload)?.metadata().name;
        Some(match self.snapshot.load_of(self.workload) {
            Some(load) => self.say("The load that the autoscaler {} reports stays the same: {}m of CPU in all.", &[name, &load.cpu_millis]),
            None => self.say("The autoscaler {} only keeps the replicas within its range. Its metrics are not simulated.", &[name]),
        })
    }

    fn has_unseen_references(self) -> bool {
        let needed = references::of_pod(self.workload.deployment.spec.template.spec.value());
        needed.iter().any(|it| matches!(it.resource, Resource::Secrets | Resource::ConfigMaps | Resource::PersistentVolumeClaims))
    }

    pub(crate) fn gaps(self, causes: &[Cause]) -> Vec<Gap> {
        let has = |kind| causes.iter().any(|cause| cause.kind == kind);
        let mut gaps = Vec::from_iter(self.lacking_objects(has(CauseKind::Unknown)));
        gaps.extend(self.symptoms().find_map(|(pod, symptom)| self.gap_about(&pod.metadata.name, &symptom)));
        let unexplained =
            self.symptoms().find(|(_, symptom)| matches!(symptom, Symptom::NotReady { .. } | Symptom::Crashes { how: Crash::Exits, .. }));
        if let Some((pod, _)) = unexplained.filter(|(pod, _)| self.snapshot.events_of(*pod).count() == 0) {
            let command = self.kubectl(&["events", &format!("--for=pod/{}", pod.metadata.name)]);
            gaps.push(Gap {
                sentence: self.say("The dump has no Events about this Pod. They would show failed probes and volumes.", &[]),
                command,
            });
        }
        let may_be_lost = self.workload.pods.iter().any(|pod| self.looks_lost(pod));
        if (has(CauseKind::Unschedulable) || has(CauseKind::NotReady) || may_be_lost)
            && self.snapshot.nodes().any(|node| is_stand_in(&node.metadata))
        {
            let sentence = self.say("The dump lacks nodes, so it does not show whether they are Ready and have room.", &[]);
            gaps.push(Gap { sentence, command: shell_line(&["kubectl", "get", "nodes", "-o", "yaml"]) });
        }
        if !self.snapshot.stopped.is_empty() {
            let sentence = self.say(
                "The dump does not show whether kube-controller-manager runs. Its Lease is renewed every few seconds if it does.",
                &[],
            );
            gaps.push(Gap {
                sentence,
                command: shell_line(&["kubectl", "get", "lease/kube-controller-manager", "-n", "kube-system", "-o", "yaml"]),
            });
        }
        gaps
    }

    /// The node controller only changes the condition Ready, and nobody ends a terminating Pod on a lost node.
    fn looks_lost(self, pod: &Pod) -> bool {
        let is_marked =
            pod.status.condition("Ready").is_some_and(|ready| !ready.status && ready.reason.is_empty()) && !is_stand_in(&pod.metadata);
        !pod.has_ended() && (is_marked || pod.metadata.deletion_timestamp.is_some_and(|end| end < self.snapshot.now))
    }

    fn lacking_objects(self, is_unknown: bool) -> Option<Gap> {
        let mut all = self.workload.replica_sets.all().map(|it| &it.metadata).chain(self.workload.pods.iter().map(|pod| &pod.metadata));
        let sentence = match all.any(is_stand_in) {
            true => self.say("The dump lacks ReplicaSets or Pods of this Deployment.", &[]),
            false => is_unknown.then(|| self.say("A new dump may tell more.", &[]))?,
        };
        Some(Gap { sentence, command: self.kubectl(&["get", "deploy,rs,pods,events,hpa,pdb,quota,nodes", "-o", "yaml"]) })
    }

    fn gap_about(self, pod: &str, symptom: &Symptom) -> Option<Gap> {
        let pod = format!("pod/{pod}");
        let (sentence, command) = match symptom {
            Symptom::Crashes { container, .. } => (
                self.say("The log of the last run of {} may tell more.", &[container]),
                self.kubectl(&["logs", &pod, "-c", container, "--previous"]),
            ),
            Symptom::NotReady { container: Some(container) } => {
                (self.say("Only its log can tell why {} is not ready.", &[container]), self.kubectl(&["logs", &pod, "-c", container]))
            }
            _ => return None,
        };
        Some(Gap { sentence, command })
    }
}
