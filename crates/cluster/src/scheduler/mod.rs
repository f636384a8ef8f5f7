//! The scheduler: chooses a node for each new Pod, and tries again when something may help one that fits nowhere.
//!
//! If nodes have capacity, it does what kube-scheduler does with its default settings: `filters.rs` rules nodes out, and `scores.rs` ranks
//! the others. Otherwise it takes the nodes in turn. Either way, of equally good nodes it takes the one after the node that it used last,
//! where kube-scheduler draws lots. Leaves out preemption, devices, scheduling gates, zones of volumes and images on nodes.

mod filters;
mod needs;
mod occupancy;
mod placement;
mod refusals;
mod reported;
mod retry;
mod scores;

pub use placement::{Filter, Placement, Refusal, Scores, Verdict};

use crate::apiserver::Watch;
use crate::apiserver::clients::{Reason, SchedulerClient};
use crate::apiserver::store::Change;
use crate::cluster::ClusterConfig;
use crate::object::Resource;
use crate::time::SimTime;
use ecow::EcoString;
use filters::Candidate;
use needs::{KnownNeeds, Needs};
use occupancy::Occupancy;
use refusals::RefusalEvents;
use retry::Waiting;
use rollscope_api::meta::Uid;
use rollscope_api::node::{Node, by_number};
use rollscope_api::pod::Pod;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Scheduler {
    has_capacity: bool,
    /// Claims keep Pods from being scheduled only with the detailed kubelet.
    checks_claims: bool,
    watch: Watch,
    /// In order of number.
    nodes: Vec<Rc<Node>>,
    last_used_node: EcoString,
    /// `None` until it is needed, and after nodes were added or removed.
    occupancy: Option<Occupancy>,
    known_needs: KnownNeeds,
    unbound: BTreeMap<Uid, Waiting>,
    /// The unbound Pods to try now, in order.
    due: BTreeSet<retry::Turn>,
    /// The next look for Pods that have waited for long. It may be too early, but never too late.
    next_look: Option<SimTime>,
    refusal_events: RefusalEvents,
    placements: BTreeMap<Uid, Rc<Placement>>,
    verdicts: u64,
    reported: Vec<Rc<reported::ReportedRefusal>>,
}

impl Scheduler {
    /// Returns what the scheduler found when it last tried a Pod. Nodes that were taken in turn need no explanation.
    pub fn placement(&self, pod: Uid) -> Option<&Placement> {
        self.placements.get(&pod).map(AsRef::as_ref)
    }

    pub fn has_capacity(&self) -> bool {
        self.has_capacity
    }

    /// Returns how often the scheduler has judged a node for a Pod.
    pub fn verdicts(&self) -> u64 {
        self.verdicts
    }

    pub(crate) fn new(config: &ClusterConfig, watch: Watch) -> Scheduler {
        let (nodes, last_used_node, known_needs, unbound, due, refusal_events, placements) = Default::default();
        let (has_capacity, checks_claims, occupancy, next_look) = (config.has_capacity(), config.is_detailed(), None, None);
        Scheduler {
            has_capacity,
            checks_claims,
            watch,
            nodes,
            last_used_node,
            occupancy,
            known_needs,
            unbound,
            due,
            next_look,
            refusal_events,
            placements,
            verdicts: 0,
            reported: Vec::new(),
        }
    }

