//! A worker that does the jobs of a plan, one at a time. Where the browser cannot run it, the page does them itself between frames.

use super::assets::module_worker;
use super::frames;
use crate::plan_job::{Job, Outcome, Workshop};
use crate::words::language;
use js_sys::Array;
use rollscope_words::Language;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{MessageEvent, Worker};
use yew::Callback;

/// Each worker has its own copy of the program and its memory.
const MAX_WORKERS: usize = 8;

thread_local!(static WORKSHOP: RefCell<Workshop> = RefCell::default());

pub(crate) enum Reply {
    Done(Outcome),
    /// The job has brought the worker down, as when the memory runs out.
    Crashed,
    /// The browser cannot load the worker.
    Unavailable,
}

/// Dropping it ends the worker, also in the middle of a job.
pub(crate) struct PlanWorker {
    running: Option<Running>,
    reply: Callback<Reply>,
}

struct Running {
    worker: Worker,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut()>,
}

impl Drop for Running {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// Returns the number of workers that keeps all cores busy.
pub(crate) fn useful_workers() -> usize {
    web_sys::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize).clamp(1, MAX_WORKERS)
}

impl PlanWorker {
    pub(crate) fn start(reply: Callback<Reply>) -> PlanWorker {
        PlanWorker { running: start_worker(&reply), reply }
    }

    /// Returns one that works on the page's own thread.
    pub(crate) fn in_page(reply: Callback<Reply>) -> PlanWorker {
        PlanWorker { running: None, reply }
    }

    /// The reply never comes before this returns.
    pub(crate) fn give(&self, job: Job) {
        let message = |job: &Job| Array::of2(&serde_json::to_string(job).unwrap_or_default().into(), &language().tag().into());
        if self.running.as_ref().is_none_or(|running| running.worker.post_message(&message(&job)).is_err()) {
            let reply = self.reply.clone();
            frames::after(0, move || reply.emit(Reply::Done(WORKSHOP.with_borrow_mut(|workshop| workshop.run(job, language())))));
        }
    }
}

fn start_worker(reply: &Callback<Reply>) -> Option<Running> {
    let worker = module_worker("planner.js")?;
    // The reply may drop these closures, so it must not run inside of them.
    let later = |reply: &Callback<Reply>, content: Reply| {
        let reply = reply.clone();
        yew::platform::spawn_local(async move { reply.emit(content) });
    };
    let (on_answer, on_failure) = (reply.clone(), reply.clone());
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        let outcome = event.data().as_string().and_then(|text| serde_json::from_str(&text).ok());
        later(&on_answer, outcome.map_or(Reply::Crashed, Reply::Done));
    });
    let on_error = Closure::<dyn FnMut()>::new(move || later(&on_failure, Reply::Unavailable));
    worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
    Some(Running { worker, _on_message: on_message, _on_error: on_error })
}

/// Does a job for `web/js/planner.js`. Both it and its outcome are JSON.
#[wasm_bindgen]
#[must_use]
#[allow(unreachable_pub, reason = "wasm-bindgen exports it to the worker")]
pub fn do_plan_job(job: &str, tag: &str) -> Option<String> {
    let (job, language) = (serde_json::from_str(job).ok()?, Language::from_tag(tag).unwrap_or_default());
    serde_json::to_string(&WORKSHOP.with_borrow_mut(|workshop| workshop.run(job, language))).ok()
}
