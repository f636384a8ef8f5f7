//! Warnings about conflicting container ports. Models the port section of `warningsForPodSpecAndMeta`.

use super::Warnings;
use crate::field::{CONTAINERS, Field};
use crate::go_text::quote;
use crate::release::Fact;
use std::collections::BTreeMap;

struct Port<'a> {
    field: Field<'a>,
    name: &'a str,
    number: i64,
    protocol: &'a str,
    host_ip: &'a str,
    host_port: i64,
}

/// Warns about ports of a Pod spec that are defined twice, and then about port names that are used twice.
pub(super) fn conflicts(spec: &Field, warnings: &mut Warnings) {
    let ports: Vec<Port> = spec.select(CONTAINERS).iter().flat_map(|container| container.select("ports[]")).map(Port::read).collect();
    let mut by_number: BTreeMap<_, Vec<&Port>> = BTreeMap::new();
    for port @ Port { field, name, number, protocol, host_ip, host_port } in &ports {
        if !host_ip.is_empty() && *host_port == 0 {
            let members = format!("Name:{name} HostPort:0 ContainerPort:{number} Protocol:{protocol} HostIP:{host_ip}");
            warnings.add(field, &format!("hostIP set without hostPort: {{{members}}}"));
        }
        let earlier = by_number.entry((number, protocol)).or_default();
        let conflicts = earlier.iter().filter_map(|other| Some(format!("{} port definition with {}", port.conflict(other)?, other.field)));
        warnings.add_all(field, conflicts);
        earlier.push(port);
    }
    if !spec.release().has(Fact::MoreTemplateWarnings) {
        return;
    }
    let mut by_name = BTreeMap::new();
    for Port { field, name, .. } in ports.iter().filter(|port| !port.name.is_empty()) {
        let first = *by_name.entry(name).or_insert(field);
        if !std::ptr::eq(first, field) {
            let consequence = "services and probes that select ports by name will use";
            warnings.add(field, &format!("duplicate port name {} with {first}, {consequence} {first}", quote(name)));
        }
    }
}

impl<'a> Port<'a> {
    fn read(field: Field<'a>) -> Port<'a> {
        let [name, protocol, host_ip] = ["name", "protocol", "hostIP"].map(|key| field.get(key).text());
        Port { name, protocol, host_ip, number: field.get("containerPort").int(), host_port: field.get("hostPort").int(), field }
    }

    /// Returns how two definitions of the same port and protocol conflict.
    fn conflict(&self, other: &Port) -> Option<&'static str> {
        match (self.host_port, other.host_port) {
            (a, b) if a == b && self.host_ip == other.host_ip => Some("duplicate"),
            (0, _) | (_, 0) => Some("overlapping"),
            (a, b) => (a == b && self.host_ip.is_empty() != other.host_ip.is_empty()).then_some("dangerously ambiguous"),
        }
    }
}
