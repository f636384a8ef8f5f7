//! The heading of the stage: what the page is for, or the Deployment with values that lead to the manifest.

use super::node_rows::namespace;
use super::release;
use super::segments::segments;
use crate::app::{Action, DisplayAction, ManifestAction, StageChoices};
use crate::browser::dom::selected_value;
use crate::words::{t, tf};
use rollscope_figure::scene::UNOWNED;
use rollscope_playground::scenario::Grouping;
use rollscope_playground::view::{DeploymentView, Snapshot, Subject, thousands};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct StageHeadProps {
    pub snapshot: Rc<Snapshot>,
    pub deployment: DeploymentView,
    pub choices: StageChoices,
    /// The texts of a lesson are written for its release.
    pub is_lesson: bool,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn StageHead(props: &StageHeadProps) -> Html {
    let deployment = &props.deployment;
    let group = props.act.reform(|grouping: Grouping| Action::Display(DisplayAction::GroupBy(grouping)));
    html! {
        <div class="head">
            { title(props) }
            if !deployment.key.is_empty() {
                { values(deployment, &props.act) }
            }
            if !props.is_lesson {
                { release::chooser(props.snapshot.release, &props.act) }
            }
            <span class="spacer"></span>
            { segments("grouping", t("Group Pods by"), Grouping::ALL.map(|grouping| (grouping, deployment.kind.reword(t(grouping.label())))), props.choices.grouping, &group) }
        </div>
    }
}

/// The heading of a first visit.
pub(crate) fn welcome() -> Html {
    html! { <h2 class="welcome">{ t("Change a Deployment and see what Kubernetes does, and why.") }</h2> }
}

/// The number of replicas and the image. A click selects them in the manifest.
fn values(deployment: &DeploymentView, act: &Callback<Action>) -> Html {
    let replicas = deployment.replicas;
    let count = if replicas == 1 { t("1 replica").to_string() } else { tf("{} replicas", &[&thousands(replicas)]) };
    let image = deployment.image.clone();
    let short = image.rsplit('/').next().unwrap_or_default().to_string();
    let value = |text: String, title: String, action: ManifestAction| {
        let change = act.reform(move |_: MouseEvent| Action::Manifest(action.clone()));
        html! { <button type="button" class="value" {title} onclick={change}>{ text }</button> }
    };
    html! {
        <span class="values">
            { value(count, t("Change it in the manifest").to_string(), ManifestAction::SelectReplicas) }
            if !short.is_empty() {
                { value(short, image, ManifestAction::SelectImage) }
            }
        </span>
    }
}

/// The Deployment's name, which opens the details. If there are several Deployments, the name is in a list of them.
fn title(props: &StageHeadProps) -> Html {
    let StageHeadProps { snapshot, deployment, act, .. } = props;
    let deployments = &snapshot.deployments;
    let is_owned = !deployment.key.is_empty();
    let namespaces: BTreeSet<AttrValue> = deployments.iter().map(namespace).collect();
    let shows_namespace = namespaces.len() > 1 || namespaces.iter().any(|namespace| namespace != "default");
    let name = |d: &DeploymentView| if shows_namespace { d.key.clone() } else { d.name.clone() };
    let subject = Subject::Deployment(deployment.key.clone());
    let open = act.reform(move |_: MouseEvent| Action::Display(DisplayAction::OpenDetails(subject.clone())));
    let choices = deployments.len() + usize::from(snapshot.loose.is_some());
    let choose = act.reform(|event: Event| Action::Display(DisplayAction::ShowDeployment(selected_value(&event))));
    let has_list = choices > 1;
    html! {
        <>
            <h2 class={(has_list && !is_owned).then_some("sr")}>
                if is_owned {
                    <button type="button" class="plain" onclick={open} title={t("YAML, conditions, Events")}>
                        <span class={(!has_list).then_some("kind")}>{ "Deployment " }</span><b class={has_list.then_some("sr")}>{ name(deployment) }</b>
                    </button>
                } else {
                    <b>{ t("Without a Deployment") }</b>
                }
            </h2>
            if has_list {
                <select class="chooser" aria-label={t("Deployment to show")} onchange={choose}>
                    { for deployments.iter().map(|d| html! { <option value={d.key.clone()} selected={d.key == deployment.key}>{ name(d) }</option> }) }
                    if snapshot.loose.is_some() {
                        <option value={UNOWNED} selected={!is_owned}>{ t("Without a Deployment") }</option>
                    }
                </select>
            }
        </>
    }
}
