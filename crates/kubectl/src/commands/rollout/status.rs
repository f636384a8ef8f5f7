//! `kubectl rollout status`: prints a line for each change until the rollout is complete. Models rollout_status.go and
//! `DeploymentStatusViewer`.

use super::objects;
use crate::context::Context;
use crate::error::CommandError;
use crate::fields::{items, number, text};
use crate::first_design::Missing;
use crate::flags::Call;
use crate::outcome::{Outcome, WaitingCommand};
use crate::replica_sets::revision;
use rollscope_api::go_text::quote;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::{Change, key};
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use std::collections::VecDeque;
use std::time::Duration;

/// A `rollout status` that waits for its objects, one after the other.
#[derive(Clone, Debug)]
pub(crate) struct StatusWait {
    /// The objects that are not complete yet. The first one is being watched.
    queue: VecDeque<(Resource, String, String)>,
    revision: i64,
    watch: bool,
    timeout: Option<Duration>,
    deadline: Option<SimTime>,
    errors: Vec<CommandError>,
}

/// The status of a rollout and the line that describes it.
enum Status {
    InProgress(String),
    Complete(String),
}

pub(crate) fn status(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let revision = call.int_or("revision", 0);
    if revision < 0 {
        return Err(CommandError::new(format!("revision must be a positive integer: {revision}")));
    }
    if revision > 0 {
        Missing::History.check(context)?;
    }
    let mut found = objects(context, call)?;
    let errors = found.take_errors();
    if found.infos.is_empty() && errors.is_empty() {
        context.eprintln(format!("No resources found in {} namespace.", call.namespace()));
        return Ok(Outcome::Done);
    }
    let timeout = call.duration("timeout").filter(|(duration, _)| !duration.is_zero());
    let wait = StatusWait {
        queue: found.infos.into_iter().map(|info| (info.resource, info.namespace, info.name)).collect(),
        revision,
        watch: call.bool_or("watch", true),
        timeout: timeout.map(|(duration, negative)| if negative { Duration::ZERO } else { duration }),
        deadline: None,
        errors,
    };
    wait.check_next(context)
}

/// The status of the first design does not tell whether it is up to date, so this reads the counts that the server keeps to itself.
fn with_all_counts(object: &Object) -> Value {
    let mut object = object.clone();
    if object.metadata().is_first_design {
        object.metadata_mut().is_first_design = false;
    }
    object.to_value()
}

impl StatusWait {
    /// Returns the time when `--timeout` ends the command.
    pub(crate) fn deadline(&self) -> Option<SimTime> {
        self.deadline
    }

    /// Prints the status after changes to the watched object. Fails at the deadline.
    pub(crate) fn poll(mut self, context: &mut Context<'_>, changes: &[Change]) -> Result<Outcome, CommandError> {
        let Some((resource, namespace, name)) = self.queue.front().cloned() else { return self.check_next(context) };
        // A change at the time of the deadline comes too late.
        if self.deadline.is_some_and(|deadline| context.cluster.now() >= deadline) {
            self.errors.push(CommandError::new("timed out waiting for the condition"));
            self.queue.pop_front();
            return self.check_next(context);
        }
        let watched = key(&namespace, &name);
        for change in changes.iter().filter(|change| change.resource == resource.stored() && *change.key() == watched) {
            let status = match &change.new {
                Some(object) => self.status(context.cluster.release(), resource, &with_all_counts(object)),
                None => Err(CommandError::new("object has been deleted")),
            };
            if self.print(context, status) {
                return self.check_next(context);
            }
        }
        Ok(Outcome::Waiting(WaitingCommand::RolloutStatus(Box::new(self))))
    }

    /// Prints the status of the next objects, until one of them is still in progress.
    fn check_next(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        while let Some((resource, namespace, name)) = self.queue.front().cloned() {
            let object = context.cluster.store().get(resource, &key(&namespace, &name)).map(with_all_counts);
            self.deadline = self.timeout.map(|timeout| context.cluster.now() + timeout);
            let status = match object {
                Some(object) => self.status(context.cluster.release(), resource, &object),
                // The object was deleted after it had been found, so the watch will never report it.
                None => Ok(Status::InProgress(String::new())),
            };
            if !self.print(context, status) {
                return Ok(Outcome::Waiting(WaitingCommand::RolloutStatus(Box::new(self))));
            }
        }
        CommandError::aggregate(self.errors).map(|()| Outcome::Done)
    }

    /// Prints a status. Returns whether the command has finished with the object.
    fn print(&mut self, context: &mut Context<'_>, status: Result<Status, CommandError>) -> bool {
        match status {
            Ok(Status::InProgress(text)) if self.watch => {
                context.out.push_str(&text);
                return false;
            }
            Ok(Status::InProgress(text) | Status::Complete(text)) => context.out.push_str(&text),
            Err(error) => self.errors.push(error),
        }
        self.queue.pop_front();
        true
    }

    /// Models `DeploymentStatusViewer.Status`.
    fn status(&self, release: Release, resource: Resource, object: &Value) -> Result<Status, CommandError> {
        if resource.stored() != Resource::Deployments {
            return Err(CommandError::new(format!("no status viewer has been implemented for {}", resource.info().group_kind())));
        }
        let name = quote(text(object, &["metadata", "name"]));
        if self.revision > 0 {
            let (desired, running) = (self.revision, revision(object).unwrap_or(0));
            if running != desired {
                return Err(CommandError::new(format!("desired revision ({desired}) is different from the running revision ({running})")));
            }
        }
        if number(object, &["metadata", "generation"]) > number(object, &["status", "observedGeneration"]) {
            return Ok(Status::InProgress("Waiting for deployment spec update to be observed...\n".into()));
        }
        let progressing = items(object, &["status", "conditions"]).iter().find(|c| text(c, &["type"]) == "Progressing");
        if progressing.is_some_and(|c| text(c, &["reason"]) == "ProgressDeadlineExceeded") {
            let error = CommandError::new(format!("deployment {name} exceeded its progress deadline"));
            return Err(error.hint(format!("kubectl rollout undo deployment/{}", text(object, &["metadata", "name"]))));
        }
        let count = |key: &str| number(object, &["status", key]);
        let (desired, updated) = (number(object, &["spec", "replicas"]), count("updatedReplicas"));
        let (total, available) = (count("replicas"), count("availableReplicas"));
        let missing = if updated < desired {
            format!("{updated} out of {desired} new replicas have been updated...")
        } else if total > updated {
            format!("{} old replicas are pending termination...", total - updated)
        } else if available < updated {
            format!("{available} of {updated} updated replicas are available...")
        } else {
            return Ok(Status::Complete(format!("deployment {name} successfully rolled out\n")));
        };
        let subject = if release.has(Fact::OldKubectlWords) { String::new() } else { format!("deployment {name} ") };
        Ok(Status::InProgress(format!("Waiting for {subject}rollout to finish: {missing}\n")))
    }
}
