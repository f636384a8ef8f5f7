//! Parses YAML and JSON text into `Value` trees with lines and columns.
//!
//! Models how kubectl reads `-f` files: `YAMLOrJSONDecoder` of k8s.io/apimachinery splits the documents, and
//! sigs.k8s.io/yaml converts each to JSON with go.yaml.in/yaml/v2. Error messages and their line numbers are
//! upstream's.
//!
//! Differences: a text beyond the limits in `size.rs`, or nested deeper than 256 levels, is rejected with a message of our own.
//! Of two mistakes in a document, kubectl may report the other one.

mod json_text;
mod outline;
mod resolve;
mod size;
mod source;
mod tree;

use crate::limits::{MAX_DEPTH, MAX_OBJECTS};
use crate::release::{Fact, Release};
use crate::value::{Data, Position, Value};
use libyaml_safer::Mark;
use size::{OWN_LIMIT, Tally, most_values, too_long};
use source::Source;

pub use crate::limits::{MAX_BYTES, MAX_VALUES};
pub use json_text::json_error;
pub use resolve::is_plain_string;

fn too_deep() -> String {
    format!("exceeded max depth of {MAX_DEPTH}{OWN_LIMIT}")
}

/// A key that occurs twice in a mapping. The last one wins.
#[derive(Clone, Debug, PartialEq)]
pub struct Duplicate {
    pub key: String,
    /// The strict decoder's message, which counts lines within the document.
    pub message: String,
    /// Position of the later key.
    pub position: Position,
}

/// A YAML or JSON document.
#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    pub value: Value,
    /// Duplicate keys in text order.
    pub duplicates: Vec<Duplicate>,
    pub position: Position,
}

impl Document {
    /// Returns the strict decoder's error about duplicate keys, or `None` if there are none.
    pub fn strict_yaml_error(&self) -> Option<String> {
        let lines: Vec<String> = self.duplicates.iter().map(|duplicate| format!("\n  {}", duplicate.message)).collect();
        (!lines.is_empty()).then(|| format!("yaml: unmarshal errors:{}", lines.concat()))
    }
}

/// A text that is neither valid YAML nor valid JSON.
#[derive(Clone, Debug, PartialEq)]
pub struct SyntaxError {
    /// kubectl's message, without `error parsing STDIN: `.
    pub message: String,
    /// Position at which the parser gave up, or `Position::NONE` if unknown.
    pub position: Position,
    /// Position of the mistake: that of a bracket, quote or key that has no end, which the parser often notices only in a later line.
    pub begins_at: Position,
    /// Number of lines in the text before the document. The message does not count them.
    pub lines_before: u32,
}

impl SyntaxError {
    fn new(message: String, position: Position) -> SyntaxError {
        SyntaxError { message, position, begins_at: position, lines_before: 0 }
    }

    /// Returns whether only Rollscope refuses the text, because of one of its limits.
    pub fn is_own_limit(&self) -> bool {
        self.message.ends_with(OWN_LIMIT)
    }

    /// Returns the YAML library's own message, as the API server reports it.
    pub fn yaml_message(&self) -> &str {
        self.message.strip_prefix(CONVERSION_PREFIX).unwrap_or(&self.message)
    }
}

const CONVERSION_PREFIX: &str = "error converting YAML to JSON: ";

/// An error within a YAML document, with offsets in its `Source`.
struct Problem {
    message: String,
    offset: usize,
    begins_at: usize,
    /// True if `Source::correct` removes the problem.
    is_correctable: bool,
}

impl Problem {
    fn verbatim(message: String, mark: Mark) -> Problem {
        Problem { message, offset: mark.index as usize, begins_at: mark.index as usize, is_correctable: false }
    }

    fn new(text: &str, mark: Mark) -> Problem {
        Problem::verbatim(format!("yaml: {text}"), mark)
    }

    fn in_line(line: u64, text: &str, mark: Mark) -> Problem {
        if line == 0 { Problem::new(text, mark) } else { Problem::new(&format!("line {line}: {text}"), mark) }
    }
}

/// Converts a whole number to an integer, because JSON writes it without a fraction.
fn float_data(number: f64) -> Data {
    if number.fract() == 0.0 && number.abs() < 9e18 { Data::Int(number as i64) } else { Data::Float(number) }
}

/// Parses the documents of a text, skipping empty ones. Stops at the first error.
///
/// The documents before an error are returned too: kubectl has already processed them when it reports the error.
pub fn parse_documents(text: &str) -> Vec<Result<Document, SyntaxError>> {
    parse_documents_in(Release::default(), text)
}

/// Like [`parse_documents`], as the kubectl of a release reads a text.
pub fn parse_documents_in(release: Release, text: &str) -> Vec<Result<Document, SyntaxError>> {
    if text.len() > MAX_BYTES {
        return vec![Err(SyntaxError::new(too_long(), Position::NONE))];
    }
    let mut documents = if text.trim_start().starts_with('{') { parse_json_or_yaml(release, text) } else { parse_yaml_documents(text, 0) };
    let mut tally = Tally::default();
    let excess = documents.iter().flatten().enumerate().find_map(|(index, document)| Some((index, tally.add(&document.value).err()?)));
    if let Some((index, (message, position))) = excess {
        documents.truncate(index);
        documents.push(Err(SyntaxError::new(message, position)));
    }
    documents
}

