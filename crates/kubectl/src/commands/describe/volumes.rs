//! Describes volumes. Leaves out: the sources of storage providers that CSI has replaced.

use super::layout::{fill, join, lines, variant};
use crate::fields::{at, items, members, plain, text};
use crate::tables::storage_class;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;

const SOURCES: [(&str, &str); 11] = [
    ("hostPath", "HostPath (bare host directory volume)\n    Path:\t{path}\n    HostPathType:\t{$path_type}"),
    ("emptyDir", "EmptyDir (a temporary directory that shares a pod's lifetime)\n    Medium:\t{medium}\n    SizeLimit:\t{$limit|<unset>}"),
    ("secret", "Secret (a volume populated by a Secret)\n    SecretName:\t{secretName}\n    Optional:\t{optional|false}"),
    ("configMap", "ConfigMap (a volume populated by a ConfigMap)\n    Name:\t{name}\n    Optional:\t{optional|false}"),
    ("persistentVolumeClaim", CLAIM),
    ("projected", "Projected (a volume that contains injected data from multiple sources)\n[{$projections}]"),
    ("downwardAPI", "DownwardAPI (a volume populated by information about the pod)\n    Items:\n[{$fields}]"),
    (
        "nfs",
        "NFS (an NFS mount that lasts the lifetime of a pod)\n    Server:\t{server}\n    Path:\t{path}\n    ReadOnly:\t{readOnly|false}",
    ),
    ("image", "Image (a container image or OCI artifact)\n    Reference:\t{reference}\n    PullPolicy:\t{pullPolicy}"),
    ("csi", CSI),
    ("ephemeral", EPHEMERAL),
];

const CLAIM: &str = "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)
    ClaimName:\t{claimName}
    ReadOnly:\t{readOnly|false}";

const CSI: &str = "CSI (a Container Storage Interface (CSI) volume source)
    Driver:\t{driver}
    FSType:\t{fsType}
    ReadOnly:\t{readOnly|false}
    VolumeAttributes:\t{$attributes|<none>}";

const EPHEMERAL: &str = "EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)
    StorageClass:\t{$class}
    Volume:\t{volumeClaimTemplate.spec.volumeName}
    Labels:\t    {$labels}
    Annotations:\t    {$annotations}
    Capacity:\t
    Access Modes:\t
[    VolumeMode:\t{volumeClaimTemplate.spec.volumeMode}]";

const PROJECTIONS: [(&str, &str); 4] = [
    ("secret", "    SecretName:\t{name}\n    Optional:\t{optional|false}"),
    ("downwardAPI", "    DownwardAPI:\ttrue"),
    ("configMap", "    ConfigMapName:\t{name}\n    Optional:\t{optional|false}"),
    ("serviceAccountToken", "    TokenExpirationSeconds:\t{expirationSeconds}"),
];

pub(super) fn volume(release: Release, volume: &Value, indent: &str) -> String {
    let field = |item| fill("      {fieldRef.fieldPath}{resourceFieldRef.resource} -> {path}", item, &[]);
    let claim = at(volume, &["ephemeral", "volumeClaimTemplate"]);
    // In these lists, kubectl also indents the second column.
    let indented = |layout| fill(layout, claim, &[]).replace("\n\t", "\n\t    ");
    let attributes = members(volume, &["csi", "volumeAttributes"]).into_iter().map(|(key, value)| format!("    {key}={}", plain(value)));
    let parts: &[(&str, &str)] = &[
        ("path_type", volume.at_path(&["hostPath", "type"]).and_then(Value::as_str).unwrap_or("<none>")),
        ("limit", Some(text(volume, &["emptyDir", "sizeLimit"])).filter(|limit| *limit != "0").unwrap_or_default()),
        ("fields", &lines(items(volume, &["downwardAPI", "items"]).iter().map(field))),
        ("attributes", &join(attributes, "\n\t")),
        ("class", storage_class(claim)),
        ("labels", &indented("{metadata.labels:labels|<none>}")),
        ("annotations", &indented("{metadata.annotations:annotations|<none>}")),
        ("projections", &lines(items(volume, &["projected", "sources"]).iter().filter_map(|source| projection(release, source)))),
    ];
    let source = variant(&SOURCES, volume, parts).map_or("  <unknown>".into(), |source| format!("    Type:\t{source}"));
    fill("{$indent}{name}:\n{$source}", volume, &[("indent", indent), ("source", &source)])
}

/// Older releases print the pointer to `optional`, not its value.
fn projection(release: Release, source: &Value) -> Option<String> {
    const POINTERS: [(&str, &str); 2] = [
        ("secret", "    SecretName:\t{name}\n    SecretOptionalName:\t{$pointer}"),
        ("configMap", "    ConfigMapName:\t{name}\n    ConfigMapOptional:\t{$pointer}"),
    ];
    let pointer = if POINTERS.iter().any(|(key, _)| source.at_path(&[key, "optional"]).is_some()) { "0xADDRESS" } else { "<nil>" };
    let old = variant(&POINTERS, source, &[("pointer", pointer)]).filter(|_| !release.has(Fact::DescribeSaysOptional));
    old.or_else(|| variant(&PROJECTIONS, source, &[]))
}
