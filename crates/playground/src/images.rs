//! How the containers of an image start and end: as the experiment says, as their probes suggest, like another version of the image, or
//! as the nodes assume.

use crate::branch::Branch;
use crate::command::{Command, namespace_flag};
use crate::experiment::Experiment;
use crate::failures::known_behaviour;
use crate::manifest::{Manifest, ManifestContainer, ProbeKind};
use crate::scenario::{image_text, parse_injection, quoted};
use crate::shell::kubectl_calls;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::kubelet::{Delay, ImageBehaviour};
use rollscope_kubectl::command_first;
use std::time::Duration;

/// The time from binding until containers run.
pub(crate) const START: Duration = Duration::from_secs(1);

/// Where the behaviour of an image comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImageSource {
    Probe(ProbeKind),
    /// The experiment describes the image.
    Scenario,
    /// The experiment describes another version of the image, which is named here.
    Version(String),
    /// Nothing is known about the image.
    Assumed,
}

impl Branch {
    /// Returns how a container will behave if its Pod starts now.
    pub fn image_behaviour(&self, container: &ManifestContainer) -> (ImageBehaviour, ImageSource) {
        let present = self.cluster().kubelets().image_behaviour(&container.image);
        // The detailed kubelet runs the probes, so they need not stand in for the application.
        let suggested = container.start_up.filter(|_| !self.config().is_detailed()).map(|start_up| {
            let terminate = ImageBehaviour::default().terminate;
            (image_that_starts(start_up.ready, start_up.ready, terminate), ImageSource::Probe(start_up.from))
        });
        match suggested {
            Some((suggested, source)) if suggested == present => (present, source),
            _ if self.describes(&container.image) => (present, ImageSource::Scenario),
            Some(suggested) => suggested,
            None => match self.other_version(&container.image).filter(|_| self.is_new(&container.image)) {
                Some((name, behaviour)) => (behaviour.clone(), ImageSource::Version(name.clone())),
                None => (present, ImageSource::Assumed),
            },
        }
    }

    /// Returns how the containers of an image behave, or will behave once the draft is applied, as long as no failure is injected.
    pub(crate) fn working_behaviour(&self, image: &str, draft: &Manifest) -> ImageBehaviour {
        if !self.is_new(image) {
            return known_behaviour(self, image);
        }
        let in_draft = draft.objects().iter().flat_map(|object| &object.containers).find(|container| container.image == image);
        let unknown = || ManifestContainer { image: image.to_string(), ..ManifestContainer::default() };
        self.image_behaviour(&in_draft.cloned().unwrap_or_else(unknown)).0
    }

    /// Returns whether nothing is known about an image: the experiment does not describe it, and no Pod has had it.
    pub(crate) fn is_new(&self, image: &str) -> bool {
        !self.describes(image) && !self.cluster().kubelets().has_had_pods_of(image)
    }

    /// Returns the version after an image that nothing is known about yet: `web:v4` after `web:v3`.
    pub fn next_image(&self, image: &str) -> String {
        let mut next = next_version(image);
        while !self.is_new(&next) {
            next = next_version(&next);
        }
        next
    }

    /// Returns the command that gives a Deployment, `namespace/name`, another image. `None` if there is no such Deployment.
    pub(crate) fn rollout(&self, deployment: &str, image: &str) -> Option<Command> {
        let cluster = self.cluster();
        let container = cluster.main_container().of_deployment(cluster.store().deployment(deployment)?)?;
        Some(set_image(deployment, cluster.namespace_of_context(), &container.name, image))
    }

    /// Returns commands that roll out the next version of a Deployment, `namespace/name`, which works.
    pub fn next_rollout(&self, deployment: &str) -> Vec<Command> {
        let cluster = self.cluster();
        let present = cluster.store().deployment(deployment).and_then(|d| cluster.main_container().of_deployment(d));
        let Some(container) = present else { return Vec::new() };
        let next = self.next_image(&container.image);
        let behaviour = injection(&next, &known_behaviour(self, &container.image));
        [behaviour].into_iter().chain(self.rollout(deployment, &next)).collect()
    }

    /// Returns the last version of an image that the cluster has, and that works.
    fn other_version(&self, image: &str) -> Option<(&String, &ImageBehaviour)> {
        let mut versions =
            self.config().images.iter().filter(|(name, behaviour)| repository(name) == repository(image) && behaviour.works());
        versions.next_back()
    }

    /// Returns whether the experiment says how the containers of an image behave.
    fn describes(&self, image: &str) -> bool {
        self.config().images.contains_key(image) || self.has_changed(image)
    }

