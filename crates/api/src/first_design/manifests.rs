//! Tells manifests of the first design from later ones, and adapts later ones to it, so that any experiment can run in that design.

use super::{API_VERSION, has_its_type};
use crate::decode::type_meta;
use crate::hint::Hint;
use crate::release::{Fact, Release};
use crate::value::{Position, Value};

const LATER_VERSIONS: [&str; 4] = ["extensions/v1beta1", "apps/v1beta1", "apps/v1beta2", "apps/v1"];

/// A change that [`adapt`] has made to a manifest.
#[derive(Clone, Debug, PartialEq)]
pub struct Adaptation {
    /// In the form of the API server's warnings.
    pub message: &'static str,
    pub at: Position,
}

/// A field that has no equivalent in the design, and without which the rollout would be another one.
#[derive(Clone, Debug, PartialEq)]
pub struct Unsupported {
    pub message: String,
    pub at: Position,
    pub hint: Hint,
}

/// Returns whether only the first design can run an object as it is written.
pub fn is_written_for_it(object: &Value) -> bool {
    let has_min_ready_seconds = object.at_path(&["spec", "strategy", "rollingUpdate", "minReadySeconds"]).is_some();
    let selector = object.at_path(&["spec", "selector"]).and_then(Value::as_map);
    let has_plain_selector = selector.is_some_and(|labels| !labels.is_empty() && labels.values().all(|label| label.as_str().is_some()));
    has_its_type(object) || (is_later_deployment(object) && (has_plain_selector || has_min_ready_seconds))
}

/// Rewrites a Deployment of a later API version, if the release is the first design. Leaves all other objects as they are.
pub fn adapt(release: Release, object: &mut Value) -> Result<Vec<Adaptation>, Unsupported> {
    if !release.has(Fact::FirstDesign) || !is_later_deployment(object) {
        return Ok(Vec::new());
    }
    refuse_unsupported(object)?;
    object.entry("apiVersion").data = Value::from(API_VERSION).data;
    take(object, "status");
    Ok(object.as_map_mut().and_then(|members| members.get_mut("spec")).map(adapt_spec).unwrap_or_default())
}

fn refuse_unsupported(object: &Value) -> Result<(), Unsupported> {
    let fields: [(&[&str], Hint); 3] = [
        (&["spec", "paused"], Hint::new("delete the Deployment: its ReplicationControllers and Pods stay as they are", &[])),
        (&["spec", "rollbackTo"], Hint::new("apply the old template again; kubectl get rc -o wide lists the old versions", &[])),
        (&["spec", "selector", "matchExpressions"], Hint::new("write the selector as a plain map of labels", &[])),
    ];
    let is_set = |value: &&Value| value.as_bool() == Some(true) || value.as_map().is_some() || !value.items().is_empty();
    fields.into_iter().try_for_each(|(path, hint)| match object.at_path(path).filter(is_set) {
        Some(value) => {
            Err(Unsupported { message: format!("the first design of Deployments has no {}", path.join(".")), at: value.key_at, hint })
        }
        None => Ok(()),
    })
}

fn adapt_spec(spec: &mut Value) -> Vec<Adaptation> {
    let mut changes = Vec::new();
    let mut note = |old: &Value, message| changes.push(Adaptation { message, at: old.key_at });
    if let Some(labels) = spec.at_path(&["selector", "matchLabels"]).filter(|labels| labels.as_map().is_some()).cloned() {
        note(&labels, "spec.selector.matchLabels: read as spec.selector, which is a plain map in the first design");
        spec.set("selector", labels);
    }
    if let Some(seconds) = take(spec, "minReadySeconds") {
        if spec.get("strategy").is_some_and(|strategy| strategy.text("type") == "Recreate") {
            note(&seconds, "spec.minReadySeconds: left out, because only rolling updates have it in the first design");
        } else {
            note(&seconds, "spec.minReadySeconds: read as spec.strategy.rollingUpdate.minReadySeconds, its place in the first design");
            spec.entry("strategy").entry("rollingUpdate").set("minReadySeconds", seconds);
        }
    }
    for (field, message) in [
        ("progressDeadlineSeconds", "spec.progressDeadlineSeconds: left out, because the first design has no deadline, only Events"),
        ("revisionHistoryLimit", "spec.revisionHistoryLimit: left out, because the first design keeps all ReplicationControllers"),
    ] {
        take(spec, field).iter().for_each(|old| note(old, message));
    }
    if spec.get("paused").and_then(Value::as_bool) == Some(false) {
        take(spec, "paused");
    }
    changes
}

fn is_later_deployment(object: &Value) -> bool {
    matches!(type_meta(object), ("Deployment", version) if LATER_VERSIONS.contains(&version))
}

fn take(parent: &mut Value, key: &str) -> Option<Value> {
    parent.as_map_mut()?.remove(key)
}
