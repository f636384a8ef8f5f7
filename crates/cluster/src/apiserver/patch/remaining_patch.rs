//! The remains of a strategic merge patch after it was applied, which the server's error messages show.
//!
//! Models how `mergeMap` and `mergePatchIntoOriginal` (k8s.io/apimachinery/pkg/util/strategicpatch/patch.go) modify the
//! patch: they remove directives, ordered lists, and nulls that remove nothing.

use super::prune;
use super::strategic::{DIRECTIVE, ORDER, RETAIN_KEYS, has_directive};
use super::strategies::{PatchMeta, PatchSchema};
use rollscope_api::value::{Data, Map, Value};

pub(super) fn of_map(mut patch: Map, original: &Map, schema: PatchSchema) -> Map {
    if let Some(directive) = patch.get(DIRECTIVE) {
        if directive.as_str() == Some("replace") {
            patch.remove(DIRECTIVE);
        }
        return patch;
    }
    patch.remove(RETAIN_KEYS);
    let ordered: Vec<String> = patch.keys().filter(|key| key.starts_with(ORDER)).cloned().collect();
    for key in ordered {
        patch.remove(&key);
        if let Some((_, field)) = key.split_once('/') {
            patch.remove(field);
        }
    }
    for (key, value) in &mut patch {
        match (&mut value.data, original.get(key).map(|value| &value.data)) {
            (Data::Map(members), Some(Data::Map(original))) => {
                *members = of_map(std::mem::take(members), original, schema.lookup(key).schema);
            }
            (Data::List(items), Some(Data::List(original))) if schema.lookup(key).merge => of_list(items, original, schema.lookup(key)),
            (Data::List(_), Some(Data::List(_))) => {}
            _ => *value = prune(value, |member| member.is_null() || has_directive(member), |_| false),
        }
    }
    patch
}

/// Handles elements that are merged into one with the same key.
fn of_list(items: &mut [Value], original: &[Value], meta: PatchMeta) {
    for item in items {
        let same = |other: &&Value| other.get(meta.merge_key).is_some_and(|key| item.get(meta.merge_key) == Some(key));
        let same = original.iter().find(same).and_then(Value::as_map);
        if let (Some(same), Some(members)) = (same, item.as_map_mut().filter(|members| !members.contains_key(DIRECTIVE))) {
            *members = of_map(std::mem::take(members), same, meta.schema);
        }
    }
}
