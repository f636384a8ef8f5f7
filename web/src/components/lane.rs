//! The lane of a ReplicaSet: its name, its four replica counts as bars and numbers, and its Pods.

use super::cell::Size;
use super::cells::Cells;
use super::icon::icon;
use crate::app::{Action, DisplayAction, StageChoices};
use crate::browser::room::Room;
use crate::words::{t, tf};
use rollscope_figure::scale::Scale;
use rollscope_playground::view::{PodState, ReplicaSetView, SetKind, Subject, thousands};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LaneProps {
    pub replica_set: ReplicaSetView,
    pub namespace: AttrValue,
    pub min_ready_seconds: u32,
    /// The same as the ruler's.
    pub scale: Scale,
    pub size: Size,
    pub room: Room,
    /// A lane that is not open is one line.
    pub is_open: bool,
    /// A Deployment owns the ReplicaSet.
    pub is_owned: bool,
    /// Its Pods serve while the newer ones are stuck.
    pub is_serving: bool,
    pub choices: StageChoices,
    /// Names of the Pods that the aimed failure would hit.
    pub aimed: Rc<BTreeSet<String>>,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn Lane(props: &LaneProps) -> Html {
    let rs = &props.replica_set;
    if !props.is_open {
        return line(props);
    }
    html! {
        <section class={classes!("lane", format!("hue-{}", rs.hue))} aria-label={lane_label(rs)}>
            <div class="id">
                { name(props, true) }
                <span class="sum">{ sum(rs) }</span>
            </div>
            if props.size != Size::None && !rs.pods.is_empty() {
                <div class="cells">
                    { cells(props) }
                    if let Some(trouble) = &rs.trouble {
                        <span class="trouble">{ icon("err") }{ trouble }</span>
                    } else if props.is_serving && rs.count(PodState::Available) > 0 {
                        <span class="caption">{ t("serving") }</span>
                    }
                </div>
            }
            if !rs.name.is_empty() {
                { bars(rs, props.scale) }
                { counts(rs) }
            }
        </section>
    }
}

/// `13 Pods, 8 available`, or `15 Pods, all available`.
fn sum(rs: &ReplicaSetView) -> Html {
    let pods = rs.pods.len() as u32 - rs.terminating;
    let available = rs.count(PodState::Available);
    let available =
        if available == pods && pods > 0 { t("all available").to_string() } else { tf("{} available", &[&thousands(available)]) };
    html! { <><b>{ thousands(pods) }</b>{ " " }{ if pods == 1 { t("Pod") } else { t("Pods") } }{ t(", ") }{ available }</> }
}

fn lane_label(rs: &ReplicaSetView) -> String {
    match rs.name.as_str() {
        "" => rs.kind.reword(t("Pods without a ReplicaSet")),
        name if rs.kind == SetKind::ReplicationController => format!("{} {name}", rs.kind.name()),
        name => tf("ReplicaSet {}, revision {}", &[&name, &rs.revision]),
    }
}

/// Tag and version in a button that opens the details. `has_pods` decides whether the tag is filled.
fn name(props: &LaneProps, has_pods: bool) -> Html {
    let rs = &props.replica_set;
    if rs.name.is_empty() {
        return html! { <div class="name">{ rs.kind.reword(t("No ReplicaSet")) }</div> };
    }
    let subject = Subject::ReplicaSet(format!("{}/{}", props.namespace, rs.name));
    let open = props.act.reform(move |_: MouseEvent| Action::Display(DisplayAction::OpenDetails(subject.clone())));
    let title = if rs.kind == SetKind::ReplicaSet { tf("{}, revision {}", &[&rs.name, &rs.revision]) } else { lane_label(rs) };
    html! {
        <div class="name">
            <button type="button" class="plain" onclick={open} {title}>
                if rs.revision > 0 {
                    <span class={classes!("tag", (!has_pods).then_some("outlined"))}>{ super::why::name(&rs.tag, &rs.marked) }</span>{ " " }
                }
                if rs.tag != rs.version {
                    <span>{ &rs.version }</span>
                }
            </button>
            if has_pods && props.is_owned {
                { " " }<span class="note">{ if rs.is_new { t("new") } else { t("old") } }</span>
            }
        </div>
    }
}

/// Draws the lane as one line, with the number of Pods or why the ReplicaSet is kept.
fn line(props: &LaneProps) -> Html {
    let rs = &props.replica_set;
    let count = |state: PodState| rs.count(state);
    html! {
        <section class={classes!("lane", "empty", format!("hue-{}", rs.hue))} aria-label={lane_label(rs)}>
            <div class="id">{ name(props, false) }</div>
            if super::fit::is_live(rs) {
                <span>{ tf("{} of {} desired Pods, {} available.", &[&thousands(rs.pods.len() as u32), &thousands(rs.desired), &thousands(count(PodState::Available))]) }</span>
            } else if props.is_owned && rs.kind == SetKind::ReplicationController {
                <span class="purpose">{ t("0 Pods. Applying its template again returns to it.") }</span>
            } else if props.is_owned {
                <span class="purpose">{ t("0 Pods. Kept so that") }{ " " }<code>{ "rollout undo" }</code>{ " " }{ t("can return to it.") }</span>
            } else {
                <span>{ t("0 Pods, and no Deployment owns it.") }</span>
            }
        </section>
    }
}

fn bars(rs: &ReplicaSetView, scale: Scale) -> Html {
    let figures = [("desired", rs.desired), ("current", rs.current), ("ready", rs.ready), ("available", rs.available)];
    let bar = |(name, count): (&'static str, u32)| {
        let class = classes!(name, (count == 0 && name != "desired").then_some("none"));
        html! { <i {class} style={format!("--n:{count}")}></i> }
    };
    let style = format!("--max:{};--grid:{}", scale.max, scale.step);
    html! { <div class="bars" {style} aria-hidden="true">{ for figures.map(bar) }</div> }
}

fn counts(rs: &ReplicaSetView) -> Html {
    let figures = [(t("desired"), rs.desired), (t("current"), rs.current), (t("ready"), rs.ready), (t("available"), rs.available)];
    let row = |(name, count): (&'static str, u32)| html! { <div><b>{ thousands(count) }</b>{ " " }{ name }</div> };
    html! { <div class="counts">{ for figures.map(row) }</div> }
}

fn cells(props: &LaneProps) -> Html {
    let rs = &props.replica_set;
    let label = if rs.name.is_empty() { lane_label(rs) } else { tf("Pods of {}", &[&rs.tag]) };
    // Tiles have no room for a text.
    let caption = (rs.terminating > 0 && props.size != Size::Small).then(|| AttrValue::Static(t("terminating, not counted")));
    html! {
        <Cells pods={rs.pods.clone()} namespace={props.namespace.clone()} {label} hue={rs.hue} size={props.size} room={props.room}
            min_ready_seconds={props.min_ready_seconds} marked={props.choices.marked} pointed={props.choices.pointed_in(&rs.pods)}
            aimed={props.aimed.clone()} {caption} act={props.act.clone()} />
    }
}
