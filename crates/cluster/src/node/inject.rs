//! Carries out injected failures.

use super::{ImageBehaviour, MainContainer, PodState};
use crate::apiserver::pods::{begin_pod_deletion, evict_pod};
use crate::cluster::Cluster;
use crate::injection::{Injection, PodAction};
use rollscope_api::labels::Selector;
use rollscope_api::meta::Uid;
use rollscope_api::pod::{ContainerState, Pod, PodPhase};
use std::rc::Rc;

impl Cluster {
    /// Applies a failure. Returns the number of Pods that it acted on, or 0 if it is not about Pods.
    pub fn inject(&mut self, injection: &Injection) -> usize {
        self.batch(|cluster| cluster.apply_injection(injection))
    }

    fn apply_injection(&mut self, injection: &Injection) -> usize {
        match injection {
            Injection::Node { name, down } => {
                self.set_node_down(name, *down);
                0
            }
            Injection::Image { name, becomes, also_starting } => {
                self.nodes.images.insert(name.clone(), Rc::new(becomes.clone()));
                if *also_starting {
                    self.start_again(name);
                }
                0
            }
            Injection::Controller { controller, stopped } => {
                self.set_running(*controller, !stopped);
                0
            }
            Injection::CrashAfterWrites { controller, writes } => {
                self.controller_mut(*controller).writes_left = Some(*writes);
                0
            }
            Injection::WatchDelay { controller, delay } => {
                self.controller_mut(*controller).watch_delay = *delay;
                0
            }
            Injection::Pods { namespace, selector, count, action } => {
                let deletes = matches!(action, PodAction::Delete | PodAction::Evict);
                let mut pods = self.running_pods(namespace, selector, !deletes);
                pods.truncate(count.unwrap_or(usize::MAX));
                self.inject_pods(&pods, *action);
                pods.len()
            }
        }
    }

    /// Starts the containers of an image again that are not ready yet. Those that have failed take on the new behaviour at their next attempt.
    fn start_again(&mut self, image: &str) {
        let has_failed = |state: &PodState| state.image.pull_fails || state.terminating || state.readiness_injected;
        let accepted = self.nodes.pods.iter().filter(|(_, state)| &*state.image_name == image && state.accepted && !has_failed(state));
        let pods = accepted.map(|(&uid, state)| (uid, &state.pod));
        let starting: Vec<(Uid, bool)> =
            pods.filter(|(_, pod)| is_starting(pod)).map(|(uid, pod)| (uid, pod.status.phase == PodPhase::Running)).collect();
        let pull_fails = self.nodes.behaviour(image).pull_fails;
        for (uid, is_pulled) in starting {
            if is_pulled && pull_fails {
                continue;
            }
            // Voids what was still to happen in this start.
            self.pod_state(uid).epoch += 1;
            if is_pulled { self.restart(uid) } else { self.pull_or_start(uid) }
        }
    }

    fn inject_pods(&mut self, pods: &[Uid], action: PodAction) {
        for &uid in pods {
            let Some(state) = self.nodes.pods.get_mut(&uid).map(Rc::make_mut) else { continue };
            let key = state.pod.metadata.key();
            match action {
                PodAction::Crash => {
                    // Voids what was still to happen in this run of the containers.
                    state.epoch += 1;
                    self.crash(uid);
                }
                PodAction::Unready | PodAction::Ready => {
                    state.readiness_injected = true;
                    self.set_pod_ready(uid, action == PodAction::Ready);
                }
                PodAction::Delete => begin_pod_deletion(self, &key, None),
                PodAction::Evict => evict_pod(self, &key),
            }
        }
    }

    /// Returns the Pods of a namespace that match, whose containers all run and that are not being deleted, oldest first.
    fn running_pods(&self, namespace: &str, selector: &Selector, only_on_nodes_up: bool) -> Vec<Uid> {
        let runs = |uid: &Uid| {
            let state = &self.nodes.pods[uid];
            let pod = &state.pod;
            pod.metadata.namespace == namespace
                && !(only_on_nodes_up && self.nodes.is_down(&pod.node_name))
                && pod.metadata.deletion_timestamp.is_none()
                && pod.status.phase == PodPhase::Running
                && all_run(pod)
                && selector.matches(&pod.metadata.labels)
        };
        // UIDs are in order of creation.
        self.nodes.pods.keys().copied().filter(runs).collect()
    }

    /// Returns the number of matching Pods that an injection has made unready, and that still are.
    pub fn pods_made_unready(&self, namespace: &str, selector: &Selector) -> usize {
        let is_unready = |uid: &Uid| self.nodes.pods[uid].readiness_injected && !self.nodes.pods[uid].pod.is_ready();
        self.running_pods(namespace, selector, false).iter().filter(|uid| is_unready(uid)).count()
    }

    /// Sets how containers of an image behave that start from now on.
    pub fn describe_image(&mut self, image: &str, behaviour: ImageBehaviour) {
        self.nodes.images.insert(image.to_string(), Rc::new(behaviour));
    }

    /// Returns whether any Pod was created whose behaviour this image determines.
    pub fn has_had_pods_of(&self, image: &str) -> bool {
        self.nodes.pods_created_by_image.contains_key(image)
    }

    pub fn main_container(&self) -> MainContainer {
        self.nodes.main_container
    }

    /// Returns how containers of an image behave that start now.
    pub fn image_behaviour(&self, image: &str) -> ImageBehaviour {
        ImageBehaviour::clone(&self.nodes.behaviour(image))
    }
}

fn all_run(pod: &Pod) -> bool {
    pod.status.container_statuses.iter().all(|status| matches!(status.state, ContainerState::Running { .. }))
}

/// Returns whether the containers are being created, or run without being ready.
fn is_starting(pod: &Pod) -> bool {
    !pod.is_ready() && (pod.status.phase == PodPhase::Pending || all_run(pod))
}
