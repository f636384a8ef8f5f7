//! Text whose font nobody can measure: it is planned with the widest of the common system fonts.

use crate::element::Element;
use rollscope_playground::view::Piece;

/// A size and a weight of the reader's own font.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Font {
    /// In pixels.
    pub(crate) size: f64,
    pub(crate) is_strong: bool,
    /// The classes of `style.rs`.
    pub(crate) class: &'static str,
}

pub(crate) const AXIS: Font = Font { size: 11.0, is_strong: false, class: "s11" };
pub(crate) const AXIS_STRONG: Font = Font { size: 11.0, is_strong: true, class: "s11 b" };
pub(crate) const SMALL: Font = Font { size: 12.0, is_strong: false, class: "s12" };
pub(crate) const SMALL_STRONG: Font = Font { size: 12.0, is_strong: true, class: "s12 b" };
pub(crate) const BODY: Font = Font { size: 13.0, is_strong: false, class: "" };
pub(crate) const BODY_STRONG: Font = Font { size: 13.0, is_strong: true, class: "b" };
pub(crate) const TITLE: Font = Font { size: 15.0, is_strong: true, class: "s15 b" };
pub(crate) const COUNT: Font = Font { size: 26.0, is_strong: true, class: "s26 b" };
pub(crate) const SMALL_COUNT: Font = Font { size: 18.0, is_strong: true, class: "s18 b" };

/// The greatest width of the characters from space to `~` in DejaVu Sans, Inter, Roboto, Liberation Sans, Noto Sans, Open Sans and Cantarell,
/// in hundredths of the font size.
const WIDTHS: [u8; 95] = [
    32, 41, 46, 84, 64, 99, 78, 28, 39, 39, 56, 84, 32, 46, 32, 42, 64, 64, 64, 64, 65, 64, 64, 64, 64, 64, 34, 34, 84, 84, 84,
    56, // to ?
    102, 69, 69, 73, 77, 67, 62, 78, 76, 34, 56, 67, 57, 91, 76, 79, 67, 79, 73, 67, 65, 75, 69, 99, 69, 67, 69, 39, 42, 39, 84,
    56, // to _
    58, 62, 64, 56, 64, 62, 37, 64, 64, 28, 28, 58, 28, 98, 64, 62, 64, 64, 42, 53, 40, 64, 60, 82, 60, 60, 55, 64, 56, 64, 84,
];
/// How much wider a character is in a strong font.
const STRONG: f64 = 0.08;
const FULL_WIDTH: f64 = 1.0;
/// The widest character that `safe` lets through.
const WIDEST: f64 = 1.12;

impl Font {
    /// Returns the greatest width that a text may have, in pixels.
    pub(crate) fn width(self, text: &str) -> f64 {
        let width = |c: char| match c {
            ' '..='~' => f64::from(WIDTHS[c as usize - 32]) / 100.0 + if self.is_strong { STRONG } else { 0.0 },
            '−' | '→' | '×' => 0.84,
            c if is_full_width(c) => FULL_WIDTH,
            _ => WIDEST,
        };
        text.chars().map(width).sum::<f64>() * self.size
    }

    /// Returns the text, or as much of its beginning as surely has room.
    pub(crate) fn fit(self, text: &str, room: f64) -> String {
        if self.width(text) <= room { text.to_string() } else { self.shorten(text, room) }
    }

    /// Returns as much of the beginning of a text as has room together with an ellipsis.
    fn shorten(self, text: &str, room: f64) -> String {
        let ends = text.char_indices().map(|(end, _)| end).rev();
        let mut shortened = ends.map(|end| format!("{}…", text[..end].trim_end()));
        shortened.find(|text| self.width(text) <= room).unwrap_or_default()
    }

    pub(crate) fn draw(self, x: f64, y: f64, text: &str) -> Element {
        let element = Element::new("text").set("x", x).set("y", y);
        if self.class.is_empty() { element.text(text) } else { element.class(self.class).text(text) }
    }

    /// Draws a text in a colour of `style.rs`.
    pub(crate) fn draw_in(self, colour: &str, x: f64, y: f64, text: &str) -> Element {
        Element::new("text").set("x", x).set("y", y).class(format!("{colour} {}", self.class).trim_end()).text(text)
    }
}

/// Replaces characters that XML forbids, that change the direction of the text, or that may be very wide.
pub(crate) fn safe(c: char) -> char {
    match c {
        ' '..='~' | '\u{a0}'..='\u{17f}' | '\u{386}'..='\u{47f}' | '\u{2010}'..='\u{2027}' | '→' | '−' => c,
        _ if is_full_width(c) => c,
        _ => '\u{fffd}',
    }
}

fn is_full_width(c: char) -> bool {
    matches!(c, '\u{3001}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}' | '\u{ac00}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}')
}

/// Breaks a sentence like `wrap`, into lines of similar width.
pub(crate) fn balance(runs: &[Run], font: Font, room: f64, most: usize) -> Vec<Vec<Run>> {
    const STEP: f64 = 10.0;
    let lines = wrap(runs, font, room, most);
    let narrower = (1..).map(|steps| room - f64::from(steps) * STEP).take_while(|width| *width > room / 2.0);
    // A truncated text must not lose more words.
    let is_whole = wrap(runs, font, room, usize::MAX).len() == lines.len();
    let same = narrower.map(|room| wrap(runs, font, room, usize::MAX)).take_while(|narrower| is_whole && narrower.len() == lines.len());
    same.last().unwrap_or(lines)
}

