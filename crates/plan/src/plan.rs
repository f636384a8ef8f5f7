//! A plan as plain data: the Deployment's numbers, the limits, the strategies to try, and the scenario that all runs begin with.

use crate::given::{Room, StartUp};
use crate::map::Map;
use rollscope_playground::measure::Amounts;
use serde::{Deserialize, Serialize};

/// [`Plan::new`] makes one. It can be sent to other threads and workers.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Plan {
    /// `namespace/name`.
    pub key: String,
    pub replicas: u32,
    pub min_ready_seconds: u32,
    /// `None` if the Deployment has no progress deadline.
    pub deadline_seconds: Option<u32>,
    /// The start-up time and the time to terminate that the runs use.
    pub ready: StartUp,
    pub terminate_ms: u64,
    pub space: Space,
    /// The time that the CI job waits.
    pub timeout_ms: Option<u64>,
    /// The Pods that must stay available, at most `replicas`.
    pub needed: u32,
    pub map: Map,
    /// The runs of each strategy. They have the seeds from 1 to this number.
    pub runs: u32,
    /// Sentences about everything that was not given.
    pub assumptions: Vec<String>,
    /// Sentences about risks that the runs do not show.
    pub warnings: Vec<String>,
    /// The manifest's own values of `type`, `maxSurge` and `maxUnavailable`. Those that it leaves to their defaults are empty.
    pub(crate) written_lines: [String; 3],
    pub(crate) stage: Stage,
}

/// The room for the Deployment's Pods while the present version runs.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Space {
    /// The requests of one Pod.
    pub request: Amounts,
    /// The free room on each node that takes new Pods.
    pub free: Vec<Room>,
    /// The most Pods that find a node, the running ones included. `None` if nothing is known to limit them.
    pub room: Option<u32>,
}

/// The start of all runs.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct Stage {
    /// A scenario that brings up the present version, and ends when the rollout begins.
    pub(crate) scenario: String,
    /// False if the present version does not come up.
    pub(crate) is_up: bool,
    /// The name of the main container, and its two images.
    pub(crate) container: String,
    pub(crate) present_image: String,
    pub(crate) next_image: String,
    /// A manifest with the disruption budgets, which matter only to a drain.
    pub(crate) budgets: String,
    /// The node with the most Pods, and their number.
    pub(crate) fullest_node: Option<(String, u32)>,
}

impl Plan {
    pub fn namespace(&self) -> &str {
        self.key.split_once('/').map_or("", |(namespace, _)| namespace)
    }

    pub fn name(&self) -> &str {
        self.key.split_once('/').map_or("", |(_, name)| name)
    }

    /// Returns whether the runs of one plan are valid for the other, as when only the timeout differs.
    pub fn has_same_runs(&self, other: &Plan) -> bool {
        (&self.stage, &self.map, self.runs) == (&other.stage, &other.map, other.runs)
    }
}

impl Space {
    /// Returns how many more Pods fit into the free room of a node, by CPU and by memory. `None` where nothing limits them.
    pub fn places(&self, free: Room) -> [Option<u32>; 2] {
        [0, 1].map(|resource| Some(free.0[resource]?.checked_div(self.request[resource])?.clamp(0, i64::from(u16::MAX)) as u32))
    }

    /// Returns how many more Pods fit on all nodes. `None` if neither CPU nor memory limits them.
    pub fn all_places(&self) -> Option<u32> {
        self.free.iter().map(|free| self.places(*free).into_iter().flatten().min()).sum()
    }
}
