//! Loads the objects of a snapshot, and goes on refusing the Pods that the real API server has refused.

use super::ApiServer;
use super::quota::pod_usage;
use super::store::key;
use crate::object::Resource;
use crate::snapshot::messages::{ExceededQuota, missing_object};
use crate::snapshot::{Snapshot, refusal_of};
use ecow::EcoString;
use rollscope_api::errors::ApiError;
use rollscope_api::pod::{Pod, PodSpec};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::value::{Data, Value};
use std::rc::Rc;

/// The names of new Pods begin in the middle of their range, away from those that a simulated cluster has given.
const FIRST_NAME: u64 = 7_000_000;

/// A refusal by something that is not simulated, such as a webhook.
#[derive(Debug)]
pub(super) struct ReportedRefusal {
    namespace: EcoString,
    spec: Rc<PodSpec>,
    message: EcoString,
}

impl ReportedRefusal {
    /// A webhook that cannot be reached refuses everything. Another image only helps against a refusal that names the image.
    fn applies_to(&self, spec: &PodSpec) -> bool {
        let without_images = |spec: &PodSpec| {
            let mut spec = spec.value().clone();
            if let Data::List(containers) = &mut spec.entry("containers").data {
                containers.iter_mut().for_each(|container| container.set("image", Value::null()));
            }
            spec
        };
        let names_image =
            self.spec.containers().iter().any(|it| self.message.contains(it.image.as_str())) || self.message.contains("image");
        self.message.contains("failed calling webhook")
            || *self.spec == *spec
            || (!names_image && without_images(&self.spec) == without_images(spec))
    }
}

impl ApiServer {
    /// Expects that nobody watches yet.
    pub(crate) fn load(&mut self, snapshot: &Snapshot) {
        (self.now, self.pods_named) = (snapshot.start(), FIRST_NAME);
        self.store.load(snapshot.objects());
        self.usage.resume(&self.store);
        for replica_set in snapshot.usable_workloads().flat_map(|workload| workload.replica_sets.all()) {
            refusal_of(replica_set).into_iter().for_each(|message| self.go_on_refusing(replica_set, message));
        }
    }

    /// Fails with Forbidden.
    pub(super) fn repeat_refusal(&self, pod: &Pod) -> Result<(), ApiError> {
        let refusal = self.reported_refusals.iter().find(|it| it.namespace == pod.metadata.namespace && it.applies_to(&pod.spec));
        refusal.map_or(Ok(()), |it| Err(ApiError { message: it.message.to_string(), ..ApiError::forbidden("pods", "", "") }))
    }

    fn go_on_refusing(&mut self, replica_set: &ReplicaSet, message: &EcoString) {
        let (namespace, spec) = (&replica_set.metadata.namespace, &replica_set.spec.template.spec);
        if let Some(ExceededQuota { name, mut requested, .. }) = ExceededQuota::read(message) {
            // Containers that are injected make a real Pod larger than a simulated one. The difference counts as used.
            let limits = self.store.list_in(Resource::LimitRanges, namespace).cloned().collect();
            let mut pod = Pod { spec: spec.clone(), ..Pod::default() };
            pod.spec = self.pod_specs.prepare(self.release, &pod, limits).spec.clone();
            for (resource, amount) in pod_usage(&pod) {
                requested.entry(resource).and_modify(|requested| requested.sub(&amount));
            }
            requested.retain(|_, amount| amount.sign() > 0);
            return self.usage.add_unseen(key(namespace, &name), &requested);
        }
        let is_simulated = missing_object(message).is_some()
            || (message.contains("must specify") && self.store.list_in(Resource::ResourceQuotas, namespace).count() > 0);
        let refusal = ReportedRefusal { namespace: namespace.clone(), spec: spec.clone(), message: message.clone() };
        self.reported_refusals.extend((!is_simulated).then(|| Rc::new(refusal)));
    }
}
