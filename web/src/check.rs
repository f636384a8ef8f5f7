//! Checks a manifest. The page does this at once when it applies one; while the user types, a worker does it.

use crate::browser::editor::Note;
use crate::words::place;
use rollscope_api::release::Release;
use rollscope_manifest::lint::{Finding, Limit, LintOptions, Severity, find_old_manifest, find_problems_in, is_live, limits};
use rollscope_words::Language;
use serde::{Deserialize, Serialize};

/// Maximum number of remarks that are shown.
const MAX_REMARKS: usize = 1_000;

#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Findings {
    /// Errors of kubectl and the API server, in their words. With any, the manifest cannot be applied.
    pub problems: Vec<Note>,
    /// Short texts beside their lines: fields that are not simulated, and the numbers that percentages resolve to.
    pub remarks: Vec<Note>,
    /// Objects that are not simulated, and warnings.
    pub notes: Vec<Note>,
    /// True if the manifest was read from a cluster, with the fields that the API server sets.
    pub is_live: bool,
    /// Names what copying has done to the text, if that can be repaired.
    pub slip: Option<String>,
    pub old: Option<OldVersion>,
}

/// An API version of the manifest that its release no longer serves.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) struct OldVersion {
    pub api_version: String,
    /// The name of the release that serves it.
    pub release: String,
}

/// The release and the text that a manifest is checked against.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Basis {
    pub release: Release,
    /// The manifest that was applied last, or the text that `kubectl edit` opened.
    pub text: Option<String>,
    /// True during `kubectl edit`: both texts were read from the cluster.
    pub is_live: bool,
}

pub(crate) fn check(manifest: &str, basis: &Basis, language: Language) -> Findings {
    // kubectl would say that there is nothing to apply, but the user has not typed anything yet.
    if manifest.trim().is_empty() && !basis.is_live {
        return Findings::default();
    }
    let report = find_problems_in(basis.release, manifest, &LintOptions { update_from: basis.text.as_deref(), ..LintOptions::default() });
    let note =
        |line: u32, column: u32, text: String| Note { line, column, place: place(language, line, column), text, hint: String::new() };
    let finding = |finding: &Finding| Note {
        hint: finding.hints().map(|hint| language.translate(&hint)).collect::<Vec<_>>().join("; "),
        ..note(finding.at.line, finding.at.column, language.lookup(&finding.message).unwrap_or(&finding.message).to_string())
    };
    let problems: Vec<Note> = report.findings.iter().filter(|finding| finding.severity == Severity::Error).map(finding).collect();
    // Other notes repeat `not_modelled`.
    let is_note = |finding: &&Finding| match finding.severity {
        Severity::Error => false,
        Severity::Warning => true,
        Severity::Note => finding.hint.is_some() && !basis.is_live,
    };
    let (fields, objects): (Vec<_>, Vec<_>) = report.not_modelled.iter().partition(|found| found.kind.is_empty());
    let about_objects = objects.into_iter().map(|found| note(found.at.line, 0, found.message(language)));
    let mut notes: Vec<Note> = report.findings.iter().filter(is_note).map(finding).chain(about_objects).take(MAX_REMARKS).collect();
    notes.sort_by_key(|note| note.line);
    let not_simulated = fields.into_iter().filter_map(|found| {
        let text = language.word(found.remark()?).to_string();
        Some(Note { hint: found.message(language), ..note(found.at.line, found.at.column, text) })
    });
    let limits = if problems.is_empty() { limits(manifest) } else { Vec::new() };
    let limits = limits.iter().map(|limit| note(limit.at.line, limit.at.column, describe(limit, language)));
    let remarks = not_simulated.take(MAX_REMARKS).chain(limits).collect();
    let slip = report.repairable.map(|hint| language.translate(&hint));
    let old = find_old_manifest(basis.release, manifest).filter(|_| !basis.is_live);
    let old = old.map(|old| OldVersion { api_version: old.api_version.to_string(), release: old.release.to_string() });
    Findings { problems, remarks, notes, slip, old, is_live: !basis.is_live && is_live(manifest) }
}

/// `= at most 28 Pods`.
fn describe(limit: &Limit, language: Language) -> String {
    match (limit.ceiling, limit.floor) {
        (Some(ceiling), Some(floor)) => language.say("≥ {} available, ≤ {} Pods", &[&floor, &ceiling]),
        (Some(ceiling), None) => language.say("= at most {} Pods", &[&ceiling]),
        (None, floor) => language.say("= at least {} available", &[&floor.unwrap_or_default()]),
    }
}
