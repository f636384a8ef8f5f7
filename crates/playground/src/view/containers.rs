//! The containers of a Pod on a time axis, from the Pod's creation until now. Only the detailed kubelet keeps this history.

use super::EventView;
use crate::format::{clock, duration};
use crate::records::VOLUME_WARNINGS;
use rollscope_api::pod::{ContainerState, Pod};
use rollscope_api::time::Time;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::{Container, Exit, Mark, MarkKind, Probe, ProbeKind, Role, Run};
use rollscope_cluster::time::SimTime;
use rollscope_words::Language;
use std::ops::Range;

#[derive(Clone, Debug, PartialEq)]
pub struct ContainersView {
    /// The time that the axis covers.
    pub time: Range<SimTime>,
    /// The latest warning about a volume, while the Pod waits for one.
    pub obstacle: Option<String>,
    /// The init containers, followed by the others.
    pub rows: Vec<ContainerView>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ContainerView {
    pub name: String,
    /// Empty for a regular container.
    pub role: &'static str,
    pub image: String,
    /// `Waiting: CrashLoopBackOff`.
    pub state: String,
    /// The kubelet's message about a container that cannot start, or empty.
    pub message: String,
    pub restarts: u32,
    /// `Last exit at 1:10: OOMKilled, exit code 137.`
    pub last_exit: Option<String>,
    /// The settings of each probe, in the words of the API.
    pub probes: Vec<String>,
    /// In order of their beginning.
    pub spans: Vec<Span>,
}

/// A stretch of time in the life of a container. An exit has no length.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    pub kind: SpanKind,
    pub time: Range<SimTime>,
    pub text: String,
}

/// In the order of a legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpanKind {
    Wait,
    Pull,
    FailedPull,
    Run,
    Ready,
    FailedReadinessProbe,
    /// A startup or liveness probe, which can restart the container.
    FailedProbe,
    Hang,
    Deletion,
    Stop,
    Exit,
    Failure,
}

impl SpanKind {
    pub fn word(self, language: Language) -> &'static str {
        match self {
            SpanKind::Wait => language.word("waits"),
            SpanKind::Pull => language.word("pulls the image"),
            SpanKind::FailedPull => language.word("image pull fails"),
            SpanKind::Run => language.word("runs"),
            SpanKind::Ready => language.word("ready"),
            SpanKind::FailedReadinessProbe => language.word("readiness probe fails"),
            SpanKind::FailedProbe => language.word("startup or liveness probe fails"),
            SpanKind::Hang => language.word("hangs"),
            SpanKind::Deletion => language.word("Pod is deleted"),
            SpanKind::Stop => language.word("stops after SIGTERM"),
            SpanKind::Exit => language.word("exits"),
            SpanKind::Failure => language.word("fails"),
        }
    }
}

/// Returns `None` if no kubelet has a history of the Pod. `events` are those of the Pod, newest first.
pub(super) fn containers(cluster: &Cluster, pod: &Pod, events: &[EventView], language: Language) -> Option<ContainersView> {
    let containers = cluster.kubelets().containers(pod.metadata.uid);
    let created = SimTime::from_api(pod.metadata.creation_timestamp.filter(|_| !pod.node_name.is_empty())?);
    let life = Life { created, now: cluster.now(), pod, language };
    let rows: Vec<ContainerView> = containers.iter().map(|container| life.view(container)).collect();
    // The kubelet forgets old runs, so the axis may begin after the Pod's creation.
    let start = rows.iter().filter_map(|row| row.spans.first()).map(|span| span.time.start).min()?;
    let warning =
        events.iter().find(|event| VOLUME_WARNINGS.contains(&event.reason) && cluster.kubelets().waits_for_volume(pod.metadata.uid));
    let obstacle = warning.map(|event| format!("{} {}: {}", event.clock, event.reason, event.message));
    Some(ContainersView { time: start..life.now, obstacle, rows })
}

struct Life<'a> {
    created: SimTime,
    now: SimTime,
    pod: &'a Pod,
    language: Language,
}

