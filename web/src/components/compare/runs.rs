//! The charts of a comparison, each below the lines in which its run differs and its counts at the playhead.

use super::letter;
use crate::app::Shared;
use crate::browser::dom;
use crate::browser::room::SizeObserver;
use crate::words::{language, t, tf};
use rollscope_figure::comparison::{Compared, GUTTER};
use rollscope_figure::element::{Element, Node};
use rollscope_figure::parts::Size;
use rollscope_playground::compare::Run;
use rollscope_playground::view::SimTime;
use yew::prelude::*;
use yew::virtual_dom::VTag;

const FIRST_PLOT_ID: &str = "first-plot";
/// A title has no more lines than this. The rest is counted, and shown on hover.
const MOST_LINES: usize = 4;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RunsProps {
    pub shown: Shared,
    pub now: SimTime,
}

#[component]
pub(super) fn Runs(RunsProps { shown, now }: &RunsProps) -> Html {
    // The style sheet gives all charts the same size.
    let (first, size) = (use_node_ref(), use_state_eq(|| None::<Size>));
    use_effect_with((), {
        let (first, size) = (first.clone(), size.setter());
        move |()| {
            let measure =
                move || size.set(dom::bounds(&first).map(|[.., width, height]| Size { width: width as u32, height: height as u32 }));
            let observer = SizeObserver::of(FIRST_PLOT_ID, measure);
            move || drop(observer)
        }
    });
    let size = size.filter(|size| f64::from(size.width) > 2.0 * GUTTER);
    let compared = Compared { comparison: &shown.0, now: *now, language: language() };
    let playhead =
        size.map(|size| format!("left:{:.0}px", GUTTER + (f64::from(size.width) - GUTTER) * shown.0.axis.place(now.millis()) / 100.0));
    let run = |(index, run): (usize, &Run)| {
        let [available, pods] = compared.counts(run);
        html! {
            <section class="run" aria-label={tf("Run {}", &[&run.letter])}>
                <div class="run-head">
                    { letter(run.letter) }
                    { title(run) }
                    <span class="run-counts"><b>{ available }</b>{ " " }{ t("available") }{ " " }<b>{ pods }</b>{ " " }{ t("Pods") }</span>
                </div>
                <div class="plot" role="img" aria-label={compared.summary(run)} id={(index == 0).then_some(FIRST_PLOT_ID)}
                    ref={if index == 0 { first.clone() } else { NodeRef::default() }}>
                    if let Some(size) = size {
                        <Plot shown={shown.clone()} {index} {size} />
                        <i style={playhead.clone()}></i>
                    }
                </div>
            </section>
        }
    };
    html! {
        <div class="runs">
            { for shown.0.runs.iter().enumerate().map(run) }
            <div class="run-axis">{ size.map(|size| draw(&compared.draw_axis(size.width))) }</div>
        </div>
    }
}

fn title(run: &Run) -> Html {
    let lines = run.title(language(), false);
    let more = lines.len().saturating_sub(MOST_LINES);
    html! {
        <h3 title={lines.join("\n")}>
            { for lines.iter().take(MOST_LINES).map(|line| html! { <><code>{ line }</code>{ " " }</> }) }
            if more > 0 {
                <span class="note" aria-hidden="true">{ tf("and {} more", &[&more]) }</span>
                <span class="sr">{ language().list(&lines[MOST_LINES..]) }</span>
            }
        </h3>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PlotProps {
    shown: Shared,
    index: usize,
    size: Size,
}

/// It is not drawn again while time runs.
#[component]
fn Plot(PlotProps { shown, index, size }: &PlotProps) -> Html {
    draw(&Compared { comparison: &shown.0, now: SimTime::START, language: language() }.draw_plot(*index, *size))
}

fn draw(element: &Element) -> Html {
    let mut tag = VTag::new(element.name);
    for (name, value) in &element.attributes {
        tag.add_attribute(name, value.clone());
    }
    tag.add_children(element.children.iter().map(|child| match child {
        Node::Element(element) => draw(element),
        Node::Text(text) => Html::from(text),
    }));
    tag.into()
}
