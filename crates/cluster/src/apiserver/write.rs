//! Creation and update of objects, between decoding and storage.
//!
//! Models `Store.Create` and `Store.Update` (k8s.io/apiserver/pkg/registry/generic), `rest.BeforeCreate` and
//! `rest.BeforeUpdate`, and the strategies' `PrepareForCreate` and `PrepareForUpdate`.

use super::ApiServer;
use super::body::{self, Body};
use super::deletion::should_delete_during_update;
use super::request::Served;
use super::store::{Key, key};
use super::{admission, pods, service_addresses, unstructured, validation};
use crate::object::{Object, Resource, Unstructured};
use ecow::{EcoString, eco_format};
use rollscope_api::deployment::Deployment;
use rollscope_api::errors::{ApiError, FieldError};
use rollscope_api::meta::{ObjectMeta, Uid};
use rollscope_api::names::{RANDOM_SUFFIX_LENGTH, generated_name_base, safe_encode_string};
use rollscope_api::node::Node;
use rollscope_api::pod::Pod;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::value::{Map, Value};
use rollscope_api::{beta, defaults, warnings};
use std::rc::Rc;

/// The URL of an object.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Target<'a> {
    pub(crate) resource: Resource,
    pub(crate) namespace: &'a str,
    pub(crate) name: &'a str,
}

impl Target<'_> {
    pub(crate) fn key(self) -> Key {
        if self.resource.info().namespaced { key(self.namespace, self.name) } else { key("", self.name) }
    }

    pub(super) fn group_resource(self) -> String {
        self.resource.info().group_resource()
    }
}

/// The source of an update, which determines what it can change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Update {
    /// A complete object in a PUT request.
    Put,
    Patch,
    /// A patch of the status subresource.
    PatchStatus,
    /// The scale subresource.
    Scale,
}

/// The value of `ObjectMeta::idle_scalings` after the size was set without the scale subresource.
pub(super) const IDLE_SCALINGS: u8 = 2;

fn metadata_of(value: &Value) -> ObjectMeta {
    value.get("metadata").map(ObjectMeta::from_value).unwrap_or_default()
}

/// Fails with BadRequest if the namespaces of object and URL differ. Models `EnsureObjectNamespaceMatchesRequestNamespace`.
fn ensure_namespace(target: Target<'_>, metadata: &mut ObjectMeta) -> Result<(), ApiError> {
    let requested = if target.resource.info().namespaced { target.namespace } else { "" };
    if !requested.is_empty() && !metadata.namespace.is_empty() && metadata.namespace != requested {
        return Err(ApiError::bad_request("the namespace of the provided object does not match the namespace sent on the request"));
    }
    metadata.namespace = requested.into();
    Ok(())
}

/// Creates an object. Models `Store.Create`.
pub(crate) fn create(server: &mut ApiServer, resource: Resource, namespace: &str, sent: &Value) -> Result<Served, ApiError> {
    let release = server.release();
    let Body { mut value, mut written } = with_addresses(server, resource, body::decode(release, resource, namespace, sent)?, None)?;
    let mut metadata = metadata_of(&value);
    ensure_namespace(Target { resource, namespace, name: "" }, &mut metadata)?;
    server.now().stamp_creation(&mut metadata);
    metadata.idle_scalings = IDLE_SCALINGS;
    metadata.deletion_timestamp = None;
    metadata.deletion_grace_period_seconds = None;
    metadata.uid = Uid::default();
    metadata.generation = i64::from(counts_generations(resource.stored(), server.release()));
    if resource != resource.stored() {
        (metadata.is_first_design, metadata.owner_references) = (true, Default::default());
    }
    admission::admit_creation(server.store(), resource, &metadata.namespace)?;
    let generated = metadata.name.is_empty() && !metadata.generate_name.is_empty();
    if generated {
        metadata.name = generate_name(server, resource, &metadata)?;
    }
    for tree in [&mut value, &mut written] {
        defaults::wipe_object_meta_system_fields(tree);
        for (key, text) in [("name", &metadata.name), ("namespace", &metadata.namespace)] {
            if !text.is_empty() {
                tree.entry("metadata").set(key, Value::from(text.as_str()));
            }
        }
    }
    let errors = body::validate(release, resource, &written);
    if !errors.is_empty() {
        return Err(body::invalid(resource, &metadata.name, &written, errors));
    }
    let warnings = warnings::new_object_in(release, resource.info().kind, &written);
    if resource == Resource::Pods && generated {
        // Pods get their generated names later, when they are stored.
        metadata.name.clear();
    }
    let object = store_new_object(server, resource, &value, metadata)?;
    Ok(Served { object: beta::shown_as(object.to_value(), beta::version_of(sent)), warnings })
}

