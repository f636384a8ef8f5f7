//! A row for each container of a Pod: its state, its life on a time axis, and the same as a table.

use crate::words::{language, t, tf};
use rollscope_playground::view::{ContainerView, ContainersView, SimTime, Span, SpanKind, clock};
use std::ops::Range;
use yew::prelude::*;

/// `hue` is that of the Pod's ReplicaSet.
pub(super) fn containers(view: &ContainersView, hue: Option<u8>) -> Html {
    let mut kinds: Vec<SpanKind> = view.rows.iter().flat_map(|row| &row.spans).map(|span| span.kind).collect();
    kinds.sort();
    kinds.dedup();
    let Range { start, end } = view.time;
    let sample = |kind: SpanKind| html! { <span><span class="life"><i class={class(kind)}></i></span>{ kind.word(language()) }</span> };
    html! {
        <section class={classes!("origin", "containers", format!("hue-{}", hue.unwrap_or(5)))}>
            <h3>{ t("Containers") }</h3>
            { for view.obstacle.iter().map(|text| html! { <p class="obstacle">{ text }</p> }) }
            <div class="life-axis" aria-hidden="true">{ for [start, start + end.since(start) / 2, end].map(|at| html! { <span>{ clock(at) }</span> }) }</div>
            { for view.rows.iter().map(|row| container(row, &view.time)) }
            <div class="life-legend" aria-hidden="true">{ for kinds.into_iter().map(sample) }</div>
        </section>
    }
}

fn container(row: &ContainerView, axis: &Range<SimTime>) -> Html {
    let restarts = match row.restarts {
        0 => None,
        1 => Some(t("1 restart").to_string()),
        count => Some(tf("{} restarts", &[&count])),
    };
    html! {
        <div class="container" key={row.name.clone()} role="group" aria-label={row.name.clone()}>
            <p class="about">
                <b>{ &row.name }</b>{ " " }<span class="note">{ row.role }</span>{ " " }
                <span class={classes!("state", (!row.message.is_empty()).then_some("bad"))}>
                    { &row.state }{ for restarts.map(|restarts| format!(" · {restarts}")) }
                </span>
            </p>
            <div class="life" aria-hidden="true">{ for row.spans.iter().map(|span| bar(span, axis)) }</div>
            { for row.last_exit.iter().map(|text| html! { <p>{ text }</p> }) }
            if !row.message.is_empty() {
                <p class="function">{ &row.message }</p>
            }
            <details>
                <summary>{ tf("History of {}", &[&row.name]) }</summary>
                { for [&row.image].into_iter().chain(&row.probes).map(|text| html! { <p class="function">{ text }</p> }) }
                <table class="card-table history">
                    <thead><tr><th scope="col">{ t("Time") }</th><th scope="col">{ t("What happened") }</th></tr></thead>
                    <tbody>{ for row.spans.iter().map(|span| html! { <tr><td>{ times(span) }</td><td>{ &span.text }</td></tr> }) }</tbody>
                </table>
            </details>
        </div>
    }
}

fn bar(span: &Span, axis: &Range<SimTime>) -> Html {
    let percent = |from: SimTime, to: SimTime| 100.0 * to.since(from).as_secs_f64() / axis.end.since(axis.start).as_secs_f64().max(1.0);
    let style = format!("--from:{:.2}%;--n:{:.2}%", percent(axis.start, span.time.start), percent(span.time.start, span.time.end));
    html! { <i class={class(span.kind)} {style} title={format!("{} {}", times(span), span.text)}></i> }
}

/// `0:31–0:45`, or one time for a span within a second.
fn times(span: &Span) -> String {
    let (start, end) = (clock(span.time.start), clock(span.time.end));
    if start == end { start } else { format!("{start}–{end}") }
}

fn class(kind: SpanKind) -> &'static str {
    match kind {
        SpanKind::Wait => "is-wait",
        SpanKind::Pull => "is-pull",
        SpanKind::FailedPull => "is-failed-pull",
        SpanKind::Run => "is-run",
        SpanKind::Ready => "is-ready",
        SpanKind::FailedReadinessProbe => "is-unready",
        SpanKind::FailedProbe => "is-failed-probe",
        SpanKind::Hang => "is-hang",
        SpanKind::Deletion => "is-deletion",
        SpanKind::Stop => "is-stop",
        SpanKind::Exit => "is-exit",
        SpanKind::Failure => "is-failure",
    }
}
