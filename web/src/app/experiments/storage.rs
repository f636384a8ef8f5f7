//! The browser's storage of experiments. Each has an id, and each tab remembers the id of its own experiment.
//!
//! A duplicated tab begins with a copy of the tab's storage, including the id. To tell the two apart, a tab leaves a mark when its page
//! is closed and removes it when the page comes back. A copy of a tab that is still open has no mark, so it gets an id of its own.
//!
//! Releases in different folders of one origin share the storage. A summary names the folder that wrote it, and a page changes only
//! the experiments of its own folder: it copies any other one that the user opens, and lists the copy in its place.
//!
//! Early releases delete the oldest experiments that they list, and take over the id of a tab with their mark. They list only summaries
//! with `characters`, and their mark has another key, so they leave the experiments of this release alone.
//!
//! Experiments of format 2, called sessions, have other keys. Each stays there until it is opened, so an upgrade needs no room.
//! A session's id is its whole key, because a tab may have used the same id for a later experiment.

use super::saved::{SavedExperiment, version};
use crate::app::store::Store;
use crate::browser::address;
use crate::browser::storage::{self, Area};
use serde::{Deserialize, Serialize};

/// Keys in the storage that all tabs share, followed by the id. `boot.js` reads the first one too.
const EXPERIMENT: &str = "rollscope.experiment.";
const SUMMARY: &str = "rollscope.summary.";
pub(super) const DAMAGED: &str = "rollscope.damaged.";
/// The same three keys in format 2.
const SESSION: &str = "rollscope.session.";
const SESSION_SUMMARY: &str = "rollscope.about.";
const DAMAGED_SESSION: &str = "rollscope.broken.";
/// Keys in the tab's own storage: the id, the link that was opened last, the mark of a closed page, and that of early releases.
const TAB: &str = "rollscope.tab";
const LINK: &str = "rollscope.link";
const CLOSED: &str = "rollscope.closed";
const LEFT: &str = "rollscope.left";

/// A saved experiment in the list of experiments.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Summary {
    #[serde(skip)]
    pub id: String,
    /// Empty unless the user has given it a name.
    pub name: String,
    /// The id of the page's scenario that it began as; may be empty.
    pub example: String,
    /// In milliseconds since 1970. 0 if the summary is lost, and with it the numbers.
    #[serde(alias = "saved")]
    pub saved_at: f64,
    pub pods: u64,
    pub commands: u64,
    /// The address of the folder whose page wrote it. Early releases store none.
    #[serde(default)]
    pub folder: String,
    #[serde(default)]
    pub copy_of: Option<Original>,
    /// The browser has refused it, so it lasts only as long as the page.
    #[serde(skip)]
    pub is_unsaved: bool,
}

/// A stored experiment as it was when the user opened it.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) struct Original {
    id: String,
    saved_at: f64,
}

impl Original {
    fn of(summary: &Summary) -> Original {
        Original { id: summary.id.clone(), saved_at: summary.saved_at }
    }

    /// Returns its summary, unless it has been changed or deleted since.
    fn find(&self, store: &Store) -> Option<Summary> {
        summary(store, &self.id).filter(|summary| summary.saved_at == self.saved_at)
    }
}

/// The place of this tab's experiment in the storage.
#[derive(Clone, Debug)]
pub(crate) struct ExperimentStorage {
    id: String,
    /// The fragment of the link that was opened last in this tab; may be empty.
    link: String,
    /// The experiment that this one continues, while that is still stored.
    original: Option<Original>,
}

