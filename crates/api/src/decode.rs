//! Strict decoding: converts what users send to what the API server stores, or returns the server's error.
//!
//! Models `UnmarshalStrict` of sigs.k8s.io/json for the structs of the schema, and encoding them again. Errors come in
//! upstream's order: fields are sorted by name, because YAML is converted to JSON first. Empty lists and maps count as
//! unset, because the API server stores objects as protobuf. For kinds that the schema does not have, only the metadata
//! is decoded.

mod leaves;
mod structs;

use crate::beta::ROLLBACK_TO;
use crate::release::Release;
use crate::schema;
use crate::value::{Position, Value};
use std::num::IntErrorKind;
use structs::Place;

#[derive(Clone, Debug, PartialEq)]
pub struct StrictError {
    /// The server's message, such as `unknown field "spec.repicas"`.
    pub message: String,
    pub path: String,
    /// Start of the field's key.
    pub position: Position,
}

#[derive(Clone, Debug)]
pub struct Decoded {
    pub api_version: String,
    pub kind: String,
    /// The object as the server would return it without defaulting: without unknown fields, and with canonical
    /// quantities.
    pub value: Value,
    /// Unknown fields in the server's order, at most 100. With strict field validation, any of them is an error.
    pub strict_errors: Vec<StrictError>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DecodeError {
    /// The decoder's message, without `... cannot be handled as a ...`.
    pub message: String,
    pub position: Position,
}

impl Decoded {
    /// Joins the strict errors, if there are any. Models `runtime.NewStrictDecodingError`.
    pub fn strict_message(&self) -> Option<String> {
        let messages: Vec<&str> = self.strict_errors.iter().map(|error| error.message.as_str()).collect();
        (!messages.is_empty()).then(|| format!("strict decoding error: {}", messages.join(", ")))
    }
}

/// Returns `kind` and `apiVersion`. Each is empty if it is missing or not a string.
pub fn type_meta(value: &Value) -> (&str, &str) {
    let text = |key: &str| value.get(key).and_then(Value::as_str).unwrap_or_default();
    (text("kind"), text("apiVersion"))
}

/// Formats the server's error for a request body that it cannot decode. `resource_kind` is the kind that the URL stands
/// for. Models `transformDecodeError`.
pub fn cannot_be_handled(value: &Value, resource_kind: &str, message: &str) -> String {
    let (kind, api_version) = type_meta(value);
    let version = api_version.rsplit('/').next().unwrap_or_default();
    format!("{kind} in version {} cannot be handled as a {resource_kind}: {message}", crate::go_text::quote(version))
}

/// Formats the server's error for an unknown kind.
pub fn no_kind_is_registered(value: &Value) -> String {
    let (kind, api_version) = type_meta(value);
    let (kind, version) = (crate::go_text::quote(kind), crate::go_text::quote(api_version));
    format!("no kind {kind} is registered for version {version} in scheme \"pkg/api/legacyscheme/scheme.go:30\"")
}

/// Decodes an object in 1.36.
pub fn decode(value: &Value) -> Result<Decoded, DecodeError> {
    decode_in(Release::default(), value)
}

/// Decodes an object according to its kind and API version.
pub fn decode_in(release: Release, value: &Value) -> Result<Decoded, DecodeError> {
    let (kind, api_version) = type_meta(value);
    let (decoded, strict_errors) = match schema::root(api_version, kind) {
        Some(root) => structs::decode(release, root, value, &Place::Root)?,
        None => decode_metadata_only(value)?,
    };
    check_rollback_to(kind, &decoded)?;
    Ok(Decoded { api_version: api_version.to_string(), kind: kind.to_string(), value: decoded, strict_errors })
}

/// Checks the annotation that replaced a Deployment's `rollbackTo`: its value must be a number. Part of
/// `Convert_v1_Deployment_To_apps_Deployment`.
fn check_rollback_to(kind: &str, decoded: &Value) -> Result<(), DecodeError> {
    let Some(annotation) = decoded.at_path(&["metadata", "annotations", ROLLBACK_TO]).filter(|_| kind == "Deployment") else {
        return Ok(());
    };
    let text = annotation.as_str().unwrap_or_default();
    let why = match text.parse::<i64>().map_err(|error| *error.kind()) {
        Ok(_) | Err(IntErrorKind::Empty) => return Ok(()),
        Err(IntErrorKind::PosOverflow | IntErrorKind::NegOverflow) => "value out of range",
        Err(_) => "invalid syntax",
    };
    let quoted = crate::go_text::quote(text);
    let message = format!("failed to parse annotation[{ROLLBACK_TO}]={text} as int64: strconv.ParseInt: parsing {quoted}: {why}");
    Err(DecodeError { message, position: annotation.at })
}

/// Decodes only the metadata, as kubectl does before it looks up the kind. Models `metadataValidatingDecoder`, and the
/// error of `UnstructuredJSONScheme` for a missing kind.
pub fn check_metadata(object: &Value) -> Result<(), DecodeError> {
    if type_meta(object).0.is_empty() {
        let message = format!("Object 'Kind' is missing in '{}'", crate::go_text::marshal(object));
        return Err(DecodeError { message, position: object.get("kind").map_or(object.at, |kind| kind.at) });
    }
    structs::decode(Release::default(), schema::metadata_only_object(), object, &Place::Root).map(drop)
}

fn decode_metadata_only(value: &Value) -> Result<(Value, Vec<StrictError>), DecodeError> {
    let mut decoded = value.clone();
    let Some(given) = value.get("metadata") else { return Ok((decoded, Vec::new())) };
    let place = Place::Member { parent: &Place::Root, owner: "", embedded_in: None, name: "metadata" };
    let (metadata, strict_errors) = structs::decode(Release::default(), schema::object_meta(), given, &place)?;
    *decoded.entry("metadata") = metadata;
    Ok((decoded, strict_errors))
}

/// Drops fields that are null, as kubectl does before it creates an object. Models `Builder`'s `mapper` with
/// `unstructured.UnstructuredJSONScheme`, and the JSON that `apply` sends.
pub fn drop_null_members(value: &mut Value) {
    match &mut value.data {
        crate::value::Data::Map(members) => {
            members.retain(|_, member| !member.is_null());
            members.values_mut().for_each(drop_null_members);
        }
        crate::value::Data::List(items) => items.iter_mut().for_each(drop_null_members),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::yaml::parse_documents;

    fn read(text: &str) -> Result<Decoded, DecodeError> {
        let document = parse_documents(text).pop().expect("one document").expect("valid YAML");
        decode(&document.value)
    }

    #[test]
    fn unknown_fields_have_positions() {
        let decoded = read("apiVersion: apps/v1\nkind: Deployment\nspec:\n  repicas: 3\n").expect("unknown fields are not fatal");
        let error = &decoded.strict_errors[0];
        assert_eq!(error.message, "unknown field \"spec.repicas\"");
        assert_eq!(error.position, Position { line: 4, column: 3 });
    }

    #[test]
    fn the_rollback_annotation_must_be_a_number() {
        let with = |revision: &str| {
            format!("apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    deprecated.deployment.rollback.to: {revision}\n")
        };
        assert!(read(&with("\"3\"")).is_ok() && read(&with("\"\"")).is_ok());
        let error = read(&with("x")).expect_err("x is not a number");
        assert!(error.message.ends_with("as int64: strconv.ParseInt: parsing \"x\": invalid syntax"), "{}", error.message);
        assert_eq!(error.position.line, 5);
    }

    #[test]
    fn type_errors_have_positions() {
        let error = read("apiVersion: apps/v1\nkind: Deployment\nspec:\n  replicas: \"3\"\n").expect_err("replicas must be a number");
        assert_eq!(error.message, "json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32");
        assert_eq!(error.position, Position { line: 4, column: 13 });
    }
}
