//! `kubectl delete`, which waits until the objects are gone. Models k8s.io/kubectl/pkg/cmd/delete and `wait.IsDeleted`.

use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::{Outcome, WaitingCommand};
use rollscope_api::meta::Uid;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::{DeleteOptions, Deleted, Propagation};
use rollscope_cluster::apiserver::store::key;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;
use std::collections::VecDeque;
use std::time::Duration;

pub(crate) const FLAGS: &[Flag] = &[
    short("output", 'o', FlagType::Text),
    flag("field-selector", FlagType::Text),
    flag("all", FlagType::Bool),
    short("all-namespaces", 'A', FlagType::Bool),
    flag("force", FlagType::Bool),
    flag("cascade", FlagType::OptionalText("background")),
    flag("now", FlagType::Bool),
    flag("grace-period", FlagType::Int(32)),
    flag("timeout", FlagType::Duration),
    flag("ignore-not-found", FlagType::Bool),
    flag("wait", FlagType::Bool),
];

/// The time after which kubectl notices that its informer has synced. Until then it does not notice deletions. Models `syncedPollPeriod`.
pub(crate) const SYNCED_POLL_PERIOD: Duration = Duration::from_millis(100);
/// The timeout without `--timeout`.
pub(crate) const ONE_WEEK: Duration = Duration::from_secs(168 * 3600);

/// A `delete` that waits until its objects are gone, one after the other.
#[derive(Clone, Debug)]
pub(crate) struct DeleteWait {
    queue: VecDeque<(Resource, String, String, Uid)>,
    /// The time when the informer for the first object has synced.
    synced_at: SimTime,
    /// The first object has been checked since then.
    checked: bool,
    deadline: SimTime,
}

struct Options {
    grace_period: i64,
    propagation: Propagation,
    dry_run: DryRun,
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let all = call.bool("all");
    let selected = all || !call.text("selector").is_empty() || !call.text("field-selector").is_empty();
    let options = options(call)?;
    let query =
        Query { args: &call.args, select_all: all, all_namespaces: call.bool("all-namespaces"), names_only: true, ..Query::default() };
    let mut found = find::find(context, call, query)?;
    let mut errors = found.take_errors();
    if options.grace_period == 0 {
        context.eprintln(
            "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may \
             continue to run on the cluster indefinitely.",
        );
    }
    let mut queue = VecDeque::new();
    let found_any = !found.infos.is_empty();
    for info in found.infos {
        match delete_one(context, call, &info, &options) {
            Ok(uid) => queue.extend(uid.map(|uid| (info.resource, info.namespace, info.name, uid))),
            Err(error) => errors.push(error),
        }
    }
    if call.bool_or("ignore-not-found", selected) {
        errors.retain(|error| !error.is_not_found());
    }
    CommandError::aggregate(errors)?;
    if !found_any {
        context.println("No resources found");
        return Ok(Outcome::Done);
    }
    if !call.bool_or("wait", true) || options.dry_run != DryRun::None {
        return Ok(Outcome::Done);
    }
    let now = context.cluster.now();
    let timeout = call.duration("timeout").map_or(ONE_WEEK, |(timeout, _)| if timeout.is_zero() { ONE_WEEK } else { timeout });
    DeleteWait { queue, synced_at: now, checked: false, deadline: now + timeout }.check_next(context)
}

/// Parses and validates the flags. Models `Complete` and `Validate`.
fn options(call: &Call) -> Result<Options, CommandError> {
    let output = call.text("output");
    if !output.is_empty() && output != "name" {
        return Err(CommandError::new(format!("unexpected -o output mode: {output}. We only support '-o name'")));
    }
    let conflict = |flags: &str| Err(CommandError::new(format!("{flags} cannot be specified together")));
    let grace_period = match (call.bool("now"), call.bool("force"), call.int_or("grace-period", -1)) {
        (false, true, ..=0) => 0,
        (true, false, -1) | (false, false, 0) => 1,
        (false, false, seconds) => seconds,
        (true, _, seconds) if seconds != -1 => return conflict("--now and --grace-period"),
        _ => return conflict("--force and --grace-period greater than 0"),
    };
    let propagation = match call.text("cascade") {
        "" | "background" | "true" => Propagation::Background,
        "foreground" => Propagation::Foreground,
        "orphan" | "false" => Propagation::Orphan,
        other => {
            let names = "Must be \"background\", \"foreground\", or \"orphan\"";
            return Err(CommandError::new(format!("invalid cascade value ({other}). {names}")));
        }
    };
    Ok(Options { grace_period, propagation, dry_run: DryRun::from_call(call)? })
}

