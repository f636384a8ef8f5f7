//! JSON patches (RFC 6902). Unlike the RFC, Kubernetes counts negative indices from the end of a list, and lets `test`, `copy` and
//! `replace` treat a missing member of a map as null.

use super::PatchError;
use rollscope_api::go_text::quote;
use rollscope_api::json::json_type;
use rollscope_api::value::{Data, Map, Value};

/// The maximum number of operations. Models `maxJSONPatchOperations`.
const MAX_OPERATIONS: usize = 10_000;

/// The maximum size in bytes of all values that a patch copies. Models `JSONPatchMaxCopyBytes`.
const MAX_COPY_BYTES: usize = 3 * 1024 * 1024;

/// Returns the errors that strict decoding finds. Fails if the patch is not a list of operations. Models the first half of
/// `applyJSPatch`.
pub(super) fn strict_errors(patch: &Value) -> Result<Vec<String>, PatchError> {
    let wrong = |value: &Value, into: &str| {
        let what = json_type(value);
        PatchError::BadRequest(format!("error decoding patch: json: cannot unmarshal {what} into Go {into}"))
    };
    let Data::List(operations) = &patch.data else {
        return if patch.is_null() { Ok(Vec::new()) } else { Err(wrong(patch, "value of type []handlers.jsonPatchOp")) };
    };
    let mut errors = Vec::new();
    for (index, operation) in operations.iter().enumerate() {
        let Some(members) = operation.as_map() else { return Err(wrong(operation, "value of type handlers.jsonPatchOp")) };
        for (key, member) in members {
            match key.as_str() {
                "op" | "path" | "from" if member.as_str().is_none() && !member.is_null() => {
                    return Err(wrong(member, &format!("struct field jsonPatchOp.{key} of type string")));
                }
                "op" | "path" | "from" | "value" => {}
                _ => errors.push(format!("json patch unknown field {}", quote(&format!("[{index}].{key}")))),
            }
        }
    }
    if operations.len() > MAX_OPERATIONS {
        let (most, count) = (MAX_OPERATIONS, operations.len());
        return Err(PatchError::BadRequest(format!("The allowed maximum operations in a JSON patch is {most}, got {count}")));
    }
    Ok(errors)
}

/// Applies a patch and returns the new object.
pub(super) fn apply(object: &Value, patch: &Value) -> Result<Value, PatchError> {
    let mut object = object.clone();
    let mut copy_budget_bytes = MAX_COPY_BYTES;
    match patch.items().iter().position(|operation| perform(&mut object, operation, &mut copy_budget_bytes).is_none()) {
        Some(index) => Err(PatchError::Unprocessable(format!("operation {index} fails"))),
        None => Ok(object),
    }
}

/// Returns `None` if the operation fails. The server never tells its client why.
fn perform(object: &mut Value, operation: &Value, copy_budget_bytes: &mut usize) -> Option<()> {
    let text = |key: &str| operation.get(key).and_then(Value::as_str);
    let (path, given) = (text("path")?, operation.get("value").cloned().unwrap_or_default());
    let inserted = match (text("op")?, path) {
        ("test", "") => return (*object == given).then_some(()),
        ("test", _) => return (Place::of(object, path)?.read()? == given).then_some(()),
        ("remove", _) => return Place::of(object, path)?.take().map(drop),
        ("replace", "") => {
            *object = given;
            return Some(());
        }
        ("replace", _) => match Place::of(object, path)? {
            Place::Member(..) => given,
            element => element.take().and(Some(given))?,
        },
        ("add", _) => given,
        ("move", _) => Place::of(object, text("from")?)?.take()?,
        ("copy", _) => {
            let copy = Place::of(object, text("from")?)?.read()?;
            *copy_budget_bytes = copy_budget_bytes.checked_sub(copy.to_json().len())?;
            copy
        }
        _ => return None,
    };
    match Place::of(object, path)? {
        Place::Member(map, key) => drop(map.insert(key, inserted)),
        Place::Element(list, key) if key == "-" => list.push(inserted),
        Place::Element(list, key) => list.insert(index(&key, list.len() + 1)?, inserted),
    }
    Some(())
}

/// The target of a JSON pointer, which can be vacant.
enum Place<'a> {
    Member(&'a mut Map, String),
    Element(&'a mut Vec<Value>, String),
}

impl<'a> Place<'a> {
    fn of(object: &'a mut Value, pointer: &str) -> Option<Place<'a>> {
        let inside = |parent: &'a mut Value, key: String| match &mut parent.data {
            Data::Map(map) => Some(Place::Member(map, key)),
            Data::List(list) => Some(Place::Element(list, key)),
            _ => None,
        };
        let mut keys = pointer.split('/').skip(1).map(|key| key.replace("~1", "/").replace("~0", "~"));
        let top = inside(object, keys.next()?)?;
        keys.try_fold(top, |place, key| inside(place.occupant()?, key))
    }

    fn occupant(self) -> Option<&'a mut Value> {
        match self {
            Place::Member(map, key) => map.get_mut(&key),
            Place::Element(list, key) => index(&key, list.len()).map(|index| &mut list[index]),
        }
    }

    fn read(self) -> Option<Value> {
        let if_vacant = matches!(self, Place::Member(..)).then(Value::null);
        self.occupant().cloned().or(if_vacant)
    }

    fn take(self) -> Option<Value> {
        match self {
            Place::Member(map, key) => map.remove(&key),
            Place::Element(list, key) => Some(list.remove(index(&key, list.len())?)),
        }
    }
}

/// Parses an index below `length`. Negative ones count from the end.
fn index(key: &str, length: usize) -> Option<usize> {
    let offset: isize = key.parse().ok()?;
    (if offset < 0 { length } else { 0 }).checked_add_signed(offset).filter(|index| *index < length)
}
