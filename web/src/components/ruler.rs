//! The ruler: available Pods and their minimum, all Pods and their maximum, on one scale.

use crate::words::{language, t};
use rollscope_figure::bars::{Bar, BarKind, available_bars, pod_bars};
use rollscope_figure::scale::{Label, Scale, Side};
use rollscope_figure::verdict::verdict;
use rollscope_playground::view::{Bound, DeploymentView, thousands};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RulerProps {
    pub deployment: DeploymentView,
    pub scale: Scale,
    /// The width of the axis, in pixels.
    pub track: f64,
    /// The Deployment comes without its limits, because a lesson asks for them.
    #[prop_or_default]
    pub hides_limits: bool,
}

#[component]
pub(crate) fn Ruler(RulerProps { deployment, scale, track, hides_limits }: &RulerProps) -> Html {
    let max = format!("--max:{}", scale.max);
    let is_long = deployment.available.max(deployment.pods) >= 1_000;
    let labels = scale.labels(deployment, *track, |text| text.len() as f64 * 7.0);
    let pods = if deployment.pods == 1 { t("Pod") } else { t("Pods") };
    html! {
        <section class={classes!("ruler", is_long.then_some("long"))} style={max} aria-label={t("The two limits")}>
            <div class="count-label"><b>{ thousands(deployment.available) }</b>{ " " }<span>{ t("available") }</span></div>
            <div class="track" aria-hidden="true">
                <span class="base"></span>
                { for available_bars(deployment).iter().map(draw_bar) }
                { bound(deployment.floor.as_ref(), "floor") }
            </div>
            { if *hides_limits { hidden(t("Minimum: hidden")) } else { draw_verdict(deployment, true) } }
            <div class="count-label"><b>{ thousands(deployment.pods) }</b>{ " " }<span>{ pods }</span></div>
            <div class="track" aria-hidden="true">
                <span class="base"></span>
                { for pod_bars(deployment).iter().map(draw_bar) }
                { bound(deployment.ceiling.as_ref(), "ceiling") }
            </div>
            { if *hides_limits { hidden(t("Maximum: hidden")) } else { draw_verdict(deployment, false) } }
            <div class={classes!("axis", (scale.max <= 60).then_some("fine"))} aria-hidden="true">{ for labels.iter().map(draw_label) }</div>
        </section>
    }
}

fn draw_bar(bar: &Bar<'_>) -> Html {
    let label = if bar.kind == BarKind::Available { bar.replica_set.tag.as_str() } else { "" };
    let class = bar_class(bar.kind, bar.replica_set.hue);
    html! { <span {class} style={format!("--from:{};--n:{}", bar.from, bar.count)}>{ label }</span> }
}

pub(super) fn bar_class(kind: BarKind, hue: u8) -> Classes {
    let kind = match kind {
        BarKind::Available => None,
        BarKind::Ready => Some("half"),
        BarKind::Hollow => Some("hollow"),
        BarKind::Trouble => Some("trouble"),
        BarKind::Terminating => Some("leaving"),
    };
    classes!("ruler-bar", format!("hue-{hue}"), kind)
}

fn bound(bound: Option<&Bound>, side: &'static str) -> Html {
    let Some(bound) = bound else { return Html::default() };
    let class = classes!("bound", side, bound.crossed.then_some("crossed"));
    html! { <span {class} style={format!("--at:{}", bound.at)}></span> }
}

/// Compares a count with its bound, and shows how the bound is computed.
fn draw_verdict(deployment: &DeploymentView, is_floor: bool) -> Html {
    let bound = if is_floor { &deployment.floor } else { &deployment.ceiling };
    let (words, sum) = verdict(deployment, is_floor, language());
    html! {
        <p class={classes!("verdict", bound.as_ref().is_some_and(|bound| bound.crossed).then_some("bad"))}>
            if !words.is_empty() {
                <b>{ words }</b>{ " " }
            }
            <span>{ sum }</span>
        </p>
    }
}

fn hidden(name: &'static str) -> Html {
    html! { <p class="verdict"><b>{ name }</b>{ " " }<span>{ t("until you bet") }</span></p> }
}

fn draw_label(label: &Label) -> Html {
    let side = match label.side {
        Side::Below => None,
        Side::Before => Some("before"),
        Side::After => Some("after"),
    };
    let class = classes!(label.is_mark.then_some("mark"), side);
    html! { <span {class} style={format!("--at:{}", label.at)}>{ thousands(label.at) }</span> }
}
