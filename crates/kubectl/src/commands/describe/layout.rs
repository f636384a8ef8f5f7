//! Fills in layouts: texts that look like the output, with a tab between columns and with placeholders.
//!
//! | Notation | Meaning |
//! |---|---|
//! | `{spec.type}` | a field of the object; the elements of a list are joined with commas |
//! | `{$name}` | a part that the caller has computed |
//! | `{spec.selector:selector}` | a value in a format; `render` lists them |
//! | `{spec.replicas\|0}` | a value, or the text after the bar if it is missing or empty |
//! | `[ for {seconds}s]` | left out if a value in it is empty, together with a line break right before it |
//!
//! A line break at the start of a layout is ignored. Results do not end with one.

use crate::commands::apply::LAST_APPLIED;
use crate::fields::{at, members, plain, text, time};
use rollscope_api::go_text::quote;
use rollscope_api::labels::format_label_selector;
use rollscope_api::time::Time;
use rollscope_api::value::{Data, Value};

/// The maximum length of a line with an annotation.
const MAX_ANNOTATION_LENGTH: usize = 140;

pub(super) fn fill(layout: &str, object: &Value, parts: &[(&str, &str)]) -> String {
    let layout = layout.strip_prefix('\n').unwrap_or(layout).replace("\n[", "[\n");
    let mut out = String::new();
    // Brackets and braces are not nested, so every second piece lies between a pair.
    for (section, is_optional) in layout.split(['[', ']']).zip([false, true].into_iter().cycle()) {
        let mut pieces: Vec<String> = section.split(['{', '}']).map(String::from).collect();
        pieces.iter_mut().skip(1).step_by(2).for_each(|piece| *piece = resolve(piece, object, parts));
        if !(is_optional && pieces.iter().skip(1).step_by(2).any(String::is_empty)) {
            out.extend(pieces);
        }
    }
    out
}

/// Fills in a layout for each element of a list, one below the other.
pub(super) fn each(layout: &str, list: &[Value]) -> String {
    lines(list.iter().map(|item| fill(layout, item, &[])))
}

/// Describes a value that has one of several members: fills in the layout for that member, with the member as its object.
pub(super) fn variant(layouts: &[(&str, &str)], value: &Value, parts: &[(&str, &str)]) -> Option<String> {
    layouts.iter().find_map(|(key, layout)| Some(fill(layout, value.get(key)?, parts)))
}

/// Iterates over a list in the order of the texts that a layout gives.
pub(super) fn sorted_by<'a>(list: &'a [Value], layout: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    let mut list: Vec<&Value> = list.iter().collect();
    list.sort_by_cached_key(|item| fill(layout, item, &[]));
    list.into_iter()
}

pub(super) fn join(texts: impl Iterator<Item = String>, separator: &str) -> String {
    texts.collect::<Vec<_>>().join(separator)
}

pub(super) fn lines(texts: impl Iterator<Item = String>) -> String {
    join(texts, "\n")
}

fn resolve(placeholder: &str, object: &Value, parts: &[(&str, &str)]) -> String {
    let (source, default) = placeholder.split_once('|').unwrap_or((placeholder, ""));
    let (path, format) = source.split_once(':').unwrap_or((source, ""));
    let shown = match path.strip_prefix('$') {
        Some(name) => render(&parts.iter().find(|part| part.0 == name).expect("callers pass every part of their layout").1.into(), format),
        None => render(at(object, &path.split('.').collect::<Vec<_>>()), format),
    };
    if shown.is_empty() { default.to_string() } else { shown }
}

fn render(value: &Value, format: &str) -> String {
    let pairs = || members(value, &[]).into_iter().map(|(key, value)| (key, text(value, &[])));
    match (format, &value.data) {
        ("time", _) => rfc1123z(time(value, &[])),
        _ if value.is_null() || value.as_str() == Some("") => String::new(),
        ("time_if_set", _) => rfc1123z(time(value, &[])),
        ("below", _) => format!("\n{}", plain(value)),
        ("quoted", _) => quote(&plain(value)),
        ("selector", _) => format_label_selector(Some(value)),
        ("labels", _) => join(pairs().map(|(key, value)| format!("{key}={value}")), "\n\t"),
        ("annotations", _) if pairs().map(|(key, _)| key).eq([LAST_APPLIED]) => "<none>".into(),
        ("annotations", _) => join(pairs().filter(|(key, _)| *key != LAST_APPLIED).map(annotation), "\n\t"),
        (_, Data::List(items)) => join(items.iter().map(plain), ","),
        _ => plain(value),
    }
}

/// Formats an annotation on one line if it fits. Otherwise the lines of its value go below the key, and are cut off.
fn annotation((key, value): (&str, &str)) -> String {
    let value = value.strip_suffix('\n').unwrap_or(value);
    let below = value.split('\n').map(|line| {
        let (shown, hidden) = line.split_at(line.floor_char_boundary(MAX_ANNOTATION_LENGTH - 2));
        format!("\n\t  {shown}{}", if hidden.is_empty() { "" } else { "..." })
    });
    let beside = Some(format!("{key}: {value}")).filter(|line| line.len() <= MAX_ANNOTATION_LENGTH && !line.contains('\n'));
    beside.unwrap_or_else(|| format!("{key}:{}", join(below, "")))
}

/// Formats a time as `Sat, 01 Jan 2000 00:00:00 +0000`. Models Go's `time.RFC1123Z`.
pub(super) fn rfc1123z(time: Option<Time>) -> String {
    const DAYS: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let Some(time) = time else { return "Mon, 01 Jan 0001 00:00:00 +0000".into() };
    let text = time.to_string();
    let parts: Vec<&str> = text.split(['-', 'T', 'Z']).collect();
    let [year, month, day, clock, ..] = parts[..] else { return text };
    let month = month.parse::<usize>().ok().and_then(|month| MONTHS.get(month.wrapping_sub(1))).copied().unwrap_or("Jan");
    let weekday = DAYS[time.0.div_euclid(86_400).rem_euclid(7) as usize];
    format!("{weekday}, {day} {month} {year} {clock} +0000")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fills_in_layouts() {
        let object = Value::map([("a", Value::map([("b", 1.into())])), ("odd", "[{a}]".into())]);
        for (what, layout, expected) in [
            ("fields and parts", "\n{a.b} {$part:quoted}", "1 \"x\""),
            ("defaults", "{a.b|0} {c|0}", "1 0"),
            ("optional text", "a[={a.b}][:{c}]", "a=1"),
            ("optional lines", "first\n[C:\n{c}]\n[B: {a.b}]\nlast", "first\nB: 1\nlast"),
            ("values are not layouts", "{odd}", "[{a}]"),
        ] {
            assert_eq!(fill(layout, &object, &[("part", "x")]), expected, "{what}");
        }
    }

    #[test]
    fn formats_times_like_go() {
        for (time, text) in [
            ("2000-01-01T00:00:00Z", "Sat, 01 Jan 2000 00:00:00 +0000"),
            ("1970-01-01T00:00:01Z", "Thu, 01 Jan 1970 00:00:01 +0000"),
            ("2024-02-29T12:30:05Z", "Thu, 29 Feb 2024 12:30:05 +0000"),
        ] {
            assert_eq!(rfc1123z(Time::parse(time)), text);
        }
    }
}
