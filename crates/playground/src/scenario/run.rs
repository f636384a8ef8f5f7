//! Runs a whole scenario, and returns a trace for comparisons or a readable account.

use super::mask::Masks;
use super::parse::Scenario;
use super::pod_lines::PodLines;
use super::trace::{EventEntry, EventLine, InjectLine, RunLine, Sample, SampleLine, Seconds, sample};
use crate::command::{Command, Input};
use crate::format::decimal;
use crate::limits::{LimitMet, Limits};
use crate::printed::Printed;
use crate::requests::Loss;
use crate::simulation::{Done, Simulation};
use ecow::EcoString;
use rollscope_api::deployment::Deployment;
use rollscope_api::event::Event;
use rollscope_api::meta::Uid;
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::injection::Injection;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_cluster::traffic::Flow;
use rollscope_words::Language;
use serde::Serialize;
use serde_json::value::RawValue;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

/// Samples are taken half a second after each full second.
const HALF_A_SECOND: Duration = Duration::from_millis(500);

/// Entries of a trace with the same time are in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum EntryKind {
    /// A kubectl command or an injection.
    Command,
    Event,
    Pod,
    Sample,
}

struct Entry {
    at: SimTime,
    kind: EntryKind,
    /// Events of the same time are sorted by message, then by object. Empty for other entries.
    sort_key: String,
    json: String,
}

/// Returns the trace of a scenario as JSON Lines, in the format of the traces that were recorded from Kubernetes' own code.
pub fn trace(scenario: &Scenario) -> String {
    trace_and_cluster(scenario).0
}

/// Returns the trace of a scenario, and the cluster at its end.
pub fn trace_and_cluster(scenario: &Scenario) -> (String, Cluster) {
    let (trace, simulation) = trace_and_simulation(scenario);
    (trace, simulation.cluster)
}

/// Returns the trace of a scenario, and the simulation at its end. If that has met a limit, the last line names it.
pub fn trace_and_simulation(scenario: &Scenario) -> (String, Simulation) {
    let mut simulation = Simulation::new(&scenario.config);
    let mut recorder = Recorder::default();
    recorder.record_changes(&mut simulation);
    let mut next = Some(scenario.config.start() + HALF_A_SECOND);
    while let Some(sampled_at) = next {
        advance(scenario, &mut simulation, sampled_at, &mut |simulation| recorder.record_changes(simulation));
        recorder.record_sample(&mut simulation, &scenario.config);
        next = next_sample(scenario, &simulation);
    }
    let mut trace = recorder.finish(scenario, &simulation);
    trace.extend(simulation.limit().map(|met| {
        json(&LimitLine { t: Seconds(met.at), limit: met.to_string() })
            + "
"
    }));
    (trace, simulation)
}

#[derive(Serialize)]
struct LimitLine {
    t: Seconds,
    limit: String,
}

/// Returns the time of the next sample that may differ from the one just taken, or else of the last one. `None` after that, and at a limit.
fn next_sample(scenario: &Scenario, simulation: &Simulation) -> Option<SimTime> {
    let in_second = |second: u64| SimTime::from_millis(second * 1_000) + HALF_A_SECOND;
    let last = in_second(scenario.until.seconds());
    let step = scenario.steps.get(simulation.done.len()).map(|step| step.at);
    let due = simulation.next_due().into_iter().chain(step).fold(last, SimTime::min);
    let second = due.seconds() + u64::from(due > in_second(due.seconds()));
    (simulation.cluster.now() < last && simulation.limit().is_none()).then(|| in_second(second))
}

impl Scenario {
    /// Converts a time that counts from the start of the scenario. A dump starts at its own date.
    pub fn time_of(&self, at: SimTime) -> SimTime {
        self.config.start() + at.since(SimTime::START)
    }

    /// Runs the scenario within other limits, and returns the one that it meets.
    pub fn limit_with(&self, limits: Limits) -> Option<LimitMet> {
        self.play_in(&ClusterConfig { limits, ..self.config.clone() }).limit()
    }

    /// Returns the simulation at the end of the scenario, without a history.
    pub fn play(&self) -> Simulation {
        self.play_in(&self.config)
    }

