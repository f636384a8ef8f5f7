//! The capacity of a node, and the requests of its Pods.

use super::node::taint_text;
use super::room::{RESOURCES, amount_text, amounts_text};
use crate::series::requests;
use rollscope_api::node::{Node, ResourceList};
use rollscope_api::pod::Pod;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::resources::{add_all, pod_resources};
use rollscope_words::Language;
use std::rc::Rc;

/// The default capacity of a node. Only a larger one can have Pods that are not listed.
const PODS_LISTED: usize = 110;

#[derive(Clone, Debug, PartialEq)]
pub struct NodeDetail {
    /// For each resource: its name, the capacity, the sum of the requests, and what is free.
    pub resources: Vec<[String; 4]>,
    /// The first Pods that take up room, as `namespace/name`, with their requests.
    pub pods: Vec<(String, String)>,
    pub unlisted_pods: usize,
    /// `key=value`.
    pub labels: Vec<String>,
    pub taints: Vec<String>,
}

pub(super) fn node_detail(cluster: &Cluster, node: &Node, language: Language) -> NodeDetail {
    let pods: Vec<&Rc<Pod>> = cluster.store().pods().filter(|pod| pod.node_name == node.metadata.name && !pod.has_ended()).collect();
    let mut requested = ResourceList::from([("pods".to_string(), Quantity::new(pods.len() as i64, Format::DecimalSI))]);
    pods.iter().for_each(|pod| add_all(&mut requested, &pod_resources(pod.spec.value(), "requests")));
    let row = |(name, capacity): (&String, &Quantity)| {
        let amount = |quantity: &Quantity| if name == "cpu" { quantity.milli_value() } else { quantity.value() };
        let (capacity, requested) = (amount(capacity), requested.get(name).map_or(0, amount));
        let text = |amount: i64| match RESOURCES.iter().position(|known| known == name) {
            Some(resource) => amount_text(resource, amount),
            None => amount.to_string(),
        };
        [name.clone(), text(capacity), text(requested), text(capacity - requested)]
    };
    NodeDetail {
        resources: node.capacity.iter().map(row).collect(),
        pods: pods.iter().take(PODS_LISTED).map(|pod| (pod.metadata.key().to_string(), amounts_text(requests(pod), language))).collect(),
        unlisted_pods: pods.len().saturating_sub(PODS_LISTED),
        labels: node.metadata.labels.iter().map(|(key, value)| format!("{key}={value}")).collect(),
        taints: node.taints.iter().map(taint_text).collect(),
    }
}
