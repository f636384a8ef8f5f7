//! The Deployment controller of the first design, which rolls out with ReplicationControllers and keeps no state.
//!
//! `sync.rs` follows the numbered steps of the design. The sizes of a rollout come from the rules in `deployment/`, which later releases
//! have kept. The engine holds a ReplicationController as a `ReplicaSet`. docs/proposal.md lists the choices that the design leaves open.

mod census;
mod selection;
mod sync;
mod takeover;

pub(super) use selection::find_new;
pub use selection::{claimant, hash_label, older_rival};

use super::SyncError;
use super::caches::Caches;
use super::deployment::decision::DeploymentDecision;
use super::workqueue::WorkQueue;
use crate::apiserver::clients::DeploymentClient;
use crate::apiserver::store::{Change, Key};
use crate::object::{Object, Resource};
use crate::trace::{Decision, Rule};
use rollscope_api::deployment::Deployment;
use rollscope_api::meta::Labels;
use sync::Sync;

/// Adds the Deployments that a change may concern to the queue. Without owner references, only labels tell.
pub(super) fn on_change(change: &Change, caches: &Caches, queue: &mut WorkQueue) {
    for object in change.old.iter().chain(&change.new) {
        let labels: Option<&Labels> = match object {
            Object::ReplicaSet(controller) => Some(&controller.spec.selector.match_labels),
            Object::Pod(pod) => Some(&pod.metadata.labels),
            // Another Deployment may have waited for this one to go.
            _ => None,
        };
        for deployment in caches.list::<Deployment>().filter(|deployment| deployment.metadata.namespace == object.metadata().namespace) {
            if labels.is_none_or(|labels| deployment.spec.selector.matches(labels)) {
                queue.add(&deployment.metadata.key());
            }
        }
    }
    if change.resource == Resource::Deployments && change.new.is_none() {
        queue.forget(change.key());
    }
}

/// Takes the next step towards a Deployment's spec. A sync that fails is retried with a back-off, without a limit.
pub(super) fn sync(key: &Key, caches: &Caches, queue: &mut WorkQueue, client: DeploymentClient<'_>) -> Vec<Decision> {
    let Some(deployment) = caches.get::<Deployment>(key).filter(|cached| cached.metadata.deletion_timestamp.is_none()) else {
        return Vec::new();
    };
    let now = client.now();
    let mut sync = Sync { deployment, caches, client, decisions: Vec::new() };
    match sync.run() {
        Ok(next_check) => {
            queue.forget(key);
            next_check.into_iter().for_each(|delay| queue.add_after(key, now, delay));
        }
        Err(SyncError::Crashed) => {}
        Err(error) => {
            let failures = queue.failures(key);
            sync.decisions.push(DeploymentDecision::Retried {
                error: error.to_string(),
                failures,
                after: queue.add_rate_limited(key, now),
            });
        }
    }
    sync.decisions
        .into_iter()
        .map(|rule| Decision { object: key.clone(), function: step_of(&rule), rule: Rule::Deployment(rule) })
        .collect()
}

/// Returns the step of the design that a decision belongs to. It takes the place of the name of a function.
pub fn step_of(decision: &DeploymentDecision) -> &'static str {
    match decision {
        DeploymentDecision::SelectorOverlaps { .. } => "DeploymentController, step 1",
        DeploymentDecision::HashAdded { .. } => "DeploymentController, step 2",
        DeploymentDecision::EmptyControllerCreated { .. } => "DeploymentController, step 3",
        DeploymentDecision::Completed { .. } | DeploymentDecision::Retried { .. } => "DeploymentController, step 5",
        _ => "DeploymentController, step 4",
    }
}
