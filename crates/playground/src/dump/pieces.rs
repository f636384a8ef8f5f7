//! Cuts a text into pieces with one object each, by the indentation of its lines. Skips prompts and other lines between the outputs.

use super::{ListType, Unread, json_pieces};
use rollscope_api::hint::Hint;
use rollscope_api::value::Position;
use std::ops::Range;

/// An output begins with one of these keys.
const FIRST_KEYS: [&str; 4] = ["apiVersion", "kind", "items", "metadata"];
/// kubectl says so when it leaves out a kind, for example because the user may not list nodes.
const ERRORS: [&str; 2] = ["Error from server", "error: "];
/// `kubectl cluster-info dump` prints the logs of containers between these, and logs may look like anything.
const LOGS: [&str; 2] = ["==== START logs", "==== END logs"];

#[derive(Debug)]
pub(super) struct Piece {
    pub(super) range: Range<usize>,
    /// The line in which it begins.
    pub(super) line: u32,
    pub(super) list: ListType,
    /// Its list has no end. Even if it is valid YAML, a part of it may be missing.
    pub(super) is_cut_off: bool,
}

impl Piece {
    pub(super) fn new(range: Range<usize>, line: u32) -> Piece {
        Piece { range, line, list: ListType::default(), is_cut_off: false }
    }

    /// Converts a position within the piece to a line of the whole text.
    pub(super) fn line_of(&self, at: Position) -> u32 {
        self.line + at.line.saturating_sub(1)
    }

    /// Finds the kind and name without parsing: each is the least indented of its key, and the name is part of the metadata.
    pub(super) fn name(&self, text: &str) -> Option<String> {
        let lines = || text[self.range.clone()].lines().map(|line| (line.len() - line.trim_start_matches([' ', '-']).len(), line));
        let is_metadata = |line: &str| value_of(line, "metadata").is_some();
        let top = lines().filter(|(_, line)| line.contains(':')).map(|(depth, _)| depth).next()?;
        let kind = lines().filter(|(depth, _)| *depth == top).find_map(|(_, line)| value_of(line, "kind"));
        let metadata = lines().skip_while(|(depth, line)| *depth != top || !is_metadata(line)).skip(1);
        let mut metadata = metadata.take_while(|(depth, _)| *depth > top).peekable();
        let depth = metadata.peek().map(|(depth, _)| *depth);
        let name = metadata.filter(|(own, _)| Some(*own) == depth).find_map(|(_, line)| value_of(line, "name"));
        let words: Vec<&str> = [kind.or(self.list.kind.strip_suffix("List")), name].into_iter().flatten().collect();
        Some(words.join(" ").trim().to_string()).filter(|words| !words.is_empty())
    }
}

/// Returns the value in a line of YAML or JSON that begins with the key.
fn value_of<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    let value = line.trim_start_matches([' ', '-', '"']).strip_prefix(key)?.trim_start_matches('"').strip_prefix(':')?;
    Some(value.trim().trim_matches(['"', '\'', ',']))
}

/// Removes colours, the byte order marks of joined files, and the no-break spaces of web pages. All lines keep their numbers.
pub(super) fn without_terminal_codes(mut text: String) -> String {
    if let Some((first, rest)) = text.split_once("\u{1b}[") {
        let after_code = |part| str::trim_start_matches(part, |c: char| c.is_ascii_digit() || c == ';' || c == '?');
        let parts = rest.split("\u{1b}[").map(after_code).map(|part| part.strip_prefix(|c: char| c.is_ascii_alphabetic()).unwrap_or(part));
        text = std::iter::once(first).chain(parts).collect();
    }
    for (odd, plain) in [("\u{feff}", ""), ("\u{a0}", " ")] {
        if text.contains(odd) {
            text = text.replace(odd, plain);
        }
    }
    text
}

/// Returns the pieces in the order of the text, and the lines that tell of missing objects.
pub(super) fn cut(text: &str) -> (Vec<Piece>, Vec<Unread>) {
    let begins_output = |line: &&str| key_of(line.trim_start().trim_start_matches("- ")).is_some_and(|key| FIRST_KEYS.contains(&key));
    let top = text.lines().filter(begins_output).map(indentation).min().unwrap_or(0);
    let mut cutter = Cutter { top, ..Cutter::default() };
    let (mut start, mut number) = (0, 1);
    while start < text.len() {
        let end = text[start..].find('\n').map_or(text.len(), |length| start + length + 1);
        let line = &text[start..end];
        let depth = indentation(line);
        let next = if json_pieces::begins(&text[start + depth..]) && (depth <= top || cutter.document.is_none()) {
            cutter.close();
            json_pieces::cut(text, start + depth, number, &mut cutter.pieces)
        } else if line.starts_with(LOGS[0]) {
            cutter.close();
            text[start..].find(LOGS[1]).map_or(text.len(), |length| start + length)
        } else {
            cutter.add_line(line, Piece::new(start..end, number));
            end
        };
        number += count_lines(&text[start..next]);
        start = next;
    }
    cutter.close();
    (cutter.pieces, cutter.unread)
}

