//! The four gauges of a strategy: a value each, against its bound.

use crate::format::{cpu_text, memory_text, span, whole_seconds};
use crate::map::Map;
use crate::plan::Plan;
use crate::survey::{Breach, Survey, Tally};
use rollscope_playground::view::pod_count;
use rollscope_words::Language;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gauge {
    /// `11:34`
    pub value: String,
    /// `to complete`
    pub label: &'static str,
    /// The difference from the bound: `6:34 over the CI job`.
    pub verdict: String,
    pub detail: String,
    pub is_bad: bool,
    /// The value and the end of the scale, in seconds or in Pods.
    pub number: u64,
    pub end: u64,
    pub bound: Option<Mark>,
}

/// A bound on the scale of a gauge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub at: u64,
    pub text: String,
    /// Less is forbidden, not more.
    pub is_floor: bool,
}

/// Returns the gauges for time, available Pods, room and progress. `None` unless all runs of the strategy complete.
pub fn gauges(survey: &Survey, strategy: usize, language: Language) -> Option<[Gauge; 4]> {
    let (plan, tally, breaches) = (&survey.plan, &survey.tallies[strategy], survey.breaches(strategy));
    let reader = Reader { plan, tally, language };
    // The scale also holds the manifest's own strategy, so that it stays put while others are chosen.
    let longest_ms = [tally, &survey.tallies[Map::WRITTEN]].map(|tally| tally.percentile_ms(100)).into_iter().chain([plan.timeout_ms]);
    let end = (longest_ms.flatten().max().unwrap_or(0) / 1_000 * 21 / 20 + 1).next_multiple_of(60);
    let pods = u64::from(tally.most_with_terminating.max(plan.space.room.unwrap_or(0).min(2 * plan.replicas)));
    Some([
        Gauge { is_bad: breaches.contains(&Breach::Timeout), end, ..reader.time(tally.takes_ms()?) },
        Gauge { is_bad: breaches.contains(&Breach::Available), end: pods + pods / 8 + 1, ..reader.available(strategy) },
        Gauge { end: pods + pods / 8 + 1, ..reader.room() },
        Gauge { is_bad: breaches.contains(&Breach::Deadline), ..reader.progress() },
    ])
}

struct Reader<'a> {
    plan: &'a Plan,
    tally: &'a Tally,
    language: Language,
}

