//! The engine of figures in other pages, for `web/embed/embed.js`. It has neither the terminal nor the editor of the page.

mod compared;
mod player;

use compared::ComparisonPlayer;
use player::Player;
use rollscope_figure::element::Element;
use rollscope_figure::parts::Size;
use rollscope_playground::link;
use rollscope_playground::scenario::parse;
use rollscope_playground::view::{SimTime, clock};
use rollscope_words::Language;
use wasm_bindgen::prelude::wasm_bindgen;

/// Loads the texts of a language. Without them, figures speak English.
#[wasm_bindgen]
pub fn load_words(tag: &str, json: &str) {
    Language::from_tag(tag).unwrap_or_default().load(json);
}

/// One experiment, or a comparison. [`Figure`] describes the methods.
trait Show {
    fn prepare(&mut self, steps: u32) -> Result<bool, String>;
    fn stage(&self, width: u32, is_chart: bool) -> Element;
    fn stills(&self) -> Vec<Element>;
    fn strip(&self, size: Size) -> Element;
    fn title(&self) -> String;
    fn caption(&self) -> String;
    fn description(&self) -> String;
    fn deployment(&self) -> String;
    fn start(&self) -> SimTime;
    fn now(&self) -> SimTime;
    fn place(&self) -> f64;
    fn seek(&mut self, time: SimTime);
    fn seek_place(&mut self, place: f64);
    fn play(&mut self, milliseconds: f64) -> bool;
    fn step(&mut self) -> bool;
    fn next_event(&mut self) -> bool;
    fn run(&mut self, line: &str) -> String;
    fn set_language(&mut self, language: Language);
    fn link(&self) -> String;
}

#[wasm_bindgen]
pub struct Figure(Box<dyn Show>);

#[wasm_bindgen]
impl Figure {
    /// Reads a scenario file, or the fragment of a link. `seconds` is the moment that is shown first, if it is not the scenario's own. Fails
    /// with a sentence in the language of the reader.
    #[wasm_bindgen(constructor)]
    pub fn new(source: &str, is_link: bool, seconds: Option<f64>, language: &str) -> Result<Figure, String> {
        let language = Language::from_tag(language).unwrap_or_default();
        let scenario = if is_link {
            let problem = |error: link::LinkError| format!("{}{}{}", error.problem(language), language.word(" "), error.advice(language));
            if let Some(runs) = link::decode_comparison(source) {
                return Ok(Figure(Box::new(ComparisonPlayer::new(runs.map_err(problem)?, seconds.map(time), language))));
            }
            link::decode(source).map_err(problem)?.into_scenario()
        } else {
            parse(source, None).map_err(|error| format!("{}:{}: {}", error.at.line, error.at.column, language.translate(&error.message)))?
        };
        if let Some(met) = scenario.limit_in_advance() {
            return Err(language.translate(&met.message()));
        }
        Ok(Figure(Box::new(Player::new(scenario, seconds.map(time), language))))
    }

    /// Computes up to so many steps. Returns whether the figure can be drawn; until then, call it again. Fails with a sentence if the
    /// scenario meets a limit.
    pub fn prepare(&mut self, steps: u32) -> Result<bool, String> {
        self.0.prepare(steps)
    }

    /// Draws the two lines and the Pods, or only the chart, as SVG.
    pub fn stage(&self, width: u32, is_chart: bool) -> String {
        self.0.stage(width, is_chart).to_string()
    }

    /// Draws the pictures of `index.html` as SVG. The build calls it.
    pub fn stills(&self) -> String {
        self.0.stills().iter().map(ToString::to_string).collect()
    }

    /// Draws the chart behind the slider as SVG.
    pub fn strip(&self, width: u32, height: u32) -> String {
        self.0.strip(Size { width, height }).to_string()
    }

    pub fn title(&self) -> String {
        self.0.title()
    }

    pub fn caption(&self) -> String {
        self.0.caption()
    }

    /// Describes the moment for those who cannot see it.
    pub fn description(&self) -> String {
        self.0.description()
    }

    /// Returns the Deployment as `namespace/name`. Empty if there is none.
    pub fn deployment(&self) -> String {
        self.0.deployment()
    }

    /// Returns the time as `1:53`.
    pub fn clock(&self) -> String {
        clock(self.0.now())
    }

    pub fn seconds(&self) -> f64 {
        self.0.now().since(self.0.start()).as_millis() as f64 / 1_000.0
    }

    /// Returns the place on the time axis, in per cent.
    pub fn place(&self) -> f64 {
        self.0.place()
    }

    pub fn seek(&mut self, seconds: f64) {
        self.0.seek(self.0.start() + time(seconds).since(SimTime::START));
    }

    pub fn seek_place(&mut self, place: f64) {
        self.0.seek_place(place);
    }

    /// Lets so many milliseconds of real time pass. Returns `false` at the end.
    pub fn play(&mut self, milliseconds: f64) -> bool {
        self.0.play(milliseconds)
    }

    /// Returns `false` if there is no later action.
    pub fn step(&mut self) -> bool {
        self.0.step()
    }

    /// Returns `false` if there is no later event.
    pub fn next_event(&mut self) -> bool {
        self.0.next_event()
    }

    /// Runs a kubectl command and returns its output. Then call `prepare` again.
    pub fn run(&mut self, line: &str) -> String {
        self.0.run(line)
    }

    pub fn set_language(&mut self, language: &str) {
        self.0.set_language(Language::from_tag(language).unwrap_or_default());
    }

    /// Returns the fragment of a link to this moment.
    pub fn link(&self) -> String {
        self.0.link()
    }
}

/// Negative times and NaN become 0.
fn time(seconds: f64) -> SimTime {
    SimTime::from_millis((seconds.min(1e9) * 1_000.0) as u64)
}
