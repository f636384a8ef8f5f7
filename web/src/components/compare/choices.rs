//! The choice of runs. Each is tried in a copy first, so that its figures stand beside it before it is chosen.

use super::letter;
use crate::app::{Action, Choice, CompareAction, Group};
use crate::words::{t, tf};
use rollscope_playground::compare::{LETTERS, takes_text};
use rollscope_playground::measure::Measurement;
use rollscope_playground::view::thousands;
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const CHOICES_ID: &str = "choices";

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ChoicesProps {
    pub choices: Rc<Vec<Choice>>,
    /// The number of runs that are chosen.
    pub count: usize,
    pub act: Callback<Action>,
}

#[component]
pub(super) fn Choices(ChoicesProps { choices, count, act }: &ChoicesProps) -> Html {
    let of = |group: Group| choices.iter().filter(move |choice| choice.group == group).map(|choice| item(choice, act));
    let done = act.reform(|_: MouseEvent| Action::Compare(CompareAction::Choose(false)));
    html! {
        <section class="compare-side run-choices" id={CHOICES_ID} tabindex="-1" aria-label={t("Runs to compare")}>
            <p class="note legend-line">{ t("complete after · available · Pods") }</p>
            <div class="list">{ for of(Group::Branches) }</div>
            <div class="list">{ for of(Group::Variations) }</div>
            if of(Group::Releases).next().is_some() {
                <fieldset><legend>{ t("In another release of Kubernetes") }</legend>{ for of(Group::Releases) }</fieldset>
            }
            <div class="done">
                <button type="button" class="btn primary" disabled={*count < 2} onclick={done}>{ tf("Compare {}", &[count.max(&2)]) }</button>
                <span class="note" role="status">{ (*count == LETTERS.len()).then(|| t("Four at most. Take one away to add another.")) }</span>
            </div>
        </section>
    }
}

fn item(choice: &Choice, act: &Callback<Action>) -> Html {
    let index = choice.index;
    let toggle = act.reform(move |_: Event| Action::Compare(CompareAction::Toggle(index)));
    html! {
        <label>
            <input type="checkbox" checked={choice.letter.is_some()} disabled={choice.is_fixed} onchange={toggle} />
            <span class="name">{ &choice.label }{ " " }<span class="note">{ choice.note }</span>{ " " }{ choice.letter.map(letter) }</span>
            if choice.group != Group::Releases {
                <span class="note numbers">{ choice.measured.as_ref().map_or_else(|| "…".into(), figures) }</span>
            }
        </label>
    }
}

/// `0:53 · ≥ 23 · ≤ 28`
fn figures(measured: &Measurement) -> Html {
    let fewest = measured.fewest_available.unwrap_or(measured.lowest_available);
    let takes = takes_text(measured);
    html! {
        <>
            <span class={takes.is_none().then_some("bad")}>{ takes.unwrap_or_else(|| t("never").to_string()) }</span>{ " · ≥ " }
            <span class={(fewest == 0).then_some("bad")}>{ thousands(fewest) }</span>{ " · ≤ " }{ thousands(measured.most_pods) }
        </>
    }
}
