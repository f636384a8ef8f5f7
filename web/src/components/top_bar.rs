//! The top bar: experiments, a status message, language, theme and help.

use super::icon::icon;
use super::panel_names::PanelNames;
use crate::app::{Action, DisplayAction, ExperimentsAction, LessonAction, OpenPanels, PlannerAction, Settings, ShareAction};
use crate::browser::dom::selected_value;
use crate::words::{language, t, tf};
use rollscope_words::Language;
use yew::prelude::*;

pub(crate) const LANGUAGE_ID: &str = "language";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TopBarProps {
    /// The experiment's name.
    pub name: String,
    /// A short message. On phones, the time panel shows it.
    pub status: Option<AttrValue>,
    pub settings: Settings,
    /// The title of the lesson that is played.
    pub lesson: Option<String>,
    /// The visible panels. `None` on phones, which have their names below the stage.
    pub panels: Option<OpenPanels>,
    pub hides_cause: bool,
    pub act: Callback<Action>,
}

/// The name of a language in itself.
pub(super) fn own_name(language: Language) -> &'static str {
    match language {
        Language::En => "English",
        Language::ZhCn => "中文",
    }
}

#[component]
pub(crate) fn TopBar(TopBarProps { name, status, settings, lesson, panels, hides_cause, act }: &TopBarProps) -> Html {
    let theme = tf("Theme: {}", &[&settings.theme.label()]);
    let choose_language = act.reform(|event: Event| {
        Action::Display(DisplayAction::SetLanguage(Language::from_tag(&selected_value(&event)).unwrap_or_default()))
    });
    let open = act.reform(|_: MouseEvent| Action::Experiments(ExperimentsAction::ToggleDialog));
    let option = |item: Language| {
        html! { <option value={item.tag()} lang={item.tag()} selected={item == language()}>{ own_name(item) }</option> }
    };
    html! {
        <header class="top">
            <div class="brand">
                <svg viewBox="0 0 24 24" width="22" height="22" aria-hidden="true">
                    <rect x="1.5" y="13" width="9" height="9" rx="1.5" fill="none" stroke="currentColor" stroke-width="2" />
                    <rect x="13" y="2" width="9.5" height="9.5" rx="1.5" fill="currentColor" />
                    <path d="M1 7h9M14 17h9" stroke="currentColor" stroke-width="2" />
                </svg>
                <h1>{ "Rollscope" }</h1>
            </div>
            if let Some(title) = lesson {
                { lessons_button(act) }
                <span class="note experiment-name"><span>{ title }</span></span>
            } else {
                <button type="button" class="btn quiet" aria-haspopup="dialog" onclick={open.clone()}>{ t("Scenarios") }{ icon("down") }</button>
                { lessons_button(act) }
                <button type="button" class="btn quiet experiment-name" aria-haspopup="dialog" title={t("Rename, save or open an experiment")} onclick={open}><span>{ name }</span></button>
            }
            if let Some(status) = status {
                <div class="notice calm">
                    <p>{ status }</p>
                    <button type="button" class="btn quiet" onclick={act.reform(|_: MouseEvent| Action::Display(DisplayAction::CloseStatus))}>{ t("Close") }</button>
                </div>
            }
            <span class="spacer"></span>
            if let Some(panels) = panels {
                <PanelNames visible={panels.clone()} hides_cause={*hides_cause} act={act.clone()} />
            }
            if lesson.is_some() {
                <button type="button" class="btn" onclick={act.reform(|_: MouseEvent| Action::Lesson(LessonAction::OpenInPlayground))}>{ t("Open in the playground") }</button>
            } else {
                <button type="button" class="btn quiet wide opens-planner" aria-haspopup="dialog" title={t("Plan a rollout")} onclick={act.reform(|_: MouseEvent| Action::Planner(PlannerAction::Open))}>{ t("Plan") }</button>
                <button type="button" class="btn" aria-haspopup="dialog" title={t("Share  S")} onclick={act.reform(|_: MouseEvent| Action::Share(ShareAction::Toggle))}>{ t("Share") }</button>
            }
            <select id={LANGUAGE_ID} aria-label={t("Language")} onchange={choose_language}>{ for Language::ALL.map(option) }</select>
            <button type="button" class="btn quiet icon wide" aria-label={theme.clone()} title={theme} onclick={act.reform(|_: MouseEvent| Action::Display(DisplayAction::NextTheme))}>{ icon("theme") }</button>
            <button type="button" class="btn quiet icon" aria-label={t("Keys and help (?)")} title={t("Keys and help  ?")} onclick={act.reform(|_: MouseEvent| Action::Display(DisplayAction::ToggleHelp))}><b>{ "?" }</b></button>
        </header>
    }
}

fn lessons_button(act: &Callback<Action>) -> Html {
    let open = act.reform(|_: MouseEvent| Action::Lesson(LessonAction::ToggleList));
    html! { <button type="button" class="btn quiet" aria-haspopup="dialog" onclick={open}>{ t("Lessons") }{ icon("down") }</button> }
}
