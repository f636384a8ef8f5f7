//! Builds the nodes of a plan from what is given, from a dump, or from what a healthy cluster would have.
//!
//! Other Pods are not simulated. Instead, a node is only as large as the Deployment's own Pods and the free room together.

use super::Notes;
use super::observed::{self, ObservedNode};
use super::subject::Subject;
use crate::format::{GIBIBYTE, cpu_text, memory_text};
use crate::given::{Given, Room};
use crate::input::Input;
use crate::plan::Space;
use rollscope_api::limits::MAX_DESCRIBED_NODES;
use rollscope_api::meta::Labels;
use rollscope_api::names::{is_label_key, is_label_value};
use rollscope_api::node::ResourceList;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_cluster::cluster::{Cluster, NodeGroup};
use rollscope_cluster::injection::Injection;
use rollscope_cluster::resources::pod_resources;
use rollscope_playground::assumptions::healthy_cluster;
use rollscope_playground::command::Command;
use rollscope_playground::measure::Amounts;
use rollscope_playground::scenario::{node_groups_text, parse_injection};
use rollscope_playground::series::amounts;
use rollscope_playground::simulation::Simulation;
use std::collections::{BTreeMap, BTreeSet};

const HOSTNAME: &str = "kubernetes.io/hostname";
const PODS_PER_NODE: i64 = 110;

pub(super) struct Layout {
    /// One entry for each node, as they are while the present version comes up.
    nodes: Vec<NodeGroup>,
    /// The numbers of the nodes that get no new Pods after that.
    closed: Vec<usize>,
    /// The room that each node has left after that.
    free: Room,
    /// For CPU and for memory: the amount is given or measured, and may run out.
    is_limited: [bool; 2],
    request: Amounts,
}

impl Layout {
    /// `needs` are the commands that apply the Deployment in a healthy cluster.
    pub(super) fn new(subject: &Subject, needs: &[Command], input: &Input, given: &Given, notes: &mut Notes) -> Layout {
        let observed = observed::nodes(input, subject).filter(|_| given.nodes.is_none());
        match observed {
            Some(nodes) => Layout::observed(nodes, subject, given.free, notes),
            None => Layout::assumed(healthy_nodes(needs), subject, given, notes),
        }
    }

    fn observed(mut observed: Vec<ObservedNode>, subject: &Subject, free: Room, notes: &mut Notes) -> Layout {
        let (language, all) = (notes.language, observed.len());
        notes.assumptions.push(match free.is_known() {
            true => language.word("The nodes are those of the dump.").to_string(),
            false => language
                .word("The free room is measured from the dump. Pods that it lacks, as of other namespaces, do not count.")
                .to_string(),
        });
        if all > MAX_DESCRIBED_NODES as usize {
            observed.sort_by_cached_key(|node| (!node.has_own_pods, -amounts(&node.left)[0]));
            observed.truncate(MAX_DESCRIBED_NODES as usize);
            let text = language.say("Only {} of {} nodes are simulated: those with its Pods, then the emptiest.", &[&observed.len(), &all]);
            notes.warnings.push(text);
        }
        let (spec, requested) = (subject.pod_spec().to_json(), pod_resources(subject.pod_spec(), "requests"));
        let group = |node: &ObservedNode| {
            let mut labels = node.labels.clone();
            labels.retain(|key, value| spec.contains(&format!("\"{}\"", if key == HOSTNAME { &*value } else { key })));
            labels.retain(|key, value| is_label_key(key).is_empty() && is_label_value(value).is_empty());
            let mut capacity = node.left.clone();
            capacity.retain(|name, amount| amount.sign() > 0 && requested.contains_key(name));
            let pods = node.left.get("pods").map_or(PODS_PER_NODE, Quantity::value);
            NodeGroup { count: 1, capacity: with_size(capacity, amounts(&node.left), pods), labels, taints: Vec::new() }
        };
        let closed = (1..).zip(&observed).filter(|(_, node)| !node.is_open).map(|(number, _)| number).collect();
        Layout { nodes: observed.iter().map(group).collect(), closed, free, is_limited: [true; 2], request: subject.request() }
    }

