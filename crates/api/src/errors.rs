//! Field errors and the API server's error responses.
//!
//! Models `field.Error` and `field.ErrorList` (k8s.io/apimachinery/pkg/util/validation/field), and the constructors of
//! `pkg/api/errors` that a cluster without authorization and admission webhooks needs (`ApiError`).

mod api_error;

pub use api_error::{ApiError, Reason, aggregate, distinct_messages};

use crate::go_text;
use crate::hint::Hint;
use crate::release::{Fact, Release};
use crate::value::{Position, Value};

/// Models `field.ErrorType`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ErrorType {
    /// A referenced object or item does not exist.
    NotFound,
    Required,
    /// A value that must be unique occurs twice.
    Duplicate,
    /// A value is malformed or out of range.
    Invalid,
    /// A value is not in the list of supported ones.
    NotSupported,
    /// A value is well formed but not permitted here.
    Forbidden,
    TooLong,
    TooMany,
    /// A value cannot be decoded into the type of its field.
    TypeInvalid,
}

impl ErrorType {
    /// Returns the name in a Status object, such as `FieldValueInvalid`.
    pub fn name(self) -> &'static str {
        match self {
            ErrorType::NotFound => "FieldValueNotFound",
            ErrorType::Required => "FieldValueRequired",
            ErrorType::Duplicate => "FieldValueDuplicate",
            ErrorType::Invalid => "FieldValueInvalid",
            ErrorType::NotSupported => "FieldValueNotSupported",
            ErrorType::Forbidden => "FieldValueForbidden",
            ErrorType::TooLong => "FieldValueTooLong",
            ErrorType::TooMany => "FieldValueTooMany",
            ErrorType::TypeInvalid => "FieldValueTypeInvalid",
        }
    }

    /// Returns the start of the message, such as `Invalid value`.
    pub fn text(self) -> &'static str {
        match self {
            ErrorType::NotFound => "Not found",
            ErrorType::Required => "Required value",
            ErrorType::Duplicate => "Duplicate value",
            ErrorType::Invalid | ErrorType::TypeInvalid => "Invalid value",
            ErrorType::NotSupported => "Unsupported value",
            ErrorType::Forbidden => "Forbidden",
            ErrorType::TooLong => "Too long",
            ErrorType::TooMany => "Too many",
        }
    }
}

/// A rejected value and its text in the message.
///
/// Go quotes plain strings and prints everything else as JSON. That includes strings of a named type such as
/// `core.Protocol`, and structs, whose fields keep their order.
#[derive(Clone, Debug, PartialEq)]
pub struct BadValue {
    pub value: Value,
    /// The value as the message shows it.
    pub text: String,
}

impl BadValue {
    /// Creates a value for a string of a named type, such as `core.Protocol`.
    pub fn named(text: &str) -> BadValue {
        BadValue { value: Value::from(text), text: go_text::marshal_string(text) }
    }

    /// Creates a value for anything but structs and plain strings. Map keys are sorted.
    pub fn json(value: &Value) -> BadValue {
        BadValue { value: value.clone(), text: go_text::marshal(value) }
    }
}

impl From<&str> for BadValue {
    fn from(text: &str) -> BadValue {
        BadValue { value: Value::from(text), text: go_text::quote(text) }
    }
}

impl From<&String> for BadValue {
    fn from(text: &String) -> BadValue {
        BadValue::from(text.as_str())
    }
}

impl From<i64> for BadValue {
    fn from(number: i64) -> BadValue {
        BadValue { value: Value::from(number), text: number.to_string() }
    }
}

impl From<bool> for BadValue {
    fn from(flag: bool) -> BadValue {
        BadValue { value: Value::from(flag), text: flag.to_string() }
    }
}

/// Models `field.Error`.
#[derive(Clone, Debug, PartialEq)]
pub struct FieldError {
    pub kind: ErrorType,
    /// For example `spec.template.spec.containers[0].name`.
    pub field: String,
    /// The rejected value, for error types that carry one upstream.
    pub bad_value: Option<Value>,
    /// The rest of the message; may be empty.
    pub detail: String,
    /// Position of the field in the text that was sent, or of its nearest parent there. The API server sets it; until then, and
    /// for objects without a text, it is `Position::NONE`.
    pub position: Position,
    /// A suggestion of Rollscope's own, which is not part of the server's message.
    pub hint: Option<Hint>,
    /// `bad_value` as the message shows it.
    bad_value_text: String,
}

