//! The parts of a Pod's spec that its kubelet acts on, read once for all Pods of a template.

use crate::references::{self, Reference};
use ecow::{EcoString, eco_format};
use rollscope_api::defaults::image_name_error;
use rollscope_api::pod::PodSpec;
use rollscope_api::value::Value;
use std::ops::Range;
use std::rc::Rc;
use std::time::Duration;

#[derive(Debug)]
pub(super) struct PodPlan {
    pub(super) spec: Rc<PodSpec>,
    /// The init containers, followed by the others.
    pub(super) containers: Vec<Rc<ContainerSpec>>,
    /// The volumes that a container mounts: their names, and the objects that they need.
    pub(super) volumes: Vec<(EcoString, Vec<Reference>)>,
    pub(super) grace_period: Duration,
}

#[derive(Debug)]
pub struct ContainerSpec {
    pub name: EcoString,
    pub image: EcoString,
    pub role: Role,
    pub probes: Vec<Probe>,
    /// Names the container in Events.
    pub(super) field_path: EcoString,
    pub(super) image_name_error: Option<String>,
    pub(super) pull_policy: EcoString,
    pub(super) restart_policy: EcoString,
    pub(super) environment: Vec<Reference>,
    pub(super) post_start: Option<Hook>,
    pub(super) pre_stop: Option<Hook>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Must complete before the next container starts.
    Init,
    /// An init container that keeps running.
    Sidecar,
    Regular,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProbeKind {
    Startup,
    Readiness,
    Liveness,
}

#[derive(Debug)]
pub struct Probe {
    pub kind: ProbeKind,
    pub initial_delay: Duration,
    pub period: Duration,
    pub timeout: Duration,
    pub success_threshold: u32,
    pub failure_threshold: u32,
    pub(super) grace_period: Option<Duration>,
    pub(super) action: Action,
}

/// The way in which a probe asks the application. Ports are numbers.
#[derive(Debug)]
pub(super) enum Action {
    Http { scheme: String, port: String, path: String },
    Tcp { port: String },
    Grpc { port: String },
    Exec { command: String },
}

#[derive(Debug)]
pub(super) struct Hook {
    pub(super) takes: Duration,
    /// The command of an `exec` hook, which ends and fails if the container exits.
    pub(super) command: Option<String>,
    pub(super) fails: bool,
}

impl PodPlan {
    pub(super) fn read(spec: &Rc<PodSpec>) -> PodPlan {
        let value = spec.value();
        let read_all =
            |list: &'static str| value.list(list).iter().map(move |container| Rc::new(ContainerSpec::read(container, list, value)));
        let mounted = value.list("volumes").iter().filter(|volume| references::is_mounted(value, volume));
        PodPlan {
            spec: spec.clone(),
            containers: read_all("initContainers").chain(read_all("containers")).collect(),
            volumes: mounted.map(|volume| (volume.text("name").into(), references::of_volume(volume).collect())).collect(),
            grace_period: seconds(spec.termination_grace_period_seconds()),
        }
    }
}

impl ContainerSpec {
    pub fn probe(&self, kind: ProbeKind) -> Option<&Probe> {
        self.probes.iter().find(|probe| probe.kind == kind)
    }

    pub fn has_failing_hook(&self) -> bool {
        self.post_start.as_ref().is_some_and(|hook| hook.fails)
    }

    fn read(container: &Value, list: &str, pod: &Value) -> ContainerSpec {
        let (name, image, own_policy) = (container.text("name"), container.text("image"), container.text("restartPolicy"));
        let role = match (list, own_policy) {
            ("containers", _) => Role::Regular,
            (_, "Always") => Role::Sidecar,
            _ => Role::Init,
        };
        let hook = |key: &str| container.at_path(&["lifecycle", key]).map(Hook::read);
        ContainerSpec {
            name: name.into(),
            image: image.into(),
            role,
            probes: Probe::all_of(container),
            field_path: eco_format!("spec.{list}{{{name}}}"),
            image_name_error: image_name_error(image),
            pull_policy: container.text("imagePullPolicy").into(),
            restart_policy: if own_policy.is_empty() { pod.text("restartPolicy") } else { own_policy }.into(),
            environment: references::of_environment(container).collect(),
            post_start: hook("postStart"),
            pre_stop: hook("preStop"),
        }
    }
}

impl ProbeKind {
    /// Returns `startup`, `readiness` or `liveness`.
    pub fn name(self) -> &'static str {
        ["startup", "readiness", "liveness"][self as usize]
    }

