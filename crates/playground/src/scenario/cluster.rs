//! Reads and writes the member `cluster` of a scenario: its release, its nodes, its kubelet and its images.

use super::image::{fit_to_kubelet, image_text, read_image};
use super::parse::{ScenarioError, document, duration, fail, fail_key, object, one_of, text_of};
use super::{format_duration, quoted};
use crate::release_change::check_release;
use rollscope_api::hint::Hint;
use rollscope_api::limits::{MAX_DESCRIBED_NODES, MAX_NODES};
use rollscope_api::meta::Labels;
use rollscope_api::names::{is_label_key, is_label_value};
use rollscope_api::node::{ResourceList, Taint};
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::release::Release;
use rollscope_api::value::{Data, Map, Value};
use rollscope_cluster::cluster::{ClusterConfig, KubeletModel, NodeGroup};
use rollscope_cluster::kubelet::MainContainer;
use rollscope_words::key;

const DEFAULT_PODS_PER_NODE: i64 = 110;
const GIVEN_BY_DUMP: [&str; 3] = ["nodes", "kubelet", "mainContainer"];
const OWN_NODE_LABELS: [&str; 3] = ["kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch"];

/// Parses the member `cluster` of a scenario, with its key.
pub(crate) fn parse_cluster(text: &str) -> Result<ClusterConfig, ScenarioError> {
    read_cluster(&object(&document(text)?, &["cluster"], &[])?["cluster"], ClusterConfig::default())
}

/// Changes `config` as the member says.
pub(super) fn read_cluster(value: &Value, mut config: ClusterConfig) -> Result<ClusterConfig, ScenarioError> {
    let members = object(value, &[], &["release", "nodes", "kubelet", "images", "initContainers", "mainContainer", "seed"])?;
    if let Some((name, member)) = members.iter().find(|(name, _)| config.snapshot.is_some() && GIVEN_BY_DUMP.contains(&name.as_str())) {
        return fail_key(member, Hint::new("{} cannot be set together with a dump", &[name]));
    }
    if let Some(member) = members.get("release") {
        config.release = check_release(&config, read_release(member)?).or_else(|reason| fail_key(member, reason))?;
    }
    match members.get("nodes").map(|nodes| (nodes, &nodes.data)) {
        Some((nodes, Data::List(_))) => config = config.with_node_groups(read_node_groups(nodes, &OWN_NODE_LABELS)?),
        Some((_, &Data::Int(count @ 0..))) if count <= i64::from(MAX_NODES) => config.nodes = count as u32,
        Some((nodes, _)) => return fail(nodes, Hint::new("nodes must be a number from 0 to {}", &[&MAX_NODES])),
        None => {}
    }
    if let Some(kubelet) = members.get("kubelet") {
        config.kubelet = one_of(kubelet, &[("simple", KubeletModel::Simple), ("detailed", KubeletModel::Detailed)])?;
    }
    match members.get("initContainers") {
        Some(time) if config.is_detailed() => config.init_containers = Some(duration(time)?),
        Some(time) => return fail_key(time, Hint::new("{} needs kubelet: detailed", &[&"initContainers"])),
        None => {}
    }
    config.main_container = match members.get("mainContainer").map(|main| (main, main.as_str())) {
        None => config.main_container,
        Some((_, Some("first"))) => MainContainer::First,
        Some((_, Some("named"))) => MainContainer::Named,
        Some((main, _)) => return fail(main, key("mainContainer must be first or named")),
    };
    match members.get("seed").map(|seed| (seed, &seed.data)) {
        Some((_, &Data::Int(seed @ 0..))) => config.seed = seed as u64,
        Some((seed, _)) => return fail(seed, key("seed must be a number from 0")),
        None => {}
    }
    for (name, written) in members.get("images").map(mapping).transpose()?.into_iter().flatten() {
        let mut image = read_image(written)?;
        fit_to_kubelet(&mut image, written, config.kubelet)?;
        config.images.insert(name.clone(), image);
    }
    Ok(config)
}

