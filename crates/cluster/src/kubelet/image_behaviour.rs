//! How the containers of an image behave.

use crate::random::Random;
use std::time::Duration;

/// A delay that may differ from Pod to Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Delay {
    /// The k-th Pod uses the entry at k modulo the length: with `[2s, 5s, 9s]`, Pod 4 takes 5 s. Never empty.
    InTurn(Vec<Duration>),
    /// A random number of whole milliseconds between the two.
    Range(Duration, Duration),
}

impl Delay {
    /// Returns the delay of the k-th Pod, counted from 0.
    pub fn for_pod(&self, k: u64, random: &mut Random) -> Duration {
        match self {
            Delay::InTurn(list) => list[(k % list.len() as u64) as usize],
            Delay::Range(from, to) => {
                let width = to.saturating_sub(*from).as_millis() as u64 + 1;
                *from + Duration::from_millis(random.below(width))
            }
        }
    }

    pub fn longer_by(self, more: Duration) -> Delay {
        match self {
            Delay::InTurn(list) => Delay::InTurn(list.into_iter().map(|delay| delay + more).collect()),
            Delay::Range(from, to) => Delay::Range(from + more, to + more),
        }
    }
}

/// By default, containers become ready 1 s after binding and take 1 s to terminate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageBehaviour {
    /// The time from binding until the containers run. `None` means that they run once they are ready.
    pub start: Option<Delay>,
    /// The time from binding until the containers are ready. `None` means never.
    pub ready: Option<Delay>,
    pub pull_fails: bool,
    /// The time from each start until the containers exit with code 1. `None` means never.
    pub crash: Option<Duration>,
    /// The time from deletion until the Pod is removed, unless its grace period is shorter.
    pub terminate: Duration,
}

impl ImageBehaviour {
    /// Returns whether the containers become ready, and stay so.
    pub fn works(&self) -> bool {
        !self.pull_fails && self.crash.is_none() && self.ready.is_some()
    }
}

impl Default for ImageBehaviour {
    fn default() -> ImageBehaviour {
        let second = Duration::from_secs(1);
        ImageBehaviour { start: None, ready: Some(Delay::InTurn(vec![second])), pull_fails: false, crash: None, terminate: second }
    }
}
