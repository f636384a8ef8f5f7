//! `kubectl wait`. Models k8s.io/kubectl/pkg/cmd/wait.

use crate::commands::delete::{ONE_WEEK, SYNCED_POLL_PERIOD};
use crate::context::Context;
use crate::error::CommandError;
use crate::fields::{items, number, plain, text};
use crate::find::{self, Found, Query};
use crate::first_design::Missing;
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::jsonpath::JsonPath;
use crate::outcome::{Outcome, WaitingCommand};
use crate::output::print_result;
use rollscope_api::errors::ApiError;
use rollscope_api::go_text::quote;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::{Change, key};
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use std::collections::VecDeque;
use std::time::Duration;

pub(crate) const FLAGS: &[Flag] = &[
    flag("for", FlagType::Repeated),
    flag("timeout", FlagType::Duration),
    flag("all", FlagType::Bool),
    short("all-namespaces", 'A', FlagType::Bool),
    flag("field-selector", FlagType::Text),
];

/// A condition of `--for`.
#[derive(Clone, Debug)]
enum Condition {
    Create,
    Delete,
    Status { name: String, status: String },
    JsonPath { path: JsonPath, value: String },
}

/// A `wait` for all conditions of all objects, one after the other.
#[derive(Clone, Debug)]
pub(crate) struct ConditionWait {
    call: Call,
    /// `--for=create` is set, and the objects do not exist yet.
    waits_for_objects: bool,
    /// The objects, each with a condition that it still has to meet. The first one is being watched.
    queue: VecDeque<(Resource, String, String, Condition)>,
    conditions: Vec<Condition>,
    timeout: Duration,
    deadline: SimTime,
    /// The time when the informer for the first object has synced, or of the next attempt to find the objects.
    synced_at: SimTime,
    synced: bool,
    /// The object that met the first condition, or the error from checking it.
    met: Option<Result<Value, CommandError>>,
    errors: Vec<CommandError>,
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let (given, takes_several) = (call.list("for"), call.release.has(Fact::WaitTakesSeveralConditions));
    if given.is_empty() {
        let error = CommandError::new(format!("unrecognized condition: {}", if takes_several { "[]" } else { "\"\"" }));
        return Err(error.hint("kubectl wait --for=condition=Available deployment/NAME"));
    }
    let counted = if takes_several { given } else { &given[given.len() - 1..] };
    let conditions: Vec<Condition> = counted.iter().map(|condition| parse_condition(condition)).collect::<Result<_, _>>()?;
    let timeout = match call.duration("timeout") {
        Some((_, true)) => ONE_WEEK,
        Some((timeout, false)) => timeout,
        None => Duration::from_secs(30),
    };
    let now = context.cluster.now();
    let wait = ConditionWait {
        call: call.clone(),
        waits_for_objects: conditions.iter().any(|condition| matches!(condition, Condition::Create)),
        queue: VecDeque::new(),
        conditions,
        timeout,
        deadline: now + timeout,
        synced_at: now,
        synced: false,
        met: None,
        errors: Vec::new(),
    };
    wait.find_objects(context)
}

/// Models `conditionFuncsFor`.
fn parse_condition(condition: &str) -> Result<Condition, CommandError> {
    match condition.to_lowercase().as_str() {
        "create" => return Ok(Condition::Create),
        "delete" => return Ok(Condition::Delete),
        _ => {}
    }
    if let Some(rest) = condition.strip_prefix("condition=") {
        let (name, status) = rest.split_once('=').unwrap_or((rest, "true"));
        return Ok(Condition::Status { name: name.to_string(), status: status.to_string() });
    }
    if let Some(rest) = condition.strip_prefix("jsonpath=") {
        if rest.trim_matches('\'').is_empty() {
            return Err(CommandError::new("jsonpath expression cannot be empty"));
        }
        // `{.status.phase}=Running`: the value follows the closing brace.
        let (path, value) = match rest.rfind("}=") {
            Some(at) => (&rest[..=at], &rest[at + 2..]),
            None if rest.ends_with('}') => (rest, ""),
            None => rest.split_once('=').unwrap_or((rest, "")),
        };
        return Ok(Condition::JsonPath { path: JsonPath::parse_relaxed(path.trim_matches('\''))?, value: value.to_string() });
    }
    Err(CommandError::new(format!("unrecognized condition: {}", quote(condition))))
}

