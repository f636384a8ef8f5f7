//! The dials of a plan: what each shows, and what dragging or typing makes of the given facts.

use crate::words::{language, t, tf};
use rollscope_api::hint::Hint;
use rollscope_plan::{Given, Needed, Nodes, Plan, Room, StartUp, cpu_text, memory_text, parse_span, span};
use rollscope_playground::view::decimal;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dial {
    Ready,
    Terminate,
    Nodes,
    Free,
    Timeout,
    Needed,
}

/// A handle of a dial. Its unit is a second, a node, a tenth of a core or a Pod.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Slider {
    pub label: &'static str,
    pub value: u32,
    pub range: (u32, u32),
    pub step: u32,
}

impl Dial {
    pub(crate) const ALL: [Dial; 6] = [Dial::Ready, Dial::Terminate, Dial::Nodes, Dial::Free, Dial::Timeout, Dial::Needed];

    pub(crate) fn label(self) -> &'static str {
        match self {
            Dial::Ready => t("A Pod is ready after"),
            Dial::Terminate => t("An old Pod takes to end"),
            Dial::Nodes => t("Nodes"),
            Dial::Free => t("Free on each"),
            Dial::Timeout => t("The CI job waits"),
            Dial::Needed => t("Needed at all times"),
        }
    }

    /// Returns the value as it can be typed. `None` if it is not given.
    pub(crate) fn text(self, given: &Given) -> Option<String> {
        let seconds = |milliseconds: u64| decimal(milliseconds as f64 / 1e3).replace(',', "");
        let room = |Room([cpu, memory]): Room| {
            let parts = [cpu.map(|cpu| cpu_text(cpu) + " CPU"), memory.map(memory_text)];
            Some(parts.into_iter().flatten().collect::<Vec<_>>().join(" / ")).filter(|text| !text.is_empty())
        };
        Some(match self {
            Dial::Ready if given.ready?.is_random() => {
                format!("{}–{} s", seconds(given.ready?.shortest_ms), seconds(given.ready?.longest_ms))
            }
            Dial::Ready => seconds(given.ready?.longest_ms) + " s",
            Dial::Terminate => seconds(given.terminate_ms?) + " s",
            Dial::Nodes => {
                [Some(given.nodes?.count.to_string()), room(given.nodes?.size)].into_iter().flatten().collect::<Vec<_>>().join(" × ")
            }
            Dial::Free => room(given.free)?,
            Dial::Timeout => span(given.timeout_ms?),
            Dial::Needed => match given.available? {
                Needed::Pods(pods) => pods.to_string(),
                Needed::Percent(percent) => format!("{percent}%"),
            },
        })
    }

    /// Returns what the plan uses if the dial is not set.
    pub(crate) fn placeholder(self, plan: &Plan) -> String {
        match (self.text(&in_effect(&Given::default(), plan)), self) {
            (Some(text), _) => tf("assumed {}", &[&text]),
            (None, Dial::Timeout) => t("no limit").to_string(),
            (None, _) if plan.space.free.iter().any(|free| free.is_known()) => t("differs by node").to_string(),
            (None, _) => t("assumed enough").to_string(),
        }
    }

    pub(crate) fn sliders(self, given: &Given, plan: Option<&Plan>) -> Vec<Slider> {
        let given = plan.map_or(*given, |plan| in_effect(given, plan));
        let slider = |label, value: Option<u64>, range: (u32, u32), step| Slider {
            label,
            value: value.map_or(range.1, |value| value.min(range.1.into()) as u32),
            range,
            step,
        };
        let (ready, replicas) = (given.ready.unwrap_or(StartUp { shortest_ms: 0, longest_ms: 0 }), plan.map_or(0, |plan| plan.replicas));
        match self {
            Dial::Ready => vec![
                slider(t("Start-up, shortest"), Some(ready.shortest_ms / 1_000), (0, 300), 1),
                slider(t("Start-up, longest"), Some(ready.longest_ms / 1_000), (0, 300), 1),
            ],
            Dial::Terminate => vec![slider(t("Time to terminate"), given.terminate_ms.map(|ms| ms / 1_000), (0, 120), 1)],
            Dial::Nodes => vec![slider(t("Number of nodes"), given.nodes.map(|nodes| nodes.count.into()), (1, 30), 1)],
            Dial::Free => vec![slider(t("Free CPU on each node"), given.free.0[0].map(|cpu| cpu.unsigned_abs() / 100), (0, 40), 1)],
            Dial::Timeout => vec![slider(t("Timeout of the CI job"), given.timeout_ms.map(|ms| ms / 1_000), (10, 1_800), 10)],
            Dial::Needed => vec![slider(t("Pods needed"), given.available.map(|needed| needed.pods(replicas).into()), (0, replicas), 1)],
        }
    }

    /// Moves the handle with this index. One of the start-up times pushes the other along.
    pub(crate) fn drag(self, handle: usize, value: u32, given: &mut Given, plan: Option<&Plan>) {
        let milliseconds = u64::from(value) * 1_000;
        match self {
            Dial::Ready => {
                let StartUp { shortest_ms, longest_ms } =
                    given.ready.or(plan.map(|plan| plan.ready)).unwrap_or(StartUp { shortest_ms: milliseconds, longest_ms: milliseconds });
                given.ready = Some(match handle {
                    0 => StartUp { shortest_ms: milliseconds, longest_ms: longest_ms.max(milliseconds) },
                    _ => StartUp { shortest_ms: shortest_ms.min(milliseconds), longest_ms: milliseconds },
                });
            }
            Dial::Terminate => given.terminate_ms = Some(milliseconds),
            Dial::Nodes => given.nodes = Some(Nodes { count: value.max(1), size: given.nodes.map(|nodes| nodes.size).unwrap_or_default() }),
            Dial::Free => given.free.0[0] = Some(i64::from(value) * 100),
            Dial::Timeout => given.timeout_ms = Some(milliseconds),
            Dial::Needed => given.available = Some(Needed::Pods(value)),
        }
    }

    /// Takes a typed value. An empty text leaves it to be measured or assumed.
    pub(crate) fn enter(self, text: &str, given: &mut Given) -> Result<(), String> {
        fn parsed<T>(text: &str, parse: fn(&str) -> Result<T, Hint>) -> Result<Option<T>, String> {
            (!text.is_empty()).then(|| parse(text).map_err(|hint| language().translate(&hint))).transpose()
        }
        let text = text.trim();
        match self {
            Dial::Ready => given.ready = parsed(&with_seconds(text), StartUp::parse)?,
            Dial::Terminate => given.terminate_ms = parsed(&with_seconds(text), parse_span)?,
            Dial::Nodes => given.nodes = parsed(&text.replace('×', "x"), Nodes::parse)?,
            Dial::Free => given.free = parsed(text, Room::parse)?.unwrap_or_default(),
            Dial::Timeout => given.timeout_ms = parsed(&with_seconds(text), parse_span)?.filter(|timeout_ms| *timeout_ms > 0),
            Dial::Needed => given.available = parsed(text, Needed::parse)?,
        }
        Ok(())
    }
}

