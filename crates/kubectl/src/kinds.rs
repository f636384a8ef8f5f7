//! The kinds that Kubernetes 1.36 serves with its default settings, and which of them are modelled.
//!
//! Taken from the discovery documents of Kubernetes 1.36. Leaves out: versions that are disabled by default, and custom resources.

use rollscope_api::beta;
use rollscope_api::decode::type_meta;
use rollscope_api::hint::{Hint, did_you_mean};
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::object::{RESOURCES, Resource, resources_of};

/// The kinds of each API version.
const SERVED: &[(&str, &[&str])] = &[
    ("v1", CORE),
    ("admissionregistration.k8s.io/v1", ADMISSION),
    ("apiextensions.k8s.io/v1", &["CustomResourceDefinition"]),
    ("apiregistration.k8s.io/v1", &["APIService"]),
    ("apps/v1", &["ControllerRevision", "DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"]),
    ("authentication.k8s.io/v1", &["SelfSubjectReview", "TokenReview"]),
    ("authorization.k8s.io/v1", &["LocalSubjectAccessReview", "SelfSubjectAccessReview", "SelfSubjectRulesReview", "SubjectAccessReview"]),
    ("autoscaling/v1", &["HorizontalPodAutoscaler"]),
    ("autoscaling/v2", &["HorizontalPodAutoscaler"]),
    ("batch/v1", &["CronJob", "Job"]),
    ("certificates.k8s.io/v1", &["CertificateSigningRequest"]),
    ("coordination.k8s.io/v1", &["Lease"]),
    ("discovery.k8s.io/v1", &["EndpointSlice"]),
    ("events.k8s.io/v1", &["Event"]),
    ("flowcontrol.apiserver.k8s.io/v1", &["FlowSchema", "PriorityLevelConfiguration"]),
    ("networking.k8s.io/v1", &["IPAddress", "Ingress", "IngressClass", "NetworkPolicy", "ServiceCIDR"]),
    ("node.k8s.io/v1", &["RuntimeClass"]),
    ("policy/v1", &["PodDisruptionBudget"]),
    ("rbac.authorization.k8s.io/v1", &["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"]),
    ("resource.k8s.io/v1", &["DeviceClass", "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice"]),
    ("scheduling.k8s.io/v1", &["PriorityClass"]),
    ("storage.k8s.io/v1", &["CSIDriver", "CSINode", "CSIStorageCapacity", "StorageClass", "VolumeAttachment", "VolumeAttributesClass"]),
];

const CORE: &[&str] = &[
    "Binding",
    "ComponentStatus",
    "ConfigMap",
    "Endpoints",
    "Event",
    "LimitRange",
    "Namespace",
    "Node",
    "PersistentVolume",
    "PersistentVolumeClaim",
    "Pod",
    "PodTemplate",
    "ReplicationController",
    "ResourceQuota",
    "Secret",
    "Service",
    "ServiceAccount",
];

const ADMISSION: &[&str] = &[
    "MutatingAdmissionPolicy",
    "MutatingAdmissionPolicyBinding",
    "MutatingWebhookConfiguration",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration",
];

/// Other kinds that tutorials have in versions which 1.15 still served.
const SERVED_WITH_BETA_APIS: &[(&str, &[&str])] = &[
    ("apiextensions.k8s.io/v1beta1", &["CustomResourceDefinition"]),
    ("apps/v1beta1", &["StatefulSet"]),
    ("apps/v1beta2", &["DaemonSet", "StatefulSet"]),
    ("autoscaling/v2beta1", &["HorizontalPodAutoscaler"]),
    ("autoscaling/v2beta2", &["HorizontalPodAutoscaler"]),
    ("batch/v1beta1", &["CronJob"]),
    ("extensions/v1beta1", &["DaemonSet", "Ingress", "NetworkPolicy", "PodSecurityPolicy"]),
    ("networking.k8s.io/v1beta1", &["Ingress"]),
    ("policy/v1beta1", &["PodDisruptionBudget", "PodSecurityPolicy"]),
    ("rbac.authorization.k8s.io/v1beta1", &["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"]),
    ("storage.k8s.io/v1beta1", &["StorageClass"]),
];

