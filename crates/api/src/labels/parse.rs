//! Parses selectors such as `app=web,tier in (a, b),!x`. Accepts the same texts as `labels.Parse`, and has its errors.

use super::selector::{Operator, Requirement, key_error};
use std::collections::BTreeSet;

const SYMBOLS: [char; 7] = ['=', '!', '(', ')', ',', '>', '<'];
const SPACES: [char; 4] = [' ', '\t', '\r', '\n'];

/// The token after the last one.
const END: &str = "";

const OPERATORS: [(&str, Operator); 7] = [
    ("in", Operator::In),
    ("notin", Operator::NotIn),
    ("=", Operator::Equals),
    ("==", Operator::DoubleEquals),
    ("!=", Operator::NotEquals),
    (">", Operator::GreaterThan),
    ("<", Operator::LessThan),
];

/// Returns the requirements of a selector in text order.
pub(super) fn parse(text: &str) -> Result<Vec<Requirement>, String> {
    let tokens = tokens(text);
    let starts_requirement = |token: &str| token == "!" || is_word(token);
    let mut rest = match tokens[0] {
        END => return Ok(Vec::new()),
        first if starts_requirement(first) => &tokens[..],
        found => return expected(found, "!, identifier, or 'end of string'"),
    };
    let mut requirements = Vec::new();
    loop {
        let (requirement, after) = requirement(rest).map_err(|error| format!("unable to parse requirement: {error}"))?;
        requirements.push(requirement);
        rest = match after {
            [END] => return Ok(requirements),
            [",", next, ..] if starts_requirement(next) => &after[1..],
            [",", found, ..] => return expected(found, "identifier after ','"),
            _ => return expected(after[0], "',' or 'end of string'"),
        };
    }
}

/// Splits a text into words and symbols, followed by `END`. A NUL directly after a token counts as a space; any other
/// ends the text.
fn tokens(mut text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    while tokens.last() != Some(&END) {
        text = text.trim_start_matches(SPACES);
        let length = match text.as_bytes() {
            [b'=' | b'!', b'=', ..] => 2,
            _ if text.starts_with(SYMBOLS) => 1,
            _ => text.find(|c| SYMBOLS.contains(&c) || SPACES.contains(&c) || c == '\0').unwrap_or(text.len()),
        };
        let (token, rest) = text.split_at(length);
        tokens.push(token);
        text = rest.strip_prefix('\0').unwrap_or(rest);
    }
    tokens
}

/// `in` and `notin` are words, too: they can be keys and values.
fn is_word(token: &str) -> bool {
    token != END && !token.starts_with(SYMBOLS)
}

fn expected<T>(found: &str, alternatives: &str) -> Result<T, String> {
    Err(format!("found '{found}', expected: {alternatives}"))
}

/// Returns the requirement at the start, and the tokens after it.
fn requirement<'a>(tokens: &'a [&'a str]) -> Result<(Requirement, &'a [&'a str]), String> {
    let is_negated = tokens[0] == "!";
    let (key, rest) = (tokens[usize::from(is_negated)], &tokens[usize::from(is_negated) + 1..]);
    if !is_word(key) {
        return expected(key, "identifier");
    }
    key_error("<nil>", key).map_or(Ok(()), |error| Err(error.message()))?;
    let operator = OPERATORS.iter().find(|(token, _)| *token == rest[0]).map(|(_, operator)| *operator);
    let (operator, (values, length)) = match (operator, rest) {
        _ if is_negated => (Operator::DoesNotExist, (Vec::new(), 0)),
        (_, [END | ",", ..]) => (Operator::Exists, (Vec::new(), 0)),
        (None, _) => return expected(rest[0], "in, notin, =, ==, !=, gt, lt"),
        (Some(operator), ["in" | "notin", "(", ..]) => (operator, set(rest)?),
        (_, ["in" | "notin", found, ..]) => return Err(format!("found '{found}' expected: '('")),
        (Some(operator), [_, END | ",", ..]) => (operator, (vec![String::new()], 1)),
        (Some(operator), [_, value, ..]) if is_word(value) => (operator, (vec![value.to_string()], 2)),
        _ => return expected(rest[1], "identifier"),
    };
    Ok((Requirement::new(key, operator, values)?, &rest[length..]))
}

/// Returns the sorted values of `in (a, b)`, and its number of tokens. A value may be empty: `()` has one and `(a,)` two.
fn set(tokens: &[&str]) -> Result<(Vec<String>, usize), String> {
    let is_value_or_comma = |at: &usize| tokens[*at] == "," || is_word(tokens[*at]) && !is_word(tokens[at - 1]);
    let end = 2 + (2..).take_while(is_value_or_comma).count();
    match (tokens[end - 1], tokens[end]) {
        (_, ")") => {
            let values: BTreeSet<String> = tokens[2..end].split(|token| *token == ",").map(<[&str]>::concat).collect();
            Ok((values.into_iter().collect(), end + 1))
        }
        ("(", found) => expected(found, "',', ')' or identifier"),
        (",", found) => expected(found, "',', or identifier"),
        (_, found) => expected(found, "',' or ')'"),
    }
}
