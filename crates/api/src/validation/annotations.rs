//! Rules for annotations with a special meaning for Pods. Models `ValidatePodSpecificAnnotations` of
//! `pkg/apis/core/validation`, and the checks that the deprecated seccomp and AppArmor annotations match the fields.

use super::formats::relative_path;
use super::rules::{Report, Rule::*, Rules};
use super::scheduling::TOLERATION;
use crate::field::{CONTAINERS, Field};
use crate::go_text::quote;
use crate::value::Data;

/// Marks the API object of a static Pod.
pub(super) const MIRROR_POD: &str = "kubernetes.io/config.mirror";
/// Deprecated annotation for a Pod's seccomp profile.
pub(crate) const SECCOMP_POD: &str = "seccomp.security.alpha.kubernetes.io/pod";
/// Prefix of the deprecated annotations for the seccomp profiles of containers.
pub(crate) const SECCOMP_CONTAINER_PREFIX: &str = "container.seccomp.security.alpha.kubernetes.io/";
/// Prefix of the deprecated annotations for the AppArmor profiles of containers.
pub(crate) const APP_ARMOR_PREFIX: &str = "container.apparmor.security.beta.kubernetes.io/";

pub(super) const OF_POD: Rules = &[
    Entry(
        MIRROR_POD,
        &[If(
            |mark| mark.pod().get("spec.nodeName").text().is_empty(),
            &[Invalid("must set spec.nodeName if mirror pod annotation is set")],
        )],
    ),
    Entry("scheduler.alpha.kubernetes.io/tolerations", &[Filled("", &[Check(tolerations)])]),
    Entry(
        "controller.kubernetes.io/pod-deletion-cost",
        &[If(|cost| !is_deletion_cost(cost.text()), &[Invalid("must be a 32bit integer")])],
    ),
    Entry(SECCOMP_POD, &[Check(seccomp)]),
    Entry(SECCOMP_CONTAINER_PREFIX, &[Check(seccomp)]),
    Entry(APP_ARMOR_PREFIX, &[Check(app_armor)]),
];

/// For a Pod spec: a profile that has both an annotation and a field must be the same in both.
pub(super) const SAME_PROFILES: Rules = &[
    Set("securityContext.seccompProfile", &[Check(|profile, report| same_profile(profile, SECCOMP_POD, report))]),
    At(CONTAINERS, &[Set("securityContext.seccompProfile", &[Check(same_seccomp_profile)])]),
    If(|spec| spec.get("os.name").text() != "windows", &[At(CONTAINERS, &[Check(same_app_armor_profile)])]),
];

/// Returns the key of the annotation for the container that a field belongs to.
pub(crate) fn container_key(prefix: &str, field: &Field) -> String {
    [prefix, field.up(CONTAINERS).get("name").text()].concat()
}

/// Returns an annotation of the Pod that a field belongs to.
pub(crate) fn annotation<'a>(field: &Field<'a>, key: &str) -> Option<&'a str> {
    Some(field.pod().value().at_path(&["metadata", "annotations", key])?.as_str().unwrap_or_default())
}

/// Returns the `type` and the `localhostProfile` that an annotation stands for.
pub(crate) fn profile(annotation: &str) -> (&'static str, Option<&str>) {
    match (annotation, annotation.strip_prefix("localhost/")) {
        ("unconfined", _) => ("Unconfined", None),
        ("runtime/default", _) => ("RuntimeDefault", None),
        (_, Some(file)) => ("Localhost", Some(file)),
        _ => ("", None),
    }
}

/// JSON is valid YAML. If the annotation is not a list, the error omits Go's explanation.
fn tolerations(annotation: &Field, report: &mut Report) {
    match crate::yaml::parse_documents(annotation.text()).first() {
        Some(Ok(list)) if matches!(list.value.data, Data::List(_)) => {
            let tolerations = annotation.pod().get("spec.tolerations").holding(&list.value);
            report.check(&tolerations.reported_at(&annotation.sibling(annotation.key())), &[At("[]", TOLERATION)]);
        }
        _ => report.invalid_text(annotation.parent(), annotation.key(), "invalid character"),
    }
}

fn is_deletion_cost(cost: &str) -> bool {
    cost == "0" || !cost.starts_with(['+', '0']) && cost.parse::<i32>().is_ok()
}

/// The path of these errors has the key after a dot, not in brackets.
fn seccomp(annotation: &Field, report: &mut Report) {
    let path = annotation.sibling(annotation.key());
    match profile(annotation.text()) {
        (_, Some(file)) => report.format(&path, file, relative_path),
        ("", _) if annotation.text() != "docker/default" => {
            report.invalid_text(&path, annotation.text(), "must be a valid seccomp profile")
        }
        _ => {}
    }
}

fn app_armor(annotation: &Field, report: &mut Report) {
    let (name, spec) = (&annotation.key()[APP_ARMOR_PREFIX.len()..], annotation.pod().get("spec"));
    if !spec.select("initContainers|containers|ephemeralContainers").iter().any(|list| list.lists("name", name)) {
        report.invalid_text(annotation, name, "container not found");
    }
    if !annotation.text().is_empty() && profile(annotation.text()).0.is_empty() {
        report.invalid(annotation, &format!("invalid AppArmor profile name: {}", quote(annotation.text())));
    }
}

fn same_seccomp_profile(profile: &Field, report: &mut Report) {
    same_profile(profile, &container_key(SECCOMP_CONTAINER_PREFIX, profile), report);
}

/// A container without a profile inherits that of the Pod.
fn same_app_armor_profile(container: &Field, report: &mut Report) {
    let [own, inherited] = [container, container.up("spec")].map(|owner| owner.get("securityContext.appArmorProfile"));
    let profile = if own.is_set() { own } else { own.holding(inherited.value()) };
    same_profile(&profile, &container_key(APP_ARMOR_PREFIX, container), report);
}

fn same_profile(field: &Field, key: &str, report: &mut Report) {
    let Some(annotation) = annotation(field, key) else { return };
    let feature = if key.starts_with(APP_ARMOR_PREFIX) { "apparmor" } else { "seccomp" };
    let (kind, file) = profile(if (feature, annotation) == ("seccomp", "docker/default") { "runtime/default" } else { annotation });
    let (member, noun) = match field.get("type").text() {
        own @ ("Localhost" | "Unconfined" | "RuntimeDefault") if own != kind => ("type", "type"),
        "Localhost" if field.get("localhostProfile").value().as_str() != file => ("localhostProfile", "profile"),
        _ => return,
    };
    report.forbidden(&field.get(member), &format!("{feature} {noun} in annotation and field must match"));
}
