//! The chart of one Deployment: its Pods in columns of numbers over time.

use crate::branch::Branch;
use crate::measure::incomplete_times;
use crate::rollout::is_short;
use crate::series::{DeploymentSample, ReplicaSetSample, Sample};
use crate::time_axis::TimeAxis;
use rollscope_cluster::time::SimTime;
use std::collections::BTreeSet;
use std::rc::Rc;

/// How far the axis goes beyond the latest time that was played, if the rollout never completes. All times are in milliseconds.
const SHOWN_WITHOUT_END: u64 = 120_000;
const SHOWN_BEFORE_ROLLOUT: u64 = 10_000;
/// How much the axis grows at once when time is played beyond the last change.
const LEAP: u64 = 20_000;
/// Further ReplicaSets take over the bands of those that are empty. Otherwise a chart would grow with the square of its rollouts.
const MOST_BANDS: usize = 40;

/// All columns have the same length. The values of a row hold until the time of the next row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chart {
    /// In milliseconds.
    pub times: Vec<u64>,
    pub available: Vec<i32>,
    /// Pods that are not terminating.
    pub pods: Vec<i32>,
    pub terminating: Vec<i32>,
    /// -1 where there is no floor.
    pub floor: Vec<i32>,
    /// -1 where there is no ceiling.
    pub ceiling: Vec<i32>,
    /// One for each ReplicaSet, newest revision first.
    pub bands: Vec<Band>,
    /// Times at which a rollout begins, in milliseconds.
    pub starts: Vec<u64>,
    /// Times at which a rollout completes, or at which all Pods are available again after some have failed.
    pub completions: Vec<u64>,
    /// Those of `completions` at which no rollout ends.
    pub recoveries: Vec<u64>,
    /// Times at which a rollout exceeds its progress deadline.
    pub deadlines: Vec<u64>,
    /// A rollout is still under way in the last row.
    pub is_unfinished: bool,
}

/// The Pods of one ReplicaSet, in columns as long as those of the chart. In a long history, several use a band one after the other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Band {
    /// The name of the last one.
    pub name: String,
    /// Index into the palette, from 1 to 5.
    pub hue: u8,
    /// The image's tag, or its name if it has no tag.
    pub version: String,
    /// -1 before the ReplicaSet exists.
    pub revisions: Vec<i32>,
    /// The row from which on the ReplicaSet is called by its revision, because another one has the same version.
    pub clash: usize,
    /// Pods that are not terminating.
    pub pods: Vec<i32>,
    /// True where it is the new ReplicaSet, which has the Deployment's present template.
    pub is_new: Vec<bool>,
}

/// The values of a chart at one time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    pub available: i32,
    /// Pods that are not terminating.
    pub pods: i32,
    pub terminating: i32,
    pub floor: Option<i32>,
    pub ceiling: Option<i32>,
    /// Short name, color and number of Pods of each ReplicaSet that has Pods, newest first.
    pub replica_sets: Vec<(String, u8, i32)>,
}

/// Returns the chart of the Deployment `key`. It is empty if there never is such a Deployment.
pub fn chart(samples: &[Rc<Sample>], key: &str) -> Chart {
    let mut chart = Chart::default();
    let Some(first) = samples.iter().position(|sample| sample.deployment(key).is_some()) else { return chart };
    let missing = DeploymentSample::default();
    let (mut before, mut was_rolling) = (&missing, false);
    // Start with the sample before the Deployment exists, so that its curves rise from zero.
    for sample in &samples[first.saturating_sub(1)..] {
        let found = sample.deployment(key);
        let (deployment, is_rolling) = (found.unwrap_or(&missing), found.is_some_and(|deployment| !deployment.complete));
        // These counts have no curve.
        let DeploymentSample { ready, ended, requested, .. } = *before;
        if deployment != before && *before == (DeploymentSample { ready, ended, requested, ..deployment.clone() }) {
            before = deployment;
            continue;
        }
        let turns = [
            (is_rolling && !was_rolling, &mut chart.starts),
            (deployment.complete && !before.complete, &mut chart.completions),
            (deployment.is_late && !before.is_late, &mut chart.deadlines),
        ];
        for (_, times) in turns.into_iter().filter(|(happens, _)| *happens) {
            times.push(sample.at.millis());
        }
        (before, was_rolling) = (deployment, is_rolling);
        chart.push(sample.at, deployment);
    }
    chart.is_unfinished = was_rolling;
    let recoveries = incomplete_times(samples, key).into_iter().filter(|time| !time.is_rollout);
    chart.recoveries = recoveries.filter_map(|time| Some(time.until?.millis())).collect();
    let newest = |band: &Band| -band.revisions.iter().copied().max().unwrap_or(0);
    chart.bands.sort_by_key(newest);
    chart.find_clashes();
    chart
}

