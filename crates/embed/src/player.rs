//! Plays an experiment along the time axis of its chart.

use crate::Show;
use rollscope_figure::element::Element;
use rollscope_figure::parts::Size;
use rollscope_figure::scene::{Scene, middle_of_last_rollout};
use rollscope_playground::branch::{Branch, HORIZON, Moved};
use rollscope_playground::chart::{ShownTime, time_axis};
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::link::encode;
use rollscope_playground::redact::{Masks, redact};
use rollscope_playground::scenario::Scenario;
use rollscope_playground::shell::read_lines;
use rollscope_playground::simulation::Done;
use rollscope_playground::timed_moment::TimedMoment;
use rollscope_playground::view::{DeploymentView, SimTime, snapshot_of};
use rollscope_words::Language;
use std::collections::BTreeSet;

/// How long the whole chart takes to play at most, in milliseconds. Folded time passes faster.
const LONGEST_PLAY_MS: f64 = 20_000.0;
/// At how many moments the drawing is planned.
const PLANNED_MOMENTS: usize = 24;
/// Where the chart ends, in per cent.
const END: f64 = 100.0;

pub(crate) struct Player {
    experiment: Experiment,
    /// The file's name and description, which links keep.
    name: String,
    about: String,
    deployment: String,
    until: SimTime,
    opens_at: Option<TimedMoment>,
    language: Language,
    /// The chart begins at the rollout that is shown at first.
    opened_at: SimTime,
    /// The Deployment at several moments, so that there is room for all of them.
    moments: Vec<DeploymentView>,
    scene: Scene,
    /// The place on the time axis while time runs, in per cent: finer than the clock.
    place: f64,
    is_ready: bool,
}

impl Player {
    /// `at` is the moment that is shown first. By default, this is the scenario's own, or else the middle of its last rollout.
    pub(crate) fn new(scenario: Scenario, at: Option<SimTime>, language: Language) -> Player {
        Player {
            name: scenario.name.clone(),
            about: scenario.about.clone(),
            deployment: scenario.view.deployment.clone(),
            until: scenario.until,
            opens_at: at.map(|at| TimedMoment::from(scenario.time_of(at))).or(scenario.view.moment),
            experiment: Experiment::from_scenario(scenario),
            language,
            opened_at: SimTime::START,
            moments: Vec::new(),
            scene: Scene::default(),
            place: 0.0,
            is_ready: false,
        }
    }
}

impl Show for Player {
    /// Computes up to so many steps of the past and the future. Returns whether the figure can be drawn; until then, call it again.
    fn prepare(&mut self, mut steps: u32) -> Result<bool, String> {
        if self.is_ready {
            return Ok(true);
        }
        let mut go_on = || {
            steps = steps.saturating_sub(1);
            steps > 0
        };
        let branch = self.experiment.branch_mut();
        if !branch.advance(self.until, &mut go_on) || !branch.look_ahead(&mut go_on) {
            return Ok(false);
        }
        if let Some(met) = branch.limit_here() {
            return Err(self.language.translate(&met.message()));
        }
        let mut moment =
            self.opens_at.unwrap_or_else(|| middle_of_last_rollout(&Scene::new(branch, &self.deployment, self.language)).into());
        // Whatever a page asks for, the future that nobody has computed stays out of reach.
        moment.at = moment.at.min(branch.known_until().unwrap_or(self.until + HORIZON));
        branch.go_to_timed(moment);
        self.opened_at = branch.now();
        self.is_ready = true;
        self.plan();
        Ok(true)
    }

    fn stills(&self) -> Vec<Element> {
        self.scene.draw_stills().into_iter().collect()
    }

    fn strip(&self, size: Size) -> Element {
        self.scene.draw_strip(size)
    }

    fn title(&self) -> String {
        self.scene.title()
    }

    fn caption(&self) -> String {
        self.scene.caption()
    }

    fn description(&self) -> String {
        self.scene.description()
    }

    fn deployment(&self) -> String {
        self.scene.deployment.as_ref().map(|deployment| deployment.key.clone()).unwrap_or_default()
    }

