//! The order in which things happen within an instant, and how time passes from one instant to the next.
//!
//! In a real cluster, everything that is due at the same time races. Here, the first of these that has something to do runs
//! next, until none of them has:
//!
//! 1. delivery of changes that were delayed by a failure,
//! 2. the scheduler's timers, for Pods that fit nowhere,
//! 3. all node events, in order of Pod creation, then readiness gates that open, then the metrics,
//! 4. garbage collection,
//! 5. one action of the node controllers (node lifecycle and taint eviction),
//! 6. one sync, of the first controller that has a key in its queue: Deployment, ReplicaSet, autoscaler, disruption, EndpointSlice,
//! 7. the traffic of Services.
//!
//! Each of them is a step, which runs to its end. Requests of kubectl are served between steps. After each write of a controller, the
//! scheduler binds new Pods and the kubelets accept them. After each step, the controllers receive its changes.

use super::Cluster;
use crate::apiserver::ApiServer;
use crate::apiserver::clients::{AutoscalerClient, CollectorClient, EndpointSliceClient, KubeletClient, SchedulerClient, StatusClient};
use crate::apiserver::store::{Change, Key};
use crate::kubelet::Kubelets;
use crate::object::{Object, Resource};
use crate::scheduler::Scheduler;
use crate::time::SimTime;
use crate::trace::{Decision, Rule, Step, StepKind};

impl Cluster {
    /// Moves the clock to the next step that is due by `until` and runs it. Without one, moves the clock to `until` and
    /// returns `None`.
    pub fn step(&mut self, until: SimTime) -> Option<Step> {
        loop {
            if let Some(step) = self.step_now() {
                return Some(step);
            }
            let due = self.next_due().filter(|&due| due <= until);
            self.server.advance_to(due.unwrap_or(until));
            due?;
        }
    }

    /// Moves the clock to `time` without running what is due then. Returns `false` and does nothing if a step is due earlier.
    pub fn skip_to(&mut self, time: SimTime) -> bool {
        let is_free = self.next_due().is_none_or(|due| due >= time);
        if is_free {
            self.server.advance_to(time);
        }
        is_free
    }

    /// Runs all steps that are due now.
    pub fn settle(&mut self) -> Vec<Step> {
        std::iter::from_fn(|| self.step_now()).collect()
    }

    /// Returns the time of the next step, which may be now. `None` means that nothing happens without new input.
    pub fn next_due(&self) -> Option<SimTime> {
        let controllers = self.controllers.iter().map(|controller| controller.next_due());
        let others = [
            self.garbage.has_work().then_some(SimTime::START),
            self.pod_collector.next_due(),
            self.scheduler.next_due(),
            self.kubelets.next_due(),
            self.node_controllers.next_due(),
            self.gate_keeper.next_due(),
            self.metrics.next_due(),
            self.autoscaler.queue.next_sync(),
            self.disruption.queue.next_sync(),
            self.endpoint_slices.queue.next_sync(),
            self.traffic.next_due(),
        ];
        controllers.chain(others).flatten().min().map(|due| due.max(self.now()))
    }

    /// Writes between two steps, and lets all components see the changes.
    pub(super) fn write<T>(&mut self, request: impl FnOnce(&mut ApiServer) -> T) -> T {
        let response = request(&mut self.server);
        self.publish();
        response
    }

    /// Lets all components see the latest changes.
    pub(super) fn publish(&mut self) {
        place_pods(&mut self.server, &mut self.scheduler, &mut self.kubelets);
        let (now, release) = (self.now(), self.release());
        for change in self.server.read(&mut self.watch) {
            self.garbage.on_change(self.server.store(), change);
            self.pod_collector.on_change(self.server.store(), change, now);
            self.node_controllers.on_change(change);
            self.controllers.iter_mut().for_each(|controller| controller.receive(change, now));
            self.gate_keeper.on_change(change, now.on_the_dot(release));
            self.autoscaler.on_change(change, now);
            self.disruption.on_change(change);
            self.endpoint_slices.on_change(change, now);
            self.traffic.on_change(change, self.server.store(), &self.kubelets, now);
        }
        self.review_applications();
    }

    /// Tells the traffic of what has happened in containers, because not all of it is written.
    fn review_applications(&mut self) {
        while let Some(pod) = self.kubelets.pop_stirred_pod() {
            self.traffic.review(pod, &self.kubelets, self.server.now());
        }
    }

    fn step_now(&mut self) -> Option<Step> {
        let mut watch = self.server.watch();
        let Some((kind, key, decisions)) = self.run_first_phase().or_else(|| self.sync_beside_rollouts()) else {
            return self.run_traffic();
        };
        self.publish();
        if let StepKind::Sync(controller) = kind {
            self.controllers[controller as usize].restart_if_crashed(self.server.store(), self.server.now());
        }
        let mut changes = self.server.read(&mut watch).iter().filter(is_part_of_rollout);
        // Kubelets remove Pods that have ended. That does not count as an action.
        let acted = kind != StepKind::NodeEvents
            && changes.clone().filter(|change| change.resource != Resource::HorizontalPodAutoscalers).any(is_action);
        Some(Step { at: self.now(), kind, key, decisions, acted, changed: changes.next().is_some() })
    }

