//! The terminal: its command line, the history of lines, and the commands that run. `engine/page/terminal.rs` computes the output.

mod completion;

use super::{App, Message, Panel};
use crate::browser::files::OpenedFile;
use crate::browser::{documentation, dom};
use crate::components::{INPUT_ID, OUTPUT_ID};
use crate::engine::page::Page;
use crate::engine::page::terminal::Entry;
use crate::words::{language, t, tf};
pub(crate) use completion::{Completing, CompletionAction, OpenList};
use rollscope_playground::command::Command;
use rollscope_playground::reader::{Content, recognise};
use rollscope_playground::shell::{Unreadable, begins_with_command, read_lines};
use rollscope_playground::simulation::Done;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TerminalAction {
    /// Changes the command line.
    Type(String),
    /// Runs the command line.
    Run(String),
    /// Runs a text with several lines. The last one stays in the command line.
    Paste(String),
    /// Empties the command line, and forgets an unfinished command.
    Cancel,
    /// Runs the command of a button. The command line stays as it is.
    RunForButton(String),
    /// Goes back (-1) or forward (1) in the history of lines.
    Recall(i32),
    Complete(CompletionAction),
    /// Ends the command that is running.
    Interrupt,
    Clear,
    FocusLine,
}

#[derive(Default)]
pub(super) struct TerminalState {
    /// The command line.
    pub(super) line: String,
    /// The earlier lines of a command that is not finished, each with its line break.
    pub(super) unfinished: String,
    /// Why the command line cannot be run.
    pub(super) refusal: Option<String>,
    /// Lines that were run, the oldest first.
    pub(super) history: Vec<String>,
    /// The line of the history that is being edited; the history's length for a new line.
    recalled: usize,
    pub(super) completing: Completing,
    /// Where completion puts the caret once the line is drawn, in UTF-16 units.
    next_caret: Option<usize>,
    /// Entries with a lower index were cleared away.
    pub(super) first_entry: usize,
    /// The entries as they were last drawn. `None` while the terminal is closed.
    drawn_entries: Option<Rc<Vec<Entry>>>,
}

impl TerminalState {
    pub(super) fn with_history(history: Vec<String>) -> TerminalState {
        TerminalState { recalled: history.len(), history, ..TerminalState::default() }
    }

    /// At an earlier moment, entries that were cleared away may not exist yet.
    pub(super) fn forget_missing_entries(&mut self, page: &Page) {
        self.first_entry = self.first_entry.min(page.command_count);
    }
}

impl App {
    pub(super) fn act_on_terminal(&mut self, ctx: &Context<App>, action: TerminalAction) {
        match action {
            TerminalAction::Type(line) => self.set_line(line),
            TerminalAction::Run(text) | TerminalAction::Paste(text) if self.terminal.unfinished.is_empty() && is_document(&text) => {
                self.set_lines("");
                self.open_files(ctx, vec![OpenedFile::pasted(text)]);
            }
            TerminalAction::Run(line) => self.enter(ctx, format!("{}{line}", self.terminal.unfinished)),
            TerminalAction::Paste(text) => self.paste(ctx, &format!("{}{text}", self.terminal.unfinished)),
            TerminalAction::Cancel => self.set_lines(""),
            TerminalAction::RunForButton(line) => {
                self.engine.change().apply(Command::Kubectl(line));
                self.announce_moment(None);
            }
            TerminalAction::Recall(by) => self.recall(by),
            TerminalAction::Complete(action) => self.complete(action),
            TerminalAction::Interrupt if self.manifest.edit.is_some() => self.cancel_edit(),
            TerminalAction::Interrupt => self.interrupt(),
            TerminalAction::Clear => self.clear_terminal(),
            TerminalAction::FocusLine => self.focus_terminal(),
        }
    }

    pub(super) fn focus_terminal(&mut self) {
        self.open_panel(Panel::Kubectl);
        self.after_drawing.focus = Some(INPUT_ID);
    }

    fn enter(&mut self, ctx: &Context<App>, text: String) {
        match read_lines(&text) {
            Ok(lines) if needs_documentation(&lines) => self.load_documentation(ctx, text),
            Err(Unreadable { is_unfinished: true, reason, .. }) => {
                self.set_lines(&(text + "\n"));
                self.announce_text(language().translate(&reason));
            }
            _ => self.run_line(&text),
        }
    }

    fn paste(&mut self, ctx: &Context<App>, text: &str) {
        let (complete, last) = text.split_at(text.rfind('\n').map_or(0, |end| end + 1));
        match read_lines(complete) {
            Ok(lines) => {
                self.set_lines("");
                self.enter(ctx, complete.to_string());
                // The last line may be output that was copied with the commands.
                let is_command = read_lines(text) != Ok(lines);
                if self.terminal.refusal.is_none() {
                    self.set_lines(if is_command { last } else { "" });
                }
            }
            Err(unreadable) => {
                self.set_lines(text);
                self.terminal.refusal = (!unreadable.is_unfinished).then(|| describe(&unreadable));
                self.announce_text(describe(&unreadable));
            }
        }
    }

