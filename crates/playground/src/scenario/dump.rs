//! Reads and writes the member `dump` of a scenario, which version 2 adds: the objects from which the cluster starts, and the time.
//!
//! The objects are one text, so that the output of kubectl can be pasted as it is, and so that the limits of the parser apply to each object.

use super::parse::{ScenarioError, document, fail, object, text_of};
use super::quoted;
use crate::{dump, link};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use rollscope_api::hint::Hint;
use rollscope_api::value::Value;
use rollscope_cluster::snapshot::Snapshot;
use rollscope_words::key;
use std::rc::Rc;

pub(super) fn read_dump(value: &Value) -> Result<Rc<Snapshot>, ScenarioError> {
    let members = object(value, &[], &["now", "objects", "packed"])?;
    let (written, text) = match (members.get("objects"), members.get("packed")) {
        (Some(objects), None) => (objects, Some(text_of(objects)?)),
        (None, Some(packed)) => (packed, STANDARD.decode(text_of(packed)?).ok().and_then(|bytes| link::inflate(&bytes))),
        _ => return fail(value, key("a dump has one of objects and packed")),
    };
    let Some(text) = text else { return fail(written, key("the packed objects are damaged")) };
    let read = dump::read(&text);
    if let Some(unread) = read.unread.first() {
        return fail(written, Hint::new("line {} of the objects: {}", &[&unread.line, &unread.reason]));
    }
    let now = match members.get("now") {
        Some(now) => now.as_str().and_then(dump::parse_time),
        None => read.latest,
    };
    match now {
        Some(now) => Ok(Rc::new(Snapshot::new(read.objects.into(), now))),
        None => fail(members.get("now").unwrap_or(value), key("now must be a time such as 2026-03-02T10:15:00Z")),
    }
}

/// Returns the objects as JSON, one in each line.
pub(super) fn objects_text(snapshot: &Snapshot) -> String {
    snapshot.source.iter().map(|object| object.to_json() + "\n").collect()
}

pub(super) fn dump_json(snapshot: &Snapshot) -> String {
    format!("{{\"now\":\"{}\",\"objects\":{}}}", snapshot.now, quoted(&objects_text(snapshot)))
}

/// Writes the member as JSON with compressed objects, for storage.
pub fn pack_dump(snapshot: &Snapshot) -> String {
    const FAST: u8 = 2;
    let packed = miniz_oxide::deflate::compress_to_vec(objects_text(snapshot).as_bytes(), FAST);
    format!("{{\"now\":\"{}\",\"packed\":\"{}\"}}", snapshot.now, STANDARD.encode(packed))
}

/// Reads what `pack_dump` has written.
pub fn unpack_dump(text: &str) -> Result<Rc<Snapshot>, ScenarioError> {
    read_dump(&object(&document(&format!("{{\"dump\":{text}}}"))?, &["dump"], &[])?["dump"])
}
