//! Checks manifests: reports everything that kubectl and the API server would say, with positions and hints.
//!
//! `linter.rs` finds the errors, and `kubectl.rs` runs the real command for its output. Kinds and fields that Rollscope does not
//! model are notes, not errors.

mod causes;
mod cut;
mod hints;
mod json;
pub mod kubectl;
mod limits;
mod linter;
mod live;
mod objects;
mod old_versions;
mod order;
mod report;
mod server;
mod yaml_request;

pub use causes::find_slip;
pub use limits::{Limit, limits};
pub(crate) use live::SERVER_FIELDS;
pub use live::{is_live, strip_live};
pub use objects::{
    Defaulted, default_objects, default_objects_in, dump_template, dump_template_in, hash_template, hash_template_in, without_defaults,
    without_defaults_in,
};
pub use old_versions::{Conversion, OldManifest, convert_to_apps_v1, find_old_manifest};
pub use report::{Finding, LintReport, Severity, Stage, UpdateOutcome};

use rollscope_api::decode::type_meta;
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use std::collections::BTreeSet;

/// The state of the cluster to which the manifest would be applied.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LintOptions<'a> {
    /// The only namespaces besides `default` and `kube-system`. With `None`, every namespace with a valid name exists.
    pub namespaces: Option<Vec<String>>,
    /// A manifest that was applied before.
    pub update_from: Option<&'a str>,
}

/// Checks a manifest for Kubernetes 1.36.
pub fn lint(text: &str, options: &LintOptions<'_>) -> LintReport {
    lint_in(Release::default(), text, options)
}

pub fn lint_in(release: Release, text: &str, options: &LintOptions<'_>) -> LintReport {
    let (mut report, namespaces) = linter::check(release, text, options);
    causes::add_slips(release, &mut report, text, options);
    let server = yaml_request::answer(release, text);
    (report.yaml_strict, report.yaml_error) = (server.strict, server.error);
    let printed = kubectl::apply(release, options.update_from, text, &namespaces);
    // The real kubectl does not print notes about kinds that Rollscope leaves out.
    let notes: BTreeSet<String> = report.not_modelled.iter().filter_map(|note| note.printed()).collect();
    let is_note = |line: &&str| notes.contains(line.trim_end());
    report.stdout = printed.stdout.split_inclusive('\n').filter(|line| !is_note(line)).collect();
    (report.kubectl, report.exit) = (printed.stderr, printed.exit);
    report
}

/// Finds the same problems as [`lint`], but does not run kubectl: the report lacks its output. Fast enough to check a text while the
/// user types.
pub fn find_problems(text: &str, options: &LintOptions<'_>) -> LintReport {
    find_problems_in(Release::default(), text, options)
}

pub fn find_problems_in(release: Release, text: &str, options: &LintOptions<'_>) -> LintReport {
    let (mut report, _) = linter::check(release, text, options);
    causes::add_slips(release, &mut report, text, options);
    report
}

fn is_list(document: &Value) -> bool {
    type_meta(document).0.ends_with("List") && document.get("items").is_some()
}

/// Returns the items of a List, or the document itself.
fn objects_of(document: &Value) -> &[Value] {
    match document.get("items") {
        Some(items) if is_list(document) => items.items(),
        _ => std::slice::from_ref(document),
    }
}
