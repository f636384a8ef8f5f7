//! Lays out the answer of `rollscope explain` for people. Sentences are wrapped; commands never are, so that they can be copied.

use anstyle::{AnsiColor, Style};
use rollscope_explain::{Aftermath, Analysis, Blocked, Changes, State, Verdict, plain};
use rollscope_playground::dump::COMMAND;

const WIDTH: usize = 110;
const PLAIN: Style = Style::new();
const BOLD: Style = Style::new().bold();
const DIM: Style = Style::new().dimmed();
const TO_COPY: Style = AnsiColor::Cyan.on_default();

#[derive(Default)]
struct Page(String);

pub(super) fn report(analysis: &Analysis, verdicts: &[Verdict], then: Option<&Aftermath>) -> String {
    let mut page = Page::default();
    let (complete, others): (Vec<&Verdict>, Vec<&Verdict>) = verdicts.iter().partition(|verdict| verdict.state == State::Complete);
    for verdict in &others {
        page.headline(verdict);
        page.read(verdict);
        page.simulated(verdict);
        page.basis(verdict);
        page.0.push('\n');
    }
    complete.iter().for_each(|verdict| page.headline(verdict));
    if verdicts.is_empty() {
        page.line(0, PLAIN, "No Deployment could be read. If the dump has none, take it again with -n NAMESPACE or -A:");
        page.line(2, TO_COPY, COMMAND);
    }
    if !complete.is_empty() && (then.is_some() || !others.is_empty()) {
        page.0.push('\n');
    }
    then.into_iter().for_each(|then| page.aftermath(then));
    if !others.is_empty() || then.is_some() {
        page.line(0, DIM, &format!("As of {}. Times are in UTC.", analysis.snapshot().now));
    }
    page.0
}

impl Page {
    fn headline(&mut self, Verdict { namespace, name, state, summary, .. }: &Verdict) {
        let colour = match state {
            State::Stuck => AnsiColor::Red,
            State::Degraded | State::Paused => AnsiColor::Yellow,
            State::Progressing => AnsiColor::Blue,
            State::Complete => AnsiColor::Green,
        };
        let (colour, state) = (colour.on_default().bold(), state.name());
        self.0 += &format!("{BOLD}{namespace}/{name}{BOLD:#} is {colour}{state}{colour:#}. {summary}\n");
    }

    fn read(&mut self, verdict: &Verdict) {
        self.heading("Cause", "read from the dump");
        for cause in &verdict.causes {
            self.wrapped(4, "", &cause.sentence);
            cause.evidence.iter().for_each(|evidence| self.wrapped(6, "> ", &format!("{}: {}", evidence.object, evidence.text)));
        }
        verdict.changes.iter().for_each(|changes| self.changes(changes));
        verdict.blocked.iter().for_each(|blocked| self.blocked(blocked));
    }

    fn changes(&mut self, changes: &Changes) {
        self.heading(&changes.title, "read from the dump");
        for field in &changes.fields {
            let [old, new] = [&field.old, &field.new].map(|value| value.as_deref().unwrap_or("(none)"));
            self.wrapped(4, "", &format!("{}: {old} → {new}", field.path));
        }
    }

    fn blocked(&mut self, Blocked { sentence, calculation }: &Blocked) {
        self.heading("Why the controller waits", "by its rules");
        self.wrapped(4, "", sentence);
        let labels = calculation.iter().map(|row| row.label.chars().count()).max().unwrap_or(0);
        let results = calculation.iter().map(|row| row.result.chars().count()).max().unwrap_or(0);
        for row in calculation {
            self.line(6, if row.total { BOLD } else { PLAIN }, &format!("{:<labels$}  {:>results$}  {}", row.label, row.result, row.sum));
        }
    }

    fn simulated(&mut self, verdict: &Verdict) {
        if !verdict.next.is_empty() {
            self.heading("What happens next", "simulated");
        }
        let width = verdict.next.iter().map(|next| next.when.chars().count()).max().unwrap_or(0);
        for next in &verdict.next {
            self.wrapped(4, &if next.when.is_empty() { String::new() } else { format!("{:<width$}  ", next.when) }, &next.sentence);
        }
        if let Some(first) = verdict.fixes.first() {
            self.heading(if first.completes { "What helps" } else { "What does not help" }, "tried in a copy");
        }
        for (number, fix) in (1..).zip(&verdict.fixes) {
            self.wrapped(4, &format!("{number}. "), &format!("{}. {}", fix.label, fix.outcome));
            self.line(7, TO_COPY, &fix.command);
        }
    }

    fn basis(&mut self, verdict: &Verdict) {
        if !verdict.assumed.is_empty() {
            self.heading("Assumed", "for the simulation");
        }
        verdict.assumed.iter().for_each(|sentence| self.wrapped(4, "- ", sentence));
        if !verdict.gaps.is_empty() {
            self.heading("Not in the dump", "");
        }
        for gap in &verdict.gaps {
            self.wrapped(4, "- ", &gap.sentence);
            self.line(6, TO_COPY, &gap.command);
        }
    }

    fn aftermath(&mut self, Aftermath { command, exit, output, deployments }: &Aftermath) {
        self.0 += &format!("{BOLD}Tried in a copy:{BOLD:#} {TO_COPY}{}{TO_COPY:#}\n", plain(command));
        output.iter().for_each(|line| self.line(2, PLAIN, &format!("> {line}")));
        match exit {
            Some(0) => {}
            Some(code) => self.line(2, PLAIN, &format!("The command fails with exit code {code}.")),
            None => self.line(2, PLAIN, "The command is still waiting an hour later."),
        }
        let affected: Vec<_> = deployments.iter().filter(|effect| !effect.outcome.is_empty()).collect();
        affected.iter().for_each(|effect| self.wrapped(2, "", &format!("{}/{}: {}", effect.namespace, effect.name, effect.outcome)));
        if affected.is_empty() {
            self.line(2, PLAIN, "Every Deployment stays complete.");
        }
        self.0.push('\n');
    }

    fn heading(&mut self, title: &str, source: &str) {
        let source = if source.is_empty() { String::new() } else { format!(" {DIM}({source}){DIM:#}") };
        self.0 += &format!("\n  {BOLD}{title}{BOLD:#}{source}\n");
    }

    fn line(&mut self, indent: usize, style: Style, text: &str) {
        self.0 += &format!("{:indent$}{style}{}{style:#}\n", "", text.trim_end());
    }

    /// Later lines begin below the end of `mark`.
    fn wrapped(&mut self, indent: usize, mark: &str, text: &str) {
        let hanging = indent + mark.chars().count();
        let (mut line, mut column) = (format!("{:indent$}{mark}", ""), hanging);
        for word in text.split(' ') {
            let length = word.chars().count();
            if column > hanging && column + length > WIDTH {
                self.line(0, PLAIN, &std::mem::replace(&mut line, " ".repeat(hanging)));
                column = hanging;
            }
            line.extend([word, " "]);
            column += length + 1;
        }
        self.line(0, PLAIN, &line);
    }
}
