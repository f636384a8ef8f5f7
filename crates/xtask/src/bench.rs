//! `cargo xtask bench`: speed and memory of the engine, natively and in Chromium, and the size and smoothness of the page.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};
use clap::Args;
use serde_json::{Value, json};

use crate::chromium;
use crate::command;
use crate::files;
use crate::node;
use crate::oracle;
use crate::page_build::test_dist;
use crate::project::Project;
use crate::rivals;
use crate::sizes;
use crate::wasm::{self, Profile};

/// Longer tasks delay the page noticeably.
const LONG_TASK_MS: f64 = 50.0;
const PODS: [u32; 5] = [10, 100, 1_000, 10_000, 100_000];

#[derive(Args)]
pub(crate) struct Options {
    /// The largest number of Pods
    #[arg(long, default_value_t = 100_000)]
    pods: u32,
    /// The file to write the measurements to
    #[arg(long, default_value = "target/bench.json")]
    json: PathBuf,
    /// Measure Kubernetes' own controllers, too (needs Go, or the path of an executable of the oracle)
    #[arg(long)]
    oracle: Option<Option<PathBuf>>,
    /// Measure the npm package @ngrok/webernetes, too, with 100 Pods
    #[arg(long)]
    peer: bool,
}

pub(crate) fn run(project: &Project, options: &Options) -> Result<()> {
    let pods: Vec<String> = PODS.iter().filter(|&&pods| pods <= options.pods).map(u32::to_string).collect();
    let mut cargo = command::cargo(project);
    cargo.args(["run", "--release", "--quiet", "--package", "rollscope-bench", "--"]).args(&pods);
    let native = measurements(&mut cargo)?;
    let chromium = measurements(&mut in_chromium(project, &pods)?)?;
    print_rollouts(&native, &chromium);
    print_history(&native, &chromium);
    print_growth(&native);
    print_dump(&native);
    print_plans(&native);
    let oracle = options.oracle.clone().map(|path| path.map_or_else(|| oracle::cluster(project, oracle::DEFAULT), Ok)).transpose()?;
    let oracle = oracle.map(|path| rivals::oracle(&path, &native)).transpose()?;
    let peer = options.peer.then(|| rivals::peer(project, &native)).transpose()?;
    sizes::run(project)?;
    let measure = |script: &str| measurements(browser_script(project, script)?.env("ROLLSCOPE_DIST", test_dist(project)));
    let page = [measure("measure.mjs")?, measure("first_load.mjs")?].concat();
    print_page(&page);
    let all = json!({ "native": native, "chromium": chromium, "page": page, "oracle": oracle, "peer": peer });
    files::write(&options.json, &format!("{all:#}\n"))
}

/// Runs a program that prints a JSON object for each measurement.
fn measurements(program: &mut Command) -> Result<Vec<Value>> {
    let lines = command::output(program)?;
    lines.lines().map(|line| serde_json::from_str(line).with_context(|| format!("not a measurement: {line}"))).collect()
}

/// Compiles the rollout as the page is compiled.
fn in_chromium(project: &Project, pods: &[String]) -> Result<Command> {
    node::install_packages(project)?;
    let folder = wasm::build(project, wasm::BENCH, Profile::Release)?;
    let mut program = browser_script(project, "engine.mjs")?;
    program.arg(folder).args(pods);
    Ok(program)
}

fn browser_script(project: &Project, name: &str) -> Result<Command> {
    let mut program = Command::new("node");
    program.arg(project.root().join("tests/browser").join(name));
    program.env("CHROME", chromium::provide(project)?);
    Ok(program)
}

fn print_rollouts(native: &[Value], chromium: &[Value]) {
    println!("Creating N Pods and updating all of them. Processor time:");
    println!(
        "{:>7} {:<20} {:>9} {:>11} {:>10} {:>16} {:>9} {:>12} {:>7}",
        "Pods", "ready", "writes", "native, ms", "µs/write", "allocations/Pod", "peak, MB", "Chromium, ms", "ratio"
    );
    for row in native.iter().filter(|row| row["pods"].is_number()) {
        let number = |key: &str| row[key].as_f64().unwrap_or(f64::NAN);
        let same = |other: &&Value| other["pods"] == row["pods"] && other["ready"] == row["ready"];
        let milliseconds = number("milliseconds");
        let in_page = chromium.iter().find(same).and_then(|other| other["milliseconds"].as_f64());
        let in_page = in_page.map(|in_page| format!("{in_page:>12.1} {:>7.2}", in_page / milliseconds)).unwrap_or_default();
        println!(
            "{:>7} {:<20} {:>9} {milliseconds:>11.1} {:>10.2} {:>16.1} {:>9.1} {in_page}",
            number("pods"),
            row["ready"].as_str().unwrap_or_default(),
            number("writes"),
            milliseconds * 1e3 / number("writes"),
            number("allocations") / number("pods"),
            number("peakBytes") / 1e6,
        );
    }
}

