//! The stage: a Deployment with its conditions, its ruler, and its Pods by ReplicaSet, by node, or as a table.

mod lesson;

use super::conditions::Conditions;
use super::empty_sets::EmptySets;
use super::fit::{empty_together, enlarged, open_lanes, size_of};
use super::lane::Lane;
use super::legend::{Legend, count_states};
use super::next_line::{NextLine, Visit};
use super::node_room::NodeRooms;
use super::node_rows::{NodeRows, NodeRowsProps, namespace};
use super::object_rows::ObjectRows;
use super::release;
use super::ruler::Ruler;
use super::stage_head::{StageHead, welcome};
use super::staggered::Staggered;
use super::table::Table;
use crate::app::{Action, DisplayAction, NextStep, Panel, StageChoices};
use crate::browser::frames::after;
use crate::browser::room::{Room, STAGE_ID, SizeObserver, measure};
use crate::engine::page::apply::Preview;
use crate::engine::page::progress::Progress;
use crate::engine::page::shown_deployment;
use crate::words::{language, t, tf};
use rollscope_figure::scale::Scale;
use rollscope_playground::fixes::Fix;
use rollscope_playground::scenario::Grouping;
use rollscope_playground::view::{DeploymentView, ReplicaSetView, Snapshot, duration};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct StageProps {
    pub snapshot: Rc<Snapshot>,
    pub choices: StageChoices,
    /// Names of the Pods that the aimed failure would hit.
    pub aimed: Rc<BTreeSet<String>>,
    /// Time runs too fast for Pods to fade from state to state.
    pub is_fast: bool,
    pub has_commands_ahead: bool,
    pub preview: Option<Rc<Preview>>,
    pub is_manifest_open: bool,
    pub progress: Progress,
    pub fixes: Rc<[Fix]>,
    pub next_step: NextStep,
    pub visit: Visit,
    pub is_playing: bool,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let room = use_state_eq(Room::default);
    let remeasure = {
        let room = room.setter();
        // Measuring lays out the page. With very many Pods, that must not happen in the task that draws.
        move || {
            let room = room.clone();
            after(0, move || measure().into_iter().for_each(|new| room.set(new)));
        }
    };
    let deployment = shown_deployment(&props.snapshot, &props.choices.deployment);
    // Other parts of the stage take room from the Pods.
    let other_parts = deployment.map(|d| (d.stuck.is_some(), d.rows.len(), d.key.clone(), props.snapshot.deployments.len(), props.visit));
    use_effect_with((other_parts, props.choices.grouping), {
        let remeasure = remeasure.clone();
        move |_| remeasure()
    });
    use_effect_with((), move |()| {
        let observer = SizeObserver::of(STAGE_ID, remeasure);
        move || drop(observer)
    });
    let class = classes!("panel", "stage", (!props.is_fast).then_some("has-transitions"), props.visit.is_first.then_some("roomy"));
    html! {
        <main {class} id={STAGE_ID} tabindex="-1" aria-label={t("Stage")}>
            { match (deployment, &props.preview) {
                _ if props.visit.is_lesson => lesson::draw(deployment, props, *room),
                (Some(deployment), _) => full(deployment, props, enlarged(*room, deployment.replicas)),
                (None, Some(preview)) => draw_preview(preview, props, *room),
                (None, None) => empty(props),
            } }
        </main>
    }
}

/// Without a Deployment: before the first Apply, or after everything was deleted.
fn empty(props: &StageProps) -> Html {
    let open = props.act.reform(|_: MouseEvent| Action::Display(DisplayAction::OpenPanel(Panel::Manifest)));
    html! {
        <div class="empty-stage">
            <p><b>{ t("No Deployment yet.") }</b></p>
            if props.has_commands_ahead {
                <p>{ t("This experiment has steps that have not run yet: press Play.") }</p>
            } else if props.is_manifest_open {
                <p>{ t("Write or paste a manifest, then apply it.") }</p>
            } else {
                <button type="button" class="btn primary" onclick={open}>{ t("Open the manifest") }</button>
            }
            { release::chooser(props.snapshot.release, &props.act) }
            { release::caveat(props.snapshot.release) }
        </div>
    }
}

/// Draws the Deployment of the draft as applying it would leave it.
fn draw_preview(preview: &Preview, props: &StageProps, room: Room) -> Html {
    let deployment = &preview.deployment;
    html! {
        <>
            <div class="head"><h2><b>{ "Deployment " }{ &deployment.key }</b></h2>{ release::chooser(props.snapshot.release, &props.act) }</div>
            { release::caveat(props.snapshot.release) }
            <div class="next-line"><p>{ tf("As Apply would leave it, after {}.", &[&duration(preview.after, language())]) }</p></div>
            <div class="ahead">
                <Ruler deployment={deployment.clone()} scale={Scale::of(deployment)} track={room.track} />
                { for body(deployment, props, enlarged(room, deployment.replicas)) }
            </div>
        </>
    }
}

