//! Reads dumps: what `kubectl get -o yaml` or `-o json` has printed about a real cluster.
//!
//! The text is cut into objects before it is parsed. So a mistake costs only its own object, the limits of the YAML parser apply to each
//! object, and the page can read in slices.

mod autoscaler;
mod json_pieces;
mod mask;
mod object;
mod pieces;
mod print;
mod printout;
mod share;
mod times;

pub use object::UNKNOWN_FIELDS;
pub use print::{example, print};
pub(crate) use printout::printout;
pub use printout::why_empty;
pub(crate) use share::{narrowed, without_unused_secrets};
pub use share::{scenario, share};
pub use times::parse_time;

use crate::scenario::Scenario;
use pieces::Piece;
use rollscope_api::hint::Hint;
use rollscope_api::limits::MAX_VALUES;
use rollscope_api::time::Time;
use rollscope_api::value::{Data, Position, Value};
use rollscope_api::yaml::{self, Document};
use rollscope_cluster::snapshot::Snapshot;
use rollscope_manifest::slips;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The command that prints everything that an explanation uses.
pub const COMMAND: &str = "kubectl get deploy,rs,pods,events,hpa,pdb,quota,nodes -o yaml";

/// Reading stops after so many objects, or so many that cannot be read.
const MAX_OBJECTS: usize = 100_000;
const MAX_UNREAD: usize = 1_000;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Dump {
    /// The objects of the kinds that matter to a rollout, in the order of the text: decoded, with defaults, and in the API version that is
    /// simulated. They are not validated. Of two with the same kind, namespace and name, the later one is kept.
    pub objects: Vec<Value>,
    pub unread: Vec<Unread>,
    /// The latest time that the dump mentions as past. It stands in for the time at which the dump was taken.
    pub latest: Option<Time>,
}

/// A part of the text that could not be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unread {
    pub line: u32,
    /// The kind and name, as far as they can be told, such as `Pod web-1`.
    pub object: Option<String>,
    pub reason: Hint,
}

/// Reads all objects that can be read.
pub fn read(text: &str) -> Dump {
    Reading::new(text.to_string()).finish()
}

impl Dump {
    /// Adds the objects of another file.
    pub fn append(&mut self, other: Dump) {
        self.objects.extend(other.objects);
        self.unread.extend(other.unread);
        self.latest = self.latest.max(other.latest);
        self.drop_repeated();
    }

    pub fn of_kind(&self, kind: &str) -> impl Iterator<Item = &Value> {
        self.objects.iter().filter(move |object| object.text("kind") == kind)
    }

    /// Returns the cluster at the latest time of the dump.
    pub fn into_snapshot(self) -> Snapshot {
        Snapshot::new(self.objects.into(), self.latest.unwrap_or(rollscope_api::time::ZERO))
    }

    fn drop_repeated(&mut self) {
        let mut seen = BTreeSet::new();
        let mut is_last: Vec<bool> = self.objects.iter().rev().map(|object| seen.insert(identity(object))).collect();
        self.objects.retain(|_| is_last.pop().unwrap_or(true));
    }
}

/// Returns a scenario with changed objects in its dump, if it has one.
pub(crate) fn with_objects(scenario: &Scenario, change: &mut dyn FnMut(&mut Vec<Value>)) -> Scenario {
    let mut changed = scenario.clone();
    if let Some(snapshot) = &mut changed.config.snapshot {
        let mut objects = snapshot.source.to_vec();
        change(&mut objects);
        *snapshot = Rc::new(Snapshot::new(objects.into(), snapshot.now));
    }
    changed
}

/// Returns the kind, namespace and name.
fn identity(object: &Value) -> (&str, &str, &str) {
    (object.text("kind"), text_at(object, &["metadata", "namespace"]), text_at(object, &["metadata", "name"]))
}

fn text_at<'a>(value: &'a Value, path: &[&str]) -> &'a str {
    value.at_path(path).and_then(Value::as_str).unwrap_or_default()
}

fn take(value: &mut Value, key: &str) -> Option<Value> {
    value.as_map_mut()?.remove(key).filter(|member| !member.is_null())
}

fn member_mut<'a>(value: &'a mut Value, path: &[&str]) -> Option<&'a mut Value> {
    path.iter().try_fold(value, |value, key| value.as_map_mut()?.get_mut(key))
}

/// A dump that is being read.
#[derive(Debug)]
pub struct Reading {
    text: String,
    pieces: std::vec::IntoIter<Piece>,
    /// The number of keys and values so far. Aliases can make it far larger than the text.
    values: usize,
    dump: Dump,
}

impl Reading {
    pub fn new(text: String) -> Reading {
        let text = pieces::without_terminal_codes(text);
        let (pieces, unread) = pieces::cut(&text);
        Reading { text, pieces: pieces.into_iter(), values: 0, dump: Dump { unread, ..Dump::default() } }
    }

