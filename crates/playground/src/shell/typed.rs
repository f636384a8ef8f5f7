//! Splits what a user types or pastes into command lines, without the prompts and the output that were copied with them.

use super::nearest;
use super::plan::plan;
use super::program::{is_program, kubectl_arguments};
use super::syntax::{Script, Sink, Source, SyntaxError};
use rollscope_api::hint::Hint;
use rollscope_kubectl::EditCommand;
use rollscope_words::key;

/// The characters with which prompts end, or begin in some themes.
const PROMPT_SIGNS: [char; 9] = ['$', '#', '%', '>', '❯', '➜', 'λ', '✗', '»'];

/// The reason why a text cannot run.
#[derive(Clone, Debug, PartialEq)]
pub struct Unreadable {
    /// The first line of the command.
    pub line: String,
    pub reason: Hint,
    /// More lines can complete the command.
    pub is_unfinished: bool,
}

/// Splits a text into command lines. Fails unless all of them can run.
///
/// A command goes on after a backslash or an operator, inside quotes, and in a here-document. `k` and a missing `kubectl` are replaced by
/// `kubectl`. After a line with a prompt, lines without one are taken for its output.
pub fn read_lines(text: &str) -> Result<Vec<String>, Unreadable> {
    let text = tidy(text);
    let (mut rest, mut lines, mut has_prompts) = (text.as_str(), Vec::new(), false);
    while let Some(first) = rest.split_inclusive('\n').next() {
        let prompt = prompt_length(first);
        let start = first[prompt.unwrap_or(0)..].trim_start();
        let is_output = has_prompts && prompt.is_none() && !start.starts_with("kubectl ");
        has_prompts |= prompt.is_some();
        if is_output || is_skipped(start) {
            rest = &rest[first.len()..];
            continue;
        }
        rest = &rest[first.len() - start.len()..];
        let fail = |reason, is_unfinished| Unreadable { line: start.trim_end().to_string(), reason, is_unfinished };
        let script = Script::parse_first(rest).map_err(|error| match error {
            SyntaxError::Unfinished(reason) => fail(reason, true),
            SyntaxError::OpenQuote(reason) => fail(reason, rest.contains('\n')),
            SyntaxError::Invalid(reason) => fail(reason, false),
        })?;
        if rest[..script.length].ends_with("\\\n") && script.length == rest.len() {
            return Err(fail(key("a backslash at the end of the line keeps nothing").into(), true));
        }
        check(&script, rest).map_err(|reason| fail(reason, false))?;
        with_program(&script, &rest[..script.length]).into_iter().for_each(|line| add_line(&mut lines, line));
        rest = &rest[script.length..];
    }
    Ok(lines)
}

/// Lines do not wait for each other, so `echo $?` joins the line whose status it wants.
fn add_line(lines: &mut Vec<String>, line: String) {
    let can_go_on = |last: &&mut String| !last.contains(['\n', '#']) && !last.ends_with([';', '&']) && !last.starts_with("kubectl edit");
    match lines.last_mut().filter(can_go_on).filter(|_| line.starts_with("echo ") && line.contains(super::plan::STATUS)) {
        Some(last) => last.push_str(&format!("; {line}")),
        None => lines.push(line),
    }
}

/// Returns whether the first line of a text is a command or has a prompt. Skips comments and fences.
pub fn begins_with_command(text: &str) -> bool {
    let first = text.lines().find(|line| prompt_length(line).is_some() || !is_skipped(line.trim_start()));
    first.is_some_and(|line| prompt_length(line).is_some() || is_command(line) || line.contains("<<"))
}

fn is_command(text: &str) -> bool {
    text.split_whitespace().next().is_some_and(|name| is_program(name) || nearest::instead_of(name).is_some())
}

fn is_skipped(line: &str) -> bool {
    line.is_empty() || ["#", "```", "~~~"].iter().any(|start| line.starts_with(start))
}

/// Undoes what copying does to commands: Windows' line ends, no-break spaces, an indentation of all lines, spaces after a backslash, and the
/// prompt `> ` before lines that continue a command.
fn tidy(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\u{a0}', " ");
    let indentation = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let common = text.lines().filter(|line| !line.trim().is_empty()).map(indentation).min().unwrap_or(0);
    let (mut out, mut follows_prompt) = (String::with_capacity(text.len()), false);
    for line in text.split_inclusive('\n') {
        let line = &line[common.min(indentation(line))..];
        let continued = ["> ", "heredoc> "].iter().find_map(|prompt| line.strip_prefix(prompt)).or((line == ">\n").then_some("\n"));
        let continued = continued.filter(|_| follows_prompt);
        follows_prompt = continued.is_some() || prompt_length(line).is_some();
        match continued.unwrap_or(line) {
            line if line.trim_end().ends_with(" \\") && line.ends_with('\n') => out.extend([line.trim_end(), "\n"]),
            line => out.push_str(line),
        }
    }
    out
}

/// Returns the length of the prompt with which a line begins, such as `$ `, `me@host:~/web$ ` or `PS C:\web> `.
pub(super) fn prompt_length(line: &str) -> Option<usize> {
    const LONGEST: usize = 200;
    let start = line.trim_start();
    if start.trim_end() == "$" || start.starts_with("$ ") {
        return Some(line.len() - start.len() + 1);
    }
    if is_command(start) && start.split_whitespace().nth(1) != Some("$") {
        return None;
    }
    // `#` also begins a comment, which can mention any program.
    if let Some(comment) = start.strip_prefix('#') {
        return [" kubectl ", " k "].iter().any(|program| comment.starts_with(program)).then_some(line.len() - comment.len());
    }
    let ends = line.char_indices().take(LONGEST).filter(|(_, c)| PROMPT_SIGNS.contains(c)).map(|(offset, c)| offset + c.len_utf8());
    // Some themes write the folder after the sign.
    let after_folder = start.starts_with('➜').then(|| line.find(" kubectl ").or_else(|| line.find(" k "))).flatten();
    ends.chain(after_folder).find(|&end| is_command(&line[end..]))
}

fn check(script: &Script, text: &str) -> Result<(), Hint> {
    if let Some(oddity) = &script.oddity {
        return Err(oddity.clone());
    }
    plan(script, text).map_err(|refusal| refusal.reason)?;
    let is_edit = |words: &[String]| kubectl_arguments(words).is_some_and(|args| EditCommand::parse(args).is_some());
    let is_alone = script.commands().count() == 1 && script.commands().all(|command| command.output == Sink::Output);
    match !is_alone && script.commands().any(|command| is_edit(&command.words)) {
        true => Err(key("kubectl edit needs a line of its own").into()),
        false => Ok(()),
    }
}

/// Returns a command on as few lines as possible, and with the full name of kubectl.
fn with_program(script: &Script, text: &str) -> Option<String> {
    let first = script.commands().next()?;
    let text = match first.words[0].as_str() {
        "k" => format!("{}kubectl{}", &text[..first.places[0].start], &text[first.places[0].end..]),
        name if is_program(name) => text.to_string(),
        _ => format!("kubectl {text}"),
    };
    if script.commands().any(|command| matches!(command.input, Source::Document(_))) {
        return Some(text.trim_end().to_string());
    }
    // Quotes and backslashes can make a line break, or a space at the end, a part of a word.
    let words =
        |text: &str| Script::parse(text).ok().map(|script| script.commands().map(|command| command.words.clone()).collect::<Vec<_>>());
    let joined = text.replace("\\\n", "").trim().to_string();
    Some(if words(&joined) == words(&text) { joined } else { text })
}
