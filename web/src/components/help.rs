//! The help: keys, how to read the stage, and settings.

use super::segments::segments;
use super::top_bar::own_name;
use crate::app::{Action, DisplayAction, Settings, Theme};
use crate::browser::dom::is_checked;
use crate::words::{language, t};
use rollscope_words::{Language, key};
use yew::prelude::*;

pub(crate) const HELP_ID: &str = "keys";
/// The chosen language.
pub(crate) const HELP_LANGUAGE_ID: &str = "help-language";

const KEYS: [(&[&str], &str); 11] = [
    (&[key("Space")], key("play or pause")),
    (&[".", ","], key("one controller action forward or back")),
    (&["→", "←"], key("next or previous event")),
    (&["PageDown", "PageUp"], key("the same, on a presenter's remote")),
    (&["Home", "End"], key("go to the start, or to the end of the forecast")),
    (&["F"], key("start a new branch here")),
    (&["C"], key("compare branches or variations; there, 1 to 4 open a run")),
    (&["R"], key("replay from the start with the same seed")),
    (&["/"], key("go to kubectl")),
    (&["S"], key("share; Enter copies the link")),
    (&["?"], key("show this help")),
];
const KEYS_INSIDE: [(&[&str], &str); 6] = [
    (&[key("Ctrl or ⌘ + Enter")], key("in the manifest: apply; in kubectl edit: save")),
    (&["Tab"], key("in the manifest: indent; Esc, then Tab leaves it")),
    (&["Tab", "↑"], key("in kubectl: complete the word; recall the last command")),
    (&["Ctrl + C"], key("in kubectl: stop a running command")),
    (&["Esc"], key("leave the editor, the terminal or a panel")),
    (&["Esc"], key("on the bar of kubectl edit: cancel")),
];
const PICTURE: [&str; 5] = [
    key("A Pod is drawn solid only when it is available."),
    key("A rollout keeps two limits: a minimum of available Pods, and a maximum of Pods in total. Hatching marks the forbidden side."),
    key("Each version has its own colour, and is named after its image's tag. A Pod's shape and fill show its state."),
    key(
        "To the right of the playhead, the chart shows what will happen if you change nothing. This is computed, not guessed: the same seed gives the same run.",
    ),
    key("A change in the past starts a new branch. The old branch is kept."),
];

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct HelpProps {
    pub settings: Settings,
    pub act: Callback<Action>,
}

/// Draws the dialog. `App` opens and closes it.
#[component]
pub(crate) fn Help(HelpProps { settings, act }: &HelpProps) -> Html {
    let row = |(keys, does): &(&[&'static str], &'static str)| {
        html! { <><dt>{ for keys.iter().map(|key| html! { <><kbd>{ t(key) }</kbd>{ " " }</> }) }</dt><dd>{ t(does) }</dd></> }
    };
    html! {
        <dialog class="help" id={HELP_ID} aria-labelledby="keys-title" oncancel={act.reform(|_: Event| Action::Display(DisplayAction::Escape))}>
            <div class="sides">
                <section>
                    <h2 id="keys-title">{ t("Keys") }</h2>
                    <dl>{ for KEYS.iter().map(row) }</dl>
                    <dl>{ for KEYS_INSIDE.iter().map(row) }</dl>
                </section>
                <section>
                    <h2>{ t("How to read the picture") }</h2>
                    <ul class="lines">{ for PICTURE.iter().map(|line| html! { <li>{ t(line) }</li> }) }</ul>
                </section>
                <section class="settings">
                    <h2>{ t("The page") }</h2>
                    { switches(settings, act) }
                    <p class="note">{ t("Behaviour and messages follow the release of Kubernetes that the stage names. Everything runs in this tab; nothing is sent anywhere.") }</p>
                    <p class="note"><a href="fidelity.html" target="_blank" hreflang="en">{ t("How exact is Rollscope?") }</a></p>
                </section>
            </div>
            <div class="foot">
                <button type="button" class="btn" onclick={act.reform(|_: MouseEvent| Action::Display(DisplayAction::Escape))}>{ t("Close") }</button>
            </div>
        </dialog>
    }
}

fn switches(settings: &Settings, act: &Callback<Action>) -> Html {
    let paint = act.reform(|theme: Theme| Action::Display(DisplayAction::SetTheme(theme)));
    let speak = |choice: Language| {
        html! {
            <label>
                <input class="sr" type="radio" name="language" id={(choice == language()).then_some(HELP_LANGUAGE_ID)} checked={choice == language()} onchange={act.reform(move |_: Event| Action::Display(DisplayAction::SetLanguage(choice)))} />
                <span lang={choice.tag()}>{ own_name(choice) }</span>
            </label>
        }
    };
    let keys = act.reform(|event: Event| Action::Display(DisplayAction::SetSingleKeys(is_checked(&event))));
    let projector = act.reform(|event: Event| Action::Display(DisplayAction::SetProjector(is_checked(&event))));
    html! {
        <div class="switches">
            <div class="segments" role="radiogroup" aria-label={t("Language")}>{ for Language::ALL.map(speak) }</div>
            { segments("theme", t("Theme"), Theme::ALL.map(|theme| (theme, theme.label())), settings.theme, &paint) }
            <label><input type="checkbox" checked={settings.has_single_keys} onchange={keys} />{ " " }{ t("Single-key shortcuts") }</label>
            <label><input type="checkbox" checked={settings.is_projector} onchange={projector} />{ " " }{ t("Projector size") }</label>
        </div>
    }
}
