//! Kubernetes' descriptions of API types and fields. `build.rs` takes them from `k8s-openapi`, which no program of ours links.

/// A JSON object with a JSON Schema for each type, by a name such as `io.k8s.api.core.v1.PodSpec`. A `$ref` is such a name.
pub const JSON: &str = include_str!(concat!(env!("OUT_DIR"), "/documentation.json"));
