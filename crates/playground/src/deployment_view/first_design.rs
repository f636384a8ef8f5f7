//! Obstacles and the way back in the first design, which has no owners and no `rollout undo`.

use super::{ReplicaSetView, Stuck};
use crate::command::{json_argument, namespace_flag};
use crate::rollout::deployments;
use rollscope_api::deployment::Deployment;
use rollscope_api::first_design::POD_TEMPLATE_HASH;
use rollscope_api::pod::PodTemplateSpec;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::first_design::older_rival;
use rollscope_words::Language;
use std::rc::Rc;

/// Returns `None` unless the controller ignores the Deployment because of an older one.
pub(super) fn overlap(cluster: &Cluster, d: &Deployment, language: Language) -> Option<Stuck> {
    let rival = older_rival(deployments(cluster), d).filter(|_| d.metadata.is_first_design)?;
    Some(Stuck {
        title: language.say("The older Deployment {} selects the same ReplicationControllers.", &[&rival.metadata.name]),
        details: language.say("Nothing is rolled out until one of the two selectors changes.", &[]),
        ends_by_itself: false,
    })
}

/// Returns the old version with the most available Pods, and a command that gives the Deployment its template.
pub(super) fn way_back<'a>(cluster: &Cluster, d: &Deployment, views: &'a [ReplicaSetView]) -> Option<(&'a ReplicaSetView, String)> {
    let old = views.iter().filter(|view| !view.is_new).max_by_key(|view| (view.available, view.revision))?;
    let controller = cluster.store().replica_set(&format!("{}/{}", d.metadata.namespace, old.name))?;
    let mut template = PodTemplateSpec::clone(&controller.spec.template);
    Rc::make_mut(&mut template.metadata.labels).remove(POD_TEMPLATE_HASH);
    let target = format!("deployment/{}{}", d.metadata.name, namespace_flag(&d.metadata.namespace, cluster.namespace_of_context()));
    let command = match changed_images(&d.spec.template, &template) {
        Some(images) => format!("kubectl set image {target} {images}"),
        None => {
            let value = template.to_value().to_json();
            let patch = json_argument(&format!(r#"[{{"op":"replace","path":"/spec/template","value":{value}}}]"#));
            format!("kubectl patch {target} --type=json -p {patch}")
        }
    };
    Some((old, command))
}

/// Returns `web=web:1` if nothing but images differs between two templates, and they need no quotes.
fn changed_images(from: &PodTemplateSpec, to: &PodTemplateSpec) -> Option<String> {
    let without_images = |template: &PodTemplateSpec| {
        let mut value = template.to_value();
        let mut containers = template.spec.value().list("containers").to_vec();
        containers.iter_mut().for_each(|container| container.set("image", Value::null()));
        value.entry("spec").set("containers", Value::from(containers));
        value
    };
    let changed = from.spec.containers().iter().zip(to.spec.containers()).filter(|(from, to)| from.image != to.image);
    let images: Vec<String> = changed.map(|(_, to)| format!("{}={}", to.name, to.image)).collect();
    let is_plain = |word: &String| word.chars().all(|c| c.is_ascii_alphanumeric() || "=:/@._-".contains(c));
    (!images.is_empty() && images.iter().all(is_plain) && without_images(from) == without_images(to)).then(|| images.join(" "))
}
