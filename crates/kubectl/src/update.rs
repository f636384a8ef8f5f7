//! Helpers for commands such as `set` and `rollout pause`, which read an object, change it and send the difference as a patch.
//!
//! Models `set.CalculatePatches` (k8s.io/kubectl/pkg/cmd/set/helper.go) and its callers.

use crate::commands::apply::{Versions, schema_of};
use crate::context::Context;
use crate::error::CommandError;
use crate::find::Info;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::PatchType;
use rollscope_cluster::object::Resource;

/// Returns the strategic merge patch from `before` to `after`. `None` if nothing has changed.
pub(crate) fn difference(before: &Value, after: &Value) -> Result<Option<Value>, CommandError> {
    let patch = Versions::new(before, after).patch(schema_of(before)).map_err(CommandError::new)?;
    Ok(patch.as_map().is_some_and(|members| !members.is_empty()).then_some(patch))
}

/// Sends a patch, prints the server's warnings and returns the patched object.
pub(crate) fn patch(context: &mut Context<'_>, info: &Info, kind: PatchType, patch: &Value, dry_run: bool) -> Result<Value, CommandError> {
    let served = context.patch(info, kind, patch, dry_run)?;
    context.print_warnings(&served.warnings);
    Ok(served.object)
}

/// Returns the Pod spec of an object: its own, or that of its Pod template. Models `UpdatePodSpecForObjectFn`.
pub(crate) fn pod_spec(resource: Resource, object: &mut Value) -> Option<&mut Value> {
    match resource.stored() {
        Resource::Pods => Some(object.entry("spec")),
        Resource::Deployments | Resource::ReplicaSets => Some(object.entry("spec").entry("template").entry("spec")),
        _ => None,
    }
}

/// Returns the containers of a Pod spec. `key` is `containers` or `initContainers`.
pub(crate) fn containers<'a>(spec: &'a mut Value, key: &str) -> &'a mut [Value] {
    use rollscope_api::value::Data;
    let Some(list) = spec.as_map_mut().and_then(|members| members.get_mut(key)) else { return &mut [] };
    match &mut list.data {
        Data::List(items) => items,
        _ => &mut [],
    }
}
