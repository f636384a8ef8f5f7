//! Finds the new and old ReplicaSets of a Deployment, and their revisions. Models k8s.io/kubectl/pkg/util/deployment.

use crate::context::Context;
use crate::fields::{items, text};
use rollscope_api::labels::label_selector_as_selector;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

pub(crate) const REVISION: &str = "deployment.kubernetes.io/revision";
const POD_TEMPLATE_HASH: &str = "pod-template-hash";

/// Returns the objects of a resource that an owner selects and controls, sorted by name.
pub(crate) fn controlled(context: &Context<'_>, owner: &Value, resource: Resource) -> Vec<Value> {
    let Ok(selector) = label_selector_as_selector(owner.at_path(&["spec", "selector"])) else { return Vec::new() };
    let uid = text(owner, &["metadata", "uid"]);
    let objects = context.cluster.api_list(resource, Some(text(owner, &["metadata", "namespace"])));
    let selected = objects.iter().filter(|object| selector.matches(&object.metadata().labels)).map(|object| object.to_value());
    selected.filter(|object| is_controlled_by(object, uid)).collect()
}

/// Models `metav1.IsControlledBy`.
fn is_controlled_by(object: &Value, uid: &str) -> bool {
    let owners = items(object, &["metadata", "ownerReferences"]);
    owners.iter().any(|owner| owner.get("controller").and_then(Value::as_bool) == Some(true) && text(owner, &["uid"]) == uid)
}

/// Returns the old ReplicaSets of a Deployment, oldest first, and the new one. Models `GetAllReplicaSets`.
pub(crate) fn old_and_new(context: &Context<'_>, deployment: &Value) -> (Vec<Value>, Option<Value>) {
    let mut all = controlled(context, deployment, Resource::ReplicaSets);
    all.sort_by_cached_key(|rs| (text(rs, &["metadata", "creationTimestamp"]).to_string(), text(rs, &["metadata", "name"]).to_string()));
    let template = template_without_hash(deployment);
    let new = all.iter().position(|rs| template_without_hash(rs) == template).map(|index| all.remove(index));
    (all, new)
}

/// Returns the ReplicaSets of a Deployment with their revisions: the old ones by age, then the new one.
pub(crate) fn revisions(context: &Context<'_>, deployment: &Value) -> Vec<(i64, Value)> {
    let (old, new) = old_and_new(context, deployment);
    old.into_iter().chain(new).filter_map(|rs| Some((revision(&rs)?, rs))).collect()
}

/// Returns the Pod template without the label `pod-template-hash`. Models `equalIgnoreHash`.
pub(crate) fn template_without_hash(object: &Value) -> Value {
    let mut template = object.at_path(&["spec", "template"]).cloned().unwrap_or_default();
    if let Some(labels) = template.entry("metadata").entry("labels").as_map_mut() {
        labels.remove(POD_TEMPLATE_HASH);
    }
    template
}

/// Returns the revision of a Deployment or ReplicaSet: 0 without the annotation, `None` if it is not a number. Models
/// `deploymentutil.Revision`.
pub(crate) fn revision(object: &Value) -> Option<i64> {
    match text(object, &["metadata", "annotations", REVISION]) {
        "" => Some(0),
        revision => revision.parse().ok(),
    }
}
