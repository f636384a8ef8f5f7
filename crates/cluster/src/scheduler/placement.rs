//! The result of trying a Pod: why each node was ruled out, or how it scored.

use crate::time::SimTime;
use ecow::{EcoString, EcoVec, eco_format};
use rollscope_api::release::{Fact, Release};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq)]
pub struct Placement {
    pub at: SimTime,
    /// For each node, in order of number.
    pub verdicts: Vec<(EcoString, Verdict)>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    Fit(Scores),
    Refused(Refusal),
}

/// The first filter that refused a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Refusal {
    pub filter: Filter,
    /// The resources that the node lacks, where `pods` stands for too many Pods; or the claim that is missing.
    pub lacking: EcoVec<EcoString>,
    /// The node would take the Pod if other Pods were gone.
    pub is_due_to_pods: bool,
}

/// In the order in which they are applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Filter {
    MissingClaim,
    Cordoned,
    Taint,
    /// The Pod's nodeSelector or its required node affinity.
    NodeAffinity,
    HostPort,
    Room,
    /// Another Pod uses a claim with ReadWriteOncePod.
    ClaimInUse,
    /// The node lacks the topologyKey of a spread constraint.
    SpreadLabel,
    Spread,
    PodAffinity,
    PodAntiAffinity,
    /// The required anti-affinity of a Pod that is there.
    OthersAntiAffinity,
    /// The scheduler of a snapshot has refused a Pod like this one, for a reason that the objects do not show.
    Reported,
}

/// The points of a node, each from 0 to 100. All are 0 if it is the only one that is fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Scores {
    /// For few taints with PreferNoSchedule. Counts three times.
    pub taints: u8,
    /// For the preferred node affinity. Counts twice.
    pub node_affinity: u8,
    pub free_room: u8,
    /// For using equal shares of CPU and memory.
    pub balance: u8,
    /// For few Pods of the same kind nearby. Counts twice.
    pub spread: u8,
    /// For the preferred affinity and anti-affinity between Pods. Counts twice.
    pub other_pods: u8,
}

impl Scores {
    /// Returns the weight and the points of each part, in the order of the fields.
    pub fn weighted(self) -> [(u32, u8); 6] {
        [(3, self.taints), (2, self.node_affinity), (1, self.free_room), (1, self.balance), (2, self.spread), (2, self.other_pods)]
    }

    pub fn total(self) -> u32 {
        self.weighted().into_iter().map(|(weight, points)| weight * u32::from(points)).sum()
    }
}

impl Verdict {
    pub fn scores(&self) -> Option<Scores> {
        if let Verdict::Fit(scores) = self { Some(*scores) } else { None }
    }
}

impl Refusal {
    pub(super) fn by(filter: Filter) -> Refusal {
        use Filter::*;
        let is_due_to_pods = matches!(filter, HostPort | Room | ClaimInUse | Spread | PodAntiAffinity | OthersAntiAffinity);
        Refusal { filter, lacking: EcoVec::new(), is_due_to_pods }
    }

    /// Returns the reasons in the words of kube-scheduler.
    pub fn reasons(&self) -> Vec<EcoString> {
        let text = match self.filter {
            Filter::MissingClaim => {
                return self.lacking.iter().map(|claim| eco_format!("persistentvolumeclaim \"{claim}\" not found")).collect();
            }
            Filter::Room => {
                let reason = |name: &EcoString| if name == "pods" { "Too many pods".into() } else { eco_format!("Insufficient {name}") };
                return self.lacking.iter().map(reason).collect();
            }
            Filter::Cordoned => "node(s) were unschedulable",
            Filter::Taint => "node(s) had untolerated taint(s)",
            Filter::NodeAffinity => "node(s) didn't match Pod's node affinity/selector",
            Filter::HostPort => "node(s) didn't have free ports for the requested pod ports",
            Filter::ClaimInUse => {
                "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
            }
            Filter::SpreadLabel => "node(s) didn't match pod topology spread constraints (missing required label)",
            Filter::Spread => "node(s) didn't match pod topology spread constraints",
            Filter::Reported => "node(s) were ruled out by the real scheduler",
            Filter::PodAffinity => "node(s) didn't match pod affinity rules",
            Filter::PodAntiAffinity => "node(s) didn't match pod anti-affinity rules",
            Filter::OthersAntiAffinity => "node(s) didn't satisfy existing pods anti-affinity rules",
        };
        vec![text.into()]
    }
}

impl Placement {
    pub fn refusals(&self) -> impl Iterator<Item = &Refusal> {
        self.verdicts.iter().filter_map(|(_, verdict)| if let Verdict::Refused(refusal) = verdict { Some(refusal) } else { None })
    }

    /// Returns the message of a Pod that fits nowhere. Nothing is ever preempted, because all Pods count as having the same priority.
    pub(super) fn message(&self, release: Release) -> EcoString {
        let Some(first) = self.refusals().next() else { return "no nodes available to schedule pods".into() };
        let none = eco_format!("0/{} nodes are available:", self.verdicts.len());
        if first.filter == Filter::MissingClaim {
            return eco_format!("{none} {}. not found", first.reasons()[0]);
        }
        let preemption = self.refusals().map(|refusal| match refusal.is_due_to_pods {
            true => "No preemption victims found for incoming pod".into(),
            false => "Preemption is not helpful for scheduling".into(),
        });
        let claims = if release.has(Fact::SchedulerIsSilentAboutClaims) { "" } else { "no new claims to deallocate, " };
        eco_format!("{none} {}. {claims}preemption: {none} {}.", tally(self.refusals().flat_map(Refusal::reasons)), tally(preemption))
    }
}

/// Counts equal reasons. They are sorted as text, so `10 …` comes before `2 …`.
fn tally(reasons: impl Iterator<Item = EcoString>) -> String {
    let mut counts = BTreeMap::new();
    reasons.for_each(|reason| *counts.entry(reason).or_insert(0) += 1);
    let mut parts: Vec<String> = counts.iter().map(|(reason, count)| format!("{count} {reason}")).collect();
    parts.sort();
    parts.join(", ")
}
