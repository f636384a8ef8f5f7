//! Columns and rows of the objects that Pods refer to or are admitted by: claims, Secrets, PriorityClasses and LimitRanges.

use super::{Column, NAME, column, wide};
use crate::fields::{age, flag, items, members, name, number, text};
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;

pub(super) const CLAIM_COLUMNS: &[Column] = &[
    NAME,
    column("Status"),
    column("Volume"),
    column("Capacity"),
    column("Access Modes"),
    column("StorageClass"),
    column("VolumeAttributesClass"),
    column("Age"),
    wide("VolumeMode"),
];
pub(super) const SECRET_COLUMNS: &[Column] = &[NAME, column("Type"), column("Data"), column("Age")];
pub(super) const PRIORITY_CLASS_COLUMNS: &[Column] =
    &[NAME, column("Value"), column("Global-Default"), column("Age"), column("PreemptionPolicy")];
/// The server has no printer for LimitRanges, so they get the columns of any unknown kind.
pub(super) const LIMIT_RANGE_COLUMNS: &[Column] = &[NAME, column("Created At")];

/// Models `printPersistentVolumeClaim`.
pub(super) fn claim(object: &Value, now: SimTime) -> Vec<String> {
    let or_unset = |key| object.at_path(&["spec", key]).and_then(Value::as_str).unwrap_or("<unset>").to_string();
    let is_deleted = object.at_path(&["metadata", "deletionTimestamp"]).is_some();
    vec![
        name(object).to_string(),
        if is_deleted { "Terminating" } else { text(object, &["status", "phase"]) }.to_string(),
        text(object, &["spec", "volumeName"]).to_string(),
        text(object, &["status", "capacity", "storage"]).to_string(),
        access_modes(object),
        storage_class(object).to_string(),
        or_unset("volumeAttributesClassName"),
        age(object, now),
        or_unset("volumeMode"),
    ]
}

/// Returns the access modes of a bound claim, such as `RWO,ROX`.
pub(crate) fn access_modes(claim: &Value) -> String {
    const MODES: [(&str, &str); 4] =
        [("ReadWriteOnce", "RWO"), ("ReadOnlyMany", "ROX"), ("ReadWriteMany", "RWX"), ("ReadWriteOncePod", "RWOP")];
    let granted = MODES.iter().filter(|(mode, _)| items(claim, &["status", "accessModes"]).iter().any(|it| it.as_str() == Some(mode)));
    granted.map(|(_, short)| *short).collect::<Vec<_>>().join(",")
}

/// An old annotation takes precedence over the field.
pub(crate) fn storage_class(claim: &Value) -> &str {
    let annotated = claim.at_path(&["metadata", "annotations", "volume.beta.kubernetes.io/storage-class"]).and_then(Value::as_str);
    annotated.unwrap_or_else(|| text(claim, &["spec", "storageClassName"]))
}

/// Models `printSecret`.
pub(super) fn secret(object: &Value, now: SimTime) -> Vec<String> {
    vec![name(object).to_string(), object.text("type").to_string(), members(object, &["data"]).len().to_string(), age(object, now)]
}

/// Models `printPriorityClass`.
pub(super) fn priority_class(object: &Value, now: SimTime) -> Vec<String> {
    vec![
        name(object).to_string(),
        number(object, &["value"]).to_string(),
        flag(object, &["globalDefault"]).to_string(),
        age(object, now),
        object.text("preemptionPolicy").to_string(),
    ]
}

pub(super) fn limit_range(object: &Value) -> Vec<String> {
    let created = text(object, &["metadata", "creationTimestamp"]);
    vec![name(object).to_string(), created.split_once('.').map_or_else(|| created.to_string(), |(whole, _)| format!("{whole}Z"))]
}
