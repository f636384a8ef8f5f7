//! The kubelets of all nodes.
//!
//! `heartbeats.rs` registers nodes and reports their health, `images.rs` knows how containers behave, and `simple/` or `detailed/` runs Pods.

mod application;
mod back_off;
mod conditions;
mod detailed;
mod heartbeats;
mod image_behaviour;
mod images;
mod main_container;
mod simple;

pub use application::Answer;
pub use detailed::{Container, ContainerSpec, Mark, MarkKind, Probe, ProbeKind, Role, Run};
pub use image_behaviour::{Delay, Exit, Hang, ImageBehaviour, WarmUp};
pub use main_container::MainContainer;

use crate::apiserver::Watch;
use crate::apiserver::clients::KubeletClient;
use crate::cluster::{ClusterConfig, NodeGroup};
use crate::snapshot::Snapshot;
use crate::time::SimTime;
use detailed::DetailedPods;
use ecow::EcoString;
use heartbeats::Heartbeats;
use images::Images;
use rollscope_api::labels::Selector;
use rollscope_api::meta::Uid;
use rollscope_api::pod::{Pod, PodPhase};
use simple::SimplePods;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Kubelets {
    heartbeats: Heartbeats,
    images: Images,
    pods: Pods,
}

#[derive(Clone, Debug)]
enum Pods {
    Simple(SimplePods),
    Detailed(DetailedPods),
}

/// A way to run Pods. The methods of [`Kubelets`] say what each of these does.
trait PodModel {
    /// Returns all Pods, oldest first.
    fn all(&self) -> Box<dyn Iterator<Item = &Rc<Pod>> + '_>;
    fn pod(&self, uid: Uid) -> Option<&Rc<Pod>>;
    fn with_events_due(&self) -> BTreeSet<Uid>;
    fn next_attempt(&self, pod: Uid) -> Option<SimTime>;
    fn is_readiness_forced(&self, pod: Uid) -> bool;
    fn next_due(&self, nodes: &Heartbeats) -> Option<SimTime>;
    fn run_due(&mut self, host: &mut Host<'_, '_>) -> bool;
    fn accept_new(&mut self, host: &mut Host<'_, '_>);
    /// Catches up with the Pods of a node that is up again.
    fn resume(&mut self, node: &str, host: &mut Host<'_, '_>);
    fn start_again(&mut self, image: &str, host: &mut Host<'_, '_>);
    fn crash_now(&mut self, pod: Uid, host: &mut Host<'_, '_>);
    fn force_readiness(&mut self, pod: Uid, ready: bool, host: &mut Host<'_, '_>);
}

/// The surroundings of the Pods on all nodes.
struct Host<'a, 'server> {
    nodes: &'a Heartbeats,
    images: &'a mut Images,
    client: &'a mut KubeletClient<'server>,
}

impl Kubelets {
    /// Returns the names of all nodes, in order of number.
    pub fn node_names(&self) -> Vec<String> {
        self.heartbeats.node_names()
    }

    pub fn is_down(&self, node: &str) -> bool {
        self.heartbeats.is_down(node)
    }

    pub fn is_detailed(&self) -> bool {
        matches!(self.pods, Pods::Detailed(_))
    }

    /// Returns the init containers of a Pod, followed by the others, with their history. The simple kubelet knows none.
    pub fn containers(&self, pod: Uid) -> &[Container] {
        if let Pods::Detailed(pods) = &self.pods { pods.containers(pod) } else { &[] }
    }

    /// Returns whether a volume of a Pod was tried in vain and is not mounted yet.
    pub fn waits_for_volume(&self, pod: Uid) -> bool {
        matches!(&self.pods, Pods::Detailed(pods) if pods.waits_for_volume(pod))
    }

    /// Returns a ReadWriteOnce claim that a Pod could mount only because another Pod had it on the same node, and that Pod's name.
    pub fn shared_disk(&self, pod: Uid) -> Option<&(EcoString, EcoString)> {
        if let Pods::Detailed(pods) = &self.pods { pods.shared_disk(pod) } else { None }
    }

