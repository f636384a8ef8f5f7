//! The requests that fail during a run, as sums that can be checked by hand: `2 × 20/s × 0.5 s = 20`.
//!
//! Requests before a Service has had its first endpoint are left out: no rollout is to blame for them.

use crate::branch::Branch;
use crate::format::{clock, decimal};
use crate::measure::incomplete_times;
use crate::rollout::owned_replica_sets;
use rollscope_cluster::apiserver::store::Key;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::Answer;
use rollscope_cluster::object::Resource;
use rollscope_cluster::service::Service;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::traffic::Flow;
use rollscope_words::Language;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Requests that fail for one reason, at a steady rate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Loss {
    pub from: SimTime,
    pub until: SimTime,
    /// The answer and the number of the Pods that give it. `None` if there is no endpoint.
    pub pods: Option<(Answer, u32)>,
    pub per_second: f64,
    /// All requests per second, including those that are served.
    pub of: u32,
}

/// The requests of one Service within some time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Losses {
    pub sent: f64,
    /// In order of their beginning.
    pub losses: Vec<Loss>,
    /// The requests per second that still fail at the end, and since when some do.
    pub lasting: Option<(f64, SimTime)>,
    /// At the beginning, the Service still waits for its first endpoint.
    pub begins_without_endpoint: bool,
}

impl Loss {
    /// Returns the losses of a flow that ends at `until`.
    pub(crate) fn all_of(flow: &Flow, until: SimTime) -> Vec<Loss> {
        let mut failing: BTreeMap<Answer, u32> = BTreeMap::new();
        flow.pods
            .iter()
            .filter(|(_, answer, _)| *answer != Answer::Serves)
            .for_each(|&(_, answer, pods)| *failing.entry(answer).or_default() += pods);
        let loss = |pods, per_second| Loss { from: flow.since, until, pods, per_second, of: flow.requests_per_second };
        let without_endpoint = flow.pods.is_empty().then(|| loss(None, flow.requests_per_second.into()));
        let all = failing.into_iter().map(|(answer, pods)| loss(Some((answer, pods)), flow.share(pods))).chain(without_endpoint);
        all.filter(|loss| loss.per_second > 0.0).collect()
    }

    pub fn requests(&self) -> f64 {
        self.per_second * self.until.since(self.from).as_secs_f64()
    }

    /// `2 ended too early`
    pub fn cause(&self, language: Language) -> String {
        match self.pods {
            None => language.say("No endpoint", &[]),
            Some((Answer::NotListening, pods)) => language.say("{} not listening", &[&pods]),
            Some((Answer::Hangs, pods)) => language.say("{} hanging", &[&pods]),
            Some((Answer::NodeDown, pods)) => language.say("{} on a dead node", &[&pods]),
            Some((Answer::Ended | Answer::Serves, pods)) => language.say("{} ended too early", &[&pods]),
        }
    }

    /// `2 × 20/s`
    pub fn rate(&self) -> String {
        match self.pods {
            Some((_, pods)) => format!("{pods} × {}/s", decimal(self.per_second / f64::from(pods))),
            None => format!("{}/s", decimal(self.per_second)),
        }
    }

    /// `2 × 20/s × 0.5 s`
    pub fn sum(&self) -> String {
        format!("{} × {} s", self.rate(), self.until.since(self.from).as_millis() as f64 / 1_000.0)
    }
}

impl Losses {
    pub fn failed(&self) -> f64 {
        self.losses.iter().map(Loss::requests).fold(0.0, |sum, requests| sum + requests)
    }

    /// Says how many requests will fail, if these are the ones from now on.
    pub fn describe(&self, language: Language) -> String {
        match self.lasting {
            Some((rate, since)) => language.say("{} requests/s fail from {} on", &[&decimal(rate), &clock(since)]),
            None if self.losses.is_empty() && self.begins_without_endpoint => language.say("no request fails once a Pod gets them", &[]),
            None if self.losses.is_empty() => language.say("no request fails", &[]),
            None if self.failed() < 1.5 => language.say("1 request fails", &[]),
            None => language.say("{} requests fail", &[&request_count(self.failed())]),
        }
    }

