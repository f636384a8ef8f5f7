//! The images of a cluster: how their containers behave, and how many Pods have used them.

use super::{ContainerSpec, ImageBehaviour, MainContainer};
use crate::apiserver::store::Store;
use crate::cluster::ClusterConfig;
use crate::random::Random;
use crate::snapshot::{Finding, Scope};
use ecow::EcoString;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug)]
pub(super) struct Images {
    pub(super) main_container: MainContainer,
    /// Draws delays from ranges.
    pub(super) random: Random,
    pub(super) init_containers: Option<Duration>,
    behaviours: BTreeMap<String, Rc<ImageBehaviour>>,
    pods_created: BTreeMap<EcoString, u64>,
    /// The findings of a snapshot, by the UID of their Deployment. A description of an image overrules them.
    findings: Rc<BTreeMap<Uid, Vec<Finding>>>,
}

impl Images {
    pub(super) fn new(config: &ClusterConfig) -> Images {
        Images {
            main_container: config.main_container,
            random: Random::new(config.seed),
            init_containers: config.init_containers,
            behaviours: config.images.iter().map(|(name, image)| (name.clone(), Rc::new(image.clone()))).collect(),
            pods_created: BTreeMap::new(),
            findings: Rc::new(
                config
                    .snapshot
                    .iter()
                    .flat_map(|it| it.usable_workloads().map(|workload| (workload.deployment.metadata.uid, it.findings(workload))))
                    .collect(),
            ),
        }
    }

    /// Returns how containers of an image behave that start now.
    pub(super) fn behaviour(&self, image: &str) -> Rc<ImageBehaviour> {
        let is_about_it = |finding: &&Finding| matches!(&finding.scope, Scope::Image(name) if name == image);
        let found = || self.findings.values().flatten().find(is_about_it).map(|finding| &finding.behaviour);
        self.described(image).or_else(found).cloned().unwrap_or_default()
    }

    pub(super) fn described(&self, image: &str) -> Option<&Rc<ImageBehaviour>> {
        self.behaviours.get(image)
    }

    /// Returns how a container of a Pod behaves according to a snapshot.
    pub(super) fn finding(&self, pod: &Pod, container: &ContainerSpec, store: &Store) -> Option<Rc<ImageBehaviour>> {
        self.findings.first_key_value()?;
        let (deployment, template) = store.origin_of(pod)?;
        let finding = self.findings.get(&deployment)?.iter().find(|it| it.applies_to(template, &container.name, &container.image))?;
        Some(finding.behaviour.clone())
    }

    pub(super) fn describe(&mut self, image: &str, behaviour: ImageBehaviour) {
        self.behaviours.insert(image.to_string(), Rc::new(behaviour));
    }

    /// Counts a new Pod. Returns the number of Pods with this image before it.
    pub(super) fn count_pod(&mut self, image: &EcoString) -> u64 {
        let count = self.pods_created.entry(image.clone()).or_insert(0);
        std::mem::replace(count, *count + 1)
    }

    pub(super) fn has_had_pods(&self, image: &str) -> bool {
        self.pods_created.contains_key(image)
    }
}
