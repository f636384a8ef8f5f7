//! `kubectl events`. Models k8s.io/kubectl/pkg/cmd/events.

use crate::context::Context;
use crate::error::CommandError;
use crate::event_times::EventTimes;
use crate::fields::{namespace, text};
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::{Outcome, WaitingCommand};
use crate::output::{Printer, print_object};
use crate::resources::mapping_in;
use crate::selectors::read_list;
use crate::tabwriter::TabWriter;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;

pub(crate) const FLAGS: &[Flag] = &[
    short("all-namespaces", 'A', FlagType::Bool),
    flag("for", FlagType::Text),
    flag("types", FlagType::List),
    flag("no-headers", FlagType::Bool),
    short("watch", 'w', FlagType::Bool),
    flag("chunk-size", FlagType::Int(64)),
];

#[derive(Clone, Debug)]
struct EventFilter {
    /// The object of `--for`.
    object: Option<(Resource, String)>,
    types: Vec<String>,
    /// `None` for all namespaces.
    namespace: Option<String>,
}

impl EventFilter {
    /// Models `Complete` and `Validate`.
    fn from_call(call: &Call) -> Result<EventFilter, CommandError> {
        let object = match call.text("for") {
            "" => None,
            name => {
                let (resource, name) = name
                    .split_once('/')
                    .filter(|(_, name)| !name.contains('/'))
                    .ok_or_else(|| CommandError::new("--for must be in resource/name form"))?;
                Some((mapping_in(call.release, resource).map_err(CommandError::verbatim)?.0, name.to_string()))
            }
        };
        let types = call.list("types").to_vec();
        if types.iter().any(|kind| !kind.eq_ignore_ascii_case("Normal") && !kind.eq_ignore_ascii_case("Warning")) {
            return Err(CommandError::new("valid --types are Normal or Warning"));
        }
        Ok(EventFilter { object, types, namespace: (!call.bool("all-namespaces")).then(|| call.namespace().to_string()) })
    }

    fn matches(&self, event: &Value) -> bool {
        let involved = |key: &str| text(event, &["involvedObject", key]);
        let has_object = self.object.as_ref().is_none_or(|(resource, name)| {
            let info = resource.info();
            involved("kind") == info.kind && involved("apiVersion") == info.api_version() && involved("name") == name
        });
        let in_namespace = self.namespace.as_ref().is_none_or(|wanted| wanted == namespace(event));
        let has_type = self.types.is_empty() || self.types.iter().any(|kind| kind.eq_ignore_ascii_case(text(event, &["type"])));
        has_object && in_namespace && has_type
    }
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let filter = EventFilter::from_call(call)?;
    let listed = context.cluster.api_list(Resource::Events, filter.namespace.as_deref());
    let mut events = read_list(context, listed.iter(), &|event| filter.matches(event))?;
    if call.bool("watch") {
        let list_version = context.cluster.store().resource_version();
        let mut watch = EventWatch { filter, call: call.clone(), writer: TabWriter::for_tables(), has_headers: false, list_version };
        watch.print(context, &events)?;
        return Ok(Outcome::Waiting(WaitingCommand::Events(Box::new(watch))));
    }
    if events.is_empty() {
        context.eprintln(match filter.namespace {
            None => "No events found.".to_string(),
            Some(namespace) => format!("No events found in {namespace} namespace."),
        });
        return Ok(Outcome::Done);
    }
    events.sort_by_cached_key(|event| EventTimes::of(event).last);
    let text = match Printer::from_call(call)? {
        Printer::Operation => TabWriter::for_tables().align(&table(&events, call, context.cluster.now(), call.bool("no-headers"))),
        // kubectl prints the name of the list, which has none.
        Printer::Name => String::new(),
        printer => printer.format(call.release, Resource::Events, &list(events), "", 0)?,
    };
    context.out.push_str(&text);
    Ok(Outcome::Done)
}

/// An `events --watch`, which runs until the user interrupts it. Models `runWatch`.
#[derive(Clone, Debug)]
pub(crate) struct EventWatch {
    filter: EventFilter,
    call: Call,
    writer: TabWriter,
    has_headers: bool,
    /// The resourceVersion of the initial list. Only later changes are printed.
    list_version: u64,
}

impl EventWatch {
    /// Prints Events that are new or occurred again.
    pub(crate) fn poll(mut self, context: &mut Context<'_>, changes: &[Change]) -> Result<Outcome, CommandError> {
        let is_new = |change: &&Change| {
            change.resource == Resource::Events
                && change.new.as_ref().is_some_and(|new| new.metadata().resource_version > self.list_version)
        };
        let written = changes.iter().filter(is_new).filter_map(|change| change.new.as_ref().map(|event| event.to_value()));
        let events: Vec<Value> = written.filter(|event| self.filter.matches(event)).collect();
        self.print(context, &events)?;
        Ok(Outcome::Waiting(WaitingCommand::Events(Box::new(self))))
    }

    fn print(&mut self, context: &mut Context<'_>, events: &[Value]) -> Result<(), CommandError> {
        let printer = Printer::from_call(&self.call)?;
        let now = context.cluster.now();
        for event in events {
            if printer != Printer::Operation {
                print_object(context, &printer, Resource::Events, event, "")?;
                continue;
            }
            let no_headers = self.has_headers || self.call.bool("no-headers");
            self.has_headers = true;
            let row = table(std::slice::from_ref(event), &self.call, now, no_headers);
            context.out.push_str(&self.writer.align(&row));
        }
        Ok(())
    }
}

fn list(events: Vec<Value>) -> Value {
    Value::map([
        ("apiVersion", Value::from("v1")),
        ("items", Value::from(events)),
        ("kind", Value::from("EventList")),
        ("metadata", Value::map([])),
    ])
}

/// Models `EventPrinter`.
fn table(events: &[Value], call: &Call, now: SimTime, no_headers: bool) -> String {
    let all_namespaces = call.bool("all-namespaces");
    let row = |event: &Value| {
        let (kind, name) = (text(event, &["involvedObject", "kind"]), text(event, &["involvedObject", "name"]));
        let namespace_cell = if all_namespaces { format!("{}\t", namespace(event)) } else { String::new() };
        let message = text(event, &["message"]).trim();
        let (event_type, reason) = (text(event, &["type"]), text(event, &["reason"]));
        format!("{namespace_cell}{}\t{event_type}\t{reason}\t{kind}/{name}\t{message}\n", EventTimes::of(event).interval(now))
    };
    let mut lines = String::new();
    if !no_headers {
        lines.push_str(if all_namespaces { "NAMESPACE\t" } else { "" });
        lines.push_str("LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n");
    }
    lines.extend(events.iter().map(row));
    lines
}
