//! The page's own files. Their published names contain a hash, which the page lists in `#assets`.

use super::dom::document;
use std::collections::BTreeMap;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlScriptElement, Response, Worker, WorkerOptions, WorkerType};

/// Starts a script as a module in a Web Worker. Returns `None` if the browser refuses.
pub(super) fn module_worker(name: &str) -> Option<Worker> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    Worker::new_with_options(&asset_url(name)?, &options).ok()
}

pub(super) fn asset_url(name: &str) -> Option<String> {
    let list = document()?.get_element_by_id("assets")?.text_content()?;
    let mut urls: BTreeMap<String, String> = serde_json::from_str(&list).ok()?;
    urls.remove(name)
}

/// Returns the text of a file, whose URL may be relative to the page. `None` if it is missing or there is no network.
pub(super) async fn fetch_text(url: &str) -> Option<String> {
    async fn fetch(url: &str) -> Result<Option<String>, JsValue> {
        let Some(window) = web_sys::window() else { return Ok(None) };
        let response: Response = window.fetch_with_str(url).await?.dyn_into()?;
        Ok(if response.ok() { response.text()?.await?.as_string() } else { None })
    }
    fetch(url).await.ok().flatten().filter(|text| !is_web_page(text))
}

/// Some hosts answer a request for a missing file with a page of theirs, and the status 200.
fn is_web_page(text: &str) -> bool {
    let mut text = text.trim_start_matches('\u{feff}').trim_start();
    // A lesson may begin with a comment, too.
    while let Some((_, rest)) = text.strip_prefix("<!--").and_then(|comment| comment.split_once("-->")) {
        text = rest.trim_start();
    }
    ["<!doctype", "<html", "<head", "<body"].iter().any(|tag| text.get(..tag.len()).is_some_and(|start| start.eq_ignore_ascii_case(tag)))
}

/// Loads a JavaScript module, then calls `then`. If it cannot be loaded, nothing happens.
pub(super) fn load_module(name: &str, then: impl FnOnce() + 'static) {
    let Some(document) = document() else { return };
    let Some((url, body)) = asset_url(name).zip(document.body()) else { return };
    if let Some(script) = document.create_element("script").ok().and_then(|script| script.dyn_into::<HtmlScriptElement>().ok()) {
        script.set_type("module");
        script.set_src(&url);
        script.set_onload(Some(Closure::once_into_js(then).unchecked_ref()));
        // The body accepts any element.
        let _ = body.append_child(&script);
    }
}
