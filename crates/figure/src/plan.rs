//! Where everything stands. A plan holds for several moments, so that nothing jumps while time runs.

use crate::glyphs::LEGEND;
use crate::scale::Scale;
use crate::text::{BODY, BODY_STRONG, COUNT, SMALL, SMALL_STRONG};
use crate::verdict::verdict;
use rollscope_playground::view::{DeploymentView, PodState, ReplicaSetView, RowKind, thousands};
use rollscope_words::Language;
use std::collections::BTreeSet;

/// Below this width, numbers stand above their bars instead of beside them, and so do most names.
const NARROW: f64 = 520.0;
pub(crate) const MARGIN: f64 = 16.0;
pub(crate) const GAP: f64 = 12.0;
/// The widest names, in pixels, that stand beside the Pods of a narrow drawing.
const SHORT_NAMES: f64 = 60.0;
/// The most ReplicaSets whose Pods are drawn.
const MOST_LANES: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Plan {
    pub(crate) width: f64,
    pub(crate) is_narrow: bool,
    /// Height is scarce, so Pods are smaller.
    pub(crate) is_low: bool,
    /// Names stand above their Pods instead of beside them.
    pub(crate) has_names_above: bool,
    pub(crate) language: Language,
    pub(crate) scale: Scale,
    /// The ruler's bars. The Pods begin at the same place.
    pub(crate) track: Span,
    /// The left edge of the comparisons with the bounds.
    pub(crate) verdicts: f64,
    pub(crate) cells: Cells,
    /// The rows that any moment has.
    pub(crate) rows: BTreeSet<RowKind>,
    pub(crate) lanes: Vec<Lane>,
    /// The number of ReplicaSets with Pods for which there is no lane.
    pub(crate) hidden_lanes: usize,
    /// The states that Pods are in, in the order of the legend.
    pub(crate) states: Vec<PodState>,
    pub(crate) min_ready_seconds: u32,
    pub(crate) counts_late: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Span {
    pub(crate) from: f64,
    pub(crate) width: f64,
}

impl Span {
    pub(crate) fn end(self) -> f64 {
        self.from + self.width
    }
}

/// The places of Pods, in rows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Cells {
    pub(crate) size: Size,
    pub(crate) left: f64,
    /// The side of a Pod, in pixels.
    pub(crate) side: f64,
    /// The distance from Pod to Pod.
    pub(crate) pitch: f64,
    pub(crate) columns: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Size {
    /// With the seconds that are left of minReadySeconds.
    Large,
    Medium,
    /// Drawn as tiles.
    Small,
    /// There are too many Pods: only the ruler shows them.
    None,
}

/// The room for the Pods of a ReplicaSet.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Lane {
    /// The ReplicaSet at the last moment that has it.
    pub(crate) replica_set: ReplicaSetView,
    /// The most places that its Pods take.
    pub(crate) places: usize,
    /// At some moment, Pods fail.
    pub(crate) has_trouble: bool,
}

/// Returns how many places the Pods of a ReplicaSet take. One before the terminating Pods stays empty.
pub(crate) fn places(rs: &ReplicaSetView) -> usize {
    let has_gap = rs.terminating > 0 && (rs.terminating as usize) < rs.pods.len();
    rs.pods.len() + usize::from(has_gap)
}

impl Plan {
    /// Plans a drawing of a Deployment at one or several moments, in order of time. A low one saves height: Pods are smaller, and if it is
    /// narrow, short names stand beside them.
    pub(crate) fn new(moments: &[DeploymentView], width: u32, language: Language, is_low: bool) -> Plan {
        let width = f64::from(width);
        let is_narrow = width < NARROW;
        let (mut lanes, hidden_lanes) = lanes(moments);
        lanes.sort_by_key(|lane| std::cmp::Reverse(lane.replica_set.revision));
        let labels = if is_narrow { 0.0 } else { label_width(moments, &lanes, language) + GAP };
        let verdicts = if is_narrow { 0.0 } else { verdict_width(moments, language) + GAP };
        let track = Span { from: MARGIN + labels, width: width - 2.0 * MARGIN - labels - verdicts };
        let name = |lane: &Lane| match lane.replica_set.name.is_empty() {
            true => SMALL_STRONG.width(&lane.replica_set.kind.reword(language.word("No ReplicaSet"))),
            false => SMALL_STRONG.width(&lane.replica_set.tag) + 12.0,
        };
        let names = lanes.iter().map(name).fold(0.0, f64::max).ceil();
        let has_names_above = is_narrow && !(is_low && names <= SHORT_NAMES);
        let left = if is_narrow && !has_names_above { MARGIN + names + GAP } else { track.from };
        let most_pods = moments.iter().map(|moment| moment.replica_sets.iter().map(|rs| rs.pods.len()).sum()).max().unwrap_or(0);
        let most_places = lanes.iter().map(|lane| lane.places).max().unwrap_or(0);
        Plan {
            width,
            is_narrow,
            is_low,
            has_names_above,
            language,
            scale: moments.iter().map(Scale::of).max_by_key(|scale| scale.max).unwrap_or(Scale { max: 1, step: 1 }),
            track,
            verdicts: track.end() + GAP,
            cells: Cells::new(most_pods, most_places, Span { from: left, width: width - MARGIN - left }, Sides::of(is_narrow, is_low)),
            rows: moments.iter().flat_map(|moment| &moment.rows).map(|row| row.kind).collect(),
            lanes,
            hidden_lanes,
            states: states(moments),
            min_ready_seconds: moments.last().map_or(0, |moment| moment.min_ready_seconds),
            counts_late: moments.last().is_some_and(|moment| moment.counts_late),
        }
    }

