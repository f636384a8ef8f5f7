//! Rules for Pods, Pod templates and their specs. Models `ValidatePodCreate`, `ValidatePodTemplateSpec` and
//! `ValidatePodSpec` of `pkg/apis/core/validation`.

use super::annotations::{self, MIRROR_POD};
use super::formats::*;
use super::meta::{ANNOTATIONS, LABEL_MAP, LABELS, NEW_OBJECT};
use super::rules::{Report, Rule::*, Rules};
use super::{affinity, container, env, ip, resources, scheduling, security_context, volume, windows};
use crate::errors::FieldError;
use crate::field::{CONTAINERS, Field};

pub(super) const POD: Rules = &[NEW_OBJECT, Set("metadata.annotations", annotations::OF_POD), At("spec", SPEC), At("spec", NEW_POD_SPEC)];

pub(super) const TEMPLATE: Rules = &[
    Set("metadata", &[ReportedAt("template", &[LABELS, ANNOTATIONS, Set("annotations", annotations::OF_POD)])]),
    At("spec", &[All(SPEC), All(annotations::SAME_PROFILES)]),
    Filled("spec.ephemeralContainers", &[Forbidden("ephemeral containers not allowed in pod template")]),
];

const NEW_POD_SPEC: Rules = &[
    Set(
        "volumes[].projected.sources[].serviceAccountToken",
        &[If(
            |token| token.up("spec").get("serviceAccountName").text().is_empty(),
            &[Forbidden("must not be specified when serviceAccountName is not set")],
        )],
    ),
    At("containers|initContainers[]", &[container::TRIMMED_IMAGE]),
    Filled("ephemeralContainers", &[Forbidden("cannot be set on create")]),
    If(
        |spec| spec.get("schedulingGates").len() > 0,
        &[Filled("nodeName", &[Forbidden("cannot be set until all schedulingGates have been cleared")])],
    ),
    All(annotations::SAME_PROFILES),
];

const SPEC: Rules = &[
    Unset("terminationGracePeriodSeconds", &[Missing("")]),
    At("volumes[]", volume::VOLUME),
    At("resourceClaims[]", &[First(&[Check(claim_of_static_pod), All(RESOURCE_CLAIM)])]),
    All(container::LISTS),
    Set("resources", resources::OF_POD),
    If(|spec| spec.get("hostNetwork").is_true(), HOST_NETWORK),
    Required("restartPolicy", &[OneOf(&["Always", "OnFailure", "Never"])]),
    Required("dnsPolicy", &[OneOf(&["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"])]),
    Set("nodeSelector", &[LABEL_MAP]),
    At("securityContext", security_context::OF_POD),
    Set("affinity", affinity::AFFINITY),
    First(&[Match("dnsPolicy", &[("None", OWN_NAMESERVERS)]), Set("dnsConfig", DNS_CONFIG)]),
    All(scheduling::GATES),
    At("topologySpreadConstraints[]", scheduling::SPREAD_CONSTRAINT),
    All(windows::HOST_PROCESSES),
    If(|spec| spec.get("hostUsers").is_false(), OWN_USERS),
    Set("hostnameOverride", HOSTNAME_OVERRIDE),
    Filled("serviceAccountName|nodeName", &[SUBDOMAIN]),
    Set("activeDeadlineSeconds", &[Between(1, i32::MAX)]),
    Filled("hostname|subdomain", &[DNS_LABEL]),
    At("tolerations[]", scheduling::TOLERATION),
    At("hostAliases[]", &[At("ip", &[Format(ip::address)]), At("hostnames[]", &[SUBDOMAIN])]),
    Filled("priorityClassName", &[SUBDOMAIN]),
    Set("runtimeClassName", &[SUBDOMAIN]),
    Set("preemptionPolicy", &[Required("", &[OneOf(&["PreemptLowerPriority", "Never"])])]),
    Set("overhead", resources::OVERHEAD),
    If(|spec| spec.has("os"), windows::OPERATING_SYSTEM),
    At(CONTAINERS, &[At("env[].valueFrom.fileKeyRef.volumeName", &[Check(env::file_volume)])]),
];

const CLAIM_SOURCES: &str = "resourceClaimName|resourceClaimTemplateName";

const RESOURCE_CLAIM: Rules = &[
    Required("name", &[First(&[Repeated("resourceClaims", &[Duplicate]), DNS_LABEL])]),
    If(|claim| claim.count(CLAIM_SOURCES) == 0, &[Invalid("must specify one of: `resourceClaimName`, `resourceClaimTemplateName`")]),
    If(
        |claim| claim.count(CLAIM_SOURCES) > 1,
        &[Invalid("at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified")],
    ),
    Set(CLAIM_SOURCES, &[SUBDOMAIN]),
];

/// A template may leave the host port unset.
const HOST_NETWORK: Rules = &[At(
    "containers[].ports[].hostPort",
    &[If(
        |port| (port.int() != 0 || port.pod().is_root()) && port.int() != port.sibling("containerPort").int(),
        &[Invalid("must match `containerPort` when `hostNetwork` is true")],
    )],
)];

const NEEDS_HOST_USERS: Rules = &[Forbidden("when `hostUsers` is false")];

const OWN_USERS: Rules = &[
    Filled("hostNetwork", NEEDS_HOST_USERS),
    Filled("hostPID", &[ReportedAt("spec.HostPID", NEEDS_HOST_USERS)]),
    Filled("hostIPC", &[ReportedAt("spec.HostIPC", NEEDS_HOST_USERS)]),
    At(CONTAINERS, &[Filled("volumeDevices", NEEDS_HOST_USERS)]),
];

const HOSTNAME_OVERRIDE: Rules = &[
    If(|name| name.sibling("setHostnameAsFQDN").is_true(), &[Forbidden("may not be specified when setHostnameAsFQDN is true")]),
    If(|name| name.sibling("hostNetwork").is_true(), &[Forbidden("may not be specified when hostNetwork is true")]),
    MaxBytes(64),
    SUBDOMAIN,
];

const OWN_NAMESERVERS: Rules = &[
    Unset("dnsConfig", &[Missing("must provide `dnsConfig` when `dnsPolicy` is None")]),
    Empty("dnsConfig.nameservers", &[Missing("must provide at least one DNS nameserver when `dnsPolicy` is None")]),
];

const DNS_CONFIG: Rules = &[
    Set("nameservers", &[If(|list| list.len() > 3, &[Invalid("must not have more than 3 nameservers")]), At("[]", &[Format(ip::address)])]),
    Set("searches", SEARCH_DOMAINS),
    Empty("options[].name", &[ReportedAt("options[]", &[Missing("must not be empty")])]),
];

const SEARCH_DOMAINS: Rules = &[
    If(|list| list.len() > 32, &[Invalid("must not have more than 32 search paths")]),
    If(
        |list| list.texts().join(" ").len() > 2048,
        &[Invalid("must not have more than 2048 characters (including spaces) in the search list")],
    ),
    At("[]", &[If(|domain| domain.text() != ".", &[Check(domain_without_final_dot)])]),
];

fn domain_without_final_dot(domain: &Field, report: &mut Report) {
    report.format(domain, domain.text().strip_suffix('.').unwrap_or(domain.text()), search_domain);
}

fn claim_of_static_pod(claim: &Field, report: &mut Report) {
    if claim.pod().is_root() && claim.pod().get("metadata.annotations").value().get(MIRROR_POD).is_some() {
        // The server builds this path from an empty name, which it prints as an index.
        report.push(FieldError::forbidden("[]", "static pods do not support resource claims"));
    }
}
