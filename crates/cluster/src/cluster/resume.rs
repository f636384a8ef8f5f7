//! Lets the components of a new cluster go on from a snapshot. Each of them finds the objects as they are, and nothing is written.

use super::Cluster;
use crate::apiserver::clients::KubeletClient;
use crate::snapshot::Snapshot;

impl Cluster {
    /// Expects that the API server has loaded the snapshot.
    ///
    /// The garbage collector is not told of its objects, because their owners may exist outside it.
    pub(super) fn resume(&mut self, snapshot: &Snapshot) {
        self.kubelets.resume(snapshot, &mut KubeletClient::new(&mut self.server));
        let (store, now) = (self.server.store(), self.server.now());
        self.scheduler.resume(snapshot, store, now);
        self.node_controllers.resume(store, now);
        for controller in &mut self.controllers {
            controller.set_running(false, store, now);
            controller.set_running(!snapshot.stopped.contains(&controller.name()), store, now);
        }
        for change in &store.as_creations() {
            self.node_controllers.on_change(change);
            self.autoscaler.on_change(change, now);
            self.disruption.on_change(change);
            self.endpoint_slices.on_change(change, now);
            self.traffic.on_change(change, store, &self.kubelets, now);
        }
        self.metrics.resume(now, snapshot.usable_workloads().filter_map(|workload| snapshot.load_of(workload)));
        for workload in snapshot.usable_workloads() {
            for (gate, delay) in snapshot.opening_gates(workload) {
                self.gate_keeper.resume(&gate, delay, &workload.pods, now);
            }
        }
    }
}
