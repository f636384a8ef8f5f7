//! The browser's storage of experiments. Each has an id, and each tab remembers the id of its own experiment.
//!
//! A duplicated tab begins with a copy of the tab's storage, including the id. To tell the two apart, a tab leaves a mark when its page
//! is closed and removes it when the page comes back. A copy of a tab that is still open has no mark, so it gets an id of its own.
//!
//! Experiments of format 2, called sessions, have other keys. Each stays there until it is opened, so an upgrade needs no room and
//! the limits delete none of them. A session's id is its whole key, because a tab may have used the same id for a later experiment.

use super::saved::SavedExperiment;
use crate::browser::storage::{self, Area, Refusal};
use serde::{Deserialize, Serialize};

/// Keys in the storage that all tabs share, followed by the id. `boot.js` uses them too.
const EXPERIMENT: &str = "rollscope.experiment.";
const SUMMARY: &str = "rollscope.summary.";
const DAMAGED: &str = "rollscope.damaged.";
/// The same three keys in format 2.
const SESSION: &str = "rollscope.session.";
const SESSION_SUMMARY: &str = "rollscope.about.";
const DAMAGED_SESSION: &str = "rollscope.broken.";
/// Keys in the tab's own storage: the id, the link that was opened last, and the mark of a closed page.
const TAB: &str = "rollscope.tab";
const LINK: &str = "rollscope.link";
const LEFT: &str = "rollscope.left";
/// A key for trying whether there is room for anything at all.
const PROBE: &str = "rollscope.probe";
/// At most this many experiments and characters are stored. The oldest experiments are deleted first.
const MAX_EXPERIMENTS: usize = 24;
const MAX_CHARACTERS: u64 = 2_000_000;

/// A saved experiment in the list of experiments.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Summary {
    #[serde(skip)]
    pub id: String,
    /// Empty unless the user has given it a name.
    pub name: String,
    /// The id of the page's scenario that it began as; may be empty.
    pub example: String,
    /// In milliseconds since 1970.
    #[serde(alias = "saved")]
    pub saved_at: f64,
    pub pods: u64,
    pub commands: u64,
    /// The size of the saved experiment.
    pub characters: u64,
}

/// The storage, with the id of this tab's experiment.
#[derive(Clone, Debug)]
pub(crate) struct ExperimentStorage {
    id: String,
    /// The fragment of the link that was opened last in this tab; may be empty.
    link: String,
}

impl ExperimentStorage {
    /// Returns the storage for this tab, and the text of its experiment if there is one.
    pub(crate) fn open() -> (ExperimentStorage, Option<String>) {
        let known = storage::read(Area::Tab, TAB).filter(|id| !id.is_empty());
        let was_left = storage::read(Area::Tab, LEFT).is_some();
        ExperimentStorage::unmark_left();
        migrate(known.as_deref());
        let text = ExperimentStorage::peek();
        let link = storage::read(Area::Tab, LINK).unwrap_or_default();
        let id = known.filter(|_| was_left).unwrap_or_else(ExperimentStorage::new_id);
        (ExperimentStorage { id, link }, text)
    }

    /// Returns the text of this tab's experiment without opening the storage.
    pub(crate) fn peek() -> Option<String> {
        let id = storage::read(Area::Tab, TAB)?;
        ExperimentStorage::read(&id).or_else(|| ExperimentStorage::read(&format!("{SESSION}{id}")))
    }

    fn new_id() -> String {
        let id = storage::new_id();
        // If the tab stores nothing, its page starts over at each reload.
        let _ = storage::write(Area::Tab, TAB, &id);
        id
    }

    pub(super) fn id(&self) -> &str {
        &self.id
    }

    /// Begins another experiment. The present one stays stored.
    pub(super) fn begin_new(&mut self) {
        self.id = ExperimentStorage::new_id();
    }

    pub(super) fn link(&self) -> &str {
        &self.link
    }

    /// Remembers an opened link. It is stored with the next experiment, so until then a reload opens the link again.
    pub(super) fn set_link(&mut self, fragment: String) {
        self.link = fragment;
    }

    /// Saves this tab's experiment. Deletes the oldest others if there are too many, and returns what was deleted.
    ///
    /// `original` is the id under which a reopened experiment is still stored. Nothing is deleted to make room for its copy.
    pub(super) fn save(&self, experiment: &SavedExperiment, summary: Summary, original: Option<&str>) -> Result<Vec<Summary>, Refusal> {
        let text = experiment.to_text();
        let summary = Summary { characters: text.len() as u64, ..summary };
        if original.is_some() || self.is_in_session() {
            return self.write(&text, &summary).map(|()| Vec::new());
        }
        let mut others = ExperimentStorage::summaries();
        others.retain(|other| other.id != self.id && !other.id.starts_with(SESSION));
        // Only a further experiment displaces another, although reopened sessions may have taken their number above the limit.
        let is_new = read_summary(&self.id).is_none();
        let max_others = if is_new && others.len() >= MAX_EXPERIMENTS { others.len() - 1 } else { others.len() };
        let mut room = MAX_CHARACTERS - summary.characters.min(MAX_CHARACTERS / 2);
        let has_room = |(index, other): (usize, &Summary)| {
            let has_room = index < max_others && other.characters <= room;
            room = room.saturating_sub(other.characters);
            has_room
        };
        let kept = others.iter().enumerate().map(has_room).take_while(|has_room| *has_room).count();
        let mut deleted = others.split_off(kept);
        deleted.iter().for_each(|other| ExperimentStorage::delete(&other.id));
        while let Err(refusal) = self.write(&text, &summary) {
            // If there is no room for one character, deleting experiments does not help.
            let helps = refusal == Refusal::Full && storage::write(Area::Local, PROBE, "1").is_ok();
            storage::remove(Area::Local, PROBE);
            let Some(oldest) = others.pop().filter(|_| helps) else { return Err(refusal) };
            ExperimentStorage::delete(&oldest.id);
            deleted.push(oldest);
        }
        Ok(deleted)
    }

