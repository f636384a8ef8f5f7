//! The lists of Events, condition changes and objects. Computes only the rows that are shown.

use crate::words::t;
use rollscope_playground::branch::Branch;
use rollscope_playground::records::{Moment, Record, RecordKind};
use rollscope_playground::view::{ObjectView, clock, object_yaml, objects};

/// How many rows are shown at first, and how many `show_more` adds.
const ROWS: usize = 100;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum RecordsList {
    #[default]
    Events,
    Conditions,
    Objects,
}

impl RecordsList {
    /// In the order of the control.
    pub(crate) const ALL: [RecordsList; 3] = [RecordsList::Events, RecordsList::Conditions, RecordsList::Objects];

    pub(crate) fn label(self) -> &'static str {
        match self {
            RecordsList::Events => t("Events"),
            RecordsList::Conditions => t("Conditions"),
            RecordsList::Objects => t("Objects"),
        }
    }
}

/// Which rows the user has chosen to see.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RecordsChoices {
    pub list: RecordsList,
    /// Only rows that contain this text are shown.
    pub filter: String,
    pub most_rows: usize,
    pub shows_future: bool,
    /// Routine Events of Pods are shown even without a filter.
    pub shows_routine: bool,
    /// Kind and key of the object whose YAML is open.
    pub open: Option<(String, String)>,
}

impl Default for RecordsChoices {
    fn default() -> RecordsChoices {
        RecordsChoices {
            list: RecordsList::Events,
            filter: String::new(),
            most_rows: ROWS,
            shows_future: false,
            shows_routine: false,
            open: None,
        }
    }
}

impl RecordsChoices {
    pub(crate) fn show_more(&mut self) {
        self.most_rows += ROWS;
    }
}

/// An Event, a change of a condition, or a Pod in trouble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RecordRow {
    /// The moment right after it.
    pub moment: Moment,
    /// `1:53`.
    pub clock: String,
    pub is_bad: bool,
    /// The Event's reason, or the condition and its status.
    pub title: String,
    /// Kind and name of the object.
    pub object: String,
    pub message: String,
    /// How often the Event was recorded by then.
    pub count: u32,
    pub is_future: bool,
    /// It belongs to the action that Why explains.
    pub is_explained: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RecordsView {
    pub choices: RecordsChoices,
    /// The newest first.
    pub rows: Vec<RecordRow>,
    pub objects: Vec<ObjectView>,
    /// The YAML of the open object.
    pub yaml: String,
    /// All rows until now.
    pub count: usize,
    /// All rows of the future.
    pub future_count: usize,
    /// Routine Events of Pods until now, shown or not. 0 while there is a filter.
    pub routine_count: usize,
    /// Rows until now that are not shown.
    pub hidden_count: usize,
}

/// `explained_step` is the index of the step that Why explains.
pub(super) fn records(branch: &Branch, choices: RecordsChoices, explained_step: Option<usize>) -> RecordsView {
    if choices.list == RecordsList::Objects {
        let (objects, count) = objects(branch.cluster(), &choices.filter, choices.most_rows);
        let yaml = choices.open.as_ref().and_then(|(kind, key)| object_yaml(branch.cluster(), kind, key)).unwrap_or_default();
        let hidden_count = count - objects.len();
        return RecordsView { choices, objects, yaml, count, hidden_count, ..RecordsView::default() };
    }
    let now = branch.moment();
    let filter = &choices.filter;
    let is_routine = |record: &&Record| matches!(record.kind, RecordKind::Event { is_routine: true, .. });
    let is_wanted =
        |record: &&Record| if filter.is_empty() { choices.shows_routine || !is_routine(record) } else { contains(record, filter) };
    let matches = |record: &&Record| is_in_list(record, choices.list) && is_wanted(record);
    let records = branch.records();
    let (past, future) = records.split_at(records.partition_point(|record| record.moment <= now));
    let row = |record: &Record| row(record, record.moment > now, explained_step);
    let (count, future_count) = (past.iter().filter(matches).count(), future.iter().filter(matches).count());
    let mut rows: Vec<RecordRow> = Vec::new();
    if choices.shows_future {
        rows.extend(future.iter().filter(matches).take(choices.most_rows).map(row));
        rows.reverse();
    }
    rows.extend(past.iter().rev().filter(matches).take(choices.most_rows).map(row));
    let hidden_count = count.saturating_sub(choices.most_rows);
    let routine_count = if filter.is_empty() && choices.list == RecordsList::Events { past.iter().filter(is_routine).count() } else { 0 };
    RecordsView { choices, rows, count, future_count, routine_count, hidden_count, ..RecordsView::default() }
}

fn is_in_list(record: &Record, list: RecordsList) -> bool {
    matches!(
        (&record.kind, list),
        (RecordKind::Event { .. }, RecordsList::Events) | (RecordKind::Condition { .. }, RecordsList::Conditions)
    )
}

/// Ignores case, without copying the texts of many thousands of records. `text` must not be empty.
fn contains(record: &Record, text: &str) -> bool {
    let has = |part: &str| part.as_bytes().windows(text.len()).any(|window| window.eq_ignore_ascii_case(text.as_bytes()));
    let is_in_record = match &record.kind {
        RecordKind::Event { reason, message, .. } => has(reason) || has(message),
        RecordKind::Condition { kind, status, reason, message, .. } => has(kind) || has(status) || has(reason) || has(message),
        RecordKind::Trouble { status } => has(status),
    };
    is_in_record || has(&record.object)
}

fn row(record: &Record, is_future: bool, explained_step: Option<usize>) -> RecordRow {
    let (is_bad, title, message, count) = match &record.kind {
        RecordKind::Event { warning, reason, message, count, .. } => (*warning, reason.to_string(), message.to_string(), *count),
        // A condition that was removed has no status any more.
        RecordKind::Condition { kind, status, reason, message, good } if status.is_empty() => {
            (!good, format!("{kind} –"), format!("{reason} {message}"), 1)
        }
        RecordKind::Condition { kind, status, reason, message, good } => {
            (!good, format!("{kind} {status}"), format!("{reason} {message}"), 1)
        }
        RecordKind::Trouble { status } => (true, status.to_string(), String::new(), 1),
    };
    RecordRow {
        moment: record.moment,
        clock: clock(record.at),
        is_bad,
        title,
        object: record.object.to_string(),
        message,
        count,
        is_future,
        is_explained: explained_step.is_some_and(|step| record.moment.steps == step + 1),
    }
}
