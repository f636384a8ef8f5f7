//! The simple kubelet: all containers of a Pod behave as the image of its main container says, whatever the spec asks for.
//!
//! Implements the node model of the scenario format. This file keeps the Pods and their timers; `lifecycle.rs` has the rules.

mod lifecycle;

use super::conditions::set_ready;
use super::heartbeats::Heartbeats;
use super::{Host, ImageBehaviour, PodModel, pod_address};
use crate::apiserver::Watch;
use crate::time::SimTime;
use crate::timer_queue::TimerQueue;
use ecow::EcoString;
use rollscope_api::meta::Uid;
use rollscope_api::pod::{Pod, PodPhase};
use rollscope_api::release::Release;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::net::Ipv4Addr;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug)]
pub(super) struct SimplePods {
    watch: Watch,
    /// Shared between clones of the cluster, like the Pods themselves.
    pods: BTreeMap<Uid, Rc<PodState>>,
    /// Pods that were bound just now.
    arrivals: VecDeque<Uid>,
    events: TimerQueue<PodEvent>,
    /// `None` if Pods have no addresses.
    pods_addressed: Option<u32>,
    release: Release,
}

/// A Pod, and the state of it that is not part of the object.
#[derive(Clone, Debug)]
struct PodState {
    /// The Pod as it is stored. Finding it by UID is faster than by name.
    pod: Rc<Pod>,
    /// The image of the main container.
    image_name: EcoString,
    /// The behaviour of the containers since their last start.
    image: Rc<ImageBehaviour>,
    /// The number of Pods with the same image created before this one.
    number_within_image: u64,
    /// Its address from when its containers first run.
    ip: Option<Ipv4Addr>,
    /// Incremented to void the events that are scheduled.
    epoch: u64,
    accepted: bool,
    restarts: i32,
    back_off: Duration,
    running_since: SimTime,
    /// An injection has set readiness in this run, so the image no longer does.
    readiness_forced: bool,
    /// The time that termination takes once the node is back, if the Pod was deleted while the node was down.
    remaining_termination: Option<Duration>,
}

#[derive(Clone, Debug)]
struct PodEvent {
    pod: Uid,
    epoch: u64,
    kind: EventKind,
}

#[derive(Clone, Copy, Debug)]
enum EventKind {
    Run {
        ready: bool,
    },
    BecomeReady,
    Crash,
    Restart,
    /// If the attempt fails, the next one follows after `next`.
    Pull {
        next: Duration,
    },
    BackOffPulling,
    Remove,
}

impl SimplePods {
    pub(super) fn new(watch: Watch, addresses: bool, release: Release) -> SimplePods {
        SimplePods {
            release,
            watch,
            pods: BTreeMap::new(),
            arrivals: VecDeque::new(),
            events: TimerQueue::default(),
            pods_addressed: addresses.then_some(0),
        }
    }

    /// Returns the start of a Pod's last run, and how its containers behave in it.
    pub(super) fn run_of(&self, pod: Uid) -> Option<(SimTime, Rc<ImageBehaviour>)> {
        self.pods.get(&pod).map(|state| (state.running_since, state.image.clone()))
    }

    /// Reads the latest changes of Pods.
    fn follow(&mut self, host: &mut Host<'_, '_>) {
        for change in host.client.read(&mut self.watch) {
            let (old, new) = change.of::<Pod>();
            if let (Some(gone), None) = (old, new) {
                self.pods.remove(&gone.metadata.uid);
            }
            let Some(pod) = new else { continue };
            let uid = pod.metadata.uid;
            if old.is_none() {
                let image_name: EcoString = host.images.main_container.image_of_pod(pod).into();
                let (image, number_within_image) = (host.images.behaviour(&image_name), host.images.count_pod(&image_name));
                let ip = self.pods_addressed.map(pod_address);
                self.pods_addressed = self.pods_addressed.map(|number| number + 1);
                self.pods.insert(uid, Rc::new(PodState { ip, ..PodState::new(pod, image_name, image, number_within_image) }));
            } else {
                self.state(uid).pod = pod.clone();
            }
            if old.is_none_or(|old| old.node_name.is_empty()) && !pod.node_name.is_empty() && !host.nodes.is_down(&pod.node_name) {
                self.arrivals.push_back(uid);
            }
            if old.is_some_and(|old| old.metadata.deletion_timestamp != pod.metadata.deletion_timestamp) {
                self.terminate(uid, host.nodes, host.client.now());
            }
        }
    }

    fn write_status(&mut self, uid: Uid, host: &mut Host<'_, '_>, change: impl FnOnce(&mut Pod)) {
        host.client.update_pod_status(&self.pods[&uid].pod, change);
        self.follow(host);
    }

    fn state(&mut self, uid: Uid) -> &mut PodState {
        Rc::make_mut(self.pods.get_mut(&uid).expect("events of deleted Pods are void"))
    }

    /// Returns the Pod of an event, or `None` if the event is void.
    fn subject(&self, event: &PodEvent) -> Option<&Pod> {
        self.pods.get(&event.pod).filter(|state| state.epoch == event.epoch).map(|state| &*state.pod)
    }

