//! The memory of a controller, and the delivery of changes to it.
//!
//! Models what reflectors and shared informers do between a watch and a controller's event handlers
//! (k8s.io/client-go/tools/cache).

use crate::apiserver::store::Change;
use crate::cluster::Cluster;
use crate::controllers::caches::Caches;
use crate::controllers::expectations::Expectations;
use crate::controllers::replica_set::candidates::CandidateIndex;
use crate::controllers::replica_set::consistency::WrittenVersions;
use crate::controllers::workqueue::WorkQueue;
use crate::controllers::{CONTROLLERS, Controller};
use crate::events::EventMemory;
use crate::time::SimTime;
use std::collections::VecDeque;
use std::time::Duration;

/// The memory of a controller. It is lost when the controller stops.
#[derive(Clone, Debug, Default)]
pub struct ControllerState {
    /// A stopped controller receives no changes, so its queue stays empty.
    pub running: bool,
    pub caches: Caches,
    pub queue: WorkQueue,
    pub events: EventMemory,
    /// Changes that are not delivered yet, and the times of their delivery.
    pub inbox: VecDeque<(SimTime, Change)>,
    /// The time from a write to its delivery. Zero, unless the simulation delays it.
    pub watch_delay: Duration,
    /// The number of writes until the controller crashes, if the simulation makes it crash.
    pub writes_left: Option<u32>,
    /// Used only by the ReplicaSet controller.
    pub expectations: Expectations,
    /// Used only by the ReplicaSet controller.
    pub written: WrittenVersions,
    /// Used only by the ReplicaSet controller.
    pub candidates: CandidateIndex,
}

impl ControllerState {
    /// Queues a change for delivery after all earlier ones. Does nothing if the controller is stopped.
    pub(crate) fn receive(&mut self, change: &Change, now: SimTime) {
        if !self.running {
            return;
        }
        let due = now + self.watch_delay;
        let due = self.inbox.back().map_or(due, |&(last, _)| due.max(last));
        self.inbox.push_back((due, change.clone()));
    }

    fn pop_delivery(&mut self, now: SimTime) -> Option<Change> {
        let is_due = self.inbox.front().is_some_and(|&(at, _)| at <= now);
        if is_due { self.inbox.pop_front().map(|(_, change)| change) } else { None }
    }

    /// Returns the time of the next delivery or delayed key.
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        let delivery = self.inbox.front().map(|&(at, _)| at);
        self.queue.next_due().into_iter().chain(delivery).min()
    }
}

impl Cluster {
    /// Delivers all changes that are due. Returns whether there were any.
    pub(crate) fn deliver(&mut self) -> bool {
        let now = self.now;
        let mut delivered = false;
        for info in &CONTROLLERS {
            while let Some(change) = self.controller_mut(info.controller).pop_delivery(now) {
                self.controller_mut(info.controller).caches.apply(&change);
                (info.on_change)(self, &change);
                delivered = true;
            }
        }
        delivered
    }

    /// Stops a controller, or starts it with empty memory.
    pub(crate) fn set_running(&mut self, controller: Controller, running: bool) {
        let state = self.controller_mut(controller);
        if state.running == running {
            return;
        }
        *state = ControllerState { running, watch_delay: state.watch_delay, ..ControllerState::default() };
        if running {
            self.list_watched_objects(controller);
        }
    }

    /// Fills the caches of a new process, then handles all objects as if they were new. Models the initial list of a
    /// reflector.
    fn list_watched_objects(&mut self, controller: Controller) {
        let info = controller.info();
        let mut changes = Vec::new();
        for &resource in info.watches {
            for object in self.store.list(resource) {
                changes.push(Change { resource, old: None, new: Some(object.clone()) });
            }
        }
        let version = self.store.resource_version();
        let caches = &mut self.controller_mut(controller).caches;
        changes.iter().for_each(|change| caches.apply(change));
        (caches.pods_seen, caches.replica_sets_seen) = (version, version);
        for change in &changes {
            (info.on_change)(self, change);
        }
    }

    pub(crate) fn restart_if_crashed(&mut self, controller: Controller) {
        if self.controller(controller).writes_left == Some(0) {
            self.set_running(controller, false);
            self.set_running(controller, true);
        }
    }
}