impl Life<'_> {
    fn view(&self, container: &Container) -> ContainerView {
        let (spec, status, language) = (&container.spec, container.status(), self.language);
        let (state, message) = match &status.state {
            ContainerState::Waiting { reason, message } => (format!("Waiting: {reason}"), message.to_string()),
            ContainerState::Terminated(ended) => (format!("Terminated: {}", ended.reason), String::new()),
            ContainerState::Running { .. } if spec.role == Role::Init => ("Running".to_string(), String::new()),
            ContainerState::Running { .. } if status.ready => (language.word("Running, ready").to_string(), String::new()),
            ContainerState::Running { .. } => (language.word("Running, not ready").to_string(), String::new()),
        };
        let last_exit = container.runs.iter().rev().find_map(|run| run.exit.filter(|_| run.has_exited).map(|exit| (run, exit)));
        ContainerView {
            name: spec.name.to_string(),
            role: match spec.role {
                Role::Init => language.word("init container"),
                Role::Sidecar => language.word("sidecar"),
                Role::Regular => "",
            },
            image: spec.image.to_string(),
            state,
            message,
            restarts: status.restart_count.max(0) as u32,
            last_exit: last_exit.map(|(run, (at, exit))| language.say("Last exit at {}: {}", &[&clock(at), &self.exit_words(run, exit)])),
            probes: spec.probes.iter().map(probe_settings).collect(),
            spans: self.spans(container),
        }
    }

    fn spans(&self, container: &Container) -> Vec<Span> {
        let is_complete = container.runs.first().is_none_or(|run| run.number == 0);
        let mut spans = Vec::new();
        let mut idle_since = is_complete.then_some(self.created);
        for run in &container.runs {
            spans.extend(idle_since.filter(|&since| since < run.began).map(|since| self.wait(since..run.began, run.number)));
            self.add_run(run, &mut spans);
            idle_since = run.exit.filter(|_| run.has_exited).map(|(at, _)| at);
        }
        let last = container.runs.last();
        let starts_again = self.pod.is_active() && !container.is_over();
        let waiting = idle_since.filter(|_| last.is_none() || starts_again);
        spans.extend(waiting.map(|since| self.wait(since..self.now, last.map_or(0, |run| run.number + 1))));
        let first = spans.first().map_or(self.created, |span| span.time.start);
        spans.extend(container.marks.iter().filter(|mark| first <= mark.time.start).map(|mark| self.mark(mark)));
        // A signal in the same second follows the deletion.
        spans.splice(..0, self.deletion());
        spans.sort_by_key(|span| span.time.start);
        spans
    }

    fn deletion(&self) -> Option<Span> {
        // The deletion timestamp is when the grace period ends.
        let metadata = &self.pod.metadata;
        let at = Time(metadata.deletion_timestamp?.0 - metadata.deletion_grace_period_seconds.unwrap_or(0));
        let at = SimTime::from_api(at).clamp(self.created, self.now);
        Some(Span { kind: SpanKind::Deletion, time: at..at, text: self.language.word("The Pod is deleted.").to_string() })
    }

    fn wait(&self, time: Range<SimTime>, next_run: i32) -> Span {
        let length = duration(time.end.since(time.start), self.language);
        let text = match next_run {
            0 => self.language.say("Waits {} for its first start.", &[&length]),
            _ => self.language.say("Waits {} for restart {}.", &[&length, &next_run]),
        };
        Span { kind: SpanKind::Wait, time, text }
    }

    fn add_run(&self, run: &Run, spans: &mut Vec<Span>) {
        let (language, exit) = (self.language, run.exit.filter(|_| run.has_exited));
        let end = exit.map_or(self.now, |(at, _)| at);
        let mut push = |kind, time, text| spans.push(Span { kind, time, text });
        push(SpanKind::Run, run.began..end, language.say("Runs for {}.", &[&duration(end.since(run.began), language)]));
        if let Some(hangs) = run.hangs.as_ref().filter(|hangs| hangs.start < end) {
            push(SpanKind::Hang, hangs.start..hangs.end.min(end), language.word("The application does not answer.").to_string());
        }
        if let Some(at) = run.signalled_at {
            let text = match run.killed_by {
                Some(probe) => language.say("Gets SIGTERM, because its {} has failed.", &[&probe_name(probe)]),
                None => language.word("Gets SIGTERM.").to_string(),
            };
            push(SpanKind::Stop, at..end, text);
        }
        if let Some((at, exit)) = exit {
            let is_asked_to = run.signalled_at.is_some() && run.killed_by.is_none();
            let is_failure = run.killed_by.is_some() || (exit != Exit::Completed && !is_asked_to);
            push(if is_failure { SpanKind::Failure } else { SpanKind::Exit }, at..at, self.exit_words(run, exit));
        }
    }

    /// `Error, exit code 137. It was killed when its grace period ended.`
    fn exit_words(&self, run: &Run, exit: Exit) -> String {
        let (language, (code, reason)) = (self.language, exit.code_and_reason());
        let probe = run.killed_by.map(|probe| language.say("Its {} had failed.", &[&probe_name(probe)]));
        let killed = (exit == Exit::Killed).then(|| language.word("It was killed when its grace period ended.").to_string());
        let sentences = [Some(language.say("{}, exit code {}.", &[&reason, &code])), probe, killed];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(language.word(" "))
    }

    fn mark(&self, mark: &Mark) -> Span {
        let language = self.language;
        let (kind, text) = match mark.kind {
            MarkKind::Pull => (SpanKind::Pull, language.word("The image is pulled.").to_string()),
            MarkKind::FailedPull => (SpanKind::FailedPull, language.word("Pulling the image fails.").to_string()),
            MarkKind::Ready => (SpanKind::Ready, language.word("Is ready.").to_string()),
            MarkKind::FailedProbe(probe) => {
                let kind = if probe == ProbeKind::Readiness { SpanKind::FailedReadinessProbe } else { SpanKind::FailedProbe };
                (kind, language.say("Its {} fails.", &[&probe_name(probe)]))
            }
        };
        Span { kind, time: mark.time.start..mark.time.end.min(self.now), text }
    }
}

fn probe_name(kind: ProbeKind) -> &'static str {
    match kind {
        ProbeKind::Startup => "startupProbe",
        ProbeKind::Readiness => "readinessProbe",
        ProbeKind::Liveness => "livenessProbe",
    }
}

fn probe_settings(probe: &Probe) -> String {
    let (name, delay, period) = (probe_name(probe.kind), probe.initial_delay.as_secs(), probe.period.as_secs());
    format!("{name}: initialDelaySeconds {delay}, periodSeconds {period}, failureThreshold {}", probe.failure_threshold)
}
