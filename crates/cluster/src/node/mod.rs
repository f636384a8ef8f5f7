//! Nodes: a scheduler that assigns Pods in turn, and kubelets whose containers behave as configured for their image.
//!
//! Implements the node model of the scenario format. `binding.rs` assigns Pods to nodes, `lifecycle.rs` runs their
//! containers, and `kubelet.rs` sends heartbeats and takes nodes down.

mod binding;
mod conditions;
mod image_behaviour;
mod inject;
mod kubelet;
mod lifecycle;
mod main_container;

pub(crate) use binding::toleration_matches;
pub use image_behaviour::{Delay, ImageBehaviour};
pub use main_container::MainContainer;

use crate::apiserver::store::Change;
use crate::cluster::{Cluster, ClusterConfig};
use crate::object::{Object, Resource};
use crate::time::SimTime;
use crate::timer_queue::TimerQueue;
use ecow::EcoString;
use rollscope_api::meta::Uid;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug)]
pub(crate) struct NodeModel {
    images: BTreeMap<String, Rc<ImageBehaviour>>,
    main_container: MainContainer,
    heartbeats: bool,
    /// Shared between clones of the cluster, like the Pods themselves.
    pods: BTreeMap<Uid, Rc<PodState>>,
    /// Pods that have not been tried yet.
    new_pods: Vec<Uid>,
    /// Pods that no node could take.
    unschedulable_pods: Vec<Uid>,
    /// All nodes, in the order in which they get Pods.
    in_turn: Vec<Rc<Node>>,
    nodes_changed: bool,
    pods_created: u64,
    pods_created_by_image: BTreeMap<EcoString, u64>,
    last_used_node: EcoString,
    events: TimerQueue<NodeEvent>,
    kubelets: BTreeMap<String, Kubelet>,
}

#[derive(Clone, Debug, Default)]
struct Kubelet {
    down: bool,
    /// Incremented to void the heartbeats that are scheduled.
    epoch: u64,
    /// The place among events of the same time. Heartbeats come before all events of Pods.
    rank: i64,
}

/// A Pod, and the state of it that is not part of the object.
#[derive(Clone, Debug)]
struct PodState {
    /// The Pod as it is stored. Finding it by UID is faster than by name.
    pod: Rc<Pod>,
    /// The number of Pods created before this one.
    number: u64,
    /// The image of the main container. All containers of a Pod behave alike.
    image_name: EcoString,
    /// The behaviour of the containers since their last start.
    image: Rc<ImageBehaviour>,
    /// The number of Pods with the same image created before this one.
    number_within_image: u64,
    /// Incremented to void the events that are scheduled.
    epoch: u64,
    accepted: bool,
    restarts: i32,
    back_off: Duration,
    running_since: SimTime,
    /// An injection has set readiness in this run, so the image no longer does.
    readiness_injected: bool,
    terminating: bool,
    /// The time that termination takes once the node is back, if the Pod was deleted while the node was down.
    remaining_termination: Option<Duration>,
}

#[derive(Clone, Debug)]
struct NodeEvent {
    subject: Subject,
    epoch: u64,
    kind: NodeEventKind,
}

#[derive(Clone, Debug)]
enum Subject {
    Kubelet(String),
    Pod(Uid),
}

#[derive(Clone, Copy, Debug)]
enum NodeEventKind {
    RenewLease,
    PostStatus,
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

impl NodeModel {
    pub(crate) fn new(config: &ClusterConfig) -> NodeModel {
        NodeModel {
            images: config.images.iter().map(|(name, image)| (name.clone(), Rc::new(image.clone()))).collect(),
            main_container: config.main_container,
            heartbeats: config.nodes_fail,
            pods: BTreeMap::new(),
            new_pods: Vec::new(),
            unschedulable_pods: Vec::new(),
            in_turn: Vec::new(),
            nodes_changed: false,
            pods_created: 0,
            pods_created_by_image: BTreeMap::new(),
            last_used_node: EcoString::new(),
            events: TimerQueue::default(),
            kubelets: BTreeMap::new(),
        }
    }

    /// Returns the time of the next event. Events on nodes that are down do not count.
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.events.iter().find(|(_, event)| self.is_valid(event) && !self.is_held(event)).map(|(at, _)| at)
    }

    /// Returns how containers of an image behave that start now.
    fn behaviour(&self, image: &str) -> Rc<ImageBehaviour> {
        self.images.get(image).cloned().unwrap_or_default()
    }

    fn is_down(&self, node: &str) -> bool {
        self.kubelets.get(node).is_some_and(|kubelet| kubelet.down)
    }

    fn is_valid(&self, event: &NodeEvent) -> bool {
        match &event.subject {
            Subject::Kubelet(name) => self.kubelets.get(name).is_some_and(|kubelet| kubelet.epoch == event.epoch),
            Subject::Pod(uid) => self.pods.get(uid).is_some_and(|pod| pod.epoch == event.epoch),
        }
    }

