//! The dials of the planner. Each can be dragged or typed in; an empty one shows what is assumed.

use super::on_click;
use crate::app::{Action, Dial, PlannerAction, PlannerLook, Slider};
use crate::browser::dom::input_value;
use crate::components::icon::icon;
use crate::words::t;
use rollscope_plan::{Given, Plan};
use yew::prelude::*;

/// The steps that an arrow key makes together with Shift.
const LARGE_STEP: u32 = 10;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct DialsProps {
    pub given: Given,
    pub plan: Option<Plan>,
    pub look: PlannerLook,
    pub act: Callback<Action>,
}

#[component]
pub(super) fn Dials(props: &DialsProps) -> Html {
    let summary: Vec<String> = [Dial::Ready, Dial::Free, Dial::Timeout].iter().filter_map(|dial| dial.text(&props.given)).collect();
    html! {
        <section class="panel plan-dials" aria-label={t("What you know")}>
            <div class="head">
                <h3>{ t("What you know") }</h3>
                <span class="note">{ t("Drag, or type.") }</span>
                <button type="button" class="btn quiet" aria-expanded={props.look.shows_dials.to_string()} onclick={on_click(&props.act, PlannerAction::ToggleDials)}>
                    <span>{ if summary.is_empty() { t("Set").to_string() } else { summary.join(" · ") } }</span>{ icon("down") }
                </button>
            </div>
            { for Dial::ALL.map(|dial| draw_dial(dial, props)) }
        </section>
    }
}

fn draw_dial(dial: Dial, DialsProps { given, plan, look, act }: &DialsProps) -> Html {
    let typed = look.typed.as_ref().filter(|(other, ..)| *other == dial);
    let (text, error) = (dial.text(given), typed.and_then(|(_, _, error)| error.clone()));
    let placeholder = plan.as_ref().map(|plan| dial.placeholder(plan)).unwrap_or_default();
    let spoken = text.clone().unwrap_or_else(|| placeholder.clone());
    let (id, error_id) = (format!("dial-{}", dial as usize), format!("dial-error-{}", dial as usize));
    let sliders = dial.sliders(given, plan.as_ref()).into_iter().enumerate();
    html! {
        <div class={classes!("plan-dial", text.is_none().then_some("unset"))}>
            <label for={id.clone()}>{ dial.label() }</label>
            <input type="text" {id} {placeholder} autocomplete="off" spellcheck="false" autocapitalize="off"
                value={typed.map(|(_, typed, _)| typed.clone()).or(text).unwrap_or_default()}
                aria-invalid={error.is_some().to_string()} aria-describedby={error.is_some().then(|| error_id.clone())}
                oninput={act.reform(move |event: InputEvent| Action::Planner(PlannerAction::Type(dial, input_value(&event))))}
                onblur={act.reform(|_: FocusEvent| Action::Planner(PlannerAction::LeaveField))} />
            <span class="plan-of">{ plan.as_ref().filter(|_| dial == Dial::Needed).map(|plan| format!("/ {}", plan.replicas)) }</span>
            <span class="handles">{ for sliders.map(|(handle, slider)| draw_slider(dial, handle, slider, &spoken, act)) }</span>
            if let Some(error) = error {
                <p class="note bad" id={error_id}>{ error }</p>
            } else if dial == Dial::Free {
                <p class="note source">{ t("allocatable − requests, in kubectl describe nodes") }</p>
            }
        </div>
    }
}

fn draw_slider(
    dial: Dial,
    handle: usize,
    Slider { label, value, range: (least, most), step }: Slider,
    spoken: &str,
    act: &Callback<Action>,
) -> Html {
    let drag = act.reform(move |value: u32| Action::Planner(PlannerAction::Drag(dial, handle, value.clamp(least, most))));
    let on_input = drag.reform(move |event: InputEvent| input_value(&event).parse().unwrap_or(value));
    let on_key = move |event: KeyboardEvent| {
        let moved = match event.key().as_str() {
            "ArrowRight" | "ArrowUp" if event.shift_key() => value + LARGE_STEP * step,
            "ArrowLeft" | "ArrowDown" if event.shift_key() => value.saturating_sub(LARGE_STEP * step),
            _ => return,
        };
        event.prevent_default();
        drag.emit(moved);
    };
    html! {
        <input type="range" aria-label={label} aria-valuetext={spoken.to_string()} min={least.to_string()} max={most.to_string()} step={step.to_string()}
            value={value.to_string()} oninput={on_input} onkeydown={on_key} />
    }
}