fn full(deployment: &DeploymentView, props: &StageProps, room: Room) -> Html {
    let table = |is_shown: bool| {
        html! { <Table deployment={deployment.clone()} clock={props.snapshot.clock.clone()} {is_shown} act={props.act.clone()} /> }
    };
    html! {
        <>
            if props.visit.is_first {
                { welcome() }
            } else {
                <StageHead snapshot={props.snapshot.clone()} deployment={deployment.clone()} choices={props.choices.clone()}
                    is_lesson={props.visit.is_lesson} act={props.act.clone()} />
                { release::caveat(props.snapshot.release) }
            }
            <NextLine deployment={deployment.clone()} fixes={props.fixes.clone()} progress={props.progress} next_step={props.next_step} visit={props.visit}
                is_playing={props.is_playing} act={props.act.clone()} />
            if !props.visit.is_first && !deployment.key.is_empty() {
                <Conditions conditions={deployment.conditions.clone()} deadline={deployment.deadline_left} deployment={deployment.key.clone()} act={props.act.clone()} />
            }
            <Staggered is_fast={props.is_fast} delay_frames=1>
                <Ruler deployment={deployment.clone()} scale={Scale::of(deployment)} track={room.track} />
            </Staggered>
            if !deployment.rows.is_empty() {
                <Staggered is_fast={props.is_fast} delay_frames=1>
                    <ObjectRows rows={deployment.rows.clone()} scale={Scale::of(deployment)} act={props.act.clone()} />
                </Staggered>
            }
            <div class="stage-body">
                <Staggered is_fast={props.is_fast} delay_frames=2>{ body(deployment, props, room).unwrap_or_else(|| table(true)) }</Staggered>
                { probe() }
            </div>
            <Legend counts={count_states(deployment)} counts_late={deployment.counts_late} marked={props.choices.marked} act={props.act.clone()} />
            if props.choices.grouping != Grouping::Table {
                <div class="sr"><Staggered is_fast={props.is_fast} delay_frames=4>{ table(false) }</Staggered></div>
            }
        </>
    }
}

/// An invisible lane, which tells `browser/room.rs` how much room there is.
fn probe() -> Html {
    html! { <div class="lane probe" aria-hidden="true"><i class="id"></i><div class="bars"></div><div class="cells"><svg class="pod"></svg></div></div> }
}

/// Draws the Pods by ReplicaSet or by node. Returns `None` for the table.
fn body(deployment: &DeploymentView, props: &StageProps, room: Room) -> Option<Html> {
    let size = size_of(deployment, room);
    let style = format!("--pod:{:.1}px", room.pod);
    match props.choices.grouping {
        Grouping::ReplicaSet => {
            let (open, empty) = (open_lanes(&deployment.replica_sets), empty_together(deployment));
            let namespace = namespace(deployment);
            let lane = |(index, rs): (usize, &ReplicaSetView)| {
                html! {
                    <Lane key={rs.name.clone()} replica_set={rs.clone()} namespace={namespace.clone()} min_ready_seconds={deployment.min_ready_seconds}
                        scale={Scale::of(deployment)} {size} {room} is_open={open.contains(&index)} is_owned={!deployment.key.is_empty()} is_serving={deployment.stuck.is_some() && !rs.is_new}
                        choices={props.choices.clone()} aimed={props.aimed.clone()} act={props.act.clone()} />
                }
            };
            let (empty, lanes): (Vec<_>, Vec<_>) = deployment.replica_sets.iter().enumerate().partition(|(index, _)| empty.contains(index));
            let empty: Vec<ReplicaSetView> = empty.into_iter().map(|(_, rs)| rs.clone()).collect();
            Some(html! {
                <div class="tree" {style}>
                    { for lanes.into_iter().map(lane) }
                    if !empty.is_empty() {
                        <EmptySets replica_sets={empty} namespace={namespace.clone()} act={props.act.clone()} />
                    }
                </div>
            })
        }
        Grouping::Node => {
            let (deployment, nodes, choices) = (deployment.clone(), props.snapshot.nodes.clone(), props.choices.clone());
            let rows = NodeRowsProps { deployment, nodes, size, room, choices, aimed: props.aimed.clone(), act: props.act.clone() };
            Some(match props.snapshot.room.clone() {
                Some(room) => html! { <div {style}><NodeRooms {rows} {room} /></div> },
                None => html! { <div {style}><NodeRows ..rows /></div> },
            })
        }
        Grouping::Table => None,
    }
}
