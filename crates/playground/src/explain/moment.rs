//! Explains what happened last, up to the time on the clock.
//!
//! The syncs of one instant belong together: a Deployment controller that creates 4 Pods, scales the old ReplicaSet down by 3 and then
//! creates 3 more has created 7. While the user goes through an instant step by step, each sync is explained by itself.

use super::deployment::{reason, size_changes};
use super::{Kind, Piece, WhyDecision, WhyView, Writer, autoscaler, explain, explain_all, text};
use crate::deployment_view::{DeploymentView, ReplicaSetView};
use crate::format::{clock, thousands};
use crate::pod_state::PodState;
use crate::set_kind::SetKind;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::deployment::decision::{DeploymentDecision, NewReplicaSetSize};
use rollscope_cluster::controllers::replica_set::decision::ReplicaSetDecision;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::{Decision, Rule, Step, StepKind};
use rollscope_words::{Language, key};
use std::rc::Rc;

/// An action and its reason, which may be empty.
type Headline = (Vec<Piece>, Vec<Piece>);

/// Returns `None` as long as the controllers have done nothing.
pub(crate) fn why(cluster: &Cluster, steps: &[Rc<Step>], deployments: &[DeploymentView], language: Language) -> Option<WhyView> {
    let writer = Writer { deployments, language };
    let last = steps.iter().rposition(|step| step.acted || milestone(step).is_some())?;
    let at = steps[last].at;
    let is_over = cluster.next_due().is_none_or(|due| due > at);
    let before = steps[..last].iter().rposition(|step| step.at != at);
    let first = if is_over { before.map_or(0, |before| before + 1) } else { last };
    let instant = &steps[first..=last];
    let decision = milestone(&steps[last]);
    let loss = decision.and_then(|decision| explain_loss(cluster, decision, at, writer));
    let (at, milestone) = loss.map_or_else(
        || (at, decision.and_then(|decision| explain_milestone(decision, instant, writer))),
        |(lost_at, headline)| (lost_at, Some(headline)),
    );
    let is_action = milestone.is_none();
    let (mut headline, mut reason) = milestone
        .or_else(|| explain_autoscaler(instant, writer))
        .or_else(|| explain_deployment(instant, writer))
        .unwrap_or_else(|| explain_step(&steps[last], writer));
    let deployment = subject(&steps[last], writer);
    let (mut limit, obstacles) = limit(steps, &deployment, writer);
    let behind = |(kind, _): &(Kind, WhyDecision)| *kind == if is_action { Kind::Change } else { Kind::Note };
    let mut decisions: Vec<WhyDecision> =
        instant.iter().flat_map(|step| explain_all(step, writer)).filter(behind).map(|(_, decision)| decision).collect();
    // The first calculation belongs to the headline.
    decisions.sort_by_key(|decision| decision.sentence != headline);
    let mut sums: Vec<_> = decisions.into_iter().chain(obstacles).filter(|decision| !decision.calculation.is_empty()).collect();
    let kind = SetKind::of(cluster.release());
    [&mut headline, &mut reason, &mut limit].into_iter().for_each(|sentence| kind.reword_sentence(sentence));
    kind.reword_decisions(&mut sums);
    Some(WhyView { step: last, clock: clock(at), deployment, is_action, headline, reason, limit, sums })
}

/// Returns the key of the Deployment that a step is about, also if a ReplicaSet was synced.
fn subject(step: &Step, writer: Writer<'_>) -> String {
    let has_key = |deployment: &&DeploymentView| {
        let of_replica_set = || {
            step.key.rsplit_once('/').is_some_and(|(namespace, name)| {
                deployment.key.strip_prefix(namespace).is_some_and(|rest| rest.starts_with('/'))
                    && deployment.replica_sets.iter().any(|rs| rs.name == name)
            })
        };
        deployment.key == *step.scaling().map_or(&step.key, |scaling| &scaling.target) || of_replica_set()
    };
    writer.deployments.iter().find(has_key).map(|deployment| deployment.key.clone()).unwrap_or_default()
}

/// Returns the decisions of the Deployment controller.
fn deployment_rules(steps: &[Rc<Step>]) -> impl DoubleEndedIterator<Item = &DeploymentDecision> {
    steps.iter().flat_map(|step| &step.decisions).filter_map(|decision| match &decision.rule {
        Rule::Deployment(rule) => Some(rule),
        Rule::ReplicaSet(_) | Rule::Autoscaler(_) => None,
    })
}

