//! A 64-bit fingerprint of a cluster's state, which is the same on every platform.

use super::Cluster;
use crate::object::RESOURCES;
use fnv::FnvHasher;
use std::hash::Hasher;

impl Cluster {
    /// Hashes the time, the resource version and every object as the API server sends it, with FNV-1a 64.
    ///
    /// Takes time in proportion to the number of objects, so it is for tests, not for every step.
    pub fn fingerprint(&self) -> u64 {
        let mut hasher = FnvHasher::default();
        hasher.write(&self.now().0.to_le_bytes());
        hasher.write(&self.store().resource_version().to_le_bytes());
        for info in &RESOURCES {
            for object in self.store().list(info.resource) {
                hasher.write(object.to_value().to_json().as_bytes());
            }
        }
        hasher.finish()
    }
}