    pub(super) fn title(self) -> &'static str {
        ["Startup", "Readiness", "Liveness"][self as usize]
    }
}

impl Probe {
    /// Reads the probes of a container, with or without its defaults.
    pub fn all_of(container: &Value) -> Vec<Probe> {
        let read = |kind: ProbeKind| {
            let probe = container.get(&format!("{}Probe", kind.name())).filter(|probe| !probe.is_null())?;
            let number = |key: &str, default: i64| probe.get(key).and_then(Value::as_i64).filter(|&number| number > 0).unwrap_or(default);
            Some(Probe {
                kind,
                initial_delay: seconds(number("initialDelaySeconds", 0)),
                period: seconds(number("periodSeconds", 10)),
                timeout: seconds(number("timeoutSeconds", 1)),
                success_threshold: number("successThreshold", 1) as u32,
                failure_threshold: number("failureThreshold", 3) as u32,
                grace_period: probe.get("terminationGracePeriodSeconds").and_then(Value::as_i64).map(seconds),
                action: Action::read(probe, container),
            })
        };
        [ProbeKind::Startup, ProbeKind::Readiness, ProbeKind::Liveness].into_iter().filter_map(read).collect()
    }

    /// Returns the probe that restarts a container whose application starts too slowly, and the longest starts that it always and ever allows.
    ///
    /// They count from the creation of the container, which takes a second. The probe's first turn is at most a period after its delay.
    pub fn start_limit(probes: &[Probe]) -> Option<(ProbeKind, Range<Duration>)> {
        let probe = probes.iter().find(|probe| probe.kind != ProbeKind::Readiness)?;
        let ever = Duration::from_secs(1) + probe.initial_delay + probe.period * probe.failure_threshold;
        Some((probe.kind, ever - probe.period..ever))
    }

    /// Returns the name of a port that the container does not declare. Such a probe never has a result.
    pub fn unknown_port(&self) -> Option<&str> {
        self.port().filter(|port| port.parse::<u16>().is_err())
    }

    /// Returns the port that the probe asks, unless it runs a command.
    pub fn port(&self) -> Option<&str> {
        match &self.action {
            Action::Http { port, .. } | Action::Tcp { port } | Action::Grpc { port } => Some(port),
            Action::Exec { .. } => None,
        }
    }
}

impl Action {
    fn read(probe: &Value, container: &Value) -> Action {
        let port = |action: &Value| {
            let named = container.list("ports").iter().find(|port| port.get("name").is_some_and(|name| Some(name) == action.get("port")));
            let port = named.map_or(action.get("port"), |named| named.get("containerPort"));
            port.and_then(Value::as_i64).map_or_else(|| action.text("port").to_string(), |number| number.to_string())
        };
        match ["httpGet", "tcpSocket", "grpc"].map(|key| probe.get(key)) {
            [Some(http), ..] => {
                let path = ["/", http.text("path").strip_prefix('/').unwrap_or(http.text("path"))].concat();
                Action::Http { scheme: http.text("scheme").to_lowercase(), port: port(http), path }
            }
            [_, Some(tcp), _] => Action::Tcp { port: port(tcp) },
            [.., Some(grpc)] => Action::Grpc { port: port(grpc) },
            _ => Action::Exec { command: command(probe).unwrap_or_default() },
        }
    }
}

impl Hook {
    /// A command takes as long as its first `sleep N` says, unless it goes to the background. It fails if it has no other way out than `exit 1`.
    fn read(hook: &Value) -> Hook {
        let command = command(hook);
        let text = command.as_deref().unwrap_or_default();
        let is_awaited = |at: usize| !text[at..].replace("&&", "").replace(">&", "").replace("&>", "").contains('&');
        let sleeps = text.match_indices("sleep ").filter(|&(at, _)| !text[..at].ends_with(char::is_alphanumeric) && is_awaited(at));
        let slept =
            sleeps.filter_map(|(at, word)| text[at + word.len()..].split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()).next();
        let takes = seconds(hook.at_path(&["sleep", "seconds"]).and_then(Value::as_i64).or(slept).unwrap_or(0));
        let fails =
            text.trim_end().strip_suffix("exit 1").is_some_and(|before| ["||", "&&", "exit 0"].iter().all(|way| !before.contains(way)));
        Hook { takes, command, fails }
    }
}

fn command(handler: &Value) -> Option<String> {
    Some(handler.get("exec")?.list("command").iter().filter_map(Value::as_str).collect::<Vec<_>>().join(" "))
}

pub(super) fn seconds(number: i64) -> Duration {
    Duration::from_secs(number.try_into().unwrap_or(0))
}
