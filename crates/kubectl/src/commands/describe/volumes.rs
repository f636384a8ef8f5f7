//! Describes volumes. Leaves out: sources of storage providers.

use super::layout::{fill, lines, variant};
use crate::fields::{items, text};
use rollscope_api::value::Value;

const SOURCES: [(&str, &str); 6] = [
    ("hostPath", "HostPath (bare host directory volume)\n    Path:\t{path}\n    HostPathType:\t{$path_type}"),
    ("emptyDir", "EmptyDir (a temporary directory that shares a pod's lifetime)\n    Medium:\t{medium}\n    SizeLimit:\t{$limit|<unset>}"),
    ("secret", "Secret (a volume populated by a Secret)\n    SecretName:\t{secretName}\n    Optional:\t{optional|false}"),
    ("configMap", "ConfigMap (a volume populated by a ConfigMap)\n    Name:\t{name}\n    Optional:\t{optional|false}"),
    ("persistentVolumeClaim", CLAIM),
    ("projected", "Projected (a volume that contains injected data from multiple sources)\n[{$projections}]"),
];

const CLAIM: &str = "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)
    ClaimName:\t{claimName}
    ReadOnly:\t{readOnly|false}";

const PROJECTIONS: [(&str, &str); 4] = [
    ("secret", "    SecretName:\t{name}\n    Optional:\t{optional|false}"),
    ("downwardAPI", "    DownwardAPI:\ttrue"),
    ("configMap", "    ConfigMapName:\t{name}\n    Optional:\t{optional|false}"),
    ("serviceAccountToken", "    TokenExpirationSeconds:\t{expirationSeconds}"),
];

pub(super) fn volume(volume: &Value, indent: &str) -> String {
    let parts: &[(&str, &str)] = &[
        ("path_type", volume.at_path(&["hostPath", "type"]).and_then(Value::as_str).unwrap_or("<none>")),
        ("limit", Some(text(volume, &["emptyDir", "sizeLimit"])).filter(|limit| *limit != "0").unwrap_or_default()),
        ("projections", &lines(items(volume, &["projected", "sources"]).iter().filter_map(|source| variant(&PROJECTIONS, source, &[])))),
    ];
    let source = variant(&SOURCES, volume, parts).map_or("  <unknown>".into(), |source| format!("    Type:\t{source}"));
    fill("{$indent}{name}:\n{$source}", volume, &[("indent", indent), ("source", &source)])
}
