//! The four gauges of a plan: a value on a scale, against its bound.

use rollscope_plan::answer::Gauge;
use rollscope_plan::{Survey, Tally, span};
use yew::prelude::*;

const BINS: u64 = 78;
const HEIGHT: usize = 28;

pub(super) fn draw([time, available, room, progress]: &[Gauge; 4], survey: &Survey, shown: usize) -> Html {
    let replicas = u64::from(survey.plan.replicas);
    let running = html! { <>{ bar(0, replicas.min(room.number), "") }{ bar(replicas, room.number, "more") }</> };
    html! {
        <>
            { gauge(time, histogram(&survey.tallies[shown], time.end), &span(0), &span(time.end * 1_000)) }
            { gauge(available, bar(0, available.number, ""), "0", "") }
            { gauge(room, running, "0", "") }
            { gauge(progress, bar(0, progress.number, ""), &span(0), "") }
        </>
    }
}

/// `first` and `last` stand at the ends of the scale, unless the bound needs their place.
fn gauge(gauge: &Gauge, drawing: Html, first: &str, last: &str) -> Html {
    let bound = gauge.bound.as_ref().map(|bound| (bound, bound.at.min(gauge.end) * 100 / gauge.end));
    let is_free = |percents: std::ops::Range<u64>| bound.is_none_or(|(_, percent)| !percents.contains(&percent));
    html! {
        <div class={classes!("gauge", gauge.is_bad.then_some("broken"))}>
            <p class="gauge-value"><b>{ &gauge.value }</b>{ " " }{ gauge.label }</p>
            <div class="gauge-scale" style={format!("--max:{}", gauge.end)} aria-hidden="true">
                { drawing }
                if let Some((bound, percent)) = bound {
                    <span class={classes!("bound", if bound.is_floor { "floor" } else { "ceiling" })} style={format!("--at:{}", bound.at.min(gauge.end))}></span>
                    <b style={format!("left:{percent}%;translate:-{percent}%")}>{ &bound.text }</b>
                }
                <i>{ if is_free(0..25) { first } else { "" } }</i>
                <i class="last">{ if is_free(70..101) { last } else { "" } }</i>
            </div>
            <p class="gauge-verdict"><b>{ &gauge.verdict }</b>{ " " }<span>{ &gauge.detail }</span></p>
        </div>
    }
}

fn bar(from: u64, to: u64, class: &'static str) -> Html {
    html! {
        if to > from {
            <span class={classes!("gauge-bar", class)} style={format!("--from:{from};--to:{to}")}></span>
        }
    }
}

fn histogram(tally: &Tally, end_seconds: u64) -> Html {
    let mut bins = [0; BINS as usize];
    for (takes_ms, _) in &tally.completed {
        bins[(takes_ms * BINS / (end_seconds * 1_000)).min(BINS - 1) as usize] += 1;
    }
    let fullest = bins.into_iter().max().unwrap_or(1).max(1);
    let column =
        |(bin, runs): (usize, usize)| (runs > 0).then(|| format!("M{bin} {HEIGHT}v-{}h.84V{HEIGHT}z", 2 + runs * (HEIGHT - 4) / fullest));
    let path: String = bins.into_iter().enumerate().filter_map(column).collect();
    html! { <svg viewBox={format!("0 0 {BINS} {HEIGHT}")} preserveAspectRatio="none"><path d={path} /></svg> }
}
