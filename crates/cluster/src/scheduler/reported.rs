//! The refusals of a real scheduler, which hold even where a snapshot shows no reason for them.
//!
//! Pods of other namespaces take room too, and volumes have zones. So a node that seems fit for a refused Pod stays closed to Pods of its
//! kind. If other Pods are to blame, each one that leaves the node makes room for one of its size.

use super::Scheduler;
use super::filters::Candidate;
use super::needs::Needs;
use super::occupancy::Occupancy;
use super::placement::{Filter, Placement, Refusal, Verdict};
use crate::apiserver::store::Store;
use crate::object::Resource;
use crate::references::claim_of;
use crate::snapshot::messages::NodeReason;
use crate::snapshot::{Snapshot, Symptom};
use crate::time::SimTime;
use ecow::{EcoString, EcoVec};
use rollscope_api::meta::Uid;
use rollscope_api::pod::{Pod, PodSpec};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The fields of a template that decide where its Pods may go, besides requests, host ports and claims.
const TERMS: [&str; 6] = ["nodeSelector", "affinity", "tolerations", "topologySpreadConstraints", "schedulerName", "schedulingGates"];

#[derive(Debug)]
pub(super) struct ReportedRefusal {
    /// The Deployment of the refused Pod, or the Pod itself if it has none.
    owner: Uid,
    template: Rc<Needs>,
    message: EcoString,
    /// The resources that the message names.
    lacking: Vec<EcoString>,
    is_due_to_pods: bool,
    /// The nodes that seemed fit, each with the amounts that its Pods used of `lacking`, followed by their number.
    closed: BTreeMap<EcoString, Vec<i64>>,
}

impl Scheduler {
    /// Takes over the nodes and the unbound Pods. Those that were refused wait for a change, as if that had happened here.
    pub(crate) fn resume(&mut self, snapshot: &Snapshot, store: &Store, now: SimTime) {
        let known = store.as_creations().into_iter().filter(|change| matches!(change.resource, Resource::Nodes | Resource::Pods));
        known.for_each(|change| self.on_change(&change, now));
        for pod in store.pods().filter(|pod| pod.node_name.is_empty()) {
            let uid = pod.metadata.uid;
            let message = match snapshot.symptom(pod) {
                Some(Symptom::Unschedulable(message)) => message,
                _ if pod.is_active() => continue,
                _ => {
                    self.unbound.remove(&uid);
                    continue;
                }
            };
            let placement = self.take_over(pod, message, store, now);
            self.due.retain(|turn| turn.pod != uid);
            if let Some(waiting) = self.unbound.get_mut(&uid) {
                waiting.is_due = false;
                waiting.refused(&placement);
                self.next_look = self.next_look.into_iter().chain([waiting.next_look()]).min();
            }
            self.placements.insert(uid, Rc::new(placement));
        }
    }

    fn take_over(&mut self, pod: &Pod, message: EcoString, store: &Store, now: SimTime) -> Placement {
        let ((owner, template), needs) = (origin(pod, store), self.known_needs.of(&pod.spec));
        let (template, reasons) = (self.known_needs.of(template), NodeReason::all_in(&message));
        let occupancy = self.occupancy.get_or_insert_with(|| Occupancy::of(store.pods(), &self.nodes, &mut self.known_needs));
        let candidate = Candidate { pod, needs: &needs, nodes: &self.nodes, occupancy, store };
        let mut placement = candidate.filter(self.has_capacity, self.checks_claims, now);
        let lacking = reasons.iter().filter_map(|reason| if let NodeReason::Lacks(name) = reason { Some(name.into()) } else { None });
        let is_due_to_pods = reasons.iter().any(NodeReason::is_due_to_pods);
        let mut refusal = ReportedRefusal { owner, template, message, lacking: lacking.collect(), is_due_to_pods, closed: BTreeMap::new() };
        let used = refusal.used(&candidate);
        let fit = placement.verdicts.iter().enumerate().filter(|(_, (_, verdict))| verdict.scores().is_some());
        refusal.closed = fit.map(|(index, (node, _))| (node.clone(), used.iter().map(|used| used[index]).collect())).collect();
        refusal.apply(&candidate, &mut placement);
        let is_known = |other: &Rc<ReportedRefusal>| (other.owner, &other.template.spec) == (owner, &refusal.template.spec);
        if !refusal.closed.is_empty() && !self.reported.iter().any(is_known) {
            self.reported.push(Rc::new(refusal));
        }
        placement
    }
}

impl ReportedRefusal {
    /// Rules out the nodes that are still closed to a Pod. Returns the real scheduler's message if there are any.
    pub(super) fn apply(&self, candidate: &Candidate<'_>, placement: &mut Placement) -> Option<&EcoString> {
        let (owner, template) = origin(candidate.pod, candidate.store);
        let is_as_large = |name: &EcoString| candidate.needs.request(name) >= self.template.request(name);
        if owner != self.owner || !(self.lacking.iter().any(is_as_large) || (self.lacking.is_empty() && self.has_terms_of(template))) {
            return None;
        }
        let (used, mut message) = (self.used(candidate), None);
        for (index, (node, verdict)) in placement.verdicts.iter_mut().enumerate().filter(|(_, (_, verdict))| verdict.scores().is_some()) {
            let Some(before) = self.closed.get(node) else { continue };
            let freed = |place: usize| before[place] - used[place][index];
            let short = self
                .lacking
                .iter()
                .enumerate()
                .filter(|(place, name)| is_as_large(name) && freed(*place) < candidate.needs.request(name).max(1));
            let refusal = match short.map(|(_, name)| name.clone()).collect::<EcoVec<_>>() {
                lacking if !lacking.is_empty() => Refusal { lacking, ..Refusal::by(Filter::Room) },
                _ if self.is_due_to_pods && freed(self.lacking.len()) > 0 || !self.lacking.is_empty() => continue,
                _ => Refusal { is_due_to_pods: self.is_due_to_pods, ..Refusal::by(Filter::Reported) },
            };
            (*verdict, message) = (Verdict::Refused(refusal), Some(&self.message));
        }
        message
    }

    fn used(&self, candidate: &Candidate<'_>) -> Vec<Vec<i64>> {
        let names = self.lacking.iter().map(EcoString::as_str).chain(["pods"]);
        names.map(|name| candidate.sum_by_node(|group| group.needs.request(name))).collect()
    }

    fn has_terms_of(&self, template: &PodSpec) -> bool {
        let terms = |spec: &PodSpec| {
            let ports =
                spec.lasting_containers().flat_map(|container| container.list("ports")).filter_map(|port| port.get("hostPort").cloned());
            let claims: Vec<_> = spec.value().list("volumes").iter().filter_map(claim_of).collect();
            (TERMS.map(|key| spec.value().get(key).cloned()), ports.collect::<Vec<_>>(), claims)
        };
        terms(template) == terms(&self.template.spec)
    }
}

/// Returns the Deployment and the template of a Pod, or else its own UID and spec.
fn origin<'a>(pod: &'a Pod, store: &'a Store) -> (Uid, &'a Rc<PodSpec>) {
    store.origin_of(pod).unwrap_or((pod.metadata.uid, &pod.spec))
}
