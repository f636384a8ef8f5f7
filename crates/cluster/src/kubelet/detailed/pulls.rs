//! The images on each node, which pulls one at a time in order of arrival.

use crate::kubelet::ImageBehaviour;
use crate::time::SimTime;
use ecow::EcoString;
use std::collections::BTreeMap;
use std::time::Duration;

/// The time to learn that an image does not exist, or that the node has its latest version.
const LOOKUP: Duration = Duration::from_secs(1);

#[derive(Clone, Debug, Default)]
pub(super) struct Pulls {
    /// When the last pull of each node ends.
    busy_until: BTreeMap<EcoString, SimTime>,
    /// When an image arrived or arrives on a node, by node and image.
    arrivals: BTreeMap<(EcoString, EcoString), SimTime>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Pull {
    pub(super) requested: SimTime,
    pub(super) begins: SimTime,
    pub(super) ends: SimTime,
    pub(super) fails: bool,
}

impl Pulls {
    /// An image that says nothing about pulling is on every node.
    pub(super) fn is_present(&self, place: &(EcoString, EcoString), image: &ImageBehaviour, now: SimTime) -> bool {
        (image.pull.is_none() && !image.pull_fails) || self.arrivals.get(place).is_some_and(|&arrival| arrival <= now)
    }

    /// Queues a pull. `place` is the node and the name of the image.
    pub(super) fn request(&mut self, place: (EcoString, EcoString), image: &ImageBehaviour, now: SimTime) -> Pull {
        let busy_until = self.busy_until.entry(place.0.clone()).or_default();
        let (begins, fails) = (now.max(*busy_until), image.pull_fails);
        *busy_until = begins + image.pull.filter(|_| !fails && !self.arrivals.contains_key(&place)).unwrap_or(LOOKUP);
        if !fails {
            self.arrivals.entry(place).or_insert(*busy_until);
        }
        Pull { requested: now, begins, ends: *busy_until, fails }
    }
}