fn not_found(resource: Resource, name: &str) -> CommandError {
    ApiError::not_found(&resource.info().group_resource(), name).into()
}

impl Condition {
    /// Returns the object if it meets the condition, `None` if it does not, or the error from checking it.
    fn check(&self, object: Value) -> Option<Result<Value, CommandError>> {
        match self.is_met(&object) {
            Ok(met) => met.then_some(Ok(object)),
            Err(error) => Some(Err(error)),
        }
    }

    /// Models `checkCondition`.
    fn is_met(&self, object: &Value) -> Result<bool, CommandError> {
        match self {
            Condition::Create => Ok(true),
            Condition::Delete => Ok(false),
            Condition::Status { name, status } => {
                let conditions = items(object, &["status", "conditions"]);
                let Some(condition) = conditions.iter().find(|c| text(c, &["type"]).eq_ignore_ascii_case(name)) else { return Ok(false) };
                let observed = condition.get("observedGeneration").or(object.at_path(&["status", "observedGeneration"]));
                let observed = observed.and_then(Value::as_i64);
                if observed.is_some_and(|observed| observed < number(object, &["metadata", "generation"])) {
                    return Ok(false);
                }
                Ok(text(condition, &["status"]).eq_ignore_ascii_case(status))
            }
            Condition::JsonPath { path, value } => {
                let found = path.find(object).map_err(CommandError::new)?;
                let found = match &found[..] {
                    [] => return Ok(false),
                    [values] => values,
                    _ => return Err(CommandError::new("given jsonpath expression matches more than one list")),
                };
                match &found[..] {
                    [] => Ok(false),
                    [_] if value.is_empty() => Ok(true),
                    [only] if only.as_map().is_some() || matches!(only.data, rollscope_api::value::Data::List(_)) => {
                        Err(CommandError::new("jsonpath leads to a nested object or list which is not supported"))
                    }
                    [only] => Ok(plain(only).trim() == value.trim()),
                    _ => Err(CommandError::new("given jsonpath expression matches more than one value")),
                }
            }
        }
    }
}

impl ConditionWait {
    pub(crate) fn next_due(&self) -> SimTime {
        if self.synced { self.deadline } else { self.synced_at.min(self.deadline) }
    }

    /// Checks the first condition after changes to its object.
    pub(crate) fn poll(mut self, context: &mut Context<'_>, changes: &[Change]) -> Result<Outcome, CommandError> {
        if self.waits_for_objects {
            return self.find_objects(context);
        }
        let Some((resource, namespace, name, condition)) = self.queue.front().cloned() else { return self.start_next(context) };
        let watched = key(&namespace, &name);
        for change in changes.iter().filter(|change| change.resource == resource.stored() && *change.key() == watched) {
            match (&change.new, &condition) {
                (None, Condition::Delete) => self.met = self.met.or(change.old.as_ref().map(|object| Ok(object.to_value()))),
                (None, _) => {}
                (Some(object), condition) => self.met = self.met.or_else(|| condition.check(object.to_value())),
            }
        }
        self.finish_or_wait(context)
    }

    /// Looks up the objects. With `--for=create` it tries again every half second until they exist. Models `RunWaitContext`.
    fn find_objects(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        let call = self.call.clone();
        let query = Query {
            args: &call.args,
            type_means_all: call.bool("all") && call.text("selector").is_empty(),
            all_namespaces: call.bool("all-namespaces"),
            ..Query::default()
        };
        let Found { infos, mut errors, .. } = find::find(context, &call, query)?;
        if self.waits_for_objects {
            let missing = infos.is_empty() && errors.iter().all(CommandError::is_not_found);
            if missing && context.cluster.now() >= self.deadline {
                return Err(CommandError::new("timed out waiting for the condition"));
            }
            if missing {
                self.synced_at = context.cluster.now() + Duration::from_millis(500);
                return Ok(Outcome::Waiting(WaitingCommand::Wait(Box::new(self))));
            }
            self.waits_for_objects = false;
        }
        let for_delete = self.conditions.iter().any(|condition| matches!(condition, Condition::Delete));
        if for_delete {
            errors.retain(|error| !error.is_not_found());
        }
        if infos.is_empty() && errors.is_empty() && !for_delete {
            return Err(CommandError::new("no matching resources found"));
        }
        let asks_for_condition = self.conditions.iter().any(|condition| matches!(condition, Condition::Status { .. }));
        if asks_for_condition && infos.iter().any(|info| info.resource != info.resource.stored()) {
            return Err(Missing::Conditions.error());
        }
        self.errors = errors;
        for info in infos {
            let entry = |condition: &Condition| (info.resource, info.namespace.clone(), info.name.clone(), condition.clone());
            self.queue.extend(self.conditions.iter().map(entry));
        }
        self.start_next(context)
    }

