//! Cuts JSON, and the KYAML of newer releases, into pieces with one object each.

use super::ListType;
use super::pieces::{Piece, count_lines, indentation};

/// Returns whether a text begins with an object or a list of objects, and not with a prompt such as `[me@host ~]$`.
pub(super) fn begins(text: &str) -> bool {
    text.starts_with('{') || text.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'))
}

/// Adds the pieces of the value that begins at `start`, in line `line`. Returns the offset after it.
pub(super) fn cut(text: &str, start: usize, mut line: u32, pieces: &mut Vec<Piece>) -> usize {
    let (end, is_whole) = end_of(text, start);
    let Some(bracket) = items_bracket(&text[start..end]).map(|offset| start + offset) else {
        pieces.push(Piece { is_cut_off: !is_whole && end == text.len(), ..Piece::new(start..end, line) });
        return end;
    };
    let (text, first) = (&text[..end], pieces.len());
    let (mut counted, mut after_items) = (start, bracket + 1);
    while let Some(item) = text[after_items..].find(['{', ']']).map(|offset| after_items + offset).filter(|at| begins(&text[*at..])) {
        line += count_lines(&text[counted..item]);
        let (item_end, is_item_whole) = end_of(text, item);
        let length = text[item..item_end].trim_end().trim_end_matches(',').len();
        pieces.push(Piece { is_cut_off: !is_item_whole && item_end == end, ..Piece::new(item..item + length, line) });
        (counted, after_items) = (item, item_end);
    }
    let field = |key| [&text[start..bracket], &text[after_items..]].into_iter().find_map(|part| text_of(part, key)).unwrap_or_default();
    let list = ListType { kind: field("kind"), api_version: field("apiVersion") };
    pieces[first..].iter_mut().for_each(|piece| piece.list = list.clone());
    if !is_whole && !text[after_items..].contains(']') && pieces.last().is_none_or(|last| !last.is_cut_off) {
        pieces.push(Piece { is_cut_off: true, ..Piece::new(end..end, line + count_lines(text[counted..].trim_end())) });
    }
    end
}

/// Returns the offset after the value, and whether it has its closing bracket.
fn end_of(text: &str, start: usize) -> (usize, bool) {
    end_by_indentation(text, start).unwrap_or_else(|| {
        let closing = brackets(&text[start..]).find(|(_, depth)| *depth == 0);
        closing.map_or((text.len(), false), |(offset, _)| (start + offset + 1, true))
    })
}

/// Finds the end of a value whose bracket has a line of its own. Unlike counting brackets, this also works if one is missing.
fn end_by_indentation(text: &str, start: usize) -> Option<(usize, bool)> {
    let before = text[..start].trim_end_matches([' ', '\t']);
    let depth = start - before.len();
    let body = text[start + 1..].trim_start_matches([' ', '\r']).strip_prefix('\n')?;
    if !(before.is_empty() || before.ends_with('\n')) || indentation(body) <= depth {
        return None;
    }
    let mut offset = text.len() - body.len();
    for line in body.split_inclusive('\n') {
        let own = indentation(line);
        match line.as_bytes().get(own) {
            Some(b'}' | b']') if own == depth => return Some((offset + own + 1, true)),
            Some(b'{' | b'}' | b']') if own <= depth && line.trim().len() <= 2 => return Some((offset, false)),
            _ => offset += line.len(),
        }
    }
    Some((text.len(), false))
}

/// Returns the offset of each bracket outside of strings, with the depth after it.
fn brackets(text: &str) -> impl Iterator<Item = (usize, i32)> {
    let (mut depth, mut is_in_string, mut is_escaped) = (0, false, false);
    text.bytes().enumerate().filter_map(move |(offset, byte)| {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => is_in_string = !is_in_string,
            b'\n' => is_in_string = false,
            b'{' | b'[' | b'}' | b']' if !is_in_string => {
                depth += if matches!(byte, b'{' | b'[') { 1 } else { -1 };
                return Some((offset, depth));
            }
            _ => {}
        }
        None
    })
}

/// Returns the offset of the `[` before the objects, if the value is a list of them.
fn items_bracket(value: &str) -> Option<usize> {
    let is_items = |offset: usize| value[..offset].trim_end_matches(|c: char| c.is_whitespace() || c == ':' || c == '"').ends_with("items");
    let is_list = |&(offset, depth): &(usize, i32)| value.as_bytes()[offset] == b'[' && (offset == 0 || depth == 2 && is_items(offset));
    brackets(value).find(is_list).map(|(offset, _)| offset)
}

/// Finds the string after a key.
fn text_of(text: &str, key: &str) -> Option<String> {
    let value = text.split_once(key)?.1.trim_start_matches(['"', ':', ' ']);
    Some(value.split_once('"')?.0).filter(|value| value.len() < 100).map(str::to_string)
}
