//! The strategy to use, and the lines of the manifest that change.

use super::breaches_text;
use crate::format::span;
use crate::map::{Map, Strategy};
use crate::plan::Plan;
use crate::survey::{Breach, Survey};
use rollscope_words::Language;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The fastest strategy that fits, or else the nearest one. `None` if none completes.
    pub strategy: Option<usize>,
    pub title: String,
    /// Sentences about what else would have to change.
    pub details: Vec<String>,
    /// Empty if the manifest stays as it is.
    pub lines: Vec<Line>,
}

/// A line of YAML below `spec`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub change: Change,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    Kept,
    Removed,
    Added,
}

impl Change {
    /// Returns the first character of a line in a diff.
    pub fn sign(self) -> char {
        match self {
            Change::Kept => ' ',
            Change::Removed => '-',
            Change::Added => '+',
        }
    }
}

pub fn advice(survey: &Survey, language: Language) -> Advice {
    let Some(best) = survey.best() else {
        return Advice { strategy: None, title: language.word("No strategy helps.").to_string(), details: Vec::new(), lines: Vec::new() };
    };
    let [takes, written] = [best, Map::WRITTEN].map(|strategy| survey.tallies[strategy].takes_ms().map(span));
    let takes = takes.unwrap_or_default();
    let title = match written {
        _ if !survey.fits(best) => language.say("Nothing fits. Nearest: {} ({}).", &[&takes, &breaches_text(survey, best, language)]),
        _ if best == Map::WRITTEN => language.word("The strategy of the manifest is the fastest that fits.").to_string(),
        Some(written) => language.say("Fastest that fits: {} in place of {}.", &[&takes, &written]),
        None => language.say("Fastest that fits: {}.", &[&takes]),
    };
    let details = survey.breaches(best).into_iter().filter_map(|breach| limit_that_fits(survey, best, breach, language)).collect();
    Advice { strategy: Some(best), title, details, lines: if best == Map::WRITTEN { Vec::new() } else { survey.plan.lines(best) } }
}

/// Says how far a limit would have to move for all runs of a strategy.
fn limit_that_fits(survey: &Survey, strategy: usize, breach: Breach, language: Language) -> Option<String> {
    let tally = &survey.tallies[strategy];
    let above = |milliseconds: u64| milliseconds / 1_000 + 1;
    match breach {
        Breach::Timeout => Some(language.say("Let the CI job wait at least {}.", &[&span(above(tally.percentile_ms(100)?) * 1_000)])),
        Breach::Deadline => {
            Some(language.say("Raise progressDeadlineSeconds to at least {}.", &[&above(tally.longest_without_progress_ms)]))
        }
        Breach::Stuck | Breach::Available => None,
    }
}

impl Plan {
    /// Returns the lines that turn the manifest's strategy into another one of the map.
    fn lines(&self, strategy: usize) -> Vec<Line> {
        let Strategy::Rolling { surge, unavailable } = &self.map.strategies[strategy] else { return Vec::new() };
        let [kind, old_surge, old_unavailable] = &self.written_lines;
        let mut lines = Vec::new();
        let heading =
            |is_there: bool, text: &str| Line { change: if is_there { Change::Kept } else { Change::Added }, text: text.to_string() };
        let field = |name: &str, old: &str, new: &str| {
            let line = |change: Change, value: &str| Line { change, text: format!("{name}: {value}") };
            match old {
                "" => vec![line(Change::Added, new)],
                _ if old == new => vec![line(Change::Kept, new)],
                _ => vec![line(Change::Removed, old), line(Change::Added, new)],
            }
        };
        lines.push(heading(self.written_lines.iter().any(|line| !line.is_empty()), "strategy:"));
        if kind == "Recreate" {
            lines.extend(field("  type", kind, "RollingUpdate"));
        }
        lines.push(heading(!old_surge.is_empty() || !old_unavailable.is_empty(), "  rollingUpdate:"));
        lines.extend(field("    maxSurge", old_surge, &surge.text));
        lines.extend(field("    maxUnavailable", old_unavailable, &unavailable.text));
        lines
    }
}
