//! Explains what a rollout is waiting for, and until when if that is known.

use super::{Piece, Writer, text};
use crate::deployment_view::{DeploymentView, PodView, ReplicaSetView, may_make_way, obstacles, recovers_at};
use crate::format::{clock, duration, pod_count};
use crate::obstacle::Obstacle;
use crate::pod_state::{PodState, available_at};
use crate::refusal::{refusal, refused_replica_set};
use rollscope_api::deployment::DeploymentStrategy;
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::Controller;
use rollscope_cluster::controllers::deployment::decision::{DeploymentDecision, SizeChange};
use rollscope_cluster::controllers::deployment::replica_sets::ReplicaSets;
use rollscope_cluster::controllers::deployment::{annotations, scale};
use rollscope_cluster::controllers::nodes::grace_period;
use rollscope_cluster::time::SimTime;
use rollscope_words::{Language, key};
use std::collections::BTreeSet;
use std::fmt::Display;
use std::time::Duration;

/// Something that a rollout is waiting for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wait {
    /// The English sentence without its values. Identifies the kind of wait.
    pub kind: &'static str,
    pub sentence: Vec<Piece>,
    /// The wait does not end by itself.
    pub stuck: bool,
    /// It is about the progress deadline, which changes only a condition.
    pub is_deadline: bool,
}

/// Returns nothing if the rollout is complete and all Pods are available.
pub(crate) fn waits(cluster: &Cluster, deployment: &DeploymentView, language: Language) -> Vec<Wait> {
    let finder = WaitFinder { cluster, deployment, language };
    let mut waits = Vec::new();
    waits.extend(finder.stopped_controllers());
    waits.extend(finder.paused());
    waits.extend(finder.endless_scaling_event());
    waits.extend(finder.refused_replica_set());
    waits.extend(finder.unnoticed_end_of_old_pods());
    waits.extend(deployment.replica_sets.iter().filter_map(|rs| finder.next_look(rs)));
    waits.extend(finder.min_ready_seconds());
    // Searching the events of all nodes takes long, so skip it if no Pod is starting.
    let is_starting = finder.all_pods().any(|pod| pod.state == PodState::Starting);
    let pods_with_events = if is_starting { cluster.kubelets().pods_with_events_due() } else { BTreeSet::new() };
    for rs in &deployment.replica_sets {
        waits.extend(finder.refused_pods(rs));
        let blocked = finder.blocked_pods(rs);
        if blocked.is_empty() {
            waits.extend(finder.starting_pods(rs, &pods_with_events));
            waits.extend(finder.failing_pods(rs));
        }
        waits.extend(blocked);
    }
    waits.extend(finder.pending_pods());
    waits.extend(finder.pods_on_lost_nodes());
    waits.extend(finder.silent_nodes());
    waits.extend(finder.terminating_pods());
    // The deadline does not matter while the rollout makes progress.
    if waits.is_empty() || waits.iter().any(|wait| wait.stuck) {
        waits.extend(finder.progress_deadline());
    }
    waits.iter_mut().for_each(|wait| deployment.kind.reword_sentence(&mut wait.sentence));
    waits
}

struct WaitFinder<'a> {
    cluster: &'a Cluster,
    deployment: &'a DeploymentView,
    language: Language,
}

