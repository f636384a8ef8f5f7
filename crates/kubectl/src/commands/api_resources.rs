//! `kubectl api-resources` and `kubectl api-versions`. Models k8s.io/kubectl/pkg/cmd/apiresources.

use crate::context::Context;
use crate::error::CommandError;
use crate::flags::{Call, Flag, FlagType, flag};
use crate::outcome::Outcome;
use crate::resources::all_in;
use crate::tabwriter::TabWriter;
use rollscope_api::release::Fact;
use rollscope_cluster::object::{Resource, ResourceInfo, resources_of};

pub(crate) const FLAGS: &[Flag] = &[
    flag("api-group", FlagType::Text),
    flag("namespaced", FlagType::Bool),
    flag("no-headers", FlagType::Bool),
    flag("sort-by", FlagType::Text),
    flag("cached", FlagType::Bool),
    flag("verbs", FlagType::List),
];

/// Runs `kubectl api-resources`. Models `RunAPIResources`.
pub(crate) fn api_resources(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if !call.args.is_empty() {
        return Err(call.usage_error(&format!("unexpected arguments: [{}]", call.args.join(" "))));
    }
    let sort_by = call.text("sort-by");
    if !matches!(sort_by, "" | "name" | "kind") {
        return Err(CommandError::new("--sort-by accepts only name or kind"));
    }
    let has_leases = has_leases(context);
    let is_shown = |info: &&ResourceInfo| {
        (info.resource != Resource::Leases || has_leases)
            && (!call.has("api-group") || info.group == call.text("api-group"))
            && call.list("verbs").iter().all(|verb| verbs_of(info).split(',').any(|known| known == verb))
            && (!call.has("namespaced") || info.namespaced == call.bool("namespaced"))
    };
    let mut infos: Vec<&ResourceInfo> = std::iter::once(&BINDINGS).chain(resources_of(call.release)).filter(is_shown).collect();
    match sort_by {
        "name" => infos.sort_by_key(|info| info.plural),
        "kind" => infos.sort_by_key(|info| info.kind),
        _ => {}
    }
    let wide = match call.text("output") {
        "" => false,
        "wide" => true,
        "name" => {
            infos.iter().for_each(|info| context.println(info.group_resource()));
            return Ok(Outcome::Done);
        }
        other => return Err(CommandError::new(format!("api-resources -o {other} is not modelled here; there are: wide, name"))),
    };
    let mut lines = String::new();
    if !call.bool("no-headers") {
        lines.push_str("NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND");
        lines.push_str(if wide { "\tVERBS\tCATEGORIES\n" } else { "\n" });
    }
    for info in infos {
        let (short, version) = (info.short_names.join(","), info.api_version());
        lines.push_str(&format!("{}\t{short}\t{version}\t{}\t{}", info.plural, info.namespaced, info.kind));
        if wide {
            let category = if all_in(call.release).split(',').any(|plural| plural == info.plural) { "all" } else { "" };
            lines.push_str(&format!("\t{}\t{category}", verbs_of(info)));
        }
        lines.push('\n');
    }
    context.out.push_str(&TabWriter::for_tables().align(&lines));
    Ok(Outcome::Done)
}

/// Returns whether the server has Leases. Only clusters whose nodes send heartbeats have them.
pub(crate) fn has_leases(context: &Context<'_>) -> bool {
    context.cluster.api_get(Resource::Namespaces, "", "kube-node-lease").is_ok()
}

/// Returns the verbs that a resource supports.
fn verbs_of(info: &ResourceInfo) -> &'static str {
    match (info.plural, info.resource) {
        ("bindings", _) => "create",
        (_, Resource::Namespaces) => "create,delete,get,list,patch,update,watch",
        _ => "create,delete,deletecollection,get,list,patch,update,watch",
    }
}

/// The resource through which a scheduler assigns a Pod to a Node. Every server lists it. `resource` is only a placeholder.
const BINDINGS: ResourceInfo = ResourceInfo {
    resource: Resource::Pods,
    group: "",
    version: "v1",
    kind: "Binding",
    plural: "bindings",
    singular: "binding",
    short_names: &[],
    namespaced: true,
};

/// Runs `kubectl api-versions`. Models `RunAPIVersions`.
pub(crate) fn api_versions(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if !call.args.is_empty() {
        return Err(call.usage_error(&format!("unexpected arguments: [{}]", call.args.join(" "))));
    }
    let served = resources_of(call.release).filter(|info| info.resource != Resource::Leases || has_leases(context));
    let mut versions: Vec<String> = served.map(ResourceInfo::api_version).collect();
    versions.push("autoscaling/v1".into());
    versions.extend(rollscope_api::beta::VERSIONS.into_iter().filter(|_| call.release.has(Fact::BetaApis)).map(String::from));
    versions.sort();
    versions.dedup();
    versions.iter().for_each(|version| context.println(version));
    Ok(Outcome::Done)
}
