//! Failures that users can choose: the commands that cause and end them, and a list of the active ones.
//!
//! Most of them are injections. Cordon, drain, quota, a missing Secret and full nodes are ordinary kubectl commands.

mod room;
mod secrets;

use crate::branch::Branch;
use crate::command::{Command, ScenarioInjection};
use crate::experiment::Experiment;
use crate::images::START;
use crate::manifest::Manifest;
use crate::scenario::{image_text, parse_injection, quoted};
use rollscope_api::labels::{Selector, label_selector_as_selector};
use rollscope_api::pod::Pod;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::controllers::deployment::replica_sets::POD_TEMPLATE_HASH;
use rollscope_cluster::kubelet::{Delay, Exit, Hang, ImageBehaviour};
use rollscope_cluster::object::{Object, Resource};
use std::time::Duration;

pub use rollscope_cluster::controllers::Controller;
pub use rollscope_cluster::injection::{Injection, PodAction};
pub use room::{has_free_cpu, requests_cpu};
pub use secrets::{unused_secret, used_secrets};

/// Name of the quota that `Failure::quota` creates.
const QUOTA: &str = "rollscope";
/// The time from each start of a crashing container until it exits.
const CRASH: Duration = Duration::from_secs(2);
/// The time from each start until a container hangs or runs out of memory. Most are ready by then, so the rollout goes on.
const LATE: Duration = Duration::from_secs(10);
/// How much longer the containers of a slow image take to become ready.
const SLOW: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ImageFailure {
    /// The image cannot be pulled.
    PullFails,
    /// The containers exit with code 1 two seconds after each start.
    Crashes,
    /// The containers take a minute longer to become ready.
    Slow,
    /// The containers run, but never become ready.
    NeverReady,
    /// The application stops answering ten seconds after each start.
    Hangs,
    /// The containers are killed with code 137 ten seconds after each start.
    OutOfMemory,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PodFailure {
    /// The containers exit with code 1.
    Crash,
    Unready,
    Delete,
    Evict,
}

/// Pods of a namespace that a label selector matches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChosenPods {
    pub namespace: String,
    pub selector: String,
    /// Only so many of the oldest ones. `None` means all.
    pub count: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    /// Containers of an image fail if they are not ready yet, or start from now on.
    Image(String, ImageFailure),
    /// A Deployment is given an image that it has not had, and whose containers fail.
    NextImage {
        deployment: String,
        image: String,
        failure: ImageFailure,
    },
    Pods(ChosenPods, PodFailure),
    /// The kubelet of a node stops.
    NodeDown(String),
    Cordoned(String),
    Drained(String),
    ControllerStopped(Controller),
    /// A quota, `namespace/name`, and its maximum number of Pods. `None` if it does not limit Pods.
    Quota(String, Option<u32>),
    /// A Secret, `namespace/name`, that Pods need does not exist.
    MissingSecret(String),
    /// The next revision of a Deployment needs a Secret of its namespace that does not exist.
    NextSecret {
        deployment: String,
        name: String,
    },
    /// Other Pods request all free CPU of the nodes.
    NoRoom,
    /// The same, and the next revision of this Deployment is the first to request CPU.
    NextWithoutRoom(String),
}

impl Failure {
    /// A quota for the Pods of a namespace.
    pub fn quota(namespace: &str, pods: u32) -> Failure {
        Failure::Quota(format!("{namespace}/{QUOTA}"), Some(pods))
    }

    /// Returns whether the kubelet and the nodes of a cluster can show the failure.
    pub fn is_simulated(&self, config: &ClusterConfig) -> bool {
        match self {
            Failure::Image(_, failure) | Failure::NextImage { failure, .. } => {
                config.is_detailed() || !matches!(failure, ImageFailure::Hangs | ImageFailure::OutOfMemory)
            }
            Failure::MissingSecret(_) | Failure::NextSecret { .. } => config.is_detailed(),
            Failure::NoRoom | Failure::NextWithoutRoom(_) => config.has_capacity(),
            _ => true,
        }
    }

