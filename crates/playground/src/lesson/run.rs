//! Runs lessons as tests: compares what commands print, and checks the answers to predictions, the goals, their solutions and
//! wrong attempts.

use super::measurements::{Measurements, Start};
use super::parse::{Parsed, parse_anyway, remove_empty_end, without_place};
use super::session::Session;
use super::{Action, Block, ConsoleCommand, Course, Goal, Mistake, Question, Section};
use crate::branch::Branch;
use crate::command::Command;
use crate::format::clock;
use crate::limits::LimitMet;
use crate::manifest::Manifest;
use crate::simulation::Done;
use rollscope_api::hint::Hint;
use rollscope_api::yaml::parse_documents;
use rollscope_cluster::injection::Injection;
use rollscope_manifest::lint::{LintOptions, Severity, find_problems_in};
use rollscope_words::{Language, key};

/// The result of running a lesson. All lists are in the order of lines.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    pub mistakes: Vec<Mistake>,
    /// For each command that prints something else, the first line that differs.
    pub differences: Vec<Mistake>,
    /// The lesson with the output that its commands really print.
    pub text: String,
}

/// Runs a lesson, or those that stand in a course. `exists` returns whether there is a lesson with a name.
pub fn run(text: &str, exists: &dyn Fn(&str) -> bool) -> Outcome {
    let Some(Course { entries, mut mistakes, .. }) = Course::parse(text, Language::En) else { return run_lesson(text, exists) };
    for mut entry in entries {
        if entry.file().is_some_and(|name| !exists(name)) {
            entry.miss();
        }
        mistakes.append(&mut entry.mistakes);
    }
    let mut differences = Vec::new();
    let updated = Course::change_lessons(text, &mut |before, lesson| {
        let outcome = run_lesson(lesson, exists);
        let in_course = |mistake: Mistake| Mistake { line: before + mistake.line, ..mistake };
        mistakes.extend(outcome.mistakes.into_iter().map(in_course).filter(|mistake| !mistakes.contains(mistake)).collect::<Vec<_>>());
        differences.extend(outcome.differences.into_iter().map(in_course));
        outcome.text
    });
    mistakes.sort_by_key(|mistake| mistake.line);
    Outcome { mistakes, differences, text: updated.unwrap_or_default() }
}

fn run_lesson(text: &str, exists: &dyn Fn(&str) -> bool) -> Outcome {
    let Parsed { lesson, mut mistakes, blemishes, mut sections_that_run } = parse_anyway(text);
    let is_new = |blemish: &Mistake| {
        mistakes.is_empty() || sections_that_run == usize::MAX && mistakes.iter().all(|other| other.line != blemish.line)
    };
    mistakes.extend(blemishes.into_iter().filter(is_new).collect::<Vec<_>>());
    if let Some(mistake) = lesson.limit_in_advance() {
        mistakes.push(mistake);
        sections_that_run = 0;
    }
    let missing = lesson.head.needs.iter().filter(|need| !exists(&need.name));
    mistakes.extend(missing.map(|need| Mistake { line: need.line, message: Hint::new("there is no other lesson {}", &[&need.name]) }));
    let mut runner = Runner { session: Session::new(lesson.cluster.clone()), mistakes, outputs: Vec::new() };
    let _stopped = lesson.sections.iter().take(sections_that_run).try_for_each(|section| runner.run_section(section));
    let Runner { mut mistakes, outputs, .. } = runner;
    mistakes.sort_by_key(|mistake| mistake.line);
    Outcome { mistakes, differences: outputs.iter().filter_map(Output::first_difference).collect(), text: with_outputs(text, &outputs) }
}

/// The actual output of a command in a lesson.
struct Output<'l> {
    command: &'l ConsoleCommand,
    lines: Vec<String>,
}

impl Output<'_> {
    fn first_difference(&self) -> Option<Mistake> {
        let expected = &self.command.output;
        let index = (0..expected.len().max(self.lines.len())).find(|&index| expected.get(index) != self.lines.get(index))?;
        let message = match self.lines.get(index) {
            Some(line) if index < expected.len() => Hint::new("the command prints this instead: {}", &[line]),
            Some(line) => Hint::new("the command also prints this: {}", &[line]),
            None => key("the command does not print this line").into(),
        };
        Some(Mistake { line: self.command.line + 1 + index, message })
    }
}

