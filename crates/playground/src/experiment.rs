//! An experiment: all branches of what a user does to a cluster.
//!
//! A branch is fully determined by its configuration and its inputs. A command that is given in the past starts a new branch, and the old
//! one stays as it was. `later_inputs.rs` tells which later inputs the new branch has.

use crate::assumptions::{Alternative, commands_before, healthy_cluster, room_for};
use crate::branch::Branch;
use crate::command::{Command, Input};
use crate::limits::LimitMet;
use crate::records::Moment;
use crate::release_change::with_names_of;
use crate::scenario::{FirstView, Scenario, ScenarioError, parse, parse_with_dump};
use crate::timed_moment::{TimedMoment, WithinInstant};
use crate::what_if::Trial;
use rollscope_api::limits::MAX_DESCRIBED_NODES;
use rollscope_api::release::Release;
use rollscope_cluster::cluster::{ClusterConfig, NodeGroup};
use rollscope_cluster::snapshot::Snapshot;
use rollscope_cluster::time::SimTime;
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;
use std::rc::Rc;

/// Higher branch numbers in stored data are ignored.
const MAX_NUMBER: usize = 1_000_000;

#[derive(Clone, Debug)]
pub struct Experiment {
    branches: Vec<Branch>,
    /// Index of the branch that is shown.
    current: usize,
    /// Number of branches that were ever created. The next branch gets the next number.
    branches_created: usize,
    /// The cluster has only what a lesson has given it. Applying a manifest assumes nothing more, because that may be the task.
    pub is_lesson: bool,
}

impl Experiment {
    pub fn new(config: ClusterConfig) -> Experiment {
        Experiment { branches: vec![Branch::new(config, Vec::new())], current: 0, branches_created: 1, is_lesson: false }
    }

    /// Creates an experiment at time zero. All steps of the scenario are still to come.
    pub fn from_scenario(scenario: Scenario) -> Experiment {
        Experiment { branches: vec![Branch::new(scenario.config, scenario.steps)], current: 0, branches_created: 1, is_lesson: false }
    }

    /// Parses the output of `Branch::to_scenario` and plays it to its end.
    pub fn restore(text: &str) -> Result<Experiment, ScenarioError> {
        let scenario = parse(text, None)?;
        let until = scenario.until;
        let mut experiment = Experiment::from_scenario(scenario);
        experiment.branch_mut().seek(until);
        Ok(experiment)
    }

    /// Returns all branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the number of branches that were ever created, including deleted ones.
    pub fn branches_created(&self) -> usize {
        self.branches_created
    }

    /// Returns the branch that is shown.
    pub fn branch(&self) -> &Branch {
        &self.branches[self.current]
    }

    /// Returns the branch that is shown.
    pub fn branch_mut(&mut self) -> &mut Branch {
        &mut self.branches[self.current]
    }

    /// Returns the index of the branch that is shown.
    pub fn current(&self) -> usize {
        self.current
    }

    /// Returns the first command that distinguishes a branch from all older ones of its release. `None` if there is none yet, and for the first one.
    pub fn first_difference(&self, index: usize) -> Option<&Input> {
        let branch = self.branches.get(index)?;
        let inputs_in_common = |other: &Branch| branch.inputs().iter().zip(other.inputs()).take_while(|(a, b)| a == b).count();
        let older = self.branches[..index].iter().filter(|other| other.config().release == branch.config().release);
        let in_common = older.map(inputs_in_common).max()?;
        branch.inputs()[in_common..].iter().find(|input| input.command.changes())
    }

    /// Shows another branch, at the moment where the user left it.
    pub fn switch(&mut self, index: usize) {
        self.current = index.min(self.branches.len() - 1);
    }

    /// Deletes a branch, unless it is the only one.
    pub fn drop_branch(&mut self, index: usize) {
        if self.branches.len() > 1 && index < self.branches.len() {
            self.branches.remove(index);
            if self.current > index || self.current == self.branches.len() {
                self.current -= 1;
            }
        }
    }

    /// Starts a new branch at the present moment, without the later inputs, and shows it.
    pub fn fork(&mut self) {
        self.begin_branch();
        self.branch_mut().forget_later_inputs();
    }

