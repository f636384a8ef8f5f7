//! The lists of Events, conditions and objects. `engine/page/records.rs` computes their rows.

use super::App;
use crate::engine::page::records::{RecordsChoices, RecordsList};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RecordsAction {
    ShowList(RecordsList),
    Filter(String),
    /// Shows or hides the rows of the future.
    ToggleFuture,
    ToggleRoutine,
    ShowMore,
    /// Opens or closes the YAML of an object, given by its kind and key.
    ToggleYaml(String, String),
}

#[derive(Default)]
pub(super) struct RecordsState {
    pub(super) choices: RecordsChoices,
}

impl App {
    pub(super) fn act_on_records(&mut self, action: RecordsAction) {
        let choices = &mut self.records.choices;
        match action {
            RecordsAction::ShowList(list) => {
                *choices = RecordsChoices { list, shows_future: choices.shows_future, ..RecordsChoices::default() };
            }
            RecordsAction::Filter(filter) => choices.filter = filter,
            RecordsAction::ToggleFuture => choices.shows_future = !choices.shows_future,
            RecordsAction::ToggleRoutine => choices.shows_routine = !choices.shows_routine,
            RecordsAction::ShowMore => choices.show_more(),
            RecordsAction::ToggleYaml(kind, key) => {
                let object = Some((kind, key));
                choices.open = if choices.open == object { None } else { object };
            }
        }
    }
}
