//! The values that a link or a file would pass on, and the choices about them.

use super::icon::icon;
use crate::app::{Action, ShareAction};
use crate::browser::dom::is_checked;
use crate::words::{language, t, tf};
use rollscope_playground::redact::{Found, Masks};
use yew::prelude::*;

/// Says which values of Secrets are left out.
pub(super) fn secrets_note(found: &Found) -> Html {
    if found.secret_keys.is_empty() {
        return Html::default();
    }
    let keys = found.readable_keys();
    html! {
        <p class="secrets">
            { icon("ok") }{ " " }<b>{ t("The values of Secrets are left out.") }</b>{ t(" ") }
            if !keys.is_empty() {
                <span class="note">{ tf("Their keys remain: {}.", &[&language().list(&keys)]) }</span>
            }
        </p>
    }
}

/// Lets a file have the values of Secrets. A link never has them.
pub(super) fn secrets_choice(found: &Found, masks: Masks, act: &Callback<Action>) -> Html {
    let keep = act.reform(move |event: Event| Action::Share(ShareAction::Mask(Masks { secrets: !is_checked(&event), ..masks })));
    html! {
        if !found.secret_keys.is_empty() {
            <label class="mask"><input type="checkbox" checked={!masks.secrets} onchange={keep} />{ t("Keep the values of Secrets in the file") }</label>
        }
    }
}

/// Says how much of a dump is passed on, and offers to mask it. `masks_names` is `None` without a dump.
pub(super) fn names_choice(masks_names: Option<bool>, act: &Callback<Action>) -> Html {
    let Some(is_masked) = masks_names else { return Html::default() };
    let mask = act.reform(|event: Event| Action::Share(ShareAction::MaskNames(is_checked(&event))));
    html! {
        <div>
            <p class="note">{ t("Of the dump, a link or a file keeps only what the Deployment on the stage needs, and those that your commands name.") }</p>
            <label class="mask"><input type="checkbox" checked={is_masked} onchange={mask} />{ t("Mask names, images and addresses") }</label>
        </div>
    }
}

/// Lists the values of environment variables, and offers to mask them.
pub(super) fn variables_choice(found: &Found, masks: Masks, act: &Callback<Action>) -> Html {
    if found.variables.is_empty() {
        return Html::default();
    }
    let mask = act.reform(move |event: Event| Action::Share(ShareAction::Mask(Masks { variables: is_checked(&event), ..masks })));
    let state = if masks.variables { "Masked: {}" } else { "Readers can see these: {}" };
    html! {
        <div class={classes!("variables", masks.variables.then_some("masked"))}>
            <label class="mask"><input type="checkbox" checked={masks.variables} onchange={mask} />{ t("Mask environment values") }</label>
            <span class="note">{ tf(state, &[&found.variables.len()]) }</span>
            <ul tabindex="0" aria-label={t("Environment values")}>{ for found.variables.iter().map(|variable| html! { <li>{ variable }</li> }) }</ul>
        </div>
    }
}
