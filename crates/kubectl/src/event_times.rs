//! When and how often an Event occurred.
//!
//! Controllers and kubelets write `firstTimestamp`, `lastTimestamp` and `count`. The scheduler writes `eventTime`, and `series` for
//! repetitions.

use crate::fields::{exact_time, number, since_exact};
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;

/// Times are nanoseconds since the start of the simulation.
pub(crate) struct EventTimes {
    pub(crate) first: Option<i64>,
    pub(crate) last: Option<i64>,
    pub(crate) count: i64,
}

impl EventTimes {
    pub(crate) fn of(event: &Value) -> EventTimes {
        let first = exact_time(event, &["eventTime"]).or_else(|| exact_time(event, &["firstTimestamp"]));
        let last = exact_time(event, &["series", "lastObservedTime"]).or_else(|| exact_time(event, &["lastTimestamp"]));
        EventTimes { first, last: last.or(first), count: number(event, &["series", "count"]).max(number(event, &["count"])).max(1) }
    }

    /// Returns the time since the Event: `12s`, or `12s (x3 over 40s)` if it was repeated. Models `getInterval`.
    pub(crate) fn interval(&self, now: SimTime) -> String {
        let first = since_exact(self.first, now);
        if self.count > 1 { format!("{} (x{} over {first})", since_exact(self.last, now), self.count) } else { first }
    }
}
