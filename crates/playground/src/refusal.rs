//! Pods that the API server refuses to create, usually because of a quota.

use rollscope_api::deployment::Deployment;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::quantity::Quantity;
use rollscope_api::release::Fact;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::deployment::conditions::CREATION_REFUSED;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_words::Language;

/// The last refusal of a Pod of a ReplicaSet.
pub(crate) struct Refusal {
    /// `exceeded quota: …`
    pub(crate) reason: String,
    /// The quota has changed since, but the ReplicaSet controller has not tried again.
    pub(crate) is_outdated: bool,
    /// When the ReplicaSet controller tries again.
    pub(crate) retry_at: Option<SimTime>,
}

/// Returns `None` if the ReplicaSet controller could create all Pods.
pub(crate) fn refusal(cluster: &Cluster, rs: &ReplicaSet) -> Option<Refusal> {
    let failure = rs.status.conditions.iter().find(|condition| condition.kind == "ReplicaFailure" && condition.status == "True")?;
    // `exceeded quota: …` of `pods "web-1" is forbidden: exceeded quota: …`.
    let reason = failure.message.rsplit("is forbidden: ").next().unwrap_or(&failure.message).to_string();
    let retry_at = cluster.controller(Controller::ReplicaSet).queue.due(&rs.metadata.key());
    Some(Refusal { is_outdated: has_quota_changed(cluster, &rs.metadata, &reason), reason, retry_at })
}

/// Compares the limits in a message like `exceeded quota: team, requested: pods=1, used: pods=2, limited: pods=2` with the quota.
fn has_quota_changed(cluster: &Cluster, metadata: &ObjectMeta, reason: &str) -> bool {
    let Some((name, numbers)) = reason.strip_prefix("exceeded quota: ").and_then(|rest| rest.split_once(", ")) else { return false };
    let Some((_, limits)) = numbers.split_once("limited: ") else { return false };
    let quota = cluster.store().get(Resource::ResourceQuotas, &format!("{}/{name}", metadata.namespace));
    let Some(Object::Unstructured(quota)) = quota else { return true };
    let is_changed = |(resource, limit): (&str, &str)| {
        let hard = quota.value.at_path(&["spec", "hard", resource]);
        let text = hard.and_then(|hard| hard.as_i64().map(|number| number.to_string()).or(hard.as_str().map(str::to_string)));
        text.and_then(|text| Quantity::parse(&text).ok()) != Quantity::parse(limit).ok()
    };
    limits.split(',').filter_map(|limit| limit.split_once('=')).any(is_changed)
}

/// Returns why the API server refuses the new ReplicaSet of a Deployment. Only its name can be the cause.
pub(crate) fn refused_replica_set(cluster: &Cluster, d: &Deployment, language: Language) -> Option<String> {
    CREATION_REFUSED.holds(&d.status).then(|| match cluster.release().has(Fact::LongNamesAreCut) {
        true => language.word("the Deployment's name is cut after a dot").to_string(),
        false => language.word("with the hash, its name has more than 253 characters").to_string(),
    })
}
