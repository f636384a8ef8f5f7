//! The same rollout in other programs, for `cargo xtask bench`.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::command;
use crate::files;
use crate::node;
use crate::project::Project;

const PEER: &str = "@ngrok/webernetes@0.3.5";

/// Measures Kubernetes' own controllers, which run in the oracle.
pub(crate) fn oracle(program: &Path, native: &[Value]) -> Result<Vec<Value>> {
    println!("Kubernetes' own controllers:");
    let mut rows = Vec::new();
    for (pods, one_by_one) in [(100, false), (100, true), (1_000, false), (1_000, true)] {
        let mut oracle = Command::new(program);
        oracle.arg("bench").args(one_by_one.then_some("--spread")).arg(pods.to_string());
        let milliseconds = processor_seconds(&command::output(&mut oracle)?)? * 1e3;
        rows.push(compare(pods, one_by_one, milliseconds, native));
    }
    Ok(rows)
}

/// Adds up the seconds after each `cpu`: the oracle prints a line for the creation and one for the update.
fn processor_seconds(output: &str) -> Result<f64> {
    let mut total = 0.0;
    for line in output.lines() {
        let seconds = line.split_whitespace().skip_while(|word| *word != "cpu").nth(1);
        total += seconds.and_then(|text| text.parse::<f64>().ok()).with_context(|| format!("no processor time in {line:?}"))?;
    }
    Ok(total)
}

/// Measures an npm package that simulates Kubernetes in the browser, too.
pub(crate) fn peer(project: &Project, native: &[Value]) -> Result<Value> {
    const PODS: u32 = 100;
    let folder = project.work("peer");
    files::create_folder(&folder)?;
    files::write(&folder.join("package.json"), "{\"private\": true}\n")?;
    let source = folder.join("peer.mjs");
    files::write(&source, include_str!("peer.mjs"))?;
    command::run_logged(project, "npm install", node::npm().args(["install", "--ignore-scripts", PEER]).current_dir(&folder))?;
    // Node cannot load the package's modules as they are.
    let bundled = folder.join("bundled.mjs");
    let mut esbuild = node::program(project, "esbuild/bin/esbuild");
    esbuild.args(["--bundle", "--platform=node", "--format=esm"]).arg(source).arg(format!("--outfile={}", bundled.display()));
    command::run_logged(project, "esbuild", &mut esbuild)?;
    let milliseconds = command::output(Command::new("node").arg(bundled).arg(PODS.to_string()))?;
    println!("{PEER}:");
    Ok(compare(PODS, false, milliseconds.parse().with_context(|| format!("not a time: {milliseconds}"))?, native))
}

/// Prints a time, and how many times as long as ours it is.
fn compare(pods: u32, one_by_one: bool, milliseconds: f64, native: &[Value]) -> Value {
    let ready = if one_by_one { "one by one" } else { "together" };
    let same = |row: &&Value| row["pods"] == pods && row["ready"] == ready;
    let ours = native.iter().find(same).and_then(|row| row["milliseconds"].as_f64());
    let ratio = ours.map(|ours| milliseconds / ours);
    println!("  {pods} Pods, ready {ready}: {milliseconds:.0} ms, {:.0} times as long", ratio.unwrap_or(f64::NAN));
    json!({ "pods": pods, "ready": ready, "milliseconds": milliseconds, "ratio": ratio })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn processor_times_are_added_up() {
        let output = "  100 pods  create    cpu     0.20 s  wall     0.30 s\n  100 pods  rollout   cpu     0.55 s  wall     0.60 s";
        assert!((processor_seconds(output).expect("both lines have a time") - 0.75).abs() < 1e-9);
        assert!(processor_seconds("error: no such command").is_err());
    }
}
