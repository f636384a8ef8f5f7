//! The detailed kubelet: each container runs on its own, with pulls, probes, hooks, volumes and Events.
//!
//! Corresponds to pkg/kubelet of Kubernetes 1.36 with its default timings. The real one has jitter; this one fixes one of its possible runs.
//! This file decides which Pod acts when. `worker.rs` has the syncs of one Pod, and the other files the parts of a sync.
//! Leaves out ephemeral containers, resizing, deadlines, and eviction and admission by the node.

mod adopt;
mod container;
mod probes;
mod pulls;
mod run;
mod spec;
mod start;
mod status;
mod stop;
mod volumes;
mod worker;

pub use container::{Container, Mark, MarkKind};
pub use run::Run;
pub use spec::{ContainerSpec, Probe, ProbeKind, Role};

use super::heartbeats::Heartbeats;
use super::images::Images;
use super::main_container::deployment_name;
use super::{Host, PodModel, pod_address};
use crate::apiserver::Watch;
use crate::apiserver::clients::{KubeletClient, PodEvent, Reason};
use crate::apiserver::events::EventMemory;
use crate::apiserver::store::Store;
use crate::time::SimTime;
use ecow::EcoString;
use pulls::Pulls;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use spec::PodPlan;
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;
use std::rc::Rc;
use volumes::{Attachments, Mounts};
use worker::Worker;

#[derive(Clone, Debug)]
pub(super) struct DetailedPods {
    watch: Watch,
    /// Shared between clones of the cluster, like the Pods themselves.
    pods: BTreeMap<Uid, Rc<PodState>>,
    pods_created: u32,
    /// The Pods that were bound, changed or deleted just now.
    news: BTreeSet<Uid>,
    /// When each Pod on a node that is up acts next. Quiet Pods are not in it.
    agenda: BTreeSet<(SimTime, Uid)>,
    /// The plan of the last Pod, which the next one probably shares.
    last_plan: Option<Rc<PodPlan>>,
    pulls: Pulls,
    attachments: Attachments,
    /// The Pods that have acted since somebody last emptied this list.
    pub(super) stirred: Vec<Uid>,
}

#[derive(Clone, Debug)]
struct PodState {
    /// The Pod as it is stored.
    pod: Rc<Pod>,
    ip: Ipv4Addr,
    events: EventMemory,
    worker: Worker,
    /// Its time in the agenda.
    due: Option<SimTime>,
}

/// Everything around a Pod that its worker may use.
struct Context<'a, 'server> {
    now: SimTime,
    pod: &'a Pod,
    ip: Ipv4Addr,
    /// No older Pod of its Deployment runs. Only set if a container waits for that.
    is_alone: bool,
    events: &'a mut EventMemory,
    images: &'a mut Images,
    pulls: &'a mut Pulls,
    attachments: &'a mut Attachments,
    client: &'a mut KubeletClient<'server>,
}

impl Context<'_, '_> {
    fn report(&mut self, container: &ContainerSpec, reason: Reason, message: impl Into<EcoString>) {
        self.record(PodEvent {
            is_from_kubelet: true,
            field_path: container.field_path.clone(),
            reason,
            message: message.into(),
            count: 1,
        });
    }

    fn record(&mut self, event: PodEvent) {
        self.client.record(self.events, self.pod, event);
    }

    /// Returns the Pod as the kubelet names it in messages.
    fn label(&self) -> String {
        format!("{}_{}({})", self.pod.metadata.name, self.pod.metadata.namespace, self.pod.metadata.uid)
    }
}

impl DetailedPods {
    pub(super) fn new(watch: Watch) -> DetailedPods {
        let (pods, news, agenda, pulls, attachments, stirred) = Default::default();
        DetailedPods { watch, pods, pods_created: 0, news, agenda, last_plan: None, pulls, attachments, stirred }
    }

    /// Returns the init containers of a Pod, followed by the others.
    pub(super) fn containers(&self, pod: Uid) -> &[Container] {
        self.pods.get(&pod).map_or(&[], |state| &state.worker.containers)
    }

