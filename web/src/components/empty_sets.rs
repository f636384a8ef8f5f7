//! The lane of old ReplicaSets without Pods.

use crate::app::{Action, DisplayAction};
use crate::words::{t, tf};
use rollscope_playground::view::{ReplicaSetView, SetKind, Subject};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct EmptySetsProps {
    /// The newest first.
    pub replica_sets: Vec<ReplicaSetView>,
    pub namespace: AttrValue,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn EmptySets(EmptySetsProps { replica_sets, namespace, act }: &EmptySetsProps) -> Html {
    let button = |rs: &ReplicaSetView| {
        let subject = Subject::ReplicaSet(format!("{namespace}/{}", rs.name));
        let open = act.reform(move |_: MouseEvent| Action::Display(DisplayAction::OpenDetails(subject.clone())));
        html! {
            <button type="button" class={classes!("plain", format!("hue-{}", rs.hue))} onclick={open} title={tf("Open {}", &[&rs.name])}>
                <span class="tag outlined">{ super::why::name(&rs.tag, &rs.marked) }</span>
            </button>
        }
    };
    let kind = replica_sets.first().map(|rs| rs.kind).unwrap_or_default();
    html! {
        <section class="lane empty shared" aria-label={kind.reword(t("ReplicaSets without Pods"))}>
            <div class="id"><div class="name">{ tf("{} empty ones", &[&replica_sets.len()]) }</div></div>
            <div class="all">
                if kind == SetKind::ReplicaSet {
                    <p class="purpose">{ t("0 Pods each. Kept so that") }{ " " }<code>{ "rollout undo" }</code>{ " " }{ t("can return to them.") }</p>
                } else {
                    <p class="purpose">{ t("0 Pods each. Applying a template again returns to it.") }</p>
                }
                { for replica_sets.iter().map(button) }
            </div>
        </section>
    }
}
