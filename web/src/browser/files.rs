//! Files and the clipboard: downloads, copies, and texts that are opened, dropped or pasted.

use super::dom::{document, pasted_text};
use super::frames::after;
use js_sys::futures::spawn_local;
use js_sys::{Array, JsString, Uint8Array};
use rollscope_api::hint::Hint;
use rollscope_api::limits::MAX_BYTES;
use rollscope_playground::reader::{Content, Text, decode, recognise, too_large};
use rollscope_words::key;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{
    Blob, DataTransfer, DragEvent, Element, File, FileList, HtmlAnchorElement, HtmlDocument, HtmlElement, HtmlInputElement,
    HtmlTextAreaElement, Url,
};
use yew::{Callback, Event, TargetCast};

/// How long a download may take to begin, in milliseconds.
const DOWNLOAD_BEGINS_MS: i32 = 10_000;

/// A file that the user opened or dropped, or a pasted text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OpenedFile {
    /// Empty for a pasted text.
    pub name: String,
    /// Or why the file cannot be read.
    pub text: Result<Text, Hint>,
}

impl OpenedFile {
    pub(crate) fn pasted(text: String) -> OpenedFile {
        OpenedFile { name: String::new(), text: Ok(Text { text, damaged_line: None }) }
    }
}

/// Downloads a text as a file.
pub(crate) fn download(name: &str, text: &str) {
    let Some(document) = document() else { return };
    let Ok(blob) = Blob::new_with_str_sequence(&Array::of1(&text.into())) else { return };
    let Ok(url) = Url::create_object_url_with_blob(&blob) else { return };
    if let Some(link) = document.create_element("a").ok().and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok()) {
        link.set_href(&url);
        link.set_download(name);
        link.click();
    }
    after(DOWNLOAD_BEGINS_MS, move || {
        // This frees the text.
        let _ = Url::revoke_object_url(&url);
    });
}

/// Copies a text to the clipboard, then reports whether that worked.
pub(crate) fn copy(text: &str, report: Callback<bool>) {
    // Browsers have no `navigator.clipboard` for a page that comes over plain http from another computer.
    let Some(window) = web_sys::window().filter(|window| window.is_secure_context()) else {
        return report.emit(copy_selected(text).unwrap_or(false));
    };
    let copied = window.navigator().clipboard().write_text(text);
    let text = text.to_string();
    spawn_local(async move { report.emit(copied.await.is_ok() || copy_selected(&text).unwrap_or(false)) });
}

/// Selects a text in a field of its own and copies it as Ctrl-C would. Returns `None` if the page cannot do that.
fn copy_selected(text: &str) -> Option<bool> {
    let document = document()?;
    let focused = document.active_element()?;
    let field: HtmlTextAreaElement = document.create_element("textarea").ok()?.dyn_into().ok()?;
    field.set_value(text);
    // Outside of an open dialog, nothing can be selected.
    let place = focused.closest("dialog").ok().flatten().or_else(|| document.body().map(Element::from))?;
    place.append_child(&field).ok()?;
    field.select();
    let is_copied = document.dyn_into::<HtmlDocument>().ok()?.exec_command("copy").unwrap_or(false);
    field.remove();
    // The focus was in the field.
    let _ = focused.dyn_into::<HtmlElement>().ok()?.focus();
    Some(is_copied)
}

/// Reads the files that were chosen in a file field.
pub(crate) fn read_chosen(event: &Event, then: Callback<Vec<OpenedFile>>) {
    if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
        read_all(field.files(), then);
        // Otherwise the same file could not be chosen again.
        field.set_value("");
    }
}

/// Lets the user choose a JSON file, and reads it.
pub(crate) fn choose_json(then: Callback<Vec<OpenedFile>>) {
    let Some(field) = document().and_then(|document| document.create_element("input").ok()) else { return };
    let field: HtmlInputElement = field.unchecked_into();
    field.set_type("file");
    field.set_accept(".json");
    field.set_onchange(Some(Closure::once_into_js(move |event: Event| read_chosen(&event, then)).unchecked_ref()));
    field.click();
}

/// Listens to files that are dropped on the page, and to pastes that are not meant for the field that has the focus.
pub(crate) fn listen(then: Callback<Vec<OpenedFile>>) {
    let Some(window) = web_sys::window() else { return };
    let on_drag = Closure::<dyn FnMut(DragEvent)>::new(|event: DragEvent| {
        if dropped_files(&event).is_some() {
            event.prevent_default();
        }
    });
    let open = then.clone();
    let on_drop = Closure::<dyn FnMut(DragEvent)>::new(move |event: DragEvent| {
        if let Some(data) = dropped_files(&event) {
            event.prevent_default();
            event.stop_propagation();
            read_all(data.files(), open.clone());
        }
    });
    let on_paste = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
        let text = pasted_text(&event);
        let opens = match recognise("", &text) {
            _ if is_within(&event, ".dump") => true,
            Content::Unknown => false,
            Content::Scenario | Content::Lesson | Content::Link(_) if is_within(&event, ".manifest") => true,
            _ => !is_within(&event, "input, textarea, [contenteditable=true]"),
        };
        if opens {
            event.prevent_default();
            event.stop_propagation();
            then.emit(vec![OpenedFile::pasted(text)]);
        }
    });
    for (name, handler) in [("dragover", on_drag.as_ref()), ("drop", on_drop.as_ref()), ("paste", on_paste.as_ref())] {
        // Before the editor, which would insert the text too.
        let _ = window.add_event_listener_with_callback_and_bool(name, handler.unchecked_ref(), true);
    }
    on_drag.forget();
    on_drop.forget();
    on_paste.forget();
}

fn is_within(event: &Event, selector: &str) -> bool {
    let target = event.target_dyn_into::<Element>();
    target.is_some_and(|element| element.closest(selector).is_ok_and(|found| found.is_some()))
}

/// Returns the dragged data if it contains files.
fn dropped_files(event: &DragEvent) -> Option<DataTransfer> {
    event.data_transfer().filter(|data| data.types().includes(&JsString::from("Files"), 0))
}

fn read_all(files: Option<FileList>, then: Callback<Vec<OpenedFile>>) {
    let files: Vec<File> = files.iter().flat_map(|files| (0..files.length()).filter_map(|index| files.get(index))).collect();
    spawn_local(async move {
        let (mut opened, mut bytes) = (Vec::new(), 0.0);
        for file in files {
            bytes += file.size();
            let text = if bytes > MAX_BYTES as f64 { Err(too_large()) } else { read(&file).await };
            opened.push(OpenedFile { name: file.name(), text });
        }
        then.emit(opened);
    });
}

async fn read(file: &File) -> Result<Text, Hint> {
    let buffer = file.array_buffer().await.map_err(|_| key("the browser cannot read this; if it is a folder, drop the files in it"))?;
    decode(&Uint8Array::new(&buffer).to_vec())
}