    /// Tries the first Pod that is due. Returns whether there was one.
    pub(crate) fn try_next_pod(&mut self, client: &mut SchedulerClient<'_>) -> bool {
        for change in client.read(&mut self.watch) {
            self.on_change(change, client.now());
        }
        let Some(turn) = self.due.pop_first() else { return false };
        let Some(waiting) = self.unbound.get_mut(&turn.pod) else { return true };
        waiting.is_due = false;
        let (pod, needs) = (waiting.pod.clone(), waiting.needs.clone());
        let node = if self.has_capacity || !self.reported.is_empty() { None } else { self.next_in_turn(&pod, &needs) };
        self.verdicts += if node.is_none() { self.nodes.len() as u64 } else { 0 };
        match node {
            Some(node) => self.bind(&pod, node, client),
            None if self.reports() => self.judge_nodes(&pod, &needs, client),
            None => {}
        }
        true
    }

    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.next_look.into_iter().chain(self.refusal_events.next_due()).min()
    }

    /// Counts repeated Events, and makes Pods due that have waited for long. Returns whether that led to anything.
    pub(crate) fn run_timers(&mut self, client: &mut SchedulerClient<'_>) -> bool {
        let now = client.now();
        let has_counted = self.refusal_events.run_timers(client);
        if self.next_look.is_some_and(|look| look <= now) {
            self.wake(now, |waiting| waiting.next_look() <= now);
            self.next_look = self.unbound.values().filter(|waiting| !waiting.is_due).map(Waiting::next_look).min();
        }
        has_counted || !self.due.is_empty()
    }

    /// The simplest model has neither conditions nor Events for scheduling.
    fn reports(&self) -> bool {
        self.has_capacity || self.checks_claims
    }

    /// Returns the indexes of all nodes, beginning after the one that was used last.
    fn in_turn(&self) -> impl DoubleEndedIterator<Item = usize> + use<> {
        let next = self.nodes.partition_point(|node| by_number(&node.metadata.name, &self.last_used_node).is_le());
        (next..self.nodes.len()).chain(0..next)
    }

    /// Returns `None` also for a Pod with claims, which need a closer look.
    fn next_in_turn(&self, pod: &Pod, needs: &Needs) -> Option<usize> {
        let mut open = self.in_turn().filter(|&index| filters::closed_to(&self.nodes[index], &pod.spec).is_none());
        open.next().filter(|_| !self.checks_claims || needs.claims.is_empty())
    }

    fn judge_nodes(&mut self, pod: &Pod, needs: &Rc<Needs>, client: &mut SchedulerClient<'_>) {
        let (now, in_turn, store) = (client.now(), self.in_turn(), client.store());
        let occupancy = self.occupancy.get_or_insert_with(|| Occupancy::of(store.pods(), &self.nodes, &mut self.known_needs));
        let candidate = Candidate { pod, needs, nodes: &self.nodes, occupancy, store };
        let mut placement = candidate.filter(self.has_capacity, self.checks_claims, now);
        let reported =
            self.reported.iter().filter_map(|refusal| refusal.apply(&candidate, &mut placement)).fold(None, |_, last| Some(last.clone()));
        if self.has_capacity {
            scores::add(&candidate, &mut placement.verdicts);
        }
        // Of equal maximums, `max_by_key` returns the last.
        let best =
            in_turn.rev().filter_map(|index| Some((index, placement.verdicts[index].1.scores()?.total()))).max_by_key(|&(_, total)| total);
        match best {
            Some((node, _)) => self.bind(pod, node, client),
            None => self.refuse(pod, &placement, reported.unwrap_or_else(|| placement.message(client.release())), client),
        }
        if best.is_none() || self.has_capacity {
            self.placements.insert(pod.metadata.uid, Rc::new(placement));
        } else {
            self.placements.remove(&pod.metadata.uid);
        }
    }

    fn bind(&mut self, pod: &Pod, node: usize, client: &mut SchedulerClient<'_>) {
        self.last_used_node = self.nodes[node].metadata.name.clone();
        client.bind(pod, self.last_used_node.clone());
        if self.reports() {
            let message = ["Successfully assigned ", &pod.metadata.key(), " to ", &self.last_used_node].concat();
            client.record(pod, Reason::Normal("Scheduled"), message.into());
        }
    }

    fn refuse(&mut self, pod: &Pod, placement: &Placement, message: EcoString, client: &mut SchedulerClient<'_>) {
        client.mark_unschedulable(pod, &message);
        self.refusal_events.record(pod, message, client);
        if let Some(waiting) = self.unbound.get_mut(&pod.metadata.uid) {
            waiting.refused(placement);
            self.next_look = self.next_look.into_iter().chain([waiting.next_look()]).min();
        }
    }

    fn on_change(&mut self, change: &Change, now: SimTime) {
        match change.resource {
            Resource::Pods => self.on_pod_change(change.of(), now),
            Resource::Nodes => {
                let (old, new) = change.of::<Node>();
                let index = self.nodes.partition_point(|node| by_number(&node.metadata.name, change.key()).is_lt());
                self.nodes.splice(index..index + usize::from(old.is_some()), new.cloned());
                match old.zip(new) {
                    Some((old, new)) if self.has_capacity => self.wake(now, |waiting| waiting.may_gain_from_node(old, new)),
                    Some((old, new)) if self.reports() && !retry::is_opened(old, new) => {}
                    _ => self.wake(now, |_| true),
                }
                self.occupancy.take_if(|_| old.is_none() || new.is_none());
            }
            Resource::PersistentVolumeClaims => self.wake(now, |waiting| waiting.was_refused_by(Filter::MissingClaim)),
            _ => {}
        }
    }

    fn on_pod_change(&mut self, (old, new): (Option<&Rc<Pod>>, Option<&Rc<Pod>>), now: SimTime) {
        match (old, new) {
            (_, Some(pod)) if pod.node_name.is_empty() => {
                let waiting =
                    self.unbound.entry(pod.metadata.uid).or_insert_with(|| Waiting::new(pod, self.known_needs.of(&pod.spec), now));
                if waiting.pod.spec != pod.spec {
                    waiting.needs = self.known_needs.of(&pod.spec);
                }
                waiting.pod = pod.clone();
                if old.is_none_or(|old| old.spec != pod.spec || waiting.may_gain_from_own_labels(old)) {
                    self.due.extend(waiting.make_due(now));
                }
            }
            (Some(pod), _) if pod.node_name.is_empty() => drop(self.unbound.remove(&pod.metadata.uid)),
            _ => {}
        }
        if let (Some(gone), None) = (old, new) {
            self.placements.remove(&gone.metadata.uid);
        }
        let [old, new] = [old, new].map(|pod| pod.filter(|pod| occupancy::takes_room(pod)).map(AsRef::as_ref));
        if let Some(occupancy) = self.occupancy.as_mut().filter(|_| !occupancy::count_alike(old, new)) {
            occupancy.replace([old, new], &self.nodes, &mut self.known_needs);
        }
        let has_moved = old.map(|pod| &pod.metadata.labels) != new.map(|pod| &pod.metadata.labels);
        if let Some(pod) = old.or(new).filter(|_| has_moved && self.next_look.is_some()) {
            let needs = self.known_needs.of(&pod.spec);
            self.wake(now, |waiting| waiting.may_gain_from_pod([old, new], &needs));
        }
    }

    fn wake(&mut self, now: SimTime, may_gain: impl Fn(&Waiting) -> bool) {
        let backs_off = self.has_capacity;
        let woken = self.unbound.values_mut().filter(|waiting| !waiting.is_due && may_gain(waiting));
        self.due.extend(woken.filter_map(|waiting| waiting.make_due(now)).map(|turn| if backs_off { turn } else { turn.by_age() }));
    }
}
