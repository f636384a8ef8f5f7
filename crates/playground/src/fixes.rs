//! Changes that may get a stuck rollout going. One is offered only after it has completed the rollout in a copy.

use crate::assumptions::gates;
use crate::assumptions::nodes::Nodes;
use crate::assumptions::objects::stand_in;
use crate::assumptions::workload::Workload;
use crate::branch::Branch;
use crate::command::{Command, json_argument, namespace_flag};
use crate::deployment_view::{DeploymentView, lasting_obstacle};
use crate::obstacle::Obstacle;
use crate::rollout::{deployment_of_pod, owned_replica_sets};
use crate::what_if::Trial;
use rollscope_api::deployment::Deployment;
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::ProbeKind;
use rollscope_cluster::references::{self, Reference};
use rollscope_words::{Language, key};
use std::rc::Rc;

/// A startup probe allows an application this many times what it needs.
const STARTUP_MARGIN: u64 = 2;
const STARTUP_PERIOD_SECONDS: u64 = 10;

#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    /// In English.
    label: &'static str,
    pub command: Command,
}

/// Tries all fixes for one Deployment, step by step.
#[derive(Debug, Default)]
pub struct FixSearch {
    deployment: String,
    untried: Vec<(Fix, Trial)>,
    found: Vec<Fix>,
}

impl Fix {
    /// `Use Recreate`
    pub fn label(&self, language: Language) -> &'static str {
        language.word(self.label)
    }
}

impl FixSearch {
    /// Begins at the present moment of a branch. There is nothing to try unless the Deployment is stuck.
    pub fn new(branch: &Branch, view: &DeploymentView) -> FixSearch {
        let cluster = branch.cluster();
        let stuck = cluster.store().deployment(&view.key).filter(|_| view.stuck.is_some());
        let fixes = stuck.map(|d| candidates(cluster, d, view)).unwrap_or_default();
        let with_trial =
            |(label, command): (&'static str, Command)| (Fix { label, command: command.clone() }, Trial::new(branch, vec![command]));
        FixSearch { deployment: view.key.clone(), untried: fixes.into_iter().rev().map(with_trial).collect(), found: Vec::new() }
    }

    /// Calls `go_on` before each step, and returns `false` as soon as that returns `false`.
    pub fn run(&mut self, go_on: &mut dyn FnMut() -> bool) -> bool {
        while let Some((fix, trial)) = self.untried.last_mut() {
            if !trial.run(go_on) {
                return false;
            }
            let works = trial.outcome(&self.deployment).is_some_and(|outcome| outcome.refused.is_none() && outcome.takes.is_some());
            self.found.extend(works.then(|| fix.clone()));
            self.untried.pop();
        }
        true
    }

    /// Returns the fixes that have worked so far, the smallest change first.
    pub fn found(&self) -> &[Fix] {
        &self.found
    }
}

fn candidates(cluster: &Cluster, d: &Deployment, view: &DeploymentView) -> Vec<(&'static str, Command)> {
    let (namespace, spec) = (d.metadata.namespace.as_str(), d.spec.template.spec.value());
    let obstacle = lasting_obstacle(cluster, namespace, &view.replica_sets, true);
    let mut fixes = Vec::new();
    let mut refusals = owned_replica_sets(cluster, d).flat_map(|rs| &rs.status.conditions);
    let exceeds_quota = refusals.any(|condition| condition.message.contains("exceeded quota"));
    if (exceeds_quota || obstacle.as_ref().is_some_and(Obstacle::is_due_to_pods)) && view.floor.is_some() {
        fixes.push((key("Set maxUnavailable: 1"), patch(cluster, d, r#"{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}"#)));
        fixes.push((key("Use Recreate"), patch(cluster, d, r#"{"strategy":{"type":"Recreate","rollingUpdate":null}}"#)));
    }
    match obstacle {
        Some(Obstacle::NoNode(_)) => {
            // A LimitRange may have given the Pods more than the template asks for.
            let is_waiting = |pod: &&Rc<Pod>| pod.node_name.is_empty() && deployment_of_pod(cluster, pod).as_ref() == Some(&view.key);
            let waiting = cluster.store().pods().filter(is_waiting).max_by_key(|pod| pod.metadata.uid);
            let workload = Workload::read(waiting.map_or(spec, |pod| pod.spec.value()), view.replicas as usize);
            fixes.extend(Nodes::of(cluster).and_then(|nodes| nodes.one_more(&workload)).map(|command| (key("Add a node"), command)));
            let fitted = Nodes::of(cluster).and_then(|nodes| nodes.fitted_to(&workload, cluster));
            fixes.extend(fitted.map(|command| (key("Give the nodes what it needs"), command)));
        }
        Some(Obstacle::Gate(gate)) => fixes.push((key("Let the gate open"), gates::opening(&gate, Some(gates::USUAL_DELAY)))),
        Some(Obstacle::TooSlow { container, probe, .. }) => fixes.extend(startup_probe(cluster, d, &container, probe)),
        Some(Obstacle::Missing(_, None)) | None if cluster.kubelets().is_detailed() => {
            fixes.extend(create_missing(cluster, namespace, spec))
        }
        _ => {}
    }
    fixes
}

/// Expects a change of the Deployment's spec as JSON.
fn patch(cluster: &Cluster, d: &Deployment, spec: &str) -> Command {
    let namespace = namespace_flag(&d.metadata.namespace, cluster.namespace_of_context());
    let patch = json_argument(&format!("{{\"spec\":{spec}}}"));
    Command::Kubectl(format!("kubectl patch deployment/{}{namespace} -p {patch}", d.metadata.name))
}

/// Gives a container a startup probe that asks like the probe that restarts it.
fn startup_probe(cluster: &Cluster, d: &Deployment, name: &str, kind: ProbeKind) -> Option<(&'static str, Command)> {
    let spec = d.spec.template.spec.value();
    let in_list = |list: &'static str| Some((list, spec.list(list).iter().find(|container| container.text("name") == name)?));
    let (list, container) = in_list("containers").or_else(|| in_list("initContainers"))?;
    let needs = cluster.kubelets().image_behaviour(container.text("image")).ready?.longest().as_secs();
    let threshold = (STARTUP_MARGIN * needs).div_ceil(STARTUP_PERIOD_SECONDS).max(3);
    let mut probe =
        Value::map([("periodSeconds", Value::from(STARTUP_PERIOD_SECONDS as i64)), ("failureThreshold", Value::from(threshold as i64))]);
    let present = container.get(&format!("{}Probe", kind.name()))?;
    for action in ["httpGet", "tcpSocket", "grpc", "exec"] {
        present.get(action).into_iter().for_each(|value| probe.set(action, value.clone()));
    }
    let container = Value::map([("name", Value::from(name)), ("startupProbe", probe)]).to_json();
    let label = if kind == ProbeKind::Startup { key("Let the startup probe wait longer") } else { key("Add a startup probe") };
    Some((label, patch(cluster, d, &format!(r#"{{"template":{{"spec":{{"{list}":[{container}]}}}}}}"#))))
}

fn create_missing(cluster: &Cluster, namespace: &str, spec: &Value) -> Option<(&'static str, Command)> {
    let missing = references::of_pod(spec).into_iter().filter(|reference| reference.find(cluster.store(), namespace).is_none());
    let documents: Vec<String> = Reference::merged(missing).iter().map(|reference| stand_in(reference, namespace)).collect();
    (!documents.is_empty()).then(|| (key("Create what is missing"), Command::Apply(documents.join("---\n").into())))
}
