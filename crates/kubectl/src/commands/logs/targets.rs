//! Chooses the Pods and containers whose logs a command asks for. Gives the choices and messages of `logsForObjectWithClient`.

use crate::context::Context;
use crate::error::CommandError;
use crate::find::{self, Info, Query};
use crate::flags::Call;
use rollscope_api::first_design::label_selector;
use rollscope_api::go_text::quote;
use rollscope_api::labels::label_selector_as_selector;
use rollscope_api::pod::{Pod, PodPhase};
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::key;
use rollscope_cluster::object::{Object, Resource};
use std::cmp::Reverse;
use std::rc::Rc;

/// A Pod and the name of one of its containers.
pub(super) type Target = (Rc<Pod>, String);

/// Returns `None` if the command names a Deployment or ReplicaSet that has no Pods.
pub(super) fn find(context: &mut Context<'_>, call: &Call) -> Result<Option<Vec<Target>>, CommandError> {
    let mut targets = Vec::new();
    for info in named_objects(context, call)? {
        let pods = pods_of(context, call, &info)?;
        if pods.is_empty() {
            return Ok(None);
        }
        for pod in pods {
            targets.extend(containers_of(context, call, &pod)?.into_iter().map(|container| (pod.clone(), container)));
        }
    }
    Ok(Some(targets))
}

/// Returns the second argument or the value of `-c`. Empty without both.
pub(super) fn named_container(call: &Call) -> &str {
    call.args.get(1).map_or(call.text("container"), String::as_str)
}

fn named_objects(context: &mut Context<'_>, call: &Call) -> Result<Vec<Info>, CommandError> {
    let args = match call.args.first() {
        None => vec!["pods".to_string()],
        Some(name) if name.contains('/') => vec![name.clone()],
        Some(name) => vec!["pods".to_string(), name.clone()],
    };
    let mut found = find::find(context, call, Query { args: &args, single_type: true, ..Query::default() })?;
    CommandError::aggregate(found.take_errors()).map_err(|error| {
        let message = format!("error from server (NotFound): {} in namespace {}", error.cause.message(), quote(call.namespace()));
        if error.is_not_found() { CommandError { hint: error.hint, ..CommandError::new(message) } } else { error }
    })?;
    if found.infos.is_empty() {
        context.eprintln(format!("No resources found in {} namespace.", call.namespace()));
    }
    Ok(found.infos)
}

fn pods_of(context: &mut Context<'_>, call: &Call, info: &Info) -> Result<Vec<Rc<Pod>>, CommandError> {
    let store = context.cluster.store();
    let refuse = |why: &str| CommandError::new(format!("cannot get the logs from *v1.{}: {why}", info.resource.info().kind));
    let selector = info.object.at_path(&["spec", "selector"]);
    let selector = match info.resource {
        Resource::Pods => {
            return Ok(store
                .get(Resource::Pods, &key(&info.namespace, &info.name))
                .and_then(Object::as_pod)
                .cloned()
                .into_iter()
                .collect());
        }
        Resource::Deployments | Resource::ReplicaSets => label_selector_as_selector(selector),
        Resource::FirstDeployments | Resource::ReplicationControllers => label_selector_as_selector(label_selector(&info.object).as_ref()),
        Resource::Services => match selector.filter(|labels| !labels.string_map().is_empty()) {
            Some(labels) => label_selector_as_selector(Some(&Value::map([("matchLabels", labels.clone())]))),
            None => Err(format!("invalid service '{}': Service is defined without a selector", info.name)),
        },
        other => Err(format!("selector for *v1.{} not implemented", other.info().kind)),
    };
    let selector = selector.map_err(|why| refuse(&why))?;
    let in_namespace = store.list_in(Resource::Pods, &info.namespace).filter_map(Object::as_pod);
    let mut pods: Vec<Rc<Pod>> = in_namespace.filter(|pod| selector.matches(&pod.metadata.labels)).cloned().collect();
    pods.sort_by_key(|pod| rank(pod));
    if pods.len() > 1 && !call.bool("all-pods") {
        context.eprintln(format!("Found {} pods, using pod/{}", pods.len(), pods[0].metadata.name));
        pods.truncate(1);
    }
    Ok(pods)
}

/// Puts the Pod first that has been serving for the longest time. During a stuck rollout, that is an old one. Models `ByLogging`.
fn rank(pod: &Pod) -> impl Ord + use<> {
    let restarts = pod.status.container_statuses.iter().map(|status| status.restart_count).max().unwrap_or(0);
    let is_pending = pod.status.phase == PodPhase::Pending;
    (pod.node_name.is_empty(), is_pending, !pod.is_ready(), pod.ready_since(), Reverse(restarts), pod.metadata.creation_timestamp)
}

fn containers_of(context: &mut Context<'_>, call: &Call, pod: &Pod) -> Result<Vec<String>, CommandError> {
    let names = |key| pod.spec.value().list(key).iter().map(|container| container.text("name").to_string()).collect::<Vec<_>>();
    let (regular, init, name) = (names("containers"), names("initContainers"), &pod.metadata.name);
    let all = regular.iter().cloned().chain(init.iter().map(|name| format!("{name} (init)"))).collect::<Vec<_>>().join(", ");
    let exists = |container: &str| regular.iter().chain(&init).any(|other| other == container);
    let annotated = pod.metadata.annotations.get("kubectl.kubernetes.io/default-container").filter(|name| !name.is_empty());
    let mut chosen = match (named_container(call), annotated) {
        _ if call.bool("all-containers") => [&init[..], &regular[..]].concat(),
        ("", Some(annotated)) if exists(annotated) => vec![annotated.to_string()],
        ("", _) => {
            if let Some(annotated) = annotated {
                context.eprintln(format!("Default container name {} not found in pod {name}", quote(annotated)));
            }
            if regular.len() + init.len() > 1 && !call.bool("all-pods") {
                context.eprintln(format!("Defaulted container {} out of: {all}", quote(&regular[0])));
            }
            regular[..1].to_vec()
        }
        (named, _) if exists(named) => vec![named.to_string()],
        (named, _) => return Err(CommandError::new(format!("container {named} is not valid for pod {name} out of: {all}"))),
    };
    if !context.cluster.kubelets().is_detailed() && chosen.iter().any(|container| init.contains(container)) {
        context.eprintln(format!("The simple kubelet does not simulate init containers, so those of pod {name} have no logs."));
        chosen.retain(|container| !init.contains(container));
    }
    Ok(chosen)
}
