//! Callbacks for each frame, at intervals, and once after a while.

use super::dom;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::Performance;
use yew::Callback;

/// A series of calls. Dropping it ends them.
pub(crate) struct Frames {
    control: Rc<Control>,
}

#[derive(Default)]
struct Control {
    is_stopped: Cell<bool>,
    rest_ms: Cell<i32>,
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.control.is_stopped.set(true);
    }
}

/// Milliseconds since the page was loaded.
pub(crate) fn now() -> f64 {
    // The engine asks before each step, and finding the clock takes longer than reading it.
    thread_local!(static CLOCK: Option<Performance> = web_sys::window().and_then(|window| window.performance()));
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, Performance::now))
}

/// Returns a `go_on` callback that returns `true` until `milliseconds` have passed.
pub(crate) fn time_limit(milliseconds: f64) -> impl FnMut() -> bool {
    let end = now() + milliseconds;
    move || now() < end
}

impl Frames {
    /// Calls `each` after each frame with the milliseconds since the last call. A hidden page has no frames.
    ///
    /// Except after a rest, the call, layout and painting are separate tasks, so the browser can handle input between them.
    pub(crate) fn start(each: Callback<f64>) -> Frames {
        let control = Rc::<Control>::default();
        request_frame(control.clone(), now(), each);
        Frames { control }
    }

    /// Leaves out the frames of the next milliseconds after each call. A frame costs the browser something even if nothing is drawn.
    pub(crate) fn rest(&self, milliseconds: i32) {
        self.control.rest_ms.set(milliseconds);
    }

    /// Calls `each` at intervals of `milliseconds`.
    pub(crate) fn every(milliseconds: i32, each: Callback<f64>) -> Frames {
        let control = Rc::<Control>::default();
        repeat(control.clone(), milliseconds, each);
        Frames { control }
    }
}

fn request_frame(control: Rc<Control>, last: f64, each: Callback<f64>) {
    // After a rest there is little to do, and drawing it late would cost a second frame.
    let is_after_frame = control.rest_ms.get() == 0;
    let call = move || {
        if control.is_stopped.get() {
            return;
        }
        let now = now();
        each.emit(now - last);
        match control.rest_ms.get() {
            0 => request_frame(control, now, each),
            rest => after(rest, move || request_frame(control, now, each)),
        }
    };
    let frame = Closure::once_into_js(move || {
        if is_after_frame {
            after(0, call);
            after(0, dom::lay_out);
        } else {
            call()
        }
    });
    if let Some(window) = web_sys::window() {
        let _ = window.request_animation_frame(frame.unchecked_ref());
    }
}

fn repeat(control: Rc<Control>, milliseconds: i32, each: Callback<f64>) {
    after(milliseconds, move || {
        if !control.is_stopped.get() {
            each.emit(f64::from(milliseconds));
            repeat(control, milliseconds, each);
        }
    });
}

/// Calls `then` once, after `milliseconds`.
pub(crate) fn after(milliseconds: i32, then: impl FnOnce() + 'static) {
    let then = Closure::once_into_js(then);
    if let Some(window) = web_sys::window() {
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(then.unchecked_ref(), milliseconds);
    }
}
