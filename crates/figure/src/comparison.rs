//! A comparison: the charts of its runs below each other, with one scale, one axis and one playhead.
//!
//! A picture and a figure draw everything, with the table. The page takes only the charts and the axis, and writes the rest itself.

mod plot;
mod table;

use crate::animation::Animation;
use crate::canvas::Canvas;
use crate::chart::{flag, playhead, strip, texture, times};
use crate::element::{Area, Element};
use crate::parts::{Size, root};
use crate::picture::{Block, Document, hatch, sentence, stack};
use crate::plan::{MARGIN, Plan, Span};
use crate::style::{Theme, style};
use crate::text::{self, BODY_STRONG, SMALL, SMALL_STRONG, wrap};
use rollscope_playground::compare::{Comparison, Run, takes_text};
use rollscope_playground::view::{SimTime, thousands};
use rollscope_words::Language;
use std::collections::BTreeSet;

/// The room beside a chart for its numbers of Pods, in pixels.
pub const GUTTER: f64 = 46.0;
const PLOT_HEIGHT: f64 = 64.0;
const AXIS_HEIGHT: f64 = 24.0;
const LINE: f64 = 17.0;
const LETTER: f64 = 18.0;
/// The most moments of an animation.
const MOST_FRAMES: u32 = 36;

/// A comparison at one time.
#[derive(Clone, Copy, Debug)]
pub struct Compared<'a> {
    pub comparison: &'a Comparison,
    pub now: SimTime,
    pub language: Language,
}

