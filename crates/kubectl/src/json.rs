//! Formats objects for `-o json`, with keys in alphabetical order or in the order of Go's structs.
//!
//! Models `JSONPrinter` (k8s.io/cli-runtime). `set`, `rollout`, `run`, `autoscale`, `expose`, `events` and the subcommands of `create` decode objects
//! into Go's structs, which determine the order. `get`, `apply`, `label` and others print the server's JSON, whose keys are sorted.

use rollscope_api::go_text;
use rollscope_api::schema::{self, Struct};
use rollscope_api::value::{Data, Map, Value};
use std::fmt::Write;

/// Returns whether a command decodes objects into Go's structs. `path` is its full name, such as `kubectl rollout undo`.
pub(super) fn is_typed(path: &str) -> bool {
    let typed =
        ["kubectl set ", "kubectl rollout ", "kubectl create ", "kubectl run", "kubectl autoscale", "kubectl events", "kubectl expose"];
    typed.iter().any(|start| path.starts_with(start))
}

/// Formats a value with sorted keys.
pub(crate) fn json(value: &Value) -> String {
    format(value, Order::Alphabetical)
}

/// Formats an object with keys in the order of its Go struct.
pub(crate) fn typed_json(object: &Value) -> String {
    format(object, Order::of_object(object))
}

fn format(value: &Value, order: Order) -> String {
    let mut out = String::new();
    write_value(value, order, 0, &mut out);
    out.push('\n');
    out
}

/// The order of keys in a map, or in the maps of a list.
#[derive(Clone, Copy)]
pub(crate) enum Order {
    Alphabetical,
    Struct(&'static Struct),
    /// The order of `OTHER_KEYS`, for kinds that are not in the schema.
    Other,
}

/// The keys of kinds that are not in the schema, at all levels of the object, in an order that fits all of their structs.
const OTHER_KEYS: &str = "kind namespace name uid apiVersion resourceVersion metadata data items involvedObject reason message source component \
    host firstTimestamp lastTimestamp count type eventTime action reportingComponent reportingInstance spec status";

impl Order {
    pub(crate) fn of_object(object: &Value) -> Order {
        let text = |name: &str| object.get(name).and_then(Value::as_str).unwrap_or_default();
        schema::root(text("apiVersion"), text("kind")).map_or(Order::Other, Order::Struct)
    }

    pub(crate) fn sort(self, members: &Map) -> Vec<(&String, &Value)> {
        let ranks: Vec<&str> = match self {
            Order::Alphabetical => Vec::new(),
            Order::Other => OTHER_KEYS.split(' ').collect(),
            Order::Struct(structure) => structure.members().map(|member| member.field.json).collect(),
        };
        let mut sorted: Vec<_> = members.iter().collect();
        sorted.sort_by_key(|(name, _)| ranks.iter().position(|ranked| ranked == name).unwrap_or(ranks.len()));
        sorted
    }

    pub(crate) fn of_member(self, name: &str) -> Order {
        match self {
            Order::Struct(structure) => {
                structure.member(name).and_then(|member| member.field.kind.element_struct()).map_or(Order::Alphabetical, Order::Struct)
            }
            Order::Other if name == "data" => Order::Alphabetical,
            Order::Other if name == "metadata" => Order::Struct(schema::object_meta()),
            other => other,
        }
    }
}

fn write_value(value: &Value, order: Order, depth: usize, out: &mut String) {
    let line = |out: &mut String, depth: usize| {
        out.push('\n');
        out.extend(std::iter::repeat_n("    ", depth));
    };
    match &value.data {
        Data::List(items) if !items.is_empty() => {
            for (i, item) in items.iter().enumerate() {
                out.push_str(if i == 0 { "[" } else { "," });
                line(out, depth + 1);
                write_value(item, order, depth + 1, out);
            }
            line(out, depth);
            out.push(']');
        }
        Data::Map(members) if !members.is_empty() => {
            for (i, (key, member)) in order.sort(members).into_iter().enumerate() {
                out.push_str(if i == 0 { "{" } else { "," });
                line(out, depth + 1);
                write!(out, "{}: ", go_text::marshal_string(key)).expect("writing to a String cannot fail");
                write_value(member, order.of_member(key), depth + 1, out);
            }
            line(out, depth);
            out.push('}');
        }
        _ => out.push_str(&go_text::marshal(value)),
    }
}
