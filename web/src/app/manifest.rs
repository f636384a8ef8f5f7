//! The manifest: the user's draft, its problems, and Apply. While a `kubectl edit` is open, its text takes the draft's place.

mod edit;
mod editor;
mod files;
mod old_versions;

use super::{App, Message, Panel};
use crate::browser::checker::Checker;
use crate::browser::editor::StartUp;
use crate::check::{Basis, Findings, check};
use crate::components::{EDITOR_ID, PLAY_ID};
use crate::words::{language, t, tf};
pub(crate) use edit::{EditView, OpenEdit};
use editor::EditorState;
use files::OpenedFiles;
use rollscope_api::hint::Hint;
use rollscope_api::release::Release;
use rollscope_manifest::lint::strip_live;
use rollscope_manifest::slips::repair;
use rollscope_playground::images::image_that_starts;
use rollscope_playground::manifest::{Manifest, ManifestObject, TextRange, carry_change};
use std::rc::Rc;
use std::time::Duration;
use yew::prelude::*;

/// The manifest of a first visit.
pub(super) const FIRST_MANIFEST: &str = include_str!("../first.yaml");

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ManifestAction {
    Edit(String),
    /// Removes the fields that the API server has set.
    Strip,
    /// Removes what copying has done to the text, such as a prompt or no-break spaces.
    Repair,
    /// Switches to the release that serves the manifest's API version, and applies it.
    RunAsItWas(Release),
    /// Converts the manifest to apps/v1.
    Convert,
    /// Hides the changes that a conversion has brought.
    CloseConversion,
    /// Brings back the draft that a file has replaced.
    UndoOpen,
    /// Moves to the first line with a problem.
    GoToProblem,
    /// Opens the manifest and selects the image's tag of the Deployment that is shown.
    SelectImage,
    /// Opens the manifest and selects the replicas of the Deployment that is shown.
    SelectReplicas,
    /// Changes how the containers of an image start and end.
    SetStartUp(StartUp),
    /// Moves to a line.
    GoTo(u32),
    /// Applies the draft, or saves the open `kubectl edit`.
    Apply,
    /// Closes the open `kubectl edit` without a change.
    CancelEdit,
}

pub(super) struct ManifestState {
    pub(super) draft: String,
    /// The manifest that was applied last at the moment that is shown. The draft is based on it.
    pub(super) applied: Option<String>,
    files: OpenedFiles,
    /// The draft as it was last checked.
    parsed: Rc<Manifest>,
    pub(super) edit: Option<OpenEdit>,
    /// About the text in the editor.
    pub(super) findings: Findings,
    /// The release that the findings are for.
    checked_in: Release,
    /// The differences in behaviour since the draft was converted to apps/v1. `None` if it was not.
    pub(super) conversion: Option<Vec<(String, Hint)>>,
    checker: Rc<Checker>,
    pub(super) editor: EditorState,
}

impl ManifestState {
    pub(super) fn new(ctx: &Context<App>) -> ManifestState {
        ManifestState {
            draft: FIRST_MANIFEST.to_string(),
            applied: None,
            files: OpenedFiles::default(),
            parsed: Rc::new(FIRST_MANIFEST.into()),
            edit: None,
            findings: Findings::default(),
            checked_in: Release::default(),
            conversion: None,
            checker: Checker::new(ctx.link().callback(Message::Checked)),
            editor: EditorState::default(),
        }
    }

    /// The text in the editor.
    pub(super) fn text(&self) -> &str {
        self.edit.as_ref().map_or(&self.draft, |edit| &edit.editing.text)
    }

    pub(super) fn parsed(&self) -> Rc<Manifest> {
        self.parsed.clone()
    }

    /// Returns false while the user types: the draft is parsed when it has been checked.
    pub(super) fn is_parsed(&self) -> bool {
        self.parsed.text() == self.draft
    }

    /// Returns true if Apply would send the draft to the API server.
    pub(super) fn can_apply(&self) -> bool {
        self.has_valid_draft() && self.is_parsed()
    }