impl FieldError {
    fn new(kind: ErrorType, field: impl ToString, bad: BadValue, detail: impl Into<String>) -> FieldError {
        FieldError {
            kind,
            field: field.to_string(),
            bad_value: Some(bad.value),
            detail: detail.into(),
            position: Position::NONE,
            hint: None,
            bad_value_text: bad.text,
        }
    }

    /// Models `field.Invalid`.
    pub fn invalid(field: impl ToString, bad: impl Into<BadValue>, detail: impl Into<String>) -> FieldError {
        FieldError::new(ErrorType::Invalid, field, bad.into(), detail)
    }

    /// Models `field.Required`.
    pub fn required(field: impl ToString, detail: impl Into<String>) -> FieldError {
        FieldError::new(ErrorType::Required, field, BadValue::from(""), detail)
    }

    /// Models `field.Forbidden`.
    pub fn forbidden(field: impl ToString, detail: impl Into<String>) -> FieldError {
        FieldError::new(ErrorType::Forbidden, field, BadValue::from(""), detail)
    }

    /// Models `field.Duplicate`.
    pub fn duplicate(field: impl ToString, bad: impl Into<BadValue>) -> FieldError {
        FieldError::new(ErrorType::Duplicate, field, bad.into(), "")
    }

    /// Models `field.NotFound`.
    pub fn not_found(field: impl ToString, bad: impl Into<BadValue>) -> FieldError {
        FieldError::new(ErrorType::NotFound, field, bad.into(), "")
    }

    /// Models `field.NotSupported`. Adds a hint if a supported value is similar.
    pub fn not_supported(field: impl ToString, bad: impl Into<BadValue>, valid: &[&str]) -> FieldError {
        let quoted: Vec<String> = valid.iter().map(|value| go_text::quote(value)).collect();
        let detail = if quoted.is_empty() { String::new() } else { format!("supported values: {}", quoted.join(", ")) };
        let bad = bad.into();
        let hint = bad.value.as_str().and_then(|text| crate::hint::did_you_mean(text, valid.iter().copied()));
        FieldError { hint, ..FieldError::new(ErrorType::NotSupported, field, bad, detail) }
    }

    /// Models `field.TooLong`, which counts bytes.
    pub fn too_long(field: impl ToString, max_length: usize) -> FieldError {
        let detail = format!("may not be more than {max_length} byte{}", if max_length == 1 { "" } else { "s" });
        FieldError::new(ErrorType::TooLong, field, BadValue::from("<value omitted>"), detail)
    }

    /// Models `field.TooMany`.
    pub fn too_many(field: impl ToString, actual: usize, max: usize) -> FieldError {
        let detail = format!("must have at most {max} item{}", if max == 1 { "" } else { "s" });
        FieldError::new(ErrorType::TooMany, field, BadValue::from(actual as i64), detail)
    }

    /// Models `field.TypeInvalid`.
    pub fn type_invalid(field: impl ToString, bad: impl Into<BadValue>, detail: impl Into<String>) -> FieldError {
        FieldError::new(ErrorType::TypeInvalid, field, bad.into(), detail)
    }

    pub fn at(self, position: Position) -> FieldError {
        FieldError { position, ..self }
    }

    /// Rewords the messages that many rules share, which are written as in 1.36.
    pub fn in_words_of(mut self, release: Release) -> FieldError {
        self.detail = match self.kind {
            ErrorType::TooLong if !release.has(Fact::TooLongSaysMayNot) => self.detail.replace("may not be more than", "must have at most"),
            _ => crate::names::in_words_of(release, self.detail),
        };
        self
    }

    /// Returns the message without the field's path. Models `ErrorBody`.
    pub fn body(&self) -> String {
        let text = self.kind.text();
        let mut body = match self.kind {
            ErrorType::Required | ErrorType::Forbidden | ErrorType::TooLong => text.to_string(),
            _ => format!("{text}: {}", self.bad_value_text),
        };
        if !self.detail.is_empty() {
            body.push_str(": ");
            body.push_str(&self.detail);
        }
        body
    }

    /// Returns the full message. Models `Error`.
    pub fn message(&self) -> String {
        format!("{}: {}", self.field, self.body())
    }
}
