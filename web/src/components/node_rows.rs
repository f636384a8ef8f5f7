//! Pods by node: a row for each node, with a group for each ReplicaSet.

use super::cell::Size;
use super::cells::Cells;
use crate::app::{Action, StageChoices};
use crate::browser::room::Room;
use crate::words::{t, tf};
use rollscope_playground::view::{DeploymentView, NodeView, PodView, ReplicaSetView};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NodeRowsProps {
    pub deployment: DeploymentView,
    pub nodes: Vec<NodeView>,
    pub size: Size,
    /// The room of a lane by ReplicaSet.
    pub room: Room,
    pub choices: StageChoices,
    /// Names of the Pods that the aimed failure would hit.
    pub aimed: Rc<BTreeSet<String>>,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn NodeRows(props: &NodeRowsProps) -> Html {
    let unbound = props.deployment.replica_sets.iter().flat_map(|rs| rs.pods.iter()).any(|pod| pod.node.is_empty());
    html! {
        <div class="nodes">
            { for props.nodes.iter().map(|node| row(props, &node.name, notes(node))) }
            if unbound {
                { row(props, "", Html::default()) }
            }
        </div>
    }
}

/// Draws unusual facts about a node, and marks the bad ones.
pub(super) fn notes(node: &NodeView) -> Html {
    let mut notes = Vec::new();
    match (node.ready, node.is_down) {
        (false, _) => notes.push((true, t("lost: not ready").to_string())),
        (true, true) => notes.push((true, t("down, not noticed yet").to_string())),
        (true, false) => {}
    }
    if node.cordoned {
        notes.push((false, t("cordoned: takes no new Pods").to_string()));
    }
    notes.extend(node.taints.iter().map(|taint| (false, tf("tainted {}", &[taint]))));
    notes.into_iter().map(|(is_bad, words)| html! { <span class={if is_bad { "bad" } else { "note" }}>{ words }</span> }).collect()
}

fn row(props: &NodeRowsProps, node: &str, notes: Html) -> Html {
    let groups: Vec<Html> = props.deployment.replica_sets.iter().filter_map(|rs| group(props, rs, node)).collect();
    let name = if node.is_empty() { t("No node yet") } else { node };
    html! {
        <section class="node-row" key={node.to_string()} aria-label={name.to_string()}>
            <div class="row-label"><b>{ name }</b>{ notes }</div>
            <div class="groups">
                if groups.is_empty() {
                    <span class="note">{ t("0 Pods") }</span>
                }
                { for groups }
            </div>
        </section>
    }
}

pub(super) fn group(props: &NodeRowsProps, rs: &ReplicaSetView, node: &str) -> Option<Html> {
    let pods: Vec<PodView> = rs.pods.iter().filter(|pod| *pod.node == *node).cloned().collect();
    if pods.is_empty() {
        return None;
    }
    let pods: Rc<[PodView]> = pods.into();
    let tag = if rs.revision > 0 { rs.tag.clone() } else { "–".to_string() };
    let label = if node.is_empty() { tf("Pods of {} without a node", &[&tag]) } else { tf("Pods of {} on {}", &[&tag, &node]) };
    let count = (props.size == Size::None).then(|| html! { <b>{ pods.len() }</b> });
    // Several groups share a row, so tiles get less than half a lane.
    let room = Room { cells: if props.size == Size::Small { props.room.cells * 0.4 } else { props.room.cells }, ..props.room };
    Some(html! {
        <span key={rs.name.clone()} class={classes!("group", format!("hue-{}", rs.hue))}>
            <span class="tag outlined">{ tag }</span>
            { for count }
            if props.size != Size::None {
                <Cells pods={pods.clone()} namespace={namespace(&props.deployment)} {label} hue={rs.hue} size={props.size} {room}
                    min_ready_seconds={props.deployment.min_ready_seconds} marked={props.choices.marked} pointed={props.choices.pointed_in(&pods)}
                    aimed={props.aimed.clone()} act={props.act.clone()} />
            }
        </span>
    })
}

/// The namespace of a Deployment and its objects.
pub(crate) fn namespace(deployment: &DeploymentView) -> AttrValue {
    let space = deployment.key.split_once('/').map_or("default", |(space, _)| space);
    AttrValue::from(space.to_string())
}
