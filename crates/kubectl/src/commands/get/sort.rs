//! `kubectl get --sort-by`. Models k8s.io/kubectl/pkg/cmd/get/sorter.go. Objects with equal fields keep their order, which kubectl
//! leaves open.

use crate::error::CommandError;
use crate::jsonpath::JsonPath;
use rollscope_api::go_text::quote;
use rollscope_api::quantity::Quantity;
use rollscope_api::value::{Data, Value};
use std::cmp::Ordering;

/// Sorts objects by a field. Models `TableSorter` and `SortObjects`.
pub(super) fn sort_by_field(objects: &mut [Value], field: &str) -> Result<(), CommandError> {
    if objects.is_empty() {
        return Ok(());
    }
    let path = JsonPath::parse_relaxed(field)?;
    let mut keyed: Vec<(Option<Value>, Value)> = Vec::new();
    for object in objects.iter() {
        let found = path.find(object).map_err(CommandError::new)?;
        keyed.push((found.into_iter().next().and_then(|values| values.into_iter().next()), object.clone()));
    }
    if keyed.iter().all(|(key, _)| key.is_none()) {
        let path_text = field.trim_start_matches('{').trim_end_matches('}').trim_start_matches('.');
        let message = format!("couldn't find any field with path {} in the list of objects", quote(&format!("{{.{path_text}}}")));
        return Err(CommandError::new(message));
    }
    if keyed.iter().filter_map(|(key, _)| key.as_ref()).any(|key| key.as_map().is_some()) {
        return Err(CommandError::new("unsortable type: map[string]interface {}"));
    }
    // A mix of quantities and other strings has no total order, so `sort_by` could panic.
    let mut order: Vec<usize> = Vec::new();
    for (index, (key, _)) in keyed.iter().enumerate() {
        order.insert(order.partition_point(|&other| !is_less(key.as_ref(), keyed[other].0.as_ref())), index);
    }
    for (place, index) in objects.iter_mut().zip(order) {
        *place = std::mem::take(&mut keyed[index].1);
    }
    Ok(())
}

/// Compares the fields of two objects. An object without the field is less than any other, including one that also lacks it. Models
/// `TableSorter.Less` and `RuntimeSort.Less`.
fn is_less(a: Option<&Value>, b: Option<&Value>) -> bool {
    match (a, b) {
        (None, _) => true,
        (_, None) => false,
        (Some(a), Some(b)) => compare(a, b).is_lt(),
    }
}

/// Models `isLess`.
fn compare(a: &Value, b: &Value) -> Ordering {
    match (&a.data, &b.data) {
        (Data::Int(a), Data::Int(b)) => a.cmp(b),
        (Data::Float(a), Data::Float(b)) => a.partial_cmp(b).unwrap_or(Ordering::Equal),
        (Data::String(a), Data::String(b)) => match (Quantity::parse(a), Quantity::parse(b)) {
            (Ok(a), Ok(b)) => a.cmp(&b),
            _ => a.cmp(b),
        },
        (Data::Bool(a), Data::Bool(b)) => a.cmp(b),
        (Data::List(a), Data::List(b)) => {
            let different = a.iter().zip(b).map(|(a, b)| compare(a, b)).find(|order| order.is_ne());
            different.unwrap_or(Ordering::Equal)
        }
        (a, b) => (*a != Data::Null).cmp(&(*b != Data::Null)),
    }
}
