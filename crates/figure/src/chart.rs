//! The chart: Pods by ReplicaSet over time, with the bounds of the rollout. What is still to come is pale.

use crate::canvas::{Canvas, area, runs, steps};
use crate::element::{Area, Element, number};
use crate::glyphs::pattern;
use crate::picture::Block;
use crate::plan::{MARGIN, Plan, Span};
use crate::text::{AXIS, AXIS_STRONG};
use rollscope_playground::chart::Chart;
use rollscope_playground::time_axis::{Quiet, TimeAxis};
use rollscope_playground::view::{SimTime, clock, duration, thousands};
use rollscope_words::Language;
use std::time::Duration;

const TOP: f64 = 16.0;
const HEIGHT: f64 = 84.0;
const BOTTOM: f64 = TOP + HEIGHT;
/// How far the present, and the time to come, reach above the highest number.
const OVERHANG: f64 = 8.0;
/// The height of the hatching on the forbidden side of a bound.
const HATCHING: f64 = 5.0;
/// The least distance between times on the axis, and between lines of labels.
const TIME_DISTANCE: f64 = 62.0;
const LINE: f64 = 13.0;

/// Returns `None` if there is nothing to draw.
pub(crate) fn chart(plan: &Plan, chart: &Chart, axis: &TimeAxis, now: SimTime) -> Option<Block> {
    if chart.times.is_empty() {
        return None;
    }
    let reading = chart.at(now.millis().max(chart.times[0])).unwrap_or_default();
    let maximum = reading.ceiling.map(|at| (at, plan.language.say("max {}", &[&thousands(at.max(0) as u32)])));
    let minimum = reading.floor.map(|at| (at, plan.language.say("min {}", &[&thousands(at.max(0) as u32)])));
    let labels: Vec<(i32, String)> = maximum.into_iter().chain(minimum).collect();
    let gutter = labels.iter().map(|(_, label)| AXIS_STRONG.width(label)).fold(0.0, f64::max) + 8.0;
    let left = plan.track.from.max(MARGIN + gutter);
    let canvas = Canvas::new(chart, axis, Span { from: left, width: plan.width - MARGIN - left }, TOP, HEIGHT);
    let mut elements = curves(&canvas, plan.language, now);
    elements.extend(bound_labels(&canvas, &labels));
    elements.extend(times(&canvas, now));
    elements.extend([playhead(&canvas, now), flag(&canvas, now)]);
    Some(Block { height: BOTTOM + 30.0, elements })
}

/// Draws the chart without labels, as the background of a slider.
pub(crate) fn strip(chart: &Chart, axis: &TimeAxis, language: Language, now: SimTime, (width, height): (f64, f64)) -> Vec<Element> {
    let canvas = Canvas::new(chart, axis, Span { from: 0.0, width }, OVERHANG, height - OVERHANG);
    curves(&canvas, language, now).into_iter().chain([playhead(&canvas, now)]).collect()
}

fn curves(canvas: &Canvas<'_>, language: Language, now: SimTime) -> Vec<Element> {
    let mut elements = areas(canvas);
    elements.push(future(canvas, now));
    elements.extend(lines(canvas));
    elements.extend(canvas.axis.quiet.iter().filter(|quiet| quiet.is_folded).flat_map(|quiet| fold(canvas, language, *quiet)));
    elements
}

/// Draws the Pods of each ReplicaSet, stacked with the newest one at the bottom.
pub(crate) fn areas(canvas: &Canvas<'_>) -> Vec<Element> {
    let mut low = vec![0; canvas.chart.times.len()];
    let mut elements = Vec::new();
    for (index, band) in canvas.chart.bands.iter().enumerate() {
        let top: Vec<i32> = low.iter().zip(&band.pods).map(|(low, pods)| low + pods).collect();
        let levels = canvas.levels(|row| (low[row], top[row]));
        let drawn = || runs(&levels, |(low, top)| low < top);
        let fill: String = drawn().map(|run| area(run, |(_, top)| canvas.y(*top), |(low, _)| canvas.y(*low))).collect();
        let edge: String = drawn().map(|run| steps(run, |(_, top)| canvas.y(*top))).collect();
        low = top;
        if fill.is_empty() {
            continue;
        }
        let id = format!("{}-{index}", canvas.name);
        let tint = Element::new("g").set("fill-opacity", ".34").with(Element::path(fill).set("id", id.as_str()));
        let texture = texture(band.hue).map(|_| Element::reference(&id).set("fill", format!("url(#texture-{})", band.hue)));
        let group = Element::new("g").class(format!("hue{}", band.hue)).with(tint).with_all(texture);
        elements.push(group.with(Element::path(edge).outlined(1.5)));
    }
    elements
}

