//! The dialog of experiments: the present one, the page's scenarios, and saved ones.

use super::masks::{names_choice, secrets_choice, variables_choice};
use crate::app::{Action, DisplayAction, DumpAction, ExperimentView, ExperimentsAction, LessonAction, PlannerAction, Summary, shown_name};
use crate::browser::dom::input_value;
use crate::browser::{clock, files};
use crate::words::{language, t, tf};
use rollscope_playground::gallery::{Example, LISTED};
use yew::prelude::*;

pub(crate) const EXPERIMENTS_ID: &str = "experiments";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ExperimentsProps {
    pub experiment: ExperimentView,
    /// A closed dialog is empty.
    pub is_open: bool,
    pub act: Callback<Action>,
}

/// Draws the dialog. `App` opens and closes it.
#[component]
pub(crate) fn Experiments(ExperimentsProps { experiment, is_open, act }: &ExperimentsProps) -> Html {
    let content = if *is_open { content(experiment, act) } else { Html::default() };
    html! {
        <dialog class="experiments" id={EXPERIMENTS_ID} aria-label={t("Experiments")} oncancel={act.reform(|_: Event| Action::Display(DisplayAction::Escape))}>
            { content }
        </dialog>
    }
}

fn content(experiment: &ExperimentView, act: &Callback<Action>) -> Html {
    html! {
        <>
            <div class="close">
                <button type="button" class="btn quiet" onclick={act.reform(|_: MouseEvent| Action::Display(DisplayAction::Escape))}>{ t("Close") }</button>
            </div>
            <section aria-labelledby="present-title">
                <h2 id="present-title">{ t("This experiment") }</h2>
                { present(experiment, act) }
                { all_work(experiment, act) }
                { saved_experiments(&experiment.others, act) }
                if let Some(name) = &experiment.deleted {
                    <div class="buttons" role="status">
                        <button type="button" class="btn" onclick={act.reform(|_: MouseEvent| Action::Experiments(ExperimentsAction::UndoDelete))}>{ tf("Bring back {}", &[name]) }</button>
                    </div>
                }
            </section>
            <section aria-labelledby="scenarios-title">
                <h2 id="scenarios-title">{ t("Scenarios") }</h2>
                <p class="note">{ t(if experiment.is_saved { "Choosing one starts a new experiment. The current one is saved." } else { "Choosing one starts a new experiment. The current one is kept until you close the page." }) }</p>
                // Phones have no room for it in the top bar.
                <div class="buttons"><button type="button" class="btn" onclick={act.reform(|_: MouseEvent| Action::Lesson(LessonAction::ToggleList))}>{ t("All lessons") }</button></div>
                <ul class="picks scenarios">{ for LISTED.iter().map(|example| example_button(example, experiment, act)) }</ul>
            </section>
        </>
    }
}

fn present(experiment: &ExperimentView, act: &Callback<Action>) -> Html {
    let on_click = |action: ExperimentsAction| act.reform(move |_: MouseEvent| Action::Experiments(action.clone()));
    let rename = act.reform(|event: InputEvent| Action::Experiments(ExperimentsAction::Rename(input_value(&event))));
    let has_hidden_watch_list = experiment.example.is_some() && !experiment.shows_watch_list;
    html! {
        <>
            <label class="field"><span>{ t("Name") }</span><input type="text" maxlength="80" value={experiment.name.clone()} oninput={rename} /></label>
            <p class="note">{ t(if experiment.is_saved { "Kept in this browser, with all of its branches." } else { "Not saved: the browser refused to store it. Export everything, or save it as a file." }) }</p>
            <div class="buttons">
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::SaveFile)}>{ t("Save as file") }</button>
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::CopyScenario)}>{ t("Copy as scenario") }</button>
                { file_button(act) }
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::New)}>{ t("New experiment") }</button>
                <button type="button" class="btn" aria-haspopup="dialog" onclick={act.reform(|_: MouseEvent| Action::Dump(DumpAction::Ask))}>{ t("Explain my stuck rollout") }</button>
                <button type="button" class="btn" onclick={act.reform(|_: MouseEvent| Action::Planner(PlannerAction::Open))}>{ t("Plan a rollout") }</button>
                if has_hidden_watch_list {
                    <button type="button" class="btn" onclick={on_click(ExperimentsAction::ShowWatchList(true))}>{ t("What to watch for") }</button>
                }
            </div>
            { secrets_choice(&experiment.found, experiment.masks, act) }
            { names_choice(experiment.masks_names, act) }
            { variables_choice(&experiment.found, experiment.masks, act) }
            if let Some(note) = &experiment.note_on_branches {
                <p class="note">{ note }</p>
            }
            <p class="note">{ t("A scenario file can also be dropped on the page, or pasted.") }</p>
        </>
    }
}

