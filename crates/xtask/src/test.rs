//! `cargo xtask test`: all tests, in stages. `--only` selects some of them.
//! While the native tests run, the page is built and the browsers are installed.

use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::thread::{self, JoinHandle};
use std::time::Instant;

use anyhow::{Context, Result, bail};
use clap::{Args, ValueEnum};
use serde_json::json;

use crate::chromium;
use crate::command;
use crate::files;
use crate::firefox;
use crate::hosts;
use crate::lint;
use crate::node;
use crate::page_build::{PageBuild, test_dist};
use crate::project::Project;
use crate::sizes;

#[derive(Args)]
pub(crate) struct Options {
    /// Run only these stages
    #[arg(long, value_enum, value_delimiter = ',')]
    only: Vec<Stage>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Stage {
    /// Run the unit, story, conformance and simulation tests
    Native,
    /// Build the optimised page
    Web,
    /// Test the page in a browser
    Browser,
    /// Test figures in sites of MkDocs, mdBook, Docusaurus and Hugo, which are downloaded. Runs only if it is named
    Hosts,
    /// Check the formatting, as `cargo xtask lint` does. Runs only if it is named
    Fmt,
    /// Run Clippy, likewise
    Clippy,
    /// Build the documentation of the code, likewise
    Doc,
    /// Run ESLint and tsc, likewise
    Js,
}

const DEFAULT_STAGES: [Stage; 3] = [Stage::Native, Stage::Web, Stage::Browser];

/// Work that later stages wait for.
struct Background {
    page_build: Option<PageBuild>,
    browsers: Option<JoinHandle<Result<Browsers>>>,
}

struct Browsers {
    chromium: PathBuf,
    firefox: Option<PathBuf>,
}

impl Background {
    fn start(project: &Project, stages: &[Stage]) -> Result<Self> {
        let page_build = stages.contains(&Stage::Web).then(|| PageBuild::start(project)).transpose()?;
        let project = project.clone();
        let provide = move || Ok(Browsers { chromium: chromium::provide(&project)?, firefox: firefox::provide(&project) });
        Ok(Self { page_build, browsers: stages.contains(&Stage::Browser).then(|| thread::spawn(provide)) })
    }
}

impl Stage {
    fn run(self, project: &Project, background: &mut Background) -> Result<()> {
        match self {
            Self::Native => native(project),
            Self::Web => {
                background.page_build.take().map_or(Ok(()), PageBuild::finish)?;
                sizes::check_budget(&test_dist(project))
            }
            Self::Browser => {
                let browsers = background.browsers.take().context("this stage is named twice")?;
                browser(project, browsers.join().expect("installing browsers does not panic")?)
            }
            Self::Hosts => hosts::run(project),
            Self::Fmt => lint::fmt(project),
            Self::Clippy => lint::clippy(project),
            Self::Doc => lint::doc(project),
            Self::Js => lint::javascript(project),
        }
    }

