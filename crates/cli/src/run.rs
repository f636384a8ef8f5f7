//! `rollscope run`: runs a scenario or a manifest and prints an account for users or a trace for programs.

use crate::input::read;
use crate::limits::fail_at;
use crate::verdict::verdicts;
use anstyle::{AnsiColor, Style};
use indicatif::{ProgressBar, ProgressStyle};
use rollscope_api::release::{Fact, Release};
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::time::SimTime;
use rollscope_playground::assumptions::left_out;
use rollscope_playground::limits::LimitMet;
use rollscope_playground::scenario::{AccountLine, Scenario, account, trace_and_simulation};
use rollscope_words::Language;
use std::io::{IsTerminal, Write};
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// Runs that take longer show a progress bar.
const PROGRESS_BAR_DELAY: Duration = Duration::from_secs(1);

/// A manifest with a rollout that does not complete gives exit code 1.
pub(crate) fn run(source: &str, as_trace: bool, release: Option<Release>) -> Result<ExitCode, String> {
    let (scenario, rolled_out) = read(Path::new(source))?.experiment_in(release)?;
    fail_at(source, scenario.limit_in_advance())?;
    let (verdicts, are_complete) = rolled_out.map_or((String::new(), true), |experiment| verdicts(experiment.branch()));
    let mut out = anstream::stdout().lock();
    let written = if as_trace {
        let (trace, simulation) = trace_and_simulation(&scenario);
        out.write_all(trace.as_bytes()).map(|()| (simulation.limit(), simulation.cluster))
    } else {
        print_account(&scenario, &mut out).and_then(|end| out.write_all(verdicts.as_bytes()).map(|()| end))
    };
    match written {
        Ok((limit, cluster)) => fail_at(source, limit).map(|()| warn_of_left_out(&scenario, &cluster))?,
        // Ignore a closed pipe, so that `rollscope run … | head` succeeds.
        Err(error) if error.kind() == std::io::ErrorKind::BrokenPipe => {}
        Err(error) => return Err(format!("cannot write: {error}")),
    }
    Ok(if are_complete { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn warn_of_left_out(scenario: &Scenario, cluster: &Cluster) {
    for metadata in cluster.store().list(Resource::Deployments).map(Object::metadata) {
        if let Some(sentence) = left_out(cluster, &scenario.steps, &metadata.key(), Language::En) {
            anstream::eprintln!("deployment/{}: {sentence}", metadata.name);
        }
    }
}

/// Returns the limit that the scenario has met, and the cluster at the end.
fn print_account(scenario: &Scenario, out: &mut impl Write) -> std::io::Result<(Option<LimitMet>, Cluster)> {
    let started = Instant::now();
    let mut bar: Option<ProgressBar> = None;
    let mut account = account(scenario);
    writeln!(out, "{}", scenario.about)?;
    match scenario.config.release {
        release if release == Release::default() => {}
        release if release.has(Fact::ControllersAreStandIns) => {
            writeln!(out, "Release: {release}. {}", Fact::ControllersAreStandIns.sentence())?
        }
        release => writeln!(out, "Release: {release}.")?,
    }
    while let Some(lines) = account.next_second() {
        for (at, line) in lines {
            let at = SimTime::START + at.since(scenario.config.start());
            match &bar {
                Some(bar) => bar.suspend(|| print_line(out, at, &line))?,
                None => print_line(out, at, &line)?,
            }
        }
        if bar.is_none() && started.elapsed() > PROGRESS_BAR_DELAY && std::io::stderr().is_terminal() {
            bar = Some(
                ProgressBar::new(1_000).with_style(ProgressStyle::with_template("{wide_bar} {percent} %").expect("the template is valid")),
            );
        }
        if let Some(bar) = &bar {
            bar.set_position((account.progress() * 1_000.0) as u64);
        }
    }
    if let Some(bar) = bar {
        bar.finish_and_clear();
    }
    out.flush().map(|()| (account.limit(), account.cluster().clone()))
}

fn print_line(out: &mut impl Write, at: SimTime, line: &AccountLine) -> std::io::Result<()> {
    let bold = Style::new().bold();
    let dim = Style::new().dimmed();
    let red = AnsiColor::Red.on_default();
    let green = AnsiColor::Green.on_default();
    write!(out, "{dim}{:>8}{dim:#}  ", clock(at))?;
    match line {
        AccountLine::Command(text) => writeln!(out, "{bold}$ {text}{bold:#}"),
        AccountLine::Output(text, false) => writeln!(out, "  {text}"),
        AccountLine::Output(text, true) => writeln!(out, "  {red}{text}{red:#}"),
        AccountLine::Hint(text) => writeln!(out, "  {dim}hint:{dim:#} {text}"),
        AccountLine::Event(kind, object, reason, message) if kind == "Warning" => {
            writeln!(out, "{red}{reason}{red:#} {object}: {message}")
        }
        AccountLine::Event(_, object, reason, message) => writeln!(out, "{dim}{reason}{dim:#} {object}: {message}"),
        AccountLine::Counts(text) => writeln!(out, "{green}{text}{green:#}"),
    }
}

/// Formats a time as `1:53`, or with milliseconds as `0:12.005`.
fn clock(at: SimTime) -> String {
    let (minutes, seconds, milliseconds) = (at.seconds() / 60, at.seconds() % 60, at.millis() % 1_000);
    if milliseconds == 0 { format!("{minutes}:{seconds:02}") } else { format!("{minutes}:{seconds:02}.{milliseconds:03}") }
}
