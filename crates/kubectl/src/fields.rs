//! Reads fields of objects. A missing field reads as the zero value of its type, as in Go's structs.

use rollscope_api::time::Time;
use rollscope_api::value::{Data, Position, Value};
use rollscope_cluster::time::SimTime;

pub(crate) static NULL: Value = Value { data: Data::Null, at: Position::NONE, key_at: Position::NONE };

pub(crate) fn at<'a>(value: &'a Value, path: &[&str]) -> &'a Value {
    value.at_path(path).unwrap_or(&NULL)
}

pub(crate) fn text<'a>(value: &'a Value, path: &[&str]) -> &'a str {
    value.at_path(path).and_then(Value::as_str).unwrap_or_default()
}

pub(crate) fn number(value: &Value, path: &[&str]) -> i64 {
    value.at_path(path).and_then(Value::as_i64).unwrap_or_default()
}

pub(crate) fn flag(value: &Value, path: &[&str]) -> bool {
    value.at_path(path).and_then(Value::as_bool).unwrap_or_default()
}

pub(crate) fn items<'a>(value: &'a Value, path: &[&str]) -> &'a [Value] {
    value.at_path(path).map(Value::items).unwrap_or_default()
}

/// Returns the keys and values of a map, sorted by key.
pub(crate) fn members<'a>(value: &'a Value, path: &[&str]) -> Vec<(&'a str, &'a Value)> {
    value.at_path(path).and_then(Value::as_map).into_iter().flatten().map(|(key, value)| (key.as_str(), value)).collect()
}

pub(crate) fn time(value: &Value, path: &[&str]) -> Option<Time> {
    Time::parse(text(value, path))
}

/// Returns the time since a timestamp as `5m`, or `<unknown>` without one. Models `translateTimestampSince`.
pub(crate) fn since(then: Option<Time>, now: SimTime) -> String {
    since_exact(then.map(|then| then.since_zero().saturating_mul(1_000_000_000)), now)
}

/// Returns a timestamp in nanoseconds since the start of the simulation. It may have a fraction of a second (see `tables/exact.rs`).
pub(crate) fn exact_time(value: &Value, path: &[&str]) -> Option<i64> {
    let text = text(value, path);
    let (whole, fraction) = text.trim_end_matches('Z').split_once('.').unwrap_or((text.trim_end_matches('Z'), "0"));
    let seconds = Time::parse(&format!("{whole}Z"))?.since_zero();
    Some(seconds.saturating_mul(1_000_000_000).saturating_add(format!("{fraction:0<9}").parse().ok()?))
}

/// Formats the time since `exact_time` as `since` does.
pub(crate) fn since_exact(then: Option<i64>, now: SimTime) -> String {
    let now = i64::try_from(now.0).unwrap_or(i64::MAX);
    then.map_or_else(|| "<unknown>".into(), |then| crate::duration::human_duration(now.saturating_sub(then)))
}

/// Returns an object's age as tables show it.
pub(crate) fn age(object: &Value, now: SimTime) -> String {
    since_exact(exact_time(object, &["metadata", "creationTimestamp"]), now)
}

pub(crate) fn name(object: &Value) -> &str {
    text(object, &["metadata", "name"])
}

pub(crate) fn namespace(object: &Value) -> &str {
    text(object, &["metadata", "namespace"])
}

/// Formats labels as `app=web,tier=front`, or as `<none>`. Models `labels.FormatLabels`.
pub(crate) fn format_labels(labels: Option<&Value>) -> String {
    let members = labels.map(Value::string_map).unwrap_or_default();
    if members.is_empty() {
        return "<none>".into();
    }
    members.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(",")
}

/// Formats a scalar as Go's `%v` does.
pub(crate) fn plain(value: &Value) -> String {
    match &value.data {
        Data::String(text) => text.clone(),
        Data::Null => "<nil>".into(),
        _ => value.to_json(),
    }
}
