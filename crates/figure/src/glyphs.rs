//! Drawings of Pods. Each state has a shape of its own, so that it is recognised without colours. Only available Pods are solid.
//!
//! The page draws its Pods and its legend from this file, too.

use crate::element::Element;
use crate::style::{COLOURS, Colour};
use crate::text::Font;
use rollscope_playground::view::{PodState, PodView};
use rollscope_words::Language;

/// The side of the square in which a Pod is drawn.
pub(crate) const GRID: f64 = 24.0;
/// The margin of an available Pod in this square.
pub(crate) const INSET: f64 = 2.0;
/// The side of a tile, and the distance from tile to tile.
pub const TILE: f64 = 9.0;
pub const TILE_PITCH: f64 = 10.5;
const NUMBER: Font = Font { size: 12.0, is_strong: true, class: "ink s12 b mid" };
const LONG_NUMBER: Font = Font { size: 8.0, is_strong: true, class: "ink s8 b mid" };

/// The order of a legend: the most frequent states come first.
pub const LEGEND: [PodState; PodState::ALL.len()] = [
    PodState::Available,
    PodState::Ready,
    PodState::Starting,
    PodState::Terminating,
    PodState::Pending,
    PodState::Blocked,
    PodState::CrashLoop,
    PodState::PullFails,
    PodState::Unknown,
];

/// Explains the number in a Pod that is ready.
pub fn countdown_words(counts_late: bool, language: Language) -> &'static str {
    match counts_late {
        true => language.word("(number = rest of minReadySeconds)"),
        false => language.word("(number = seconds until available)"),
    }
}

/// How a Pod is drawn. Equal Pods share one drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Glyph {
    State(PodState),
    /// A ready Pod with the seconds that are left of minReadySeconds.
    Countdown {
        left: u32,
        of: u32,
        has_number: bool,
    },
}

impl Glyph {
    pub(crate) fn of(pod: &PodView, min_ready_seconds: u32, has_number: bool) -> Glyph {
        match pod.seconds_left {
            Some(left) => Glyph::Countdown { left, of: min_ready_seconds.max(left).max(1), has_number },
            None => Glyph::State(pod.state),
        }
    }

    pub(crate) fn id(self) -> String {
        match self {
            Glyph::State(state) => name(state).to_string(),
            Glyph::Countdown { left, .. } => format!("ready-{left}"),
        }
    }

    pub(crate) fn state(self) -> PodState {
        match self {
            Glyph::State(state) => state,
            Glyph::Countdown { .. } => PodState::Ready,
        }
    }

    /// The class of its colour. `None` stands for the colour of the ReplicaSet.
    pub(crate) fn colour(self) -> Option<&'static str> {
        colour(self.state()).map(|colour| colour.class)
    }

    /// Returns the drawing, which `Element::reference` shows.
    pub(crate) fn definition(self) -> Element {
        let group = Element::new("g").set("id", self.id());
        match self {
            Glyph::State(state) => group.with_all(shapes(state)),
            Glyph::Countdown { left, of, has_number } => group.with_all(countdown(left, of, has_number)),
        }
    }
}

/// Returns the name of a state in ids and attributes.
pub fn name(state: PodState) -> &'static str {
    match state {
        PodState::Available => "available",
        PodState::Ready => "ready",
        PodState::Starting => "starting",
        PodState::Pending => "pending",
        PodState::Blocked => "blocked",
        PodState::CrashLoop => "crash",
        PodState::PullFails => "pull",
        PodState::Unknown => "lost",
        PodState::Terminating => "terminating",
    }
}

/// Returns `None` for a state that has the colour of the ReplicaSet.
pub fn colour(state: PodState) -> Option<&'static Colour> {
    let class = match state {
        PodState::Pending | PodState::Unknown => "faint",
        _ if state.is_trouble() => "fault",
        _ => return None,
    };
    COLOURS.iter().find(|colour| colour.class == class)
}