impl Band {
    /// Returns the short name of the ReplicaSet: `v3` or `r3`.
    pub fn tag(&self, row: usize) -> String {
        if row < self.clash { self.version.clone() } else { format!("r{}", self.revisions[row]) }
    }

    fn first_row(&self) -> usize {
        self.revisions.partition_point(|&revision| revision < 0)
    }
}

impl Chart {
    fn push(&mut self, at: SimTime, deployment: &DeploymentSample) {
        let bound = |bound: Option<u32>| bound.map_or(-1, |bound| bound as i32);
        let row = self.times.len();
        self.times.push(at.millis());
        self.available.push(deployment.available as i32);
        self.pods.push(deployment.pods as i32);
        self.terminating.push(deployment.terminating as i32);
        self.floor.push(bound(deployment.floor));
        self.ceiling.push(bound(deployment.ceiling));
        for rs in &deployment.replica_sets {
            let band = self.band_of(rs, deployment, row);
            band.pods[row] = rs.pods as i32;
            band.revisions[row] = rs.revision as i32;
            band.is_new[row] = rs.is_new;
        }
        for band in &mut self.bands {
            band.pods.resize(row + 1, 0);
            band.is_new.resize(row + 1, false);
            let last = band.revisions.last().copied().unwrap_or(-1);
            band.revisions.resize(row + 1, last);
        }
    }

    /// Returns the band of a ReplicaSet, filled up to this row.
    fn band_of(&mut self, rs: &ReplicaSetSample, deployment: &DeploymentSample, row: usize) -> &mut Band {
        let own = self.bands.iter().position(|band| band.name == rs.name);
        let index = own.or_else(|| self.take_over_band(rs, deployment)).unwrap_or_else(|| {
            self.bands.push(Band { name: rs.name.clone(), hue: rs.hue, version: rs.version.clone(), clash: usize::MAX, ..Band::default() });
            self.bands.len() - 1
        });
        let band = &mut self.bands[index];
        band.pods.resize(row + 1, 0);
        band.is_new.resize(row + 1, false);
        band.revisions.resize(row + 1, -1);
        band
    }

    /// Gives a ReplicaSet an empty band of its colour, if there are too many. All that use it are called by their revisions.
    fn take_over_band(&mut self, rs: &ReplicaSetSample, deployment: &DeploymentSample) -> Option<usize> {
        let is_empty = |band: &Band| band.pods.last() == Some(&0) && deployment.replica_sets.iter().all(|other| other.name != band.name);
        let free = self.bands.iter().enumerate().filter(|(_, band)| self.bands.len() >= MOST_BANDS && band.hue == rs.hue && is_empty(band));
        let (index, _) = free.min_by_key(|(_, band)| band.revisions.last())?;
        let band = &mut self.bands[index];
        (band.name, band.version, band.clash) = (rs.name.clone(), format!("r{}", rs.revision), 0);
        Some(index)
    }

    /// Finds ReplicaSets with the same version, which are told apart by their revisions once both exist.
    fn find_clashes(&mut self) {
        let known: Vec<(String, usize)> = self.bands.iter().map(|band| (band.version.clone(), band.first_row())).collect();
        for (index, band) in self.bands.iter_mut().enumerate() {
            let others = known.iter().enumerate().filter(|(other, (version, _))| *other != index && *version == band.version);
            let first_clash = others.map(|(_, (_, row))| (*row).max(known[index].1)).min();
            band.clash = if is_short(&band.version) { first_clash.unwrap_or(usize::MAX).min(band.clash) } else { 0 };
        }
    }

    /// Returns the index of the new ReplicaSet's band in a row. `None` if that has no Pods yet, or if there is only one band.
    pub fn new_band(&self, row: usize) -> Option<usize> {
        self.bands.iter().position(|band| band.is_new[row]).filter(|_| self.bands.len() > 1)
    }

    /// Returns the values at a time in milliseconds. `None` before the first row.
    pub fn at(&self, millis: u64) -> Option<Reading> {
        let row = self.times.partition_point(|&time| time <= millis).checked_sub(1)?;
        let bound = |bound: i32| Some(bound).filter(|bound| *bound >= 0);
        let bands = self.bands.iter().filter(|band| band.pods[row] > 0);
        Some(Reading {
            available: self.available[row],
            pods: self.pods[row],
            terminating: self.terminating[row],
            floor: bound(self.floor[row]),
            ceiling: bound(self.ceiling[row]),
            replica_sets: bands.map(|band| (band.tag(row), band.hue, band.pods[row])).collect(),
        })
    }
}

