//! Keeps texts within Rollscope's own limits.
//!
//! The cluster keeps several copies of each object, so objects have tight limits. CustomResourceDefinitions, which fill large files, are only
//! read and skipped.

use crate::limits::{MAX_BYTES, MAX_OBJECT_BYTES, MAX_OBJECT_VALUES, MAX_OBJECTS, MAX_SIMULATED_VALUES, MAX_VALUES};
use crate::value::{Data, Position, Value};

/// The end of each message about a limit.
pub(super) const OWN_LIMIT: &str = ", which is Rollscope's own limit";

const DEFINITION: &str = "CustomResourceDefinition";
/// The members that hold the objects of a List and the steps of a scenario.
const COLLECTIONS: [&str; 2] = ["items", "steps"];

/// Returns the message for a text that is too long.
pub(super) fn too_long() -> String {
    format!("the text is longer than {} MB{OWN_LIMIT}", MAX_BYTES >> 20)
}

pub(super) fn too_many_values(limit: usize) -> String {
    format!("the text has more than {limit} keys and values{OWN_LIMIT}")
}

/// Returns the number of keys and values after which a parser can give up on a text, because `Tally` would refuse it.
pub(super) fn most_values(text: &str) -> usize {
    match (text.contains(DEFINITION), COLLECTIONS.iter().any(|key| text.contains(key))) {
        (true, _) => MAX_VALUES,
        (false, true) => MAX_SIMULATED_VALUES,
        (false, false) => MAX_OBJECT_VALUES,
    }
}

/// Counts the documents of one text.
#[derive(Default)]
pub(super) struct Tally {
    objects: usize,
    simulated_values: usize,
}

impl Tally {
    /// Fails with the message and the position of the object that exceeds a limit.
    pub(super) fn add(&mut self, document: &Value) -> Result<(), (String, Position)> {
        // A scenario holds its dump as one text, also if it has no steps.
        let is_collection = |key: &&str| !document.list(key).is_empty() || *key == "steps" && document.get("dump").is_some();
        let Some(key) = COLLECTIONS.into_iter().find(is_collection) else { return self.add_object(document) };
        let others = document.as_map().into_iter().flat_map(|members| members.iter()).filter(|(other, _)| *other != key);
        self.add_values(others.map(|(_, member)| size(member).0).sum(), document.at)?;
        // A step holds a whole manifest as one text.
        document
            .list(key)
            .iter()
            .try_for_each(|item| if key == "steps" { self.add_values(size(item).0, item.at) } else { self.add_object(item) })
    }

    fn add_object(&mut self, object: &Value) -> Result<(), (String, Position)> {
        self.objects += 1;
        if self.objects > MAX_OBJECTS {
            return Err((format!("the text has more than {MAX_OBJECTS} objects{OWN_LIMIT}"), object.at));
        }
        if object.text("kind") == DEFINITION && object.text("apiVersion").starts_with("apiextensions.k8s.io/") {
            return Ok(());
        }
        match size(object) {
            (_, bytes) if bytes > MAX_OBJECT_BYTES => {
                Err((format!("an object is larger than {} MB{OWN_LIMIT}", MAX_OBJECT_BYTES >> 20), object.at))
            }
            (values, _) => self.add_values(values, object.at),
        }
    }

    fn add_values(&mut self, values: usize, at: Position) -> Result<(), (String, Position)> {
        self.simulated_values += values;
        match (values > MAX_OBJECT_VALUES, self.simulated_values > MAX_SIMULATED_VALUES) {
            (true, _) => Err((format!("an object has more than {MAX_OBJECT_VALUES} keys and values{OWN_LIMIT}"), at)),
            (_, true) => Err((too_many_values(MAX_SIMULATED_VALUES), at)),
            _ => Ok(()),
        }
    }
}

/// Returns the number of keys and values, and the bytes of all texts.
fn size(value: &Value) -> (usize, usize) {
    let add = |sum: (usize, usize), part: (usize, usize)| (sum.0 + part.0, sum.1 + part.1);
    match &value.data {
        Data::String(text) => (1, text.len()),
        Data::List(items) => items.iter().map(size).fold((1, 0), add),
        Data::Map(members) => members.iter().map(|(key, member)| add((1, key.len()), size(member))).fold((1, 0), add),
        _ => (1, 0),
    }
}
