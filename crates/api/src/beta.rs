//! The API versions that Deployments and ReplicaSets had before apps/v1.
//!
//! All versions show the same stored objects. They differ in their defaults (`defaults.rs`), in whether the selector can change, and in
//! `spec.rollbackTo`, which is stored as an annotation.

use crate::decode::type_meta;
use crate::schema;
use crate::value::Value;

/// The oldest version. kubectl preferred it as long as it was served.
pub const EXTENSIONS: &str = "extensions/v1beta1";

pub const VERSIONS: [&str; 3] = [EXTENSIONS, "apps/v1beta1", "apps/v1beta2"];

/// The annotation that asks the Deployment controller to roll back to a revision.
pub const ROLLBACK_TO: &str = "deprecated.deployment.rollback.to";

/// Returns the version if it is a beta version of a Deployment or ReplicaSet.
pub fn version(api_version: &str, kind: &str) -> Option<&'static str> {
    VERSIONS.into_iter().find(|version| *version == api_version && schema::root(version, kind).is_some())
}

/// Returns the beta version in which an object is written, if it is.
pub fn version_of(object: &Value) -> Option<&'static str> {
    let (kind, api_version) = type_meta(object);
    version(api_version, kind)
}

/// Returns whether an update in the object's version may change the selector.
pub fn may_change_selector(object: &Value) -> bool {
    version_of(object).is_some_and(is_v1beta1)
}

fn is_v1beta1(version: &str) -> bool {
    version.ends_with("v1beta1")
}

pub(crate) fn rollback_revision(object: &Value) -> Option<i64> {
    object.at_path(&["metadata", "annotations", ROLLBACK_TO])?.as_str()?.parse().ok()
}

/// Shows a stored object in a beta version. Leaves it as it is without a version, or if its kind does not have that one.
pub fn shown_as(mut object: Value, api_version: Option<&str>) -> Value {
    let Some(version) = api_version.and_then(|wanted| version(wanted, object.text("kind"))) else { return object };
    object.set("apiVersion", Value::from(version));
    if let Some(revision) = rollback_revision(&object).filter(|_| is_v1beta1(version) && object.text("kind") == "Deployment") {
        object.entry("metadata").entry("annotations").as_map_mut().map(|annotations| annotations.remove(ROLLBACK_TO));
        let rollback_to = if revision == 0 { Value::map([]) } else { Value::map([("revision", Value::from(revision))]) };
        object.entry("spec").set("rollbackTo", rollback_to);
    }
    object
}
