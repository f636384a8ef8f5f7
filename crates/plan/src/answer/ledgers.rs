//! The sums behind an answer, which a reader can check by hand.

use crate::format::{cpu_text, memory_text, seconds_text, span};
use crate::plan::{Plan, Space};
use crate::survey::Survey;
use rollscope_words::Language;

const AMOUNT_TEXTS: [fn(i64) -> String; 2] = [cpu_text, memory_text];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ledger {
    pub title: String,
    /// The last one is the result.
    pub rows: Vec<LedgerRow>,
    pub note: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LedgerRow {
    pub label: &'static str,
    pub sum: String,
    pub result: String,
}

fn row(label: &'static str, sum: impl Into<String>, result: impl ToString) -> LedgerRow {
    LedgerRow { label, sum: sum.into(), result: result.to_string() }
}

/// Returns the sums for the time that a strategy takes and for the room, as far as they apply.
pub fn ledgers(survey: &Survey, strategy: usize, language: Language) -> Vec<Ledger> {
    let (plan, takes_ms) = (&survey.plan, survey.tallies[strategy].takes_ms());
    let time = takes_ms.map(|takes_ms| match plan.map.strategies[strategy].pods() {
        Some(bounds) => rolling_time(plan, bounds, takes_ms, language),
        None => recreate_time(plan, takes_ms, language),
    });
    let room = plan.space.room.and_then(|room| match plan.space.all_places()? {
        0 => shortage(&plan.space, language),
        places => Some(places_ledger(&plan.space, places, room.saturating_sub(plan.replicas), language)),
    });
    time.into_iter().chain(room).filter(|_| plan.replicas > 0).collect()
}

/// With 12 replicas, maxSurge 4, room for 3 more and maxUnavailable 2, Pods start 3 + 2 at a time, which takes 3 waves.
fn rolling_time(plan: &Plan, (surge, unavailable): (u32, u32), takes_ms: u64, language: Language) -> Ledger {
    let (ready, replicas) = (plan.ready, plan.replicas.max(1));
    let spare = plan.space.room.map_or(u32::MAX, |room| room.saturating_sub(replicas));
    let (mean_ms, at_once) = ((ready.shortest_ms + ready.longest_ms) / 2, surge.min(spare).saturating_add(unavailable).clamp(1, replicas));
    let (wave_ms, waves) = (mean_ms + u64::from(plan.min_ready_seconds) * 1_000, replicas.div_ceil(at_once));
    let mut rows = vec![match ready.is_random() {
        true => {
            let sum = format!("({} + {}) ÷ 2", seconds_text(ready.shortest_ms), seconds_text(ready.longest_ms));
            row(language.word("Ready after, on average"), sum, seconds_text(mean_ms))
        }
        false => row(language.word("Ready after"), "", seconds_text(mean_ms)),
    }];
    rows.extend(
        (plan.min_ready_seconds > 0).then(|| row(language.word("Then available after"), "minReadySeconds", plan.min_ready_seconds)),
    );
    let surge_text = if spare < surge { format!("min({surge}, {spare})") } else { surge.to_string() };
    rows.push(row(language.word("Waves"), format!("⌈{replicas} ÷ ({surge_text} + {unavailable})⌉"), waves));
    let sum_ms = wave_ms.saturating_mul(waves.into());
    rows.push(row(language.word("In all"), format!("{waves} × {} s", seconds_text(wave_ms)), span(sum_ms)));
    // An old Pod keeps its place while it terminates.
    let lacks_room = u64::from(spare) < (2 * u64::from(at_once)).min(replicas.into());
    let note = match takes_ms.abs_diff(sum_ms) * 20 > sum_ms {
        true if lacks_room && takes_ms > sum_ms => {
            Some(language.word("New Pods also wait for the places of old ones that are still ending."))
        }
        true if ready.is_random() && at_once == 1 => None,
        true if ready.is_random() => Some(language.word("The waves overlap, and the slowest Pod decides the end.")),
        true => Some(language.word("The sum leaves out the waits for room, volumes and probes.")),
        false => None,
    };
    Ledger { title: language.say("Why {}?", &[&span(takes_ms)]), rows, note: note.map(str::to_string) }
}

/// The slowest of n Pods takes about n ÷ (n + 1) of the range.
fn recreate_time(plan: &Plan, takes_ms: u64, language: Language) -> Ledger {
    let (ready, replicas) = (plan.ready, u64::from(plan.replicas));
    let slowest_ms = (ready.shortest_ms + (ready.longest_ms - ready.shortest_ms) * replicas / (replicas + 1)) / 100 * 100;
    let parts = [plan.terminate_ms, slowest_ms, u64::from(plan.min_ready_seconds) * 1_000];
    let [ending, starting, waiting] = parts.map(seconds_text);
    let rows = vec![
        row(language.word("Old Pods end"), "", &ending),
        row(language.word("The slowest is ready after"), "", &starting),
        row(language.word("Then available after"), "minReadySeconds", &waiting),
        row(language.word("In all"), format!("{ending} + {starting} + {waiting} s"), span(parts.iter().sum())),
    ];
    Ledger { title: language.say("Why {}?", &[&span(takes_ms)]), rows, note: None }
}

/// `spare` is less than `places` if something besides CPU and memory limits the Pods.
fn places_ledger(space: &Space, places: u32, spare: u32, language: Language) -> Ledger {
    let (first, nodes) = (space.free[0], space.free.len());
    let mut rows = Vec::new();
    if space.free.iter().all(|free| *free == first) {
        for (resource, label) in [language.word("By CPU, on a node"), language.word("By memory")].into_iter().enumerate() {
            let text = AMOUNT_TEXTS[resource];
            let known = first.0[resource].zip(space.places(first)[resource]);
            rows.extend(known.map(|(free, places)| row(label, format!("{} ÷ {}", text(free), text(space.request[resource])), places)));
        }
        rows.push(row(language.word("On all nodes"), format!("{nodes} × {}", places as usize / nodes), places));
    } else {
        let each = space.free.iter().filter_map(|free| space.places(*free).into_iter().flatten().min());
        let each: Vec<String> = each.map(|places| places.to_string()).collect();
        rows.push(row(language.word("On all nodes"), if nodes <= 8 { each.join(" + ") } else { String::new() }, places));
    }
    rows.extend((spare < places).then(|| row(language.word("Within quotas and scheduling rules"), "", spare)));
    let note = language.word("A Pod does not stretch over nodes, so what is left on each helps nobody.").to_string();
    Ledger { title: language.say("Why room for {} more?", &[&spare]), rows, note: (nodes > 1 && spare == places).then_some(note) }
}

/// Compares a Pod with the node that has the most of the resource that all nodes lack.
fn shortage(space: &Space, language: Language) -> Option<Ledger> {
    let emptiest = |resource: usize| space.free.iter().filter_map(|free| free.0[resource]).max();
    let (resource, free) =
        (0..2).find_map(|resource| Some((resource, emptiest(resource).filter(|free| *free < space.request[resource])?)))?;
    let (name, text) = (["cpu", "memory"][resource], AMOUNT_TEXTS[resource]);
    let request = space.request[resource];
    let rows = vec![
        row(language.word("A Pod requests"), format!("requests.{name}"), text(request)),
        row(language.word("Free on the emptiest node"), "allocatable − requests", text(free)),
        row(language.word("Missing"), format!("{} − {}", text(request), text(free)), text(request - free)),
    ];
    Some(Ledger { title: language.word("Why no room for one more Pod?").to_string(), rows, note: None })
}
