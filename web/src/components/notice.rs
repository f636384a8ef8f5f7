//! Notices about the page, and what to watch for in a scenario.

use super::dump::dump_time;
use super::experiments::file_button;
use super::icon::icon;
use super::release;
use crate::app::{Action, DisplayAction, DumpAction, ExperimentsAction, ManifestAction, Notice};
use crate::browser::storage::Refusal;
use crate::words::{language, t, tf};
use rollscope_api::time::Time;
use rollscope_playground::gallery::Example;
use rollscope_playground::limits::LimitMet;
use rollscope_playground::link::LinkError;
use rollscope_playground::view::clock;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NoticeBarProps {
    pub notice: Option<Notice>,
    /// Why some work is not saved.
    pub refusal: Option<Refusal>,
    pub is_lesson: bool,
    /// The scenario whose watch list is shown.
    pub watched: Option<&'static Example>,
    /// The time of the dump from which the experiment starts.
    pub dumped_at: Option<Time>,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn NoticeBar(NoticeBarProps { notice, refusal, is_lesson, watched, dumped_at, act }: &NoticeBarProps) -> Html {
    html! {
        <div class="notices" role="region" aria-label={t("Messages")}>
            if let Some(refusal) = refusal {
                { unsaved(*refusal, *is_lesson, act) }
            }
            if let Some(notice) = notice {
                { message(notice, act) }
            }
            if let Some(time) = dumped_at {
                <div class="notice calm from-dump">
                    <p>{ tf("Simulated from a dump of {}.", &[&dump_time(*time)]) }</p>
                    <button type="button" class="btn" aria-haspopup="dialog" onclick={act.reform(|_: MouseEvent| Action::Dump(DumpAction::ShowAnswer))}>{ t("Explanation") }</button>
                </div>
            }
            if let Some(example) = watched {
                { watch_list(example, act) }
            }
        </div>
    }
}

/// Cannot be closed. It goes away when everything is saved.
fn unsaved(refusal: Refusal, is_lesson: bool, act: &Callback<Action>) -> Html {
    let on_click = |action: ExperimentsAction| act.reform(move |_: MouseEvent| Action::Experiments(action.clone()));
    html! {
        <div class="notice unsaved" role="alert">
            <p>
                <b>{ t("Nothing is saved.") }</b>{ t(" ") }
                { t(match refusal {
                    Refusal::Full => "The browser's storage for this page is full. Your latest work will be lost when you close the page.",
                    Refusal::Forbidden => "The browser does not let this page store anything. Your work will be lost when you close it.",
                }) }
            </p>
            <button type="button" class="btn" onclick={on_click(ExperimentsAction::ExportEverything)}>{ t("Export everything") }</button>
            if !is_lesson {
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::SaveFile)}>{ t("Save as file") }</button>
            }
            if refusal == Refusal::Full {
                <button type="button" class="btn" aria-haspopup="dialog" onclick={on_click(ExperimentsAction::ToggleDialog)}>{ t("Make room") }</button>
            }
        </div>
    }
}

