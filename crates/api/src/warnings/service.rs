//! Warnings about Services. Models `GetWarningsForService`, without those about the notation of IPv6 ranges.

use crate::release::{Fact, Release};
use crate::service::{has_cluster_ip, is_headless};
use crate::validation::ip;
use crate::value::Value;

/// Returns the warnings about a new or changed Service that has its addresses.
pub(super) fn service(release: Release, object: &Value) -> Vec<String> {
    let Some(spec) = object.get("spec") else { return Vec::new() };
    let notation = |path: String, address: &str| ip::warning(address).map(|warning| format!("spec.{path}: {warning}"));
    let notations = |key: &str| -> Vec<String> {
        let addresses = spec.list(key).iter().filter_map(Value::as_str).enumerate();
        addresses.filter_map(|(index, address)| notation(format!("{key}[{index}]"), address)).collect()
    };
    let when = |applies: bool, warning: &str| Vec::from_iter(applies.then(|| warning.to_string()));
    let (headless, is_alias, has_external_ips) = (is_headless(spec), !has_cluster_ip(spec), !spec.list("externalIPs").is_empty());
    let ignores = headless && release.has(Fact::HeadlessServiceWarnings);
    [
        when(
            object.at_path(&["metadata", "annotations", "service.kubernetes.io/topology-aware-hints"]).is_some(),
            "annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead",
        ),
        notations("clusterIPs"),
        when(ignores && !spec.text("loadBalancerIP").is_empty(), "spec.loadBalancerIP is ignored for headless services"),
        when(ignores && has_external_ips, "spec.externalIPs is ignored for headless services"),
        when(ignores && spec.text("sessionAffinity") != "None", "spec.SessionAffinity is ignored for headless services"),
        notations("externalIPs"),
        when(
            has_external_ips && !headless && !is_alias && release.has(Fact::ExternalIpsAreDeprecated),
            "spec.externalIPs is deprecated and may no longer be implemented in some clusters",
        ),
        Vec::from_iter(notation("loadBalancerIP".to_string(), spec.text("loadBalancerIP"))),
        when(is_alias && has_external_ips, "spec.externalIPs is ignored when spec.type is \"ExternalName\""),
        when(!is_alias && !spec.text("externalName").is_empty(), "spec.externalName is ignored when spec.type is not \"ExternalName\""),
        when(
            spec.text("trafficDistribution") == "PreferClose" && release.has(Fact::PreferCloseIsDeprecated),
            "spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"",
        ),
    ]
    .concat()
}
