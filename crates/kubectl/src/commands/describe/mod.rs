//! `kubectl describe`. `workloads.rs` describes Deployments and ReplicaSets, `pod.rs` Pods, `node.rs` Nodes, `referenced.rs` the
//! objects that Pods need, `services.rs` Services and their endpoints, `autoscaler.rs` autoscalers, `stored.rs` all others. Each fills in
//! layouts, which `layout.rs` explains. Gives the output of k8s.io/kubectl/pkg/describe.

mod autoscaler;
mod container;
mod events;
mod first_design;
mod layout;
mod node;
mod pod;
mod referenced;
mod services;
mod stored;
mod volumes;
mod workloads;

pub(crate) use pod::describe_pod_template;

use crate::context::Context;
use crate::error::CommandError;
use crate::find::{self, Found, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::tabwriter::TabWriter;
use rollscope_api::release::Fact;
use rollscope_cluster::object::Resource;

pub(crate) const FLAGS: &[Flag] =
    &[short("all-namespaces", 'A', FlagType::Bool), flag("show-events", FlagType::Bool), flag("chunk-size", FlagType::Int(64))];

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if call.args.is_empty() && !call.has("filename") {
        let use_list = "Use \"kubectl api-resources\" for a complete list of supported resources.";
        return Err(CommandError::new(format!("You must specify the type of resource to describe. {use_list}\n")));
    }
    let query = Query { args: &call.args, type_means_all: true, all_namespaces: call.bool("all-namespaces"), ..Query::default() };
    let mut found = find::find(context, call, query)?;
    found.warn_of_deprecation(context);
    let mut errors = found.take_errors();
    let is_single = errors.is_empty() && found.infos.len() <= 1;
    let with_events = call.bool_or("show-events", is_single || !call.release.has(Fact::EventsOnlyForOneObject));
    if let ([error], [resource, prefix]) = (&errors[..], &call.args[..])
        && error.is_not_found()
    {
        return describe_matching(context, call, error.clone(), [resource, prefix], with_events);
    }
    let mut texts = Vec::new();
    for info in &found.infos {
        let described = describe(context, info, with_events).map(|text| texts.push(text));
        errors.extend(described.err().filter(|error| !errors.contains(error)));
    }
    context.out.push_str(&texts.join("\n\n"));
    if found.infos.is_empty() && errors.is_empty() {
        context.eprintln(match call.bool("all-namespaces") {
            true => "No resources found".to_string(),
            false => format!("No resources found in {} namespace.", call.namespace()),
        });
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

/// Describes all objects whose names start with `prefix`. Fails with `not_found` if there are none. Models `DescribeMatchingResources`.
fn describe_matching(
    context: &mut Context<'_>,
    call: &Call,
    not_found: CommandError,
    [resource, prefix]: [&str; 2],
    with_events: bool,
) -> Result<Outcome, CommandError> {
    let args = [resource.to_string()];
    let query = Query { args: &args, type_means_all: true, single_type: true, ..Query::default() };
    let Found { infos, .. } = find::find(context, call, query)?;
    let matching = infos.iter().filter(|info| info.name.starts_with(prefix));
    let texts: Vec<String> = matching.map(|info| describe(context, info, with_events)).collect::<Result<_, _>>()?;
    texts.iter().for_each(|text| context.println(text));
    if texts.is_empty() { Err(not_found) } else { Ok(Outcome::Done) }
}

fn describe(context: &Context<'_>, info: &Info, with_events: bool) -> Result<String, CommandError> {
    let object = find::get(context, info.resource, &info.namespace, &info.name)?;
    let text = match info.resource {
        Resource::Deployments => workloads::deployment(context, &object),
        Resource::ReplicaSets => workloads::replica_set(context, &object),
        Resource::FirstDeployments => first_design::deployment(context, &object),
        Resource::ReplicationControllers => first_design::replication_controller(context, &object),
        Resource::Pods => pod::pod(context, &object),
        Resource::Nodes => node::node(context, &object),
        Resource::Services => services::service(context, &object),
        Resource::EndpointSlices => services::slice(&object),
        Resource::Endpoints => services::endpoints(&object),
        Resource::ConfigMaps => stored::config_map(&object),
        Resource::ResourceQuotas => stored::resource_quota(&object),
        Resource::HorizontalPodAutoscalers => autoscaler::autoscaler(&object),
        Resource::PodDisruptionBudgets => stored::budget(&object),
        Resource::Namespaces => stored::namespace(context, &object),
        Resource::PersistentVolumeClaims => referenced::claim(context, &object),
        Resource::Secrets => referenced::secret(&object),
        Resource::ServiceAccounts => referenced::service_account(&object),
        Resource::PriorityClasses => referenced::priority_class(&object),
        Resource::LimitRanges => referenced::limit_range(&object),
        Resource::Events | Resource::Leases => stored::generic(&object),
    };
    let can_have_events = !matches!(
        info.resource,
        Resource::ResourceQuotas | Resource::Namespaces | Resource::Events | Resource::Leases | Resource::Secrets | Resource::LimitRanges
    );
    let events = if with_events && can_have_events { events::describe(context, info.resource, &object) } else { String::new() };
    Ok(TabWriter::for_descriptions().align(&format!("{text}\n{events}")))
}
