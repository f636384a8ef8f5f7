//! The right column of the planner: the lines to change, the sums behind the answer, failures, and assumptions.

use super::on_click;
use crate::app::{Action, PlanAnswer, PlannerAction};
use crate::components::icon::icon;
use crate::words::{language, t, tf};
use rollscope_plan::answer::{Change, Ledger, Line, advice, ledgers};
use rollscope_plan::{Diagnosis, Remedy, Survey, WhatIf};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct AdviceProps {
    pub answer: PlanAnswer,
    pub copied: Option<bool>,
    pub act: Callback<Action>,
}

#[component]
pub(super) fn Advice(AdviceProps { answer, copied, act }: &AdviceProps) -> Html {
    let Some(survey) = answer.survey.as_ref().filter(|survey| survey.plan.replicas > 0) else {
        return html! { <div class="plan-advice"></div> };
    };
    let what_ifs = answer.what_ifs.as_ref().filter(|(strategy, all)| *strategy == answer.shown && !all.is_empty());
    html! {
        <section class="plan-advice" aria-label={t("What to change")} tabindex="0">
            { change(survey, *copied, act) }
            { for ledgers(survey, answer.shown, language()).into_iter().map(ledger) }
            if let Some((_, all)) = what_ifs {
                <div><h3>{ t("What if") }</h3><ul>{ for all.iter().map(|one| what_if(one, act)) }</ul></div>
            }
            if !survey.plan.assumptions.is_empty() {
                <div><h3>{ t("Assumed") }</h3><ul>{ for survey.plan.assumptions.iter().map(|text| html! { <li>{ text }</li> }) }</ul></div>
            }
        </section>
    }
}

fn change(survey: &Survey, copied: Option<bool>, act: &Callback<Action>) -> Html {
    if survey.runs() == 0 {
        return html! { <div><h3 class="plan-verdict">{ t("Planning …") }</h3></div> };
    }
    let advice = advice(survey, language());
    let line = |Line { change, text }: &Line| {
        let text = format!("{} {text}\n", change.sign());
        match change {
            Change::Kept => html! { { text } },
            Change::Removed => html! { <del>{ text }</del> },
            Change::Added => html! { <ins>{ text }</ins> },
        }
    };
    let copy = match copied {
        None => t("Copy the lines"),
        Some(true) => t("Copied"),
        Some(false) => t("Not copied: select the lines"),
    };
    html! {
        <div>
            <h3 class="plan-verdict">{ &advice.title }</h3>
            { for advice.details.iter().map(|text| html! { <p>{ text }</p> }) }
            if !advice.lines.is_empty() {
                <pre class="plan-lines">{ for advice.lines.iter().map(line) }</pre>
            }
            if let Some(strategy) = advice.strategy {
                <div class="buttons">
                    <button type="button" class="btn primary" onclick={on_click(act, PlannerAction::Play(strategy))}>{ icon("play") }{ t("Play it") }</button>
                    if !advice.lines.is_empty() {
                        <button type="button" class="btn" aria-live="polite" onclick={on_click(act, PlannerAction::CopyLines)}>{ copy }</button>
                    }
                </div>
            }
        </div>
    }
}

fn ledger(Ledger { title, rows, note }: Ledger) -> Html {
    let last = rows.len().saturating_sub(1);
    let rows = rows.into_iter().enumerate().map(|(index, row)| {
        html! {
            <tr class={classes!((index == last).then_some("sum"))}>
                <th scope="row">{ row.label }</th><td class="calculation">{ row.sum }</td><td class="result">{ row.result }</td>
            </tr>
        }
    });
    html! {
        <div>
            <h3>{ title }</h3>
            <table class="ledger"><tbody>{ for rows }</tbody></table>
            if let Some(note) = note {
                <p class="note">{ note }</p>
            }
        </div>
    }
}

fn what_if(WhatIf { title, text, link, .. }: &WhatIf, act: &Callback<Action>) -> Html {
    html! {
        <li class="plan-failure">
            <p><b>{ title }</b>{ text }</p>
            <button type="button" class="btn quiet icon" aria-label={tf("Play: {}", &[title])} title={t("Play this run")} onclick={on_click(act, PlannerAction::Replay(link.clone()))}>{ icon("play") }</button>
        </li>
    }
}

/// Takes the place of the gauges of a stuck strategy: the scheduler's words, and the changes that help.
pub(super) fn way_out(survey: &Survey, shown: usize, diagnosis: Option<&Diagnosis>, act: &Callback<Action>) -> Html {
    let remedy = |Remedy { label, command }: &Remedy| {
        html! { <><p>{ tf("Completes in a copy: {}", &[label]) }</p>{ for command.iter().map(|line| html! { <pre class="plan-lines">{ line }</pre> }) }</> }
    };
    html! {
        <div class="plan-stuck">
            if let Some(message) = diagnosis.and_then(|diagnosis| diagnosis.scheduler_message.as_ref()) {
                <pre class="plan-lines">{ message }</pre>
            }
            { for diagnosis.iter().filter(|_| survey.fastest().is_none()).flat_map(|diagnosis| &diagnosis.remedies).map(remedy) }
            <div class="buttons">
                if let Some(best) = survey.best() {
                    <button type="button" class="btn" onclick={on_click(act, PlannerAction::Show(best))}>{ tf("Try {}", &[&survey.plan.map.strategies[best].name(language())]) }</button>
                }
                <button type="button" class="btn quiet" onclick={on_click(act, PlannerAction::Play(shown))}>{ icon("play") }{ t("Play this run") }</button>
            </div>
        </div>
    }
}
