//! `kubectl get`: prints tables, or objects in the format of `-o`. Models k8s.io/kubectl/pkg/cmd/get/get.go.

mod columns;
mod sort;
mod watch;

pub(crate) use watch::Watch;

use crate::context::Context;
use crate::error::CommandError;
use crate::fields;
use crate::find::{self, Found, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::output::{GET_FORMATS, Printer};
use crate::tables;
use crate::tables::{Table, TableOptions};
use crate::tabwriter::TabWriter;
use columns::{CustomColumns, ObjectPrinter};
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::key;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;

pub(crate) const FLAGS: &[Flag] = &[
    short("all-namespaces", 'A', FlagType::Bool),
    short("watch", 'w', FlagType::Bool),
    flag("watch-only", FlagType::Bool),
    flag("output-watch-events", FlagType::Bool),
    flag("no-headers", FlagType::Bool),
    flag("show-labels", FlagType::Bool),
    flag("show-kind", FlagType::Bool),
    short("label-columns", 'L', FlagType::List),
    flag("sort-by", FlagType::Text),
    flag("field-selector", FlagType::Text),
    flag("ignore-not-found", FlagType::Bool),
    flag("chunk-size", FlagType::Int(64)),
    flag("server-print", FlagType::Bool),
    flag("subresource", FlagType::Text),
];

enum Format {
    Table(TableOptions),
    Objects(ObjectPrinter),
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let watch = call.bool("watch") || call.bool("watch-only");
    if call.args.is_empty() && !call.has("filename") && !watch {
        context.eprintln(
            "You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete list of supported resources.",
        );
        context.eprintln("");
        let use_explain = "Use \"kubectl explain <resource>\" for a detailed description of that resource (e.g. kubectl explain pods).";
        return Err(call.usage_error(&format!("Required resource not specified.\n{use_explain}")).hint("kubectl get deployments"));
    }
    if call.has("show-labels") && !matches!(call.text("output"), "" | "wide") {
        return Err(CommandError::new(format!("--show-labels option cannot be used with {} printer", call.text("output"))));
    }
    let output = call.text("output");
    if call.has("label-columns") && output.starts_with("custom-columns") && call.release.has(Fact::IgnoredFlagsAreRefused) {
        return Err(CommandError::new(format!("--label-columns option cannot be used with {output} printer")));
    }
    if call.bool("output-watch-events") && !watch {
        return Err(CommandError::new("--output-watch-events option can only be used with --watch or --watch-only"));
    }
    if !call.bool_or("server-print", true) {
        return Err(CommandError::new("--server-print=false is not modelled here"));
    }
    if watch {
        return watch::start(context, call);
    }
    let query = query(call);
    let mut found = find::find(context, call, query)?;
    found.warn_of_deprecation(context);
    if call.bool("ignore-not-found") {
        found.errors.retain(|error| !error.is_not_found());
    }
    if found.infos.iter().any(|info| info.is_from_manifest()) {
        get_manifest_objects(context, &mut found);
    }
    if !call.text("subresource").is_empty() {
        get_subresource(context, call, &mut found)?;
    }
    match format(call)? {
        Format::Table(options) => print_tables(context, call, found, &options),
        Format::Objects(printer) => print_generic(context, call, found, printer),
    }
}

fn query(call: &Call) -> Query<'_> {
    Query { args: &call.args, type_means_all: true, all_namespaces: call.bool("all-namespaces"), ..Query::default() }
}

fn format(call: &Call) -> Result<Format, CommandError> {
    let output = call.text("output");
    if matches!(output, "" | "wide") {
        return Ok(Format::Table(TableOptions { with_namespace: call.bool("all-namespaces"), ..TableOptions::from_call(call) }));
    }
    if let Some(spec) = output.strip_prefix("custom-columns")
        && (spec.is_empty() || spec.starts_with('='))
    {
        let spec = if spec.is_empty() { call.text("template") } else { &spec[1..] };
        return Ok(Format::Objects(ObjectPrinter::Columns(CustomColumns::parse(spec, call.bool("no-headers"))?)));
    }
    Ok(Format::Objects(ObjectPrinter::Standard(Printer::from_format(output, call, GET_FORMATS)?)))
}

/// Replaces the objects of a manifest by those on the server.
fn get_manifest_objects(context: &Context<'_>, found: &mut Found) {
    let infos = std::mem::take(&mut found.infos);
    for info in infos {
        match info.read(context) {
            Ok(object) => found.infos.push(Info { object, ..info }),
            Err(error) => found.errors.push(error),
        }
    }
}

