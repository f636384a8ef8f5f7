//! Makes a plan: decides what is not given, and builds the cluster in which the present version of the Deployment runs.

mod nodes;
mod observed;
mod quota;
mod subject;
mod timing;
mod trial;

use crate::given::{Given, LONGEST, MAX_RUNS};
use crate::input::{Input, Problem, count_at, key_of, name_of};
use crate::map::{Landmarks, Map, Strategy};
use crate::plan::{Plan, Space, Stage};
use nodes::Layout;
use rollscope_api::value::Value;
use rollscope_cluster::cluster::{ClusterConfig, KubeletModel};
use rollscope_cluster::injection::Injection;
use rollscope_cluster::time::SimTime;
use rollscope_playground::assumptions::healthy_cluster;
use rollscope_playground::command::{self, Command};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::measure::{Until, measure};
use rollscope_playground::scenario::{FirstView, Scenario};
use rollscope_playground::simulation::Simulation;
use rollscope_words::Language;
use std::time::Duration;
use subject::Subject;
pub(crate) use subject::documents;
use timing::Timing;
use trial::Trial;

/// The runs of a strategy replace about this many Pods in all. A large rollout varies less, so it needs fewer runs.
const PODS_PER_STRATEGY: u32 = 10_000;
/// A run with the detailed kubelet costs about so many with the simple one.
const COST_OF_DETAIL: u32 = 5;
/// The present version has this long to come up, besides its probes and `minReadySeconds`.
const TIME_TO_COME_UP: Duration = Duration::from_secs(600);
/// The value of `progressDeadlineSeconds` that switches the deadline off.
const NO_DEADLINE: i32 = i32::MAX;

/// Collects the sentences that a plan shows beside its numbers.
struct Notes {
    language: Language,
    assumptions: Vec<String>,
    warnings: Vec<String>,
}

impl Plan {
    /// Plans the Deployment `key`, one of [`Input::deployments`]. Fails if a cluster refuses it, or if it is too large to simulate.
    pub fn new(input: &Input, key: &str, given: &Given, language: Language) -> Result<Plan, Problem> {
        let written = input.of_kind("Deployment").find(|deployment| key_of(deployment) == key);
        let written = written.ok_or_else(|| Problem::new(1, language.word("there is no Deployment to plan").to_string()))?;
        let line = written.at_path(&["metadata", "name"]).map_or(1, |name| name.at.line);
        let notes = Notes { language, assumptions: Vec::new(), warnings: Vec::new() };
        set_up(input, written, given, notes).map_err(|message| Problem::new(line, message))
    }
}

fn set_up(input: &Input, written: &Value, given: &Given, mut notes: Notes) -> Result<Plan, String> {
    let mut subject = Subject::new(input, written, given, &mut notes);
    let trial = Trial::run(&subject, input, notes.language)?;
    let timing = Timing::new(&subject, &trial, input, given, &mut notes);
    let min_ready = Duration::from_secs(count_at(&subject.deployment, &["spec", "minReadySeconds"]).unwrap_or(0).into());
    if min_ready.max(Duration::from_millis(timing.ready.longest_ms)) > LONGEST {
        return Err(notes.language.word("its probes or minReadySeconds ask for more than Rollscope's limit of 24 h").to_string());
    }
    subject.adopt(&trial, timing.is_detailed);
    let needs = Experiment::new(healthy_cluster()).commands_to_apply(&subject.manifest());
    let layout = Layout::new(&subject, &needs, input, given, &mut notes);
    let mut scenario = first_steps(&subject, &trial, &timing, &layout, needs);
    let patience = TIME_TO_COME_UP + min_ready + Duration::from_millis(timing.ready.longest_ms);
    let (is_up, simulation) = bring_up(&mut scenario, &subject, &layout, patience, notes.language)?;
    let d = simulation.cluster.store().deployment(&subject.key).expect("kubectl has applied it");
    let (replicas, space) = (subject.replicas, layout.space(&simulation, &subject));
    let strategy = Strategy::of(&d.spec.strategy, replicas);
    let needed = needed(&strategy, replicas, given, &mut notes);
    if given.timeout_ms.is_none() {
        notes.assumptions.push(notes.language.word("The CI job waits as long as it takes.").to_string());
    }
    if let Some(message) = observed::unschedulable(input, &subject).filter(|_| space.room.is_none_or(|room| room > replicas)) {
        notes.warnings.push(notes.language.say("There may be less room than the plan counts. In the dump, a Pod waits: {}", &[&message]));
    }
    notes.assumptions.extend(trial.assumptions);
    notes.warnings.extend(trial.left_out);
    let has_choice = is_up && replicas > 0 && !timing.is_hopeless;
    let deadline_seconds = d.spec.progress_deadline_seconds.filter(|seconds| *seconds != NO_DEADLINE).map(i32::unsigned_abs);
    Ok(Plan {
        replicas,
        min_ready_seconds: d.spec.min_ready_seconds.unsigned_abs(),
        deadline_seconds,
        ready: timing.ready,
        terminate_ms: timing.terminate_ms,
        timeout_ms: given.timeout_ms,
        needed,
        map: if has_choice { Map::around(strategy, Landmarks { replicas, needed, room: space.room }) } else { Map::only(strategy) },
        runs: if has_choice && timing.ready.is_random() { runs(replicas, &timing, given) } else { 1 },
        space: Space { room: space.room.filter(|_| is_up), ..space },
        assumptions: notes.assumptions,
        warnings: notes.warnings,
        written_lines: written_lines(written),
        stage: Stage {
            scenario: scenario.to_json(),
            is_up,
            container: trial.container,
            present_image: trial.present_image,
            next_image: trial.next_image,
            budgets: subject.budgets,
            fullest_node: nodes::fullest(&simulation.cluster),
        },
        key: subject.key,
    })
}