pub(super) fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}

pub(super) fn count_lines(text: &str) -> u32 {
    text.bytes().filter(|byte| *byte == b'\n').count() as u32
}

/// Returns the key with which a text begins, if it can be a field of an object.
fn key_of(text: &str) -> Option<&str> {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_alphanumeric());
    let is_key = rest.strip_prefix(':').is_some_and(|value| value.is_empty() || value.starts_with(char::is_whitespace));
    (is_key && text.starts_with(|c: char| c.is_ascii_lowercase())).then(|| &text[..text.len() - rest.len()])
}

#[derive(Default)]
struct Cutter<'a> {
    /// The indentation of the keys at the top level.
    top: usize,
    document: Option<Document<'a>>,
    /// The first indented line outside of any document.
    orphan: Option<u32>,
    pieces: Vec<Piece>,
    unread: Vec<Unread>,
}

/// One output of kubectl in YAML.
struct Document<'a> {
    whole: Piece,
    /// The keys at the top level so far. If one comes again, the next output has begun without a separator.
    keys: Vec<&'a str>,
    items: Vec<Piece>,
    /// The indentation of the items' dashes.
    dashes: Option<usize>,
    is_in_items: bool,
}

impl<'a> Cutter<'a> {
    fn add_line(&mut self, line: &'a str, place: Piece) {
        let (depth, text) = (indentation(line), line.trim());
        let is_item = text == "-" || text.starts_with("- ");
        match (&mut self.document, key_of(text)) {
            _ if text.is_empty() || text.starts_with('#') => {}
            (Some(document), _) if depth > self.top || is_item => document.add_nested(place, is_item.then_some(depth)),
            (None, _) if depth > self.top => self.orphan = self.orphan.or(Some(place.line).filter(|_| text.contains(": "))),
            (None, _) if is_item && key_of(text[1..].trim_start()).is_some() => self.begin_at_item(place, depth),
            _ if text.starts_with("---") || text.starts_with("```") || text.ends_with(" \\") => self.close(),
            _ if ERRORS.iter().any(|error| text.starts_with(error)) => {
                self.unread.push(Unread { line: place.line, object: None, reason: text.to_string().into() });
            }
            (_, Some(key)) => self.add_key(key, text, place),
            // A prompt. If the object goes on after it, it becomes part of the piece, which then fails with this line.
            (_, None) => {}
        }
    }

    /// Begins a list without its `items:`, as when the start has scrolled out of the terminal.
    fn begin_at_item(&mut self, place: Piece, depth: usize) {
        if let Some(line) = self.orphan.take() {
            self.unread.push(Unread { line, object: None, reason: Hint::new("the beginning of the text is missing", &[]) });
        }
        let whole = Piece::new(place.range.clone(), place.line);
        self.document = Some(Document { whole, keys: Vec::new(), items: vec![place], dashes: Some(depth), is_in_items: true });
    }

    fn add_key(&mut self, key: &'a str, text: &str, place: Piece) {
        let is_repeated = |document: &Document<'_>| FIRST_KEYS.contains(&key) && document.keys.contains(&key);
        // In a list that has lost its start, `apiVersion` is the first repeated key too.
        let is_after_list = |document: &Document<'_>| key == "apiVersion" && !document.items.is_empty() && !document.is_in_items;
        if self.document.as_ref().is_some_and(|document| is_repeated(document) || is_after_list(document)) {
            self.close();
        }
        if self.document.is_none() && !FIRST_KEYS.contains(&key) {
            return;
        }
        let end = place.range.end;
        let document =
            self.document.get_or_insert(Document { whole: place, keys: Vec::new(), items: Vec::new(), dashes: None, is_in_items: false });
        document.whole.range.end = end;
        document.is_in_items = text == "items:";
        document.keys.extend(FIRST_KEYS.contains(&key).then_some(key));
        let list = &mut document.whole.list;
        for (key, field) in [("kind", &mut list.kind), ("apiVersion", &mut list.api_version)] {
            field.extend(value_of(text, key));
        }
    }

    fn close(&mut self) {
        self.orphan = None;
        let Some(Document { whole, keys, mut items, .. }) = self.document.take() else { return };
        // kubectl sorts the keys, so `kind` comes after the items.
        let is_cut_off = keys == ["apiVersion", "items"];
        match items.last_mut() {
            None => self.pieces.push(Piece::new(whole.range, whole.line)),
            Some(last) => last.is_cut_off = is_cut_off,
        }
        self.pieces.extend(items.into_iter().map(|item| Piece { list: whole.list.clone(), ..item }));
    }
}

impl Document<'_> {
    /// Adds a line below a key. `dash` is the indentation of the line if it begins an item of some list.
    fn add_nested(&mut self, place: Piece, dash: Option<usize>) {
        self.whole.range.end = place.range.end;
        if !self.is_in_items {
            return;
        }
        if dash.is_some_and(|depth| *self.dashes.get_or_insert(depth) == depth) {
            self.items.push(place);
        } else if let Some(item) = self.items.last_mut() {
            item.range.end = place.range.end;
        }
    }
}
