//! A running controller: delivers changes to its caches, and hands it the keys of its queue.
//!
//! Stands for the informers and the worker of k8s.io/client-go. Leaves out resyncs, which change nothing, and watches that miss changes.

use super::caches::Caches;
use super::replica_set::ReplicaSetController;
use super::replica_set::decision::Victim;
use super::workqueue::WorkQueue;
use super::{Controller, deployment, first_design};
use crate::apiserver::ApiServer;
use crate::apiserver::clients::{Connection, DeploymentClient, ReplicaSetClient, Session};
use crate::apiserver::store::{Change, Key, Store};
use crate::time::SimTime;
use crate::trace::{Decision, Rule};
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;
use std::collections::VecDeque;
use std::time::Duration;

/// A controller and its memory, which is lost when it stops.
#[derive(Clone, Debug)]
pub struct Process {
    /// A stopped controller receives no changes, so its queue stays empty.
    pub running: bool,
    pub caches: Caches,
    pub queue: WorkQueue,
    /// Changes that are not delivered yet, and the times of their delivery.
    pub inbox: VecDeque<(SimTime, Change)>,
    /// The time from a write to its delivery. Zero, unless a failure delays it.
    pub watch_delay: Duration,
    release: Release,
    session: Session,
    state: State,
}

/// The state that only the controller itself sees.
#[derive(Clone, Debug)]
enum State {
    Deployment,
    /// Takes the place of the Deployment controller.
    FirstDesign,
    ReplicaSet(ReplicaSetController),
}

impl Process {
    /// Returns a ReplicaSet's active Pods in the order in which scaling down would delete them. Only the ReplicaSet controller knows any.
    pub fn deletion_order(&self, replica_set: &ReplicaSet, now: SimTime) -> Vec<Victim> {
        let State::ReplicaSet(controller) = &self.state else { return Vec::new() };
        controller.deletion_order(replica_set, &self.caches, now)
    }

    /// Returns when the ReplicaSet controller last counted the Pods of a ReplicaSet, if it remembers that.
    pub fn last_look(&self, replica_set: &str) -> Option<SimTime> {
        let State::ReplicaSet(controller) = &self.state else { return None };
        controller.last_look(replica_set)
    }

    pub(crate) fn new(controller: Controller, release: Release) -> Process {
        let state = match controller {
            Controller::Deployment if release.has(Fact::FirstDesign) => State::FirstDesign,
            Controller::Deployment => State::Deployment,
            Controller::ReplicaSet => State::ReplicaSet(ReplicaSetController::new(release)),
        };
        let (caches, queue, inbox, session) = Default::default();
        Process { running: true, caches, queue, inbox, watch_delay: Duration::ZERO, release, session, state }
    }

    pub(crate) fn name(&self) -> Controller {
        match self.state {
            State::Deployment | State::FirstDesign => Controller::Deployment,
            State::ReplicaSet(_) => Controller::ReplicaSet,
        }
    }

    /// Syncs the next key in the queue, if there is one.
    pub(crate) fn sync_next_key(
        &mut self,
        server: &mut ApiServer,
        after_write: &mut dyn FnMut(&mut ApiServer),
    ) -> Option<(Key, Vec<Decision>)> {
        let key = self.queue.pop()?;
        let (caches, queue, connection) = (&self.caches, &mut self.queue, Connection::new(server, &mut self.session, after_write));
        let decisions = match &mut self.state {
            State::Deployment => about(&key, Rule::Deployment, deployment::sync(&key, caches, queue, DeploymentClient(connection))),
            State::FirstDesign => first_design::sync(&key, caches, queue, DeploymentClient(connection)),
            State::ReplicaSet(controller) => {
                about(&key, Rule::ReplicaSet, controller.sync(&key, caches, queue, ReplicaSetClient(connection)))
            }
        };
        Some((key, decisions))
    }

    /// Delivers a change of a watched resource, at once or after the delay and all earlier ones.
    pub(crate) fn receive(&mut self, change: &Change, now: SimTime) {
        if !self.running || !self.name().watches().contains(&change.resource) {
            return;
        }
        let due = self.inbox.back().map_or(now, |&(last, _)| last).max(now + self.watch_delay);
        if due == now && self.inbox.is_empty() {
            self.caches.apply(change);
            self.handle(change, now);
        } else {
            self.inbox.push_back((due, change.clone()));
        }
    }

    /// Ends the delays of keys and changes that are due. Returns whether it delivered a change.
    pub(crate) fn advance_to(&mut self, now: SimTime) -> bool {
        self.queue.release(now);
        let undelivered = self.inbox.len();
        while let Some((_, change)) = self.inbox.pop_front_if(|(due, _)| *due <= now) {
            self.caches.apply(&change);
            self.handle(&change, now);
        }
        self.inbox.len() < undelivered
    }

    /// Returns the time of the next sync or delivery, or the start of time if a key is waiting.
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        let delivery = self.inbox.front().map(|&(at, _)| at);
        self.queue.next_sync().into_iter().chain(delivery).min()
    }

    /// Stops the controller, or starts it with empty memory. A new process lists all objects, then handles them as if they were new.
    pub(crate) fn set_running(&mut self, running: bool, store: &Store, now: SimTime) {
        if self.running == running {
            return;
        }
        *self = Process { running, watch_delay: self.watch_delay, ..Process::new(self.name(), self.release) };
        if running {
            let list = |&resource| store.list(resource).map(move |object| Change { resource, old: None, new: Some(object.clone()) });
            let changes: Vec<Change> = self.name().watches().iter().flat_map(list).collect();
            changes.iter().for_each(|change| self.caches.apply(change));
            self.caches.version = store.resource_version();
            changes.iter().for_each(|change| self.handle(change, now));
        }
    }

    pub(crate) fn crash_after(&mut self, writes: u32) {
        self.session.writes_left = Some(writes);
    }

    pub(crate) fn restart_if_crashed(&mut self, store: &Store, now: SimTime) {
        if self.session.writes_left == Some(0) {
            self.running = false;
            self.set_running(true, store, now);
        }
    }

    /// Expects a change that the caches already contain.
    fn handle(&mut self, change: &Change, now: SimTime) {
        match &mut self.state {
            State::Deployment => deployment::on_change(self.release, change, &self.caches, &mut self.queue),
            State::FirstDesign => first_design::on_change(change, &self.caches, &mut self.queue),
            State::ReplicaSet(controller) => controller.on_change(change, &self.caches, &mut self.queue, now),
        }
    }
}

/// Steps are kept for a long time, so their decisions get no spare capacity.
fn about<T>(key: &Key, rule: fn(T) -> Rule, decisions: Vec<T>) -> Vec<Decision> {
    let mut all = Vec::with_capacity(decisions.len());
    all.extend(decisions.into_iter().map(|decision| Decision::new(key, rule(decision))));
    all
}
