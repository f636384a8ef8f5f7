//! The untyped requests of kubectl, in which objects are trees of values: their options, responses and handlers.
//!
//! Models k8s.io/apiserver/pkg/endpoints. Leaves out server-side apply, paging and field selectors.

use super::write::{Target, Update};
use super::{ApiServer, body, patch, scale, write};
use rollscope_api::beta;
use rollscope_api::errors::ApiError;
use rollscope_api::meta::Uid;
use rollscope_api::value::Value;

/// The media type of a patch. Models `types.PatchType`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PatchType {
    /// RFC 6902: a list of operations.
    Json,
    /// RFC 7386: values replace those of the object.
    Merge,
    /// Kubernetes' own format: the schema says which lists are merged, and by which key.
    Strategic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subresource {
    Status,
    /// The number of replicas, in the same form for all kinds.
    Scale,
}

/// The treatment of unknown fields in a patch. Models the query parameter `fieldValidation`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldValidation {
    /// Returns warnings. This is the default, which most kubectl commands use.
    Warn,
    /// Rejects the patch. `kubectl apply` asks for this.
    Strict,
}

/// Models `metav1.PatchOptions`.
#[derive(Clone, Copy, Debug)]
pub struct PatchOptions {
    pub dry_run: bool,
    pub validation: FieldValidation,
    /// The version in the URL, if it is a beta version. The patch applies to the object as that version shows it.
    pub beta_version: Option<&'static str>,
}

impl PatchOptions {
    pub fn strict(dry_run: bool) -> PatchOptions {
        PatchOptions { dry_run, validation: FieldValidation::Strict, beta_version: None }
    }
}

/// The treatment of a deleted object's dependents. Models `metav1.DeletionPropagation`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Propagation {
    /// The garbage collector deletes them afterwards.
    #[default]
    Background,
    /// They are deleted first.
    Foreground,
    /// They stay.
    Orphan,
}

/// Models `metav1.DeleteOptions`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeleteOptions {
    pub propagation: Propagation,
    /// `None` uses the grace period of the object.
    pub grace_period_seconds: Option<i64>,
    /// Fails with Conflict if the object has another UID.
    pub uid: Option<Uid>,
    pub dry_run: bool,
}

/// The response to a write.
#[derive(Clone, Debug, PartialEq)]
pub struct Served {
    pub object: Value,
    /// The texts of the `Warning` headers.
    pub warnings: Vec<String>,
}

/// The response to a deletion.
#[derive(Clone, Debug, PartialEq)]
pub enum Deleted {
    /// The object is deleted. Holds its last state.
    Gone(Value),
    /// The object still exists and has a deletionTimestamp.
    Pending(Value),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct PatchRequest<'a> {
    pub(crate) target: Target<'a>,
    pub(crate) subresource: Option<Subresource>,
    pub(crate) kind: PatchType,
    pub(crate) patch: &'a Value,
    pub(crate) options: PatchOptions,
}

impl ApiServer {
    /// Fails with NotFound.
    pub(crate) fn get(&self, target: Target<'_>) -> Result<Value, ApiError> {
        let found = self.store().get(target.resource, &target.key()).map(|stored| self.served(target.resource, stored).to_value());
        found.ok_or_else(|| ApiError::not_found(&target.group_resource(), target.name))
    }

    pub(crate) fn put(&mut self, target: Target<'_>, object: &Value) -> Result<Served, ApiError> {
        let body = body::decode(self.release(), target.resource, target.namespace, object)?;
        write::update(self, target, body, Update::Put)
    }

    pub(crate) fn patch(&mut self, request: PatchRequest<'_>) -> Result<Served, ApiError> {
        let PatchRequest { target, subresource, kind, patch, options } = request;
        if subresource == Some(Subresource::Scale) {
            let current = scale::get(self, target)?;
            let patched = patch::apply(kind, &current, patch)?;
            return scale::update(self, target, &patched.object);
        }
        let current = beta::shown_as(self.get(target)?, options.beta_version);
        let patched = patch::apply(kind, &current, patch)?;
        let mut warnings = Vec::new();
        let value = body::decode_patched(self.release(), (target.resource, target.namespace), patched, options.validation, &mut warnings)?;
        let how = if subresource.is_some() { Update::PatchStatus } else { Update::Patch };
        let mut served = write::update(self, target, value, how)?;
        served.warnings.splice(0..0, warnings);
        Ok(served)
    }
}
