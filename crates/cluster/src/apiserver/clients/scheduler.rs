//! The client of the scheduler: it watches changes, binds Pods or marks them as unschedulable, and records Events about that.

use super::Reason;
use crate::apiserver::events::{NewEvent, involved};
use crate::apiserver::store::{Change, Key, Store};
use crate::apiserver::{ApiServer, Watch};
use crate::object::Resource;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::event::Event;
use rollscope_api::pod::{Pod, PodCondition};
use rollscope_api::release::Release;

pub(crate) struct SchedulerClient<'a>(&'a mut ApiServer);

impl<'a> SchedulerClient<'a> {
    pub(crate) fn new(server: &'a mut ApiServer) -> Self {
        SchedulerClient(server)
    }

    pub(crate) fn release(&self) -> Release {
        self.0.release
    }

    pub(crate) fn now(&self) -> SimTime {
        self.0.now
    }

    pub(crate) fn read(&self, watch: &mut Watch) -> &[Change] {
        self.0.read(watch)
    }

    /// Stands for the scheduler's caches, which are up to date whenever it tries a Pod.
    pub(crate) fn store(&self) -> &Store {
        &self.0.store
    }

    /// Expects the Pod as it is stored. Models `BindingREST.assignPod`.
    pub(crate) fn bind(&mut self, stored: &Pod, node: EcoString) {
        let mut pod = self.with_condition(stored, None);
        pod.node_name = node;
        self.0.save(pod);
    }

    /// Expects the Pod as it is stored. Does nothing if it has this message already.
    pub(crate) fn mark_unschedulable(&mut self, stored: &Pod, message: &EcoString) {
        let pod = self.with_condition(stored, Some(message));
        if pod.status != stored.status {
            self.0.save(pod);
        }
    }

    /// Returns the key of the new Event.
    pub(crate) fn record(&mut self, about: &Pod, reason: Reason, message: EcoString) -> Key {
        let event = NewEvent::new("default-scheduler", involved(Resource::Pods, &about.metadata), reason, message);
        self.0.create_event(event, Some([self.0.now.nanos() / 1_000; 2]))
    }

    /// Says how often an Event has occurred, and when it last did.
    pub(crate) fn update_series(&mut self, key: &str, count: i32, last: SimTime) {
        self.0.change(key, |event: &mut Event| {
            (event.count, event.last_timestamp) = (count, last.api());
            event.microseconds = event.microseconds.map(|[first, _]| [first, last.nanos() / 1_000]);
        });
    }

    /// Sets the condition PodScheduled, to False if there is a refusal.
    fn with_condition(&self, stored: &Pod, refusal: Option<&EcoString>) -> Pod {
        let (kind, status) = ("PodScheduled", refusal.is_none());
        let since = stored.status.condition(kind).filter(|before| before.status == status).and_then(|before| before.last_transition_time);
        let mut pod = stored.clone();
        pod.status.observed_generation = if status { pod.status.observed_generation } else { self.0.observed_generation(stored) };
        pod.status.conditions.retain(|condition| condition.kind != kind);
        pod.status.conditions.push(PodCondition {
            kind,
            status,
            observed_generation: if status { 0 } else { self.0.observed_generation(stored) },
            last_transition_time: since.or(Some(self.0.now.api())),
            reason: if status { "" } else { "Unschedulable" },
            message: refusal.cloned().unwrap_or_default(),
        });
        pod
    }
}
