//! A whole picture: title, ruler, rows, lanes, legend, chart and a sentence, below each other.

use crate::animation::Animation;
use crate::chart::{chart, texture};
use crate::element::{Element, number};
use crate::film::Film;
use crate::glyphs::{Glyph, pattern, tile_pattern};
use crate::lanes::lanes;
use crate::legend::legend;
use crate::plan::{MARGIN, Plan, Size};
use crate::rows::rows;
use crate::ruler::ruler;
use crate::scene::Scene;
use crate::style::{Theme, style};
use crate::text::{BODY, BODY_STRONG, Font, Run, SMALL, TITLE, balance, wrap};
use crate::words::name;
use rollscope_playground::chart::Chart;
use rollscope_playground::view::{DeploymentView, SimTime};
use std::collections::BTreeSet;

/// A part of a picture, drawn from 0 on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Block {
    pub height: f64,
    pub elements: Vec<Element>,
}

const LINE: f64 = 19.0;
/// The least room for the name of the Deployment beside the title.
const NAME: f64 = 60.0;
/// The most lines of the sentence below the chart.
const MOST_LINES: usize = 3;
const MOST_LINES_IF_NARROW: usize = 5;

impl Scene {
    /// Draws a picture of this width in pixels. It is complete: it can be a file, or a part of a page.
    pub fn draw(&self, width: u32, theme: Theme) -> Element {
        let moments: Vec<DeploymentView> = self.deployment.iter().cloned().collect();
        let plan = Plan::new(&moments, width, self.language, false);
        let mut blocks = blocks(&plan, self, self.deployment.as_ref(), self.now);
        blocks.extend(sentence(&plan, &self.sentence()));
        blocks.extend(footnote(&plan, self.left_out.as_deref()));
        let document = Document {
            style: style(theme),
            definitions: definitions(&plan, &moments, &self.chart),
            title: self.title(),
            description: self.description(),
            name: name(self.deployment.as_ref()),
        };
        document.draw(&plan, blocks)
    }
}

impl Film {
    /// Draws a picture that plays the rollout again and again.
    pub fn draw(&self, width: u32, theme: Theme) -> Element {
        // The plan describes ReplicaSets as the last moment has them, and that is the one without motion.
        let moments: Vec<DeploymentView> =
            self.frames.iter().map(|frame| frame.deployment.clone()).chain(self.still.deployment.clone()).collect();
        let plan = Plan::new(&moments, width, self.still.language, false);
        let frames: Vec<Vec<Block>> =
            self.frames.iter().map(|frame| blocks(&plan, &self.still, Some(&frame.deployment), frame.now)).collect();
        let still = self.frames.iter().position(|frame| frame.now >= self.still.now).unwrap_or_default();
        let mut animation = Animation::new(frames.len(), still);
        let mut merged = animation.merge_blocks(&frames);
        let summary = self.summary();
        merged.extend(sentence(&plan, &summary));
        merged.extend(footnote(&plan, self.still.left_out.as_deref()));
        let document = Document {
            style: style(theme) + &animation.style(),
            definitions: [definitions(&plan, &moments, &self.still.chart), animation.definitions()].concat(),
            title: self.title(),
            description: summary.into_iter().map(|run| run.text).collect(),
            name: name(moments.last()),
        };
        document.draw(&plan, merged)
    }
}

/// Returns what changes with time, and what is between it.
fn blocks(plan: &Plan, scene: &Scene, deployment: Option<&DeploymentView>, now: SimTime) -> Vec<Block> {
    let mut blocks = Vec::new();
    if let Some(deployment) = deployment {
        blocks.push(ruler(plan, deployment));
        blocks.extend(rows(plan, deployment));
        blocks.extend(lanes(plan, deployment));
        blocks.extend(legend(plan));
    }
    blocks.extend(chart(plan, &scene.chart, &scene.axis, now));
    blocks
}

pub(crate) struct Document {
    pub(crate) style: String,
    pub(crate) definitions: Vec<Element>,
    pub(crate) title: String,
    /// For those who cannot see the picture.
    pub(crate) description: String,
    /// The name of the Deployment.
    pub(crate) name: String,
}

impl Document {
    pub(crate) fn draw(self, plan: &Plan, blocks: Vec<Block>) -> Element {
        let (header, width) = (header(plan, &self.title, &self.name), plan.width);
        let (height, elements) = stack(blocks, header.height, width);
        let frame = [("rule", 0.0, 6.0), ("sheet", 1.0, 5.0)].map(|(colour, margin, radius)| {
            Element::rect(margin, margin, width - 2.0 * margin, height - 2.0 * margin).set("rx", radius).class(colour)
        });
        let root = Element::new("svg").set("xmlns", "http://www.w3.org/2000/svg").set("lang", plan.language.tag());
        let root = root.set("width", width).set("height", height).set("viewBox", format!("0 0 {width} {height}"));
        root.set("role", "img")
            .set("aria-labelledby", "title description")
            // Some programs would drop the spaces beside a name in a sentence.
            .set("xml:space", "preserve")
            .set("fill", "currentColor")
            .class("ink")
            .with(Element::new("title").set("id", "title").text(&self.title))
            .with(Element::new("desc").set("id", "description").text(&self.description))
            .with(Element::new("style").text(&self.style))
            .with(Element::new("defs").with_all(self.definitions))
            .with_all(frame)
            .with_all(header.elements)
            .with_all(elements)
    }
}

