//! `rollscope compare`: prints the figures of two to four runs side by side.

use crate::input::{print, print_coloured, read};
use crate::limits::fail_at;
use crate::link::note_left_out;
use anstyle::{AnsiColor, Style};
use rollscope_cluster::time::SimTime;
use rollscope_playground::compare::{Base, Cell, Comparison, LETTERS, Run, Runs, Variation};
use rollscope_playground::link::encode_comparison;
use rollscope_playground::redact::Masks;
use rollscope_words::Language;
use serde_json::json;
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

const EN: Language = Language::En;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Scenario files, manifests or links; `-` is standard input. A link to a comparison counts as all of its runs.
    #[arg(required = true, value_name = "RUN")]
    runs: Vec<String>,
    /// Add a run that is the first one with these settings, separated by commas. Give it once for each run.
    ///
    /// Settings: spec.FIELD=VALUE for a field of the Deployment, or in short maxSurge, maxUnavailable, minReadySeconds and strategy;
    /// ready=20s..40s for the start-up time of the new version; failure=pull, crash, node or drain; release=1.33; seed=2.
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// The Deployment, if there are several. By default, it is the first one.
    #[arg(long, value_name = "NAME")]
    deployment: Option<String>,
    /// The table, JSON for programs, or a link for the page and for `rollscope svg`.
    #[arg(short, long, value_enum, default_value = "table")]
    output: Output,
    /// The address of the page, for `-o link`.
    #[arg(long, value_name = "URL", default_value = "")]
    base: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Output {
    Table,
    Json,
    Link,
}

