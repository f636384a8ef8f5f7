//! `kubectl drain`: cordons Nodes and evicts their Pods, one Node after the other.
//!
//! Models `RunDrain` (k8s.io/kubectl/pkg/cmd/drain) and k8s.io/kubectl/pkg/drain. Leaves out: PodDisruptionBudgets,
//! `--skip-wait-for-delete-timeout`, `--chunk-size`.

use crate::commands::cordon;
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::fields::{items, text};
use crate::find::Info;
use crate::flags::{Call, Flag, FlagType, flag};
use crate::outcome::{Outcome, WaitingCommand};
use crate::output::print_result;
use rollscope_api::go_text::quote;
use rollscope_api::labels::Selector;
use rollscope_api::meta::Uid;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::DeleteOptions;
use rollscope_cluster::apiserver::store::key;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;
use std::collections::VecDeque;
use std::time::Duration;

pub(crate) const FLAGS: &[Flag] = &[
    flag("force", FlagType::Bool),
    flag("ignore-daemonsets", FlagType::Bool),
    flag("delete-emptydir-data", FlagType::Bool),
    flag("disable-eviction", FlagType::Bool),
    flag("grace-period", FlagType::Int(32)),
    flag("timeout", FlagType::Duration),
    flag("pod-selector", FlagType::Text),
];

/// The time between checks whether the Pods are gone.
const INTERVAL: Duration = Duration::from_secs(1);

/// A Pod that was evicted or deleted.
#[derive(Clone, Debug)]
struct EvictedPod {
    namespace: String,
    name: String,
    uid: Option<Uid>,
    /// `None` while the Pod still exists.
    gone_at: Option<SimTime>,
}

/// A `drain` that waits for the Pods of its first Node.
#[derive(Clone, Debug)]
pub(crate) struct Drain {
    call: Call,
    nodes: VecDeque<Info>,
    /// The Pods of the first Node that have not been reported as gone.
    pods: Vec<EvictedPod>,
    next_check: SimTime,
    /// The time when `--timeout` ends for the first Node.
    deadline: Option<SimTime>,
    /// The Nodes that could not be drained.
    failed: Vec<(String, CommandError)>,
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    Selector::parse(call.text("pod-selector")).map_err(CommandError::new)?;
    let nodes = cordon::cordon_for_drain(context, call)?;
    let now = context.cluster.now();
    let drain = Drain { call: call.clone(), nodes: nodes.into(), pods: Vec::new(), next_check: now, deadline: None, failed: Vec::new() };
    drain.drain_nodes(context)
}

impl Drain {
    pub(crate) fn next_due(&self) -> SimTime {
        self.deadline.map_or(self.next_check, |deadline| deadline.min(self.next_check))
    }

    /// Notes which Pods are gone. They are reported at the next check.
    pub(crate) fn poll(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        let now = context.cluster.now();
        let store = context.cluster.store();
        for pod in &mut self.pods {
            let uid = store.get(Resource::Pods, &key(&pod.namespace, &pod.name)).map(|object| object.metadata().uid);
            if pod.gone_at.is_none() && (uid.is_none() || uid != pod.uid) {
                pod.gone_at = Some(now);
            }
        }
        if now >= self.next_check {
            self.report_gone_pods(context, now);
            self.next_check = now + INTERVAL;
        }
        if self.pods.is_empty() {
            return self.finish_node(context, Ok(())).drain_nodes(context);
        }
        if self.deadline.is_some_and(|deadline| now >= deadline) {
            let error = self.timeout_error();
            return self.finish_node(context, Err(error)).drain_nodes(context);
        }
        Ok(Outcome::Waiting(WaitingCommand::Drain(Box::new(self))))
    }

    /// Prints the Pods that are gone. One that disappears at the time of a check is reported by the next check.
    fn report_gone_pods(&mut self, context: &mut Context<'_>, now: SimTime) {
        let operation = if self.call.bool("disable-eviction") { "deleted" } else { "evicted" };
        self.pods.retain(|pod| {
            let is_gone = pod.gone_at.is_some_and(|at| at < now);
            if is_gone {
                context.println(format!("pod/{} {operation}", pod.name));
            }
            !is_gone
        });
    }

    fn timeout_error(&self) -> CommandError {
        let reason = "context deadline exceeded";
        if self.call.bool("disable-eviction") {
            return CommandError::new(reason);
        }
        let waiting = |pod: &EvictedPod| {
            let (name, namespace) = (quote(&pod.name), quote(&pod.namespace));
            CommandError::new(format!("error when waiting for pod {name} in namespace {namespace} to terminate: {reason}"))
        };
        CommandError::aggregate(self.pods.iter().map(waiting).collect()).err().unwrap_or_else(|| CommandError::new(reason))
    }

    /// Drains the remaining Nodes until the command has to wait for the Pods of one.
    fn drain_nodes(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        while let Some(node) = self.nodes.front().cloned() {
            match self.evict_pods(context, &node) {
                Ok(true) => return Ok(Outcome::Waiting(WaitingCommand::Drain(Box::new(self)))),
                Ok(false) => self = self.finish_node(context, Ok(())),
                Err(error) => self = self.finish_node(context, Err(error)),
            }
        }
        if !self.failed.is_empty() {
            context.eprintln("There are pending nodes to be drained:");
            self.failed.iter().for_each(|(node, _)| context.eprintln(format!(" {node}")));
        }
        let several = self.failed.len() > 1;
        let errors = self.failed.into_iter().map(|(_, error)| match several || error.cause.message().starts_with("context") {
            true => error,
            // kubectl wraps a single error in a list, too, and prints lists without `error: `.
            false => error.verbatim(),
        });
        CommandError::aggregate(errors.collect()).map(|()| Outcome::Done)
    }

