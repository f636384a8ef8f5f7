//! `kubectl scale`. Models k8s.io/kubectl/pkg/cmd/scale and pkg/scale.

use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::fields::number;
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag};
use crate::outcome::{Outcome, WaitingCommand};
use crate::output::print_result;
use crate::record::patch_record;
use rollscope_api::go_text::quote;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::{PatchOptions, PatchType, Subresource};
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;
use std::collections::VecDeque;
use std::time::Duration;

pub(crate) const FLAGS: &[Flag] = &[
    flag("replicas", FlagType::Int(32)),
    flag("current-replicas", FlagType::Int(32)),
    flag("resource-version", FlagType::Text),
    flag("all", FlagType::Bool),
    flag("timeout", FlagType::Duration),
    flag("record", FlagType::OptionalText("true")),
];

/// Runs `kubectl scale`. Models `RunScale`.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let replicas = call.int_or("replicas", -1);
    if !call.has("replicas") {
        // cobra checks required flags before kubectl validates their values.
        return Err(CommandError::new("required flag(s) \"replicas\" not set"));
    }
    if replicas < 0 {
        return Err(CommandError::new("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0"));
    }
    if call.int_or("current-replicas", -1) < -1 {
        return Err(CommandError::new("The --current-replicas must specify an integer of -1 or greater"));
    }
    DryRun::from_call(call)?;
    let query = Query { args: &call.args, type_means_all: call.bool("all"), ..Query::default() };
    let mut found = find::find(context, call, query)?;
    let errors = found.take_errors();
    if found.infos.len() > 1 && !call.text("resource-version").is_empty() {
        return Err(CommandError::new("cannot use --resource-version with multiple resources"));
    }
    if found.infos.is_empty() {
        const NOTHING: &str = "no objects passed to scale";
        return Err(match CommandError::aggregate(errors) {
            Err(error) if call.release.has(Fact::ScaleReportsNotFound) => error,
            Err(error) if call.release.has(Fact::ScaleSaysWhatIsMissing) => error.wrap(&format!("{NOTHING} ")),
            other => CommandError { hint: other.err().and_then(|error| error.hint), ..CommandError::new(NOTHING) },
        });
    }
    ScaleWait { call: call.clone(), queue: found.infos.into(), wait: None, errors }.scale_next(context)
}

/// The time between checks whether the object has the desired replicas.
const INTERVAL: Duration = Duration::from_secs(1);

/// A `scale` that changes its objects one after the other. With `--timeout` it waits for each.
#[derive(Clone, Debug)]
pub(crate) struct ScaleWait {
    call: Call,
    queue: VecDeque<Info>,
    /// The next check of the first object, and its deadline. `None` before it is scaled.
    wait: Option<(SimTime, SimTime)>,
    errors: Vec<CommandError>,
}

impl ScaleWait {
    pub(crate) fn next_due(&self) -> SimTime {
        self.wait.map_or(SimTime::START, |(next, deadline)| next.min(deadline))
    }

    /// Continues with the next object if the first one has the desired replicas. Models `WaitForScaleHasDesiredReplicas`.
    pub(crate) fn poll(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        let now = context.cluster.now();
        let Some((info, (next, deadline))) = self.queue.front().zip(self.wait) else { return self.scale_next(context) };
        if now >= next.min(deadline) {
            let current = context.cluster.api_get_scale(info.resource, &info.namespace, &info.name)?;
            let desired = self.call.int_or("replicas", -1);
            // If the object has been scaled again meanwhile, there is nothing to wait for.
            let was_rescaled = number(&current, &["spec", "replicas"]) != desired;
            if now < deadline && (was_rescaled || number(&current, &["status", "replicas"]) == desired) {
                let info = info.clone();
                self.print_scaled(context, &info)?;
                self.queue.pop_front();
                self.wait = None;
                return self.scale_next(context);
            }
            if now >= deadline {
                return Err(CommandError::new(format!("timed out waiting for {} to be synced", quote(&info.name))));
            }
            self.wait = Some((next + INTERVAL, deadline));
        }
        Ok(Outcome::Waiting(WaitingCommand::Scale(Box::new(self))))
    }

    fn scale_next(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        let dry_run = DryRun::from_call(&self.call)?;
        let replicas = self.call.int_or("replicas", -1);
        let timeout = self.call.duration("timeout").map(|(timeout, _)| timeout).filter(|timeout| !timeout.is_zero());
        while let Some(info) = self.queue.front().cloned() {
            if dry_run != DryRun::Client {
                scale(context, &self.call, &info, replicas, dry_run == DryRun::Server)?;
            }
            if let (Some(timeout), DryRun::None) = (timeout, dry_run) {
                let now = context.cluster.now();
                self.wait = Some((now, now + timeout));
                return self.poll(context);
            }
            self.print_scaled(context, &info)?;
            self.queue.pop_front();
        }
        CommandError::aggregate(self.errors).map(|()| Outcome::Done)
    }

    fn print_scaled(&self, context: &mut Context<'_>, info: &Info) -> Result<(), CommandError> {
        let mut object = info.object.clone();
        if DryRun::from_call(&self.call)? == DryRun::None {
            patch_record(context, &self.call, info)?;
        }
        if self.call.release.has(Fact::ScaleShowsNewSize) {
            object.entry("spec").set("replicas", Value::from(self.call.int_or("replicas", -1)));
        }
        print_result(context, &self.call, info.resource, &object, "scaled")
    }
}

/// Patches the subresource `scale`. With `--current-replicas` or `--resource-version`, reads and updates it instead. Models
/// `genericScaler.ScaleSimple`.
fn scale(context: &mut Context<'_>, call: &Call, info: &Info, replicas: i64, dry_run: bool) -> Result<(), CommandError> {
    if !matches!(info.resource.stored(), Resource::Deployments | Resource::ReplicaSets) {
        return Err(CommandError::path_not_served());
    }
    let (current_replicas, version) = (call.int_or("current-replicas", -1), call.text("resource-version"));
    if current_replicas == -1 && version.is_empty() {
        let patch = Value::map([("spec", Value::map([("replicas", Value::from(replicas))]))]);
        let subresource = Some(Subresource::Scale);
        context.cluster.api_patch(
            info.resource,
            &info.namespace,
            &info.name,
            subresource,
            PatchType::Merge,
            &patch,
            PatchOptions::strict(dry_run),
        )?;
        return Ok(());
    }
    let mut current = context.cluster.api_get_scale(info.resource, &info.namespace, &info.name)?;
    let mismatch = |what: &str, expected: &str, actual: &str| {
        let error = CommandError::new(format!("Expected {what} to be {expected}, was {actual}"));
        Err(error.hint(format!("kubectl get {} {}", info.resource.info().singular, info.name)))
    };
    let actual = number(&current, &["spec", "replicas"]);
    if current_replicas != -1 && actual != current_replicas {
        return mismatch("replicas", &current_replicas.to_string(), &actual.to_string());
    }
    let actual = crate::fields::text(&current, &["metadata", "resourceVersion"]);
    if !version.is_empty() && actual != version {
        return mismatch("resource version", version, actual);
    }
    current.entry("spec").set("replicas", Value::from(replicas));
    context.cluster.api_update_scale(info.resource, &info.namespace, &info.name, &current, dry_run)?;
    Ok(())
}