    /// Returns the claim whose disk a Pod waits for, and the node on which other Pods use it.
    pub fn awaited_disk(&self, pod: Uid) -> Option<(EcoString, EcoString)> {
        if let Pods::Detailed(pods) = &self.pods { pods.awaited_disk(pod) } else { None }
    }

    /// Returns how containers of an image behave that start now.
    pub fn image_behaviour(&self, image: &str) -> ImageBehaviour {
        // Callers describe images with the result, and scenarios cannot say that a time was observed.
        ImageBehaviour { is_observed: false, ..ImageBehaviour::clone(&self.images.behaviour(image)) }
    }

    /// Returns how a container behaves from its next start on. After a snapshot, this may depend on more than its image.
    pub fn behaviour_of(&self, container: &Container) -> Rc<ImageBehaviour> {
        container.behaviour(&self.images)
    }

    /// Returns whether any Pod was created whose behaviour this image determines.
    pub fn has_had_pods_of(&self, image: &str) -> bool {
        self.images.has_had_pods(image)
    }

    /// Returns the Pods that still have events to come, including those on nodes that are down.
    pub fn pods_with_events_due(&self) -> BTreeSet<Uid> {
        self.pods().with_events_due()
    }

    /// Returns when the kubelet next pulls the image of a Pod or starts its containers, after that has failed.
    pub fn next_attempt(&self, pod: Uid) -> Option<SimTime> {
        self.pods().next_attempt(pod)
    }

    /// Returns the number of matching Pods that an injection has made unready, and that still are.
    pub fn pods_made_unready(&self, namespace: &str, selector: &Selector) -> usize {
        self.running_pods(namespace, selector).filter(|pod| !pod.is_ready() && self.pods().is_readiness_forced(pod.metadata.uid)).count()
    }

    pub(crate) fn new(config: &ClusterConfig, watch: Watch) -> Kubelets {
        let pods = if config.is_detailed() {
            Pods::Detailed(DetailedPods::new(watch))
        } else {
            Pods::Simple(SimplePods::new(watch, config.addresses, config.release))
        };
        Kubelets { heartbeats: Heartbeats::new(config.nodes_fail), images: Images::new(config), pods }
    }

    pub(crate) fn register_nodes(&mut self, config: &ClusterConfig, client: &mut KubeletClient<'_>) {
        match config.has_capacity() {
            true => self.describe_nodes(&config.node_groups, client),
            false => (0..config.nodes).for_each(|_| self.heartbeats.register(None, client)),
        }
    }

    /// Takes over the nodes and Pods of a snapshot, without writing to them.
    pub(crate) fn resume(&mut self, snapshot: &Snapshot, client: &mut KubeletClient<'_>) {
        snapshot.nodes().for_each(|node| self.heartbeats.adopt(node, client));
        if let Pods::Detailed(pods) = &mut self.pods {
            pods.adopt(snapshot, &mut Host { nodes: &self.heartbeats, images: &mut self.images, client });
        }
    }

    pub(crate) fn describe_nodes(&mut self, groups: &[NodeGroup], client: &mut KubeletClient<'_>) {
        for (number, group) in (1..).zip(groups.iter().flat_map(|group| (0..group.count).map(move |_| group))) {
            self.heartbeats.describe(number, group, client);
        }
    }

    pub(crate) fn main_container(&self) -> MainContainer {
        self.images.main_container
    }

    pub(crate) fn describe_image(&mut self, image: &str, behaviour: ImageBehaviour) {
        self.images.describe(image, behaviour);
    }

    /// Returns the matching Pods whose containers all run and that are not being deleted, oldest first.
    pub(crate) fn running_pods(&self, namespace: &str, selector: &Selector) -> impl Iterator<Item = &Rc<Pod>> {
        self.all_running_pods().filter(move |pod| pod.metadata.namespace == namespace && selector.matches(&pod.metadata.labels))
    }

