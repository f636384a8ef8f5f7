//! Objects with exact timestamps, from which the server computes the ages in its tables.
//!
//! Timestamps in the API have whole seconds. The server computes ages from the nanoseconds that it keeps in memory.

use rollscope_api::value::{Data, Value};
use rollscope_cluster::object::Object;

/// Converts an object, with fractions of seconds in its creation time and in the time when its containers last terminated.
pub(crate) fn with_exact_times(object: &Object) -> Value {
    let mut value = object.to_value();
    add_fraction(value.entry("metadata"), "creationTimestamp", object.metadata().creation_nanos);
    let Some(pod) = object.as_pod() else { return value };
    for (key, statuses) in
        [("containerStatuses", &pod.status.container_statuses), ("initContainerStatuses", &pod.status.init_container_statuses)]
    {
        for (index, status) in statuses.iter().enumerate() {
            if let Some(terminated) = status.last_termination.as_ref().filter(|terminated| terminated.finished_nanos != 0)
                && let Data::List(shown) = &mut value.entry("status").entry(key).data
            {
                add_fraction(shown[index].entry("lastState").entry("terminated"), "finishedAt", terminated.finished_nanos);
            }
        }
    }
    value
}

fn add_fraction(value: &mut Value, key: &str, nanos: u32) {
    if nanos != 0
        && let Some(whole) = value.get(key).and_then(Value::as_str)
    {
        let exact = format!("{}.{nanos:09}Z", whole.trim_end_matches('Z'));
        value.set(key, Value::from(exact));
    }
}