    fn play_in(&self, config: &ClusterConfig) -> Simulation {
        let mut simulation = Simulation::new(config);
        advance(self, &mut simulation, self.until, &mut |simulation| drop(simulation.take_changes()));
        simulation
    }
}

/// Runs the steps of the scenario and everything else that is due by `until`. Calls `after` after each of them.
fn advance(scenario: &Scenario, simulation: &mut Simulation, until: SimTime, after: &mut dyn FnMut(&mut Simulation)) {
    loop {
        let next = scenario.steps.get(simulation.done.len()).filter(|step| step.at <= until);
        let has_stepped = simulation.step(next.map_or(until, |step| step.at)).is_some();
        after(simulation);
        if !has_stepped {
            let Some(next) = next.filter(|next| simulation.reaches(next.at)) else { return };
            simulation.run(&next.command);
            after(simulation);
        }
    }
}

#[derive(Default)]
struct Recorder {
    entries: Vec<Entry>,
    masks: Masks,
    last: Option<Sample>,
    pods: PodLines,
    /// The messages of the scheduler that have a line, with their Pods.
    refusals: BTreeSet<(Uid, EcoString)>,
}

fn json(line: &impl Serialize) -> String {
    serde_json::to_string(line).expect("lines of a trace have string keys and finite numbers")
}

impl Recorder {
    fn push(&mut self, at: SimTime, kind: EntryKind, sort_key: String, json: String) {
        self.entries.push(Entry { at, kind, sort_key, json });
    }

    /// Records new Events and the prefixes of generated names.
    fn record_changes(&mut self, simulation: &mut Simulation) {
        let (now, is_detailed) = (simulation.cluster.now(), simulation.cluster.kubelets().is_detailed());
        for change in simulation.take_changes() {
            if is_detailed {
                self.pods.follow(&change, now);
            }
            match &change {
                Change { old: None, new: Some(Object::Event(event)), .. } => self.record_event(event, now),
                Change { new: Some(Object::ReplicaSet(rs)), .. } => self.masks.add_prefix(&truncated(&format!("{}-", rs.metadata.name))),
                Change { old: None, new: Some(new @ (Object::Pod(_) | Object::EndpointSlice(_))), .. }
                    if !new.metadata().generate_name.is_empty() =>
                {
                    self.masks.add_prefix(&truncated(&new.metadata().generate_name));
                }
                _ => {}
            }
        }
    }

    fn record_event(&mut self, event: &Event, now: SimTime) {
        let at = match (event.source, event.reason) {
            ("deployment-controller" | "horizontal-pod-autoscaler" | "controllermanager", _) => SimTime::from_api(event.first_timestamp),
            ("kubelet" | "attachdetach-controller", _) => now,
            (_, "FailedScheduling") if self.refusals.insert((event.involved_object.uid, event.message.clone())) => now,
            _ => return,
        };
        let container = event.involved_object.field_path.split_once('{').map(|(_, name)| name.trim_end_matches('}'));
        let object = format!("{}/{}", event.involved_object.kind, event.involved_object.name);
        let sort_key = format!("{}\0{}", event.message, event.involved_object.name);
        let entry = EventEntry { object, container, kind: event.kind, reason: event.reason, message: &event.message };
        self.push(at, EntryKind::Event, sort_key, json(&EventLine { t: Seconds(at), event: entry }));
    }

    /// Records a sample, unless it equals the last one.
    fn record_sample(&mut self, simulation: &mut Simulation, config: &ClusterConfig) {
        if simulation.limit().is_some() {
            return;
        }
        let sample = sample(&simulation.cluster, config);
        simulation.meter.count_scan(simulation.cluster.store());
        if self.last.as_ref() != Some(&sample) {
            let at = simulation.cluster.now();
            let line = json(&SampleLine { t: Seconds(at), sample: &sample });
            simulation.meter.count_text(&line);
            self.push(at, EntryKind::Sample, String::new(), line);
            self.last = Some(sample);
        }
    }