    /// Returns the place of a number of Pods on the ruler, in pixels.
    pub(crate) fn at(&self, pods: u32) -> f64 {
        self.track.from + self.track.width * f64::from(pods) / f64::from(self.scale.max)
    }
}

/// How large Pods are, in pixels.
struct Sides {
    /// The smallest one that is worth a single row.
    smallest: f64,
    /// In several rows.
    usual: f64,
    largest: f64,
    gap: f64,
}

impl Sides {
    fn of(is_narrow: bool, is_low: bool) -> Sides {
        let (smallest, usual, largest, gap) = match (is_narrow, is_low) {
            (false, false) => (18.0, 24.0, 36.0, 3.0),
            (false, true) => (17.0, 24.0, 36.0, 3.0),
            (true, false) => (20.0, 22.0, 30.0, 4.0),
            (true, true) => (17.0, 17.0, 24.0, 3.0),
        };
        Sides { smallest, usual, largest, gap }
    }
}

impl Cells {
    fn new(pods: usize, places: usize, room: Span, sides: Sides) -> Cells {
        let Sides { smallest, usual, largest, gap } = sides;
        let (size, side, gap) = match pods {
            0..=60 => {
                // As large as possible in one row.
                let fitting = ((room.width + gap) / places.max(1) as f64 - gap).floor();
                (Size::Large, if fitting < smallest { usual } else { fitting.min(largest) }, gap)
            }
            61..=300 => (Size::Medium, 16.0, 2.0),
            301..=2_000 => (Size::Small, 9.0, 1.5),
            _ => (Size::None, 0.0, 1.0),
        };
        let pitch = side + gap;
        Cells { size, left: room.from, side, pitch, columns: (((room.width + gap) / pitch) as usize).max(1) }
    }

    pub(crate) fn rows(self, places: usize) -> usize {
        if self.size == Size::None { 0 } else { places.div_ceil(self.columns) }
    }
}

/// Returns a lane for each ReplicaSet that has or wants Pods at some moment. If there are too many, the newest and the largest ones stay.
fn lanes(moments: &[DeploymentView]) -> (Vec<Lane>, usize) {
    let mut lanes: Vec<Lane> = Vec::new();
    for rs in moments.iter().rev().flat_map(|moment| &moment.replica_sets) {
        if rs.pods.is_empty() && rs.desired == 0 && rs.current == 0 && !rs.is_new {
            continue;
        }
        let index = lanes.iter().position(|lane| lane.replica_set.name == rs.name).unwrap_or_else(|| {
            lanes.push(Lane { replica_set: rs.clone(), places: 0, has_trouble: false });
            lanes.len() - 1
        });
        let lane = &mut lanes[index];
        lane.places = lane.places.max(places(rs));
        lane.has_trouble |= rs.trouble.is_some();
    }
    lanes.sort_by_key(|lane| std::cmp::Reverse((lane.replica_set.is_new, lane.places)));
    let hidden = lanes.len().saturating_sub(MOST_LANES);
    lanes.truncate(MOST_LANES);
    (lanes, hidden)
}

/// Returns the room for the numbers of Pods and the names of ReplicaSets.
fn label_width(moments: &[DeploymentView], lanes: &[Lane], language: Language) -> f64 {
    let most = moments.iter().map(|moment| moment.pods.max(moment.available)).max().unwrap_or(0);
    let word = BODY.width(language.word("available")).max(BODY.width(language.word("Pods")));
    let names = lanes.iter().map(|lane| SMALL_STRONG.width(&lane.replica_set.tag) + 52.0);
    let counts = COUNT.width(&thousands(most)) + 7.0 + word;
    let rows = moments.iter().flat_map(|moment| &moment.rows).map(crate::rows::label_width);
    names.chain(rows).fold(counts, f64::max).ceil().clamp(112.0, 160.0)
}

/// Returns the room for the comparisons with the bounds.
fn verdict_width(moments: &[DeploymentView], language: Language) -> f64 {
    let texts = moments.iter().flat_map(|moment| [true, false].map(|is_floor| verdict(moment, is_floor, language)));
    let rows = moments.iter().flat_map(|moment| &moment.rows).map(|row| (row.verdict.clone(), row.detail.clone()));
    texts.chain(rows).map(|(words, sum)| BODY_STRONG.width(&words).max(SMALL.width(&sum))).fold(0.0, f64::max).ceil().min(240.0)
}

fn states(moments: &[DeploymentView]) -> Vec<PodState> {
    let replica_sets = || moments.iter().flat_map(|moment| &moment.replica_sets);
    // The state with an explanation comes last, where it leaves no gap in a line.
    let order = LEGEND.into_iter().filter(|state| *state != PodState::Ready).chain([PodState::Ready]);
    order.filter(|state| replica_sets().any(|rs| rs.count(*state) > 0)).collect()
}