    /// Sums up flows, which must be in order of time.
    pub(crate) fn of(flows: &[Rc<Flow>], from: SimTime, until: SimTime) -> Losses {
        let first = flows.partition_point(|flow| flow.since <= from).saturating_sub(1);
        let begins_without_endpoint = flows.get(first).is_some_and(|flow| flow.since <= from && !flow.has_had_endpoints);
        let mut all = Losses { begins_without_endpoint, ..Losses::default() };
        for (index, flow) in flows.iter().enumerate().skip(first).take_while(|(_, flow)| flow.since <= until) {
            let (start, end) = (flow.since.max(from), flows.get(index + 1).map_or(until, |next| next.since.min(until)));
            let failing = flow.per_second().failed;
            all.lasting = (failing > 0.0).then(|| (failing, all.lasting.map_or(flow.since, |(_, since)| since)));
            if !flow.has_had_endpoints {
                continue;
            }
            all.sent += f64::from(flow.requests_per_second) * end.since(start).as_secs_f64();
            for loss in Loss::all_of(flow, end).into_iter().filter(|_| start < end).map(|loss| Loss { from: start, ..loss }) {
                let continues = |other: &&mut Loss| (other.pods, other.per_second, other.of) == (loss.pods, loss.per_second, loss.of);
                match all.losses.iter_mut().rev().take_while(|other| other.until >= start).find(continues) {
                    Some(other) => other.until = end,
                    None => all.losses.push(loss),
                }
            }
        }
        all
    }
}

/// Adds up the requests that fail in the flows of some Services. `None` if none of them gets requests.
pub(crate) fn failed_requests(services: &mut dyn Iterator<Item = &[Rc<Flow>]>, from: SimTime, until: SimTime) -> Option<u32> {
    let with_requests = services.filter(|flows| flows.iter().any(|flow| flow.requests_per_second > 0));
    let failed = with_requests.map(|flows| Losses::of(flows, from, until).failed()).reduce(|sum, failed| sum + failed)?;
    Some(whole_requests(failed) as u32)
}

/// Rounds a number of requests, but never to 0.
pub(crate) fn whole_requests(requests: f64) -> f64 {
    if requests > 0.0 { requests.round().max(1.0) } else { 0.0 }
}

pub fn request_count(requests: f64) -> String {
    decimal(whole_requests(requests))
}

/// Returns the key of the Service that a Deployment is shown with.
///
/// A Service counts if it selects the Pods or has sent them requests, as before a blue/green switch. If there is none, one with the
/// Deployment's name counts: its selector is probably wrong.
pub fn service_of(cluster: &Cluster, deployment: &str) -> Option<Key> {
    let (store, traffic) = (cluster.store(), cluster.traffic());
    let d = store.deployment(deployment)?;
    let fit = |key: &Key| {
        let service = Service::read(store.get(Resource::Services, key)?).filter(|it| it.metadata.namespace == d.metadata.namespace)?;
        let selects = service.selects(&d.metadata.namespace, &d.spec.template.metadata.labels);
        let has_served = || owned_replica_sets(cluster, d).any(|rs| traffic.has_reached(key, &rs.metadata.name));
        Some((selects, selects || has_served(), key == deployment)).filter(|&fit| fit != (false, false, false))
    };
    let fitting = traffic.flows().filter_map(|(key, _)| Some((std::cmp::Reverse(fit(key)?), key)));
    fitting.min().map(|(_, key)| key.clone())
}

impl Branch {
    /// Returns the time up to which the future has been explored.
    pub fn end_of_known_time(&self) -> SimTime {
        self.last_known_cluster().now()
    }

    /// Returns the requests of a Deployment's Service within a time that is known. `None` if it has no Service, now or later.
    pub fn losses(&self, deployment: &str, from: SimTime, until: SimTime) -> Option<Losses> {
        let service = service_of(self.cluster(), deployment).or_else(|| service_of(self.last_known_cluster(), deployment))?;
        Some(Losses::of(self.history.series.flows(&service), from, until))
    }

    /// Returns when the last rollout began, and the requests from then until now.
    pub fn losses_of_last_rollout(&self, deployment: &str) -> Option<(SimTime, Losses)> {
        service_of(self.cluster(), deployment)?;
        let times = incomplete_times(self.samples(), deployment);
        let began = times.iter().rfind(|time| time.is_rollout && time.from <= self.now())?.from;
        Some((began, self.losses(deployment, began, self.now())?))
    }
}
