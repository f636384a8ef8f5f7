//! `kubectl drain`: cordons Nodes and evicts their Pods, one Node after the other. `removal.rs` follows the Pods of one Node.
//!
//! Models `RunDrain` (k8s.io/kubectl/pkg/cmd/drain). Leaves out: `--skip-wait-for-delete-timeout`, `--chunk-size`.

mod removal;

pub use removal::RefusedEvictions;

use crate::commands::cordon;
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::{Cause, CommandError};
use crate::fields::{items, name, namespace, text};
use crate::find::Info;
use crate::flags::{Call, Flag, FlagType, flag};
use crate::outcome::{Outcome, WaitingCommand};
use crate::output::print_result;
use removal::Removal;
use rollscope_api::go_text::quote;
use rollscope_api::labels::Selector;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;
use std::collections::VecDeque;

pub(crate) const FLAGS: &[Flag] = &[
    flag("force", FlagType::Bool),
    flag("ignore-daemonsets", FlagType::Bool),
    flag("delete-emptydir-data", FlagType::Bool),
    flag("disable-eviction", FlagType::Bool),
    flag("grace-period", FlagType::Int(32)),
    flag("timeout", FlagType::Duration),
    flag("pod-selector", FlagType::Text),
];

/// A `drain` that waits for the Pods of its first Node.
#[derive(Clone, Debug)]
pub(crate) struct Drain {
    call: Call,
    nodes: VecDeque<Info>,
    removal: Removal,
    /// The Nodes that could not be drained.
    failed: Vec<(String, CommandError)>,
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    Selector::parse(call.text("pod-selector")).map_err(CommandError::new)?;
    let nodes = cordon::cordon_for_drain(context, call)?;
    Drain { call: call.clone(), nodes: nodes.into(), removal: Removal::default(), failed: Vec::new() }.drain_nodes(context)
}

impl Drain {
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.removal.next_due()
    }

    pub(crate) fn refused(&self) -> Option<RefusedEvictions> {
        self.removal.refused()
    }

    pub(crate) fn poll(mut self: Box<Self>, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        self.removal.run_due(context);
        if self.next_due().is_some() {
            return Ok(Outcome::Waiting(WaitingCommand::Drain(self)));
        }
        self.finish_removal(context);
        self.drain_nodes(context)
    }

    /// Drains the remaining Nodes until the command has to wait for the Pods of one.
    fn drain_nodes(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        while let Some(node) = self.nodes.front() {
            match self.start_removal(context, &node.name) {
                Ok(removal) if removal.next_due().is_some() => {
                    return Ok(Outcome::Waiting(WaitingCommand::Drain(Box::new(Drain { removal, ..self }))));
                }
                Ok(removal) => {
                    self.removal = removal;
                    self.finish_removal(context);
                }
                Err(error) => self.finish_node(context, Err(error)),
            }
        }
        if !self.failed.is_empty() {
            context.eprintln("There are pending nodes to be drained:");
            self.failed.iter().for_each(|(node, _)| context.eprintln(format!(" {node}")));
        }
        let mut error = CommandError::aggregate(self.failed.into_iter().map(|(_, error)| error).collect());
        if let Err(CommandError { cause: Cause::Aggregate(causes), .. }) = &mut error {
            *causes = causes.drain(..).flat_map(|cause| if let Cause::Aggregate(inner) = cause { inner } else { vec![cause] }).collect();
        }
        error.map(|()| Outcome::Done)
    }

    fn start_removal(&self, context: &mut Context<'_>, node: &str) -> Result<Removal, CommandError> {
        let (pods, warning) = self.pods_for_deletion(context, node)?;
        context.print_warnings(&warning);
        if DryRun::from_call(&self.call)? == DryRun::Client {
            pods.iter().for_each(|pod| context.println(format!("evicting pod {}/{} (dry run)", namespace(pod), name(pod))));
            return Ok(Removal::default());
        }
        Removal::start(context, &self.call, &pods)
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
            // The first design does not send owners.
            let stored = context.cluster.store().pod(&format!("{}/{}", namespace(pod), name(pod)));
            stored.is_some_and(|stored| stored.metadata.controller_of().is_none()) && !is_finished(pod)
        };
        let names = |filter: &dyn Fn(&&Value) -> bool| {
            let key = |pod: &Value| format!("{}/{}", namespace(pod), name(pod));
            pods.iter().filter(filter).map(key).collect::<Vec<_>>().join(", ")
        };
        let (local, unmanaged) = (names(&has_empty_dir), names(&is_unmanaged));
        let stutter = if self.call.release.has(Fact::DrainDoesNotStutter) { "" } else { "cannot delete " };
        let no_controller = format!("{stutter}Pods that declare no controller (use --force to override)");
        let mut errors = Vec::new();
        let mut warnings = Vec::new();
        for (names, allowed, error_text, warning) in [
            (
                local,
                can_delete_local,
                "Pods with local storage (use --delete-emptydir-data to override)",
                "deleting Pods with local storage",
            ),
            (unmanaged, can_delete_unmanaged, &no_controller, "deleting Pods that declare no controller"),
        ] {
            match names.is_empty() {
                true => {}
                false if allowed => warnings.push(format!("{warning}: {names}")),
                false => errors.push(Cause::Plain(format!("cannot delete {error_text}: {names}"))),
            }
        }
        if !errors.is_empty() {
            return Err(Cause::Aggregate(errors).into());
        }
        Ok((pods, if warnings.is_empty() { warnings } else { vec![warnings.join("; ")] }))
    }

    /// Ends the first Node, whose removal is over. After an error, lists the Pods that are still there.
    fn finish_removal(&mut self, context: &mut Context<'_>) {
        let result = std::mem::take(&mut self.removal).result();
        if let (Err(error), Some(node)) = (&result, self.nodes.front())
            && let Ok((pending, _)) = self.pods_for_deletion(context, &node.name)
            && !pending.is_empty()
        {
            context.eprintln(format!(
                "There are pending pods in node {} when an error occurred: {}",
                quote(&node.name),
                error.cause.message()
            ));
            pending.iter().for_each(|pod| context.eprintln(format!("pod/{}", name(pod))));
        }
        self.finish_node(context, result);
    }

    /// Prints the result for the first Node and removes it from the queue.
    fn finish_node(&mut self, context: &mut Context<'_>, result: Result<(), CommandError>) {
        let Some(node) = self.nodes.pop_front() else { return };
        if let Err(error) = result.and_then(|()| print_result(context, &self.call, node.resource, &node.object, "drained")) {
            let (name, message) = (quote(&node.name), error.cause.message());
            context.eprintln(format!("error: unable to drain node {name} due to error: {message}, continuing command..."));
            self.failed.push((node.name, error));
        }
    }
}