/// Returns the decision that ended a rollout or noticed that its deadline has passed. Both change only conditions.
fn milestone(step: &Step) -> Option<&Decision> {
    step.decisions.iter().find(|decision| {
        let Rule::Deployment(rule) = &decision.rule else { return false };
        matches!(rule, DeploymentDecision::Completed { .. } | DeploymentDecision::ProgressTimedOut { .. })
    })
}

fn explain_milestone(decision: &Decision, instant: &[Rc<Step>], writer: Writer<'_>) -> Option<Headline> {
    let deployment = writer.deployments.iter().find(|deployment| deployment.key == *decision.object);
    let new = deployment.and_then(|deployment| deployment.replica_sets.iter().find(|rs| rs.is_new));
    match &decision.rule {
        Rule::Deployment(DeploymentDecision::Completed { .. }) => {
            let mut reason = deployment.zip(new).map(|(deployment, new)| completion(deployment, new, writer)).unwrap_or_default();
            if let Some(returned) = deployment_rules(instant).find_map(|rule| returned(rule, writer)) {
                reason.push(text(writer.language.word(" ")));
                reason.extend(returned);
            }
            Some((writer.sentence("The rollout is complete.", &[]), reason))
        }
        Rule::Deployment(DeploymentDecision::ProgressTimedOut { deadline_seconds, .. }) => {
            let headline = writer.sentence("The progress deadline has passed. Only the condition changes.", &[]);
            let english = "{} has made no progress for {} s, so Progressing became False (ProgressDeadlineExceeded).";
            let tag = new.map_or_else(|| text(&*decision.object), |new| writer.tag(&new.name));
            Some((headline, writer.sentence(english, &[tag, text(deadline_seconds.to_string())])))
        }
        _ => None,
    }
}

/// Explains that Pods are missing since a rollout was complete, and returns when the last of them was lost. `None` if all are available.
fn explain_loss(cluster: &Cluster, decision: &Decision, complete_at: SimTime, writer: Writer<'_>) -> Option<(SimTime, Headline)> {
    let Rule::Deployment(DeploymentDecision::Completed { .. }) = &decision.rule else { return None };
    let deployment = writer.deployments.iter().find(|deployment| deployment.key == *decision.object)?;
    let namespace = deployment.key.split('/').next().unwrap_or_default();
    let pods = deployment.replica_sets.iter().flat_map(|rs| rs.pods.iter()).filter(|pod| pod.state != PodState::Available);
    let lost_at = pods.filter_map(|pod| {
        let ready = cluster.store().pod(&format!("{namespace}/{}", pod.name))?.status.condition("Ready")?;
        ready.last_transition_time.map(SimTime::from_api)
    });
    let lost_at = lost_at.max().filter(|_| deployment.available < deployment.replicas)?;
    let counts = [deployment.available, deployment.replicas].map(|count| text(thousands(count)));
    let headline = writer.sentence("{0} of {1} Pods are available.", &counts);
    Some((lost_at, (headline, writer.sentence("The rollout was complete at {}.", &[text(clock(complete_at))]))))
}

/// Writes `All 25 Pods run v3 and are available. v2 has none left.` Returns nothing while Pods are about to be deleted.
fn completion(deployment: &DeploymentView, new: &ReplicaSetView, writer: Writer<'_>) -> Vec<Piece> {
    let tag = writer.tag(&new.name);
    let mut reason = match deployment.replicas {
        replicas if replicas != deployment.available => return Vec::new(),
        1 => writer.sentence("Its Pod runs {} and is available.", &[tag]),
        replicas => writer.sentence("All {} Pods run {} and are available.", &[text(thousands(replicas)), tag]),
    };
    let mut old = deployment.replica_sets.iter().filter(|rs| !rs.is_new);
    if let (Some(previous), None) = (old.next().filter(|rs| rs.pods.is_empty()), old.next()) {
        reason.push(text(writer.language.word(" ")));
        reason.extend(writer.sentence("{} has none left.", &[writer.tag(&previous.name)]));
    }
    reason
}

