//! A queue of timed entries.

use crate::time::SimTime;
use std::collections::BTreeMap;

/// Entries in the order (time, rank, insertion).
#[derive(Clone, Debug)]
pub(crate) struct TimerQueue<T> {
    entries: BTreeMap<(SimTime, i64, u64), T>,
    scheduled: u64,
}

impl<T> Default for TimerQueue<T> {
    fn default() -> TimerQueue<T> {
        TimerQueue { entries: BTreeMap::new(), scheduled: 0 }
    }
}

impl<T> TimerQueue<T> {
    pub(crate) fn schedule(&mut self, at: SimTime, rank: i64, entry: T) {
        self.scheduled += 1;
        self.entries.insert((at, rank, self.scheduled), entry);
    }

    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.entries.first_key_value().map(|(&(at, ..), _)| at)
    }

    /// Removes the first entry if it is due, and returns it with its place in the order.
    pub(crate) fn pop_due(&mut self, now: SimTime) -> Option<((SimTime, i64, u64), T)> {
        self.entries.first_entry().filter(|first| first.key().0 <= now).map(|first| first.remove_entry())
    }

    /// Puts back entries that `pop_due` removed, in their old places.
    pub(crate) fn restore(&mut self, entries: impl IntoIterator<Item = ((SimTime, i64, u64), T)>) {
        self.entries.extend(entries);
    }

    pub(crate) fn cancel(&mut self, is_cancelled: impl Fn(&T) -> bool) {
        self.entries.retain(|_, entry| !is_cancelled(entry));
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (SimTime, &T)> {
        self.entries.iter().map(|(&(at, ..), entry)| (at, entry))
    }
}
