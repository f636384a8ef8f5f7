//! Nodes with capacity: blocks as wide as the requests of their Pods, and below them the Pods that fit nowhere.

use super::cell::Size;
use super::node_rows::{NodeRowsProps, group, namespace, notes};
use super::ruler::bar_class;
use crate::app::{Action, DisplayAction};
use crate::browser::room::Room;
use crate::words::{t, tf};
use rollscope_figure::bars::BarKind;
use rollscope_playground::view::{NodeRoom, NodeView, Owner, PodView, ReplicaSetView, RoomView, Subject, amount_text};
use std::rc::Rc;
use yew::prelude::*;

/// Of more nodes, only the fullest, the emptiest and the unusual ones are shown at first.
const MOST_ROWS: usize = 8;
const ROWS_OF_A_SORT: usize = 3;
/// In pixels, as in the style sheet.
const POD_SIDE: f64 = 24.0;
/// Narrower blocks, as a part of the scale, are merged.
const NARROWEST_BLOCK: f64 = 0.02;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NodeRoomsProps {
    pub rows: NodeRowsProps,
    pub room: Rc<RoomView>,
}

#[component]
pub(crate) fn NodeRooms(NodeRoomsProps { rows, room }: &NodeRoomsProps) -> Html {
    let shows_all = use_state_eq(|| false);
    let mut nodes: Vec<(&NodeView, &NodeRoom)> = rows.nodes.iter().filter_map(|node| Some((node, room.nodes.get(&*node.name)?))).collect();
    nodes.sort_by_key(|(node, _)| node.name.len());
    let (count, largest) = (nodes.len(), |resource: usize| nodes.iter().map(|(_, room)| room.capacity[resource]).max().unwrap_or(0));
    // Bars need a scale, and Pods that ask for something.
    let scale =
        nodes.iter().any(|(_, room)| room.requested != [0, 0]).then(|| [0, 1].map(|resource| largest(resource).max(1) as f64 * 1.04));
    let crowd = nodes.iter().map(|(node, _)| node.pods).max().unwrap_or(0);
    let size = if rows.size == Size::Large && scale.is_some() && crowd > 5 { Size::Medium } else { rows.size };
    // Beside the bars, Pods are not enlarged, and have a part of the row.
    let beside_bars = Room { pod: POD_SIDE, cells: rows.room.cells * 0.3, ..rows.room };
    let rows = &NodeRowsProps { size, room: if scale.is_some() { beside_bars } else { rows.room }, ..rows.clone() };
    if count > MOST_ROWS && !*shows_all {
        keep_notable(&mut nodes);
    }
    let toggle = {
        let shows_all = shows_all.clone();
        Callback::from(move |_: MouseEvent| shows_all.set(!*shows_all))
    };
    html! {
        <>
            <div class={classes!("nodes", "sized", scale.is_some().then_some("with-bars"))}>
                { for nodes.iter().map(|(node, room)| row(rows, node, room, scale)) }
                if count > MOST_ROWS {
                    <p class="other-nodes" key="others">
                        if !*shows_all {
                            <span class="note">{ tf("The fullest and the emptiest nodes. {} more are not shown.", &[&(count - nodes.len())]) }</span>
                        }
                        <button type="button" class="btn quiet" aria-expanded={shows_all.to_string()} onclick={toggle}>
                            { if *shows_all { t("Show fewer nodes").to_string() } else { tf("Show all {} nodes", &[&count]) } }
                        </button>
                    </p>
                }
                { for rows.deployment.replica_sets.iter().filter_map(|rs| unplaced(rows, rs, room)) }
            </div>
            if scale.is_some() {
                <p class="note">{ t("Blocks are as wide as the requests of Pods. Grey blocks are other Pods.") }</p>
            }
        </>
    }
}

/// Keeps the fullest nodes, the emptiest, and some that are down or cordoned.
fn keep_notable(nodes: &mut Vec<(&NodeView, &NodeRoom)>) {
    let fullness =
        |room: &NodeRoom| [0, 1].map(|it| (room.requested[it] as f64 * 1e4 / room.capacity[it].max(1) as f64) as u64).into_iter().max();
    let mut ranked = nodes.clone();
    ranked.sort_by_key(|(node, room)| (fullness(room), node.pods));
    let unusual = nodes.iter().filter(|(node, _)| !node.ready || node.is_down || node.cordoned).take(ROWS_OF_A_SORT - 1);
    let extremes = ranked.iter().take(ROWS_OF_A_SORT).chain(ranked.iter().rev().take(ROWS_OF_A_SORT));
    let kept: Vec<&str> = extremes.chain(unusual).map(|&(node, _)| node.name.as_str()).collect();
    nodes.retain(|(node, _)| kept.contains(&node.name.as_str()));
}

