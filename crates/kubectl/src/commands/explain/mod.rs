//! `kubectl explain`. Models the plain text of k8s.io/kubectl/pkg/explain/v2.
//!
//! The schemas come from `documentation.rs`. Leaves out: kinds without behaviour, other output formats, and the
//! paragraph that describes each value of an enum.

mod wrap;

use crate::context::Context;
use crate::documentation;
use crate::error::CommandError;
use crate::first_design::{self, Missing};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::Outcome;
use crate::resources::mapping_for;
use rollscope_api::schema::enum_values;
use rollscope_cluster::object::{RESOURCES, ResourceInfo};
use serde_json::Value;
use wrap::fill;

pub(crate) const FLAGS: &[Flag] = &[
    flag("recursive", FlagType::Bool),
    flag("max-depth", FlagType::Int(64)),
    flag("api-version", FlagType::Text),
    short("output", 'o', FlagType::Text),
];

/// Runs `kubectl explain`. Models `ExplainOptions.Run`.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let request = match &call.args[..] {
        [] => {
            let use_list = "Use \"kubectl api-resources\" for a complete list of supported resources.";
            return Err(CommandError::new(format!("You must specify the type of resource to explain. {use_list}\n")));
        }
        [only] => only,
        _ => return Err(CommandError::new("We accept only this format: explain RESOURCE\n")),
    };
    let levels = levels(call)?;
    let first = request.split('.').next().unwrap_or_default();
    if first_design::mapping(first).is_some() {
        Missing::Documentation.check(context)?;
    }
    let resource = mapping_for(first).map_err(CommandError::verbatim)?;
    let version = call.text("api-version");
    let info = &ResourceInfo { version: if version == "autoscaling/v1" { "v1" } else { resource.info().version }, ..*resource.info() };
    let rest = request.strip_prefix(&info.group_resource()).filter(|rest| rest.is_empty() || rest.starts_with('.'));
    let rest = rest.unwrap_or(&request[first.len()..]);
    let path: Vec<&str> = rest.split('.').filter(|field| !field.is_empty()).collect();
    if !version.is_empty() && version != info.api_version() {
        return Err(CommandError::new(format!("couldn't find resource for \"{version}, Resource={}\"", info.plural)));
    }
    let Some(schemas) = documentation::schemas() else {
        return Err(CommandError::new(
            "the texts of Kubernetes' documentation could not be loaded: look at the connection, then run it again",
        )
        .hint(format!("kubectl explain {request}")));
    };
    let document = Document { schemas, recursive: call.bool("recursive"), levels };
    if !schemas.contains_key(&schema_name(info)) {
        let kinds = RESOURCES.iter().filter(|info| document.schemas.contains_key(&schema_name(info))).map(|info| info.plural);
        let kinds: Vec<&str> = kinds.collect();
        return Err(CommandError::new(format!("explaining {} is not modelled here; there are: {}", info.plural, kinds.join(", "))));
    }
    if !info.group.is_empty() {
        context.println(format!("GROUP:      {}", info.group));
    }
    context.println(format!("KIND:       {}\nVERSION:    {}\n", info.kind, info.version));
    let Some(text) = document.explain(&schema_name(info), &path) else {
        let field = path.last().copied().unwrap_or_default();
        let error = CommandError::new(format!("field \"{field}\" does not exist"));
        return Err(error.hint(format!("kubectl explain {first} --recursive")));
    };
    context.out.push_str(&text);
    context.println("");
    Ok(Outcome::Done)
}

fn levels(call: &Call) -> Result<usize, CommandError> {
    match call.int_or("max-depth", 0) {
        0 => Ok(usize::MAX),
        ..0 => Err(CommandError::new("--max-depth must be non-negative")),
        _ if !call.bool("recursive") => Err(CommandError::new("--max-depth requires --recursive")),
        levels => Ok(usize::try_from(levels).unwrap_or(usize::MAX)),
    }
}

