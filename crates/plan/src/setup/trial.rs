//! Starts one Pod of the Deployment in a healthy cluster with the detailed kubelet, to learn what the faster simple one would miss.

use super::subject::Subject;
use crate::input::Input;
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;
use rollscope_playground::assumptions::{assumptions_about_objects, healthy_cluster, left_out};
use rollscope_playground::command::{self, Command};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::measure::{Stuck, Until, measure};
use rollscope_playground::simulation::Simulation;
use rollscope_words::Language;
use std::collections::BTreeSet;

pub(super) struct Trial {
    /// The name of the main container, and its two images.
    pub(super) container: String,
    pub(super) present_image: String,
    pub(super) next_image: String,
    /// The spec of the Pod after admission.
    pub(super) admitted: Option<Value>,
    /// The Pod did not become ready, for a reason that only the detailed kubelet knows.
    pub(super) has_failed: bool,
    pub(super) assumptions: Vec<String>,
    /// A sentence that names what is not simulated.
    pub(super) left_out: Option<String>,
}

impl Trial {
    /// Fails with kubectl's message if it refuses the Deployment.
    pub(super) fn run(subject: &Subject, input: &Input, language: Language) -> Result<Trial, String> {
        let mut experiment = Experiment::new(healthy_cluster());
        experiment.apply_manifest(subject.manifest_with(subject.replicas.min(1)));
        let (branch, key) = (experiment.branch(), subject.key.as_str());
        if let Some(error) = branch.done().find_map(|(_, done)| done.error()) {
            return Err(error);
        }
        let mut simulation = Simulation::new(branch.config());
        measure(&mut simulation, key, branch.inputs(), Until::COMPLETE);
        let cluster = &simulation.cluster;
        let main = cluster.store().deployment(key).and_then(|d| cluster.main_container().of_deployment(d));
        let main = main.ok_or_else(|| language.word("there is no Deployment to plan").to_string())?;
        let has_failed = |stuck: Stuck| !["under-way", "no-node"].contains(&stuck.code());
        Ok(Trial {
            container: main.name.to_string(),
            present_image: main.image.to_string(),
            next_image: branch.next_image(&main.image),
            admitted: cluster.store().pods().next().map(|pod| pod.spec.value().clone()),
            has_failed: Stuck::of(cluster, key, None).is_some_and(has_failed),
            assumptions: assumptions_about_objects(branch, key, language).into_iter().map(|assumption| assumption.text).collect(),
            left_out: left_out(cluster, &[kinds_applied(input)], key, language),
        })
    }
}

/// Returns a step that applies one object of each kind in the input, since some kinds may change the outcome by their mere presence.
fn kinds_applied(input: &Input) -> command::Input {
    let kinds: BTreeSet<&str> = input.objects().iter().map(|object| object.text("kind")).collect();
    let objects = kinds.into_iter().map(|kind| Value::map([("kind", kind.into())]));
    command::Input { at: SimTime::START, command: Command::Apply(super::documents(objects).into()) }
}
