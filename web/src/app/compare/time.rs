//! The one time of all runs in a comparison.

use super::{CompareAction, CompareState};
use crate::app::{Action, App, Message, TimeAction};
use crate::browser::dom;
use crate::browser::frames::Frames;
use crate::words::{language, t, tf};
use rollscope_figure::comparison::Compared;
use rollscope_playground::compare::{Run, Stop};
use rollscope_playground::view::{SimTime, clock};
use yew::prelude::*;

/// How long each event is shown with reduced motion, in milliseconds.
const EVENT_MS: i32 = 1_000;
/// A late frame, in milliseconds, does not make time jump further than this.
const MAX_FRAME_MS: f64 = 200.0;

impl CompareState {
    pub(in crate::app) fn pause(&mut self) {
        self.open.iter_mut().for_each(|open| open.playing = None);
    }

    pub(super) fn play_frame(&mut self, milliseconds: f64) {
        let Some((comparison, now)) = self.shown() else { return };
        let later = match dom::prefers_reduced_motion() {
            true => comparison.next(Stop::Event, now),
            false => comparison.after_playing(now, milliseconds.min(MAX_FRAME_MS)),
        };
        let is_over = later == comparison.within(SimTime::NEVER);
        if let Some(open) = self.open.as_mut().filter(|open| open.playing.is_some()) {
            open.now = later;
            open.playing.take_if(|_| is_over);
        }
    }
}

impl App {
    pub(super) fn move_in_comparison(&mut self, ctx: &Context<App>, action: &TimeAction) {
        let was_playing = self.compare.open.as_ref().is_some_and(|open| open.playing.is_some());
        let Some((comparison, now)) = self.compare.shown() else { return };
        let [start, end] = [SimTime::START, SimTime::NEVER].map(|time| comparison.within(time));
        let (now, plays) = match action {
            TimeAction::PlayPause => (if now == end { start } else { now }, !was_playing),
            TimeAction::Rerun => (start, true),
            TimeAction::StepForward => (comparison.next(Stop::Action, now), false),
            TimeAction::StepBack => (comparison.previous(Stop::Action, now), false),
            TimeAction::NextEvent => (comparison.next(Stop::Event, now), false),
            TimeAction::PreviousEvent => (comparison.previous(Stop::Event, now), false),
            TimeAction::ToStart => (start, false),
            TimeAction::ToEnd => (end, false),
            TimeAction::Seek(millis) => (comparison.within(SimTime::from_millis(*millis)), false),
            _ => return,
        };
        let compared = Compared { comparison, now, language: language() };
        let counts = |run: &Run| {
            let [available, pods] = compared.counts(run);
            format!("{}{}{}{}", run.letter, t(": "), tf("{} available, {} Pods", &[&available, &pods]), t("."))
        };
        let said: Vec<String> = [clock(now) + t(".")].into_iter().chain(comparison.runs.iter().map(counts)).collect();
        self.announce_text(said.join(t(" ")));
        let frame = ctx.link().callback(|milliseconds| Message::Act(Action::Compare(CompareAction::Frame(milliseconds))));
        if let Some(open) = &mut self.compare.open {
            open.now = now;
            open.playing = plays.then(|| if dom::prefers_reduced_motion() { Frames::every(EVENT_MS, frame) } else { Frames::start(frame) });
        }
    }
}
