//! Says why a run has ended without a complete rollout.

use crate::limits::LimitMet;
use crate::obstacle::Obstacle;
use crate::pod_state::PodState;
use crate::refusal::refusal;
use crate::rollout::{is_complete, owned_replica_sets};
use rollscope_api::deployment::Deployment;
use rollscope_api::pod::Pod;
use rollscope_cluster::cluster::Cluster;
use rollscope_words::{Language, key};
use std::rc::Rc;

/// The reason why a Deployment is not complete.
#[derive(Clone, Debug, PartialEq)]
pub struct Stuck(Reason);

#[derive(Clone, Debug, PartialEq)]
enum Reason {
    Limit(LimitMet),
    /// The API server's message, such as `exceeded quota: …`.
    Refused(String),
    Obstacle(Obstacle),
    /// A code, and a clause in English.
    Plain(&'static str, &'static str),
}

const DELETED: Reason = Reason::Plain("deleted", key("the Deployment does not exist"));
const PAUSED: Reason = Reason::Plain("paused", key("the Deployment is paused"));
const PULL_FAILS: Reason = Reason::Plain("image", key("the image cannot be pulled"));
const CRASHES: Reason = Reason::Plain("crash", key("its container keeps crashing"));
const NOT_READY: Reason = Reason::Plain("not-ready", key("its Pods do not become ready"));
const NODE_LOST: Reason = Reason::Plain("node-lost", key("its Pods are on a lost node"));
const NO_NODE: Reason = Reason::Plain("no-node", key("its Pods find no node"));
const TERMINATING: Reason = Reason::Plain("terminating", key("old Pods are still terminating"));
const UNDER_WAY: Reason = Reason::Plain("under-way", key("it is still under way where the simulation ends"));
const IDLE: Reason = Reason::Plain("controller", key("its controllers do not act"));

impl Stuck {
    /// Looks at the cluster at the end of a run, which may have stopped at a limit. Returns `None` if the Deployment `key` is complete.
    pub fn of(cluster: &Cluster, key: &str, limit: Option<LimitMet>) -> Option<Stuck> {
        let d = cluster.store().deployment(key);
        if d.is_some_and(|d| is_complete(d)) {
            return None;
        }
        Some(Stuck(limit.map(Reason::Limit).unwrap_or_else(|| d.map_or(DELETED, |d| reason(cluster, d)))))
    }

    /// Returns a word for programs, such as `no-node`.
    pub fn code(&self) -> &'static str {
        match &self.0 {
            Reason::Limit(_) => "limit",
            Reason::Refused(_) => "refused",
            Reason::Obstacle(Obstacle::NoNode(_)) => "no-node",
            Reason::Obstacle(Obstacle::Missing(..)) => "missing-object",
            Reason::Obstacle(Obstacle::Volume { .. }) => "volume",
            Reason::Obstacle(Obstacle::PullFails { .. } | Obstacle::InvalidImage { .. }) => "image",
            Reason::Obstacle(Obstacle::Exits { .. } | Obstacle::HookFails { .. }) => "crash",
            Reason::Obstacle(Obstacle::TooSlow { .. } | Obstacle::Hangs { .. } | Obstacle::UnknownPort { .. }) => "probe",
            Reason::Obstacle(_) => "not-ready",
            Reason::Plain(code, _) => code,
        }
    }

    /// Returns a clause such as `no node has enough cpu left`.
    pub fn describe(&self, language: Language) -> String {
        match &self.0 {
            Reason::Limit(met) => language.translate(&met.message()).trim_end_matches(['.', '。']).to_string(),
            Reason::Refused(message) => language.say("new Pods are refused, {}", &[message]),
            Reason::Obstacle(obstacle) => obstacle.describe(language),
            Reason::Plain(_, english) => language.word(english).to_string(),
        }
    }
}

fn reason(cluster: &Cluster, d: &Deployment) -> Reason {
    if d.spec.paused {
        return PAUSED;
    }
    let owners: Vec<_> = owned_replica_sets(cluster, d).collect();
    let is_own = |pod: &&Rc<Pod>| pod.metadata.controller_of().is_some_and(|owner| owners.iter().any(|rs| rs.metadata.uid == owner.uid));
    let mut pods: Vec<&Rc<Pod>> = cluster.store().pods().filter(is_own).collect();
    // The newest Pods are those of the rollout.
    pods.sort_by_key(|pod| std::cmp::Reverse(pod.metadata.uid));
    if let Some(obstacle) = pods.iter().find_map(|pod| Obstacle::of(pod, cluster)) {
        return Reason::Obstacle(obstacle);
    }
    if let Some(refused) = owners.iter().find_map(|rs| refusal(cluster, rs)) {
        return Reason::Refused(refused.reason);
    }
    let never_ready = |pod: &Pod| cluster.kubelets().image_behaviour(cluster.main_container().image_of_pod(pod)).ready.is_none();
    let state = |pod: &Pod| PodState::of(pod, cluster, d.spec.min_ready_seconds.max(0) as u32);
    let of_pod = |pod: &&Rc<Pod>| match state(pod)? {
        PodState::PullFails => Some(PULL_FAILS),
        PodState::CrashLoop => Some(CRASHES),
        PodState::Unknown => Some(NODE_LOST),
        PodState::Pending => Some(NO_NODE),
        PodState::Starting if never_ready(pod) => Some(NOT_READY),
        PodState::Blocked => Some(NOT_READY),
        PodState::Terminating if cluster.kubelets().is_down(&pod.node_name) => Some(TERMINATING),
        PodState::Available | PodState::Ready | PodState::Starting | PodState::Terminating => None,
    };
    let is_moving = || pods.iter().filter_map(|pod| state(pod)).any(|state| state != PodState::Available);
    pods.iter().find_map(of_pod).unwrap_or_else(|| if is_moving() { UNDER_WAY } else { IDLE })
}
