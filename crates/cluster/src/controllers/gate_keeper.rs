//! Opens readiness gates some time after a Pod's containers are ready, as the controller of a load balancer does once it has registered the Pod.
//!
//! This is our own model. It only opens the gates that it was told about.

use crate::apiserver::store::Change;
use crate::time::SimTime;
use crate::timer_queue::TimerQueue;
use ecow::EcoString;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug, Default)]
pub struct GateKeeper {
    delays: BTreeMap<EcoString, Option<Duration>>,
    openings: TimerQueue<(Uid, EcoString)>,
}

impl GateKeeper {
    /// Returns `None` for a gate that nobody opens.
    pub fn delay(&self, gate: &str) -> Option<Duration> {
        *self.delays.get(gate)?
    }

    /// Returns whether it was told about a gate, if only that it never opens.
    pub fn knows(&self, gate: &str) -> bool {
        self.delays.contains_key(gate)
    }

    /// Sets the delay of a gate. For Pods that already wait, it counts from now.
    pub(crate) fn keep<'a>(&mut self, gate: &EcoString, delay: Option<Duration>, pods: impl Iterator<Item = &'a Pod>, now: SimTime) {
        self.openings.cancel(|(_, other)| other == gate);
        self.delays.insert(gate.clone(), delay);
        pods.filter(|pod| has_ready_containers(pod)).for_each(|pod| self.plan(pod, now));
    }

    /// Sets the delay of a gate that has opened in a snapshot. For Pods that already wait, it counts from when their containers were ready.
    pub(crate) fn resume(&mut self, gate: &EcoString, delay: Duration, pods: &[Rc<Pod>], now: SimTime) {
        self.delays.insert(gate.clone(), Some(delay));
        for pod in pods.iter().filter(|pod| pod.status.gate(gate) != Some(true) && pod.spec.readiness_gates().any(|own| own == gate)) {
            let since = pod.status.condition("ContainersReady").filter(|it| it.status).and_then(|it| it.last_transition_time);
            if let Some(since) = since.map(SimTime::from_api) {
                self.openings.schedule((since + delay).max(now), 0, (pod.metadata.uid, gate.clone()));
            }
        }
    }

    pub(crate) fn on_change(&mut self, change: &Change, now: SimTime) {
        if let (Some(old), Some(new)) = change.of::<Pod>()
            && !self.delays.is_empty()
            && has_ready_containers(new)
            && !has_ready_containers(old)
        {
            self.plan(new, now);
        }
    }

    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.openings.next_due()
    }

    /// Returns the next Pod and gate to open now.
    pub(crate) fn pop_due(&mut self, now: SimTime) -> Option<(Uid, EcoString)> {
        self.openings.pop_due(now).map(|(_, opening)| opening)
    }

    fn plan(&mut self, pod: &Pod, now: SimTime) {
        for gate in pod.spec.readiness_gates().filter(|gate| pod.status.gate(gate).is_none()) {
            if let Some(delay) = self.delay(gate) {
                self.openings.schedule(now + delay, pod.metadata.uid.number() as i64, (pod.metadata.uid, gate.into()));
            }
        }
    }
}

fn has_ready_containers(pod: &Pod) -> bool {
    pod.status.condition("ContainersReady").is_some_and(|condition| condition.status)
}
