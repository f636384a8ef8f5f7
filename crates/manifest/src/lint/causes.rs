//! Names a slip as the cause of a refusal, if the repaired text is not refused for the same reasons.

use super::report::{Finding, LintReport, Severity};
use super::{LintOptions, linter};
use crate::slips::{self, Slip};
use rollscope_api::hint::Hint;
use rollscope_api::release::Release;
use rollscope_words::key;

/// Moves the first error to its cause, and adds warnings about other slips.
pub(super) fn add_slips(release: Release, report: &mut LintReport, text: &str, options: &LintOptions<'_>) {
    let Some(repair) = slips::repair(text).filter(|_| !report.meets_limit) else { return };
    let is_cause = !errors(report).is_empty() && errors(report) != errors(&linter::check(release, &repair.text, options).0);
    let mut slips = repair.slips.into_iter().filter(|slip| is_cause || slip.warning.is_some());
    if let Some(error) = report.findings.iter_mut().find(|finding| is_cause && finding.severity == Severity::Error)
        && let Some(slip) = slips.next()
    {
        (error.at, error.hint, error.counts_from) = (slip.at, Some(slip.hint.clone()), None);
        report.repairable = Some(slip.hint);
    }
    for Slip { at, hint, warning } in slips {
        let message = warning.unwrap_or(key("This was probably changed when the text was copied.")).to_string();
        report.repairable.get_or_insert_with(|| hint.clone());
        report.findings.push(Finding { severity: Severity::Warning, message, at, hint: Some(hint), counts_from: None });
    }
    report.findings.sort_by_key(|finding| finding.at);
}

/// Returns the messages without their numbers, because a repair moves lines.
fn errors(report: &LintReport) -> Vec<String> {
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    errors.map(|finding| finding.message.replace(|c: char| c.is_ascii_digit(), "")).collect()
}

/// Returns the hint about a slip that makes a cluster refuse or misread a text.
pub fn find_slip(text: &str) -> Option<Hint> {
    slips::repair(text).and_then(|_| super::find_problems(text, &LintOptions::default()).repairable)
}