    fn assumed(healthy: Vec<NodeGroup>, subject: &Subject, given: &Given, notes: &mut Notes) -> Layout {
        let (request, size) = (subject.request(), given.nodes.map(|nodes| nodes.size).unwrap_or_default());
        let count = given.nodes.map_or(healthy.len(), |nodes| nodes.count as usize);
        // No rollout has more Pods than twice the replicas.
        let share = (2 * subject.replicas as usize).div_ceil(count) as i64;
        let group = |index: usize| {
            let NodeGroup { mut capacity, mut labels, .. } = healthy[index % healthy.len()].clone();
            labels.retain(|key, _| !key.starts_with("rollscope.dev/") && (key != HOSTNAME || index < healthy.len()));
            let ample = |resource: usize| {
                let spare = given.free.0[resource].unwrap_or(0);
                amounts(&capacity)[resource].max(request[resource].saturating_mul(share).saturating_add(spare))
            };
            let size = [0, 1].map(|resource| size.0[resource].unwrap_or_else(|| ample(resource)));
            let factor = healthy.len().div_ceil(count) as i64;
            capacity.values_mut().for_each(|amount| *amount = Quantity::new(amount.value().saturating_mul(factor), amount.format()));
            let pods = if given.nodes.is_some() { PODS_PER_NODE } else { PODS_PER_NODE.max(share) };
            NodeGroup { count: 1, capacity: with_size(capacity, size, pods), labels, taints: Vec::new() }
        };
        let is_limited = [0, 1].map(|resource| size.0[resource].or(given.free.0[resource]).is_some());
        let layout = Layout { nodes: (0..count).map(group).collect(), closed: Vec::new(), free: given.free, is_limited, request };
        layout.note_assumed(given, size, notes);
        layout
    }

    fn note_assumed(&self, given: &Given, size: Room, notes: &mut Notes) {
        let (language, count) = (notes.language, self.nodes.len());
        notes.assumptions.extend(given.nodes.is_none().then(|| language.say("There are {} nodes.", &[&count])));
        let is_only_sized = |resource: usize| size.0[resource].is_some() && given.free.0[resource].is_none();
        notes.assumptions.extend((0..2).any(is_only_sized).then(|| language.word("Nothing else runs on the nodes.").to_string()));
        let unlimited = [0, 1].map(|resource| !self.is_limited[resource] && self.request[resource] > 0);
        notes.assumptions.extend(match unlimited {
            _ if self.request == [0; 2] => {
                Some(language.word("Its Pods request neither CPU nor memory, so they fit on a full node.").to_string())
            }
            [true, true] => Some(language.say(
                "The nodes have room for all new Pods: {} CPU and {} each.",
                &[&cpu_text(self.request[0]), &memory_text(self.request[1])],
            )),
            [true, false] => Some(language.word("The nodes have enough CPU.").to_string()),
            [false, true] => Some(language.word("The nodes have enough memory.").to_string()),
            [false, false] => None,
        });
        let labels: BTreeSet<&str> = self.nodes.iter().flat_map(|node| node.labels.keys()).map(String::as_str).collect();
        let labels: Vec<&str> = labels.into_iter().collect();
        notes.assumptions.extend((!labels.is_empty()).then(|| language.say("The nodes have the labels {}.", &[&language.list(&labels)])));
    }

    /// Returns the node that the cluster is created with. Only an injection can give nodes all labels.
    pub(super) fn first_node(&self) -> NodeGroup {
        NodeGroup { labels: Labels::new(), ..self.nodes[0].clone() }
    }

    pub(super) fn command(&self) -> Command {
        describe(&self.nodes)
    }

    /// Returns the commands that leave each node its free room, now that the present Pods run, and that close nodes.
    pub(super) fn last_commands(&self, cluster: &Cluster) -> Vec<Command> {
        let pods = pods_by_node(cluster);
        let shrink = |(number, node): (usize, &NodeGroup)| {
            let (size, own) = (amounts(&node.capacity), i64::from(pods.get(node_name(number).as_str()).copied().unwrap_or(0)));
            let left = |resource: usize| Some(self.request[resource].saturating_mul(own).saturating_add(self.free.0[resource]?));
            let size = [0, 1].map(|resource| left(resource).map_or(size[resource], |left| left.min(size[resource])));
            NodeGroup { capacity: with_size(node.capacity.clone(), size, node.capacity["pods"].value()), ..node.clone() }
        };
        let shrunk = self.free.is_known().then(|| describe(&(1..).zip(&self.nodes).map(shrink).collect::<Vec<_>>()));
        let cordons = self.closed.iter().map(|number| Command::Kubectl(format!("kubectl cordon {}", node_name(*number))));
        shrunk.into_iter().chain(cordons).collect()
    }