/// `scale` is the amount of each resource that the whole width stands for.
fn row(props: &NodeRowsProps, node: &NodeView, room: &NodeRoom, scale: Option<[f64; 2]>) -> Html {
    let subject = Subject::Node(node.name.clone());
    let open = props.act.reform(move |_: MouseEvent| Action::Display(DisplayAction::OpenDetails(subject.clone())));
    let groups: Vec<Html> = props.deployment.replica_sets.iter().filter_map(|rs| group(props, rs, &node.name)).collect();
    let labels = room.labels.iter().map(|label| html! { <span class="note" title={label.clone()}>{ short_label(label) }</span> });
    let free = |resource: usize| tf("{} free", &[&amount_text(resource, room.free(resource))]);
    html! {
        <section class="node-row" key={node.name.clone()} aria-label={node.name.clone()}>
            <div class="row-label">
                <button type="button" class="plain" onclick={open}><b>{ &node.name }</b></button>
                <span class="note">{ amount_text(0, room.capacity[0]) }{ t(", ") }{ amount_text(1, room.capacity[1]) }</span>
                { for labels }
                { notes(node) }
            </div>
            if let Some(scale) = scale {
                <div class="resources" aria-hidden="true">
                    <span>{ "CPU" }</span>{ track(props, &node.name, room, 0, scale[0]) }
                    <span>{ t("memory") }</span>{ track(props, &node.name, room, 1, scale[1]) }
                </div>
                <p class="free"><b>{ free(0) }</b>{ " " }<span>{ free(1) }</span></p>
            }
            <div class="groups">
                if groups.is_empty() {
                    <span class="note">{ t("0 Pods") }</span>
                }
                { for groups }
            </div>
        </section>
    }
}

/// Draws the requests of other Pods, then those of each ReplicaSet, against the capacity.
fn track(props: &NodeRowsProps, node: &str, room: &NodeRoom, resource: usize, scale: f64) -> Html {
    let shares = props.deployment.replica_sets.iter().filter_map(|rs| Some((rs, room.shares.get(&owner(props, rs))?)));
    let others = room.requested[resource] - shares.clone().map(|(_, share)| share.requested[resource]).fold(0, i64::saturating_add);
    let (mut blocks, mut from) = (Vec::new(), 0.0);
    let mut push = |class: Classes, amount: f64, text: &str| {
        let (style, title) = (format!("--from:{:.4};--n:{:.4}", from / scale, amount / scale), amount_text(resource, amount as i64));
        let (title, text) = (format!("{text}{}{title}", t(", ")), if class.contains("others") || amount < 0.1 * scale { "" } else { text });
        blocks.extend((amount > 0.0).then(|| html! { <span {class} {style} {title}>{ text }</span> }));
        from += amount;
    };
    push(classes!("ruler-bar", "others"), others as f64, t("Other Pods"));
    for (rs, share) in shares {
        let each = share.requested[resource] as f64 / share.pods as f64;
        // The last terminating Pods may have ended, and then take up no room.
        let pods: Vec<&PodView> = rs.pods.iter().filter(|pod| pod.node == node).take(share.pods).collect();
        for run in pods.chunk_by(|a, b| each < NARROWEST_BLOCK * scale && BarKind::of(a.state) == BarKind::of(b.state)) {
            push(bar_class(BarKind::of(run[0].state), rs.hue), each * run.len() as f64, &rs.tag);
        }
    }
    html! {
        <div class="track" style={format!("--max:1;--at:{:.4}", room.capacity[resource] as f64 / scale)}>
            <span class="base"></span>{ for blocks }<span class="bound ceiling"></span>
        </div>
    }
}

/// Draws the Pods of a ReplicaSet that have no node, with the scheduler's reason.
fn unplaced(props: &NodeRowsProps, rs: &ReplicaSetView, room: &RoomView) -> Option<Html> {
    let pods = group(props, rs, "")?;
    Some(html! {
        <section class="node-row unplaced" key={rs.name.clone()} aria-label={tf("Pods of {} without a node", &[&rs.tag])}>
            <div class="row-label"><b>{ t("No node yet") }</b></div>
            <div class="why-unplaced">
                if let Some(unplaced) = room.unplaced.get(&owner(props, rs)) {
                    <code>{ &unplaced.message }</code>
                    <p class="note">{ unplaced.shortages.join(t(" ")) }</p>
                }
            </div>
            <div class="groups">{ pods }</div>
        </section>
    })
}

fn owner(props: &NodeRowsProps, rs: &ReplicaSetView) -> Owner {
    (namespace(&props.deployment).as_str().into(), rs.name.as_str().into())
}

/// `zone=a` for `topology.kubernetes.io/zone=a`.
fn short_label(label: &str) -> &str {
    label.rsplit('/').next().unwrap_or(label)
}