    /// Returns whether the application fails to answer, but has no probe that would keep its Pod from being Ready.
    ///
    /// The simple kubelet needs no probes. An application that hangs still accepts connections, so it passes a `tcpSocket` probe.
    pub fn goes_unnoticed(&self, branch: &Branch, draft: &Manifest) -> bool {
        let (Failure::Image(_, failure) | Failure::NextImage { failure, .. }) = self else { return false };
        let probes = match failure {
            ImageFailure::Slow | ImageFailure::NeverReady => ["readinessProbe", "startupProbe"],
            ImageFailure::Hangs => ["readinessProbe", "livenessProbe"],
            ImageFailure::PullFails | ImageFailure::Crashes | ImageFailure::OutOfMemory => return false,
        };
        let notices = |probe: &Value| *failure != ImageFailure::Hangs || probe.get("tcpSocket").is_none();
        let has_no_probe = |container: Value| !probes.iter().filter_map(|probe| container.get(probe)).any(notices);
        branch.config().is_detailed() && self.container(branch.cluster(), draft).is_some_and(has_no_probe)
    }

    /// Returns a container with the failing image: that of a Deployment, or else of the draft, or else of an old ReplicaSet.
    fn container(&self, cluster: &Cluster, draft: &Manifest) -> Option<Value> {
        let (store, main) = (cluster.store(), cluster.main_container());
        let find = |spec: &Value, key: &str, text: &str| spec.list("containers").iter().find(|other| other.text(key) == text).cloned();
        let image = match self {
            Failure::Image(image, _) => image,
            Failure::NextImage { deployment, .. } => {
                let d = store.deployment(deployment)?;
                return find(d.spec.template.spec.value(), "name", &main.of_deployment(d)?.name);
            }
            _ => return None,
        };
        let in_store = |resource| {
            store.list(resource).find_map(|owner| match owner {
                Object::Deployment(d) => find(d.spec.template.spec.value(), "image", image),
                Object::ReplicaSet(rs) => find(rs.spec.template.spec.value(), "image", image),
                _ => None,
            })
        };
        let in_draft = || draft.objects().iter().find_map(|object| find(object.pod_spec.as_deref()?, "image", image));
        in_store(Resource::Deployments).or_else(in_draft).or_else(|| in_store(Resource::ReplicaSets))
    }

    /// Returns whether this obstacle keeps a Pod from starting.
    pub(crate) fn blocks(&self, pod: &Pod) -> bool {
        match self {
            Failure::MissingSecret(secret) => {
                secrets::secrets_of(&pod.spec).any(|needed| secret.split_once('/') == Some((&pod.metadata.namespace, &needed.name)))
            }
            Failure::NoRoom => pod.status.condition("PodScheduled").is_some_and(|condition| condition.message.contains("Insufficient cpu")),
            _ => false,
        }
    }

