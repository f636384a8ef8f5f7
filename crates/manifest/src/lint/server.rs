//! Asks an API server about the objects of a manifest, one at a time, and stores none of them.
//!
//! `kubectl apply` changes an existing object with a patch, and the server's errors then refer to the patch. To get errors that refer
//! to the manifest, this module sends whole objects: it creates an object, or replaces the one in the old manifest.

use super::kubectl::create_namespace;
use super::report::UpdateOutcome;
use rollscope_api::defaults;
use rollscope_api::errors::{ApiError, Reason};
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::Served;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::object::Resource;
use std::collections::BTreeSet;

pub(super) struct Server {
    /// Holds the objects of the old manifest.
    cluster: Cluster,
    has_every_namespace: bool,
    /// The namespaces and names of the old objects whose selector is a default. `kubectl apply` leaves such a selector as it is.
    defaulted_selectors: Vec<(String, String)>,
    pub(super) namespaces: BTreeSet<String>,
}

pub(super) struct Answer {
    pub(super) served: Result<Served, ApiError>,
    /// Set if an existing Deployment or ReplicaSet is updated and the new one can be decoded.
    pub(super) update: Option<UpdateOutcome>,
}

impl Server {
    /// Creates a server with the given namespaces. With `None`, every namespace with a valid name exists.
    pub(super) fn new(release: Release, namespaces: Option<&[String]>) -> Server {
        Server {
            cluster: Cluster::new(&ClusterConfig { release, nodes: 0, ..ClusterConfig::default() }),
            defaulted_selectors: Vec::new(),
            has_every_namespace: namespaces.is_none(),
            namespaces: namespaces.unwrap_or_default().iter().cloned().collect(),
        }
    }

    /// Stores an object of the old manifest and creates its namespace.
    ///
    /// Skips Pods, so that `send` creates them again: to replace a Pod, the request must contain the fields that the server added to
    /// it, and manifests do not have them.
    pub(super) fn store(&mut self, resource: Resource, object: &Value) -> Result<(), ApiError> {
        if resource == Resource::Pods {
            return Ok(());
        }
        let (namespace, name) = location(resource, object);
        self.defaulted_selectors.extend(lacks_old_selector(object).then(|| (namespace.clone(), name)));
        create_namespace(&mut self.cluster, &namespace);
        let stored = self.cluster.api_create(resource, &namespace, object, false);
        self.namespaces.insert(namespace);
        stored.map(drop)
    }

    /// Creates or replaces an object in a copy of the cluster.
    pub(super) fn send(&mut self, resource: Resource, object: &mut Value) -> Answer {
        let (namespace, name) = location(resource, object);
        let mut cluster = self.cluster.clone();
        if self.has_every_namespace {
            self.namespaces.insert(namespace.clone());
        }
        if self.namespaces.contains(&namespace) {
            create_namespace(&mut cluster, &namespace);
        }
        let old = cluster.api_get(resource, &namespace, &name).ok();
        let served = match &old {
            None => cluster.api_create(resource, &namespace, object, false),
            Some(old) => {
                let keeps_selector = lacks_old_selector(object) && self.defaulted_selectors.contains(&(namespace.clone(), name.clone()));
                if let Some(selector) = old.at_path(&["spec", "selector"]).filter(|_| keeps_selector) {
                    object.entry("spec").set("selector", selector.clone());
                }
                // The UID and version in the manifest belong to another object, so the server would report a conflict.
                defaults::wipe_object_meta_system_fields(object);
                object.entry("metadata").as_map_mut().and_then(|metadata| metadata.remove("resourceVersion"));
                cluster.api_update(resource, &namespace, &name, object, false)
            }
        };
        if resource == Resource::Namespaces && served.is_ok() {
            self.namespaces.insert(name);
        }
        let is_decoded = served.as_ref().err().is_none_or(|error| error.reason == Reason::Invalid);
        let generation_before = old.as_ref().and_then(generation).filter(|_| is_decoded);
        let generation_after = served.as_ref().ok().and_then(|served| generation(&served.object));
        Answer { served, update: generation_before.map(|generation_before| UpdateOutcome { generation_before, generation_after }) }
    }
}

fn lacks_old_selector(object: &Value) -> bool {
    rollscope_api::beta::version_of(object).is_some() && object.at_path(&["spec", "selector"]).is_none()
}

fn generation(object: &Value) -> Option<i64> {
    object.at_path(&["metadata", "generation"]).and_then(Value::as_i64)
}

/// Returns the namespace and the name that an object's URL has.
fn location(resource: Resource, object: &Value) -> (String, String) {
    let text = |key: &str| object.at_path(&["metadata", key]).and_then(Value::as_str).unwrap_or_default().to_string();
    let namespace = match text("namespace") {
        _ if !resource.info().namespaced => String::new(),
        namespace if namespace.is_empty() => "default".to_string(),
        namespace => namespace,
    };
    (namespace, text("name"))
}

#[cfg(test)]
mod tests {
    use crate::lint::{LintOptions, Severity, lint};

    /// Returns the lines of the errors in `new`, after `old` was applied.
    fn error_lines(old: &str, new: &str) -> Vec<u32> {
        let report = lint(new, &LintOptions { update_from: Some(old), ..LintOptions::default() });
        report.findings.iter().filter(|finding| finding.severity == Severity::Error).map(|finding| finding.at.line).collect()
    }

    #[test]
    fn errors_of_stored_kinds_have_positions() {
        let quota = "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: a}\nspec:\n  hard:\n    pods: 3\n";
        assert_eq!(error_lines("", &quota.replace('3', "x")), [6]);
        assert_eq!(error_lines(quota, &quota.replace("name: a", "name: a, labels: {a b: c}")), [3]);
    }

    #[test]
    fn errors_of_services_autoscalers_and_budgets_stand_at_their_line() {
        let service = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  type: NodePort\n  clusterIP: 10.0.0.1\n  ports:\n  - port: 80\n    nodePort: 30000\n";
        let autoscaler = "apiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nmetadata: {name: a}\nspec:\n  \
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}\n  maxReplicas: 3\n  targetCPUUtilizationPercentage: 50\n";
        let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: a}\nspec:\n  selector: {}\n  minAvailable: 50%\n";
        for (valid, right, wrong, line) in [
            (service, "30000", "80", 9),
            (service, "10.0.0.1", "10.0.0.2", 6),
            (service, "nodePort", "hostPort", 9),
            (autoscaler, "50", "0", 7),
            (autoscaler, "apps/v1", "v1", 5),
            (budget, "50%", "half", 6),
        ] {
            assert!(error_lines(valid, valid).is_empty(), "{valid}");
            assert_eq!(error_lines(valid, &valid.replace(right, wrong)), [line], "{wrong}");
        }
    }

    #[test]
    fn pods_can_change_their_image() {
        let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    image: b\n";
        assert!(error_lines(pod, &pod.replace("image: b", "image: c")).is_empty());
        assert_eq!(error_lines(pod, &pod.replace("image: b", "image: ' c'")), [7]);
    }

    #[test]
    fn an_object_that_was_read_from_a_cluster_can_be_edited() {
        let live = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, uid: b, resourceVersion: '7'}\ndata: {c: d}\n";
        assert!(error_lines(live, &live.replace("c: d", "c: e")).is_empty());
    }
}
