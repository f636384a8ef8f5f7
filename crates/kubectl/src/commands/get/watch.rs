//! `kubectl get --watch`: prints all objects, then each change. Models `GetOptions.watch`.

use super::columns::ObjectPrinter;
use super::{Format, format, query, with_exact_times};
use crate::context::Context;
use crate::error::CommandError;
use crate::find::{self, Query};
use crate::flags::Call;
use crate::outcome::{Outcome, WaitingCommand};
use crate::output::{Printer, print_object};
use crate::selectors::Filter;
use crate::tables;
use crate::tables::{Table, TableOptions};
use rollscope_api::beta;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::{Change, Key};
use rollscope_cluster::object::{Object, Resource};
use std::collections::BTreeMap;

/// A `get --watch`, which runs until the user interrupts it.
#[derive(Clone, Debug)]
pub(crate) struct Watch {
    resource: Resource,
    /// `None` for all namespaces.
    namespace: Option<String>,
    /// `None` for all objects.
    name: Option<String>,
    filter: Filter,
    /// The resourceVersion of the initial list. Only later changes are printed.
    list_version: u64,
    /// The Endpoints as they were last seen. They are derived when they are read, so no change announces them.
    endpoints: BTreeMap<Key, Object>,
    printer: WatchPrinter,
    with_event: bool,
    beta_version: Option<&'static str>,
}

#[derive(Clone, Debug)]
enum WatchPrinter {
    Table(Box<Table>),
    Objects(ObjectPrinter),
}

pub(super) fn start(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if !call.text("sort-by").is_empty() {
        context.eprintln(match call.bool("watch-only") && !call.bool("watch") {
            true => "warning: --watch-only requested, --sort-by will be ignored",
            false => "warning: --watch requested, --sort-by will be ignored for watch events received",
        });
    }
    let mut found = find::find(context, call, Query { single_type: true, ..query(call) })?;
    found.warn_of_deprecation(context);
    if call.bool("ignore-not-found") && call.release.has(Fact::WatchIgnoresNotFound) && found.errors.iter().any(CommandError::is_not_found)
    {
        return Ok(Outcome::Done);
    }
    let errors = found.take_errors();
    CommandError::aggregate(errors)?;
    let Some(resource) = found.types.first().copied().or(found.infos.first().map(|info| info.resource)) else {
        return Err(CommandError::new("no resources found"));
    };
    if !found.listed && found.infos.len() > 1 {
        return Err(CommandError::new(
            "watch is only supported on individual resources and resource collections - more than 1 resource was found",
        ));
    }
    let with_event = call.bool("output-watch-events");
    let printer = match format(call)? {
        Format::Table(options) => {
            let with_namespace = options.with_namespace && resource.info().namespaced;
            WatchPrinter::Table(Box::new(Table::new(resource, TableOptions { with_namespace, with_event, ..options })))
        }
        Format::Objects(printer) => WatchPrinter::Objects(printer),
    };
    let mut watch = Watch {
        resource,
        namespace: (!call.bool("all-namespaces") && resource.info().namespaced).then(|| call.namespace().to_string()),
        name: (!found.listed).then(|| found.infos.first().map(|info| info.name.clone())).flatten(),
        filter: Filter::new(call, resource)?,
        list_version: context.cluster.store().resource_version(),
        endpoints: if resource == Resource::Endpoints { all_endpoints(context) } else { BTreeMap::new() },
        printer,
        with_event,
        beta_version: find::beta_version(call.release, &call.args, resource),
    };
    if !call.bool("watch-only") {
        let mut objects: Vec<Value> = found.infos.into_iter().map(|info| info.object).collect();
        if matches!(watch.printer, WatchPrinter::Table(_)) {
            objects.iter_mut().for_each(|object| *object = with_exact_times(context, resource, object));
        }
        watch.print(context, &objects, "ADDED")?;
    }
    Ok(Outcome::Waiting(WaitingCommand::Get(Box::new(watch))))
}