/// Returns a scenario that creates the Deployment. `needs` are the commands that do so in a healthy cluster.
fn first_steps(subject: &Subject, trial: &Trial, timing: &Timing, layout: &Layout, mut needs: Vec<Command>) -> Scenario {
    let mut config = healthy_cluster().with_node_groups(vec![layout.first_node()]);
    if !timing.is_detailed {
        config = ClusterConfig { kubelet: KubeletModel::Simple, init_containers: None, ..config };
    }
    config.images.insert(trial.present_image.clone(), timing.present_image());
    config.images.insert(trial.next_image.clone(), timing.next_image());
    needs.retain(|command| match command {
        Command::Inject(inject) => !matches!(inject.injection, Injection::Nodes(_) | Injection::Image { .. } | Injection::GateOpens { .. }),
        _ => true,
    });
    let commands = [layout.command()].into_iter().chain(subject.gate_openings()).chain(needs);
    let steps = commands.map(|command| command::Input { at: SimTime::START, command }).collect();
    let view = FirstView { deployment: subject.key.clone(), ..FirstView::default() };
    let name = format!("{}-plan", name_of(&subject.deployment));
    Scenario { name, about: subject.key.clone(), config, steps, until: SimTime::START, view }
}

/// Extends the scenario until the present version runs, up to a full minute. Returns whether it does, and the simulation at that time.
fn bring_up(
    scenario: &mut Scenario,
    subject: &Subject,
    layout: &Layout,
    patience: Duration,
    language: Language,
) -> Result<(bool, Simulation), String> {
    let mut simulation = Simulation::new(&scenario.config);
    let until = Until { complete: true, patience };
    let up_at = measure(&mut simulation, &subject.key, &scenario.steps, until).and_then(|measured| measured.completed_at);
    if let Some(met) = simulation.limit() {
        return Err(language.translate(&met.message()));
    }
    if let Some(error) = simulation.done.iter().find_map(|done| done.error()) {
        return Err(error);
    }
    let minutes = (up_at.unwrap_or(SimTime::START).seconds() + 1).div_ceil(60);
    scenario.until = SimTime::from_millis(minutes * 60_000);
    let at = scenario.until;
    scenario.steps.extend(layout.last_commands(&simulation.cluster).into_iter().map(|command| command::Input { at, command }));
    Ok((up_at.is_some(), scenario.play()))
}

fn needed(written: &Strategy, replicas: u32, given: &Given, notes: &mut Notes) -> u32 {
    let (language, wanted) = (notes.language, given.available.map(|needed| needed.pods(replicas)));
    let needed = wanted.unwrap_or_else(|| written.floor(replicas)).min(replicas);
    notes.assumptions.extend(match wanted {
        None => Some(language.say("{} of {} Pods must stay available, as the strategy of the manifest promises.", &[&needed, &replicas])),
        Some(wanted) if wanted > replicas => Some(language.say("It has fewer than {} replicas, so all must stay available.", &[&wanted])),
        Some(_) => None,
    });
    needed
}

fn runs(replicas: u32, timing: &Timing, given: &Given) -> u32 {
    let cost = replicas * if timing.is_detailed { COST_OF_DETAIL } else { 1 };
    given.runs.unwrap_or(PODS_PER_STRATEGY / cost).clamp(1, MAX_RUNS)
}

fn written_lines(deployment: &Value) -> [String; 3] {
    let paths: [&[&str]; 3] = [&["type"], &["rollingUpdate", "maxSurge"], &["rollingUpdate", "maxUnavailable"]];
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_json(), str::to_string);
    let strategy = deployment.at_path(&["spec", "strategy"]);
    paths.map(|path| strategy.and_then(|strategy| strategy.at_path(path)).filter(|value| !value.is_null()).map(text).unwrap_or_default())
}
