//! The facts that the user knows besides the manifest, and how they are written: the flags of the command and the dials of the page.

use rollscope_api::hint::Hint;
use rollscope_api::limits::MAX_DESCRIBED_NODES;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_playground::scenario::parse_duration;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// The most runs of one strategy.
pub const MAX_RUNS: u32 = 200;
/// The longest time that can be given, and that a Pod may wait for anything.
pub(crate) const LONGEST: Duration = Duration::from_secs(24 * 3_600);
/// A million cores in thousandths, and a pebibyte. Sums over all nodes stay far from overflowing.
const MOST: [i64; 2] = [1_000_000_000, 1 << 50];

/// Whatever is `None` is measured from a dump, or else assumed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Given {
    pub ready: Option<StartUp>,
    pub terminate_ms: Option<u64>,
    pub nodes: Option<Nodes>,
    /// The room on each node while the present version runs.
    pub free: Room,
    pub timeout_ms: Option<u64>,
    pub available: Option<Needed>,
    pub replicas: Option<u32>,
    pub runs: Option<u32>,
}

/// The time from when a Pod gets a node until it is ready. All times between the two are equally likely.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct StartUp {
    pub shortest_ms: u64,
    pub longest_ms: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Nodes {
    pub count: u32,
    pub size: Room,
}

/// Thousandths of a core, and bytes. `None` means that there is enough.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Room(pub [Option<i64>; 2]);

/// The Pods that must be available at all times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum Needed {
    Pods(u32),
    /// Of the replicas, rounded up.
    Percent(u32),
}

/// Parses `30s`, `1m30s` or `5:00`, and returns milliseconds.
pub fn parse_span(text: &str) -> Result<u64, Hint> {
    let is_sixtieths = |part: &str| part.len() == 2 && part < "60";
    let duration = match text.trim().split(':').collect::<Vec<_>>()[..] {
        [whole] => parse_duration(&whole.replace(' ', "")),
        [minutes, seconds] if is_sixtieths(seconds) => parse_duration(&format!("{minutes}m{seconds}s")),
        [hours, minutes, seconds] if is_sixtieths(minutes) && is_sixtieths(seconds) => {
            parse_duration(&format!("{hours}h{minutes}m{seconds}s"))
        }
        _ => None,
    };
    match duration {
        Some(duration) if duration <= LONGEST => Ok(duration.as_millis() as u64),
        Some(_) => Err(Hint::new("want at most 24h", &[])),
        None => Err(Hint::new("want a time such as 30s, 5m or 5:00", &[])),
    }
}

impl StartUp {
    /// Parses `30s` or `25s..70s`.
    pub fn parse(text: &str) -> Result<StartUp, Hint> {
        let (shortest, longest) = text.split_once("..").unwrap_or((text, text));
        match (parse_span(shortest), parse_span(longest)) {
            (Ok(shortest_ms), Ok(longest_ms)) if shortest_ms <= longest_ms => Ok(StartUp { shortest_ms, longest_ms }),
            (Ok(_), Ok(_)) => Err(Hint::new("want the shorter time first", &[])),
            _ => Err(Hint::new("want a time up to 24h such as 30s, or a range such as 25s..70s", &[])),
        }
    }

    pub fn is_random(self) -> bool {
        self.shortest_ms < self.longest_ms
    }
}

impl Nodes {
    /// Parses `4` or `4x4cpu/8Gi`.
    pub fn parse(text: &str) -> Result<Nodes, Hint> {
        let (count, size) = text.split_once('x').map_or((text, None), |(count, size)| (count, Some(size)));
        let count = count.trim().parse().ok().filter(|count| (1..=MAX_DESCRIBED_NODES).contains(count));
        let count = count.ok_or_else(|| Hint::new("want 1 to {} nodes, such as 4 or 4x4cpu/8Gi", &[&MAX_DESCRIBED_NODES]))?;
        let size = size.map(Room::parse).transpose()?.unwrap_or_default();
        if size.0.contains(&Some(0)) { Err(Hint::new("want a size above 0", &[])) } else { Ok(Nodes { count, size }) }
    }
}

