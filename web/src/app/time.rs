//! Time: playing, moving, and branches. While nothing plays, idle frames compute the future.

use super::{App, Message, Panel, Redraw};
use crate::browser::dom;
use crate::browser::frames::{Frames, now, time_limit};
use crate::engine::Engine;
use crate::engine::page::timeline::planned_label;
use crate::words::{t, tf};
use rollscope_playground::branch::{Branch, Moved};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::records::Moment;
use rollscope_playground::time_axis::Quiet;
use rollscope_playground::view::{SimTime, clock};
use std::collections::BTreeSet;
use std::fmt::Display;
use std::time::Duration;
use yew::prelude::*;

/// Speeds are powers of two: 2 stands for 4×. The highest one is as fast as possible.
pub(crate) const SLOWEST: i32 = -2;
pub(crate) const FASTEST: i32 = 7;
/// Above this speed, Pods do not fade, and only the clock is drawn in every frame.
const FASTEST_WITH_FULL_FRAMES: i32 = 2;
/// How often the whole page is drawn at higher speeds, in milliseconds.
const PAGE_EVERY_MS: f64 = 340.0;
/// How long the engine may run in one frame, in milliseconds. Its last step may take much longer: one sync creates up to 500 Pods.
const SLICE_MS: f64 = 8.0;
/// How long a jump to the end may wait for the future, in milliseconds.
const TO_END_MS: f64 = 200.0;
/// How long folded time takes to play at least, in milliseconds.
const FOLD_MS: f64 = 1_000.0;
/// A late frame, in milliseconds, does not make time jump further than this.
const MAX_FRAME_MS: f64 = 200.0;
/// While nothing changes for this long, in milliseconds of virtual time, the playhead moves only after each rest.
const QUIET_MS: u64 = 5_000;
const REST_MS: i32 = 130;
/// How long each event is shown with reduced motion, in milliseconds.
const EVENT_MS: i32 = 1_000;
/// How often a playing experiment is announced and saved, in milliseconds.
const REPORT_EVERY_MS: f64 = 1_000.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TimeAction {
    PlayPause,
    /// Plays the same experiment again from the start.
    Rerun,
    StepForward,
    StepBack,
    NextEvent,
    PreviousEvent,
    ToStart,
    ToEnd,
    GoTo(Moment),
    /// Moves to a time in milliseconds.
    Seek(u64),
    SetSpeed(i32),
    /// Folds or unfolds the quiet time that begins at this time, in milliseconds.
    FoldQuiet(u64),
    /// Begins a new branch now.
    Fork,
    /// Shows the branch with this index.
    SwitchBranch(usize),
    DeleteBranch(usize),
}

#[derive(Default)]
pub(super) struct TimeState {
    pub(super) speed: i32,
    /// Beginnings of quiet times that the user has unfolded, in milliseconds.
    pub(super) unfolded: BTreeSet<u64>,
    /// Runs while time runs.
    playing: Option<Frames>,
    /// Runs while the future is being computed.
    idle: Option<Frames>,
    /// When the whole page was last drawn while playing, in milliseconds.
    last_page: f64,
    is_save_due: bool,
    /// Real time that passed in frames that did not run the engine, in milliseconds.
    unplayed_ms: f64,
}

impl TimeState {
    pub(super) fn is_playing(&self) -> bool {
        self.playing.is_some()
    }

    pub(super) fn pause(&mut self) {
        self.playing = None;
    }

    pub(super) fn is_fast(&self) -> bool {
        self.is_playing() && self.speed > FASTEST_WITH_FULL_FRAMES
    }

    /// While time runs, the experiment is saved only once a second.
    pub(super) fn may_save(&mut self) -> bool {
        !self.is_playing() || std::mem::take(&mut self.is_save_due)
    }
}

impl App {
    pub(super) fn act_on_time(&mut self, ctx: &Context<App>, action: TimeAction) {
        match action {
            TimeAction::PlayPause => self.play_or_pause(ctx),
            TimeAction::Rerun => {
                self.seek(0);
                self.play(ctx);
            }
            TimeAction::StepForward => self.travel(Branch::step_forward),
            TimeAction::StepBack => self.travel(Branch::step_back),
            TimeAction::NextEvent => self.travel(Branch::next_event),
            TimeAction::PreviousEvent => self.travel(Branch::previous_event),
            TimeAction::ToStart => self.travel(to_start),
            TimeAction::ToEnd => self.travel_with(|engine| engine.travel_to_end(&mut time_limit(TO_END_MS))),
            TimeAction::GoTo(moment) => self.travel(|branch| {
                branch.go_to(moment);
                Moved::There
            }),
            TimeAction::Seek(millis) => self.seek(millis),
            TimeAction::SetSpeed(speed) => self.time.speed = speed.clamp(SLOWEST, FASTEST),
            TimeAction::FoldQuiet(from) => {
                if !self.time.unfolded.remove(&from) {
                    self.time.unfolded.insert(from);
                }
            }
            TimeAction::Fork => self.change_branches(Experiment::fork),
            TimeAction::SwitchBranch(index) => self.change_branches(|experiment| experiment.switch(index)),
            TimeAction::DeleteBranch(index) => self.change_branches(|experiment| experiment.drop_branch(index)),
        }
    }

