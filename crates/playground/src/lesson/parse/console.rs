//! Parses the commands of a block, each with what it prints.

use super::{no_break_space, without_place};
use crate::command::Command;
use crate::lesson::{Action, ConsoleCommand, Mistake};
use crate::scenario::{parse_duration, parse_injection};
use crate::shell;
use rollscope_api::hint::Hint;
use rollscope_words::key;

/// Expects the line of the opening fence.
pub(super) fn parse_console(line: usize, content: &str) -> Result<Vec<ConsoleCommand>, Mistake> {
    let fail = |line, message: Hint| Err(Mistake { line, message });
    let mut commands: Vec<ConsoleCommand> = Vec::new();
    let mut lines = content.lines().zip(line + 1..);
    while let Some((text, line)) = lines.next() {
        match (text.strip_prefix("$ "), commands.last_mut()) {
            (Some(start), _) => {
                let (text, last_line) = whole_command(start, line, &mut lines);
                match parse_action(&text) {
                    Ok(action) => commands.push(ConsoleCommand { line: last_line, text, action, output: Vec::new() }),
                    Err(message) => return fail(line, message),
                }
            }
            _ if text.starts_with("$\u{a0}") => return fail(line, no_break_space("$")),
            _ if is_command_without_prompt(text) => return fail(line, key("a command begins with $ and a space").into()),
            (None, Some(command)) => command.output.push(text.trim_end().to_string()),
            (None, None) => return fail(line, key("a console block begins with $, a space and a command").into()),
        }
    }
    // Empty lines before a command only separate it from the one before.
    commands.iter_mut().for_each(|command| remove_empty_end(&mut command.output));
    Ok(commands)
}

/// Returns a command with the lines that continue it, and the number of the last one.
fn whole_command<'c>(start: &str, line: usize, lines: &mut impl Iterator<Item = (&'c str, usize)>) -> (String, usize) {
    let (mut text, mut last_line) = (start.trim_end().to_string(), line);
    while (text.ends_with('\\') || !text.starts_with('@') && shell::continues(&text))
        && let Some((more, line)) = lines.next()
    {
        (text, last_line) = (format!("{text}\n{}", more.trim_end()), line);
    }
    (text, last_line)
}

fn is_command_without_prompt(text: &str) -> bool {
    let command = text.trim_start_matches(['$', ' ', '\t']);
    ["kubectl ", "@advance ", "@inject "].iter().any(|start| command.starts_with(start))
}

pub(in crate::lesson) fn remove_empty_end(lines: &mut Vec<String>) {
    while lines.pop_if(|line| line.is_empty()).is_some() {}
}

fn parse_action(text: &str) -> Result<Action, Hint> {
    let (name, rest) = text.trim().split_once(char::is_whitespace).unwrap_or((text.trim(), ""));
    if name == "@advance" {
        let duration = parse_duration(rest.trim());
        return duration
            .map(Action::Advance)
            .ok_or_else(|| Hint::new("want a duration such as 45s or 1m30s, not {}", &[&format!("{rest:?}")]));
    }
    if name == "@inject" {
        let injection = parse_injection(if rest.is_empty() { "{}" } else { rest }).map_err(|error| without_place(error.message))?;
        return Ok(Action::Run(Command::Inject(injection)));
    }
    if name.starts_with('@') {
        return Err(key("a command begins with kubectl, @advance or @inject").into());
    }
    shell::check(text)?;
    Ok(Action::Run(Command::Kubectl(text.to_string())))
}
