//! The table of a comparison in a drawing. The best of each row is underlined.

use super::{LETTER, letter};
use crate::element::Element;
use crate::picture::Block;
use crate::plan::{MARGIN, Plan};
use crate::text::{self, AXIS, BODY, BODY_STRONG, SMALL, wrap};
use rollscope_playground::compare::{Cell, Comparison};

const ROW: f64 = 22.0;
/// The height of a second line in a row.
const MORE: f64 = 14.0;
const WIDEST_COLUMN: f64 = 110.0;
const NARROWEST_LABELS: f64 = 104.0;

pub(super) fn table(plan: &Plan, comparison: &Comparison) -> Block {
    let count = comparison.runs.len() as f64;
    let column = ((plan.width - 2.0 * MARGIN - NARROWEST_LABELS) / count).min(WIDEST_COLUMN).floor();
    let right = |index: usize| plan.width - MARGIN - (count - 1.0 - index as f64) * column;
    let mut elements: Vec<Element> =
        comparison.runs.iter().enumerate().map(|(index, run)| letter(run.letter, right(index) - LETTER, 10.0)).collect();
    let mut y = 28.0;
    for row in comparison.rows(plan.language) {
        y += ROW;
        let label = wrap(&[text::Run::plain(row.label)], SMALL, right(0) - column - MARGIN, 2);
        for (index, line) in label.iter().enumerate() {
            let text: String = line.iter().map(|part| part.text.as_str()).collect();
            elements.push(SMALL.draw_in("soft", MARGIN, y + index as f64 * MORE, &text));
        }
        elements.extend(row.cells.iter().enumerate().flat_map(|(index, it)| cell(it, right(index), y, column)));
        y += if label.len() > 1 || row.cells.iter().any(|cell| cell.note.is_some()) { MORE } else { 0.0 };
    }
    Block { height: y + 14.0, elements }
}

fn cell(cell: &Cell, right: f64, y: f64, room: f64) -> Vec<Element> {
    let font = if cell.is_best || cell.is_bad { BODY_STRONG } else { BODY };
    let value = font.draw_in(if cell.is_bad { "fault end" } else { "ink end" }, right, y, &cell.text);
    let value = if cell.is_best { value.set("text-decoration", "underline") } else { value };
    let note = cell.note.as_ref().map(|note| AXIS.draw_in("faint end", right, y + MORE, &AXIS.fit(note, room)));
    [value].into_iter().chain(note).collect()
}
