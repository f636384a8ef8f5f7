//! Parses injections of a scenario file, which are failures or end them:
//!
//! - `{node: node-2, state: down}`, or `up`.
//! - `{nodes: [{count: 4, cpu: 8, memory: 16Gi}]}`, as in `cluster`. It changes the nodes in order of number, and adds those that are missing.
//! - `{image: "web:2", becomes: {pull: fails}}`, with the behaviour of an image as in `cluster`. It holds for containers that start later
//!   and, with `also: starting`, for those that are not ready yet.
//! - `{pods: "app=web", do: crash}`, or `unready`, `ready`, `delete` and `evict`. `namespace` is `default` if it is left out, and `count`
//!   limits the number of Pods.
//! - `{controller: deployment, state: stopped}`, or `replicaset`, and `running`.
//! - `{controller: deployment, crashAfterWrites: 3}`: it crashes and restarts after three more writes.
//! - `{controller: deployment, watchDelay: 500ms}`: it notices changes so much later.

use super::cluster::read_node_groups;
use super::image::read_image;
use super::parse::{ScenarioError, controller, document, duration, fail, object, one_of, text_of};
use crate::command::ScenarioInjection;
use rollscope_api::json::write_json_string;
use rollscope_api::labels::Selector;
use rollscope_api::value::{Data, Value};
use rollscope_cluster::injection::{Injection, PodAction};
use rollscope_words::key;

const KINDS: [&str; 5] = ["node", "nodes", "image", "pods", "controller"];

pub fn parse_injection(text: &str) -> Result<ScenarioInjection, ScenarioError> {
    read_injection(&document(text)?)
}

pub(super) fn read_injection(value: &Value) -> Result<ScenarioInjection, ScenarioError> {
    let Some(members) = value.as_map() else { return fail(value, key("want a mapping")) };
    let kinds: Vec<&str> = KINDS.into_iter().filter(|kind| members.contains_key(kind)).collect();
    let injection = match kinds[..] {
        ["node"] => {
            let members = object(value, &["node", "state"], &[])?;
            let down = one_of(&members["state"], &[("down", true), ("up", false)])?;
            Injection::Node { name: text_of(&members["node"])?, down }
        }
        ["nodes"] => Injection::Nodes(read_node_groups(&object(value, &["nodes"], &[])?["nodes"], &[])?),
        ["controller"] => read_controller(value)?,
        ["image"] => {
            let members = object(value, &["image", "becomes"], &["also"])?;
            let also_starting = members.get("also").map_or(Ok(false), |also| one_of(also, &[("starting", true)]))?;
            Injection::Image { name: text_of(&members["image"])?, becomes: read_image(&members["becomes"])?, also_starting }
        }
        ["pods"] => read_pods(value)?,
        _ => return fail(value, key("an injection has one of node, nodes, image, pods and controller")),
    };
    let mut text = String::new();
    write_in_order(value, &mut text);
    Ok(ScenarioInjection { injection, text })
}

fn read_controller(value: &Value) -> Result<Injection, ScenarioError> {
    let members = object(value, &["controller"], &["state", "crashAfterWrites", "watchDelay"])?;
    let controller = controller(&members["controller"])?;
    match (members.get("state"), members.get("crashAfterWrites"), members.get("watchDelay")) {
        (Some(state), None, None) => {
            Ok(Injection::Controller { controller, stopped: one_of(state, &[("stopped", true), ("running", false)])? })
        }
        (None, Some(writes), None) => match writes.as_i64().and_then(|writes| u32::try_from(writes).ok()) {
            Some(writes) => Ok(Injection::CrashAfterWrites { controller, writes }),
            None => fail(writes, key("want a number from 0")),
        },
        (None, None, Some(delay)) => Ok(Injection::WatchDelay { controller, delay: duration(delay)? }),
        _ => fail(value, key("a controller has one of state, crashAfterWrites and watchDelay")),
    }
}

fn read_pods(value: &Value) -> Result<Injection, ScenarioError> {
    let members = object(value, &["pods", "do"], &["count", "namespace"])?;
    let namespace = members.get("namespace").map_or_else(|| Ok("default".to_string()), text_of)?;
    let selector = match Selector::parse(&text_of(&members["pods"])?) {
        Ok(selector) => selector,
        Err(error) => return fail(&members["pods"], error.to_string()),
    };
    let count = match members.get("count") {
        None => None,
        Some(count) => match count.as_i64().and_then(|count| usize::try_from(count).ok()).filter(|&count| count > 0) {
            Some(count) => Some(count),
            None => return fail(count, key("count must be a number from 1")),
        },
    };
    let actions = [
        ("crash", PodAction::Crash),
        ("unready", PodAction::Unready),
        ("ready", PodAction::Ready),
        ("delete", PodAction::Delete),
        ("evict", PodAction::Evict),
    ];
    Ok(Injection::Pods { namespace, selector, count, action: one_of(&members["do"], &actions)? })
}

/// Writes JSON with the keys in their original order. Whole numbers stay numbers, all other scalars become strings.
fn write_in_order(value: &Value, out: &mut String) {
    match &value.data {
        Data::Map(members) => {
            let mut in_order: Vec<(&String, &Value)> = members.iter().collect();
            in_order.sort_by_key(|(_, member)| member.key_at);
            out.push('{');
            for (i, (key, member)) in in_order.into_iter().enumerate() {
                if i > 0 {
                    out.push(',');
                }
                write_json_string(key, out);
                out.push(':');
                write_in_order(member, out);
            }
            out.push('}');
        }
        Data::List(items) => {
            out.push('[');
            for (i, item) in items.iter().enumerate() {
                if i > 0 {
                    out.push(',');
                }
                write_in_order(item, out);
            }
            out.push(']');
        }
        Data::Int(number) => out.push_str(&number.to_string()),
        Data::String(text) => write_json_string(text, out),
        Data::Null | Data::Bool(_) | Data::Float(_) => write_json_string(&value.to_json(), out),
    }
}