fn print_history(native: &[Value], chromium: &[Value]) {
    println!("Going to any moment of ten minutes with 1,000 Pods, in ms:");
    for (name, rows) in [("native", native), ("Chromium", chromium)] {
        let Some(row) = rows.iter().find(|row| row["goTo"].is_array()) else { continue };
        let times = sorted(&row["goTo"]);
        let percentile = |percent: usize| times.get(times.len() * percent / 100).copied().unwrap_or(f64::NAN);
        println!("  {name}: median {:.1}, 99th percentile {:.1}", percentile(50), percentile(99));
        if let Some(bytes) = row["bytes"].as_f64() {
            println!("  The history with its keyframes takes {:.1} MB.", bytes / 1e6);
        }
    }
}

fn print_growth(native: &[Value]) {
    println!("Four times the size should take about four times as long. Natively:");
    for row in native {
        let Some(name) = row["growth"].as_str() else { continue };
        let [small, large] = [0, 1].map(|index| row["milliseconds"][index].as_f64().unwrap_or(f64::NAN));
        println!(
            "  {name}: {} in {small:.0} ms, {} in {large:.0} ms, {:.1} times as long",
            row["sizes"][0],
            row["sizes"][1],
            large / small
        );
    }
}

fn print_dump(native: &[Value]) {
    let Some(row) = native.iter().find(|row| row["dumpBytes"].is_number()) else { return };
    let [size, parsing, explaining, peak] =
        ["dumpBytes", "parseMs", "explainMs", "peakBytes"].map(|key| row[key].as_f64().unwrap_or(f64::NAN));
    println!(
        "Explaining a dump of {} Deployments with ten Pods each, {} of them stuck, in {:.1} MB:",
        row["deployments"],
        row["stuck"],
        size / 1e6
    );
    println!("  {explaining:.0} ms, {:.1} times as long as parsing it; the aim is at most 3", explaining / parsing);
    println!("  {:.0} MB of memory, {:.1} times its size; the aim is at most 20", peak / 1e6, peak / size);
}

fn print_plans(native: &[Value]) {
    println!("Plans with all cells of their maps, natively:");
    for row in native {
        let Some(name) = row["plan"].as_str() else { continue };
        let [rollouts, milliseconds] = ["rollouts", "milliseconds"].map(|key| row[key].as_f64().unwrap_or(f64::NAN));
        let pair = |key: &str| [0, 1].map(|index| row[key][index].as_f64().unwrap_or(f64::NAN));
        let ([one, two], [few, many], [small, large]) =
            (pair("elapsedByThreads"), pair("runs"), pair("peakBytes").map(|bytes| bytes / 1e6));
        println!("  {name}: {rollouts} rollouts, {:.1} per second and core", rollouts * 1e3 / milliseconds);
        println!("    {one:.0} ms on one core and {two:.0} ms on two, {:.2} times as fast", one / two);
        println!("    peak heap {small:.2} MB with {few} runs of each strategy, {large:.2} MB with {many}");
    }
}

fn print_page(rows: &[Value]) {
    println!("The page with 1,000 Pods and all panels, on a processor that is slowed down four times:");
    for row in rows {
        if let Some(part) = row["part"].as_str() {
            let tasks = sorted(&row["tasks"]);
            let (long, longest) = (tasks.iter().filter(|&&task| task > LONG_TASK_MS).count(), tasks.last().unwrap_or(&0.0));
            println!("  {part:<13} {long:>3} of {:>5} tasks over {LONG_TASK_MS} ms, the longest {longest:.0} ms", tasks.len());
        } else if let Some(share) = row["shareWhileStuck"].as_f64() {
            println!("Playing a stuck rollout of three Pods takes {:.1} % of a core.", share * 100.0);
        } else if let (Some(picture), Some(page)) = (row["pictureMs"].as_f64(), row["pageMs"].as_f64()) {
            println!("At 1.6 Mbit/s, a first visit shows the picture after {picture:.0} ms and the page after {page:.0} ms.");
        }
    }
}

fn sorted(numbers: &Value) -> Vec<f64> {
    let mut numbers: Vec<f64> = numbers.as_array().into_iter().flatten().filter_map(Value::as_f64).collect();
    numbers.sort_by(f64::total_cmp);
    numbers
}
