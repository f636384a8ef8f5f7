//! The details of an object: its state, why it exists, when its ReplicaSet would delete it, its Events and its YAML.

mod containers;
mod node;
mod placement;

use super::cell::{sample, state_words};
use super::conditions::condition_words;
use super::icon::icon;
use super::why::{sentence, sum};
use crate::app::{Action, DisplayAction, TerminalAction, TimeAction};
use crate::browser::files::copy;
use crate::words::{t, tf};
use rollscope_playground::view::SetKind;
use rollscope_playground::view::{Detail, OriginView, Subject, Turn};
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const DETAIL_ID: &str = "detail";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DetailPanelProps {
    pub detail: Rc<Detail>,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn DetailPanel(DetailPanelProps { detail, act }: &DetailPanelProps) -> Html {
    html! {
        <section class="panel detail" id={DETAIL_ID} tabindex="-1" aria-labelledby="detail-title">
            { title(detail, act) }
            <div class="detail-body" tabindex="0" role="group" aria-label={t("Details")}>
                { facts(detail) }
                { for detail.containers.as_ref().map(|view| containers::containers(view, detail.tag.as_ref().map(|(_, hue)| *hue))) }
                { for detail.placement.as_ref().map(placement::placement) }
                { for detail.node.as_ref().map(|view| node::node(view, act)) }
                { origin(detail, act) }
                { for detail.turn.as_ref().map(|it| turn(it, detail.set_kind)) }
                if !detail.conditions.is_empty() {
                    <h3>{ t("Conditions") }</h3>
                    { conditions(detail) }
                }
                <h3>{ t("Events") }</h3>
                { events(detail) }
                if detail.turn.is_some() {
                    { delete(detail, act) }
                }
                <Yaml text={detail.yaml.clone()} />
            </div>
        </section>
    }
}

fn title(detail: &Detail, act: &Callback<Action>) -> Html {
    let hue = detail.tag.as_ref().map(|(_, hue)| format!("hue-{hue}"));
    let close = act.reform(|_: MouseEvent| Action::Display(DisplayAction::CloseDetails));
    html! {
        <div class={classes!("head", hue)}>
            if detail.pod.is_none() {
                if let Some((tag, _)) = &detail.tag {
                    <span class="tag">{ tag }</span>
                }
            }
            if let Some(pod) = &detail.pod {
                { sample(pod.state) }
            }
            <h2 id="detail-title"><span class="kind">{ detail.kind }{ " " }</span><code>{ &detail.name }</code></h2>
            <span class="spacer"></span>
            <button type="button" class="btn quiet" onclick={close}>{ t("Close") }{ " " }<kbd>{ "Esc" }</kbd></button>
        </div>
    }
}

fn facts(detail: &Detail) -> Html {
    let tag = detail.tag.as_ref().filter(|_| detail.pod.is_some());
    html! {
        <dl class="facts">
            if let Some(pod) = &detail.pod {
                <div><dt>{ t("State") }</dt><dd><b>{ state_words(pod) }</b></dd></div>
            }
            if let Some((tag, hue)) = tag {
                <div><dt>{ detail.set_kind.name() }</dt><dd><span class={classes!("tag", format!("hue-{hue}"))}>{ tag }</span></dd></div>
            }
            { for detail.facts.iter().filter(|(_, value)| !value.is_empty()).map(|(label, value)| html! { <div><dt>{ t(label) }</dt><dd>{ value }</dd></div> }) }
        </dl>
    }
}

/// Explains why the object exists and why a ReplicaSet has its size.
fn origin(detail: &Detail, act: &Callback<Action>) -> Html {
    let made = t("Why it exists");
    html! {
        <>
            { for detail.origin.as_ref().map(|origin| draw_origin(made, origin, act)) }
            if let (Some(sized), Subject::ReplicaSet(_)) = (&detail.sized, &detail.subject) {
                { draw_origin(t("Why it has this size"), sized, act) }
            }
        </>
    }
}

fn draw_origin(head: &'static str, origin: &OriginView, act: &Callback<Action>) -> Html {
    let moment = origin.moment;
    let go = act.reform(move |_: MouseEvent| Action::Time(TimeAction::GoTo(moment)));
    html! {
        <section class="origin">
            <h3>{ head }</h3>
            if let Some(command) = &origin.command {
                <p>{ t("You ran") }{ " " }<code>{ command }</code></p>
            }
            { for origin.decisions.iter().map(|decision| html! {
                <>
                    <p>{ sentence(&decision.sentence) }</p>
                    { sum(decision) }
                </>
            }) }
            <button type="button" class="btn" onclick={go}>{ tf("Go to {}", &[&origin.clock]) }</button>
        </section>
    }
}

/// Tells when a Pod would be deleted if its ReplicaSet were scaled down now.
fn turn(turn: &Turn, kind: SetKind) -> Html {
    let short = |name: &str| name.rsplit('-').next().unwrap_or_default().to_string();
    let place = match turn.rank {
        1 => t("It would be deleted first.").to_string(),
        rank => tf("{0} of {1} would be deleted before it.", &[&(rank - 1), &turn.of]),
    };
    html! {
        <section class="origin">
            <h3>{ kind.reword(t("If its ReplicaSet had to delete a Pod")) }</h3>
            <p><b>{ place }</b></p>
            if let Some((next, reason)) = &turn.before {
                <p>{ tf("It is deleted before {0}: {1}.", &[&short(next), reason]) }</p>
            }
            if let Some((previous, reason)) = &turn.after {
                <p>{ tf("{0} is deleted before it: {1}.", &[&short(previous), reason]) }</p>
            }
            <p class="function">{ "ActivePodsWithRanks.Less" }</p>
        </section>
    }
}

fn conditions(detail: &Detail) -> Html {
    let row = |condition: &rollscope_playground::view::ConditionView| {
        let (class, glyph) = if condition.good { ("ok", "ok") } else { ("bad", "err") };
        html! {
            <li><span {class}>{ icon(glyph) }</span><span><b>{ condition_words(condition) }</b>{ " " }<span class="note">{ &condition.reason }</span>
                if !condition.message.is_empty() {
                    <br />{ &condition.message }
                }
            </span></li>
        }
    };
    html! { <ul class="detail-list condition-rows">{ for detail.conditions.iter().map(row) }</ul> }
}

fn events(detail: &Detail) -> Html {
    if detail.events.is_empty() {
        let whose = if matches!(detail.subject, Subject::Pod(_)) && detail.placement.is_none() {
            t("None yet. The scheduler and kubelets record none here.")
        } else {
            t("None yet.")
        };
        return html! { <p class="note">{ whose }</p> };
    }
    let row = |event: &rollscope_playground::view::EventView| {
        let times = if event.count > 1 { format!(" ×{}", event.count) } else { String::new() };
        html! {
            <li><span class="when">{ &event.clock }</span><span><b class={event.warning.then_some("bad")}>{ &event.reason }</b>{ times }{ " " }{ &event.message }</span></li>
        }
    };
    html! { <ul class="detail-list">{ for detail.events.iter().map(row) }</ul> }
}

fn delete(detail: &Detail, act: &Callback<Action>) -> Html {
    let line = format!("kubectl delete pod {} --wait=false", detail.name);
    let delete = act.reform(move |_: MouseEvent| Action::Terminal(TerminalAction::RunForButton(line.clone())));
    html! { <p class="buttons"><button type="button" class="btn" onclick={delete}>{ t("Delete this Pod") }</button></p> }
}

#[derive(Clone, PartialEq, Properties)]
struct YamlProps {
    text: String,
}

#[component]
fn Yaml(YamlProps { text }: &YamlProps) -> Html {
    let copied = use_state_eq(|| None::<String>);
    let is_copied = copied.as_ref() == Some(text);
    let onclick = {
        let (copied, text) = (copied.clone(), text.clone());
        Callback::from(move |_: MouseEvent| {
            copy(&text, Callback::noop());
            copied.set(Some(text.clone()));
        })
    };
    let name = if is_copied { t("Copied") } else { t("Copy") };
    html! {
        <>
            <div class="yaml-head"><h3>{ "YAML" }</h3><span class="note">{ "kubectl get -o yaml" }</span><span class="spacer"></span><button type="button" class="btn" {onclick}>{ name }</button></div>
            <pre tabindex="0" role="group" aria-label="YAML"><code>{ text }</code></pre>
        </>
    }
}