    /// Puts the last line of a text into the command line, and the others above it.
    fn set_lines(&mut self, text: &str) {
        let (unfinished, last) = text.split_at(text.rfind('\n').map_or(0, |end| end + 1));
        self.terminal.unfinished = unfinished.to_string();
        self.set_line(last.to_string());
    }

    /// Runs the commands of a text and empties the command line. If the text cannot be read, it stays there.
    pub(super) fn run_line(&mut self, text: &str) {
        self.messages.status = None;
        let had_edit = self.manifest.edit.is_some();
        if !text.trim().is_empty()
            && let Err(message) = self.run_text(text)
        {
            self.announce_text(message.clone());
            self.terminal.refusal = Some(message);
            return;
        }
        let opened = self.manifest.edit.as_ref().filter(|_| !had_edit);
        self.announce_moment(opened.map(|edit| tf("Editing {}.", &[&edit.editing.subject])));
    }

    fn run_text(&mut self, text: &str) -> Result<(), String> {
        if text.trim() == "clear" {
            self.clear_terminal();
        } else {
            let lines = read_lines(text).map_err(|unreadable| describe(&unreadable))?;
            if self.manifest.edit.is_some() && lines.iter().any(|line| self.engine.change().open_editor(line).is_some()) {
                return Err(t("kubectl edit is still open: save or cancel it first.").to_string());
            }
            let typed = if text.contains('\n') { lines.clone() } else { vec![text.trim().to_string()] };
            self.run_commands(lines);
            self.terminal.history.extend(typed);
            self.terminal.history.dedup();
        }
        self.terminal.recalled = self.terminal.history.len();
        self.set_lines("");
        Ok(())
    }

    fn interrupt(&mut self) {
        let is_running = |done: &Done| matches!(done, Done::Kubectl(process) if process.exit.is_none());
        if self.engine.branch().done().any(|(_, done)| is_running(done)) {
            self.engine.change().interrupt();
        }
        self.announce_moment(None);
    }

    fn clear_terminal(&mut self) {
        if let Some(last) = self.page.entries.last() {
            // A command that is running stays.
            self.terminal.first_entry = last.index + usize::from(!last.is_running);
        }
    }

    fn recall(&mut self, by: i32) {
        let TerminalState { history, recalled, .. } = &mut self.terminal;
        *recalled = recalled.saturating_add_signed(by as isize).min(history.len());
        let line = history.get(*recalled).cloned().unwrap_or_default();
        self.set_lines(&line);
    }

    /// Loads Kubernetes' documentation, which `kubectl explain` prints.
    fn load_documentation(&mut self, ctx: &Context<App>, text: String) {
        self.set_lines("");
        self.show_status(t("Loading Kubernetes' documentation…").to_string());
        let link = ctx.link().clone();
        documentation::load(move || link.send_message(Message::DocumentationLoaded(text)));
    }

    /// After drawing: scrolls to new output and moves the caret to where completion left it.
    pub(super) fn update_terminal(&mut self) {
        if let Some(caret) = self.terminal.next_caret.take() {
            dom::set_caret(INPUT_ID, caret);
        }
        self.reveal_completion();
        let drawn = self.terminal.drawn_entries.take().filter(|drawn| Rc::ptr_eq(drawn, &self.page.entries));
        // Asking the browser lays out the page, so that happens only for new output.
        let is_open = self.shown_panels().has(Panel::Kubectl) && (drawn.is_some() || dom::is_visible(OUTPUT_ID));
        if is_open && drawn.is_none() {
            dom::scroll_to_end(OUTPUT_ID);
        }
        // A terminal that opens again begins at its newest output too.
        self.terminal.drawn_entries = is_open.then(|| self.page.entries.clone());
    }
}

/// Returns a message that names the wrong line.
fn describe(unreadable: &Unreadable) -> String {
    tf("{}: {}", &[&unreadable.line, &language().translate(&unreadable.reason)])
}

/// Returns whether a text is no command, but a manifest, a scenario, a lesson or a link.
fn is_document(text: &str) -> bool {
    match recognise("", text) {
        Content::Unknown | Content::Printout => false,
        // Several words on one line are rather a command without `kubectl`.
        _ => !begins_with_command(text) && (text.contains('\n') || !text.contains(' ') || text.starts_with('{')),
    }
}

fn needs_documentation(lines: &[String]) -> bool {
    !documentation::is_loaded() && lines.iter().any(|line| line.split_whitespace().any(|word| word == "explain"))
}
