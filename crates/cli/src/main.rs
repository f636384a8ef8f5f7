//! Rollscope on the command line: arguments, files, colours and exit codes.

mod compare;
mod convert;
mod default;
mod explain;
mod hash;
mod input;
mod limits;
mod link;
mod lint;
mod parity;
mod plan;
mod run;
mod svg;
mod test;
mod verdict;

use clap::{Parser, Subcommand};
use rollscope_api::release::Release;
use std::path::PathBuf;
use std::process::ExitCode;

/// A playground for Kubernetes Deployments in virtual time.
#[derive(Parser)]
#[command(name = "rollscope", version, about)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario, or roll out the Deployments of a manifest, and print what happens.
    Run {
        /// The scenario file, a manifest, or a link; `-` is standard input.
        scenario: String,
        /// Print only the trace, as JSON Lines.
        #[arg(long)]
        trace: bool,
        /// The release of Kubernetes, such as 1.33. Without it, the one that the scenario names, or else 1.36.
        #[arg(long, value_parser = input::parse_release)]
        release: Option<Release>,
    },
    /// Say why the rollouts in a dump of a cluster are stuck, what happens next, and what helps.
    Explain(explain::Arguments),
    /// Compare two to four runs, or variations of one: how long each takes, how many Pods stay available, and the room it needs.
    Compare(compare::Arguments),
    /// Find the fastest strategy that fits your limits for each Deployment. Fails if a rollout as written is stuck or breaks a limit.
    Plan(plan::Arguments),
    /// Draw an experiment at one moment as an SVG picture.
    Svg(svg::Arguments),
    /// Print a link that holds a scenario, for the page or for `rollscope run`.
    Link(link::Arguments),
    /// Check manifests as kubectl and the API server do. Fails if a cluster would refuse anything.
    Lint(lint::Arguments),
    /// Print objects with all defaults as JSON.
    Default {
        /// The manifests; `-` is standard input.
        file: PathBuf,
        /// The release of Kubernetes, such as 1.33.
        #[arg(long, value_parser = input::parse_release, default_value_t)]
        release: Release,
    },
    /// Convert Deployments and ReplicaSets of the beta APIs to apps/v1, and say which defaults change.
    Convert {
        /// The manifests; `-` is standard input.
        file: PathBuf,
    },
    /// Print the label pod-template-hash that the Deployment controller would set.
    Hash {
        /// The manifest; `-` is standard input.
        file: PathBuf,
        /// `status.collisionCount` of the Deployment. Without it, the hash differs from the one for 0.
        #[arg(long, value_name = "N")]
        collision_count: Option<i32>,
        /// Print the text that is hashed instead.
        #[arg(long)]
        dump: bool,
        /// The release of Kubernetes, such as 1.33.
        #[arg(long, value_parser = input::parse_release, default_value_t)]
        release: Release,
    },
    /// Compare the engine with data recorded from Kubernetes' own code. Fails unless everything agrees.
    Parity {
        /// Files of test vectors, scenarios with recorded traces, dumps with recorded outcomes, or folders of these.
        #[arg(required = true)]
        paths: Vec<PathBuf>,
    },
    /// Run lessons and stories. Fails if any has a mistake, such as wrong output, a wrong answer or a goal that cannot be reached.
    Test(test::Arguments),
}

fn main() -> ExitCode {
    let result = match Arguments::parse().command {
        Command::Explain(arguments) => explain::explain(&arguments),
        Command::Svg(arguments) => svg::svg(&arguments),
        Command::Run { scenario, trace, release } => run::run(&scenario, trace, release),
        Command::Compare(arguments) => compare::compare(&arguments),
        Command::Plan(arguments) => plan::plan(&arguments),
        Command::Link(arguments) => link::link(&arguments),
        Command::Lint(arguments) => lint::lint(&arguments),
        Command::Default { file, release } => default::default(&file, release),
        Command::Convert { file } => convert::convert(&file),
        Command::Hash { file, collision_count, dump, release } => hash::hash(&file, collision_count, dump, release),
        Command::Parity { paths } => parity::parity(&paths),
        Command::Test(arguments) => test::test(&arguments),
    };
    match result {
        Ok(code) => code,
        Err(message) => {
            anstream::eprintln!("rollscope: {message}");
            ExitCode::from(2)
        }
    }
}
