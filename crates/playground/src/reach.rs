//! Which Deployments a command concerns. The timeline of one Deployment leaves out what was done to others.

use crate::branch::Branch;
use crate::command::{Command, ScenarioInjection};
use crate::rollout::{deployment_of, deployment_of_pod};
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::object::{Object, Resource};
use std::collections::BTreeSet;

/// The part of a cluster that an input has changed, as far as rollouts can depend on it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Reach {
    /// The keys of Deployments that were changed, or whose ReplicaSets or Pods were.
    deployments: BTreeSet<String>,
    /// The keys of Deployments that were created or got another template.
    templates: BTreeSet<String>,
    /// Namespaces in which a quota, Service, autoscaler or budget was changed, or an object that Pods may need.
    namespaces: BTreeSet<String>,
    has_nodes: bool,
}

impl Reach {
    pub(crate) fn of(changes: &[Change], cluster: &Cluster) -> Reach {
        let mut reach = Reach::default();
        for change in changes {
            match change.new.as_ref().or(change.old.as_ref()) {
                Some(Object::Deployment(d)) => {
                    reach.deployments.insert(d.metadata.key().to_string());
                    if !matches!(&change.old, Some(Object::Deployment(old)) if old.spec.template == d.spec.template) {
                        reach.templates.insert(d.metadata.key().to_string());
                    }
                }
                Some(Object::ReplicaSet(rs)) => reach.deployments.extend(deployment_of(cluster, rs)),
                Some(Object::Pod(pod)) => reach.deployments.extend(deployment_of_pod(cluster, pod)),
                Some(Object::Node(_)) => reach.has_nodes = true,
                Some(object) if affects_pods(change.resource, cluster) => {
                    reach.namespaces.insert(object.metadata().namespace.to_string());
                }
                _ => {}
            }
        }
        reach
    }

    fn includes(&self, deployment: &str) -> bool {
        let namespace = deployment.split('/').next().unwrap_or_default();
        self.has_nodes || self.deployments.contains(deployment) || self.namespaces.contains(namespace)
    }
}

fn affects_pods(resource: Resource, cluster: &Cluster) -> bool {
    use Resource::*;
    let is_needed = matches!(resource, ConfigMaps | Secrets | PersistentVolumeClaims | ServiceAccounts | LimitRanges);
    matches!(resource, ResourceQuotas | Services | HorizontalPodAutoscalers | PodDisruptionBudgets)
        || (is_needed && cluster.kubelets().is_detailed())
}

impl Branch {
    /// Returns the index of the last input so far that gave a Deployment, `namespace/name`, a template.
    pub(crate) fn last_new_template(&self, deployment: &str) -> usize {
        self.new_templates(deployment).take_while(|&input| input < self.moment().inputs).last().unwrap_or(0)
    }

    /// Iterates over the indices of the known inputs that create a Deployment, `namespace/name`, or give it another template.
    pub(crate) fn new_templates(&self, deployment: &str) -> impl Iterator<Item = usize> {
        self.history.reaches.iter().enumerate().filter(move |(_, reach)| reach.templates.contains(deployment)).map(|(index, _)| index)
    }

    /// Returns whether an input may matter for a Deployment, `namespace/name`. A command that has changed nothing does not.
    pub fn concerns(&self, input: usize, deployment: &str) -> bool {
        let (Some(reach), Some(input)) = (self.reach(input), self.inputs().get(input)) else { return true };
        match &input.command {
            Command::Inject(ScenarioInjection { injection: Injection::Image { name, .. }, .. }) => {
                let users = deployments_with_image(self.last_known_cluster(), name);
                users.is_empty() || users.contains(deployment)
            }
            // Stopping a node or a controller changes no object at once.
            Command::Inject(_) if *reach == Reach::default() => true,
            _ => reach.includes(deployment),
        }
    }
}

/// Returns the keys of Deployments with a ReplicaSet that has this image.
fn deployments_with_image(cluster: &Cluster, image: &str) -> BTreeSet<String> {
    let owner = |object: &Object| match object {
        Object::ReplicaSet(rs) if cluster.main_container().image_of_replica_set(rs) == image => deployment_of(cluster, rs),
        _ => None,
    };
    cluster.store().list(Resource::ReplicaSets).filter_map(owner).collect()
}
