//! Plans as Markdown for a pull request: the verdict and the change in sight, the rest folded, with links that replay the runs.

use super::work::Report;
use super::{EN, title};
use rollscope_plan::Map;
use rollscope_plan::answer::{Ledger, cell_text, gauges, ledgers};

/// `page` is the address before the `#` of links. If it is empty, commands replay the runs instead.
pub(super) fn write(reports: &[Report], page: &str) -> String {
    let fitting = reports.iter().filter(|report| report.survey.fits(Map::WRITTEN)).count();
    let count = match reports.len() {
        0 => "This shard has no Deployment.".to_string(),
        1 => String::new(),
        all => format!("{fitting} of {all} Deployments fit as written."),
    };
    let blocks = ["## Rollout plan".to_string(), count].into_iter().chain(reports.iter().flat_map(|report| blocks(report, page)));
    blocks.filter(|block| !block.is_empty()).collect::<Vec<_>>().join("\n\n") + "\n"
}

fn blocks(report: &Report, page: &str) -> Vec<String> {
    let (survey, plan, advice) = (&report.survey, &report.survey.plan, &report.advice);
    let mark = if survey.fits(Map::WRITTEN) { "✅" } else { "❌" };
    let mut blocks =
        vec![format!("### {mark} `{}`", title(&plan.key)), format!("**{}** ({})", escaped(&report.headline), report.as_written())];
    blocks.extend(report.diagnosis.iter().flat_map(|diagnosis| &diagnosis.scheduler_message).map(|message| fenced("text", message)));
    blocks.extend(plan.warnings.iter().map(|warning| format!("> {}", escaped(warning))));
    if plan.replicas == 0 {
        return blocks;
    }
    if let Some(gauges) = gauges(survey, Map::WRITTEN, EN) {
        let rows = gauges.map(|gauge| {
            let verdict = if gauge.is_bad { format!("**{}**", gauge.verdict) } else { gauge.verdict };
            vec![format!("{} {}", gauge.value, gauge.label), verdict, gauge.detail]
        });
        blocks.push(table(&["As written", "Limit", "Details"], ":--", rows.into_iter()));
    }
    blocks.push([&advice.title].into_iter().chain(&advice.details).map(|sentence| escaped(sentence)).collect::<Vec<_>>().join(" "));
    let lines: Vec<String> = advice.lines.iter().map(|line| format!("{} {}", line.change.sign(), line.text)).collect();
    blocks.extend((!lines.is_empty()).then(|| fenced("diff", &lines.join("\n"))));
    for remedy in report.remedies() {
        blocks.push(format!("Completes in a copy: {}", escaped(&remedy.label)));
        blocks.extend(remedy.command.iter().map(|command| fenced("sh", command)));
    }
    let replays = replays(report);
    let links: Vec<String> = replays.iter().map(|(name, link)| format!("[{name}]({page}#{link})")).collect();
    blocks.extend((!page.is_empty()).then(|| format!("Replay: {}", links.join(" · "))));
    blocks.push("<details><summary>All strategies, sums, failures and assumptions</summary>".to_string());
    blocks.extend(map(report));
    blocks.extend(ledgers(survey, Map::WRITTEN, EN).into_iter().flat_map(ledger));
    blocks.extend(list("What if", report.what_ifs.iter().map(|what_if| format!("{}: {}", what_if.title, what_if.text))));
    blocks.extend(list("Assumed", plan.assumptions.iter().cloned()));
    let commands: Vec<String> = replays.iter().map(|(name, link)| format!("# {name}\nrollscope run '#{link}'")).collect();
    blocks.extend(page.is_empty().then(|| format!("**Replay**\n\n{}", fenced("sh", &commands.join("\n")))));
    blocks.push("</details>".to_string());
    blocks
}

/// Returns the name and the fragment of each link.
fn replays(report: &Report) -> Vec<(String, &String)> {
    let name = |strategy: usize| match strategy {
        Map::WRITTEN => "as written".to_string(),
        _ => report.survey.plan.map.strategies[strategy].name(EN),
    };
    let strategies = report.links.iter().enumerate().filter_map(|(strategy, link)| Some((name(strategy), link.as_ref()?)));
    strategies.chain(report.what_ifs.iter().map(|what_if| (what_if.failure.code().replace('-', " "), &what_if.link))).collect()
}

fn map(report: &Report) -> Vec<String> {
    let (survey, fastest) = (&report.survey, report.survey.fastest());
    let cell = |strategy: Option<usize>| {
        let Some(strategy) = strategy else { return "–".to_string() };
        let mark = if fastest == Some(strategy) {
            "**"
        } else if survey.fits(strategy) {
            ""
        } else {
            "~~"
        };
        format!("{mark}{}{mark}{}", cell_text(survey, strategy, EN), if strategy == Map::WRITTEN { " (as written)" } else { "" })
    };
    let columns = survey.plan.map.unavailables.iter().map(|bound| bound.text.as_str());
    let head: Vec<&str> = ["maxSurge ↓ maxUnavailable →"].into_iter().chain(columns).collect();
    let rows = report.map_rows().map(|(surge, cells)| [surge.to_string()].into_iter().chain(cells.into_iter().map(cell)).collect());
    let caption = format!("{}. Bold: the fastest that fits. Struck out: breaks a limit.", report.map_title());
    if head.len() > 1 { vec![caption, table(&head, "--:", rows)] } else { Vec::new() }
}

fn ledger(Ledger { title, rows, note }: Ledger) -> Vec<String> {
    let rows = rows.into_iter().map(|row| vec![row.label.to_string(), row.sum, row.result]);
    [table(&[&title, "", ""], ":--", rows)].into_iter().chain(note).collect()
}

fn table(head: &[&str], alignment: &str, rows: impl Iterator<Item = Vec<String>>) -> String {
    let lines = [head.join(" | "), vec![alignment; head.len()].join(" | ")].into_iter().chain(rows.map(|row| row.join(" | ")));
    lines.map(|line| format!("| {line} |")).collect::<Vec<_>>().join("\n")
}

fn list(title: &str, items: impl Iterator<Item = String>) -> Option<String> {
    let items: String = items.map(|item| format!("\n- {}", escaped(&item))).collect();
    (!items.is_empty()).then(|| format!("**{title}**\n{items}"))
}

/// The fence is longer than any run of backticks in the text.
fn fenced(language: &str, text: &str) -> String {
    let fence = "`".repeat(text.split(|c| c != '`').map(str::len).max().unwrap_or(0).max(2) + 1);
    format!("{fence}{language}\n{text}\n{fence}")
}

/// Keeps names from a manifest from becoming markup or mentions.
fn escaped(text: &str) -> String {
    let escape = |c: char| match c {
        '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '|' | '~' | '&' | '#' => format!("\\{c}"),
        '@' => "@<!-- -->".to_string(),
        '\n' | '\r' => " ".to_string(),
        _ => c.to_string(),
    };
    text.chars().map(escape).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_from_a_manifest_stays_text() {
        assert_eq!(escaped("<b>[a](b)\n@team"), r"\<b\>\[a\](b) @<!-- -->team");
        assert_eq!(fenced("sh", "a ``` b"), "````sh\na ``` b\n````");
    }
}
