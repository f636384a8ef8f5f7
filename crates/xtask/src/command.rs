//! Runs other programs. Verbose output goes to a log file, which is shown only if the program fails.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use serde_json::Value;

use crate::files;
use crate::project::Project;

/// Interval between progress messages for a program that runs silently.
const REPORT_EVERY: Duration = Duration::from_secs(5);
const LOG_LINES_SHOWN: usize = 40;

/// Runs a program with its output shown. Fails if it exits with an error.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| not_started(command))?;
    if !status.success() {
        bail!("`{}` failed ({status})", shown(command));
    }
    Ok(())
}

/// Runs a program and returns its standard output without trailing whitespace.
pub(crate) fn output(command: &mut Command) -> Result<String> {
    let output = command.stderr(Stdio::piped()).output().with_context(|| not_started(command))?;
    if !output.status.success() {
        let complaint = String::from_utf8_lossy(&output.stderr);
        bail!("`{}` failed ({}): {}", shown(command), output.status, complaint.trim_end());
    }
    Ok(String::from_utf8_lossy(&output.stdout).trim_end().to_owned())
}

/// Runs a program with its output in a log file, and prints how long it takes.
///
/// If the program fails, the error contains the end of the log and the path of the file.
pub(crate) fn run_logged(project: &Project, what: &str, command: &mut Command) -> Result<()> {
    let path = log_output(project, what, command)?;

    println!("  {what} …");
    let start = Instant::now();
    let mut child = command.spawn().with_context(|| not_started(command))?;
    let mut next_report = REPORT_EVERY;
    let status = loop {
        if let Some(status) = child.try_wait().context("cannot wait for a program")? {
            break status;
        }
        if start.elapsed() >= next_report {
            println!("  {what} … {} s", start.elapsed().as_secs());
            next_report += REPORT_EVERY;
        }
        thread::sleep(Duration::from_millis(20));
    };
    if !status.success() {
        let log = fs::read_to_string(&path).unwrap_or_default();
        let lines: Vec<&str> = log.lines().collect();
        let end = lines[lines.len().saturating_sub(LOG_LINES_SHOWN)..].join("\n");
        bail!("{what}: `{}` failed ({status})\n{end}\n(all of it: {})", shown(command), path.display());
    }
    println!("  {what}: done in {:.1} s", start.elapsed().as_secs_f64());
    Ok(())
}

/// Sends the output of a program to a log file with the name `what`, and returns its path.
pub(crate) fn log_output(project: &Project, what: &str, command: &mut Command) -> Result<PathBuf> {
    let folder = project.work("logs");
    files::create_folder(&folder)?;
    let file_name: String = what.chars().map(|c| if c.is_alphanumeric() { c } else { '-' }).collect();
    let path = folder.join(format!("{file_name}.log"));
    let log = File::create(&path).with_context(|| format!("cannot write {}", path.display()))?;
    let log_again = log.try_clone().context("cannot share the log between both output streams")?;
    command.stdin(Stdio::null()).stdout(log).stderr(log_again);
    Ok(path)
}

pub(crate) fn shown(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" ")
}

fn not_started(command: &Command) -> String {
    format!("cannot start `{}`", command.get_program().to_string_lossy())
}

/// The same `cargo` that runs this tool.
pub(crate) fn cargo(project: &Project) -> Command {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.current_dir(project.root());
    command
}

/// Runs a build and returns its files with one of these extensions. Cargo reports the paths, because the layout of its folders is not stable.
pub(crate) fn artifacts(cargo: &mut Command, extensions: &[&str]) -> Result<Vec<PathBuf>> {
    cargo.arg("--message-format=json-render-diagnostics").stderr(Stdio::inherit());
    let output = cargo.output().with_context(|| not_started(cargo))?;
    if !output.status.success() {
        bail!("cargo failed ({})", output.status);
    }
    Ok(reported_files(&String::from_utf8_lossy(&output.stdout), extensions))
}

fn reported_files(messages: &str, extensions: &[&str]) -> Vec<PathBuf> {
    messages
        .lines()
        .filter_map(|line| serde_json::from_str::<Value>(line).ok())
        .filter_map(|message| message["filenames"].as_array().cloned())
        .flatten()
        .filter_map(|file| file.as_str().map(PathBuf::from))
        .filter(|path| path.extension().and_then(OsStr::to_str).is_some_and(|extension| extensions.contains(&extension)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_found_among_cargos_messages() {
        let messages = r#"{"reason":"compiler-artifact","filenames":["/t/libyew.rlib","/u/libyew.rmeta"]}
not json
{"reason":"compiler-artifact","filenames":["/t/rollscope-web.wasm"]}
{"reason":"build-finished","success":true}
"#;
        assert_eq!(reported_files(messages, &["wasm"]), [PathBuf::from("/t/rollscope-web.wasm")]);
        assert_eq!(reported_files(messages, &["rlib", "rmeta"]), ["/t/libyew.rlib", "/u/libyew.rmeta"].map(PathBuf::from));
    }
}
