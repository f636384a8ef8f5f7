//! The terminal's shell: pipes, `&&`, `||` and `;`, here-documents, files in memory, and a few programs beside kubectl.
//!
//! `typed.rs` splits what a user types into command lines. `syntax.rs` parses a line, `plan.rs` finds its programs, and `job.rs` runs them.
//! A new program gets a variant in `program.rs`. Leaves out: variables, substitutions, globs, loops and subshells.
//!
//! A line holds all that it needs from outside the simulation (`given.rs`), so a scenario replays without any file.

mod curl;
mod filters;
mod given;
mod grep;
mod job;
mod nearest;
mod pipeline;
mod plan;
mod program;
mod sequence;
mod syntax;
mod typed;
mod watch;

pub use given::{Desk, as_typed};
pub use job::Job;
pub use typed::{Unreadable, begins_with_command, read_lines};

use program::kubectl_arguments;
use rollscope_api::hint::Hint;
use rollscope_kubectl::is_read_only;
use std::ops::Range;
use syntax::{Script, Sink, Source, SyntaxError};

/// A single command of a line, such as one side of a pipe.
pub(crate) struct Part {
    /// Its words without quotes, each with its place in the line.
    pub words: Vec<(String, Range<usize>)>,
    /// Its here-document, and the place of that in the line.
    pub document: Option<(String, Range<usize>)>,
    /// The file that gets its output.
    pub written: Option<String>,
    /// The file after `<`.
    pub read: Option<String>,
    /// A `|` follows it.
    pub is_piped: bool,
}

/// Returns the commands in the first line of a text, and the length of that line. `None` if it has a syntax error.
pub(crate) fn first_line(text: &str) -> Option<(Vec<Part>, usize)> {
    let part = |command: syntax::Simple, is_piped: bool| Part {
        is_piped,
        read: if let Source::File(path) = &command.input { Some(path.clone()) } else { None },
        document: if let Source::Document(document) = command.input { Some((document.text(text), document.body)) } else { None },
        written: if let Sink::File { path, .. } = command.output { Some(path) } else { None },
        words: command.words.into_iter().zip(command.places).collect(),
    };
    let script = Script::parse_first(text).ok()?;
    let parts = script.pipelines.into_iter().flat_map(|pipeline| {
        let count = pipeline.commands.len();
        pipeline.commands.into_iter().enumerate().map(move |(index, command)| part(command, index + 1 < count))
    });
    Some((parts.collect(), script.length))
}

/// Returns the arguments of each kubectl command in a line, except for those that `watch` repeats.
pub fn kubectl_calls(line: &str) -> Vec<Vec<String>> {
    let Ok(script) = Script::parse(as_typed(line)) else { return Vec::new() };
    script.commands().filter_map(|command| kubectl_arguments(&command.words)).map(<[String]>::to_vec).collect()
}

/// Returns whether a line may change the cluster, or a file that a later line can apply.
pub(crate) fn changes(line: &str) -> bool {
    Script::parse(as_typed(line)).is_ok_and(|script| script_changes(&script))
}

fn script_changes(script: &Script) -> bool {
    script.commands().any(|command| {
        let writes = [&command.output, &command.errors].iter().any(|sink| matches!(sink, Sink::File { .. }));
        writes || kubectl_arguments(&command.words).is_some_and(|args| !is_read_only(args))
    })
}

/// Returns why a line of a scenario or a lesson cannot run. Unlike a typed one, it must not leave out `kubectl`.
pub fn check(line: &str) -> Result<(), Hint> {
    let script = Script::parse(line).map_err(SyntaxError::into_hint)?;
    plan::plan(&script, line).map_err(|refusal| refusal.reason)?;
    match script.commands().next().and_then(|command| command.words.first()) {
        Some(name) if program::is_program(name) => Ok(()),
        _ => Err(match typed::prompt_length(line) {
            Some(length) => Hint::new("leave out the prompt `{}`", &[&line[..length].trim()]),
            None => Hint::new("a command begins with one of: {}", &[&program::NAMES.join(", ")]),
        }),
    }
}

/// Returns whether the next line belongs to a command: it ends with a backslash or an operator, or within a here-document.
pub(crate) fn continues(line: &str) -> bool {
    matches!(Script::parse(line), Err(SyntaxError::Unfinished(_)))
}
