//! The requests that Services receive, and which of them fail. This is our own model, not Kubernetes' code.
//!
//! A Service receives a steady number of requests per second on its first port. They are spread evenly over the endpoints that kube-proxy
//! knows, and it learns of each change after a delay. A request fails if there is no endpoint, or if the application does not answer. So with
//! 200 requests/s and 10 Pods, two that stop answering at once lose 2 × 20/s × 0.5 s = 20 requests. Sums are kept per interval, not per request.

use crate::apiserver::store::{Change, Key, Store, key};
use crate::kubelet::{Answer, Kubelets};
use crate::object::{Kind, Resource};
use crate::service::Service;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::endpoint_slice::{Endpoint, EndpointSlice};
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrafficSettings {
    pub requests_per_second: u32,
    /// The time from a change of an EndpointSlice until kube-proxy acts on it.
    pub proxy_delay: Duration,
}

impl Default for TrafficSettings {
    fn default() -> TrafficSettings {
        TrafficSettings { requests_per_second: 200, proxy_delay: Duration::from_millis(500) }
    }
}

/// Where the requests of a Service go, from some time on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Flow {
    pub since: SimTime,
    pub requests_per_second: u32,
    /// The numbers of Pods that get requests, by the name of their ReplicaSet and their answer. The name is empty for Pods without one.
    pub pods: Vec<(EcoString, Answer, u32)>,
    /// The requests before `since`.
    pub before: Requests,
    /// False from the creation of the Service until kube-proxy learns of its first endpoint.
    pub has_had_endpoints: bool,
    /// The last flow since then in which requests failed, and its end.
    pub last_failing: Option<Rc<(Flow, SimTime)>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Requests {
    pub served: f64,
    pub failed: f64,
}

impl Flow {
    pub fn endpoints(&self) -> u32 {
        self.pods.iter().map(|(.., pods)| pods).sum()
    }

    /// Returns the requests per second that this many of the endpoints get.
    pub fn share(&self, pods: u32) -> f64 {
        f64::from(self.requests_per_second) * f64::from(pods) / f64::from(self.endpoints().max(1))
    }

    pub fn per_second(&self) -> Requests {
        let served = self.share(self.pods.iter().filter(|(_, answer, _)| *answer == Answer::Serves).map(|(.., pods)| pods).sum());
        Requests { served, failed: f64::from(self.requests_per_second) - served }
    }

    /// Returns all requests from the creation of the Service until a time at which this flow holds.
    pub fn until(&self, time: SimTime) -> Requests {
        let (rate, seconds) = (self.per_second(), time.since(self.since).as_secs_f64());
        Requests { served: self.before.served + rate.served * seconds, failed: self.before.failed + rate.failed * seconds }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// By the key of the Service, which need not exist yet.
    settings: BTreeMap<Key, TrafficSettings>,
    proxies: BTreeMap<Key, Proxy>,
    /// Pods whose application begins or ceases to answer by itself, and when.
    reviews: BTreeSet<(SimTime, Uid)>,
    has_news: bool,
    /// The number of single requests, which take the endpoints in turn.
    single_requests: usize,
}

/// kube-proxy's view of one Service, which lags behind its EndpointSlices.
#[derive(Clone, Debug, Default)]
struct Proxy {
    port_name: EcoString,
    /// By the UIDs of Pod and slice.
    backends: BTreeMap<(Uid, Uid), Backend>,
    /// Counts the backends by whether they are ready, their ReplicaSet and their answer.
    counts: BTreeMap<(bool, EcoString, Answer), u32>,
    /// Changes that it has not learnt of yet, in order. `None` removes a backend.
    inbox: VecDeque<(SimTime, (Uid, Uid), Option<Backend>)>,
    flow: Rc<Flow>,
    /// The ReplicaSets whose Pods have ever been backends.
    reached: BTreeSet<EcoString>,
}

/// An endpoint that is ready, or serving while it terminates.
#[derive(Clone, Debug)]
pub struct Backend {
    pub endpoint: Rc<Endpoint>,
    pub replica_set: EcoString,
    pub answer: Answer,
    port: i32,
}

impl Traffic {
    /// Returns the flow of each Service that has a selector and an address, by its key.
    pub fn flows(&self) -> impl Iterator<Item = (&Key, &Rc<Flow>)> {
        self.proxies.iter().map(|(key, proxy)| (key, &proxy.flow))
    }

