//! `rollscope lint`: reports what kubectl and the API server would say about manifests, with the lines concerned.

use crate::convert::offers;
use crate::input::{Source, parse_release, print, print_coloured, read};
use anstyle::{AnsiColor, Style};
use rollscope_api::release::Release;
use rollscope_manifest::lint::{Finding, LintOptions, LintReport, Severity, find_old_manifest, lint_in};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// A longer line, such as a whole file of JSON, is not shown below a finding.
const LONGEST_LINE: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Output {
    /// Findings with the lines concerned.
    Text,
    /// One JSON object.
    Json,
}

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The manifests; `-` is standard input.
    file: PathBuf,
    /// Output format.
    #[arg(short, long, value_enum, default_value = "text")]
    output: Output,
    /// Manifests that were applied before and are to be updated.
    #[arg(long, value_name = "OLD")]
    update_from: Option<PathBuf>,
    /// The only namespaces besides `default` and `kube-system`. By default every namespace exists.
    #[arg(long, value_delimiter = ',')]
    namespaces: Option<Vec<String>>,
    /// The release of Kubernetes, such as 1.33.
    #[arg(long, value_parser = parse_release, default_value_t)]
    release: Release,
}

/// Prints the findings. Returns a failure if a cluster would refuse anything.
pub(crate) fn lint(arguments: &Arguments) -> Result<ExitCode, String> {
    let old = arguments.update_from.as_deref().map(read).transpose()?;
    let source = read(&arguments.file)?;
    let options = LintOptions { namespaces: arguments.namespaces.clone(), update_from: old.as_ref().map(Source::manifest) };
    let report = lint_in(arguments.release, source.manifest(), &options);
    let other = source.other_than_manifest().filter(|_| report.is_refused());
    other.iter().for_each(|other| anstream::eprintln!("{}: {other}", source.name));
    match arguments.output {
        Output::Json => print(&format!("{:#}\n", report.to_json()))?,
        Output::Text if other.is_some() => {}
        Output::Text => {
            print_coloured(&describe_report(&report, &source.text, &arguments.file))?;
            let old = find_old_manifest(arguments.release, source.manifest());
            print(&old.map(|old| offers(old, "lint", &arguments.file.to_string_lossy())).unwrap_or_default())?;
        }
    }
    Ok(if report.is_refused() { ExitCode::FAILURE } else { ExitCode::SUCCESS })
}

fn describe_report(report: &LintReport, text: &str, file: &Path) -> String {
    let name = if file == Path::new("-") { "standard input".to_string() } else { file.display().to_string() };
    let mut out = String::new();
    let (notes, others): (Vec<&Finding>, Vec<&Finding>) = report.findings.iter().partition(|finding| finding.severity == Severity::Note);
    let numbers: BTreeSet<u32> = others.iter().map(|finding| finding.at.line).collect();
    let lines: BTreeMap<u32, &str> = (1..).zip(text.lines()).filter(|(number, _)| numbers.contains(number)).collect();
    let groups = grouped(&notes);
    // Errors come last, where a terminal shows them.
    groups.iter().try_for_each(|group| describe_notes(&mut out, group, &name)).expect("writing to a String cannot fail");
    others.iter().try_for_each(|finding| describe_finding(&mut out, finding, &lines, &name)).expect("writing to a String cannot fail");
    let errors = others.iter().filter(|finding| finding.severity == Severity::Error).count();
    let counts = [(errors, "error"), (others.len() - errors, "warning"), (groups.len(), "note")];
    let counts = counts.map(|(count, word)| format!("{count} {word}{}", if count == 1 { "" } else { "s" }));
    let verdict = match report.is_refused() {
        _ if report.meets_limit => "this is more than Rollscope can check",
        true => "a cluster would refuse this",
        false => "a cluster would take this",
    };
    format!("{out}{name}: {verdict}: {}\n", counts.join(", "))
}

/// Groups notes with the same message, in the order of their first places.
fn grouped<'a>(notes: &[&'a Finding]) -> Vec<Vec<&'a Finding>> {
    let mut sorted = notes.to_vec();
    sorted.sort_by_key(|note| &note.message);
    let mut groups: Vec<Vec<&Finding>> = sorted.chunk_by(|a, b| a.message == b.message).map(<[_]>::to_vec).collect();
    groups.sort_by_key(|group| group[0].at);
    groups
}

