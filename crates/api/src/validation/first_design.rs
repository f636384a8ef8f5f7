//! Rules for the Deployments and ReplicationControllers of the first design. Their selectors are plain maps, and may change.

use super::deployment::STRATEGIES;
use super::formats::NOT_NEGATIVE;
use super::meta::{LABEL_MAP, NEW_OBJECT, UPDATED_OBJECT};
use super::pod::TEMPLATE;
use super::rules::{self, Report, Rule, Rule::*, Rules};
use crate::decode::type_meta;
use crate::errors::FieldError;
use crate::field::Field;
use crate::release::Release;
use crate::schema;
use crate::value::Value;

/// `old` is the stored object, for an update.
pub(super) fn validate(release: Release, object: &Value, old: Option<&Value>) -> Vec<FieldError> {
    let (kind, api_version) = type_meta(object);
    let rules: Rules = match (kind, old) {
        ("Deployment", None) => &[NEW_OBJECT, DEPLOYMENT],
        ("Deployment", Some(_)) => &[UPDATED_OBJECT, DEPLOYMENT],
        (_, None) => &[NEW_OBJECT, REPLICATION_CONTROLLER],
        (_, Some(_)) => &[UPDATED_OBJECT, REPLICATION_CONTROLLER],
    };
    rules::validate(release, object, old, schema::root(api_version, kind), rules)
}

const DEPLOYMENT: Rule =
    At("spec", &[All(SPEC), At("strategy", &[Match("type", STRATEGIES), At("rollingUpdate.minReadySeconds", &[NOT_NEGATIVE])])]);

const REPLICATION_CONTROLLER: Rule = At("spec", SPEC);

const SPEC: Rules = &[
    At("replicas", &[NOT_NEGATIVE]),
    At("selector", &[If(|selector| selector.pairs().count() == 0, &[Missing("")]), LABEL_MAP, Check(matches_template)]),
    At("template", &[All(TEMPLATE), At("spec", LONG_RUNNING)]),
];

const LONG_RUNNING: Rules = &[
    At("restartPolicy", &[OneOf(&["Always"])]),
    Set("activeDeadlineSeconds", &[Forbidden("activeDeadlineSeconds in ReplicationController is not Supported")]),
];

fn matches_template(selector: &Field, report: &mut Report) {
    let labels = selector.sibling("template.metadata.labels");
    let present = labels.value().string_map();
    if selector.value().string_map().iter().any(|(key, value)| present.get(key) != Some(value)) {
        report.invalid(&labels, "`selector` does not match template `labels`");
    }
}
