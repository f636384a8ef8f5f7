//! Why a Pod is on its node: the nodes that were ruled out, and the points of the others.

use crate::words::{t, tf};
use rollscope_playground::view::{PlacementView, RefusedNodes, SCORE_PARTS, ScoredNodes};
use yew::prelude::*;

/// So many columns of points fit beside the names of the parts.
const COLUMNS: usize = 3;

pub(super) fn placement(view: &PlacementView) -> Html {
    html! {
        <section class="origin placement">
            <h3>{ if view.has_node { t("Why it is on this node") } else { t("Why it has no node") } }</h3>
            <p>{ &view.outcome }</p>
            { for view.tie.iter().map(|text| html! { <p>{ text }</p> }) }
            { for view.shared_volume.iter().map(|text| html! { <p class="shared-volume">{ text }</p> }) }
            { for view.other_retries.iter().map(|text| html! { <p class="note">{ text }</p> }) }
            if !view.refused.is_empty() {
                <h4>{ t("Ruled out") }</h4>
                <ul class="ruled-out">{ for view.refused.iter().map(refused) }</ul>
            }
            if !view.scored.is_empty() {
                { best(&view.scored[..view.scored.len().min(COLUMNS)]) }
            }
            if view.scored.len() > COLUMNS || view.scored.iter().any(|nodes| nodes.count > 1) {
                { all(&view.scored) }
            }
        </section>
    }
}

fn refused(nodes: &RefusedNodes) -> Html {
    html! { <li><b>{ &nodes.nodes }</b>{ " " }{ nodes.reason }<p class="function">{ &nodes.original }</p></li> }
}

/// A column for each of the best nodes, and a row for each part of the score.
fn best(scored: &[ScoredNodes]) -> Html {
    let head = |nodes: &ScoredNodes| {
        let more = (nodes.count > 1).then(|| html! { <span class="note">{ " " }{ tf("and {} more", &[&(nodes.count - 1)]) }</span> });
        html! { <th scope="col">{ &nodes.first }{ for more }</th> }
    };
    let row = |(part, &(name, meaning)): (usize, &(&'static str, &'static str))| {
        let points = |nodes: &ScoredNodes| html! { <td>{ nodes.scores.weighted()[part].1 }</td> };
        let weight = scored[0].scores.weighted()[part].0;
        html! {
            <tr>
                <th scope="row">{ t(name) }{ format!(" ×{weight} ") }<span class="note">{ t(meaning) }</span></th>
                { for scored.iter().map(points) }
            </tr>
        }
    };
    html! {
        <table class="card-table scores">
            <caption>{ t("Each criterion scores 0 to 100 points, multiplied by its weight.") }</caption>
            <thead><tr><th scope="col">{ t("Points for") }</th>{ for scored.iter().map(head) }</tr></thead>
            <tbody>{ for SCORE_PARTS.iter().enumerate().map(row) }</tbody>
            <tfoot><tr><th scope="row">{ t("Sum") }</th>{ for scored.iter().map(|nodes| html! { <td>{ nodes.scores.total() }</td> }) }</tr></tfoot>
        </table>
    }
}

/// A row for each group of nodes with the same points.
fn all(scored: &[ScoredNodes]) -> Html {
    let row = |nodes: &ScoredNodes| {
        let terms =
            nodes.scores.weighted().map(|(weight, points)| if weight == 1 { points.to_string() } else { format!("{weight}×{points}") });
        html! {
            <tr><th scope="row">{ &nodes.nodes }{ " " }<span class="note">{ terms.join(" + ") }</span></th><td>{ nodes.scores.total() }</td></tr>
        }
    };
    html! {
        <details>
            <summary>{ tf("All {} nodes that fit", &[&scored.iter().map(|nodes| nodes.count).sum::<usize>()]) }</summary>
            <table class="card-table ranking">
                <thead><tr><th scope="col">{ t("Node") }</th><th scope="col">{ t("Sum") }</th></tr></thead>
                <tbody>{ for scored.iter().map(row) }</tbody>
            </table>
        </details>
    }
}
