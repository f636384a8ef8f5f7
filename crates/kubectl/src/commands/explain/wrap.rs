//! Lays out the descriptions of `kubectl explain`.

const MARGIN: &str = "    ";
const WIDTH: usize = 76;

/// Indents a text and breaks its lines between words. Words that are longer than a line stay whole.
pub(super) fn fill(text: &str) -> String {
    let mut lines = Vec::new();
    for paragraph in text.split('\n') {
        let (mut line_start, mut word_start) = (0, 0);
        for piece in paragraph.split_inclusive([' ', '\t']) {
            let before = &paragraph[line_start..word_start];
            let length = piece.trim_end().chars().count().min(WIDTH - 1);
            if length > 0 && before.chars().count() + length > WIDTH {
                lines.push(before.trim_end());
                line_start = word_start;
            }
            word_start += piece.len();
        }
        let last = &paragraph[line_start..];
        lines.push(if last.chars().count() > WIDTH { last.trim_end() } else { last });
    }
    lines.into_iter().flat_map(|line| [MARGIN, line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn breaks_lines_at_spaces() {
        let word = "x".repeat(WIDTH - 2);
        assert_eq!(fill(&format!("{word} a b")), format!("    {word} a\n    b\n"));
        assert_eq!(fill(&format!("a {word}{word} b")), format!("    a\n    {word}{word}\n    b\n"));
        assert_eq!(fill("a\nb \n"), "    a\n    b \n    \n");
    }
}
