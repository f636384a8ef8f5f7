//! `kubectl top pod` and `kubectl top node`. Gives the output of k8s.io/kubectl/pkg/cmd/top.
//!
//! A node uses what its Pods use, and nothing for itself.

use crate::context::Context;
use crate::error::CommandError;
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::selectors::Filter;
use crate::tabwriter::TabWriter;
use rollscope_api::errors::ApiError;
use rollscope_api::go_format;
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::release::Fact;
use rollscope_cluster::metrics::PodMetrics;
use rollscope_cluster::object::{Kind, Object, Resource};
use rollscope_cluster::time::SimTime;
use std::collections::BTreeMap;
use std::time::Duration;

pub(crate) const FLAGS: &[Flag] = &[flag("sort-by", FlagType::Text), flag("no-headers", FlagType::Bool)];
pub(crate) const POD_FLAGS: &[Flag] = &[
    short("all-namespaces", 'A', FlagType::Bool),
    flag("containers", FlagType::Bool),
    flag("field-selector", FlagType::Text),
    flag("sum", FlagType::Bool),
];

/// kubectl expects metrics of a Pod that is older than this.
const TIME_FOR_METRICS: Duration = Duration::from_secs(120);
const MEBIBYTE: i64 = 1 << 20;

#[derive(Clone, Copy, Default)]
struct Usage {
    cpu_millis: i64,
    memory_bytes: i64,
}

impl Usage {
    fn plus(self, pod: PodMetrics) -> Usage {
        Usage {
            cpu_millis: self.cpu_millis.saturating_add(pod.cpu_millis),
            memory_bytes: self.memory_bytes.saturating_add(pod.memory_bytes),
        }
    }

    fn cells(self) -> [String; 2] {
        [format!("{}m", self.cpu_millis), format!("{}Mi", self.memory_bytes / MEBIBYTE)]
    }

    /// Returns the key by which `--sort-by` puts the greatest amount first.
    fn rank(self, call: &Call) -> i64 {
        match call.text("sort-by") {
            "cpu" => -self.cpu_millis,
            "memory" => -self.memory_bytes,
            _ => 0,
        }
    }
}

pub(crate) fn pods(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let selected = select(context, call, Resource::Pods, ("pod [NAME | -l label]", "selector"))?;
    let pods: Vec<&Pod> = selected.iter().filter_map(Pod::of).map(|pod| &**pod).collect();
    let mut measured: Vec<_> = pods.iter().filter_map(|&pod| Some((pod, context.cluster.pod_metrics(pod)?))).collect();
    if measured.is_empty() {
        return no_metrics(context, call, &pods);
    }
    measured.sort_by_key(|&(_, metrics)| Usage::default().plus(metrics).rank(call));
    let (with_namespace, by_container) = (call.bool("all-namespaces"), call.bool("containers"));
    let row = |names: [&str; 3], amounts: [String; 2]| -> Vec<String> {
        let shown = names.into_iter().zip([with_namespace, by_container, true]).filter(|(_, is_shown)| *is_shown);
        shown.map(|(name, _)| name.to_string()).chain(amounts).collect()
    };
    let mut rows = vec![row(["NAMESPACE", "POD", "NAME"], ["CPU(cores)".into(), "MEMORY(bytes)".into()])];
    for &(pod, metrics) in &measured {
        let mut parts =
            if by_container { containers(pod, metrics) } else { vec![(pod.metadata.name.as_str(), Usage::default().plus(metrics))] };
        parts.sort_by_key(|&(name, usage)| (usage.rank(call), name));
        rows.extend(parts.into_iter().map(|(name, usage)| row([&pod.metadata.namespace, &pod.metadata.name, name], usage.cells())));
    }
    if call.bool("sum") {
        let total = measured.iter().fold(Usage::default(), |total, &(_, metrics)| total.plus(metrics));
        rows.extend([row([""; 3], ["________".into(), "________".into()]), row([""; 3], total.cells())]);
    }
    print(context, call, &rows)
}

fn containers(pod: &Pod, metrics: PodMetrics) -> Vec<(&str, Usage)> {
    let main = pod.spec.value().list("containers").get(metrics.container).map(|container| container.text("name"));
    let usage = |name| if Some(name) == main { Usage::default().plus(metrics) } else { Usage::default() };
    pod.spec.lasting_containers().map(|container| container.text("name")).map(|name| (name, usage(name))).collect()
}

