//! The chart of the middle run, on the same time axis as the first gauge: new Pods at the bottom, then old ones, then terminating ones.

use super::on_click;
use crate::app::{Action, PlannerAction};
use crate::components::icon::icon;
use crate::plan_job::Inspection;
use crate::words::{t, tf};
use rollscope_plan::{Point, Survey, span};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RunChartProps {
    pub survey: Rc<Survey>,
    pub shown: usize,
    /// `None` until the run has been repeated.
    pub inspection: Option<Rc<Inspection>>,
    pub end_seconds: u64,
    pub act: Callback<Action>,
}

#[component]
pub(super) fn RunChart(RunChartProps { survey, shown, inspection, end_seconds, act }: &RunChartProps) -> Html {
    let (plan, tally, end_ms) = (&survey.plan, &survey.tallies[*shown], end_seconds * 1_000);
    let title = match tally.runs() {
        _ if plan.runs == 1 => t("The run").to_string(),
        runs if runs < plan.runs => tf("{} of {} runs", &[&runs, &plan.runs]),
        runs => tf("The middle one of {} runs", &[&runs]),
    };
    let course = inspection.as_ref().map_or(&[][..], |inspection| &inspection.course);
    let takes_ms = inspection.as_ref().and_then(|known| tally.completed.iter().find(|(_, seed)| *seed == known.seed)).map(|(ms, _)| *ms);
    let top = tally.most_with_terminating + tally.most_with_terminating.div_ceil(4);
    let area = |height: fn(&Point) -> u32| format!("{}V{top}H0z", steps(course, height, end_ms, top));
    let left = |milliseconds: u64| format!("left:{}%", (milliseconds * 1_000 / end_ms) as f64 / 10.0);
    let level = |pods: u32| html! { <i style={format!("bottom:{}%", pods * 100 / top.max(1))}>{ pods }</i> };
    html! {
        <div class="plan-run">
            <div class="plan-head">
                <h3>{ title }</h3>
                <span class="note plan-legend">
                    <span class="old">{ t("old") }</span><span class="new">{ t("new") }</span><span class="ending">{ t("terminating") }</span><span class="serving">{ t("available") }</span>
                </span>
                <button type="button" class="btn quiet" onclick={on_click(act, PlannerAction::Play(*shown))}>{ icon("play") }{ t("Play this run") }</button>
            </div>
            <div class="plan-plot" role="img" aria-label={tf("Pods over time. The run is complete after {}.", &[&span(takes_ms.or(tally.takes_ms()).unwrap_or(0))])}>
                if !course.is_empty() {
                    <svg viewBox={format!("0 0 {end_ms} {top}")} preserveAspectRatio="none">
                        <path class="ending" d={area(|point| point.new + point.old + point.terminating)} />
                        <path class="old" d={area(|point| point.new + point.old)} />
                        <path class="new" d={area(|point| point.new)} />
                        <path class="serving" d={steps(course, |point| point.available, end_ms, top)} />
                    </svg>
                }
                { level(0) }{ level(plan.replicas) }
                if let Some(timeout_ms) = plan.timeout_ms {
                    <span class={classes!("plan-mark", (timeout_ms * 3 > end_ms * 2).then_some("late"))} style={left(timeout_ms)}><span>{ t("CI job") }</span></span>
                }
                if let Some(takes_ms) = takes_ms {
                    <span class={classes!("plan-mark", "end", (takes_ms * 3 > end_ms * 2).then_some("late"))} style={left(takes_ms)}><span>{ icon("ok") }{ span(takes_ms) }</span></span>
                }
            </div>
        </div>
    }
}

/// Returns a path through all points, in milliseconds and in Pods below `top`.
fn steps(course: &[Point], height: fn(&Point) -> u32, end_ms: u64, top: u32) -> String {
    let y = |point: &Point| top.saturating_sub(height(point));
    let rest: String = course.iter().map(|point| format!("H{}V{}", point.at_ms.min(end_ms), y(point))).collect();
    format!("M0 {}{rest}H{end_ms}", course.first().map_or(top, y))
}