    /// Returns true if the draft is in the editor, and no problem with it is known.
    pub(super) fn has_valid_draft(&self) -> bool {
        self.edit.is_none() && self.findings.problems.is_empty() && !self.draft.trim().is_empty()
    }

    pub(super) fn set_findings(&mut self, findings: Findings) {
        self.conversion.take_if(|_| findings.old.is_some());
        self.findings = findings;
        self.editor.forget_notes();
        if !self.is_parsed() {
            self.parsed = Rc::new(self.draft.as_str().into());
        }
    }
}

impl App {
    pub(super) fn act_on_manifest(&mut self, action: ManifestAction) {
        match action {
            ManifestAction::Edit(text) => {
                // It may say that nothing happens without a change.
                self.messages.status = None;
                self.set_text(text);
            }
            ManifestAction::Strip => {
                // The editor takes it as one change, which can be undone.
                self.set_text(strip_live(&self.manifest.draft));
                self.manifest.findings.is_live = false;
                self.announce_text(t("Stripped").to_string());
                self.after_drawing.focus = Some(EDITOR_ID);
            }
            ManifestAction::Repair => self.repair(),
            ManifestAction::RunAsItWas(release) => self.run_as_it_was(release),
            ManifestAction::Convert => self.convert(),
            ManifestAction::CloseConversion => {
                self.manifest.conversion = None;
                self.after_drawing.focus = Some(EDITOR_ID);
            }
            ManifestAction::UndoOpen => self.undo_open(),
            ManifestAction::GoToProblem => {
                if let Some(problem) = self.manifest.findings.problems.first() {
                    self.manifest.editor.go_to(problem.line);
                }
            }
            ManifestAction::SelectImage => {
                let main = self.engine.branch().config().main_container;
                self.select_in_manifest(|manifest, object| manifest.tag_range(object.main_container(main)?));
            }
            ManifestAction::SelectReplicas => self.select_in_manifest(Manifest::replicas_range),
            ManifestAction::SetStartUp(StartUp { image, ready, terminate }) => {
                let seconds = |seconds: f64| Duration::try_from_secs_f64(seconds).unwrap_or_default();
                let behaviour = image_that_starts(seconds(ready.0), seconds(ready.1), seconds(terminate));
                self.engine.change().describe_image(&image, behaviour);
            }
            ManifestAction::GoTo(line) => self.manifest.editor.go_to(line),
            ManifestAction::Apply if self.manifest.edit.is_some() => self.save_edit(),
            ManifestAction::Apply => self.apply(),
            ManifestAction::CancelEdit => self.cancel_edit(),
        }
    }

    fn repair(&mut self) {
        if let Some(repair) = repair(self.manifest.text()) {
            self.set_text(repair.text);
            self.check_manifest();
            self.announce_text(t("Repaired").to_string());
        }
        self.after_drawing.focus = Some(EDITOR_ID);
    }

    /// Opens the manifest and selects a part of the Deployment that is shown, or of the first one.
    fn select_in_manifest(&mut self, range: impl Fn(&Manifest, &ManifestObject) -> Option<TextRange>) {
        if self.manifest.edit.is_none() {
            self.bring_up_to_date();
        }
        let manifest = Manifest::from(self.manifest.text());
        let context = self.engine.branch().cluster().namespace_of_context();
        let deployment = manifest.deployment(self.shown_deployment(), context);
        self.manifest.editor.select(deployment.and_then(|deployment| range(&manifest, deployment)));
        self.open_panel(Panel::Manifest);
        self.after_drawing.focus = Some(EDITOR_ID);
    }

    /// Takes over from the cluster what kubectl has changed since the manifest was applied, unless the user has changed it too. If the
    /// manifest does not have the Deployment that is shown, opens that with `kubectl edit`.
    fn bring_up_to_date(&mut self) {
        let (branch, shown) = (self.engine.branch(), self.shown_deployment());
        let (draft, context) = (Manifest::from(self.manifest.draft.as_str()), branch.cluster().namespace_of_context());
        let has_shown = draft.deployment(shown, context).is_some_and(|deployment| deployment.key(context) == shown);
        match shown.split_once('/') {
            Some((namespace, name)) if !has_shown => self.run_commands(vec![format!("kubectl edit deployment/{name} -n {namespace}")]),
            _ => self.set_text(draft.with(draft.outdated(branch.applied(), branch.cluster()))),
        }
    }