/// The part of a branch's time that a chart shows, besides its future.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShownTime {
    /// The chart begins shortly before the last rollout that had begun by this time.
    pub looked_back_at: u64,
    /// The latest time that was played, or a few seconds less.
    pub played_until: u64,
    /// Beginnings of quiet times that are not folded.
    pub unfolded: BTreeSet<u64>,
}

/// Returns the time axis of a chart.
pub fn time_axis(branch: &Branch, chart: &Chart, shown: &ShownTime) -> TimeAxis {
    let rollout = chart.starts.iter().rfind(|start| **start <= shown.looked_back_at);
    let start = rollout.map_or(0, |start| start.saturating_sub(SHOWN_BEFORE_ROLLOUT) / 1_000 * 1_000).max(branch.config().start().millis());
    let actions = branch.actions().iter().map(|&action| branch.known_steps()[action].at.millis());
    let inputs = branch.inputs().iter().map(|input| input.at.millis());
    let mut changes: Vec<u64> = chart.times.iter().copied().chain(actions).chain(inputs).collect();
    let mut last = known_end(branch, chart, shown.played_until);
    if shown.played_until > last {
        // The chart grows in leaps, so that it stands still for a while.
        last = shown.played_until.next_multiple_of(LEAP);
        changes.push(last - LEAP);
    }
    // This only shortens the sort. Duplicates that remain do no harm.
    changes.dedup();
    changes.sort();
    TimeAxis::new(start, last, &changes, &shown.unfolded)
}

/// Returns the end of the known future. If the rollout never completes, the chart ends at its progress deadline or soon after the present.
fn known_end(branch: &Branch, chart: &Chart, played_until: u64) -> u64 {
    let last_input = branch.inputs().last().map_or(0, |input| input.at.millis());
    let end = branch.end().millis();
    let future = if chart.is_unfinished {
        let deadline = chart.deadlines.iter().copied().find(|deadline| *deadline > played_until);
        end.min(deadline.unwrap_or(0).max(played_until + SHOWN_WITHOUT_END))
    } else {
        end.max(chart.times.last().copied().unwrap_or(0))
    };
    future.max(last_input)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample(seconds: u64, complete: bool, sets: &[(&str, u32, u32)]) -> Rc<Sample> {
        let set = |&(name, revision, pods): &(&str, u32, u32)| {
            let version = format!("v{revision}");
            ReplicaSetSample { name: name.into(), revision, hue: 1, version, pods, is_new: false }
        };
        let pods = sets.iter().map(|set| set.2).sum();
        let replica_sets = sets.iter().map(set).collect();
        let key = "default/web".into();
        let deployment = DeploymentSample { key, pods, complete, floor: Some(3), replica_sets, ..DeploymentSample::default() };
        Rc::new(Sample { at: SimTime::from_millis(seconds * 1_000), deployments: vec![Rc::new(deployment)] })
    }

    #[test]
    fn all_columns_have_a_value_for_each_time() {
        let empty = Rc::new(Sample { at: SimTime::START, deployments: Vec::new() });
        let samples = [
            empty,
            sample(2, false, &[]),
            sample(3, false, &[("a", 1, 3)]),
            sample(5, true, &[("a", 1, 3)]),
            sample(9, false, &[("a", 1, 2), ("b", 2, 2)]),
            sample(12, true, &[("b", 2, 3)]),
            sample(15, false, &[("b", 2, 3), ("a", 3, 1)]),
        ];
        let chart = chart(&samples, "default/web");
        assert_eq!(chart.times, [0, 2_000, 3_000, 5_000, 9_000, 12_000, 15_000]);
        assert_eq!((&chart.starts[..], &chart.completions[..]), (&[2_000, 9_000, 15_000][..], &[5_000, 12_000][..]));
        let names: Vec<_> = chart.bands.iter().map(|band| band.name.as_str()).collect();
        assert_eq!(names, ["a", "b"], "a has the highest revision since its undo");
        assert_eq!(chart.bands[0].pods, [0, 0, 3, 3, 2, 0, 1]);
        assert_eq!(chart.bands[0].revisions, [-1, -1, 1, 1, 1, 1, 3]);
        assert_eq!(chart.bands[1].pods, [0, 0, 0, 0, 2, 3, 3]);
        let reading = chart.at(10_000).expect("the chart covers this time");
        assert_eq!((reading.pods, reading.floor, reading.ceiling), (4, Some(3), None));
        assert_eq!(reading.replica_sets, [("v1".to_string(), 1, 2), ("v2".to_string(), 1, 2)]);
        assert_eq!(super::chart(&samples, "default/api"), Chart::default());
    }
}
