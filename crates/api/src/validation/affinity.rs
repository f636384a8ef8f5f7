//! Rules for affinities. Models `validateAffinity` of `pkg/apis/core/validation`.

use super::formats::*;
use super::meta::{LABEL_SELECTOR, SELECTOR_OPERATOR, UNKNOWN_OPERATOR};
use super::rules::{Report, Rule, Rule::*, Rules};
use crate::field::Field;

pub(super) const AFFINITY: Rules = &[Set("nodeAffinity", NODE_AFFINITY), Set("podAffinity|podAntiAffinity", POD_AFFINITY)];

const WEIGHT: Rule = At("weight", &[If(|weight| !(1..=100).contains(&weight.int()), &[Invalid("must be in the range 1-100")])]);

const NODE_AFFINITY: Rules = &[
    At("requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms", REQUIRED_NODE_TERMS),
    // A preference may have invalid label values. They just never match.
    At(
        "preferredDuringSchedulingIgnoredDuringExecution[]",
        &[WEIGHT, Set("preference", &[At("matchExpressions[]", NODE_LABEL), At("matchFields[]", NODE_FIELD)])],
    ),
];

const REQUIRED_NODE_TERMS: Rules = &[
    Empty("", &[Missing("must have at least one node selector term")]),
    At("[]", &[At("matchExpressions[]", &[All(NODE_LABEL), At("values[]", &[LABEL_VALUE])]), At("matchFields[]", NODE_FIELD)]),
];

const NODE_LABEL: Rules =
    &[Match("operator", &[("Gt|Lt", &[At("values", ONE_BOUND)]), ("_", &[SELECTOR_OPERATOR])]), At("key", &[LABEL_KEY])];

const ONE_BOUND: Rules = &[If(|values| values.len() != 1, &[Missing("must be specified single value when `operator` is 'Lt' or 'Gt'")])];

const NODE_FIELD: Rules = &[
    Match("operator", &[("In|NotIn", &[At("values", ONE_NODE)]), UNKNOWN_OPERATOR]),
    Match("key", &[("metadata.name", &[At("values[]", &[SUBDOMAIN])]), ("_", &[At("key", &[Invalid("not a valid field selector key")])])]),
];

const ONE_NODE: Rules =
    &[If(|values| values.len() != 1, &[Missing("must be only one value when `operator` is 'In' or 'NotIn' for node field selector")])];

const POD_AFFINITY: Rules = &[
    At("requiredDuringSchedulingIgnoredDuringExecution[]", POD_TERM),
    At("preferredDuringSchedulingIgnoredDuringExecution[]", &[WEIGHT, At("podAffinityTerm", POD_TERM)]),
];

const POD_TERM: Rules = &[
    Set("labelSelector|namespaceSelector", LABEL_SELECTOR),
    At("namespaces[]", &[Check(|name, report| report.check(&name.reported_at(&name.parent().sibling("namespace")), &[DNS_LABEL]))]),
    All(LABEL_KEYS),
    At("topologyKey", &[Empty("", &[Missing("can not be empty")]), LABEL_KEY]),
];

/// The keys of labels whose values come from the new Pod. Models `ValidateMatchLabelKeysAndMismatchLabelKeys`.
pub(super) const LABEL_KEYS: Rules = &[
    Filled(
        "matchLabelKeys|mismatchLabelKeys",
        &[First(&[
            If(|keys| !keys.parent().has("labelSelector"), &[Forbidden("must not be specified when labelSelector is not set")]),
            At("[]", &[LABEL_KEY]),
        ])],
    ),
    If(|term| term.has("matchLabelKeys"), &[At("labelSelector.matchExpressions[].key", &[Check(selected_once)])]),
    At(
        "matchLabelKeys[]",
        &[If(
            |key| key.parent().sibling("mismatchLabelKeys").texts().contains(&key.text()),
            &[Invalid("exists in both matchLabelKeys and mismatchLabelKeys")],
        )],
    ),
];

/// The server itself adds one expression for each of `matchLabelKeys`. A second use of the key comes from the user.
fn selected_once(key: &Field, report: &mut Report) {
    let selector = key.up("labelSelector");
    let Some(index) = selector.sibling("matchLabelKeys").texts().iter().rposition(|listed| *listed == key.text()) else { return };
    if report.repeats(key, "labelSelector", key.text()) || selector.get("matchLabels").value().get(key.text()).is_some() {
        report.invalid(&key.reported_at(&selector.parent().item(index)), "exists in both matchLabelKeys and labelSelector");
    }
}
