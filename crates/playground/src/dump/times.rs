//! The times in a dump: their spelling, and the latest of them.

use super::text_at;
use rollscope_api::decode::decode;
use rollscope_api::time::Time;
use rollscope_api::value::{Data, Value};

/// The members of an Event that say when it was seen, in both APIs.
const EVENT_TIMES: [&str; 4] = ["lastTimestamp", "deprecatedLastTimestamp", "eventTime", "series"];

/// Parses an RFC 3339 time with any time zone, and drops its fraction.
pub fn parse_time(text: &str) -> Option<Time> {
    if text.as_bytes().get(10) != Some(&b'T') {
        return None;
    }
    Time::parse(text).or_else(|| {
        let decoded = decode(&Value::map([("metadata", Value::map([("creationTimestamp", text.into())]))])).ok()?;
        Time::parse(text_at(&decoded.value, &["metadata", "creationTimestamp"]))
    })
}

/// Returns the latest time in an object that cannot lie in the future.
pub(super) fn latest(object: &Value) -> Option<Time> {
    let metadata = object.get("metadata")?;
    let grace_period = metadata.get("deletionGracePeriodSeconds").and_then(Value::as_i64).unwrap_or(0).clamp(0, i64::from(i32::MAX));
    let deleted = parse_time(metadata.text("deletionTimestamp")).map(|time| Time(time.0 - grace_period));
    // The status of a custom resource may hold an expiry date.
    let status = object.get("status").filter(|_| !object.text("apiVersion").contains('.'));
    let seen = EVENT_TIMES.iter().filter(|_| object.text("kind") == "Event").filter_map(|key| object.get(key));
    let written = metadata.list("managedFields").iter().filter_map(|entry| entry.get("time"));
    let others = [metadata.get("creationTimestamp"), status, object.at_path(&["spec", "taints"])];
    others.into_iter().flatten().chain(seen).chain(written).map(latest_within).fold(deleted, Option::max)
}

fn latest_within(value: &Value) -> Option<Time> {
    match &value.data {
        Data::String(text) => parse_time(text),
        Data::List(items) => items.iter().filter_map(latest_within).max(),
        Data::Map(members) => members.values().filter_map(latest_within).max(),
        _ => None,
    }
}

/// Spells all times in whole seconds of UTC, as decoding does for the kinds that have a schema.
pub(super) fn spell_plainly(value: &mut Value) {
    match &mut value.data {
        Data::String(text) => {
            if let Some(time) = parse_time(text) {
                *text = time.to_string();
            }
        }
        Data::List(items) => items.iter_mut().for_each(spell_plainly),
        Data::Map(members) => members.values_mut().for_each(spell_plainly),
        _ => {}
    }
}