    pub fn flow(&self, service: &str) -> Option<&Rc<Flow>> {
        self.proxies.get(service).map(|proxy| &proxy.flow)
    }

    pub fn has_reached(&self, service: &str, replica_set: &str) -> bool {
        self.proxies.get(service).is_some_and(|proxy| proxy.reached.contains(replica_set))
    }

    /// Returns whether there are changes that kube-proxy has not learnt of yet.
    pub fn has_news_for(&self, service: &str) -> bool {
        self.proxies.get(service).is_some_and(|proxy| !proxy.inbox.is_empty())
    }

    pub fn settings(&self, service: &str) -> TrafficSettings {
        self.settings.get(service).copied().unwrap_or_default()
    }

    /// Returns the endpoints that get the requests of a Service, oldest Pod first: the ready ones, or else those that still serve.
    pub fn backends(&self, service: &str) -> impl Iterator<Item = &Backend> {
        let proxy = self.proxies.get(service).into_iter();
        proxy.flat_map(|proxy| proxy.backends.values().filter(|backend| backend.endpoint.ready == proxy.has_ready_backends()))
    }

    /// Returns the endpoint that gets a single request. It does not count in the flow.
    pub(crate) fn send_request(&mut self, service: &str) -> Option<Backend> {
        let turn = self.single_requests.checked_rem(self.backends(service).count())?;
        self.single_requests += 1;
        self.backends(service).nth(turn).cloned()
    }

    pub(crate) fn configure(&mut self, service: Key, settings: TrafficSettings) {
        self.has_news |= self.proxies.contains_key(&service);
        self.settings.insert(service, settings);
    }

    pub(crate) fn on_change(&mut self, change: &Change, store: &Store, kubelets: &Kubelets, now: SimTime) {
        if change.resource == Resource::Services {
            self.on_service(change, store, now);
        } else if let (old, new) = change.of::<EndpointSlice>()
            && let Some(slice) = new.or(old)
        {
            let service = key(&slice.metadata.namespace, slice.service_name());
            let due = now + self.settings(&service).proxy_delay;
            self.proxies.get_mut(&service).into_iter().for_each(|proxy| proxy.announce([old, new], store, due));
        } else if let (Some(pod), _) = change.of::<Pod>() {
            self.review(pod.metadata.uid, kubelets, now);
        }
    }

    fn on_service(&mut self, change: &Change, store: &Store, now: SimTime) {
        let (service, due) = (change.new.as_ref().and_then(Service::read), now + self.settings(change.key()).proxy_delay);
        self.has_news = true;
        let Some((service, port)) = service.as_ref().filter(|it| !it.is_headless).and_then(|it| Some((&it.metadata, it.first_port()?)))
        else {
            return drop(self.proxies.remove(change.key()));
        };
        let proxy = self.proxies.entry(change.key().clone()).or_default();
        proxy.port_name = port.into();
        let slices = store.list_in(Resource::EndpointSlices, &service.namespace).filter_map(EndpointSlice::of);
        slices.filter(|slice| slice.service_name() == service.name).for_each(|slice| proxy.announce([None, Some(slice)], store, due));
    }

    /// Asks the application of a Pod again.
    pub(crate) fn review(&mut self, pod: Uid, kubelets: &Kubelets, now: SimTime) {
        for Proxy { backends, counts, .. } in self.proxies.values_mut() {
            for (_, backend) in backends.range_mut((pod, Uid::MIN)..=(pod, Uid::MAX)) {
                let (answer, changes_at) = kubelets.answer(&backend.endpoint, backend.port, now);
                self.reviews.extend(changes_at.map(|at| (at, pod)));
                if answer != backend.answer {
                    count(counts, backend, false);
                    backend.answer = answer;
                    count(counts, backend, true);
                    self.has_news = true;
                }
            }
        }
    }

    pub(crate) fn review_all(&mut self, kubelets: &Kubelets, now: SimTime) {
        let pods: Vec<Uid> = self.proxies.values().flat_map(|proxy| proxy.backends.keys().map(|&(pod, _)| pod)).collect();
        pods.into_iter().for_each(|pod| self.review(pod, kubelets, now));
    }

    pub(crate) fn next_due(&self) -> Option<SimTime> {
        let (news, review) = (self.has_news.then_some(SimTime::START), self.reviews.first().map(|&(at, _)| at));
        self.proxies.values().filter_map(|proxy| proxy.inbox.front().map(|&(at, ..)| at)).chain(news).chain(review).min()
    }

