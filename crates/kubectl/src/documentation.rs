//! Kubernetes' documentation of API fields, which `kubectl explain` and the manifest editor show.
//!
//! It comes from `rollscope-documentation`, and the feature `documentation` compiles it in. The page fetches it as `documentation.json`
//! and calls `load`, because it takes a quarter of a megabyte.

use rollscope_api::schema::Struct;
use serde_json::{Map, Value};
use std::sync::OnceLock;

/// OpenAPI schemas by name, such as `io.k8s.api.core.v1.PodSpec`.
pub(crate) type Schemas = Map<String, Value>;

static SCHEMAS: OnceLock<Schemas> = OnceLock::new();

/// Loads the contents of `documentation.json`, unless that has been done before. Returns whether they are valid.
pub fn load(json: &str) -> bool {
    match serde_json::from_str::<Schemas>(json) {
        Ok(schemas) => {
            SCHEMAS.get_or_init(|| schemas);
            true
        }
        Err(_) => false,
    }
}

pub fn is_loaded() -> bool {
    schemas().is_some()
}

#[cfg(any(test, feature = "documentation"))]
pub(crate) fn schemas() -> Option<&'static Schemas> {
    Some(SCHEMAS.get_or_init(|| serde_json::from_str(rollscope_documentation::JSON).unwrap_or_default()))
}

#[cfg(not(any(test, feature = "documentation")))]
pub(crate) fn schemas() -> Option<&'static Schemas> {
    SCHEMAS.get()
}

/// Returns the description of a field. `None` if there is none, or the documentation is not loaded.
pub fn of_field(structure: &Struct, name: &str) -> Option<&'static str> {
    // The older versions of apps have the documentation of v1.
    let package = if structure.package.contains(".apps.") { "io.k8s.api.apps.v1" } else { structure.package };
    schemas()?.get(&format!("{package}.{}", structure.short_name()))?["properties"][name]["description"].as_str()
}

/// Returns the description of a struct.
pub fn of_struct(structure: &Struct) -> Option<&'static str> {
    schemas()?.get(&structure.openapi_name())?["description"].as_str()
}

#[cfg(test)]
mod tests {
    use super::*;
    use rollscope_api::schema;

    #[test]
    fn fields_have_descriptions() {
        let deployment = schema::root("apps/v1", "Deployment").expect("the schema has Deployments");
        let text = of_field(deployment, "spec").expect("the field is documented");
        assert_eq!(text, "Specification of the desired behavior of the Deployment.");
        assert_eq!(of_field(deployment, "spek"), None);
        assert!(load("{}"), "valid JSON is accepted, but does not replace the loaded schemas");
        assert!(!load("["), "invalid JSON is refused");
        assert!(of_field(deployment, "spec").is_some());
    }
}
