//! `kubectl get -o`: custom columns, and Lists of objects in all other formats. Models k8s.io/kubectl/pkg/cmd/get/customcolumn.go.

use crate::error::CommandError;
use crate::fields;
use crate::jsonpath::JsonPath;
use crate::output::Printer;
use crate::tabwriter::TabWriter;
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

/// The columns of `-o custom-columns`.
#[derive(Clone, Debug)]
pub(super) struct CustomColumns {
    columns: Vec<(String, JsonPath)>,
    no_headers: bool,
    writer: TabWriter,
}

impl CustomColumns {
    /// Parses columns such as `NAME:.metadata.name,REPLICAS:.spec.replicas`. Models `NewCustomColumnsPrinterFromSpec`.
    pub(super) fn parse(spec: &str, no_headers: bool) -> Result<CustomColumns, CommandError> {
        if spec.is_empty() {
            return Err(CommandError::new("custom-columns format specified but no custom columns given"));
        }
        let mut columns = Vec::new();
        for part in spec.split(',') {
            let (header, path) = part
                .split_once(':')
                .ok_or_else(|| CommandError::new(format!("unexpected custom-columns spec: {part}, expected <header>:<json-path-expr>")))?;
            columns.push((header.to_string(), JsonPath::parse_relaxed(path)?));
        }
        Ok(CustomColumns { columns, no_headers, writer: TabWriter::for_tables() })
    }

    /// Formats a row for each object. The first call also returns the headers.
    pub(super) fn format(&mut self, objects: &[Value]) -> Result<String, CommandError> {
        let mut text = String::new();
        if !std::mem::replace(&mut self.no_headers, true) {
            let headers: Vec<&str> = self.columns.iter().map(|(header, _)| header.as_str()).collect();
            text.push_str(&format!("{}\n", headers.join("\t")));
        }
        for object in objects {
            let cells: Result<Vec<String>, CommandError> = self.columns.iter().map(|(_, path)| cell(path, object)).collect();
            text.push_str(&format!("{}\n", cells?.join("\t")));
        }
        Ok(self.writer.align(&text))
    }
}

fn cell(path: &JsonPath, object: &Value) -> Result<String, CommandError> {
    let values = path.find(object).map_err(CommandError::new)?;
    let texts: Vec<String> = values.iter().flatten().map(go_value).collect();
    Ok(if values.first().is_none_or(Vec::is_empty) { "<none>".into() } else { texts.join(",") })
}

/// Formats a value as Go's `fmt.Sprint` does.
fn go_value(value: &Value) -> String {
    use rollscope_api::value::Data;
    match &value.data {
        Data::Map(members) => {
            let members: Vec<String> = members.iter().map(|(key, value)| format!("{key}:{}", go_value(value))).collect();
            format!("map[{}]", members.join(" "))
        }
        Data::List(items) => format!("[{}]", items.iter().map(go_value).collect::<Vec<_>>().join(" ")),
        _ => fields::plain(value),
    }
}

/// Formats objects for every `-o` that does not print a table.
#[derive(Clone, Debug)]
pub(super) enum ObjectPrinter {
    Columns(CustomColumns),
    Standard(Printer),
}

impl ObjectPrinter {
    pub(super) fn format_one(&mut self, release: Release, resource: Resource, object: &Value) -> Result<String, CommandError> {
        match self {
            ObjectPrinter::Columns(columns) => columns.format(std::slice::from_ref(object)),
            ObjectPrinter::Standard(printer) => printer.format(release, resource, object, "", 0),
        }
    }

    pub(super) fn format_list(&mut self, release: Release, objects: Vec<Value>) -> Result<String, CommandError> {
        match self {
            ObjectPrinter::Columns(columns) => columns.format(&objects),
            ObjectPrinter::Standard(Printer::Name) => {
                let line = |object: &Value| {
                    let resource = Resource::of_kind(fields::text(object, &["kind"])).unwrap_or(Resource::ConfigMaps);
                    Printer::Name.format(release, resource, object, "", 0)
                };
                objects.iter().map(line).collect()
            }
            ObjectPrinter::Standard(printer) => printer.format(release, Resource::ConfigMaps, &list(objects), "", 0),
        }
    }
}

/// Creates the List that `printGeneric` prints.
fn list(objects: Vec<Value>) -> Value {
    Value::map([
        ("apiVersion", Value::from("v1")),
        ("items", Value::from(objects)),
        ("kind", Value::from("List")),
        ("metadata", Value::map([("resourceVersion", Value::from(""))])),
    ])
}