/// Deletes an object and prints the result. Returns the UID of the deleted object. Models `deleteResource`.
fn delete_one(context: &mut Context<'_>, call: &Call, info: &Info, options: &Options) -> Result<Option<Uid>, CommandError> {
    let mut uid = None;
    if options.dry_run != DryRun::Client {
        let request = DeleteOptions {
            propagation: options.propagation,
            grace_period_seconds: (options.grace_period >= 0).then_some(options.grace_period),
            uid: None,
            dry_run: options.dry_run == DryRun::Server,
        };
        let deleted = context.cluster.api_delete(info.resource, &info.namespace, &info.name, &request).map_err(|error| {
            let error = CommandError::from(error);
            if info.is_from_manifest() { error.with_source("deleting", &info.source) } else { error }
        })?;
        let (Deleted::Gone(object) | Deleted::Pending(object)) = deleted;
        uid = uid_of(&object);
    }
    let kind = info.resource.info().group_kind().to_lowercase();
    let mut operation = if options.grace_period == 0 { "force deleted".to_string() } else { "deleted".to_string() };
    if info.resource.info().namespaced && call.release.has(Fact::DeleteNamesNamespace) {
        operation.push_str(&format!(" from {} namespace", info.namespace));
    }
    operation.push_str(options.dry_run.suffix());
    context.println(match call.text("output") {
        "name" => format!("{kind}/{}", info.name),
        _ if call.release.has(Fact::OldKubectlWords) => format!("{} \"{}\" {operation}", info.resource.info().singular, info.name),
        _ => format!("{kind} \"{}\" {operation}", info.name),
    });
    Ok(uid)
}

fn uid_of(object: &Value) -> Option<Uid> {
    Uid::parse(crate::fields::text(object, &["metadata", "uid"]))
}

impl DeleteWait {
    pub(crate) fn next_due(&self) -> SimTime {
        if self.checked { self.deadline } else { self.synced_at.min(self.deadline) }
    }

    /// Continues with the next object if the first one is gone. Fails at the deadline.
    pub(crate) fn poll(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        // A deletion at the time of the deadline comes too late.
        let now = context.cluster.now();
        if now >= self.synced_at && now < self.deadline {
            self.checked = true;
            if !self.first_exists(context) {
                self.queue.pop_front();
                return self.check_next(context);
            }
        }
        self.wait(context)
    }

    /// Skips objects that are gone, and waits for the next one.
    fn check_next(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        while !self.queue.is_empty() {
            if self.first_exists(context) {
                self.synced_at = context.cluster.now() + SYNCED_POLL_PERIOD;
                self.checked = false;
                return self.wait(context);
            }
            self.queue.pop_front();
        }
        Ok(Outcome::Done)
    }

    fn wait(self, context: &Context<'_>) -> Result<Outcome, CommandError> {
        match self.queue.front() {
            Some((resource, _, name, _)) if context.cluster.now() >= self.deadline => {
                Err(CommandError::new(format!("timed out waiting for the condition on {}/{name}", resource.info().plural)))
            }
            _ => Ok(Outcome::Waiting(WaitingCommand::Delete(Box::new(self)))),
        }
    }

    fn first_exists(&self, context: &Context<'_>) -> bool {
        self.queue.front().is_some_and(|(resource, namespace, name, uid)| {
            let object = context.cluster.store().get(*resource, &key(namespace, name));
            object.is_some_and(|object| object.metadata().uid == *uid)
        })
    }
}