    fn travel(&mut self, travel: impl FnOnce(&mut Branch) -> Moved) {
        self.travel_with(|engine| engine.travel(travel));
    }

    fn change_branches(&mut self, change: impl FnOnce(&mut Experiment)) {
        self.travel_with(|engine| {
            change(engine.change());
            None
        });
    }

    /// Pauses and moves in time. `travel` returns a message for the user if there is nothing to move to.
    fn travel_with(&mut self, travel: impl FnOnce(&mut Engine) -> Option<String>) {
        self.cancel_aim();
        self.time.pause();
        self.messages.status = None;
        match travel(&mut self.engine) {
            Some(message) => self.show_status(message),
            None => self.announce_moment(None),
        }
    }

    fn seek(&mut self, millis: u64) {
        self.travel(|branch| {
            match millis {
                0 => branch.rewind(),
                _ => branch.seek(SimTime::from_millis(millis)),
            }
            Moved::There
        });
    }

    fn play_or_pause(&mut self, ctx: &Context<App>) {
        self.cancel_aim();
        self.messages.status = None;
        if self.time.is_playing() {
            self.time.pause();
            self.announce_moment(None);
        } else {
            self.play(ctx);
        }
    }

    pub(super) fn play(&mut self, ctx: &Context<App>) {
        if let Some(message) = self.engine.rest_message() {
            let is_waiting = self.has_new_draft();
            return self.show_status(if is_waiting { t("Nothing happens until you apply the manifest.").to_string() } else { message });
        }
        if !self.display.settings.has_played && !self.lesson.is_open() {
            self.change_settings(|settings| {
                settings.has_played = true;
                settings.panels.open(Panel::Why);
            });
        }
        // This update draws the page, so the next redraw is not due yet.
        (self.time.last_page, self.time.unplayed_ms) = (now(), 0.0);
        self.time.idle = None;
        self.time.playing = Some(if dom::prefers_reduced_motion() {
            Frames::every(EVENT_MS, ctx.link().callback(|_| Message::NextEvent))
        } else {
            Frames::start(ctx.link().callback(Message::Frame))
        });
    }

    /// Plays one frame. At high speeds, a frame has time for only one thing: running the engine, computing the page, or drawing it.
    pub(super) fn play_frame(&mut self, milliseconds: f64) -> Redraw {
        if !self.time.is_playing() {
            return Redraw::IfChanged;
        }
        self.time.unplayed_ms += milliseconds.min(MAX_FRAME_MS);
        let is_fast = self.time.is_fast() || self.current_fold().is_some() && self.lesson.run.showing.is_none();
        if let Some(frames) = &self.time.playing {
            frames.rest(if is_fast || self.changes_soon() || self.lesson.run.showing.is_some() { 0 } else { REST_MS });
        }
        let rest_message = self.engine.rest_message();
        let is_page_due = is_fast && (rest_message.is_some() || now() - self.time.last_page > PAGE_EVERY_MS);
        if is_page_due && self.engine.prepare_page(self.selection()) {
            return Redraw::Nothing;
        }
        if let Some(message) = rest_message {
            self.time.pause();
            self.show_status(message);
            return Redraw::Page;
        }
        if now() - self.messages.last_announcement > REPORT_EVERY_MS {
            self.time.is_save_due = true;
            self.announce_moment(None);
        }
        if is_page_due {
            self.time.last_page = now();
            return Redraw::Page;
        }
        let (changes, unplayed_ms) = (self.engine.changes(), std::mem::take(&mut self.time.unplayed_ms));
        self.run_engine(unplayed_ms);
        if is_fast || self.engine.changes() == changes { Redraw::Clock } else { Redraw::Page }
    }

    fn changes_soon(&self) -> bool {
        let (now, times) = (self.engine.branch().now().millis(), &self.page.timeline.chart.times);
        times.get(times.partition_point(|&time| time <= now)).is_some_and(|&next| next < now + QUIET_MS)
    }

