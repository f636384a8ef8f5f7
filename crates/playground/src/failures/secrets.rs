//! Secrets that Pods need: taking one away, finding the missing ones, and creating them.

use super::kubectl;
use crate::assumptions::objects::stand_in;
use crate::command::Command;
use rollscope_api::pod::PodSpec;
use rollscope_cluster::apiserver::store::key;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::references::{self, Reference};
use std::collections::BTreeSet;

/// Returns the names of the existing Secrets that the Pods of a Deployment, `namespace/name`, need.
pub fn used_secrets(cluster: &Cluster, deployment: &str) -> BTreeSet<String> {
    let Some(d) = cluster.store().deployment(deployment) else { return BTreeSet::new() };
    let exists = |secret: &Reference| secret.find(cluster.store(), &d.metadata.namespace).is_some();
    secrets_of(&d.spec.template.spec).filter(exists).map(|secret| secret.name.to_string()).collect()
}

/// Returns a name that no Secret beside a Deployment, `namespace/name`, has: `web-credentials`, or else `web-credentials-2`.
pub fn unused_secret(cluster: &Cluster, deployment: &str) -> String {
    let mut name = format!("{deployment}-credentials");
    for number in 2.. {
        if cluster.store().get(Resource::Secrets, &name).is_none() {
            break;
        }
        name = format!("{deployment}-credentials-{number}");
    }
    name.rsplit('/').next().unwrap_or_default().to_string()
}

/// Returns the command that lets the main container of a Deployment, `namespace/name`, read variables from one more Secret.
pub(super) fn require(cluster: &Cluster, deployment: &str, secret: &str) -> Option<Command> {
    let d = cluster.store().deployment(deployment)?;
    let main = cluster.main_container().of_deployment(d)?;
    let index = d.spec.template.spec.containers().iter().position(|container| container.name == main.name)?;
    let source = format!(r#"{{"secretRef":{{"name":"{secret}"}}}}"#);
    let (path, value) = match d.spec.template.spec.value().list("containers").get(index)?.list("envFrom") {
        [] => ("envFrom", format!("[{source}]")),
        _ => ("envFrom/-", source),
    };
    let patch = format!(r#"[{{"op":"add","path":"/spec/template/spec/containers/{index}/{path}","value":{value}}}]"#);
    Some(kubectl(format!("patch deployment {} -n {} --type=json -p '{patch}'", d.metadata.name, d.metadata.namespace)))
}

/// Returns the command that creates a Secret, `namespace/name`, with a placeholder for each key that is needed.
pub(super) fn create(cluster: &Cluster, secret: &str) -> Command {
    let (namespace, name) = secret.split_once('/').unwrap_or(("default", secret));
    let keys: BTreeSet<_> = needed(cluster).into_iter().filter(|(other, _)| other == secret).flat_map(|(_, needed)| needed.keys).collect();
    let reference = Reference { resource: Resource::Secrets, name: name.into(), keys: keys.into_iter().collect() };
    Command::Apply(stand_in(&reference, namespace).into())
}

/// Returns the Secrets, `namespace/name`, that are needed but do not exist.
pub(super) fn missing(cluster: &Cluster) -> BTreeSet<String> {
    let needed = needed(cluster).into_iter().map(|(secret, _)| secret);
    needed.filter(|secret| cluster.store().get(Resource::Secrets, secret).is_none()).collect()
}

pub(super) fn secrets_of(spec: &PodSpec) -> impl Iterator<Item = Reference> {
    references::of_pod(spec.value()).into_iter().filter(|reference| reference.resource == Resource::Secrets)
}

/// Returns the references of Deployments, and of ReplicaSets that should have Pods, each with the `namespace/name` of its Secret.
fn needed(cluster: &Cluster) -> Vec<(String, Reference)> {
    let mut needed = Vec::new();
    for owner in cluster.store().list(Resource::Deployments).chain(cluster.store().list(Resource::ReplicaSets)) {
        let (metadata, template) = match owner {
            Object::Deployment(d) => (&d.metadata, &d.spec.template),
            Object::ReplicaSet(rs) if rs.spec.replicas > 0 => (&rs.metadata, &rs.spec.template),
            _ => continue,
        };
        needed.extend(secrets_of(&template.spec).map(|secret| (key(&metadata.namespace, &secret.name).to_string(), secret)));
    }
    needed
}
