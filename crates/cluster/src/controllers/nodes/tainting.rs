//! The line of unreachable nodes that wait for their NoExecute taint. The more nodes fail, the slower it moves.

use crate::time::SimTime;
use ecow::EcoString;
use std::collections::VecDeque;
use std::time::Duration;

/// The state of the cluster as a whole. Corresponds to `ComputeZoneState`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum Disruption {
    #[default]
    None,
    /// At least three nodes, and 55 % of all, are not Ready.
    Partial,
    /// No node is Ready, which is more likely a fault of the control plane.
    Full,
}

impl Disruption {
    pub(super) fn of(not_ready: usize, nodes: usize) -> Disruption {
        match not_ready {
            _ if not_ready == nodes => Disruption::Full,
            3.. if not_ready * 100 >= nodes * 55 => Disruption::Partial,
            _ => Disruption::None,
        }
    }

    /// Returns the time between two taints, or `None` if no node is tainted.
    pub(super) fn pace(self, nodes: usize) -> Option<Duration> {
        match self {
            Disruption::None => Some(Duration::from_secs(10)),
            // Meant to be 100 s, but Kubernetes computes the rate in single precision and checks every 100 ms.
            Disruption::Partial if nodes > 50 => Some(Duration::from_millis(100_100)),
            _ => None,
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct TaintingLine {
    waiting: VecDeque<EcoString>,
    pace: Option<Duration>,
    /// The earliest time for the next taint.
    next_turn: SimTime,
}

impl Default for TaintingLine {
    fn default() -> TaintingLine {
        TaintingLine { waiting: VecDeque::new(), pace: Disruption::None.pace(0), next_turn: SimTime::START }
    }
}

impl TaintingLine {
    /// Puts a node at the end of the line, even if it was waiting.
    pub(super) fn join(&mut self, node: &EcoString) {
        self.leave(node);
        self.waiting.push_back(node.clone());
    }

    pub(super) fn leave(&mut self, node: &str) {
        self.waiting.retain(|other| other != node);
    }

    /// A turn that has come stays, unless the line has stood still. Otherwise the wait begins anew.
    pub(super) fn set_pace(&mut self, pace: Option<Duration>, now: SimTime) {
        if pace != self.pace && (self.pace.is_none() || self.next_turn > now) {
            self.next_turn = now + pace.unwrap_or_default();
        }
        self.pace = pace;
    }

    pub(super) fn next_due(&self) -> Option<SimTime> {
        (self.pace.is_some() && !self.waiting.is_empty()).then_some(self.next_turn)
    }

    /// Returns the first node if its turn has come.
    pub(super) fn pop_due(&mut self, now: SimTime) -> Option<EcoString> {
        self.next_due().filter(|&due| due <= now)?;
        self.next_turn = now + self.pace?;
        self.waiting.pop_front()
    }
}
