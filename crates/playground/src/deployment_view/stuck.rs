//! Says why a rollout is stuck, and how to undo it.

use super::{ReplicaSetView, Stuck, Undo, first_design, lasting_obstacle, recovers_at};
use crate::command::namespace_flag;
use crate::format::{clock, pod_count};
use crate::obstacle::Obstacle;
use crate::pod_state::PodState;
use crate::refusal::{Refusal, refusal, refused_replica_set};
use rollscope_api::deployment::Deployment;
use rollscope_cluster::cluster::Cluster;
use rollscope_words::Language;

/// Returns what blocks the new ReplicaSet and what keeps serving. `None` if the rollout is not stuck.
pub(super) fn explain(cluster: &Cluster, d: &Deployment, replica_sets: &[ReplicaSetView], language: Language) -> Option<Stuck> {
    if let Some(reason) = refused_replica_set(cluster, d, language) {
        let title = language.say("The new ReplicaSet is refused: {}.", &[&reason]);
        return Some(Stuck { title, details: consequences(replica_sets, language), ends_by_itself: false });
    }
    if d.status.observed_generation < d.metadata.generation {
        // The latest change may mend the rollout, and a second undo would bring the bad version back.
        return None;
    }
    if let Some(overlap) = first_design::overlap(cluster, d, language) {
        return Some(overlap);
    }
    let is_late = !d.spec.paused && d.status.conditions.iter().any(|c| c.reason == "ProgressDeadlineExceeded");
    let new = replica_sets.iter().find(|rs| rs.is_new)?;
    let object = cluster.store().replica_set(&format!("{}/{}", d.metadata.namespace, new.name))?;
    let refused = refusal(cluster, object);
    let obstacle = lasting_obstacle(cluster, &d.metadata.namespace, replica_sets, is_late);
    // The name of the ReplicaSet says which image is meant.
    let is_main_image = |obstacle: &Obstacle| matches!(obstacle, Obstacle::PullFails { image } if *image == new.image);
    if let Some(obstacle) = obstacle.filter(|obstacle| !is_main_image(obstacle) || new.count(PodState::PullFails) == 0) {
        let title = language.say("{} is stuck: {}.", &[&new.tag, &obstacle.describe(language)]);
        return Some(Stuck { title, details: consequences(replica_sets, language), ends_by_itself: false });
    }
    let fails = new.count(PodState::PullFails) + new.count(PodState::CrashLoop) > 0;
    if !fails && !is_late && refused.is_none() {
        return None;
    }
    let tag = &new.tag;
    if let Some(at) = recovers_at(cluster, &d.metadata.namespace, new) {
        return Some(Stuck {
            title: language.say("The image of {} works again.", &[tag]),
            details: language.say("The kubelet tries it at {}, because each failure has doubled the delay.", &[&clock(at)]),
            ends_by_itself: true,
        });
    }
    let title = match (new.count(PodState::PullFails), new.count(PodState::CrashLoop), &refused) {
        (0, 0, Some(Refusal { is_outdated: true, retry_at: Some(retry_at), .. })) => {
            return Some(quota_changed(new, &clock(*retry_at), language));
        }
        (0, 0, Some(refused)) => language.say("{} is stuck: new Pods are refused, {}.", &[tag, &refused.reason]),
        (0, 0, None) => {
            let available = new.count(PodState::Available);
            language.say("{} has missed its deadline: {} of {} Pods are available.", &[tag, &available, &new.desired])
        }
        (0, ..) => language.say("{} is stuck: its container keeps crashing.", &[tag]),
        _ => language.say("{} is stuck: the image cannot be pulled.", &[tag]),
    };
    Some(Stuck { title, details: consequences(replica_sets, language), ends_by_itself: false })
}

fn consequences(replica_sets: &[ReplicaSetView], language: Language) -> String {
    let (mut details, old) = (Vec::new(), replica_sets.iter().filter(|rs| !rs.is_new));
    let serving: Vec<String> = old.clone().filter(|rs| rs.count(PodState::Available) > 0).map(|rs| rs.tag.clone()).collect();
    match serving.len() {
        0 => {}
        1 => details.push(language.say("{} keeps serving.", &[&serving[0]])),
        _ => details.push(language.say("{} keep serving.", &[&language.list(&serving)])),
    }
    if old.count() > 0 {
        details.push(language.word("Kubernetes does not roll back by itself.").to_string());
    }
    details.join(language.word(" "))
}

fn quota_changed(new: &ReplicaSetView, retry_at: &str, language: Language) -> Stuck {
    let pods = new.pods.iter().filter(|pod| pod.state != PodState::Terminating).count();
    let missing = pod_count(new.desired.saturating_sub(pods as u32), language);
    Stuck {
        title: language.say("{} still lacks {}.", &[&new.tag, &missing]),
        details: new.kind.reword(language.say("The quota has changed, and the ReplicaSet controller tries again at {}.", &[&retry_at])),
        ends_by_itself: true,
    }
}

/// Returns the command that restores the previous revision. `None` if there is none, or if the Deployment is paused: then kubectl refuses.
///
/// kubectl takes the second highest revision. An undo gives the restored ReplicaSet the highest one, so a second undo returns to where the
/// first one came from. `replica_sets` must be sorted, newest revision first.
pub(super) fn undo(cluster: &Cluster, d: &Deployment, replica_sets: &[ReplicaSetView]) -> Option<Undo> {
    if d.metadata.is_first_design {
        let (old, command) = first_design::way_back(cluster, d, replica_sets)?;
        return Some(Undo { command, version: old.tag.clone(), marked: old.marked.clone() });
    }
    let previous = replica_sets.iter().filter(|rs| rs.revision > 0).nth(1).filter(|_| !d.spec.paused)?;
    let namespace = namespace_flag(&d.metadata.namespace, cluster.namespace_of_context());
    let command = format!("kubectl rollout undo deployment/{}{namespace}", d.metadata.name);
    Some(Undo { command, version: previous.tag.clone(), marked: previous.marked.clone() })
}
