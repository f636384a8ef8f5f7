//! Reads the messages in which the scheduler, the API server and the kubelet say why a Pod gets no further, in the words of any release.

use crate::object::Resource;
use crate::references::Reference;
use rollscope_api::node::ResourceList;
use rollscope_api::quantity::Quantity;

/// A reason for which the scheduler rules out nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeReason {
    /// Holds the name of the resource, which is `pods` for too many Pods.
    Lacks(String),
    Taint,
    Cordoned,
    NodeAffinity,
    PodAffinity,
    PodAntiAffinity,
    Spread,
    HostPort,
    /// Another Pod uses a claim with ReadWriteOncePod.
    ClaimInUse,
    Other,
}

/// The first phrase that a reason contains decides. Those in CamelCase are from releases before 1.10.
const PHRASES: [(&str, NodeReason); 20] = [
    ("volume node affinity", NodeReason::Other),
    ("PersistentVolume's node affinity", NodeReason::Other),
    ("ReadWriteOncePod", NodeReason::ClaimInUse),
    ("taint", NodeReason::Taint),
    ("PodToleratesNodeTaints", NodeReason::Taint),
    ("were unschedulable", NodeReason::Cordoned),
    ("NodeUnschedulable", NodeReason::Cordoned),
    ("node affinity", NodeReason::NodeAffinity),
    ("node selector", NodeReason::NodeAffinity),
    ("[NodeAffinity]", NodeReason::NodeAffinity),
    ("MatchNodeSelector", NodeReason::NodeAffinity),
    ("anti-affinity", NodeReason::PodAntiAffinity),
    ("AntiAffinityRules", NodeReason::PodAntiAffinity),
    ("pod affinity", NodeReason::PodAffinity),
    ("pods affinity", NodeReason::PodAffinity),
    ("AffinityRules", NodeReason::PodAffinity),
    ("MatchInterPodAffinity", NodeReason::PodAntiAffinity),
    ("topology spread", NodeReason::Spread),
    ("free ports", NodeReason::HostPort),
    ("PodFitsHostPorts", NodeReason::HostPort),
];

impl NodeReason {
    /// Reads `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable. preemption: …`. Returns at least one, in order.
    pub fn all_in(message: &str) -> Vec<NodeReason> {
        let tally = message.split("preemption:").next().unwrap_or_default();
        let tally = tally.split_once("available: ").or(tally.split_once("predicates:")).map_or(tally, |(_, rest)| rest);
        let tally = tally.split(". ").next().unwrap_or_default().replace(", that the pod", " that the pod");
        // Releases up to 1.20 count these nodes twice, with a general and a specific reason.
        let is_general = |part: &&str| part.ends_with("affinity/anti-affinity") && tally.contains("affinity rules");
        let mut reasons: Vec<NodeReason> = tally.split(", ").filter(|part| !is_general(part)).map(NodeReason::read).collect();
        reasons.sort();
        reasons.dedup();
        reasons
    }

    /// Returns whether it may end when another Pod goes.
    pub fn is_due_to_pods(&self) -> bool {
        use NodeReason::*;
        matches!(self, Lacks(_) | PodAntiAffinity | Spread | HostPort | ClaimInUse)
    }

    fn read(part: &str) -> NodeReason {
        match part.split_once("Insufficient ") {
            Some((_, rest)) => NodeReason::Lacks(rest.split(' ').next().unwrap_or_default().trim_end_matches('.').to_string()),
            None if part.contains("Too many pods") => NodeReason::Lacks("pods".to_string()),
            None => PHRASES.into_iter().find(|(phrase, _)| part.contains(phrase)).map_or(NodeReason::Other, |(_, reason)| reason),
        }
    }
}

/// The amounts in `exceeded quota: team, requested: pods=1, used: pods=3, limited: pods=3`.
#[derive(Clone, Debug, PartialEq)]
pub struct ExceededQuota {
    pub name: String,
    pub requested: ResourceList,
    pub used: ResourceList,
    pub limited: ResourceList,
}

