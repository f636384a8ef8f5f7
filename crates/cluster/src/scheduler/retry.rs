//! Pods that wait for a node: which changes make the scheduler try them again, and in which order.
//!
//! A change only counts if it may help against a filter that refused some node the last time. Corresponds to the queueing hints.

use super::filters::{domain, repels};
use super::needs::{Needs, Term};
use super::placement::{Filter, Placement};
use crate::time::SimTime;
use rollscope_api::meta::Uid;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

/// Pods that were tried longer ago than this are tried again at the next look, whatever refused them.
const LONG_WAIT_SECONDS: u64 = 300;
const LOOK_PERIOD_SECONDS: u64 = 30;

#[derive(Clone, Debug)]
pub(super) struct Waiting {
    pub(super) pod: Rc<Pod>,
    pub(super) needs: Rc<Needs>,
    pub(super) is_due: bool,
    /// The time of the last try, or of the creation.
    since: SimTime,
    refusals: u32,
    refused_by: BTreeSet<Filter>,
}

/// The place of a Pod among those that are due. Backing off only puts it behind the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Turn {
    backs_off_until_second: Option<u64>,
    since: SimTime,
    pub(super) pod: Uid,
}

impl Turn {
    pub(super) fn by_age(self) -> Turn {
        Turn { backs_off_until_second: None, since: SimTime::START, pod: self.pod }
    }
}

/// Returns whether a change of a node may let in more Pods, apart from its labels.
pub(super) fn is_opened(old: &Node, new: &Node) -> bool {
    have_other_taints(old, new) || (old.unschedulable && !new.unschedulable) || (!old.is_ready() && new.is_ready())
}

impl Waiting {
    pub(super) fn new(pod: &Rc<Pod>, needs: Rc<Needs>, now: SimTime) -> Waiting {
        Waiting { pod: pod.clone(), needs, is_due: false, since: now, refusals: 0, refused_by: BTreeSet::new() }
    }

    pub(super) fn refused(&mut self, placement: &Placement) {
        (self.since, self.refusals) = (placement.at, self.refusals + 1);
        self.refused_by = placement.refusals().map(|refusal| refusal.filter).collect();
    }

    /// Returns `None` if it is due already. A Pod backs off for 1, 2, 4, 8, 10, 10, … s after each refusal.
    pub(super) fn make_due(&mut self, now: SimTime) -> Option<Turn> {
        let back_off = self.refusals.checked_sub(1).map(|earlier| Duration::from_secs((1 << earlier.min(4)).min(10)));
        let backs_off_until_second = back_off.map(|back_off| (self.since + back_off).seconds()).filter(|&end| now.seconds() <= end);
        (!std::mem::replace(&mut self.is_due, true)).then_some(Turn {
            backs_off_until_second,
            since: self.since,
            pod: self.pod.metadata.uid,
        })
    }

    /// Returns the first look at which the Pod has waited for long.
    pub(super) fn next_look(&self) -> SimTime {
        SimTime::from_millis(((self.since.seconds() + LONG_WAIT_SECONDS) / LOOK_PERIOD_SECONDS + 1) * LOOK_PERIOD_SECONDS * 1_000)
    }

    pub(super) fn was_refused_by(&self, filter: Filter) -> bool {
        self.refused_by.contains(&filter)
    }

    /// Judges another Pod that was bound, is gone or has other labels. `theirs` are its needs.
    pub(super) fn may_gain_from_pod(&self, [old, new]: [Option<&Pod>; 2], theirs: &Needs) -> bool {
        let (own, needs) = (&self.pod.metadata, &self.needs);
        let spread_matches = |pod: Option<&Pod>| {
            let pod = pod.filter(|pod| pod.metadata.namespace == own.namespace);
            needs.required_spread().map(move |spread| pod.is_some_and(|pod| spread.matches(&pod.metadata.labels))).collect::<Vec<_>>()
        };
        let all_match = |terms: &[Term], pod: Option<&Pod>| pod.is_some_and(|pod| Term::all_match(terms, own, &pod.metadata));
        let gone = old.filter(|_| new.is_none());
        let helps = |filter: &Filter| match filter {
            Filter::Room | Filter::ClaimInUse | Filter::Reported => gone.is_some(),
            Filter::HostPort => gone.is_some() && needs.shares_a_port_with(theirs),
            Filter::Spread | Filter::SpreadLabel => spread_matches(old) != spread_matches(new),
            Filter::PodAffinity | Filter::PodAntiAffinity | Filter::OthersAntiAffinity => {
                (all_match(&needs.affinity, new) && !all_match(&needs.affinity, old))
                    || (all_match(&needs.anti_affinity, old) && !all_match(&needs.anti_affinity, new))
                    || gone.is_some_and(|gone| Term::all_match(&theirs.anti_affinity, &gone.metadata, own))
            }
            _ => false,
        };
        self.refused_by.iter().any(helps)
    }

    pub(super) fn may_gain_from_node(&self, old: &Node, new: &Node) -> bool {
        let (needs, spec) = (&self.needs, &self.pod.spec);
        let (is_uncordoned, is_retainted) = (old.unschedulable && !new.unschedulable, have_other_taints(old, new));
        let is_relabelled = old.metadata.labels != new.metadata.labels;
        let has_keys = |node: &Node| needs.required_spread().all(|spread| domain(node, &spread.topology_key).is_some());
        let has_moved = |key: &str| domain(old, key) != domain(new, key);
        let has_moved_with = |terms: &[Term], node: &Node| {
            terms.iter().any(|term| has_moved(&term.topology_key) && domain(node, &term.topology_key).is_some())
        };
        let helps = |filter: &Filter| match filter {
            Filter::MissingClaim | Filter::ClaimInUse | Filter::Reported => false,
            Filter::Cordoned => is_uncordoned,
            Filter::Taint => repels(old, spec) && !repels(new, spec),
            Filter::NodeAffinity => is_uncordoned || is_retainted || (!needs.selects(old) && needs.selects(new)),
            Filter::HostPort => is_uncordoned || is_retainted,
            Filter::Room => is_uncordoned || is_retainted || old.capacity != new.capacity,
            Filter::Spread | Filter::SpreadLabel => {
                let is_in_other_domain = is_relabelled && needs.required_spread().any(|spread| has_moved(&spread.topology_key));
                (is_retainted && has_keys(new)) || (is_in_other_domain && (has_keys(old) || has_keys(new)))
            }
            Filter::PodAffinity | Filter::PodAntiAffinity | Filter::OthersAntiAffinity => {
                is_uncordoned || is_retainted || has_moved_with(&needs.affinity, new) || has_moved_with(&needs.anti_affinity, old)
            }
        };
        self.refused_by.iter().any(helps)
    }

    pub(super) fn may_gain_from_own_labels(&self, old: &Pod) -> bool {
        let (old, new) = (&old.metadata.labels, &self.pod.metadata.labels);
        let helps = |filter: &Filter| match filter {
            Filter::Spread | Filter::SpreadLabel => self.needs.required_spread().any(|spread| spread.matches(old) != spread.matches(new)),
            filter => *filter >= Filter::PodAffinity,
        };
        old != new && self.refused_by.iter().any(helps)
    }
}

fn have_other_taints(old: &Node, new: &Node) -> bool {
    let effects = |node: &Node| {
        node.taints.iter().map(|taint| (taint.key.clone(), taint.value.clone(), taint.effect.clone())).collect::<BTreeSet<_>>()
    };
    old.taints != new.taints && effects(old) != effects(new)
}
