//! Parses a template: cuts the text between braces into tokens, turns tokens into steps, and pairs each `range` with its `end`.

use super::{Part, Step};
use rollscope_api::value::Data;

/// The maximum depth of brackets in brackets.
const MAX_DEPTH: usize = 16;
/// The maximum number of parts. Nested ranges are evaluated recursively, so this limits the depth of the stack.
const MAX_PARTS: usize = 200;
/// The characters that end a name.
const DELIMITERS: &str = " \t\r\n.,[]$@{}";
const OPERATORS: [char; 4] = ['!', '<', '=', '>'];

/// `depth` is the number of brackets around the text.
pub(super) fn template(mut text: &str, depth: usize) -> Result<Vec<Part>, String> {
    let (mut parts, mut open_ranges) = (Vec::new(), Vec::new());
    while !text.is_empty() {
        let mut steps;
        (steps, text) = match text.find('{').unwrap_or(text.len()) {
            0 if parts.len() > MAX_PARTS => return Err(format!("the template has more than {MAX_PARTS} parts")),
            0 => path(&text[1..], depth)?,
            length => (vec![Step::Text(text[..length].into())], &text[length..]),
        };
        let (range, count) = (Step::Word("range".into()), parts.len());
        if steps.contains(&Step::Word("end".into()))
            && let Some(start) = open_ranges.pop()
            && let Some(Part::Range { length, .. }) = parts.get_mut(start)
        {
            *length = Some(count - start - 1);
        } else if steps.contains(&range) {
            steps.retain(|step| *step != range);
            open_ranges.push(count);
            parts.push(Part::Range { over: steps, length: None });
        } else {
            parts.push(Part::Print(steps));
        }
    }
    Ok(parts)
}

/// Returns the steps up to a closing brace, and the text after it.
fn path(mut text: &str, depth: usize) -> Result<(Vec<Step>, &str), String> {
    if depth > MAX_DEPTH {
        return Err("the template is nested too deeply".into());
    }
    let mut steps = Vec::new();
    loop {
        let (token, rest) = text.split_at(token_length(text)?);
        match token.as_bytes() {
            b"}" => return Ok((steps, rest)),
            b" " | b"@" | b"$" => {}
            b"true" | b"false" => steps.push(Step::Constant((token == "true").into())),
            [b'.', b'.', ..] if steps.last() == Some(&Step::Descendants) => return Err("invalid multiple recursive descent".into()),
            b".." => steps.push(Step::Descendants),
            [b'.', b'.', ..] => steps.extend([Step::Descendants, member(&token[2..])]),
            [b'.', ..] => steps.push(member(&token[1..])),
            [b'[', b'?', b'(', ..] => steps.push(filter(&token[3..token.len() - 2], depth)?),
            [b'[', ..] => steps.extend(subscript(&token[1..token.len() - 1], depth)?),
            [b'"' | b'\'', ..] => steps.push(unquote(token).ok_or_else(|| format!("unquote string {token} error invalid syntax"))?),
            [b'+' | b'-' | b'0'..=b'9', ..] => {
                let number = token.parse().map(Data::Int).or_else(|_| token.parse().map(Data::Float));
                steps.push(Step::Constant(number.map_err(|_| format!("cannot parse number {token}"))?.into()));
            }
            _ => steps.push(Step::Word(token.into())),
        }
        text = rest;
    }
}

fn inner_path(text: &str, depth: usize) -> Result<Vec<Step>, String> {
    // Anything after a stray closing brace has no effect, but must be well-formed.
    path(&format!("{text}}}"), depth + 1).and_then(|(steps, rest)| template(rest, depth + 1).map(|_| steps))
}

