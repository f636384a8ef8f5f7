//! The time panel: clock, controls, speed, branches and forecast.

use super::assumptions::Assumptions;
use super::branches::Branches;
use super::icon::icon;
use super::next_line::Visit;
use super::why::sentence;
use crate::app::{Action, FASTEST, ManifestAction, NextStep, SLOWEST, TimeAction};
use crate::browser::dom::{input_value, selected_value};
use crate::engine::page::Clock;
use crate::engine::page::basis::Basis;
use crate::engine::page::forecast::{Outlook, PlannedStep};
use crate::engine::page::timeline::{BranchView, TimelineView};
use crate::words::{language, t, tf};
use rollscope_playground::branch::HORIZON;
use rollscope_playground::forecast::Forecast;
use rollscope_playground::requests::Losses;
use rollscope_playground::view::{Bound, DeploymentView, SimTime, Snapshot, clock, thousands};
use rollscope_words::key;
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const PLAY_ID: &str = "play";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TimeProps {
    pub snapshot: Rc<Snapshot>,
    /// The index of the Deployment that is shown.
    pub deployment: usize,
    /// A short message, which phones show here.
    pub status: Option<AttrValue>,
    pub clock: Clock,
    pub timeline: Rc<TimelineView>,
    /// True before the first command.
    pub is_empty: bool,
    pub is_playing: bool,
    /// As a power of two.
    pub speed: i32,
    pub branches: Rc<Vec<BranchView>>,
    pub outlook: Outlook,
    pub basis: Rc<Basis>,
    pub next_step: NextStep,
    /// On phones, the name of Apply while it is the next step: the manifest may be out of sight.
    pub apply: Option<String>,
    pub visit: Visit,
    pub act: Callback<Action>,
}

/// `4×`, `¼×`, `max`.
fn speed_label(power: i32) -> String {
    match power {
        -2 => "¼×".to_string(),
        -1 => "½×".to_string(),
        FASTEST => t("max").to_string(),
        power => format!("{}×", 1_u32 << power.clamp(0, 10)),
    }
}

#[component]
pub(crate) fn Time(props: &TimeProps) -> Html {
    let Clock { now_millis, actions, known_actions, .. } = props.clock;
    let now = clock(SimTime::from_millis(now_millis));
    let timeline = props.timeline.clone();
    let scrub = props
        .act
        .reform(move |event: InputEvent| Action::Time(TimeAction::Seek(timeline.axis.time_at(input_value(&event).parse().unwrap_or(0.0)))));
    html! {
        <section class="panel time" aria-label={t("Time")}>
            if !props.visit.is_untouched {
                { one_line(props) }
            }
            <div class="clock">
                if !props.visit.has_play {
                    { play_button(props.is_playing, props.next_step == NextStep::Play, &props.act) }
                }
                <b role="timer" aria-label={tf("Virtual time {}", &[&now])}>{ &now }</b>
                if !props.visit.is_untouched {
                    <span class="note count">{ tf("action {} of {}", &[&actions, &known_actions]) }</span>
                }
                <span class="phone-counts">{ props.snapshot.deployments.get(props.deployment).map(counts) }</span>
                <Branches branches={props.branches.clone()} act={props.act.clone()} />
                if let Some(name) = &props.apply {
                    <button type="button" class="btn apply primary" onclick={props.act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::Apply))}>{ name }</button>
                }
            </div>
            if !props.visit.is_untouched {
                <div class="transport">
                    { steps(props) }
                    <Speed speed={props.speed} act={props.act.clone()} />
                </div>
            }
            <div class="outlook">
                <p class="forecast">{ describe_outlook(&props.outlook) }</p>
                <Assumptions basis={props.basis.clone()} id="assumptions" act={props.act.clone()} />
            </div>
            <label class="scrub"><span class="sr">{ t("Time") }</span>
                <input type="range" min="0" max="100" step="0.1" value={format!("{:.1}", props.timeline.axis.place(now_millis))} aria-valuetext={now} oninput={scrub} />
            </label>
        </section>
    }
}

