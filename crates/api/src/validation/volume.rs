//! Rules for volumes. Models `ValidateVolumes` of `pkg/apis/core/validation`. Leaves out cluster trust bundles and Pod
//! certificates, which the server drops because their feature gates are off.

use super::env::{DIVISOR, FIELD_REF, RESOURCE};
use super::formats::*;
use super::meta::{ANNOTATIONS, LABEL_SELECTOR, LABELS};
use super::rules::{Report, Rule, Rule::*, Rules, Union};
use super::volume_drivers::*;
use crate::errors::BadValue;
use crate::field::Field;
use crate::go_text::quote;
use crate::names;
use crate::release::Fact;
use crate::value::Value;

pub(super) const VOLUME: Rules = &[
    Check(register),
    Filled(
        "persistentVolumeClaim.claimName",
        &[If(is_generated_claim, &[Invalid("must not reference a PVC that gets created for an ephemeral volume")])],
    ),
];

const SOURCES: Union = Union {
    members: &[
        ("emptyDir", &[Set("sizeLimit", &[If(|size| sign(size) < 0, &[Forbidden("SizeLimit field must be a valid resource quantity")])])]),
        ("hostPath", &[First(&[Required("path", &[]), All(HOST_PATH)])]),
        ("gitRepo", &[Required("repository", &[]), At("directory", &[RELATIVE_PATH])]),
        ("gcePersistentDisk", &[ReportedAt("volumes[].persistentDisk", &[Required("pdName", &[]), PARTITION])]),
        ("awsElasticBlockStore", &[Required("volumeID", &[]), PARTITION]),
        ("secret", &[Required("secretName", &[]), DEFAULT_MODE, At("items[]", KEY_TO_PATH)]),
        ("nfs", NFS),
        ("iscsi", ISCSI),
        ("glusterfs", &[Required("endpoints|path", &[])]),
        ("flocker", FLOCKER),
        ("persistentVolumeClaim", &[Required("claimName", &[])]),
        ("rbd", &[Required("monitors|image", &[])]),
        ("cinder", &[Required("volumeID", &[]), Required("secretRef.name", &[])]),
        ("cephfs", &[Required("monitors", &[])]),
        ("quobyte", QUOBYTE),
        ("downwardAPI", &[DEFAULT_MODE, At("items[]", &[DOWNWARD_FILE])]),
        ("fc", FIBRE_CHANNEL),
        ("flexVolume", FLEX_VOLUME),
        ("configMap", &[Required("name", &[]), DEFAULT_MODE, At("items[]", KEY_TO_PATH)]),
        ("azureFile", &[Required("secretName|shareName", &[])]),
        ("vsphereVolume", &[Required("volumePath", &[])]),
        ("photonPersistentDisk", &[Required("pdID", &[])]),
        ("portworxVolume", &[Required("volumeID", &[])]),
        ("azureDisk", AZURE_DISK),
        ("storageos", &[Required("volumeName", &[DNS_LABEL]), Filled("volumeNamespace", &[DNS_LABEL]), Required("secretRef.name", &[])]),
        ("projected", &[DEFAULT_MODE, At("sources[]", PROJECTION)]),
        ("scaleIO", &[Required("gateway|system|volumeName", &[])]),
        ("csi", CSI),
        ("ephemeral", &[Required("volumeClaimTemplate", &[At("metadata", CLAIM_METADATA), At("spec", CLAIM_SPEC)]), Check(claim_name)]),
        ("image", &[If(needs_reference, &[Required("reference", &[])]), Required("pullPolicy", &[PULL_POLICY])]),
    ],
    none: "must specify a volume type",
    surplus: &[Check(surplus_source)],
};

