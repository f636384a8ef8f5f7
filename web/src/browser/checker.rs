//! Checks the manifest in a worker, shortly after the user stops typing, so that a long manifest does not block the page.

use super::assets::module_worker;
use super::frames;
use crate::check::{self, Basis, Findings};
use crate::words::language;
use js_sys::Array;
use rollscope_words::Language;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{MessageEvent, Worker};
use yew::Callback;

/// How long after the last key the check starts, in milliseconds.
const PAUSE_MS: i32 = 200;

pub(crate) struct Checker {
    report: Callback<Findings>,
    /// `None` until the first check.
    worker: RefCell<Option<Worker>>,
    /// Set if the browser cannot run the worker. Then the page checks by itself.
    has_failed: Rc<Cell<bool>>,
    /// The number of the latest request. Answers to earlier ones are ignored.
    latest: Rc<Cell<u32>>,
}

impl Checker {
    /// Returns a checker that calls `report` with what it finds.
    pub(crate) fn new(report: Callback<Findings>) -> Rc<Checker> {
        Rc::new(Checker { report, worker: RefCell::default(), has_failed: Rc::default(), latest: Rc::default() })
    }

    /// Checks a text soon, unless another one follows.
    pub(crate) fn check_soon(self: &Rc<Checker>, manifest: String, basis: Basis) {
        let number = self.cancel();
        let this = self.clone();
        frames::after(PAUSE_MS, move || {
            if this.latest.get() == number {
                this.check(number, &manifest, &basis);
            }
        });
    }

    /// Cancels the pending check. Returns the number of the next one.
    pub(crate) fn cancel(&self) -> u32 {
        self.latest.set(self.latest.get().wrapping_add(1));
        self.latest.get()
    }

    fn check(&self, number: u32, manifest: &str, basis: &Basis) {
        if self.worker.borrow().is_none() && !self.has_failed.get() {
            let worker = self.start_worker();
            self.has_failed.set(worker.is_none());
            *self.worker.borrow_mut() = worker;
        }
        let (text, is_live) = (basis.text.as_deref(), basis.is_live);
        let message = Array::of5(&number.into(), &manifest.into(), &text.into(), &is_live.into(), &language().tag().into());
        message.push(&basis.release.name().into());
        let worker = self.worker.borrow();
        let is_sent = !self.has_failed.get() && worker.as_ref().is_some_and(|worker| worker.post_message(&message).is_ok());
        if !is_sent {
            self.report.emit(check::check(manifest, basis, language()));
        }
    }

    fn start_worker(&self) -> Option<Worker> {
        let worker = module_worker("checker.js")?;
        let has_failed = self.has_failed.clone();
        let on_error = Closure::<dyn FnMut()>::new(move || has_failed.set(true));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        let (report, latest) = (self.report.clone(), self.latest.clone());
        let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            let answer: Array = event.data().unchecked_into();
            let is_latest = answer.get(0).as_f64() == Some(f64::from(latest.get()));
            let findings = answer.get(1).as_string().and_then(|text| serde_json::from_str(&text).ok());
            if let Some(findings) = findings.filter(|_| is_latest) {
                report.emit(findings);
            }
        });
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        // The worker lives as long as the page.
        on_error.forget();
        on_message.forget();
        Some(worker)
    }
}

/// Checks a manifest for `web/js/checker.js`. Returns the findings as JSON.
#[wasm_bindgen]
#[must_use]
#[allow(unreachable_pub, reason = "wasm-bindgen exports it to the worker")]
pub fn check(manifest: &str, text: Option<String>, is_live: bool, tag: &str, release: &str) -> String {
    let language = Language::from_tag(tag).unwrap_or_default();
    let basis = Basis { release: release.parse().unwrap_or_default(), text, is_live };
    serde_json::to_string(&check::check(manifest, &basis, language)).unwrap_or_default()
}
