//! Says why the Deployment controller goes no further, by asking its own rules about the objects of the snapshot.

use crate::{Case, plain};
use rollscope_api::deployment::DeploymentStrategy;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::deployment::decision::DeploymentDecision;
use rollscope_cluster::controllers::deployment::rolling::{grow_new, shrink_old};
use rollscope_playground::explain::{CalculationRow, calculation};

#[derive(Clone, Debug, PartialEq)]
pub struct Blocked {
    pub sentence: String,
    pub calculation: Vec<CalculationRow>,
}

impl Case<'_> {
    /// Returns `None` if the controller would act now.
    pub(crate) fn blocked(self) -> Option<Blocked> {
        let (deployment, replica_sets) = (&self.workload.deployment, &self.workload.replica_sets);
        let sentence = if self.workload.is_behind(Controller::Deployment) {
            return None;
        } else if deployment.metadata.deletion_timestamp.is_some() {
            self.say("The Deployment is being deleted: only its status is still updated.", &[])
        } else if deployment.spec.paused {
            self.say("While a Deployment is paused, the controller only scales it, and its progress deadline does not run.", &[])
        } else if !self.awaited_pods().is_empty() {
            self.say("Recreate waits until the last old Pod is gone.", &[])
        } else if replica_sets.active_old().count() == 0 {
            replica_sets.new.as_ref().filter(|new| new.spec.replicas == deployment.spec.replicas)?;
            self.say("The controller has nothing left to do: the new ReplicaSet asks for all replicas, and no old one for any.", &[])
        } else if deployment.spec.strategy == DeploymentStrategy::Recreate {
            return None;
        } else {
            return self.between_bounds();
        };
        Some(Blocked { sentence, calculation: Vec::new() })
    }

    fn between_bounds(self) -> Option<Blocked> {
        let (deployment, replica_sets) = (&self.workload.deployment, &self.workload.replica_sets);
        let growth = grow_new(deployment, replica_sets).ok()??;
        let [shrinkage] = <[_; 1]>::try_from(shrink_old(deployment, replica_sets)).ok()?;
        let up = match &growth {
            DeploymentDecision::NewReplicaSetBlocked { size, .. } => {
                self.say("The controller adds no Pod, because there may be at most {} (maxSurge).", &[&size.surge.as_ref()?.max_total_pods])
            }
            DeploymentDecision::NewReplicaSetAtSize { .. } => {
                self.say("The controller has already given the new ReplicaSet all replicas.", &[])
            }
            _ => return None,
        };
        let minimum = match &shrinkage {
            DeploymentDecision::NothingToScaleDown(sum) => sum.min_available,
            DeploymentDecision::OldReplicaSetsKept(sum) => sum.min_available,
            _ => return None,
        };
        let down =
            self.say("It removes no old Pod until another new one is available, because the minimum is {} (maxUnavailable).", &[&minimum]);
        let rows = [growth, shrinkage].into_iter().flat_map(|decision| calculation(&decision, self.language));
        let calculation = rows.map(|row| CalculationRow { sum: plain(&row.sum), ..row }).collect();
        Some(Blocked { sentence: [up, down].join(self.language.word(" ")), calculation })
    }
}