/// Returns the drawings for an HTML page, to be inserted once: a symbol such as `g-ready` for each state, and the patterns of `tile_id`.
pub fn sprite() -> String {
    let mut definitions = Element::new("defs");
    for state in PodState::ALL {
        let symbol = Element::new("symbol").set("id", format!("g-{}", name(state))).set("viewBox", "0 0 24 24");
        definitions = definitions.with(symbol.set("fill", "currentColor").with_all(shapes(state)));
        for hue in 1..=if colour(state).is_some() { 1 } else { 5 } {
            let (class, token) = (format!("hue-{hue}"), colour(state).map_or("hue", |colour| colour.token));
            let tile = pattern(&tile_id(state, hue), TILE_PITCH).class(class).set("style", format!("color:var(--{token})"));
            definitions = definitions.with(tile.set("fill", "currentColor").with_all(tile_shapes(state)));
        }
    }
    // The page does not have the style sheet of a drawing.
    let definitions = definitions.to_string().replace(r#"class="line""#, r#"fill="none" stroke="currentColor""#);
    format!(r#"<svg width="0" height="0" style="position:absolute" aria-hidden="true">{definitions}</svg>"#)
}

fn square() -> Element {
    Element::rect(3.0, 3.0, 18.0, 18.0).set("rx", 2.5).outlined(2.0)
}

fn dot(x: f64, y: f64, radius: f64) -> Element {
    Element::new("circle").set("cx", x).set("cy", y).set("r", radius)
}

fn line(d: &str, width: f64) -> Element {
    Element::path(d).outlined(width).set("stroke-linecap", "round").set("stroke-linejoin", "round")
}

fn shapes(state: PodState) -> Vec<Element> {
    match state {
        PodState::Available => vec![Element::rect(2.0, 2.0, 20.0, 20.0).set("rx", 3.0)],
        PodState::Ready => vec![square(), Element::rect(3.0, 12.0, 18.0, 9.0).set("rx", 2.0)],
        PodState::Starting => vec![square(), dot(12.0, 12.0, 3.0)],
        PodState::Pending => vec![square().set("stroke-dasharray", "4 3.2").set("stroke-dashoffset", "2")],
        PodState::Terminating => vec![
            line("M5 5 19 19M19 5 5 19", 2.4),
            Element::rect(2.0, 2.0, 20.0, 20.0).set("rx", 3.0).outlined(1.0).set("stroke-dasharray", "1.5 2.5"),
        ],
        PodState::Blocked => vec![line("M8 2.5h8L21.5 8v8L16 21.5H8L2.5 16V8Z", 2.0), line("M7.5 12h9", 3.0)],
        PodState::CrashLoop => vec![line("M12 1.5 22.5 12 12 22.5 1.5 12Z", 2.0), line("M12 7v6", 2.6), dot(12.0, 16.6, 1.5)],
        PodState::PullFails => vec![line("M2.5 4h19L12 21.5Z", 2.0), line("M9.5 8l5 5M14.5 8l-5 5", 1.8)],
        PodState::Unknown => vec![
            Element::rect(3.0, 3.0, 18.0, 18.0)
                .set("rx", 9.0)
                .outlined(2.0)
                .set("stroke-dasharray", "1 3.2")
                .set("stroke-linecap", "round"),
            line("M9.2 9.6c0-3.6 5.6-3.6 5.6-.2 0 2.2-2.8 2.2-2.8 4.4", 2.0),
            dot(12.0, 17.3, 1.4),
        ],
    }
}

/// A square that fills from below while the seconds run out.
fn countdown(left: u32, of: u32, has_number: bool) -> Vec<Element> {
    let (width, height) = gauge_size(left, of, has_number);
    let gauge = (height > 0.0).then(|| Element::rect(4.0, 20.0 - height, width, height));
    let font = if left > 99 { LONG_NUMBER } else { NUMBER };
    let text = has_number.then(|| font.draw(14.8, 16.4, &left.to_string()));
    [Some(square()), gauge, text].into_iter().flatten().collect()
}

/// Returns the width and height of the gauge when `left` of so many seconds are left. Beside the number, it is narrow.
pub fn gauge_size(left: u32, of: u32, has_number: bool) -> (f64, f64) {
    (if has_number { 5.0 } else { 16.0 }, 16.0 * f64::from(of.saturating_sub(left)) / f64::from(of.max(1)))
}

/// Returns the id of the tiles for a state of a ReplicaSet's Pods.
pub fn tile_id(state: PodState, hue: u8) -> String {
    if colour(state).is_some() { format!("t-{}", name(state)) } else { format!("t-{}-{hue}", name(state)) }
}

/// Returns a pattern that fills areas with tiles.
pub(crate) fn tile_pattern(state: PodState, hue: u8) -> Element {
    let class = colour(state).map_or_else(|| format!("hue{hue}"), |colour| colour.class.to_string());
    pattern(&tile_id(state, hue), TILE_PITCH).class(class).with_all(tile_shapes(state))
}

fn tile_shapes(state: PodState) -> Vec<Element> {
    let outline = || Element::new("rect").set("x", ".75").set("y", ".75").set("width", 7.5).set("height", 7.5).set("rx", 1.0).outlined(1.5);
    match state {
        PodState::Available => vec![Element::rect(0.0, 0.0, TILE, TILE).set("rx", 1.5)],
        PodState::Ready => vec![outline(), Element::path("M1 4.5h7V8H1z")],
        PodState::Starting => vec![outline(), dot(4.5, 4.5, 1.4)],
        PodState::Pending => vec![Element::path("M.75 3V.75H3M6 .75h2.25V3M8.25 6v2.25H6M3 8.25H.75V6").outlined(1.5)],
        PodState::Terminating => vec![line("M1 1l7 7M8 1 1 8", 1.6)],
        PodState::Blocked => vec![line("M1.4 4.5h6.2", 2.8)],
        PodState::CrashLoop => vec![Element::path("M4.5 .6 8.4 4.5 4.5 8.4 .6 4.5Z").outlined(1.6)],
        PodState::PullFails => vec![line("M.9 1.2h7.2L4.5 8Z", 1.6)],
        PodState::Unknown => vec![dot(4.5, 4.5, 3.6).outlined(1.5).set("stroke-dasharray", "2.4 1.4")],
    }
}

/// Returns a square pattern without content.
pub(crate) fn pattern(id: &str, side: f64) -> Element {
    Element::new("pattern").set("id", id).set("width", side).set("height", side).set("patternUnits", "userSpaceOnUse")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_state_has_its_own_shapes_and_a_place_in_the_legend() {
        for (index, state) in PodState::ALL.into_iter().enumerate() {
            assert!(LEGEND.contains(&state), "{state:?}");
            for other in PodState::ALL.into_iter().skip(index + 1) {
                assert!(shapes(state) != shapes(other) && tile_shapes(state) != tile_shapes(other), "{state:?} and {other:?}");
            }
        }
    }

    #[test]
    fn no_shape_has_an_attribute_twice() {
        for shape in PodState::ALL.into_iter().flat_map(|state| [shapes(state), tile_shapes(state)]).flatten() {
            let names: std::collections::BTreeSet<_> = shape.attributes.iter().map(|(name, _)| name).collect();
            assert_eq!(names.len(), shape.attributes.len(), "{shape}");
        }
    }
}
