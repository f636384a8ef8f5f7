//! Plays a comparison along its time axis.

use crate::Show;
use rollscope_figure::comparison::Compared;
use rollscope_figure::element::Element;
use rollscope_figure::parts::Size;
use rollscope_playground::compare::{Comparison, Played, Playing, Runs, Stop};
use rollscope_playground::link::encode_comparison;
use rollscope_playground::redact::Masks;
use rollscope_playground::view::SimTime;
use rollscope_words::Language;
use std::rc::Rc;

pub(crate) struct ComparisonPlayer {
    runs: Runs,
    playing: Option<Playing>,
    played: Vec<Rc<Played>>,
    /// Has no runs until all have been played.
    comparison: Comparison,
    now: SimTime,
    language: Language,
}

impl ComparisonPlayer {
    /// `at` is the time that is shown first, if it is not the link's own.
    pub(crate) fn new(runs: Runs, at: Option<SimTime>, language: Language) -> ComparisonPlayer {
        let runs = Runs { at: at.or(runs.at), ..runs };
        ComparisonPlayer { runs, playing: None, played: Vec::new(), comparison: Comparison::default(), now: SimTime::START, language }
    }

    fn compared(&self) -> Compared<'_> {
        Compared { comparison: &self.comparison, now: self.now, language: self.language }
    }

    /// Returns `false` if time has not moved.
    fn go_to(&mut self, time: SimTime) -> bool {
        std::mem::replace(&mut self.now, self.comparison.within(time)) != self.now
    }
}

impl Show for ComparisonPlayer {
    fn prepare(&mut self, mut steps: u32) -> Result<bool, String> {
        let mut go_on = || {
            steps = steps.saturating_sub(1);
            steps > 0
        };
        while let Some(scenario) = self.runs.scenarios.get(self.played.len()) {
            let Some(played) = self.playing.get_or_insert_with(|| Playing::new(scenario.clone())).run(&mut go_on) else { return Ok(false) };
            self.played.push(Rc::new(played));
            self.playing = None;
        }
        if self.comparison.runs.is_empty() {
            let compared = Comparison::new(&self.played, &self.runs.deployment, self.runs.change_at);
            self.comparison = compared.map_err(|reason| self.language.translate(&reason))?;
            self.go_to(self.runs.at.unwrap_or_else(|| self.comparison.middle()));
        }
        Ok(true)
    }

    fn stage(&self, width: u32, is_chart: bool) -> Element {
        self.compared().draw_part(width, !is_chart)
    }

    fn strip(&self, size: Size) -> Element {
        self.compared().draw_strip(size)
    }

    fn stills(&self) -> Vec<Element> {
        Vec::new()
    }

    fn title(&self) -> String {
        self.comparison.heading(self.language)
    }

    fn caption(&self) -> String {
        self.compared().caption()
    }

    fn description(&self) -> String {
        self.compared().description()
    }

    fn deployment(&self) -> String {
        self.comparison.runs.first().map(|run| run.deployment.clone()).unwrap_or_default()
    }

    fn start(&self) -> SimTime {
        self.comparison.runs.first().map_or(SimTime::START, |run| run.played.scenario.config.start())
    }

    fn now(&self) -> SimTime {
        self.now
    }

    fn place(&self) -> f64 {
        self.comparison.axis.place(self.now.millis())
    }

    fn seek(&mut self, time: SimTime) {
        self.go_to(time);
    }

    fn seek_place(&mut self, place: f64) {
        self.go_to(SimTime::from_millis(self.comparison.axis.time_at(place)));
    }

    fn play(&mut self, milliseconds: f64) -> bool {
        self.go_to(self.comparison.after_playing(self.now, milliseconds));
        self.now < self.comparison.within(SimTime::NEVER)
    }

    fn step(&mut self) -> bool {
        self.go_to(self.comparison.next(Stop::Action, self.now))
    }

    fn next_event(&mut self) -> bool {
        self.go_to(self.comparison.next(Stop::Event, self.now))
    }

    fn run(&mut self, _line: &str) -> String {
        self.language.say("A command needs one run. Open the comparison in Rollscope, and choose one there.", &[])
    }

    fn set_language(&mut self, language: Language) {
        self.language = language;
    }

    fn link(&self) -> String {
        encode_comparison(&self.comparison.to_runs(Some(self.now)).redact(Masks::default()).0)
    }
}
