//! The area of the chart: converts times and numbers of Pods to pixels.

use crate::element::number;
use crate::plan::Span;
use rollscope_playground::chart::Chart;
use rollscope_playground::time_axis::TimeAxis;
use std::fmt::Write;

pub(crate) struct Canvas<'a> {
    pub(crate) chart: &'a Chart,
    pub(crate) axis: &'a TimeAxis,
    pub(crate) room: Span,
    pub(crate) top: f64,
    pub(crate) height: f64,
    /// How many Pods the height stands for.
    pub(crate) most: i32,
    /// Begins the ids of its elements, so that several charts can be in one document.
    pub(crate) name: &'static str,
    /// The first row that is visible.
    first: usize,
}

/// A stretch of time in which a value stays the same, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Level<T> {
    pub(crate) from: f64,
    pub(crate) to: f64,
    pub(crate) value: T,
}

impl<'a> Canvas<'a> {
    pub(crate) fn new(chart: &'a Chart, axis: &'a TimeAxis, room: Span, top: f64, height: f64) -> Canvas<'a> {
        let first = chart.times.partition_point(|&time| time <= axis.start()).saturating_sub(1);
        let columns = [&chart.pods, &chart.ceiling, &chart.available];
        let most = columns.into_iter().filter_map(|column| column.iter().skip(first).copied().max()).max();
        Canvas { chart, axis, room, top, height, most: most.unwrap_or(0).max(3), name: "band", first }
    }

    pub(crate) fn x(&self, millis: u64) -> f64 {
        (self.room.from + self.room.width * self.axis.place(millis) / 100.0).round()
    }

    pub(crate) fn y(&self, pods: i32) -> f64 {
        let height = f64::from(pods) / f64::from(self.most) * self.height;
        ((self.top + self.height - height) * 2.0).round() / 2.0
    }

    /// Returns the levels of a column. Of several values in one pixel, the last one counts.
    pub(crate) fn levels<T: Copy + PartialEq>(&self, value_in: impl Fn(usize) -> T) -> Vec<Level<T>> {
        let mut levels: Vec<Level<T>> = Vec::new();
        for row in self.first..self.chart.times.len() {
            let (from, value) = (self.x(self.chart.times[row]), value_in(row));
            levels.pop_if(|last| last.from >= from);
            if levels.last().is_none_or(|last| last.value != value) {
                if let Some(last) = levels.last_mut() {
                    last.to = from;
                }
                levels.push(Level { from, to: self.room.end(), value });
            }
        }
        levels.retain(|level| level.from < level.to);
        levels
    }
}

/// Splits levels where `is_drawn` is false, and leaves those out.
pub(crate) fn runs<T>(levels: &[Level<T>], is_drawn: impl Fn(&T) -> bool) -> impl Iterator<Item = &[Level<T>]> {
    levels.split(move |level| !is_drawn(&level.value)).filter(|run| !run.is_empty())
}

/// Returns a path along the levels, from the left to the right.
pub(crate) fn steps<T>(levels: &[Level<T>], y: impl Fn(&T) -> f64) -> String {
    let Some(first) = levels.first() else { return String::new() };
    let mut path = format!("M{} {}", number(first.from), number(y(&first.value)));
    for (index, level) in levels.iter().enumerate() {
        if index > 0 {
            // Writing to a String cannot fail.
            let _ = write!(path, "V{}", number(y(&level.value)));
        }
        let _ = write!(path, "H{}", number(level.to));
    }
    path
}

/// Returns the same path, and back along other heights of the levels.
pub(crate) fn area<T>(levels: &[Level<T>], top: impl Fn(&T) -> f64, bottom: impl Fn(&T) -> f64) -> String {
    let mut path = steps(levels, top);
    for level in levels.iter().rev() {
        let _ = write!(path, "V{}H{}", number(bottom(&level.value)), number(level.from));
    }
    path + "z"
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEVELS: [Level<(i32, i32)>; 3] = [
        Level { from: 0.0, to: 5.0, value: (0, 0) },
        Level { from: 5.0, to: 9.0, value: (0, 2) },
        Level { from: 9.0, to: 20.0, value: (1, 4) },
    ];

    #[test]
    fn an_area_leaves_out_empty_levels() {
        let drawn: Vec<_> = runs(&LEVELS, |(low, top)| low < top).collect();
        assert_eq!(drawn, [&LEVELS[1..]]);
        let y = |pods: i32| f64::from(10 - pods);
        assert_eq!(steps(drawn[0], |(_, top)| y(*top)), "M5 8H9V6H20");
        assert_eq!(area(drawn[0], |(_, top)| y(*top), |(low, _)| y(*low)), "M5 8H9V6H20V9H9V10H5z");
    }
}
