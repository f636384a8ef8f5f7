//! The CPU and memory that Pods use, as metrics-server reports them every 15 s.
//!
//! The amounts are our own model: a load is divided among its Ready Pods, and an image may add a warm-up and say how much memory it needs.

use crate::kubelet::Kubelets;
use crate::time::SimTime;
use rollscope_api::labels::Selector;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use std::rc::Rc;
use std::time::Duration;

pub const METRICS_PERIOD: Duration = Duration::from_secs(15);

/// The CPU that the Pods of a selector need in total.
#[derive(Clone, Debug, PartialEq)]
pub struct Load {
    pub namespace: String,
    /// The selector as it was written. A load replaces the one with the same text.
    pub text: String,
    pub selector: Selector,
    pub cpu_millis: i64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PodMetrics {
    pub cpu_millis: i64,
    pub memory_bytes: i64,
    /// The index of the main container, which uses all of it.
    pub container: usize,
}

#[derive(Clone, Debug, Default)]
pub struct Metrics {
    /// `None` in a cluster without metrics.
    next_due: Option<SimTime>,
    taken_at: SimTime,
    loads: Vec<Rc<Load>>,
    /// Pods outside all loads have no metrics. A snapshot does not say what they use, and zero would scale them down.
    needs_load: bool,
    /// In order of UID.
    pods: Rc<[(Uid, PodMetrics)]>,
}

impl Metrics {
    pub fn are_served(&self) -> bool {
        self.next_due.is_some()
    }

    pub fn loads(&self) -> &[Rc<Load>] {
        &self.loads
    }

    pub fn taken_at(&self) -> SimTime {
        self.taken_at
    }

    /// Returns when the next ones are taken.
    pub fn next_due(&self) -> Option<SimTime> {
        self.next_due
    }

    /// Returns `None` for a Pod that did not run when the last ones were taken.
    pub fn of(&self, pod: &Pod) -> Option<PodMetrics> {
        self.pods.binary_search_by_key(&pod.metadata.uid, |&(uid, _)| uid).ok().map(|index| self.pods[index].1)
    }

    pub(crate) fn new(are_served: bool) -> Metrics {
        Metrics { next_due: are_served.then(|| SimTime::START + METRICS_PERIOD), ..Metrics::default() }
    }

    pub(crate) fn resume(&mut self, now: SimTime, loads: impl Iterator<Item = Load>) {
        (self.next_due, self.needs_load, self.loads) = (self.next_due.map(|_| now + METRICS_PERIOD), true, loads.map(Rc::new).collect());
    }

    pub(crate) fn set_load(&mut self, load: &Load) {
        self.loads.retain(|other| (&other.namespace, &other.text) != (&load.namespace, &load.text));
        self.loads.push(Rc::new(load.clone()));
    }

    /// Returns whether they were due.
    pub(crate) fn take_if_due(&mut self, kubelets: &Kubelets, now: SimTime) -> bool {
        if self.next_due.is_none_or(|due| due > now) {
            return false;
        }
        let mut used: Vec<(&Pod, i64)> = kubelets.all_running_pods().map(|pod| (&**pod, 0)).collect();
        let is_under = |load: &Load, pod: &Pod| pod.metadata.namespace == load.namespace && load.selector.matches(&pod.metadata.labels);
        used.retain(|(pod, _)| !self.needs_load || self.loads.iter().any(|load| is_under(load, pod)));
        for load in &self.loads {
            let shares = |pod: &Pod| pod.is_ready() && is_under(load, pod);
            let sharing: Vec<&mut i64> = used.iter_mut().filter(|(pod, _)| shares(pod)).map(|(_, cpu)| cpu).collect();
            let count = sharing.len() as i64;
            // The oldest Pods take what is left over: 500m on three Pods are 167m, 167m and 166m.
            for (place, cpu) in (0..).zip(sharing) {
                *cpu = cpu.saturating_add(load.cpu_millis / count + i64::from(place < load.cpu_millis % count));
            }
        }
        let measure = |(pod, share): (&Pod, i64)| {
            let (container, since, image) = kubelets.main_run(pod)?;
            let warm_up = image.warm_up.filter(|warm_up| now < since + warm_up.lasts).map_or(0, |warm_up| warm_up.cpu_millis);
            Some((pod.metadata.uid, PodMetrics { cpu_millis: share.saturating_add(warm_up), memory_bytes: image.memory_bytes, container }))
        };
        self.pods = used.into_iter().filter(|(pod, _)| !kubelets.is_down(&pod.node_name)).filter_map(measure).collect();
        (self.taken_at, self.next_due) = (now, Some(now + METRICS_PERIOD));
        true
    }
}