    pub(crate) fn all_running_pods(&self) -> impl Iterator<Item = &Rc<Pod>> {
        self.pods().all().filter(|pod| pod.is_active() && pod.status.phase == PodPhase::Running && pod.all_containers_run())
    }

    /// Returns the next of the Pods whose containers may have changed without a write.
    pub(crate) fn pop_stirred_pod(&mut self) -> Option<Uid> {
        if let Pods::Detailed(pods) = &mut self.pods { pods.stirred.pop() } else { None }
    }

    /// Sets the condition of a readiness gate. The kubelet then judges the Pod again, unless its node is down.
    pub(crate) fn set_gate(&mut self, pod: Uid, gate: &EcoString, is_open: bool, client: &mut KubeletClient<'_>) {
        let (Some(pod), now) = (self.pods().pod(pod), client.now().api()) else { return };
        client.update_pod_status(pod, |pod| {
            conditions::set_gate(pod, gate, is_open, now);
            if !self.is_down(&pod.node_name) {
                conditions::judge_again(pod, now);
            }
        });
        self.accept_new_pods(client);
    }

    /// Returns the time of the next heartbeat or event of a Pod. Nothing happens on nodes that are down.
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.heartbeats.next_due().into_iter().chain(self.pods().next_due(&self.heartbeats)).min()
    }

    /// Sends the heartbeats that are due, then runs the events of Pods. Returns whether there were any.
    pub(crate) fn run_due(&mut self, client: &mut KubeletClient<'_>) -> bool {
        self.heartbeats.send_due(client) | self.on_pods(client, |pods, host| pods.run_due(host))
    }

    /// Reads the latest changes, and accepts the Pods that were bound.
    pub(crate) fn accept_new_pods(&mut self, client: &mut KubeletClient<'_>) {
        self.on_pods(client, |pods, host| pods.accept_new(host));
    }

    /// Takes a node down or brings it back up. Does nothing if it is in that state already.
    pub(crate) fn set_down(&mut self, node: &str, down: bool, client: &mut KubeletClient<'_>) {
        if self.heartbeats.set_down(node, down, client) && !down {
            self.on_pods(client, |pods, host| pods.resume(node, host));
        }
    }

    /// Starts the containers of an image again that are not ready yet.
    pub(crate) fn start_again(&mut self, image: &str, client: &mut KubeletClient<'_>) {
        self.on_pods(client, |pods, host| pods.start_again(image, host));
    }

    pub(crate) fn crash(&mut self, pod: Uid, client: &mut KubeletClient<'_>) {
        self.on_pods(client, |pods, host| pods.crash_now(pod, host));
    }

    pub(crate) fn force_readiness(&mut self, pod: Uid, ready: bool, client: &mut KubeletClient<'_>) {
        self.on_pods(client, |pods, host| pods.force_readiness(pod, ready, host));
    }

    fn on_pods<T>(&mut self, client: &mut KubeletClient<'_>, act: impl FnOnce(&mut dyn PodModel, &mut Host<'_, '_>) -> T) -> T {
        let host = &mut Host { nodes: &self.heartbeats, images: &mut self.images, client };
        match &mut self.pods {
            Pods::Simple(pods) => act(pods, host),
            Pods::Detailed(pods) => act(pods, host),
        }
    }

    fn pods(&self) -> &dyn PodModel {
        match &self.pods {
            Pods::Simple(pods) => pods,
            Pods::Detailed(pods) => pods,
        }
    }
}

/// Returns the address of the Pod with this number, from 0 in order of creation: 10.244.0.1 to 10.244.0.250, then 10.244.1.1.
fn pod_address(number: u32) -> Ipv4Addr {
    let [_, high, middle, low] = (number / 250 * 256 + number % 250 + 1).to_be_bytes();
    Ipv4Addr::new(10, high.wrapping_add(244), middle, low)
}