impl ExperimentStorage {
    /// Returns the storage for this tab, and the text of its experiment if there is one.
    pub(crate) fn open(store: &Store) -> (ExperimentStorage, Option<String>) {
        let was_closed = [CLOSED, LEFT].iter().any(|mark| storage::read(Area::Tab, mark).is_some());
        ExperimentStorage::unmark_left();
        storage::keys(DAMAGED_SESSION).iter().for_each(|key| _ = rename(key, &key.replacen(DAMAGED_SESSION, DAMAGED, 1)));
        let found = summary_of_tab(store);
        let text = found.as_ref().and_then(|summary| read(store, &summary.id));
        let (id, original) = match found.filter(|_| was_closed) {
            Some(summary) if is_own(&summary) => (summary.id, summary.copy_of),
            other => (new_id(), other.as_ref().map(Original::of)),
        };
        (ExperimentStorage { id, link: storage::read(Area::Tab, LINK).unwrap_or_default(), original }, text)
    }

    /// Returns the text of this tab's experiment without opening the storage.
    pub(crate) fn peek() -> Option<String> {
        let store = Store::default();
        read(&store, &summary_of_tab(&store)?.id)
    }

    pub(super) fn id(&self) -> &str {
        &self.id
    }

    /// Begins another experiment. The present one stays stored.
    pub(super) fn begin_new(&mut self) {
        (self.id, self.original) = (new_id(), None);
    }

    /// Continues a stored experiment. It gets another id, because another tab may still write to the old one.
    pub(super) fn continue_from(&mut self, store: &Store, id: &str) {
        self.original = summary(store, id).as_ref().map(Original::of);
    }

    pub(super) fn link(&self) -> &str {
        &self.link
    }

    /// Remembers an opened link. It is stored with the next experiment, so until then a reload opens the link again.
    pub(super) fn set_link(&mut self, fragment: String) {
        self.link = fragment;
    }

    pub(super) fn is_saved(&self, store: &Store) -> bool {
        store.is_saved(&keys_of(&self.id)[0])
    }

    /// Saves this tab's experiment. Once that has worked, removes the one that it continues, unless that belongs to another folder.
    pub(super) fn save(&mut self, store: &mut Store, experiment: &SavedExperiment, summary: Summary) {
        let [key, _] = keys_of(&self.id);
        store.write(key.clone(), experiment.to_text());
        let is_movable = |older: &Summary| is_own(older) || older.id.starts_with(SESSION);
        while let Some(older) = self.original.as_ref().and_then(|original| original.find(store)).filter(is_movable) {
            if is_own(&older) {
                store.retry_in_place_of(&key, &keys_of(&older.id)[0]);
            }
            if !store.is_saved(&key) || older.id == self.id {
                break;
            }
            keys_of(&older.id).iter().for_each(|key| store.remove(key));
            self.original = older.copy_of;
        }
        write_summary(store, &self.id, Summary { copy_of: self.original.clone(), ..summary });
        // Without it, a reload opens the link beside the experiment.
        let _ = storage::write(Area::Tab, LINK, &self.link);
    }

    /// Returns all saved experiments but this tab's, the latest first.
    pub(super) fn others(&self, store: &Store) -> Vec<Summary> {
        summaries(store).into_iter().filter(|summary| summary.id != self.id).collect()
    }

    /// Leaves an experiment that cannot be read. One that names its format stays in the list, because another release may read it.
    pub(super) fn set_aside(&mut self, store: &mut Store, text: &str) {
        let [key, summary] = keys_of(&self.id);
        if version(text).is_err() && rename(&key, &format!("{DAMAGED}{}", self.id)) {
            store.remove(&summary);
        }
        self.begin_new();
    }

    /// Called when the page is closed.
    pub(crate) fn mark_left() {
        let _ = storage::write(Area::Tab, CLOSED, "1");
    }

    /// Called when a closed page comes back as it was, as after Back.
    pub(crate) fn unmark_left() {
        [CLOSED, LEFT].iter().for_each(|mark| storage::remove(Area::Tab, mark));
    }
}

