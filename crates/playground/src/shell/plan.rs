//! Finds the programs of a parsed line and checks their arguments. Nothing runs unless the whole line can.

use super::program::{Program, Refusal};
use super::syntax::{Document, Pipeline, Script, Simple, Sink, Source, When, expansion};
use super::watch::Watch;
use rollscope_api::hint::Hint;
use std::rc::Rc;

/// Stands for the exit status of the last command.
pub(super) const STATUS: &str = "$?";

/// The pipelines of a line, each with the condition under which it runs.
pub(super) type Plan = Vec<(When, Vec<Stage>)>;

/// A program of a pipeline, with its input and its outputs.
#[derive(Clone, Debug)]
pub(super) struct Stage {
    pub program: Program,
    pub input: Input,
    pub output: Sink,
    pub errors: Sink,
    /// It is an `echo` with `$?`, the only variable that is expanded.
    pub echoes_status: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Input {
    Pipe,
    Files(Vec<String>),
    /// A here-document, and a note if a shell would change it.
    Text(Rc<str>, Option<Hint>),
}

/// `line` is the text of the script. An oddity such as `$(…)` is the likely cause of a refusal, so it becomes its reason.
pub(super) fn plan(script: &Script, line: &str) -> Result<Plan, Refusal> {
    let plan: Result<Plan, Refusal> = script.pipelines.iter().map(|pipeline| Ok((pipeline.runs, stages(pipeline, line)?))).collect();
    plan.map_err(|refusal| Refusal { reason: script.oddity.clone().unwrap_or(refusal.reason), ..refusal })
}

fn stages(pipeline: &Pipeline, line: &str) -> Result<Vec<Stage>, Refusal> {
    match &pipeline.commands[..] {
        // A real shell would pipe the screen of `watch`, which nobody means.
        [first, filters @ ..] if first.words[0] == "watch" => {
            let program = Program::Watch(Box::new(Watch::parse(&first.words[1..], filters, line)?));
            Ok(vec![Stage { program, input: Input::Pipe, output: Sink::Output, errors: Sink::Errors, echoes_status: false }])
        }
        commands => commands.iter().enumerate().map(|(index, command)| stage(command, index == 0, line)).collect(),
    }
}

pub(super) fn stage(command: &Simple, is_first: bool, line: &str) -> Result<Stage, Refusal> {
    let (program, files) = Program::parse(&command.words, is_first)?;
    let input = match &command.input {
        _ if !files.is_empty() => Input::Files(files),
        Source::Pipe => Input::Pipe,
        Source::File(path) => Input::Files(vec![path.clone()]),
        Source::Document(document) => here_document(document, line),
    };
    let is_expanded = |word: &str| word.contains(STATUS) && !word.contains(['\'', '\\']);
    let echoes_status =
        matches!(program, Program::Echo(_)) && command.places.iter().filter_map(|place| line.get(place.clone())).any(is_expanded);
    Ok(Stage { program, input, output: command.output.clone(), errors: command.errors.clone(), echoes_status })
}

fn here_document(document: &Document, line: &str) -> Input {
    let (mut text, mut note) = (document.text(line), None);
    if !document.is_quoted {
        (text, note) = unescape(&text);
    }
    Input::Text(text.into(), note)
}

/// Removes the backslashes that a shell removes from a here-document. Also returns a note about the first thing that it would expand.
fn unescape(text: &str) -> (String, Option<Hint>) {
    let (mut out, mut note) = (String::with_capacity(text.len()), None);
    let mut rest = text.char_indices().peekable();
    while let Some((offset, c)) = rest.next() {
        match rest.next_if(|(_, next)| c == '\\' && matches!(next, '\\' | '$' | '`' | '\n')) {
            Some((_, '\n')) => {}
            Some((_, escaped)) => out.push(escaped),
            None => {
                note = note.or_else(|| expansion(&text[offset..]));
                out.push(c);
            }
        }
    }
    (out, note)
}
