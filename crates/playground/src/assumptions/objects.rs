//! Stand-ins for the objects that a manifest refers to and does not bring along.

use super::ASSUMED;
use crate::manifest::{Manifest, ManifestObject};
use crate::scenario::quoted;
use ecow::EcoString;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::Resource;
use rollscope_cluster::references::{self, Reference};
use std::collections::BTreeMap;

/// Returns a manifest with the objects that a healthy cluster would have.
///
/// An object that the Deployment needs already is left missing: somebody has deleted it on purpose.
pub(super) fn stand_ins(manifest: &Manifest, cluster: &Cluster) -> Option<Manifest> {
    let context = cluster.namespace_of_context();
    let mut wanted: BTreeMap<&str, Vec<Reference>> = BTreeMap::new();
    for object in manifest.objects() {
        let Some(spec) = &object.pod_spec else { continue };
        let present = cluster.store().deployment(&object.key(context)).map(|d| references::of_pod(d.spec.template.spec.value()));
        for mut reference in references::of_pod(spec) {
            let namespace = if reference.resource.info().namespaced { object.namespace(context) } else { "" };
            let is_brought = |other: &ManifestObject| {
                other.resource == Some(reference.resource)
                    && other.name == reference.name
                    && (namespace.is_empty() || other.namespace(context) == namespace)
            };
            let existing = reference.find(cluster.store(), namespace);
            let is_lacking = match existing {
                Some(existing) => is_stand_in(cluster, &reference, namespace) && reference.missing_key(existing).is_some(),
                None => !present.iter().flatten().any(|other| (other.resource, &other.name) == (reference.resource, &reference.name)),
            };
            if is_lacking && !manifest.objects().iter().any(is_brought) {
                let has = existing.and_then(|existing| existing.get("data")).map(Value::string_map).unwrap_or_default();
                reference.keys.extend(has.into_keys().map(EcoString::from));
                wanted.entry(namespace).or_default().push(reference);
            }
        }
    }
    let of_namespace = |(namespace, all)| Reference::merged(all).into_iter().map(move |reference| stand_in(&reference, namespace));
    let documents: Vec<String> = wanted.into_iter().flat_map(of_namespace).collect();
    (!documents.is_empty()).then(|| documents.join("---\n").into())
}

pub(crate) fn is_stand_in(cluster: &Cluster, reference: &Reference, namespace: &str) -> bool {
    let object = cluster.store().get(reference.resource, &reference.key(namespace));
    object.is_some_and(|object| object.metadata().annotation(ASSUMED).is_some())
}

/// Returns an object that lets every Pod start. A claim can therefore be used on many nodes.
pub(crate) fn stand_in(Reference { resource, name, keys }: &Reference, namespace: &str) -> String {
    let data = |value: &str| keys.iter().map(|key| format!("{}: {value}", quoted(key))).collect::<Vec<_>>().join(", ");
    let (version, rest) = match resource {
        Resource::ConfigMaps => ("v1", format!("data: {{{}}}\n", data("assumed"))),
        Resource::Secrets => ("v1", format!("data: {{{}}}\n", data("YXNzdW1lZA=="))),
        Resource::PersistentVolumeClaims => ("v1", "spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}\n".into()),
        Resource::PriorityClasses => ("scheduling.k8s.io/v1", "value: 0\n".into()),
        _ => ("v1", String::new()),
    };
    let namespace = if resource.info().namespaced { format!("  namespace: {}\n", quoted(namespace)) } else { String::new() };
    let (kind, name) = (resource.info().kind, quoted(name));
    format!("apiVersion: {version}\nkind: {kind}\nmetadata:\n  name: {name}\n{namespace}  annotations: {{{ASSUMED}: \"true\"}}\n{rest}")
}
