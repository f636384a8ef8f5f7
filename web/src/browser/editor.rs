//! The manifest's editor, `web/js/editor.js`. The module is loaded when the manifest is first seen; until then a text field does its work.

use super::assets::load_module;
use super::dom::document;
use crate::engine::page::apply::ImageStart;
use crate::words::t;
use rollscope_manifest::completion;
use rollscope_playground::manifest::TextRange;
use serde::{Deserialize, Serialize};
use serde_wasm_bindgen::{preserve, to_value};
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    type EditorHandle;
    #[wasm_bindgen(js_namespace = rollscopeEditor, catch)]
    fn mount(parent: &Element, options: &JsValue) -> Result<EditorHandle, JsValue>;
    #[wasm_bindgen(method, js_name = setText)]
    fn set_text(this: &EditorHandle, text: &str);
    #[wasm_bindgen(method)]
    fn open(this: &EditorHandle, text: &str);
    #[wasm_bindgen(method)]
    fn close(this: &EditorHandle, text: &str);
    #[wasm_bindgen(method, js_name = setProblems)]
    fn set_problems(this: &EditorHandle, notes: &JsValue);
    #[wasm_bindgen(method, js_name = setRemarks)]
    fn set_remarks(this: &EditorHandle, notes: &JsValue);
    #[wasm_bindgen(method, js_name = setImageStarts)]
    fn set_image_starts(this: &EditorHandle, starts: &JsValue);
    #[wasm_bindgen(method, js_name = setApplied)]
    fn set_applied(this: &EditorHandle, text: &str);
    #[wasm_bindgen(method, js_name = goTo)]
    fn go_to(this: &EditorHandle, line: u32);
    #[wasm_bindgen(method)]
    fn select(this: &EditorHandle, line: u32, from: u32, to: u32);
    #[wasm_bindgen(method)]
    fn focus(this: &EditorHandle);
}

/// Options of `mount`. The functions are JavaScript functions.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Options<'a> {
    text: &'a str,
    words: Words,
    #[serde(with = "preserve")]
    on_change: JsValue,
    #[serde(with = "preserve")]
    on_apply: JsValue,
    #[serde(with = "preserve")]
    on_start: JsValue,
    #[serde(with = "preserve")]
    complete: JsValue,
    #[serde(with = "preserve")]
    hover: JsValue,
}

/// Texts of the editor. `Completions` is CodeMirror's own text, which it translates by this table.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Words {
    manifest: &'static str,
    placeholder: &'static str,
    ready_from: &'static str,
    ready_to: &'static str,
    terminates: &'static str,
    seconds: &'static str,
    set: &'static str,
    required: &'static str,
    unknown: &'static str,
    #[serde(rename = "Completions")]
    completions: &'static str,
}

/// A text below or beside a line of the manifest.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Note {
    /// From 1.
    pub line: u32,
    /// From 1; 0 for the whole line.
    pub column: u32,
    /// Line and column in words.
    pub place: String,
    pub text: String,
    /// A suggestion; may be empty.
    pub hint: String,
}

/// The times that the user has entered for an image, in seconds.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StartUp {
    pub image: String,
    /// The shortest and the longest time until containers are ready.
    pub ready: (f64, f64),
    pub terminate: f64,
}

pub(crate) struct Editor {
    handle: EditorHandle,
}

/// Loads the module, then calls `then`. If it cannot be loaded, the text field stays.
pub(crate) fn load(then: impl FnOnce() + 'static) {
    load_module("editor.js", then);
}

impl Editor {
    /// Puts the editor into the element `id`. Returns `None` if the module is not loaded.
    pub(crate) fn mount(
        id: &str,
        text: &str,
        on_change: Callback<String>,
        on_apply: Callback<()>,
        on_start: Callback<StartUp>,
    ) -> Option<Editor> {
        let parent = document()?.get_element_by_id(id)?;
        let options = Options {
            text,
            words: Words {
                manifest: t("Manifest"),
                placeholder: t("Paste or write YAML. It stays in this browser."),
                ready_from: t("Ready after"),
                ready_to: t("to"),
                terminates: t("Terminates within"),
                seconds: t("s"),
                set: t("Set"),
                required: t("required"),
                unknown: t("Nothing is known of this place."),
                completions: t("Completions"),
            },
            on_change: Closure::<dyn FnMut(String)>::new(move |text| on_change.emit(text)).into_js_value(),
            on_apply: Closure::<dyn FnMut()>::new(move || on_apply.emit(())).into_js_value(),
            on_start: start_up_handler(on_start),
            complete: assistance(completion::complete),
            hover: assistance(completion::hover),
        };
        Some(Editor { handle: mount(&parent, &to_value(&options).ok()?).ok()? })
    }

    /// Replaces the text, unless it is the same.
    pub(crate) fn set_text(&self, text: &str) {
        self.handle.set_text(text);
    }

    /// Opens another text. `close` returns to the present one.
    pub(crate) fn open(&self, text: &str) {
        self.handle.open(text);
    }

    /// Returns to the first text, with its undo history.
    pub(crate) fn close(&self, text: &str) {
        self.handle.close(text);
    }

    /// Shows problems below their lines.
    pub(crate) fn set_problems(&self, problems: &[Note]) {
        self.handle.set_problems(&to_value(problems).unwrap_or_default());
    }

    /// Shows remarks beside their lines.
    pub(crate) fn set_remarks(&self, remarks: &[Note]) {
        self.handle.set_remarks(&to_value(remarks).unwrap_or_default());
    }

    /// Shows below each image when its containers are ready.
    pub(crate) fn set_image_starts(&self, starts: &[ImageStart]) {
        self.handle.set_image_starts(&to_value(starts).unwrap_or_default());
    }

    /// Marks the lines that differ from this text.
    pub(crate) fn set_applied(&self, text: &str) {
        self.handle.set_applied(text);
    }

    /// Moves to a line, from 1, and gives the editor the focus.
    pub(crate) fn go_to(&self, line: u32) {
        self.handle.go_to(line);
    }

    /// Selects a part of a line and scrolls to it.
    pub(crate) fn select(&self, TextRange { line, from, to }: TextRange) {
        self.handle.select(line, from, to);
    }

    pub(crate) fn focus(&self) {
        self.handle.focus();
    }
}

fn start_up_handler(on_start: Callback<StartUp>) -> JsValue {
    let handler = move |image, from, to, terminate| on_start.emit(StartUp { image, ready: (from, to), terminate });
    Closure::<dyn FnMut(String, f64, f64, f64)>::new(handler).into_js_value()
}

/// A JavaScript function that takes a text, a line and a column, and returns a plain object or null.
fn assistance<T: Serialize>(answer: impl Fn(&str, u32, u32) -> Option<T> + 'static) -> JsValue {
    let answer = move |text: String, line: u32, column: u32| match answer(&text, line, column) {
        Some(found) => to_value(&found).unwrap_or_default(),
        None => JsValue::NULL,
    };
    Closure::<dyn FnMut(String, u32, u32) -> JsValue>::new(answer).into_js_value()
}
