//! The chart of one run in a comparison. The time after its completion is pale.

use crate::canvas::{Canvas, area, runs};
use crate::chart::{areas, fold, lines};
use crate::element::Element;
use crate::glyphs::pattern;
use crate::text::{AXIS, AXIS_STRONG, SMALL_STRONG};
use rollscope_playground::compare::{Run, takes_text};
use rollscope_playground::view::thousands;
use rollscope_words::Language;

/// The least distance between two labels, and the height of the mark at the end.
const LINE: f64 = 12.0;
const MARK: f64 = 20.0;

pub(super) fn plot(canvas: &Canvas<'_>, run: &Run, language: Language) -> Vec<Element> {
    let mut elements = areas(canvas);
    let levels = canvas.levels(|row| (run.chart.pods[row], run.chart.pods[row] + run.chart.terminating[row]));
    let leaving = runs(&levels, |(low, top)| low < top).map(|run| area(run, |(_, top)| canvas.y(*top), |(low, _)| canvas.y(*low)));
    elements.push(Element::path(leaving.collect::<String>()).set("fill", "url(#terminating)"));
    let end = run.measured.completed_at.map(|at| canvas.x(at.millis()));
    let veil = |x: f64| Element::rect(x, canvas.top - 1.0, canvas.room.end() - x, canvas.height + 2.0).class("sheet").set("opacity", ".55");
    elements.extend(end.map(veil));
    elements.extend(lines(canvas));
    elements.extend(canvas.axis.quiet.iter().filter(|quiet| quiet.is_folded).flat_map(|quiet| fold(canvas, language, *quiet)));
    elements.extend(numbers(canvas, run));
    elements.extend(versions(canvas, run));
    elements.push(mark(canvas, run, end, language));
    elements
}

/// Hatching that falls, unlike that of a bound.
pub(super) fn leaving_pattern() -> Element {
    pattern("terminating", 5.0).class("soft").with(Element::path("M-1 4 1 6M0 0 5 5M4-1 6 1").outlined(1.0))
}

/// Writes the ceiling, the floor and 0 beside their lines. Without bounds, the number of Pods shows the scale.
fn numbers(canvas: &Canvas<'_>, run: &Run) -> Vec<Element> {
    let last = run.chart.at(u64::MAX).unwrap_or_default();
    let mut counts: Vec<i32> = [last.ceiling.or(Some(last.pods)), last.floor].into_iter().flatten().filter(|count| *count > 0).collect();
    counts.dedup();
    let (x, bottom, mut above) = (canvas.room.from - 6.0, canvas.top + canvas.height, f64::NEG_INFINITY);
    let mut elements = Vec::new();
    for (index, &count) in counts.iter().enumerate() {
        // Two labels that would touch each other move apart evenly.
        let below = counts.get(index + 1).map_or(f64::INFINITY, |&next| canvas.y(next));
        above = canvas.y(count).min((canvas.y(count) + below - LINE) / 2.0).max(above + LINE).max(canvas.top - 2.0);
        elements.push(AXIS_STRONG.draw_in("ink end", x, above + 4.0, &thousands(count as u32)));
    }
    elements.extend((above + LINE <= bottom).then(|| AXIS.draw_in("faint end", x, bottom + 4.0, "0")));
    elements
}

/// Names the ReplicaSet with which the axis begins, and the one with which it ends, where they have room.
fn versions(canvas: &Canvas<'_>, run: &Run) -> Vec<Element> {
    let ends = [(canvas.axis.start(), canvas.room.from + 6.0, "start"), (canvas.axis.end(), canvas.room.end() - 6.0, "end")];
    let label = |(millis, x, side): (u64, f64, &str)| {
        let reading = run.chart.at(millis)?;
        let [(tag, hue, pods)] = &reading.replica_sets[..] else { return None };
        let (y, has_room) = (canvas.y(reading.floor.unwrap_or(*pods).min(*pods)) + 19.0, AXIS_STRONG.width(tag) < canvas.room.width / 8.0);
        let class = if side == "end" { format!("hue{hue} end") } else { format!("hue{hue}") };
        (has_room && y < canvas.top + canvas.height - MARK - 4.0).then(|| AXIS_STRONG.draw_in(&class, x, y, tag))
    };
    ends.into_iter().filter_map(label).collect()
}

/// Says how long the run takes at the place where it completes, or at the end that it does not.
fn mark(canvas: &Canvas<'_>, run: &Run, end: Option<f64>, language: Language) -> Element {
    let text = takes_text(&run.measured).unwrap_or_else(|| language.word("does not complete").to_string());
    let width = (SMALL_STRONG.width(&text) + if end.is_some() { 28.0 } else { 8.0 }).ceil();
    let x = end.unwrap_or(canvas.room.end());
    let left = if x + width <= canvas.room.end() { x } else { x - width };
    let group = Element::group_at(left, canvas.top + canvas.height - MARK - 3.0).with(Element::rect(0.0, 0.0, width, MARK).class("sheet"));
    if end.is_none() {
        return group.with(SMALL_STRONG.draw_in("fault mid", width / 2.0, 14.0, &text));
    }
    let tick = Element::path("M7 10.5l3 3 6-7").outlined(1.8);
    group.with(Element::rect(x - left - 1.0, 0.0, 2.0, MARK)).with(tick).with(SMALL_STRONG.draw(21.0, 14.0, &text))
}
