//! Lists in strategic merge patches: which elements the result has, and in which order.
//!
//! A map is identified by the value of its merge key, a scalar by itself. Leaves out: the place of new elements under an empty
//! `$setElementOrder`, which kubectl never sends. In Kubernetes it depends on Go's sort algorithm; here they come last.

use super::strategic::{self, DIRECTIVE, has_directive, unknown_directive, without_directives};
use super::strategies::PatchMeta;
use super::{PatchError, go_print, go_type};
use rollscope_api::value::{Data, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

/// Merges a patch without `$setElementOrder` into a list. The patch itself defines the order.
pub(super) fn merge(old: &[Value], patch: &[Value], meta: PatchMeta) -> Result<Vec<Value>, PatchError> {
    let named: Vec<Value> = patch.iter().filter(|element| !has_directive(element)).cloned().collect();
    let (items, survivors) = contents(old, patch, meta)?;
    arrange(&items, &named, &items[..survivors], meta)
}

/// Merges a patch with `$setElementOrder` into a list. Either can be missing.
pub(super) fn merge_in_order(
    old: Option<&Value>,
    patch: Option<&Value>,
    order: &[Value],
    meta: PatchMeta,
) -> Result<Option<Value>, PatchError> {
    let (before, changes) = (old.map_or(Ok(&[][..]), elements)?, patch.map_or(Ok(&[][..]), elements)?);
    check_order(changes, order, meta)?;
    let items = match (old, patch) {
        (None, None) => return Ok(None),
        _ if before.is_empty() && changes.is_empty() => return Err(PatchError::Other("no elements in any of the given slices".into())),
        (Some(_), Some(_)) if meta.merge => contents(before, changes, meta)?.0,
        (None, Some(patch)) => without_directives(patch).items().to_vec(),
        (Some(_), Some(list)) | (Some(list), None) => list.items().to_vec(),
    };
    // For each deleted element, one added element counts as if it had been at the end of the old list.
    let merges_maps =
        meta.merge && !meta.merge_key.is_empty() && !changes.iter().any(|change| change.get(DIRECTIVE) == Some(&"replace".into()));
    let former = if merges_maps { &items[..before.len().min(items.len())] } else { before };
    let arranged = arrange(&items, order, former, meta)?;
    if hold_maps(before, changes)? && meta.merge_key.is_empty() {
        // Maps without a merge key cannot be ordered. The error shows a named one if there is any.
        items.iter().min_by_key(|item| !order.contains(item)).map(|item| key_of(item, meta)).transpose()?;
    }
    Ok(Some(arranged.into()))
}

/// Returns the elements of the merged list, and how many of them were there before. Those come first.
fn contents(old: &[Value], patch: &[Value], meta: PatchMeta) -> Result<(Vec<Value>, usize), PatchError> {
    if !hold_maps(old, patch)? {
        let mut seen = BTreeSet::new();
        let [kept, added] = [old, patch].map(|list| list.iter().filter(|item| seen.insert(item.to_json())).cloned().collect::<Vec<_>>());
        return Ok(([&kept[..], &added].concat(), kept.len()));
    }
    if meta.merge_key.is_empty() {
        return Err(PatchError::Other("cannot merge lists without merge key for struct".into()));
    }
    let (directives, updates): (Vec<Value>, Vec<Value>) = patch.iter().cloned().partition(has_directive);
    let deleted: Result<Vec<Option<&Value>>, PatchError> = directives.iter().map(|directive| deleted_key(directive, meta)).collect();
    let deleted = deleted?;
    if deleted.contains(&None) {
        return Ok((updates, 0));
    }
    let mut items: Vec<Value> = old.iter().filter(|item| !deleted.contains(&item.get(meta.merge_key))).cloned().collect();
    let survivors = items.len();
    for update in updates {
        let key = key_of(&update, meta)?;
        match items.iter_mut().find(|item| item.get(meta.merge_key) == Some(key)) {
            Some(item) => *item = strategic::apply(std::mem::take(item), &update, meta.schema)?,
            None => items.push(update),
        }
    }
    Ok((items, survivors))
}

/// Returns the key that a directive deletes, or `None` if it deletes all old elements.
fn deleted_key(directive: &Value, meta: PatchMeta) -> Result<Option<&Value>, PatchError> {
    match directive.get(DIRECTIVE).and_then(Value::as_str) {
        Some("delete") => key_of(directive, meta).map(Some),
        Some("replace") => Ok(None),
        Some("merge") => Err(PatchError::Other("merging lists cannot yet be specified in the patch".into())),
        _ => Err(unknown_directive(directive)),
    }
}

/// Sorts the elements that `order` names as it says. Any other goes before the first named one that followed it in `former`, or
/// else to the end: `a b c d` in the order `x c a` becomes `x b c a d`. Elements that neither list has come last, in reverse.
fn arrange(items: &[Value], order: &[Value], former: &[Value], meta: PatchMeta) -> Result<Vec<Value>, PatchError> {
    if items.is_empty() {
        return Ok(Vec::new());
    }
    let keys = identities(items, meta)?;
    if let Some(index) = order.iter().position(|entry| !meta.merge_key.is_empty() && entry.as_map().is_none()) {
        return Err(PatchError::Other(format!("value for key {index} is not a map")));
    }
    let indices = |keys: Vec<String>| keys.into_iter().enumerate().rev().map(|(index, key)| (key, index)).collect::<BTreeMap<_, _>>();
    let (ranks, places) = (indices(identities(order, meta)?), indices(identities(former, meta)?));
    let anchors: Vec<(usize, usize)> = keys.iter().filter_map(|key| Some((*ranks.get(key)?, *places.get(key)?))).collect();
    let slot = |index: usize| match (ranks.get(&keys[index]), places.get(&keys[index])) {
        (Some(rank), _) => (*rank, usize::MAX, index),
        (None, Some(place)) => {
            let followers = anchors.iter().filter(|(_, other)| other > place);
            (followers.map(|(rank, _)| *rank).min().unwrap_or(order.len()), *place, index)
        }
        (None, None) => (usize::MAX, items.len() - index, index),
    };
    let slots: BTreeSet<_> = (0..items.len()).map(slot).collect();
    Ok(slots.into_iter().map(|(.., index)| items[index].clone()).collect())
}

/// Fails unless the elements of a patch are a subsequence of its `$setElementOrder`. Only deletions can follow the end of the order.
pub fn check_order(patch: &[Value], order: &[Value], meta: PatchMeta) -> Result<(), PatchError> {
    let mut rest = order;
    for element in patch.iter().filter(|element| !order.is_empty() && element.get(DIRECTIVE) != Some(&"delete".into())) {
        if has_directive(element) && !rest.is_empty() {
            continue;
        }
        let mut comparisons = rest.iter().map(|entry| Ok(identity(element, meta)? == identity(entry, meta)?)).enumerate();
        let Some((index, found)): Option<(_, Result<bool, PatchError>)> = comparisons.find(|(_, same)| *same != Ok(false)) else {
            let [patch, order] = [patch, order].map(|list| go_print(&list.to_vec().into()));
            return Err(PatchError::Other(format!("The order in patch list:\n{patch}\n doesn't match $setElementOrder list:\n{order}\n")));
        };
        rest = found.map(|_| &rest[index + 1..])?;
    }
    Ok(())
}

/// Returns whether two lists consist of maps. Fails unless they consist of maps or of one type of scalars.
pub fn hold_maps(old: &[Value], new: &[Value]) -> Result<bool, PatchError> {
    match old.first().or(new.first()).map(|first| &first.data) {
        Some(Data::List(_)) => Err(PatchError::Unprocessable("lists of lists are not supported".into())),
        Some(first) if old.iter().chain(new).any(|item| discriminant(&item.data) != discriminant(first)) => {
            let [old, new] = [old, new].map(|list| go_print(&list.to_vec().into()));
            Err(PatchError::Other(format!("list element types are not identical: [{old} {new}]")))
        }
        first => Ok(matches!(first, Some(Data::Map(_)))),
    }
}

/// Returns the value of a map's merge key.
pub fn key_of(element: &Value, meta: PatchMeta) -> Result<&Value, PatchError> {
    element.get(meta.merge_key).ok_or_else(|| match element.data {
        Data::Map(_) => PatchError::Other(format!("map: {} does not contain declared merge key: {}", go_print(element), meta.merge_key)),
        _ => wrong_type("map[string]interface {}", element),
    })
}

fn identity(element: &Value, meta: PatchMeta) -> Result<&Value, PatchError> {
    if meta.merge_key.is_empty() { Ok(element) } else { key_of(element, meta) }
}

fn identities(list: &[Value], meta: PatchMeta) -> Result<Vec<String>, PatchError> {
    list.iter().map(|element| identity(element, meta).map(Value::to_json)).collect()
}

pub(super) fn elements(list: &Value) -> Result<&[Value], PatchError> {
    if let Data::List(items) = &list.data { Ok(items) } else { Err(wrong_type("[]interface {}", list)) }
}

fn wrong_type(expected: &str, found: &Value) -> PatchError {
    PatchError::Other(format!("expected a {expected}, but received a {}", go_type(found)))
}