    /// Returns the commands that cause the failure, or none if it is not simulated. An image of the draft may be one that the experiment
    /// does not know yet.
    pub fn commands(&self, branch: &Branch, draft: &Manifest) -> Vec<Command> {
        let cluster = branch.cluster();
        match self {
            _ if !self.is_simulated(branch.config()) => Vec::new(),
            Failure::Image(image, failure) => vec![inject_image(image, &failing(&branch.working_behaviour(image, draft), *failure))],
            Failure::NextImage { deployment, image, failure } => {
                let broken = failing(&branch.working_behaviour(image, draft), *failure);
                [inject_image(image, &broken)].into_iter().chain(branch.rollout(deployment, image)).collect()
            }
            Failure::Pods(pods, failure) => vec![inject_pods(pods, pod_action(*failure))],
            Failure::NodeDown(node) => vec![inject("node", node, "down")],
            Failure::Cordoned(node) => vec![kubectl(format!("cordon {node}"))],
            Failure::Drained(node) => vec![drain(node)],
            Failure::ControllerStopped(controller) => vec![inject("controller", &controller_name(*controller), "stopped")],
            Failure::Quota(key, pods) => {
                let (namespace, name) = key.split_once('/').unwrap_or(("default", key));
                let pods = pods.unwrap_or_default();
                vec![Command::Apply(format!(
                    "apiVersion: v1\nkind: ResourceQuota\nmetadata:\n  name: {name}\n  namespace: {namespace}\nspec:\n  hard:\n    pods: {pods}\n"
                ).into())]
            }
            Failure::MissingSecret(key) => {
                let (namespace, name) = key.split_once('/').unwrap_or(("default", key));
                vec![kubectl(format!("delete secret {name} -n {namespace}"))]
            }
            Failure::NextSecret { deployment, name } => secrets::require(cluster, deployment, name).into_iter().collect(),
            Failure::NoRoom => vec![room::fill(cluster)],
            Failure::NextWithoutRoom(deployment) => {
                [room::fill(cluster)].into_iter().chain(room::request_cpu(cluster, deployment)).collect()
            }
        }
    }

    /// Returns the commands that end the failure. There are none for a failure that is over at once, such as a crash.
    pub fn lift(&self, branch: &Branch) -> Vec<Command> {
        match self {
            Failure::Image(image, _) | Failure::NextImage { image, .. } => vec![inject_image(image, &known_behaviour(branch, image))],
            Failure::Pods(pods, PodFailure::Unready) => vec![inject_pods(&ChosenPods { count: None, ..pods.clone() }, "ready")],
            Failure::Pods(..) => Vec::new(),
            Failure::NodeDown(node) => vec![inject("node", node, "up")],
            Failure::Cordoned(node) | Failure::Drained(node) => vec![kubectl(format!("uncordon {node}"))],
            Failure::ControllerStopped(controller) => vec![inject("controller", &controller_name(*controller), "running")],
            Failure::Quota(key, _) => {
                let (namespace, name) = key.split_once('/').unwrap_or(("default", key));
                vec![kubectl(format!("delete resourcequota {name} -n {namespace}"))]
            }
            Failure::MissingSecret(key) => vec![secrets::create(branch.cluster(), key)],
            Failure::NextSecret { deployment, name } => {
                let namespace = deployment.split('/').next().unwrap_or_default();
                vec![secrets::create(branch.cluster(), &format!("{namespace}/{name}"))]
            }
            Failure::NoRoom | Failure::NextWithoutRoom(_) => vec![room::free()],
        }
    }
}

impl Experiment {
    /// Causes a failure. `draft` is the manifest that may be applied next: its images keep the start-up times that their probes suggest.
    pub fn inject(&mut self, failure: &Failure, draft: &Manifest) {
        let commands = failure.commands(self.branch(), draft);
        if let Failure::Image(image, _) | Failure::NextImage { image, .. } = failure
            && self.branch().is_new(image)
            && !commands.is_empty()
        {
            let working = self.branch().working_behaviour(image, draft);
            self.describe_image(image, working);
        }
        for command in commands {
            self.apply(command);
        }
    }
}

/// Returns all active failures that can be ended. Checks only the given images.
pub fn in_force(branch: &Branch, images: &[String]) -> Vec<Failure> {
    let cluster = branch.cluster();
    let image = |name: &String| {
        Some(Failure::Image(name.clone(), image_failure(&cluster.kubelets().image_behaviour(name), &known_behaviour(branch, name))?))
    };
    let mut failures: Vec<Failure> = images.iter().filter_map(image).collect();
    let down = cluster.kubelets().node_names().into_iter().filter(|name| cluster.kubelets().is_down(name));
    failures.extend(unready_pods(branch));
    failures.extend(down.map(Failure::NodeDown));
    let cordoned = cluster.store().nodes().filter(|node| node.unschedulable).map(|node| node.metadata.name.to_string());
    failures.extend(cordoned.map(Failure::Cordoned));
    failures.extend(Controller::all().filter(|&controller| !cluster.controller(controller).running).map(Failure::ControllerStopped));
    let quota = |object: &Object| {
        let Object::Unstructured(stored) = object else { return None };
        let pods = stored.value.at_path(&["spec", "hard", "pods"]);
        let pods = pods.and_then(|pods| pods.as_i64().map(|pods| pods.to_string()).or_else(|| pods.as_str().map(str::to_string)));
        Some(Failure::Quota(stored.metadata.key().into(), pods.and_then(|pods| pods.parse().ok())))
    };
    failures.extend(cluster.store().list(Resource::ResourceQuotas).filter_map(quota));
    failures.extend(obstacles(cluster));
    failures
}