/// Tells that an old ReplicaSet is the new one again, which gives it a new revision.
fn returned(rule: &DeploymentDecision, writer: Writer<'_>) -> Option<Vec<Piece>> {
    let DeploymentDecision::RevisionSet { replica_set, from, to, .. } = rule else { return None };
    let pieces = [writer.tag(replica_set), text(from), text(to)];
    (!from.is_empty()).then(|| writer.sentence("{} is back: its revision {} is now revision {}.", &pieces))
}

/// Returns `None` unless an autoscaler has caused the changes of an instant.
fn explain_autoscaler(instant: &[Rc<Step>], writer: Writer<'_>) -> Option<Headline> {
    let decision = instant.iter().rev().find_map(|step| step.scaling())?;
    Some((autoscaler::explain(decision, writer).sentence, vec![text(autoscaler::reason(decision, writer.language))]))
}

/// Explains all that the Deployment controller has changed in an instant. Returns `None` if that is nothing.
fn explain_deployment(instant: &[Rc<Step>], writer: Writer<'_>) -> Option<Headline> {
    let explained = |kind: Kind| {
        let decisions = instant.iter().flat_map(|step| &step.decisions);
        decisions.filter_map(move |decision| {
            let Rule::Deployment(rule) = &decision.rule else { return None };
            explain(decision, writer).filter(|(other, _)| *other == kind).map(|(_, explained)| (rule, explained.sentence))
        })
    };
    let changes: Vec<(&DeploymentDecision, Vec<Piece>)> = explained(Kind::Change).collect();
    let resized = changes.iter().rev().find(|(rule, _)| !size_changes(rule).is_empty() || growth(rule).is_some());
    if let Some(returned) = changes.iter().find_map(|(rule, _)| returned(rule, writer)) {
        return Some((returned, resized.map(|(_, sentence)| sentence.clone()).unwrap_or_default()));
    }
    // New Pods are the answer to most questions, even if old ones were removed afterwards.
    let (rule, sentence) = changes.iter().rev().find(|(rule, _)| growth(rule).is_some()).or(resized).or(changes.last())?;
    let context = explained(Kind::Context).next().map(|(_, sentence)| sentence);
    let rules: Vec<&DeploymentDecision> = changes.iter().map(|(rule, _)| *rule).collect();
    Some((new_pods(&rules, writer).unwrap_or_else(|| sentence.clone()), context.or_else(|| reason(rule, writer)).unwrap_or_default()))
}

/// Writes `7 new Pods: 4 from maxSurge, 3 freed by scaling v2 down.` if the new ReplicaSet grew more than once in an instant.
fn new_pods(rules: &[&DeploymentDecision], writer: Writer<'_>) -> Option<Vec<Piece>> {
    let scaled_down = rules.iter().position(|rule| matches!(rule, DeploymentDecision::OldReplicaSetsScaledDown { .. }))?;
    let grown = |rules: &[&DeploymentDecision]| rules.iter().filter_map(|rule| growth(rule)).map(|size| size.to - size.from).sum::<i32>();
    let (from_surge, freed) = (grown(&rules[..scaled_down]), grown(&rules[scaled_down..]));
    let max_surge = rules.iter().find_map(|rule| growth(rule)?.surge.as_ref()).map_or(0, |surge| surge.max_surge.resolved);
    let old = size_changes(rules[scaled_down]).into_iter().next()?;
    let pieces =
        [text((from_surge + freed).to_string()), text(from_surge.to_string()), text(freed.to_string()), writer.tag(&old.replica_set)];
    let has_both = (1..=max_surge).contains(&from_surge) && freed > 0;
    has_both.then(|| writer.sentence("{} new Pods: {} from maxSurge, {} freed by scaling {} down.", &pieces))
}

/// Returns the size of the new ReplicaSet, if it has grown.
fn growth(rule: &DeploymentDecision) -> Option<&NewReplicaSetSize> {
    match rule {
        DeploymentDecision::NewReplicaSetCreated { size, .. } | DeploymentDecision::NewReplicaSetScaled { size, .. } => {
            Some(size).filter(|size| size.to > size.from)
        }
        _ => None,
    }
}

