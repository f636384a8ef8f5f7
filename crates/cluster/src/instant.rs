//! The order in which things happen within an instant, and how time passes from one instant to the next.
//!
//! In a real cluster, everything that is due at the same time races. Here, the first of these that has something to do runs
//! next, until none of them has:
//!
//! 1. delivery of changes that were delayed (in the simulation only),
//! 2. all node events, in order of Pod creation,
//! 3. garbage collection,
//! 4. one action of the node controllers (node lifecycle and taint eviction),
//! 5. one sync, of the first controller in [`CONTROLLERS`] that has a key in its queue.
//!
//! Each of them is a step, which runs to its end. Requests of kubectl are served between steps. After every write, the
//! scheduler runs and the change is delivered before the writer continues: see `apiserver/commit.rs`.

use crate::apiserver::store::Change;
use crate::apiserver::store::Key;
use crate::cluster::Cluster;
use crate::controllers::state::ControllerState;
use crate::controllers::{CONTROLLERS, garbage_collector};
use crate::object::{Object, Resource};
use crate::time::SimTime;
use crate::trace::{Step, StepKind};

impl Cluster {
    /// Moves the clock to the next step that is due by `until` and runs it. Without one, moves the clock to `until` and
    /// returns `None`.
    pub fn step(&mut self, until: SimTime) -> Option<Step> {
        loop {
            if let Some(step) = self.step_now() {
                return Some(step);
            }
            match self.next_due() {
                Some(due) if due <= until => self.now = due,
                _ => {
                    self.now = self.now.max(until);
                    return None;
                }
            }
        }
    }

    /// Runs all steps that are due now.
    pub fn settle(&mut self) -> Vec<Step> {
        std::iter::from_fn(|| self.step_now()).collect()
    }

    /// Returns the time of the next step, which may be now. `None` means that nothing happens without new input.
    pub fn next_due(&self) -> Option<SimTime> {
        if self.garbage.has_work() || self.controllers.iter().any(|state| state.queue.is_waiting()) {
            return Some(self.now);
        }
        let controllers = self.controllers.iter().filter_map(ControllerState::next_due);
        controllers.chain(self.nodes.next_due()).chain(self.node_controllers.next_due()).min().map(|due| due.max(self.now))
    }

    fn step_now(&mut self) -> Option<Step> {
        let first_change = self.changes.len();
        let (kind, key) = self.run_first_phase()?;
        let changes = self.changes[first_change..].iter().filter(is_part_of_rollout);
        // Kubelets remove Pods that have ended. That does not count as an action.
        let acted = kind != StepKind::NodeEvents && changes.clone().any(is_action);
        let changed = changes.count() > 0;
        // Steps are kept for a long time, so their decisions get no spare capacity.
        let decisions = self.decisions.split_off(0);
        Some(Step { at: self.now, kind, key, decisions, acted, changed })
    }

    /// Runs the first phase that has something to do. Returns its kind, and the key if it is a sync.
    fn run_first_phase(&mut self) -> Option<(StepKind, Key)> {
        let now = self.now;
        self.controllers.iter_mut().for_each(|state| state.queue.release(now));
        let kind = if self.batch(Cluster::deliver) {
            StepKind::Delivery
        } else if self.batch(Cluster::run_node_events) {
            StepKind::NodeEvents
        } else if self.batch(garbage_collector::run) {
            StepKind::GarbageCollection
        } else if self.run_node_controllers() {
            StepKind::NodeControllers
        } else {
            return self.sync_next_key();
        };
        Some((kind, Key::new()))
    }

    fn sync_next_key(&mut self) -> Option<(StepKind, Key)> {
        for info in &CONTROLLERS {
            if let Some(key) = self.controller_mut(info.controller).queue.pop() {
                (info.sync)(self, &key);
                self.restart_if_crashed(info.controller);
                return Some((StepKind::Sync(info.controller), key));
            }
        }
        None
    }
}

fn is_part_of_rollout(change: &&Change) -> bool {
    matches!(change.resource, Resource::Deployments | Resource::ReplicaSets | Resource::Pods)
}

/// Returns whether an object was created or deleted, or its spec changed.
fn is_action(change: &Change) -> bool {
    match (&change.old, &change.new) {
        (Some(Object::Deployment(old)), Some(Object::Deployment(new))) => old.spec != new.spec,
        (Some(Object::ReplicaSet(old)), Some(Object::ReplicaSet(new))) => old.spec != new.spec,
        (Some(Object::Pod(old)), Some(Object::Pod(new))) => old.metadata.deletion_timestamp != new.metadata.deletion_timestamp,
        _ => true,
    }
}
