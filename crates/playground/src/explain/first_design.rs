//! Explains the decisions that only the first design makes, or that depend on other numbers there.

use super::{Explanation, Kind, Piece, Writer, text};
use rollscope_cluster::controllers::deployment::decision::{DeploymentDecision, Labelled};
use rollscope_cluster::controllers::first_design::step_of;
use rollscope_cluster::trace::{Decision, Rule};
use rollscope_words::key;

/// Returns `None` for decisions that are explained as in later releases.
pub(super) fn explain(decision: &Decision, writer: Writer<'_>) -> Option<Explanation> {
    let Rule::Deployment(rule) = &decision.rule else { return None };
    let hash_row = |hash: &str| writer.row("Hash of the template", "pod-template-hash", hash);
    let (kind, sentence, calculation) = match rule {
        DeploymentDecision::HashAdded { replica_set, hash, to } => {
            let english = match to {
                Labelled::Template => key("The Deployment controller added pod-template-hash to the template of {0}."),
                Labelled::Pods(_) => key("The Deployment controller added pod-template-hash to {1} of {0}."),
                Labelled::Selector => key("The Deployment controller added pod-template-hash to the selector of {0}."),
            };
            (Kind::Change, with_pods(english, replica_set, *to, writer), vec![hash_row(hash)])
        }
        DeploymentDecision::EmptyControllerCreated { replica_set, hash } => {
            let sentence =
                writer.sentence("The Deployment controller created {} with {}.", &[writer.tag(replica_set), text(writer.pods(0))]);
            (Kind::Change, sentence, vec![hash_row(hash), writer.total("Size", "spec.replicas", 0)])
        }
        DeploymentDecision::SelectorOverlaps { other } => {
            (Kind::Blocked, writer.sentence("The older Deployment {} selects the same ReplicationControllers.", &[text(other)]), Vec::new())
        }
        DeploymentDecision::Completed { replicas } if decision.function == step_of(rule) => {
            let calculation = vec![
                writer.row("Updated", "status.updatedReplicas", replicas),
                writer.row("All ready Pods", "status.replicas", replicas),
                writer.total("Replicas of the Deployment", "spec.replicas", replicas),
            ];
            (Kind::Note, writer.sentence("The rollout is complete.", &[]), calculation)
        }
        _ => return None,
    };
    Some(Explanation { kind, sentence, calculation })
}

pub(super) fn reason(rule: &DeploymentDecision, writer: Writer<'_>) -> Option<Vec<Piece>> {
    let english = match rule {
        DeploymentDecision::HashAdded { to: Labelled::Template, .. } => {
            key("The template comes first, so that every new Pod has the label.")
        }
        DeploymentDecision::HashAdded { to: Labelled::Pods(_), .. } => key("They need the label before the selector asks for it."),
        DeploymentDecision::HashAdded { to: Labelled::Selector, .. } => {
            key("Now it selects only its own Pods, and none of another version.")
        }
        DeploymentDecision::EmptyControllerCreated { .. } => {
            key("No ReplicationController had the hash of the template. A new one starts at 0.")
        }
        _ => return None,
    };
    Some(writer.sentence(english, &[]))
}

/// Describes a step of a takeover that is still to come.
pub(super) fn labelling(controller: &str, to: Labelled, writer: Writer<'_>) -> Vec<Piece> {
    let english = match to {
        Labelled::Template => key("The Deployment controller adds pod-template-hash to the template of {0}."),
        Labelled::Pods(_) => key("The Deployment controller adds pod-template-hash to {1} of {0}."),
        Labelled::Selector => key("The Deployment controller adds pod-template-hash to the selector of {0}."),
    };
    with_pods(english, controller, to, writer)
}

fn with_pods(english: &'static str, controller: &str, to: Labelled, writer: Writer<'_>) -> Vec<Piece> {
    let count = if let Labelled::Pods(count) = to { count } else { 0 };
    writer.sentence(english, &[writer.tag(controller), text(writer.pods(count))])
}
