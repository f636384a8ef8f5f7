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

    pub fn longest(&self) -> Duration {
        match self {
            Delay::InTurn(list) => list.iter().max().copied().unwrap_or_default(),
            Delay::Range(_, to) => *to,
        }
    }

    pub fn longer_by(self, more: Duration) -> Delay {
        match self {
            Delay::InTurn(list) => Delay::InTurn(list.into_iter().map(|delay| delay + more).collect()),
            Delay::Range(from, to) => Delay::Range(from + more, to + more),
        }
    }
}

/// By default, containers become ready after 1 s and take 1 s to terminate.
///
/// The simple kubelet counts `start` and `ready` from the binding of the Pod. The detailed one counts them from when it begins to create the
/// container, and only it knows `pull`, `exit`, `hangs` and `needs_lock`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageBehaviour {
    /// The time until a container runs. `None` means 1 s for the detailed kubelet, and once it is ready for the simple one.
    pub start: Option<Delay>,
    /// The time until the application answers. `None` means never.
    pub ready: Option<Delay>,
    /// The application only answers once no older Pod of its Deployment runs, as if it needed a leader's lock.
    pub needs_lock: bool,
    /// The time that a node needs to download the image. `None` means that every node has it.
    pub pull: Option<Duration>,
    pub pull_fails: bool,
    /// The time from each start until a container exits. `None` means never.
    pub crash: Option<Duration>,
    /// How it exits then.
    pub exit: Exit,
    pub hangs: Option<Hang>,
    /// The time from SIGTERM until a container exits. `Duration::MAX` means that it ignores the signal.
    pub terminate: Duration,
    pub warm_up: Option<WarmUp>,
    /// The memory that a Pod with this main image uses, always the same.
    pub memory_bytes: i64,
    /// `ready` was measured on real Pods, from their binding on. It includes their probes, so these pass and do not add to it.
    pub is_observed: bool,
}

/// CPU that a Pod uses besides its load, from the start of each run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WarmUp {
    pub cpu_millis: i64,
    pub lasts: Duration,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    Completed,
    Error,
    OutOfMemory,
    /// It did not exit within its grace period.
    Killed,
}

/// A time in which an application listens but does not answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hang {
    /// Counted from when the container runs.
    pub after: Duration,
    /// `None` means until the container exits.
    pub lasts: Option<Duration>,
}

impl Exit {
    pub fn code_and_reason(self) -> (i32, &'static str) {
        match self {
            Exit::Completed => (0, "Completed"),
            Exit::Error => (1, "Error"),
            Exit::OutOfMemory => (137, "OOMKilled"),
            Exit::Killed => (137, "Error"),
        }
    }
}

impl ImageBehaviour {
    /// Returns whether the containers become ready, and stay so.
    pub fn works(&self) -> bool {
        !self.pull_fails && self.crash.is_none() && self.ready.is_some() && self.hangs.is_none()
    }
}

impl Default for ImageBehaviour {
    fn default() -> ImageBehaviour {
        let (second, exit) = (Duration::from_secs(1), Exit::Error);
        let (start, needs_lock, pull, pull_fails, crash, hangs) = Default::default();
        ImageBehaviour {
            start,
            ready: Some(Delay::InTurn(vec![second])),
            needs_lock,
            pull,
            pull_fails,
            crash,
            exit,
            hangs,
            terminate: second,
            warm_up: None,
            memory_bytes: 0,
            is_observed: false,
        }
    }
}