/// Returns all saved experiments, the latest first. A copy that this folder has made takes the place of its original.
pub(super) fn summaries(store: &Store) -> Vec<Summary> {
    let experiments = store.keys(EXPERIMENT).into_iter().map(|key| key[EXPERIMENT.len()..].to_string());
    let mut all: Vec<Summary> = experiments.chain(store.keys(SESSION)).filter_map(|id| summary(store, &id)).collect();
    let copied: Vec<Original> = all.iter().filter(|summary| is_own(summary)).filter_map(|summary| summary.copy_of.clone()).collect();
    all.retain(|summary| !copied.contains(&Original::of(summary)));
    all.sort_by(|a, b| b.saved_at.total_cmp(&a.saved_at).then_with(|| a.id.cmp(&b.id)));
    all
}

pub(super) fn read(store: &Store, id: &str) -> Option<String> {
    store.read(&keys_of(id)[0])
}

/// Stores a further experiment.
pub(super) fn add(store: &mut Store, text: String, summary: Summary) {
    let id = storage::new_id();
    store.write(format!("{EXPERIMENT}{id}"), text);
    write_summary(store, &id, Summary { copy_of: None, ..summary });
}

/// Deletes an experiment, and the original whose place it has taken in the list. Returns its text and its summary.
pub(super) fn delete(store: &mut Store, id: &str) -> Option<(String, Summary)> {
    let mut next = summary(store, id);
    let deleted = read(store, id).zip(next.clone());
    while let Some(summary) = next {
        keys_of(&summary.id).iter().for_each(|key| store.remove(key));
        next = summary.copy_of.as_ref().filter(|_| is_own(&summary)).and_then(|original| original.find(store));
    }
    deleted
}

fn new_id() -> String {
    let id = storage::new_id();
    // If the tab stores nothing, its page starts over at each reload.
    let _ = storage::write(Area::Tab, TAB, &id);
    id
}

fn is_own(summary: &Summary) -> bool {
    summary.folder == address::folder() && !summary.id.starts_with(SESSION)
}

/// Returns the keys of an experiment's text and of its summary.
fn keys_of(id: &str) -> [String; 2] {
    match id.strip_prefix(SESSION) {
        Some(id) => [format!("{SESSION}{id}"), format!("{SESSION_SUMMARY}{id}")],
        None => [format!("{EXPERIMENT}{id}"), format!("{SUMMARY}{id}")],
    }
}

fn summary_of_tab(store: &Store) -> Option<Summary> {
    let id = storage::read(Area::Tab, TAB)?;
    summary(store, &id).or_else(|| summary(store, &format!("{SESSION}{id}")))
}

/// Returns `None` if there is no such experiment. If only its summary is missing or damaged, takes the name from its text.
fn summary(store: &Store, id: &str) -> Option<Summary> {
    let [text_key, summary_key] = keys_of(id);
    let (text, stored) = (store.read(&text_key)?, store.read(&summary_key));
    let summary = stored.as_deref().and_then(|stored| serde_json::from_str(stored).ok()).unwrap_or_else(|| {
        let (name, example) = SavedExperiment::parse(&text).map(|saved| (saved.name, saved.example)).unwrap_or_default();
        // A summary that cannot be read may come from a later release.
        Summary { name, example, folder: if stored.is_none() { address::folder() } else { String::new() }, ..Summary::default() }
    });
    Some(Summary { id: id.to_string(), is_unsaved: !store.is_saved(&text_key), ..summary })
}

fn write_summary(store: &mut Store, id: &str, summary: Summary) {
    store.write(format!("{SUMMARY}{id}"), serde_json::to_string(&Summary { folder: address::folder(), ..summary }).unwrap_or_default());
}

/// Moves an entry to another key. Returns `false` and leaves it if that key is taken, or if there is no room.
fn rename(old: &str, new: &str) -> bool {
    let text = storage::read(Area::Local, old).filter(|_| storage::read(Area::Local, new).is_none());
    let is_copied = text.is_some_and(|text| storage::write(Area::Local, new, &text).is_ok());
    if is_copied {
        storage::remove(Area::Local, old);
    }
    is_copied
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn early_releases_cannot_list_an_experiment_and_so_never_delete_it() {
        let text = serde_json::to_string(&Summary::default()).expect("a summary is plain data");
        assert!(!text.contains("characters"), "{text}");
    }
}
