//! The parts of a Pod's spec that matter for its placement, read once for all Pods of a template.

use crate::references::{Reference, claim_of};
use crate::resources::{pod_resources, pod_resources_or};
use ecow::EcoString;
use rollscope_api::labels::LabelSelector;
use rollscope_api::meta::{Labels, ObjectMeta};
use rollscope_api::node::{Node, ResourceList};
use rollscope_api::pod::PodSpec;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::Value;
use std::collections::VecDeque;
use std::rc::Rc;

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

#[derive(Debug)]
pub(super) struct Needs {
    pub(super) spec: Rc<PodSpec>,
    /// The resources of which it asks for more than 0, beginning with `pods`.
    pub(super) requests: Vec<(EcoString, i64)>,
    /// CPU and memory as the score for free room counts them: with 100m and 200Mi for a container that does not ask.
    pub(super) assumed: [i64; 2],
    pub(super) ports: Vec<HostPort>,
    pub(super) claims: Vec<Reference>,
    node_selector: Labels,
    pub(super) spread: Vec<Spread>,
    pub(super) affinity: Vec<Term>,
    pub(super) anti_affinity: Vec<Term>,
    /// Preferred terms with their weights, which are negative for anti-affinity.
    pub(super) preferences: Vec<(i64, Term)>,
}

#[derive(Debug)]
pub(super) struct HostPort {
    number: i64,
    protocol: EcoString,
    /// Empty for all addresses.
    ip: EcoString,
}

/// A topology spread constraint.
#[derive(Debug)]
pub(super) struct Spread {
    pub(super) topology_key: String,
    pub(super) max_skew: i64,
    /// DoNotSchedule, as opposed to ScheduleAnyway.
    pub(super) is_required: bool,
    pub(super) selector: Option<LabelSelector>,
    pub(super) min_domains: usize,
    pub(super) honors_affinity: bool,
    pub(super) honors_taints: bool,
}

/// A term of affinity or anti-affinity between Pods.
#[derive(Debug)]
pub(super) struct Term {
    pub(super) topology_key: String,
    selector: Option<LabelSelector>,
    namespaces: Vec<String>,
    /// Only sees the label that every namespace has, with its name.
    namespace_selector: Option<LabelSelector>,
}

/// The needs that were read last.
#[derive(Clone, Debug, Default)]
pub(super) struct KnownNeeds(VecDeque<Rc<Needs>>);

impl KnownNeeds {
    const KEPT: usize = 16;

    pub(super) fn of(&mut self, spec: &Rc<PodSpec>) -> Rc<Needs> {
        if let Some(known) = self.0.iter().find(|known| Rc::ptr_eq(&known.spec, spec)) {
            return known.clone();
        }
        self.0.truncate(KnownNeeds::KEPT - 1);
        self.0.push_front(Rc::new(Needs::read(spec)));
        self.0[0].clone()
    }
}

impl Needs {
    fn read(spec: &Rc<PodSpec>) -> Needs {
        let value = spec.value();
        let terms = |kind: &str, when: &str| value.at_path(&["affinity", kind, when]).map(Value::items).unwrap_or_default().iter();
        let weighted =
            |sign: i64| move |item: &Value| Some((sign * item.get("weight")?.as_i64()?, Term::read(item.get("podAffinityTerm")?)));
        let asked = pod_resources(value, "requests").into_iter().map(|(name, quantity)| (EcoString::from(&name), amount(&name, &quantity)));
        let floor = [("cpu", Quantity::parse("100m").expect("it is a quantity")), ("memory", Quantity::new(200 << 20, Format::BinarySI))];
        let assumed = pod_resources_or(value, "requests", &floor.map(|(name, quantity)| (name.to_string(), quantity)).into());
        let sidecars = value.list("initContainers").iter().filter(|container| container.text("restartPolicy") == "Always");
        Needs {
            spec: spec.clone(),
            requests: [("pods".into(), 1)].into_iter().chain(asked.filter(|&(_, amount)| amount > 0)).collect(),
            assumed: ["cpu", "memory"].map(|name| amount_in(&assumed, name)),
            ports: sidecars
                .chain(value.list("containers"))
                .flat_map(|container| container.list("ports"))
                .filter_map(HostPort::read)
                .collect(),
            claims: value.list("volumes").iter().filter_map(claim_of).collect(),
            node_selector: value.get("nodeSelector").map(Value::string_map).unwrap_or_default(),
            spread: value.list("topologySpreadConstraints").iter().map(Spread::read).collect(),
            affinity: terms("podAffinity", REQUIRED).map(Term::read).collect(),
            anti_affinity: terms("podAntiAffinity", REQUIRED).map(Term::read).collect(),
            preferences: terms("podAffinity", PREFERRED)
                .filter_map(weighted(1))
                .chain(terms("podAntiAffinity", PREFERRED).filter_map(weighted(-1)))
                .collect(),
        }
    }

    pub(super) fn request(&self, resource: &str) -> i64 {
        self.requests.iter().find(|(name, _)| name == resource).map_or(0, |&(_, amount)| amount)
    }

    /// Returns whether a node matches the nodeSelector and a term of the required node affinity.
    pub(super) fn selects(&self, node: &Node) -> bool {
        let required = self.spec.value().at_path(&["affinity", "nodeAffinity", REQUIRED]);
        self.node_selector.iter().all(|(key, value)| node.metadata.labels.get(key) == Some(value))
            && required.is_none_or(|required| required.list("nodeSelectorTerms").iter().any(|term| matches_node(term, node)))
    }

