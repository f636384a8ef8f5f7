//! Completes arguments and the values of flags: types, names, containers, images, revisions and conditions.

use super::Options;
use super::objects::Objects;
use crate::flag_notes;
use crate::selectors::selectable_fields;
use rollscope_cluster::object::{Resource, ResourceInfo, resources_of};

/// The kind of arguments that a command takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Args {
    /// `TYPE NAME..` or `TYPE/NAME..` for any type.
    Any,
    /// The same for these types only. Completion starts with the names of the first type.
    Only(&'static [Resource]),
    /// `NAME..` of one type.
    Names(Resource),
    /// `nodes NAME..`.
    TypeAndNodes,
    /// `POD` or `TYPE/NAME`, and then a container.
    PodAndContainer,
    /// `TYPE`.
    Type,
    /// Arguments that are not completed.
    None,
}

const PODS_AND_OWNERS: &[Resource] = &[Resource::Deployments, Resource::ReplicaSets, Resource::Pods];
const MOST_USED: &[Resource] = &[Resource::Deployments, Resource::ReplicaSets, Resource::Pods, Resource::Nodes, Resource::Events];
const SCALABLE: &[Resource] = &[Resource::Deployments, Resource::ReplicaSets];

fn args_of(path: &str) -> Args {
    match path {
        "get" | "describe" | "delete" | "edit" | "label" | "annotate" | "patch" | "wait" => Args::Any,
        "set image" | "set resources" | "set env" => Args::Only(PODS_AND_OWNERS),
        "scale" | "autoscale" => Args::Only(SCALABLE),
        "logs" => Args::PodAndContainer,
        "explain" => Args::Type,
        "cordon" | "uncordon" | "drain" | "top node" => Args::Names(Resource::Nodes),
        "top pod" => Args::Names(Resource::Pods),
        "expose" => Args::Only(&[Resource::Deployments, Resource::ReplicaSets, Resource::Pods, Resource::Services]),
        "set selector" => Args::Only(&[Resource::Services]),
        "taint" => Args::TypeAndNodes,
        _ if path.starts_with("rollout ") => Args::Only(&[Resource::Deployments]),
        _ => Args::None,
    }
}

/// Adds the completions of the next argument.
pub(super) fn add_args(objects: &Objects<'_>, options: &mut Options<'_>) {
    let args = args_of(objects.path);
    let first = objects.typed.args.first();
    match (args, first) {
        (Args::None, _) => {}
        (Args::Names(resource), _) => add_names(objects, resource, "", options),
        (Args::TypeAndNodes, None) => options.add("nodes", "Node"),
        (Args::TypeAndNodes, Some(_)) => add_names(objects, Resource::Nodes, "", options),
        (Args::PodAndContainer, None) if options.partial.contains('/') => add_types(objects, args, options),
        (Args::PodAndContainer, None) => {
            add_types_with_names(objects, "deployment", Resource::Deployments, options);
            add_names(objects, Resource::Pods, "", options);
        }
        (Args::PodAndContainer, Some(_)) if objects.typed.args.len() > 1 => {}
        (Args::PodAndContainer, Some(_)) => {
            objects.containers().iter().for_each(|(container, image)| options.add(container.as_str(), image.as_str()))
        }
        (Args::Type, None) | (Args::Any, None) => add_types(objects, args, options),
        (Args::Type, Some(_)) => {}
        (Args::Only(resources), None) => {
            if !options.partial.contains('/') {
                resources.iter().take(1).for_each(|resource| add_types_with_names(objects, resource.info().singular, *resource, options));
            }
            add_types(objects, args, options);
        }
        (_, Some(first)) => add_later_args(objects, args, first, options),
    }
}

