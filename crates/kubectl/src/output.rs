//! `-o`: prints an object in the requested format, or by default a line such as `deployment.apps/web created`.
//!
//! Models `genericclioptions.PrintFlags` (k8s.io/cli-runtime) and its printers. `-o wide` and `custom-columns` are in
//! `commands/get/`. Leaves out: Go templates.

use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::flags::Call;
use crate::json::{Order, is_typed, json, typed_json};
use crate::jsonpath::JsonPath;
use crate::kyaml::kyaml;
use crate::resources::kind_and_name;
use rollscope_api::go_text;
use rollscope_api::hint::Hint;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::{Data, Value};
use rollscope_cluster::object::Resource;
use std::borrow::Cow;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Printer {
    /// `deployment.apps/web created`.
    Operation,
    /// `deployment.apps/web`.
    Name,
    /// Indented JSON with sorted keys.
    Json,
    /// Indented JSON with keys in the order of Go's structs.
    TypedJson,
    Yaml,
    /// `typed`: with keys in the order of Go's structs.
    Kyaml {
        typed: bool,
    },
    JsonPath(JsonPath),
    JsonPathAsJson(JsonPath),
}

/// The formats of all commands except `get`. Models `PrintFlags.AllowedFormats`.
const FORMATS: &str = "go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,yaml";
/// The formats of `kubectl get`.
pub(crate) const GET_FORMATS: &str = "custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml";

impl Printer {
    /// Returns the printer for a command's `-o`.
    pub(crate) fn from_call(call: &Call) -> Result<Printer, CommandError> {
        match call.text("output") {
            "" => Ok(Printer::Operation),
            output => match Printer::from_format(output, call, FORMATS)? {
                Printer::Json if is_typed(&call.path) => Ok(Printer::TypedJson),
                Printer::Kyaml { .. } => Ok(Printer::Kyaml { typed: is_typed(&call.path) }),
                printer => Ok(printer),
            },
        }
    }

    /// Returns the printer for a format. The error for an unknown one lists `formats`.
    pub(crate) fn from_format(output: &str, call: &Call, formats: &str) -> Result<Printer, CommandError> {
        let (format, argument) = output.split_once('=').map_or((output, None), |(format, argument)| (format, Some(argument)));
        let template = || match argument.unwrap_or_else(|| call.text("template")) {
            "" => Err(CommandError::new("template format specified but no template given")),
            template => JsonPath::parse(template),
        };
        // Letter case matters only for formats with a template.
        let lower = format.to_lowercase();
        let has_kyaml = call.release.has(Fact::Kyaml);
        match if matches!(&*lower, "json" | "yaml" | "kyaml" | "name") { &*lower } else { format } {
            "json" => Ok(Printer::Json),
            "yaml" => Ok(Printer::Yaml),
            "kyaml" if has_kyaml => Ok(Printer::Kyaml { typed: false }),
            "name" => Ok(Printer::Name),
            "jsonpath" => Ok(Printer::JsonPath(template()?)),
            "jsonpath-as-json" => Ok(Printer::JsonPathAsJson(template()?)),
            "go-template" | "go-template-file" | "jsonpath-file" | "template" | "templatefile" | "custom-columns-file" => {
                Err(CommandError::new(format!("the output format \"{format}\" is not modelled here"))
                    .hint(Hint::new("use -o json, yaml, name or {}", &[&"jsonpath={..}"])))
            }
            _ => Err(CommandError::new(format!(
                "unable to match a printer suitable for the output format {}, allowed formats are: {}",
                go_text::quote(output),
                if has_kyaml { formats.to_string() } else { formats.replace("kyaml,", "") }
            ))),
        }
    }

    /// Formats an object. `operation` is what was done to it, such as `created`; `index` is the number of objects printed before it.
    pub(crate) fn format(
        &self,
        release: Release,
        resource: Resource,
        object: &Value,
        operation: &str,
        index: usize,
    ) -> Result<String, CommandError> {
        let object = &*with_null_times(release, object);
        let name = || kind_and_name(resource, object);
        Ok(match self {
            Printer::Operation if operation.is_empty() => format!("{}\n", name()),
            Printer::Operation if release.has(Fact::OldKubectlWords) => {
                format!("{} {} {operation}\n", resource.info().singular, go_text::quote(crate::fields::name(object)))
            }
            Printer::Operation => format!("{} {operation}\n", name()),
            Printer::Name => format!("{}\n", name()),
            Printer::Json => json(object),
            Printer::TypedJson => typed_json(object),
            Printer::Yaml if index > 0 => format!("---\n{}", object.to_yaml()),
            Printer::Yaml => object.to_yaml(),
            Printer::Kyaml { typed } => kyaml(object, if *typed { Order::of_object(object) } else { Order::Alphabetical }),
            Printer::JsonPath(path) => path.format(object)?,
            Printer::JsonPathAsJson(path) => json(&path.values(object)?),
        })
    }
}

/// Adds `creationTimestamp: null` to the templates of objects from the server, in releases that print it. Also looks into a List and
/// a watch event.
pub(crate) fn with_null_times(release: Release, object: &Value) -> Cow<'_, Value> {
    fn add(object: &mut Value) {
        if object.at_path(&["metadata", "creationTimestamp"]).is_some_and(|time| !time.is_null()) {
            return add_null_time_to_template(object);
        }
        for (key, member) in object.as_map_mut().into_iter().flat_map(|members| members.iter_mut()) {
            match (key.as_str(), &mut member.data) {
                ("items", Data::List(items)) => items.iter_mut().for_each(add),
                ("object", _) => add(member),
                _ => {}
            }
        }
    }
    let mut object = Cow::Borrowed(object);
    if !release.has(Fact::NoNullTimestamps) {
        add(object.to_mut());
    }
    object
}

/// Adds `creationTimestamp: null` to an object that kubectl has built itself, in releases that print it.
pub(crate) fn add_null_times_to_new(release: Release, object: &mut Value) {
    if !release.has(Fact::NoNullTimestamps) {
        object.entry("metadata").set("creationTimestamp", Value::null());
        add_null_time_to_template(object);
    }
}

fn add_null_time_to_template(object: &mut Value) {
    if object.at_path(&["spec", "template"]).is_some() {
        object.entry("spec").entry("template").entry("metadata").entry("creationTimestamp");
    }
}

/// Prints an object after an operation such as `created`, in the format of `-o`. Models `PrintFlagsWithDryRunStrategy`.
pub(crate) fn print_result(
    context: &mut Context<'_>,
    call: &Call,
    resource: Resource,
    object: &Value,
    operation: &str,
) -> Result<(), CommandError> {
    let operation = format!("{operation}{}", DryRun::from_call(call)?.suffix());
    print_object(context, &Printer::from_call(call)?, resource, object, &operation)
}

/// Prints an object with a printer and counts it.
pub(crate) fn print_object(
    context: &mut Context<'_>,
    printer: &Printer,
    resource: Resource,
    object: &Value,
    operation: &str,
) -> Result<(), CommandError> {
    let text = printer.format(context.cluster.release(), resource, object, operation, context.printed)?;
    context.printed += 1;
    context.out.push_str(&text);
    Ok(())
}
