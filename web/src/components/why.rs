//! Why?: what happened last and why, what limits the rollout, and what happens next.

use super::icon::icon;
use super::next_line::fix_button;
use crate::app::{Action, DisplayAction, TimeAction};
use crate::engine::page::progress::Progress;
use crate::words::{language, t, tf};
use rollscope_playground::explain::{CalculationRow, Upcoming};
use rollscope_playground::fixes::Fix;
use rollscope_playground::view::{DeploymentView, Piece, Snapshot, Wait, WhyDecision, WhyView, clock, duration};
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct WhyProps {
    pub snapshot: Rc<Snapshot>,
    /// The number of the explained action, counted from 1.
    pub action: usize,
    /// The index of the Deployment that is shown.
    pub deployment: usize,
    pub progress: Progress,
    pub upcoming: Option<Upcoming>,
    pub fixes: Rc<[Fix]>,
    pub failed_requests: Option<WhyDecision>,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn Why(props: &WhyProps) -> Html {
    // The user opens the sums once; they stay open while time goes on.
    let has_open_sums = use_state_eq(|| false);
    let why = props.snapshot.why.as_ref().filter(|_| props.progress != Progress::NotStarted);
    html! {
        <section class="panel why" aria-label={t("Why")}>
            { head(why, props) }
            <div class="scroll" tabindex="0" role="group" aria-label={t("Reasons")}>
                if let Some(why) = why {
                    <div class="why-body">
                        { other(why, props).map(|key| about(key, props)) }
                        <p class="why-head">{ sentence(&why.headline) }</p>
                        if !why.reason.is_empty() {
                            <p class="because">{ sentence(&why.reason) }</p>
                        }
                        { sums(why, &has_open_sums) }
                    </div>
                    { not_more(why, props) }
                } else if props.snapshot.deployments.is_empty() {
                    <p class="blank">{ t("Choose a controller action, or press") }{ " " }<kbd>{ "." }</kbd></p>
                } else {
                    <div class="why-body"><p class="why-head">{ t("No controller has acted on the last change yet.") }</p></div>
                }
                { fixes(props) }
                { next(props) }
                { surroundings(props) }
            </div>
        </section>
    }
}

fn head(why: Option<&WhyView>, props: &WhyProps) -> Html {
    let step = |action: Action, glyph: &'static str, label: String, title: String| {
        let act = props.act.clone();
        let go = Callback::from(move |_: MouseEvent| act.emit(action.clone()));
        html! { <button type="button" class="btn quiet icon" aria-label={label} {title} onclick={go}>{ icon(glyph) }</button> }
    };
    let (back, forward) = (t("Previous action"), t("Next action"));
    let place = |why: &WhyView| if why.is_action { tf("{0} · action {1}", &[&why.clock, &props.action]) } else { why.clock.clone() };
    html! {
        <div class="head">
            <h2 class="side-title">{ t("Why?") }</h2>
            <span class="spacer"></span>
            if let Some(why) = why {
                <span class="note">{ place(why) }</span>
            }
            { step(Action::Time(TimeAction::StepBack), "back", back.to_string(), format!("{back}  ,")) }
            { step(Action::Time(TimeAction::StepForward), "step", forward.to_string(), format!("{forward}  .")) }
        </div>
    }
}

fn shown(props: &WhyProps) -> Option<&DeploymentView> {
    props.snapshot.deployments.get(props.deployment)
}

/// Returns the key of the Deployment that this is about, if another one is shown.
fn other<'a>(why: &'a WhyView, props: &WhyProps) -> Option<&'a str> {
    let is_other = !why.deployment.is_empty() && shown(props).is_some_and(|shown| shown.key != why.deployment);
    is_other.then_some(&why.deployment)
}