fn all_endpoints(context: &Context<'_>) -> BTreeMap<Key, Object> {
    context.cluster.api_list(Resource::Endpoints, None).into_iter().map(|object| (object.metadata().key(), object)).collect()
}

impl Watch {
    /// Prints the changes that match the watch.
    pub(crate) fn poll(mut self, context: &mut Context<'_>, changes: &[Change]) -> Result<Outcome, CommandError> {
        let resource = self.resource;
        let changes = match resource {
            Resource::Endpoints => self.changes_of_endpoints(context, changes),
            _ => changes.iter().filter(|change| change.resource == resource.stored() && self.is_after_list(change)).cloned().collect(),
        };
        for change in &changes {
            if let Some((object, event)) = self.watch_event(change) {
                let shown = match self.printer {
                    WatchPrinter::Table(_) => tables::with_exact_times(object),
                    WatchPrinter::Objects(_) => beta::shown_as(object.to_value(), self.beta_version),
                };
                self.print(context, &[shown], event)?;
            }
        }
        Ok(Outcome::Waiting(WaitingCommand::Get(Box::new(self))))
    }

    fn is_after_list(&self, change: &Change) -> bool {
        change.new.as_ref().or(change.old.as_ref()).is_some_and(|object| object.metadata().resource_version > self.list_version)
    }

    fn changes_of_endpoints(&mut self, context: &Context<'_>, changes: &[Change]) -> Vec<Change> {
        if !changes.iter().any(|change| matches!(change.resource, Resource::Endpoints | Resource::EndpointSlices)) {
            return Vec::new();
        }
        let mut before = std::mem::replace(&mut self.endpoints, all_endpoints(context));
        let change = |old, new| Change { resource: Resource::Endpoints, old, new };
        let mut changes: Vec<Change> = self.endpoints.iter().map(|(key, new)| change(before.remove(key), Some(new.clone()))).collect();
        changes.retain(|change| change.old != change.new);
        changes.extend(before.into_values().map(|old| change(Some(old), None)));
        changes
    }

    /// Returns the watch event for a change. An object that starts to match the selector is `ADDED`, one that stops matching is `DELETED`.
    /// Models `convertToWatchEvent` of the API server's cacher.
    fn watch_event<'a>(&self, change: &'a Change) -> Option<(&'a Object, &'static str)> {
        let selected = |object: &&Object| self.selects(object);
        let (old, new) = (change.old.as_ref(), change.new.as_ref());
        match (old.filter(selected), new.filter(selected)) {
            (None, Some(new)) => Some((new, "ADDED")),
            (Some(_), Some(new)) => Some((new, "MODIFIED")),
            (Some(old), None) => Some((old, "DELETED")),
            (None, None) => None,
        }
    }

    fn selects(&self, object: &Object) -> bool {
        let metadata = object.metadata();
        self.namespace.as_ref().is_none_or(|namespace| *namespace == metadata.namespace)
            && self.name.as_ref().is_none_or(|name| *name == metadata.name)
            && self.filter.matches(self.resource, object)
    }

    fn print(&mut self, context: &mut Context<'_>, objects: &[Value], event: &str) -> Result<(), CommandError> {
        let now = context.cluster.now();
        match &mut self.printer {
            WatchPrinter::Table(table) => context.out.push_str(&table.add(objects, event, now)),
            WatchPrinter::Objects(ObjectPrinter::Columns(columns)) => {
                // With --output-watch-events, kubectl applies the columns to the event, which has none of the object's fields.
                let event = Value::map([]);
                for object in objects {
                    let text = columns.format(std::slice::from_ref(if self.with_event { &event } else { object }))?;
                    context.out.push_str(&text);
                }
            }
            WatchPrinter::Objects(ObjectPrinter::Standard(printer)) => {
                for object in objects {
                    let value = match self.with_event && matches!(printer, Printer::Json | Printer::Yaml | Printer::Kyaml { .. }) {
                        true => Value::map([("type", Value::from(event)), ("object", object.clone())]),
                        false => object.clone(),
                    };
                    print_object(context, printer, self.resource, &value, "")?;
                }
            }
        }
        Ok(())
    }
}
