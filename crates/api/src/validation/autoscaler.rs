//! Rules for HorizontalPodAutoscalers. Models `pkg/apis/autoscaling/validation`. Leaves out the status.

use super::formats::{DNS_LABEL, NOT_NEGATIVE, POSITIVE};
use super::resources::NAMED_RESOURCE;
use super::rules::{Report, Rule, Rule::*, Rules, as_struct};
use crate::field::Field;
use crate::names;
use crate::release::Fact;

pub(super) const AUTOSCALER: Rule = At(
    "spec",
    &[
        At("minReplicas", &[ByRelease(Fact::AutoscalerMayReachZero, &[NOT_NEGATIVE], &[If(|least| least.int() < 1, AT_LEAST_ONE)])]),
        At("maxReplicas", MAX_REPLICAS),
        At("scaleTargetRef", &[All(REFERENCE), At("apiVersion", &[First(&[API_VERSION, NAMES_A_GROUP])])]),
        At("metrics[]", &[At("type", METRIC_TYPE), Check(sources)]),
        At(
            "metrics",
            &[If(cannot_wake_up, &[Forbidden("must specify at least one Object or External metric to support scaling to zero replicas")])],
        ),
        Set("behavior.scaleUp|scaleDown", SCALING_RULES),
        At("maxReplicas", &[ByRelease(Fact::MaxReplicasIsCheckedLast, &[Required("", &[NOT_BELOW_ONE])], &[])]),
    ],
);

const AT_LEAST_ONE: Rules = &[Invalid("must be greater than or equal to 1")];

const NOT_BELOW_ONE: Rule = If(|most| most.int() < 0, AT_LEAST_ONE);

const MAX_REPLICAS: Rules = &[
    ByRelease(Fact::MaxReplicasIsCheckedLast, &[], &[Empty("", &[Missing("must be set and greater than 0")]), NOT_BELOW_ONE]),
    If(|most| most.int() < most.sibling("minReplicas").int(), &[Invalid("must be greater than or equal to `minReplicas`")]),
];

const PATH_SEGMENT: Rule = Format(names::is_path_segment_name);
const REFERENCE: Rules = &[Required("kind|name", &[PATH_SEGMENT])];

const API_VERSION: Rule =
    Format(|text| Vec::from_iter((text.matches('/').count() > 1).then(|| format!("unexpected GroupVersion string: {text}"))));

/// Only a ReplicationController can be scaled and belongs to the core group.
const NAMES_A_GROUP: Rule = If(
    |version| version.text().find('/').is_none_or(|slash| slash == 0) && version.sibling("kind").text() != "ReplicationController",
    &[Invalid("apiVersion must specify API group")],
);

const METRIC_TYPE: Rules =
    &[Empty("", &[Missing("must specify a metric source type")]), OneOf(&["ContainerResource", "External", "Object", "Pods", "Resource"])];

/// Each type of metric, the member that describes it, and the rules for that member.
const SOURCES: [(&str, &str, Rules); 5] = [
    ("Object", "object", OBJECT),
    ("External", "external", EXTERNAL),
    (
        "Pods",
        "pods",
        &[METRIC_NAME, TARGET, At("target.averageValue", &[Unset("", &[Missing("must specify a positive target averageValue")])])],
    ),
    ("Resource", "resource", &[RESOURCE_NAME, TARGET, RESOURCE_TARGET]),
    ("ContainerResource", "containerResource", CONTAINER_RESOURCE),
];

const OBJECT: Rules = &[
    At("describedObject", &[All(REFERENCE), At("apiVersion", &[API_VERSION])]),
    METRIC_NAME,
    TARGET,
    Unset(
        "target.value",
        &[ReportedAt("target.averageValue", &[If(lacks_average, &[Missing("must set either a target value or averageValue")])])],
    ),
];

const EXTERNAL: Rules = &[
    METRIC_NAME,
    TARGET,
    Unset(
        "target.value",
        &[ReportedAt(
            "target.averageValue",
            &[If(lacks_average, &[Missing("must set either a target value for metric or a per-pod target")])],
        )],
    ),
    Set(
        "target.value",
        &[If(|value| !lacks_average(value), &[Forbidden("may not set both a target value for metric and a per-pod target")])],
    ),
];

