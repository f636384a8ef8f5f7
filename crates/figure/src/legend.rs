//! The legend: the states that Pods are in, with their drawings.

use crate::element::{Element, number};
use crate::glyphs::{GRID, Glyph, INSET, countdown_words};
use crate::picture::Block;
use crate::plan::{MARGIN, Plan, Size};
use crate::text::SMALL;
use rollscope_playground::view::PodState;

const LINE: f64 = 20.0;
const PADDING: f64 = 8.0;
const SIDE: f64 = 14.0;
const GAP: f64 = 16.0;

/// Returns `None` if there are no Pods.
pub(crate) fn legend(plan: &Plan) -> Option<Block> {
    let (mut x, mut line) = (MARGIN, 0.0);
    let mut elements = Vec::new();
    for &state in &plan.states {
        let mut words = state.word(plan.language).to_string();
        if state == PodState::Ready && plan.cells.size == Size::Large && !(plan.is_low && plan.is_narrow) {
            words = format!("{words} {}", countdown_words(plan.counts_late, plan.language));
        }
        let words = SMALL.fit(&words, plan.width - 2.0 * MARGIN - SIDE - 5.0);
        let width = SIDE + 5.0 + SMALL.width(&words);
        if x > MARGIN && x + width > plan.width - MARGIN {
            (x, line) = (MARGIN, line + 1.0);
        }
        let top = PADDING + line * LINE;
        let transform = format!("translate({} {}) scale({:.3})", number(x - INSET * SIDE / GRID), number(top + 3.0), SIDE / GRID);
        let glyph = Glyph::State(state);
        let shape = Element::reference(&glyph.id()).set("transform", transform);
        elements.push(shape.class(glyph.colour().unwrap_or("soft")));
        elements.push(SMALL.draw_in("soft", x + SIDE + 5.0, top + 14.0, &words));
        x += width + GAP;
    }
    (!elements.is_empty()).then_some(Block { height: 2.0 * PADDING + (line + 1.0) * LINE, elements })
}