impl ExceededQuota {
    pub fn read(message: &str) -> Option<ExceededQuota> {
        let rest = message.split_once("exceeded quota: ").or(message.split_once("Exceeded quota: "))?.1;
        let amounts = |label: &str| {
            let list = rest.split(", ").find_map(|part| part.strip_prefix(label)).unwrap_or_default().split(',');
            list.filter_map(|it| it.split_once('='))
                .filter_map(|(name, amount)| Some((name.to_string(), Quantity::parse(amount).ok()?)))
                .collect()
        };
        let name = rest.split(',').next()?.to_string();
        Some(ExceededQuota { name, requested: amounts("requested: "), used: amounts("used: "), limited: amounts("limited: ") })
    }
}

/// Returns the object that a message reports as missing. If only a key is missing, the reference has that key.
pub fn missing_object(message: &str) -> Option<Reference> {
    let whole = |resource: Resource, name: &str| Reference { resource, name: name.into(), keys: Vec::new() };
    if let Some((_, rest)) = message.split_once("ouldn't find key ") {
        let [key, "in", kind, object, ..] = rest.split(' ').collect::<Vec<_>>()[..] else { return None };
        return Some(Reference { keys: vec![key.into()], ..whole(Resource::of_kind(kind)?, object.rsplit('/').next()?) });
    }
    if let Some((_, rest)) = message.split_once("no PriorityClass with name ") {
        return Some(whole(Resource::PriorityClasses, rest.split(' ').next()?));
    }
    let (kind, name) = message.split_once("\" not found")?.0.rsplit_once(" \"")?;
    let kinds = [Resource::Secrets, Resource::ConfigMaps, Resource::PersistentVolumeClaims, Resource::ServiceAccounts];
    let resource = kinds.into_iter().find(|resource| kind.trim_end_matches('s').ends_with(resource.info().singular))?;
    Some(whole(resource, name))
}

#[cfg(test)]
mod tests {
    use super::NodeReason::*;
    use super::*;

    #[test]
    fn the_scheduler_is_understood_in_the_words_of_every_release() {
        let lacks = |name: &str| Lacks(name.to_string());
        let cases = [
            (
                "0/2 nodes are available: 2 Insufficient cpu. no new claims to deallocate, preemption: 0/2 nodes: 2 taint.",
                vec![lacks("cpu")],
            ),
            (
                "0/3 nodes are available: 1 node(s) had taint {a.io/b: }, that the pod didn't tolerate, 2 Too many pods.",
                vec![lacks("pods"), Taint],
            ),
            ("0/1 nodes are available: 1 Insufficient nvidia.com/gpu.", vec![lacks("nvidia.com/gpu")]),
            ("0/1 nodes are available: 1 node(s) had volume node affinity conflict.", vec![Other]),
            (
                "0/1 nodes are available: 1 node(s) didn't match pod affinity rules, 1 node(s) didn't match pod affinity/anti-affinity",
                vec![PodAffinity],
            ),
            (
                "No nodes are available that match all of the predicates: Insufficient memory (2), MatchNodeSelector (1).",
                vec![lacks("memory"), NodeAffinity],
            ),
            ("no nodes available to schedule pods", vec![Other]),
        ];
        for (message, reasons) in cases {
            assert_eq!(NodeReason::all_in(message), reasons, "{message}");
        }
    }

    #[test]
    fn a_missing_object_is_named_with_its_kind() {
        let cases = [
            ("MountVolume.SetUp failed for volume \"tls\" : secrets \"cert\" not found", Some((Resource::Secrets, "cert", 0))),
            ("couldn't find key url in ConfigMap prod/db", Some((Resource::ConfigMaps, "db", 1))),
            (
                "0/3 nodes are available: persistentvolumeclaim \"data\" not found. not found",
                Some((Resource::PersistentVolumeClaims, "data", 0)),
            ),
            ("network \"blue\" not found", None),
        ];
        for (message, expected) in cases {
            let found = missing_object(message);
            assert_eq!(found.as_ref().map(|it| (it.resource, it.name.as_str(), it.keys.len())), expected, "{message}");
        }
    }
}
