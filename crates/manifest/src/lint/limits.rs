//! Computes the numbers of Pods that maxSurge and maxUnavailable allow, to show them next to these fields.

use rollscope_api::deployment::Deployment;
use rollscope_api::value::{Position, Value};
use rollscope_api::{decode, defaults, yaml};
use rollscope_cluster::controllers::deployment::bounds::bounds_of;

/// The limits that a field sets for a rollout. With `replicas: 15` and `maxSurge: 10%`, the ceiling is 17.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    /// Position of the field's key.
    pub at: Position,
    /// Maximum number of Pods.
    pub ceiling: Option<u32>,
    /// Minimum number of available Pods.
    pub floor: Option<u32>,
}

/// Returns the limits of all Deployments in a valid manifest. They belong to `maxSurge` and `maxUnavailable`, or to `replicas` if
/// the manifest has neither.
pub fn limits(text: &str) -> Vec<Limit> {
    yaml::parse_documents(text).into_iter().flatten().flat_map(|document| limits_of_object(&document.value)).collect()
}

fn limits_of_object(object: &Value) -> Vec<Limit> {
    if decode::type_meta(object).0 != "Deployment" {
        return Vec::new();
    }
    let mut defaulted = object.clone();
    decode::drop_null_members(&mut defaulted);
    defaults::apply(&mut defaulted);
    let Some((floor, ceiling)) = bounds_of(&Deployment::from_value(&defaulted).spec) else { return Vec::new() };
    let position = |path: &[&str]| object.at_path(path).map(|value| value.key_at).filter(|at| at.is_known());
    let surge = position(&["spec", "strategy", "rollingUpdate", "maxSurge"]);
    let unavailable = position(&["spec", "strategy", "rollingUpdate", "maxUnavailable"]);
    let replicas = if surge.is_none() && unavailable.is_none() { position(&["spec", "replicas"]) } else { None };
    let limit = |at: Option<Position>, ceiling: Option<u32>, floor: Option<u32>| at.map(|at| Limit { at, ceiling, floor });
    let all = [limit(surge, Some(ceiling), None), limit(unavailable, None, Some(floor)), limit(replicas, Some(ceiling), Some(floor))];
    all.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_belong_to_the_fields_that_set_them() {
        let with = |strategy: &str| {
            let text = format!("apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: web}}\nspec:\n  replicas: 15\n{strategy}");
            limits(&text).into_iter().map(|limit| (limit.at.line, limit.ceiling, limit.floor)).collect::<Vec<_>>()
        };
        assert_eq!(with(""), [(5, Some(19), Some(12))]);
        let given = "  strategy:\n    rollingUpdate:\n      maxSurge: 10%\n      maxUnavailable: 10%\n";
        assert_eq!(with(given), [(8, Some(17), None), (9, None, Some(14))]);
        assert_eq!(with("  strategy: {type: Recreate}\n"), []);
        assert_eq!(limits("kind: Pod\nmetadata: {name: x}"), []);
        assert_eq!(limits("kind: Deployment\nspec: 3"), []);
    }
}