fn counts_generations(resource: Resource, release: Release) -> bool {
    match resource {
        Resource::Deployments | Resource::ReplicaSets | Resource::PodDisruptionBudgets => true,
        Resource::Pods => release.has(Fact::PodGeneration),
        Resource::HorizontalPodAutoscalers => release.has(Fact::AutoscalerGeneration),
        _ => false,
    }
}

/// Gives a Service its addresses and node ports, which it needs to be valid.
fn with_addresses(
    server: &mut ApiServer,
    resource: Resource,
    Body { mut value, written }: Body,
    old: Option<&Object>,
) -> Result<Body, ApiError> {
    if resource != Resource::Services {
        return Ok(Body { value, written });
    }
    let assigned = service_addresses::assign(server, value.entry("spec"), old);
    assigned.map_err(|error| body::invalid(resource, &metadata_of(&value).name, &value, vec![*error]))?;
    Ok(Body { written: rollscope_api::validation::as_written(&value, &written), value })
}

fn store_new_object(server: &mut ApiServer, resource: Resource, value: &Value, metadata: ObjectMeta) -> Result<Object, ApiError> {
    let key = key(&metadata.namespace, &metadata.name);
    if let Some(existing) = server.store().get(resource, &key) {
        let error = ApiError::already_exists(&resource.info().group_resource(), &metadata.name);
        let deleting = existing.metadata().deletion_timestamp.is_some();
        let message = if deleting { format!("object is being deleted: {error}") } else { error.message };
        return Err(ApiError { message, ..error });
    }
    let new = to_object(resource, value, metadata, None)?;
    if let Object::Pod(pod) = &new {
        return pods::create_pod_object(server, pod).map(Object::Pod);
    }
    let stored = server.commit(resource, key, Some(new.clone())).new.clone().unwrap_or(new);
    match resource {
        Resource::Namespaces => server.add_default_account(&stored.metadata().name),
        Resource::PersistentVolumeClaims => drop(server.replace_object(resource, &stored, unstructured::bound(&stored))),
        _ => {}
    }
    Ok(stored)
}

/// Returns an unused name that starts with `generateName`. Models `names.SimpleNameGenerator`, but derives the suffix from
/// the resource version.
fn generate_name(server: &ApiServer, resource: Resource, metadata: &ObjectMeta) -> Result<EcoString, ApiError> {
    const ATTEMPTS: u64 = 8;
    let base = generated_name_base(&metadata.generate_name);
    let mut name = EcoString::new();
    for attempt in 1..=ATTEMPTS {
        let number = (server.store().resource_version() + attempt) % 10_u64.pow(RANDOM_SUFFIX_LENGTH as u32);
        name = eco_format!("{base}{}", safe_encode_string(&format!("{number:0RANDOM_SUFFIX_LENGTH$}")));
        if server.store().get(resource, &key(&metadata.namespace, &name)).is_none() {
            return Ok(name);
        }
    }
    Err(ApiError::generate_name_conflict(&resource.info().group_resource(), &name))
}

/// Converts a tree to the object that is stored. Keeps the old status, which clients cannot write here.
fn to_object(resource: Resource, value: &Value, metadata: ObjectMeta, old: Option<&Object>) -> Result<Object, ApiError> {
    Ok(match (resource.stored(), old) {
        (Resource::Deployments, old) => {
            let status = old.and_then(|old| if let Object::Deployment(old) = old { Some(old.status.clone()) } else { None });
            let new = Deployment::from_value(value);
            Object::Deployment(Rc::new(Deployment { metadata, status: status.unwrap_or_default(), ..new }))
        }
        (Resource::ReplicaSets, old) => {
            let status = old.and_then(|old| if let Object::ReplicaSet(old) = old { Some(old.status.clone()) } else { None });
            let new = ReplicaSet::from_value(value);
            Object::ReplicaSet(Rc::new(ReplicaSet { metadata, status: status.unwrap_or_default(), ..new }))
        }
        (Resource::Pods, old) => {
            let status = old.and_then(Object::as_pod).map(|old| old.status.clone());
            Object::Pod(Rc::new(Pod { metadata, status: status.unwrap_or_default(), ..Pod::from_value(value) }))
        }
        (Resource::Nodes, old) => {
            let old = old.and_then(|old| if let Object::Node(old) = old { Some(&**old) } else { None });
            Object::Node(Rc::new(Node { metadata, ..Node::from_value(value, old) }))
        }
        (Resource::Events, _) => return Err(ApiError::method_not_supported("events", "write")),
        (_, old) => Object::Unstructured(Rc::new(Unstructured { metadata, value: stored_value(resource, value, old) })),
    })
}