fn describe_notes(out: &mut String, group: &[&Finding], name: &str) -> std::fmt::Result {
    const MAX_PLACES: usize = 5;
    let (strong, dim) = (AnsiColor::Cyan.on_default().bold(), Style::new().dimmed());
    writeln!(out, "{strong}note{strong:#}: {}", group[0].message)?;
    write!(out, " {dim}-->{dim:#} {name}:{}:{}", group[0].at.line, group[0].at.column)?;
    let others: Vec<String> = group[1..].iter().take(MAX_PLACES - 1).map(|note| note.at.line.to_string()).collect();
    if !others.is_empty() {
        write!(out, ", also line{} {}", if others.len() == 1 { "" } else { "s" }, others.join(", "))?;
    }
    if group.len() > MAX_PLACES {
        write!(out, " and {} more", group.len() - MAX_PLACES)?;
    }
    group[0].hints().try_for_each(|hint| write!(out, "\nhint: {hint}"))?;
    writeln!(out, "\n")
}

fn describe_finding(out: &mut String, finding: &Finding, lines: &BTreeMap<u32, &str>, name: &str) -> std::fmt::Result {
    let (word, colour) = if finding.severity == Severity::Error { ("error", AnsiColor::Red) } else { ("warning", AnsiColor::Yellow) };
    let (strong, dim) = (colour.on_default().bold(), Style::new().dimmed());
    writeln!(out, "{strong}{word}{strong:#}: {}", finding.message)?;
    let (number, column) = (finding.at.line, finding.at.column.max(1) as usize);
    let line = lines.get(&number);
    if line.is_some_and(|line| line.len() > LONGEST_LINE) {
        writeln!(out, " {dim}-->{dim:#} {name}:{number}:{column}")?;
    } else if let Some(line) = line {
        let margin = " ".repeat(number.to_string().len());
        // Keep tabs, so that the carets line up with the text above them.
        let before: String = line.chars().take(column - 1).map(|c| if c == '\t' { '\t' } else { ' ' }).collect();
        let carets = "^".repeat(token_length(line, column));
        writeln!(out, "{margin}{dim}-->{dim:#} {name}:{number}:{column}")?;
        writeln!(out, "{dim}{number} |{dim:#} {line}")?;
        writeln!(out, "{margin} {dim}|{dim:#} {before}{strong}{carets}{strong:#}")?;
    }
    for hint in finding.hints() {
        writeln!(out, "hint: {hint}")?;
    }
    writeln!(out)
}

/// Returns the length in characters of the key or value that begins in a column; at least 1.
fn token_length(line: &str, column: usize) -> usize {
    const MAX_LENGTH: usize = 1_000;
    let rest: Vec<char> = line.chars().skip(column - 1).take(MAX_LENGTH).collect();
    let length = match rest.first() {
        Some(&quote @ ('"' | '\'')) => rest.iter().skip(1).position(|&c| c == quote).map_or(rest.len(), |end| end + 2),
        Some('{' | '[') => rest.iter().collect::<String>().trim_end().chars().count(),
        _ => plain_length(&rest),
    };
    length.max(1)
}

/// Returns the length up to a colon, a comma, a closing bracket or a comment.
fn plain_length(rest: &[char]) -> usize {
    let ends = |i: usize| match rest[i] {
        ':' => rest.get(i + 1).is_none_or(|c| c.is_whitespace()),
        ',' | '}' | ']' => true,
        '#' => i > 0 && rest[i - 1].is_whitespace(),
        _ => false,
    };
    let end = (0..rest.len()).find(|&i| ends(i)).unwrap_or(rest.len());
    rest[..end].iter().rposition(|c| !c.is_whitespace()).map_or(0, |last| last + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn carets_cover_the_whole_key_or_value() {
        for (line, column, length) in [
            ("  repicas: 3", 3, 7),
            ("  image: nginx:1.14 # old", 10, 10),
            ("  name: \"a b\" # x", 9, 5),
            ("spec: {replicas: -1, x: y}", 18, 2),
            ("spec: {replicas: -1}", 7, 14),
            ("", 1, 1),
        ] {
            assert_eq!(token_length(line, column), length, "{line}");
        }
    }
}
