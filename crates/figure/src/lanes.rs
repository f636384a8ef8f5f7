//! A lane for each ReplicaSet: its name and its Pods.

use crate::element::{Area, Element, number};
use crate::glyphs::{GRID, Glyph, INSET, TILE, TILE_PITCH, tile_id};
use crate::picture::Block;
use crate::plan::{Cells, Lane, MARGIN, Plan, Size};
use crate::text::{SMALL, SMALL_STRONG};
use rollscope_playground::view::{DeploymentView, PodState, PodView, ReplicaSetView, thousands};
use std::fmt::Write;

const PADDING: f64 = 9.0;
/// The height of a name.
const LINE: f64 = 24.0;

/// Returns a block for each lane, and one for those that have no room.
pub(crate) fn lanes(plan: &Plan, deployment: &DeploymentView) -> Vec<Block> {
    let now = |lane: &Lane| deployment.replica_sets.iter().find(|rs| rs.name == lane.replica_set.name);
    let mut blocks: Vec<Block> =
        plan.lanes.iter().map(|lane| draw_lane(plan, lane, now(lane).unwrap_or(&ReplicaSetView::default()))).collect();
    if plan.hidden_lanes > 0 {
        let text = SMALL.draw_in("faint", MARGIN, 20.0, &plan.language.say("and {} more", &[&plan.hidden_lanes]));
        blocks.push(Block { height: 32.0, elements: vec![text] });
    }
    blocks
}

/// Where the parts of a lane are.
struct Places {
    /// The middle of the name.
    name: f64,
    pods: f64,
    /// The left end and the middle of the reason why Pods fail.
    trouble: (f64, f64),
    height: f64,
}

fn draw_lane(plan: &Plan, lane: &Lane, now: &ReplicaSetView) -> Block {
    let places = places(plan, lane);
    let mut elements = name(plan, lane, places.name);
    if plan.has_names_above || plan.cells.size == Size::None || lane.places == 0 {
        elements.push(sum(plan, now, places.name));
    }
    elements.extend(match plan.cells.size {
        Size::Large | Size::Medium => Some(pods(plan, lane, now, places.pods)),
        Size::Small => Some(tiles(plan, lane, now, places.pods)),
        Size::None => None,
    });
    if lane.has_trouble {
        let (x, middle) = places.trouble;
        let area = Area { x, y: middle - 9.0, width: plan.width - x, height: 18.0 };
        let text = now.trouble.as_ref().map(|trouble| SMALL_STRONG.fit(trouble, plan.width - MARGIN - x));
        let text = text.map(|text| SMALL_STRONG.draw_in("fault", 0.0, 13.0, &text));
        elements.push(Element::changing(area).with_all(text));
    }
    Block { height: places.height, elements }
}

fn places(plan: &Plan, lane: &Lane) -> Places {
    let cells = plan.cells;
    let rows = cells.rows(lane.places);
    let height = if rows == 0 { 0.0 } else { (rows - 1) as f64 * cells.pitch + cells.side };
    let top = if plan.has_names_above { PADDING + LINE } else { PADDING + ((LINE - height) / 2.0).max(0.0) };
    let first_row = if rows > 1 { cells.side.max(LINE) } else { height.max(LINE) };
    let name = PADDING + if plan.has_names_above { LINE / 2.0 - 3.0 } else { first_row / 2.0 };
    let bottom = if plan.has_names_above { top + height } else { PADDING + height.max(LINE) };
    // After the last Pod, or below it if there is no room.
    let after = cells.left + lane.places.saturating_sub(rows.saturating_sub(1) * cells.columns) as f64 * cells.pitch + 6.0;
    let width = lane.replica_set.trouble.as_ref().map_or(0.0, |trouble| SMALL_STRONG.width(trouble));
    let has_room = after + width <= plan.width - MARGIN;
    let trouble = if has_room { (after, top + height - cells.side / 2.0) } else { (cells.left, bottom + 12.0) };
    let below = if lane.has_trouble && !has_room { 20.0 } else { 0.0 };
    Places { name, pods: top, trouble, height: bottom + below + PADDING }
}

/// Draws the short name on its colour. Beside it stands the version if that is not the name, or else whether it is new or old.
fn name(plan: &Plan, lane: &Lane, middle: f64) -> Vec<Element> {
    let rs = &lane.replica_set;
    let room = if plan.has_names_above { plan.width / 2.0 } else { plan.cells.left - 12.0 } - MARGIN;
    if rs.name.is_empty() {
        let text = SMALL_STRONG.fit(&rs.kind.reword(plan.language.word("No ReplicaSet")), room);
        return vec![SMALL_STRONG.draw_in("soft", MARGIN, middle + 4.0, &text)];
    }
    let tag = SMALL_STRONG.fit(&rs.tag, room - 12.0);
    let width = SMALL_STRONG.width(&tag) + 12.0;
    let background = Element::rect(MARGIN, middle - 9.0, width, 18.0).set("rx", 2.0).class(format!("hue{}", rs.hue));
    let label = SMALL_STRONG.draw_in("sheet mid", MARGIN + width / 2.0, middle + 4.0, &tag);
    let note = match rs.is_new {
        _ if rs.tag != rs.version => rs.version.as_str(),
        true => plan.language.word("new"),
        false => plan.language.word("old"),
    };
    let note = SMALL.fit(note, room - width - 7.0);
    let has_room = plan.has_names_above == plan.is_narrow;
    let note =
        (!note.is_empty() && has_room && plan.lanes.len() > 1).then(|| SMALL.draw_in("faint", MARGIN + width + 7.0, middle + 4.0, &note));
    [background, label].into_iter().chain(note).collect()
}