/// Returns the length in bytes of the first token: `.name`, `..name`, `[0]`, `[?(@.a)]`, `"text"`, `-1.5`, `range` or one character.
fn token_length(text: &str) -> Result<usize, String> {
    let is_letter = |c: char| c == '_' || c.is_alphanumeric();
    let name_end = |start| find_unescaped(text, start, &mut |c| DELIMITERS.contains(c)).unwrap_or(text.len());
    let in_line = |end: Option<usize>, what| end.filter(|end| !text[..*end].contains('\n')).ok_or_else(|| format!("unterminated {what}"));
    Ok(match text.chars().next().filter(|c| !"\r\n".contains(*c)).ok_or("unclosed action")? {
        '}' | ' ' | '@' | '$' => 1,
        '.' => text.strip_prefix("..").map_or_else(|| name_end(1), |rest| if rest.starts_with(is_letter) { name_end(2) } else { 2 }),
        '[' if text.starts_with("[?(") => {
            let mut quote = None;
            let end = find_unescaped(text, 3, &mut |c| {
                if quote.map_or("\"'".contains(c), |open| open == c) {
                    quote = quote.xor(Some(c));
                }
                c == ')' && quote.is_none()
            });
            Some(in_line(end, "filter")?).filter(|end| text[*end..].starts_with(")]")).ok_or("unclosed array expect ]")? + 2
        }
        '[' => in_line(text.find(']'), "array")? + 1,
        quote @ ('"' | '\'') => in_line(find_unescaped(text, 1, &mut |c| c == quote), "quoted string")? + 1,
        '+' | '-' | '0'..='9' => text.len() - text[1..].trim_start_matches(|c: char| c == '.' || c.is_ascii_digit()).len(),
        c if is_letter(c) => text.find(|c| DELIMITERS.contains(c)).unwrap_or(text.len()),
        c => return Err(format!("unrecognized character in action: U+{:04X} '{c}'", c as u32)),
    })
}

/// Finds a character from `start` on, skipping those after a backslash.
fn find_unescaped(text: &str, start: usize, matches: &mut dyn FnMut(char) -> bool) -> Option<usize> {
    let mut is_escaped = false;
    let offset = text[start..].find(|c| {
        let found = !is_escaped && matches(c);
        is_escaped = !is_escaped && c == '\\';
        found
    });
    offset.map(|offset| start + offset)
}

fn member(name: &str) -> Step {
    if name == "*" { Step::Children } else { Step::Member(name.replace('\\', "")) }
}

fn unquote(token: &str) -> Option<Step> {
    let (mut text, mut rest) = (String::new(), &token[1..token.len() - 1]);
    while let Some((before, after)) = rest.split_once('\\') {
        text.extend([before, ["\n", "\t", "\r", "\\", "\"", "'"]["ntr\\\"'".find(after.get(..1)?)?]]);
        rest = &after[1..];
    }
    Some(Step::Text((text + rest).into()))
}

/// Parses `@.name` or `@.replicas>1`.
fn filter(text: &str, depth: usize) -> Result<Step, String> {
    let (left, rest) = text.split_at(text.find(OPERATORS).unwrap_or(0));
    let (operator, right) = rest.split_at(rest.len() - rest.trim_start_matches(OPERATORS).len());
    Ok(match left.is_empty() || right.is_empty() {
        true => Step::Filter(inner_path(text, depth)?, None),
        false => Step::Filter(inner_path(left, depth)?, Some((operator.into(), inner_path(right, depth)?))),
    })
}

/// Parses `*`, `3`, `1:5:2`, `'name'`, or several of them with commas.
fn subscript(text: &str, depth: usize) -> Result<Vec<Step>, String> {
    let numbers: Vec<&str> = text.split(':').map(str::trim).collect();
    let is_numeric = numbers.iter().all(|number| number.strip_prefix('-').unwrap_or(number).bytes().all(|b| b.is_ascii_digit()));
    let parse = |number: &str| number.parse::<i64>().map_err(|_| format!("array index {number} is not a number"));
    let bound = |index: usize| numbers.get(index).copied().filter(|number| !number.is_empty()).map(parse).transpose();
    let step = match (text.as_bytes(), &numbers[..]) {
        (b"*", _) => Step::Slice { start: 0, end: None, stride: 1 },
        (_, [index]) if is_numeric && !index.is_empty() => {
            let start = parse(index)?;
            Step::Slice { start, end: (start != -1).then(|| start.saturating_add(1)), stride: 1 }
        }
        (_, [_, _] | [_, _, _]) if is_numeric => {
            Step::Slice { start: bound(0)?.unwrap_or(0), end: bound(1)?, stride: bound(2)?.unwrap_or(1) }
        }
        _ if text.contains(',') => {
            Step::Union(text.split(',').map(|one| inner_path(&format!("[{}]", one.trim_matches(' ')), depth)).collect::<Result<_, _>>()?)
        }
        ([b'\'', .., b'\''], _) => return inner_path(&format!(".{}", &text[1..text.len() - 1]), depth),
        _ => return Err(format!("invalid array index {text}")),
    };
    Ok(vec![step])
}
