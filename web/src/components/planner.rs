//! The planner: what the user knows at the left, what will happen in the middle, and what to change at the right.

mod advice;
mod dials;
mod gauges;
mod map;
mod run;

use super::icon::icon;
use crate::app::{Action, PlanAnswer, PlannerAction, PlannerLook, Question};
use crate::browser::dom::{input_value, selected_value};
use crate::browser::files::read_chosen;
use crate::words::{language, place, t, tf};
use advice::Advice;
use dials::Dials;
use rollscope_plan::answer::{breaches_text, cell_text, gauges as read_gauges, headline};
use rollscope_plan::{Problem, Survey};
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const PLANNER_ID: &str = "planner";
pub(crate) const PLAN_TITLE_ID: &str = "plan-title";
pub(crate) const PLAN_EDITOR_ID: &str = "plan-editor";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PlannerProps {
    pub is_open: bool,
    pub question: Rc<Question>,
    pub answer: PlanAnswer,
    pub is_busy: bool,
    pub look: PlannerLook,
    pub act: Callback<Action>,
}

fn on_click(act: &Callback<Action>, action: PlannerAction) -> Callback<MouseEvent> {
    act.reform(move |_| Action::Planner(action.clone()))
}

/// Draws the dialog. `App` opens and closes it.
#[component]
pub(crate) fn Planner(props: &PlannerProps) -> Html {
    let PlannerProps { question, answer, look, act, .. } = props;
    let classes = classes!("planner", look.shows_manifest.then_some("shows-manifest"), look.shows_dials.then_some("shows-dials"));
    html! {
        <dialog class={classes} id={PLANNER_ID} aria-labelledby={PLAN_TITLE_ID} oncancel={act.reform(|_: Event| Action::Planner(PlannerAction::Close))}>
            if props.is_open {
                { bar(props) }
                <div class="plan">
                    { manifest(props) }
                    <Dials given={question.given} plan={answer.survey.as_ref().map(|survey| survey.plan.clone())} look={look.clone()} act={act.clone()} />
                    <section class="plan-answer" aria-label={t("What will happen")} aria-busy={props.is_busy.to_string()} tabindex="0">
                        { answer.survey.as_ref().map_or_else(|| no_answer(props), |survey| outcome(survey, props)) }
                    </section>
                    <Advice answer={answer.clone()} copied={look.copied} act={act.clone()} />
                    { answer.survey.as_ref().map(|survey| last_line(survey, props)).unwrap_or_default() }
                </div>
            }
        </dialog>
    }
}

fn bar(PlannerProps { answer, look, act, question, .. }: &PlannerProps) -> Html {
    let plan = answer.survey.as_ref().map(|survey| &survey.plan);
    let chosen = plan.map_or(&question.key, |plan| &plan.key);
    let option = |key: &String| html! { <option value={key.clone()} selected={key == chosen}>{ key.strip_prefix("default/").unwrap_or(key) }</option> };
    let choose = act.reform(|event: Event| Action::Planner(PlannerAction::ChooseDeployment(selected_value(&event))));
    html! {
        <div class="plan-bar">
            <h2 id={PLAN_TITLE_ID} tabindex="-1">{ t("Plan a rollout") }</h2>
            if answer.deployments.len() > 1 {
                <select aria-label="Deployment" onchange={choose}>{ for answer.deployments.iter().map(option) }</select>
            } else if let Some(plan) = plan {
                <span class="plan-name">{ plan.name() }</span>
            }
            <span class="spacer"></span>
            <button type="button" class="btn plan-fold" aria-expanded={look.shows_manifest.to_string()} onclick={on_click(act, PlannerAction::ToggleManifest)}>{ t("Manifest") }</button>
            <button type="button" class="btn" title={t("Back to the experiment  Esc")} onclick={on_click(act, PlannerAction::Close)}>{ t("Close") }</button>
        </div>
    }
}

