//! The images of a cluster: how their containers behave, and how many Pods have used them.

use super::{ImageBehaviour, MainContainer};
use crate::cluster::ClusterConfig;
use crate::random::Random;
use ecow::EcoString;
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
}

impl Images {
    pub(super) fn new(config: &ClusterConfig) -> Images {
        Images {
            main_container: config.main_container,
            random: Random::new(config.seed),
            init_containers: config.init_containers,
            behaviours: config.images.iter().map(|(name, image)| (name.clone(), Rc::new(image.clone()))).collect(),
            pods_created: BTreeMap::new(),
        }
    }

    /// Returns how containers of an image behave that start now.
    pub(super) fn behaviour(&self, image: &str) -> Rc<ImageBehaviour> {
        self.behaviours.get(image).cloned().unwrap_or_default()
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