const CONTAINER_RESOURCE: Rules = &[
    RESOURCE_NAME,
    Filled("name", &[NAMED_RESOURCE]),
    Empty("container", &[Missing("must specify a container")]),
    Filled("container", &[DNS_LABEL]),
    TARGET,
    RESOURCE_TARGET,
];

const RESOURCE_NAME: Rule = Empty("name", &[Missing("must specify a resource name")]);
const METRIC_NAME: Rule = At("metric.name", &[Empty("", &[Missing("must specify a metric name")]), PATH_SEGMENT]);

const TARGET: Rule = At(
    "target",
    &[
        Empty("type", &[Missing("must specify a metric target type")]),
        Match(
            "type",
            &[
                ("Utilization|Value|AverageValue", &[]),
                ("_", &[At("type", &[Invalid("must be either Utilization, Value, or AverageValue")])]),
            ],
        ),
        Set("value|averageValue", &[If(|amount| sign(amount) <= 0, &[Showing(as_struct, &[Invalid("must be positive")])])]),
        Set("averageUtilization", &[If(|percent| percent.int() < 1, &[Invalid("must be greater than 0")])]),
    ],
);

const RESOURCE_TARGET: Rule = All(&[
    Unset("target.averageUtilization", &[If(lacks_average, &[Missing("must set either a target raw value or a target utilization")])]),
    Set(
        "target.averageValue",
        &[If(
            |value| value.parent().has("averageUtilization"),
            &[Forbidden("may not set both a target raw value and a target utilization")],
        )],
    ),
]);

const SCALING_RULES: Rules = &[
    Set(
        "stabilizationWindowSeconds",
        &[
            If(|seconds| seconds.int() < 0, &[Invalid("must be greater than or equal to zero")]),
            If(|seconds| seconds.int() > 3600, &[Invalid("must be less than or equal to 3600")]),
        ],
    ),
    Set("selectPolicy", &[OneOf(&["Disabled", "Max", "Min"])]),
    Empty("policies", &[Missing("must specify at least one Policy")]),
    At(
        "policies[]",
        &[
            At("type", &[OneOf(&["Percent", "Pods"])]),
            At("value|periodSeconds", &[POSITIVE]),
            At("periodSeconds", &[If(|seconds| seconds.int() > 1800, &[Invalid("must be less than or equal to 1800")])]),
        ],
    ),
    Set("tolerance", &[If(|amount| sign(amount) < 0, &[Invalid("must be greater than or equal to 0")])]),
];

/// Checks the first source that a metric has, and that it has the one of its type and no other.
fn sources(metric: &Field, report: &mut Report) {
    let kind = metric.get("type").text();
    let present: Vec<_> = SOURCES.iter().filter(|(_, member, _)| metric.has(member)).collect();
    if let Some((_, member, rules)) = present.first() {
        report.check(&metric.get(member), rules);
    }
    match SOURCES.iter().find(|(name, ..)| *name == kind) {
        Some((_, member, _)) => {
            report.check(&metric.get(member), &[Unset("", &[Missing("must populate information for the given metric source")])])
        }
        // The server reports an unknown type twice.
        None => report.check(&metric.get("type"), &METRIC_TYPE[1..]),
    }
    for (_, member, _) in present.iter().filter(|(name, ..)| present.len() > 1 && *name != kind) {
        report.forbidden(&metric.get(member), "must populate the given metric source only");
    }
}

/// Without Pods, only a metric from elsewhere can ask for some.
fn cannot_wake_up(metrics: &Field) -> bool {
    metrics.sibling("minReplicas").int() == 0 && !metrics.lists("type", "Object") && !metrics.lists("type", "External")
}

fn lacks_average(in_target: &Field) -> bool {
    !in_target.parent().has("averageValue")
}

fn sign(amount: &Field) -> i32 {
    amount.quantity().map_or(0, |amount| amount.sign())
}
