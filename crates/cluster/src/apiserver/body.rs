//! Decodes, defaults and validates the objects that requests carry.

use super::patch::Patched;
use super::request::FieldValidation;
use super::unstructured;
use super::validation::metadata;
use crate::object::{RESOURCES, Resource};
use rollscope_api::decode::{self, Decoded, StrictError};
use rollscope_api::errors::{ApiError, FieldError};
use rollscope_api::release::{Fact, Release};
use rollscope_api::validation::{self, update};
use rollscope_api::value::{Position, Value};
use rollscope_api::{defaults, disabled_fields, schema};

pub(super) struct Body {
    /// The object as it will be stored.
    pub(super) value: Value,
    /// The object as it is validated: with the empty lists and maps that the request contains.
    pub(super) written: Value,
}

/// Decodes the body of a creation or update strictly and applies defaults. Fails with BadRequest. Models the decoding in
/// `createHandler` and `transformDecodeError`.
pub(super) fn decode(release: Release, resource: Resource, namespace: &str, body: &Value) -> Result<Body, ApiError> {
    let refuse = |message: &str, field_errors: Vec<FieldError>| {
        let message = decode::cannot_be_handled(body, resource.info().kind, message);
        ApiError { field_errors, ..ApiError::bad_request(message) }
    };
    let wrong =
        |field: &str, message: &str, position: Position| refuse(message, vec![FieldError::type_invalid(field, "", message).at(position)]);
    let wrong_kind = |message: &str| wrong("kind", message, validation::position(body, "kind"));
    if !is_registered(body) {
        return Err(wrong_kind(&decode::no_kind_is_registered(body)));
    }
    let decoded = decode::decode_in(release, body).map_err(|error| wrong("", &error.message, error.position))?;
    if let Some(message) = decoded.strict_message() {
        return Err(refuse(&message, unknown_fields(&decoded)));
    }
    if decoded.kind != resource.info().kind && decoded.kind.eq_ignore_ascii_case(resource.info().kind) {
        return Err(wrong_kind(&decode::no_kind_is_registered(body)));
    }
    check_kind(release, resource, &decoded).map_err(|error| match error {
        WrongKind::Kind(why) => wrong_kind(&why),
        WrongKind::Version(why) => ApiError::bad_request(why),
    })?;
    // Amounts and the values of a Secret are only decoded with the defaults.
    let field = match resource {
        Resource::Secrets => "data",
        Resource::LimitRanges => "spec.limits",
        _ => "spec.hard",
    };
    complete(release, resource, namespace, decoded.value, body).map_err(|why| wrong(field, &why, validation::position(body, field)))
}

/// Returns whether the kind exists in that version.
fn is_registered(body: &Value) -> bool {
    let (kind, api_version) = decode::type_meta(body);
    let served = RESOURCES.iter().any(|info| info.kind == kind && info.api_version() == api_version);
    served || schema::root(api_version, kind).is_some()
}

/// The reason why an object does not belong to a resource.
enum WrongKind {
    Kind(String),
    Version(String),
}

/// Fails if the kind or version of an object does not match its URL.
fn check_kind(release: Release, resource: Resource, decoded: &Decoded) -> Result<(), WrongKind> {
    let info = resource.info();
    let group = |api_version: &str| api_version.split_once('/').map_or("core", |(group, _)| group).to_string();
    if decoded.kind != info.kind {
        let version = decoded.api_version.rsplit('/').next().unwrap_or_default();
        let (from, to) = (format!("{version}.{}", decoded.kind), format!("{}.{}", group(&info.api_version()), info.kind));
        return Err(WrongKind::Kind(format!("converting ({from}) to ({to}): unknown conversion")));
    }
    let (found, expected) = (&decoded.api_version, info.api_version());
    if !info.is_served_by(release, found) {
        let message = format!("the API version in the data ({found}) does not match the expected API version ({expected})");
        return Err(WrongKind::Version(message));
    }
    Ok(())
}

/// Returns unknown fields as errors that keep their positions.
fn unknown_fields(decoded: &Decoded) -> Vec<FieldError> {
    let error = |error: &StrictError| FieldError::forbidden(&error.path, &*error.message).at(error.position);
    decoded.strict_errors.iter().map(error).collect()
}