impl WaitFinder<'_> {
    /// Returns a wait that ends by itself.
    fn say(&self, english: &'static str, values: &[&dyn Display]) -> Wait {
        Wait { kind: english, sentence: vec![text(self.language.say(english, values))], ..Wait::default() }
    }

    /// Returns a wait that does not end by itself.
    fn stuck(&self, english: &'static str, values: &[&dyn Display]) -> Wait {
        Wait { stuck: true, ..self.say(english, values) }
    }

    fn pods(&self, count: usize) -> String {
        pod_count(count as u32, self.language)
    }

    fn namespace(&self) -> &str {
        self.deployment.key.split('/').next().unwrap_or_default()
    }

    fn all_pods(&self) -> impl Iterator<Item = &PodView> {
        self.deployment.replica_sets.iter().flat_map(|rs| rs.pods.iter())
    }

    fn in_state(&self, state: PodState) -> Vec<&PodView> {
        self.all_pods().filter(|pod| pod.state == state).collect()
    }

    fn pod(&self, pod: &PodView) -> Option<&Pod> {
        self.cluster.store().pod(&format!("{}/{}", self.namespace(), pod.name)).map(AsRef::as_ref)
    }

    fn stopped_controllers(&self) -> Vec<Wait> {
        let is_stopped = |controller| !self.cluster.controller(controller).running;
        let mut waits = Vec::new();
        if is_stopped(Controller::Deployment) {
            waits.push(self.stuck("The Deployment controller is stopped: no ReplicaSet is scaled until it runs again.", &[]));
        }
        if is_stopped(Controller::ReplicaSet) {
            waits.push(self.stuck("The ReplicaSet controller is stopped: no Pod is created or deleted until it runs again.", &[]));
        }
        waits
    }

    fn paused(&self) -> Option<Wait> {
        let (name, paused) = (&self.deployment.name, self.deployment.paused);
        paused.then(|| self.say("{0} is paused: a new template waits for kubectl rollout resume deployment/{0}.", &[name]))
    }

    /// Detects a rollout that upstream's controller never starts.
    ///
    /// As long as the annotation desired-replicas of an active ReplicaSet differs from the Deployment's replicas, each sync only scales.
    /// If there is nothing to scale, the annotation is not updated either, so this goes on forever.
    fn endless_scaling_event(&self) -> Option<Wait> {
        let d = self.cluster.store().deployment(&self.deployment.key).filter(|d| !d.spec.paused)?;
        let key = |rs: &ReplicaSetView| format!("{}/{}", self.namespace(), rs.name);
        let all: Vec<_> =
            self.deployment.replica_sets.iter().filter_map(|rs| self.cluster.store().replica_set(&key(rs)).cloned()).collect();
        let replica_sets = ReplicaSets::new(d, all);
        let DeploymentDecision::ScalingEvent { replica_set: outdated, desired, .. } =
            scale::detect(self.cluster.release(), d, &replica_sets)?
        else {
            return None;
        };
        let writes = scale::next_step(self.cluster.release(), d, &replica_sets).is_some_and(|decision| {
            let is_written =
                |size: &SizeChange| annotations::resized(d, replica_sets.named(&size.replica_set), size.to, &decision).is_some();
            decision.size_changes().iter().any(is_written)
        });
        let writer = Writer { deployments: std::slice::from_ref(self.deployment), language: self.language };
        (!writes).then(|| {
            self.stuck(
                "{0} was sized for {1} replicas (its annotation desired-replicas), the Deployment wants {2}. isScalingEvent sees that at each \
                 sync, so the controller only scales, and scale finds nothing to write: no new version is rolled out.",
                &[&writer.tag_text(&outdated), &desired, &d.spec.replicas],
            )
        })
    }

    fn refused_replica_set(&self) -> Option<Wait> {
        let reason = refused_replica_set(self.cluster, self.cluster.store().deployment(&self.deployment.key)?, self.language)?;
        Some(self.stuck("The new ReplicaSet is refused: {}.", &[&reason]))
    }

    /// Detects a Recreate that nothing wakes: without terminatingReplicas, no status changes when the last old Pod is gone.
    fn unnoticed_end_of_old_pods(&self) -> Option<Wait> {
        let (release, controller) = (self.cluster.release(), self.cluster.controller(Controller::Deployment));
        let d = self.cluster.store().deployment(&self.deployment.key).filter(|_| !release.has(Fact::TerminatingReplicas))?;
        let new = self.deployment.replica_sets.iter().find(|rs| rs.is_new).filter(|new| new.desired < d.spec.replicas as u32)?;
        let has_old_pods = self.deployment.replica_sets.iter().any(|rs| !rs.is_new && (rs.desired > 0 || !rs.pods.is_empty()));
        let is_idle = controller.running && !controller.queue.is_waiting() && controller.inbox.is_empty();
        if d.spec.strategy != DeploymentStrategy::Recreate || d.spec.paused || has_old_pods || !is_idle {
            return None;
        }
        let cause =
            self.language.say("The old Pods are gone, but Kubernetes {} does not notice that while {} has Pods.", &[&release, &new.tag]);
        Some(match controller.queue.due(&self.deployment.key) {
            Some(due) => self.say("{} The controller looks again at {}, or when something changes.", &[&cause, &clock(due)]),
            None => self.stuck("{} The controller looks again only when something changes.", &[&cause]),
        })
    }

    /// Returns a wait for Pods that have been ready long enough, but that an older ReplicaSet controller has not counted yet.
    fn next_look(&self, rs: &ReplicaSetView) -> Option<Wait> {
        let overdue = Some(rs.pods.iter().filter(|pod| pod.seconds_left == Some(0)).count()).filter(|&count| count > 0)?;
        let cause = self.language.say(
            "minReadySeconds is over for {0} of {1}, but Kubernetes {2} counts available Pods only when the ReplicaSet controller looks.",
            &[&self.pods(overdue), &rs.tag, &self.cluster.release()],
        );
        let queue = &self.cluster.controller(Controller::ReplicaSet).queue;
        Some(match queue.due(&format!("{}/{}", self.namespace(), rs.name)) {
            Some(due) => self.say("{} The controller looks again at {}, or when something changes.", &[&cause, &clock(due)]),
            None => self.say("{} The controller looks again only when something changes.", &[&cause]),
        })
    }

    /// Returns a wait for the ready Pod that becomes available first.
    fn min_ready_seconds(&self) -> Option<Wait> {
        let ready = self.in_state(PodState::Ready);
        let next = ready.iter().filter(|pod| pod.seconds_left != Some(0)).min_by_key(|pod| pod.seconds_left)?;
        let since = SimTime::from_api(self.pod(next)?.ready_since()?);
        let total = self.deployment.min_ready_seconds;
        let passed = total.saturating_sub(next.seconds_left.unwrap_or(0));
        let sentence = match self.cluster.release().has(Fact::AvailableToTheSecond) {
            true => key("{0} has been ready {1} of {2} s (minReadySeconds). At {3} it counts as available."),
            false => {
                key("{0} has been ready {1} of {2} s (minReadySeconds). It counts as available at the controller's first look after {3}.")
            }
        };
        Some(self.say(sentence, &[&next.name_in_sentence(), &passed, &total, &clock(available_at(since, total))]))
    }

    /// Returns a wait for Pods that the API server refuses to create, with the time of the next attempt if there is one.
    fn refused_pods(&self, rs: &ReplicaSetView) -> Option<Wait> {
        let refusal = refusal(self.cluster, self.cluster.store().replica_set(&format!("{}/{}", self.namespace(), rs.name))?)?;
        let missing = rs.desired.saturating_sub(rs.pods.iter().filter(|pod| pod.state != PodState::Terminating).count() as u32);
        let missing = self.pods(missing as usize);
        Some(match refusal.retry_at.map(clock) {
            Some(retry_at) if refusal.is_outdated => self.say(
                "{0} lacks {1}. The quota has changed, but the ReplicaSet controller tries again only at {2}: each refusal doubles its delay.",
                &[&rs.tag, &missing, &retry_at],
            ),
            Some(retry_at) => self.stuck(
                "{0} lacks {1}: {2}. The ReplicaSet controller tries again at {3}. Each refusal doubles its delay, up to 16 min 40 s.",
                &[&rs.tag, &missing, &refusal.reason, &retry_at],
            ),
            None => self.stuck("{0} lacks {1}: {2}.", &[&rs.tag, &missing, &refusal.reason]),
        })
    }

    /// Returns a wait for each obstacle that the scheduler or the detailed kubelet knows.
    fn blocked_pods(&self, rs: &ReplicaSetView) -> Vec<Wait> {
        let wait = |(obstacle, count): (Obstacle, usize)| {
            let values: [&dyn Display; 3] = [&self.pods(count), &rs.tag, &obstacle.describe(self.language)];
            match obstacle.is_due_to_pods() && may_make_way(self.cluster, self.namespace(), &self.deployment.replica_sets) {
                true => self.say("{0} of {1} must wait until other Pods are gone: {2}.", &values),
                false => self.stuck("{0} of {1} cannot become ready: {2}.", &values),
            }
        };
        obstacles(self.cluster, self.namespace(), rs).into_iter().map(wait).collect()
    }

    /// Returns one wait for Pods that will become ready, and one for Pods that run but stay unready: nothing more is due on their nodes.
    fn starting_pods(&self, rs: &ReplicaSetView, pods_with_events: &BTreeSet<Uid>) -> impl Iterator<Item = Wait> {
        let has_events = |pod: &&PodView| self.pod(pod).is_some_and(|pod| pods_with_events.contains(&pod.metadata.uid));
        let starting = rs.pods.iter().filter(|pod| pod.state == PodState::Starting);
        let (progressing, unready): (Vec<&PodView>, Vec<&PodView>) = starting.partition(has_events);
        let progressing = match progressing[..] {
            [] => None,
            [one] => Some(self.say("{0} of {1} is not ready yet.", &[&one.name_in_sentence(), &rs.tag])),
            ref many => Some(self.say("{0} of {1} are not ready yet.", &[&self.pods(many.len()), &rs.tag])),
        };
        let unready = match unready[..] {
            [] => None,
            [one] => Some(self.stuck("{0} of {1} runs and does not become ready by itself.", &[&one.name_in_sentence(), &rs.tag])),
            ref many => Some(self.stuck("{0} of {1} run and do not become ready by themselves.", &[&self.pods(many.len()), &rs.tag])),
        };
        progressing.into_iter().chain(unready)
    }

    fn failing_pods(&self, rs: &ReplicaSetView) -> Vec<Wait> {
        if let Some(at) = recovers_at(self.cluster, self.namespace(), rs) {
            let failing = self.pods((rs.count(PodState::PullFails) + rs.count(PodState::CrashLoop)) as usize);
            return vec![
                self.say("{0} of {1} failed. The image works again, and the kubelet tries it at {2}.", &[&failing, &rs.tag, &clock(at)]),
            ];
        }
        let mut waits = Vec::new();
        let pull_fails = rs.count(PodState::PullFails) as usize;
        if pull_fails > 0 {
            waits.push(self.stuck(
                "{0} of {1}: the image {2} cannot be pulled. The kubelet tries again, at most 5 minutes apart.",
                &[&self.pods(pull_fails), &rs.tag, &rs.image],
            ));
        }
        let crash_loop = rs.count(PodState::CrashLoop) as usize;
        if crash_loop > 0 {
            waits.push(self.stuck(
                "Containers of {0} of {1} keep exiting. The kubelet waits 10 s before the first restart and doubles the wait each time, up to 5 minutes.",
                &[&self.pods(crash_loop), &rs.tag],
            ));
        }
        waits
    }

    fn pending_pods(&self) -> Option<Wait> {
        let is_unexplained = |pod: &&PodView| self.pod(pod).is_some_and(|pod| Obstacle::of(pod, self.cluster).is_none());
        let pending = self.in_state(PodState::Pending).into_iter().filter(is_unexplained).count();
        (pending > 0).then(|| self.stuck("{} without a node: no node is ready and takes new Pods.", &[&self.pods(pending)]))
    }

    /// Returns a wait for the eviction of Pods whose node is lost. Their toleration decides how long that takes.
    fn pods_on_lost_nodes(&self) -> Option<Wait> {
        let lost = self.in_state(PodState::Unknown);
        let pod = lost.first()?;
        let (pods, node) = (self.pods(lost.len()), pod.node.clone());
        let Some(seconds) = self.pod(pod).and_then(toleration_seconds) else {
            return Some(
                self.stuck("{0} is lost, with {1}. Nothing there is replaced: the Pod template tolerates this forever.", &[&node, &pods]),
            );
        };
        let delay = duration(Duration::from_secs(seconds), self.language);
        Some(self.say(
            "{0} is lost, with {1}. What ran there is replaced only after {2}, because Pods tolerate a lost node for that long \
             (tolerationSeconds: {3}). To change it, set tolerations in the Pod template.",
            &[&node, &pods, &delay, &seconds],
        ))
    }

    /// Returns a wait for each node that is down but still has the condition Ready.
    fn silent_nodes(&self) -> Vec<Wait> {
        let down = self.cluster.kubelets().node_names().into_iter().filter(|name| self.cluster.kubelets().is_down(name));
        let unnoticed = down.filter(|name| self.cluster.store().node(name).is_some_and(|node| node.is_ready()));
        let grace = grace_period(self.cluster.release()).as_secs();
        unnoticed
            .map(|name| {
                self.say("{} is down, and nobody has noticed: a node counts as lost when it has been silent for {} s.", &[&name, &grace])
            })
            .collect()
    }

    fn terminating_pods(&self) -> Option<Wait> {
        match self.in_state(PodState::Terminating).len() {
            0 => None,
            1 => Some(self.say("1 Pod is terminating. It counts neither for the minimum nor for the maximum.", &[])),
            count => Some(self.say("{} Pods are terminating. They count neither for the minimum nor for the maximum.", &[&count])),
        }
    }

    /// Returns a wait for the condition Progressing to become False, or says what remains to be done after that.
    fn progress_deadline(&self) -> Option<Wait> {
        let progressing = self.deployment.conditions.iter().find(|condition| condition.kind == "Progressing")?;
        if progressing.reason == "ProgressDeadlineExceeded" {
            let has_old = self.deployment.replica_sets.iter().any(|rs| !rs.is_new);
            let undo = "Kubernetes does not roll back by itself: kubectl rollout undo deployment/{} does.";
            return has_old.then(|| Wait { is_deadline: true, ..self.stuck(key(undo), &[&self.deployment.name]) });
        }
        if progressing.reason == "NewReplicaSetAvailable" || self.deployment.paused {
            return None;
        }
        let object = self.cluster.store().deployment(&self.deployment.key)?;
        let seconds = object.spec.progress_deadline_seconds.filter(|&seconds| seconds != i32::MAX)?;
        let last = object.status.conditions.iter().find(|condition| condition.kind == "Progressing")?.last_update_time;
        let due = SimTime::from_api(last) + Duration::from_secs(u64::try_from(seconds).unwrap_or(0));
        let wait = self.say(
            "If there is no progress by {0}, the condition Progressing becomes False (progressDeadlineSeconds {1}). Kubernetes takes no other action.",
            &[&clock(due), &seconds],
        );
        Some(Wait { is_deadline: true, ..wait })
    }
}

/// Returns how long a Pod stays on a lost node. `None` if it stays forever.
fn toleration_seconds(pod: &Pod) -> Option<u64> {
    let tolerations = pod.spec.value().get("tolerations").map(Value::items).unwrap_or_default();
    let has_key = |toleration: &&Value| toleration.get("key").and_then(Value::as_str) == Some("node.kubernetes.io/unreachable");
    let seconds = tolerations.iter().find(has_key)?.get("tolerationSeconds")?.as_i64()?;
    Some(u64::try_from(seconds).unwrap_or(0))
}
