//! Readiness gates are opened by a controller outside Kubernetes, usually that of a load balancer. A healthy cluster has it.

use crate::command::Command;
use crate::manifest::Manifest;
use crate::scenario::{format_duration, parse_injection, quoted};
use rollscope_cluster::cluster::Cluster;
use std::collections::BTreeSet;
use std::time::Duration;

/// The time that a load balancer is assumed to need for a new Pod.
pub(crate) const USUAL_DELAY: Duration = Duration::from_secs(10);

/// Returns the commands that let the gates of a manifest open, unless the experiment already says when they do.
pub(super) fn openings(manifest: &Manifest, cluster: &Cluster) -> Vec<Command> {
    let gates = manifest.objects().iter().filter_map(|object| object.pod_spec.as_ref()).flat_map(|spec| spec.list("readinessGates"));
    let names: BTreeSet<&str> = gates.map(|gate| gate.text("conditionType")).filter(|name| !name.is_empty()).collect();
    names.into_iter().filter(|name| !cluster.gate_keeper().knows(name)).map(|name| opening(name, Some(USUAL_DELAY))).collect()
}

/// Returns the command that lets a gate open after a time. `None` keeps it closed.
pub fn opening(gate: &str, after: Option<Duration>) -> Command {
    let text = format!("{{\"gate\":{},\"opens\":{}}}", quoted(gate), quoted(&after.map_or_else(|| "never".to_string(), format_duration)));
    Command::Inject(parse_injection(&text).expect("the text has the scenario format"))
}