    /// Returns whether the behaviour of an image has been changed since the start.
    fn has_changed(&self, image: &str) -> bool {
        self.done().any(|(input, _)| match &input.command {
            Command::Inject(inject) => matches!(&inject.injection, Injection::Image { name, .. } if name == image),
            _ => false,
        })
    }
}

impl Experiment {
    /// Lets the new images of a `kubectl set image` start like other versions that the cluster has.
    pub(crate) fn describe_new_images(&mut self, command: &Command) {
        let Command::Kubectl(line) = command else { return };
        let calls = kubectl_calls(line).into_iter().map(command_first);
        let args: Vec<String> =
            calls.filter(|args| matches!(&args[..], [set, image, ..] if set == "set" && image == "image")).flatten().collect();
        for (_, image) in args.iter().filter(|arg| !arg.starts_with('-')).filter_map(|arg| arg.split_once('=')) {
            let is_new = self.branch().is_new(image);
            let behaviour = self.branch().other_version(image).map(|(_, behaviour)| behaviour.clone());
            if let Some(behaviour) = behaviour.filter(|_| is_new) {
                self.branch_mut().describe_image(image, behaviour);
            }
        }
    }

    /// Sets how the containers of an image behave that start from now on.
    ///
    /// If no Pod has had the image yet, the cluster has it from the start. Otherwise this is a change at the present time.
    pub fn describe_image(&mut self, image: &str, behaviour: ImageBehaviour) {
        self.begin_change(None);
        if !self.branch().cluster().kubelets().has_had_pods_of(image) && !self.branch().has_changed(image) {
            self.branch_mut().describe_image(image, behaviour);
        } else {
            self.apply(injection(image, &behaviour));
        }
    }
}

/// Returns an image without its tag and digest.
fn repository(image: &str) -> &str {
    let name = image.rfind('/').map_or(0, |slash| slash + 1);
    image[name..].find([':', '@']).map_or(image, |end| &image[..name + end])
}

/// Adds 1 to the last number in an image's tag. Without a number, adds a word.
fn next_version(image: &str) -> String {
    let image = image.split('@').next().unwrap_or(image);
    let (name, is_digit) = (repository(image), |c: char| c.is_ascii_digit());
    if name == image {
        return format!("{image}:next");
    }
    let end = image.rfind(is_digit).map_or(0, |last| last + 1);
    let start = image[..end].trim_end_matches(is_digit).len();
    match image[start..end].parse::<u64>().ok().and_then(|number| number.checked_add(1)) {
        Some(next) if start > name.len() => format!("{}{next}{}", &image[..start], &image[end..]),
        _ => format!("{image}-next"),
    }
}

/// Returns the command that gives a Deployment, `namespace/name`, another image. `context` is kubectl's own namespace.
pub fn set_image(deployment: &str, context: &str, container: &str, image: &str) -> Command {
    let (namespace, name) = deployment.split_once('/').unwrap_or((context, deployment));
    let namespace = namespace_flag(namespace, context);
    let assignment = format!("{container}={image}");
    let is_plain = assignment.chars().all(|c| c.is_ascii_alphanumeric() || "=-_.:/@".contains(c));
    let assignment = if is_plain { assignment } else { format!("'{assignment}'") };
    Command::Kubectl(format!("kubectl set image deployment/{name} {assignment}{namespace}"))
}

/// Returns the behaviour of an image whose containers run soon, and are ready after a time between `from` and `to`.
pub fn image_that_starts(from: Duration, to: Duration, terminate: Duration) -> ImageBehaviour {
    let ready = if from < to { Delay::Range(from, to) } else { Delay::InTurn(vec![from]) };
    ImageBehaviour { start: Some(Delay::InTurn(vec![START])), ready: Some(ready), terminate, ..ImageBehaviour::default() }
}

/// Returns the command that changes how the containers of an image behave.
pub fn injection(image: &str, behaviour: &ImageBehaviour) -> Command {
    let text = format!("{{\"image\":{},\"becomes\":{}}}", quoted(image), image_text(behaviour));
    Command::Inject(parse_injection(&text).expect("the text has the scenario format"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_version_has_the_next_number() {
        let cases = [
            ("gcr.io/google-samples/gb-frontend:v3", "gcr.io/google-samples/gb-frontend:v4"),
            ("nginx:1.9.1", "nginx:1.9.2"),
            ("nginx:1.9.9-alpine@sha256:0123", "nginx:1.9.10-alpine"),
            ("host:5000/web2:latest", "host:5000/web2:latest-next"),
            ("host:5000/web2", "host:5000/web2:next"),
            ("web:18446744073709551615", "web:18446744073709551615-next"),
        ];
        for (image, next) in cases {
            assert_eq!(next_version(image), next);
        }
    }
}
