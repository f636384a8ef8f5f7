//! The stage as a table. It is always there for screen readers. If the user chooses it, rows open the details of their objects, and Pods
//! have rows too.

use super::cell::state_words;
use super::node_rows::namespace;
use crate::app::{Action, DisplayAction};
use crate::browser::dom::input_value;
use crate::words::{t, tf};
use rollscope_playground::view::{DeploymentView, PodView, ReplicaSetView, SetKind, Subject, thousands};
use yew::prelude::*;

/// How many Pods have rows before the user asks for all.
const ROWS_AT_FIRST: usize = 200;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TableProps {
    pub deployment: DeploymentView,
    /// Now: `1:53`.
    pub clock: String,
    /// False if only screen readers read it.
    pub is_shown: bool,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn Table(props: &TableProps) -> Html {
    let TableProps { deployment, clock, is_shown, .. } = props;
    let sets = &deployment.replica_sets;
    let total = |figure: fn(&ReplicaSetView) -> u32| thousands(sets.iter().map(figure).sum::<u32>());
    let heads = [deployment.kind.name(), t("Desired"), t("Current"), t("Ready"), t("Available"), t("Terminating")];
    html! {
        <div class={is_shown.then_some("stage-table-scroll")} tabindex={is_shown.then_some("0")} role={is_shown.then_some("group")} aria-label={is_shown.then(|| t("Tables"))}>
            <table class="stage-table">
                <caption>{ deployment.kind.reword(tf("Pods by ReplicaSet at {}", &[clock])) }</caption>
                <thead><tr>{ for heads.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for sets.iter().map(|rs| set_row(props, rs)) }</tbody>
                <tfoot><tr>
                    <th scope="row">{ t("Together") }</th>
                    <td>{ total(|rs| rs.desired) }</td><td>{ total(|rs| rs.current) }</td><td>{ total(|rs| rs.ready) }</td>
                    <td>{ total(|rs| rs.available) }</td><td>{ total(|rs| rs.terminating) }</td>
                </tr></tfoot>
            </table>
            if *is_shown {
                <PodTable ..props.clone() />
            }
        </div>
    }
}

fn set_row(props: &TableProps, rs: &ReplicaSetView) -> Html {
    let name = match rs.name.as_str() {
        "" => rs.kind.reword(t("Pods without a ReplicaSet")),
        name if rs.kind == SetKind::ReplicationController && rs.is_new => tf("{}, new", &[&name]),
        name if rs.kind == SetKind::ReplicationController => name.to_string(),
        name if rs.is_new => tf("{}, revision {}, new", &[&name, &rs.revision]),
        name => tf("{}, revision {}", &[&name, &rs.revision]),
    };
    let key = format!("{}/{}", namespace(&props.deployment), rs.name);
    html! {
        <tr key={rs.name.clone()} class={format!("hue-{}", rs.hue)}>
            <th scope="row">
                if props.is_shown && !rs.name.is_empty() {
                    <span class="tag" aria-hidden="true">{ &rs.tag }</span>{ " " }{ opener(props, Subject::ReplicaSet(key), name) }
                } else {
                    { name }
                }
            </th>
            { for [rs.desired, rs.current, rs.ready, rs.available, rs.terminating].map(|count| html! { <td>{ thousands(count) }</td> }) }
        </tr>
    }
}

fn opener(props: &TableProps, subject: Subject, text: String) -> Html {
    let open = props.act.reform(move |_: MouseEvent| Action::Display(DisplayAction::OpenDetails(subject.clone())));
    html! { <button type="button" class="plain" onclick={open}>{ text }</button> }
}

/// The table of single Pods, which the user can open and filter.
#[component]
fn PodTable(props: &TableProps) -> Html {
    let is_open = use_state_eq(|| false);
    let most_rows = use_state_eq(|| ROWS_AT_FIRST);
    let filter = use_state_eq(String::new);
    let count: usize = props.deployment.replica_sets.iter().map(|rs| rs.pods.len()).sum();
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let name = if *is_open { t("Hide the Pods").to_string() } else { tf("Show the Pods one by one: {}", &[&thousands(count as u32)]) };
    let button = html! { <button type="button" class="btn" aria-expanded={is_open.to_string()} onclick={toggle}>{ name }</button> };
    if !*is_open {
        return button;
    }
    let typed = {
        let filter = filter.clone();
        Callback::from(move |event: InputEvent| filter.set(input_value(&event).trim().to_lowercase()))
    };
    let pods = props.deployment.replica_sets.iter().flat_map(|rs| rs.pods.iter().map(move |pod| (rs, pod)));
    let found: Vec<_> = pods.filter(|(rs, pod)| matches(rs, pod, &filter)).collect();
    let more = {
        let most_rows = most_rows.clone();
        Callback::from(move |_: MouseEvent| most_rows.set(usize::MAX))
    };
    let heads = ["Pod", props.deployment.kind.name(), t("State"), "STATUS", t("Node"), t("Restarts")];
    html! {
        <>
            <div class="find">
                { button }
                <label>{ t("Only those with") }{ " " }<input type="search" placeholder={t("name, state or node")} oninput={typed} /></label>
            </div>
            <table class="stage-table">
                <caption>{ tf("{} of {} Pods", &[&thousands(found.len() as u32), &thousands(count as u32)]) }</caption>
                <thead><tr>{ for heads.map(|name| html! { <th scope="col" class="left">{ name }</th> }) }</tr></thead>
                <tbody>{ for found.iter().take(*most_rows).map(|(rs, pod)| pod_row(props, rs, pod)) }</tbody>
            </table>
            if found.len() > *most_rows {
                <button type="button" class="btn" onclick={more}>{ tf("Show all {}", &[&thousands(found.len() as u32)]) }</button>
            }
        </>
    }
}

fn matches(rs: &ReplicaSetView, pod: &PodView, filter: &str) -> bool {
    let texts = [pod.name.as_str(), &pod.status, &pod.node, &rs.tag, &state_words(pod)].map(str::to_lowercase);
    filter.is_empty() || texts.iter().any(|text| text.contains(filter))
}

fn pod_row(props: &TableProps, rs: &ReplicaSetView, pod: &PodView) -> Html {
    let subject = Subject::Pod(format!("{}/{}", namespace(&props.deployment), pod.name));
    let tag = if rs.revision > 0 { rs.tag.clone() } else { String::new() };
    html! {
        <tr key={pod.name.as_str()}>
            <th scope="row">{ opener(props, subject, pod.name.to_string()) }</th>
            { for [tag, state_words(pod), pod.status.to_string(), pod.node.to_string(), pod.restarts.to_string()].map(|text| html! { <td class="left">{ text }</td> }) }
        </tr>
    }
}
