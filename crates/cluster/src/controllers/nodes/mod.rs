//! The two controllers that react to nodes that fail: `lifecycle.rs` taints such nodes, and `eviction.rs` deletes their Pods.

mod eviction;
mod lifecycle;
mod tainting;

pub use lifecycle::grace_period;

use crate::apiserver::ApiServer;
use crate::apiserver::clients::{Connection, NodeControllerClient, Session};
use crate::apiserver::store::{Change, Store};
use crate::time::SimTime;
use eviction::TaintEviction;
use lifecycle::NodeLifecycle;

const NO_EXECUTE: &str = "NoExecute";

#[derive(Clone, Debug, Default)]
pub(crate) struct NodeControllers {
    /// They only run if nodes can fail, or come from a snapshot.
    running: bool,
    session: Session,
    lifecycle: NodeLifecycle,
    eviction: TaintEviction,
}

impl NodeControllers {
    pub(crate) fn new(running: bool) -> NodeControllers {
        NodeControllers { running, ..NodeControllers::default() }
    }

    /// Takes over the taints of a snapshot. Unless nodes can fail, nobody looks at heartbeats, so all nodes stay as they are.
    pub(crate) fn resume(&mut self, store: &Store, now: SimTime) {
        if !std::mem::replace(&mut self.running, true) {
            self.lifecycle.next_look = SimTime::NEVER;
        }
        self.eviction.resume(store, now);
    }

    /// Returns the time of the next action, or the start of time if there is one now.
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.running
            .then(|| self.eviction.next_due().into_iter().fold(self.lifecycle.next_due(), SimTime::min))
            .filter(|&due| due < SimTime::NEVER)
    }

    pub(crate) fn on_change(&mut self, change: &Change) {
        if self.running {
            self.lifecycle.on_change(change);
            self.eviction.on_change(change);
        }
    }

    /// Does the first thing that is due. Returns whether there was any.
    pub(crate) fn run_first_due(&mut self, server: &mut ApiServer, after_write: &mut dyn FnMut(&mut ApiServer)) -> bool {
        if !self.running {
            return false;
        }
        let client = &mut NodeControllerClient(Connection::new(server, &mut self.session, after_write));
        let cancelled = self.eviction.review(client);
        self.eviction.evict_next(client) || self.lifecycle.run_first_due(client) || cancelled
    }
}
