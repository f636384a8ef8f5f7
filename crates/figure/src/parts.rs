//! Parts of a picture, for a page that puts controls between them. The page's style sheet defines the colours.

use crate::chart::{chart, strip};
use crate::element::Element;
use crate::picture::{Block, definitions, stack};
use crate::plan::Plan;
use crate::scene::Scene;
use crate::style::{Theme, style};
use crate::{lanes::lanes, legend::legend, rows::rows, ruler::ruler};
use rollscope_playground::view::DeploymentView;

/// The size of a part, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Size {
    pub width: u32,
    pub height: u32,
}

impl Scene {
    /// Draws the two lines, the Pods and their legend. With the same `moments`, everything keeps its size and place while time runs.
    pub fn draw_stage(&self, moments: &[DeploymentView], width: u32) -> Element {
        self.draw_part(moments, width, |plan| {
            let Some(deployment) = &self.deployment else { return Vec::new() };
            [ruler(plan, deployment)].into_iter().chain(rows(plan, deployment)).chain(lanes(plan, deployment)).chain(legend(plan)).collect()
        })
    }

    /// Draws the chart with its labels, in place of the stage.
    pub fn draw_chart(&self, moments: &[DeploymentView], width: u32) -> Element {
        self.draw_part(moments, width, |plan| chart(plan, &self.chart, &self.axis, self.now).into_iter().collect())
    }

    /// Draws the chart as the background of a slider. It needs the stage in the same page, which has the patterns and the fonts.
    pub fn draw_strip(&self, size: Size) -> Element {
        let (width, height) = (f64::from(size.width), f64::from(size.height));
        root(width, height).with_all(strip(&self.chart, &self.axis, self.language, self.now, (width, height)))
    }

    /// Says what has happened last, in one or two sentences, and what is not simulated.
    pub fn caption(&self) -> String {
        let left_out = self.left_out.iter().flat_map(|text| [self.language.word(" ").to_string(), text.clone()]);
        let text: String = self.sentence().into_iter().map(|run| run.text).chain(left_out).collect();
        // A sum stays in one line.
        text.replace(" − ", "\u{a0}−\u{a0}").replace(" + ", "\u{a0}+\u{a0}")
    }

    fn draw_part(&self, moments: &[DeploymentView], width: u32, blocks: impl Fn(&Plan) -> Vec<Block>) -> Element {
        let plan = Plan::new(&[self.deployment.as_slice(), moments].concat(), width, self.language, true);
        self.assemble(&plan, blocks(&plan))
    }

    pub(crate) fn assemble(&self, plan: &Plan, blocks: Vec<Block>) -> Element {
        let (height, elements) = stack(blocks, 0.0, plan.width);
        root(plan.width, height)
            .with(Element::new("style").text(&style(Theme::Page)))
            .with(Element::new("defs").with_all(definitions(plan, self.deployment.as_slice(), &self.chart)))
            .with_all(elements)
    }
}

pub(crate) fn root(width: f64, height: f64) -> Element {
    let root = Element::new("svg").set("width", width).set("height", height).set("viewBox", format!("0 0 {width} {height}"));
    root.set("xml:space", "preserve").set("aria-hidden", "true").set("fill", "currentColor").class("ink")
}
