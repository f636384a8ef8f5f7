//! Turns a plain manifest into an experiment that rolls out each of its Deployments.

use super::healthy_cluster;
use crate::branch::{Branch, HORIZON};
use crate::experiment::Experiment;
use crate::forecast::forecast;
use crate::manifest::Manifest;
use crate::series::is_over;
use rollscope_api::release::Release;
use rollscope_api::value::Position;
use rollscope_cluster::cluster::ClusterConfig;
use std::time::Duration;

/// Lets the account of one rollout end before the next one begins.
const PAUSE: Duration = Duration::from_secs(5);

impl Experiment {
    /// Applies a manifest in a healthy cluster. Then gives each Deployment that comes up the next version of its image, one after the other.
    ///
    /// The experiment is left at the end: all rollouts are complete, or have missed their deadline. Fails with errors and their lines if
    /// the manifest has no Deployment, or kubectl refuses a part of it, or the simulation meets a limit.
    pub fn rolling_out(manifest: &Manifest) -> Result<Experiment, Vec<(u32, String)>> {
        Experiment::rolling_out_in(Release::default(), manifest)
    }

    pub fn rolling_out_in(release: Release, manifest: &Manifest) -> Result<Experiment, Vec<(u32, String)>> {
        let mut experiment = Experiment::new(ClusterConfig { release, ..cluster_for(manifest) });
        let index = experiment.apply_manifest(manifest.clone());
        if let Some(error) = experiment.branch().done().nth(index).and_then(|(_, done)| done.error()) {
            let refusals = manifest.refusals(experiment.branch().cluster());
            return Err(if refusals.is_empty() { vec![(1, error)] } else { refusals });
        }
        let context = experiment.branch().cluster().namespace_of_context().to_string();
        let deployments = manifest.objects().iter().filter(|object| object.kind == "Deployment");
        let keys: Vec<String> = deployments.map(|object| object.key(&context)).collect();
        if keys.is_empty() {
            return Err(vec![(1, "there is no Deployment to roll out".to_string())]);
        }
        keys.iter().for_each(|key| experiment.branch_mut().wait_for(key));
        for key in &keys {
            if is_over(experiment.branch().cluster(), key) && experiment.branch().limit_here().is_none() {
                let now = experiment.branch().now();
                experiment.branch_mut().seek(now + PAUSE);
                for command in experiment.branch().next_rollout(key) {
                    experiment.apply(command);
                }
                experiment.branch_mut().wait_for(key);
            }
        }
        match experiment.branch().limit_here() {
            Some(met) => Err(vec![(largest(manifest).map_or(1, |(_, at)| at.line), met.to_string())]),
            None => Ok(experiment),
        }
    }
}

/// Returns a healthy cluster, or one with the simple kubelet if a rollout has too many Pods for the detailed one.
fn cluster_for(manifest: &Manifest) -> ClusterConfig {
    let healthy = healthy_cluster();
    let pods: u64 = manifest.objects().iter().filter_map(|object| object.replicas).map(|(replicas, _)| replicas.max(0) as u64).sum();
    // Leave room for the surge.
    if 2 * pods <= healthy.limits.detailed_pods {
        healthy
    } else {
        ClusterConfig { main_container: healthy.main_container, ..ClusterConfig::default() }
    }
}

/// Returns the highest number of replicas, and its place.
fn largest(manifest: &Manifest) -> Option<(i64, Position)> {
    manifest.objects().iter().filter_map(|object| object.replicas).max_by_key(|(replicas, _)| *replicas)
}

impl Branch {
    /// Moves on in whole seconds until a rollout is complete. If that is not within an hour, stops at its deadline.
    fn wait_for(&mut self, deployment: &str) {
        if self.limit_here().is_some() {
            return;
        }
        self.look_ahead(&mut || true);
        let completes = forecast(self.samples(), deployment, self.now(), None).is_some_and(|forecast| forecast.complete_at.is_some());
        let end = self.now() + HORIZON;
        let goes_on = |branch: &Branch| {
            let Some(d) = branch.cluster().store().deployment(deployment) else { return false };
            let is_late = d.status.conditions.iter().any(|condition| condition.reason == "ProgressDeadlineExceeded");
            (completes || !is_late) && !is_over(branch.cluster(), deployment) && branch.next_due().is_some() && branch.now() < end
        };
        self.settle();
        while goes_on(self) {
            self.seek(self.now() + Duration::from_secs(1));
        }
    }
}