    /// Lets kube-proxy learn what is due, and begins new flows. Returns `None` if nothing was due, else whether a flow has changed.
    pub(crate) fn run_due(&mut self, kubelets: &Kubelets, now: SimTime) -> Option<bool> {
        self.next_due().filter(|&due| due <= now)?;
        let mut pods: Vec<Uid> = self.reviews.extract_if(..=(now, Uid::MAX), |_| true).map(|(_, pod)| pod).collect();
        for proxy in self.proxies.values_mut() {
            while let Some((_, place, backend)) = proxy.inbox.pop_front_if(|(due, ..)| *due <= now) {
                backend.iter().for_each(|new| count(&mut proxy.counts, new, true));
                let old = if let Some(new) = backend { proxy.backends.insert(place, new) } else { proxy.backends.remove(&place) };
                old.iter().for_each(|old| count(&mut proxy.counts, old, false));
                pods.push(place.0);
            }
        }
        pods.into_iter().for_each(|pod| self.review(pod, kubelets, now));
        self.has_news = false;
        let rate = |service: &Key| self.settings.get(service).copied().unwrap_or_default().requests_per_second;
        Some(self.proxies.iter_mut().fold(false, |has_changed, (service, proxy)| proxy.update_flow(rate(service), now) | has_changed))
    }
}

impl Proxy {
    fn has_ready_backends(&self) -> bool {
        self.counts.keys().next_back().is_some_and(|&(ready, ..)| ready)
    }

    /// Queues the differences between two versions of a slice.
    fn announce(&mut self, [old, new]: [Option<&Rc<EndpointSlice>>; 2], store: &Store, due: SimTime) {
        let Some(slice) = new.or(old) else { return };
        let port = new.and_then(|new| new.ports.iter().find(|port| port.name == self.port_name)).map(|port| port.port as i32);
        let [mut before, mut after] = [old, new].map(|slice| slice.map_or(&[][..], |slice| &slice.endpoints));
        while old.map(|old| &old.ports) == new.map(|new| &new.ports) && !before.is_empty() {
            match (before, after) {
                ([a, old_rest @ ..], [b, new_rest @ ..]) | ([old_rest @ .., a], [new_rest @ .., b]) if a == b => {
                    (before, after) = (old_rest, new_rest)
                }
                _ => break,
            }
        }
        self.inbox.extend(before.iter().map(|endpoint| (due, (endpoint.uid, slice.metadata.uid), None)));
        for (endpoint, port) in after.iter().filter(|it| it.ready || it.serving).filter_map(|endpoint| Some((endpoint.clone(), port?))) {
            let owner = store.pod(&endpoint.pod).and_then(|pod| pod.metadata.controller_of());
            let (place, replica_set) = ((endpoint.uid, slice.metadata.uid), owner.map(|owner| owner.name.clone()).unwrap_or_default());
            self.inbox.push_back((due, place, Some(Backend { endpoint, replica_set, answer: Answer::Serves, port })));
        }
    }

    fn update_flow(&mut self, requests_per_second: u32, now: SimTime) -> bool {
        let used = self.counts.iter().filter(|((ready, ..), _)| *ready == self.has_ready_backends());
        let pods: Vec<_> = used.map(|((_, replica_set, answer), &pods)| (replica_set.clone(), *answer, pods)).collect();
        let has_changed = (requests_per_second, &pods) != (self.flow.requests_per_second, &self.flow.pods);
        if has_changed {
            let ended = &self.flow;
            let has_failed = ended.has_had_endpoints && ended.since < now && ended.per_second().failed > 0.0;
            let last_failing =
                has_failed.then(|| Rc::new((Flow { last_failing: None, ..Flow::clone(ended) }, now))).or(ended.last_failing.clone());
            self.reached.extend(pods.iter().map(|(replica_set, ..)| replica_set.clone()));
            let has_had_endpoints = !self.reached.is_empty();
            self.flow = Rc::new(Flow { since: now, requests_per_second, pods, before: ended.until(now), has_had_endpoints, last_failing });
        }
        has_changed
    }
}

fn count(counts: &mut BTreeMap<(bool, EcoString, Answer), u32>, backend: &Backend, is_added: bool) {
    let group = (backend.endpoint.ready, backend.replica_set.clone(), backend.answer);
    match counts.remove(&group).unwrap_or(0) + u32::from(is_added) - u32::from(!is_added) {
        0 => {}
        pods => drop(counts.insert(group, pods)),
    }
}
