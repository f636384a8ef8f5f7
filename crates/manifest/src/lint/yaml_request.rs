//! The API server's answer to a request that creates a Deployment and has the text itself as its body (`application/yaml`).
//!
//! Models the create handler (k8s.io/apiserver/pkg/endpoints/handlers) and the YAML serializer of k8s.io/apimachinery, which finds
//! duplicate keys. Leaves out: other kinds in old API versions.

use rollscope_api::decode::{self, type_meta};
use rollscope_api::json::json_type;
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_api::yaml::{self, Document};
use rollscope_kubectl::kinds;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct YamlAnswer {
    /// Unknown and duplicate fields.
    pub(super) strict: Vec<String>,
    /// The message of a refusal.
    pub(super) error: Option<String>,
}

const KIND: &str = "Deployment";
const API_VERSION: &str = "apps/v1";

/// Reads only the first document. An empty one is an empty Deployment.
pub(super) fn answer(release: Release, text: &str) -> YamlAnswer {
    match yaml::parse_first(text) {
        Ok(document) if document.value.is_null() => YamlAnswer::default(),
        Err(error) => unrecognized(text, error.yaml_message()),
        Ok(document) => match type_error(&document.value) {
            Some(message) => unrecognized(text, &message),
            None => decoded(release, &document),
        },
    }
}

/// Models `transformDecodeError` for an object without a kind, and `summarizeData`.
fn unrecognized(text: &str, message: &str) -> YamlAnswer {
    const SUMMARY_BYTES: usize = 30;
    let bytes = text.as_bytes();
    let start = &bytes[..bytes.len().min(SUMMARY_BYTES)];
    let summary = match bytes.first() {
        None => "<empty>".to_string(),
        Some(b'{') => String::from_utf8_lossy(start).into_owned(),
        Some(_) => start.iter().map(|byte| format!("{byte:02x}")).collect(),
    };
    let more = if bytes.len() > SUMMARY_BYTES { " ..." } else { "" };
    let error = format!("the object provided is unrecognized (must be of type {KIND}): {message} ({summary}{more})");
    YamlAnswer { strict: Vec::new(), error: Some(error) }
}

/// Models `SimpleMetaFactory.Interpret`.
fn type_error(value: &Value) -> Option<String> {
    let error = |problem: &str| format!("couldn't get version/kind; json parse error: json: cannot unmarshal {problem}");
    if value.as_map().is_none() {
        let go_type = r#"struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }"#;
        return Some(error(&format!("{} into Go value of type {go_type}", json_type(value))));
    }
    for key in ["apiVersion", "kind"] {
        let member = value.get(key).filter(|member| !member.is_null() && member.as_str().is_none());
        if let Some(member) = member {
            return Some(error(&format!("{} into Go struct field .{key} of type string", json_type(member))));
        }
    }
    let (_, version) = type_meta(value);
    (version.matches('/').count() > 1).then(|| format!("unexpected GroupVersion string: {version}"))
}

/// Decodes the object. A missing kind or API version defaults to that of the URL.
fn decoded(release: Release, document: &Document) -> YamlAnswer {
    let mut value = document.value.clone();
    for (key, default) in [("apiVersion", API_VERSION), ("kind", KIND)] {
        if value.get(key).and_then(Value::as_str).is_none_or(str::is_empty) {
            value.set(key, Value::from(default));
        }
    }
    let refuse = |message: &str| Some(decode::cannot_be_handled(&value, KIND, message));
    let (kind, api_version) = type_meta(&value);
    // The server can decode the beta versions, but does not accept them at this URL.
    let is_old = kind == KIND && rollscope_api::beta::VERSIONS.contains(&api_version);
    let is_list = (api_version, kind) == ("v1", "List");
    if !kinds::is_served(api_version, kind) && !is_old && !is_list {
        return YamlAnswer { strict: Vec::new(), error: refuse(&decode::no_kind_is_registered(&value)) };
    }
    if kind != KIND {
        let version = api_version.rsplit('/').next().unwrap_or_default();
        let error = refuse(&format!("converting ({version}.{kind}) to (apps.{KIND}): unknown conversion"));
        return YamlAnswer { strict: Vec::new(), error };
    }
    match decode::decode_in(release, &value) {
        Err(error) => YamlAnswer { strict: Vec::new(), error: refuse(&error.message) },
        Ok(decoded) => {
            let unknown = decoded.strict_errors.into_iter().map(|error| error.message);
            let strict: Vec<String> = document.strict_yaml_error().into_iter().chain(unknown).collect();
            let wrong_version =
                format!("the API version in the data ({api_version}) does not match the expected API version ({API_VERSION})");
            let error = match strict.is_empty() {
                false => refuse(&format!("strict decoding error: {}", strict.join(", "))),
                true => is_old.then_some(wrong_version),
            };
            YamlAnswer { strict, error }
        }
    }
}