fn all_work(experiment: &ExperimentView, act: &Callback<Action>) -> Html {
    let on_click = |action: ExperimentsAction| act.reform(move |_: MouseEvent| Action::Experiments(action.clone()));
    html! {
        <>
            <h2>{ t("All your work") }</h2>
            <p class="note">{ t("Browsers may clear their storage, Safari after seven days without a visit. An export has all experiments with their branches and the values of Secrets, your own lessons and your progress.") }</p>
            <div class="buttons">
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::ExportEverything)}>{ t("Export everything") }</button>
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::ChooseExport)}>{ t("Import …") }</button>
            </div>
            if let Some(news) = &experiment.news {
                <p class="news" role="alert">{ news }</p>
            }
        </>
    }
}

/// Says when something was saved, or that it was not.
pub(super) fn saved_when(saved_at: f64, is_unsaved: bool) -> String {
    match is_unsaved {
        true => t("not saved").to_string(),
        false if saved_at > 0.0 => clock::format(saved_at, language().tag()),
        false => t("date unknown").to_string(),
    }
}

/// A button that opens a scenario file.
pub(super) fn file_button(act: &Callback<Action>) -> Html {
    let open = act.reform(|files| Action::Experiments(ExperimentsAction::OpenFiles(files)));
    let read = Callback::from(move |event: Event| files::read_chosen(&event, open.clone()));
    html! {
        <label class="btn">
            <input class="sr" type="file" multiple=true accept=".yaml,.yml,.json,.md,.txt" onchange={read} />
            { t("Open file …") }
        </label>
    }
}

fn example_button(example: &'static Example, experiment: &ExperimentView, act: &Callback<Action>) -> Html {
    let is_current = experiment.example == Some(example);
    html! {
        <li>
            <button type="button" class="pick" aria-current={is_current.then_some("true")} onclick={act.reform(|_: MouseEvent| Action::Experiments(ExperimentsAction::StartExample(example.id)))}>
                <b>{ t(example.title) }</b>
                <span>{ t(example.about) }</span>
            </button>
        </li>
    }
}

fn saved_experiments(others: &[Summary], act: &Callback<Action>) -> Html {
    if others.is_empty() {
        return Html::default();
    }
    let row = |summary: &Summary| {
        let name = shown_name(&summary.name, &summary.example);
        let when = saved_when(summary.saved_at, summary.is_unsaved);
        let what =
            if summary.saved_at > 0.0 { tf("{} · {} Pods · {} commands", &[&when, &summary.pods, &summary.commands]) } else { when };
        let (reopen, delete) = (summary.id.clone(), summary.id.clone());
        let delete_label = tf("Delete {}", &[&name]);
        html! {
            <li key={summary.id.clone()}>
                <button type="button" class="pick" onclick={act.reform(move |_: MouseEvent| Action::Experiments(ExperimentsAction::Reopen(reopen.clone())))}>
                    <b>{ name }</b>
                    <span>{ what }</span>
                </button>
                <button type="button" class="btn quiet" aria-label={delete_label.clone()} title={delete_label} onclick={act.reform(move |_: MouseEvent| Action::Experiments(ExperimentsAction::Delete(delete.clone())))}>{ t("Delete") }</button>
            </li>
        }
    };
    html! {
        <>
            <h2>{ t("Reopen") }</h2>
            <ul class="picks saved">{ for others.iter().map(row) }</ul>
        </>
    }
}