    fn start(&self) -> SimTime {
        self.experiment.branch().config().start()
    }

    fn now(&self) -> SimTime {
        self.scene.now
    }

    fn place(&self) -> f64 {
        self.place
    }

    fn stage(&self, width: u32, is_chart: bool) -> Element {
        if is_chart { self.scene.draw_chart(&self.moments, width) } else { self.scene.draw_stage(&self.moments, width) }
    }

    fn set_language(&mut self, language: Language) {
        if language != self.language {
            self.language = language;
            self.plan();
        }
    }

    fn seek(&mut self, time: SimTime) {
        // Time that nobody has computed may take long to reach.
        let end = SimTime::from_millis(self.scene.axis.end());
        self.travel(|branch| branch.seek(time.min(end)));
    }

    /// Moves to a place on the time axis, in per cent.
    fn seek_place(&mut self, place: f64) {
        let time = SimTime::from_millis(self.scene.axis.time_at(place));
        self.travel(|branch| branch.seek(time));
        self.place = place.clamp(0.0, END);
    }

    /// Lets so many milliseconds of real time pass. Returns `false` at the end of the chart.
    fn play(&mut self, milliseconds: f64) -> bool {
        let axis = &self.scene.axis;
        let folded: u64 = axis.quiet.iter().filter(|quiet| quiet.is_folded).map(|quiet| quiet.length()).sum();
        let visible = (axis.end() - axis.start()).saturating_sub(folded) as f64;
        self.seek_place(self.place + END * milliseconds / visible.clamp(1.0, LONGEST_PLAY_MS));
        self.place < END
    }

    /// Moves to right after the next action of a controller. Returns `false` if there is none.
    fn step(&mut self) -> bool {
        self.travel(Branch::step_forward) == Moved::There
    }

    /// Returns `false` if there is no later event.
    fn next_event(&mut self) -> bool {
        self.travel(Branch::next_event) == Moved::There
    }

    /// Returns the fragment of a link to this moment, without the values of Secrets.
    fn link(&self) -> String {
        encode(&redact(&self.experiment.branch().to_file(&self.name, &self.about), Masks::default()).0)
    }

    /// Runs a kubectl command now and returns what it prints at once. Afterwards, `prepare` has to compute the future again.
    fn run(&mut self, line: &str) -> String {
        let commands = match read_lines(line) {
            Ok(commands) => commands,
            Err(unreadable) => return unreadable.reason.to_string(),
        };
        let Some(command) = commands.into_iter().next() else { return String::new() };
        let (number, inputs) = (self.experiment.branch().number(), self.experiment.branch().moment().inputs);
        let index = self.experiment.apply(Command::Kubectl(command));
        let refusal = self.experiment.take_back_if_past_limit(number, inputs);
        let branch = self.experiment.branch();
        (self.until, self.opens_at, self.is_ready) = (branch.now(), Some(branch.now().into()), false);
        if let Some(met) = refusal {
            return self.language.translate(&met.message());
        }
        let Some((_, Done::Kubectl(process))) = branch.done().nth(index) else { return String::new() };
        let lines: Vec<&str> = process.out.iter().chain(&process.err).map(|line| line.text.as_str()).collect();
        lines.join("\n")
    }
}

impl Player {
    fn travel<T>(&mut self, travel: impl FnOnce(&mut Branch) -> T) -> T {
        let result = travel(self.experiment.branch_mut());
        self.look();
        result
    }

    /// Reads the present moment.
    fn look(&mut self) {
        let branch = self.experiment.branch();
        let scene = Scene::new(branch, &self.deployment, self.language);
        let (now, opened_at) = (branch.now().millis(), self.opened_at.millis());
        let axis_until = |played_until: u64| {
            let shown = ShownTime { looked_back_at: opened_at.min(now), played_until, unfolded: BTreeSet::new() };
            time_axis(branch, &scene.chart, &shown)
        };
        // The chart of a rollout that never completes would grow with every second that is played.
        let axis = Some(axis_until(opened_at)).filter(|axis| now <= axis.end()).unwrap_or_else(|| axis_until(now));
        self.scene = Scene { axis, ..scene };
        self.place = self.scene.axis.place(now);
    }

