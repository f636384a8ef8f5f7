//! The Events FailedScheduling, which are counted in series.
//!
//! Refusals make one Event if nothing was written to the Pod between them. The second one is shown at once; later ones only when the series
//! has ended, or every half hour. Corresponds to the broadcaster of k8s.io/client-go/tools/events.

use crate::apiserver::clients::{Reason, SchedulerClient};
use crate::apiserver::store::Key;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::pod::Pod;
use std::collections::BTreeMap;
use std::time::Duration;

/// A series ends when it has not been repeated for longer than this. That is checked at its multiples.
const END_SECONDS: u64 = 6 * 60;
const REFRESH_SECONDS: u64 = 30 * 60;

#[derive(Clone, Debug, Default)]
pub(super) struct RefusalEvents {
    /// By the resource version of the Pod.
    series: BTreeMap<u64, Series>,
    next_check: Option<SimTime>,
}

#[derive(Clone, Debug)]
struct Series {
    event: Key,
    count: i32,
    last: SimTime,
}

impl RefusalEvents {
    /// Expects the Pod as it was when it was tried.
    pub(super) fn record(&mut self, pod: &Pod, message: EcoString, client: &mut SchedulerClient<'_>) {
        let now = client.now();
        let first = || Series { event: client.record(pod, Reason::Warning("FailedScheduling"), message), count: 0, last: now };
        let series = self.series.entry(pod.metadata.resource_version).or_insert_with(first);
        (series.count, series.last) = (series.count + 1, now);
        if series.count == 2 {
            client.update_series(&series.event, series.count, now);
        }
        self.next_check.get_or_insert(check_after(now));
    }

    pub(super) fn next_due(&self) -> Option<SimTime> {
        self.next_check
    }

    /// Returns whether it may have written an Event.
    pub(super) fn run_timers(&mut self, client: &mut SchedulerClient<'_>) -> bool {
        let now = client.now();
        if self.next_check.is_none_or(|check| now < check) {
            return false;
        }
        let mut has_written = false;
        self.series.retain(|_, series| {
            let has_ended = now.since(series.last) > Duration::from_secs(END_SECONDS);
            if series.count > 2 && (has_ended || now.seconds().is_multiple_of(REFRESH_SECONDS)) {
                client.update_series(&series.event, series.count, series.last);
                has_written = true;
            }
            !has_ended
        });
        self.next_check = (!self.series.is_empty()).then(|| check_after(now));
        has_written
    }
}

fn check_after(now: SimTime) -> SimTime {
    SimTime::from_millis((now.seconds() / END_SECONDS + 1) * END_SECONDS * 1_000)
}
