//! The objects that a Pod needs: ConfigMaps, Secrets, claims, its ServiceAccount and its PriorityClass.

use crate::apiserver::store::{Key, Store, key};
use crate::object::Resource;
use ecow::EcoString;
use rollscope_api::value::Value;
use std::collections::{BTreeMap, BTreeSet};

/// An object that must exist. Optional ones are not listed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Reference {
    pub resource: Resource,
    pub name: EcoString,
    /// The keys that a ConfigMap or Secret must have.
    pub keys: Vec<EcoString>,
}

impl Reference {
    /// Returns the fields of the object, if it exists.
    pub fn find<'a>(&self, store: &'a Store, namespace: &str) -> Option<&'a Value> {
        store.get(self.resource, &self.key(namespace))?.as_unstructured()
    }

    /// Returns the key of the object that a Pod in this namespace means.
    pub fn key(&self, namespace: &str) -> Key {
        key(if self.resource.info().namespaced { namespace } else { "" }, &self.name)
    }

    /// Returns one reference for each object, with all of its keys.
    pub fn merged(references: impl IntoIterator<Item = Reference>) -> Vec<Reference> {
        let mut objects: BTreeMap<(Resource, EcoString), BTreeSet<EcoString>> = BTreeMap::new();
        for Reference { resource, name, keys } in references {
            objects.entry((resource, name)).or_default().extend(keys);
        }
        objects.into_iter().map(|((resource, name), keys)| Reference { resource, name, keys: keys.into_iter().collect() }).collect()
    }

    /// Returns the first key that a ConfigMap or Secret lacks.
    pub fn missing_key(&self, object: &Value) -> Option<&EcoString> {
        self.keys.iter().find(|key| ["data", "binaryData"].iter().all(|part| object.at_path(&[part, key]).is_none()))
    }

    /// Reads a source such as `configMapKeyRef`, in which the member `name_key` holds the name.
    fn read(resource: Resource, source: Option<&Value>, name_key: &str) -> Option<Reference> {
        let source = source.filter(|source| source.get("optional").and_then(Value::as_bool) != Some(true))?;
        let keys = std::iter::once(source).chain(source.list("items")).filter_map(|item| item.get("key")?.as_str());
        let name = Some(source.text(name_key)).filter(|name| !name.is_empty())?;
        Some(Reference { resource, name: name.into(), keys: keys.map(EcoString::from).collect() })
    }
}

/// Returns everything that a Pod needs. An object may occur more than once.
pub fn of_pod(spec: &Value) -> Vec<Reference> {
    let of_volumes = used_volumes(spec).flat_map(of_volume);
    for_admission(spec).chain(of_volumes).chain(containers(spec).flat_map(of_environment)).collect()
}

/// Returns the ServiceAccount and the PriorityClass, unless every cluster has them.
pub(crate) fn for_admission(spec: &Value) -> impl Iterator<Item = Reference> {
    let account = if spec.text("serviceAccountName").is_empty() { "serviceAccount" } else { "serviceAccountName" };
    let named = [(Resource::ServiceAccounts, account), (Resource::PriorityClasses, "priorityClassName")];
    let is_built_in = |reference: &Reference| match reference.resource {
        Resource::ServiceAccounts => reference.name == "default",
        _ => ["system-cluster-critical", "system-node-critical"].contains(&reference.name.as_str()),
    };
    named.into_iter().filter_map(|(resource, key)| Reference::read(resource, Some(spec), key)).filter(move |found| !is_built_in(found))
}

/// Returns the sources of a container's variables, in the order in which the kubelet reads them.
pub(crate) fn of_environment(container: &Value) -> impl Iterator<Item = Reference> {
    let kinds = [
        (Resource::ConfigMaps, "configMapRef"),
        (Resource::Secrets, "secretRef"),
        (Resource::ConfigMaps, "configMapKeyRef"),
        (Resource::Secrets, "secretKeyRef"),
    ];
    let sources = container.list("envFrom").iter().chain(container.list("env").iter().filter_map(|variable| variable.get("valueFrom")));
    sources.flat_map(move |source| kinds.into_iter().filter_map(|(resource, key)| Reference::read(resource, source.get(key), "name")))
}

pub(crate) fn of_volume(volume: &Value) -> impl Iterator<Item = Reference> {
    let direct = [
        Reference::read(Resource::ConfigMaps, volume.get("configMap"), "name"),
        Reference::read(Resource::Secrets, volume.get("secret"), "secretName"),
        claim_of(volume),
    ];
    let projected = volume.get("projected").map_or(&[][..], |projected| projected.list("sources")).iter().flat_map(|source| {
        [(Resource::ConfigMaps, "configMap"), (Resource::Secrets, "secret")]
            .map(|(resource, key)| Reference::read(resource, source.get(key), "name"))
    });
    direct.into_iter().chain(projected).flatten()
}

pub(crate) fn claim_of(volume: &Value) -> Option<Reference> {
    Reference::read(Resource::PersistentVolumeClaims, volume.get("persistentVolumeClaim"), "claimName")
}

/// Returns whether a claim has this access mode.
pub fn has_access_mode(claim: &Value, mode: &str) -> bool {
    claim.get("spec").is_some_and(|spec| spec.list("accessModes").iter().any(|other| other.as_str() == Some(mode)))
}

/// Returns whether several nodes can use a claim at once.
pub fn is_shared_claim(claim: &Value) -> bool {
    ["ReadWriteMany", "ReadOnlyMany"].iter().any(|mode| has_access_mode(claim, mode))
}

/// Returns the volumes that a container mounts, and all claims, which the scheduler checks even if none does.
fn used_volumes(spec: &Value) -> impl Iterator<Item = &Value> {
    spec.list("volumes").iter().filter(|volume| is_mounted(spec, volume) || claim_of(volume).is_some())
}

pub(crate) fn is_mounted(spec: &Value, volume: &Value) -> bool {
    let mut mounts = containers(spec).flat_map(|container| container.list("volumeMounts").iter().chain(container.list("volumeDevices")));
    mounts.any(|mount| mount.text("name") == volume.text("name"))
}

/// Returns the init containers, followed by the others.
pub fn containers(spec: &Value) -> impl Iterator<Item = &Value> {
    spec.list("initContainers").iter().chain(spec.list("containers"))
}
