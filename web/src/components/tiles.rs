//! Very many Pods as one drawing. Consecutive Pods in the same state are one shape that is filled with tiles, so that a thousand Pods need
//! only a few elements. The Pod under the pointer is computed from its position.

use super::cell::Size;
use super::fit::pitch;
use crate::browser::room::Room;
use rollscope_figure::glyphs::{self, TILE as SIDE, TILE_PITCH as PITCH};
use rollscope_playground::view::{PodState, PodView};
use std::collections::BTreeSet;
use std::fmt::Write;
use yew::prelude::*;

/// Places in rows. One place before the terminating Pods is empty.
#[derive(Clone, Copy)]
pub(crate) struct Grid {
    columns: usize,
    /// The index of the first Pod after the empty place.
    gap: usize,
    pods: usize,
}

impl Grid {
    pub(crate) fn of(pods: &[PodView], columns: usize) -> Grid {
        let gap = pods.iter().position(|pod| pod.state == PodState::Terminating).filter(|&index| index > 0);
        Grid { columns: columns.min(pods.len() + 1).max(1), gap: gap.unwrap_or(usize::MAX), pods: pods.len() }
    }

    fn place(self, index: usize) -> usize {
        index + usize::from(index >= self.gap)
    }

    fn rows(self) -> usize {
        self.pods.checked_sub(1).map_or(0, |last| self.place(last) / self.columns + 1)
    }

    /// Finds the Pod at a position in pixels.
    pub(crate) fn pod_at(self, x: f64, y: f64, room: Room) -> Option<usize> {
        let (side, gap) = pitch(Size::Small, room);
        let (column, row) = ((x / (side + gap)) as usize, (y / (side + gap)) as usize);
        let place = row * self.columns + column.min(self.columns - 1);
        let index = if place > self.gap { place - 1 } else { place };
        (index < self.pods && self.place(index) == place).then_some(index)
    }

    /// Returns the left edge and the bottom of a Pod's tile, in pixels.
    pub(crate) fn position_of(self, index: usize, room: Room) -> (f64, f64) {
        let (side, gap) = pitch(Size::Small, room);
        let place = self.place(index);
        ((place % self.columns) as f64 * (side + gap), (place / self.columns) as f64 * (side + gap) + side)
    }

    /// Adds the outline of the Pods `from..to` to a path. It consists of at most three rectangles.
    fn outline(self, path: &mut String, from: usize, to: usize, margin: f64) {
        let (mut place, end) = (self.place(from), self.place(to - 1) + 1);
        while place < end {
            let (row, column) = (place / self.columns, place % self.columns);
            let whole = (end - place) / self.columns;
            // Either a block of whole rows, or the rest of this row.
            let (wide, high) = if column == 0 && whole > 0 { (self.columns, whole) } else { ((self.columns - column).min(end - place), 1) };
            let (x, y) = (column as f64 * PITCH - margin, row as f64 * PITCH - margin);
            let (width, height) = (wide as f64 * PITCH - PITCH + SIDE + 2.0 * margin, high as f64 * PITCH - PITCH + SIDE + 2.0 * margin);
            // Writing to a String cannot fail.
            let _ = write!(path, "M{x} {y}h{width}v{height}h-{width}z");
            place += wide * high;
        }
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Marks<'a> {
    /// The state whose Pods are marked.
    pub marked: Option<PodState>,
    /// Names of the Pods that the aimed failure would hit.
    pub aimed: &'a BTreeSet<String>,
    /// The index of the Pod under the keyboard's cursor.
    pub cursor: Option<usize>,
}

pub(crate) fn draw_tiles(pods: &[PodView], grid: Grid, hue: u8, marks: Marks<'_>, room: Room) -> Html {
    let scale = room.rem / 16.0;
    let (width, height) = (grid.columns as f64 * PITCH, grid.rows() as f64 * PITCH);
    let runs = runs(pods, |pod| pod.state).into_iter().map(|(from, to)| {
        let state = pods[from].state;
        let tile = format!("url(#{})", glyphs::tile_id(state, hue));
        let mut path = String::new();
        grid.outline(&mut path, from, to, 0.0);
        let dim = marks.marked.is_some_and(|marked| marked != state).then_some("dim");
        html! { <path key={glyphs::name(state)} class={classes!(dim)} fill={tile} d={path} data-state={glyphs::name(state)} data-count={(to - from).to_string()} /> }
    });
    let ring = |class: &'static str, is_in: &dyn Fn(&PodView) -> bool| {
        let mut path = String::new();
        for (from, to) in self::runs(pods, is_in).into_iter().filter(|&(from, _)| is_in(&pods[from])) {
            grid.outline(&mut path, from, to, 0.75);
        }
        if path.is_empty() {
            Html::default()
        } else {
            html! { <path key={class} {class} d={path} /> }
        }
    };
    let cursor = marks.cursor.map(|at| {
        let mut path = String::new();
        grid.outline(&mut path, at, at + 1, 1.5);
        html! { <path key="cursor" class="current" d={path} /> }
    });
    html! {
        <svg class="tiles" width={(width * scale).to_string()} height={(height * scale).to_string()} viewBox={format!("0 0 {width} {height}")} aria-hidden="true">
            { for runs }
            { ring("explained", &|pod| pod.chosen) }
            { ring("aimed", &|pod| marks.aimed.contains(pod.name.as_str())) }
            { for cursor }
        </svg>
    }
}

/// Splits Pods into runs with the same `property`. A run is the index of its first Pod and that after its last.
fn runs<T: PartialEq>(pods: &[PodView], property: impl Fn(&PodView) -> T) -> Vec<(usize, usize)> {
    let mut runs: Vec<(usize, usize)> = Vec::new();
    for (index, pod) in pods.iter().enumerate() {
        match runs.last_mut() {
            Some((from, to)) if property(&pods[*from]) == property(pod) => *to = index + 1,
            _ => runs.push((index, index + 1)),
        }
    }
    runs
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pods(states: &[(PodState, usize)]) -> Vec<PodView> {
        let pod = |&(state, count): &(PodState, usize)| vec![PodView { state, ..PodView::default() }; count];
        states.iter().flat_map(pod).collect()
    }

    #[test]
    fn an_outline_has_at_most_three_rectangles() {
        let pods = pods(&[(PodState::Available, 3), (PodState::Starting, 14)]);
        let grid = Grid::of(&pods, 5);
        let mut path = String::new();
        grid.outline(&mut path, 3, 17, 0.0);
        assert_eq!(path.matches('M').count(), 3);
        assert_eq!(runs(&pods, |pod| pod.state), [(0, 3), (3, 17)]);
        assert_eq!(grid.rows(), 4);
    }

    #[test]
    fn every_pod_is_found_at_its_position() {
        let pods = pods(&[(PodState::Available, 7), (PodState::Terminating, 4)]);
        let (grid, room) = (Grid::of(&pods, 5), Room::default());
        for index in 0..pods.len() {
            let (x, bottom) = grid.position_of(index, room);
            assert_eq!(grid.pod_at(x + 4.0, bottom - 4.0, room), Some(index));
        }
        // The empty place before the terminating Pods.
        assert_eq!(grid.pod_at(2.0 * 10.5 + 4.0, 14.0, room), None);
    }
}