impl Reader<'_> {
    fn time(&self, takes_ms: u64) -> Gauge {
        let Reader { plan, tally, language } = self;
        let difference = |timeout_ms: u64| span(whole_seconds(takes_ms).abs_diff(whole_seconds(timeout_ms)) * 1_000);
        let verdict = match plan.timeout_ms {
            None => language.word("The CI job has no limit").to_string(),
            Some(timeout_ms) if takes_ms >= timeout_ms => language.say("{} over the CI job", &[&difference(timeout_ms)]),
            Some(timeout_ms) if tally.runs_from(timeout_ms) > 0 => {
                language.say("{} of {} runs over the CI job", &[&tally.runs_from(timeout_ms), &tally.runs()])
            }
            Some(timeout_ms) => language.say("{} under the CI job", &[&difference(timeout_ms)]),
        };
        let [shortest, early, late, longest] = [0, 5, 95, 100].map(|percent| span(tally.percentile_ms(percent).unwrap_or(0)));
        let detail = match tally.runs() {
            1 if !plan.ready.is_random() => language.word("nothing is random").to_string(),
            1 => language.word("1 run").to_string(),
            runs @ ..20 => language.say("{} runs: {} to {}", &[&runs, &shortest, &longest]),
            _ => language.say("9 of 10 runs: {} to {}", &[&early, &late]),
        };
        let bound =
            plan.timeout_ms.map(|ms| Mark { at: whole_seconds(ms), text: language.say("CI job {}", &[&span(ms)]), is_floor: false });
        Gauge {
            value: span(takes_ms),
            label: language.word("to complete"),
            verdict,
            detail,
            number: whole_seconds(takes_ms),
            bound,
            ..Gauge::default()
        }
    }

    fn available(&self, strategy: usize) -> Gauge {
        let (plan, language, fewest, needed) = (self.plan, self.language, self.tally.fewest_available, self.plan.needed);
        let verdict = match fewest.abs_diff(needed) {
            0 => language.say("At your floor, {}", &[&needed]),
            above if fewest > needed => language.say("{} above the {} you need", &[&above, &needed]),
            below => language.say("{} below the {} you need", &[&below, &needed]),
        };
        let detail = match plan.map.strategies[strategy].pods() {
            Some((_, unavailable)) => format!("{} − maxUnavailable {}", plan.replicas, unavailable.min(plan.replicas)),
            None => language.word("Recreate ends all old Pods first").to_string(),
        };
        let bound = Some(Mark { at: needed.into(), text: language.say("needed {}", &[&needed]), is_floor: true });
        let label = language.word("available at least");
        Gauge { value: fewest.to_string(), label, verdict, detail, number: fewest.into(), bound, ..Gauge::default() }
    }

    /// Pods beyond the room wait for a node. That costs time, but breaks no limit.
    fn room(&self) -> Gauge {
        let (space, language, most) = (&self.plan.space, self.language, self.tally.most_with_terminating);
        let on_nodes = most.min(space.room.unwrap_or(most));
        let verdict = match space.room {
            None => language.say("{} more than now", &[&most.saturating_sub(self.plan.replicas)]),
            Some(room) if most > room => language.say("Full, with up to {} waiting", &[&pod_count(most - room, language)]),
            Some(room) if most == room => language.word("Full").to_string(),
            Some(room) => language.say("Room for {} more", &[&(room - most)]),
        };
        let amount = |resource: usize, text: fn(i64) -> String, unit: &str| {
            let extra = text(space.request[resource].saturating_mul(on_nodes.saturating_sub(self.plan.replicas).into()));
            let free = space.free.iter().try_fold(0, |sum: i64, free| Some(sum.saturating_add(free.0[resource]?)));
            let amount = free.map_or_else(|| format!("+{extra}"), |free| language.say("+{} of {}", &[&extra, &text(free)]));
            (space.request[resource] > 0).then(|| amount + unit)
        };
        let amounts: Vec<String> = [amount(0, cpu_text, " CPU"), amount(1, memory_text, "")].into_iter().flatten().collect();
        let detail = if amounts.is_empty() { language.word("with terminating Pods").to_string() } else { language.list(&amounts) };
        let bound = space.room.map(|room| Mark { at: room.into(), text: language.say("room for {}", &[&room]), is_floor: false });
        let label = language.word("Pods on nodes at most");
        Gauge { value: on_nodes.to_string(), label, verdict, detail, number: on_nodes.into(), bound, ..Gauge::default() }
    }

    fn progress(&self) -> Gauge {
        let (language, number) = (self.language, whole_seconds(self.tally.longest_without_progress_ms));
        let deadline = self.plan.deadline_seconds.map(u64::from);
        let verdict = match deadline {
            None => language.word("No deadline").to_string(),
            Some(deadline) if number > deadline => language.say("{} over the deadline", &[&span((number - deadline) * 1_000)]),
            Some(deadline) => language.say("{} under the deadline", &[&span((deadline - number) * 1_000)]),
        };
        Gauge {
            value: span(number * 1_000),
            label: language.word("without progress"),
            verdict,
            detail: deadline.map(|deadline| format!("progressDeadlineSeconds {deadline}")).unwrap_or_default(),
            is_bad: false,
            number,
            end: number.max(deadline.unwrap_or(0)) * 13 / 10 + 1,
            bound: deadline.map(|at| Mark { at, text: language.say("deadline {}", &[&span(at * 1_000)]), is_floor: false }),
        }
    }
}
