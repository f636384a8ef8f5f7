//! The legend, which also counts the Pods in each state. A click on a state marks its Pods.

use super::cell::sample;
use super::icon::icon;
use crate::app::{Action, DisplayAction};
use crate::words::{language, t};
use rollscope_figure::glyphs::{self, LEGEND};
use rollscope_playground::view::{DeploymentView, PodState, thousands};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LegendProps {
    /// The number of Pods in each state, in the legend's order.
    pub counts: [u32; LEGEND.len()],
    pub counts_late: bool,
    /// The state whose Pods are marked.
    pub marked: Option<PodState>,
    pub act: Callback<Action>,
}

/// Counts the Pods of a Deployment in each state, in the legend's order.
pub(crate) fn count_states(deployment: &DeploymentView) -> [u32; LEGEND.len()] {
    LEGEND.map(|state| deployment.replica_sets.iter().map(|rs| rs.count(state)).sum())
}

#[component]
pub(crate) fn Legend(LegendProps { counts, counts_late, marked, act }: &LegendProps) -> Html {
    let item = |(state, &count): (PodState, &u32)| {
        let choose = act.reform(move |_: MouseEvent| Action::Display(DisplayAction::MarkState(state)));
        html! {
            <button type="button" onclick={choose} data-state={glyphs::name(state)} aria-pressed={(*marked == Some(state)).to_string()}>
                { sample(state) }<b>{ thousands(count) }</b>{ " " }{ state.word(language()) }
                if state == PodState::Ready {
                    <span class="explanation">{ " " }{ glyphs::countdown_words(*counts_late, language()) }</span>
                }
            </button>
        }
    };
    html! {
        <div class="legend" role="group" aria-label={t("Pods by state. Choose a state to mark its Pods.")}>
            <span class="more" aria-hidden="true">{ icon("down") }{ t("More below") }</span>
            { for LEGEND.into_iter().zip(counts).filter(|(_, count)| **count > 0).map(item) }
        </div>
    }
}
