//! The map of maxSurge by maxUnavailable. Arrow keys go from cell to cell, and Enter plays one.

use super::on_click;
use crate::app::{Action, PlannerAction};
use crate::browser::dom;
use crate::words::{language, t, tf};
use rollscope_plan::answer::{breaches_text, cell_text};
use rollscope_plan::{Bound, Map, Survey};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct StrategyMapProps {
    pub survey: Rc<Survey>,
    pub shown: usize,
    pub act: Callback<Action>,
}

#[component]
pub(super) fn StrategyMap(props: &StrategyMapProps) -> Html {
    let StrategyMapProps { survey, shown, act } = props;
    let (map, fastest) = (&survey.plan.map, survey.fastest());
    let written = map.strategies[Map::WRITTEN].pods();
    let label = |bound: &Bound, own: Option<u32>| html! { <span class={classes!("side", (own == Some(bound.pods)).then_some("own"))} aria-hidden="true">{ &bound.text }</span> };
    let row = |(row, surge): (usize, &Bound)| {
        let cells = (0..map.unavailables.len()).map(|column| cell(row, column, fastest, props));
        html! { <>{ label(surge, written.map(|(surge, _)| surge)) }{ for cells }</> }
    };
    html! {
        if !map.surges.is_empty() {
            <div class="plan-head">
                <h3>{ t("Pick a strategy") }</h3>
                <span class="note">{ t("Time to complete. Hatched: a limit forbids it. Filled: the fastest that fits. Framed: shown above.") }</span>
                if written.is_none() {
                    <button type="button" class="btn" aria-pressed={(*shown == Map::WRITTEN).to_string()} onclick={on_click(act, PlannerAction::Show(Map::WRITTEN))}>
                        { tf("As written: {}", &[&"Recreate"]) }
                    </button>
                }
            </div>
            <div class="plan-map">
                <span class="note rows" aria-hidden="true">{ "maxSurge" }</span>
                <div role="radiogroup" aria-label={t("Pick a strategy")} style={format!("--columns:{}", map.unavailables.len())}>
                    <span></span>
                    { for map.unavailables.iter().map(|bound| label(bound, written.map(|(_, unavailable)| unavailable))) }
                    { for map.surges.iter().enumerate().map(row) }
                </div>
                <span class="note columns" aria-hidden="true">{ "maxUnavailable" }</span>
            </div>
        }
    }
}

fn cell_id(strategy: usize) -> String {
    format!("strategy-{strategy}")
}

fn cell(row: usize, column: usize, fastest: Option<usize>, StrategyMapProps { survey, shown, act }: &StrategyMapProps) -> Html {
    let map = &survey.plan.map;
    let Some(strategy) = map.cell(row, column) else {
        return html! { <span class="strategy forbidden" title={t("Both must not be 0")} aria-hidden="true"><span>{ "–" }</span></span> };
    };
    let beside = |rows: isize, columns: isize| Some((row.checked_add_signed(rows)?, column.checked_add_signed(columns)?));
    let is_outside = |(row, column): (usize, usize)| row >= map.surges.len() || column >= map.unavailables.len();
    // Up, right, down and left, as in CSS.
    let places = [(-1, 0), (0, 1), (1, 0), (0, -1)].map(|(rows, columns)| beside(rows, columns).filter(|place| !is_outside(*place)));
    let neighbours = places.map(|place| place.and_then(|(row, column)| map.cell(row, column)));
    let is_limit =
        |side: usize| survey.fits(strategy) && places[side].is_some() && !neighbours[side].is_some_and(|other| survey.fits(other));
    let borders = [0, 1, 2, 3].map(|side| if is_limit(side) { "2px" } else { "0" }).join(" ");
    let (text, breaches) = (cell_text(survey, strategy, language()), breaches_text(survey, strategy, language()));
    let verdict = if fastest == Some(strategy) { t("the fastest that fits") } else { &breaches };
    let spoken: Vec<&str> = [&text, verdict].into_iter().filter(|part| !part.is_empty()).collect();
    let keys = act.clone();
    let on_key = move |event: KeyboardEvent| {
        let side = ["ArrowUp", "ArrowRight", "ArrowDown", "ArrowLeft"].iter().position(|key| *key == event.key());
        if side.is_some() || event.key() == "Enter" {
            event.prevent_default();
        }
        match side.map(|side| neighbours[side]) {
            Some(Some(next)) => {
                dom::focus(&cell_id(next));
                keys.emit(Action::Planner(PlannerAction::Show(next)));
            }
            None if event.key() == "Enter" => keys.emit(Action::Planner(PlannerAction::Play(strategy))),
            Some(None) | None => {}
        }
    };
    let classes = classes!("strategy", (!breaches.is_empty()).then_some("forbidden"), (fastest == Some(strategy)).then_some("fastest"));
    html! {
        <label class={classes} style={format!("border-width:{borders}")} title={verdict.to_string()}>
            <input type="radio" name="strategy" id={cell_id(strategy)} checked={strategy == *shown}
                aria-label={format!("{}: {}", map.strategies[strategy].name(language()), language().list(&spoken))}
                onchange={act.reform(move |_: Event| Action::Planner(PlannerAction::Show(strategy)))} onkeydown={on_key} />
            <span>{ &text }</span>
        </label>
    }
}
