//! Describes Deployments and ReplicaSets.

use super::describe_pod_template;
use super::layout::{each, fill, join};
use crate::context::Context;
use crate::fields::{at, flag, items, text};
use crate::replica_sets::{controlled, old_and_new};
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

const DEPLOYMENT: &str = "
Name:\t{metadata.name}
Namespace:\t{metadata.namespace}
CreationTimestamp:\t{metadata.creationTimestamp:time}
Labels:\t{metadata.labels:labels|<none>}
Annotations:\t{metadata.annotations:annotations|<none>}
Selector:\t{spec.selector:selector}
Replicas:\t{spec.replicas|0} desired | {status.updatedReplicas|0} updated | {status.replicas|0} total | \
    {status.availableReplicas|0} available | {status.unavailableReplicas|0} unavailable
StrategyType:\t{spec.strategy.type}
MinReadySeconds:\t{spec.minReadySeconds|0}
[RollingUpdateStrategy:\t{spec.strategy.rollingUpdate.maxUnavailable} max unavailable, {spec.strategy.rollingUpdate.maxSurge} max surge]
{$template_and_conditions}
[OldReplicaSets:\t{$old}\nNewReplicaSet:\t{$new|<none>}]";

const REPLICA_SET: &str = "
Name:\t{metadata.name}
Namespace:\t{metadata.namespace}
Selector:\t{spec.selector:selector}
Labels:\t{metadata.labels:labels|<none>}
Annotations:\t{metadata.annotations:annotations|<none>}
[Controlled By:\t{$controller}]
Replicas:\t{status.replicas|0} current / {spec.replicas|0} desired
Pods Status:\t{$phases}
{$template_and_conditions}";

pub(super) fn deployment(context: &Context<'_>, object: &Value) -> String {
    let size = |set: &Value| fill("{metadata.name} ({status.replicas|0}/{spec.replicas|0} replicas created)", set, &[]);
    let (old, new) = old_and_new(context, object);
    let old = if old.is_empty() && new.is_some() { "<none>".into() } else { join(old.iter().map(size), ", ") };
    let new = new.as_ref().map(size).unwrap_or_default();
    fill(DEPLOYMENT, object, &[("template_and_conditions", &template_and_conditions(context, object)), ("old", &old), ("new", &new)])
}

pub(super) fn replica_set(context: &Context<'_>, object: &Value) -> String {
    let pods = controlled(context, object, Resource::Pods);
    let parts: &[(&str, &str)] = &[
        ("controller", &controller(object)),
        ("phases", &phases(&pods)),
        ("template_and_conditions", &template_and_conditions(context, object)),
    ];
    fill(REPLICA_SET, object, parts)
}

pub(super) fn phases(pods: &[Value]) -> String {
    let count = |phase| pods.iter().filter(|pod| text(pod, &["status", "phase"]) == phase).count();
    let [running, pending, succeeded, failed] = ["Running", "Pending", "Succeeded", "Failed"].map(count);
    format!("{running} Running / {pending} Waiting / {succeeded} Succeeded / {failed} Failed")
}

pub(super) fn template_and_conditions(context: &Context<'_>, object: &Value) -> String {
    let layout = "{$template}\n[Conditions:\n  Type\tStatus\tReason\n  ----\t------\t------\n{$rows}]";
    let rows = each("  {type} \t{status}\t{reason}", items(object, &["status", "conditions"]));
    fill(
        layout,
        object,
        &[("template", describe_pod_template(context.cluster.release(), at(object, &["spec", "template"])).trim_end()), ("rows", &rows)],
    )
}

/// Returns `Deployment/web`, or an empty text for an object without a controller.
pub(super) fn controller(object: &Value) -> String {
    let owner = items(object, &["metadata", "ownerReferences"]).iter().find(|owner| flag(owner, &["controller"]));
    owner.map(|owner| fill("{kind}/{name}", owner, &[])).unwrap_or_default()
}