/// Replaces the output of the commands in a lesson.
fn with_outputs(text: &str, outputs: &[Output]) -> String {
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let (mut out, mut copied) = (String::new(), 0);
    for Output { command, lines: printed } in outputs {
        out.extend(lines[copied..command.line].iter().copied());
        let ending = if out.ends_with("\r\n") { "\r\n" } else { "\n" };
        // In a list or a quotation, each line begins like that of the command.
        let start = lines[..command.line].iter().rev().find_map(|line| before_prompt(line)).unwrap_or_default();
        printed.iter().for_each(|line| out.extend([format!("{start}{line}").trim_end(), ending]));
        copied = command.line + command.output.len();
    }
    out.extend(lines[copied..].iter().copied());
    out
}

/// Returns `None` for a line that only continues a command.
fn before_prompt(line: &str) -> Option<&str> {
    line.split_once("$ ").map(|(start, _)| start).filter(|start| start.chars().all(|c| c == '>' || c.is_whitespace()))
}

struct Runner<'l> {
    session: Session,
    mistakes: Vec<Mistake>,
    outputs: Vec<Output<'l>>,
}

impl<'l> Runner<'l> {
    fn fail(&mut self, line: usize, message: impl Into<Hint>) {
        self.mistakes.push(Mistake { line, message: message.into() });
    }

    /// Returns `None` if the lesson cannot go on after a mistake.
    fn run_section(&mut self, section: &'l Section) -> Option<()> {
        let start = Start::now(self.session.experiment.branch());
        let goal = section.goal();
        let (given, solution) = section.blocks.split_at(section.solution());
        self.run_blocks(given)?;
        if let Some(goal) = goal {
            self.check_that_goal_is_open(goal, start);
            self.check_wrong_attempts(section, goal, start);
        }
        self.run_blocks(solution)?;
        if goal.is_some() || section.question().is_some() {
            let met = self.branch_with_future().limit();
            self.stop_at_limit(section.line, met)?;
        }
        match goal {
            Some(goal) if solution.is_empty() => self.fail(goal.line, key("this goal has no solution: want a console block in <details>")),
            Some(goal) => self.check_solution(goal, start),
            None => {}
        }
        if let Some(question) = section.question() {
            self.check_prediction(question, section.line, start);
        }
        Some(())
    }

    fn run_blocks(&mut self, blocks: &'l [Block]) -> Option<()> {
        blocks.iter().try_for_each(|block| match block {
            Block::Manifest { line, manifest } => self.apply(*line, manifest),
            Block::Console(commands) => commands.iter().try_for_each(|command| self.run_command(command)),
            Block::Details { blocks, .. } => self.run_blocks(blocks),
            Block::Rewind { line, at } if *at > self.session.experiment.branch().now() => {
                self.fail(*line + 1, Hint::new("the lesson is only at {} here", &[&clock(self.session.experiment.branch().now())]));
                Some(())
            }
            Block::Text(_) | Block::Question(_) | Block::Goal(_) | Block::Wrong(_) | Block::Rewind { .. } => Some(()),
        })
    }

    fn apply(&mut self, line: usize, manifest: &Manifest) -> Option<()> {
        for document in parse_documents(manifest.text()) {
            match document {
                Ok(document) => document.duplicates.iter().for_each(|duplicate| {
                    self.fail(line + duplicate.position.line as usize, Hint::new("key {} twice", &[&format!("{:?}", duplicate.key)]))
                }),
                Err(error) => {
                    self.fail(line + error.begins_at.line as usize, without_place(error.message.into()));
                    return None;
                }
            }
        }
        let Err(error) = self.session.apply(manifest) else { return self.stop_at_limit(line, self.session.limit()) };
        let findings =
            find_problems_in(self.session.experiment.branch().config().release, manifest.text(), &LintOptions::default()).findings;
        match findings.into_iter().find(|finding| finding.severity == Severity::Error && finding.at.is_known()) {
            Some(finding) => self.fail(line + finding.at.line as usize, finding.message),
            None => self.fail(line, error.lines().next().unwrap_or_default().to_string()),
        }
        None
    }

