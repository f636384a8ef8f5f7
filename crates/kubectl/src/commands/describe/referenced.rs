//! Describes the objects that Pods refer to or are admitted by: claims, Secrets, ServiceAccounts, PriorityClasses and LimitRanges.

use super::layout::{fill, join, lines};
use super::stored::{decoded_size, with_header};
use crate::context::Context;
use crate::fields::{format_labels, items, members, name, namespace, plain, since, text, time};
use crate::tables::{access_modes, storage_class};
use rollscope_api::value::Value;
use rollscope_cluster::object::{Object, Resource};
use std::collections::BTreeSet;

const CLAIM: &str = "
Name:\t{metadata.name}
Namespace:\t{metadata.namespace}
StorageClass:\t{$class}
Status:\t{$status}
Volume:\t{spec.volumeName}
Labels:\t{metadata.labels:labels|<none>}
Annotations:\t{metadata.annotations:annotations|<none>}
Finalizers:\t{$finalizers}
Capacity:\t{status.capacity.storage}
Access Modes:\t{$modes}
[VolumeMode:\t{spec.volumeMode}]
[DataSource:\n{$source}]
Used By:\t{$users|<none>}";

const DATA_SOURCE: &str = "[  APIGroup:\t{spec.dataSource.apiGroup}\n][  Kind:\t{spec.dataSource.kind}\n  Name:\t{spec.dataSource.name}]";

const PRIORITY_CLASS: &str = "
Name:\t{metadata.name}
Value:\t{value|0}
GlobalDefault:\t{globalDefault|false}
PreemptionPolicy:\t{preemptionPolicy}
Description:\t{description}
Annotations:\t{$annotations}";

const LIMITS: &str = "
{$indent}Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio
{$indent}----\t--------\t---\t---\t---------------\t-------------\t-----------------------
[{$rows}]";

pub(super) fn claim(context: &Context<'_>, claim: &Value) -> String {
    let status = match time(claim, &["metadata", "deletionTimestamp"]) {
        None => text(claim, &["status", "phase"]).to_string(),
        deleted => format!("Terminating (lasts {})", since(deleted, context.cluster.now())),
    };
    let is_claim = |volume: &Value| text(volume, &["persistentVolumeClaim", "claimName"]) == name(claim);
    let pods = context.cluster.store().list_in(Resource::Pods, namespace(claim)).filter_map(Object::as_pod);
    let users = pods.filter(|pod| pod.spec.value().list("volumes").iter().any(is_claim));
    let parts: &[(&str, &str)] = &[
        ("class", storage_class(claim)),
        ("status", &status),
        ("finalizers", &format!("[{}]", join(items(claim, &["metadata", "finalizers"]).iter().map(plain), " "))),
        ("modes", &access_modes(claim)),
        ("source", &fill(DATA_SOURCE, claim, &[])),
        ("users", &join(users.map(|pod| pod.metadata.name.to_string()), "\n\t")),
    ];
    fill(CLAIM, claim, parts)
}

/// Shows only the sizes of the values. The real kubectl makes an exception for the token of a ServiceAccount.
pub(super) fn secret(secret: &Value) -> String {
    let sizes = lines(members(secret, &["data"]).into_iter().map(|(key, value)| format!("{key}:\t{} bytes", decoded_size(value))));
    with_header("\n\nType:\t{type}\n\nData\n====\n[{$sizes}]", secret, &[("sizes", &sizes)])
}

pub(super) fn service_account(account: &Value) -> String {
    let names = join(account.list("imagePullSecrets").iter().map(|secret| secret.text("name").to_string()), "\n\t");
    with_header("Image pull secrets:\t{$names|<none>}", account, &[("names", &names)])
}

pub(super) fn priority_class(class: &Value) -> String {
    fill(PRIORITY_CLASS, class, &[("annotations", &format_labels(class.at_path(&["metadata", "annotations"])))])
}

pub(super) fn limit_range(range: &Value) -> String {
    fill(
        "Name:\t{metadata.name}\nNamespace:\t{metadata.namespace}\n{$limits}",
        range,
        &[("limits", &limits(std::slice::from_ref(range), ""))],
    )
}

/// Returns a table with a row for each type and resource. Resources are sorted; kubectl leaves their order to chance.
pub(super) fn limits(ranges: &[Value], indent: &str) -> String {
    const COLUMNS: [&str; 5] = ["min", "max", "defaultRequest", "default", "maxLimitRequestRatio"];
    let mut rows = Vec::new();
    for limit in ranges.iter().flat_map(|range| items(range, &["spec", "limits"])) {
        let resources: BTreeSet<&str> = COLUMNS.iter().flat_map(|column| members(limit, &[column])).map(|(name, _)| name).collect();
        for resource in resources {
            let cells = COLUMNS.map(|column| limit.at_path(&[column, resource]).map_or_else(|| "-".into(), plain));
            rows.push(format!("{indent}{}\t{resource}\t{}", limit.text("type"), cells.join("\t")));
        }
    }
    fill(LIMITS, &Value::null(), &[("indent", indent), ("rows", &rows.join("\n"))])
}