    pub(super) fn shared_disk(&self, pod: Uid) -> Option<&(EcoString, EcoString)> {
        self.attachments.shared.get(&pod)
    }

    pub(super) fn waits_for_volume(&self, pod: Uid) -> bool {
        self.pods.get(&pod).and_then(|state| state.worker.mounts.as_ref()).is_some_and(Mounts::were_tried)
    }

    pub(super) fn awaited_disk(&self, pod: Uid) -> Option<(EcoString, EcoString)> {
        self.attachments.awaited_by(pod)
    }

    /// Reads the latest changes of Pods. Returns whether there were any changes at all.
    fn follow(&mut self, host: &mut Host<'_, '_>) -> bool {
        let (now, changes, store) = (host.client.now(), host.client.read(&mut self.watch), host.client.store());
        for (old, new) in changes.iter().map(|change| change.of::<Pod>()) {
            match (old, new) {
                (None, Some(pod)) => self.register(pod, host.images, store),
                (Some(_), Some(pod)) => self.state(pod.metadata.uid).pod = pod.clone(),
                (Some(gone), None) => self.forget(gone, host.nodes, now),
                (None, None) => {}
            }
            let is_news = |new: &&Rc<Pod>| {
                let deletion = |pod: &Pod| pod.metadata.deletion_grace_period_seconds;
                old.is_none_or(|old| old.node_name != new.node_name || deletion(old) != deletion(new) || old.spec != new.spec)
            };
            self.news.extend(new.filter(is_news).map(|pod| pod.metadata.uid));
        }
        !changes.is_empty()
    }

    fn register(&mut self, pod: &Rc<Pod>, images: &mut Images, store: &Store) {
        let plan = self.last_plan.take().filter(|plan| plan.spec == pod.spec).unwrap_or_else(|| Rc::new(PodPlan::read(&pod.spec)));
        let (ip, mut worker) = (pod_address(self.pods_created), Worker::new(&plan, images));
        worker.containers.iter_mut().for_each(|container| container.finding = images.finding(pod, &container.spec, store));
        self.pods.insert(pod.metadata.uid, Rc::new(PodState { pod: pod.clone(), ip, events: EventMemory::default(), worker, due: None }));
        (self.last_plan, self.pods_created) = (Some(plan), self.pods_created + 1);
    }

    fn forget(&mut self, pod: &Pod, nodes: &Heartbeats, now: SimTime) {
        let uid = pod.metadata.uid;
        self.reschedule(uid, None);
        self.pods.remove(&uid);
        self.news.remove(&uid);
        self.attachments.release(pod, nodes.is_down(&pod.node_name), now);
    }

    /// Lets a Pod do all that is due, before and after `change`, and reports its status. Nothing happens on a node that is down.
    fn act(&mut self, uid: Uid, host: &mut Host<'_, '_>, change: impl FnOnce(&mut Worker, &mut Context<'_, '_>)) {
        let node = &self.pods[&uid].pod.node_name;
        if node.is_empty() || host.nodes.is_down(node) {
            return self.reschedule(uid, None);
        }
        let is_alone = self.pods[&uid].worker.waits_for_lock() && self.is_alone(uid);
        let PodState { pod, ip, events, worker, .. } = Rc::make_mut(self.pods.get_mut(&uid).expect("it was read above"));
        let (now, pulls, attachments) = (host.client.now(), &mut self.pulls, &mut self.attachments);
        let context = &mut Context { now, pod, ip: *ip, is_alone, events, images: host.images, pulls, attachments, client: host.client };
        worker.catch_up(context);
        change(worker, context);
        worker.run(context);
        worker.report(context);
        let due = worker.next_due(now);
        self.reschedule(uid, due);
        self.stirred.push(uid);
    }

    /// Lets the Pods act that have news, or that wait for a volume that has become free.
    fn act_on_news(&mut self, host: &mut Host<'_, '_>) -> bool {
        let mut has_changes = false;
        loop {
            has_changes |= self.follow(host);
            if let Some(uid) = self.news.pop_first() {
                self.act(uid, host, Worker::follow_pod);
            } else if let Some(uid) = self.attachments.woken.pop_first() {
                self.act(uid, host, Worker::try_volumes_soon);
            } else {
                return has_changes;
            }
        }
    }