/// Puts blocks below each other, from `top` on, with lines between them. Also returns where they end.
pub(crate) fn stack(blocks: Vec<Block>, top: f64, width: f64) -> (f64, Vec<Element>) {
    let (mut y, mut elements) = (top, Vec::new());
    for (index, block) in blocks.into_iter().enumerate() {
        if index > 0 {
            elements.push(Element::path(format!("M0 {}h{width}", number(y + 0.5))).outlined(1.0).class("rule"));
        }
        elements.push(Element::group_at(0.0, y).with_all(block.elements));
        y += block.height;
    }
    (y.ceil(), elements)
}

/// Writes the title, and the name of the Deployment where there is room.
fn header(plan: &Plan, title: &str, name: &str) -> Block {
    let (font, most) = if plan.is_narrow { (BODY_STRONG, 2) } else { (TITLE, 1) };
    let lines = wrap(&[Run::plain(title)], font, plan.width - 2.0 * MARGIN, most);
    let room = plan.width - 2.0 * MARGIN - font.width(title) - 20.0;
    let name = (room > NAME && !name.is_empty()).then(|| SMALL.draw_in("faint end", plan.width - MARGIN, 27.0, &SMALL.fit(name, room)));
    let elements = write_lines(&lines, font, "ink", 27.0).into_iter().chain(name).collect();
    Block { height: 42.0 + (lines.len() - 1) as f64 * LINE, elements }
}

pub(crate) fn sentence(plan: &Plan, runs: &[Run]) -> Option<Block> {
    let most = if plan.is_narrow { MOST_LINES_IF_NARROW } else { MOST_LINES };
    let lines = balance(runs, BODY, plan.width - 2.0 * MARGIN, most);
    let height = lines.len() as f64 * LINE + 18.0;
    (!runs.is_empty()).then(|| Block { height, elements: write_lines(&lines, BODY, "soft", 23.0) })
}

fn footnote(plan: &Plan, text: Option<&str>) -> Option<Block> {
    sentence(plan, &[Run::plain(text?)])
}

fn write_lines(lines: &[Vec<Run>], font: Font, colour: &str, baseline: f64) -> Vec<Element> {
    let part = |run: &Run| match run.class.as_str() {
        "" => Element::new("tspan").text(&run.text),
        class => Element::new("tspan").class(class).text(&run.text),
    };
    let line = |(index, line): (usize, &Vec<Run>)| {
        let text = Element::new("text").set("x", MARGIN).set("y", baseline + index as f64 * LINE);
        text.class(format!("{colour} {}", font.class).trim_end()).with_all(line.iter().map(part))
    };
    lines.iter().enumerate().map(line).collect()
}

/// Returns the drawings of Pods and the patterns that a picture uses.
pub(crate) fn definitions(plan: &Plan, moments: &[DeploymentView], chart: &Chart) -> Vec<Element> {
    let replica_sets = || moments.iter().flat_map(|moment| &moment.replica_sets);
    let mut glyphs: BTreeSet<Glyph> = plan.states.iter().map(|state| Glyph::State(*state)).collect();
    let mut tiles = BTreeSet::new();
    for rs in replica_sets() {
        for pod in rs.pods.iter() {
            match plan.cells.size {
                Size::Large | Size::Medium => drop(glyphs.insert(Glyph::of(pod, plan.min_ready_seconds, plan.cells.size == Size::Large))),
                Size::Small => drop(tiles.insert((pod.state, rs.hue))),
                Size::None => {}
            }
        }
    }
    let leaving: BTreeSet<u8> = replica_sets().filter(|rs| rs.terminating > 0).map(|rs| rs.hue).collect();
    let textures: BTreeSet<u8> = chart.bands.iter().map(|band| band.hue).collect();
    let glyphs = glyphs.into_iter().map(Glyph::definition);
    let tiles = tiles.into_iter().map(|(state, hue)| tile_pattern(state, hue));
    let leaving = leaving.into_iter().map(|hue| hatch(&format!("leaving-{hue}"), &format!("hue{hue}")));
    glyphs.chain(tiles).chain([hatch("hatching", "ink")]).chain(leaving).chain(textures.into_iter().filter_map(texture)).collect()
}

pub(crate) fn hatch(id: &str, colour: &str) -> Element {
    pattern(id, 4.0).class(colour).with(Element::path("M-1 1 1-1M0 4 4 0M3 5 5 3").outlined(1.0))
}