    /// The key of the Deployment on the stage; empty if there is none.
    fn shown_deployment(&self) -> &str {
        self.page.snapshot.deployments.get(self.page.deployment).map_or("", |shown| shown.key.as_str())
    }

    /// Shows a Deployment of the manifest, unless the one that is shown belongs to it.
    fn show_applied_deployment(&mut self) {
        let context = self.engine.branch().cluster().namespace_of_context();
        if let Some(deployment) = self.manifest.parsed.deployment(self.shown_deployment(), context) {
            self.display.stage.deployment = deployment.key(context);
        }
    }

    pub(super) fn set_text(&mut self, text: String) {
        if text == self.manifest.text() {
            return;
        }
        self.manifest.checker.check_soon(text.clone(), self.basis());
        match &mut self.manifest.edit {
            Some(edit) => edit.editing.text = text,
            None => self.manifest.draft = text,
        }
    }

    /// Returns the text that the one in the editor is compared with.
    fn basis(&self) -> Basis {
        let release = self.engine.branch().config().release;
        match &self.manifest.edit {
            Some(edit) => Basis { release, text: Some(edit.editing.original.clone()), is_live: true },
            None => Basis {
                release,
                text: self.given_manifest().map(str::to_string).or_else(|| self.engine.applied_as_deployed()),
                is_live: false,
            },
        }
    }

    /// When time reaches or leaves a moment at which a manifest was applied, the draft becomes the present one and keeps the user's changes.
    /// Otherwise, applying it would undo what the experiment has done since.
    pub(super) fn follow_applied(&mut self) {
        let now = self.engine.branch().applied().map(Manifest::text);
        if now.is_none() || now == self.manifest.applied.as_deref() {
            return;
        }
        let last = std::mem::replace(&mut self.manifest.applied, now.map(str::to_string));
        let draft = last.zip(self.manifest.applied.as_ref()).and_then(|(last, now)| carry_change(&last, &self.manifest.draft, now));
        if let Some(draft) = draft.filter(|draft| *draft != self.manifest.draft) {
            self.manifest.draft = draft;
            self.check_manifest();
        }
    }

    /// Checks the text again if the release has changed: by a switch, or with another branch or experiment.
    pub(super) fn follow_release(&mut self) {
        let release = self.engine.branch().config().release;
        if std::mem::replace(&mut self.manifest.checked_in, release) != release {
            self.check_manifest();
        }
    }

    /// Checks the text in the editor at once.
    pub(super) fn check_manifest(&mut self) {
        self.manifest.checker.cancel();
        let findings = check(self.manifest.text(), &self.basis(), language());
        self.manifest.set_findings(findings);
    }

    fn apply(&mut self) {
        self.messages.status = None;
        if self.manifest.draft.trim().is_empty() {
            return;
        }
        self.check_manifest();
        if self.manifest.findings.problems.is_empty() {
            self.manifest.findings.problems = self.engine.apply(self.manifest.parsed.as_ref().clone());
        }
        let is_applied = self.manifest.findings.problems.is_empty();
        if is_applied {
            self.manifest.conversion = None;
            self.show_applied_deployment();
        }
        self.after_drawing.focus = Some(if is_applied { PLAY_ID } else { EDITOR_ID });
        if is_applied && !self.display.settings.has_applied {
            self.change_settings(|settings| settings.has_applied = true);
            self.messages.status = Some(t("Applied to the simulation in this tab: no real cluster is changed.").into());
        }
        if let Some(note) = self.manifest.parsed.status_note().filter(|_| is_applied) {
            self.messages.status = Some(language().translate(&note).into());
        }
        self.announce_moment(is_applied.then(|| tf("{}.", &[&t("Applied")])));
    }
}
