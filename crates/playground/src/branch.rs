//! One course of an experiment: its inputs, the moment that is shown, and the future that follows from them.
//!
//! Two simulations run through the same history. `ahead` runs first and records what happens. `shown` is what the user sees: it follows,
//! or jumps to a keyframe. So the future is known exactly before it is played.

mod moves;

pub use moves::Moved;
pub(crate) use moves::NextChange;

use crate::command::{Command, Input};
use crate::history::History;
use crate::limits::LimitMet;
use crate::reach::Reach;
use crate::records::{Moment, Record};
use crate::series::Sample;
use crate::simulation::{Done, Simulation};
use rollscope_api::limits::MAX_STEPS_AHEAD;
use rollscope_api::meta::Uid;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::kubelet::ImageBehaviour;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::{Step, StepKind};
use std::rc::Rc;
use std::time::Duration;

pub use rollscope_api::limits::HORIZON;

/// The longest time between two attempts of the same thing, such as pulling an image.
const MAX_RETRY: Duration = Duration::from_secs(600);

#[derive(Clone, Debug)]
pub struct Branch {
    config: ClusterConfig,
    /// All inputs, including those after the moment that is shown.
    inputs: Vec<Input>,
    pub(crate) history: History,
    shown: Simulation,
    ahead: Simulation,
    /// True if the present instant of `ahead` may have changed the number of Pods. They are counted at its end.
    ahead_changed: bool,
    /// The latest time that was shown before the last move back.
    played_until: SimTime,
    /// Number of inputs that have been shown. Later ones are planned.
    played_inputs: usize,
    pub(crate) forked_at: Option<SimTime>,
    pub(crate) number: usize,
}

impl Branch {
    /// Creates a branch at time zero. All inputs are still to come.
    pub(crate) fn new(config: ClusterConfig, inputs: Vec<Input>) -> Branch {
        let shown = Simulation::new(&config);
        let (history, start) = (History::new(&shown), config.start());
        Branch {
            config,
            inputs,
            history,
            ahead: shown.clone(),
            ahead_changed: false,
            shown,
            played_until: start,
            played_inputs: 0,
            forked_at: None,
            number: 1,
        }
    }

    pub fn now(&self) -> SimTime {
        self.shown.cluster.now()
    }

    pub fn moment(&self) -> Moment {
        self.shown.moment()
    }

    /// Returns the latest time that was ever shown in this branch.
    pub fn played_until(&self) -> SimTime {
        self.played_until.max(self.now())
    }

    /// Returns when this branch was forked from another one. `None` for the first branch.
    pub fn forked_at(&self) -> Option<SimTime> {
        self.forked_at
    }

    /// Returns the number by which users know the branch, from 1. It does not change when other branches are deleted.
    pub fn number(&self) -> usize {
        self.number
    }

    pub fn cluster(&self) -> &Cluster {
        &self.shown.cluster
    }

    pub(crate) fn simulation(&self) -> &Simulation {
        &self.shown
    }

    pub fn config(&self) -> &ClusterConfig {
        &self.config
    }

    /// Iterates over the inputs so far and their results.
    pub fn done(&self) -> impl Iterator<Item = (&Input, &Done)> {
        self.inputs.iter().zip(&self.shown.done)
    }

    pub(crate) fn refused_evictions(&self) -> Vec<rollscope_kubectl::RefusedEvictions> {
        self.shown.running_jobs().filter_map(|job| job.refused_evictions()).collect()
    }

    /// Returns what an input has changed. `None` if the future is not explored that far.
    pub(crate) fn reach(&self, input: usize) -> Option<&Reach> {
        self.history.reaches.get(input)
    }

    /// Returns the cluster at the end of the known future.
    pub(crate) fn last_known_cluster(&self) -> &Cluster {
        &self.ahead.cluster
    }

    /// Iterates over the inputs whose results are known, including those still to come.
    pub(crate) fn known_results(&self) -> impl Iterator<Item = (&Input, &Done)> {
        self.inputs.iter().zip(&self.ahead.done)
    }

    /// Returns all inputs, including those still to come.
    pub fn inputs(&self) -> &[Input] {
        &self.inputs
    }

    /// The caller must run a command next, so that the future is explored again.
    pub(crate) fn later_inputs_mut(&mut self) -> &mut [Input] {
        &mut self.inputs[self.shown.done.len()..]
    }

    /// Returns the steps so far.
    pub fn steps(&self) -> &[Rc<Step>] {
        &self.history.steps[..self.shown.steps]
    }

    /// Returns all known steps, including those still to come.
    pub fn known_steps(&self) -> &[Rc<Step>] {
        &self.history.steps
    }

