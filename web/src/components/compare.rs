//! Compare: the runs below each other, their table or the choice of runs beside them, and one time for all.

mod choices;
mod runs;
mod table;

use super::icon::icon;
use super::time::{play_button, step_buttons};
use crate::app::{Action, CompareAction, CompareView, TimeAction};
use crate::browser::dom::input_value;
use crate::browser::room::STAGE_ID;
use crate::words::{language, t, tf};
pub(crate) use choices::CHOICES_ID;
use choices::Choices;
use rollscope_playground::compare::{Comparison, LETTERS};
use rollscope_playground::view::{SimTime, clock};
use runs::Runs;
use std::rc::Rc;
use table::Table;
use yew::prelude::*;

pub(crate) const CHOOSE_ID: &str = "choose-runs";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CompareProps {
    pub view: CompareView,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn Compare(CompareProps { view, act }: &CompareProps) -> Html {
    let shown = view.shown.as_ref().and_then(|shown| shown.as_ref().ok());
    html! {
        <main class="compare" id={STAGE_ID} tabindex="-1" aria-label={t("Comparison")} aria-busy={view.is_outdated.to_string()}>
            { head(view, shown.map(|shown| shown.0.as_ref()), act) }
            if let Some(choices) = &view.choices {
                <Choices choices={choices.clone()} count={view.count} act={act.clone()} />
            } else if let Some(shown) = shown {
                <Table shown={shown.clone()} now={clock(view.now)} act={act.clone()} />
            }
            { match &view.shown {
                None => html! { <p class="runs waiting" role="status">{ t("Playing the runs …") }</p> },
                Some(Err(reason)) => html! { <p class="runs waiting bad" role="alert">{ reason }</p> },
                Some(Ok(shown)) => html! { <><Runs shown={shown.clone()} now={view.now} />{ time(view, &shown.0, act) }</> },
            } }
        </main>
    }
}

fn head(view: &CompareView, comparison: Option<&Comparison>, act: &Callback<Action>) -> Html {
    let is_choosing = view.choices.is_some();
    let close = act.reform(|_: MouseEvent| Action::Compare(CompareAction::Close));
    let choose = act.reform(move |_: MouseEvent| Action::Compare(CompareAction::Choose(!is_choosing)));
    let note = |comparison: &Comparison| match comparison.runs.len() {
        _ if view.is_outdated => t("Playing the runs …").to_string(),
        1 => t("Comparing needs two. Let a line differ, or go back and start a branch with F.").to_string(),
        _ => tf("from {} on; only these lines differ", &[&clock(comparison.from())]),
    };
    html! {
        <div class="compare-head">
            <button type="button" class="btn quiet" onclick={close}>{ icon("left") }{ t("Back") }<kbd>{ "Esc" }</kbd></button>
            <h2>{ comparison.map_or_else(|| t("Comparison").to_string(), |comparison| comparison.heading(language())) }</h2>
            <span class="note">{ comparison.map(note) }</span>
            <span class="spacer"></span>
            <button type="button" class="btn" id={CHOOSE_ID} aria-expanded={is_choosing.to_string()} onclick={choose}>
                { if view.count < LETTERS.len() { t("Add a variation") } else { t("Change the runs") } }
            </button>
        </div>
    }
}

fn time(view: &CompareView, comparison: &Rc<Comparison>, act: &Callback<Action>) -> Html {
    let (now, place, own) = (clock(view.now), comparison.axis.place(view.now.millis()), comparison.clone());
    let scrub =
        act.reform(move |event: InputEvent| Action::Time(TimeAction::Seek(own.axis.time_at(input_value(&event).parse().unwrap_or(0.0)))));
    let [is_at_start, is_at_end] = [SimTime::START, SimTime::NEVER].map(|time| comparison.within(time) == view.now);
    html! {
        <div class="compare-time" role="group" aria-label={t("Time, for all runs")}>
            { play_button(view.is_playing, view.choices.is_none(), act) }
            <b role="timer" aria-label={tf("Virtual time {}", &[&now])}>{ &now }</b>
            { step_buttons([is_at_start, is_at_end, is_at_end], act) }
            <input type="range" min="0" max="100" step="0.1" value={format!("{place:.1}")} aria-label={t("Time")} aria-valuetext={now} oninput={scrub} />
        </div>
    }
}

fn letter(letter: &'static str) -> Html {
    html! { <span class="letter">{ letter }</span> }
}