/// Adds resource types, or names if the user has typed `TYPE/`. Completes the last type of a list such as `deploy,rs`.
fn add_types(objects: &Objects<'_>, args: Args, options: &mut Options<'_>) {
    let partial = options.partial;
    let is_possible = |info: &&ResourceInfo| match args {
        Args::Only(resources) => resources.contains(&info.resource.stored()),
        _ => true,
    };
    if let Some((type_name, _)) = partial.split_once('/') {
        if let Some(resource) = objects.resource(type_name) {
            add_types_with_names(objects, type_name, resource, options);
        }
        return;
    }
    let mut infos: Vec<&ResourceInfo> = resources_of(objects.release()).filter(is_possible).collect();
    let rank = |info: &ResourceInfo| MOST_USED.iter().position(|resource| *resource == info.resource.stored()).unwrap_or(MOST_USED.len());
    infos.sort_by_key(|info| rank(info));
    let (earlier, last) = partial.rfind(',').map_or(("", partial), |at| partial.split_at(at + 1));
    for info in &infos {
        options.add(format!("{earlier}{}", info.plural), info.kind);
    }
    if matches!(objects.path, "get" | "delete") {
        options.add(format!("{earlier}all"), "Pods, Services, Deployments, ReplicaSets, autoscalers");
    }
    // Offer singular and short names only if the user has started to type one of them and not the plural.
    for info in infos.iter().filter(|info| !last.is_empty() && !info.plural.starts_with(last)) {
        for name in info.short_names.iter().copied().chain([info.singular]) {
            options.add(format!("{earlier}{name}"), info.kind);
        }
    }
}

/// Adds `TYPE/NAME` for all objects of a resource.
fn add_types_with_names(objects: &Objects<'_>, type_name: &str, resource: Resource, options: &mut Options<'_>) {
    add_names(objects, resource, &format!("{type_name}/"), options);
}

/// Adds the names of all objects of a resource that are not on the command line yet, with a prefix.
fn add_names(objects: &Objects<'_>, resource: Resource, prefix: &str, options: &mut Options<'_>) {
    let Some(partial_name) = options.partial.strip_prefix(prefix).or_else(|| prefix.starts_with(options.partial).then_some("")) else {
        return;
    };
    for object in objects.list(resource) {
        let name = &object.metadata().name;
        let word = || format!("{prefix}{name}");
        if name.starts_with(partial_name) && !objects.typed.args.iter().any(|arg| *arg == word()) {
            options.add(word(), resource.info().kind);
        }
        if options.found.len() >= super::MAX_OPTIONS {
            return;
        }
    }
}

/// Completes arguments after the first one: more objects, or the changes to the named one.
fn add_later_args(objects: &Objects<'_>, args: Args, first: &str, options: &mut Options<'_>) {
    let has_slash = first.contains('/');
    let has_name = has_slash || objects.typed.args.len() > 1;
    match objects.path {
        "set image" if has_name => return add_images(objects, options),
        "set selector" if has_name => return add_pod_labels(objects, options),
        "set env" | "set resources" | "patch" | "edit" | "expose" if has_name => return,
        _ => {}
    }
    if has_slash {
        let (type_name, _) = first.split_once('/').unwrap_or_default();
        if options.partial.contains('/') {
            return add_types(objects, args, options);
        }
        if let [resource] = objects.types()[..] {
            add_types_with_names(objects, type_name, resource, options);
        }
        return;
    }
    for resource in objects.types() {
        add_names(objects, resource, "", options);
    }
    if objects.path == "label" && has_name {
        objects.labels().iter().for_each(|(key, _)| options.add(format!("{key}="), "a label that is there"));
    }
}

/// Adds the labels of Pods, after those that the word already has.
fn add_pod_labels(objects: &Objects<'_>, options: &mut Options<'_>) {
    let earlier = options.partial.rfind(',').map_or("", |at| &options.partial[..=at]);
    objects.labels_of(vec![Resource::Pods]).iter().for_each(|(key, value)| options.add(format!("{earlier}{key}={value}"), ""));
}

