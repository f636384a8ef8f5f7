//! The bars of the ruler, as numbers of Pods.

use rollscope_playground::view::{DeploymentView, PodState, ReplicaSetView};

/// Pods of one ReplicaSet in similar states.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bar<'a> {
    pub replica_set: &'a ReplicaSetView,
    /// The number of Pods to the left of it.
    pub from: u32,
    /// More than 0.
    pub count: u32,
    pub kind: BarKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarKind {
    Available,
    Ready,
    /// Starting, pending, or on a lost node.
    Hollow,
    Trouble,
    Terminating,
}

impl BarKind {
    pub fn of(state: PodState) -> BarKind {
        match state {
            PodState::Available => BarKind::Available,
            PodState::Ready => BarKind::Ready,
            PodState::Starting | PodState::Pending | PodState::Unknown => BarKind::Hollow,
            PodState::Blocked | PodState::CrashLoop | PodState::PullFails => BarKind::Trouble,
            PodState::Terminating => BarKind::Terminating,
        }
    }
}

/// Returns the available Pods of each ReplicaSet.
pub fn available_bars(deployment: &DeploymentView) -> Vec<Bar<'_>> {
    let counts = deployment.replica_sets.iter().map(|rs| (rs, rs.count(PodState::Available), BarKind::Available));
    bars(0, counts)
}

/// Returns the Pods of each ReplicaSet by state. Terminating Pods are set apart, because neither bound counts them.
pub fn pod_bars(deployment: &DeploymentView) -> Vec<Bar<'_>> {
    let counts = deployment.replica_sets.iter().flat_map(|rs| {
        let count = |kind| rs.pods.iter().filter(|pod| BarKind::of(pod.state) == kind).count() as u32;
        [BarKind::Available, BarKind::Ready, BarKind::Hollow, BarKind::Trouble].map(|kind| (rs, count(kind), kind))
    });
    let beyond = deployment.pods.max(deployment.ceiling.as_ref().map_or(0, |ceiling| ceiling.at));
    let terminating = deployment.replica_sets.iter().map(|rs| (rs, rs.terminating, BarKind::Terminating));
    [bars(0, counts), bars(beyond, terminating)].concat()
}

/// Puts bars side by side and leaves out empty ones.
fn bars<'a>(mut from: u32, counts: impl Iterator<Item = (&'a ReplicaSetView, u32, BarKind)>) -> Vec<Bar<'a>> {
    let bar = |(replica_set, count, kind)| {
        let bar = Bar { replica_set, from, count, kind };
        from += count;
        bar
    };
    counts.map(bar).filter(|bar| bar.count > 0).collect()
}