/// Names another Deployment, with a button that shows it.
fn about(key: &str, props: &WhyProps) -> Html {
    let (name, key) = (key.rsplit('/').next().unwrap_or(key).to_string(), key.to_string());
    let show = props.act.reform(move |_: MouseEvent| Action::Display(DisplayAction::ShowDeployment(key.clone())));
    html! { <p class="about">{ "Deployment " }<button type="button" class="value" onclick={show}>{ name }</button></p> }
}

/// Shows the limit that holds the rollout back, and when it lifts.
fn not_more(why: &WhyView, props: &WhyProps) -> Html {
    let wait = waits(props).iter().find(|wait| !wait.is_deadline);
    if let (Some(_), Some(shown)) = (other(why, props), shown(props)) {
        return html! {
            if let Some(wait) = wait {
                <div class="why-body not-more"><h3>{ tf("What is {} waiting for?", &[&shown.name]) }</h3>{ draw_wait(wait) }</div>
            }
        };
    }
    if why.limit.is_empty() && wait.is_none() {
        return Html::default();
    }
    let stuck = |deployment: &&DeploymentView| deployment.stuck.is_some();
    let new = shown(props).filter(stuck).and_then(|d| d.replica_sets.iter().find(|rs| rs.is_new));
    let title = match new {
        _ if why.limit.is_empty() => t("What is it waiting for?").to_string(),
        Some(new) => tf("Why does {} not get more Pods?", &[&new.tag]),
        None => t("Why not more?").to_string(),
    };
    html! {
        <div class="why-body not-more">
            <h3>{ title }</h3>
            if !why.limit.is_empty() {
                <p>{ sentence(&why.limit) }</p>
            }
            { for wait.map(draw_wait) }
        </div>
    }
}

fn fixes(props: &WhyProps) -> Html {
    html! {
        if !props.fixes.is_empty() {
            <div class="why-body not-more">
                <h3>{ t("What helps?") }</h3>
                <p>{ t("Tested in a copy of the cluster: the rollout completes.") }</p>
                <div class="ways-out">{ for props.fixes.iter().map(|fix| fix_button(fix, &props.act)) }</div>
            </div>
        }
    }
}

/// Explains the failed requests, and the rows of the autoscaler and the budget.
fn surroundings(props: &WhyProps) -> Html {
    let rows =
        shown(props).into_iter().flat_map(|deployment| &deployment.rows).filter_map(|row| Some((row.object.as_str(), row.why.as_ref()?)));
    let draw = |(title, why): (&str, &WhyDecision)| {
        html! { <div class="why-body not-more"><h3>{ title }</h3><p>{ sentence(&why.sentence) }</p>{ ledger(&why.calculation) }</div> }
    };
    html! { <>{ for props.failed_requests.iter().map(|why| (t("Why did requests fail?"), why)).chain(rows).map(draw) }</> }
}

fn waits(props: &WhyProps) -> &[Wait] {
    props.snapshot.waits.get(props.deployment).map(Vec::as_slice).unwrap_or_default()
}

fn draw_wait(wait: &Wait) -> Html {
    let (class, glyph) = if wait.stuck { ("wait stuck", "err") } else { ("wait", "wait") };
    html! { <p {class}>{ icon(glyph) }<span>{ sentence(&wait.sentence) }</span></p> }
}

/// Shows the next action if the user changes nothing.
fn next(props: &WhyProps) -> Html {
    let deadline = waits(props).iter().find(|wait| wait.is_deadline);
    let next_at = |at, what: Html| html! { <><b>{ tf("Next, at {}:", &[&clock(at)]) }</b>{ " " }{ what }</> };
    let Some(upcoming) = &props.upcoming else { return Html::default() };
    let is_about_other = props.snapshot.why.as_ref().is_some_and(|why| other(why, props).is_some());
    let content = match (upcoming, deadline, props.progress) {
        (Upcoming::Action(next), ..) => next_at(next.at, sentence(&next.sentence)),
        (Upcoming::Completion(at), ..) => next_at(*at, html! { t("The rollout is complete.") }),
        (Upcoming::Recovery(at), ..) => next_at(*at, html! { t("All Pods are available again.") }),
        (_, Some(deadline), _) => sentence(&deadline.sentence),
        // The panel already names what the rollout is waiting for.
        (Upcoming::Changes, None, _) => return Html::default(),
        (Upcoming::Nothing, None, Progress::Complete { after }) if after.as_secs() > 0 && !is_about_other => {
            html! { <>{ tf("It took {}.", &[&duration(after, language())]) }{ t(" ") }{ t("Nothing more happens until you change something.") }</> }
        }
        (Upcoming::Nothing, None, _) => html! { t("It stays like this until you change something.") },
    };
    html! { <p class="next">{ content }</p> }
}

