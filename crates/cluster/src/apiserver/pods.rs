//! Creation and deletion of Pods.
//!
//! Models the registry of Pods (pkg/registry/core/pod), `Store.Create` (k8s.io/apiserver/pkg/registry) and the admission
//! plugin DefaultTolerationSeconds.

use super::ApiServer;
use super::deletion::delete_object;
use super::request::DeleteOptions;
use super::{admission, limit_range, quota};
use crate::object::{Object, Resource};
use ecow::EcoString;
use rollscope_api::defaults;
use rollscope_api::errors::{ApiError, FieldError};
use rollscope_api::meta::Labels;
use rollscope_api::names::{RANDOM_SUFFIX_LENGTH, generated_name_base};
use rollscope_api::pod::{Pod, PodCondition, PodPhase, PodSpec, PodStatus};
use rollscope_api::release::{Fact, Release};
use rollscope_api::validation;
use rollscope_api::value::Value;
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of generated names to try before AlreadyExists is returned. Models `maxNameGenerationCreateAttempts`.
const NAME_ATTEMPTS: usize = 8;

/// The characters of generated names, in the order in which names are sorted.
const SORTED_ALPHANUMS: &[u8; 27] = b"2456789bcdfghjklmnpqrstvwxz";

/// The Pod specs that were prepared last. Pods of one template share one prepared spec.
#[derive(Clone, Debug, Default)]
pub(crate) struct PreparedSpecs {
    latest: VecDeque<Rc<Prepared>>,
}

#[derive(Debug)]
pub(super) struct Prepared {
    given: Rc<PodSpec>,
    labels: Rc<Labels>,
    /// The LimitRanges that applied.
    limits: Vec<Object>,
    pub(super) spec: Rc<PodSpec>,
    errors: Vec<FieldError>,
}

impl PreparedSpecs {
    const KEPT: usize = 16;

    /// Applies the defaults that only Pods have, those of LimitRanges and the default tolerations, and validates the result. A template's
    /// spec may contain fields that are invalid in a Pod.
    pub(super) fn prepare(&mut self, release: Release, pod: &Pod, limits: Vec<Object>) -> Rc<Prepared> {
        let (given, labels) = (pod.spec.clone(), pod.metadata.labels.clone());
        if let Some(known) = self.latest.iter().find(|known| known.given == given && known.labels == labels && known.limits == limits) {
            return known.clone();
        }
        let metadata = Value::map([("name", Value::from("a")), ("namespace", Value::from("default"))]);
        let mut pod = Value::map([("metadata", metadata), ("spec", given.value().clone())]);
        defaults::pod(&mut pod);
        limit_range::fill_in(pod.entry("spec"), &limits);
        let mut spec = with_default_tolerations(pod.get("spec").cloned().unwrap_or_default());
        pod.set("spec", spec.clone());
        admission::resolve_label_keys(&mut spec, &labels);
        let errors = validation::new_object_in(release, "Pod", &pod).unwrap_or_default();
        let prepared = Rc::new(Prepared { given, labels, limits, spec: Rc::new(PodSpec::new(spec)), errors });
        self.latest.truncate(PreparedSpecs::KEPT - 1);
        self.latest.push_front(prepared.clone());
        prepared
    }
}

/// Admits and stores a Pod. Fails with NotFound, Invalid, AlreadyExists, or Forbidden if a quota is exceeded. Models
/// `Store.createWithGenerateNameRetry`.
pub(crate) fn create_pod_object(server: &mut ApiServer, pod: &Pod) -> Result<Rc<Pod>, ApiError> {
    let attempts = if pod.metadata.name.is_empty() { NAME_ATTEMPTS } else { 1 };
    for _ in 1..attempts {
        match try_to_create(server, pod) {
            Err(error) if error.is_already_exists() => {}
            done => return done,
        }
    }
    try_to_create(server, pod)
}

fn try_to_create(server: &mut ApiServer, pod: &Pod) -> Result<Rc<Pod>, ApiError> {
    let pod = admit_pod(server, pod.clone())?;
    let key = pod.metadata.key();
    if server.store().pod(&key).is_some() {
        return Err(ApiError::already_exists("pods", &pod.metadata.name));
    }
    let change = server.commit(Resource::Pods, key, Some(Object::Pod(Rc::new(pod))));
    let stored = change.new.as_ref().and_then(Object::as_pod).expect("a Pod was written");
    Ok(stored.clone())
}

/// Sets the fields that the server controls, and checks namespace, spec and quotas. Fails with NotFound, Invalid or
/// Forbidden. Models admission and `rest.BeforeCreate`.
pub(crate) fn admit_pod(server: &mut ApiServer, mut pod: Pod) -> Result<Pod, ApiError> {
    let namespace = pod.metadata.namespace.clone();
    if server.store().get(Resource::Namespaces, &namespace).is_none() {
        return Err(ApiError::not_found("namespaces", &namespace));
    }
    let mut limits = Vec::new();
    if server.is_detailed {
        server.repeat_refusal(&pod)?;
        admission::admit_references(&server.store, &pod)?;
        admission::name_default_account(&mut pod);
        limits.extend(server.store.list_in(Resource::LimitRanges, &namespace).cloned());
    }
    let prepared = server.pod_specs.prepare(server.release, &pod, limits);
    pod.spec = prepared.spec.clone();
    pod.metadata.is_first_design = server.release().has(Fact::FirstDesign);
    if pod.metadata.name.is_empty() {
        pod.metadata.name = generate_name(&pod.metadata.generate_name, server.pods_named);
        server.pods_named += 1;
    }
    if !prepared.errors.is_empty() {
        return Err(ApiError::invalid("Pod", &pod.metadata.name, prepared.errors.clone()));
    }
    server.now().stamp_creation(&mut pod.metadata);
    pod.metadata.deletion_timestamp = None;
    pod.metadata.deletion_grace_period_seconds = None;
    pod.metadata.generation = i64::from(server.release.has(Fact::PodGeneration));
    pod.status = PodStatus::default();
    limit_range::admit(&pod, &prepared.limits)?;
    quota::admit_pod(server, &pod)?;
    Ok(pod)
}