    /// Checks the next condition. The result counts only after the informer has synced, except with `--timeout=0`, which checks once.
    fn start_next(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        let Some((resource, namespace, name, condition)) = self.queue.front().cloned() else {
            return CommandError::aggregate(self.errors).map(|()| Outcome::Done);
        };
        let now = context.cluster.now();
        let object = context.cluster.store().get(resource, &key(&namespace, &name)).map(Object::to_value);
        if now >= self.deadline && !self.timeout.is_zero() {
            // All objects share one timeout, and it has ended before this one was checked.
            let message = match condition {
                Condition::Delete => "context deadline exceeded".to_string(),
                _ => format!("timed out waiting for the condition on {}/{name}", resource.info().plural),
            };
            return self.condition_failed(context, CommandError::new(message));
        }
        self.met = None;
        self.synced = false;
        self.synced_at = now + SYNCED_POLL_PERIOD;
        let checks_once = self.timeout.is_zero();
        match (object, condition) {
            (None, Condition::Delete) => self.condition_met(context, Value::map([("metadata", Value::map([("name", Value::from(name))]))])),
            (Some(object), Condition::Create) => self.condition_met(context, object),
            (None, _) if checks_once => self.condition_failed(context, not_found(resource, &name)),
            (Some(object), condition) if checks_once => match condition.check(object) {
                Some(Ok(object)) => self.condition_met(context, object),
                Some(Err(error)) => self.condition_failed(context, error),
                None => {
                    self.condition_failed(context, CommandError::new(format!("condition not met for {}/{name}", resource.info().plural)))
                }
            },
            (object, condition) => {
                self.met = object.and_then(|object| condition.check(object));
                self.finish_or_wait(context)
            }
        }
    }

    /// Continues with the next condition if the first one is met or failed, or if the time is up.
    fn finish_or_wait(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        let now = context.cluster.now();
        let just_synced = !self.synced && now >= self.synced_at;
        self.synced |= just_synced;
        // A change at the time of the deadline comes too late.
        if self.synced && now < self.deadline {
            // The object was deleted before the informer had synced, so there will be no event for it.
            if just_synced
                && let Some((resource, namespace, name, condition)) = self.queue.front()
                && !matches!(condition, Condition::Delete)
                && context.cluster.store().get(*resource, &key(namespace, name)).is_none()
            {
                let missing = not_found(*resource, name);
                return self.condition_failed(context, missing);
            }
            match self.met.take() {
                Some(Ok(object)) => return self.condition_met(context, object),
                Some(Err(error)) => return self.condition_failed(context, error),
                None => {}
            }
        }
        if now >= self.deadline
            && let Some((resource, _, name, _)) = self.queue.front()
        {
            let error = CommandError::new(format!("timed out waiting for the condition on {}/{name}", resource.info().plural));
            return self.condition_failed(context, error);
        }
        Ok(Outcome::Waiting(WaitingCommand::Wait(Box::new(self))))
    }

    fn condition_met(mut self, context: &mut Context<'_>, object: Value) -> Result<Outcome, CommandError> {
        if let Some((resource, ..)) = self.queue.pop_front() {
            print_result(context, &self.call, resource, &object, "condition met")?;
        }
        self.start_next(context)
    }

    /// Reports an error and skips the other conditions of the same object.
    fn condition_failed(mut self, context: &mut Context<'_>, error: CommandError) -> Result<Outcome, CommandError> {
        self.errors.push(error);
        if let Some((resource, namespace, name, _)) = self.queue.pop_front() {
            self.queue.retain(|(r, ns, n, _)| (*r, ns, n) != (resource, &namespace, &name));
        }
        self.start_next(context)
    }
}
