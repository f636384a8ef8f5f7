//! Defaulted objects and hashes of Pod templates, for `rollscope default` and `rollscope hash`.
//!
//! Does not ask the API server: API versions that it no longer serves still have defaults here.

use super::objects_of;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_api::{decode, defaults, disabled_fields, first_design, pod_template_hash, schema, warnings, yaml};
use rollscope_cluster::object::Resource;
use rollscope_kubectl::{kinds, not_modelled};
use std::collections::BTreeSet;

/// An object with all defaults, as the server returns it.
#[derive(Clone, Debug, PartialEq)]
pub struct Defaulted {
    /// Has no status and no generated fields such as `uid`. Objects of apps/v1beta1 and apps/v1beta2 are converted to apps/v1.
    pub object: Value,
    /// Warnings on creation.
    pub warnings: Vec<String>,
}

/// Returns the defaulted objects of a text without validating them. Fails with the message of kubectl or the server.
///
/// Skips the kinds that `without_defaults` names, unless there are no others.
pub fn default_objects(text: &str) -> Result<Vec<Defaulted>, String> {
    default_objects_in(Release::default(), text)
}

/// Like [`default_objects`], for a release other than 1.36.
pub fn default_objects_in(release: Release, text: &str) -> Result<Vec<Defaulted>, String> {
    let objects = objects(release, text, &|object| has_defaults(release, object))?;
    if objects.is_empty() {
        return Err("no objects in it".to_string());
    }
    Ok(objects.into_iter().map(|object| as_returned(release, object)).collect())
}

/// Returns the kinds in a text whose defaults are not known here.
pub fn without_defaults(text: &str) -> BTreeSet<String> {
    without_defaults_in(Release::default(), text)
}

/// Like [`without_defaults`], for a release other than 1.36.
pub fn without_defaults_in(release: Release, text: &str) -> BTreeSet<String> {
    let documents: Vec<Value> = yaml::parse_documents(text).into_iter().flatten().map(|document| document.value).collect();
    documents
        .iter()
        .flat_map(objects_of)
        .filter(|object| !has_defaults(release, object))
        .map(|object| object.text("kind").to_string())
        .collect()
}

/// Also true for a misspelt kind or version, so that it is reported.
fn has_defaults(release: Release, object: &Value) -> bool {
    let is_known = not_modelled::kind_left_out(object).is_some() || Resource::of_kind(kinds::canonical_kind(object)).is_some();
    has_schema(release, object) || !is_known
}

fn has_schema(release: Release, object: &Value) -> bool {
    let (kind, api_version) = decode::type_meta(object);
    schema::root(api_version, kind).is_some() && (release.has(Fact::FirstDesign) || !first_design::has_its_type(object))
}

/// Returns the label `pod-template-hash` for the first Pod template in a text.
pub fn hash_template(text: &str, collision_count: Option<i32>) -> Result<String, String> {
    hash_template_in(Release::default(), text, collision_count)
}

pub fn hash_template_in(release: Release, text: &str, collision_count: Option<i32>) -> Result<String, String> {
    Ok(pod_template_hash::compute_hash_in(release, &template(release, text)?, collision_count))
}

/// Returns the text that `hash_template` hashes.
pub fn dump_template(text: &str) -> Result<String, String> {
    dump_template_in(Release::default(), text)
}

pub fn dump_template_in(release: Release, text: &str) -> Result<String, String> {
    Ok(pod_template_hash::dump_in(release, &template(release, text)?))
}

fn template(release: Release, text: &str) -> Result<Value, String> {
    let has_template = |object: &Value| has_defaults(release, object) && object.at_path(&["spec", "template"]).is_some();
    let found = objects(release, text, &has_template)?.into_iter().find_map(|object| object.at_path(&["spec", "template"]).cloned());
    found.ok_or_else(|| "no object in it has a template".to_string())
}

/// Decodes and defaults the wanted objects of a text. If there is none, the errors of the others say why.
fn objects(release: Release, text: &str, is_wanted: &dyn Fn(&Value) -> bool) -> Result<Vec<Value>, String> {
    let documents = yaml::parse_documents_in(release, text).into_iter().map(|document| document.map(|document| document.value));
    let documents: Vec<Value> = documents.collect::<Result<_, _>>().map_err(|error| error.message)?;
    let all = || documents.iter().flat_map(objects_of);
    let has_wanted = all().any(is_wanted);
    all().filter(|object| !has_wanted || is_wanted(object)).map(|object| decode_and_default(release, object)).collect()
}

fn decode_and_default(release: Release, value: &Value) -> Result<Value, String> {
    let (kind, api_version) = decode::type_meta(value);
    if !has_schema(release, value) {
        return Err(format!("there is no defaulting of kind {kind:?} in version {api_version:?} here"));
    }
    let mut value = value.clone();
    first_design::adapt(release, &mut value).map_err(|unsupported| unsupported.message)?;
    decode::drop_null_members(&mut value);
    let decoded = decode::decode_in(release, &value).map_err(|error| error.message)?;
    if let Some(message) = decoded.strict_message() {
        return Err(message);
    }
    let mut object = decoded.value;
    let has_namespace = object.at_path(&["metadata", "namespace"]).is_some();
    defaults::apply(&mut object);
    if decoded.api_version == "extensions/v1beta1" && !release.has(Fact::BetaApis) {
        // The server no longer stores this version, so it neither adds a namespace nor drops disabled fields.
        object.entry("metadata").as_map_mut().filter(|_| !has_namespace).map(|members| members.remove("namespace"));
    } else {
        disabled_fields::drop_in(release, &mut object);
    }
    Ok(object)
}

fn as_returned(release: Release, mut object: Value) -> Defaulted {
    let (kind, api_version) = decode::type_meta(&object);
    let is_oldest = api_version == "extensions/v1beta1";
    let converts = matches!(api_version, "apps/v1beta1" | "apps/v1beta2");
    // There are no warnings for the oldest version.
    let warnings = if is_oldest { Vec::new() } else { warnings::new_object_in(release, kind, &object) };
    defaults::wipe_object_meta_system_fields(&mut object);
    if !release.has(Fact::NoNullTimestamps) && object.at_path(&["spec", "template"]).is_some() {
        object.entry("spec").entry("template").entry("metadata").entry("creationTimestamp");
    }
    if converts {
        object.set("apiVersion", Value::from("apps/v1"));
    }
    for (path, member) in [("", "status"), ("metadata", "resourceVersion")] {
        let parent = if path.is_empty() { &mut object } else { object.entry(path) };
        parent.as_map_mut().map(|members| members.remove(member));
    }
    Defaulted { object, warnings }
}
