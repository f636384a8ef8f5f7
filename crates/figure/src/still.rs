//! The stage of a first visit, which `index.html` shows until the page takes over. Its parts are where the page will put them.

use crate::element::Element;
use crate::picture::Block;
use crate::plan::{Cells, GAP, MARGIN, Plan, Span};
use crate::scene::Scene;
use crate::{lanes::lanes, legend::legend, ruler::ruler};
use rollscope_playground::view::DeploymentView;

/// The sizes of `web/css/20-stage.css` in one layout of the page, in pixels. A browser test compares them.
struct Layout {
    /// `web/css/93-shell.css` chooses a picture by this class.
    class: &'static str,
    width: u32,
    pod: f64,
    gap: f64,
    /// The page's ruler and lanes are so much higher than those of a picture.
    ruler_padding: f64,
    lane_padding: f64,
}

/// For windows with a width of 390, 1280 and 1440 pixels.
const LAYOUTS: [Layout; 3] = [
    Layout { class: "small", width: 399, pod: 22.0, gap: 4.0, ruler_padding: 18.0, lane_padding: 7.0 },
    Layout { class: "medium", width: 928, pod: 26.0, gap: 3.0, ruler_padding: 0.0, lane_padding: 18.0 },
    Layout { class: "large", width: 1_071, pod: 32.0, gap: 3.0, ruler_padding: 46.0, lane_padding: 29.0 },
];
/// The columns to the left and right of the ruler's bars, with their gaps.
const LABELS: f64 = 160.0;
const VERDICTS: f64 = 200.0;

impl Scene {
    /// Draws the stage once for each layout of the page.
    pub fn draw_stills(&self) -> Vec<Element> {
        let Some(deployment) = &self.deployment else { return Vec::new() };
        LAYOUTS.iter().map(|layout| self.draw_still(deployment, layout)).collect()
    }

    fn draw_still(&self, deployment: &DeploymentView, layout: &Layout) -> Element {
        let mut plan = Plan::new(std::slice::from_ref(deployment), layout.width, self.language, false);
        if !plan.is_narrow {
            plan.track = Span { from: MARGIN + LABELS, width: plan.width - 2.0 * MARGIN - LABELS - VERDICTS };
            plan.verdicts = plan.track.end() + GAP;
        }
        let (left, pitch) = (plan.track.from, layout.pod + layout.gap);
        let columns = ((plan.width - MARGIN - left + layout.gap) / pitch) as usize;
        plan.cells = Cells { left, side: layout.pod, pitch, columns, ..plan.cells };
        let lanes = lanes(&plan, deployment).into_iter().map(|lane| padded(lane, layout.lane_padding));
        let blocks = [padded(ruler(&plan, deployment), layout.ruler_padding)].into_iter().chain(lanes).chain(legend(&plan));
        self.assemble(&plan, blocks.collect()).class(layout.class)
    }
}

fn padded(block: Block, padding: f64) -> Block {
    Block { height: block.height + padding, elements: vec![Element::group_at(0.0, padding / 2.0).with_all(block.elements)] }
}
