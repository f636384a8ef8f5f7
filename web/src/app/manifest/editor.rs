//! Keeps the CodeMirror editor in step with the manifest. Until it is loaded, a plain text field stands in for it.

use super::super::{Action, App, Message, Panel};
use super::ManifestAction;
use crate::browser::dom;
use crate::browser::editor::{Editor, Note, load};
use crate::check::Findings;
use crate::components::{EDITOR_ID, FIELD_ID};
use crate::engine::page::apply::ImageStart;
use rollscope_playground::manifest::TextRange;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Default)]
pub(in crate::app) struct EditorState {
    editor: Option<Editor>,
    is_requested: bool,
    pub(in crate::app) is_loaded: bool,
    /// Counts how often an edit or the draft was opened in place of the other.
    opened_texts: usize,
    field_had_focus: bool,
    /// A part of the text that is selected as soon as the editor is there.
    selection: Option<TextRange>,
    sent: Sent,
}

/// The state that the editor has, so that only changes are sent to it.
#[derive(Default)]
struct Sent {
    opened_texts: usize,
    problems: Option<Vec<Note>>,
    remarks: Option<Vec<Note>>,
    applied: Option<String>,
    image_starts: Option<Rc<Vec<ImageStart>>>,
}

impl EditorState {
    /// Another text replaces the one in the editor as soon as the page is drawn.
    pub(super) fn open_other_text(&mut self) {
        self.opened_texts += 1;
    }

    /// Sends all notes again: the editor may have dropped some while the user typed.
    pub(super) fn forget_notes(&mut self) {
        (self.sent.problems, self.sent.remarks, self.sent.image_starts) = (None, None, None);
    }

    /// The page is drawn from scratch, without the editor.
    pub(in crate::app) fn unmount(&mut self) {
        (self.editor, self.sent) = (None, Sent::default());
    }

    pub(super) fn go_to(&self, line: u32) {
        if let Some(editor) = &self.editor {
            editor.go_to(line);
        }
    }

    /// Selects a part of the text once the page is drawn.
    pub(super) fn select(&mut self, range: Option<TextRange>) {
        self.selection = range;
    }

    fn send_notes(&mut self, findings: &Findings) {
        let Some(editor) = &self.editor else { return };
        if self.sent.problems.as_ref() != Some(&findings.problems) {
            editor.set_problems(&findings.problems);
            self.sent.problems = Some(findings.problems.clone());
        }
        if self.sent.remarks.as_ref() != Some(&findings.remarks) {
            editor.set_remarks(&findings.remarks);
            self.sent.remarks = Some(findings.remarks.clone());
        }
    }
}

impl App {
    /// Gives the focus to the text field until the editor has loaded.
    pub(in crate::app) fn focus(&mut self, id: &'static str) {
        let state = &mut self.manifest.editor;
        match &state.editor {
            Some(editor) if id == EDITOR_ID => editor.focus(),
            None if id == EDITOR_ID => {
                dom::focus(FIELD_ID);
                state.field_had_focus = true;
            }
            _ => dom::focus(id),
        }
    }

    /// Loads the editor when the manifest first becomes visible, then sends it changes.
    pub(in crate::app) fn update_editor(&mut self, ctx: &Context<App>) {
        let is_open = self.shown_panels().has(Panel::Manifest);
        let state = &mut self.manifest.editor;
        if !state.is_requested && is_open && dom::is_visible(FIELD_ID) {
            state.is_requested = true;
            let link = ctx.link().clone();
            load(move || link.send_message(Message::EditorLoaded));
        }
        if state.editor.is_none() && state.is_loaded {
            self.mount_editor(ctx);
        }
        self.manifest.editor.field_had_focus = dom::has_focus(FIELD_ID);
        self.send_to_editor();
    }

    fn mount_editor(&mut self, ctx: &Context<App>) {
        let edit = ctx.link().callback(|text| Message::Act(Action::Manifest(ManifestAction::Edit(text))));
        let apply = ctx.link().callback(|()| Message::Act(Action::Manifest(ManifestAction::Apply)));
        let start = ctx.link().callback(|start| Message::Act(Action::Manifest(ManifestAction::SetStartUp(start))));
        let editor = Editor::mount(EDITOR_ID, self.manifest.text(), edit, apply, start);
        let state = &mut self.manifest.editor;
        state.sent.opened_texts = state.opened_texts;
        // Without an editor, the text field stays.
        state.is_loaded = editor.is_some();
        if let Some(editor) = editor.as_ref().filter(|_| state.field_had_focus) {
            editor.focus();
        }
        state.editor = editor;
    }

    fn send_to_editor(&mut self) {
        let applied = self.basis().text;
        let state = &mut self.manifest.editor;
        let Some(editor) = &state.editor else { return };
        if state.sent.opened_texts != state.opened_texts {
            match &self.manifest.edit {
                Some(edit) => editor.open(&edit.editing.text),
                None => editor.close(&self.manifest.draft),
            }
            state.sent = Sent { opened_texts: state.opened_texts, ..Sent::default() };
        }
        editor.set_text(self.manifest.edit.as_ref().map_or(&self.manifest.draft, |edit| &edit.editing.text));
        if state.sent.applied != applied {
            if let Some(applied) = &applied {
                editor.set_applied(applied);
            }
            state.sent.applied = applied;
        }
        let image_starts = if self.manifest.edit.is_some() { Rc::default() } else { self.page.image_starts.clone() };
        if state.sent.image_starts.as_ref() != Some(&image_starts) {
            editor.set_image_starts(&image_starts);
            state.sent.image_starts = Some(image_starts);
        }
        if let Some(range) = state.selection.take() {
            editor.select(range);
        }
        state.send_notes(&self.manifest.findings);
    }
}