    fn name(self) -> String {
        self.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
    }
}

/// Returns the seed of the first random experiment. By default it is derived from the commit's tree, so each change tests new
/// experiments and a rerun repeats them.
fn first_seed(project: &Project) -> String {
    if let Ok(seed) = std::env::var("FIRST_SEED") {
        return seed;
    }
    let tree = command::output(Command::new("git").args(["rev-parse", "HEAD^{tree}"]).current_dir(project.root()));
    let digits = tree.ok().and_then(|tree| u32::from_str_radix(tree.get(..8)?, 16).ok());
    digits.unwrap_or(1).to_string()
}

/// Runs the stages until one fails.
pub(crate) fn run(project: &Project, options: &Options) -> Result<ExitCode> {
    let start = Instant::now();
    let stages = if options.only.is_empty() { &DEFAULT_STAGES[..] } else { &options.only };
    let mut background = Background::start(project, stages)?;
    let mut times = Vec::new();
    for (index, stage) in stages.iter().enumerate() {
        let name = stage.name();
        println!("\n── {name} ({} of {})", index + 1, stages.len());
        let stage_start = Instant::now();
        if let Err(error) = stage.run(project, &mut background) {
            eprintln!("error: {error:#}");
            eprintln!("\n✗ {name} failed. To run it alone: cargo xtask test --only {name}");
            return Ok(ExitCode::FAILURE);
        }
        let seconds = stage_start.elapsed().as_secs_f64();
        println!("✓ {name} in {seconds:.1} s");
        times.push(format!("{name} {seconds:.0} s"));
    }
    println!("\nAll passed in {:.0} s: {}", start.elapsed().as_secs_f64(), times.join(", "));
    Ok(ExitCode::SUCCESS)
}

/// Runs the native tests.
///
/// This tool is tested on its own, because Cargo can then reuse the dependencies that it was built with. Together with the other packages
/// they would be compiled again with more features.
fn native(project: &Project) -> Result<()> {
    let seed = first_seed(project);
    println!("  the simulation's experiments begin with FIRST_SEED={seed}");
    for packages in [&["--workspace", "--exclude", "xtask"][..], &["--package", "xtask"]] {
        // Compile first, so that `--quiet` hides only the output of passing tests.
        command::run(command::cargo(project).arg("test").args(packages).arg("--no-run"))?;
        command::run(command::cargo(project).arg("test").args(packages).arg("--quiet").env("FIRST_SEED", &seed))?;
    }
    Ok(())
}

/// Tests the published page in Chromium, with one smoke test in Firefox.
fn browser(project: &Project, Browsers { chromium, firefox }: Browsers) -> Result<()> {
    node::install_packages(project)?;
    let dist = test_dist(project);
    if !dist.join("index.html").exists() {
        bail!("the page is not built: run `cargo xtask test --only web,browser`");
    }
    let shards = write_shards(project)?;
    let mut tests = Command::new("node");
    tests
        .args(["--test", "--test-reporter=spec"])
        .arg(format!("--test-concurrency={}", shards.len()))
        .args(shards)
        .current_dir(project.root())
        .env("CHROME", chromium)
        .env("ROLLSCOPE_DIST", dist);
    if let Some(firefox) = firefox {
        tests.env("FIREFOX", firefox);
    }
    command::run(&mut tests)
}

/// Groups the files with browser tests into a few modules. Otherwise each file would start a browser of its own.
fn write_shards(project: &Project) -> Result<Vec<PathBuf>> {
    let mut specs = files::with_extension(&project.root().join("tests/browser"), "mjs")?;
    specs.retain(|path| path.to_string_lossy().ends_with(".spec.mjs"));
    // Deal the files out by size, so that the shards finish at about the same time.
    specs.sort_by_key(|path| path.metadata().map_or(0, |metadata| metadata.len()));
    // Tests spend some of their time waiting, so there are more shards than processors.
    let count = (thread::available_parallelism().map_or(1, usize::from) + 2).min(specs.len());
    let folder = project.work("shards");
    files::recreate_folder(&folder)?;
    let write = |shard: usize| {
        let import = |spec: &PathBuf| format!("import {};\n", json!(file_url(&spec.to_string_lossy())));
        let path = folder.join(format!("{shard}.mjs"));
        files::write(&path, &specs.iter().skip(shard).step_by(count).map(import).collect::<String>()).map(|()| path)
    };
    (0..count).map(write).collect()
}

/// Converts an absolute path of Unix or Windows. Node escapes the remaining characters itself.
fn file_url(path: &str) -> String {
    let path = path.replace('%', "%25").replace('#', "%23").replace('?', "%3F");
    if path.starts_with('/') {
        return format!("file://{path}");
    }
    let path = path.replace('\\', "/");
    // A path on the network begins with its host.
    if path.starts_with("//") { format!("file:{path}") } else { format!("file:///{path}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_of_unix_and_windows_become_file_urls() {
        let cases = [
            ("/home/c#/100%/a?.mjs", "file:///home/c%23/100%25/a%3F.mjs"),
            (r"C:\code\tests/browser\a.mjs", "file:///C:/code/tests/browser/a.mjs"),
            (r"\\server\share\a.mjs", "file://server/share/a.mjs"),
        ];
        for (path, expected) in cases {
            assert_eq!(file_url(path), expected);
        }
    }
}