/// Returns the texture of a ReplicaSet, which tells it apart without colours: dots, rising hatch, plain, falling hatch, grid.
pub(crate) fn texture(hue: u8) -> Option<Element> {
    let (side, shape) = match hue {
        1 => (6.0, Element::new("circle").set("cx", 2.0).set("cy", 2.0).set("r", 1.0)),
        2 => (8.0, Element::path("M-1 1 1-1M0 8 8 0M7 9 9 7").outlined(1.0)),
        4 => (8.0, Element::path("M-1 7 1 9M0 0 8 8M7-1 9 1").outlined(1.0)),
        5 => (8.0, Element::path("M4 0v8M0 4h8").outlined(1.0)),
        _ => return None,
    };
    let pattern = pattern(&format!("texture-{hue}"), side).class(format!("hue{hue}"));
    Some(pattern.with(shape.set("opacity", ".6")))
}

/// Pales what is still to come.
fn future(canvas: &Canvas<'_>, now: SimTime) -> Element {
    let (Span { from, width }, height) = (canvas.room, canvas.height + OVERHANG);
    let veil = Element::new("rect").set("width", width).set("height", height).class("sheet").set("opacity", ".55");
    // Clip the veil at the edge of the chart.
    let clip = Element::new("svg").set("x", from).set("y", canvas.top - OVERHANG).set("width", width).set("height", height);
    clip.with(Element::group_at(canvas.x(now.millis()) - from, 0.0).with(veil))
}

/// Draws the available Pods as a line, and the bounds with hatching on their forbidden side.
pub(crate) fn lines(canvas: &Canvas<'_>) -> Vec<Element> {
    let column = |figures: &[i32]| canvas.levels(|row| figures[row]);
    let available = steps(&column(&canvas.chart.available), |pods| canvas.y(*pods));
    let halo = Element::path(available.as_str()).outlined(5.0).class("sheet");
    let bound = |figures: &[i32], hatching_from: f64| {
        let levels = column(figures);
        let drawn: Vec<_> = runs(&levels, |bound| *bound >= 0).collect();
        let hatching = drawn.iter().flat_map(|run| run.iter()).map(|level| {
            let (width, y) = (level.to - level.from, canvas.y(level.value) + hatching_from);
            format!("M{} {}h{width}v{HATCHING}h-{width}z", number(level.from), number(y))
        });
        let hatching = Element::path(hatching.collect::<String>()).set("fill", "url(#hatching)").set("opacity", ".7");
        let line = Element::path(drawn.iter().map(|run| steps(run, |bound| canvas.y(*bound))).collect::<String>());
        (!drawn.is_empty()).then(|| [hatching, line.outlined(1.5).set("stroke-dasharray", "7 4")])
    };
    let bounds = [bound(&canvas.chart.ceiling, -HATCHING), bound(&canvas.chart.floor, 0.0)].into_iter().flatten().flatten();
    [halo, Element::path(available).outlined(2.0)].into_iter().chain(bounds).collect()
}

/// Draws a long time in which nothing happens as a gap, with its length if there is room.
pub(crate) fn fold(canvas: &Canvas<'_>, language: Language, quiet: Quiet) -> Vec<Element> {
    let (from, to) = (canvas.x(quiet.from), canvas.x(quiet.to));
    let (top, bottom) = (canvas.top - OVERHANG, canvas.top + canvas.height);
    let gap = Element::rect(from, top, to - from, bottom + 1.0 - top).class("sheet");
    let edges = Element::path(format!("M{from} {top}V{bottom}M{to} {top}V{bottom}"));
    let length = duration(Duration::from_millis(quiet.length()), language);
    let label = (AXIS_STRONG.width(&length) < to - from - 6.0)
        .then(|| AXIS_STRONG.draw_in("soft mid", (from + to) / 2.0, canvas.top + canvas.height / 2.0 + 4.0, &length));
    [gap, edges.outlined(1.0).set("stroke-dasharray", "3 3").class("faint")].into_iter().chain(label).collect()
}