    /// Adds a branch at time zero, without showing it. Returns its index.
    pub fn add_branch(&mut self, scenario: Scenario, forked_at: SimTime) -> usize {
        let mut branch = Branch::new(scenario.config, scenario.steps);
        self.branches_created += 1;
        (branch.forked_at, branch.number) = (Some(forked_at), self.branches_created);
        self.branches.push(branch);
        self.branches.len() - 1
    }

    pub(crate) fn with_only_shown_branch(&self) -> Experiment {
        Experiment { branches: vec![self.branch().clone()], current: 0, ..*self }
    }

    /// Starts a new branch with the same inputs. The user has not seen the later ones in it.
    fn begin_branch(&mut self) {
        let mut branch = self.branch().clone();
        self.branches_created += 1;
        (branch.forked_at, branch.number) = (Some(branch.now()), self.branches_created);
        branch.forget_playing();
        self.branches.push(branch);
        self.current = self.branches.len() - 1;
    }

    /// Runs a command after everything that is due now, and returns its index in `Branch::done`.
    ///
    /// Starts a new branch if the command may change the cluster and the user has already seen what happens without it, or if it takes the
    /// place of later inputs.
    pub fn apply(&mut self, command: Command) -> usize {
        if command.changes() {
            self.begin_change(Some(&command));
            self.describe_new_images(&command);
            if let Some(nodes) = room_for(&command, self.branch().simulation()) {
                self.branch_mut().run(nodes);
                self.branch_mut().settle();
            }
        } else {
            self.branch_mut().settle();
        }
        if let Command::Apply(manifest) = &command {
            self.branch_mut().change_later_manifests(manifest);
        }
        self.branch_mut().run(command)
    }

    /// Makes all steps that are due now, and starts a new branch if the change needs one. A change of an image is no command.
    pub(crate) fn begin_change(&mut self, command: Option<&Command>) {
        self.branch_mut().settle();
        if command.is_some_and(|command| self.branch().replaces_later_inputs(command)) {
            self.fork();
        } else if self.branch().has_played_future() {
            self.begin_branch();
        }
    }

    /// Starts a new branch in which an assumption has been false, and shows it at the present time.
    pub fn assume(&mut self, alternative: &Alternative) {
        let mut inputs = self.branch().inputs().to_vec();
        let before = alternative.before.min(inputs.len());
        let at = inputs.get(before).map_or(self.branch().now(), |next| next.at.min(self.branch().now()));
        inputs.insert(before, Input { at, command: alternative.command.clone() });
        self.replay_in_new_branch(self.branch().config().clone(), inputs, at);
    }

    /// Starts a new branch with the same commands in a healthy cluster, with the detailed kubelet and the scheduler.
    pub fn simulate_in_detail(&mut self) {
        let (old, healthy) = (self.branch().config().clone(), healthy_cluster());
        let count = old.nodes.clamp(1, MAX_DESCRIBED_NODES);
        let assumed = healthy.node_groups.iter().map(|group| NodeGroup { count, ..group.clone() }).collect();
        let groups = if old.has_capacity() { old.node_groups.clone() } else { assumed };
        let config = ClusterConfig { kubelet: healthy.kubelet, init_containers: old.init_containers.or(healthy.init_containers), ..old };
        let mut copy = Branch::new(config.with_node_groups(groups), Vec::new());
        for input in self.branch().inputs() {
            copy.seek(input.at);
            if copy.limit().is_some() {
                copy.plan(input.clone());
                continue;
            }
            let needed = if let Command::Apply(manifest) = &input.command { commands_before(manifest, copy.cluster()) } else { Vec::new() };
            for command in needed.into_iter().chain([input.command.clone()]) {
                copy.run(command);
                copy.settle();
            }
        }
        self.replay_in_new_branch(copy.config().clone(), copy.inputs().to_vec(), SimTime::START);
    }

