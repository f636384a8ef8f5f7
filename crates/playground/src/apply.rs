//! Applies a manifest, together with what it needs: its namespaces, the behaviour of its images, and what a healthy cluster would have.

use crate::assumptions::commands_before;
use crate::command::Command;
use crate::experiment::Experiment;
use crate::images::{ImageSource, injection, set_image};
use crate::manifest::{Manifest, ManifestObject};
use rollscope_api::value::Value;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::ImageBehaviour;
use rollscope_cluster::object::{Resource, resources_of};
use rollscope_kubectl::Process;
use std::collections::BTreeSet;

impl Experiment {
    /// Gives the cluster what the manifest needs, and applies it. Returns the index of the last command in `Branch::done`.
    pub fn apply_manifest(&mut self, manifest: Manifest) -> usize {
        let command = Command::Apply(manifest.clone());
        self.begin_change(Some(&command));
        for command in self.missing_namespaces(&manifest) {
            self.apply(command);
        }
        self.prepare_for(&manifest);
        self.apply(command)
    }

    /// Describes the images of a manifest, and gives the cluster the nodes and objects that it needs.
    pub(crate) fn prepare_for(&mut self, manifest: &Manifest) {
        for (image, behaviour) in self.suggested_images(manifest) {
            self.describe_image(&image, behaviour);
        }
        for command in self.assumed_for(manifest) {
            self.apply(command);
        }
    }

    /// Returns commands with the same effect as `apply_manifest`, to try them.
    pub fn commands_to_apply(&self, manifest: &Manifest) -> Vec<Command> {
        let images = self.suggested_images(manifest).into_iter().map(|(image, behaviour)| injection(&image, &behaviour));
        let needed = self.assumed_for(manifest);
        images.chain(self.missing_namespaces(manifest)).chain(needed).chain([Command::Apply(manifest.clone())]).collect()
    }

    fn assumed_for(&self, manifest: &Manifest) -> Vec<Command> {
        if self.is_lesson { Vec::new() } else { commands_before(manifest, self.branch().cluster()) }
    }

    /// Returns commands that give a Deployment another image, which behaves like the present one.
    pub fn commands_for_next_image(&self, deployment: &ManifestObject) -> Vec<Command> {
        let Some(container) = deployment.main_container(self.branch().config().main_container) else { return Vec::new() };
        let next = format!("{}-next", container.image);
        let (behaviour, _) = self.branch().image_behaviour(container);
        let context = self.branch().cluster().namespace_of_context();
        vec![injection(&next, &behaviour), set_image(&deployment.key(context), context, &container.name, &next)]
    }

    /// Returns the images that the experiment does not describe, but their probes or other versions do.
    fn suggested_images(&self, manifest: &Manifest) -> Vec<(String, ImageBehaviour)> {
        let main = self.branch().config().main_container;
        let containers = manifest.objects().iter().filter_map(|object| object.main_container(main));
        let suggested = containers.filter_map(|container| match self.branch().image_behaviour(container) {
            (_, ImageSource::Probe(_)) if self.is_lesson => None,
            (behaviour, ImageSource::Probe(_) | ImageSource::Version(_))
                if behaviour != self.branch().cluster().kubelets().image_behaviour(&container.image) =>
            {
                Some((container.image.clone(), behaviour))
            }
            _ => None,
        });
        suggested.collect()
    }

    fn missing_namespaces(&self, manifest: &Manifest) -> Vec<Command> {
        let missing = manifest.missing_namespaces(self.branch().cluster());
        missing.iter().map(|name| Command::Kubectl(format!("kubectl create namespace {name}"))).collect()
    }
}

impl Manifest {
    /// Returns the namespaces that the objects need and the cluster does not have. One that the manifest creates counts from there on.
    pub fn missing_namespaces(&self, cluster: &Cluster) -> Vec<String> {
        let (mut created, mut missing) = (BTreeSet::new(), Vec::<String>::new());
        for object in self.objects() {
            let served =
                || resources_of(cluster.release()).map(|info| info.resource).find(|it| *it != it.stored() && it.info().kind == object.kind);
            let Some(resource) = object.resource.or_else(served) else { continue };
            if resource == Resource::Namespaces {
                created.insert(object.name.as_str());
            }
            let namespace = object.namespace(cluster.namespace_of_context());
            let exists = cluster.store().get(Resource::Namespaces, namespace).is_some() || created.contains(namespace);
            if resource.info().namespaced && !exists && !missing.iter().any(|other| other == namespace) {
                missing.push(namespace.to_string());
            }
        }
        missing
    }

    /// Returns the errors of `kubectl apply`, each with the line of its object. Applies one object after the other in a copy of the cluster.
    pub fn refusals(&self, cluster: &Cluster) -> Vec<(u32, String)> {
        let (mut cluster, args) = (cluster.clone(), ["apply", "-f", "-"].map(str::to_string));
        let mut refuse = |object: &Value| {
            let process = Process::start(&mut cluster, "kubectl apply -f -", &args, Some(&object.to_json()));
            let name = object.at_path(&["metadata", "name"]).unwrap_or(object);
            let errors = process.err.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n");
            process.exit.is_some_and(|exit| exit != 0).then_some((name.at.line, errors))
        };
        self.values().iter().filter_map(&mut refuse).collect()
    }
}