impl Compared<'_> {
    /// Draws a whole picture of this width in pixels.
    pub fn draw(&self, width: u32, theme: Theme) -> Element {
        let plan = Plan::new(&[], width, self.language, false);
        self.document(style(theme), Vec::new()).draw(&plan, [self.runs(&plan), self.figures(&plan)].concat())
    }

    /// Draws a picture in which the playhead runs through the axis again and again.
    pub fn draw_film(&self, width: u32, theme: Theme) -> Element {
        let plan = Plan::new(&[], width, self.language, false);
        let at = |frame: u32| self.comparison.axis.time_at(f64::from(frame * 100) / f64::from(MOST_FRAMES)) / 1_000 * 1_000;
        let moments: BTreeSet<SimTime> = (0..=MOST_FRAMES).map(|frame| SimTime::from_millis(at(frame))).chain([self.now]).collect();
        let frames: Vec<Vec<Block>> = moments.iter().map(|&now| Compared { now, ..*self }.runs(&plan)).collect();
        let mut animation = Animation::new(frames.len(), moments.range(..self.now).count());
        let merged = [animation.merge_blocks(&frames), self.figures(&plan)].concat();
        self.document(style(theme) + &animation.style(), animation.definitions()).draw(&plan, merged)
    }

    /// Draws the runs and, if asked, the table, as a part of a page whose style sheet defines the colours.
    pub fn draw_part(&self, width: u32, has_table: bool) -> Element {
        let plan = Plan::new(&[], width, self.language, true);
        let blocks = self.runs(&plan).into_iter().chain(has_table.then(|| table::table(&plan, self.comparison)));
        let (height, elements) = stack(blocks.collect(), 0.0, plan.width);
        root(plan.width, height).with(Element::new("style").text(&style(Theme::Page))).with(self.patterns()).with_all(elements)
    }

    /// Draws the first run as the background of a slider.
    pub fn draw_strip(&self, size: Size) -> Element {
        let size = (f64::from(size.width), f64::from(size.height));
        let curves = self.comparison.runs.first().map(|run| strip(&run.chart, &self.comparison.axis, self.language, self.now, size));
        root(size.0, size.1).with_all(curves.unwrap_or_default())
    }

    /// Draws the chart of one run without the playhead. The first one has the patterns of all.
    pub fn draw_plot(&self, index: usize, size: Size) -> Element {
        let (width, height) = (f64::from(size.width), f64::from(size.height));
        let run = &self.comparison.runs[index];
        let canvas = self.canvas(run, Span { from: GUTTER, width: width - GUTTER }, 8.0, height - 14.0);
        root(width, height).with_all((index == 0).then(|| self.patterns())).with_all(plot::plot(&canvas, run, self.language))
    }

    /// Draws the times below the charts, and the present one.
    pub fn draw_axis(&self, width: u32) -> Element {
        let room = Span { from: GUTTER, width: f64::from(width) - GUTTER };
        let canvas = self.comparison.runs.first().map(|run| self.canvas(run, room, 0.0, 0.0));
        root(f64::from(width), AXIS_HEIGHT).with_all(canvas.iter().flat_map(|canvas| self.axis(canvas)))
    }

    /// Returns the available Pods of a run now, and all of its Pods.
    pub fn counts(&self, run: &Run) -> [String; 2] {
        let reading = run.chart.at(self.now.millis()).unwrap_or_default();
        [reading.available, reading.pods].map(|count| thousands(count.max(0) as u32))
    }

    /// Says how the other runs do against the first, what goes wrong, and what is not simulated.
    pub fn caption(&self) -> String {
        self.sentences().into_iter().map(|runs| runs.into_iter().map(|run| run.text).collect()).collect::<Vec<String>>().join(" ")
    }

    /// Describes the runs for those who cannot see them.
    pub fn description(&self) -> String {
        let describe = |run: &Run| {
            let title = self.language.list(&run.title(self.language, true));
            format!("{}{}{title}{} {}", run.letter, self.language.word(": "), self.language.word("."), self.summary(run))
        };
        self.comparison.runs.iter().map(describe).collect::<Vec<_>>().join(" ")
    }

    /// Says what the chart of a run shows.
    pub fn summary(&self, run: &Run) -> String {
        let (fewest, most) = (thousands(run.fewest_available()), thousands(run.measured.most_taking_room));
        match takes_text(&run.measured) {
            Some(takes) => self
                .language
                .say("Complete after {}, at least {} available, at most {} Pods with those leaving.", &[&takes, &fewest, &most]),
            None => self.language.say("Does not complete, at least {} available, at most {} Pods with those leaving.", &[&fewest, &most]),
        }
    }

    fn document(&self, style: String, mut definitions: Vec<Element>) -> Document {
        definitions.push(self.patterns());
        let name = self.comparison.runs.first().and_then(|run| run.deployment.rsplit('/').next()).unwrap_or_default();
        let (title, name) = (self.comparison.heading(self.language), format!("deployment/{name}"));
        Document { style, definitions, title, description: self.description(), name }
    }

    fn patterns(&self) -> Element {
        let hues: BTreeSet<u8> = self.comparison.runs.iter().flat_map(|run| &run.chart.bands).map(|band| band.hue).collect();
        Element::new("defs").with_all([hatch("hatching", "ink"), plot::leaving_pattern()]).with_all(hues.into_iter().filter_map(texture))
    }

    fn canvas<'r>(&'r self, run: &'r Run, room: Span, top: f64, height: f64) -> Canvas<'r> {
        let mut canvas = Canvas::new(&run.chart, &self.comparison.axis, room, top, height);
        (canvas.most, canvas.name) = (self.comparison.scale, run.letter);
        canvas
    }

    fn axis(&self, canvas: &Canvas<'_>) -> Vec<Element> {
        times(canvas, self.now).into_iter().chain([flag(canvas, self.now)]).collect()
    }

    /// Returns a block for each run. The last one has the axis.
    fn runs(&self, plan: &Plan) -> Vec<Block> {
        let block = |(index, run): (usize, &Run)| {
            let Block { height: top, mut elements } = self.header(plan, run);
            let canvas = self.canvas(run, Span { from: GUTTER, width: plan.width - GUTTER - MARGIN }, top + 8.0, PLOT_HEIGHT);
            elements.extend(plot::plot(&canvas, run, self.language));
            elements.push(playhead(&canvas, self.now));
            let is_last = index + 1 == self.comparison.runs.len();
            elements.extend(if is_last { self.axis(&canvas) } else { Vec::new() });
            Block { height: top + PLOT_HEIGHT + 16.0 + if is_last { AXIS_HEIGHT } else { 0.0 }, elements }
        };
        self.comparison.runs.iter().enumerate().map(block).collect()
    }

    /// Writes the letter, the lines that differ, and the counts. In a narrow drawing, the counts have a line of their own.
    fn header(&self, plan: &Plan, run: &Run) -> Block {
        let say = |[available, pods]: [String; 2]| self.language.say("{} available, {} Pods", &[&available, &pods]);
        let width = SMALL.width(&say([(); 2].map(|()| thousands(self.comparison.scale as u32)))).ceil();
        let room = plan.width - GUTTER - MARGIN - if plan.is_narrow { 0.0 } else { width + 12.0 };
        let lines = wrap(&[text::Run::plain(self.language.list(&run.title(self.language, true)))], SMALL_STRONG, room, 2);
        let write = |(index, line): (usize, &Vec<text::Run>)| {
            SMALL_STRONG.draw(GUTTER, 21.0 + index as f64 * LINE, &line.iter().map(|part| part.text.as_str()).collect::<String>())
        };
        let y = 8.0 + if plan.is_narrow { lines.len() as f64 * LINE } else { 0.0 };
        let counts = Element::changing(Area { x: plan.width - MARGIN - width, y, width, height: LINE });
        let counts = counts.with(SMALL.draw_in("soft end", width, 13.0, &say(self.counts(run))));
        let elements = lines.iter().enumerate().map(write).chain([letter(run.letter, MARGIN, 8.0), counts]).collect();
        Block { height: (y + LINE).max(8.0 + lines.len() as f64 * LINE) + 2.0, elements }
    }

    fn figures(&self, plan: &Plan) -> Vec<Block> {
        let (mut height, mut elements) = (0.0, Vec::new());
        for block in self.sentences().iter().filter_map(|runs| sentence(plan, runs)) {
            elements.push(Element::group_at(0.0, height).with_all(block.elements));
            // The sentences share their margins.
            height += block.height - 16.0;
        }
        vec![table::table(plan, self.comparison), Block { height: height + 16.0, elements }]
    }

    fn sentences(&self) -> Vec<Vec<text::Run>> {
        let (comparison, language) = (self.comparison, self.language);
        let against = comparison.against(language).into_iter().map(|(letter, phrases)| {
            let lead = text::Run { text: language.say("{} against A: ", &[&letter]), class: "ink b".into() };
            let class = |is_bad: bool| if is_bad { "fault b" } else { "" }.to_string();
            [lead].into_iter().chain(phrases.into_iter().map(|it| text::Run { text: it.text, class: class(it.is_bad) })).collect()
        });
        let troubles = comparison.runs.iter().flat_map(|run| run.troubles(language, true)).chain(comparison.left_out(language));
        against.chain(troubles.map(|text| vec![text::Run::plain(text)])).collect()
    }
}

/// Draws the name of a run in a box.
fn letter(letter: &str, x: f64, y: f64) -> Element {
    let frame = Element::rect(0.0, 0.0, LETTER, LETTER).set("rx", 2.0).outlined(1.5);
    Element::group_at(x, y).with(frame).with(BODY_STRONG.draw_in("mid", LETTER / 2.0, 13.5, letter))
}
