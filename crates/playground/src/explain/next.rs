//! Describes the next change of a branch. It is taken from the known future, so it is exactly what will happen.

use super::deployment::{sentence_with_sizes, size_changes};
use super::{Piece, Writer, first_design, text};
use crate::branch::{Branch, NextChange};
use crate::command::Command;
use crate::deployment_view::DeploymentView;
use crate::forecast::Forecast;
use crate::records::Moment;
use crate::rollout::{is_short, version};
use crate::set_kind::SetKind;
use rollscope_api::deployment::Deployment;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::deployment::decision::DeploymentDecision;
use rollscope_cluster::controllers::replica_set::decision::ReplicaSetDecision;
use rollscope_cluster::kubelet::MainContainer;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::{Decision, Rule, Step, StepKind};
use rollscope_words::{Language, key};

/// The next action of a controller, or the next input of the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Next {
    pub at: SimTime,
    /// The moment right after it.
    pub moment: Moment,
    /// `The Deployment controller scales r3 from 17 to 18.`
    pub sentence: Vec<Piece>,
}

/// The next thing to happen if the user changes nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Upcoming {
    Action(Next),
    /// No controller will act, but the rollout of the Deployment will be complete.
    Completion(SimTime),
    /// No controller will act, but all Pods will be available again.
    Recovery(SimTime),
    /// No controller will act, but Pods or conditions will change.
    Changes,
    Nothing,
}

/// Returns what comes next for the Deployment `shown`. The future must be explored.
pub fn upcoming(
    branch: &Branch,
    deployments: &[DeploymentView],
    shown: Option<&Forecast>,
    language: Language,
    label: fn(&Command) -> String,
) -> Upcoming {
    if let Some(next) = next(branch, deployments, language, label) {
        return Upcoming::Action(next);
    }
    match shown.filter(|forecast| !forecast.is_complete) {
        Some(Forecast { complete_at: Some(at), is_recovery: false, .. }) => Upcoming::Completion(*at),
        Some(Forecast { complete_at: Some(at), .. }) => Upcoming::Recovery(*at),
        _ if branch.is_at_rest() => Upcoming::Nothing,
        _ => Upcoming::Changes,
    }
}

/// Returns `None` if no change is known to come. `deployments` are the present ones, and `label` names a command.
pub fn next(branch: &Branch, deployments: &[DeploymentView], language: Language, label: fn(&Command) -> String) -> Option<Next> {
    let writer = Writer { deployments, language };
    let (moment, change) = branch.next_change()?;
    let (at, mut sentence) = match change {
        NextChange::Action(step) => (step.at, action(step, branch.cluster(), writer)),
        NextChange::Input(input) => (input.at, writer.sentence("This experiment continues: {}.", &[text(label(&input.command))])),
    };
    SetKind::of(branch.cluster().release()).reword_sentence(&mut sentence);
    Some(Next { at, moment, sentence })
}

fn action(step: &Step, cluster: &Cluster, writer: Writer<'_>) -> Vec<Piece> {
    let sentences: Vec<Vec<Piece>> = match step.kind {
        StepKind::GarbageCollection => vec![writer.sentence("The garbage collector deletes objects whose owner is gone.", &[])],
        StepKind::NodeControllers => vec![writer.sentence("The node controllers delete a Pod of a lost node.", &[])],
        _ => step.decisions.iter().filter_map(|decision| change(decision, cluster, writer)).collect(),
    };
    if sentences.is_empty() {
        return writer.sentence("A controller writes to {}.", &[text(step.key.rsplit('/').next().unwrap_or_default())]);
    }
    sentences.join(&text(writer.language.word(" ")))
}