pub(crate) fn compare(arguments: &Arguments) -> Result<ExitCode, String> {
    let parse = |text: &String| Variation::parse_all(text).map_err(|error| format!("--set {error}"));
    let variants: Vec<Vec<Variation>> = arguments.set.iter().map(parse).collect::<Result<_, _>>()?;
    let (mut runs, mut names) = read_runs(arguments)?;
    let given = runs.scenarios.len();
    match given + variants.len() {
        1 => return Err("there is only one run: give another file or link, or a variation such as --set strategy=Recreate".into()),
        count if count > LETTERS.len() => return Err(format!("these are {count} runs: at most {} can be compared", LETTERS.len())),
        _ => {}
    }
    let base = (!variants.is_empty()).then(|| add_variants(&mut runs, &variants, &arguments.set)).transpose()?;
    names.extend(arguments.set.iter().map(|settings| format!("--set {settings}")));
    let comparison = runs.compare().map_err(|error| error.to_string())?;
    for (index, variations) in variants.iter().enumerate() {
        let checked = base.iter().try_for_each(|base| base.check(variations, &comparison.runs[given + index]));
        checked.map_err(|error| format!("{}: {error}", names[given + index]))?;
    }
    comparison.left_out(EN).iter().for_each(|sentence| anstream::eprintln!("{sentence}"));
    match arguments.output {
        Output::Table => print_coloured(&table(&comparison, &names))?,
        Output::Json => print(&format!("{:#}\n", to_json(&comparison, &names)))?,
        Output::Link => {
            let (runs, found) = comparison.to_runs(runs.at.or(Some(comparison.middle()))).redact(Masks::default());
            note_left_out(&found, "");
            print(&format!("{}#{}\n", arguments.base.split('#').next().unwrap_or_default(), encode_comparison(&runs)))?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Also returns where each run comes from.
fn read_runs(arguments: &Arguments) -> Result<(Runs, Vec<String>), String> {
    let mut all = Runs { scenarios: Vec::new(), deployment: String::new(), change_at: None, at: None };
    let mut names = Vec::new();
    for argument in &arguments.runs {
        let source = read(Path::new(argument))?;
        match source.comparison()? {
            Some(runs) if arguments.runs.len() == 1 => all = runs,
            Some(runs) => all.scenarios.extend(runs.scenarios),
            None => {
                let (mut scenario, rolled_out) = source.experiment()?;
                // Variations get a rollout of their own, for which the Pods of a plain manifest are old enough.
                if rolled_out.is_some() && arguments.runs.len() == 1 {
                    scenario.steps.retain(|input| input.at == SimTime::START);
                }
                all.scenarios.push(scenario);
            }
        }
        all.scenarios[names.len()..].iter().try_for_each(|scenario| fail_at(argument, scenario.limit_in_advance()))?;
        names.resize(all.scenarios.len(), source.name);
    }
    let chosen = [&all.deployment, &all.scenarios[0].view.deployment].into_iter().find(|name| !name.is_empty()).cloned();
    Ok((Runs { deployment: arguments.deployment.clone().or(chosen).unwrap_or_default(), ..all }, names))
}

fn add_variants(runs: &mut Runs, variants: &[Vec<Variation>], texts: &[String]) -> Result<Base, String> {
    let base = Base::of_scenario(runs.scenarios[0].clone(), &runs.deployment);
    let base = base.ok_or_else(|| format!("--set: the first run has no Deployment {}", runs.deployment).trim_end().to_string())?;
    // Other files have their changes at other times.
    if runs.scenarios.len() == 1 {
        runs.change_at = Some(base.change_at());
    }
    runs.scenarios[0] = base.scenario.clone();
    for (variations, text) in variants.iter().zip(texts) {
        let scenario = base.vary(variations).map_err(|error| format!("--set {text}: {error}"))?;
        fail_at(&format!("--set {text}"), scenario.limit_in_advance())?;
        runs.scenarios.push(scenario);
    }
    Ok(base)
}

fn table(comparison: &Comparison, names: &[String]) -> String {
    let (bold, dim) = (Style::new().bold(), Style::new().dimmed());
    let mut lines = vec![comparison.heading(EN), String::new()];
    for (run, name) in comparison.runs.iter().zip(names) {
        let is_file = !name.starts_with("--set ") && name != "link";
        let source = if is_file { format!("  {dim}({name}){dim:#}") } else { String::new() };
        lines.push(format!("{bold}{}{bold:#}  {}{source}", run.letter, run.title(EN, false).join(", ")));
    }
    let rows = comparison.rows(EN);
    let text = |cell: &Cell| [Some(&cell.text), cell.note.as_ref()].into_iter().flatten().cloned().collect::<Vec<_>>().join(" ");
    let width = rows.iter().flat_map(|row| &row.cells).map(|cell| text(cell).chars().count()).max().unwrap_or(0) + 2;
    let labels = rows.iter().map(|row| row.label.len()).max().unwrap_or(0);
    let letters: String = comparison.runs.iter().map(|run| format!("{:>width$} ", run.letter)).collect();
    lines.extend([String::new(), format!("{bold}{:labels$}{}{bold:#}", "", letters.trim_end())]);
    for row in &rows {
        let cell = |cell: &Cell| match (cell.is_best, cell.is_bad) {
            (true, _) => format!("{bold}{:>width$}*{bold:#}", text(cell)),
            (_, true) => format!("{0}{1:>width$}{0:#} ", AnsiColor::Red.on_default(), text(cell)),
            _ => format!("{:>width$} ", text(cell)),
        };
        lines.push(format!("{:labels$}{}", row.label, row.cells.iter().map(cell).collect::<String>().trim_end()));
    }
    lines.extend([format!("{dim}* the best of its row{dim:#}"), String::new(), "Against A".to_string()]);
    for (letter, phrases) in comparison.against(EN) {
        lines.push(format!("{bold}{letter}{bold:#}  {}", phrases.into_iter().map(|phrase| phrase.text).collect::<String>()));
    }
    let troubles: Vec<String> = comparison.runs.iter().flat_map(|run| run.troubles(EN, false)).collect();
    lines.extend((!troubles.is_empty()).then(String::new).into_iter().chain(troubles));
    lines.join("\n") + "\n"
}

fn to_json(comparison: &Comparison, names: &[String]) -> serde_json::Value {
    let seconds = |time: Duration| time.as_millis() as f64 / 1_000.0;
    let run = |(run, name): (&Run, &String)| {
        let measured = &run.measured;

        let amounts = |[cpu, memory]: [i64; 2]| json!({"cpuMillis": cpu, "memoryBytes": memory});
        json!({
            "name": run.letter,
            "source": name,
            "deployment": run.deployment,
            "differences": if run.lines.is_empty() { Vec::new() } else { run.title(EN, false) },
            "startSeconds": measured.from.millis() as f64 / 1_000.0,
            "completeAfterSeconds": measured.takes().map(seconds),
            "deadlineExceededAfterSeconds": measured.late_at.map(|at| seconds(at.since(measured.from))),
            "stuck": run.stuck.as_ref().map(|stuck| json!({"reason": stuck.code(), "message": stuck.describe(EN)})),
            "refused": run.refused,
            "fewestAvailable": run.fewest_available(),
            "noneAvailableSeconds": if run.fewest_available() == 0 { seconds(measured.lowest_for) } else { 0.0 },
            "mostPods": measured.most_pods,
            "mostPodsWithTerminating": measured.most_with_terminating,
            "mostPodsTakingRoom": measured.most_taking_room,
            "peak": amounts(measured.most_requested),
            "extra": amounts(measured.extra()),
            "longestWithoutProgressSeconds": measured.completed_at.map(|_| seconds(measured.longest_without_progress)),
            "failedRequests": measured.failed_requests,
        })
    };
    json!({"runs": comparison.runs.iter().zip(names).map(run).collect::<Vec<_>>()})
}
