//! Messages to the user: notices that need an answer, a short status message, and announcements for screen readers.

use super::App;
use crate::browser::frames::now;
use crate::engine::page::Page;
use crate::engine::process;
use crate::words::{t, tf};
use rollscope_playground::limits::LimitMet;
use rollscope_playground::link::LinkError;
use rollscope_playground::release_change::ReleaseChange;
use rollscope_playground::view::{SimTime, clock, sentence_text};
use std::rc::Rc;
use yew::AttrValue;

/// A message about the page itself that stays until the user closes or answers it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Notice {
    /// The saved experiment is damaged; says why.
    Damaged(String),
    /// A new experiment began. The one before is saved under this id.
    StartedOver(String),
    /// A new tab offers the experiment that was saved last.
    LastExperiment {
        id: String,
        name: String,
        saved_at: String,
    },
    /// An export cannot be read; says why.
    NotImported(String),
    /// A file or a pasted text cannot be opened. A pasted text has no name.
    NotOpened {
        name: String,
        reason: String,
        /// It is meant to be a scenario, but has a mistake.
        is_scenario: bool,
    },
    /// A file or a pasted text has replaced the text in the editor. Says which, and what became of other files.
    InEditor(String),
    /// The experiment comes from a link and opened at this time.
    FromLink(String),
    BadLink(LinkError),
    /// A command, a file or a link was refused, because it asks for more than a limit allows.
    TooLarge(LimitMet),
    /// The experiment ends at a limit.
    AtLimit(LimitMet),
    /// The experiment was replayed in another release.
    ReleaseChanged(Rc<ReleaseChange>),
    /// There is no lesson with this name.
    NoLesson(String),
    /// The address names a draft that this browser does not have.
    NoDraft,
    /// The lesson that was opened has Secrets, whose values the address leaves out.
    SecretsLeftOut,
    /// A lesson has mistakes: the line of each, and what is wrong. A lesson from a file has no name.
    BadLesson {
        name: String,
        mistakes: Vec<(String, String)>,
    },
}

#[derive(Default)]
pub(super) struct Messages {
    pub(super) notice: Option<Notice>,
    /// Needs no answer: nothing happens any more, or a branch begins.
    pub(super) status: Option<AttrValue>,
    /// The text of the live region, which screen readers read when it changes.
    pub(super) live_text: String,
    /// The same as it was last drawn.
    drawn_live_text: String,
    pending: Option<Announcement>,
    pub(super) reported_limit: Option<LimitMet>,
    /// In milliseconds.
    pub(super) last_announcement: f64,
}

enum Announcement {
    Text(String),
    /// The time, what was done there and how many Pods there are. Without a text, what a controller did last.
    Moment(Option<String>),
}

impl Messages {
    /// Returns the line in the top bar, and the notice below it. A wide top bar also says that the experiment comes from a link.
    pub(super) fn shown(&self, is_wide: bool) -> (Option<AttrValue>, Option<Notice>) {
        match &self.notice {
            Some(Notice::FromLink(time)) if is_wide => {
                let line = tf("From a link, at {}.", &[time]) + t(" ") + t("Your changes stay in this browser.");
                (self.status.clone().or(Some(line.into())), None)
            }
            notice => (self.status.clone(), notice.clone()),
        }
    }

    /// Closes the line in the top bar.
    pub(super) fn close_line(&mut self) {
        if self.status.take().is_none() {
            self.notice = None;
        }
    }

    pub(super) fn was_drawn(&mut self) {
        self.drawn_live_text.clone_from(&self.live_text);
    }
}

impl App {
    pub(super) fn announce_text(&mut self, text: String) {
        self.messages.pending = Some(Announcement::Text(text));
    }

    pub(super) fn announce_moment(&mut self, done: Option<String>) {
        self.messages.pending = Some(Announcement::Moment(done));
    }

    /// Announces what the last command printed.
    pub(super) fn announce_output(&mut self) {
        let last = self.engine.branch().done().filter_map(|(_, done)| process(done)).last();
        let lines = last.map(|process| process.out.iter().chain(&process.err).map(|line| line.text.as_str()).collect::<Vec<_>>());
        self.announce_moment(lines.map(|lines| lines.join("\n")));
    }

    /// Forgets what was announced, and what was about to be.
    pub(super) fn silence(&mut self) {
        self.messages.pending = None;
        self.messages.live_text.clear();
    }

    /// Shows a short message and announces it.
    pub(super) fn show_status(&mut self, text: String) {
        self.messages.status = Some(text.clone().into());
        self.announce_text(text);
    }

    /// Writes the pending announcement into the live region. The page has been computed by now.
    pub(super) fn announce(&mut self) {
        /// Makes a repeated text differ, so that it is read again.
        const NO_BREAK_SPACE: char = '\u{a0}';
        let mut text = match self.messages.pending.take() {
            None => return,
            Some(Announcement::Text(text)) => text,
            Some(Announcement::Moment(done)) => describe_moment(&self.page, done),
        };
        if text == self.messages.drawn_live_text {
            text.push(NO_BREAK_SPACE);
        }
        self.messages.live_text = text;
        self.messages.last_announcement = now();
    }
}

/// `1:53. r3 scaled from 17 to 18. 23 available, at the floor. 28 Pods.`
fn describe_moment(page: &Page, done: Option<String>) -> String {
    let last_action = || Some(sentence_text(&page.snapshot.why.as_ref()?.headline));
    let counts = page.shown_deployment().map(|deployment| {
        let verdict = deployment.floor.as_ref().map(|floor| t(", ").to_string() + &floor.verdict.to_lowercase()).unwrap_or_default();
        tf("{} available{}. {} Pods.", &[&deployment.available, &verdict, &deployment.pods])
    });
    let clock = tf("{}.", &[&clock(SimTime::from_millis(page.clock.now_millis))]);
    [Some(clock), done.or_else(last_action), counts].into_iter().flatten().collect::<Vec<_>>().join(t(" "))
}
