//! Rules for tolerations, topology spread constraints, readiness gates and scheduling gates. Models
//! `ValidateTolerations`, `validateTopologySpreadConstraints`, `validateReadinessGates` and `validateSchedulingGates`
//! of `pkg/apis/core/validation`.

use super::affinity::LABEL_KEYS;
use super::formats::*;
use super::meta::LABEL_SELECTOR;
use super::rules::{Report, Rule::*, Rules};
use crate::field::Field;
use crate::names;
use crate::release::Fact;

pub(super) const GATES: Rules = &[
    At("readinessGates[].conditionType", &[Showing(|kind| kind.text().into(), &[LABEL_KEY])]),
    At("schedulingGates[].name", &[ReportedAt("schedulingGates[]", &[LABEL_KEY, Repeated("schedulingGates", &[Duplicate])])]),
];

pub(super) const TOLERATION: Rules = &[
    Match("key", &[("", &[At("operator", ANY_KEY)]), ("_", &[At("key", &[LABEL_KEY])])]),
    If(
        |toleration| toleration.has("tolerationSeconds") && toleration.get("effect").text() != "NoExecute",
        &[At("effect", &[Invalid("effect must be 'NoExecute' when `tolerationSeconds` is set")])],
    ),
    At("operator", &[Check(operator_and_value)]),
    At("effect", &[If(|effect| !effect.text().is_empty(), &[OneOf(&["NoSchedule", "PreferNoSchedule", "NoExecute"])])]),
];

const ANY_KEY: Rules = &[If(
    |operator| operator.text() != "Exists",
    &[Invalid("operator must be Exists when `key` is empty, which means \"match all values and all keys\"")],
)];

pub(super) const SPREAD_CONSTRAINT: Rules = &[
    At("maxSkew", &[POSITIVE]),
    Empty("topologyKey", &[Missing("can not be empty")]),
    At("whenUnsatisfiable", &[OneOf(&["DoNotSchedule", "ScheduleAnyway"])]),
    Check(last_of_its_kind),
    Set("minDomains", &[POSITIVE, Check(only_if_strict)]),
    Set("nodeAffinityPolicy|nodeTaintsPolicy", &[OneOf(&["Honor", "Ignore"])]),
    All(LABEL_KEYS),
    Set("labelSelector", LABEL_SELECTOR),
];

/// `Lt` and `Gt` are rejected because their feature gate is off, although their message lists them.
fn operator_and_value(operator: &Field, report: &mut Report) {
    let value = operator.sibling("value").reported_at(operator);
    match (operator.text(), names::is_label_value(value.text())) {
        ("Equal" | "", problems) if !problems.is_empty() => report.invalid(&value, &problems.join(";")),
        ("Exists", _) if !value.text().is_empty() => {
            let shown = if operator.release().has(Fact::TolerationRefusalShowsValue) { &value } else { operator.parent() };
            report.invalid(&shown.reported_at(operator), "value must be empty when `operator` is 'Exists'");
        }
        ("Equal" | "" | "Exists", _) => {}
        ("Lt" | "Gt", _) => report.check(operator, &[Unsupported(&["Equal", "Exists", "Lt", "Gt"])]),
        _ => report.check(operator, &[Unsupported(&["Equal", "Exists"])]),
    }
}

/// Of several constraints with the same topology and action, the server blames all but the last.
fn last_of_its_kind(constraint: &Field, report: &mut Report) {
    let mut later = constraint.parent().value().items()[constraint.index() + 1..].iter();
    let [topology, action] = ["topologyKey", "whenUnsatisfiable"].map(|name| constraint.get(name));
    if later.any(|other| [&topology, &action].iter().all(|own| other.get(own.key()) == Some(own.value()))) {
        let pair = format!("{{{}, {}}}", topology.text(), action.text());
        report.duplicate_text(&constraint.get("{topologyKey, whenUnsatisfiable}"), &pair);
    }
}

fn only_if_strict(domains: &Field, report: &mut Report) {
    let action = domains.sibling("whenUnsatisfiable").text();
    if action != "DoNotSchedule" {
        report.invalid(domains, &format!("can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {action}"));
    }
}