/// Returns whether a release serves a kind in a version that 1.36 no longer has, and that is not simulated.
pub(crate) fn is_old_and_not_modelled(release: Release, api_version: &str, kind: &str) -> bool {
    release.has(Fact::BetaApis) && SERVED_WITH_BETA_APIS.iter().any(|(version, kinds)| *version == api_version && kinds.contains(&kind))
}

/// The short names of resources that are not modelled.
const SHORT_NAMES: [(&str, &str); 12] = [
    ("cj", "CronJob"),
    ("crd", "CustomResourceDefinition"),
    ("crds", "CustomResourceDefinition"),
    ("cs", "ComponentStatus"),
    ("csr", "CertificateSigningRequest"),
    ("ds", "DaemonSet"),
    ("ing", "Ingress"),
    ("netpol", "NetworkPolicy"),
    ("pv", "PersistentVolume"),
    ("rc", "ReplicationController"),
    ("sc", "StorageClass"),
    ("sts", "StatefulSet"),
];

/// Returns the kind of a resource that Kubernetes serves, such as `jobs`, `job` or `sts`. Leaves out modelled ones.
pub(crate) fn not_modelled_resource(name: &str) -> Option<&'static str> {
    let name = name.to_lowercase();
    let short = SHORT_NAMES.iter().find(|(short, _)| *short == name).map(|(_, kind)| *kind);
    let served = SERVED.iter().flat_map(|(_, kinds)| kinds.iter().copied());
    let is_modelled = |kind: &str| RESOURCES.iter().any(|info| info.kind == kind);
    short.or_else(|| served.into_iter().find(|kind| !is_modelled(kind) && [kind.to_lowercase(), plural(kind)].contains(&name)))
}