    fn valid_events(&self) -> impl Iterator<Item = (SimTime, &PodEvent, &Pod)> {
        self.events.iter().filter_map(|(at, event)| Some((at, event, self.subject(event)?)))
    }

    fn schedule(&mut self, pod: Uid, at: SimTime, kind: EventKind) {
        self.events.schedule(at.on_the_dot(self.release), pod.number() as i64, PodEvent { pod, epoch: self.pods[&pod].epoch, kind });
    }
}

impl PodModel for SimplePods {
    fn all(&self) -> Box<dyn Iterator<Item = &Rc<Pod>> + '_> {
        Box::new(self.pods.values().map(|state| &state.pod))
    }

    fn pod(&self, uid: Uid) -> Option<&Rc<Pod>> {
        self.pods.get(&uid).map(|state| &state.pod)
    }

    fn with_events_due(&self) -> BTreeSet<Uid> {
        self.valid_events().map(|(_, event, _)| event.pod).collect()
    }

    fn next_attempt(&self, pod: Uid) -> Option<SimTime> {
        let is_attempt = |kind| matches!(kind, EventKind::Pull { .. } | EventKind::Restart | EventKind::Run { .. });
        self.events.iter().find(|(_, event)| event.pod == pod && is_attempt(event.kind) && self.subject(event).is_some()).map(|(at, _)| at)
    }

    fn is_readiness_forced(&self, pod: Uid) -> bool {
        self.pods[&pod].readiness_forced
    }

    fn next_due(&self, nodes: &Heartbeats) -> Option<SimTime> {
        self.valid_events().find(|(_, _, pod)| !nodes.is_down(&pod.node_name)).map(|(at, ..)| at)
    }

    /// Runs all events that are due, in order of Pod creation. Those on nodes that are down wait. Returns whether any ran.
    fn run_due(&mut self, host: &mut Host<'_, '_>) -> bool {
        let (mut ran, mut held) = (false, Vec::new());
        while let Some((place, event)) = self.events.pop_due(host.client.now()) {
            match self.subject(&event) {
                Some(pod) if host.nodes.is_down(&pod.node_name) => held.push((place, event)),
                Some(_) => {
                    self.run_event(&event, host);
                    ran = true;
                }
                None => {}
            }
        }
        self.events.restore(held);
        ran
    }

    fn accept_new(&mut self, host: &mut Host<'_, '_>) {
        self.follow(host);
        while let Some(uid) = self.arrivals.pop_front() {
            self.accept(uid, host);
        }
    }

    fn resume(&mut self, node: &str, host: &mut Host<'_, '_>) {
        let now = host.client.now();
        let pods: Vec<Uid> = self.all().filter(|pod| pod.node_name == node).map(|pod| pod.metadata.uid).collect();
        for uid in pods {
            let state = self.state(uid);
            if let Some(wait) = state.remaining_termination.take() {
                self.schedule(uid, now + wait, EventKind::Remove);
            } else if !state.accepted {
                self.accept(uid, host);
            } else if state.pod.metadata.deletion_timestamp.is_none() {
                // The node lifecycle controller may have marked the Pod as not Ready.
                self.write_status(uid, host, |pod| set_ready(pod, pod.status.container_statuses.iter().all(|c| c.ready), now.api()));
            }
        }
    }

    /// Starts the containers of an image again that are not ready yet. Those that have failed take on the new behaviour at their next attempt.
    fn start_again(&mut self, image: &str, host: &mut Host<'_, '_>) {
        let is_starting = |state: &&Rc<PodState>| {
            let (pod, has_failed) = (&state.pod, state.image.pull_fails || state.readiness_forced);
            let is_under_way = !pod.is_ready() && (pod.status.phase == PodPhase::Pending || pod.all_containers_run());
            state.image_name == image && state.accepted && pod.is_active() && !has_failed && is_under_way
        };
        let starting: Vec<Rc<Pod>> = self.pods.values().filter(is_starting).map(|state| state.pod.clone()).collect();
        let pull_fails = host.images.behaviour(image).pull_fails;
        for pod in starting {
            let (uid, is_pulled) = (pod.metadata.uid, pod.status.phase == PodPhase::Running);
            if !(is_pulled && pull_fails) {
                self.state(uid).epoch += 1;
                self.pull_or_start(uid, host);
            }
        }
    }

    fn crash_now(&mut self, uid: Uid, host: &mut Host<'_, '_>) {
        self.state(uid).epoch += 1;
        self.crash(uid, host);
    }

    fn force_readiness(&mut self, uid: Uid, ready: bool, host: &mut Host<'_, '_>) {
        self.state(uid).readiness_forced = true;
        self.set_readiness(uid, ready, host);
    }
}

impl PodState {
    fn new(pod: &Rc<Pod>, image_name: EcoString, image: Rc<ImageBehaviour>, number_within_image: u64) -> PodState {
        PodState {
            pod: pod.clone(),
            image_name,
            image,
            number_within_image,
            ip: None,
            epoch: 0,
            accepted: false,
            restarts: 0,
            back_off: Duration::ZERO,
            running_since: SimTime::START,
            readiness_forced: false,
            remaining_termination: None,
        }
    }
}
