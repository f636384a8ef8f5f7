//! Prints `Value` trees as YAML, as `kubectl get -o yaml` does. This module chooses quotes and the order of keys; libyaml does the layout.
//!
//! Models `Marshal` of sigs.k8s.io/yaml. Differences: U+0085 is escaped, while upstream turns it into a line break, and upstream escapes all
//! of a string that starts with a byte order mark.

use crate::go_format::shortest_float;
use crate::value::{Data, Map, Value};
use crate::yaml::is_plain_string;
use libyaml_safer::{Emitter, Encoding, Event, MappingStyle, ScalarStyle, SequenceStyle};

/// kubectl escapes all characters from here on, and libyaml does not. In our own escapes, this one stands in for the backslash.
const BACKSLASH: char = '\u{10000}';
/// Stands in for U+7EFF, which libyaml-safer mistakes for a byte order mark.
const U_7EFF: char = '\u{10001}';

impl Value {
    /// Formats the value as YAML, ending with a line break.
    pub fn to_yaml(&self) -> String {
        let mut bytes = Vec::new();
        let mut emitter = Emitter::new();
        emitter.set_unicode(true);
        emitter.set_output_string(&mut bytes);
        let mut emit = |event| emitter.emit(event).expect("the events form a document");
        emit(Event::stream_start(Encoding::Utf8));
        emit(Event::document_start(None, &[], true));
        emit_value(self, &mut emit);
        emit(Event::document_end(true));
        let text = String::from_utf8(bytes).expect("libyaml writes UTF-8");
        if text.is_ascii() { text } else { text.replace(BACKSLASH, "\\").replace(U_7EFF, "\u{7eff}") }
    }
}

fn emit_value(value: &Value, emit: &mut dyn FnMut(Event)) {
    match &value.data {
        Data::Map(members) => {
            emit(Event::mapping_start(None, None, true, MappingStyle::Block));
            for (key, member) in sorted(members) {
                emit(string(key));
                emit_value(member, emit);
            }
            emit(Event::mapping_end());
        }
        Data::List(items) => {
            emit(Event::sequence_start(None, None, true, SequenceStyle::Block));
            items.iter().for_each(|item| emit_value(item, emit));
            emit(Event::sequence_end());
        }
        Data::String(text) => emit(string(text)),
        Data::Float(number) => emit(scalar(&shortest_float(&format!("{number:e}")), ScalarStyle::Plain)),
        Data::Null | Data::Bool(_) | Data::Int(_) => emit(scalar(&value.to_json(), ScalarStyle::Plain)),
    }
}

/// libyaml adds quotes if the style cannot express the text.
fn scalar(text: &str, style: ScalarStyle) -> Event {
    Event::scalar(None, None, text, true, true, style)
}

fn string(text: &str) -> Event {
    let style = if text.contains(|c| c >= BACKSLASH) || !is_plain_string(text) {
        ScalarStyle::DoubleQuoted
    } else if text.contains('\n') {
        ScalarStyle::Literal
    } else {
        ScalarStyle::Plain
    };
    let with_stand_in = |c: char| match c {
        '\u{7eff}' => U_7EFF.to_string(),
        BACKSLASH.. => format!("{BACKSLASH}U{:08X}", u32::from(c)),
        _ => c.to_string(),
    };
    if text.is_ascii() { scalar(text, style) } else { scalar(&text.chars().map(with_stand_in).collect::<String>(), style) }
}

/// The order has cycles (`a2` < `a10` < `a1b` < `a2`), so `sort_by` could panic.
fn sorted(members: &Map) -> Vec<(&String, &Value)> {
    let mut sorted: Vec<(&String, &Value)> = Vec::with_capacity(members.len());
    for member in members {
        sorted.insert(sorted.partition_point(|other| is_before(other.0, member.0)), member);
    }
    sorted
}

/// Compares keys at their first difference: the end comes first, then punctuation, then numbers by value, then letters.
fn is_before(a: &str, b: &str) -> bool {
    let same = a.floor_char_boundary(a.bytes().zip(b.bytes()).take_while(|(a, b)| a == b).count());
    let number_start = a[..same].trim_end_matches(|c: char| c.is_ascii_digit()).len();
    let [a, b] = [a, b].map(|key| {
        let next = key[same..].chars().next()?;
        let digits = key[number_start..].split(|c: char| !c.is_ascii_digit()).next()?;
        let number = digits.trim_start_matches('0');
        Some((next.is_alphabetic(), number.len(), number, digits.len(), next))
    });
    a < b
}

#[cfg(test)]
mod tests {
    use crate::yaml::parse_documents;

    #[test]
    fn styles_and_layout_match_kubectl() {
        for text in [
            "a: 1\nb:\n- x\n- k: z\n  w: v\n- - 1\n  - 2\nc: {}\nd: []\n",
            "a: |\n  x\n  y\nb: |-\n  x\n  y\nc: \"yes\"\nd: \"1\"\ne: '*x'\nf: 'a: b'\ng: \"\"\nh: a:b\ni: null\n",
            "a2: 1\na10: 1\nb: \"2000-01-01T00:00:00Z\"\nc: 25%\nd: '%25'\ne: '- x'\nf: -x\ng: \"1:30\"\n",
            "m: 'pods \"web-6d6cc86b7f-22222\" is forbidden: exceeded quota: few, requested: pods=1,\n  used: pods=8, limited: pods=8'\n",
            "a: |2\n   x\n  y\nb: \"x\\ty\"\nc: \"\\U0001F600\"\n",
            "a: \"\u{7eff}\\t\"\nb: |+\n  x\n\n",
        ] {
            let document = parse_documents(text).pop().expect("one document").expect("valid YAML");
            assert_eq!(document.value.to_yaml(), text);
        }
    }
}