impl ApiServer {
    /// Returns the observedGeneration that a component writes into the status of a Pod, or 0 for none.
    pub(super) fn observed_generation(&self, pod: &Pod) -> i64 {
        if self.release.has(Fact::PodObservedGeneration) { pod.metadata.generation } else { 0 }
    }
}

/// Appends five characters to the base, which is shortened if needed. They count up, so that names sort in order of
/// creation.
pub(super) fn generate_name(base: &str, number: u64) -> EcoString {
    let mut suffix = [0; RANDOM_SUFFIX_LENGTH];
    let mut rest = number;
    for index in suffix.iter_mut().rev() {
        *index = SORTED_ALPHANUMS[(rest % SORTED_ALPHANUMS.len() as u64) as usize];
        rest /= SORTED_ALPHANUMS.len() as u64;
    }
    [generated_name_base(base), str::from_utf8(&suffix).expect("the characters are ASCII")].concat().into()
}

/// Adds the tolerations that keep a Pod on a failed node for five minutes, unless it has its own. Models
/// DefaultTolerationSeconds.
fn with_default_tolerations(mut spec: Value) -> Value {
    let mut tolerations = spec.get("tolerations").map(Value::items).unwrap_or_default().to_vec();
    let own = tolerations.clone();
    for taint in ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"] {
        let text = |toleration: &Value, key: &str| toleration.get(key).and_then(Value::as_str).unwrap_or_default().to_string();
        let covers = |t: &Value| ["", taint].contains(&&*text(t, "key")) && ["", "NoExecute"].contains(&&*text(t, "effect"));
        if !own.iter().any(covers) {
            tolerations.push(Value::map([
                ("key", Value::from(taint)),
                ("operator", Value::from("Exists")),
                ("effect", Value::from("NoExecute")),
                ("tolerationSeconds", Value::from(300)),
            ]));
        }
    }
    if tolerations.len() > own.len() {
        spec.set("tolerations", Value::from(tolerations));
    }
    spec
}

/// Deletes a Pod as users do: after the given grace period, or after that in its spec. Does nothing if the Pod no longer
/// exists.
pub(crate) fn begin_pod_deletion(server: &mut ApiServer, key: &str, grace_period_seconds: Option<i64>) {
    // The only possible error is NotFound.
    let _ = delete_object(server, Resource::Pods, key, &DeleteOptions { grace_period_seconds, ..DeleteOptions::default() });
}

/// The reasons of the condition DisruptionTarget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Disruption {
    /// An eviction was requested.
    EvictionByEvictionAPI,
    /// The taint eviction controller deletes the Pod.
    DeletionByTaintManager,
    /// The node of the Pod no longer exists.
    DeletionByPodGC,
}

/// Adds the condition DisruptionTarget to a Pod.
pub(crate) fn disrupt_pod(server: &mut ApiServer, key: &str, disruption: Disruption) {
    let Some(old) = server.store().pod(key).cloned() else { return };
    let mut pod = Pod::clone(&old);
    if disruption == Disruption::DeletionByTaintManager {
        // The taint eviction controller sends JSON, which has whole seconds. The server carries out evictions itself.
        pod.status.round_times();
    }
    let kind = "DisruptionTarget";
    let index = pod.status.conditions.iter().position(|c| c.kind == kind);
    let existing = index.map(|i| &pod.status.conditions[i]);
    let (reason, message, observed_generation) = match disruption {
        // An eviction does not set observedGeneration, so the current value stays.
        Disruption::EvictionByEvictionAPI => {
            ("EvictionByEvictionAPI", "Eviction API: evicting", existing.map_or(0, |condition| condition.observed_generation))
        }
        Disruption::DeletionByTaintManager => {
            ("DeletionByTaintManager", "Taint manager: deleting due to NoExecute taint", server.observed_generation(&pod))
        }
        Disruption::DeletionByPodGC => {
            pod.status.phase = if pod.has_ended() { pod.status.phase } else { PodPhase::Failed };
            ("DeletionByPodGC", "PodGC: node no longer exists", server.observed_generation(&pod))
        }
    };
    let since = existing.filter(|condition| condition.status).and_then(|condition| condition.last_transition_time);
    let condition = PodCondition {
        kind,
        status: true,
        observed_generation,
        last_transition_time: since.or(Some(server.now().api())),
        reason,
        message: message.into(),
    };
    match index {
        Some(i) => pod.status.conditions.make_mut()[i] = condition,
        None => pod.status.conditions.push(condition),
    }
    server.replace_object(Resource::Pods, &Object::Pod(old), Object::Pod(Rc::new(pod)));
}
