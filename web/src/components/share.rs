//! The Share dialog: what the link holds, its length, and its QR code. `embed.rs` draws its other side.

use super::embed::embed_side;
use super::icon::icon;
use super::masks::{names_choice, secrets_choice, secrets_note, variables_choice};
use super::segments::segments;
use crate::app::{Action, DisplayAction, EmbedChoices, ExperimentsAction, QrDrawing, ShareAction, SharedLink};
use crate::browser::dom::{is_checked, is_target};
use crate::words::{t, tf};
use rollscope_playground::view::thousands;
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const SHARE_ID: &str = "share";
pub(crate) const COPY_LINK_ID: &str = "copy-link";
/// The field with the link, or with what to paste into another page.
pub(crate) const SHARED_TEXT_ID: &str = "shared-text";

/// Discord cuts messages after this many characters, and Slack after about twice as many.
const SHORT_FOR_CHATS: usize = 2_000;
/// From here on, the file is the better way.
const LONG_FOR_CHATS: usize = 8_000;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ShareProps {
    /// `None` while the dialog is closed.
    pub link: Option<Rc<SharedLink>>,
    pub is_code_large: bool,
    /// `None` while the dialog shows the link.
    pub embed: Option<EmbedChoices>,
    /// For a moment after copying the text: `false` if the browser refused.
    pub copied: Option<bool>,
    pub act: Callback<Action>,
}

/// Draws the dialog. `App` opens and closes it.
#[component]
pub(crate) fn Share(ShareProps { link, is_code_large, embed, copied, act }: &ShareProps) -> Html {
    let escape = act.reform(|_: Event| Action::Display(DisplayAction::Escape));
    let toggle = act.reform(|()| Action::Share(ShareAction::Toggle));
    let close_outside = Callback::from(move |event: MouseEvent| {
        if is_target(&event, SHARE_ID) {
            toggle.emit(());
        }
    });
    html! {
        <dialog class="share" id={SHARE_ID} aria-labelledby="share-title" oncancel={escape} onclick={close_outside}>
            if let Some(link) = link {
                <div class="head">
                    <h2 id="share-title">{ t("Share") }</h2>
                    if !link.contents.is_empty() {
                        { sides(embed.is_some(), act) }
                    }
                    <span class="spacer"></span>
                    <button type="button" class="btn quiet icon" aria-label={t("Close")} title={t("Close")} onclick={on_click(act, Action::Share(ShareAction::Toggle))}>{ icon("drop") }</button>
                </div>
                if link.contents.is_empty() {
                    <p class="empty">{ t("Nothing to share yet: apply a manifest first.") }</p>
                } else {
                    <div class="sides">
                        if let Some(choices) = embed {
                            { embed_side(link, *choices, *copied, act) }
                        } else {
                            { link_side(link, *copied, act) }
                            if link.code.is_some() {
                                { code(link, *is_code_large, act) }
                            }
                        }
                    </div>
                }
            }
        </dialog>
    }
}

/// The names of the two sides. The chosen one is underlined.
fn sides(is_embed: bool, act: &Callback<Action>) -> Html {
    let show = act.reform(|shows_embed: bool| Action::Share(ShareAction::ShowEmbed(shows_embed)));
    segments("side", t("Share"), [(false, t("Link")), (true, t("Embed"))], is_embed, &show)
}

fn on_click(act: &Callback<Action>, action: Action) -> Callback<MouseEvent> {
    act.reform(move |_: MouseEvent| action.clone())
}

