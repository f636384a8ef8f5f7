//! `cargo xtask lint`: checks Rust with rustfmt, Clippy and rustdoc, JavaScript with ESLint and TypeScript, and Go with gofmt.

use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::command::{self, cargo};
use crate::files;
use crate::node;
use crate::oracle;
use crate::project::Project;

/// Lists the JavaScript files that are not checked, relative to the root of the repository.
const EXEMPT: &str = "web/lint-exempt.txt";

pub(crate) fn run(project: &Project) -> Result<()> {
    [fmt, go, javascript, clippy, doc].iter().try_for_each(|check| check(project))
}

pub(crate) fn fmt(project: &Project) -> Result<()> {
    command::run(cargo(project).args(["fmt", "--all", "--check"])).context("run `cargo fmt --all`, then commit what it changed")
}

/// `go vet` has to compile Kubernetes, so it runs when the oracle is built.
fn go(project: &Project) -> Result<()> {
    if !oracle::has_go() {
        println!("{} is not checked, because Go is not installed.", oracle::FOLDER);
        return Ok(());
    }
    let files = command::output(Command::new("gofmt").args(["-l", oracle::FOLDER]).current_dir(project.root()))?;
    ensure!(files.is_empty(), "run `gofmt -w {}`, which changes:\n{files}", oracle::FOLDER);
    Ok(())
}

pub(crate) fn clippy(project: &Project) -> Result<()> {
    command::run(cargo(project).args(["clippy", "--workspace", "--all-targets", "--", "--deny", "warnings"]))
}

pub(crate) fn doc(project: &Project) -> Result<()> {
    command::run(
        cargo(project).args(["doc", "--workspace", "--no-deps", "--document-private-items"]).env("RUSTDOCFLAGS", "--deny warnings"),
    )
}

pub(crate) fn javascript(project: &Project) -> Result<()> {
    node::install_packages(project)?;
    command::run(node::program(project, "eslint/bin/eslint.js").args(["--config", "web/eslint.config.js", "--max-warnings", "0"]))?;
    check_types(project)
}

/// Checks the JSDoc types of the sources. tsc checks every imported file, even an excluded one, so its report is filtered instead.
fn check_types(project: &Project) -> Result<()> {
    let mut tsc = node::program(project, "typescript/bin/tsc");
    let output = tsc.args(["--project", "web", "--pretty", "false"]).output().context("cannot start tsc")?;
    ensure!(output.stderr.is_empty(), "tsc failed ({}): {}", output.status, String::from_utf8_lossy(&output.stderr));
    let report = String::from_utf8_lossy(&output.stdout);
    ensure!(output.status.success() || !report.is_empty(), "tsc failed ({})", output.status);
    let errors = without_exempt_files(&report, &files::read(&project.root().join(EXEMPT))?);
    ensure!(errors.is_empty(), "tsc found errors:\n{}", errors.join("\n"));
    Ok(())
}

/// An error begins with `file(line,column)` and may continue on indented lines.
fn without_exempt_files<'a>(report: &'a str, exempt: &str) -> Vec<&'a str> {
    let mut is_exempt = false;
    let is_kept = |line: &&str| {
        if !line.starts_with(' ') {
            is_exempt = line.split_once('(').is_some_and(|(file, _)| exempt.lines().any(|name| name == file));
        }
        !is_exempt
    };
    report.lines().filter(is_kept).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_in_exempt_files_are_dropped() {
        let lines = ["error TS5023: An option.", "old.js(1,2): error TS1: Old.", "  More.", "web/old.js(3,4): error TS2: New.", "  Why."];
        assert_eq!(without_exempt_files(&lines.join("\n"), "# A comment\nold.js\n"), [lines[0], lines[3], lines[4]]);
    }
}