    fn is_held(&self, event: &NodeEvent) -> bool {
        match &event.subject {
            Subject::Kubelet(_) => false,
            Subject::Pod(uid) => self.pods.get(uid).is_some_and(|state| self.is_down(&state.pod.node_name)),
        }
    }

    /// Removes and returns the next event that is due and whose node is up. Drops void events before it.
    fn pop_due(&mut self, now: SimTime) -> Option<NodeEvent> {
        let mut held = Vec::new();
        let mut found = None;
        while self.events.next_due().is_some_and(|at| at <= now) {
            let Some((place, event)) = self.events.pop() else { break };
            if !self.is_valid(&event) {
                continue;
            }
            if !self.is_held(&event) {
                found = Some(event);
                break;
            }
            held.push((place, event));
        }
        self.events.restore(held);
        found
    }

    /// Schedules an event of a Pod in its current epoch.
    fn schedule(&mut self, uid: Uid, at: SimTime, kind: NodeEventKind) {
        let pod = &self.pods[&uid];
        self.events.schedule(at, pod.number as i64, NodeEvent { subject: Subject::Pod(uid), epoch: pod.epoch, kind });
    }

    /// Registers a Pod that was just created.
    fn register(&mut self, pod: &Rc<Pod>) {
        let image_name: EcoString = self.main_container.image_of_pod(pod).into();
        let seen = self.pods_created_by_image.entry(image_name.clone()).or_insert(0);
        let state = PodState {
            pod: pod.clone(),
            number: self.pods_created,
            image: self.images.get(&*image_name).cloned().unwrap_or_default(),
            number_within_image: *seen,
            image_name,
            epoch: 0,
            accepted: false,
            restarts: 0,
            back_off: Duration::ZERO,
            running_since: SimTime::START,
            readiness_injected: false,
            terminating: false,
            remaining_termination: None,
        };
        *seen += 1;
        self.pods_created += 1;
        self.pods.insert(pod.metadata.uid, Rc::new(state));
        self.new_pods.push(pod.metadata.uid);
    }

    /// Voids all events of a bound Pod that is being deleted, and schedules its removal.
    fn begin_termination(&mut self, pod: &Pod, now: SimTime) {
        let Some(state) = self.pods.get_mut(&pod.metadata.uid).map(Rc::make_mut) else { return };
        let grace = pod.metadata.deletion_grace_period_seconds.and_then(|seconds| u64::try_from(seconds).ok());
        let wait = grace.map_or(state.image.terminate, |seconds| state.image.terminate.min(Duration::from_secs(seconds)));
        state.terminating = true;
        state.epoch += 1;
        if self.kubelets.get(&*pod.node_name).is_some_and(|kubelet| kubelet.down) {
            state.remaining_termination = Some(wait);
            return;
        }
        self.schedule(pod.metadata.uid, now + wait, NodeEventKind::Remove);
    }
}

impl Cluster {
    /// Follows changes of Pods and nodes.
    pub(crate) fn update_node_model(&mut self, change: &Change) {
        if change.resource == Resource::Nodes {
            self.nodes.update_node(change);
        }
        match (&change.old, &change.new) {
            (None, Some(Object::Pod(pod))) => self.nodes.register(pod),
            (Some(Object::Pod(pod)), None) => drop(self.nodes.pods.remove(&pod.metadata.uid)),
            (Some(Object::Pod(old)), Some(Object::Pod(new))) => {
                self.pod_state(new.metadata.uid).pod = new.clone();
                if new.metadata.deletion_timestamp.is_some() && new.metadata.deletion_timestamp != old.metadata.deletion_timestamp {
                    self.nodes.begin_termination(new, self.now);
                }
            }
            _ => {}
        }
    }

    /// Returns the Pods that still have events to come, including those on nodes that are down.
    pub fn pods_with_events_due(&self) -> BTreeSet<Uid> {
        let pod = |event: &NodeEvent| match event.subject {
            Subject::Pod(uid) => Some(uid),
            Subject::Kubelet(_) => None,
        };
        self.nodes.events.iter().filter(|(_, event)| self.nodes.is_valid(event)).filter_map(|(_, event)| pod(event)).collect()
    }

    /// Returns when the kubelet next pulls the image of a Pod or starts its containers, after that has failed.
    pub fn next_attempt(&self, pod: Uid) -> Option<SimTime> {
        let is_attempt = |event: &NodeEvent| {
            matches!(event.subject, Subject::Pod(uid) if uid == pod)
                && matches!(event.kind, NodeEventKind::Pull { .. } | NodeEventKind::Restart | NodeEventKind::Run { .. })
        };
        self.nodes.events.iter().filter(|(_, event)| is_attempt(event) && self.nodes.is_valid(event)).map(|(at, _)| at).min()
    }

    fn write_pod_status(&mut self, uid: Uid, change: impl FnOnce(&mut Pod)) {
        let Some(pod) = self.nodes.pods.get(&uid).map(|state| state.pod.clone()) else { return };
        self.patch_pod_status(&pod, change);
    }
}
