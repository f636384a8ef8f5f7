//! Computes the label `pod-template-hash`, which ties ReplicaSets and Pods to a Pod template.
//!
//! Models `controller.ComputeHash` (pkg/controller) and `dump.ForHash` (k8s.io/utils/dump): the text that go-spew
//! prints for the template with `%#v` is hashed with FNV-1a, and the hash is encoded in letters and digits that cannot
//! form words. The hash 2166136261 becomes `65bb57b6b5`. Leaves out timestamps, which are always zero in a template
//! that users apply.

mod go_dump;

use crate::names::safe_encode_string;
use crate::release::Release;
use crate::value::Value;
use std::fmt::{self, Write};

/// 32-bit FNV-1a, as in Go's `hash/fnv`.
struct Fnv1a32(u32);

impl Fnv1a32 {
    fn new() -> Fnv1a32 {
        Fnv1a32(0x811c_9dc5)
    }

    fn write_bytes(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            self.0 = (self.0 ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        }
    }
}

impl Write for Fnv1a32 {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.write_bytes(text.as_bytes());
        Ok(())
    }
}

/// Computes the hash that a decoded and defaulted template has in 1.36.
pub fn compute_hash(template: &Value, collision_count: Option<i32>) -> String {
    compute_hash_in(Release::default(), template, collision_count)
}

/// Computes the hash of a decoded and defaulted template. Models `ComputeHash`.
///
/// `None` and `Some(0)` give different hashes: a collision count is hashed only if it is set.
pub fn compute_hash_in(release: Release, template: &Value, collision_count: Option<i32>) -> String {
    let empty = Value::default();
    let part = |key: &str| template.get(key).unwrap_or(&empty);
    compute_hash_of_parts(release, part("metadata"), part("spec"), collision_count)
}

/// Like `compute_hash_in`, for callers that store the two fields of a template separately.
pub fn compute_hash_of_parts(release: Release, metadata: &Value, spec: &Value, collision_count: Option<i32>) -> String {
    let mut hasher = Fnv1a32::new();
    go_dump::write_template(release, metadata, spec, &mut hasher).expect("hashing cannot fail");
    if let Some(count) = collision_count {
        // Upstream writes an 8-byte buffer but fills only the first 4 bytes.
        hasher.write_bytes(&count.to_le_bytes());
        hasher.write_bytes(&[0; 4]);
    }
    safe_encode_string(&hasher.0.to_string())
}

/// Returns the text that 1.36 hashes.
pub fn dump(template: &Value) -> String {
    dump_in(Release::default(), template)
}

/// Returns the text that is hashed. It names every field, so a release with a new field has new hashes.
pub fn dump_in(release: Release, template: &Value) -> String {
    let empty = Value::default();
    let part = |key: &str| template.get(key).unwrap_or(&empty);
    let mut out = String::new();
    go_dump::write_template(release, part("metadata"), part("spec"), &mut out).expect("writing to a String cannot fail");
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fnv1a_of_known_texts() {
        for (text, hash) in [("", 0x811c_9dc5), ("a", 0xe40c_292c), ("foobar", 0xbf9c_f968)] {
            let mut hasher = Fnv1a32::new();
            hasher.write_bytes(text.as_bytes());
            assert_eq!(hasher.0, hash, "{text}");
        }
    }

    #[test]
    fn an_empty_template_has_a_hash() {
        let template = Value::default();
        assert!(dump(&template).starts_with("(v1.PodTemplateSpec){ObjectMeta:(v1.ObjectMeta){Name:(string) "));
        assert_ne!(compute_hash(&template, None), compute_hash(&template, Some(0)));
    }
}
