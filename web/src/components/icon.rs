//! Icons. Their drawings are in `sprite.svg`.

use yew::prelude::*;

/// All icons of the page, to be inserted once.
pub(crate) const SPRITE: &str = include_str!("sprite.svg");

/// Draws an icon. Screen readers ignore it, so its button needs a label.
pub(crate) fn icon(name: &'static str) -> Html {
    html! { <svg class="ico" aria-hidden="true"><use href={format!("#i-{name}")} /></svg> }
}
