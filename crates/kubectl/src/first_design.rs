//! The resource types of the first design of Deployments, and answers for what it lacks. Each names the way of that design.

use crate::context::Context;
use crate::error::CommandError;
use rollscope_api::first_design::has_its_type;
use rollscope_api::hint::Hint;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;
use rollscope_words::key;

/// Returns `None` for the name of a type that is the same in later releases.
pub(crate) fn mapping(name: &str) -> Option<Result<Resource, CommandError>> {
    let name = name.to_lowercase();
    let has_name = |resource: &Resource| {
        let info = resource.info();
        [info.plural, info.singular].iter().chain(info.short_names).any(|known| *known == name)
    };
    let found = [Resource::FirstDeployments, Resource::ReplicationControllers, Resource::ReplicaSets].into_iter().find(has_name)?;
    Some(if found == Resource::ReplicaSets { Err(Missing::ReplicaSets.error()) } else { Ok(found) })
}

/// Returns a hint if a release refuses the kind of an object because only one of the two belongs to the first design.
pub fn kind_hint(release: Release, object: &Value) -> Option<Hint> {
    match release.has(Fact::FirstDesign) {
        true => Missing::ReplicaSets.error().hint.filter(|_| object.text("kind") == "ReplicaSet"),
        false => has_its_type(object).then(|| Hint::new("this is the first design of Deployments: choose the release `proposal`", &[])),
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Missing {
    History,
    Undo,
    Pause,
    Resume,
    Conditions,
    ReplicaSets,
    Documentation,
}

impl Missing {
    /// Fails if the cluster follows the first design.
    pub(crate) fn check(self, context: &Context<'_>) -> Result<(), CommandError> {
        if context.cluster.release().has(Fact::FirstDesign) { Err(self.error()) } else { Ok(()) }
    }

    pub(crate) fn error(self) -> CommandError {
        let (what, way) = match self {
            Missing::History => {
                ("revisions, only ReplicationControllers", key("each version is a ReplicationController: kubectl get rc -o wide"))
            }
            Missing::Undo => {
                ("undo; apply the old template instead", key("apply the old template again; kubectl get rc -o wide lists the old versions"))
            }
            Missing::Pause => {
                ("pause; delete the Deployment instead", key("delete the Deployment: its ReplicationControllers and Pods stay as they are"))
            }
            Missing::Resume => (
                "resume; create the Deployment again instead",
                key("create the same Deployment again: it goes on where the deleted one stopped"),
            ),
            Missing::Conditions => (
                "conditions; use kubectl rollout status",
                key("kubectl rollout status waits for a rollout, and Events report Pods that fail"),
            ),
            Missing::ReplicaSets => {
                ("ReplicaSets, only ReplicationControllers", key("its Deployments use ReplicationControllers: kubectl get rc"))
            }
            Missing::Documentation => {
                ("documentation of fields", key("kubectl get -o yaml shows the fields; docs/proposal.md explains them"))
            }
        };
        CommandError::new(format!("the first design of Deployments has no {what}")).hint(Hint::from(way))
    }
}
