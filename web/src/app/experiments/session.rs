//! Reads storage format 2, in which an experiment is called a session. `tests/compat/b437771` has a sample.

use super::saved::{SavedExperiment, VERSION};
use crate::app::Panel;
use crate::app::manifest::OpenEdit;
use rollscope_playground::editing::Editing;
use rollscope_playground::experiment::SavedBranch;
use rollscope_playground::records::Moment;
use rollscope_playground::scenario::Grouping;
use rollscope_playground::view::SimTime;
use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct Session {
    name: String,
    about: String,
    example: String,
    watches: bool,
    branches: Vec<SessionBranch>,
    current: usize,
    #[serde(default)]
    born: usize,
    draft: String,
    edit: Option<SessionEdit>,
    typed: Vec<String>,
    tab: Panel,
    grouping: usize,
    speed: i32,
}

#[derive(Deserialize)]
struct SessionBranch {
    #[serde(default)]
    number: usize,
    scenario: String,
    now: SimTime,
    steps: usize,
    inputs: usize,
    forked: Option<SimTime>,
}

#[derive(Deserialize)]
struct SessionEdit {
    line: String,
    subject: String,
    at: SimTime,
    original: String,
    text: String,
    complaints: Vec<String>,
    then: Vec<String>,
}

impl From<Session> for SavedExperiment {
    fn from(session: Session) -> SavedExperiment {
        SavedExperiment {
            version: VERSION,
            dump: None,
            name: session.name,
            about: session.about,
            example: session.example,
            shows_watch_list: session.watches,
            is_first_visit: false,
            branches: session.branches.into_iter().map(SavedBranch::from).collect(),
            current: session.current,
            born: session.born,
            draft: session.draft,
            edit: session.edit.map(OpenEdit::from),
            history: session.typed,
            grouping: [Grouping::ReplicaSet, Grouping::Node, Grouping::Table].get(session.grouping).copied().unwrap_or_default(),
            speed: session.speed,
            panel: Some(session.tab),
        }
    }
}

impl From<SessionBranch> for SavedBranch {
    fn from(SessionBranch { number, scenario, now, steps, inputs, forked }: SessionBranch) -> SavedBranch {
        SavedBranch { number, scenario, now, within: None, moment: Some(Moment { steps, inputs }), forked_at: forked }
    }
}

impl From<SessionEdit> for OpenEdit {
    fn from(SessionEdit { line, subject, at, original, text, complaints, then }: SessionEdit) -> OpenEdit {
        OpenEdit { editing: Editing { line, subject, at, original, text, complaints, problems: Vec::new() }, next_commands: then }
    }
}
