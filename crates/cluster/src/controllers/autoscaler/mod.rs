//! The HorizontalPodAutoscaler controller: every 15 s, sets the replicas of each target from what its Pods use.
//!
//! Models pkg/controller/podautoscaler with the defaults of kube-controller-manager. Leaves out scaling to zero. A sync (`sync.rs`) takes the
//! greatest proposal of all metrics (`proposal.rs`), then stabilizes and limits it (`history.rs`).

pub mod decision;
mod history;
mod metrics;
mod proposal;
mod spec;
mod sync;

pub use metrics::metric_text;
pub use spec::{AutoscalerSpec, ResourceMetric};

use super::workqueue::WorkQueue;
use crate::apiserver::clients::AutoscalerClient;
use crate::apiserver::events::EventMemory;
use crate::apiserver::store::{Change, Key};
use crate::metrics::Metrics;
use crate::object::{Object, Resource};
use crate::time::SimTime;
use decision::AutoscalerDecision;
use history::History;
use rollscope_api::labels::Selector;
use rollscope_api::release::{Fact, Release};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

pub const SYNC_PERIOD: Duration = Duration::from_secs(15);

#[derive(Clone, Debug, Default)]
pub struct AutoscalerController {
    release: Release,
    pub(crate) queue: WorkQueue,
    histories: BTreeMap<Key, History>,
    /// The Pods that each autoscaler has read metrics of, so that two for the same Pods are noticed.
    selectors: BTreeMap<Key, Rc<Selector>>,
    decisions: BTreeMap<Key, Rc<AutoscalerDecision>>,
    events: EventMemory,
}

impl AutoscalerController {
    pub(crate) fn new(release: Release) -> AutoscalerController {
        AutoscalerController { release, ..AutoscalerController::default() }
    }

    /// Returns the result of an autoscaler's last sync. `None` before the first.
    pub fn last_decision(&self, key: &str) -> Option<&Rc<AutoscalerDecision>> {
        self.decisions.get(key)
    }

    pub fn next_sync(&self, key: &str) -> Option<SimTime> {
        self.queue.due(key)
    }

    pub(crate) fn on_change(&mut self, change: &Change, now: SimTime) {
        let is_new_spec = |new: &Object| change.old.as_ref().is_none_or(|old| old.metadata().generation != new.metadata().generation);
        match (change.resource, &change.new) {
            (Resource::HorizontalPodAutoscalers, Some(new)) if self.release.has(Fact::AutoscalerSyncsAtOnce) && is_new_spec(new) => {
                self.queue.add(change.key());
            }
            (Resource::HorizontalPodAutoscalers, Some(_)) => self.queue.add_after(change.key(), now, SYNC_PERIOD),
            (Resource::HorizontalPodAutoscalers, None) => {
                self.selectors.remove(change.key());
                self.decisions.remove(change.key());
            }
            _ => {}
        }
    }

    /// Syncs the next autoscaler that is due. Returns its key, and the decision if it has scaled its target.
    pub(crate) fn sync_next_key(
        &mut self,
        metrics: &Metrics,
        client: &mut AutoscalerClient<'_>,
    ) -> Option<(Key, Option<Rc<AutoscalerDecision>>)> {
        let key = self.queue.pop()?;
        let Some(autoscaler) = client.0.store().get(Resource::HorizontalPodAutoscalers, &key).cloned() else {
            self.histories.remove(&key);
            return Some((key, None));
        };
        self.queue.add_after(&key, client.0.now(), SYNC_PERIOD);
        let decision = Rc::new(sync::sync(self, &autoscaler, metrics, client));
        self.decisions.insert(key.clone(), decision.clone());
        Some((key, Some(decision).filter(|decision| decision.desired != decision.current)))
    }
}
