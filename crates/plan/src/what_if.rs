//! Runs a bad image, a drain and a lost node once each, and says what they do to the Deployment.

use crate::format::span;
use crate::given::LONGEST;
use crate::plan::Plan;
use rollscope_cluster::kubelet::ImageBehaviour;
use rollscope_playground::command::Command;
use rollscope_playground::images::injection;
use rollscope_playground::link::encode;
use rollscope_playground::measure::{Measurement, Stuck, Until};
use rollscope_playground::redact::{Masks, redact};
use rollscope_playground::scenario::{Scenario, parse_injection};
use rollscope_playground::simulation::{Done, Simulation};
use rollscope_playground::view::pod_count;
use rollscope_words::Language;
use serde::{Deserialize, Serialize};
use std::time::Duration;

const SEED: u32 = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum Failure {
    /// The new image cannot be pulled.
    BadImage,
    /// The node with the most Pods is drained, without a rollout.
    Drain,
    /// The same node is lost.
    LostNode,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct WhatIf {
    pub failure: Failure,
    pub title: String,
    /// A few sentences.
    pub text: String,
    pub fewest_available: u32,
    /// The time until all Pods are available again. `None` if they never are, or if a drain never ends.
    pub recovers_ms: Option<u64>,
    /// The fragment of a link that replays it.
    pub link: String,
}

impl Failure {
    /// Returns a word for programs.
    pub fn code(self) -> &'static str {
        match self {
            Failure::BadImage => "bad-image",
            Failure::Drain => "drain",
            Failure::LostNode => "lost-node",
        }
    }
}

impl Plan {
    /// Returns the fragment of a link that replays a run, without the values of Secrets.
    pub fn link(&self, strategy: usize, seed: u32, language: Language) -> String {
        link(&self.scenario(strategy, seed, language))
    }

    /// Returns nothing if no Pods run that could be harmed.
    pub fn what_ifs(&self, strategy: usize, language: Language) -> Vec<WhatIf> {
        let Some((node, pods)) = self.stage.fullest_node.as_ref().filter(|_| self.stage.is_up) else { return Vec::new() };
        let trial = Trial { plan: self, stage: self.stage_with(strategy, SEED), node, pods: *pods, language };
        vec![trial.bad_image(), trial.drain(), trial.lost_node()]
    }
}

fn link(scenario: &Scenario) -> String {
    encode(&redact(scenario, Masks::default()).0)
}

struct Trial<'a> {
    plan: &'a Plan,
    stage: Scenario,
    /// The node with the most Pods, and their number.
    node: &'a str,
    pods: u32,
    language: Language,
}

impl Trial<'_> {
    fn bad_image(&self) -> WhatIf {
        let (plan, language, mut scenario) = (self.plan, self.language, self.stage.clone());
        let title = language.word("A bad image").to_string();
        scenario.config.images.entry(plan.stage.next_image.clone()).or_default().pull_fails = true;
        let deadline = Duration::from_secs(plan.deadline_seconds.unwrap_or(0).into()).min(LONGEST);
        let until = Until { patience: plan.until().patience + deadline, ..plan.until() };
        let (measured, _) = plan.finish(&mut scenario, title.clone(), vec![plan.set_image()], until);
        let end = match measured.late_at {
            Some(at) => {
                language.say("The rollout fails after {}, and is not undone.", &[&span(at.since(measured.from).as_millis() as u64)])
            }
            None => language.word("The rollout hangs, and is not undone.").to_string(),
        };
        self.what_if(Failure::BadImage, title, &[self.fewest(&measured), end], &measured, &scenario)
    }

    fn drain(&self) -> WhatIf {
        let (plan, language, mut scenario) = (self.plan, self.language, self.stage.clone());
        let title = language.say("A drain of the node with {}", &[&pod_count(self.pods, language)]);
        let budgets = (!plan.stage.budgets.is_empty()).then(|| Command::Apply(plan.stage.budgets.as_str().into()));
        let drain = Command::Kubectl(format!("kubectl drain {} --ignore-daemonsets --delete-emptydir-data", self.node));
        let commands = [self.restarts_slowly()].into_iter().chain(budgets).chain([drain]).collect();
        let (measured, simulation) = plan.finish(&mut scenario, title.clone(), commands, plan.until());
        let is_blocked = matches!(simulation.done.last(), Some(Done::Kubectl(job)) if job.exit.is_none());
        let end = match Stuck::of(&simulation.cluster, &plan.key, None) {
            None if is_blocked => language.word("The disruption budget blocks the drain for ever.").to_string(),
            Some(stuck) if is_blocked => language.say("The drain never ends, because {}.", &[&stuck.describe(language)]),
            _ => self.recovery(&measured, &simulation),
        };
        let measured = Measurement { completed_at: measured.completed_at.filter(|_| !is_blocked), ..measured };
        self.what_if(Failure::Drain, title, &[self.fewest(&measured), end], &measured, &scenario)
    }

    fn lost_node(&self) -> WhatIf {
        let (plan, language, mut scenario) = (self.plan, self.language, self.stage.clone());
        let title = language.word("The loss of that node").to_string();
        scenario.config.nodes_fail = true;
        let down =
            parse_injection(&format!("{{\"node\":\"{}\",\"state\":\"down\"}}", self.node)).expect("the text has the scenario format");
        let commands = vec![self.restarts_slowly(), Command::Inject(down)];
        let (measured, simulation) = plan.finish(&mut scenario, title.clone(), commands, Until { complete: false, ..plan.until() });
        self.what_if(Failure::LostNode, title, &[self.fewest(&measured), self.recovery(&measured, &simulation)], &measured, &scenario)
    }

    /// Returns the command that lets replacements of the present version start as slowly as the next one.
    fn restarts_slowly(&self) -> Command {
        let stage = &self.plan.stage;
        injection(&stage.present_image, self.stage.config.images.get(&stage.next_image).unwrap_or(&ImageBehaviour::default()))
    }

    fn fewest(&self, measured: &Measurement) -> String {
        let (fewest, Plan { replicas, needed, .. }) = (measured.lowest_available, self.plan);
        match fewest < *needed {
            true => self.language.say("{} of {} stay available, and you need {}.", &[&fewest, replicas, needed]),
            false => self.language.say("{} of {} stay available.", &[&fewest, replicas]),
        }
    }

    fn recovery(&self, measured: &Measurement, end: &Simulation) -> String {
        match (measured.takes(), Stuck::of(&end.cluster, &self.plan.key, end.limit())) {
            (_, Some(stuck)) => self.language.say("The others do not all come back, because {}.", &[&stuck.describe(self.language)]),
            (takes, None) => self.language.say("All are back after {}.", &[&span(takes.unwrap_or_default().as_millis() as u64)]),
        }
    }

    fn what_if(&self, failure: Failure, title: String, sentences: &[String], measured: &Measurement, scenario: &Scenario) -> WhatIf {
        WhatIf {
            failure,
            title,
            text: sentences.join(self.language.word(" ")),
            fewest_available: measured.lowest_available,
            recovers_ms: measured.takes().map(|takes| takes.as_millis() as u64),
            link: link(scenario),
        }
    }
}