fn schema_name(info: &ResourceInfo) -> String {
    let group = if info.group.is_empty() { "core" } else { info.group.trim_end_matches(".k8s.io") };
    format!("io.k8s.api.{group}.{}.{}", info.version, info.kind)
}

struct Document {
    schemas: &'static documentation::Schemas,
    recursive: bool,
    /// The number of levels of fields to list.
    levels: usize,
}

struct Field {
    name: &'static str,
    /// Such as `string`, `[]Container` or `map[string]string`.
    type_text: String,
    /// The name of the schema of its value, or of the items in it. Empty for basic types.
    schema_name: &'static str,
    description: Option<&'static str>,
    is_required: bool,
    values: Vec<&'static str>,
}

impl Document {
    /// Describes a kind, or the field at a path in it. Returns `None` if there is no such field.
    fn explain(&self, kind: &str, path: &[&str]) -> Option<String> {
        let (mut schema_name, mut text, mut description) = (kind, String::new(), None);
        for name in path {
            let field = self.fields(schema_name).into_iter().find(|field| field.name == *name)?;
            let values = if field.values.is_empty() { String::new() } else { format!("ENUM:\n    {}", field.values.join("\n    ")) };
            text = format!("FIELD: {name} <{}>\n{values}\n\n", field.type_text);
            (schema_name, description) = (field.schema_name, field.description);
        }
        let descriptions = description.into_iter().chain(self.schema(schema_name)["description"].as_str());
        let description: String = descriptions.flat_map(|description| [description, "\n"]).collect();
        text += &format!("DESCRIPTION:\n{}", fill(if description.is_empty() { "<empty>" } else { &description }));
        let fields = self.list(schema_name, "  ");
        Some(if fields.is_empty() { text } else { format!("{text}FIELDS:\n{fields}") })
    }

    /// Lists the fields of a schema, each with its description or its own fields. None of the schemas contains itself.
    fn list(&self, schema_name: &str, margin: &str) -> String {
        let mut text = String::new();
        for field in self.fields(schema_name) {
            text += &format!("{margin}{}\t<{}>{}\n", field.name, field.type_text, if field.is_required { " -required-" } else { "" });
            if let Some(shown) = field.values.chunks(4).next() {
                text += &format!("{margin}enum: {}{}\n", shown.join(", "), if shown.len() < field.values.len() { ", ...." } else { "" });
            }
            text += &match self.recursive {
                true if margin.len() / 2 >= self.levels => String::new(),
                true => self.list(field.schema_name, &format!("{margin}  ")),
                false => fill(field.description.unwrap_or("<no description>")) + "\n",
            };
        }
        text
    }

    fn fields(&self, owner: &str) -> Vec<Field> {
        let schema = self.schema(owner);
        let field = |(name, property): (&'static String, &'static Value)| {
            let collections = [("[]", &property["items"]), ("map[string]", &property["additionalProperties"])];
            let (prefix, element) = collections.into_iter().find(|(_, element)| element.is_object()).unwrap_or(("", property));
            let schema_name = element["$ref"].as_str().unwrap_or_default();
            let basic_type = self.schemas.get(schema_name).unwrap_or(element)["type"].as_str().filter(|name| *name != "object");
            Field {
                name,
                type_text: format!("{prefix}{}", basic_type.unwrap_or(without_package(schema_name))),
                schema_name,
                description: property["description"].as_str(),
                is_required: schema["required"].as_array().is_some_and(|names| names.iter().any(|required| required == name)),
                values: enum_values(&format!("{}.{name}", without_package(owner))),
            }
        };
        schema["properties"].as_object().into_iter().flatten().map(field).collect()
    }

    fn schema(&self, name: &str) -> &'static Value {
        self.schemas.get(name).unwrap_or(&Value::Null)
    }
}

fn without_package(schema_name: &str) -> &str {
    schema_name.rsplit('.').next().unwrap_or_default()
}
