//! `kubectl expose`: creates a Service for the Pods of an object. Gives the results of k8s.io/kubectl/pkg/cmd/expose.

use crate::assignments::parse_labels;
use crate::commands::apply::with_last_applied;
use crate::commands::create::send;
use crate::commands::create::service::new_service;
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::fields::{at, items, number};
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::output::{add_null_times_to_new, print_result};
use crate::record::record;
use crate::selectors::go_expressions;
use rollscope_api::go_text::quote;
use rollscope_api::int_or_string::IntOrString;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

pub(crate) const FLAGS: &[Flag] = &[
    flag("port", FlagType::Text),
    flag("target-port", FlagType::Text),
    flag("protocol", FlagType::Text),
    flag("type", FlagType::Text),
    flag("name", FlagType::Text),
    flag("selector", FlagType::Text),
    short("labels", 'l', FlagType::Text),
    flag("cluster-ip", FlagType::Text),
    flag("external-ip", FlagType::Text),
    flag("load-balancer-ip", FlagType::Text),
    flag("session-affinity", FlagType::Text),
    flag("save-config", FlagType::Bool),
    flag("record", FlagType::OptionalText("true")),
];

const MAX_NAME_LENGTH: usize = 63;

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let dry_run = DryRun::from_call(call)?;
    // Here --selector is for the new Service, and does not select the objects to expose.
    let mut found = find::find(context, &call.without("selector"), Query { args: &call.args, ..Query::default() })?;
    let mut errors = found.take_errors();
    errors.extend(found.infos.iter().filter_map(|info| expose(context, call, info, dry_run).err()));
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

fn expose(context: &mut Context<'_>, call: &Call, info: &Info, dry_run: DryRun) -> Result<(), CommandError> {
    let mut service = service_for(call, info)?;
    add_null_times_to_new(call.release, &mut service);
    record(call, &mut service);
    if dry_run != DryRun::Client {
        let sent = if call.bool("save-config") { with_last_applied(&service) } else { service };
        service = send(context, Resource::Services, call.namespace(), &sent, dry_run)?;
    } else if call.has("namespace") {
        service.entry("metadata").set("namespace", Value::from(call.namespace()));
    }
    print_result(context, call, Resource::Services, &service, "exposed")
}

fn service_for(call: &Call, info: &Info) -> Result<Value, CommandError> {
    let declared = declared_ports(info)?;
    let selector = match call.text("selector") {
        "" => selector_of(info)
            .map_err(|why| CommandError::new(format!("couldn't retrieve selectors via --selector flag or introspection: {why}")))?,
        given => parse_labels(given)?,
    };
    if call.text("port").is_empty() && declared.is_empty() && call.text("cluster-ip") != "None" {
        let error = CommandError::new("couldn't find port via --port flag or introspection");
        return Err(error.hint(format!("kubectl expose {} {} --port=80", info.resource.info().singular, info.name)));
    }
    let labels = match call.text("labels") {
        "" => at(&info.object, &["metadata", "labels"]).clone(),
        given => parse_labels(given)?,
    };
    let ports = service_ports(call, &declared)?;
    let (kind, affinity) = (call.text("type"), call.text("session-affinity"));
    if !["", "None", "ClientIP"].contains(&affinity) {
        return Err(CommandError::new(format!("unknown session affinity: {affinity}")));
    }
    let balancer = if kind == "LoadBalancer" { call.text("load-balancer-ip") } else { "" };
    let texts = [("type", kind), ("sessionAffinity", affinity), ("clusterIP", call.text("cluster-ip")), ("loadBalancerIP", balancer)];
    let name = if call.text("name").is_empty() { &info.name[..info.name.floor_char_boundary(MAX_NAME_LENGTH)] } else { call.text("name") };
    let mut service = new_service(name, labels, selector, ports, &texts);
    if !call.text("external-ip").is_empty() {
        service.entry("spec").set("externalIPs", Value::from(vec![Value::from(call.text("external-ip"))]));
    }
    Ok(service)
}

/// Returns the number and the protocol of each port that an object has. Fails for kinds without Pods.
fn declared_ports(info: &Info) -> Result<Vec<(i64, &str)>, CommandError> {
    let spec = at(&info.object, &["spec"]);
    let (holders, key) = match info.resource.stored() {
        Resource::Services => (std::slice::from_ref(spec), "port"),
        Resource::Pods => (spec.list("containers"), "containerPort"),
        Resource::Deployments | Resource::ReplicaSets => (items(spec, &["template", "spec", "containers"]), "containerPort"),
        other => return Err(CommandError::new(format!("cannot expose a {}", other.info().group_kind()))),
    };
    let ports = holders.iter().flat_map(|holder| holder.list("ports"));
    Ok(ports.map(|port| (number(port, &[key]), port.get("protocol").and_then(Value::as_str).unwrap_or("TCP"))).collect())
}

fn selector_of(info: &Info) -> Result<Value, String> {
    let selector = at(&info.object, &["spec", "selector"]);
    let (labels, if_empty) = match info.resource {
        Resource::Pods => (at(&info.object, &["metadata", "labels"]), "the pod has no labels and cannot be exposed".to_string()),
        Resource::Services => (selector, "the service has no pod selector set".to_string()),
        Resource::FirstDeployments | Resource::ReplicationControllers => (selector, String::new()),
        owner => (at(selector, &["matchLabels"]), format!("invalid {}: no selectors, therefore cannot be exposed", owner.info().singular)),
    };
    if labels.as_map().is_none_or(|labels| labels.is_empty()) {
        return Err(if_empty);
    }
    if !selector.list("matchExpressions").is_empty() {
        let expressions = go_expressions(selector, ["Key:", "Operator:", "Values:"]);
        return Err(format!("couldn't convert expressions - \"{expressions}\" to map-based selector format"));
    }
    Ok(labels.clone())
}

/// Returns a port for each number of `--port`, or else of the object, and for each protocol that the object has on that number.
fn service_ports(call: &Call, declared: &[(i64, &str)]) -> Result<Vec<Value>, CommandError> {
    let parse = |text: &str| text.parse().map_err(|_| CommandError::new(format!("strconv.Atoi: parsing {}: invalid syntax", quote(text))));
    let numbers: Vec<i64> = match call.text("port") {
        "" => find::distinct(declared.iter().map(|(number, _)| *number)),
        given => given.split(',').map(parse).collect::<Result<_, _>>()?,
    };
    let mut ports = Vec::new();
    for (place, &number) in (1..).zip(&numbers) {
        let known: Vec<&str> = declared.iter().filter(|(own, _)| *own == number).map(|(_, protocol)| *protocol).collect();
        let protocols = match call.text("protocol") {
            "" if known.is_empty() => vec!["TCP"],
            "" => known,
            given => vec![given],
        };
        let number = Value::from(number as i32);
        let target =
            if call.text("target-port").is_empty() { number.clone() } else { IntOrString::parse(call.text("target-port")).to_value() };
        for &protocol in &protocols {
            let mut port = Value::map([("port", number.clone()), ("protocol", protocol.into()), ("targetPort", target.clone())]);
            if protocols.len() > 1 {
                port.set("name", Value::from(format!("port-{place}-{}", protocol.to_lowercase())));
            } else if numbers.len() > 1 {
                port.set("name", Value::from(format!("port-{place}")));
            }
            ports.push(port);
        }
    }
    Ok(ports)
}