    /// Starts a new branch with the same commands in another release. Without commands, only the cluster is replaced.
    ///
    /// Hashes differ between releases, so commands that name a ReplicaSet or a Pod get the name of its counterpart.
    pub fn switch_release(&mut self, release: Release) {
        let config = ClusterConfig { release, ..self.branch().config().clone() };
        if self.branch().inputs().is_empty() {
            let (number, forked_at) = (self.branch().number, self.branch().forked_at);
            *self.branch_mut() = Branch::new(config, Vec::new());
            (self.branch_mut().number, self.branch_mut().forked_at) = (number, forked_at);
        } else if config != *self.branch().config() {
            let inputs = with_names_of(&config, self.branch());
            self.replay_in_new_branch(config, inputs, SimTime::START);
        }
    }

    fn replay_in_new_branch(&mut self, config: ClusterConfig, inputs: Vec<Input>, forked_at: SimTime) {
        let mut branch = Branch::new(config, inputs);
        branch.seek(self.branch().now());
        self.begin_branch();
        (branch.forked_at, branch.number) = (Some(forked_at), self.branches_created);
        *self.branch_mut() = branch;
    }

    /// Takes back the inputs from the index `first` on if they have asked for more than a limit allows, and returns that limit.
    ///
    /// `branch` is the number of the branch that was shown before them. If they have begun another one, that is deleted.
    pub fn take_back_if_past_limit(&mut self, branch: usize, first: usize) -> Option<LimitMet> {
        let met = self.branch().limit_here().filter(|met| met.is_asked_for() && first < self.branch().moment().inputs)?;
        match self.branches.iter().position(|other| other.number == branch).filter(|&index| index != self.current) {
            Some(index) => {
                self.branches.remove(self.current);
                (self.current, self.branches_created) = (index, self.branches_created - 1);
            }
            None => self.branch_mut().take_back(first),
        }
        Some(met)
    }

    /// Ends the last command that is still running, like Ctrl-C.
    pub fn interrupt(&mut self) {
        self.apply(Command::Interrupt);
    }

    /// Tries a command in a copy of the present moment.
    pub fn try_command(&self, command: Command) -> Trial {
        self.try_commands(vec![command])
    }

    /// Tries commands in a copy of the present moment, one right after the other.
    pub fn try_commands(&self, commands: Vec<Command>) -> Trial {
        Trial::new(self.branch(), commands)
    }
}

/// A branch as it is written to storage.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub struct SavedBranch {
    /// 0 if the number was not stored.
    pub number: usize,
    /// The scenario file, without its dump.
    pub scenario: String,
    /// The time that was shown.
    pub now: SimTime,
    /// `None` after everything that happens at this time.
    pub within: Option<WithinInstant>,
    /// Takes the place of `within` in formats 1 and 2.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub moment: Option<Moment>,
    pub forked_at: Option<SimTime>,
}

/// An experiment that is being restored from storage: its branches are replayed in small steps, so that the page stays responsive.
#[derive(Debug)]
pub struct Restoring {
    experiment: Experiment,
    goals: Vec<Goal>,
    /// Index of the branch that is being replayed.
    next: usize,
}

/// How far to replay a branch, and which moment to show afterwards.
#[derive(Clone, Copy, Debug)]
struct Goal {
    until: SimTime,
    shown: TimedMoment,
    /// See [`SavedBranch::moment`].
    counted: Option<Moment>,
}

impl Restoring {
    /// Parses stored branches. `current` is the index of the one to show.
    ///
    /// `branches_created` is the number of branches that were ever created, or 0 if it was not stored. Fails if there is no branch.
    pub fn new(saved: &[SavedBranch], current: usize, branches_created: usize) -> Result<Restoring, ScenarioError> {
        Restoring::with_dump(None, saved, current, branches_created)
    }

