//! JSONPath templates such as `{range .items[*]}{.metadata.name}{"\n"}{end}`.
//!
//! This is the dialect of k8s.io/client-go/util/jsonpath, not RFC 9535. A missing field selects nothing.
//! Values of a map are visited in the order of their keys; in Go the order is random.

mod eval;
mod parse;

use crate::error::CommandError;
use rollscope_api::go_text;
use rollscope_api::value::{Data, Value};

/// A parsed template.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct JsonPath {
    text: String,
    parts: Vec<Part>,
}

#[derive(Clone, Debug, PartialEq)]
enum Part {
    Print(Vec<Step>),
    /// Repeats the next `length` parts for each value. Without an `{end}`, all remaining parts are repeated and then printed once more.
    Range {
        over: Vec<Step>,
        length: Option<usize>,
    },
}

#[derive(Clone, Debug, PartialEq)]
enum Step {
    /// `.name`
    Member(String),
    /// `.*`
    Children,
    /// `..`
    Descendants,
    /// `[1:5:2]`, `[3]` or `[*]`. Negative indices count from the end.
    Slice { start: i64, end: Option<i64>, stride: i64 },
    /// `[?(@.a)]`, or with an operator and a second path `[?(@.a>1)]`.
    Filter(Vec<Step>, Option<(String, Vec<Step>)>),
    /// `[0,2]`
    Union(Vec<Vec<Step>>),
    /// A string, which replaces the whole selection.
    Text(Value),
    /// A number or boolean, which replaces each selected value.
    Constant(Value),
    /// A bare word. Evaluating it is an error.
    Word(String),
}

impl JsonPath {
    pub(crate) fn parse(text: &str) -> Result<JsonPath, CommandError> {
        let parts = parse::template(text, 0).map_err(|reason| CommandError::new(format!("error parsing jsonpath {text}, {reason}")))?;
        Ok(JsonPath { text: text.to_string(), parts })
    }

    /// Parses a path in the form `.a.b`, `a.b`, `{.a.b}` or `{a.b}`. Models `get.RelaxedJSONPathExpression`.
    pub(crate) fn parse_relaxed(expression: &str) -> Result<JsonPath, CommandError> {
        let inner = expression.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).unwrap_or(expression);
        let inner = inner.strip_prefix('.').unwrap_or(inner);
        if inner.is_empty() || inner.contains(['{', '}']) {
            return Err(CommandError::new(
                "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
            ));
        }
        JsonPath::parse(&format!("{{.{inner}}}"))
    }

    /// Returns the values that each part of the template selects. Models `FindResults`.
    pub(crate) fn find(&self, object: &Value) -> Result<Vec<Vec<Value>>, String> {
        let selections = eval::Evaluation::default().expand(&self.parts, object)?;
        Ok(selections.into_iter().map(|values| values.into_iter().cloned().collect()).collect())
    }

    /// Fills in the template. Models `JSONPathPrinter.PrintObj`, but errors do not include the object.
    pub(crate) fn format(&self, object: &Value) -> Result<String, CommandError> {
        let results = self.find(object).map_err(|reason| self.error(&reason))?;
        let texts = results.iter().map(|values| values.iter().map(text).collect::<Vec<_>>().join(" "));
        Ok(texts.collect())
    }

    /// Returns all selected values as one list. Models `EnableJSONOutput`.
    pub(crate) fn values(&self, object: &Value) -> Result<Value, CommandError> {
        let results = self.find(object).map_err(|reason| self.error(&reason))?;
        Ok(Value::from(results.concat()))
    }

    fn error(&self, reason: &str) -> CommandError {
        let text = go_text::quote(&self.text);
        let details = "Printing more information for debugging the template:";
        CommandError::new(format!(
            "error executing jsonpath {text}: Error executing jsonpath {text}: {reason}. {details}\n\ttemplate was:\n\t\t{}\n",
            self.text
        ))
    }
}

/// Formats a scalar as text and everything else as JSON. Models `evalToText`.
fn text(value: &Value) -> String {
    match &value.data {
        Data::List(_) | Data::Map(_) => go_text::marshal(value),
        _ => crate::fields::plain(value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rollscope_api::yaml;

    fn object() -> Value {
        let text = "items: [{name: a, k: 1, tags: [u, v]}, {name: b, k: 2}, {name: c, k: 3}]\nkind: List\nlabels: {a.b/c: d}\n";
        let document = yaml::parse_documents(text).remove(0);
        document.expect("the text is YAML").value
    }

    #[test]
    fn templates_are_filled_in() {
        let cases = [
            ("{.kind}", "List"),
            ("{.items[*].name}", "a b c"),
            ("{.items[0].name}-{.items[-1].name}", "a-c"),
            ("{.items[0:2].k}", "1 2"),
            ("{.items[?(@.k>1)].name}", "b c"),
            ("{.items[?(@.name==\"b\")].k}", "2"),
            ("{.items[?(@.tags)].name}", "a"),
            ("{range .items[*]}{.name}={.k}{\"\\n\"}{end}", "a=1\nb=2\nc=3\n"),
            ("{range .items[*]}{.name}{range .tags[*]}<{@}>{end};{end}!", "a<u><v>;b;c;!"),
            ("{.labels.a\\.b/c}", "d"),
            ("{.labels['a\\.b/c']}", "d"),
            ("{.items[0]['name','k']}", "a 1"),
            ("{.items[0].tags}", "[\"u\",\"v\"]"),
            ("{..name}", "a b c"),
            ("{range .items[1:]}{.name},", "b,c,,"),
            ("{.items[::2].name}{range .nope[*]}x{end}", "a c"),
            ("{.nope}", ""),
            ("plain", "plain"),
        ];
        for (template, text) in cases {
            let path = JsonPath::parse(template).expect(template);
            assert_eq!(path.format(&object()).as_deref(), Ok(text), "{template}");
        }
    }

    #[test]
    fn invalid_and_huge_templates_do_not_panic_or_hang() {
        let deep = "{range ..}".repeat(40);
        for template in
            ["{", "{.a[", "{[?(", "{\"", "{.items[5].x}", "{.items[::0]}", "{end}", "{.items[?(@.k>@.k)]}", "{é}", "{.é\\", &deep]
        {
            if let Ok(path) = JsonPath::parse(template) {
                let _ = path.format(&object());
            }
        }
        assert!(JsonPath::parse_relaxed(".metadata.name").is_ok());
        assert!(JsonPath::parse_relaxed("").is_err());
    }
}