/// Returns the active failures that keep new Pods from starting, whatever their image: missing Secrets and filled nodes.
pub(crate) fn obstacles(cluster: &Cluster) -> Vec<Failure> {
    let missing = cluster.kubelets().is_detailed().then(|| secrets::missing(cluster));
    missing.into_iter().flatten().map(Failure::MissingSecret).chain(room::is_filled(cluster).then_some(Failure::NoRoom)).collect()
}

/// Returns the Pods that injections have made unready, and that still are.
fn unready_pods(branch: &Branch) -> Vec<Failure> {
    let mut unready: Vec<(&str, &Selector)> = Vec::new();
    for (input, _) in branch.done() {
        let Command::Inject(ScenarioInjection { injection: Injection::Pods { namespace, selector, action, .. }, .. }) = &input.command
        else {
            continue;
        };
        if matches!(action, PodAction::Unready | PodAction::Ready) {
            unready.retain(|other| *other != (namespace, selector));
        }
        if *action == PodAction::Unready {
            unready.push((namespace, selector));
        }
    }
    let failure = |(namespace, selector): (&str, &Selector)| {
        let count = Some(branch.cluster().kubelets().pods_made_unready(namespace, selector)).filter(|&count| count > 0)?;
        let pods = ChosenPods { namespace: namespace.to_string(), selector: selector.to_string(), count: Some(count) };
        Some(Failure::Pods(pods, PodFailure::Unready))
    };
    unready.into_iter().filter_map(failure).collect()
}

/// Returns a label selector for the Pods of a Deployment, or only for those of the ReplicaSet with this pod-template-hash.
///
/// Other Pods may have the same labels, such as those of `helm test`, but only those of ReplicaSets have a hash.
pub fn pod_selector(cluster: &Cluster, deployment: &str, hash: Option<&str>) -> Option<String> {
    let selector = cluster.store().deployment(deployment)?.spec.selector.to_value();
    let selector = label_selector_as_selector(Some(&selector)).ok()?.to_string();
    let hash = hash.map_or_else(|| POD_TEMPLATE_HASH.to_string(), |hash| format!("{POD_TEMPLATE_HASH}={hash}"));
    Some(if selector.is_empty() { hash } else { format!("{selector},{hash}") })
}

/// Returns how the containers of an image fail, which behave like `working` without a failure.
fn image_failure(behaviour: &ImageBehaviour, working: &ImageBehaviour) -> Option<ImageFailure> {
    match behaviour {
        ImageBehaviour { pull_fails: true, .. } => Some(ImageFailure::PullFails),
        ImageBehaviour { crash: Some(_), exit: Exit::Error, .. } => Some(ImageFailure::Crashes),
        ImageBehaviour { crash: Some(_), exit: Exit::OutOfMemory, .. } => Some(ImageFailure::OutOfMemory),
        ImageBehaviour { hangs: Some(_), .. } => Some(ImageFailure::Hangs),
        ImageBehaviour { ready: None, .. } => Some(ImageFailure::NeverReady),
        _ if *behaviour == failing(working, ImageFailure::Slow) => Some(ImageFailure::Slow),
        _ => None,
    }
}

