//! One saved experiment: all of its branches, the draft, and how the user looked at it.

use super::session::Session;
use crate::app::Panel;
use crate::app::manifest::OpenEdit;
use crate::words::{t, tf};
use rollscope_playground::experiment::SavedBranch;
use rollscope_playground::scenario::Grouping;
use serde::{Deserialize, Serialize};
use serde_json::error::Category;

/// Goes up whenever the format changes. `tests/compat` has a sample of each version.
pub(super) const VERSION: u64 = 3;
/// Only an experiment with a dump has this version, so that earlier releases still open all others.
pub(super) const VERSION_WITH_DUMP: u64 = 4;

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub(in crate::app) struct SavedExperiment {
    pub version: u64,
    /// Empty unless the user has given it a name.
    pub name: String,
    /// One sentence from the scenario file; may be empty.
    pub about: String,
    /// The id of the page's scenario that it began as; may be empty.
    pub example: String,
    pub shows_watch_list: bool,
    pub is_first_visit: bool,
    /// The member `dump` of all branches' scenarios, as JSON.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dump: Option<String>,
    pub branches: Vec<SavedBranch>,
    /// The index of the branch that is shown.
    pub current: usize,
    /// How many branches there have been, so that no number is used twice.
    pub born: usize,
    pub draft: String,
    pub edit: Option<OpenEdit>,
    /// Lines that were run in the terminal, the oldest first.
    pub history: Vec<String>,
    pub grouping: Grouping,
    pub speed: i32,
    /// The panel to open. Only format 2 stores one with each experiment.
    #[serde(skip)]
    pub panel: Option<Panel>,
}

/// Every version has this.
#[derive(Deserialize)]
struct Header {
    version: u64,
}

impl SavedExperiment {
    pub(super) fn to_text(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Returns a message for the user if the text is damaged or has another format.
    pub(super) fn parse(text: &str) -> Result<SavedExperiment, String> {
        let saved = match version(text)? {
            1 | VERSION | VERSION_WITH_DUMP => serde_json::from_str(text),
            2 => serde_json::from_str::<Session>(text).map(SavedExperiment::from),
            version => return Err(tf("It was saved by another release of Rollscope, in format {}.", &[&version])),
        };
        saved.map_err(|error| describe(error, "It contains no experiment."))
    }
}

/// Returns the format that a stored text names, or a message for the user.
pub(super) fn version(text: &str) -> Result<u64, String> {
    let header: Header = serde_json::from_str(text).map_err(|error| describe(error, "It does not state its format."))?;
    Ok(header.version)
}

fn describe(error: serde_json::Error, wrong_data: &'static str) -> String {
    match error.classify() {
        Category::Data => t(wrong_data).to_string(),
        Category::Io | Category::Syntax | Category::Eof => tf("It is not JSON: {}.", &[&error]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rollscope_playground::editing::Editing;
    use rollscope_playground::timed_moment::WithinInstant;
    use rollscope_playground::view::SimTime;

    #[test]
    fn an_experiment_survives_saving() {
        let branch = |number: usize, forked_at| SavedBranch {
            number,
            scenario: "{}".into(),
            now: SimTime(1_500),
            within: Some(WithinInstant { actions: 1, steps: 3 }),
            moment: None,
            forked_at,
        };
        let editing = Editing { line: "kubectl edit deploy".into(), at: SimTime(7), text: "a".into(), ..Editing::default() };
        let saved = SavedExperiment {
            version: VERSION,
            dump: None,
            name: "Mine".into(),
            about: "One sentence.".into(),
            example: "update".into(),
            shows_watch_list: true,
            is_first_visit: true,
            branches: vec![branch(1, None), branch(2, Some(SimTime(5)))],
            current: 1,
            born: 9,
            draft: "kind: Deployment\n".into(),
            edit: Some(OpenEdit { editing, next_commands: vec!["kubectl get rs".into()] }),
            history: vec!["kubectl get rs".into()],
            grouping: Grouping::Node,
            speed: -1,
            panel: None,
        };
        assert_eq!(SavedExperiment::parse(&saved.to_text()), Ok(saved));
    }

    #[test]
    fn an_unreadable_text_is_explained() {
        let cases = [
            ("{", "It is not JSON: EOF while parsing an object at line 1 column 1."),
            ("{}", "It does not state its format."),
            (r#"{"version":9}"#, "It was saved by another release of Rollscope, in format 9."),
            (r#"{"version":1}"#, "It contains no experiment."),
        ];
        for (text, message) in cases {
            assert_eq!(SavedExperiment::parse(text), Err(message.to_string()), "{text}");
        }
    }
}