/// Returns the plural name of a kind's resource: `networkpolicies`.
fn plural(kind: &str) -> String {
    let singular = kind.to_lowercase();
    match singular.strip_suffix('y') {
        Some(stem) => format!("{stem}ies"),
        None if singular.ends_with('s') => format!("{singular}es"),
        None => format!("{singular}s"),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lookup {
    Modelled,
    /// Kubernetes serves the kind, but Rollscope does not model it. Contains its correct spelling.
    NotModelled(&'static str),
    /// The API group does not belong to Kubernetes, so a custom resource definition must have added the kind.
    Custom,
    /// Kubernetes does not serve the kind in this version.
    Unknown,
}

/// Looks up a kind, ignoring letter case as kubectl's discovery does.
pub(crate) fn look_up(api_version: &str, kind: &str) -> Lookup {
    let is_modelled =
        |info: &rollscope_cluster::object::ResourceInfo| info.is_served_in(api_version) && info.kind.eq_ignore_ascii_case(kind);
    if RESOURCES.iter().any(is_modelled) {
        return Lookup::Modelled;
    }
    match served_kinds(api_version).find(|served| served.eq_ignore_ascii_case(kind)) {
        Some(kind) => Lookup::NotModelled(kind),
        None if is_custom(api_version) => Lookup::Custom,
        None => Lookup::Unknown,
    }
}

/// Returns whether an API version looks like `example.com/v1` and its group is none of Kubernetes' own.
fn is_custom(api_version: &str) -> bool {
    let group = |version: &'static str| version.split_once('/').map_or("", |(group, _)| group);
    let Some((custom, version)) = api_version.split_once('/') else { return false };
    custom.contains('.') && version.starts_with('v') && !SERVED.iter().any(|(served, _)| group(served) == custom)
}

fn served_kinds(api_version: &str) -> impl Iterator<Item = &'static str> {
    SERVED.iter().filter(move |(version, _)| *version == api_version).flat_map(|(_, kinds)| kinds.iter().copied())
}

/// Returns whether Kubernetes serves the kind in this version. Letter case matters.
pub fn is_served(api_version: &str, kind: &str) -> bool {
    served_kinds(api_version).any(|served| served == kind)
}

/// Returns an object's kind in its correct spelling, or an empty text if Kubernetes does not serve it.
pub fn canonical_kind(object: &Value) -> &'static str {
    let (kind, api_version) = type_meta(object);
    served_kinds(api_version).find(|served| served.eq_ignore_ascii_case(kind)).unwrap_or_default()
}

/// Like [`canonical_kind`], with the beta versions of a release that has them.
pub fn canonical_kind_in(release: Release, object: &Value) -> &str {
    if release.has(Fact::BetaApis) && beta::version_of(object).is_some() { object.text("kind") } else { canonical_kind(object) }
}

/// Returns the resource of an object, if the release serves it and it is modelled.
pub fn resource_in(release: Release, object: &Value) -> Option<Resource> {
    if rollscope_api::first_design::has_its_type(object) {
        return resources_of(release).find(|info| (info.kind, info.api_version().as_str()) == type_meta(object)).map(|info| info.resource);
    }
    Resource::of_kind(canonical_kind_in(release, object)).filter(|resource| resource.served_in(release) == *resource)
}

/// Suggests another version or a similar kind for a kind that Kubernetes does not serve in this version.
pub fn hint(api_version: &str, kind: &str) -> Option<Hint> {
    if beta::version(api_version, kind).is_some() {
        return Some(Hint::new(
            "{} ended with Kubernetes 1.15: run it as it was in release 1.15, or convert it to apps/v1",
            &[&api_version],
        ));
    }
    let versions: Vec<&str> = SERVED.iter().filter(|(_, kinds)| kinds.contains(&kind)).map(|(version, _)| *version).collect();
    if let Some(newest) = versions.last() {
        return Some(Hint::new("Kubernetes 1.36 has {} in `apiVersion: {}`", &[&kind, newest]));
    }
    let all = SERVED.iter().flat_map(|(_, kinds)| kinds.iter().copied());
    did_you_mean(kind, served_kinds(api_version)).or_else(|| did_you_mean(kind, all))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kinds_are_looked_up_by_version_and_name() {
        assert_eq!(look_up("apps/v1", "Deployment"), Lookup::Modelled);
        assert_eq!(look_up("apps/v1", "deployment"), Lookup::Modelled);
        assert_eq!(look_up("networking.k8s.io/v1", "Ingress"), Lookup::NotModelled("Ingress"));
        assert_eq!(look_up("extensions/v1beta1", "Deployment"), Lookup::Unknown);
        assert_eq!(look_up("networking.k8s.io/v1beta1", "Ingress"), Lookup::Unknown);
        assert_eq!(look_up("gateway.networking.k8s.io/v1", "HTTPRoute"), Lookup::Custom);
        assert_eq!(look_up("monitoring.coreos.com/v1", "ServiceMonitor"), Lookup::Custom);
    }

    #[test]
    fn resources_that_are_not_modelled_are_found_by_all_their_names() {
        for (name, kind) in
            [("job", "Job"), ("Jobs", "Job"), ("sts", "StatefulSet"), ("ingresses", "Ingress"), ("networkpolicies", "NetworkPolicy")]
        {
            assert_eq!(not_modelled_resource(name), Some(kind), "{name}");
        }
        for name in ["deployments", "pods", "event", "secrets", "pvc", "pdb", "endpoints", "widgets", ""] {
            assert_eq!(not_modelled_resource(name), None, "{name}");
        }
    }

    #[test]
    fn every_modelled_kind_is_served() {
        for info in &RESOURCES {
            assert!(is_served(&info.api_version(), info.kind), "{}", info.kind);
        }
    }

    #[test]
    fn hints_suggest_a_version_or_a_kind() {
        let hint_text = |version: &str, kind: &str| hint(version, kind).map(|hint| hint.to_string());
        assert_eq!(hint_text("apps/v2", "Deployment").as_deref(), Some("Kubernetes 1.36 has Deployment in `apiVersion: apps/v1`"));
        assert_eq!(hint_text("apps/v1", "Deploymnet").as_deref(), Some("did you mean `Deployment`?"));
        assert_eq!(hint_text("example.com/v1", "Widget"), None);
    }
}