    /// Evicts the Pods of a Node. Returns whether there are any to wait for. Models `deleteOrEvictPodsSimple`.
    fn evict_pods(&mut self, context: &mut Context<'_>, node: &Info) -> Result<bool, CommandError> {
        let (pods, warning) = self.pods_for_deletion(context, &node.name)?;
        context.print_warnings(&warning);
        let dry_run = DryRun::from_call(&self.call)?;
        for pod in &pods {
            let (namespace, name) = (text(pod, &["metadata", "namespace"]), text(pod, &["metadata", "name"]));
            let disable_eviction = self.call.bool("disable-eviction");
            if dry_run != DryRun::None || !disable_eviction {
                context.println(format!("evicting pod {namespace}/{name}{}", dry_run.suffix()));
            }
            if dry_run != DryRun::None {
                continue;
            }
            let grace_period = self.call.int_or("grace-period", -1);
            let result = match disable_eviction || grace_period >= 0 {
                true => {
                    let grace_period_seconds = (grace_period >= 0).then_some(grace_period);
                    let options = DeleteOptions { grace_period_seconds, ..DeleteOptions::default() };
                    context.cluster.api_delete(Resource::Pods, namespace, name, &options).map(drop)
                }
                false => context.cluster.api_evict(namespace, name),
            };
            match result {
                Err(error) if !error.is_not_found() => return Err(error.into()),
                _ => {}
            }
            let uid = Uid::parse(text(pod, &["metadata", "uid"]));
            self.pods.push(EvictedPod { namespace: namespace.into(), name: name.into(), uid, gone_at: None });
        }
        let now = context.cluster.now();
        self.next_check = now + INTERVAL;
        self.deadline = self.call.duration("timeout").filter(|(timeout, _)| !timeout.is_zero()).map(|(timeout, _)| now + timeout);
        Ok(!self.pods.is_empty())
    }

    /// Returns the Pods to evict from a Node, and the warnings about them. Models `GetPodsForDeletion` and its filters.
    fn pods_for_deletion(&self, context: &Context<'_>, node: &str) -> Result<(Vec<Value>, Vec<String>), CommandError> {
        let selector = Selector::parse(self.call.text("pod-selector")).map_err(CommandError::new)?;
        let on_node = context.cluster.store().pods().filter(|pod| &*pod.node_name == node && selector.matches(&pod.metadata.labels));
        let pods: Vec<Value> = on_node.map(|pod| pod.to_value()).collect();
        let (can_delete_unmanaged, can_delete_local) = (self.call.bool("force"), self.call.bool("delete-emptydir-data"));
        let is_finished = |pod: &Value| matches!(text(pod, &["status", "phase"]), "Succeeded" | "Failed");
        let has_empty_dir =
            |pod: &&Value| items(pod, &["spec", "volumes"]).iter().any(|volume| volume.get("emptyDir").is_some()) && !is_finished(pod);
        let is_unmanaged = |pod: &&Value| {
            let owners = items(pod, &["metadata", "ownerReferences"]);
            !owners.iter().any(|owner| crate::fields::flag(owner, &["controller"])) && !is_finished(pod)
        };
        let names = |filter: &dyn Fn(&&Value) -> bool| {
            let name = |pod: &Value| format!("{}/{}", crate::fields::namespace(pod), crate::fields::name(pod));
            pods.iter().filter(filter).map(name).collect::<Vec<_>>().join(", ")
        };
        let (local, unmanaged) = (names(&has_empty_dir), names(&is_unmanaged));
        let mut errors = Vec::new();
        let mut warnings = Vec::new();
        for (names, allowed, error_text, warning) in [
            (
                local,
                can_delete_local,
                "Pods with local storage (use --delete-emptydir-data to override)",
                "deleting Pods with local storage",
            ),
            (
                unmanaged,
                can_delete_unmanaged,
                "Pods that declare no controller (use --force to override)",
                "deleting Pods that declare no controller",
            ),
        ] {
            match names.is_empty() {
                true => {}
                false if allowed => warnings.push(format!("{warning}: {names}")),
                false => errors.push(CommandError::new(format!("cannot delete {error_text}: {names}"))),
            }
        }
        CommandError::aggregate(errors)?;
        Ok((pods, if warnings.is_empty() { warnings } else { vec![warnings.join("; ")] }))
    }

    /// Prints the result for the first Node and removes it from the queue.
    fn finish_node(mut self, context: &mut Context<'_>, result: Result<(), CommandError>) -> Drain {
        let Some(node) = self.nodes.pop_front() else { return self };
        let result = result.inspect_err(|error| {
            let pending: Vec<String> = self.pods.drain(..).map(|pod| pod.name).collect();
            let message = error.cause.message();
            if !pending.is_empty() {
                context.eprintln(format!("There are pending pods in node {} when an error occurred: {message}", quote(&node.name)));
                pending.iter().for_each(|name| context.eprintln(format!("pod/{name}")));
            }
        });
        match result.and_then(|()| print_result(context, &self.call, node.resource, &node.object, "drained")) {
            Ok(()) => {}
            Err(error) => {
                let (name, message) = (quote(&node.name), error.cause.message());
                context.eprintln(format!("error: unable to drain node {name} due to error: {message}, continuing command..."));
                self.failed.push((node.name, error));
            }
        }
        self
    }
}
