//! Plans as text for a terminal or the log of a CI job. The marks in the map work without colours.

use super::work::Report;
use super::{EN, title};
use anstyle::{AnsiColor, Style};
use rollscope_plan::Map;
use rollscope_plan::answer::{Change, Ledger, cell_text, gauges, ledgers};

const BOLD: Style = Style::new().bold();
const DIM: Style = Style::new().dimmed();
const RED: Style = AnsiColor::Red.on_default();
const GREEN: Style = AnsiColor::Green.on_default();
const PLAIN: Style = Style::new();

pub(super) fn write(reports: &[Report]) -> String {
    if reports.is_empty() {
        return "This shard has no Deployment.\n".to_string();
    }
    let paragraphs = reports.iter().flat_map(paragraphs).chain([summary(reports)]).filter(|lines| !lines.is_empty());
    paragraphs.map(|lines| lines.iter().map(|line| format!("{}\n", line.trim_end())).collect::<String>()).collect::<Vec<_>>().join("\n")
}

fn paint(style: Style, text: &str) -> String {
    format!("{style}{text}{style:#}")
}

fn verdict(report: &Report) -> String {
    paint(if report.survey.fits(Map::WRITTEN) { GREEN } else { RED }, &report.headline)
}

fn paragraphs(report: &Report) -> Vec<Vec<String>> {
    let (survey, plan) = (&report.survey, &report.survey.plan);
    let mut head = vec![format!("{}: {}", paint(BOLD, &title(&plan.key)), report.as_written()), verdict(report)];
    head.extend(report.diagnosis.iter().flat_map(|diagnosis| &diagnosis.scheduler_message).map(|message| format!("  {message}")));
    head.extend(plan.warnings.iter().map(|warning| format!("{} {warning}", paint(BOLD, "Warning:"))));
    if plan.replicas == 0 {
        return vec![head];
    }
    let gauges = gauges(survey, Map::WRITTEN, EN).into_iter().flatten().map(|gauge| {
        let style = if gauge.is_bad { RED } else { PLAIN };
        let (value, verdict) = (paint(style.bold(), &format!("{:>8}", gauge.value)), paint(style, &format!("{:<30}", gauge.verdict)));
        format!("{value}  {:<22} {verdict} {}", gauge.label, paint(DIM, &gauge.detail))
    });
    let what_ifs = report.what_ifs.iter().map(|what_if| format!("{}: {}", what_if.title, what_if.text));
    let lists = [list("What if", what_ifs), list("Assumed", plan.assumptions.iter().cloned())];
    let sums = ledgers(survey, Map::WRITTEN, EN).into_iter().map(ledger);
    [head, gauges.collect(), advice(report), map(report)].into_iter().chain(sums).chain(lists).collect()
}

fn advice(report: &Report) -> Vec<String> {
    let advice = &report.advice;
    let mut lines: Vec<String> = [paint(BOLD, &advice.title)].into_iter().chain(advice.details.clone()).collect();
    for line in &advice.lines {
        let style = match line.change {
            Change::Kept => PLAIN,
            Change::Removed => RED,
            Change::Added => GREEN,
        };
        lines.push(paint(style, &format!("  {} {}", line.change.sign(), line.text)));
    }
    for remedy in report.remedies() {
        lines.push(format!("Completes in a copy: {}", remedy.label));
        lines.extend(remedy.command.iter().map(|command| format!("    {command}")));
    }
    lines
}

fn map(report: &Report) -> Vec<String> {
    let (survey, fastest) = (&report.survey, report.survey.fastest());
    let cell = |strategy: Option<usize>| {
        let Some(strategy) = strategy else { return format!("{:>9}  ", "-") };
        let (text, written) = (cell_text(survey, strategy, EN), if strategy == Map::WRITTEN { ">" } else { "" });
        match survey.fits(strategy) {
            false => paint(DIM, &format!("{:>10} ", format!("{written}({text})"))),
            true if fastest == Some(strategy) => paint(GREEN.bold(), &format!("{:>9}* ", format!("{written}{text}"))),
            true => format!("{:>9}  ", format!("{written}{text}")),
        }
    };
    let rows = report.map_rows().map(|(surge, cells)| format!("{surge:>10}{}", cells.into_iter().map(cell).collect::<String>()));
    let columns: String = survey.plan.map.unavailables.iter().map(|bound| format!("{:>9}  ", bound.text)).collect();
    let head = [format!("{}. > as written, * fastest that fits, (breaks a limit)", report.map_title()), format!("{:18}maxUnavailable", "")];
    if columns.is_empty() { Vec::new() } else { head.into_iter().chain([format!("  maxSurge{columns}")]).chain(rows).collect() }
}

fn ledger(Ledger { title, rows, note }: Ledger) -> Vec<String> {
    let rows = rows.into_iter().map(|row| format!("  {:<34} {:>24} {:>8}", row.label, row.sum, row.result));
    [paint(BOLD, &title)].into_iter().chain(rows).chain(note.map(|note| format!("  {note}"))).collect()
}

fn list(title: &str, items: impl Iterator<Item = String>) -> Vec<String> {
    let items: Vec<String> = items.map(|item| format!("  {item}")).collect();
    if items.is_empty() { items } else { [paint(BOLD, title)].into_iter().chain(items).collect() }
}

/// Repeats the verdicts at the end of a long log.
fn summary(reports: &[Report]) -> Vec<String> {
    let fitting = reports.iter().filter(|report| report.survey.fits(Map::WRITTEN)).count();
    let width = reports.iter().map(|report| title(&report.survey.plan.key).len()).max().unwrap_or(0);
    let lines = reports.iter().map(|report| format!("{:<width$}  {}", title(&report.survey.plan.key), verdict(report)));
    if reports.len() > 1 { list(&format!("{fitting} of {} Deployments fit as written", reports.len()), lines) } else { Vec::new() }
}