/// Writes the bounds beside their lines, and 0. `labels` are in order of height.
fn bound_labels(canvas: &Canvas<'_>, labels: &[(i32, String)]) -> Vec<Element> {
    let x = canvas.room.from - 8.0;
    let mut lowest = BOTTOM - labels.len() as f64 * LINE;
    // Without bounds, the highest number shows the scale.
    let top = labels.is_empty().then(|| AXIS.draw_in("faint end", x, canvas.y(canvas.most) + 4.0, &thousands(canvas.most as u32)));
    let zero = labels.iter().all(|(at, _)| *at > 0).then(|| AXIS.draw_in("faint end", x, BOTTOM + 4.0, "0"));
    let mut elements: Vec<Element> = top.into_iter().chain(zero).collect();
    let mut above = f64::NEG_INFINITY;
    for (at, label) in labels {
        lowest += LINE;
        let y = canvas.y(*at).max(above + LINE).min(lowest - LINE + 2.0);
        elements.push(AXIS_STRONG.draw_in("ink end", x, y + 4.0, label));
        above = y;
    }
    elements
}

/// Writes round times below the chart, except where the clock or folded time is.
pub(crate) fn times(canvas: &Canvas<'_>, now: SimTime) -> Vec<Element> {
    let steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600];
    let folds = || canvas.axis.quiet.iter().filter(|quiet| quiet.is_folded);
    let (start, end) = (canvas.axis.start() / 1_000, canvas.axis.end() / 1_000);
    let visible = end - start - folds().map(|quiet| quiet.length() / 1_000).sum::<u64>();
    let most = (canvas.room.width / TIME_DISTANCE) as u64;
    let step = steps.into_iter().find(|step| visible <= step * most).unwrap_or(7_200);
    let draw = |index: u64| {
        let at = SimTime::from_millis(index * step * 1_000);
        let (x, text) = (canvas.x(at.millis()), clock(at));
        let width = AXIS.width(&text).ceil();
        let (left, right) = (x - width / 2.0, x + width / 2.0);
        let is_inside = left >= canvas.room.from - 8.0 && right <= canvas.room.end() + 8.0;
        let touches_fold = folds().any(|fold| right > canvas.x(fold.from) && left < canvas.x(fold.to));
        let is_covered = (x - canvas.x(now.millis())).abs() < (width + flag_width(canvas)) / 2.0 + 4.0;
        let label = (!is_covered).then(|| AXIS.draw_in("faint mid", width / 2.0, 11.0, &text));
        let area = Area { x: left, y: canvas.top + canvas.height + 6.0, width, height: 15.0 };
        (is_inside && !touches_fold).then(|| Element::changing(area).with_all(label))
    };
    (start.div_ceil(step)..=end / step).filter_map(draw).collect()
}

/// The width of the clock, which does not change while time runs.
fn flag_width(canvas: &Canvas<'_>) -> f64 {
    AXIS_STRONG.width(&clock(SimTime::from_millis(canvas.axis.end()))) + 12.0
}

/// Draws the present as a line.
pub(crate) fn playhead(canvas: &Canvas<'_>, now: SimTime) -> Element {
    let line = Element::rect(-1.0, 0.0, 2.0, canvas.height + OVERHANG + 4.0);
    Element::group_at(canvas.x(now.millis()), canvas.top - OVERHANG).with(line)
}

/// Writes the present time below its line.
pub(crate) fn flag(canvas: &Canvas<'_>, now: SimTime) -> Element {
    let (x, width) = (canvas.x(now.millis()), flag_width(canvas));
    let middle = x.clamp(canvas.room.from + width / 2.0, (canvas.room.end() - width / 2.0).max(canvas.room.from + width / 2.0));
    let time = AXIS_STRONG.draw_in("sheet mid", width / 2.0, 12.5, &clock(now));
    let time = Element::changing(Area { x: 0.0, y: 0.0, width, height: 17.0 }).with(time);
    let flag =
        Element::group_at(middle - width / 2.0, canvas.top + canvas.height + 4.0).with(Element::rect(0.0, 0.0, width, 17.0).set("rx", 2.0));
    flag.with(time)
}