    /// Returns indices in `known_steps` of the steps that created or deleted an object, or changed its spec.
    pub fn actions(&self) -> &[usize] {
        &self.history.actions
    }

    /// Returns all known records, including those still to come.
    pub fn records(&self) -> &[Record] {
        &self.history.records
    }

    /// Returns all known counts of Pods, including those still to come.
    pub fn samples(&self) -> &[Rc<Sample>] {
        self.history.series.samples()
    }

    /// Returns when the next step or input is due.
    pub fn next_due(&self) -> Option<SimTime> {
        self.next_due_in(&self.shown)
    }

    /// Explores the future up to the horizon. Calls `go_on` before each step, and returns `false` as soon as that returns `false`.
    pub fn look_ahead(&mut self, go_on: &mut dyn FnMut() -> bool) -> bool {
        let until = self.horizon();
        while !self.is_known_until(until) {
            if !go_on() {
                return false;
            }
            if !self.explore(until) {
                break;
            }
        }
        true
    }

    /// Returns the end of the known future. `None` if nothing will happen after it.
    pub fn known_until(&self) -> Option<SimTime> {
        (self.next_due_in(&self.ahead).is_some() || self.limit().is_some()).then(|| self.ahead.cluster.now())
    }

    /// Returns whether the known future ends before the horizon, although more would happen.
    pub fn is_cut_short(&self) -> bool {
        self.limit().is_some() || self.next_due_in(&self.ahead).is_some_and(|due| due <= self.horizon())
    }

    /// Returns the limit at which the known future ends.
    pub fn limit(&self) -> Option<LimitMet> {
        self.ahead.limit().filter(|_| self.next_due_in(&self.ahead).is_none())
    }

    /// Returns the limit if it is met at the moment that is shown.
    pub fn limit_here(&self) -> Option<LimitMet> {
        self.limit().filter(|met| self.moment() == self.ahead.moment() && self.now() == met.at)
    }

    /// Returns the known counts of Pods up to right before an input.
    pub fn samples_before(&self, input: &Input) -> Vec<Rc<Sample>> {
        let samples = self.samples();
        let earlier = &samples[..samples.partition_point(|sample| sample.at < input.at)];
        let before = self.history.samples_before_input.get(self.inputs.partition_point(|other| other.at < input.at));
        earlier.iter().chain(before.filter(|sample| sample.at == input.at)).cloned().collect()
    }

    /// Returns the time of the last known input, or step that has changed something.
    pub fn last_change(&self) -> SimTime {
        let step = self.history.steps_to_last_change().checked_sub(1).and_then(|index| self.history.steps.get(index));
        let input = self.inputs.last().map(|input| input.at);
        step.map(|step| step.at).into_iter().chain(input).max().unwrap_or(self.config.start())
    }

    /// Returns when the last known event or action happens. Other changes count only if the cluster comes to rest.
    pub fn end(&self) -> SimTime {
        let stop = self.history.last_stop().and_then(|stop| stop.steps.checked_sub(1)).and_then(|index| self.history.steps.get(index));
        let action = self.history.actions.last().and_then(|&index| self.history.steps.get(index));
        let change = self.comes_to_rest().then(|| self.last_change());
        stop.into_iter().chain(action).map(|step| step.at).chain(change).max().unwrap_or(self.config.start())
    }

    /// Returns whether the whole future is explored and brings no more changes, and no more output of commands.
    pub fn is_at_rest(&self) -> bool {
        let nothing_left = self.shown.done.len() == self.inputs.len() && self.history.steps_to_last_change() <= self.shown.steps;
        nothing_left && self.limit().is_none() && self.is_known_until(self.horizon()) && !self.shown.has_more_output_in(&self.ahead)
    }

    /// Returns whether a controller is about to act on the last command, in the same instant. No controller acts on one that has failed.
    pub fn awaits_controllers(&self) -> bool {
        let here = self.moment();
        let last_change = self.inputs[..here.inputs].iter().rposition(|input| input.command.changes());
        let is_right_after = last_change.is_some_and(|index| self.history.steps_before_input.get(index) == Some(&here.steps));
        is_right_after && self.cluster().next_due() == Some(self.now()) && !self.is_at_rest() && self.limit_here().is_none()
    }

    fn horizon(&self) -> SimTime {
        let last_input = self.inputs.last().map_or(SimTime::START, |input| input.at);
        self.now().max(last_input) + HORIZON
    }

    fn is_known_until(&self, until: SimTime) -> bool {
        let has_too_many_steps = self.ahead.steps > self.shown.steps + MAX_STEPS_AHEAD;
        self.next_due_in(&self.ahead).is_none_or(|due| due > until || has_too_many_steps)
    }

