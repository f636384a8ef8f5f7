//! The line under the stage's heading: says what is going on, and offers what to do next. It keeps its height, so that nothing below it moves.

use super::icon::icon;
use super::time::play_button;
use super::why::name;
use crate::app::{Action, AssumptionsAction, DisplayAction, ManifestAction, NextStep, Panel, TerminalAction};
use crate::engine::page::progress::Progress;
use crate::words::{language, t, tf};
use rollscope_playground::command::Command;
use rollscope_playground::fixes::Fix;
use rollscope_playground::view::{DeploymentView, Undo, duration, thousands};
use std::rc::Rc;
use std::time::Duration;
use yew::prelude::*;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Visit {
    /// This is the experiment of a first visit, and the user has not changed anything in it.
    pub is_first: bool,
    /// Play is in this line, not beside the clock.
    pub has_play: bool,
    /// The user has not done anything yet.
    pub is_untouched: bool,
    /// The experiment belongs to a lesson, which says what to do next.
    pub is_lesson: bool,
    /// The lesson has asked what will happen, so nothing on the stage may tell.
    pub hides_run: bool,
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NextLineProps {
    pub deployment: DeploymentView,
    pub progress: Progress,
    pub fixes: Rc<[Fix]>,
    pub next_step: NextStep,
    pub visit: Visit,
    pub is_playing: bool,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn NextLine(props: &NextLineProps) -> Html {
    let deployment = &props.deployment;
    if deployment.stuck.is_some() {
        return stuck(props);
    }
    let note = match deployment {
        d if d.key.is_empty() => t("No Deployment owns these, so there are no rollouts. A ReplicaSet still maintains its Pods."),
        d if d.terminating_itself => t("The Deployment is being deleted, and waits until its ReplicaSets are gone."),
        d if d.paused => t("Paused: scaling still works, but a new template waits for kubectl rollout resume."),
        _ => "",
    };
    let outage = deployment.floor.as_ref().filter(|floor| floor.crossed).map(|floor| floor.at.saturating_sub(deployment.available));
    let content = match props.progress {
        _ if !note.is_empty() => html! { <p>{ deployment.kind.reword(note) }</p> },
        _ if outage.is_some() => {
            let counts = [deployment.available, deployment.replicas, outage.unwrap_or_default()].map(thousands);
            let text = tf("{} of {} Pods are available, {} below the minimum.", &[&counts[0], &counts[1], &counts[2]]);
            html! { <p class="outage"><b>{ text }</b></p> }
        }
        Progress::NotStarted if props.visit.is_lesson => html! { <p>{ t("Kubernetes has not acted on this yet.") }</p> },
        Progress::NotStarted => html! { <p>{ t("Kubernetes has not acted on this yet: press Play.") }</p> },
        Progress::Complete { after } => {
            html! { <><p><b>{ complete_after(after) }</b></p>{ moves(props) }</> }
        }
        Progress::Recovered { after } => {
            let text = tf("All Pods are available again after {}.", &[&duration(after, language())]);
            html! { <><p><b>{ text }</b></p>{ moves(props) }</> }
        }
        Progress::Running => running(props),
    };
    html! {
        <div class="next-line">
            if props.visit.has_play {
                { play_button(props.is_playing, props.next_step == NextStep::Play, &props.act) }
            }
            { content }
        </div>
    }
}

fn complete_after(after: Duration) -> String {
    match after.as_secs() {
        0 => t("Complete immediately.").to_string(),
        _ => tf("Complete after {}.", &[&duration(after, language())]),
    }
}

fn running(props: &NextLineProps) -> Html {
    let deployment = &props.deployment;
    let (available, replicas) = (thousands(deployment.available), thousands(deployment.replicas));
    let new = deployment.replica_sets.iter().find(|rs| rs.is_new);
    let old = deployment.replica_sets.iter().find(|rs| !rs.is_new && !rs.pods.is_empty());
    let text = match new.zip(old) {
        Some((new, old)) if props.visit.is_untouched => tf(
            "Kubernetes is replacing {0} of an app with {1}: {2} new Pods (running copies), {3} old.",
            &[&old.tag, &new.tag, &thousands(new.current), &thousands(old.current)],
        ),
        Some((new, _)) => {
            let old = deployment.replica_sets.iter().filter(|rs| !rs.is_new).map(|rs| rs.pods.len() as u32).sum();
            tf("Pods: {0} new, {1} old.", &[&thousands(new.current), &thousands(old)])
        }
        None => tf("{0} of {1} Pods are available.", &[&available, &replicas]),
    };
    html! {
        <>
            <p>{ text }</p>
            if props.visit.is_first && !props.visit.is_untouched && !props.is_playing {
                { moves(props) }
            }
        </>
    }
}

/// Offers the user's next steps.
fn moves(props: &NextLineProps) -> Html {
    if props.visit.is_lesson {
        return Html::default();
    }
    let is_primary = props.next_step == NextStep::ChangeImage;
    let button = |label: &'static str, class: Classes, action: Action| {
        html! { <button type="button" class={classes!("btn", class)} onclick={props.act.reform(move |_: MouseEvent| action.clone())}>{ label }</button> }
    };
    html! {
        <div class="moves" role="group" aria-label={t("Your turn")}>
            <span>{ t("Your turn:") }</span>
            { button(t("Change the version (image)"), classes!(is_primary.then_some("primary")), Action::Manifest(ManifestAction::SelectImage)) }
            // Otherwise the heading has the number of replicas, and whoever opened other panels knows the failures.
            if props.visit.is_first {
                { button(t("Change the number of Pods"), Classes::new(), Action::Manifest(ManifestAction::SelectReplicas)) }
                { button(t("Break something"), Classes::new(), Action::Display(DisplayAction::OpenPanel(Panel::Failures))) }
            }
        </div>
    }
}

/// Tells why the rollout is stuck, with buttons that mend and undo it.
fn stuck(props: &NextLineProps) -> Html {
    let Some(stuck) = &props.deployment.stuck else { return Html::default() };
    html! {
        <div class="next-line stuck">
            { icon("err") }
            <p><b>{ &stuck.title }</b>{ t(" ") }{ &stuck.details }</p>
            // In a lesson, the way out is the task.
            if !props.visit.is_lesson {
                <div class="ways-out">
                    { props.fixes.first().map(|fix| fix_button(fix, &props.act)) }
                    { props.deployment.undo.as_ref().map(|undo| undo_button(undo, props)) }
                </div>
            }
        </div>
    }
}

pub(super) fn fix_button(fix: &Fix, act: &Callback<Action>) -> Html {
    let tried = t("Tested in a copy of the cluster: the rollout completes.");
    let title = if let Command::Kubectl(line) = &fix.command { format!("{tried}\n{line}") } else { tried.to_string() };
    let (label, fix) = (fix.label(language()), fix.clone());
    html! { <button type="button" class="btn fix" {title} onclick={act.reform(move |_: MouseEvent| Action::Assumptions(AssumptionsAction::Fix(fix.clone())))}>{ label }</button> }
}

fn undo_button(undo: &Undo, props: &NextLineProps) -> Html {
    let line = undo.command.clone();
    let run = props.act.reform(move |_: MouseEvent| Action::Terminal(TerminalAction::RunForButton(line.clone())));
    let class = classes!("btn", (props.next_step == NextStep::Undo).then_some("primary"));
    html! { <button type="button" {class} title={undo.command.clone()} onclick={run}><span><span>{ t("Undo to") }{ " " }{ name(&undo.version, &undo.marked) }</span></span></button> }
}
