//! Splits an unfinished command line into words and finds the word at the cursor.
//!
//! Follows the rules of `split_words`, but a quote that is not closed is no error: the user is still typing.

use crate::shell_words::{drop_program_name, single_quoted};

/// The command line up to the cursor.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Line {
    /// The complete words before the cursor, without `kubectl`.
    pub(super) words: Vec<String>,
    /// The part of the current word before the cursor, without quotes.
    pub(super) partial: String,
    /// The byte offset where the current word starts.
    pub(super) from: usize,
    /// The byte offset where the current word ends. It can be after the cursor.
    pub(super) to: usize,
    /// The quote that the current word starts with.
    pub(super) quote: Option<char>,
}

/// Parses the line that contains the cursor. `cursor` is a byte offset in `text`; inside of a character it means the start of the character.
pub(super) fn parse(text: &str, cursor: usize) -> Line {
    let mut cursor = cursor.min(text.len());
    while !text.is_char_boundary(cursor) {
        cursor -= 1;
    }
    let mut line = Line::default();
    let mut word: Option<String> = None;
    let mut quote: Option<char> = None;
    let mut chars = text[..cursor].char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        let is_space = matches!(c, ' ' | '\t' | '\n' | '\r') && quote.is_none();
        if is_space {
            line.words.extend(word.take());
            if c == '\n' {
                line.words.clear();
            }
            continue;
        }
        if matches!(c, '|' | '&' | ';') && quote.is_none() {
            // Another command begins.
            (line.words, word) = (Vec::new(), None);
            continue;
        }
        if c == '\\' && quote != Some('\'') && chars.peek().is_some_and(|(_, next)| *next == '\n') {
            chars.next();
            continue;
        }
        if word.is_none() {
            (line.from, line.quote) = (at, matches!(c, '\'' | '"').then_some(c));
        }
        let word = word.get_or_insert_default();
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            (None, '\'' | '"') => quote = Some(c),
            (None, '\\') => word.extend(chars.next().map(|(_, escaped)| escaped)),
            (Some('"'), '\\') if chars.peek().is_some_and(|(_, next)| matches!(next, '"' | '\\' | '$' | '`')) => {
                word.extend(chars.next().map(|(_, escaped)| escaped));
            }
            _ => word.push(c),
        }
    }
    match word {
        Some(word) => line.partial = word,
        None => (line.from, line.quote) = (cursor, None),
    }
    line.to = end_of_word(text, cursor, quote);
    drop_prompt(&mut line.words);
    line
}

/// Returns the byte offset where the current word ends. `quote` is the quote that is open at the cursor.
fn end_of_word(text: &str, cursor: usize, mut quote: Option<char>) -> usize {
    for (at, c) in text[cursor..].char_indices() {
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            // The user has probably not closed the quote yet, so the next line does not belong to the word.
            (Some(_), '\n') | (None, ' ' | '\t' | '\n' | '\r') => return cursor + at,
            (None, '\'' | '"') => quote = Some(c),
            _ => {}
        }
    }
    if quote.is_some() { cursor } else { text.len() }
}

/// Removes a leading prompt and `kubectl`.
fn drop_prompt(words: &mut Vec<String>) {
    if words.first().is_some_and(|word| matches!(word.as_str(), "$" | "#" | "watch")) {
        words.remove(0);
    }
    drop_program_name(words);
}

/// Quotes a word if necessary, with the quote that the user has already typed if possible.
pub(super) fn quote(word: &str, quote: Option<char>) -> String {
    let is_plain = |c: char| {
        !matches!(
            c,
            ' ' | '\t'
                | '\n'
                | '\r'
                | '\''
                | '"'
                | '\\'
                | '$'
                | '`'
                | '*'
                | '{'
                | '}'
                | '('
                | ')'
                | '!'
                | '&'
                | ';'
                | '|'
                | '<'
                | '>'
                | '?'
        )
    };
    match quote {
        None if word.chars().all(is_plain) => word.to_string(),
        Some('"') if !word.contains(['"', '\\', '$', '`']) => format!("\"{word}\""),
        _ => single_quoted(word),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_word_at_the_cursor() {
        let cases: [(&str, &[&str], &str, &str); 12] = [
            ("", &[], "", ""),
            ("kubectl ge|t pods", &[], "ge", "get"),
            ("$ k get | x", &["get"], "", ""),
            ("get 'po|", &["get"], "po", "'po"),
            ("get \"po|ds\" x", &["get"], "po", "\"pods\""),
            ("get pods\nkubectl scale d|", &["scale"], "d", "d"),
            ("get \\\n po|", &["get"], "po", "po"),
            ("get a\\ b|", &["get"], "a b", "a\\ b"),
            ("get 'a b' c|", &["get", "a b"], "c", "c"),
            ("patch -p '{\n x|", &["patch", "-p"], "{\n x", "'{\n x"),
            ("get é|é", &["get"], "é", "éé"),
            ("get 'a| b", &["get"], "a", "'a"),
        ];
        for (marked, words, partial, replaced) in cases {
            let cursor = marked.find('|').unwrap_or(marked.len());
            let text = marked.replacen('|', "", 1);
            let line = parse(&text, cursor);
            assert_eq!(
                (&line.words[..], &*line.partial),
                (&words.iter().map(ToString::to_string).collect::<Vec<_>>()[..], partial),
                "{marked}"
            );
            assert_eq!(&text[line.from..line.to], replaced, "{marked}");
        }
    }
}
