//! Notes above the editor about a manifest from an old tutorial: its two offers, and what a conversion has changed.

use crate::app::{Action, ManifestAction};
use crate::check::OldVersion;
use crate::words::{language, t, tf};
use rollscope_api::hint::Hint;
use rollscope_api::release::{Fact, Release};
use yew::prelude::*;

/// A lesson keeps its release, so it offers only the conversion.
pub(super) fn offers(old: &OldVersion, is_lesson: bool, act: &Callback<Action>) -> Html {
    let release: Release = old.release.parse().unwrap_or_default();
    let run = act.reform(move |_: MouseEvent| Action::Manifest(ManifestAction::RunAsItWas(release)));
    if release.has(Fact::FirstDesign) {
        return html! {
            if !is_lesson {
                <div class="manifest-note old-version" role="group" aria-label={t("The first design")}>
                    <p>{ t("This is written for the first design of Deployments.") }</p>
                    <button type="button" class="btn" onclick={run}>{ t("Run it in that design") }</button>
                </div>
            }
        };
    }
    let convert = act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::Convert));
    html! {
        <div class="manifest-note old-version" role="group" aria-label={t("Old API version")}>
            <p>{ tf("This release no longer has {}.", &[&old.api_version]) }</p>
            if !is_lesson {
                <button type="button" class="btn" onclick={run}>{ tf("Run as it was, in {}", &[&release]) }</button>
            }
            <button type="button" class="btn" onclick={convert}>{ t("Convert to apps/v1") }</button>
        </div>
    }
}

pub(super) fn changes(changes: &[(String, Hint)], act: &Callback<Action>) -> Html {
    let close = act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::CloseConversion));
    let has_several = changes.iter().any(|(name, _)| *name != changes[0].0);
    let item = |(name, change): &(String, Hint)| {
        html! { <li>if has_several { <b>{ name }{ t(": ") }</b> }{ language().translate(change) }</li> }
    };
    html! {
        <div class="manifest-note old-version" role="group" aria-label={t("Conversion")}>
            <p><b>{ t("Converted to apps/v1.") }</b>{ t(" ") }{ if changes.is_empty() { t("It behaves as before.") } else { t("This changes:") } }</p>
            <button type="button" class="btn" onclick={close}>{ t("Close") }</button>
            if !changes.is_empty() {
                <ul tabindex="0" aria-label={t("This changes:")}>{ for changes.iter().map(item) }</ul>
            }
        </div>
    }
}
