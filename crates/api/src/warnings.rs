//! Warnings that the API server returns with a successful response.
//!
//! Models `WarningsOnCreate` and `WarningsOnUpdate` of pkg/registry/apps and `warningsForPodSpecAndMeta`
//! (pkg/api/pod/warnings.go) with the default feature gates. Where upstream iterates over a map in random
//! order, warnings are sorted by key.

mod ports;
mod service;
mod virtual_paths;

use crate::field::{CONTAINERS, Field};
use crate::go_text::quote;
use crate::names;
use crate::release::{Fact, Release};
use crate::validation::annotations::{APP_ARMOR_PREFIX, SECCOMP_CONTAINER_PREFIX, SECCOMP_POD, annotation, container_key, profile};
use crate::validation::ip;
use crate::value::Value;
use std::collections::BTreeSet;

/// A pattern of fields, and the function that finds the warnings for each.
type Row = (&'static str, fn(&Field, &mut Warnings));

/// The checks of a Pod spec, in the order of the server's warnings.
const SPEC: &[Row] = &[
    ("nodeSelector{}", |label, warnings| warnings.add_all(label, lookup(DEPRECATED_NODE_LABELS, label.key()).map(str::to_string))),
    ("affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[].matchExpressions[].key", node_label),
    ("affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[].preference.matchExpressions[]", |expression, warnings| {
        warnings.check(expression, &[("key", node_label), ("values[]", label_value)]);
    }),
    ("topologySpreadConstraints[]", |constraint, warnings| warnings.check(constraint, &[("topologyKey", node_label), ("", null_selector)])),
    ("", deprecated_annotations),
    ("volumes[]", |volume, warnings| warnings.check(volume, VOLUME)),
    ("volumes[]", virtual_paths::overlapping),
    ("hostAliases", |list, warnings| duplicates(list, "[].ip", warnings)),
    ("imagePullSecrets", |list, warnings| duplicates(list, "[].name", warnings)),
    ("imagePullSecrets[].name", |name, warnings| warnings.add_if(name.text().is_empty(), name, "invalid empty name \"\"")),
    ("overhead", |list, warnings| ["memory", "ephemeral-storage"].iter().for_each(|name| whole_bytes(&list.entry(name), warnings))),
    ("", |spec, warnings| seccomp_annotation(spec, SECCOMP_POD, warnings)),
    (CONTAINERS, |container, warnings| warnings.check(container, CONTAINER)),
    ("", ports::conflicts),
    ("terminationGracePeriodSeconds", |seconds, warnings| {
        warnings.add_if(seconds.int() < 0, seconds, "must be >= 0; negative values are invalid and will be treated as 1");
    }),
    ("affinity.podAffinity|podAntiAffinity", |affinity, warnings| warnings.check(affinity, POD_AFFINITY)),
    ("dnsConfig.nameservers[]", ip_address),
    ("hostAliases[].ip", ip_address),
];

const CONTAINER: &[Row] = &[
    ("", |container, warnings| seccomp_annotation(container, &container_key(SECCOMP_CONTAINER_PREFIX, container), warnings)),
    ("", app_armor_annotation),
    ("resources.limits|requests", |list, warnings| whole_bytes(&list.entry("memory"), warnings)),
    ("resources.limits|requests", |list, warnings| whole_bytes(&list.entry("ephemeral-storage"), warnings)),
    ("env", hidden_variables),
];

const VOLUME: &[Row] = &[
    ("photonPersistentDisk|gitRepo|scaleIO|flocker|storageos|quobyte|glusterfs", deprecated_volume),
    ("ephemeral.volumeClaimTemplate.spec.resources.requests|limits", |list, warnings| whole_bytes(&list.entry("storage"), warnings)),
    ("cephfs|rbd", deprecated_volume),
];

const POD_AFFINITY: &[Row] = &[
    ("requiredDuringSchedulingIgnoredDuringExecution[]", null_selector),
    ("preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm", null_selector),
];

const DEPRECATED_NODE_LABELS: &[(&str, &str)] = &[
    ("beta.kubernetes.io/arch", "deprecated since v1.14; use \"kubernetes.io/arch\" instead"),
    ("beta.kubernetes.io/os", "deprecated since v1.14; use \"kubernetes.io/os\" instead"),
    ("failure-domain.beta.kubernetes.io/region", "deprecated since v1.17; use \"topology.kubernetes.io/region\" instead"),
    ("failure-domain.beta.kubernetes.io/zone", "deprecated since v1.17; use \"topology.kubernetes.io/zone\" instead"),
    ("beta.kubernetes.io/instance-type", "deprecated since v1.17; use \"node.kubernetes.io/instance-type\" instead"),
    ("app.kubernetes.io/created-by", "deprecated since v1.9"),
    ("scheduler.alpha.kubernetes.io/preferAvoidPods", "deprecated since v1.22; use Taints and Tolerations instead"),
    ("node-role.kubernetes.io/master", "use \"node-role.kubernetes.io/control-plane\" instead"),
];

const DEPRECATED_ANNOTATIONS: &[(&str, &str)] = &[
    ("scheduler.alpha.kubernetes.io/critical-pod", "non-functional in v1.16+; use the \"priorityClassName\" field instead"),
    ("security.alpha.kubernetes.io/sysctls", "non-functional in v1.11+; use the \"sysctls\" field instead"),
    ("security.alpha.kubernetes.io/unsafe-sysctls", "non-functional in v1.11+; use the \"sysctls\" field instead"),
];

/// Returns the warnings for creating an object of a kind. Models the strategies' `WarningsOnCreate`.
pub fn new_object_in(release: Release, kind: &str, object: &Value) -> Vec<String> {
    let (usage, spec) = match kind {
        "Deployment" | "ReplicaSet" | "ReplicationController" => ("this is used in Pod names and hostnames", "spec.template.spec"),
        "Pod" => ("this is used in the Pod's hostname", "spec"),
        "Service" => return service::service(release, object),
        _ => return Vec::new(),
    };
    let root = Field::root(release, object, None);
    [name_warning(&root, usage), of_spec(&root.get(spec))].concat()
}

/// Returns the warnings for updating an object of a kind. A template is checked only if the generation has changed. Models the
/// strategies' `WarningsOnUpdate`.
pub fn update_in(release: Release, kind: &str, new: &Value, old: &Value) -> Vec<String> {
    let generation = |object| Field::root(release, object, None).get("metadata.generation").int();
    match kind {
        "Deployment" | "ReplicaSet" | "ReplicationController" if generation(new) != generation(old) => {
            of_spec(&Field::root(release, new, None).get("spec.template.spec"))
        }
        "Service" => service::service(release, new),
        _ => Vec::new(),
    }
}

/// Returns the warnings for creating a Deployment or ReplicaSet in 1.36.
pub fn deployment(object: &Value) -> Vec<String> {
    new_object_in(Release::default(), "Deployment", object)
}

/// Returns the warnings for updating a Deployment or ReplicaSet in 1.36.
pub fn deployment_update(new: &Value, old: &Value) -> Vec<String> {
    update_in(Release::default(), "Deployment", new, old)
}

/// Returns the warnings for creating a Pod in 1.36.
pub fn pod(object: &Value) -> Vec<String> {
    new_object_in(Release::default(), "Pod", object)
}

/// Returns the warnings for creating or updating a Service in 1.36.
pub fn service(object: &Value) -> Vec<String> {
    new_object_in(Release::default(), "Service", object)
}

fn name_warning(object: &Field, usage: &str) -> Vec<String> {
    // Go prints a slice with spaces between its elements.
    match names::is_dns1123_label(object.get("metadata.name").text()).join(" ").as_str() {
        "" => Vec::new(),
        errors => vec![format!("metadata.name: {usage}, which can result in surprising behavior; a DNS label is recommended: [{errors}]")],
    }
}

fn of_spec(spec: &Field) -> Vec<String> {
    let mut warnings = Warnings(Vec::new());
    warnings.check(spec, SPEC);
    warnings.0
}

struct Warnings(Vec<String>);

impl Warnings {
    fn check(&mut self, field: &Field, rows: &[Row]) {
        for (pattern, check) in rows {
            field.visit(pattern, |_| true, &mut |field| check(field, self));
        }
    }

    fn add(&mut self, field: &Field, message: &str) {
        self.0.push(format!("{field}: {message}"));
    }

    fn add_if(&mut self, condition: bool, field: &Field, message: &str) {
        if condition {
            self.add(field, message);
        }
    }

    fn add_all(&mut self, field: &Field, messages: impl IntoIterator<Item = String>) {
        messages.into_iter().for_each(|message| self.add(field, &message));
    }

    /// Warns about an annotation of the Pod that a field belongs to, if there is one with this key.
    fn add_for_annotation(&mut self, field: &Field, key: &str, message: &str) {
        if annotation(field, key).is_some() {
            self.add(&field.pod().get("metadata.annotations").entry(key), message);
        }
    }
}

fn lookup(table: &[(&str, &'static str)], key: &str) -> Option<&'static str> {
    table.iter().find(|(listed, _)| *listed == key).map(|(_, message)| *message)
}

fn node_label(key: &Field, warnings: &mut Warnings) {
    warnings.add_all(key, lookup(DEPRECATED_NODE_LABELS, key.text()).map(|message| format!("{} is {message}", key.text())));
}

fn label_value(value: &Field, warnings: &mut Warnings) {
    let release = value.release();
    let problems = names::is_label_value(value.text()).into_iter().filter(|_| release.has(Fact::MoreTemplateWarnings));
    warnings.add_all(value, problems.map(|problem| format!("{} is invalid, {}", value.text(), names::in_words_of(release, problem))));
}

fn null_selector(term: &Field, warnings: &mut Warnings) {
    warnings.add_if(!term.has("labelSelector"), &term.get("labelSelector"), "a null labelSelector results in matching no pod");
}

fn ip_address(address: &Field, warnings: &mut Warnings) {
    warnings.add_all(address, ip::warning(address.text()).filter(|_| address.release().has(Fact::MoreTemplateWarnings)));
}

fn deprecated_annotations(spec: &Field, warnings: &mut Warnings) {
    DEPRECATED_ANNOTATIONS.iter().for_each(|(key, message)| warnings.add_for_annotation(spec, key, message));
}

fn deprecated_volume(source: &Field, warnings: &mut Warnings) {
    let message = match source.key() {
        _ if !source.is_set() => return,
        "photonPersistentDisk" => "deprecated in v1.11, non-functional in v1.16+",
        "gitRepo" if source.release().has(Fact::MoreTemplateWarnings) => "deprecated in v1.11, and disabled by default in v1.33+",
        "gitRepo" => "deprecated in v1.11",
        "scaleIO" => "deprecated in v1.16, non-functional in v1.22+",
        "flocker" | "storageos" | "quobyte" => "deprecated in v1.22, non-functional in v1.25+",
        "glusterfs" => "deprecated in v1.25, non-functional in v1.26+",
        _ => "deprecated in v1.28, non-functional in v1.31+",
    };
    warnings.add(&source.sibling(if source.key() == "storageos" { "storageOS" } else { source.key() }), message);
}

fn duplicates(list: &Field, pattern: &str, warnings: &mut Warnings) {
    let mut seen = BTreeSet::new();
    for field in list.select(pattern).iter().filter(|field| !seen.insert(field.text())) {
        warnings.add(field, &format!("duplicate {} {}", field.key(), quote(field.text())));
    }
}

/// Warns about a fraction of a byte, such as `100m` of memory.
fn whole_bytes(field: &Field, warnings: &mut Warnings) {
    let fraction = field.quantity().filter(|amount| amount.milli_value() % 1000 != 0);
    warnings.add_all(field, fraction.map(|amount| format!("fractional byte value \"{amount}\" is invalid, must be an integer")));
}

/// `owner` is a container or a Pod spec.
fn seccomp_annotation(owner: &Field, key: &str, warnings: &mut Warnings) {
    if !owner.get("securityContext").has("seccompProfile") {
        warnings.add_for_annotation(owner, key, "non-functional in v1.27+; use the \"seccompProfile\" field instead");
    }
}

/// Warns about an annotation in a template, unless a field says the same or overrides it.
fn app_armor_annotation(container: &Field, warnings: &mut Warnings) {
    let key = container_key(APP_ARMOR_PREFIX, container);
    let Some((kind, file)) = annotation(container, &key).map(profile) else { return };
    let [own, inherited] = [container, container.up("spec")].map(|owner| owner.get("securityContext.appArmorProfile"));
    let is_same = (kind, file) == (inherited.get("type").text(), inherited.get("localhostProfile").value().as_str());
    if !container.pod().is_root() && !own.is_set() && (!is_same || kind.is_empty() || file == Some("")) {
        warnings.add_for_annotation(container, &key, "deprecated since v1.30; use the \"appArmorProfile\" field instead");
    }
}

/// Warns about variables that hide an earlier one, unless they extend it: `PATH=/bin:$(PATH)` is fine.
fn hidden_variables(variables: &Field, warnings: &mut Warnings) {
    let mut seen = BTreeSet::new();
    for (index, name) in variables.column("name").into_iter().enumerate().filter(|(_, name)| !seen.insert(*name)) {
        let (variable, reference) = (variables.item(index), format!("$({name})"));
        let value = variable.get("value").text();
        if variable.has("valueFrom") || value == reference || !value.contains(&reference) {
            warnings.add(&variable, &format!("hides previous definition of {}, which may be dropped when using apply", quote(name)));
        }
    }
}