    fn finish(mut self, scenario: &Scenario, simulation: &Simulation) -> String {
        for (step, done) in scenario.steps.iter().zip(&simulation.done) {
            let (at, line) = match done {
                Done::Kubectl(process) => (process.started, json(&RunLine::new(process))),
                Done::Injected { at, pods, refused } => (*at, inject_line(&step.command, *at, *pods, *refused)),
                Done::Interrupted => continue,
            };
            self.push(at, EntryKind::Command, String::new(), line);
        }
        self.pods.end_instant();
        for line in std::mem::take(&mut self.pods.lines) {
            self.push(line.t.0, EntryKind::Pod, String::new(), json(&line));
        }
        // The sort is stable, so commands of the same time stay in the order of the scenario.
        self.entries.sort_by(|a, b| (a.at, a.kind, &a.sort_key).cmp(&(b.at, b.kind, &b.sort_key)));
        let generated = simulation.cluster.generated_names();
        self.masks.masks_addresses = scenario.config.is_detailed();
        self.entries.iter().map(|entry| self.masks.mask(&entry.json, generated) + "\n").collect()
    }
}

/// Truncates the prefix of a generated name to 58 characters. Models `SimpleNameGenerator`.
fn truncated(base: &str) -> String {
    base.chars().take(58).collect()
}

fn inject_line(command: &Command, at: SimTime, pods: usize, refused: usize) -> String {
    let Command::Inject(injection) = command else { return String::new() };
    let about_pods = matches!(injection.injection, Injection::Pods { .. });
    let inject: Box<RawValue> = RawValue::from_string(injection.text.clone()).expect("the text of an injection is JSON");
    json(&InjectLine { t: Seconds(at), inject: &inject, pods: about_pods.then_some(pods), refused: (refused > 0).then_some(refused) })
}

#[derive(Clone, Debug, PartialEq)]
pub enum AccountLine {
    /// A command line, or a description of an injection.
    Command(String),
    /// A line that a command printed, and whether it was on standard error.
    Output(String, bool),
    /// Advice or a note of Rollscope about the command.
    Hint(String),
    /// An Event: type, object, reason, message.
    Event(String, String, String, String),
    /// The numbers of Pods in a Deployment's status, or of the requests of a Service.
    Counts(String),
}

/// Describes line by line what happens in a scenario while it runs.
pub struct Account<'a> {
    scenario: &'a Scenario,
    simulation: Simulation,
    /// The last `AccountLine::Counts` of each Deployment, by its key.
    counts: BTreeMap<EcoString, String>,
    printed: Printed,
    next_sample: Option<SimTime>,
    /// The last flow of each Service that has a line.
    flows: BTreeMap<EcoString, Rc<Flow>>,
}

pub fn account(scenario: &Scenario) -> Account<'_> {
    Account {
        scenario,
        simulation: Simulation::new(&scenario.config),
        counts: BTreeMap::new(),
        printed: Printed::default(),
        next_sample: Some(scenario.config.start() + HALF_A_SECOND),
        flows: BTreeMap::new(),
    }
}