/// Parses a text as the API server parses a YAML request body: always as YAML, and only the first document.
pub fn parse_first(text: &str) -> Result<Document, SyntaxError> {
    if text.len() > MAX_BYTES {
        return Err(SyntaxError::new(too_long(), Position::NONE));
    }
    let document = parse_document(text, 0, &mut MAX_VALUES.clone())?;
    Tally::default().add(&document.value).map(|()| document).map_err(|(message, position)| SyntaxError::new(message, position))
}

/// Parses a text that starts like JSON. Where JSON fails, the rest may still be YAML.
///
/// Models `YAMLOrJSONDecoder.Decode`: after two JSON values it does not try YAML any more. If the rest is not valid
/// YAML either, it reports the JSON error.
fn parse_json_or_yaml(release: Release, text: &str) -> Vec<Result<Document, SyntaxError>> {
    let mut documents = Vec::new();
    let mut reader = json_text::Reader::new(text);
    loop {
        let consumed = reader.offset();
        match reader.next_value() {
            Ok(None) => return documents,
            Ok(Some(_)) if documents.len() > MAX_OBJECTS => return documents,
            Ok(Some(value)) => {
                let (position, duplicates) = (value.at, reader.take_duplicates());
                if !value.is_null() {
                    documents.push(Ok(Document { value, duplicates, position }));
                }
            }
            Err(error) => {
                if !release.has(Fact::JsonFallsBackToYaml) {
                    documents.push(Err(error.with_offset()));
                    return documents;
                }
                if reader.count() > 1 {
                    documents.push(Err(error.without_offset()));
                    return documents;
                }
                let rest = &text[consumed..];
                if !can_try_yaml(rest) {
                    documents.push(Err(error.with_offset()));
                    return documents;
                }
                let rest_start = consumed + rest.find(|c: char| !c.is_whitespace() || c == '\n').unwrap_or(rest.len());
                let rest = text[rest_start..].strip_prefix('\n').unwrap_or(&text[rest_start..]);
                let lines_before = text[..text.len() - rest.len()].matches('\n').count();
                let as_yaml = parse_yaml_documents(rest, lines_before);
                match as_yaml.first() {
                    Some(Err(_)) => documents.push(Err(error.with_offset())),
                    // Once a YAML document was parsed, upstream reports YAML errors.
                    _ => documents.extend(as_yaml),
                }
                return documents;
            }
        }
    }
}

/// Returns whether there is enough text left to try YAML. Models `consumeWhitespace`, which peeks four bytes and gives
/// up if there are fewer.
fn can_try_yaml(rest: &str) -> bool {
    let space = rest.find(|c: char| !c.is_whitespace() || c == '\n').unwrap_or(rest.len());
    rest.len() - space >= 4
}

/// Returns the text after `---` if the line is a document separator.
fn separator_tail(line: &str) -> Option<&str> {
    let tail = line.strip_prefix("---")?.trim();
    Some(tail)
}

/// Splits a text at lines that start with `---` and parses the parts. Models `YAMLReader.Read`.
fn parse_yaml_documents(text: &str, lines_before: usize) -> Vec<Result<Document, SyntaxError>> {
    let mut documents = Vec::new();
    let mut buffer = String::new();
    let mut before = lines_before;
    let mut values_left = MAX_VALUES;
    let lines = text.lines().map(|line| line.strip_suffix('\r').unwrap_or(line));
    for (number, line) in lines.enumerate() {
        if let Some(tail) = separator_tail(line) {
            if !tail.is_empty() && !tail.starts_with('#') {
                let message = format!("invalid Yaml document separator: {tail}");
                documents.push(Err(SyntaxError::new(message, Position { line: (lines_before + number) as u32 + 1, column: 1 })));
                return documents;
            }
            if !buffer.is_empty() {
                let document = parse_document(&buffer, before, &mut values_left);
                let stop = document.is_err();
                documents.extend(skip_empty(document));
                if stop || documents.len() > MAX_OBJECTS {
                    return documents;
                }
                buffer.clear();
                before = lines_before + number + 1;
                continue;
            }
        }
        // A separator with nothing before it is part of the next document.
        buffer.push_str(line);
        buffer.push('\n');
    }
    if !buffer.is_empty() {
        documents.extend(skip_empty(parse_document(&buffer, before, &mut values_left)));
    }
    documents
}

/// Returns `None` for an empty document.
fn skip_empty(document: Result<Document, SyntaxError>) -> Option<Result<Document, SyntaxError>> {
    Some(document).filter(|document| document.as_ref().map_or(true, |document| !document.value.is_null()))
}

fn parse_document(text: &str, lines_before: usize, values_left: &mut usize) -> Result<Document, SyntaxError> {
    let mut source = Source::new(text);
    let limit = most_values(text);
    let most = limit.min(*values_left);
    let too_many = size::too_many_values(if most < limit { MAX_VALUES } else { limit });
    let nodes = outline::read(&mut source, most, &too_many);
    let position = source.positions(lines_before);
    let build = |nodes: Vec<outline::Node>| {
        *values_left -= tree::expanded_size(&nodes, most, &too_many)?;
        tree::build(&nodes, &position)
    };
    nodes.and_then(build).map_err(|problem| SyntaxError {
        message: format!("{CONVERSION_PREFIX}{}", problem.message),
        position: position(problem.offset),
        begins_at: position(problem.begins_at),
        lines_before: lines_before as u32,
    })
}

#[cfg(test)]
mod tests;