/// Explains a step in which the Deployment controller has changed nothing.
fn explain_step(step: &Step, writer: Writer<'_>) -> Headline {
    let others = match step.kind {
        StepKind::GarbageCollection => Some(key("The garbage collector deleted objects whose owner was gone.")),
        StepKind::NodeControllers => Some(key("The node controllers deleted a Pod of a lost node.")),
        _ => None,
    };
    if let Some(sentence) = others {
        return (writer.sentence(sentence, &[]), Vec::new());
    }
    let mut explained = explain_all(step, writer);
    explained.sort_by_key(|(kind, _)| *kind != Kind::Change);
    let name = step.key.rsplit('/').next().unwrap_or_default();
    let headline = match explained.into_iter().next() {
        Some((_, decision)) => decision.sentence,
        None => writer.sentence("A controller changed {}.", &[writer.tag(name)]),
    };
    let counts = step.decisions.iter().find_map(|decision| match &decision.rule {
        Rule::ReplicaSet(
            ReplicaSetDecision::PodsCreated { desired, active, .. } | ReplicaSetDecision::PodsDeleted { desired, active, .. },
        ) => Some([text(writer.pods(*desired)), text(active.to_string())]),
        _ => None,
    });
    (headline, counts.map(|counts| writer.sentence("It asks for {} and had {}.", &counts)).unwrap_or_default())
}

/// Says why the Deployment controller has not done more for a Deployment, with the decisions behind it. Both are empty if nothing prevented it.
fn limit(steps: &[Rc<Step>], deployment: &str, writer: Writer<'_>) -> (Vec<Piece>, Vec<WhyDecision>) {
    let is_sync = |step: &&Rc<Step>| step.kind == StepKind::Sync(Controller::Deployment) && !step.decisions.is_empty();
    let is_own = |step: &&Rc<Step>| deployment.is_empty() || step.key == deployment;
    let Some(last) = steps.iter().rev().filter(is_sync).find(is_own) else { return Default::default() };
    let obstacles: Vec<WhyDecision> =
        explain_all(last, writer).into_iter().filter(|(kind, _)| *kind == Kind::Blocked).map(|(_, decision)| decision).collect();
    let deployment = writer.deployments.iter().find(|deployment| deployment.key == last.key);
    let both = deployment.filter(|_| is_at_both_limits(last)).map(|deployment| both_limits(deployment, writer));
    let first = || {
        // The headline says that the deadline has passed.
        let others = obstacles.iter().find(|decision| decision.function != "syncRolloutStatus");
        others.map(|decision| decision.sentence.clone()).unwrap_or_default()
    };
    (both.unwrap_or_else(first), obstacles)
}

fn is_at_both_limits(sync: &Step) -> bool {
    let has = |matches: fn(&DeploymentDecision) -> bool| {
        sync.decisions.iter().any(|decision| matches!(&decision.rule, Rule::Deployment(rule) if matches(rule)))
    };
    has(|rule| matches!(rule, DeploymentDecision::NewReplicaSetBlocked { .. }))
        && has(|rule| matches!(rule, DeploymentDecision::NothingToScaleDown(_) | DeploymentDecision::OldReplicaSetsKept(_)))
}

/// Writes `The maximum and the minimum are reached: v3 stays at 18, and v2 at 10.`
fn both_limits(deployment: &DeploymentView, writer: Writer<'_>) -> Vec<Piece> {
    let with_size = |rs: &ReplicaSetView| [writer.tag(&rs.name), text(thousands(rs.desired))];
    let new = deployment.replica_sets.iter().find(|rs| rs.is_new).map(with_size).unwrap_or([text(""), text("")]);
    if let (Some(_), Some(floor), Some(ceiling)) = (&deployment.stuck, &deployment.floor, &deployment.ceiling) {
        let pieces = [text(thousands(ceiling.at)), text(thousands(floor.at))];
        // The controller counts the Pods that it has asked for. A quota may have refused some of them.
        let english = match deployment.pods < ceiling.at {
            true => key("The ReplicaSets ask for {} Pods already, the maximum, and the minimum of {} needs all old Pods."),
            false => key("The maximum of {} Pods is reached, and the minimum of {} needs all old Pods."),
        };
        return writer.sentence(english, &pieces);
    }
    let mut old = deployment.replica_sets.iter().filter(|rs| !rs.is_new && rs.desired > 0).map(with_size);
    match (old.next(), old.next()) {
        (Some(only), None) => {
            let pieces: Vec<Piece> = new.into_iter().chain(only).collect();
            writer.sentence("The maximum and the minimum are reached: {} stays at {}, and {} at {}.", &pieces)
        }
        _ => writer.sentence("The maximum and the minimum are reached: {} stays at {}.", &new),
    }
}