    /// Runs the first phase that has something to do. Returns its kind, and the key and the decisions if it is a sync.
    fn run_first_phase(&mut self) -> Option<(StepKind, Key, Vec<Decision>)> {
        let Cluster { server, scheduler, kubelets, garbage, pod_collector, node_controllers, controllers, gate_keeper, metrics, .. } = self;
        let now = server.now();
        let phase = |kind| Some((kind, Key::new(), Vec::new()));
        if controllers.iter_mut().fold(false, |delivered, controller| controller.advance_to(now) | delivered) {
            return phase(StepKind::Delivery);
        }
        if scheduler.run_timers(&mut SchedulerClient::new(server)) {
            return phase(StepKind::Scheduler);
        }
        let mut has_run = kubelets.run_due(&mut KubeletClient::new(server));
        while let Some((pod, gate)) = gate_keeper.pop_due(now) {
            kubelets.set_gate(pod, &gate, true, &mut KubeletClient::new(server));
            has_run = true;
        }
        if metrics.take_if_due(kubelets, now) || has_run {
            return phase(StepKind::NodeEvents);
        }
        if garbage.has_work() {
            garbage.run(&mut CollectorClient::new(server));
            return phase(StepKind::GarbageCollection);
        }
        if pod_collector.run_due(&mut CollectorClient::new(server)) {
            return phase(StepKind::GarbageCollection);
        }
        let after_write = &mut |server: &mut ApiServer| place_pods(server, scheduler, kubelets);
        if node_controllers.run_first_due(server, after_write) {
            return phase(StepKind::NodeControllers);
        }
        controllers.iter_mut().find_map(|controller| {
            let (key, decisions) = controller.sync_next_key(server, after_write)?;
            Some((StepKind::Sync(controller.name()), key, decisions))
        })
    }

    /// Syncs one key of the first controller that has one, among the autoscaler, the disruption controller and the EndpointSlice controller.
    fn sync_beside_rollouts(&mut self) -> Option<(StepKind, Key, Vec<Decision>)> {
        let Cluster { server, autoscaler, disruption, endpoint_slices, metrics, .. } = self;
        autoscaler.queue.release(server.now());
        endpoint_slices.queue.release(server.now());
        if let Some((key, scaled)) = autoscaler.sync_next_key(metrics, &mut AutoscalerClient::new(server)) {
            let decisions = scaled.into_iter().map(|decision| Decision::new(&key, Rule::Autoscaler(decision))).collect();
            return Some((StepKind::Autoscaler, key, decisions));
        }
        if let Some(key) = disruption.sync_next_key(&mut StatusClient::for_budgets(server)) {
            return Some((StepKind::Disruption, key, Vec::new()));
        }
        Some((StepKind::EndpointSlices, endpoint_slices.sync_next_key(&mut EndpointSliceClient::new(server))?, Vec::new()))
    }

    fn run_traffic(&mut self) -> Option<Step> {
        self.review_applications();
        let changed = self.traffic.run_due(&self.kubelets, self.server.now())?;
        Some(Step { at: self.now(), kind: StepKind::Traffic, key: Key::new(), decisions: Vec::new(), acted: false, changed })
    }
}

/// Binds the Pods that are due, one by one. A kubelet accepts its Pod before the next one is bound.
fn place_pods(server: &mut ApiServer, scheduler: &mut Scheduler, kubelets: &mut Kubelets) {
    loop {
        kubelets.accept_new_pods(&mut KubeletClient::new(server));
        if !scheduler.try_next_pod(&mut SchedulerClient::new(server)) {
            return;
        }
    }
}

fn is_part_of_rollout(change: &&Change) -> bool {
    matches!(change.resource, Resource::Deployments | Resource::ReplicaSets | Resource::Pods | Resource::HorizontalPodAutoscalers)
}

/// Returns whether an object was created or deleted, or its spec changed. The first design also acts by labelling Pods.
fn is_action(change: &Change) -> bool {
    match (&change.old, &change.new) {
        (Some(Object::Deployment(old)), Some(Object::Deployment(new))) => old.spec != new.spec,
        (Some(Object::ReplicaSet(old)), Some(Object::ReplicaSet(new))) => old.spec != new.spec,
        (Some(Object::Pod(old)), Some(Object::Pod(new))) => {
            let is_labelled = new.metadata.is_first_design && old.metadata.labels != new.metadata.labels;
            is_labelled || old.metadata.deletion_timestamp != new.metadata.deletion_timestamp
        }
        _ => true,
    }
}