    /// Does the same for branches that may start from a dump, which is stored once for all of them.
    pub fn with_dump(
        dump: Option<&Rc<Snapshot>>,
        saved: &[SavedBranch],
        current: usize,
        branches_created: usize,
    ) -> Result<Restoring, ScenarioError> {
        let (mut branches, mut goals) = (Vec::<Branch>::new(), Vec::new());
        let numbers = saved.iter().map(|saved| saved.number).chain([branches_created]);
        let mut branches_created = numbers.filter(|number| *number <= MAX_NUMBER).max().unwrap_or(0);
        for saved in saved {
            let scenario = parse_with_dump(&saved.scenario, None, dump)?;
            let shown = TimedMoment { at: saved.now.min(scenario.until), within: saved.within };
            goals.push(Goal { until: scenario.until, shown, counted: saved.moment });
            let mut branch = Branch::new(scenario.config, scenario.steps);
            branch.forked_at = saved.forked_at;
            let is_taken = branches.iter().any(|other| other.number == saved.number);
            let is_valid = (1..=MAX_NUMBER).contains(&saved.number) && !is_taken;
            branch.number = if is_valid { saved.number } else { branches_created + 1 };
            branches_created = branches_created.max(branch.number);
            branches.push(branch);
        }
        if branches.is_empty() {
            return Err(ScenarioError { at: Default::default(), message: rollscope_words::key("no branch").into() });
        }
        let current = current.min(branches.len() - 1);
        Ok(Restoring { experiment: Experiment { branches_created, branches, current, is_lesson: false }, goals, next: 0 })
    }

    /// Plays a scenario up to the moment that it shows first. All later steps are still to come.
    pub fn open(scenario: Scenario) -> Restoring {
        let goal = scenario.view.moment.map(|shown| Goal { until: shown.at, shown, counted: None });
        Restoring { experiment: Experiment::from_scenario(scenario), goals: goal.into_iter().collect(), next: 0 }
    }

    /// Continues the replay. Calls `go_on` before each step, and returns `false` as soon as that returns `false`.
    pub fn run(&mut self, go_on: &mut dyn FnMut() -> bool) -> bool {
        while let Some(goal) = self.goals.get(self.next) {
            let branch = &mut self.experiment.branches[self.next];
            if !branch.advance(goal.until, go_on) {
                return false;
            }
            match goal.counted {
                Some(counted) => branch.go_to_counted(goal.shown.at, counted),
                None => branch.go_to_timed(goal.shown),
            }
            self.next += 1;
        }
        true
    }

    /// Returns the progress from 0 to 1.
    pub fn progress(&self) -> f64 {
        let progress = |index: usize| match index.cmp(&self.next) {
            Ordering::Less => 1.0,
            Ordering::Greater => 0.0,
            Ordering::Equal => {
                let branch = &self.experiment.branches[index];
                let [played, all] = [branch.now(), self.goals[index].until].map(|time| time.since(branch.config().start()).as_secs_f64());
                played / all.max(f64::EPSILON)
            }
        };
        (0..self.goals.len()).map(progress).sum::<f64>() / self.goals.len().max(1) as f64
    }

    /// Returns the experiment. Call this after `run` has returned `true`.
    pub fn finish(self) -> Experiment {
        self.experiment
    }
}

impl Branch {
    pub fn to_saved(&self, name: &str, about: &str) -> SavedBranch {
        let (scenario, within) = (self.played(name, about).to_json_without_dump(), self.timed_moment().within);
        SavedBranch { number: self.number(), scenario, now: self.now(), within, moment: None, forked_at: self.forked_at() }
    }

    /// Returns a scenario up to the last known change, which shows the present moment first.
    pub fn to_file(&self, name: &str, about: &str) -> Scenario {
        let until = self.played_until().max(self.last_change());
        let until = SimTime::from_millis(until.0.div_ceil(1_000_000_000) * 1_000);
        let view = FirstView { moment: Some(self.timed_moment()), ..FirstView::default() };
        Scenario { view, ..self.scenario(name, about, until) }
    }

    /// Writes a scenario file in one line of JSON, up to the latest time that was shown.
    pub fn to_scenario(&self, name: &str, about: &str) -> String {
        self.played(name, about).to_json()
    }

    /// Returns the scenario up to the latest time that was shown.
    pub fn played(&self, name: &str, about: &str) -> Scenario {
        let last_input = self.inputs().last().map_or(SimTime::START, |input| input.at);
        self.scenario(name, about, self.played_until().max(last_input))
    }

    fn scenario(&self, name: &str, about: &str, until: SimTime) -> Scenario {
        let (config, steps) = (self.config().clone(), self.inputs().to_vec());
        Scenario { name: name.to_string(), about: about.to_string(), config, steps, until, view: FirstView::default() }
    }
}