impl Room {
    /// Parses `0.9cpu/2Gi`, `900m/2Gi`, or one of the two parts.
    pub fn parse(text: &str) -> Result<Room, Hint> {
        let mut room = Room::default();
        for part in text.to_string().replace(' ', "").replace("CPU", "cpu").split('/') {
            // A bare number is far more likely to mean cores than bytes.
            let is_cpu = part.ends_with(|c: char| c.is_ascii_digit() || c == 'm') || part.ends_with("cpu");
            let amount = Quantity::parse(part.strip_suffix("cpu").unwrap_or(part)).ok().filter(|_| part.contains(char::is_numeric));
            let resource = usize::from(!is_cpu);
            let amount = amount.filter(|amount| amount.sign() >= 0 && *amount <= Quantity::new(MOST[resource], Format::DecimalSI));
            let amount = amount.map(|amount| if is_cpu { amount.milli_value() } else { amount.value() });
            match amount.filter(|amount| (0..=MOST[resource]).contains(amount) && room.0[resource].is_none()) {
                Some(amount) => room.0[resource] = Some(amount),
                None => return Err(Hint::new("want CPU and memory such as 0.9cpu/2Gi, or one of them", &[])),
            }
        }
        Ok(room)
    }

    pub fn is_known(self) -> bool {
        self != Room::default()
    }

    pub fn exceeds(self, other: Room) -> bool {
        self.0.into_iter().zip(other.0).any(|amounts| matches!(amounts, (Some(own), Some(other)) if own > other))
    }
}

impl Needed {
    /// Parses `10` or `80%`.
    pub fn parse(text: &str) -> Result<Needed, Hint> {
        let needed = match text.trim().strip_suffix('%') {
            Some(percent) => percent.trim().parse().ok().filter(|percent| *percent <= 100).map(Needed::Percent),
            None => text.trim().parse().ok().map(Needed::Pods),
        };
        needed.ok_or_else(|| Hint::new("want a number of Pods such as 10, or a percentage such as 80%", &[]))
    }

    pub fn pods(self, replicas: u32) -> u32 {
        match self {
            Needed::Pods(pods) => pods,
            Needed::Percent(percent) => (u64::from(replicas) * u64::from(percent)).div_ceil(100) as u32,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_need_a_unit_or_a_colon() {
        let cases = [("30s", Some(30_000)), ("1m 30s", Some(90_000)), ("5:00", Some(300_000)), ("1:00:01", Some(3_601_000))];
        for (text, expected) in cases.into_iter().chain(["30", "", "5:60", "5:0", "-1s", "25h"].map(|text| (text, None))) {
            assert_eq!(parse_span(text).ok(), expected, "{text}");
        }
        assert_eq!(StartUp::parse("25s..70s"), Ok(StartUp { shortest_ms: 25_000, longest_ms: 70_000 }));
        assert!(["70s..25s", "..", "25..70s"].iter().all(|text| StartUp::parse(text).is_err()));
    }

    #[test]
    fn room_is_cpu_and_memory_in_any_order() {
        let both = Some(Room([Some(900), Some(2 << 30)]));
        let cases = [("0.9cpu/2Gi", both), ("2Gi/900m", both), ("0.9 CPU / 2 Gi", both), ("0", Some(Room([Some(0), None])))];
        for (text, expected) in cases.into_iter().chain(["", "cpu", "Gi", "1/2", "-1cpu", "2GB", "9E", "1e30"].map(|text| (text, None))) {
            assert_eq!(Room::parse(text).ok(), expected, "{text}");
        }
        assert_eq!(Nodes::parse("4x0.9cpu/2Gi").ok(), both.map(|size| Nodes { count: 4, size }));
        assert!(["0", "101", "4x", "x4cpu", "4x0cpu"].iter().all(|text| Nodes::parse(text).is_err()));
    }

    #[test]
    fn a_percentage_of_the_replicas_is_rounded_up() {
        assert_eq!(Needed::parse("80%").map(|needed| needed.pods(12)), Ok(10));
        assert!(["101%", "-1", "most"].iter().all(|text| Needed::parse(text).is_err()));
    }
}
