//! `cargo xtask`: builds, serves, tests and measures Rollscope.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "a command-line tool speaks on its standard streams")]

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;
use clap::{Parser, Subcommand};

mod archive;
mod bench;
mod bundle;
mod chromium;
mod command;
mod debian;
mod dist;
mod doctor;
mod experiments;
mod fidelity;
mod files;
mod firefox;
mod hosts;
mod kubelet_runs;
mod licenses;
mod lint;
mod live;
mod node;
mod offline;
mod oracle;
mod page;
mod page_build;
mod picture;
mod project;
mod record;
mod release;
mod rivals;
mod schema;
mod serve;
mod site;
mod sizes;
mod stamp;
mod test;
mod wasm;
mod wasm_std;
mod watch;

use project::Project;
use wasm::Profile;

/// Builds, serves, tests and measures Rollscope.
#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask")]
struct Arguments {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Build the page, serve it on 127.0.0.1, and rebuild it when a source file changes
    Serve(serve::Options),
    /// Write the optimised and compressed page to a folder, ready for any web host
    Build {
        /// The folder to write
        #[arg(long, default_value = "dist")]
        out: PathBuf,
    },
    /// Build the page and pack it: an archive, an npm package and their checksums
    Release {
        /// The folder to write
        #[arg(long, default_value = "target/publish")]
        out: PathBuf,
    },
    /// Unpack all releases into one folder for a web host, each in a folder of its own and the newest also above them
    Site {
        /// The folder with the archives
        archives: PathBuf,
        /// The folder to write
        #[arg(long, default_value = "target/site")]
        out: PathBuf,
    },
    /// Run all tests: native, conformance, simulation, and the page in a browser
    Test(test::Options),
    /// Check the code with rustfmt, Clippy, rustdoc, ESLint, tsc and gofmt
    Lint,
    /// Measure the engine's speed and memory, and the page's size
    Bench(bench::Options),
    /// Print how much a visitor downloads, and which crates the code comes from
    Sizes,
    /// Do nothing: accepted for scripts that call it before a build
    Profile,
    /// Record what Kubernetes' own code does in a scenario (needs Go)
    Record(record::Options),
    /// Compare random scenarios with Kubernetes' own code (needs Go)
    Differential(experiments::Differential),
    /// Run many random experiments with failures
    Simulate(experiments::Simulate),
    /// Regenerate the table of API types and the descriptions for kubectl explain
    Schema,
    /// Draw the pictures of README.md again
    Picture,
    /// List which tools are installed and which are missing
    Doctor,
}

fn main() -> ExitCode {
    match run(Arguments::parse().task) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(task: Task) -> Result<ExitCode> {
    let project = Project::find()?;
    match task {
        Task::Serve(options) => serve::run(&project, &options)?,
        Task::Build { out } => {
            let dist = project.root().join(out);
            dist::build(&project, Profile::Release, &dist)?;
            sizes::print_files(&dist)?;
        }
        Task::Release { out } => release::run(&project, &project.root().join(out))?,
        Task::Site { archives, out } => site::run(&project.root().join(archives), &project.root().join(out))?,
        Task::Test(options) => return test::run(&project, &options),
        Task::Lint => lint::run(&project)?,
        Task::Profile => println!("Nothing needs recording: each Wasm module is loaded in one piece."),
        Task::Sizes => sizes::run(&project)?,
        Task::Bench(options) => bench::run(&project, &options)?,
        Task::Record(options) => record::run(&project, &options)?,
        Task::Differential(options) => experiments::differential(&project, &options)?,
        Task::Simulate(options) => experiments::simulate(&project, &options)?,
        Task::Schema => schema::run(&project)?,
        Task::Picture => picture::run(&project)?,
        Task::Doctor => return doctor::run(&project),
    }
    Ok(ExitCode::SUCCESS)
}