    /// The folded time in the chart that is being played.
    fn current_fold(&self) -> Option<Quiet> {
        self.page.timeline.axis.fold_at(self.engine.branch().now().millis())
    }

    /// Runs the engine for as much virtual time as fits the speed, then computes the future in the rest of the slice.
    fn run_engine(&mut self, milliseconds: f64) {
        let go_on = &mut time_limit(SLICE_MS);
        if self.time.speed == FASTEST && self.lesson.run.showing.is_none() {
            self.engine.play_to_the_end(go_on);
        } else if !self.play_showing(milliseconds, go_on) {
            let speed = 2_f64.powi(self.time.speed);
            let virtual_ms = match self.current_fold() {
                None => milliseconds * speed,
                Some(fold) => {
                    let left = fold.to - self.engine.branch().now().millis();
                    (milliseconds * speed.max(fold.length() as f64 / FOLD_MS)).min(left as f64)
                }
            };
            self.engine.play(Duration::from_secs_f64(virtual_ms / 1_000.0), go_on);
        }
        self.engine.compute_ahead(go_on);
    }

    /// Plays the run of a lesson at its own pace. Returns `false` if there is none.
    fn play_showing(&mut self, milliseconds: f64, go_on: &mut dyn FnMut() -> bool) -> bool {
        let Some(showing) = &self.lesson.run.showing else { return false };
        let on_screen = Duration::from_secs_f64(milliseconds * 2_f64.powi(self.time.speed) / 1_000.0);
        self.engine.play(showing.advance(self.engine.branch().now(), on_screen), go_on);
        true
    }

    /// Plays one event, with reduced motion.
    pub(super) fn play_next_event(&mut self) {
        if !self.time.is_playing() {
            return;
        }
        self.time.is_save_due = true;
        if self.play_showing(f64::from(EVENT_MS), &mut || true) {
            return;
        }
        match self.engine.travel(Branch::next_event) {
            None => self.announce_moment(None),
            Some(message) => {
                self.time.pause();
                self.show_status(message);
            }
        }
    }

    /// Starts to compute the future and the trials, if they are not known yet.
    pub(super) fn compute_when_idle(&mut self, ctx: &Context<App>) {
        if self.time.idle.is_none() && !self.time.is_playing() && !self.engine.compute_ahead(&mut || false) {
            self.time.idle = Some(Frames::start(ctx.link().callback(|_| Message::Idle)));
        }
    }

    pub(super) fn compute_ahead(&mut self) -> Redraw {
        if !self.time.is_playing() && self.engine.compute_ahead(&mut time_limit(SLICE_MS)) {
            self.time.idle = None;
        }
        Redraw::IfChanged
    }

    /// The number of the branch that is shown, then those of all branches.
    pub(super) fn branch_numbers(&self) -> Vec<usize> {
        let all = self.engine.experiment().branches().iter().map(Branch::number);
        std::iter::once(self.engine.branch().number()).chain(all).collect()
    }

    /// Tells the user if a branch began or was deleted since the branches had these numbers.
    pub(super) fn report_branches(&mut self, before: &[usize]) {
        let after = self.branch_numbers();
        let deleted = before.iter().find(|number| !after.contains(number));
        let is_new = !before.contains(&after[0]);
        let begun = is_new.then(|| {
            let at = clock(self.engine.branch().forked_at().unwrap_or(self.engine.branch().config().start()));
            let branches = self.engine.experiment().branches();
            let left = before.first().and_then(|left| branches.iter().find(|branch| branch.number() == *left));
            let lost = left.and_then(Branch::next_input).filter(|_| self.engine.branch().next_input().is_none());
            match (left.map(Branch::number), lost) {
                (Some(left), Some(lost)) => {
                    let values: [&dyn Display; 5] = [&after[0], &at, &left, &clock(lost.at), &planned_label(&lost.command)];
                    tf("Branch {} begins at {}. The steps that were still to come stay in branch {}; the first is at {} ({}).", &values)
                }
                (Some(left), None) => tf("Branch {} begins at {}. Branch {} is kept.", &[&after[0], &at, &left]),
                (None, _) => tf("Branch {} begins at {}.", &[&after[0], &at]),
            }
        });
        let dropped = deleted.map(|deleted| tf("Branch {} is deleted.", &[deleted]));
        let news: Vec<String> = begun.into_iter().chain(dropped).collect();
        if !news.is_empty() {
            self.show_status(news.join(t(" ")));
        }
    }
}

fn to_start(branch: &mut Branch) -> Moved {
    let was_at_start = branch.now() == branch.config().start() && branch.moment().inputs == 0;
    branch.rewind();
    if was_at_start { Moved::AtStart } else { Moved::There }
}
