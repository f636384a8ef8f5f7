//! Formats objects for `-o kyaml`: YAML in flow style, with quotes around all strings and a comma after every member.
//!
//! Gives the output of sigs.k8s.io/yaml/kyaml. Keys have the same order as in `-o json`.

use crate::json::Order;
use rollscope_api::go_text::quote;
use rollscope_api::value::{Data, Value};
use rollscope_api::yaml::is_plain_string;

pub(crate) fn kyaml(object: &Value, order: Order) -> String {
    format!("---\n{}\n", flow(object, order, ""))
}

/// `margin` is the indentation of the line in which the value starts.
fn flow(value: &Value, order: Order, margin: &str) -> String {
    let inner = format!("{margin}  ");
    let block = |[open, close]: [char; 2], rows: Vec<String>| {
        format!("{open}\n{}{margin}{close}", rows.iter().map(|row| format!("{inner}{row},\n")).collect::<String>())
    };
    match &value.data {
        Data::Map(members) if !members.is_empty() => {
            let row = |(name, member): (&String, &Value)| format!("{}: {}", key(name), flow(member, order.of_member(name), &inner));
            block(['{', '}'], order.sort(members).into_iter().map(row).collect())
        }
        // The brackets of nested collections share lines: `[{`, `}, {`, `}]`.
        Data::List(items) if items.iter().all(|item| matches!(item.data, Data::Map(_) | Data::List(_))) => {
            format!("[{}]", items.iter().map(|item| flow(item, order, margin)).collect::<Vec<_>>().join(", "))
        }
        Data::List(items) => block(['[', ']'], items.iter().map(|item| flow(item, order, &inner)).collect()),
        Data::String(text) if text.contains('\n') => folded(text, &inner),
        Data::String(text) => format!("\"{}\"", escaped(text)),
        _ => value.to_json(),
    }
}

/// Has quotes only if it needs them: `app.kubernetes.io/name`, but `"on"` and `"1"`.
fn key(name: &str) -> String {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    let is_simple = name.starts_with(is_word) && name.ends_with(is_word) && name.chars().all(|c| is_word(c) || "-./".contains(c));
    let is_keyword = ["t", "f", "y", "n", "yes", "no", "on", "off", "true", "false", "null"].contains(&name.to_lowercase().as_str());
    if is_simple && !is_keyword && is_plain_string(name) { name.to_string() } else { quote(name) }
}

/// Gives each line of a text a line of its own. A backslash keeps the white space at its start.
fn folded(text: &str, margin: &str) -> String {
    let row = |line: &str| {
        let lead = if line.starts_with(|c: char| c.is_whitespace() && c != '\n') { '\\' } else { ' ' };
        format!("{margin}{lead}{}\\\n", escaped(line))
    };
    format!("\"\\\n{}{margin}\"", text.split_inclusive('\n').map(row).collect::<String>())
}

/// Escapes as Go does, except for tabs and for the characters that have short escapes in YAML.
fn escaped(text: &str) -> String {
    const OWN: [(char, &str); 7] =
        [('\t', "\t"), ('\0', "\\0"), ('\u{1b}', "\\e"), ('\u{85}', "\\N"), ('\u{a0}', "\\_"), ('\u{2028}', "\\L"), ('\u{2029}', "\\P")];
    let escape = |c: char| match OWN.iter().find(|(own, _)| *own == c) {
        Some((_, escape)) => escape.to_string(),
        None => {
            let quoted = quote(c.encode_utf8(&mut [0; 4]));
            quoted[1..quoted.len() - 1].to_string()
        }
    };
    text.chars().map(escape).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::manifests::first_document;

    #[test]
    fn what_is_printed_reads_as_the_same_value() {
        let text = r#"{"1": [a, 2, {b: []}], "on": "x\n  y\tz\n\nlast", "a.": [{}, [{c: null}]], "a/b": "\"\\\e"}"#;
        let value = first_document(text).expect("the text is YAML");
        let printed = kyaml(&value, Order::Alphabetical);
        assert!(
            printed.starts_with("---\n{\n  \"1\": [\n    \"a\",\n    2,\n    {\n      b: [],\n    },\n  ],\n  \"a.\": [{}, [{\n"),
            "{printed}"
        );
        assert_eq!(first_document(&printed), Some(value));
    }
}
