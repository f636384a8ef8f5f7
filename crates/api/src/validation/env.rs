//! Rules for environment variables and the downward API. Models `ValidateEnv` and `ValidateEnvFrom` of
//! `pkg/apis/core/validation`.

use super::formats::*;
use super::rules::{Report, Rule, Rule::*, Rules};
use crate::errors::FieldError;
use crate::field::Field;
use crate::names::{config_key, consists_of, is_label_key};
use crate::release::Fact;

pub(super) const VARIABLE: Rules = &[Required("name", &[VARIABLE_NAME]), Set("valueFrom", VALUE_FROM)];

const VALUE_FROM: Rules = &[
    Set("fieldRef", FIELD_REF),
    Set("resourceFieldRef", &[RESOURCE, DIVISOR]),
    Set("configMapKeyRef|secretKeyRef", &[At("name", &[SUBDOMAIN]), Required("key", &[Format(config_key)])]),
    Set("fileKeyRef", &[Required("key", &[VARIABLE_NAME]), Required("volumeName", &[DNS_LABEL]), Required("path", &[NO_BACKSTEPS])]),
    First(&[
        If(|from| from.count(VALUE_SOURCES) == 0, &[NO_SOURCE]),
        If(|from| !from.sibling("value").text().is_empty(), &[InvalidAs("", "may not be specified when `value` is not empty")]),
        If(|from| from.count(VALUE_SOURCES) > 1, SEVERAL_SOURCES),
    ]),
];

const NO_SOURCE: Rule = ByRelease(
    Fact::RestartRulesAreKept,
    &[InvalidAs("", "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`")],
    &[InvalidAs("", "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`")],
);

const VALUE_SOURCES: &str = "fieldRef|resourceFieldRef|configMapKeyRef|secretKeyRef|fileKeyRef";
const SEVERAL_SOURCES: Rules = &[InvalidAs("", "may not have more than one field specified at a time")];

/// An item of `envFrom`.
pub(super) const SOURCE: Rules = &[
    Filled("prefix", &[VARIABLE_NAME]),
    Required("configMapRef|secretRef.name", &[NAME_PREFIX]),
    ReportedAt(
        "envFrom",
        &[
            If(|from| from.count("configMapRef|secretRef") == 0, &[InvalidAs("", "must specify one of: `configMapRef` or `secretRef`")]),
            If(|from| from.count("configMapRef|secretRef") > 1, SEVERAL_SOURCES),
        ],
    ),
];

const VARIABLE_NAME: Rule = ByRelease(Fact::RelaxedVariableNames, &[PRINTABLE_NAME], STRICT_NAME);

const STRICT_NAME: Rules = &[
    If(
        |name| !consists_of(name.text(), "-._") || name.text().starts_with(|c: char| c.is_ascii_digit()),
        &[Invalid(
            "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a \
             digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')",
        )],
    ),
    // As for the key of a ConfigMap, `.` and `..` are reserved.
    Format(|name| config_key(name).into_iter().filter(|problem| problem.starts_with("must not")).collect()),
];

const PRINTABLE_NAME: Rule = If(
    |name| !name.text().bytes().all(|c| matches!(c, b' '..=b'~') && c != b'='),
    &[Invalid("a valid environment variable name must consist only of printable ASCII characters other than '='")],
);

pub(super) const FIELD_REF: Rules = &[First(&[Required("apiVersion", &[]), Required("fieldPath", &[Check(field_path)])])];

const IN_VARIABLES: &[&str] = &[
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "spec.nodeName",
    "spec.serviceAccountName",
    "status.hostIP",
    "status.hostIPs",
    "status.podIP",
    "status.podIPs",
];
const IN_VOLUMES: &[&str] = &["metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid"];

/// Paths that the server knows, but offers neither in variables nor in volumes.
const NOT_OFFERED: &[&str] = &["spec.restartPolicy", "spec.schedulerName", "status.phase"];

const RESOURCES: &[&str] =
    &["limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu", "requests.ephemeral-storage", "requests.memory"];

pub(super) const RESOURCE: Rule = Required("resource", &[If(|name| resource_noun(name).is_none(), &[Unsupported(RESOURCES)])]);
pub(super) const DIVISOR: Rule = Set("divisor", &[Check(divisor)]);

/// Checks a path such as `spec.nodeName` or `metadata.labels['app']`. `spec.host` is the old name of `spec.nodeName`.
fn field_path(field: &Field, report: &mut Report) {
    let (reference, version) = (field.parent(), field.sibling("apiVersion").text());
    let path = if field.text() == "spec.host" { "spec.nodeName" } else { field.text() };
    let offered = if reference.parent().key() == "valueFrom" { IN_VARIABLES } else { IN_VOLUMES };
    let (problem, culprit) = match path.strip_suffix("']").and_then(|path| path.split_once("['")) {
        _ if version != "v1" => ("unsupported pod version", version),
        Some(("metadata.annotations", key)) => return report.format(reference, &key.to_lowercase(), is_label_key),
        Some(("metadata.labels", key)) => return report.format(reference, key, is_label_key),
        Some((map, _)) if !map.is_empty() => ("field label does not support subscript", path),
        _ if offered.contains(&path) => return,
        _ if [IN_VARIABLES, IN_VOLUMES, NOT_OFFERED].iter().any(|known| known.contains(&path)) => {
            return report.push(FieldError::not_supported(field, path, offered));
        }
        _ => ("field label not supported", path),
    };
    report.invalid(field, &format!("error converting fieldPath: {problem}: {culprit}"));
}

/// Returns what messages call a resource such as `limits.cpu`, or `None` if a container cannot refer to it.
fn resource_noun(name: &Field) -> Option<&'static str> {
    match name.text().split_once('.').filter(|(list, _)| ["limits", "requests"].contains(list))?.1 {
        "cpu" => Some("cpu"),
        "memory" => Some("memory"),
        "ephemeral-storage" => Some("local ephemeral storage"),
        other => other.starts_with("hugepages-").then_some("hugepages"),
    }
}

fn divisor(field: &Field, report: &mut Report) {
    let resource = field.sibling("resource");
    let (Some(divisor), Some(noun)) = (field.quantity(), resource_noun(&resource)) else { return };
    let (valid, separator) =
        if noun == "cpu" { ("1m and 1", " and ") } else { ("1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei", ", ") };
    if divisor.sign() != 0 && !valid.split(separator).any(|text| text == divisor.canonical()) {
        report.invalid(&resource.reported_at(field), &format!("only divisor's values {valid} are supported with the {noun} resource"));
    }
}

/// Checks the volume of a `fileKeyRef`. If several volumes have its name, the last one counts.
pub(super) fn file_volume(name: &Field, report: &mut Report) {
    let volumes = name.up("spec").get("volumes");
    match volumes.column("name").iter().rposition(|volume| *volume == name.text()) {
        None => report.check(name, &[NotFound]),
        Some(index) if !volumes.item(index).has("emptyDir") => report.invalid(name, "referenced volume must be of type emptyDir"),
        Some(_) => {}
    }
}