/// Writes `13 Pods, 8 available`.
fn sum(plan: &Plan, rs: &ReplicaSetView, middle: f64) -> Element {
    let language = plan.language;
    let (pods, available) = (rs.pods.len() as u32 - rs.terminating, rs.count(PodState::Available));
    let count = match pods {
        0 => language.word("0 Pods").to_string(),
        1 => language.word("1 Pod").to_string(),
        _ => language.say("{} Pods", &[&thousands(pods)]),
    };
    let text = match available {
        _ if pods == 0 => count,
        available if available == pods => format!("{count}{}{}", language.word(", "), language.word("all available")),
        _ => format!("{count}{}{}", language.word(", "), language.say("{} available", &[&thousands(available)])),
    };
    let (x, anchor) = if plan.has_names_above { (plan.width - MARGIN, "soft end") } else { (plan.cells.left, "soft") };
    // The left half belongs to the name.
    let room = plan.width - MARGIN - if plan.has_names_above { plan.width / 2.0 } else { plan.cells.left };
    let area = Area { x: 0.0, y: middle - 9.0, width: plan.width, height: 18.0 };
    Element::changing(area).with(SMALL.draw_in(anchor, x, 13.0, &SMALL.fit(&text, room)))
}

/// Returns what is drawn in each place. One place before the terminating Pods has only a line.
fn glyphs(rs: &ReplicaSetView, min_ready_seconds: u32, size: Size) -> Vec<Option<Glyph>> {
    let gap = rs.pods.iter().position(|pod| pod.state == PodState::Terminating).filter(|&index| index > 0);
    let glyph = |pod: &PodView| Some(Glyph::of(pod, min_ready_seconds, size == Size::Large));
    let (counted, terminating) = rs.pods.split_at(gap.unwrap_or(rs.pods.len()));
    counted.iter().map(glyph).chain(gap.map(|_| None)).chain(terminating.iter().map(glyph)).collect()
}

fn pods(plan: &Plan, lane: &Lane, now: &ReplicaSetView, top: f64) -> Element {
    let Cells { size, left, side, pitch, columns } = plan.cells;
    let scale = side / GRID;
    let glyphs = glyphs(now, plan.min_ready_seconds, size);
    let cell = |index: usize| {
        let (column, row) = (index % columns, index / columns);
        let area = Area { x: column as f64 * pitch / scale, y: row as f64 * pitch / scale, width: GRID, height: GRID };
        let drawn = glyphs.get(index).map(|glyph| match glyph {
            None => Element::path("M12 1v22").outlined(1.0).class("rule"),
            Some(glyph) => {
                let shape = Element::reference(&glyph.id());
                if let Some(colour) = glyph.colour() { shape.class(colour) } else { shape }
            }
        });
        Element::changing(area).with_all(drawn)
    };
    // The drawings have a margin, but the first one is in line with the ruler.
    let transform = format!("translate({} {}) scale({scale:.3})", number(left - INSET * scale), number(top));
    Element::new("g").set("transform", transform).class(format!("hue{}", lane.replica_set.hue)).with_all((0..lane.places).map(cell))
}

/// Draws very many Pods. Consecutive ones in the same state are one shape that is filled with tiles.
fn tiles(plan: &Plan, lane: &Lane, now: &ReplicaSetView, top: f64) -> Element {
    let cells = plan.cells;
    let glyphs = glyphs(now, 0, cells.size);
    let state = |glyph: &Option<Glyph>| glyph.map(Glyph::state);
    let mut runs: Vec<Element> = Vec::new();
    let mut from = 0;
    while from < glyphs.len() {
        let length = glyphs[from..].iter().take_while(|glyph| state(glyph) == state(&glyphs[from])).count();
        if let Some(state) = state(&glyphs[from]) {
            let fill = format!("url(#{})", tile_id(state, lane.replica_set.hue));
            runs.push(Element::path(outline(cells.columns, from, from + length)).set("fill", fill));
        }
        from += length;
    }
    let area = Area { x: cells.left, y: top, width: plan.width - cells.left, height: cells.rows(lane.places) as f64 * TILE_PITCH };
    Element::changing(area).with_all(runs)
}

/// Returns the outline of the places `from..to`. It consists of at most three rectangles.
fn outline(columns: usize, from: usize, to: usize) -> String {
    let (mut path, mut place) = (String::new(), from);
    while place < to {
        let (row, column, whole) = (place / columns, place % columns, (to - place) / columns);
        // Either a block of whole rows, or the rest of this row.
        let (wide, high) = if column == 0 && whole > 0 { (columns, whole) } else { ((columns - column).min(to - place), 1) };
        let extent = |count: usize| count as f64 * TILE_PITCH - TILE_PITCH + TILE;
        let (x, y, width) = (column as f64 * TILE_PITCH, row as f64 * TILE_PITCH, extent(wide));
        // Writing to a String cannot fail.
        let _ = write!(path, "M{x} {y}h{width}v{}h-{width}z", extent(high));
        place += wide * high;
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outline_has_at_most_three_rectangles() {
        assert_eq!(outline(5, 3, 17).matches('M').count(), 3);
        assert_eq!(outline(5, 0, 3), "M0 0h30v9h-30z");
    }
}
