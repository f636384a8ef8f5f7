//! Compares the explanation of a dump with what Kubernetes' controllers did next, with and without some commands.
//!
//! Only the recorded keys count, lists have no order, and a recorded time may come with a tolerance.

use crate::Report;
use crate::compare::{Comparison, compare};
use rollscope_api::time::{Time, ZERO};
use rollscope_cluster::snapshot::Snapshot;
use rollscope_explain::{Analysis, json};
use rollscope_playground::dump;
use rollscope_words::Language;
use serde_json::Value;
use std::rc::Rc;

/// `recorded` is the text of the file `NAME.expected.json`. Fails if that is not JSON.
pub fn compare_snapshot(name: &str, dump: &str, recorded: &str) -> Result<Report, String> {
    let recorded: Value = serde_json::from_str(recorded).map_err(|error| error.to_string())?;
    let (dump, options) = (dump::read(dump), recorded["options"].as_array().map_or(&[][..], Vec::as_slice));
    let given = options.iter().skip_while(|option| *option != "--now").nth(1).and_then(Value::as_str).and_then(dump::parse_time);
    let analysis = Analysis::new(Rc::new(Snapshot::new(dump.objects.into(), given.or(dump.latest).unwrap_or(ZERO))));
    let verdicts = analysis.verdicts(Language::En);
    let answer = |command: Option<&str>| -> Value {
        let then = command.map(|command| analysis.after(command, Language::En));
        serde_json::from_str(&json::report(&analysis, &verdicts, then.as_ref()).to_json()).expect("it is JSON")
    };
    let mut report = Report::default();
    let verdict = Value::from_iter(["now", "missing", "deployments"].map(|key| (key, recorded[key].clone())));
    report.count("verdict", name, compare_loosely(&verdict, &answer(None)));
    for then in recorded["then"].as_array().into_iter().flatten() {
        let command = then["command"].as_str().unwrap_or_default();
        report.count("command", &format!("{name}: {command}"), compare_loosely(then, &answer(Some(command))["then"]));
    }
    Ok(report)
}

fn compare_loosely(recorded: &Value, ours: &Value) -> Comparison {
    compare(recorded, &align(recorded, ours))
}

/// Returns our value in the shape of the recorded one, so that only real differences are left.
fn align(recorded: &Value, ours: &Value) -> Value {
    let seconds = |value: &Value| Some(Time::parse(value.as_str()?)?.0);
    match (recorded, ours) {
        (Value::Object(_), Value::String(_)) => {
            let off = seconds(&recorded["time"]).zip(seconds(ours)).map(|(recorded, ours)| recorded.abs_diff(ours));
            let is_close = off.zip(recorded["toleranceSeconds"].as_u64()).is_some_and(|(off, tolerance)| off <= tolerance);
            if is_close { recorded.clone() } else { ours.clone() }
        }
        (Value::Object(members), Value::Object(own)) => {
            let member = |(key, recorded): (&String, &Value)| {
                let ours = own.get(key)?;
                Some((key.clone(), if key == "replicaSets" { with_recorded_zeros(recorded, ours) } else { align(recorded, ours) }))
            };
            members.iter().filter_map(member).collect()
        }
        (Value::Array(items), Value::Array(own)) => {
            let (mut left, mut aligned) = (Vec::from_iter(own), Vec::new());
            for item in items {
                let is_same = |other: &&Value| {
                    *other == item || (item.is_object() && ["namespace", "name", "cause"].iter().all(|key| other[key] == item[key]))
                };
                aligned.extend(left.iter().position(is_same).map(|index| align(item, left.remove(index))));
            }
            aligned.into_iter().chain(left.into_iter().cloned()).collect()
        }
        _ => ours.clone(),
    }
}

fn with_recorded_zeros(recorded: &Value, ours: &Value) -> Value {
    let Some(mut sizes) = ours.as_object().cloned() else { return ours.clone() };
    for (revision, zero) in recorded.as_object().into_iter().flatten().filter(|(_, size)| **size == 0) {
        sizes.entry(revision).or_insert(zero.clone());
    }
    Value::Object(sizes)
}
