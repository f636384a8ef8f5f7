//! The page: a Kubernetes Deployment playground in a browser tab. `app.rs` reacts to the user, `engine/page.rs` computes what is shown, and
//! `components/` draw it.

mod app;
mod browser;
mod check;
mod components;
mod engine;
mod plan_job;
mod words;

use rollscope_playground::link::decode;
use wasm_bindgen::prelude::wasm_bindgen;

/// Enough for a rollout of 1,000 Pods. Untouched memory uses no physical RAM.
const HEAP_BYTES: usize = 64 << 20;

/// Does nothing, because workers load this program too: they call `check` or `do_plan_job`, and `boot.js` calls `run`.
fn main() {}

/// Draws the page.
#[wasm_bindgen]
pub fn run() {
    reserve_heap();
    browser::dom::insert_first(&rollscope_figure::glyphs::sprite());
    browser::dom::insert_first(components::SPRITE);
    browser::translations::load(app::Settings::read().language, || {
        if needs_documentation() {
            browser::documentation::load(draw);
        } else {
            draw();
            browser::documentation::load_soon();
        }
    });
}

/// Grows the Wasm memory in one step. The allocator would grow it by 64 KiB at a time, which is slow and triggers garbage collections.
fn reserve_heap() {
    let mut reserve = Vec::<u8>::new();
    // If the browser refuses, the memory grows on demand.
    let _ = reserve.try_reserve(HEAP_BYTES);
    std::hint::black_box(reserve);
}

/// A `kubectl explain` in the experiment that will be opened needs its texts when it runs again.
fn needs_documentation() -> bool {
    let link = browser::address::fragment().and_then(|fragment| decode(&fragment).ok());
    let texts = [app::ExperimentStorage::peek(), link.map(|link| link.into_scenario().to_json())];
    texts.into_iter().flatten().any(|text| text.contains("explain"))
}

fn draw() {
    let root = browser::dom::empty_root("app");
    match root {
        Some(root) => yew::Renderer::<app::App>::with_root(root).render(),
        None => yew::Renderer::<app::App>::new().render(),
    };
}
