//! The figures of a comparison, and how each run does against the first.

use super::letter;
use crate::app::{Action, CompareAction, Shared};
use crate::words::{language, t, tf};
use rollscope_playground::compare::{Cell, Comparison, Phrase, Row, Run};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct TableProps {
    pub shown: Shared,
    /// The time at which a run opens.
    pub now: String,
    pub act: Callback<Action>,
}

#[component]
pub(super) fn Table(TableProps { shown, now, act }: &TableProps) -> Html {
    let comparison = &shown.0;
    let remarks = use_memo(shown.clone(), |shown| remarks(&shown.0));
    let row = |row: &Row| html! { <tr><th scope="row">{ row.label }</th>{ for row.cells.iter().map(cell) }</tr> };
    let open = |(index, run): (usize, &Run)| {
        let label = tf("Open {} in the playground at {}", &[&run.letter, now]);
        let press = act.reform(move |_: MouseEvent| Action::Compare(CompareAction::OpenRun(index)));
        html! { <td><button type="button" class="btn" title={format!("{label}  {}", index + 1)} aria-label={label} onclick={press}>{ run.letter }</button></td> }
    };
    html! {
        <div class="compare-side figures">
            <table>
                <caption class="sr">{ t("The figures of each run") }</caption>
                <thead><tr><td></td>{ for comparison.runs.iter().map(|run| html! { <th scope="col">{ letter(run.letter) }</th> }) }</tr></thead>
                <tbody>
                    { for comparison.rows(language()).iter().map(row) }
                    <tr class="open"><th scope="row">{ t("Open") }</th>{ for comparison.runs.iter().enumerate().map(open) }</tr>
                </tbody>
            </table>
            <div class="remarks">{ (*remarks).clone() }</div>
        </div>
    }
}

fn cell(cell: &Cell) -> Html {
    html! {
        <td>
            <span class={classes!("amount", cell.is_best.then_some("best"), cell.is_bad.then_some("bad"))}>{ &cell.text }</span>
            if cell.is_best {
                <span class="sr">{ t(", ") }{ t("the best") }</span>
            }
            if let Some(note) = &cell.note {
                { " " }<span class="note">{ note }</span>
            }
        </td>
    }
}

fn remarks(comparison: &Comparison) -> Html {
    let phrase = |phrase: &Phrase| {
        if phrase.is_bad {
            html! { <b class="bad">{ &phrase.text }</b> }
        } else {
            Html::from(&phrase.text)
        }
    };
    let sentence =
        |(name, phrases): &(&'static str, Vec<Phrase>)| html! { <li>{ letter(name) }<span>{ for phrases.iter().map(phrase) }</span></li> };
    let troubles = comparison.runs.iter().flat_map(|run| run.troubles(language(), false));
    html! {
        <>
            if comparison.runs.len() > 1 {
                <p class="note">{ t("Underlined: the best of its row. Room counts the Pods that are leaving.") }</p>
                <h3>{ t("Against A") }</h3>
                <ul>{ for comparison.against(language()).iter().map(sentence) }</ul>
            }
            { for troubles.map(|text| html! { <p class="bad">{ text }</p> }) }
            { for comparison.left_out(language()).into_iter().map(|text| html! { <p class="note">{ text }</p> }) }
        </>
    }
}