    fn is_alone(&self, uid: Uid) -> bool {
        let own = &self.pods[&uid].pod.metadata;
        let is_rival = |other: &Pod| other.metadata.namespace == own.namespace && deployment_name(&other.metadata) == deployment_name(own);
        !self.pods.range(..uid).any(|(_, older)| is_rival(&older.pod) && older.worker.has_running_container())
    }

    fn reschedule(&mut self, uid: Uid, due: Option<SimTime>) {
        let before = self.pods[&uid].due;
        if before != due {
            before.map(|before| self.agenda.remove(&(before, uid)));
            self.agenda.extend(due.map(|due| (due, uid)));
            self.state(uid).due = due;
        }
    }

    fn state(&mut self, uid: Uid) -> &mut PodState {
        Rc::make_mut(self.pods.get_mut(&uid).expect("every stored Pod is registered"))
    }
}

impl PodModel for DetailedPods {
    fn all(&self) -> Box<dyn Iterator<Item = &Rc<Pod>> + '_> {
        Box::new(self.pods.values().map(|state| &state.pod))
    }

    fn pod(&self, uid: Uid) -> Option<&Rc<Pod>> {
        self.pods.get(&uid).map(|state| &state.pod)
    }

    fn with_events_due(&self) -> BTreeSet<Uid> {
        self.pods.iter().filter(|(_, state)| state.worker.is_under_way()).map(|(&uid, _)| uid).collect()
    }

    fn next_attempt(&self, pod: Uid) -> Option<SimTime> {
        self.pods.get(&pod)?.worker.next_attempt()
    }

    fn is_readiness_forced(&self, pod: Uid) -> bool {
        self.containers(pod)
            .iter()
            .any(|container| container.running().is_some_and(|run| run.forced_readiness.is_some() && run.ready_at.is_none()))
    }

    fn next_due(&self, _: &Heartbeats) -> Option<SimTime> {
        self.agenda.first().map(|&(due, _)| due)
    }

    /// Only counts as a step if it writes something.
    fn run_due(&mut self, host: &mut Host<'_, '_>) -> bool {
        let mut has_written = self.act_on_news(host);
        while let Some(&(_, uid)) = self.agenda.first().filter(|&&(due, _)| due <= host.client.now()) {
            self.act(uid, host, |_, _| {});
            has_written |= self.act_on_news(host);
        }
        has_written
    }

    fn accept_new(&mut self, host: &mut Host<'_, '_>) {
        self.act_on_news(host);
    }

    fn resume(&mut self, node: &str, host: &mut Host<'_, '_>) {
        self.follow(host);
        let pods: Vec<Uid> = self.all().filter(|pod| pod.node_name == node).map(|pod| pod.metadata.uid).collect();
        for uid in pods {
            self.state(uid).worker.resume(host.client.now());
            self.news.insert(uid);
        }
    }

    fn start_again(&mut self, image: &str, host: &mut Host<'_, '_>) {
        let uses_image = |pod: &&Rc<Pod>| self.containers(pod.metadata.uid).iter().any(|container| container.spec.image == image);
        let pods: Vec<Uid> =
            self.all().filter(|pod| pod.is_active() && !pod.is_ready()).filter(uses_image).map(|pod| pod.metadata.uid).collect();
        for uid in pods {
            self.act(uid, host, |worker, context| worker.start_again(image, context));
            self.follow(host);
        }
    }

    fn crash_now(&mut self, uid: Uid, host: &mut Host<'_, '_>) {
        self.act(uid, host, Worker::crash);
        self.follow(host);
    }

    fn force_readiness(&mut self, uid: Uid, ready: bool, host: &mut Host<'_, '_>) {
        self.act(uid, host, |worker, _| worker.force_readiness(ready));
        self.follow(host);
    }
}