/// Reads a release with or without quotes: YAML takes `1.33` for a number.
fn read_release(value: &Value) -> Result<Release, ScenarioError> {
    let mut name = scalar_text(value);
    // The number has lost the last digit of `1.30`.
    if matches!(value.data, Data::Float(_)) && name.len() == "1.3".len() {
        name.push('0');
    }
    name.parse().or_else(|unknown: Hint| fail(value, unknown))
}

/// Returns the members of `cluster` with their values as JSON, except for the images.
pub(super) fn settings(config: &ClusterConfig) -> Vec<(&'static str, String)> {
    let nodes = match config.has_capacity() {
        true => node_groups_text(&config.node_groups),
        false => config.nodes.to_string(),
    };
    // Without the key, earlier versions of Rollscope can read the file too. With it, they refuse it instead of running 1.36.
    let mut settings = Vec::from_iter((config.release != Release::default()).then(|| ("release", quoted(config.release.name()))));
    settings.extend([("nodes", nodes), ("seed", config.seed.to_string())]);
    settings.extend((config.main_container == MainContainer::Named).then(|| ("mainContainer", quoted("named"))));
    settings.extend(config.is_detailed().then(|| ("kubelet", quoted("detailed"))));
    settings.extend(config.init_containers.map(|time| ("initContainers", quoted(&format_duration(time)))));
    settings.retain(|(name, _)| config.snapshot.is_none() || !GIVEN_BY_DUMP.contains(name));
    settings
}

pub(crate) fn cluster_json(config: &ClusterConfig) -> String {
    let settings: String = settings(config).iter().map(|(key, value)| format!("\"{key}\":{value},")).collect();
    let images: Vec<String> = config.images.iter().map(|(name, image)| format!("{}:{}", quoted(name), image_text(image))).collect();
    format!("{{{settings}\"images\":{{{}}}}}", images.join(","))
}

fn mapping(value: &Value) -> Result<&Map, ScenarioError> {
    value.as_map().map_or_else(|| fail(value, key("want a mapping")), Ok)
}

/// The labels in `reserved` are refused.
pub(super) fn read_node_groups(list: &Value, reserved: &[&str]) -> Result<Vec<NodeGroup>, ScenarioError> {
    let (mut groups, mut total) = (Vec::new(), 0);
    for item in list.items() {
        let group = read_node_group(item, reserved)?;
        total += u64::from(group.count);
        if total > u64::from(MAX_DESCRIBED_NODES) {
            return fail(item, Hint::new("more than {} nodes", &[&MAX_DESCRIBED_NODES]));
        }
        groups.push(group);
    }
    if groups.is_empty() { fail(list, key("want at least one node")) } else { Ok(groups) }
}

fn read_node_group(item: &Value, reserved: &[&str]) -> Result<NodeGroup, ScenarioError> {
    let members = object(item, &["cpu", "memory"], &["count", "pods", "resources", "labels", "taints"])?;
    let number = |name: &str, default: i64| match members.get(name).map(|number| (number, &number.data)) {
        None => Ok(default),
        Some((_, &Data::Int(number @ 1..))) => Ok(number),
        Some((number, _)) => fail(number, key("want a number from 1")),
    };
    let mut capacity = ResourceList::from([("pods".to_string(), Quantity::new(number("pods", DEFAULT_PODS_PER_NODE)?, Format::DecimalSI))]);
    let others = members.get("resources").map(mapping).transpose()?.into_iter().flatten().map(|(name, amount)| (name.as_str(), amount));
    for (name, amount) in ["cpu", "memory"].map(|name| (name, &members[name])).into_iter().chain(others) {
        if capacity.insert(name.to_string(), quantity(amount)?).is_some() {
            return fail_key(amount, Hint::new("key {} twice", &[&quoted(name)]));
        }
    }
    Ok(NodeGroup {
        count: number("count", 1)?.try_into().unwrap_or(u32::MAX),
        capacity,
        labels: members.get("labels").map(|labels| read_labels(labels, reserved)).transpose()?.unwrap_or_default(),
        taints: members.get("taints").map(read_taints).transpose()?.unwrap_or_default(),
    })
}

