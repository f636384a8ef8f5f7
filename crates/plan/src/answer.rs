//! Puts a survey into words and numbers, for the command line and the page alike.

mod advice;
mod gauges;
mod ledgers;

pub use advice::{Advice, Change, Line, advice};
pub use gauges::{Gauge, Mark, gauges};
pub use ledgers::{Ledger, LedgerRow, ledgers};

use crate::format::span;
use crate::stuck::Diagnosis;
use crate::survey::{Breach, Survey};
use rollscope_words::Language;

/// Returns the verdict on a strategy in one sentence. `diagnosis` is that of its stuck run, once it is known.
pub fn headline(survey: &Survey, strategy: usize, diagnosis: Option<&Diagnosis>, language: Language) -> String {
    let (plan, tally) = (&survey.plan, &survey.tallies[strategy]);
    let takes_ms = tally.takes_ms().unwrap_or(0);
    let (takes, timeout_ms, runs) = (span(takes_ms), plan.timeout_ms.unwrap_or(0), tally.runs());
    match (survey.breaches(strategy).first(), diagnosis) {
        (Some(Breach::Stuck), Some(Diagnosis { reason, .. })) if tally.stuck < runs => {
            language.say("Gets stuck in {} of {} runs, because {}.", &[&tally.stuck, &runs, reason])
        }
        (Some(Breach::Stuck), Some(Diagnosis { reason, has_started: true, .. })) => language.say("Cannot finish, because {}.", &[reason]),
        (Some(Breach::Stuck), Some(Diagnosis { reason, .. })) => language.say("Cannot start, because {}.", &[reason]),
        (Some(Breach::Stuck), None) => language.word("The rollout does not complete.").to_string(),
        (Some(Breach::Available), _) => {
            language.say("Too few stay available: {} of {}, and you need {}.", &[&tally.fewest_available, &plan.replicas, &plan.needed])
        }
        (Some(Breach::Timeout), _) if takes_ms >= timeout_ms => {
            language.say("Too slow for the CI job: it waits {}, the rollout takes {}.", &[&span(timeout_ms), &takes])
        }
        (Some(Breach::Timeout), _) => language.say(
            "Too slow for the CI job: it waits {}, and {} of {} runs take longer.",
            &[&span(timeout_ms), &tally.runs_from(timeout_ms), &runs],
        ),
        (Some(Breach::Deadline), _) => language.say(
            "Misses its progress deadline of {}, so kubectl rollout status fails: {} without progress.",
            &[&span(u64::from(plan.deadline_seconds.unwrap_or(0)) * 1_000), &span(tally.longest_without_progress_ms)],
        ),
        (None, _) if plan.replicas == 0 => language.word("It has no replicas, so there is nothing to roll out.").to_string(),
        (None, _) => language.say("It fits: {}, and {} of {} stay available.", &[&takes, &tally.fewest_available, &plan.replicas]),
    }
}

/// Returns the text of a cell in the map: the duration of its middle run.
pub fn cell_text(survey: &Survey, strategy: usize, language: Language) -> String {
    let tally = &survey.tallies[strategy];
    match tally.takes_ms() {
        Some(takes_ms) => span(takes_ms),
        None if tally.stuck > 0 => language.word("stuck").to_string(),
        None => "…".to_string(),
    }
}

/// Names the limits that a strategy breaks, in a few words each. Empty if it fits.
pub fn breaches_text(survey: &Survey, strategy: usize, language: Language) -> String {
    let text = |breach: &Breach| match breach {
        Breach::Stuck => language.word("does not complete").to_string(),
        Breach::Available => language.say("{} available, {} needed", &[&survey.tallies[strategy].fewest_available, &survey.plan.needed]),
        Breach::Timeout => language.word("longer than the CI job waits").to_string(),
        Breach::Deadline => language.word("misses the progress deadline").to_string(),
    };
    language.list(&survey.breaches(strategy).iter().map(text).collect::<Vec<_>>())
}