/// Adds `CONTAINER=`, or `CONTAINER=IMAGE` after the equals sign.
fn add_images(objects: &Objects<'_>, options: &mut Options<'_>) {
    let containers = objects.containers();
    let all = [("*".to_string(), "all containers".to_string())];
    if !options.partial.contains('=') {
        for (container, image) in containers.iter().chain(all.iter().filter(|_| containers.len() > 1)) {
            options.add(format!("{container}="), image.as_str());
        }
        return;
    }
    let Some((container, _)) = options.partial.split_once('=') else { return };
    let current_image = containers.iter().find(|(name, _)| name == container).map(|(_, image)| image.as_str());
    for image in objects.images() {
        let note = if current_image == Some(image.as_str()) { "as it is" } else { "" };
        options.add(format!("{container}={image}"), note);
    }
}

/// Adds the possible values of a flag. `prefix` is `--name=`, or empty if the value is a word of its own.
pub(super) fn add_flag_values(objects: &Objects<'_>, name: &str, prefix: &str, value: &str, options: &mut Options<'_>) {
    let mut add = |value: &str, note: &str| options.add(format!("{prefix}{value}"), note);
    match (objects.path, name) {
        (_, "namespace") => objects.all(Resource::Namespaces).for_each(|object| add(&object.metadata().name, "")),
        ("wait", "for") => add_conditions(objects, &mut add),
        ("events", "for") => {
            for resource in [
                Resource::Deployments,
                Resource::ReplicaSets,
                Resource::Pods,
                Resource::Nodes,
                Resource::HorizontalPodAutoscalers,
                Resource::PodDisruptionBudgets,
            ] {
                let type_name = resource.served_in(objects.release()).info().singular;
                objects.list(resource).for_each(|object| add(&format!("{type_name}/{}", object.metadata().name), ""));
            }
        }
        (_, "to-revision" | "revision") => {
            objects.revisions().iter().for_each(|(number, description)| add(&number.to_string(), description))
        }
        (_, "container" | "containers") => objects.containers().iter().for_each(|(container, image)| add(container, image)),
        (_, "image") => objects.images().iter().for_each(|image| add(image, "")),
        (_, "selector") => {
            let (earlier, _) = value.rfind(',').map_or(("", value), |at| value.split_at(at + 1));
            objects.labels().iter().for_each(|(key, value)| add(&format!("{earlier}{key}={value}"), ""));
        }
        (_, "label-columns") => objects.labels().iter().for_each(|(key, _)| add(key, "")),
        (_, "field-selector") => {
            for resource in objects.types() {
                selectable_fields(resource).for_each(|field| add(&format!("{field}="), resource.info().kind));
            }
        }
        _ => flag_notes::values(objects.path, name).iter().for_each(|value| add(value, "")),
    }
}

/// Adds the values of `kubectl wait --for`.
fn add_conditions(objects: &Objects<'_>, add: &mut impl FnMut(&str, &str)) {
    let types = objects.types();
    let is_named = |resource: Resource| types.is_empty() || types.contains(&resource);
    let mut names: Vec<&str> = Vec::new();
    for (resource, conditions) in [
        (Resource::Deployments, &["Available", "Progressing", "ReplicaFailure"][..]),
        (Resource::Pods, &["Ready", "ContainersReady", "PodScheduled", "Initialized"]),
        (Resource::Nodes, &["Ready"]),
        (Resource::ReplicaSets, &["ReplicaFailure"]),
        (Resource::HorizontalPodAutoscalers, &["AbleToScale", "ScalingActive", "ScalingLimited"]),
        (Resource::PodDisruptionBudgets, &["DisruptionAllowed"]),
    ] {
        names.extend(conditions.iter().filter(|_| is_named(resource)));
    }
    names.iter().for_each(|name| add(&format!("condition={name}"), ""));
    add("create", "until it is there");
    add("delete", "until it is gone");
    add("jsonpath=", "until a field has a value");
}
