//! `kubectl logs`. `targets.rs` chooses the containers, `application.rs` says what their simulated applications did.
//!
//! Gives the errors of k8s.io/kubectl/pkg/cmd/logs and of the kubelet. Leaves out: `--since-time`, `--limit-bytes`, `--ignore-errors`.

mod application;
mod targets;

use crate::context::Context;
use crate::error::CommandError;
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::outcome::{Outcome, WaitingCommand};
use application::Log;
use rollscope_api::errors::ApiError;
use rollscope_api::go_text::quote;
use rollscope_api::pod::{ContainerState, Pod};
use rollscope_api::time::Time;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use std::rc::Rc;
use std::time::Duration;
use targets::Target;

pub(crate) const FLAGS: &[Flag] = &[
    short("container", 'c', FlagType::Text),
    flag("all-containers", FlagType::Bool),
    flag("all-pods", FlagType::Bool),
    short("previous", 'p', FlagType::Bool),
    short("follow", 'f', FlagType::Bool),
    flag("tail", FlagType::Int(64)),
    flag("since", FlagType::Duration),
    flag("timestamps", FlagType::Bool),
    flag("prefix", FlagType::Bool),
    flag("max-log-requests", FlagType::Int(64)),
];

/// How long kubectl waits for the first Pod of a Deployment or ReplicaSet.
const POD_TIMEOUT: Duration = Duration::from_secs(20);

/// A `logs` that waits for a first Pod, or follows running containers.
#[derive(Clone, Debug)]
pub(crate) struct Logs {
    call: Call,
    /// Empty while there is no Pod.
    streams: Vec<Stream>,
    /// The end of the wait for a Pod, or the time of the next line.
    due: Option<SimTime>,
}

/// The log of one run of a container.
#[derive(Clone, Debug)]
struct Stream {
    pod: Rc<Pod>,
    container: String,
    /// Identifies the run.
    started_at: Time,
    /// The number of lines that were printed or skipped.
    done: usize,
}

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    validate(call)?;
    Logs { call: call.clone(), streams: Vec::new(), due: Some(context.cluster.now() + POD_TIMEOUT) }.poll(context)
}

fn validate(call: &Call) -> Result<(), CommandError> {
    const USAGE: &str =
        "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command";
    let container = targets::named_container(call);
    Err(match (call.args.len(), call.text("selector").is_empty()) {
        (0, true) | (3.., _) => call.usage_error(USAGE).hint("kubectl get pods"),
        (1.., false) => call.usage_error("only a selector (-l) or a POD name is allowed"),
        _ if call.bool("all-containers") && !container.is_empty() => {
            CommandError::new(format!("--all-containers=true should not be specified with container name {container}"))
        }
        (2, _) if call.has("container") => CommandError::new("only one of -c or an inline [CONTAINER] arg is allowed"),
        _ if call.duration("since").is_some_and(|(_, is_negative)| is_negative) => CommandError::new("--since must be greater than 0"),
        _ if call.int_or("tail", -1) < -1 => CommandError::new("--tail must be greater than or equal to -1"),
        _ => return Ok(()),
    })
}

impl Logs {
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.due
    }

    pub(crate) fn poll(mut self, context: &mut Context<'_>) -> Result<Outcome, CommandError> {
        if self.streams.is_empty() {
            match targets::find(context, &self.call)? {
                Some(targets) => self.open(context, targets)?,
                None if self.due > Some(context.cluster.now()) => return Ok(Outcome::Waiting(WaitingCommand::Logs(Box::new(self)))),
                None => return Err(CommandError::new("timed out waiting for the condition").hint("kubectl get pods")),
            }
        }
        self.due = None;
        for mut stream in std::mem::take(&mut self.streams) {
            let log = stream.print(context, &self.call)?;
            if self.call.bool("follow") && !log.has_ended {
                self.due = self.due.into_iter().chain(log.next_line).min();
                self.streams.push(stream);
            }
        }
        Ok(if self.streams.is_empty() { Outcome::Done } else { Outcome::Waiting(WaitingCommand::Logs(Box::new(self))) })
    }

    /// Prints the logs so far, one after the other. The first container without a log ends the command.
    fn open(&mut self, context: &mut Context<'_>, targets: Vec<Target>) -> Result<(), CommandError> {
        let (count, most) = (targets.len(), self.call.int_or("max-log-requests", 5));
        if self.call.bool("follow") && count > 1 && count as i64 > most {
            return Err(CommandError::new(format!(
                "you are attempting to follow {count} log streams, but maximum allowed concurrency is {most}, \
                 use --max-log-requests to increase the limit"
            )));
        }
        // The server answers for a Pod without a node with an empty log.
        for (pod, container) in targets.into_iter().filter(|(pod, _)| !pod.node_name.is_empty()) {
            check_node(context.cluster, &pod, &container)?;
            let started_at = choose_run(&pod, &container, self.call.bool("previous"))?;
            let mut stream = Stream { pod, container, started_at, done: 0 };
            stream.done = self.lines_to_skip(&stream.log(context.cluster), context.cluster.now());
            stream.print(context, &self.call)?;
            self.streams.push(stream);
        }
        if !self.streams.is_empty() && !context.cluster.kubelets().is_detailed() {
            context.eprintln("The simple kubelet simulates only when a container starts and exits.");
        }
        Ok(())
    }

    /// Applies `--tail`, which is 10 by default with a selector, and `--since`.
    fn lines_to_skip(&self, log: &Log, now: SimTime) -> usize {
        let tail = self.call.int_or("tail", if self.call.text("selector").is_empty() { -1 } else { 10 });
        let since = self.call.duration("since").map(|(since, _)| since).filter(|since| !since.is_zero());
        let too_old = log.lines.iter().take_while(|(at, _)| since.is_some_and(|since| now.since(*at) > since)).count();
        too_old.max(usize::try_from(tail).map_or(0, |tail| log.lines.len().saturating_sub(tail)))
    }
}