    /// Reads the free room when the rollout begins.
    pub(super) fn space(&self, simulation: &Simulation, subject: &Subject) -> Space {
        let pods = pods_by_node(&simulation.cluster);
        let free_on = |number: usize| {
            let node = simulation.cluster.store().node(&node_name(number)).filter(|node| !node.unschedulable)?;
            let (size, own) = (amounts(&node.capacity), i64::from(pods.get(node.metadata.name.as_str()).copied().unwrap_or(0)));
            let free = |resource: usize| size[resource].saturating_sub(self.request[resource].saturating_mul(own)).max(0);
            Some(Room([0, 1].map(|resource| self.is_limited[resource].then(|| free(resource)))))
        };
        let space = Space { request: self.request, free: (1..=self.nodes.len()).filter_map(free_on).collect(), room: None };
        let room = tried_room(simulation.clone(), subject).or_else(|| Some(subject.replicas + space.all_places()?));
        Space { room, ..space }
    }
}

/// Doubles the replicas and counts the Pods that get a node, which also finds the limits of quotas, anti-affinity and host ports.
///
/// Returns `None` if all do.
fn tried_room(mut simulation: Simulation, subject: &Subject) -> Option<u32> {
    let (namespace, name) = subject.key.split_once('/')?;
    let (wanted, now) = (2 * subject.replicas, simulation.cluster.now());
    simulation.run(&Command::Kubectl(format!("kubectl scale deployment/{name} -n {namespace} --replicas={wanted}")));
    while simulation.step(now).is_some() {}
    Some(pods_by_node(&simulation.cluster).values().sum()).filter(|bound| *bound < wanted && simulation.limit().is_none())
}

/// Returns the first of the nodes with the most Pods, and their number.
pub(super) fn fullest(cluster: &Cluster) -> Option<(String, u32)> {
    pods_by_node(cluster).into_iter().rev().max_by_key(|(_, pods)| *pods).map(|(node, pods)| (node.to_string(), pods))
}

fn pods_by_node(cluster: &Cluster) -> BTreeMap<&str, u32> {
    let mut pods = BTreeMap::new();
    for pod in cluster.store().pods().filter(|pod| !pod.node_name.is_empty()) {
        *pods.entry(pod.node_name.as_str()).or_default() += 1;
    }
    pods
}

/// Returns the nodes that the playground assumes for the Deployment, one entry for each.
fn healthy_nodes(needs: &[Command]) -> Vec<NodeGroup> {
    let fitted = needs.iter().find_map(|command| match command {
        Command::Inject(inject) => {
            if let Injection::Nodes(groups) = &inject.injection {
                Some(groups.clone())
            } else {
                None
            }
        }
        _ => None,
    });
    let mut groups = fitted.unwrap_or_else(|| healthy_cluster().node_groups);
    // For another architecture or system, the playground adds nodes to its usual ones, which are of no use here.
    let is_special = |group: &NodeGroup| ["kubernetes.io/arch", "kubernetes.io/os"].iter().any(|key| group.labels.contains_key(*key));
    if groups.iter().any(is_special) {
        groups.retain(is_special);
    }
    groups.iter().flat_map(|group| vec![NodeGroup { count: 1, ..group.clone() }; group.count as usize]).collect()
}

/// A scenario allows no capacity of 0, so a full node gets the smallest amount.
fn with_size(mut capacity: ResourceList, [cpu, memory]: Amounts, pods: i64) -> ResourceList {
    let cpu = Quantity::parse(&format!("{}m", cpu.max(1))).expect("a number of thousandths is a quantity");
    let memory = Quantity::new(memory.clamp(1, GIBIBYTE * GIBIBYTE), Format::BinarySI);
    let sizes = [("cpu", cpu), ("memory", memory), ("pods", Quantity::new(pods.max(1), Format::DecimalSI))];
    capacity.extend(sizes.map(|(name, amount)| (name.to_string(), amount)));
    capacity
}

fn describe(nodes: &[NodeGroup]) -> Command {
    let groups: Vec<NodeGroup> =
        nodes.chunk_by(|a, b| a == b).map(|alike| NodeGroup { count: alike.len() as u32, ..alike[0].clone() }).collect();
    let injection = parse_injection(&format!("{{\"nodes\":{}}}", node_groups_text(&groups)));
    Command::Inject(injection.expect("the labels are valid, and all amounts are above 0"))
}

fn node_name(number: usize) -> String {
    format!("node-{number}")
}