/// Returns all fields but metadata of an object that is only stored.
fn stored_value(resource: Resource, value: &Value, old: Option<&Object>) -> Value {
    let mut members: Map = value.as_map().cloned().unwrap_or_default();
    members.remove("metadata");
    members.remove("status");
    let status = match old {
        Some(Object::Unstructured(old)) => old.value.get("status").cloned(),
        _ => unstructured::first_status(resource),
    };
    members.extend(status.map(|status| ("status".to_string(), status)));
    Value::from(members)
}

/// Replaces an object by a decoded one. Models `Store.Update`.
pub(super) fn update(server: &mut ApiServer, target: Target<'_>, sent: Body, how: Update) -> Result<Served, ApiError> {
    let (resource, release) = (target.resource.served_in(server.release()), server.release());
    let missing = || ApiError::not_found(&target.group_resource(), target.name);
    let old = server.store().get(resource, &target.key()).cloned().ok_or_else(missing)?;
    let Body { value, mut written } = with_addresses(server, resource, sent, Some(&old))?;
    let mut metadata = metadata_of(&value);
    check_name(target, &metadata)?;
    ensure_namespace(target, &mut metadata)?;
    check_version(target, &value, old.metadata(), how)?;
    keep_system_fields(&mut metadata, old.metadata());
    let mut new = prepare_for_update(resource, &value, metadata, &old, how)?;
    new.metadata_mut().idle_scalings = idle_scalings(&new, &old, how);
    let before = old.to_value();
    for (key, kept) in
        [("namespace", before.at_path(&["metadata", "namespace"])), ("resourceVersion", before.at_path(&["metadata", "resourceVersion"]))]
    {
        if let Some(kept) = kept {
            written.entry("metadata").set(key, kept.clone());
        }
    }
    body::prepare_for_update(&mut written, &before);
    let errors = validate_update(release, resource, (&written, &new), (&before, &old), how);
    if !errors.is_empty() {
        return Err(body::invalid(resource, target.name, &written, errors));
    }
    let warnings =
        if how == Update::PatchStatus { Vec::new() } else { warnings::update_in(release, resource.info().kind, &written, &before) };
    if should_delete_during_update(new.metadata(), old.metadata()) {
        server.commit(resource, target.key(), None);
        return Ok(Served { object: new.to_value(), warnings });
    }
    let stored = server.replace_object(resource, &old, new);
    Ok(Served { object: beta::shown_as(stored.to_value(), beta::version_of(&value)), warnings })
}

/// Models the strategies' `ValidateUpdate`.
fn validate_update(
    release: Release,
    resource: Resource,
    (written, new): (&Value, &Object),
    (before, old): (&Value, &Object),
    how: Update,
) -> Vec<FieldError> {
    if how == Update::PatchStatus {
        return validation::status::validate(new);
    }
    let mut errors = Vec::new();
    let text = |object: &Value| object.at_path(&["metadata", "uid"]).cloned().unwrap_or_default();
    if let Some(uid) = text(written).as_str().filter(|_| text(written) != text(before)) {
        errors.push(FieldError::invalid("metadata.uid", uid, "field is immutable"));
    }
    errors.extend(body::validate_update(release, resource, written, before));
    match (new, old) {
        (Object::Pod(new), Object::Pod(old)) => errors.extend(validation::pod_update::validate(new, old)),
        (Object::Node(new), _) => errors.extend(validation::node::validate(new)),
        _ => {}
    }
    errors
}

/// Models `checkName`.
fn check_name(target: Target<'_>, metadata: &ObjectMeta) -> Result<(), ApiError> {
    let (sent, url) = (&metadata.name, target.name);
    if sent != url {
        let message = format!("the name of the object ({sent}) does not match the name on the URL ({url})");
        return Err(ApiError::bad_request(message));
    }
    Ok(())
}