    /// Reads the next object. Returns `false` if there is none.
    pub fn advance(&mut self) -> bool {
        let Some(piece) = self.pieces.next() else { return false };
        if self.values > MAX_VALUES || self.dump.objects.len() >= MAX_OBJECTS || self.dump.unread.len() >= MAX_UNREAD {
            let reason = Hint::new("the rest is beyond Rollscope's own limits: dump one namespace at a time", &[]);
            self.dump.unread.push(Unread { line: piece.line, object: None, reason });
            self.pieces = Vec::new().into_iter();
            return false;
        }
        match parse(&self.text, &piece) {
            Ok(mut value) => {
                replace_controls(&mut value);
                self.values += count_values(&value);
                self.add(value, &piece, &piece.list);
            }
            Err((at, reason)) => self.dump.unread.push(Unread { line: piece.line_of(at), object: piece.name(&self.text), reason }),
        }
        true
    }

    /// Returns the share of the text that is read, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.pieces.as_slice().first().map_or(1.0, |next| next.range.start as f64 / self.text.len() as f64)
    }

    /// Reads whatever is left.
    pub fn finish(mut self) -> Dump {
        while self.advance() {}
        // Line numbers, quotation marks or tabs in every line leave nothing to read.
        if let Some(repair) = self.dump.objects.is_empty().then(|| slips::repair(&self.text)).flatten() {
            let mut repaired = Reading::new(repair.text);
            while repaired.advance() {}
            if !repaired.dump.objects.is_empty() {
                self = repaired;
            }
        }
        self.dump.drop_repeated();
        self.dump.unread.sort_by_key(|unread| unread.line);
        self.dump
    }

    /// Adds an object, or the items of a list that could not be cut apart.
    fn add(&mut self, mut value: Value, piece: &Piece, list: &ListType) {
        let inner = ListType { kind: value.text("kind").to_string(), api_version: value.text("apiVersion").to_string() };
        let items = if inner.kind.ends_with("List") { take(&mut value, "items") } else { None };
        if let Data::List(items) = items.as_ref().map_or(&value.data, |items| &items.data) {
            let list = if inner.kind.is_empty() { list } else { &inner };
            return items.iter().for_each(|item| self.add(item.clone(), piece, list));
        }
        let line = piece.line_of(value.at);
        object::complete_type(&mut value, list);
        self.dump.latest = self.dump.latest.max(times::latest(&value));
        let name = format!("{} {}", identity(&value).0, identity(&value).2).trim().to_string();
        match object::convert(value) {
            Ok(object) => self.dump.objects.extend(object.map(|object| Value { at: Position { line, column: 1 }, ..object })),
            Err((at, reason)) => {
                let object = Some(name).filter(|name| !name.is_empty());
                self.dump.unread.push(Unread { line: line.max(piece.line_of(at)), object, reason });
            }
        }
    }
}

/// The type of the list that an object is in. The items of a `PodList` do not repeat it.
#[derive(Clone, Debug, Default)]
struct ListType {
    kind: String,
    api_version: String,
}

/// Fails with a position within the piece.
fn parse(text: &str, piece: &Piece) -> Result<Value, (Position, Hint)> {
    if piece.is_cut_off {
        return Err((Position::NONE, Hint::new("the text is cut off in this object, so those after it are missing too", &[])));
    }
    let text = &text[piece.range.clone()];
    let parsed = if text.starts_with('{') { yaml::parse_documents(text).pop() } else { Some(yaml::parse_first(text)) };
    match parsed {
        None => Ok(Value::null()),
        Some(Ok(Document { duplicates, .. })) if duplicates.iter().any(|duplicate| duplicate.key == "metadata") => {
            Err((duplicates[0].position, Hint::new("two objects run into each other here", &[])))
        }
        Some(Ok(document)) => Ok(match document.value.data {
            Data::List(mut items) if items.len() == 1 => items.remove(0),
            _ => document.value,
        }),
        Some(Err(error)) => {
            // The parser counts lines and offsets from the start of the piece.
            let message = error.yaml_message().trim_start_matches("yaml: ").trim_start_matches("json: ");
            let place = message.split_once(": ").filter(|(place, _)| place.starts_with("line ") || place.starts_with("offset "));
            Err((error.begins_at, place.map_or(message, |(_, rest)| rest).to_string().into()))
        }
    }
}

/// Keeps escape sequences out of everything that is ever printed about the objects.
fn replace_controls(value: &mut Value) {
    let is_control = |c: char| c.is_control() && !matches!(c, '\n' | '\r' | '\t');
    match &mut value.data {
        Data::String(text) if text.contains(is_control) => *text = text.replace(is_control, "\u{fffd}"),
        Data::List(items) => items.iter_mut().for_each(replace_controls),
        Data::Map(members) => {
            members.retain(|key, _| !key.contains(is_control));
            members.values_mut().for_each(replace_controls);
        }
        _ => {}
    }
}

fn count_values(value: &Value) -> usize {
    match &value.data {
        Data::List(items) => 1 + items.iter().map(count_values).sum::<usize>(),
        Data::Map(members) => 1 + members.len() + members.values().map(count_values).sum::<usize>(),
        // Copies of a long text count too.
        Data::String(text) => 1 + text.len() / 256,
        _ => 1,
    }
}
