//! Gives a line the files that it reads from outside the simulation: the editor's text, and files that were dropped on the page.
//!
//! Each is written before the line as a here-document with a delimiter of its own kind, so that a scenario holds it like any other text:
//!
//! ```text
//! cat > 'web.yaml' <<'END_OF_GIVEN_FILE'
//! kind: Deployment
//! END_OF_GIVEN_FILE
//! kubectl apply -f web.yaml
//! ```

use super::plan::{Input, plan};
use super::program::{Program, applies};
use super::syntax::{Script, Sink, Source};
use crate::command::Command;
use crate::experiment::Experiment;
use crate::simulation::Done;
use rollscope_api::hint::Hint;
use rollscope_kubectl::{Files, is_manifest_path, is_read_only, is_url, manifest_paths, single_quoted};
use std::rc::Rc;

const FILE_DELIMITER: &str = "END_OF_GIVEN_FILE";
const EDITOR_DELIMITER: &str = "END_OF_GIVEN_FILE_FROM_EDITOR";

/// The texts that a user has beside the terminal.
#[derive(Clone, Copy, Debug)]
pub struct Desk<'a> {
    pub editor: &'a str,
    /// The name of the file that was opened in the editor.
    pub editor_file: Option<&'a str>,
    /// The files that were dropped on the page, by their names without folders.
    pub dropped: &'a Files,
}

#[derive(Debug, Default)]
pub(super) struct Given {
    pub files: Files,
    /// Says which path stands for the editor's text.
    pub note: Option<Hint>,
}

/// Returns a line without the files that were given to it.
pub fn as_typed(line: &str) -> &str {
    let mut rest = line;
    while let Some(file) = first_given(rest) {
        rest = file.rest;
    }
    rest
}

/// Returns the files that were given to a line, and the line without them.
pub(super) fn split_given(line: &str) -> (Given, &str) {
    let (mut given, mut rest) = (Given::default(), line);
    while let Some(file) = first_given(rest) {
        if file.is_from_editor {
            given.note = Some(Hint::new("`{}` stands for the text in the editor", &[&file.path]));
        }
        given.files.insert(&file.path, file.text.into());
        rest = file.rest;
    }
    (given, rest)
}

struct GivenFile<'a> {
    path: String,
    text: &'a str,
    is_from_editor: bool,
    /// The line after the file.
    rest: &'a str,
}

fn first_given(line: &str) -> Option<GivenFile<'_>> {
    let script = line.starts_with("cat > '").then(|| Script::parse_first(line))?.ok()?;
    let command = script.commands().next()?;
    let (Source::Document(document), Sink::File { path, .. }) = (&command.input, &command.output) else { return None };
    let body = &line[document.body.clone()];
    document.delimiter.starts_with(FILE_DELIMITER).then(|| GivenFile {
        path: path.clone(),
        text: body.strip_suffix('\n').unwrap_or(body),
        is_from_editor: document.delimiter.starts_with(EDITOR_DELIMITER),
        rest: &line[script.length..],
    })
}

impl Desk<'_> {
    /// Returns a line with the files that it reads, except for those that the shell has.
    fn give(&self, line: &str, written: &Files) -> String {
        let mut out = String::new();
        for path in missing_paths(line, written) {
            for (path, text, delimiter) in self.find(&path) {
                let longest = text.lines().filter(|line| line.starts_with(FILE_DELIMITER)).map(str::len).max();
                let delimiter = format!("{delimiter:_<0$}", longest.map_or(0, |longest| longest.min(u16::MAX as usize - 1) + 1));
                out += &format!("cat > {} <<'{delimiter}'\n{text}\n{delimiter}\n", single_quoted(&path));
            }
        }
        out + line
    }

    /// Returns the files for a path, each with its own path and a delimiter.
    ///
    /// A tutorial's files can have any name, so each manifest stands for the editor's text until the user drops files with names.
    /// The URL of a manifest counts as a path: nothing is fetched.
    fn find(&self, path: &str) -> Vec<(String, &str, &'static str)> {
        let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
        let is_folder = path != "-" && !name.trim_matches('.').contains('.');
        let current = |name: &str, text| if self.editor_file == Some(name) { self.editor } else { text };
        let in_folder = |name: &str| format!("{}/{name}", path.trim_end_matches('/'));
        match self.dropped.get(name) {
            Some(text) => vec![(path.to_string(), current(name, text), FILE_DELIMITER)],
            None if path == "-" || self.dropped.iter().next().is_none() && (is_folder || is_manifest_path(name)) => {
                vec![(path.to_string(), self.editor, EDITOR_DELIMITER)]
            }
            None if is_folder => {
                self.dropped.manifests(".").into_iter().map(|(name, text)| (in_folder(name), current(name, text), FILE_DELIMITER)).collect()
            }
            None => Vec::new(),
        }
    }
}

/// Returns the paths that a line reads, unless it or an earlier one has written them. `-` is the standard input of a kubectl that has none.
fn missing_paths(line: &str, written: &Files) -> Vec<String> {
    let Some(plan) = Script::parse(line).ok().and_then(|script| plan(&script, line).ok()) else { return Vec::new() };
    let (mut known, mut missing) = (written.clone(), Vec::new());
    for (index, stage) in plan.iter().flat_map(|(_, stages)| stages.iter().enumerate()) {
        let mut paths = if let Input::Files(paths) = &stage.input { paths.clone() } else { Vec::new() };
        if let Program::Kubectl(args) = &stage.program {
            let has_input = index > 0 || !matches!(stage.input, Input::Pipe);
            paths.extend(
                manifest_paths(args).into_iter().filter(|path| !(is_url(path) && !is_manifest_path(path) || path == "-" && has_input)),
            );
        }
        for path in paths {
            if known.manifests(&path).is_empty() {
                known.insert(&path, Rc::default());
                missing.push(path);
            }
        }
        if let Sink::File { path, .. } = &stage.output {
            known.insert(path, Rc::default());
        }
    }
    missing
}

impl Experiment {
    /// Runs a line that a user has typed, and returns its index in `Branch::done`.
    ///
    /// If its first change is to apply manifests, the cluster gets what they need, as with `apply_manifest`. Only their namespaces must exist.
    pub fn run_line(&mut self, line: &str, desk: &Desk<'_>) -> usize {
        self.branch_mut().settle();
        let command = Command::Kubectl(desk.give(line, &self.branch().simulation().files));
        if super::kubectl_calls(line).iter().find(|args| !is_read_only(args)).is_some_and(|args| applies(args)) {
            let mut copy = self.branch().simulation().clone();
            copy.run(&command);
            if let Some(Done::Kubectl(job)) = copy.done.last() {
                self.begin_change(Some(&command));
                let texts: Vec<&str> = job.applied.iter().map(|manifest| manifest.text()).collect();
                self.prepare_for(&texts.join("\n---\n").into());
            }
        }
        let index = self.apply(command);
        // The next command of the line waits for the controllers, which need no time.
        let now = self.branch().now();
        if matches!(self.branch().simulation().done.get(index), Some(Done::Kubectl(job)) if job.next_due() == Some(now)) {
            self.branch_mut().settle();
        }
        index
    }
}
