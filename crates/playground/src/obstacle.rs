//! Finds what keeps a Pod from becoming ready, as far as the scheduler and the detailed kubelet know.

use crate::format::duration;
use ecow::EcoString;
use rollscope_api::pod::{ContainerState, Pod};
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::{Container, Delay, Exit, Probe, ProbeKind, Role};
use rollscope_cluster::object::Resource;
use rollscope_cluster::references::{self, Reference};
use rollscope_cluster::scheduler::{Filter, Refusal};
use rollscope_words::Language;
use std::time::Duration;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Obstacle {
    /// Holds the refusal of the node that came closest.
    NoNode(Refusal),
    /// The object is missing, or the key that is named.
    Missing(Reference, Option<EcoString>),
    /// Another node has the disk of this claim.
    Volume {
        claim: EcoString,
        node: EcoString,
    },
    Lock,
    /// Its containers are ready, and nobody will open this readiness gate.
    Gate(EcoString),
    /// A probe allows the container `limit` to start, and its application needs longer.
    TooSlow {
        container: EcoString,
        probe: ProbeKind,
        limit: Duration,
    },
    Hangs {
        container: EcoString,
    },
    HookFails {
        container: EcoString,
    },
    Exits {
        container: EcoString,
        role: Role,
        exit: Exit,
    },
    PullFails {
        image: EcoString,
    },
    InvalidImage {
        image: EcoString,
    },
    UnknownPort {
        container: EcoString,
        port: EcoString,
    },
}

impl Obstacle {
    /// Returns `None` also if the Pod has failed, but will work at the next attempt.
    pub(crate) fn of(pod: &Pod, cluster: &Cluster) -> Option<Obstacle> {
        if pod.is_ready() || !pod.is_active() {
            return None;
        }
        let (uid, kubelets) = (pod.metadata.uid, cluster.kubelets());
        if pod.node_name.is_empty() {
            let refusal = cluster.scheduler().placement(uid)?.refusals().max_by_key(|refusal| refusal.filter)?;
            return match refusal.filter {
                Filter::MissingClaim => missing(pod, cluster),
                _ => Some(Obstacle::NoNode(refusal.clone())),
            };
        }
        if pod.status.condition("Ready").is_some_and(|ready| ready.reason == "ReadinessGatesNotReady") {
            let stays_closed = |gate: &&str| pod.status.gate(gate).map_or(cluster.gate_keeper().delay(gate).is_none(), |is_open| !is_open);
            return pod.spec.readiness_gates().find(stays_closed).map(|gate| Obstacle::Gate(gate.into()));
        }
        let containers = kubelets.containers(uid);
        let before_start = || {
            let volume = || kubelets.awaited_disk(uid).map(|(claim, node)| Obstacle::Volume { claim, node });
            missing(pod, cluster).or_else(volume)
        };
        let of_containers = containers.iter().find_map(|container| of_container(container, cluster));
        of_containers.or_else(|| containers.iter().any(|container| container.running().is_none()).then(before_start).flatten())
    }

    /// Returns whether it ends when other Pods go.
    pub(crate) fn is_due_to_pods(&self) -> bool {
        matches!(self, Obstacle::NoNode(Refusal { is_due_to_pods: true, .. }) | Obstacle::Volume { .. } | Obstacle::Lock)
    }

    /// Returns a clause such as `the Secret db does not exist`.
    pub(crate) fn describe(&self, language: Language) -> String {
        match self {
            Obstacle::NoNode(refusal) => describe_refusal(refusal, language),
            Obstacle::Missing(object, None) => language.say("the {} {} does not exist", &[&object.resource.info().kind, &object.name]),
            Obstacle::Missing(object, Some(key)) => {
                language.say("the {} {} has no key {}", &[&object.resource.info().kind, &object.name, key])
            }
            Obstacle::Volume { claim, node } => language.say("the volume {} is ReadWriteOnce, and {} has it", &[claim, node]),
            Obstacle::Gate(gate) => language.say("nothing opens its readiness gate {}", &[gate]),
            Obstacle::Lock => language.word("it waits for a lock that an older Pod holds").to_string(),
            Obstacle::TooSlow { container, probe, limit } => {
                let limit = duration(*limit, language);
                match probe {
                    ProbeKind::Startup => {
                        language.say("{} needs more than {} to start, so its startup probe restarts it", &[container, &limit])
                    }
                    _ => language.say("{} needs more than {} to start, so its liveness probe restarts it", &[container, &limit]),
                }
            }
            Obstacle::Hangs { container } => language.say("{} hangs, so its liveness probe restarts it", &[container]),
            Obstacle::HookFails { container } => language.say("the postStart hook of {} fails", &[container]),
            Obstacle::Exits { container, exit: Exit::OutOfMemory, .. } => language.say("{} runs out of memory (OOMKilled)", &[container]),
            Obstacle::Exits { container, role: Role::Init, .. } => language.say("the init container {} keeps failing", &[container]),
            Obstacle::Exits { container, role: Role::Sidecar, .. } => language.say("the sidecar {} keeps crashing", &[container]),
            Obstacle::Exits { container, exit: Exit::Completed, .. } => language.say("{} keeps exiting and being restarted", &[container]),
            Obstacle::Exits { container, .. } => language.say("its container {} keeps crashing", &[container]),
            Obstacle::InvalidImage { image } => language.say("{} is not a valid image name", &[image]),
            Obstacle::UnknownPort { container, port } => {
                language.say("a probe asks for the port {0}, which {1} does not declare", &[port, container])
            }
            Obstacle::PullFails { image } => language.say("the image {} cannot be pulled", &[image]),
        }
    }
}