/// Fails with Conflict if the resourceVersion is outdated or the UID belongs to another object.
fn check_version(target: Target<'_>, value: &Value, old: &ObjectMeta, how: Update) -> Result<(), ApiError> {
    let text = |key: &str| value.at_path(&["metadata", key]).and_then(Value::as_str).unwrap_or_default();
    let (uid, found) = (text("uid"), old.uid.to_string());
    if !uid.is_empty() && uid != found && how == Update::Put {
        let message = format!("Precondition failed: UID in precondition: {uid}, UID in object meta: {found}");
        let (plural, key) = (target.resource.info().plural, target.key());
        let message =
            format!("StorageError: invalid object, Code: 4, Key: /{plural}/{key}, ResourceVersion: 0, AdditionalErrorMsg: {message}");
        return Err(ApiError::conflict_because(&target.group_resource(), target.name, &message));
    }
    let version = text("resourceVersion");
    if !["", "0"].contains(&version) && version != old.resource_version.to_string() {
        return Err(ApiError::conflict(&target.group_resource(), target.name));
    }
    Ok(())
}

/// Returns how many more scalings to the same size count as changes.
///
/// The server removes the manager of `spec.replicas` in two steps, each of which is a write. Managed fields are not
/// modelled otherwise.
fn idle_scalings(new: &Object, old: &Object, how: Update) -> u8 {
    let before = old.metadata().idle_scalings;
    match (new.replicas() != old.replicas(), how) {
        (true, Update::Scale) => 0,
        (true, _) => IDLE_SCALINGS,
        (false, Update::Scale) => before.saturating_sub(1),
        (false, _) => before,
    }
}

/// Copies fields that only the server writes from the old object. Models the metadata part of `rest.BeforeUpdate`.
fn keep_system_fields(new: &mut ObjectMeta, old: &ObjectMeta) {
    new.uid = old.uid;
    new.resource_version = old.resource_version;
    new.generation = old.generation;
    new.stored_key = old.stored_key.clone();
    new.idle_scalings = old.idle_scalings;
    if old.is_first_design {
        (new.is_first_design, new.owner_references) = (true, old.owner_references.clone());
    }
    (new.creation_timestamp, new.creation_nanos) = (old.creation_timestamp, old.creation_nanos);
    new.deletion_timestamp = old.deletion_timestamp;
    new.deletion_grace_period_seconds = old.deletion_grace_period_seconds;
}

/// Keeps what the update cannot change, and increments the generation. Models the strategies' `PrepareForUpdate`.
fn prepare_for_update(resource: Resource, value: &Value, metadata: ObjectMeta, old: &Object, how: Update) -> Result<Object, ApiError> {
    if how == Update::PatchStatus {
        return prepare_for_status_update(resource, value, metadata, old);
    }
    let mut new = to_object(resource, value, metadata, Some(old))?;
    if let (Object::Unstructured(new), Object::Unstructured(old)) = (&mut new, old)
        && resource == Resource::Namespaces
        && let Some(spec) = old.value.get("spec")
    {
        Rc::make_mut(new).value.set("spec", spec.clone());
    }
    let grows = match (&new, old) {
        (Object::Deployment(new), Object::Deployment(old)) => new.spec != old.spec || new.metadata.annotations != old.metadata.annotations,
        (Object::ReplicaSet(new), Object::ReplicaSet(old)) => new.spec != old.spec,
        (Object::Pod(new), Object::Pod(old)) => new.spec != old.spec,
        (Object::Unstructured(new), Object::Unstructured(old)) => new.value.get("spec") != old.value.get("spec"),
        _ => false,
    };
    // An object whose kind does not count generations has none.
    new.metadata_mut().generation += i64::from(grows && old.metadata().generation > 0);
    Ok(new)
}

/// Keeps the spec, and a Deployment's labels. Models the status strategies' `PrepareForUpdate`.
fn prepare_for_status_update(resource: Resource, value: &Value, metadata: ObjectMeta, old: &Object) -> Result<Object, ApiError> {
    Ok(match old {
        Object::Deployment(old) => {
            let metadata = ObjectMeta { labels: old.metadata.labels.clone(), ..metadata };
            let status = Deployment::from_value(value).status;
            Object::Deployment(Rc::new(Deployment { metadata, spec: old.spec.clone(), status }))
        }
        Object::ReplicaSet(old) => {
            let status = ReplicaSet::from_value(value).status;
            Object::ReplicaSet(Rc::new(ReplicaSet { metadata, spec: old.spec.clone(), status }))
        }
        Object::Unstructured(old) => {
            let mut stored = Unstructured { metadata, value: old.value.clone() };
            if let Some(status) = value.get("status") {
                stored.value.set("status", status.clone());
            }
            Object::Unstructured(Rc::new(stored))
        }
        Object::Pod(_) | Object::Node(_) | Object::Event(_) | Object::EndpointSlice(_) => {
            return Err(ApiError::method_not_supported(&format!("{}/status", resource.info().plural), "patch"));
        }
    })
}