fn manifest(PlannerProps { question, look, act, .. }: &PlannerProps) -> Html {
    let edit = act.reform(|event: InputEvent| Action::Planner(PlannerAction::Edit(input_value(&event))));
    let open = act.reform(|files| Action::Planner(PlannerAction::OpenFiles(files)));
    html! {
        <section class="panel manifest" aria-label={t("Manifest to plan")}>
            <div class="head">
                <h3>{ t("Manifest") }</h3>
                <span class="spacer"></span>
                <label class="btn quiet">{ t("Open files") }<input type="file" class="sr" multiple=true onchange={move |event: Event| read_chosen(&event, open.clone())} /></label>
                <button type="button" class="btn quiet" onclick={on_click(act, PlannerAction::UseExample)}>{ t("Example") }</button>
            </div>
            <p class="manifest-note">{ t("From Helm, Kustomize or kubectl get. A dump with Pods and Nodes sets the dials.") }</p>
            <div class="body">
                if !look.has_editor {
                    <textarea aria-label={t("Manifest")} spellcheck="false" autocapitalize="off" value={question.text.clone()} oninput={edit} />
                }
                <div class="editor" id={PLAN_EDITOR_ID} hidden={!look.has_editor}></div>
            </div>
        </section>
    }
}

fn no_answer(PlannerProps { answer, question, .. }: &PlannerProps) -> Html {
    let problem = |Problem { line, message, hints }: &Problem| {
        html! { <li><b>{ place(language(), *line, 0) }</b>{ " " }<code>{ message }</code>{ " " }{ hints.join("; ") }</li> }
    };
    let (is_blank, problems) = (question.text.trim().is_empty(), &answer.problems[..answer.problems.len().min(20)]);
    let title = match problems {
        _ if is_blank => t("Paste a manifest with a Deployment, or drop its file here."),
        [] => t("Planning …"),
        _ => t("This cannot be planned."),
    };
    html! {
        <>
            <h3 class="plan-verdict" aria-live="polite">{ title }</h3>
            if !is_blank && !problems.is_empty() {
                <ul class="plan-problems">{ for problems.iter().map(problem) }</ul>
            }
        </>
    }
}

fn outcome(survey: &Rc<Survey>, PlannerProps { answer, is_busy, act, .. }: &PlannerProps) -> Html {
    let (plan, shown) = (&survey.plan, answer.shown);
    let inspection = answer.inspection.as_ref().filter(|inspection| inspection.strategy == shown);
    let diagnosis = inspection.and_then(|inspection| inspection.diagnosis.as_ref());
    let gauges = read_gauges(survey, shown, language()).filter(|_| plan.replicas > 0);
    let title =
        if survey.tallies[shown].runs() == 0 { t("Planning …").to_string() } else { headline(survey, shown, diagnosis, language()) };
    html! {
        <>
            <h3 class="plan-verdict">{ &title }</h3>
            // Screen readers hear the final verdict, not each one on the way.
            <p class="sr" role="status">{ if *is_busy { "" } else { &title } }</p>
            <div class="plan-warnings">{ for plan.warnings.iter().map(|warning| html! { <p>{ icon("err") }{ warning }</p> }) }</div>
            <div>
                if let Some(gauges) = &gauges {
                    { gauges::draw(gauges, survey, shown) }
                } else if survey.tallies[shown].stuck > 0 {
                    { advice::way_out(survey, shown, diagnosis, act) }
                }
            </div>
            <map::StrategyMap survey={survey.clone()} {shown} act={act.clone()} />
            if let Some([time, ..]) = &gauges {
                <run::RunChart survey={survey.clone()} {shown} inspection={inspection.cloned()} end_seconds={time.end} act={act.clone()} />
            }
        </>
    }
}

/// On phones, the verdict and Play stay at the bottom.
fn last_line(survey: &Survey, PlannerProps { answer: PlanAnswer { shown, .. }, act, .. }: &PlannerProps) -> Html {
    let fits = survey.fits(*shown);
    let verdict = if fits {
        tf("It fits: {}", &[&survey.plan.map.strategies[*shown].name(language())])
    } else {
        breaches_text(survey, *shown, language())
    };
    html! {
        <div class="plan-last">
            <p><b class={classes!((!fits).then_some("bad"))}>{ cell_text(survey, *shown, language()) }</b>{ verdict }</p>
            <button type="button" class="btn primary" onclick={on_click(act, PlannerAction::Play(*shown))}>{ icon("play") }{ t("Play this run") }</button>
        </div>
    }
}
