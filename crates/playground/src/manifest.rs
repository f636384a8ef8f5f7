//! The manifest of an apply command, with the kinds, names and images of its objects.

mod as_deployed;
mod dumped;
mod merge;
mod start_up;

pub use as_deployed::Deployed;
pub use merge::carry_change;
pub(crate) use merge::only_changed_line;
pub use start_up::{ProbeKind, StartUp};

use crate::assumptions::ASSUMED;
use dumped::DumpedStatus;
use rollscope_api::decode::type_meta;
use rollscope_api::defaults::image_name_error;
use rollscope_api::first_design::API_VERSION;
use rollscope_api::hint::Hint;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::release::Release;
use rollscope_api::value::{Position, Value};
use rollscope_api::yaml;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::MainContainer;
use rollscope_cluster::object::Resource;
use rollscope_kubectl::kinds::canonical_kind_in;
use std::rc::Rc;
use std::time::Duration;

/// Parsed once when it is created.
#[derive(Clone, Debug, PartialEq)]
pub struct Manifest {
    text: String,
    objects: Vec<ManifestObject>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ManifestObject {
    pub kind: String,
    /// Empty if the manifest does not set one.
    pub namespace: String,
    pub name: String,
    /// The containers in order. Leaves out init containers.
    pub containers: Vec<ManifestContainer>,
    /// The index of the container that `MainContainer::Named` finds.
    named_container: usize,
    /// `None` for kinds that are not modelled.
    pub resource: Option<Resource>,
    /// How long its Pods may take to terminate, in seconds.
    pub grace_period_seconds: u32,
    /// `spec.replicas`, and where it begins.
    pub replicas: Option<(i64, Position)>,
    /// The spec of its Pods, if they are simulated.
    pub(crate) pod_spec: Option<Rc<Value>>,
    /// It only stands in for an object that the experiment assumes to exist.
    pub is_assumed: bool,
    /// The status of a Deployment that was read from a cluster.
    status: Option<DumpedStatus>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ManifestContainer {
    pub name: String,
    pub image: String,
    /// Where the image begins, including a quote before it.
    pub image_at: Position,
    /// The start-up time that the probes of its Pod suggest. A Pod is ready when its slowest container is.
    pub start_up: Option<StartUp>,
    /// The longest start-up time that its startup probe allows.
    pub startup_limit: Option<Duration>,
}

/// A part of a line. Columns count characters from 1, and `to` is the column after the last one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextRange {
    pub line: u32,
    pub from: u32,
    pub to: u32,
}

impl ManifestObject {
    /// Returns the namespace. `default` is that of objects that do not set one.
    pub fn namespace<'a>(&'a self, default: &'a str) -> &'a str {
        if self.namespace.is_empty() { default } else { &self.namespace }
    }

    /// Returns `namespace/name`. `default_namespace` is that of objects that do not set one.
    pub fn key(&self, default_namespace: &str) -> String {
        format!("{}/{}", self.namespace(default_namespace), self.name)
    }

    /// Returns the container whose image determines how the Pods behave.
    pub fn main_container(&self, main: MainContainer) -> Option<&ManifestContainer> {
        match main {
            MainContainer::First => self.containers.first(),
            MainContainer::Named => self.containers.get(self.named_container),
        }
    }
}

impl Manifest {
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the objects of all documents, including those in Lists. Skips documents that are not valid YAML.
    pub fn objects(&self) -> &[ManifestObject] {
        &self.objects
    }

    /// Returns whether all objects are of this kind. `false` if there are none.
    pub fn is_only(&self, kind: &str) -> bool {
        !self.objects.is_empty() && self.objects.iter().all(|object| object.kind == kind)
    }

    /// Returns whether it only has objects that the experiment assumes to exist.
    pub fn is_assumed(&self) -> bool {
        !self.objects.is_empty() && self.objects.iter().all(|object| object.is_assumed)
    }

    /// Returns whether the page itself applies manifests like this one, so that it is not what the user is working on.
    pub fn is_auxiliary(&self) -> bool {
        self.is_only("ResourceQuota") || self.is_assumed() || self.fills_nodes()
    }

    /// Parses the text again and returns the objects themselves.
    pub fn values(&self) -> Vec<Value> {
        values(&self.text)
    }

