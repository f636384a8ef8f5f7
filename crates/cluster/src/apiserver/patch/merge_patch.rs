//! JSON merge patches (RFC 7386). Unlike the RFC, Kubernetes also drops null members inside lists, unless the list replaces a map.

use super::prune;
use rollscope_api::value::{Map, Value};

pub(super) fn apply(old: &Value, patch: &Value) -> Value {
    let Some(fields) = old.as_map() else { return prune(patch, Value::is_null, |_| false) };
    let Some(changes) = patch.as_map() else { return patch.clone() };
    let untouched = fields.iter().filter(|(name, _)| !changes.contains_key(name)).map(|(name, value)| (name.clone(), value.clone()));
    let set = changes.iter().filter(|(_, change)| !change.is_null());
    let changed = set.map(|(name, change)| (name.clone(), apply(fields.get(name).unwrap_or(&Value::null()), change)));
    Value::from(untouched.chain(changed).collect::<Map>())
}