/// Decodes a patched object. Unknown fields cause warnings or an error, depending on `validation`. Models the second half
/// of `applyPatchToCurrentObject`.
pub(super) fn decode_patched(
    release: Release,
    (resource, namespace): (Resource, &str),
    patched: Patched,
    validation: FieldValidation,
    warnings: &mut Vec<String>,
) -> Result<Body, ApiError> {
    let invalid = |message: &str| ApiError::invalid("", "", vec![FieldError::invalid("patch", &patched.shown, message)]);
    let decoded = decode::decode_in(release, &patched.object).map_err(|error| invalid(&error.message))?;
    if let Err(WrongKind::Kind(message) | WrongKind::Version(message)) = check_kind(release, resource, &decoded) {
        return Err(invalid(&message));
    }
    let mut found: Vec<String> = decoded.strict_errors.into_iter().map(|error| error.message).collect();
    found.sort();
    let unknown: Vec<String> = patched.strict_errors.iter().cloned().chain(found).collect();
    match validation {
        _ if unknown.is_empty() => {}
        FieldValidation::Warn => warnings.extend(unknown),
        FieldValidation::Strict => return Err(invalid(&format!("strict decoding error: {}", unknown.join(", ")))),
    }
    complete(release, resource, namespace, decoded.value, &patched.object).map_err(|message| invalid(&message))
}

/// Applies defaults and drops fields whose feature gate is disabled.
fn complete(release: Release, resource: Resource, namespace: &str, mut value: Value, sent: &Value) -> Result<Body, String> {
    if resource.info().namespaced && value.at_path(&["metadata", "namespace"]).is_none() {
        value.entry("metadata").set("namespace", Value::from(namespace));
    }
    match resource.stored() {
        Resource::Deployments | Resource::ReplicaSets | Resource::Pods | Resource::Services => defaults::apply(&mut value),
        Resource::HorizontalPodAutoscalers => {
            // An empty list of policies gets no default, and is an error.
            value = validation::as_written(&value, sent);
            defaults::apply(&mut value);
        }
        _ => unstructured::apply_defaults(resource, &mut value)?,
    }
    defaults::convert_from_extensions(&mut value);
    let mut written = validation::as_written(&value, sent);
    if !release.has(Fact::ValuesAsJson) {
        validation::restore_notation(&mut written, sent);
    }
    if matches!(resource.stored(), Resource::Deployments | Resource::ReplicaSets | Resource::Pods | Resource::HorizontalPodAutoscalers) {
        disabled_fields::drop_in(release, &mut value);
        disabled_fields::drop_in(release, &mut written);
    }
    Ok(Body { value, written })
}

/// Validates a new object. Models the strategies' `Validate`.
pub(super) fn validate(release: Release, resource: Resource, object: &Value) -> Vec<FieldError> {
    validation::new_object_in(release, resource.info().kind, object).unwrap_or_else(|| {
        let errors = metadata::validate(resource, object).into_iter().chain(unstructured::validate(resource, object));
        errors.map(|error| error.in_words_of(release)).collect()
    })
}

/// Refuses an object that breaks the rules of its kind. Each error gets its position in the text that the object was read from.
pub(super) fn invalid(resource: Resource, name: &str, written: &Value, mut errors: Vec<FieldError>) -> ApiError {
    errors.iter_mut().for_each(|error| error.position = validation::position(written, &error.field));
    ApiError::invalid(&resource.info().group_kind(), name, errors)
}

/// Validates an update. Models the strategies' `ValidateUpdate`.
pub(super) fn validate_update(release: Release, resource: Resource, new: &Value, old: &Value) -> Vec<FieldError> {
    update::object_in(release, resource.info().kind, new, old).unwrap_or_else(|| validate(release, resource, new))
}

/// Copies fields that updates cannot change from the old object. Models `rest.BeforeUpdate`.
pub(super) fn prepare_for_update(new: &mut Value, old: &Value) {
    update::prepare(new, old);
}
