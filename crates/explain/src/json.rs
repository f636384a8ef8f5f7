//! The answer for programs. docs/explain.md describes its keys.

use crate::{Aftermath, Analysis, Cause, Effect, End, Fix, Verdict};
use rollscope_api::time::Time;
use rollscope_api::value::{Map, Value};

pub fn report(analysis: &Analysis, verdicts: &[Verdict], then: Option<&Aftermath>) -> Value {
    let mut report = Value::map([
        ("now", time(Some(analysis.snapshot().now))),
        ("missing", list(&analysis.missing(), |kind| Value::from(*kind))),
        ("deployments", list(verdicts, verdict)),
    ]);
    if let Some(Aftermath { command, exit, output, deployments }) = then {
        let members = [
            ("command", text(command)),
            ("exit", exit.map(Value::from).unwrap_or_default()),
            ("output", list(output, |line| text(line))),
            ("deployments", list(deployments, effect)),
        ];
        report.set("then", Value::map(members));
    }
    report
}

fn verdict(verdict: &Verdict) -> Value {
    let optional = |value: &Option<String>| value.as_deref().map(text).unwrap_or_default();
    let changes = verdict.changes.as_ref().map_or(&[][..], |changes| &changes.fields);
    let fix = |fix: &Fix| {
        Value::map([
            ("label", text(&fix.label)),
            ("command", text(&fix.command)),
            ("outcome", text(&fix.outcome)),
            ("completes", fix.completes.into()),
        ])
    };
    let members = Value::map([
        ("namespace", text(&verdict.namespace)),
        ("name", text(&verdict.name)),
        ("state", text(verdict.state.name())),
        ("replicas", verdict.replicas.into()),
        ("available", verdict.available.into()),
        ("summary", text(&verdict.summary)),
        ("causes", list(&verdict.causes, cause)),
        ("changes", list(changes, |it| Value::map([("path", text(&it.path)), ("old", optional(&it.old)), ("new", optional(&it.new))]))),
        ("blocked", verdict.blocked.as_ref().map(|blocked| text(&blocked.sentence)).unwrap_or_default()),
        ("deadlineExceededAt", time(verdict.outlook.deadline_exceeded_at)),
        ("fixes", list(&verdict.fixes, fix)),
        ("assumed", list(&verdict.assumed, |sentence| text(sentence))),
        ("gaps", list(&verdict.gaps, |gap| Value::map([("message", text(&gap.sentence)), ("command", text(&gap.command))]))),
    ]);
    with_end(members, verdict.outlook.end.as_ref())
}

fn cause(cause: &Cause) -> Value {
    let evidence = list(&cause.evidence, |it| Value::map([("object", text(&it.object)), ("text", text(&it.text))]));
    let mut members = Value::map([("cause", text(cause.kind.name())), ("message", text(&cause.sentence)), ("evidence", evidence)]);
    cause.detail.into_iter().for_each(|detail| members.set("detail", text(detail)));
    if !cause.reasons.is_empty() {
        members.set("reasons", list(&cause.reasons, |reason| text(reason)));
    }
    members
}

fn effect(effect: &Effect) -> Value {
    with_end(Value::map([("namespace", text(&effect.namespace)), ("name", text(&effect.name))]), effect.end.as_ref())
}

fn with_end(mut members: Value, end: Option<&End>) -> Value {
    let sizes = |end: &End| end.replica_sets.iter().map(|(revision, &size)| (revision.to_string(), Value::from(size))).collect::<Map>();
    members.set("completes", end.map(|end| Value::from(end.completes)).unwrap_or_default());
    members.set("completesAt", time(end.and_then(|end| end.completes_at)));
    members.set("replicaSets", end.map(sizes).map(Value::from).unwrap_or_default());
    members
}

fn list<T>(items: &[T], convert: impl Fn(&T) -> Value) -> Value {
    Value::from(items.iter().map(convert).collect::<Vec<_>>())
}

fn text(text: &str) -> Value {
    Value::from(text)
}

fn time(time: Option<Time>) -> Value {
    time.map(|time| Value::from(time.to_string())).unwrap_or_default()
}
