//! Plays random scenarios in this engine and in the oracle, a program made of Kubernetes' own code, and compares their traces.
//!
//! `differential --oracle PATH [--release R] [--kind KIND] [--count N] [--first-seed S] [--keep FOLDER]` exits with 1 if any trace differs.
//! It keeps these scenarios with the oracle's traces, so that they can become tests. CI does not run it, because the oracle takes minutes to build.

mod generator;

use generator::{CROWDED, Generated, autoscale, budgets, generate, scheduling, services};
use rollscope_conformance::{Report, compare_trace};
use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

type Generate = fn(u64) -> Generated;

const KINDS: [(&str, Generate); 5] = [
    ("rollouts", generate),
    ("scheduling", scheduling::generate),
    ("autoscale", autoscale::generate),
    ("budgets", budgets::generate),
    ("services", services::generate),
];

struct Options {
    oracle: PathBuf,
    release: Option<String>,
    generate: Generate,
    count: u64,
    first_seed: u64,
    keep: PathBuf,
}

fn options() -> Result<Options, String> {
    let mut options = Options {
        oracle: PathBuf::new(),
        release: None,
        generate,
        count: 20,
        first_seed: 1,
        keep: std::env::temp_dir().join("rollscope-differences"),
    };
    let mut arguments = std::env::args().skip(1);
    while let Some(name) = arguments.next() {
        let value = arguments.next().ok_or_else(|| format!("{name} needs a value"))?;
        let number = || value.parse::<u64>().map_err(|_| format!("{name} needs a number, not {value:?}"));
        match name.as_str() {
            "--oracle" => options.oracle = value.into(),
            "--release" => options.release = Some(value),
            "--kind" => {
                let unknown = || format!("--kind needs one of {}, not {value:?}", KINDS.map(|(kind, _)| kind).join(", "));
                options.generate = KINDS.iter().find(|(kind, _)| *kind == value).ok_or_else(unknown)?.1;
            }
            "--count" => options.count = number()?,
            "--first-seed" => options.first_seed = number()?,
            "--keep" => options.keep = value.into(),
            _ => return Err(format!("unknown option {name}: use --oracle, --release, --kind, --count, --first-seed and --keep")),
        }
    }
    if options.oracle.as_os_str().is_empty() {
        return Err("--oracle PATH is missing".to_string());
    }
    Ok(options)
}

/// Plays a scenario file in the oracle and returns the trace.
fn run_oracle(oracle: &Path, scenario: &Path) -> Result<String, String> {
    let output = Command::new(oracle).arg("run").arg(scenario).output().map_err(|error| format!("{}: {error}", oracle.display()))?;
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into_owned());
    }
    String::from_utf8(output.stdout).map_err(|error| error.to_string())
}

/// Returns whether a Deployment ever had three or more ReplicaSets with Pods.
fn is_crowded(trace: &str) -> bool {
    let samples = trace.lines().filter_map(|line| serde_json::from_str::<serde_json::Value>(line).ok());
    samples.into_iter().any(|sample| {
        let mut active: BTreeMap<String, usize> = BTreeMap::new();
        for rs in sample["replicaSets"].as_array().into_iter().flatten().filter(|rs| rs["replicas"] != 0) {
            *active.entry(rs["owner"].to_string()).or_insert(0) += 1;
        }
        active.into_iter().any(|(owner, count)| owner != "\"\"" && count >= 3)
    })
}

/// Compares the traces of one scenario. Keeps its files if they differ.
fn compare(options: &Options, generated: &mut Generated) -> Result<Report, String> {
    let file = options.keep.join(format!("{}.yaml", generated.name));
    std::fs::write(&file, &generated.text).map_err(|error| format!("{}: {error}", file.display()))?;
    let recorded = run_oracle(&options.oracle, &file)?;
    if is_crowded(&recorded) {
        generated.traits.insert(CROWDED);
    }
    let report = compare_trace(&generated.name, &generated.text, &recorded).map_err(|error| format!("{}:{error}", file.display()))?;
    if report.agrees() {
        let _ = std::fs::remove_file(&file);
    } else {
        let trace = file.with_extension("trace.jsonl");
        std::fs::write(&trace, recorded).map_err(|error| format!("{}: {error}", trace.display()))?;
    }
    Ok(report)
}

fn run(options: &Options) -> Result<bool, String> {
    std::fs::create_dir_all(&options.keep).map_err(|error| format!("{}: {error}", options.keep.display()))?;
    let mut out = std::io::stdout().lock();
    let mut all = Report::default();
    let mut traits: BTreeMap<&str, u64> = BTreeMap::new();
    let mut agreeing = 0;
    for seed in options.first_seed..options.first_seed + options.count {
        let mut generated = (options.generate)(seed);
        if let Some(release) = &options.release {
            generated.text = generated.text.replacen("\ncluster:\n", &format!("\ncluster:\n  release: \"{release}\"\n"), 1);
        }
        let report = compare(options, &mut generated)?;
        generated.traits.iter().for_each(|name| *traits.entry(name).or_insert(0) += 1);
        agreeing += u64::from(report.agrees());
        let differences = report.tallies.values().flat_map(|tally| &tally.differences);
        for difference in differences {
            let _ = writeln!(out, "{difference}");
        }
        all.add(&report);
    }
    for (kind, tally) in &all.tallies {
        let _ = writeln!(out, "{kind}: {} of {} lines agree", tally.agree, tally.total);
    }
    for (name, count) in &traits {
        let _ = writeln!(out, "{name}: {} %", count * 100 / options.count.max(1));
    }
    let _ = writeln!(out, "{agreeing} of {} scenarios agree; the others are in {}", options.count, options.keep.display());
    Ok(agreeing == options.count)
}

fn main() -> ExitCode {
    match options().and_then(|options| run(&options)) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(message) => {
            let _ = writeln!(std::io::stderr(), "differential: {message}");
            ExitCode::from(2)
        }
    }
}