/// Replaces objects by their subresource. Models `Builder.Subresource`.
fn get_subresource(context: &Context<'_>, call: &Call, found: &mut Found) -> Result<(), CommandError> {
    if found.listed {
        return Err(CommandError::new("subresource cannot be used when bulk resources are specified"));
    }
    for info in &mut found.infos {
        let is_scalable = matches!(info.resource.stored(), Resource::Deployments | Resource::ReplicaSets);
        let has_status =
            is_scalable || matches!(info.resource, Resource::Pods | Resource::Nodes | Resource::Namespaces | Resource::ResourceQuotas);
        match call.text("subresource") {
            "status" if has_status => {}
            "scale" if is_scalable => info.object = context.cluster.api_get_scale(info.resource, &info.namespace, &info.name)?,
            _ => return Err(CommandError::path_not_served()),
        }
    }
    Ok(())
}

/// Groups consecutive objects of the same resource. Models the loop over `infos` in `Run`.
fn groups(infos: Vec<Info>) -> Vec<(Resource, Vec<Value>)> {
    let mut groups: Vec<(Resource, Vec<Value>)> = Vec::new();
    for info in infos {
        match groups.last_mut() {
            Some((resource, objects)) if *resource == info.resource => objects.push(info.object),
            _ => groups.push((info.resource, vec![info.object])),
        }
    }
    groups
}

/// Returns the object with the exact timestamps from which the server computes ages.
fn with_exact_times(context: &Context<'_>, resource: Resource, object: &Value) -> Value {
    let key = key(fields::namespace(object), fields::name(object));
    let mut exact = context.cluster.store().get(resource, &key).map_or_else(|| object.clone(), tables::with_exact_times);
    if resource == Resource::ResourceQuotas {
        // The usage is not stored: the server computes it for each request.
        exact.set("status", fields::at(object, &["status"]).clone());
    }
    exact
}

fn print_tables(context: &mut Context<'_>, call: &Call, mut found: Found, options: &TableOptions) -> Result<Outcome, CommandError> {
    let now = context.cluster.now();
    let all_namespaced = !options.with_namespace && found.types.iter().all(|resource| resource.info().namespaced);
    let has_several_types = found.types.len() > 1 || found.infos.iter().any(|info| info.resource != found.infos[0].resource);
    let errors = found.take_errors();
    let mut has_output = false;
    for (resource, mut objects) in groups(found.infos) {
        // kubectl silently skips a table that it cannot sort.
        if !call.text("sort-by").is_empty() && sort::sort_by_field(&mut objects, call.text("sort-by")).is_err() {
            continue;
        }
        let with_namespace = options.with_namespace && resource.info().namespaced;
        let with_kind = options.with_kind || has_several_types;
        if call.text("subresource") == "scale" {
            context.out.push_str(&scale_table(&objects, options.no_headers, now));
            has_output = true;
            continue;
        }
        objects.iter_mut().for_each(|object| *object = with_exact_times(context, resource, object));
        let mut table = Table::new(resource, TableOptions { with_namespace, with_kind, ..options.clone() });
        if has_output && !options.no_headers {
            context.println("");
        }
        let text = table.add(&objects, "", now);
        has_output |= !text.is_empty();
        context.out.push_str(&text);
    }
    if !has_output && errors.is_empty() && !call.bool("ignore-not-found") {
        match all_namespaced {
            true => context.eprintln(format!("No resources found in {} namespace.", call.namespace())),
            false => context.eprintln("No resources found"),
        }
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

/// Models `printScale`.
fn scale_table(scales: &[Value], no_headers: bool, now: SimTime) -> String {
    let mut lines = String::from(if no_headers { "" } else { "NAME\tDESIRED\tAVAILABLE\tAGE\n" });
    for scale in scales {
        let replicas = |part: &str| fields::number(scale, &[part, "replicas"]);
        let age = fields::since(fields::time(scale, &["metadata", "creationTimestamp"]), now);
        lines.push_str(&format!("{}\t{}\t{}\t{age}\n", fields::name(scale), replicas("spec"), replicas("status")));
    }
    TabWriter::for_tables().align(&lines)
}

/// Prints a single object as it is, and several as a List. Models `printGeneric`.
fn print_generic(context: &mut Context<'_>, call: &Call, mut found: Found, mut printer: ObjectPrinter) -> Result<Outcome, CommandError> {
    let errors = found.take_errors();
    if found.single && !errors.is_empty() {
        return CommandError::aggregate(errors).map(|()| Outcome::Done);
    }
    if found.infos.is_empty() && call.bool("ignore-not-found") {
        return CommandError::aggregate(errors).map(|()| Outcome::Done);
    }
    let sort_by = call.text("sort-by");
    let text = match &mut found.infos[..] {
        [only] if found.single => printer.format_one(call.release, only.resource, &only.object)?,
        infos => {
            let mut objects: Vec<Value> = infos.iter().map(|info| info.object.clone()).collect();
            if !sort_by.is_empty() {
                sort::sort_by_field(&mut objects, sort_by)?;
            }
            printer.format_list(call.release, objects)?
        }
    };
    context.out.push_str(&text);
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}
