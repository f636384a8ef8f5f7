//! Rules for Deployments and ReplicaSets. Models `pkg/apis/apps/validation`. Leaves out the status, which only
//! controllers write.

use super::formats::NOT_NEGATIVE;
use super::meta::{IMMUTABLE, LABEL_SELECTOR};
use super::pod::TEMPLATE;
use super::rules::{Report, Rule, Rule::*, Rules, as_json};
use crate::beta;
use crate::errors::FieldError;
use crate::field::Field;
use crate::int_or_string::atoi;
use crate::labels::label_selector_as_selector;

pub(super) const DEPLOYMENT: Rule = At(
    "spec",
    &[
        At("replicas", &[NOT_NEGATIVE]),
        All(SELECTOR_AND_TEMPLATE),
        At("strategy", &[Match("type", STRATEGIES)]),
        At("minReadySeconds|revisionHistoryLimit", &[NOT_NEGATIVE]),
        Check(rollback),
        Set("progressDeadlineSeconds", DEADLINE),
    ],
);

pub(super) const REPLICA_SET: Rule = At("spec", &[At("replicas|minReadySeconds", &[NOT_NEGATIVE]), All(SELECTOR_AND_TEMPLATE)]);

pub(super) const SAME_SELECTOR: Rule =
    If(|object| !beta::may_change_selector(object.value()), &[At("spec", &[At("selector", &[IMMUTABLE])])]);

const DEADLINE: Rules = &[
    NOT_NEGATIVE,
    If(|seconds| seconds.int() <= seconds.sibling("minReadySeconds").int(), &[Invalid("must be greater than minReadySeconds")]),
];

const SELECTOR_AND_TEMPLATE: Rules = &[
    Unset("selector", &[Missing("")]),
    Set("selector", &[All(LABEL_SELECTOR), If(selects_everything, &[Invalid("empty selector is invalid for deployment")])]),
    At("selector", &[Check(selected_template)]),
];

/// The rules that a template of a ReplicaSet has in addition to those of any template.
const LONG_RUNNING: Rules = &[
    At("restartPolicy", &[OneOf(&["Always"])]),
    Set("activeDeadlineSeconds", &[Forbidden("activeDeadlineSeconds in ReplicaSet is not Supported")]),
];

pub(super) const STRATEGIES: &[(&str, Rules)] = &[
    ("Recreate", &[Set("rollingUpdate", &[Forbidden("may not be specified when strategy `type` is 'Recreate'")])]),
    (
        "RollingUpdate",
        &[
            Unset("rollingUpdate", &[Missing("this should be defaulted and never be nil")]),
            At("rollingUpdate.maxUnavailable|maxSurge", &[NOT_NEGATIVE, Showing(as_json, &[PERCENTAGE])]),
            At("rollingUpdate.maxUnavailable", &[Showing(as_json, MAX_UNAVAILABLE)]),
        ],
    ),
    ("_", &[Check(unknown_strategy)]),
];

pub(super) const PERCENTAGE: Rule = If(
    |bound| bound.value().as_str().is_some() && percent(bound).is_none(),
    &[Invalid(
        "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is \
         '[0-9]+%')",
    )],
);

const MAX_UNAVAILABLE: Rules =
    &[If(|bound| is_zero(bound) && is_zero(&bound.sibling("maxSurge")), &[Invalid("may not be 0 when `maxSurge` is 0")]), AT_MOST_ALL];

pub(super) const AT_MOST_ALL: Rule = If(|bound| percent(bound) > Some(100), &[Invalid("must not be greater than 100%")]);

fn selects_everything(selector: &Field) -> bool {
    selector.get("matchLabels").pairs().count() + selector.get("matchExpressions").len() == 0
}

/// The server looks at the template only if it can use the selector.
fn selected_template(field: &Field, report: &mut Report) {
    let Ok(selector) = label_selector_as_selector(Some(field.value())) else { return report.invalid(field, "invalid label selector") };
    let labels = field.sibling("template.metadata.labels");
    if !selector.matches(&labels.value().string_map()) {
        report.invalid(&labels, "`selector` does not match template `labels`");
    }
    report.check(&field.sibling("template"), &[All(TEMPLATE), At("spec", LONG_RUNNING)]);
}

/// The server calls `rollbackTo.revision` by the names that it had in an early draft.
fn rollback(spec: &Field, report: &mut Report) {
    if let Some(revision) = beta::rollback_revision(spec.parent().value()).filter(|revision| *revision < 0) {
        report.push(FieldError::invalid(spec.get("rollback.version"), revision, "must be greater than or equal to 0"));
    }
}

fn unknown_strategy(strategy: &Field, report: &mut Report) {
    let valid = ["Recreate", "RollingUpdate"];
    let mut error = FieldError::not_supported(strategy, strategy.rejected(), &valid);
    error.hint = crate::hint::did_you_mean(strategy.get("type").text(), valid);
    report.push(error);
}

/// Returns the number of a well-formed percentage, capped at 64 bits.
fn percent(bound: &Field) -> Option<i64> {
    let digits = bound.text().strip_suffix('%').filter(|digits| !digits.is_empty() && digits.bytes().all(|c| c.is_ascii_digit()))?;
    Some(digits.parse().unwrap_or(i64::MAX))
}

/// A string that is neither a percentage nor a number also counts as zero.
fn is_zero(bound: &Field) -> bool {
    bound.int() == 0 && percent(bound).unwrap_or_else(|| atoi(bound.text()).unwrap_or_else(|error| error.nearest)) == 0
}
