//! Virtual time, the only clock of a cluster.

use rollscope_api::meta::ObjectMeta;
use rollscope_api::release::{Fact, Release};
use rollscope_api::time::{Time, ZERO};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::Add;
use std::time::Duration;

/// A moment of virtual time, in nanoseconds since 2000-01-01T00:00:00Z.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
pub struct SimTime(pub u64);

impl SimTime {
    pub const START: SimTime = SimTime(0);
    /// Sums of times stop here.
    pub const NEVER: SimTime = SimTime(u64::MAX);

    pub fn from_millis(milliseconds: u64) -> SimTime {
        SimTime(milliseconds * 1_000_000)
    }

    /// Returns milliseconds since the start, rounded down.
    pub fn millis(self) -> u64 {
        self.0 / 1_000_000
    }

    /// Returns seconds since the start, rounded down.
    pub fn seconds(self) -> u64 {
        self.0 / 1_000_000_000
    }

    /// Returns the nanoseconds since the last whole second.
    pub fn nanos(self) -> u32 {
        (self.0 % 1_000_000_000) as u32
    }

    /// Rounds to microseconds.
    pub fn rounded(self) -> SimTime {
        SimTime(self.0.saturating_add(500) / 1_000 * 1_000)
    }

    /// Keeps the nanoseconds by which older ReplicaSet controllers come back late (`replica_set/availability.rs`) out of the times of Pods.
    pub(crate) fn on_the_dot(self, release: Release) -> SimTime {
        if release.has(Fact::AvailableToTheSecond) { self } else { self.rounded() }
    }

    /// Converts to an API timestamp, which has whole seconds.
    pub fn api(self) -> Time {
        Time(ZERO.0 + self.seconds() as i64)
    }

    /// Converts from an API timestamp. Times before the start become the start.
    pub fn from_api(time: Time) -> SimTime {
        SimTime(u64::try_from(time.since_zero()).unwrap_or(0).saturating_mul(1_000_000_000))
    }

    /// Sets the creation time of a new object to this moment.
    pub(crate) fn stamp_creation(self, metadata: &mut ObjectMeta) {
        metadata.creation_timestamp = Some(self.api());
        metadata.creation_nanos = self.nanos();
    }

    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later than `self`.
    pub fn since(self, earlier: SimTime) -> Duration {
        Duration::from_nanos(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Duration> for SimTime {
    type Output = SimTime;

    fn add(self, duration: Duration) -> SimTime {
        SimTime(self.0.saturating_add(u64::try_from(duration.as_nanos()).unwrap_or(u64::MAX)))
    }
}

impl fmt::Display for SimTime {
    /// Writes seconds since the start, with as many decimals as needed: `12`, `12.005`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, fraction) = (self.seconds(), self.0 % 1_000_000_000);
        if fraction == 0 {
            return write!(f, "{whole}");
        }
        let digits = format!("{fraction:09}");
        write!(f, "{whole}.{}", digits.trim_end_matches('0'))
    }
}