    /// Returns the images of all Pods that are simulated.
    pub fn images(&self) -> impl Iterator<Item = &str> {
        self.simulated().flat_map(|object| &object.containers).map(|container| container.image.as_str())
    }

    /// Returns what a user should know after applying the manifest, and would not see in the cluster.
    pub(crate) fn note(&self, cluster: &Cluster) -> Option<Hint> {
        // The simple kubelet starts any image.
        let invalid = self.images().find(|image| !cluster.kubelets().is_detailed() && image_name_error(image).is_some());
        let note = |image| Hint::new("{} is not a valid image name: in a real cluster, its Pods stay in InvalidImageName.", &[&image]);
        invalid.map(note).or_else(|| self.status_note())
    }

    /// Returns the image of the application in a Deployment, `namespace/name`, or else in the first object that has one.
    pub fn main_image(&self, deployment: &str) -> Option<&str> {
        let objects = self.deployment(deployment, "default").into_iter().chain(self.simulated());
        objects.filter_map(|object| object.main_container(MainContainer::Named)).map(|container| container.image.as_str()).next()
    }

    fn simulated(&self) -> impl Iterator<Item = &ManifestObject> {
        self.objects.iter().filter(|object| Resource::of_kind(&object.kind).is_some())
    }

    /// Returns the Deployment with this key, or else the first one.
    pub fn deployment(&self, key: &str, default_namespace: &str) -> Option<&ManifestObject> {
        let deployments = || self.objects.iter().filter(|object| object.kind == "Deployment");
        deployments().find(|object| object.key(default_namespace) == key).or_else(|| deployments().next())
    }

    /// Returns the place of an image's tag. If the image has no tag, it is the empty range behind it.
    pub fn tag_range(&self, container: &ManifestContainer) -> Option<TextRange> {
        let (start, image) = self.scalar(container.image_at, &container.image)?;
        let name = image.rfind('/').map_or(0, |slash| slash + 1);
        let tag = image[name..].find([':', '@']).map_or(image.len(), |separator| name + separator + 1);
        let column = |offset: usize| start + image[..offset].chars().count() as u32;
        Some(TextRange { line: container.image_at.line, from: column(tag), to: column(image.len()) })
    }

    /// Returns the place of the number in `spec.replicas`.
    pub fn replicas_range(&self, object: &ManifestObject) -> Option<TextRange> {
        let (_, at) = object.replicas?;
        let rest: Vec<char> = self.text.lines().nth(at.line as usize - 1)?.chars().skip(at.column as usize - 1).collect();
        let digits = rest.iter().take_while(|c| c.is_ascii_alphanumeric()).count() as u32;
        Some(TextRange { line: at.line, from: at.column, to: at.column + digits })
    }

    /// Finds a text value in its line. Returns the column of its first character after a quote.
    fn scalar<'a>(&self, at: Position, value: &'a str) -> Option<(u32, &'a str)> {
        let line = self.text.lines().nth(at.line.checked_sub(1)? as usize)?;
        let rest: String = line.chars().skip(at.column.saturating_sub(1) as usize).collect();
        let is_quoted = rest.starts_with(['"', '\'']);
        rest[usize::from(is_quoted)..].starts_with(value).then_some((at.column + u32::from(is_quoted), value))
    }
}

impl<T: Into<String>> From<T> for Manifest {
    fn from(text: T) -> Manifest {
        let text = text.into();
        let objects = values(&text).iter().map(object).collect();
        Manifest { text, objects }
    }
}

fn values(text: &str) -> Vec<Value> {
    let mut values = Vec::new();
    for document in yaml::parse_documents(text).into_iter().flatten() {
        match document.value.get("items") {
            Some(items) if type_meta(&document.value).0.ends_with("List") => values.extend_from_slice(items.items()),
            _ => values.push(document.value),
        }
    }
    values
}

