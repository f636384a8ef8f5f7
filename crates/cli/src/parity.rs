//! `rollscope parity`: compares the engine with data that was recorded from Kubernetes' own code.

mod releases;

use crate::input::{print, read};
use releases::Recording;
use rollscope_conformance::{Report, Tally, compare_pods, compare_snapshot, compare_trace, compare_vectors};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const TRACE_SUFFIX: &str = ".trace.jsonl";
const PODS_SUFFIX: &str = ".pod.jsonl";
const VECTORS_SUFFIX: &str = ".jsonl";
const OUTCOME_SUFFIX: &str = ".expected.json";
const SCENARIO_SUFFIX: &str = ".yaml";

/// Compares files and folders and prints a table. Returns a failure if anything differs or there is nothing to compare.
pub(crate) fn parity(paths: &[PathBuf]) -> Result<ExitCode, String> {
    let mut files = Vec::new();
    for path in paths {
        let count_before = files.len();
        collect(path, &mut files)?;
        if files.len() == count_before {
            return Err(format!("{}: nothing to compare in it", path.display()));
        }
    }
    let mut total = Report::default();
    let mut table = Table::default();
    for file in &files {
        let report = compare(file)?;
        report.tallies.iter().for_each(|(kind, tally)| table.add(&file.display().to_string(), kind, tally));
        total.add(&report);
    }
    for (kind, tally) in &total.tallies {
        table.add("all", kind, tally);
    }
    print(&table.text())?;
    for (allowance, count) in &total.allowances {
        print(&format!("note: in {count} of kubectl's outputs, {allowance}\n"))?;
    }
    let agrees = total.agrees();
    if total.tallies.is_empty() {
        print("nothing to compare\n")?;
    }
    Ok(if agrees { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Adds the files in a folder that can be compared, sorted by name, or the file itself.
fn collect(path: &Path, files: &mut Vec<PathBuf>) -> Result<(), String> {
    let fail = |error: std::io::Error| format!("{}: {error}", path.display());
    let is_folder = std::fs::metadata(path).map_err(fail)?.is_dir();
    if !is_folder && Recording::of(path).is_some() {
        files.push(path.to_path_buf());
        return Ok(());
    }
    if !is_folder {
        let name = path.to_string_lossy();
        // The user may name a trace instead of its scenario, and a dump instead of its outcome.
        let scenario = name
            .strip_suffix(TRACE_SUFFIX)
            .or(name.strip_suffix(PODS_SUFFIX))
            .map(|stem| PathBuf::from(format!("{stem}{SCENARIO_SUFFIX}")));
        let outcome = Some(path.with_extension(&OUTCOME_SUFFIX[1..])).filter(|outcome| outcome.exists());
        files.push(scenario.or(outcome).unwrap_or_else(|| path.to_path_buf()));
        return Ok(());
    }
    let entries = std::fs::read_dir(path).map_err(fail)?;
    let mut entries: Vec<PathBuf> = entries.map(|entry| entry.map(|entry| entry.path())).collect::<Result<_, _>>().map_err(fail)?;
    entries.sort();
    for entry in entries {
        let name = entry.to_string_lossy().to_string();
        let has_vectors = name.ends_with(VECTORS_SUFFIX) && !name.ends_with(TRACE_SUFFIX) && !name.ends_with(PODS_SUFFIX);
        let is_scenario =
            name.ends_with(SCENARIO_SUFFIX) && [TRACE_SUFFIX, PODS_SUFFIX].iter().any(|suffix| beside(&entry, suffix).exists());
        if entry.is_dir() || has_vectors || is_scenario || name.ends_with(OUTCOME_SUFFIX) || Recording::of(&entry).is_some() {
            collect(&entry, files)?;
        }
    }
    Ok(())
}

fn beside(scenario: &Path, suffix: &str) -> PathBuf {
    let name = scenario.to_string_lossy();
    PathBuf::from(format!("{}{suffix}", name.strip_suffix(SCENARIO_SUFFIX).unwrap_or(&name)))
}

fn compare(file: &Path) -> Result<Report, String> {
    if let Some(recording) = Recording::of(file) {
        return recording.compare(file);
    }
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    let text = read(file)?.text;
    if let Some(case) = name.strip_suffix(OUTCOME_SUFFIX) {
        let [yaml, json] = ["yaml", "json"].map(|extension| file.with_file_name(format!("{case}.{extension}")));
        let dump = read(if yaml.exists() { &yaml } else { &json })?.text;
        return compare_snapshot(case, &dump, &text).map_err(|error| format!("{}: {error}", file.display()));
    }
    if releases::has_texts(&text) {
        return Ok(releases::texts(file, &text));
    }
    if !name.ends_with(SCENARIO_SUFFIX) {
        return Ok(compare_vectors(&name, &text).unwrap_or_else(|| releases::hashes(file, &text)));
    }
    let report = match beside(file, PODS_SUFFIX) {
        pods if pods.exists() => compare_pods(&name, &text, &read(&pods)?.text),
        _ => compare_trace(&name, &text, &read(&beside(file, TRACE_SUFFIX))?.text),
    };
    report.map_err(|error| format!("{}:{error}", file.display()))
}

#[derive(Default)]
struct Table {
    rows: Vec<[String; 4]>,
    differences: Vec<String>,
}

impl Table {
    fn add(&mut self, file: &str, kind: &str, tally: &Tally) {
        let ratio = |agree: usize, total: usize| format!("{agree} of {total}");
        self.rows.push([file.to_string(), kind.to_string(), ratio(tally.agree, tally.total), ratio(tally.fields_agree, tally.fields)]);
        if file != "all" {
            self.differences.extend(tally.differences.iter().cloned());
        }
    }

    fn text(&self) -> String {
        let header = ["FILE", "KIND", "LINES", "VALUES"].map(str::to_string);
        let rows: Vec<&[String; 4]> = std::iter::once(&header).chain(&self.rows).collect();
        let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
        let widths = [width(0), width(1), width(2)];
        let line = |row: &&[String; 4]| {
            format!("{:<a$}  {:<b$}  {:<c$}  {}\n", row[0], row[1], row[2], row[3], a = widths[0], b = widths[1], c = widths[2])
        };
        let table: String = rows.iter().map(line).collect();
        let differences: String = self.differences.iter().map(|difference| format!("{difference}\n")).collect();
        if differences.is_empty() { table } else { format!("{table}\nfirst differences:\n{differences}") }
    }
}
