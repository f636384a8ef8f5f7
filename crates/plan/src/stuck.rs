//! Finds out why a run does not complete, and which changes besides the strategy would help.

use crate::plan::Plan;
use rollscope_cluster::cluster::Cluster;
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::fixes::FixSearch;
use rollscope_playground::measure::Stuck;
use rollscope_playground::scenario::Scenario;
use rollscope_playground::view::snapshot;
use rollscope_words::Language;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Diagnosis {
    /// A word for programs, such as `no-node`.
    pub code: String,
    /// A clause: `no node has enough cpu left`.
    pub reason: String,
    /// Some new Pods become ready before it is stuck.
    pub has_started: bool,
    /// The scheduler's message about a Pod that stays Pending.
    pub scheduler_message: Option<String>,
    pub remedies: Vec<Remedy>,
}

/// A change that has completed the rollout in a copy of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Remedy {
    pub label: String,
    /// `None` for a change that kubectl cannot make.
    pub command: Option<String>,
}

impl Plan {
    /// Repeats a run. Returns `None` if it completes.
    pub fn diagnose(&self, strategy: usize, seed: u32, language: Language) -> Option<Diagnosis> {
        let mut scenario = self.stage_with(strategy, seed);
        let (_, simulation) = self.finish(&mut scenario, String::new(), vec![self.set_image()], self.until());
        let cluster = &simulation.cluster;
        let stuck = Stuck::of(cluster, &self.key, simulation.limit())?;
        let is_new = |pod: &&_| cluster.main_container().image_of_pod(pod) == self.stage.next_image;
        Some(Diagnosis {
            code: stuck.code().to_string(),
            reason: stuck.describe(language),
            has_started: cluster.store().pods().map(|pod| &**pod).filter(is_new).any(|pod| pod.is_ready()),
            scheduler_message: scheduler_message(cluster),
            remedies: if simulation.limit().is_none() { self.remedies(scenario, language) } else { Vec::new() },
        })
    }

    fn remedies(&self, scenario: Scenario, language: Language) -> Vec<Remedy> {
        let (until, mut experiment) = (scenario.until, Experiment::from_scenario(scenario));
        experiment.branch_mut().seek(until);
        let views = snapshot(experiment.branch().cluster(), &[], language).deployments;
        let Some(view) = views.iter().find(|view| view.key == self.key) else { return Vec::new() };
        let mut search = FixSearch::new(experiment.branch(), view);
        search.run(&mut || true);
        let remedies = search.found().iter().map(|fix| Remedy {
            label: fix.label(language).to_string(),
            command: if let Command::Kubectl(line) = &fix.command { Some(line.clone()) } else { None },
        });
        // The map knows more about strategies.
        remedies.filter(|remedy| !remedy.command.as_ref().is_some_and(|line| line.contains("{\"strategy\":"))).collect()
    }
}

fn scheduler_message(cluster: &Cluster) -> Option<String> {
    let waiting = cluster.store().pods().filter(|pod| pod.node_name.is_empty()).max_by_key(|pod| pod.metadata.uid)?;
    Some(first_sentence(&waiting.status.condition("PodScheduled")?.message).to_string())
}

/// Cuts the sentences about preemption off a message of the scheduler.
pub(crate) fn first_sentence(message: &str) -> &str {
    message.split_inclusive(". ").next().unwrap_or_default().trim_end()
}