    fn next_due_in(&self, simulation: &Simulation) -> Option<SimTime> {
        let input = self.inputs.get(simulation.done.len()).map(|input| input.at).filter(|&at| simulation.reaches(at));
        simulation.next_due().into_iter().chain(input).min()
    }

    /// Lets `ahead` make the next step or run the next input, and records it. Returns `false` if nothing is due by `until`.
    fn explore(&mut self, until: SimTime) -> bool {
        let next = self.ahead.done.len();
        let input_at = self.inputs.get(next).map(|input| input.at).filter(|&at| at <= until);
        let step = self.ahead.step(input_at.unwrap_or(until));
        let Some(step) = step else {
            let has_input = input_at.is_some_and(|at| self.ahead.reaches(at));
            if has_input {
                self.explore_input();
            }
            self.count_pods_if_instant_is_over();
            return has_input;
        };
        let changes = self.ahead.take_changes();
        self.ahead_changed |= step.changed || step.acted || step.kind == StepKind::NodeControllers;
        self.history.record_step(&self.ahead, step, &changes);
        self.count_pods_if_instant_is_over();
        true
    }

    fn explore_input(&mut self) {
        let command = &self.inputs[self.ahead.done.len()].command;
        self.ahead.run(command);
        let changes = self.ahead.take_changes();
        self.ahead_changed = true;
        self.history.record_input(&self.ahead, command.changes(), &changes);
    }

    fn count_pods_if_instant_is_over(&mut self) {
        if self.ahead_changed && self.ahead.next_due() != Some(self.ahead.cluster.now()) {
            self.ahead_changed = false;
            self.history.series.record(&self.ahead.cluster);
        }
    }

    /// Lets `shown` make the next step or run the next input. If nothing is due by `until`, sets its clock to `until` and returns `false`.
    fn follow(&mut self, until: SimTime) -> bool {
        if self.moment() == self.ahead.moment() && !self.explore(until) {
            assert!(self.shown.step(until).is_none(), "both simulations make the same steps");
            return false;
        }
        let next = self.shown.done.len();
        if self.history.steps_before_input.get(next) != Some(&self.shown.steps) {
            let happened = self.shown.step(until).is_some();
            self.shown.take_changes();
            return happened;
        }
        let at = self.inputs[next].at;
        assert!(self.shown.step(at.min(until)).is_none(), "an input comes after all steps of its time");
        if at <= until {
            self.shown.run(&self.inputs[next].command);
            self.shown.take_changes();
        }
        at <= until
    }

    /// Advances the clock to `until`, by way of a keyframe if possible. Returns `false` if `go_on` returns `false` before a step.
    ///
    /// Stops at a limit.
    pub fn advance(&mut self, until: SimTime, go_on: &mut dyn FnMut() -> bool) -> bool {
        // With `ahead` first, `shown` can skip to it instead of making the same steps again.
        while self.next_due_in(&self.ahead).is_some_and(|due| due <= until) && go_on() {
            self.explore(until);
        }
        self.history.skip_ahead(&mut self.shown, &self.ahead, until);
        let mut arrived = false;
        while !arrived && go_on() {
            arrived = !self.follow(until);
        }
        self.remember_playing();
        arrived
    }

    fn remember_playing(&mut self) {
        (self.played_until, self.played_inputs) = (self.played_until(), self.played_inputs.max(self.shown.done.len()));
    }

    /// Moves to a time, forward or back.
    pub fn seek(&mut self, time: SimTime) {
        self.remember_playing();
        if time < self.now() {
            self.shown = self.history.keyframe_at(time).clone();
        }
        self.advance(time, &mut || true);
    }

    /// Moves to the start, before the first input.
    pub fn rewind(&mut self) {
        self.remember_playing();
        self.shown = self.history.keyframe_before(Moment::default()).clone();
    }

    /// Moves to a moment, forward or back.
    pub fn go_to(&mut self, moment: Moment) {
        self.remember_playing();
        let keyframe = self.history.keyframe_before(moment);
        if moment < self.moment() || keyframe.steps > self.shown.steps {
            self.shown = keyframe.clone();
        }
        while self.shown.steps < moment.steps || self.shown.done.len() < moment.inputs {
            if !self.follow(SimTime(u64::MAX)) {
                return;
            }
        }
        // The moment before an input has the time of the input, not that of the last step.
        if self.history.steps_before_input.get(moment.inputs) == Some(&moment.steps) {
            let at = self.inputs[moment.inputs].at;
            assert!(self.shown.step(at).is_none(), "an input comes after all steps of its time");
        }
        self.remember_playing();
    }

    /// Returns whether the last known change is final. If an image cannot be pulled, for example, its Pods change again with each retry.
    fn comes_to_rest(&self) -> bool {
        self.known_until().is_none() || self.last_change() + MAX_RETRY < self.ahead.cluster.now()
    }