/// Whether a character must not begin a line.
fn is_punctuation(c: char) -> bool {
    matches!(c, '.' | ',' | ':' | ';' | '\u{3001}'..='\u{301f}' | '\u{ff01}'..='\u{ff0f}' | '\u{ff1a}'..='\u{ff1f}')
}

/// A part of a line with one colour.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Run {
    pub(crate) text: String,
    /// Classes of `style.rs`; empty for the colour and the weight of the line.
    pub(crate) class: String,
}

impl Run {
    pub(crate) fn plain(text: impl Into<String>) -> Run {
        Run { text: text.into(), class: String::new() }
    }

    pub(crate) fn of(piece: &Piece) -> Run {
        match piece {
            Piece::Text(text) => Run::plain(text),
            Piece::Tag { tag, hue, .. } => Run { text: tag.clone(), class: format!("hue{hue} b") },
        }
    }
}

/// Breaks a sentence into lines that are never wider than `room`. What does not fit into `most` lines ends in an ellipsis.
pub(crate) fn wrap(runs: &[Run], font: Font, room: f64, most: usize) -> Vec<Vec<Run>> {
    let font_of = |run: &Run| Font { is_strong: font.is_strong || run.class.ends_with('b'), ..font };
    let mut lines: Vec<Vec<Run>> = vec![Vec::new()];
    let mut used = 0.0;
    for run in runs {
        for word in words(&run.text) {
            let wide = font_of(run).width(word.trim_end());
            if used > 0.0 && used + wide > room && !word.starts_with(is_punctuation) {
                if lines.len() == most {
                    end_with_ellipsis(&mut lines[most - 1], Font { is_strong: true, ..font }, room);
                    return lines;
                }
                lines.push(Vec::new());
                used = 0.0;
            }
            // A single word may be wider than a line.
            let word = if wide > room { font_of(run).fit(word, room) } else { word.to_string() };
            used += font_of(run).width(&word);
            let line = lines.last_mut().expect("there is at least one line");
            match line.last_mut().filter(|last| last.class == run.class) {
                Some(last) => last.text.push_str(&word),
                None => line.push(Run { text: word, class: run.class.clone() }),
            }
        }
    }
    lines
}

/// Splits a text where a line may break: after spaces, but not in `28 − 27` or `v2 → v3`, and beside Chinese characters unless a punctuation mark follows.
fn words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    for ((_, before), (at, after)) in text.char_indices().zip(text.char_indices().skip(1)) {
        let is_joined = ["− ", "+ ", "→ "].iter().any(|sign| text[at..].starts_with(sign) || text[..at].ends_with(sign));
        let is_beside_chinese = (is_full_width(before) || is_full_width(after)) && after != ' ' && !is_punctuation(after);
        if before == ' ' && !is_joined || is_beside_chinese {
            words.push(&text[start..at]);
            start = at;
        }
    }
    words.push(&text[start..]);
    words
}

fn end_with_ellipsis(line: &mut [Run], font: Font, room: f64) {
    let Some((last, others)) = line.split_last_mut() else { return };
    let used: f64 = others.iter().map(|run| font.width(&run.text)).sum();
    last.text = font.shorten(&last.text, room - used);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str, room: f64, most: usize) -> Vec<String> {
        let lines = wrap(&[Run::plain(text)], BODY, room, most);
        lines.iter().map(|line| line.iter().map(|run| run.text.trim_end()).collect()).collect()
    }

    #[test]
    fn text_is_shortened_to_its_room() {
        assert_eq!(BODY.fit("frontend", 60.0), "frontend");
        assert_eq!(BODY.fit("frontend of the shop", 60.0), "fronte…");
        assert_eq!(BODY.fit("frontend", 5.0), "");
        assert!(BODY_STRONG.width("frontend") > BODY.width("frontend"));
    }

    #[test]
    fn lines_break_between_words() {
        assert_eq!(lines("There was room for 1 more.", 90.0, 3), ["There was", "room for 1", "more."]);
        assert_eq!(lines("There was room for 1 more.", 90.0, 2), ["There was", "room for…"]);
        assert_eq!(lines("There was room: 28 − 27.", 130.0, 2), ["There was room:", "28 − 27."]);
        assert_eq!(lines("frontend-of-the-shop", 60.0, 2), ["fronte…"]);
    }

    #[test]
    fn balanced_lines_are_of_similar_width() {
        let runs = [Run::plain("There was room for 1 more.")];
        let lines = balance(&runs, BODY, 160.0, 2);
        assert_eq!(lines.iter().map(|line| line[0].text.as_str()).collect::<Vec<_>>(), ["There was room ", "for 1 more."]);
        assert_eq!(balance(&runs, BODY, 60.0, 2), wrap(&runs, BODY, 60.0, 2));
    }

    #[test]
    fn chinese_lines_do_not_begin_with_a_punctuation_mark() {
        assert_eq!(lines("镜像拉取失败。旧的 v2 继续。", 80.0, 3), ["镜像拉取失", "败。旧的 v2", "继续。"]);
    }

    #[test]
    fn characters_of_unknown_width_are_replaced() {
        assert_eq!("a\u{1}\u{fdfd}\u{202e}镜é".chars().map(safe).collect::<String>(), "a\u{fffd}\u{fffd}\u{fffd}镜é");
    }
}
