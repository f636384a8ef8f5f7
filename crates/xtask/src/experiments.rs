//! Longer random tests than CI runs: `cargo xtask simulate` and `cargo xtask differential`.

use std::path::PathBuf;

use anyhow::Result;
use clap::Args;

use crate::command;
use crate::oracle::{self, Release};
use crate::project::Project;

#[derive(Args)]
pub(crate) struct Differential {
    /// An executable of the oracle, in place of the one that is built from tests/oracle
    #[arg(long)]
    oracle: Option<PathBuf>,
    /// The release of Kubernetes, 1.31 to 1.37 [default: 1.36]
    #[arg(long, value_parser = Release::parse)]
    release: Option<Release>,
    /// The kind of scenarios to generate
    #[arg(long, default_value = "rollouts", value_parser = ["rollouts", "scheduling", "autoscale", "budgets", "services"])]
    kind: String,
    /// Number of scenarios
    #[arg(long, default_value_t = 20)]
    count: u64,
    /// Seed of the first one
    #[arg(long, default_value_t = 1)]
    first_seed: u64,
}

#[derive(Args)]
pub(crate) struct Simulate {
    /// Number of experiments
    #[arg(long, default_value_t = 1_000)]
    count: u64,
    /// Seed of the first one
    #[arg(long, default_value_t = 1)]
    first_seed: u64,
    /// Number of threads
    #[arg(long, default_value_t = 2)]
    threads: u64,
}

/// Runs random scenarios in the engine and in the oracle (Kubernetes' own code), and fails if their traces differ.
pub(crate) fn differential(project: &Project, options: &Differential) -> Result<()> {
    let oracle = match &options.oracle {
        Some(path) => std::path::absolute(path)?,
        None => oracle::cluster(project, options.release.unwrap_or(oracle::DEFAULT))?,
    };
    let mut cargo = command::cargo(project);
    cargo.args(["test", "--release", "--package", "rollscope-tests", "--test", "differential", "--", "--oracle"]).arg(oracle);
    cargo.args(["--kind", &options.kind, "--count", &options.count.to_string(), "--first-seed", &options.first_seed.to_string()]);
    cargo.args(options.release.iter().flat_map(|release| ["--release".to_string(), release.name()]));
    command::run(&mut cargo)
}

/// Runs the simulation test with many seeds. Fails if an invariant is violated.
pub(crate) fn simulate(project: &Project, options: &Simulate) -> Result<()> {
    let mut cargo = command::cargo(project);
    cargo.args(["test", "--release", "--package", "rollscope-tests", "--test", "engine", "simulation::experiments", "--", "--nocapture"]);
    cargo.env("EXPERIMENTS", options.count.to_string()).env("FIRST_SEED", options.first_seed.to_string());
    cargo.env("THREADS", options.threads.to_string());
    command::run(&mut cargo)
}
