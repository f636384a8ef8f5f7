//! Rules out the nodes that cannot take a Pod. Each node goes through the filters in order, and the first that refuses gives the reason.

use super::needs::{Needs, Spread, Term, amount_in};
use super::occupancy::{Group, Occupancy};
use super::placement::{Filter, Placement, Refusal, Scores, Verdict};
use crate::apiserver::store::Store;
use crate::references::has_access_mode;
use crate::time::SimTime;
use rollscope_api::node::{Node, Taint, UNSCHEDULABLE_TAINT};
use rollscope_api::pod::{Pod, PodSpec};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A Pod that is being tried, and the cluster as it finds it.
pub(super) struct Candidate<'a> {
    pub(super) pod: &'a Pod,
    pub(super) needs: &'a Needs,
    pub(super) nodes: &'a [Rc<Node>],
    pub(super) occupancy: &'a Occupancy,
    pub(super) store: &'a Store,
}

/// A number for each value of a topologyKey.
pub(super) type Domains<'a> = BTreeMap<&'a str, i64>;

/// Returns why a node without capacity does not take a Pod, if it does not.
pub(super) fn closed_to(node: &Node, spec: &PodSpec) -> Option<Filter> {
    if node.unschedulable { Some(Filter::Cordoned) } else { (!node.is_ready() || repels(node, spec)).then_some(Filter::Taint) }
}

/// Returns whether a node has a NoSchedule or NoExecute taint that a Pod does not tolerate.
pub(super) fn repels(node: &Node, spec: &PodSpec) -> bool {
    node.taints.iter().any(|taint| taint.effect != "PreferNoSchedule" && taint.toleration_in(spec).is_none())
}

pub(super) fn domain<'a>(node: &'a Node, topology_key: &str) -> Option<&'a str> {
    node.metadata.labels.get(topology_key).map(String::as_str)
}

/// The first refusal of each node so far.
struct Refusals<'a> {
    nodes: &'a [Rc<Node>],
    found: Vec<Option<Refusal>>,
}

impl Refusals<'_> {
    fn add(&mut self, refusal: impl Fn(usize, &Node) -> Option<Refusal>) {
        for (index, found) in self.found.iter_mut().enumerate().filter(|(_, found)| found.is_none()) {
            *found = refusal(index, &self.nodes[index]);
        }
    }

    fn add_if(&mut self, filter: Filter, refuses: impl Fn(usize, &Node) -> bool) {
        self.add(|index, node| refuses(index, node).then(|| Refusal::by(filter)));
    }
}

impl<'a> Candidate<'a> {
    pub(super) fn filter(&self, has_capacity: bool, checks_claims: bool, at: SimTime) -> Placement {
        let mut refusals = Refusals { nodes: self.nodes, found: vec![None; self.nodes.len()] };
        let (namespace, spec) = (&self.pod.metadata.namespace, &self.pod.spec);
        let claims = if checks_claims { &self.needs.claims[..] } else { &[] };
        if let Some(missing) = claims.iter().find(|claim| claim.find(self.store, namespace).is_none()) {
            refusals.add(|_, _| Some(Refusal { lacking: [missing.name.clone()].into(), ..Refusal::by(Filter::MissingClaim) }));
        }
        if has_capacity {
            self.filter_by_node(&mut refusals);
            self.filter_by_room(&mut refusals);
        } else {
            refusals.add(|_, node| closed_to(node, spec).map(Refusal::by));
        }
        for claim in
            claims.iter().filter(|claim| claim.find(self.store, namespace).is_some_and(|it| has_access_mode(it, "ReadWriteOncePod")))
        {
            let users = self.pods_by_node(|group| group.example.metadata.namespace == *namespace && group.needs.claims.contains(claim));
            let is_used = users.iter().any(|&count| count > 0);
            refusals.add_if(Filter::ClaimInUse, |_, _| is_used);
        }
        if has_capacity {
            self.needs.required_spread().for_each(|spread| self.filter_by_spread(spread, &mut refusals));
            self.filter_by_affinity(&mut refusals);
            self.filter_by_anti_affinity(&mut refusals);
        }
        let verdicts = refusals.found.into_iter().map(|found| found.map_or(Verdict::Fit(Scores::default()), Verdict::Refused));
        Placement { at, verdicts: self.nodes.iter().map(|node| node.metadata.name.clone()).zip(verdicts).collect() }
    }

    /// Counts the Pods of some groups on each node, terminating ones included.
    pub(super) fn pods_by_node(&self, is_counted: impl Fn(&Group) -> bool) -> Vec<i64> {
        self.sum_by_node(|group| i64::from(is_counted(group)))
    }

    pub(super) fn sum_by_node(&self, of_pod: impl Fn(&Group) -> i64) -> Vec<i64> {
        self.occupancy.sum_by_node(self.nodes.len(), of_pod, |count| count.all)
    }

    /// Counts the Pods on each node that a constraint spreads. Terminating ones do not count, and an empty selector counts none.
    pub(super) fn spread_by_node(&self, spread: &Spread) -> Vec<i64> {
        let is_counted = |pod: &Pod| pod.metadata.namespace == self.pod.metadata.namespace && spread.matches(&pod.metadata.labels);
        let selects = spread.selector.as_ref().is_some_and(|selector| !selector.is_empty());
        self.occupancy.sum_by_node(self.nodes.len(), |group| i64::from(selects && is_counted(&group.example)), |count| count.staying)
    }