fn object(value: &Value) -> ManifestObject {
    let metadata = |key: &str| text(value.at_path(&["metadata", key]));
    let template = value.at_path(&["spec", "template"]).unwrap_or(value);
    let pod_spec = template.get("spec");
    let containers = containers(pod_spec.and_then(|spec| spec.get("containers")).map(Value::items).unwrap_or_default());
    let template_metadata = template.get("metadata").map(ObjectMeta::from_value).unwrap_or_default();
    let container_names = containers.iter().map(|container| container.name.as_str());
    let grace_period = pod_spec.and_then(|spec| spec.get("terminationGracePeriodSeconds")?.as_i64());
    let replicas = value.at_path(&["spec", "replicas"]).and_then(|replicas| Some((replicas.as_i64()?, replicas.at)));
    // A manifest belongs to no release, so the beta versions count too.
    let resource = Resource::of_kind(if type_meta(value) == ("Deployment", API_VERSION) {
        "Deployment"
    } else {
        canonical_kind_in(Release::V1_15, value)
    });
    let has_pods = matches!(resource, Some(Resource::Deployments | Resource::ReplicaSets | Resource::Pods));
    ManifestObject {
        pod_spec: pod_spec.filter(|_| has_pods).cloned().map(Rc::new),
        is_assumed: value.at_path(&["metadata", "annotations", ASSUMED]).is_some(),
        status: DumpedStatus::of(value).filter(|_| resource == Some(Resource::Deployments)),
        kind: type_meta(value).0.to_string(),
        namespace: metadata("namespace"),
        name: metadata("name"),
        named_container: MainContainer::Named.find(&template_metadata, &metadata("name"), container_names),
        containers,
        resource,
        grace_period_seconds: grace_period.and_then(|seconds| u32::try_from(seconds).ok()).unwrap_or(30),
        replicas: replicas.filter(|(_, at)| at.is_known()),
    }
}

/// Leaves out containers without an image.
fn containers(values: &[Value]) -> Vec<ManifestContainer> {
    let start_up = values.iter().filter_map(start_up::from_probes).max_by_key(|start_up| start_up.ready);
    let container = |value: &Value| {
        let image = value.get("image")?;
        Some(ManifestContainer {
            name: text(value.get("name")),
            image: image.as_str()?.to_string(),
            image_at: image.at,
            start_up,
            startup_limit: start_up::limit(value),
        })
    };
    values.iter().filter_map(container).collect()
}

fn text(value: Option<&Value>) -> String {
    value.and_then(Value::as_str).unwrap_or_default().to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn objects_of_documents_and_lists_are_found() {
        let manifest = Manifest::from(
            "kind: Deployment\nmetadata: {name: web, namespace: shop}\nspec: {template: {spec: {containers: [{image: \"web:1\"}, {image: proxy}]}}}\n\
             ---\nkind: StatefulSet\nspec: {template: {spec: {containers: [{image: redis}]}}}\n---\nkind: List\nitems:\n- {kind: Pod, metadata: {name: a}, spec: {containers: [{image: a}]}}\n---\n{: broken\n",
        );
        let names: Vec<_> = manifest.objects().iter().map(|o| (o.kind.as_str(), o.key("default"))).collect();
        assert_eq!(
            names,
            [("Deployment", "shop/web".to_string()), ("StatefulSet", "default/".to_string()), ("Pod", "default/a".to_string())]
        );
        assert_eq!(manifest.images().collect::<Vec<_>>(), ["web:1", "proxy", "a"]);
    }

    #[test]
    fn the_tag_of_an_image_and_the_replicas_can_be_selected() {
        let text = |image: &str| {
            format!("kind: Deployment\nspec:\n  replicas: 12 # many\n  template: {{spec: {{containers: [{{name: a, image: {image}}}]}}}}\n")
        };
        let selected = |text: &str, range: TextRange| -> String {
            let line: Vec<char> = text.lines().nth(range.line as usize - 1).unwrap_or_default().chars().collect();
            line[range.from as usize - 1..range.to as usize - 1].iter().collect()
        };
        for (image, tag) in [
            ("nginx:1.7.9", "1.7.9"),
            ("'localhost:5000/größe/web:v2'", "v2"),
            ("\"web@sha256:0123\"", "sha256:0123"),
            ("localhost:5000/web", ""),
        ] {
            let text = text(image);
            let manifest = Manifest::from(text.as_str());
            let deployment = manifest.deployment("", "default").expect("there is a Deployment");
            assert_eq!(selected(&text, manifest.tag_range(&deployment.containers[0]).expect("it has a line")), tag, "{image}");
            assert_eq!(selected(&text, manifest.replicas_range(deployment).expect("it has replicas")), "12");
        }
    }
}