impl Account<'_> {
    pub fn cluster(&self) -> &Cluster {
        &self.simulation.cluster
    }

    /// Returns the progress from 0 to 1.
    pub fn progress(&self) -> f64 {
        let [played, all] = [self.simulation.cluster.now(), self.scenario.until].map(|time| time.since(self.scenario.config.start()));
        played.as_secs_f64() / all.as_secs_f64().max(f64::EPSILON)
    }

    /// Returns the limit at which the account has ended.
    pub fn limit(&self) -> Option<LimitMet> {
        self.simulation.limit()
    }

    /// Runs the next second in which something happens, and returns its lines with their times. Returns `None` after the end of the
    /// scenario, and at a limit.
    pub fn next_second(&mut self) -> Option<Vec<(SimTime, AccountLine)>> {
        let until = self.next_sample?;
        let (mut lines, mut written) = (Vec::new(), BTreeSet::new());
        let (printed, flows) = (&mut self.printed, &mut self.flows);
        advance(self.scenario, &mut self.simulation, until, &mut |simulation| {
            for change in simulation.take_changes() {
                if let Change { old: None, new: Some(Object::Event(event)), .. } = &change {
                    lines.push((simulation.cluster.now(), event_line(event)));
                }
                written.extend((change.resource == Resource::Deployments).then(|| change.key().clone()));
            }
            add_output(&self.scenario.steps, simulation, printed, &mut lines);
            for (service, flow) in simulation.cluster.traffic().flows().filter(|(_, flow)| flow.requests_per_second > 0) {
                if flows.insert(service.clone(), flow.clone()).is_none_or(|last| !Rc::ptr_eq(&last, flow)) {
                    lines.push((flow.since, AccountLine::Counts(flow_line(service, flow))));
                }
            }
        });
        for key in written.into_iter().filter(|_| self.simulation.limit().is_none()) {
            let Some(counts) = self.simulation.cluster.store().deployment(&key).map(|d| pod_counts(d)) else {
                self.counts.remove(&key);
                continue;
            };
            if self.counts.insert(key, counts.clone()).as_ref() != Some(&counts) {
                lines.push((until, AccountLine::Counts(counts)));
            }
        }
        self.next_sample = next_sample(self.scenario, &self.simulation);
        Some(lines)
    }
}

/// Writes `service/web: 160/s served by 8 Pods, 40/s fail (2 ended too early); until now 3,000 served, 20 failed`.
fn flow_line(service: &str, flow: &Flow) -> String {
    let (rate, before, losses) = (flow.per_second(), flow.before, Loss::all_of(flow, flow.since));
    let serving = flow.endpoints() - losses.iter().filter_map(|loss| loss.pods).map(|(_, pods)| pods).sum::<u32>();
    let failing = losses.iter().map(|loss| format!(", {}/s fail ({})", decimal(loss.per_second), loss.cause(Language::En).to_lowercase()));
    let (name, failing) = (service.strip_prefix("default/").unwrap_or(service), failing.collect::<String>());
    let [served, all_served, all_failed] = [rate.served, before.served, before.failed].map(decimal);
    format!("service/{name}: {served}/s served by {serving} Pods{failing}; until now {all_served} served, {all_failed} failed")
}

fn event_line(event: &Event) -> AccountLine {
    let object = format!("{}/{}", event.involved_object.kind.to_lowercase(), event.involved_object.name);
    AccountLine::Event(event.kind.into(), object, event.reason.into(), event.message.to_string())
}

/// Adds new commands and what commands have printed since the last call. Updates `printed`.
fn add_output(steps: &[Input], simulation: &Simulation, printed: &mut Printed, lines: &mut Vec<(SimTime, AccountLine)>) {
    for news in printed.read(&simulation.done) {
        if news.has_just_begun {
            match &simulation.done[news.index] {
                Done::Kubectl(process) => lines.push((process.started, AccountLine::Command(process.line.clone()))),
                Done::Injected { at, pods, refused } => {
                    lines.push((*at, AccountLine::Command(injection_line(&steps[news.index].command, *pods, *refused))))
                }
                Done::Interrupted => {}
            }
        }
        lines.extend(news.lines.iter().map(|(line, is_error)| (line.at, AccountLine::Output(line.text.clone(), *is_error))));
        if let Done::Kubectl(job) = &simulation.done[news.index] {
            lines.extend(job.ended.zip(job.hint.as_ref()).map(|(at, hint)| (at, AccountLine::Hint(hint.to_string()))));
        }
    }
}

fn injection_line(command: &Command, pods: usize, refused: usize) -> String {
    match command {
        Command::Inject(inject) if !matches!(inject.injection, Injection::Pods { .. }) => format!("inject {}", inject.text),
        _ if refused > 0 => format!("inject ({pods} Pods, {refused} refused)"),
        _ => format!("inject ({pods} Pods)"),
    }
}

fn pod_counts(d: &Deployment) -> String {
    format!(
        "deployment/{}: {} Pods, {} updated, {} ready, {} available of {}",
        d.metadata.name,
        d.status.replicas,
        d.status.updated_replicas,
        d.status.ready_replicas,
        d.status.available_replicas,
        d.spec.replicas
    )
}