/// The calculations, with the names of the functions that make them.
fn sums(why: &WhyView, is_open: &UseStateHandle<bool>) -> Html {
    if why.sums.is_empty() {
        return Html::default();
    }
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            is_open.set(!*is_open);
        })
    };
    let draw = |decision: &WhyDecision| {
        html! {
            <div>
                if why.sums.len() > 1 {
                    <p>{ sentence(&decision.sentence) }</p>
                }
                { sum(decision) }
            </div>
        }
    };
    html! {
        <details class="sums" open={**is_open}>
            <summary onclick={toggle}>{ t("The sum") }</summary>
            { for why.sums.iter().map(draw) }
        </details>
    }
}

/// The function of the decision and its arithmetic.
pub(super) fn sum(decision: &WhyDecision) -> Html {
    html! { <><p class="function">{ &decision.function }</p>{ ledger(&decision.calculation) }</> }
}

pub(super) fn ledger(calculation: &[CalculationRow]) -> Html {
    html! {
        if !calculation.is_empty() {
            <table class="ledger">
                <caption class="sr">{ t("The arithmetic of this action") }</caption>
                <tbody>{ for calculation.iter().map(row) }</tbody>
            </table>
        }
    }
}

fn row(row: &CalculationRow) -> Html {
    if row.sum.is_empty() && row.result.is_empty() {
        return html! { <tr><th scope="row" colspan="3">{ &row.label }</th></tr> };
    }
    html! {
        <tr class={row.total.then_some("sum")}>
            <th scope="row">{ &row.label }</th>
            <td class="calculation">{ &row.sum }</td>
            <td class="result"><span class={row.limits.then_some("limit")}>{ &row.result }</span></td>
        </tr>
    }
}

/// Draws a sentence, with ReplicaSets as tags.
pub(crate) fn sentence(pieces: &[Piece]) -> Html {
    let mut drawn = Vec::new();
    for (index, piece) in pieces.iter().enumerate() {
        let next = pieces.get(index + 1).map_or("", |next| if let Piece::Text(text) = next { text } else { "" });
        match piece {
            Piece::Text(text) if index > 0 => drawn.push(html! { &text[punctuation(text).len()..] }),
            Piece::Text(text) => drawn.push(html! { text }),
            // A line does not break between a tag and the punctuation after it.
            Piece::Tag { tag, hue, marked } => drawn.push(html! {
                <span class="unbroken"><span class={classes!("tag", format!("hue-{hue}"))}>{ name(tag, marked) }</span>{ punctuation(next) }</span>
            }),
        }
    }
    html! { <>{ for drawn }</> }
}

/// Returns the punctuation at the beginning of a text.
fn punctuation(text: &str) -> &str {
    let end = text.find(|c: char| !".,:;?，。：；、？".contains(c)).unwrap_or(text.len());
    &text[..end]
}

/// Draws the short name of a ReplicaSet, with the part that tells it from one that looks alike.
pub(super) fn name(tag: &str, marked: &Range<usize>) -> Html {
    if marked.is_empty() {
        return html! { tag };
    }
    html! { <>{ &tag[..marked.start] }<u>{ &tag[marked.clone()] }</u>{ &tag[marked.end..] }</> }
}
