//! `cargo xtask record`: records what Kubernetes' own code does in a scenario, in the file that `rollscope parity` reads.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use clap::Args;

use crate::command;
use crate::files;
use crate::kubelet_runs;
use crate::oracle::{self, Release};
use crate::project::Project;

/// Runs of the kubelet go on after `until`, so that the end does not cut a window of time short.
const LONGER: &str = "--longer=20s";

#[derive(Args)]
pub(crate) struct Options {
    /// The scenario. The recording is written beside it
    file: PathBuf,
    /// The release of Kubernetes, 1.31 to 1.37. It becomes a part of the recording's name [default: 1.36]
    #[arg(long, value_parser = Release::parse)]
    release: Option<Release>,
    /// With `kubelet: detailed`, the number of runs that are summed up
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..))]
    runs: u32,
}

pub(crate) fn run(project: &Project, options: &Options) -> Result<()> {
    let Options { file, release, runs } = options;
    let scenario = files::read(file)?;
    ensure!(file.extension().is_some_and(|extension| extension == "yaml"), "{}: the name of a scenario ends in .yaml", file.display());
    let (extension, recording) = if scenario.contains("kubelet: detailed") {
        ensure!(release.is_none_or(|release| release == oracle::DEFAULT), "only the kubelet of {} is recorded", oracle::DEFAULT.name());
        let until = until_seconds(&scenario).with_context(|| format!("{}: needs whole seconds, as in `until: 90s`", file.display()))?;
        ("pod.jsonl".to_string(), kubelet_runs::sum_up(&run_kubelet(&oracle::kubelet(project)?, file, *runs)?, until)?)
    } else {
        let program = oracle::cluster(project, release.unwrap_or(oracle::DEFAULT))?;
        let extension = release.map_or("trace.jsonl".to_string(), |release| format!("{}.trace.jsonl", release.name()));
        (extension, command::output(Command::new(program).arg("run").arg(file))? + "\n")
    };
    let path = file.with_extension(extension);
    files::write(&path, &recording)?;
    println!("Recorded. To compare Rollscope with it, run:\n\n    cargo run -p rollscope-cli -- parity {}", path.display());
    Ok(())
}

fn until_seconds(scenario: &str) -> Option<u32> {
    scenario.lines().find_map(|line| line.strip_prefix("until:"))?.trim().strip_suffix('s')?.parse().ok()
}

/// Returns the trace of each run. A fifth of them have the kubelet's shortest waits, a fifth its longest, and the others random ones.
fn run_kubelet(program: &Path, file: &Path, runs: u32) -> Result<Vec<String>> {
    println!("  {runs} runs of the kubelet …");
    let mut traces = Vec::new();
    for (jitter, count) in [(-1, runs - runs / 5 * 2), (0, runs / 5), (99, runs / 5)] {
        let flags = [&format!("--runs={count}"), &format!("--jitter={jitter}"), LONGER];
        let output = command::output(Command::new(program).arg("run").args(flags).arg(file))?;
        traces.extend(output.split("\n\n").filter(|trace| !trace.is_empty()).map(str::to_string));
    }
    Ok(traces)
}