    /// Counts those Pods by domain. A node counts if it has the keys of all `constraints` and the constraint's policies admit it.
    pub(super) fn spread_by_domain<'s>(&self, spread: &Spread, constraints: &(impl Iterator<Item = &'s Spread> + Clone)) -> Domains<'a> {
        self.by_domain(&spread.topology_key, &self.spread_by_node(spread), |node| {
            constraints.clone().all(|other| domain(node, &other.topology_key).is_some())
                && (!spread.honors_affinity || self.needs.selects(node))
                && !(spread.honors_taints && repels(node, &self.pod.spec))
        })
    }

    /// Adds up the numbers of the nodes that count, by their value of a topologyKey.
    pub(super) fn by_domain(&self, topology_key: &str, by_node: &[i64], counts: impl Fn(&Node) -> bool) -> Domains<'a> {
        let mut domains = Domains::new();
        for (node, number) in self.nodes.iter().zip(by_node) {
            if let Some(domain) = domain(node, topology_key).filter(|_| counts(node)) {
                *domains.entry(domain).or_default() += number;
            }
        }
        domains
    }

    /// Returns for each node the sum of `by_node` over its domain, or 0 if it lacks the topologyKey.
    pub(super) fn nearby(&self, topology_key: &str, by_node: &[i64]) -> Vec<i64> {
        let domains = self.by_domain(topology_key, by_node, |_| true);
        self.nodes.iter().map(|node| domain(node, topology_key).map_or(0, |domain| domains[domain])).collect()
    }

    fn filter_by_node(&self, refusals: &mut Refusals<'_>) {
        let spec = &self.pod.spec;
        let cordon = || Taint { key: UNSCHEDULABLE_TAINT.into(), value: String::new(), effect: "NoSchedule".into(), time_added: None };
        refusals.add_if(Filter::Cordoned, |_, node| node.unschedulable && cordon().toleration_in(spec).is_none());
        refusals.add_if(Filter::Taint, |_, node| repels(node, spec));
        refusals.add_if(Filter::NodeAffinity, |_, node| !self.needs.selects(node));
        if !self.needs.ports.is_empty() {
            let rivals = self.pods_by_node(|group| self.needs.shares_a_port_with(&group.needs));
            refusals.add_if(Filter::HostPort, |index, _| rivals[index] > 0);
        }
    }

    fn filter_by_room(&self, refusals: &mut Refusals<'_>) {
        let used: Vec<_> = self.needs.requests.iter().map(|(name, _)| self.sum_by_node(|group| group.needs.request(name))).collect();
        refusals.add(|index, node| {
            let mut refusal = Refusal::by(Filter::Room);
            for ((name, asked), used) in self.needs.requests.iter().zip(&used) {
                let capacity = amount_in(&node.capacity, name);
                if *asked > capacity - used[index] {
                    refusal.lacking.push(name.clone());
                    refusal.is_due_to_pods &= *asked <= capacity || name == "pods";
                }
            }
            (!refusal.lacking.is_empty()).then_some(refusal)
        });
    }

    /// With maxSkew 1 and zones that have 2, 2 and 1 Pods, a Pod in the first zone would give a skew of 2 + 1 - 1 = 2, which is too much.
    fn filter_by_spread(&self, spread: &Spread, refusals: &mut Refusals<'_>) {
        let domains = self.spread_by_domain(spread, &self.needs.required_spread());
        let least = domains.values().copied().min().filter(|_| domains.len() >= spread.min_domains).unwrap_or(0);
        let own = i64::from(spread.matches(&self.pod.metadata.labels));
        refusals.add(|_, node| match domain(node, &spread.topology_key) {
            None => Some(Refusal::by(Filter::SpreadLabel)),
            Some(domain) => (domains.get(domain).unwrap_or(&0) + own - least > spread.max_skew).then(|| Refusal::by(Filter::Spread)),
        });
    }

    /// The first of several Pods that want to be together can go to any node that has the keys.
    fn filter_by_affinity(&self, refusals: &mut Refusals<'_>) {
        let (terms, own) = (&self.needs.affinity, &self.pod.metadata);
        if terms.is_empty() {
            return;
        }
        let wanted = self.pods_by_node(|group| Term::all_match(terms, own, &group.example.metadata));
        let nearby: Vec<Vec<i64>> = terms.iter().map(|term| self.nearby(&term.topology_key, &wanted)).collect();
        let is_first = nearby.iter().flatten().all(|&count| count == 0) && Term::all_match(terms, own, own);
        refusals.add_if(Filter::PodAffinity, |index, node| {
            terms.iter().zip(&nearby).any(|(term, nearby)| domain(node, &term.topology_key).is_none() || (nearby[index] == 0 && !is_first))
        });
    }

    fn filter_by_anti_affinity(&self, refusals: &mut Refusals<'_>) {
        let own = &self.pod.metadata;
        for term in &self.needs.anti_affinity {
            let nearby = self.nearby(&term.topology_key, &self.pods_by_node(|group| term.matches(own, &group.example.metadata)));
            refusals.add_if(Filter::PodAntiAffinity, |index, _| nearby[index] > 0);
        }
        for group in &self.occupancy.groups {
            for term in group.needs.anti_affinity.iter().filter(|term| term.matches(&group.example.metadata, own)) {
                let nearby = self.nearby(&term.topology_key, &self.pods_by_node(|other| std::ptr::eq(other, group)));
                refusals.add_if(Filter::OthersAntiAffinity, |index, _| nearby[index] > 0);
            }
        }
    }
}