fn missing(pod: &Pod, cluster: &Cluster) -> Option<Obstacle> {
    let needed = references::of_pod(pod.spec.value()).into_iter();
    // These two matter only when a Pod is created.
    let mut needed = needed.filter(|reference| !matches!(reference.resource, Resource::ServiceAccounts | Resource::PriorityClasses));
    needed.find_map(|reference| {
        let key = match reference.find(cluster.store(), &pod.metadata.namespace) {
            Some(object) => Some(reference.missing_key(object)?.clone()),
            None => None,
        };
        Some(Obstacle::Missing(reference, key))
    })
}

fn of_container(container: &Container, cluster: &Cluster) -> Option<Obstacle> {
    let (spec, status) = (&container.spec, container.status());
    if status.ready {
        return None;
    }
    let (image, name) = (cluster.kubelets().behaviour_of(container), spec.name.clone());
    match status.state {
        ContainerState::Waiting { reason: "ErrImagePull" | "ImagePullBackOff", .. } if !image.pull_fails => return None,
        ContainerState::Waiting { reason: "InvalidImageName", .. } => return Some(Obstacle::InvalidImage { image: spec.image.clone() }),
        ContainerState::Waiting { reason: "ErrImagePull" | "ImagePullBackOff" | "ErrImageNeverPull", .. } => {
            return Some(Obstacle::PullFails { image: spec.image.clone() });
        }
        _ => {}
    }
    let unknown_port = spec.probes.iter().filter(|probe| probe.kind != ProbeKind::Liveness).find_map(Probe::unknown_port);
    if let Some(port) = unknown_port.filter(|_| container.running().is_some()) {
        return Some(Obstacle::UnknownPort { container: name, port: port.into() });
    }
    let Some(ended) = container.runs.iter().rfind(|run| run.has_exited || run.killed_by.is_some()) else {
        return container.running().filter(|run| run.waits_for_lock).map(|_| Obstacle::Lock);
    };
    let needs = image.ready.as_ref().map_or(Duration::MAX, Delay::longest);
    match (ended.killed_by, Probe::start_limit(&spec.probes)) {
        (Some(_), _) if image.needs_lock && ended.waits_for_lock => Some(Obstacle::Lock),
        (Some(_), Some((probe, limit))) if needs > limit.start => {
            Some(Obstacle::TooSlow { container: name, probe, limit: if needs > limit.end { limit.end } else { limit.start } })
        }
        (Some(_), _) if image.hangs.is_some() => Some(Obstacle::Hangs { container: name }),
        _ if spec.has_failing_hook() => Some(Obstacle::HookFails { container: name }),
        _ if spec.role == Role::Init && image.exit == Exit::Completed => None,
        _ => image.crash.map(|_| Obstacle::Exits { container: name, role: spec.role, exit: image.exit }),
    }
}

fn describe_refusal(refusal: &Refusal, language: Language) -> String {
    let text = match refusal.filter {
        Filter::Room if refusal.lacking.iter().all(|name| name == "pods") => language.word("no node has room for one more Pod"),
        Filter::Room => {
            let lacking: Vec<&str> = refusal.lacking.iter().map(EcoString::as_str).filter(|name| *name != "pods").collect();
            return language.say("no node has enough {} left", &[&language.list(&lacking)]);
        }
        Filter::MissingClaim => language.word("a claim does not exist"),
        Filter::Cordoned => language.word("all nodes are cordoned"),
        Filter::Taint => language.word("the nodes have taints that it does not tolerate"),
        Filter::NodeAffinity => language.word("no node has the labels that it asks for"),
        Filter::HostPort => language.word("its host port is taken on every node"),
        Filter::ClaimInUse => language.word("its claim is ReadWriteOncePod, and another Pod uses it"),
        Filter::SpreadLabel => language.word("no node has the topologyKey of its spread constraint"),
        Filter::Spread => language.word("its spread constraint rules out every node"),
        Filter::Reported => language.word("the real scheduler has found no node for it"),
        Filter::PodAffinity => language.word("no node has the Pod that its affinity asks for"),
        Filter::PodAntiAffinity | Filter::OthersAntiAffinity => language.word("anti-affinity rules out every node"),
    };
    text.to_string()
}
