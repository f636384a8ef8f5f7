//! The waits of a kubelet between attempts to start a container or to pull its image.

use std::time::Duration;

pub(super) const FIRST: Duration = Duration::from_secs(10);
const LONGEST: Duration = Duration::from_secs(300);
/// A run of this length resets the back-off.
pub(super) const LONG_RUN: Duration = Duration::from_secs(600);

/// Returns 10, 20, 40, 80, 160, 300, 300 s.
pub(super) fn next(wait: Duration) -> Duration {
    (wait * 2).clamp(FIRST, LONGEST)
}

/// Formats milliseconds as Go does: `500ms`, `10s`, `1m20.5s`, `1h0m0s`.
pub(super) fn go_duration(duration: Duration) -> String {
    let (minutes, fraction) = (duration.as_secs() / 60, format!(".{:03}", duration.subsec_millis()));
    let seconds = format!("{}{}s", duration.as_secs() % 60, fraction.trim_end_matches('0').trim_end_matches('.'));
    match (duration.as_millis(), minutes) {
        (milliseconds @ 1..1_000, _) => format!("{milliseconds}ms"),
        (_, 0) => seconds,
        (_, 1..60) => format!("{minutes}m{seconds}"),
        _ => format!("{}h{}m{seconds}", minutes / 60, minutes % 60),
    }
}