/// The one button that lets time run. It is under the stage's heading on a first visit, and otherwise beside the clock.
pub(crate) fn play_button(is_playing: bool, is_primary: bool, act: &Callback<Action>) -> Html {
    let (name, glyph) = if is_playing { (t("Pause"), "pause") } else { (t("Play"), "play") };
    let press = act.reform(|_: MouseEvent| Action::Time(TimeAction::PlayPause));
    html! {
        <button type="button" id={PLAY_ID} class={classes!("btn", "play", is_primary.then_some("primary"))} title={format!("{name}  {}", t("Space"))} onclick={press}>
            { icon(glyph) }{ name }
        </button>
    }
}

fn steps(props: &TimeProps) -> Html {
    let Clock { is_at_start, is_at_end, .. } = props.clock;
    step_buttons([is_at_start, false, is_at_end].map(|is_disabled| is_disabled || props.is_empty), &props.act)
}

/// The arguments disable the buttons that go back, those that go on, and the one that goes to the end.
pub(super) fn step_buttons([is_at_start, has_no_next, is_at_end]: [bool; 3], act: &Callback<Action>) -> Html {
    let button = |name: &'static str, glyph: &'static str, key: &'static str, is_disabled: bool, action: TimeAction| {
        let act = act.clone();
        let press = Callback::from(move |_: MouseEvent| {
            if !is_disabled {
                act.emit(Action::Time(action.clone()));
            }
        });
        // A disabled button would lose the focus, so this one only looks disabled.
        html! {
            <button type="button" class="btn" aria-label={t(name)} title={format!("{}  {key}", t(name))} aria-disabled={is_disabled.then_some("true")} onclick={press}>{ icon(glyph) }</button>
        }
    };
    html! {
        <div class="steps" role="group" aria-label={t("Steps")}>
            { button(key("To the start"), "home", "Home", is_at_start, TimeAction::ToStart) }
            { button(key("Previous event"), "prev", "←", is_at_start, TimeAction::PreviousEvent) }
            { button(key("One action back"), "back", ",", is_at_start, TimeAction::StepBack) }
            { button(key("One action forward"), "step", ".", has_no_next, TimeAction::StepForward) }
            { button(key("Next event"), "next", "→", has_no_next, TimeAction::NextEvent) }
            { button(key("To the end of the forecast"), "end", "End", is_at_end, TimeAction::ToEnd) }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SpeedProps {
    /// As a power of two.
    pub speed: i32,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn Speed(SpeedProps { speed, act }: &SpeedProps) -> Html {
    let choose = act.reform(|event: Event| Action::Time(TimeAction::SetSpeed(selected_value(&event).parse().unwrap_or(0))));
    let option = |power: i32| html! { <option value={power.to_string()} selected={power == *speed}>{ speed_label(power) }</option> };
    html! { <select class="speed" aria-label={t("Speed")} title={t("Speed")} onchange={choose}>{ for (SLOWEST..=FASTEST).map(option) }</select> }
}

/// Describes what will happen if the user changes nothing.
pub(crate) fn describe_outlook(outlook: &Outlook) -> Html {
    let (forecast, is_at_rest, cut_at, next_steps, requests, autoscaled) = match outlook {
        Outlook::NoDeployment => return Html::default(),
        Outlook::Computing => return html! { { t("Looking ahead…") } },
        Outlook::Known { forecast, is_at_rest, is_cut_short, next_steps, requests, autoscaled } => {
            (forecast, *is_at_rest, forecast.known_until.filter(|_| *is_cut_short), next_steps, requests, autoscaled)
        }
    };
    let what = if is_at_rest {
        html! { { t("it stays like this") } }
    } else {
        describe_forecast(forecast, next_steps.get(1), cut_at)
    };
    let step = next_steps.first().map(|step| tf("{} at {}, then ", &[&step.name, &clock(step.at)]));
    let autoscaled = autoscaled.map(|(at, replicas)| [t(", "), &tf("autoscaled to {} at {}", &[&replicas, &clock(at)])].concat());
    let requests =
        requests.as_ref().filter(|all| !is_at_rest || all.lasting.is_some()).map(|all| html! { <>{ t(", ") }{ describe_losses(all) }</> });
    html! { <><b>{ t("If you change nothing:") }</b>{ t(" ") }{ step }{ what }{ autoscaled }{ requests }{ t(".") }</> }
}

pub(super) fn describe_losses(all: &Losses) -> Html {
    let text = all.describe(language());
    if all.lasting.is_none() && all.losses.is_empty() {
        html! { text }
    } else {
        html! { <b class="bad">{ text }</b> }
    }
}

/// `complete at 2:12, never below 23 available`. The forecast ends at `later_step` or at `cut_at`, whichever comes first.
fn describe_forecast(forecast: &Forecast, later_step: Option<&PlannedStep>, cut_at: Option<SimTime>) -> Html {
    let cut_at = cut_at.filter(|at| later_step.is_none_or(|step| *at < step.at));
    let end = match (forecast.complete_at, later_step) {
        (None, _) if let Some(at) = cut_at => tf("still under way at {}, where the forecast ends", &[&clock(at)]),
        (Some(_), _) if forecast.is_complete => t("it stays complete").to_string(),
        (Some(at), _) if forecast.is_recovery => tf("all Pods available again at {}", &[&clock(at)]),
        (Some(at), _) => tf("complete at {}", &[&clock(at)]),
        (None, Some(step)) => tf("still under way when {} follows at {}", &[&step.name, &clock(step.at)]),
        (None, None) if forecast.is_recovery => t("some Pods are never replaced").to_string(),
        (None, None) if forecast.known_until.is_none() => t("it never completes by itself").to_string(),
        (None, None) => tf("not complete within {} h", &[&(HORIZON.as_secs() / 3_600)]),
    };
    let missing = thousands(forecast.below_floor);
    let least = match forecast.below_at {
        Some(at) => html! { <b class="bad">{ tf("{} below the minimum at {}", &[&missing, &clock(at)]) }</b> },
        None if forecast.below_floor > 0 => html! { <b class="bad">{ tf("{} below the minimum now", &[&missing]) }</b> },
        None => html! { { available(forecast) } },
    };
    html! { <>{ end }{ t(", ") }{ least }</> }
}

/// The lowest number of available Pods. If the first Pods are still starting, it counts from the time when they are available.
fn available(forecast: &Forecast) -> String {
    match (forecast.least_available, forecast.up_at) {
        (None, _) => tf("at most {} available", &[&thousands(forecast.most_available)]),
        (Some(0), None) => t("at times none available").to_string(),
        (Some(least), None) => tf("never below {} available", &[&thousands(least)]),
        (Some(least), Some((at, up))) if least == up => tf("{0} available from {1} on", &[&thousands(up), &clock(at)]),
        (Some(least), Some((at, up))) => {
            tf("{0} available at {1}, later never below {2}", &[&thousands(up), &clock(at), &thousands(least)])
        }
    }
}

/// On phones: the status message, or else the last controller action.
fn one_line(props: &TimeProps) -> Html {
    if let Some(status) = &props.status {
        return html! { <p class="one-line has-status">{ status }</p> };
    }
    html! { <p class="one-line">{ props.snapshot.why.as_ref().map(|why| sentence(&why.headline)) }</p> }
}

/// On phones: `23 available (min 23) · 28 Pods (max 28)`.
fn counts(deployment: &DeploymentView) -> Html {
    let bound =
        |bound: &Option<Bound>, english: &'static str| bound.as_ref().map(|bound| tf(" ({})", &[&tf(english, &[&thousands(bound.at)])]));
    html! {
        <>
            <b>{ thousands(deployment.available) }</b>{ " " }{ t("available") }{ bound(&deployment.floor, key("min {}")) }{ " · " }
            <b>{ thousands(deployment.pods) }</b>{ " " }{ t("Pods") }{ bound(&deployment.ceiling, key("max {}")) }
        </>
    }
}