/// Fills what is not given with the values of a plan.
fn in_effect(given: &Given, plan: &Plan) -> Given {
    let free = &plan.space.free;
    let common = free.first().copied().filter(|first| free.iter().all(|other| other == first)).unwrap_or_default();
    Given {
        ready: given.ready.or(Some(plan.ready)),
        terminate_ms: given.terminate_ms.or(Some(plan.terminate_ms)),
        nodes: given.nodes.or(Some(Nodes { count: free.len() as u32, size: Room::default() })),
        free: if given.free.is_known() { given.free } else { common },
        available: given.available.or(Some(Needed::Pods(plan.needed))),
        ..*given
    }
}

/// Turns `25–70 s` into `25s..70s`. A number without a unit has that of the last one, or else means seconds.
fn with_seconds(text: &str) -> String {
    let text = text.replace(['–', '~'], "..").replace(' ', "").replace('秒', "s").replace("min", "m");
    let text = if text.starts_with('-') { text } else { text.replace('-', "..") };
    let unit = Some(text.trim_start_matches(|c: char| !c.is_alphabetic())).filter(|unit| ["m", "h"].contains(unit)).unwrap_or("s");
    let with_unit = |part: &str| if part.parse::<f64>().is_ok() { format!("{part}{unit}") } else { part.to_string() };
    text.split("..").map(with_unit).collect::<Vec<_>>().join("..")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dial_reads_what_it_shows_and_what_people_type() {
        let cases = [
            (Dial::Ready, "25-70", "25–70 s"),
            (Dial::Ready, "1–2 min", "60–120 s"),
            (Dial::Ready, "1200", "1200 s"),
            (Dial::Terminate, "1m", "60 s"),
            (Dial::Nodes, "4x4cpu/8Gi", "4 × 4 CPU / 8Gi"),
            (Dial::Free, "900m/1536Mi", "0.9 CPU / 1.5Gi"),
            (Dial::Timeout, "300", "5:00"),
            (Dial::Needed, "80 %", "80%"),
        ];
        for (dial, typed, shown) in cases {
            let (mut given, mut again) = (Given::default(), Given::default());
            assert_eq!((dial.enter(typed, &mut given), dial.enter(shown, &mut again)), (Ok(()), Ok(())), "{typed}");
            assert_eq!((dial.text(&given).as_deref(), again), (Some(shown), given));
            assert!(dial.enter("-5", &mut given).is_err(), "{dial:?}");
            assert_eq!((dial.enter(" ", &mut given), given), (Ok(()), Given::default()));
        }
    }
}