impl Stream {
    /// Prints the lines that are new.
    fn print(&mut self, context: &mut Context<'_>, call: &Call) -> Result<Log, CommandError> {
        check_node(context.cluster, &self.pod, &self.container)?;
        let log = self.log(context.cluster);
        let has_prefix = call.bool("prefix") || call.bool("all-pods");
        let prefix = if has_prefix { format!("[pod/{}/{}] ", self.pod.metadata.name, self.container) } else { String::new() };
        for (at, text) in log.lines.iter().skip(self.done) {
            let time = at.api().to_string().replace('Z', &format!(".{:09}Z ", at.nanos()));
            context.println(format!("{prefix}{}[simulated] {text}", if call.bool("timestamps") { &time } else { "" }));
        }
        self.done = log.lines.len();
        Ok(log)
    }

    fn log(&self, cluster: &Cluster) -> Log {
        let metadata = &self.pod.metadata;
        let current = cluster.store().get(Resource::Pods, &metadata.key()).and_then(Object::as_pod);
        let pod = current.filter(|pod| pod.metadata.uid == metadata.uid);
        pod.and_then(|pod| Log::of(cluster, pod, &self.container, self.started_at)).unwrap_or(Log::GONE)
    }
}

/// The API server fetches logs from the kubelet, so it fails if the node is down.
fn check_node(cluster: &Cluster, pod: &Pod, container: &str) -> Result<(), CommandError> {
    let (node, namespace, name) = (&pod.node_name, &pod.metadata.namespace, &pod.metadata.name);
    if !cluster.kubelets().is_down(node) {
        return Ok(());
    }
    let request = format!("Get \"https://{node}:10250/containerLogs/{namespace}/{name}/{container}\"");
    let error = CommandError::new(format!("Error from server: {request}: dial tcp {node}:10250: connect: no route to host"));
    Err(error.verbatim().hint("kubectl get nodes"))
}

/// Returns when the run began whose log is asked for. A container that waits for a restart shows its last run, with or without
/// `previous`. Gives the results of `validateContainerLogStatus`.
fn choose_run(pod: &Pod, container: &str, previous: bool) -> Result<Time, CommandError> {
    let subject = format!("container {} in pod {}", quote(container), quote(&pod.metadata.name));
    let refuse = |message: String| {
        Err(CommandError::from(ApiError::bad_request(message)).hint(format!("kubectl describe pod {}", pod.metadata.name)))
    };
    let Some(status) = application::status_of(pod, container) else { return refuse(format!("{subject} is not available")) };
    let why = match (&status.state, &status.last_termination) {
        (_, None) if previous => return refuse(format!("previous terminated {subject} not found")),
        (state, Some(last)) if previous || matches!(state, ContainerState::Waiting { .. }) => return Ok(last.started_at),
        (ContainerState::Running { started_at }, _) => return Ok(*started_at),
        (ContainerState::Terminated(ended), _) => return Ok(ended.started_at),
        (ContainerState::Waiting { reason: "ErrImagePull", .. }, _) => "image can't be pulled",
        (ContainerState::Waiting { reason: "ImagePullBackOff", .. }, _) => "trying and failing to pull image",
        (ContainerState::Waiting { reason, .. }, _) => reason,
    };
    refuse(format!("{subject} is waiting to start: {why}"))
}