/// Adds a failure to the behaviour of an image. Its containers need as long to become ready as ever, so most of them crash before that.
pub(crate) fn failing(working: &ImageBehaviour, failure: ImageFailure) -> ImageBehaviour {
    let start = working.start.clone().or(Some(Delay::InTurn(vec![START])));
    let working = working.clone();
    match failure {
        ImageFailure::PullFails => ImageBehaviour { pull_fails: true, ..working },
        ImageFailure::Crashes => ImageBehaviour { start, crash: Some(CRASH), exit: Exit::Error, ..working },
        ImageFailure::OutOfMemory => ImageBehaviour { start, crash: Some(LATE), exit: Exit::OutOfMemory, ..working },
        ImageFailure::Hangs => ImageBehaviour { start, hangs: Some(Hang { after: LATE, lasts: None }), ..working },
        // `ready: alone` has no time that could be made longer.
        ImageFailure::Slow if working.needs_lock => ImageBehaviour { start: start.map(|start| start.longer_by(SLOW)), ..working },
        ImageFailure::Slow => ImageBehaviour { start, ready: working.ready.map(|ready| ready.longer_by(SLOW)), ..working },
        ImageFailure::NeverReady => ImageBehaviour { start, ready: None, ..working },
    }
}

/// Returns how the containers of an image last behaved without a failure.
pub(crate) fn known_behaviour(branch: &Branch, image: &str) -> ImageBehaviour {
    let mut working = branch.config().images.get(image).cloned().map(mended).unwrap_or_default();
    for (input, _) in branch.done() {
        if let Command::Inject(ScenarioInjection { injection: Injection::Image { name, becomes, .. }, .. }) = &input.command
            && name == image
            && image_failure(becomes, &working).is_none()
        {
            working = (**becomes).clone();
        }
    }
    working
}

/// Returns the behaviour of an image that has failed from the start as it would be without the failure.
fn mended(behaviour: ImageBehaviour) -> ImageBehaviour {
    let ready = behaviour.ready.or(ImageBehaviour::default().ready);
    // To complete is no failure: init containers must.
    let (crash, exit) = if behaviour.exit == Exit::Completed { (behaviour.crash, Exit::Completed) } else { (None, Exit::Error) };
    ImageBehaviour { ready, pull_fails: false, crash, exit, hangs: None, ..behaviour }
}

/// Returns the name of a controller in scenario files: `deployment`.
fn controller_name(controller: Controller) -> String {
    controller.kind().to_lowercase()
}

fn kubectl(line: String) -> Command {
    Command::Kubectl(format!("kubectl {line}"))
}

/// Returns the command that evicts all Pods of a node, as far as disruption budgets allow.
pub(crate) fn drain(node: &str) -> Command {
    kubectl(format!("drain {node} --ignore-daemonsets --delete-emptydir-data --force"))
}

fn pod_action(failure: PodFailure) -> &'static str {
    match failure {
        PodFailure::Crash => "crash",
        PodFailure::Unready => "unready",
        PodFailure::Delete => "delete",
        PodFailure::Evict => "evict",
    }
}

fn inject_image(image: &str, behaviour: &ImageBehaviour) -> Command {
    injection(&format!("{{\"image\":{},\"becomes\":{},\"also\":\"starting\"}}", quoted(image), image_text(behaviour)))
}

fn inject_pods(pods: &ChosenPods, action: &str) -> Command {
    let namespace = match pods.namespace.as_str() {
        "default" => String::new(),
        other => format!(",\"namespace\":{}", quoted(other)),
    };
    let count = pods.count.map_or_else(String::new, |count| format!(",\"count\":{count}"));
    injection(&format!("{{\"pods\":{}{namespace}{count},\"do\":\"{action}\"}}", quoted(&pods.selector)))
}

fn inject(kind: &str, name: &str, state: &str) -> Command {
    injection(&format!("{{\"{kind}\":{},\"state\":\"{state}\"}}", quoted(name)))
}

fn injection(text: &str) -> Command {
    Command::Inject(parse_injection(text).expect("the text has the scenario format"))
}
