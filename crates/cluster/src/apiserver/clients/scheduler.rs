//! The client of the scheduler: it watches changes and binds Pods.

use crate::apiserver::store::Change;
use crate::apiserver::{ApiServer, Watch};
use ecow::EcoString;
use rollscope_api::pod::{Pod, PodCondition};

pub(crate) struct SchedulerClient<'a>(&'a mut ApiServer);

impl<'a> SchedulerClient<'a> {
    pub(crate) fn new(server: &'a mut ApiServer) -> Self {
        SchedulerClient(server)
    }

    pub(crate) fn read(&self, watch: &mut Watch) -> &[Change] {
        self.0.read(watch)
    }

    /// Expects the Pod as it is stored. Models `BindingREST.assignPod`.
    pub(crate) fn bind(&mut self, stored: &Pod, node: EcoString) {
        let mut pod = stored.clone();
        pod.node_name = node;
        pod.status.conditions.push(PodCondition {
            kind: "PodScheduled",
            status: true,
            observed_generation: 0,
            last_transition_time: Some(self.0.now.api()),
            reason: "",
            message: EcoString::new(),
        });
        self.0.save(pod);
    }
}