    /// Adds up the weights of the preferred node affinity that a node matches.
    pub(super) fn liking_for(&self, node: &Node) -> i64 {
        let terms = self.spec.value().at_path(&["affinity", "nodeAffinity", PREFERRED]).map(Value::items).unwrap_or_default();
        let matching = terms.iter().filter(|term| term.get("preference").is_some_and(|term| matches_node(term, node)));
        matching.filter_map(|term| term.get("weight")?.as_i64()).sum()
    }

    pub(super) fn shares_a_port_with(&self, other: &Needs) -> bool {
        let clash = |a: &HostPort, b: &HostPort| {
            (a.number, &a.protocol) == (b.number, &b.protocol) && (a.ip == b.ip || a.ip.is_empty() || b.ip.is_empty())
        };
        self.ports.iter().any(|own| other.ports.iter().any(|theirs| clash(own, theirs)))
    }

    pub(super) fn required_spread(&self) -> impl Iterator<Item = &Spread> + Clone {
        self.spread.iter().filter(|spread| spread.is_required)
    }
}

/// Returns an amount in thousandths of a core for CPU, and otherwise in whole units. A missing one is 0.
pub(super) fn amount_in(list: &ResourceList, resource: &str) -> i64 {
    list.get(resource).map_or(0, |quantity| amount(resource, quantity))
}

fn amount(resource: &str, quantity: &Quantity) -> i64 {
    if resource == "cpu" { quantity.milli_value() } else { quantity.value() }
}

impl HostPort {
    fn read(port: &Value) -> Option<HostPort> {
        let number = port.get("hostPort")?.as_i64().filter(|&number| number > 0)?;
        let ip = Some(port.text("hostIP")).filter(|&ip| ip != "0.0.0.0").unwrap_or_default();
        Some(HostPort { number, protocol: port.text("protocol").into(), ip: ip.into() })
    }
}

impl Spread {
    fn read(constraint: &Value) -> Spread {
        let number = |key: &str| constraint.get(key).and_then(Value::as_i64).unwrap_or(1);
        Spread {
            topology_key: constraint.text("topologyKey").to_string(),
            max_skew: number("maxSkew"),
            is_required: constraint.text("whenUnsatisfiable") == "DoNotSchedule",
            selector: constraint.get("labelSelector").map(LabelSelector::from_value),
            min_domains: number("minDomains").try_into().unwrap_or(1),
            honors_affinity: constraint.text("nodeAffinityPolicy") != "Ignore",
            honors_taints: constraint.text("nodeTaintsPolicy") == "Honor",
        }
    }

    pub(super) fn matches(&self, labels: &Labels) -> bool {
        self.selector.as_ref().is_some_and(|selector| selector.matches(labels))
    }
}

impl Term {
    fn read(term: &Value) -> Term {
        Term {
            topology_key: term.text("topologyKey").to_string(),
            selector: term.get("labelSelector").map(LabelSelector::from_value),
            namespaces: term.list("namespaces").iter().filter_map(Value::as_str).map(str::to_string).collect(),
            namespace_selector: term.get("namespaceSelector").map(LabelSelector::from_value),
        }
    }

    /// Returns whether the term of the Pod `own` matches another one.
    pub(super) fn matches(&self, own: &ObjectMeta, other: &ObjectMeta) -> bool {
        let is_in_namespace = match &self.namespace_selector {
            None if self.namespaces.is_empty() => other.namespace == own.namespace,
            selector => {
                let labels = || Labels::from([("kubernetes.io/metadata.name".to_string(), other.namespace.to_string())]);
                self.namespaces.iter().any(|name| other.namespace == *name)
                    || selector.as_ref().is_some_and(|selector| selector.matches(&labels()))
            }
        };
        is_in_namespace && self.selector.as_ref().is_some_and(|selector| selector.matches(&other.labels))
    }

    /// Returns whether there are terms and all of them match.
    pub(super) fn all_match(terms: &[Term], own: &ObjectMeta, other: &ObjectMeta) -> bool {
        !terms.is_empty() && terms.iter().all(|term| term.matches(own, other))
    }
}

/// A term without any requirement matches no node.
fn matches_node(term: &Value, node: &Node) -> bool {
    let by_label = term.list("matchExpressions").iter().map(|rule| (rule, node.metadata.labels.get(rule.text("key")).map(String::as_str)));
    let mut rules = by_label.chain(term.list("matchFields").iter().map(|rule| (rule, Some(node.metadata.name.as_str())))).peekable();
    rules.peek().is_some()
        && rules.all(|(rule, actual)| {
            let mut values = rule.list("values").iter().map(Value::as_str);
            let number = |text: Option<&str>| text?.parse::<i64>().ok();
            match rule.text("operator") {
                "In" => actual.is_some() && values.any(|value| value == actual),
                "NotIn" => !values.any(|value| value == actual),
                "Exists" => actual.is_some(),
                "DoesNotExist" => actual.is_none(),
                operator => number(actual).zip(number(values.next().flatten())).is_some_and(|(actual, bound)| match operator {
                    "Gt" => actual > bound,
                    _ => actual < bound,
                }),
            }
        })
}