    /// Looks at several moments of the chart, then returns to the present one.
    fn plan(&mut self) {
        self.look();
        let (chart, axis) = (&self.scene.chart, &self.scene.axis);
        let mut times: Vec<u64> = chart.times.iter().copied().filter(|time| (axis.start()..=axis.end()).contains(time)).collect();
        let every = times.len().div_ceil(PLANNED_MOMENTS).max(1);
        times = times.into_iter().step_by(every).collect();
        let key = self.scene.deployment.as_ref().map_or("", |deployment| &deployment.key);
        let branch = self.experiment.branch_mut();
        let here = branch.moment();
        let now = branch.now();
        self.moments.clear();
        for time in times {
            branch.seek(SimTime::from_millis(time));
            let view = snapshot_of(branch, &[], self.language);
            self.moments.extend(view.deployments.into_iter().find(|deployment| deployment.key == key));
        }
        branch.seek(now);
        if branch.moment() != here {
            branch.go_to(here);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rollscope_playground::gallery::Example;
    use rollscope_playground::link::decode;

    fn player(at: Option<u64>) -> Player {
        let scenario = Example::find("frontend").expect("the example exists").scenario();
        let mut player = Player::new(scenario, at.map(SimTime::from_millis), Language::En);
        while !player.prepare(500).expect("it is within the limits") {}
        player
    }

    #[test]
    fn time_passes_until_the_end_of_the_chart() {
        let mut player = player(Some(31_000));
        assert_eq!(player.scene.now, SimTime::from_millis(31_000));
        let height = |player: &Player| player.stage(680, false).attributes.iter().find(|(name, _)| *name == "height").cloned();
        let before = height(&player);
        let frames = (1..).take_while(|_| player.play(50.0)).count();
        assert!((100..=400).contains(&frames), "{frames} frames of 50 ms");
        assert_eq!(player.scene.now.millis(), player.scene.axis.end());
        assert_eq!(height(&player), before, "nothing moves below the Pods");
    }

    #[test]
    fn its_link_shows_the_same_moment() {
        let mut before = player(Some(31_000));
        before.step();
        let scenario = decode(&before.link()).expect("the link is intact").into_scenario();
        let mut after = Player::new(scenario, None, Language::En);
        while !after.prepare(500).expect("it is within the limits") {}
        assert_eq!(after.scene.deployment, before.scene.deployment);
        assert_eq!(after.scene.now, before.scene.now);
    }

    #[test]
    fn its_link_has_no_values_of_secrets() {
        let mut player = player(Some(31_000));
        player.run("kubectl create secret generic db --from-literal=password=hunter2");
        let scenario = decode(&player.link()).expect("the link is intact").into_scenario();
        assert!(scenario.to_json().contains("--from-literal=password=left-out-1"));
    }

    #[test]
    fn a_command_changes_the_future() {
        let mut player = player(Some(31_000));
        assert_eq!(player.run("kubectl scale deployment/frontend --replicas=3"), "deployment.apps/frontend scaled");
        while !player.prepare(500).expect("it is within the limits") {}
        assert_eq!(player.scene.now, SimTime::from_millis(31_000));
        player.seek(SimTime(u64::MAX));
        assert_eq!(player.scene.deployment.as_ref().map(|deployment| deployment.pods), Some(3));
    }

    #[test]
    fn a_command_past_a_limit_changes_nothing() {
        let mut player = player(Some(31_000));
        let before = player.link();
        let output = player.run("kubectl scale deployment/frontend --replicas=999999");
        assert!(output.starts_with("999,999 Pods are more than Rollscope's limit"), "{output}");
        while !player.prepare(500).expect("the command was taken back") {}
        assert_eq!(player.link(), before);
    }

    #[test]
    fn no_time_is_too_late() {
        let mut player = player(Some(u64::MAX / 1_000_000));
        player.seek(SimTime(u64::MAX));
        assert_eq!(player.scene.now.millis(), player.scene.axis.end());
    }
}