    /// Iterates over the moments up to now at which the object was created or, if it is a ReplicaSet, resized.
    pub(crate) fn origins_of(&self, uid: Uid) -> impl Iterator<Item = Moment> {
        let here = self.moment();
        self.history.origins.iter().filter(move |origin| origin.uid == uid && origin.moment <= here).map(|origin| origin.moment)
    }

    /// Returns the input right before a moment. `None` if a step comes between them.
    pub(crate) fn input_before(&self, moment: Moment) -> Option<&Input> {
        let last = moment.inputs.checked_sub(1)?;
        self.inputs.get(last).filter(|_| self.history.steps_before_input.get(last) == Some(&moment.steps))
    }

    /// Returns the moment right after a known step.
    pub fn after_step(&self, step: usize) -> Moment {
        Moment { steps: step + 1, ..self.before_step(step) }
    }

    /// Returns the moment right after an input. `None` if the future is not explored that far.
    pub fn after_input(&self, index: usize) -> Option<Moment> {
        self.history.steps_before_input.get(index).map(|&steps| Moment { steps, inputs: index + 1 })
    }

    fn before_step(&self, step: usize) -> Moment {
        Moment { steps: step, inputs: self.history.steps_before_input.partition_point(|&steps| steps <= step) }
    }

    /// Makes all steps that are due now.
    pub(crate) fn settle(&mut self) {
        let now = self.now();
        self.advance(now, &mut || true);
    }

    /// Returns whether the user has seen an action or an input after the present moment.
    pub(crate) fn has_played_future(&self) -> bool {
        let was_shown = |step: usize| self.history.steps[step].at <= self.played_until();
        let next_action = self.history.actions.get(self.history.actions.partition_point(|&step| step < self.shown.steps));
        self.moment().inputs < self.played_inputs || next_action.is_some_and(|&step| was_shown(step))
    }

    /// Treats everything after the present moment as if the user had not seen it.
    pub(crate) fn forget_playing(&mut self) {
        (self.played_until, self.played_inputs) = (self.now(), self.shown.done.len());
    }

    /// Removes all inputs after the present moment.
    pub(crate) fn forget_later_inputs(&mut self) {
        self.inputs.truncate(self.shown.done.len());
        self.forget_future();
    }

    /// Runs a command now and returns its index. Later inputs stay. The caller must have settled the branch.
    pub(crate) fn run(&mut self, command: Command) -> usize {
        let (index, at) = (self.shown.done.len(), self.now());
        if command.prepare(&mut self.config) {
            self.replay();
        }
        self.forget_future();
        self.inputs.insert(index, Input { at, command });
        self.played_inputs += usize::from(index < self.played_inputs);
        // Even at a limit, users can look around. But a replay may have met one earlier.
        if (self.shown.done.len(), self.now()) == (index, at) {
            self.explore_input();
            self.count_pods_if_instant_is_over();
            self.follow(at);
        }
        self.remember_playing();
        index
    }

    /// Adds an input after all others.
    pub(crate) fn plan(&mut self, input: Input) {
        self.inputs.push(input);
    }

    /// Removes the inputs from this index up to the present moment, and moves to right before them.
    pub(crate) fn take_back(&mut self, first: usize) {
        let (end, steps) = (self.shown.done.len(), self.history.steps_before_input[first]);
        self.go_to(Moment { steps, inputs: first });
        self.inputs.drain(first..end);
        self.played_inputs -= end - first;
        self.forget_future();
    }

    /// Gives the cluster an image from its start on. No Pod may have had this image yet.
    pub(crate) fn describe_image(&mut self, image: &str, behaviour: ImageBehaviour) {
        self.config.images.insert(image.to_string(), behaviour.clone());
        self.history.describe_image(image, &behaviour);
        self.shown.cluster.describe_image(image, behaviour.clone());
        self.ahead.cluster.describe_image(image, behaviour);
        self.forget_future();
    }

    fn forget_future(&mut self) {
        if (self.ahead.moment(), self.ahead.cluster.now()) != (self.moment(), self.now()) {
            self.history.forget_after(&self.shown);
            self.ahead = self.shown.clone();
            // The sample of this instant may show inputs that are forgotten now.
            self.ahead_changed = true;
            self.count_pods_if_instant_is_over();
        }
    }

    /// Runs the inputs so far again, in a cluster with a changed configuration.
    fn replay(&mut self) {
        let (now, later_inputs) = (self.now(), self.inputs.split_off(self.shown.done.len()));
        self.shown = Simulation::new(&self.config);
        self.history = History::new(&self.shown);
        self.ahead = self.shown.clone();
        self.advance(now, &mut || true);
        self.inputs.extend(later_inputs);
    }
}