    /// Returns whether this tab's experiment is a session that could not be moved.
    fn is_in_session(&self) -> bool {
        ExperimentStorage::read(&format!("{SESSION}{}", self.id)).is_some() && ExperimentStorage::read(&self.id).is_none()
    }

    fn write(&self, text: &str, summary: &Summary) -> Result<(), Refusal> {
        storage::write(Area::Local, &format!("{EXPERIMENT}{}", self.id), text)?;
        storage::write(Area::Local, &format!("{SUMMARY}{}", self.id), &serde_json::to_string(summary).unwrap_or_default())?;
        storage::write(Area::Tab, LINK, &self.link)
    }

    /// All saved experiments, the latest first.
    pub(super) fn summaries() -> Vec<Summary> {
        let experiments = storage::keys(SUMMARY).into_iter().filter_map(|key| read_summary(&key[SUMMARY.len()..]));
        let sessions = storage::keys(SESSION).into_iter().map(|id| read_summary(&id).unwrap_or_else(|| summary_from_text(id)));
        let mut summaries: Vec<Summary> = experiments.chain(sessions).collect();
        summaries.sort_by(|a, b| b.saved_at.total_cmp(&a.saved_at).then_with(|| a.id.cmp(&b.id)));
        summaries
    }

    pub(super) fn read(id: &str) -> Option<String> {
        let [text, _] = keys_of(id);
        storage::read(Area::Local, &text)
    }

    pub(super) fn delete(id: &str) {
        keys_of(id).iter().for_each(|key| storage::remove(Area::Local, key));
    }

    /// Moves a damaged experiment to another key, so that its place is free.
    pub(super) fn set_aside(&self, text: &str) {
        // If there is no room for it, the user can still download it.
        let _ = storage::write(Area::Local, &format!("{DAMAGED}{}", self.id), text);
        ExperimentStorage::delete(&self.id);
    }

    /// Called when the page is closed.
    pub(crate) fn mark_left() {
        let _ = storage::write(Area::Tab, LEFT, "1");
    }

    /// Called when a closed page comes back as it was, as after Back.
    pub(crate) fn unmark_left() {
        storage::remove(Area::Tab, LEFT);
    }
}

/// Returns the keys of an experiment's text and of its summary.
fn keys_of(id: &str) -> [String; 2] {
    match id.strip_prefix(SESSION) {
        Some(id) => [format!("{SESSION}{id}"), format!("{SESSION_SUMMARY}{id}")],
        None => [format!("{EXPERIMENT}{id}"), format!("{SUMMARY}{id}")],
    }
}

fn read_summary(id: &str) -> Option<Summary> {
    let [_, key] = keys_of(id);
    let summary = serde_json::from_str(&storage::read(Area::Local, &key)?).ok()?;
    Some(Summary { id: id.to_string(), ..summary })
}

/// Names an experiment whose summary is missing or damaged.
fn summary_from_text(id: String) -> Summary {
    let saved = ExperimentStorage::read(&id).and_then(|text| SavedExperiment::parse(&text).ok());
    let (name, example) = saved.map(|saved| (saved.name, saved.example)).unwrap_or_default();
    Summary { id, name, example, ..Summary::default() }
}

/// Moves damaged sessions and the tab's own session to the present keys.
fn migrate(tab: Option<&str>) {
    for key in storage::keys(DAMAGED_SESSION) {
        let new_key = key.replacen(DAMAGED_SESSION, DAMAGED, 1);
        rename(&[key], &[new_key]);
    }
    if let Some(id) = tab {
        rename(&keys_of(&format!("{SESSION}{id}")), &keys_of(id));
    }
}

/// Moves all entries to other keys. Moves none if one is missing, if a new key is taken, or if there is no room.
fn rename(old_keys: &[String], new_keys: &[String]) {
    if new_keys.iter().any(|key| storage::read(Area::Local, key).is_some()) {
        return;
    }
    let copy = |old: &str, new: &str| storage::read(Area::Local, old).is_some_and(|text| storage::write(Area::Local, new, &text).is_ok());
    let copied = old_keys.iter().zip(new_keys).take_while(|(old, new)| copy(old, new)).count();
    let duplicates = if copied == old_keys.len() { old_keys } else { &new_keys[..copied] };
    duplicates.iter().for_each(|key| storage::remove(Area::Local, key));
}
