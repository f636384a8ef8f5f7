//! The fields of Pod templates and autoscalers that not all releases have. The schema is that of 1.36.

use super::{Fact, Release};
use crate::schema::{Field, Struct};

/// A field in which a release differs from the schema.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FieldChange {
    /// The Go name of the struct, such as `v1.PodSpec`.
    pub structure: &'static str,
    /// The Go name of the field, such as `WorkloadRef`.
    pub name: &'static str,
    /// For a field that the schema lacks: its Go type, and the field that it follows. `None` for a field that the release lacks.
    pub added: Option<(&'static str, &'static str)>,
}

const fn in_schema(fact: Fact, structure: &'static str, name: &'static str) -> (Fact, FieldChange) {
    (fact, FieldChange { structure, name, added: None })
}

const fn added(fact: Fact, structure: &'static str, name: &'static str, go: &'static str, after: &'static str) -> (Fact, FieldChange) {
    (fact, FieldChange { structure, name, added: Some((go, after)) })
}

/// A release has a field if it has the fact.
static FIELDS: [(Fact, FieldChange); 25] = {
    use Fact::*;
    [
        in_schema(PodLevelResourcesField, "v1.PodSpec", "Resources"),
        in_schema(PodLevelResourcesField, "v1.PodSecurityContext", "SELinuxChangePolicy"),
        in_schema(ToleranceField, "v2.HPAScalingRules", "Tolerance"),
        in_schema(StopSignalField, "v1.Lifecycle", "StopSignal"),
        in_schema(HostnameOverrideField, "v1.PodSpec", "HostnameOverride"),
        in_schema(HostnameOverrideField, "v1.Container", "RestartPolicyRules"),
        in_schema(HostnameOverrideField, "v1.EnvVarSource", "FileKeyRef"),
        in_schema(HostnameOverrideField, "v1.VolumeProjection", "PodCertificate"),
        in_schema(UserAnnotationsField, "v1.PodCertificateProjection", "UserAnnotations"),
        added(WorkloadRefField, "v1.PodSpec", "WorkloadRef", "*v1.WorkloadReference", "HostnameOverride"),
        in_schema(SchedulingGroupField, "v1.PodSpec", "SchedulingGroup"),
        added(EvictionRespondersField, "v1.PodSpec", "EvictionResponders", "[]v1.EvictionResponder", "SchedulingGroup"),
        added(EvictionRespondersField, "v1.VolumeMount", "BindMountOptions", "[]string", "SubPathExpr"),
        added(EvictionRespondersField, "v1.HTTPGetAction", "Protocol", "*v1.HTTPProtocol", "HTTPHeaders"),
        added(EvictionRespondersField, "v1.GRPCAction", "Mode", "*v1.GRPCProbeMode", "Service"),
        added(EvictionRespondersField, "v1.EmptyDirVolumeSource", "Mode", "*int32", "SizeLimit"),
        added(EvictionRespondersField, "v1.ConfigMapVolumeSource", "DefaultUser", "*int64", "Optional"),
        added(EvictionRespondersField, "v1.SecretVolumeSource", "DefaultUser", "*int64", "Optional"),
        added(EvictionRespondersField, "v1.DownwardAPIVolumeSource", "DefaultUser", "*int64", "DefaultMode"),
        added(EvictionRespondersField, "v1.ProjectedVolumeSource", "DefaultUser", "*int64", "DefaultMode"),
        added(EvictionRespondersField, "v1.KeyToPath", "User", "*int64", "Mode"),
        added(EvictionRespondersField, "v1.DownwardAPIVolumeFile", "User", "*int64", "Mode"),
        added(EvictionRespondersField, "v1.ServiceAccountTokenProjection", "User", "*int64", "Path"),
        added(EvictionRespondersField, "v1.ClusterTrustBundleProjection", "User", "*int64", "Path"),
        added(EvictionRespondersField, "v1.PodCertificateProjection", "User", "*int64", "UserAnnotations"),
    ]
};

impl Release {
    /// Returns the fields that this release adds to the schema or lacks. There are none for 1.36.
    pub fn field_changes(self) -> impl Iterator<Item = &'static FieldChange> {
        FIELDS.iter().filter(move |(fact, change)| self.has(*fact) == change.added.is_some()).map(|(_, change)| change)
    }

    /// Returns whether this release knows a field of the schema.
    pub(crate) fn knows(self, structure: &Struct, field: &Field) -> bool {
        !self.field_changes().any(|change| change.name == field.name && change.structure == structure.go)
    }

    /// Returns whether this release accepts a field that the schema lacks. The server drops all of them: their feature gates are off.
    pub(crate) fn accepts_besides(self, structure: &Struct, json: &str) -> bool {
        let is_named = |name: &str| json.strip_suffix(&name[1..]) == Some(&name[..1].to_lowercase());
        self.field_changes().any(|change| change.added.is_some() && change.structure == structure.go && is_named(change.name))
    }
}
