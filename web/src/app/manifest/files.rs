//! Manifests that are opened, dropped or pasted: one goes into the editor, and the terminal can name all of them.

use super::super::{App, Notice, Panel};
use crate::components::EDITOR_ID;
use crate::words::{language, t, tf};
use rollscope_kubectl::Files;
use rollscope_playground::reader::Text;
use rollscope_playground::shell::Desk;

/// It lasts for one visit. An experiment holds the files that its commands have read.
#[derive(Default)]
pub(in crate::app) struct OpenedFiles {
    dropped: Files,
    /// The name of the file that the draft comes from.
    in_editor: Option<String>,
    /// The text of the last file, as it was opened.
    opened: Option<String>,
    /// The draft that files have replaced, with the name of its own file.
    replaced: Option<(Option<String>, String)>,
}

impl OpenedFiles {
    pub(super) fn desk<'a>(&'a self, draft: &'a str) -> Desk<'a> {
        Desk { editor: draft, editor_file: self.in_editor.as_deref(), dropped: &self.dropped }
    }
}

impl App {
    /// Opens the first manifest with a Deployment, or else the first. A pasted one has no name. `skipped` names files that are no manifests.
    pub(in crate::app) fn open_manifests(&mut self, manifests: Vec<(String, Text)>, skipped: &[String]) {
        let has_deployment = |text: &str| text.lines().any(|line| line.contains("kind") && line.contains("Deployment"));
        let shown = manifests.iter().position(|(_, text)| has_deployment(&text.text)).unwrap_or(0);
        let (name, Text { text, .. }) = &manifests[shown];
        let replaced = self.replace_draft(Some(name.clone()).filter(|name| !name.is_empty()), text.clone());
        // The user's own text is worth more than a file that they have only looked at.
        let files = &mut self.manifest.files;
        if files.opened.replace(text.clone()).is_none_or(|opened| opened != replaced.1) || files.replaced.is_none() {
            files.replaced = Some(replaced);
        }
        let mut sentences =
            vec![if name.is_empty() { t("The pasted text is in the editor.").into() } else { tf("{} is in the editor.", &[name]) }];
        if manifests.len() > 1 {
            sentences.push(tf("To apply all {} files, type {} in the terminal.", &[&manifests.len(), &"kubectl apply -f ."]));
        }
        for (name, Text { text, damaged_line }) in manifests.into_iter().filter(|(name, _)| !name.is_empty()) {
            sentences.extend(damaged_line.map(|line| tf("Line {} of {} is not UTF-8, so some characters are replaced.", &[&line, &name])));
            self.manifest.files.dropped.insert(&name, text.into());
        }
        if !skipped.is_empty() {
            sentences.push(tf("Not opened: {}.", &[&language().list(skipped)]));
        }
        self.messages.notice = Some(Notice::InEditor(sentences.join(t(" "))));
    }

    pub(super) fn undo_open(&mut self) {
        self.messages.notice = None;
        if let Some((file, draft)) = self.manifest.files.replaced.take() {
            self.replace_draft(file, draft);
        }
    }

    /// Returns the old draft and the name of its file. That file keeps the changes that were made in the editor.
    fn replace_draft(&mut self, file: Option<String>, text: String) -> (Option<String>, String) {
        let state = &mut self.manifest;
        state.conversion = None;
        let (old_file, old) = (std::mem::replace(&mut state.files.in_editor, file), std::mem::replace(&mut state.draft, text));
        old_file.iter().for_each(|name| state.files.dropped.insert(name, old.as_str().into()));
        self.check_manifest();
        self.open_panel(Panel::Manifest);
        self.after_drawing.focus = Some(EDITOR_ID);
        (old_file, old)
    }
}
