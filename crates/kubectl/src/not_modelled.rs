//! Finds the parts of a manifest that Kubernetes would act on and Rollscope does not: kinds, and fields from the table in
//! `rollscope_api::not_modelled`. Names what to use in place of a command that is not modelled.

use crate::fields;
use crate::kinds::{self, Lookup};
use rollscope_api::decode::type_meta;
use rollscope_api::first_design;
use rollscope_api::hint::Hint;
use rollscope_api::not_modelled;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::{Position, Value};
use rollscope_words::{Language, key};

/// An object or a field that Rollscope does not simulate.
#[derive(Clone, Debug, PartialEq)]
pub struct NotModelled {
    /// The path of the field. Empty for a whole object.
    pub field: String,
    pub at: Position,
    /// The name of an object that is skipped instead of stored: `ingress.networking.k8s.io/web`.
    pub left_out: Option<String>,
    /// The kind of an object. Empty for a field.
    pub kind: String,
    reason: &'static str,
    detail: &'static str,
    matters: bool,
}

impl NotModelled {
    /// Returns the message for the user.
    pub fn message(&self, language: Language) -> String {
        let (reason, detail) = (language.word(self.reason), language.word(self.detail));
        match self.detail {
            _ if !self.kind.is_empty() => language.say(self.reason, &[&self.kind]),
            "" => language.say("Stored, but not simulated: {}.", &[&reason]),
            _ => language.say("Stored, but not simulated: {}; {}.", &[&reason, &detail]),
        }
    }

    /// Returns the line that `kubectl apply` prints here for an object that it skips. The real one prints `created`.
    pub fn printed(&self) -> Option<String> {
        self.left_out.as_ref().map(|name| format!("{name} skipped: Rollscope does not simulate it"))
    }

    /// Returns a short remark about a field that can change a rollout in Kubernetes. `None` for all others.
    pub fn remark(&self) -> Option<&'static str> {
        self.matters.then_some(key("not simulated"))
    }
}

const OTHER_PODS: &str = key("{} is left out: only the Pods of Deployments and ReplicaSets are simulated.");

/// Returns the note about a kind that is not simulated.
pub(crate) fn reason(kind: &str) -> &'static str {
    match kind {
        "CronJob" | "DaemonSet" | "Job" | "ReplicationController" | "StatefulSet" => OTHER_PODS,
        "EndpointSlice" | "Endpoints" => key("{} is not simulated when it is written by hand. Give the Service a selector."),
        _ => key("{} is not simulated."),
    }
}

/// Returns a note if the object is skipped: Kubernetes serves its kind but Rollscope does not model it, or it is a custom resource.
pub fn kind_left_out(object: &Value) -> Option<NotModelled> {
    kind_left_out_in(Release::default(), object)
}

/// Like [`kind_left_out`], with the old versions that a release still serves.
pub fn kind_left_out_in(release: Release, object: &Value) -> Option<NotModelled> {
    let (kind, api_version) = type_meta(object);
    let (kind, reason) = match kinds::look_up(api_version, kind) {
        _ if release.has(Fact::FirstDesign) && first_design::has_its_type(object) => return None,
        _ if kinds::is_old_and_not_modelled(release, api_version, kind) => (kind, key("{} is not simulated in this API version.")),
        Lookup::NotModelled(kind) => (kind, reason(kind)),
        Lookup::Custom => (kind, key("{} is a custom resource, which is not simulated.")),
        Lookup::Modelled | Lookup::Unknown => return None,
    };
    let group = api_version.split_once('/').map(|(group, _)| format!(".{group}")).unwrap_or_default();
    let name = format!("{}{group}/{}", kind.to_lowercase(), fields::name(object));
    Some(NotModelled { left_out: Some(name), ..about_object(object, kind, reason) })
}

/// Returns the parts of an object that are stored but not simulated, in the order of the manifest.
pub fn only_stored(object: &Value) -> Vec<NotModelled> {
    let (kind, _) = type_meta(object);
    if matches!(kind, "EndpointSlice" | "Endpoints") {
        return vec![about_object(object, kind, reason(kind))];
    }
    let note = |found: not_modelled::NotModelled| NotModelled {
        field: found.field_path,
        at: found.position,
        left_out: None,
        kind: String::new(),
        reason: found.what,
        detail: found.instead,
        matters: found.matters,
    };
    not_modelled::find(object).into_iter().map(note).collect()
}

fn about_object(object: &Value, kind: &str, reason: &'static str) -> NotModelled {
    NotModelled {
        field: String::new(),
        at: kind_position(object),
        left_out: None,
        kind: kind.to_string(),
        reason,
        detail: "",
        matters: false,
    }
}

fn kind_position(object: &Value) -> Position {
    object.get("kind").map_or(object.at, |kind| kind.at)
}

/// Returns the command that comes nearest to a verb or a flag of kubectl that is not modelled.
pub(crate) fn nearest_command(name: &str) -> Hint {
    let nearest = match name {
        "attach" => "kubectl logs -f POD",
        "auth" | "certificate" => "kubectl api-resources",
        "cluster-info" => "kubectl get nodes",
        "completion" => return key("press Tab to complete a command").into(),
        "cp" | "debug" | "exec" => "kubectl logs POD, kubectl describe pod POD",
        "kustomize" => return key("run `kubectl kustomize DIR` on your computer, and paste its output into the editor").into(),
        "port-forward" => "kubectl describe service NAME",
        "proxy" => "kubectl get TYPE NAME -o json",
        "replace" => "kubectl apply -f FILE",
        _ => "kubectl help",
    };
    Hint::new("the nearest that works here: {}", &[&nearest])
}
