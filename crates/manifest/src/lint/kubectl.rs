//! Runs the real `kubectl apply` in a separate cluster whose clock does not advance.

use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::object::Resource;
use rollscope_kubectl::{Line, Process};
use std::collections::BTreeSet;

/// The output of a command and its exit status.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Printed {
    pub stdout: String,
    pub stderr: String,
    pub exit: i32,
}

/// Creates a cluster that has `default`, `kube-system` and these namespaces.
pub fn cluster(namespaces: &BTreeSet<String>) -> Cluster {
    cluster_in(Release::default(), namespaces)
}

fn cluster_in(release: Release, namespaces: &BTreeSet<String>) -> Cluster {
    let mut cluster = Cluster::new(&ClusterConfig { release, ..ClusterConfig::default() });
    namespaces.iter().for_each(|name| create_namespace(&mut cluster, name));
    cluster
}

/// Runs `kubectl apply -f -` in a new cluster, after applying the manifest `before`.
pub(super) fn apply(release: Release, before: Option<&str>, stdin: &str, namespaces: &BTreeSet<String>) -> Printed {
    let mut cluster = cluster_in(release, namespaces);
    if let Some(before) = before {
        run(&mut cluster, before);
    }
    run(&mut cluster, stdin)
}

/// Creates a namespace unless it exists or its name is invalid.
pub(super) fn create_namespace(cluster: &mut Cluster, name: &str) {
    let object = Value::map([
        ("apiVersion", Value::from("v1")),
        ("kind", Value::from("Namespace")),
        ("metadata", Value::map([("name", Value::from(name))])),
    ]);
    let _ = cluster.api_create(Resource::Namespaces, "", &object, false);
}

/// Runs `kubectl apply -f -`.
pub fn run(cluster: &mut Cluster, stdin: &str) -> Printed {
    let words = ["apply", "-f", "-"].map(str::to_string);
    let process = Process::start(cluster, "kubectl apply -f -", &words, Some(stdin));
    let joined = |lines: &[Line]| lines.iter().map(|line| format!("{}\n", line.text)).collect::<String>();
    Printed { stdout: joined(&process.out), stderr: joined(&process.err), exit: process.exit.unwrap_or_default() }
}
