//! Prints tables: adds the columns for namespaces and labels, aligns all columns, and prints the headers once.
//!
//! Models `HumanReadablePrinter` and `decorateTable` (k8s.io/cli-runtime/pkg/printers/tableprinter.go).

use super::{Column, columns, row};
use crate::fields;
use crate::flags::Call;
use crate::tabwriter::TabWriter;
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct TableOptions {
    pub(crate) release: Release,
    pub(crate) wide: bool,
    pub(crate) no_headers: bool,
    /// Adds a first column with the namespace.
    pub(crate) with_namespace: bool,
    /// Adds the kind to names: `deployment.apps/web`.
    pub(crate) with_kind: bool,
    /// Adds a last column with all labels.
    pub(crate) show_labels: bool,
    /// The keys of labels that have a column of their own.
    pub(crate) label_columns: Vec<String>,
    /// Adds a first column with the watch event, such as `ADDED`.
    pub(crate) with_event: bool,
}

impl TableOptions {
    pub(crate) fn from_call(call: &Call) -> TableOptions {
        TableOptions {
            release: call.release,
            wide: call.text("output") == "wide",
            no_headers: call.bool("no-headers"),
            with_kind: call.bool("show-kind"),
            show_labels: call.bool("show-labels"),
            label_columns: call.list("label-columns").to_vec(),
            ..TableOptions::default()
        }
    }
}

/// A table of one resource. Rows can be added later: column widths do not shrink, and headers are not repeated.
#[derive(Clone, Debug)]
pub(crate) struct Table {
    resource: Resource,
    options: TableOptions,
    writer: TabWriter,
    has_headers: bool,
}

impl Table {
    pub(crate) fn new(resource: Resource, options: TableOptions) -> Table {
        Table { resource, options, writer: TabWriter::for_tables(), has_headers: false }
    }

    /// Formats objects as rows. The first call adds the headers. `event` is the type of the watch event, such as `MODIFIED`.
    pub(crate) fn add<'a>(&mut self, objects: impl IntoIterator<Item = &'a Value>, event: &str, now: SimTime) -> String {
        let mut text = String::new();
        for object in objects {
            if !self.has_headers && !self.options.no_headers {
                push_line(&mut text, &self.headers());
            }
            self.has_headers = true;
            push_line(&mut text, &self.cells(object, event, now));
        }
        self.writer.align(&text)
    }

    fn visible_columns(&self) -> impl Iterator<Item = (usize, &'static Column)> {
        let wide = self.options.wide;
        columns(self.options.release, self.resource).iter().enumerate().filter(move |(_, column)| wide || !column.wide)
    }

    fn headers(&self) -> Vec<String> {
        let mut headers: Vec<String> = Vec::new();
        headers.extend(self.options.with_event.then(|| "EVENT".to_string()));
        headers.extend(self.options.with_namespace.then(|| "NAMESPACE".to_string()));
        headers.extend(self.visible_columns().map(|(_, column)| column.name.to_uppercase()));
        // `example.com/tier` has the header `TIER`.
        headers.extend(self.options.label_columns.iter().map(|key| key.rsplit('/').next().unwrap_or(key).to_uppercase()));
        headers.extend(self.options.show_labels.then(|| "LABELS".to_string()));
        headers
    }

    fn cells(&self, object: &Value, event: &str, now: SimTime) -> Vec<String> {
        let row = row(self.options.release, self.resource, object, now);
        let mut cells: Vec<String> = Vec::new();
        cells.extend(self.options.with_event.then(|| format!("{event:<8}")));
        cells.extend(self.options.with_namespace.then(|| fields::namespace(object).to_string()));
        for (index, column) in self.visible_columns() {
            let mut cell = row.get(index).cloned().unwrap_or_default();
            if column.is_name && self.options.with_kind {
                cell = format!("{}/{cell}", self.resource.info().group_kind().to_lowercase());
            }
            cells.push(truncate(&cell));
        }
        let labels = object.at_path(&["metadata", "labels"]);
        for key in &self.options.label_columns {
            let value = labels.and_then(|labels| labels.get(key)).and_then(Value::as_str);
            cells.push(value.unwrap_or_default().to_string());
        }
        cells.extend(self.options.show_labels.then(|| fields::format_labels(labels)));
        cells
    }
}

/// Truncates a cell at its first line break and replaces tabs. Models `printTable` and `WriteEscaped`.
fn truncate(cell: &str) -> String {
    match cell.find(['\n', '\r', '\u{c}']) {
        Some(end) => format!("{}...", cell[..end].replace('\t', " ")),
        None => cell.replace('\t', " "),
    }
}

fn push_line(text: &mut String, cells: &[String]) {
    text.push_str(&cells.join("\t"));
    text.push('\n');
}