fn message(notice: &Notice, act: &Callback<Action>) -> Html {
    let on_click = |action: ExperimentsAction| act.reform(move |_: MouseEvent| Action::Experiments(action.clone()));
    let dismiss = act.reform(|_: MouseEvent| Action::Display(DisplayAction::CloseNotice));
    let close = html! { <button type="button" class="btn quiet" onclick={dismiss.clone()}>{ t("Close") }</button> };
    match notice {
        Notice::Damaged(reason) => html! {
            <div class="notice" role="alert">
                <p><b>{ t("The stored experiment cannot be read.") }</b>{ t(" ") }{ reason }{ t(" ") }{ t("It stays in the browser's storage.") }</p>
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::DownloadDamaged)}>{ t("Download it") }</button>
                <button type="button" class="btn" onclick={dismiss}>{ t("Go on") }</button>
            </div>
        },
        Notice::NotImported(reason) => simple("alert", t("Nothing was imported."), reason, close),
        Notice::NoDraft => simple("alert", t("This browser does not have that draft."), t("Ask its author for the file."), close),
        Notice::SecretsLeftOut => {
            simple("status", t("The page's address contains this lesson."), t("The values of Secrets are left out."), close)
        }
        Notice::NotOpened { name, reason, is_scenario } => not_opened(name, reason, *is_scenario, close),
        Notice::InEditor(text) => in_editor(text, act, close),
        Notice::FromLink(time) => html! {
            <div class="notice calm">
                <p><b>{ tf("From a link, at {}.", &[time]) }</b>{ t(" ") }{ t("Your changes stay in this browser.") }</p>
                { close }
            </div>
        },
        Notice::BadLink(error) => html! {
            <div class="notice" role="alert">
                <p><b class="bad">{ icon("err") }{ " " }{ error.problem(language()) }</b>{ t(" ") }{ error.advice(language()) }</p>
                if matches!(error, LinkError::CutOff { .. } | LinkError::Changed) {
                    { file_button(act) }
                }
                { close }
            </div>
        },
        Notice::TooLarge(met) => limit(t("This is too large to simulate here."), met, t("Your experiment is unchanged."), close),
        Notice::AtLimit(met) => {
            limit(&tf("The simulation stops at {}.", &[&clock(met.at)]), met, t("Everything up to that point is exact."), close)
        }
        Notice::ReleaseChanged(change) => release::notice(change, close),
        Notice::NoLesson(name) => no_lesson(name, close),
        Notice::BadLesson { name, mistakes } => bad_lesson(name, mistakes, close),
        Notice::StartedOver(id) => html! {
            <div class="notice calm" role="status">
                <p>{ t("This is a new experiment. The previous one is saved.") }</p>
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::Reopen(id.clone()))}>{ t("Bring it back") }</button>
                { close }
            </div>
        },
        Notice::LastExperiment { id, name, saved_at } => html! {
            <div class="notice calm">
                <p>{ tf("Your last experiment: {}, {}.", &[name, saved_at]) }</p>
                <button type="button" class="btn" onclick={on_click(ExperimentsAction::Reopen(id.clone()))}>{ t("Reopen") }</button>
                { close }
            </div>
        },
    }
}

fn simple(role: &'static str, heading: &str, text: &str, close: Html) -> Html {
    html! { <div class={classes!("notice", (role == "status").then_some("calm"))} {role}><p><b>{ heading }</b>{ t(" ") }{ text }</p>{ close }</div> }
}

fn limit(heading: &str, met: &LimitMet, outcome: &str, close: Html) -> Html {
    simple("alert", heading, &[&language().translate(&met.message()), outcome].join(t(" ")), close)
}

fn not_opened(name: &str, reason: &str, is_scenario: bool, close: Html) -> Html {
    let problem = match (name, is_scenario) {
        ("", true) => t("This is not a scenario.").to_string(),
        (_, true) => tf("{} is not a scenario.", &[&name]),
        ("", false) => tf("The pasted text cannot be opened: {}.", &[&reason]),
        (_, false) => tf("{} cannot be opened: {}.", &[&name, &reason]),
    };
    html! {
        <div class="notice" role="alert">
            <p>
                <b>{ problem }</b>{ t(" ") }
                if is_scenario { { reason }{ t(" ") } }
                { t("Your experiment is unchanged.") }
            </p>
            { close }
        </div>
    }
}

fn in_editor(text: &str, act: &Callback<Action>, close: Html) -> Html {
    let undo = act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::UndoOpen));
    html! {
        <div class="notice calm" role="status">
            <p>{ text }</p>
            <button type="button" class="btn" onclick={undo}>{ t("Bring back my text") }</button>
            { close }
        </div>
    }
}

fn no_lesson(name: &str, close: Html) -> Html {
    html! {
        <div class="notice" role="alert">
            <p><b>{ tf("There is no lesson {}.", &[&name]) }</b></p>
            <a class="btn" href="#lessons">{ t("All lessons") }</a>
            { close }
        </div>
    }
}

fn bad_lesson(name: &str, mistakes: &[(String, String)], close: Html) -> Html {
    html! {
        <div class="notice" role="alert">
            <p>
                <b>{ if name.is_empty() { t("This lesson has mistakes.").to_string() } else { tf("The lesson {} has mistakes.", &[&name]) } }</b>
                { t(" ") }{ t("Your experiment is unchanged.") }
            </p>
            { close }
            <ul class="mistakes">{ for mistakes.iter().map(|(line, message)| html! { <li><b>{ line }</b>{ t(" ") }{ message }</li> }) }</ul>
        </div>
    }
}

fn watch_list(example: &'static Example, act: &Callback<Action>) -> Html {
    html! {
        <section class="watch" aria-labelledby="watch-title">
            <h2 id="watch-title">{ t("What to watch for") }</h2>
            <ol>{ for example.watch.iter().map(|line| html! { <li>{ t(line) }</li> }) }</ol>
            <button type="button" class="btn quiet" onclick={act.reform(|_: MouseEvent| Action::Experiments(ExperimentsAction::ShowWatchList(false)))}>{ t("Hide") }</button>
        </section>
    }
}
