//! Resource names on the command line: `deploy`, `Deployment`, `deployments.apps`. Models `Builder.mappingFor` and its REST mappers.

use crate::error::{Cause, CommandError};
use crate::fields::text;
use crate::first_design;
use crate::kinds::not_modelled_resource;
use crate::not_modelled;
use rollscope_api::beta;
use rollscope_api::go_text::quote;
use rollscope_api::hint::{Hint, did_you_mean};
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::object::{RESOURCES, Resource, ResourceInfo};

/// Returns the resources of the category `all`, in the server's order.
pub(crate) fn all_in(release: Release) -> &'static str {
    match release.has(Fact::FirstDesign) {
        true => "pods,replicationcontrollers,services,deployments,horizontalpodautoscalers",
        false => "pods,services,deployments,replicasets,horizontalpodautoscalers",
    }
}

/// Returns the resource that a name stands for in a release, and the version of its requests if that is a beta version.
///
/// A name without a group stands for extensions/v1beta1 as long as the server has that.
pub(crate) fn mapping_in(release: Release, name: &str) -> Result<(Resource, Option<&'static str>), CommandError> {
    let (resource, group) = name.split_once('.').unwrap_or((name, ""));
    if release.has(Fact::FirstDesign)
        && let Some(resource) = first_design::mapping(resource)
    {
        return Ok((resource?, None));
    }
    let api_version = match group.split_once('.') {
        Some((version, group)) => format!("{group}/{version}"),
        None if "extensions".starts_with(group) => beta::EXTENSIONS.to_string(),
        None => String::new(),
    };
    if release.has(Fact::BetaApis)
        && let Ok(resource) = mapping_for(resource)
        && let Some(version) = beta::version(&api_version, resource.info().kind)
    {
        return Ok((resource, Some(version)));
    }
    let names_group = !group.is_empty() && release.has(Fact::UnknownTypeNamesGroup);
    mapping_for(name).map(|resource| (resource, None)).map_err(|error| match error.cause.message() {
        message if names_group && message.starts_with(UNKNOWN) => {
            CommandError { cause: Cause::Plain(format!("{message} in group {}", quote(group))), ..error }
        }
        _ => error,
    })
}

/// Returns the resource with this name, such as `deploy`, `Deployment`, `deployments.apps` or `deployment.v1.apps`.
pub(crate) fn mapping_for(name: &str) -> Result<Resource, CommandError> {
    let lower = name.to_lowercase();
    let (resource, group) = lower.split_once('.').unwrap_or((&lower, ""));
    let has_name = |info: &&ResourceInfo| info.plural == resource || info.singular == resource || info.short_names.contains(&resource);
    // `v1.apps` can be the version `v1` of the group `apps`, or a group of its own.
    let (version, versioned_group) = group.split_once('.').unwrap_or((group, ""));
    let has_version = |info: &&ResourceInfo| !group.is_empty() && info.version == version && info.group == versioned_group;
    let has_group = |info: &&ResourceInfo| info.group.starts_with(group);
    let candidates: Vec<&ResourceInfo> = RESOURCES.iter().filter(has_name).collect();
    let found = candidates.iter().find(|info| has_version(info)).or_else(|| candidates.iter().find(|info| has_group(info)));
    match found {
        Some(info) => Ok(info.resource),
        None if candidates.iter().any(|info| info.is_served_in(&format!("{versioned_group}/{version}"))) => {
            let error = CommandError::new("reading autoscaling/v1 is not modelled here; autoscalers are shown in autoscaling/v2");
            Err(error.hint("kubectl get hpa -o yaml"))
        }
        None => Err(unknown_resource(name.split('.').next().unwrap_or(name))),
    }
}

const NOT_MODELLED: &str = "Rollscope does not simulate the resource type";
const UNKNOWN: &str = "the server doesn't have a resource type";

/// Returns a message as recorded traces have it. The server that they were recorded from has only the resources that are modelled.
pub fn as_recorded(message: &str) -> String {
    message.replace(NOT_MODELLED, UNKNOWN)
}

fn unknown_resource(resource: &str) -> CommandError {
    if let Some(kind) = not_modelled_resource(resource) {
        return CommandError::new(format!("{NOT_MODELLED} {}", quote(resource))).hint(Hint::new(not_modelled::reason(kind), &[&kind]));
    }
    let error = CommandError::new(format!("{UNKNOWN} {}", quote(resource)));
    let names = RESOURCES.iter().flat_map(|info| [info.plural, info.singular].into_iter().chain(info.short_names.iter().copied()));
    match did_you_mean(resource, names) {
        Some(hint) => error.hint(hint),
        None => {
            let plurals: Vec<&str> = RESOURCES.iter().map(|info| info.plural).collect();
            error.hint(Hint::new("resources that there are: {}", &[&plurals.join(", ")]))
        }
    }
}

/// Returns an object's name with its kind: `deployment.apps/web`. Models `printers.NamePrinter`.
pub(crate) fn kind_and_name(resource: Resource, object: &Value) -> String {
    let (version, kind) = (text(object, &["apiVersion"]), text(object, &["kind"]));
    let kind = match version.split_once('/') {
        _ if kind.is_empty() => resource.info().group_kind(),
        Some((group, _)) => format!("{kind}.{group}"),
        None => kind.to_string(),
    };
    format!("{}/{}", kind.to_lowercase(), text(object, &["metadata", "name"]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn resources_are_found_by_all_their_names() {
        for name in
            ["deploy", "deployment", "deployments", "Deployment", "deployments.apps", "deployment.v1.apps", "deploy.apps", "deployment.app"]
        {
            assert_eq!(mapping_for(name), Ok(Resource::Deployments), "{name}");
        }
        for name in ["hpa", "hpa.autoscaling", "horizontalpodautoscalers.v2.autoscaling"] {
            assert_eq!(mapping_for(name), Ok(Resource::HorizontalPodAutoscalers), "{name}");
        }
        for name in ["widgets", "widgets.apps", "pods.apps", "", "deployments.batch"] {
            assert!(mapping_for(name).is_err(), "{name}");
        }
        assert_eq!(
            mapping_for("widgets.x.y").map_err(|error| error.text()),
            Err("error: the server doesn't have a resource type \"widgets\"".into())
        );
    }
}