fn link_side(link: &SharedLink, copied: Option<bool>, act: &Callback<Action>) -> Html {
    let (moment, holds_moment) = &link.moment;
    let hold = act.reform(|event: Event| Action::Share(ShareAction::HoldMoment(is_checked(&event))));
    let is_long = link.length > LONG_FOR_CHATS;
    let style = |is_main: bool| classes!("btn", is_main.then_some("primary"));
    html! {
        <div class="link">
            <p class="lead">{ t("The link contains the whole experiment. Nothing is stored on a server.") }</p>
            <ul class="holds">
                { for link.contents.iter().map(|(what, more)| html! { <li><span>{ what }</span><span class="note" title={more.clone()}>{ more }</span></li> }) }
                <li>
                    <label><input type="checkbox" checked={*holds_moment} onchange={hold} />{ " " }{ tf("this moment, {}", &[moment]) }</label>
                    <span class="note">{ t("otherwise it opens at 0:00") }</span>
                </li>
            </ul>
            { secrets_note(&link.found) }
            { names_choice(link.masks_names, act) }
            { variables_choice(&link.found, link.masks, act) }
            <div class="copy">
                <input id={SHARED_TEXT_ID} type="text" readonly=true aria-label={t("The link")} value={link.address.clone()} />
                <button id={COPY_LINK_ID} type="button" class={style(!is_long)} onclick={on_click(act, Action::Share(ShareAction::Copy))}>
                    { icon(if copied == Some(true) { "ok" } else { "link" }) }{ t(if copied == Some(true) { "Copied" } else { "Copy link" }) }
                </button>
            </div>
            if copied == Some(false) {
                { copy_failed() }
            }
            <div class="forms">
                <span class="note">{ length_note(link.length) }</span>
                <button type="button" class={style(is_long)} onclick={on_click(act, Action::Experiments(ExperimentsAction::SaveFile))}>{ t("Save as file") }</button>
                { secrets_choice(&link.found, link.masks, act) }
            </div>
            <div class="forms">
                <span class="note">{ t("A picture for documents, with a light and a dark theme.") }</span>
                { save_picture(act, t("Save as picture"), false) }
                { save_picture(act, t("Save as animation"), true) }
            </div>
            { rest_note(link) }
        </div>
    }
}

/// Says what else the link holds, and what it does not.
pub(super) fn rest_note(link: &SharedLink) -> Html {
    html! {
        <p class="note">
            { t("Readers can see the rest of your manifests and commands, also those that you have changed since.") }
            if let Some(note) = &link.note_on_branches {
                { t(" ") }{ note }
            }
        </p>
    }
}

pub(super) fn save_picture(act: &Callback<Action>, label: &'static str, moves: bool) -> Html {
    html! { <button type="button" class="btn" onclick={on_click(act, Action::Share(ShareAction::SavePicture { moves }))}>{ label }</button> }
}

pub(super) fn copy_failed() -> Html {
    html! { <p class="bad" role="alert">{ t("The browser does not let this page copy. The text is selected: press Ctrl or ⌘ + C.") }</p> }
}

fn length_note(length: usize) -> String {
    let text = match length {
        0..=SHORT_FOR_CHATS => "{} characters. Chat apps accept at least 2,000.",
        _ if length <= LONG_FOR_CHATS => "{} characters. Discord cuts off links after 2,000, Slack after 4,000.",
        _ => "{} characters. Many chat apps cut off such long links, so send the file instead.",
    };
    tf(text, &[&thousands(length as u32)])
}

fn code(link: &SharedLink, is_large: bool, act: &Callback<Action>) -> Html {
    let Some(code) = &link.code else { return Html::default() };
    let label = t(if is_large { "QR code of the link. Make it small again" } else { "QR code of the link. Fill the screen with it" });
    html! {
        <figure class={classes!("code", is_large.then_some("large"))}>
            <button type="button" aria-label={label} onclick={on_click(act, Action::Share(ShareAction::ShowLargeCode(!is_large)))}>
                { draw_code(code, "") }
            </button>
            <figcaption class="note">{ t("Click to fill the screen, for an audience.") }</figcaption>
        </figure>
    }
}

pub(super) fn draw_code(code: &QrDrawing, class: &'static str) -> Html {
    /// Scanners need an empty margin of four squares.
    const MARGIN: i32 = 4;
    let side = code.size + 2 * MARGIN;
    html! {
        <svg {class} viewBox={format!("-{MARGIN} -{MARGIN} {side} {side}")} shape-rendering="crispEdges" aria-hidden="true"><path d={code.path.clone()} /></svg>
    }
}
