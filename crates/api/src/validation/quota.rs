//! Rules for ResourceQuotas. Models `ValidateResourceQuota` of `pkg/apis/core/validation`. Leaves out the status.

use super::meta::{NEW_OBJECT, UNKNOWN_OPERATOR};
use super::resources::{QUOTA_LIMIT, is_standard_in_quota};
use super::rules::{Report, Rule, Rule::*, Rules};
use crate::field::Field;

pub(super) const QUOTA: Rules = &[
    NEW_OBJECT,
    At("spec.hard{}", QUOTA_LIMIT),
    At("spec.scopes[]", &[ReportedAt("scopes", &[Showing(|scope| scope.parent().rejected(), &[KNOWN_SCOPE, Check(fits_resources)])])]),
    At("spec.scopes", &[Check(|scopes, report| no_opposites(scopes, &scopes.texts(), report))]),
    At("spec.scopeSelector.matchExpressions[]", &[ReportedAt("matchExpressions", REQUIREMENT)]),
    At("spec.scopeSelector.matchExpressions", &[Check(|list, report| no_opposites(list, &list.column("scopeName"), report))]),
];

const POD_RESOURCES: &[&str] = &["pods", "cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory"];

/// Each scope with the standard resources that it can limit.
const SCOPES: &[(&str, &[&str])] = &[
    ("BestEffort", &["pods"]),
    ("CrossNamespacePodAffinity", POD_RESOURCES),
    ("NotBestEffort", POD_RESOURCES),
    ("NotTerminating", POD_RESOURCES),
    ("PriorityClass", POD_RESOURCES),
    ("Terminating", POD_RESOURCES),
    ("VolumeAttributesClass", &["persistentvolumeclaims", "requests.storage"]),
];

const KNOWN_SCOPE: Rule = If(|scope| SCOPES.iter().all(|(name, _)| *name != scope.text()), &[Invalid("unsupported scope")]);

const REQUIREMENT: Rules = &[
    At("scopeName", &[KNOWN_SCOPE]),
    At("scopeName", &[ReportedAt("matchExpressions", &[Showing(|scope| scope.up("scopeSelector").rejected(), &[Check(fits_resources)])])]),
    Match(
        "scopeName",
        &[("BestEffort|NotBestEffort|Terminating|NotTerminating|CrossNamespacePodAffinity", &[At("operator", ONLY_EXISTS)])],
    ),
    Match("operator", &[("In|NotIn", &[At("values", SOME_VALUES)]), ("Exists|DoesNotExist", &[At("values", NO_VALUES)]), UNKNOWN_OPERATOR]),
];

const ONLY_EXISTS: Rules = &[If(
    |operator| operator.text() != "Exists",
    &[Invalid(
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, \
         ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
    )],
)];

const SOME_VALUES: Rules =
    &[If(|values| values.len() == 0, &[Missing("must be at least one value when `operator` is 'In' or 'NotIn' for scope selector")])];
const NO_VALUES: Rules =
    &[If(|values| values.len() > 0, &[Invalid("must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector")])];

/// Reports one error for each resource of the quota that a scope cannot limit.
fn fits_resources(scope: &Field, report: &mut Report) {
    let Some((_, supported)) = SCOPES.iter().find(|(name, _)| *name == scope.text()) else { return };
    for _ in scope.up("spec").get("hard").pairs().filter(|(name, _)| is_standard_in_quota(name) && !supported.contains(name)) {
        report.invalid(scope, "unsupported scope applied to resource");
    }
}

/// The error shows `spec.scopes`, even if the scopes come from the selector.
fn no_opposites(list: &Field, scopes: &[&str], report: &mut Report) {
    for pair in [["BestEffort", "NotBestEffort"], ["NotTerminating", "Terminating"]] {
        if pair.iter().all(|scope| scopes.contains(scope)) {
            report.invalid(&list.up("spec").get("scopes").reported_at(list), "conflicting scopes");
        }
    }
}