const HOST_PATH: Rules = &[
    At("path", &[NO_BACKSTEPS]),
    At("type", &[OneOf(&["", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"])]),
];

const FILE_MODE: Rules =
    &[If(|mode| !(0..=0o777).contains(&mode.int()), &[Invalid("must be a number between 0 and 0777 (octal), both inclusive")])];
const DEFAULT_MODE: Rule = Set("defaultMode", FILE_MODE);

/// The kubelet reserves names that start with two dots.
const FILE_PATH: Rules =
    &[RELATIVE_PATH, If(|path| path.text().starts_with("..") && !path.text().starts_with("../"), &[Invalid("must not start with '..'")])];

const KEY_TO_PATH: Rules = &[Required("key", &[]), Required("path", FILE_PATH), Set("mode", FILE_MODE)];

const DOWNWARD_FILE: Rule = ReportedAt(
    "downwardAPI",
    &[
        Required("path", FILE_PATH),
        Set("fieldRef", FIELD_REF),
        First(&[
            If(|file| file.count(DOWNWARD_SOURCES) == 0, &[Missing("one of fieldRef and resourceFieldRef is required")]),
            If(
                |file| file.count(DOWNWARD_SOURCES) > 1,
                &[InvalidAs("resource", "fieldRef and resourceFieldRef can not be specified simultaneously")],
            ),
            Set("resourceFieldRef", &[First(&[Required("containerName", &[]), RESOURCE]), DIVISOR]),
        ]),
        Set("mode", FILE_MODE),
    ],
);

const DOWNWARD_SOURCES: &str = "fieldRef|resourceFieldRef";

const PROJECTION: Rules = &[
    Set("secret|configMap", &[Required("name", &[]), At("items[]", PROJECTED_KEY)]),
    At("downwardAPI.items[]", &[DOWNWARD_FILE, Filled("path", UNIQUE_FILE)]),
    Set("serviceAccountToken", TOKEN),
    Set("clusterTrustBundle", &[Required("path", FILE_PATH)]),
    If(
        |source| source.count("secret|configMap|downwardAPI|serviceAccountToken|clusterTrustBundle|podCertificate") > 1,
        &[Forbidden("may not specify more than 1 volume type per source")],
    ),
];

const PROJECTED_KEY: Rules =
    &[All(KEY_TO_PATH), Filled("path", &[Showing(|path| path.up("secret|configMap").get("name").rejected(), UNIQUE_FILE)])];

const UNIQUE_FILE: Rules = &[Repeated("projected", &[ReportedAt("projected", &[Invalid("conflicting duplicate paths")])])];

const TOKEN: Rules = &[
    At("expirationSeconds", &[If(|seconds| seconds.int() < 600, &[Invalid("may not specify a duration less than 10 minutes")])]),
    At("expirationSeconds", &[If(|seconds| seconds.int() > 1 << 32, &[Invalid("may not specify a duration larger than 2^32 seconds")])]),
    ReportedAt("projected", &[Required("path", FILE_PATH)]),
];

const NOT_IN_TEMPLATE: Rules = &[Forbidden("cannot be set")];

const CLAIM_METADATA: Rules = &[
    ANNOTATIONS,
    LABELS,
    Filled("name|generateName|namespace|selfLink", NOT_IN_TEMPLATE),
    Filled("uid", &[ReportedAt("metadata.uID", NOT_IN_TEMPLATE)]),
    Filled("resourceVersion|generation", NOT_IN_TEMPLATE),
    Set("creationTimestamp|deletionTimestamp|deletionGracePeriodSeconds|ownerReferences|finalizers|managedFields", NOT_IN_TEMPLATE),
];

const CLAIM_SPEC: Rules = &[
    Empty("accessModes", &[Missing("at least 1 access mode is required")]),
    Set("selector", LABEL_SELECTOR),
    At("accessModes[]", &[ReportedAt("accessModes", &[OneOf(ACCESS_MODES)])]),
    At("accessModes", &[If(mixes_access_modes, &[Forbidden("may not use ReadWriteOncePod with other access modes")])]),
    At("resources", &[Check(storage_request)]),
    Filled("storageClassName", &[SUBDOMAIN]),
    Set("volumeMode", &[OneOf(&["Block", "Filesystem"])]),
    Set("dataSource|dataSourceRef", DATA_SOURCE),
    // The server passes a path as the rejected value, which is an empty object in JSON.
    If(|spec| spec.count("dataSource|dataSourceRef") == 2, &[Showing(|_| BadValue::json(&Value::map([])), &[First(SAME_DATA_SOURCE)])]),
    Filled("volumeAttributesClassName", &[SUBDOMAIN]),
];

const ACCESS_MODES: &[&str] = &["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];

const DATA_SOURCE: Rules = &[
    Required("name|kind", &[]),
    If(
        |source| source.get("apiGroup").text().is_empty() && source.get("kind").text() != "PersistentVolumeClaim",
        &[Showing(
            |source| source.get("kind").rejected(),
            &[Invalid("must be 'PersistentVolumeClaim' when referencing the default apiGroup")],
        )],
    ),
    Filled("apiGroup", &[SUBDOMAIN]),
    Filled("namespace", &[DNS_LABEL]),
];

const SAME_DATA_SOURCE: Rules = &[
    If(
        |spec| !spec.get("dataSourceRef.namespace").text().is_empty(),
        &[Invalid("may not be specified when dataSourceRef.namespace is specified")],
    ),
    If(data_sources_differ, &[Invalid("must match dataSourceRef")]),
];

/// Checks the source and the name of a volume. Containers can only use it if there is no error.
fn register(volume: &Field, report: &mut Report) {
    let name = volume.get("name");
    let is_valid = report.passes(volume, &All(&[OneMemberOf(&SOURCES), Required("name", &[DNS_LABEL])]));
    if report.volumes.contains_key(name.text()) {
        report.check(&name, &[Duplicate]);
    } else if is_valid {
        report.volumes.insert(name.text().to_string(), volume.count("persistentVolumeClaim|ephemeral") > 0);
    }
}

fn surplus_source(source: &Field, report: &mut Report) {
    let misspelled = match source.key() {
        "cephfs" => "cephFS",
        "downwardAPI" => "downwarAPI",
        key => key,
    };
    report.check(&source.sibling(misspelled), &[Forbidden("may not specify more than 1 volume type")]);
    report.check(source, &[If(|source| source.key() == "iscsi", &[ISCSI_VOLUME_NAME])]);
}

/// Returns the start of the names of the claims that ephemeral volumes create: in the Pod `web-0`, the volume `data`
/// creates `web-0-data`. `None` in a template.
fn claim_prefix(field: &Field) -> Option<String> {
    let pod = field.pod().get("metadata.name").text();
    (field.pod().is_root() && !pod.is_empty()).then(|| format!("{pod}-"))
}

fn is_generated_claim(claim: &Field) -> bool {
    let Some(wanted) = claim_prefix(claim).and_then(|prefix| claim.text().strip_prefix(&prefix)) else { return false };
    let volumes = claim.up("volumes");
    volumes.column("name").iter().enumerate().any(|(index, name)| *name == wanted && volumes.item(index).has("ephemeral"))
}

fn claim_name(source: &Field, report: &mut Report) {
    let name = source.sibling("name");
    let Some(claim) = claim_prefix(source).filter(|_| !name.text().is_empty()).map(|prefix| prefix + name.text()) else { return };
    for problem in names::is_dns1123_subdomain(&claim) {
        report.invalid(&name, &format!("PVC name {}: {problem}", quote(&claim)));
    }
}

fn mixes_access_modes(modes: &Field) -> bool {
    let modes = modes.texts();
    modes.contains(&"ReadWriteOncePod") && ACCESS_MODES.iter().filter(|mode| modes.contains(mode)).count() > 1
}

fn storage_request(resources: &Field, report: &mut Report) {
    let size = resources.get("requests").entry("storage").reported_at(&resources.entry("storage"));
    report.check(&size, &[Required("", &[If(|size| sign(size) <= 0, &[Invalid("must be greater than zero")])])]);
}

fn sign(amount: &Field) -> i32 {
    amount.quantity().map_or(0, |amount| amount.sign())
}

fn data_sources_differ(spec: &Field) -> bool {
    ["apiGroup", "kind", "name"].iter().any(|key| spec.get("dataSource").get(key).value() != spec.get("dataSourceRef").get(key).value())
}

fn needs_reference(image: &Field) -> bool {
    image.pod().is_root() || image.release().has(Fact::ImageVolumeNeedsReference)
}