/// Returns `None` for a decision that changes nothing.
fn change(decision: &Decision, cluster: &Cluster, writer: Writer<'_>) -> Option<Vec<Piece>> {
    match &decision.rule {
        Rule::Deployment(DeploymentDecision::NewReplicaSetCreated { revision, size, .. }) => {
            let name = name_of_new(cluster.main_container(), cluster.store().deployment(&decision.object)?, *revision, writer);
            Some(writer.sentence("The Deployment controller creates {} with {}.", &[text(name), text(writer.pods(size.to))]))
        }
        Rule::Deployment(DeploymentDecision::EmptyControllerCreated { .. }) => {
            let d = cluster.store().deployment(&decision.object)?;
            let place = cluster.store().list_in(Resource::ReplicaSets, &d.metadata.namespace).count() as i64 + 1;
            let name = name_of_new(cluster.main_container(), d, place, writer);
            Some(writer.sentence("The Deployment controller creates {} with {}.", &[text(name), text(writer.pods(0))]))
        }
        Rule::Autoscaler(scaling) => Some(super::autoscaler::change(key("The autoscaler scales {} from {} to {}."), scaling, writer)),
        Rule::Deployment(rule) => deployment_change(rule, writer),
        Rule::ReplicaSet(rule) => replica_set_change(rule, decision.object.rsplit('/').next().unwrap_or_default(), writer),
    }
}

/// Returns the short name that the ReplicaSet of the Deployment's template will have.
fn name_of_new(main: MainContainer, d: &Deployment, revision: i64, writer: Writer<'_>) -> String {
    let version = main.of_deployment(d).map(|container| version(&container.image)).unwrap_or_default();
    let is_taken = writer
        .deployments
        .iter()
        .filter(|other| other.key == d.metadata.key())
        .flat_map(|d| &d.replica_sets)
        .any(|rs| rs.version == version);
    if is_short(&version) && !is_taken { version } else { format!("r{revision}") }
}

fn deployment_change(rule: &DeploymentDecision, writer: Writer<'_>) -> Option<Vec<Piece>> {
    let sizes = size_changes(rule);
    if !sizes.is_empty() {
        return Some(sentence_with_sizes(key("The Deployment controller scales {}."), &sizes, writer));
    }
    let with_tag = |english: &'static str, replica_set: &str| writer.sentence(english, &[writer.tag(replica_set)]);
    Some(match rule {
        DeploymentDecision::HistoryCleanedUp { deleted, .. } if !deleted.is_empty() => {
            let deleted: Vec<String> = deleted.iter().map(|name| writer.tag_text(name)).collect();
            let pieces = [writer.list(&deleted)];
            writer
                .sentence("The Deployment controller deletes {}: there are more old ReplicaSets than revisionHistoryLimit allows.", &pieces)
        }
        DeploymentDecision::HashAdded { replica_set, to, .. } => first_design::labelling(replica_set, *to, writer),
        DeploymentDecision::Adopted { replica_set } => with_tag("The Deployment controller adopts {}.", replica_set),
        DeploymentDecision::Released { replica_set } => with_tag("The Deployment controller releases {}.", replica_set),
        DeploymentDecision::RolledBack { replica_set, .. } => {
            with_tag("The Deployment controller gives the Deployment the template of {}.", replica_set)
        }
        _ => return None,
    })
}

fn replica_set_change(rule: &ReplicaSetDecision, name: &str, writer: Writer<'_>) -> Option<Vec<Piece>> {
    let with_tag = |english: &'static str, value: &str| writer.sentence(english, &[writer.tag(name), text(value)]);
    Some(match rule {
        ReplicaSetDecision::PodsCreated { succeeded, .. } => {
            with_tag("The ReplicaSet controller creates {1} of {0}.", &writer.pods(*succeeded))
        }
        ReplicaSetDecision::PodsDeleted { diff, .. } => with_tag("The ReplicaSet controller deletes {1} of {0}.", &writer.pods(*diff)),
        ReplicaSetDecision::Adopted { pod } => with_tag("{} adopts the Pod {}.", pod),
        ReplicaSetDecision::Released { pod } => with_tag("{} releases the Pod {}.", pod),
        _ => return None,
    })
}