/// Reads a quantity above 0.
fn quantity(value: &Value) -> Result<Quantity, ScenarioError> {
    Some(amount(value)?).filter(|amount| amount.sign() > 0).map_or_else(|| bad_quantity(value), Ok)
}

/// Reads a quantity that may be 0.
pub(super) fn amount(value: &Value) -> Result<Quantity, ScenarioError> {
    Quantity::parse(&scalar_text(value)).ok().filter(|amount| amount.sign() >= 0).map_or_else(|| bad_quantity(value), Ok)
}

fn bad_quantity(value: &Value) -> Result<Quantity, ScenarioError> {
    fail(value, Hint::new("bad quantity {}", &[&quoted(&scalar_text(value))]))
}

fn scalar_text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_json(), str::to_string)
}

fn read_labels(value: &Value, reserved: &[&str]) -> Result<Labels, ScenarioError> {
    let read = |(name, label): (&String, &Value)| {
        let text = scalar_text(label);
        match is_label_key(name).first() {
            Some(why) => fail_key(label, Hint::new("bad label: {}", &[why])),
            None if reserved.contains(&name.as_str()) => fail_key(label, Hint::new("every node has its own {}", &[name])),
            None if label.is_null() || !is_label_value(&text).is_empty() => fail(label, Hint::new("bad label value {}", &[&quoted(&text)])),
            None => Ok((name.clone(), text)),
        }
    };
    mapping(value)?.iter().map(read).collect()
}

fn read_taints(value: &Value) -> Result<Vec<Taint>, ScenarioError> {
    let Data::List(items) = &value.data else { return fail(value, key("want a list")) };
    let mut taints: Vec<Taint> = Vec::new();
    for item in items {
        let text = text_of(item)?;
        let (pair, effect) = text.split_once(':').unwrap_or_default();
        let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
        let is_valid = ["NoSchedule", "PreferNoSchedule", "NoExecute"].contains(&effect)
            && is_label_key(key).is_empty()
            && is_label_value(value).is_empty();
        if !is_valid || taints.iter().any(|other| other.key == key && other.effect == effect) {
            return fail(item, Hint::new("bad taint {}, want key=value:Effect", &[&quoted(&text)]));
        }
        taints.push(Taint { key: key.to_string(), value: value.to_string(), effect: effect.to_string(), time_added: None });
    }
    Ok(taints)
}

/// Returns the value of `nodes` in a scenario file.
pub fn node_groups_text(groups: &[NodeGroup]) -> String {
    format!("[{}]", groups.iter().map(node_group_text).collect::<Vec<_>>().join(","))
}

fn node_group_text(group: &NodeGroup) -> String {
    let mut value = Value::map([("count", Value::from(i64::from(group.count)))]);
    for (name, amount) in &group.capacity {
        match name.as_str() {
            "pods" if amount.value() == DEFAULT_PODS_PER_NODE => {}
            "pods" => value.set(name, Value::from(amount.value())),
            "cpu" | "memory" => value.set(name, Value::from(amount.canonical())),
            _ => value.entry("resources").set(name, Value::from(amount.canonical())),
        }
    }
    if !group.labels.is_empty() {
        value.set("labels", Value::from(&group.labels));
    }
    let taint =
        |Taint { key, value, effect, .. }: &Taint| Value::from(format!("{key}{}{value}:{effect}", if value.is_empty() { "" } else { "=" }));
    if !group.taints.is_empty() {
        value.set("taints", Value::from(group.taints.iter().map(taint).collect::<Vec<_>>()));
    }
    value.to_json()
}