    fn run_command(&mut self, command: &'l ConsoleCommand) -> Option<()> {
        let mut lines = self.session.run(&command.action);
        self.stop_at_limit(command.line, self.session.limit())?;
        remove_empty_end(&mut lines);
        if let Action::Run(Command::Inject(failure)) = &command.action
            && let Some(message) = self.missing_target(&failure.injection)
        {
            self.fail(command.line, message);
        }
        self.check_that_it_is_modelled(command, &lines);
        self.outputs.push(Output { command, lines });
        Some(())
    }

    fn stop_at_limit(&mut self, line: usize, met: Option<LimitMet>) -> Option<()> {
        let Some(met) = met else { return Some(()) };
        self.fail(line, met.message());
        None
    }

    fn check_that_it_is_modelled(&mut self, command: &ConsoleCommand, output: &[String]) {
        let says_so =
            |line: &&String| line.contains("is not modelled here") || line.starts_with("error:") && line.contains("is not simulated");
        if let Some(line) = output.iter().find(says_so) {
            self.fail(command.line, line.trim_start_matches("error: ").split(';').next().unwrap_or_default().to_string());
        }
    }

    /// Returns a message if a failure that has just been injected concerned nothing.
    fn missing_target(&self, injection: &Injection) -> Option<Hint> {
        let branch = self.session.experiment.branch();
        match (injection, branch.done().last()?.1) {
            (Injection::Node { name, .. }, _) if branch.cluster().store().node(name).is_none() => {
                Some(Hint::new("there is no node {}", &[name]))
            }
            (Injection::Pods { .. }, Done::Injected { pods: 0, refused: 0, .. }) => Some(key("no running Pod matches").into()),
            _ => None,
        }
    }

    /// Returns the branch with its future.
    fn branch_with_future(&mut self) -> &Branch {
        self.session.look_ahead();
        self.session.experiment.branch()
    }

    fn check_that_goal_is_open(&mut self, goal: &Goal, start: Start) {
        for (line, error) in goal.errors_in(self.session.experiment.branch()) {
            self.fail(line, error);
        }
        if goal.is_reached(self.branch_with_future(), start) {
            let message = match goal.only_sets_bounds() {
                false => key("this goal is reached even if nobody does anything"),
                true => key("this goal is reached even if nobody does anything: add a line such as image = web:3"),
            };
            self.fail(goal.line, message);
        }
    }

    fn check_wrong_attempts(&mut self, section: &Section, goal: &Goal, start: Start) {
        for block in &section.blocks {
            let Block::Wrong(commands) = block else { continue };
            let mut attempt = self.session.clone();
            for command in commands {
                self.check_that_it_is_modelled(command, &attempt.run(&command.action));
            }
            attempt.look_ahead();
            if let Some(first) = commands.first().filter(|_| goal.is_reached(attempt.experiment.branch(), start)) {
                self.fail(first.line, key("this wrong attempt reaches the goal"));
            }
        }
    }

    fn check_solution(&mut self, goal: &Goal, start: Start) {
        let verdicts = goal.judge(self.branch_with_future(), start);
        for (demand, verdict) in goal.demands.iter().zip(verdicts).filter(|(_, verdict)| !verdict.holds) {
            self.fail(demand.line, Hint::new("the solution does not reach this: {} is {}", &[&demand.name, &verdict.found]));
        }
    }

    fn check_prediction(&mut self, question: &Question, heading: usize, start: Start) {
        let mut right = question.options.iter().filter(|option| option.is_right);
        let (Some(measure), Some(option), None) = (question.measure, right.next(), right.next()) else { return };
        let Some(measurements) = Measurements::of_rollout(self.branch_with_future(), start) else {
            return self.fail(heading, key("this section changes nothing, so there is nothing to predict"));
        };
        let answer = measurements.value(measure);
        if let Some(value) = option.value.filter(|&value| value != answer) {
            self.fail(option.line, Hint::new("{} is {}, not {}", &[&measure.name(), &answer, &value]));
        }
    }
}
