//! Rules for the volumes of specific storage systems. Models the `validate...VolumeSource` functions of
//! `pkg/apis/core/validation`.

use super::formats::SUBDOMAIN;
use super::rules::{Report, Rule, Rule::*, Rules};
use crate::field::Field;
use crate::names;

/// Zero stands for the whole disk.
pub(super) const PARTITION: Rule = Filled("partition", &[Between(1, 255)]);

pub(super) const NFS: Rules =
    &[Required("server|path", &[]), At("path", &[If(|path| !path.text().starts_with('/'), &[Invalid("must be an absolute path")])])];

pub(super) const ISCSI: Rules = &[
    Required("targetPortal", &[]),
    Required("iqn", &[Format(iscsi_name)]),
    At("lun", &[Between(0, 255)]),
    If(|disk| disk.get("chapAuthDiscovery").is_true() || disk.get("chapAuthSession").is_true(), &[Unset("secretRef", &[Missing("")])]),
    Set("initiatorName", &[ReportedAt("iscsi.initiatorname", &[Format(iscsi_name)])]),
    ISCSI_VOLUME_NAME,
];

pub(super) const ISCSI_VOLUME_NAME: Rule = Check(|disk, report| {
    let name = disk.sibling("name");
    if disk.has("initiatorName") && name.text().len() + disk.get("targetPortal").text().len() >= 64 {
        let detail = "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.";
        report.invalid(&name, detail);
    }
});

pub(super) const FLOCKER: Rules = &[
    If(|disk| disk.count("datasetName|datasetUUID") == 0, &[Missing("one of datasetName and datasetUUID is required")]),
    If(
        |disk| disk.count("datasetName|datasetUUID") == 2,
        &[InvalidAs("resource", "datasetName and datasetUUID can not be specified simultaneously")],
    ),
    At("datasetName", &[If(|name| name.text().contains('/'), &[Invalid("must not contain '/'")])]),
];

const HOST_PORT_PAIRS: &str = "must be a host:port pair or multiple pairs separated by commas";

pub(super) const QUOBYTE: Rules = &[
    First(&[
        Empty("registry", &[Missing(HOST_PORT_PAIRS)]),
        At("tenant", &[If(|tenant| tenant.text().len() > 64, &[Missing("must be a UUID and may not exceed a length of 64 characters")])]),
        At("registry", &[Format(|list| list.split(',').filter(|pair| !is_host_port(pair)).map(|_| HOST_PORT_PAIRS.into()).collect())]),
    ]),
    Required("volume", &[]),
];

pub(super) const FIBRE_CHANNEL: Rules = &[
    If(|disk| disk.get("wwids").len() == 0, &[Empty("targetWWNs", &[Missing("must specify either targetWWNs or wwids, but not both")])]),
    If(|disk| disk.get("wwids").len() > 0, &[Filled("targetWWNs", &[Invalid("targetWWNs and wwids can not be specified simultaneously")])]),
    If(
        |disk| disk.get("targetWWNs").len() > 0,
        &[Unset("lun", &[Missing("lun is required if targetWWNs is specified")]), At("lun", &[Between(0, 255)])],
    ),
];

pub(super) const FLEX_VOLUME: Rules = &[Required("driver", &[]), At("options{}", &[Check(unreserved_option)])];

pub(super) const AZURE_DISK: Rules = &[
    Required("diskName|diskURI", &[]),
    Set("cachingMode", &[OneOf(&["None", "ReadOnly", "ReadWrite"])]),
    Set("kind", &[OneOf(&["Dedicated", "Managed", "Shared"])]),
    Match("kind", &[("Managed", &[At("diskURI", &[MANAGED_DISK])]), ("_", &[At("diskURI", &[BLOB_DISK])])]),
];

const MANAGED_DISK: Rule = If(
    |uri| !uri.text().starts_with("/subscriptions/"),
    &[Unsupported(&["/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"])],
);

const BLOB_DISK: Rule = If(
    |uri| !uri.text().starts_with("https://"),
    &[Unsupported(&["https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"])],
);

pub(super) const CSI: Rules = &[
    Required("driver", &[MaxBytes(63), Format(|driver| names::is_dns1123_subdomain(&driver.to_lowercase()))]),
    Required("nodePublishSecretRef.name", &[ReportedAt("csi.name", &[SUBDOMAIN])]),
];

fn iscsi_name(name: &str) -> Vec<String> {
    let problem = match name.get(..3) {
        Some("iqn") if is_iqn(name) => return Vec::new(),
        Some("eui") if has_alphanumerics(name, 16) => return Vec::new(),
        Some("naa") if has_alphanumerics(name, 32) => return Vec::new(),
        Some("iqn" | "eui" | "naa") => "must be valid format",
        _ => "must be valid format starting with iqn, eui, or naa",
    };
    vec![problem.to_string()]
}

/// Matches `iqn\.\d{4}-\d{2}\.([[:alnum:]-.]+)(:[^,;*&$|\s]+)$`, which may start anywhere in the name.
fn is_iqn(name: &str) -> bool {
    name.match_indices("iqn.").any(|(at, start)| {
        let rest = &name.as_bytes()[at + start.len()..];
        let dated = rest.len() > 8
            && rest[..8].iter().enumerate().all(|(i, c)| match i {
                4 => *c == b'-',
                7 => *c == b'.',
                _ => c.is_ascii_digit(),
            });
        let Some(rest) = rest.get(8..).filter(|_| dated) else { return false };
        let authority = rest.iter().take_while(|c| c.is_ascii_alphanumeric() || b"-.".contains(c)).count();
        let unique = &rest[authority..];
        authority > 0 && unique.len() > 1 && unique[0] == b':' && !unique[1..].iter().any(|c| b",;*&$|\t\n\x0c\r ".contains(c))
    })
}

/// Matches `^xxx.[[:alnum:]]{count}$`, where the dot stands for any character except a line break.
fn has_alphanumerics(name: &str, count: usize) -> bool {
    let mut rest = name[3..].chars();
    rest.next().is_some_and(|c| c != '\n') && rest.as_str().len() == count && rest.as_str().bytes().all(|c| c.is_ascii_alphanumeric())
}

/// Returns whether a text is `host:port` or `[host]:port`, as `net.SplitHostPort` requires.
fn is_host_port(text: &str) -> bool {
    let Some((host, port)) = text.rsplit_once(':') else { return false };
    let bracketed = host.strip_prefix('[').and_then(|host| host.strip_suffix(']'));
    !port.contains(['[', ']']) && bracketed.map_or(!host.contains([':', '[', ']']), |host| !host.contains(['[', ']']))
}

fn unreserved_option(option: &Field, report: &mut Report) {
    let domain = format!(".{}", option.key().split('/').next().unwrap_or_default().to_lowercase());
    if domain.ends_with(".kubernetes.io") || domain.ends_with(".k8s.io") {
        report.invalid_text(option, option.key(), "kubernetes.io and k8s.io namespaces are reserved");
    }
}