fn no_metrics(context: &mut Context<'_>, call: &Call, pods: &[&Pod]) -> Result<Outcome, CommandError> {
    let now = context.cluster.now();
    let age = |pod: &Pod| pod.metadata.creation_timestamp.map(|created| now.since(SimTime::from_api(created))).unwrap_or_default();
    let error = match (call.args.first(), pods.iter().find(|pod| age(pod) > TIME_FOR_METRICS)) {
        (Some(name), _) => ApiError::not_found("pods.metrics.k8s.io", name).into(),
        (None, Some(pod)) => {
            CommandError::new(format!("Metrics not available for pod {}, age: {}", pod.metadata.key(), go_format::duration(age(pod))))
        }
        (None, None) if !pods.is_empty() => CommandError::new("metrics not available yet"),
        (None, None) => {
            let place = if call.bool("all-namespaces") { String::new() } else { format!(" in {} namespace.", call.namespace()) };
            context.eprintln(format!("No resources found{place}"));
            return Ok(Outcome::Done);
        }
    };
    Err(error.hint("metrics are taken every 15 s, of Pods whose containers run"))
}

pub(crate) fn nodes(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let selected = select(context, call, Resource::Nodes, ("node [NAME | -l label]", "--selector"))?;
    if let (Some(name), []) = (call.args.first(), &selected[..]) {
        return Err(ApiError::not_found("nodes.metrics.k8s.io", name).into());
    }
    if selected.is_empty() || context.cluster.metrics().taken_at() == SimTime::START {
        return Err(CommandError::new("metrics not available yet").hint("metrics are taken every 15 s, of Pods whose containers run"));
    }
    let mut used: BTreeMap<&str, Usage> = BTreeMap::new();
    for (pod, metrics) in context.cluster.store().pods().filter_map(|pod| Some((pod, context.cluster.pod_metrics(pod)?))) {
        let usage = used.entry(&pod.node_name).or_default();
        *usage = usage.plus(metrics);
    }
    let usage = |node: &Node| node.is_ready().then(|| used.get(node.metadata.name.as_str()).copied().unwrap_or_default());
    let mut nodes: Vec<&Node> = selected.iter().filter_map(Node::of).map(|node| &**node).collect();
    nodes.sort_by_key(|node| usage(node).map_or(1, |usage| usage.rank(call)));
    let [cpu, memory] = if call.release.has(Fact::TopHasParentheses) { ["CPU(%)", "MEMORY(%)"] } else { ["CPU%", "MEMORY%"] };
    let header = ["NAME", "CPU(cores)", cpu, "MEMORY(bytes)", memory].map(String::from).to_vec();
    let rows: Vec<_> = std::iter::once(header).chain(nodes.into_iter().map(|node| node_row(node, usage(node)))).collect();
    print(context, call, &rows)
}

/// Shows no share of a node without capacity, and nothing of one that is not ready.
fn node_row(node: &Node, usage: Option<Usage>) -> Vec<String> {
    let unknown = || "<unknown>".to_string();
    let share = |used: Option<i64>, capacity: Option<i64>| {
        let percent = used.zip(capacity).and_then(|(used, capacity)| used.saturating_mul(100).checked_div(capacity));
        percent.map_or_else(unknown, |percent| format!("{percent}%"))
    };
    let [cpu, memory] = usage.map_or_else(|| [unknown(), unknown()], Usage::cells);
    let cpu_share = share(usage.map(|usage| usage.cpu_millis), node.capacity.get("cpu").map(|cores| cores.milli_value()));
    let memory_share = share(usage.map(|usage| usage.memory_bytes), node.capacity.get("memory").map(|bytes| bytes.value()));
    vec![node.metadata.name.to_string(), cpu, cpu_share, memory, memory_share]
}

/// Checks the command line and returns the objects that it selects. `usage` and `selector` are words for the errors.
fn select(context: &Context<'_>, call: &Call, resource: Resource, (usage, selector): (&str, &str)) -> Result<Vec<Object>, CommandError> {
    if call.args.len() > 1 {
        return Err(call.usage_error(usage));
    }
    if !matches!(call.text("sort-by"), "" | "cpu" | "memory") {
        return Err(CommandError::new("--sort-by accepts only cpu or memory"));
    }
    if !call.args.is_empty() && ["selector", "field-selector"].iter().any(|flag| !call.text(flag).is_empty()) {
        return Err(CommandError::new(format!("only one of NAME or {selector} can be provided")));
    }
    let filter = Filter::new(call, resource)?;
    if !context.cluster.metrics().are_served() {
        return Err(CommandError::new("Metrics API not available").hint("metrics are taken only where there is an autoscaler or a load"));
    }
    if !call.release.has(Fact::TopSelectsPodsByField) {
        filter.check_only_metadata()?;
    }
    let mut objects = context.cluster.api_list(resource, (!call.bool("all-namespaces")).then(|| call.namespace()));
    objects.retain(|object| call.args.iter().all(|name| *name == object.metadata().name) && filter.matches(resource, object));
    Ok(objects)
}

/// Prints a table whose first row is the header. Unlike in other tables, the last column is padded too.
fn print(context: &mut Context<'_>, call: &Call, rows: &[Vec<String>]) -> Result<Outcome, CommandError> {
    let lines: String = rows.iter().skip(usize::from(call.bool("no-headers"))).map(|row| row.join("\t") + "\t\n").collect();
    context.out.push_str(&TabWriter::for_tables().align(&lines));
    Ok(Outcome::Done)
}
