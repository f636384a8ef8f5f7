//! `rollscope test`: runs lessons and stories, and reports each mistake with its line.

use crate::input::{NOT_UTF_8, Source, print_coloured, read};
use anstyle::AnsiColor;
use rollscope_playground::lesson::{Listed, Outcome, run};
use rollscope_playground::reader::Content;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const SUFFIX: &str = "md";

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Lessons, links to lessons, or folders with lessons; `-` is standard input.
    #[arg(required = true, value_name = "FILE|DIR")]
    paths: Vec<PathBuf>,
    /// Rewrite the output of commands in `console` blocks. Never changes questions, answers and goals.
    #[arg(long)]
    update: bool,
}

/// Runs all lessons and prints a line for each file. Returns a failure if any has a mistake.
pub(crate) fn test(arguments: &Arguments) -> Result<ExitCode, String> {
    let mut files = Vec::new();
    for path in &arguments.paths {
        let count_before = files.len();
        collect(path, &mut files)?;
        if files.len() == count_before {
            return Err(format!("{}: no lessons in it", path.display()));
        }
    }
    let mut is_good = true;
    for file in &files {
        is_good &= test_file(file, &files, arguments.update)?;
    }
    Ok(if is_good { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Adds the file, or all lessons in the folder and those below it, sorted by name.
fn collect(path: &Path, files: &mut Vec<PathBuf>) -> Result<(), String> {
    let fail = |error: std::io::Error| format!("{}: {error}", path.display());
    if !path.is_dir() {
        files.push(path.to_path_buf());
        return Ok(());
    }
    let entries = std::fs::read_dir(path).map_err(fail)?.collect::<Result<Vec<_>, _>>().map_err(fail)?;
    let mut paths: Vec<PathBuf> = Vec::new();
    for entry in entries {
        // Links to folders are left out, because they can lead back here.
        let is_folder = entry.file_type().map_err(fail)?.is_dir();
        if is_folder || entry.path().extension().is_some_and(|extension| extension == SUFFIX) {
            paths.push(entry.path());
        }
    }
    paths.sort();
    paths.iter().try_for_each(|path| collect(path, files))
}

/// Runs a lesson and prints its mistakes. Returns whether it has none.
fn test_file(file: &Path, all: &[PathBuf], update: bool) -> Result<bool, String> {
    let Source { text, damaged_line, content, .. } = read(file)?;
    let other = |what: &str, command: &str| Some(format!("1: this is a {what}, not a lesson: use `rollscope {command}`"));
    let refusal = match content {
        Content::Manifest | Content::Dump if !text.contains("```") => other("manifest", "lint"),
        Content::Scenario if !text.contains("```") => other("scenario", "run"),
        Content::Link(_) => other("link to a scenario", "run"),
        _ => damaged_line.map(|line| format!("{line}: {NOT_UTF_8}")),
    };
    if let Some(refusal) = refusal {
        return report(file, "", &[refusal]);
    }
    // A lesson may need others of its folder, of the same run, or of the course.
    let exists = |name: &str| {
        let is_named = |other: &PathBuf| other.file_stem().is_some_and(|stem| stem == name);
        let is_known = file.with_file_name(format!("{name}.{SUFFIX}")).exists() || all.iter().any(is_named) || Listed::find(name).is_some();
        is_known && !is_named(&file.to_path_buf())
    };
    let Outcome { mut mistakes, differences, text: updated } = run(&text, &exists);
    let is_rewritten = update && updated != text && file.is_file();
    if is_rewritten {
        std::fs::write(file, updated).map_err(|error| format!("{}: {error}", file.display()))?;
    } else {
        mistakes.extend(differences);
        mistakes.sort_by_key(|mistake| mistake.line);
    }
    let mistakes: Vec<String> = mistakes.iter().map(ToString::to_string).collect();
    report(file, if is_rewritten { ", output updated" } else { "" }, &mistakes)
}

/// Prints a line for the file and one for each mistake. Returns whether there is none.
fn report(file: &Path, suffix: &str, mistakes: &[String]) -> Result<bool, String> {
    let name = file.display();
    let (good, bad) = (AnsiColor::Green.on_default(), AnsiColor::Red.on_default());
    let mut out = match mistakes.len() {
        0 => format!("{name}: {good}ok{good:#}{suffix}\n"),
        1 => format!("{name}: {bad}1 mistake{bad:#}{suffix}\n"),
        count => format!("{name}: {bad}{count} mistakes{bad:#}{suffix}\n"),
    };
    for mistake in mistakes {
        writeln!(out, "{name}:{mistake}").expect("writing to a String cannot fail");
    }
    print_coloured(&out)?;
    Ok(mistakes.is_empty())
}
