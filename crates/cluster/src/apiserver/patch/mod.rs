//! The three kinds of patches.
//!
//! Models `applyJSPatch` and `strategicPatchObject` (k8s.io/apiserver/pkg/endpoints/handlers/patch.go) up to the decoding
//! of the result, which is left to the caller. Leaves out server-side apply.

mod convert;
mod go_print;
mod json_patch;
pub mod lists;
mod merge_patch;
mod remaining_patch;
pub mod strategic;
pub mod strategies;
#[cfg(test)]
mod tests;

pub use go_print::go_print;

use self::strategies::PatchSchema;
use crate::apiserver::request::PatchType;
use rollscope_api::decode::type_meta;
use rollscope_api::errors::{ApiError, FieldError, Reason};
use rollscope_api::value::{Data, Map, Value};

#[derive(Clone, Debug, PartialEq)]
pub enum PatchError {
    /// The patch is malformed. Returned as status 400 with this message.
    BadRequest(String),
    /// The patch does not fit the object. Returned as status 422 without this reason.
    Unprocessable(String),
    /// The patched object does not fit its kind. Returned as status 422.
    Mismatch {
        /// The patch as the message shows it.
        shown: String,
        message: String,
    },
    /// Any other error. Returned as status 500 with this message.
    Other(String),
}

impl From<PatchError> for ApiError {
    fn from(error: PatchError) -> ApiError {
        match error {
            PatchError::BadRequest(message) => ApiError::bad_request(message),
            PatchError::Unprocessable(_) => {
                let message = "the server rejected our request due to an error in our request".to_string();
                ApiError { reason: Reason::Invalid, message, field_errors: Vec::new() }
            }
            PatchError::Mismatch { shown, message } => ApiError::invalid("", "", vec![FieldError::invalid("patch", &shown, message)]),
            PatchError::Other(message) => ApiError { reason: Reason::InternalError, message, field_errors: Vec::new() },
        }
    }
}

/// A patched object that is not decoded yet.
#[derive(Clone, Debug, PartialEq)]
pub struct Patched {
    pub object: Value,
    /// The value that an error message about this object shows.
    pub shown: String,
    /// Errors that strict decoding found in the patch itself.
    pub strict_errors: Vec<String>,
}

/// Applies a patch to an object as the server sends it.
pub fn apply(kind: PatchType, object: &Value, patch: &Value) -> Result<Patched, PatchError> {
    match kind {
        PatchType::Json => {
            let strict_errors = json_patch::strict_errors(patch)?;
            let object = json_patch::apply(object, patch)?;
            Ok(Patched { shown: object.to_json(), object, strict_errors })
        }
        PatchType::Merge => {
            patch.as_map().ok_or_else(|| cannot_unmarshal("error decoding patch: ", patch))?;
            let object = merge_patch::apply(object, patch);
            Ok(Patched { shown: object.to_json(), object, strict_errors: Vec::new() })
        }
        PatchType::Strategic => {
            let members = patch.as_map().ok_or_else(|| cannot_unmarshal("", patch))?;
            let (kind, api_version) = type_meta(object);
            let schema = PatchSchema::of_kind(api_version, kind);
            let shown = go_print(&Value::from(remaining_patch::of_map(members.clone(), object.as_map().unwrap_or(&Map::new()), schema)));
            let mut object = strategic::apply(object.clone(), patch, schema)?;
            // The URL determines the kind, whatever the patch contains.
            for (key, text) in [("apiVersion", api_version), ("kind", kind)] {
                object.set(key, Value::from(text));
            }
            convert::from_unstructured(&mut object, api_version, kind)
                .map_err(|message| PatchError::Mismatch { shown: shown.clone(), message })?;
            Ok(Patched { object, shown, strict_errors: Vec::new() })
        }
    }
}

/// Returns the name of a value's type in Go.
fn go_type(value: &Value) -> &'static str {
    match value.data {
        Data::Null => "%!s(<nil>)",
        Data::Bool(_) => "bool",
        Data::Int(_) => "int64",
        Data::Float(_) => "float64",
        Data::String(_) => "string",
        Data::List(_) => "[]interface {}",
        Data::Map(_) => "map[string]interface {}",
    }
}

/// Copies a value without certain members of maps and elements of lists, at any depth.
fn prune(value: &Value, drops_member: fn(&Value) -> bool, drops_element: fn(&Value) -> bool) -> Value {
    let copy = |inner| prune(inner, drops_member, drops_element);
    let data = match &value.data {
        Data::Map(map) => {
            Data::Map(map.iter().filter(|(_, inner)| !drops_member(inner)).map(|(key, inner)| (key.clone(), copy(inner))).collect())
        }
        Data::List(items) => Data::List(items.iter().filter(|inner| !drops_element(inner)).map(copy).collect()),
        scalar => scalar.clone(),
    };
    Value { data, ..*value }
}

fn cannot_unmarshal(prefix: &str, value: &Value) -> PatchError {
    let what = rollscope_api::json::json_type(value);
    PatchError::BadRequest(format!("{prefix}json: cannot unmarshal {what} into Go value of type map[string]interface {{}}"))
}
