//! The capacity of a node, and the Pods that take it up.

use crate::app::{Action, DisplayAction};
use crate::words::{t, tf};
use rollscope_playground::view::{NodeDetail, Subject};
use yew::prelude::*;

pub(super) fn node(node: &NodeDetail, act: &Callback<Action>) -> Html {
    let resource = |[name, amounts @ ..]: &[String; 4]| {
        html! { <tr><th scope="row">{ name }</th>{ for amounts.iter().map(|amount| html! { <td>{ amount }</td> }) }</tr> }
    };
    let pod = |(key, requests): &(String, String)| {
        let subject = Subject::Pod(key.clone());
        let open = act.reform(move |_: MouseEvent| Action::Display(DisplayAction::OpenDetails(subject.clone())));
        html! {
            <tr key={key.clone()}>
                <th scope="row"><button type="button" class="plain" onclick={open}><code>{ key.strip_prefix("default/").unwrap_or(key) }</code></button></th>
                <td>{ if requests.is_empty() { "–" } else { requests } }</td>
            </tr>
        }
    };
    let head = |names: &[&str]| html! { <thead><tr>{ for names.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }</tr></thead> };
    html! {
        <section class="origin">
            if !node.resources.is_empty() {
                <table class="card-table capacity">
                    { head(&[t("Resource"), t("Capacity"), t("Requests"), t("Free")]) }
                    <tbody>{ for node.resources.iter().map(resource) }</tbody>
                </table>
            }
            { list(t("Taints"), &node.taints) }
            { list(t("Labels"), &node.labels) }
            if !node.pods.is_empty() {
                <table class="card-table node-pods">{ head(&[t("Pods on this node"), t("Requests")]) }<tbody>{ for node.pods.iter().map(pod) }</tbody></table>
            }
            if node.unlisted_pods > 0 {
                <p class="note">{ tf("and {} more", &[&node.unlisted_pods]) }</p>
            }
        </section>
    }
}

fn list(heading: &'static str, lines: &[String]) -> Html {
    html! {
        if !lines.is_empty() {
            <h3>{ heading }</h3>
            <ul class="function">{ for lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
        }
    }
}
