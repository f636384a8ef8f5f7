//! Parses lessons. Finds as many mistakes as possible, each with its line.

mod console;
mod question;

use super::head::{parse_head, split_head};
use super::markup::{dropped_html, options, parse_text, plain_text, to_markup};
use super::measure::Measure;
use super::{Block, ConsoleCommand, Demand, Goal, Lesson, Mistake, Section};
use crate::scenario::{ScenarioError, parse_cluster, parse_duration};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag};
use rollscope_api::hint::Hint;
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::time::SimTime;
use rollscope_manifest::slips::has_old_line_ends;
use rollscope_words::key;
use std::ops::Range;

use console::parse_console;
pub(super) use console::remove_empty_end;

/// Parses a lesson. Fails with all mistakes, in the order of their lines.
pub fn parse(text: &str) -> Result<Lesson, Vec<Mistake>> {
    let Parsed { lesson, mut mistakes, .. } = parse_anyway(text);
    if mistakes.is_empty() {
        mistakes.extend(lesson.limit_in_advance());
    }
    if mistakes.is_empty() { Ok(lesson) } else { Err(mistakes) }
}

/// The words that can follow the fence of a block that runs. All other blocks are text.
const BLOCKS: [&str; 7] = ["yaml cluster", "yaml", "console", "predict", "goal", "wrong", "rewind"];

const SUMMARY: &str = "<summary>";

/// A lesson that may have mistakes.
pub(super) struct Parsed {
    pub lesson: Lesson,
    pub mistakes: Vec<Mistake>,
    /// Mistakes that tests report, but that do not keep the lesson from opening.
    pub blemishes: Vec<Mistake>,
    /// Number of sections before the first one with commands that cannot run.
    pub sections_that_run: usize,
}

pub(super) fn parse_anyway(text: &str) -> Parsed {
    // Some editors begin a file with a byte order mark.
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let (head, head_lines) = match split_head(text) {
        Ok(split) => split,
        Err(mistake) => return Parsed { lesson: Lesson::default(), mistakes: vec![mistake], blemishes: Vec::new(), sections_that_run: 0 },
    };
    let body_start = text.split_inclusive('\n').take(head_lines).map(str::len).sum();
    let mut reader = Reader::new(&text[body_start..], head_lines);
    match parse_head(head) {
        Ok(head) => reader.parsed.lesson.head = head,
        Err(error) => reader.fail(line_in_block(1, &error), without_place(error.message)),
    }
    if has_old_line_ends(text) {
        reader.fail(1, key("the lines end with CR alone: save the file with LF or CRLF"));
    }
    reader.read();
    let mut parsed = reader.parsed;
    parsed.note_colour_codes(text);
    parsed.mistakes.sort_by_key(|mistake| mistake.line);
    parsed
}

impl Parsed {
    /// Editors hide colour codes, so any other message about their line would be puzzling.
    fn note_colour_codes(&mut self, text: &str) {
        let Some(line) = text.lines().position(|line| line.contains("\u{1b}[")).map(|index| index + 1) else { return };
        let message = Hint::new("line {} has the colour codes of a terminal: remove them", &[&line]);
        match self.mistakes.iter_mut().find(|mistake| mistake.line == line) {
            Some(mistake) => mistake.message = message,
            None => self.blemishes.push(Mistake { line, message }),
        }
    }
}

fn no_break_space(after: &str) -> Hint {
    Hint::new("the space after {} is a no-break space (U+00A0)", &[&after])
}

/// Returns the line of an error in YAML that follows the line `fence`.
fn line_in_block(fence: usize, error: &ScenarioError) -> usize {
    fence + error.at.line as usize
}

/// Leaves out the line that go-yaml names, because it counts from the start of the block.
pub(super) fn without_place(message: Hint) -> Hint {
    let text = message.to_string();
    let Some((_, rest)) = text.split_once("yaml: ") else { return message };
    let problem = rest.strip_prefix("line ").and_then(|rest| rest.split_once(": ")).map_or(rest, |(_, problem)| problem);
    problem.to_string().into()
}

type Events<'a> = Vec<(Event<'a>, Range<usize>)>;

struct Reader<'a> {
    /// The lesson without its front matter.
    text: &'a str,
    line_starts: Vec<usize>,
    /// Number of lines before `text`.
    lines_before: usize,
    parsed: Parsed,
    /// The measure of a `predict` block whose question is still to come, and the line of the block.
    measure: Option<(usize, Option<Measure>)>,
    /// The line of a `<details>` that is still open. Its blocks are added to the last block.
    details: Option<usize>,
}

impl<'a> Reader<'a> {
    fn new(text: &'a str, lines_before: usize) -> Reader<'a> {
        let line_starts = text.split_inclusive('\n').scan(0, |start, line| Some(std::mem::replace(start, *start + line.len()))).collect();
        let lesson = Lesson { sections: vec![Section { line: lines_before + 1, ..Section::default() }], ..Lesson::default() };
        let parsed = Parsed { lesson, mistakes: Vec::new(), blemishes: Vec::new(), sections_that_run: usize::MAX };
        Reader { text, line_starts, lines_before, parsed, measure: None, details: None }
    }

    fn line(&self, offset: usize) -> usize {
        self.lines_before + self.line_starts.partition_point(|&start| start <= offset).max(1)
    }

    fn fail(&mut self, line: usize, message: impl Into<Hint>) {
        self.parsed.mistakes.push(Mistake { line, message: message.into() });
    }

    /// Reports a mistake that keeps the commands of this section, and so all later ones, from running.
    fn fail_to_run(&mut self, line: usize, message: impl Into<Hint>) {
        self.fail(line, message);
        self.parsed.sections_that_run = self.parsed.sections_that_run.min(self.parsed.lesson.sections.len() - 1);
    }

    fn read(&mut self) {
        for offset in dropped_html(self.text) {
            self.parsed.blemishes.push(Mistake {
                line: self.line(offset),
                message: key("the page drops this HTML or image: use Markdown, and backticks for a <placeholder>").into(),
            });
        }
        let mut events = Parser::new_ext(self.text, options()).into_offset_iter();
        while let Some((event, range)) = events.next() {
            let line = self.line(range.start);
            let Event::Start(tag) = &event else {
                self.push_text([event]);
                continue;
            };
            let (tag, inner) = (tag.clone(), inner_events(&mut events));
            match tag {
                Tag::Heading { level: HeadingLevel::H1, .. } => self.read_title(line, inner),
                Tag::Heading { level: HeadingLevel::H2, .. } => self.start_section(line, inner),
                Tag::HtmlBlock => self.read_html(line, &self.text[range]),
                Tag::List(_) if self.is_question(&inner) => self.read_question(&inner),
                _ => {
                    let is_heading = |line: &str| matches!(tag, Tag::Paragraph) && line.starts_with("##");
                    match self.text[range.clone()].lines().enumerate().find(|(_, line)| is_heading(line)) {
                        Some((index, text)) if text.starts_with("##\u{a0}") => self.fail(line + index, no_break_space("##")),
                        Some((index, _)) => self.fail(line + index, key("a heading needs a space after ##")),
                        None => {}
                    }
                    self.read_text([(event, range)].into_iter().chain(inner));
                }
            }
        }
        self.end_section();
        if self.parsed.lesson.title.is_empty() {
            let first = self.text.lines().position(|line| !line.trim().is_empty()).unwrap_or(0);
            self.fail(self.lines_before + 1 + first, key("the lesson has no title: begin with # and a space"));
        }
    }

    fn section(&mut self) -> &mut Section {
        self.parsed.lesson.sections.last_mut().expect("there is a section from the start on")
    }

    fn push(&mut self, block: Block) {
        let is_in_details = self.details.is_some();
        match self.section().blocks.last_mut() {
            Some(Block::Details { blocks, .. }) if is_in_details => blocks.push(block),
            _ => self.section().blocks.push(block),
        }
    }

    fn push_text<'e>(&mut self, events: impl IntoIterator<Item = Event<'e>>) {
        to_markup(events.into_iter()).into_iter().for_each(|markup| self.push(Block::Text(markup)));
    }

    /// Reads text, and the blocks that run in it. Those in a list or a quotation follow it.
    fn read_text(&mut self, events: impl IntoIterator<Item = (Event<'a>, Range<usize>)>) {
        let (mut text, mut blocks) = (Vec::new(), Vec::new());
        let mut events = events.into_iter();
        while let Some((event, range)) = events.next() {
            match block_that_starts(&event) {
                Some(block) => blocks.push((block, range, inner_events(&mut events))),
                None => text.push(event),
            }
        }
        self.push_text(text);
        blocks.into_iter().for_each(|(block, range, inner)| self.read_block(block, range, &inner));
    }

    fn read_title(&mut self, line: usize, inner: Events<'a>) {
        if self.parsed.lesson.title.is_empty() {
            if self.parsed.lesson.sections.len() > 1 || !self.section().blocks.is_empty() {
                self.fail(line, key("the title comes before everything else"));
            }
            self.parsed.lesson.title = plain_text(&to_markup(inner.into_iter().map(|(event, _)| event)));
        } else {
            self.fail(line, key("a lesson has one title: begin sections with ##"));
            self.start_section(line, inner);
        }
    }

    fn start_section(&mut self, line: usize, inner: Events<'a>) {
        self.end_section();
        let heading = to_markup(inner.into_iter().map(|(event, _)| event));
        if plain_text(&heading).trim().is_empty() {
            self.fail(line, key("this heading is empty"));
        }
        self.parsed.lesson.sections.push(Section { line, heading, blocks: Vec::new() });
    }

    fn end_section(&mut self) {
        if let Some(line) = self.details.take() {
            self.fail(line, key("this <details> is not closed"));
        }
        if let Some((line, _)) = self.measure.take() {
            self.fail(line, key("no options follow this block: want a list with [ ] and [x]"));
        }
    }

    fn read_html(&mut self, line: usize, html: &str) {
        // Has the same length, so that places in it are also places in `html`.
        let lower = html.to_ascii_lowercase();
        if lower.starts_with("<!--") {
            return;
        }
        if lower.contains("<details") {
            if self.details.is_some() {
                self.fail(line, key("<details> cannot be inside another one"));
            } else {
                self.push(Block::Details { summary: Vec::new(), blocks: Vec::new() });
                self.details = Some(line);
            }
        }
        if let (Some(start), Some(Block::Details { summary, .. })) = (lower.find(SUMMARY), self.section().blocks.last_mut()) {
            let start = start + SUMMARY.len();
            let end = lower[start..].find("</summary>").map_or(html.len(), |length| start + length);
            *summary = parse_text(html[start..end].trim());
        }
        if let Some(index) = html.lines().position(|line| line.starts_with("```") || line.starts_with("~~~")) {
            self.fail_to_run(line + index, key("this block needs an empty line before it"));
        }
        if lower.contains("</details>") && self.details.take().is_none() {
            self.fail(line, key("there is no <details> to close"));
        }
    }

    /// Reads one of `BLOCKS`.
    fn read_block(&mut self, block: &str, range: Range<usize>, inner: &Events<'a>) {
        let line = self.line(range.start);
        // Unlike `self.text`, this has no indentation of a list, and no `>` of a quotation.
        let content: String =
            inner.iter().filter_map(|(event, _)| if let Event::Text(text) = event { Some(&**text) } else { None }).collect();
        if !is_closed(&self.text[range], &content) {
            return self.fail_to_run(line, key("this block is not closed"));
        }
        if content.trim().is_empty() {
            return self.fail_to_run(line, key("this block is empty"));
        }
        match block {
            "yaml cluster" => self.read_cluster(line, &content),
            "yaml" => self.push(Block::Manifest { line, manifest: content.as_str().into() }),
            "console" => self.read_console(line, &content).into_iter().for_each(|commands| self.push(Block::Console(commands))),
            "wrong" => self.read_wrong_attempt(line, &content),
            "rewind" => match parse_duration(content.trim()) {
                Some(time) => self.push(Block::Rewind { line, at: SimTime::START + time }),
                None => self.fail(line + 1, Hint::new("want a duration such as 45s or 1m30s, not {}", &[&format!("{:?}", content.trim())])),
            },
            "predict" => self.read_measure(line, &content),
            _ => self.read_goal(line, &content),
        }
    }

    fn read_cluster(&mut self, line: usize, content: &str) {
        let has_run = |section: &Section| section.blocks.iter().any(|block| !matches!(block, Block::Text(_)));
        if self.parsed.lesson.sections.iter().any(has_run) {
            return self.fail_to_run(line, key("the cluster must be described first"));
        }
        if self.parsed.lesson.cluster != ClusterConfig::default() {
            return self.fail_to_run(line, key("the cluster is described twice"));
        }
        match parse_cluster(content) {
            Ok(cluster) => self.parsed.lesson.cluster = cluster,
            Err(error) => self.fail_to_run(line_in_block(line, &error), without_place(error.message)),
        }
    }

    fn read_wrong_attempt(&mut self, line: usize, content: &str) {
        if self.section().goal().is_none() || self.details.is_some() {
            return self.fail(line, key("a wrong attempt comes after a goal, outside <details>"));
        }
        self.read_console(line, content).into_iter().for_each(|commands| self.push(Block::Wrong(commands)));
    }

    /// Returns `None` after a mistake.
    fn read_console(&mut self, line: usize, content: &str) -> Option<Vec<ConsoleCommand>> {
        parse_console(line, content).map_err(|Mistake { line, message }| self.fail_to_run(line, message)).ok()
    }

    fn read_measure(&mut self, line: usize, content: &str) {
        let is_late = self.section().blocks.iter().any(|block| matches!(block, Block::Question(_)));
        if is_late || self.measure.is_some() || self.details.is_some() {
            return self.fail(line, key("a predict block comes between a heading and the options"));
        }
        let mut names = content.lines().map(str::trim).zip(line + 1..).filter(|(name, _)| !name.is_empty());
        let (name, name_line) = names.next().expect("empty blocks are not read");
        let measure = Measure::parse(name);
        self.measure = Some((line, measure.as_ref().ok().copied()));
        if let Err(message) = measure {
            self.fail(name_line, message);
        } else if let Some((_, line)) = names.next() {
            self.fail(line, key("a predict block has only one measure"));
        }
    }

    fn read_goal(&mut self, line: usize, content: &str) {
        if !self.may_ask(line) {
            return;
        }
        let (mut demands, mistakes_before) = (Vec::new(), self.parsed.mistakes.len());
        for (index, text) in content.lines().enumerate().filter(|(_, text)| !text.trim().is_empty()) {
            match Demand::parse(line + 1 + index, text) {
                Ok(demand) => demands.push(demand),
                Err(message) => self.fail(line + 1 + index, message),
            }
        }
        // Without one of its conditions, the goal would be another one.
        if self.parsed.mistakes.len() > mistakes_before {
            demands.clear();
        }
        self.push(Block::Goal(Goal { line, demands }));
    }

    /// Returns whether the section can have a question or a goal. Reports a mistake if not.
    fn may_ask(&mut self, line: usize) -> bool {
        let is_taken = self.section().blocks.iter().any(|block| matches!(block, Block::Question(_) | Block::Goal(_)));
        if self.details.is_some() {
            self.fail(line, key("questions and goals cannot be inside <details>"));
        } else if self.section().heading.is_empty() {
            self.fail(line, key("a question or a goal needs a heading with ##"));
        } else if is_taken {
            self.fail(line, key("each question and each goal needs a heading of its own, with ##"));
        } else {
            return true;
        }
        false
    }
}

/// Returns which of `BLOCKS` an event starts.
fn block_that_starts(event: &Event<'_>) -> Option<&'static str> {
    let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else { return None };
    let words = || info.split_whitespace();
    // Some sites write a title after the name of a language. After `yaml`, another word makes another block.
    BLOCKS.into_iter().find(|block| block.split(' ').eq(words()) || !block.starts_with("yaml") && words().next() == Some(block))
}

/// Takes the events up to the end of the element that has just started.
fn inner_events<'a>(events: &mut impl Iterator<Item = (Event<'a>, Range<usize>)>) -> Events<'a> {
    let mut depth = 1;
    let within = |(event, _): &(Event<'_>, Range<usize>)| {
        depth += match event {
            Event::Start(_) => 1,
            Event::End(_) => -1,
            _ => 0,
        };
        depth > 0
    };
    events.by_ref().take_while(within).collect()
}

/// Returns whether a block ends with its fence. If not, it contains another block or the rest of the text.
fn is_closed(block: &str, content: &str) -> bool {
    let fence = &block[..block.find(|c| c != '`' && c != '~').unwrap_or(block.len())];
    let Some((_, last)) = block.trim_end().rsplit_once('\n') else { return false };
    let rest = last.trim_start_matches([' ', '\t', '>']).strip_prefix(fence);
    rest.is_some_and(|rest| rest.trim_matches(['`', '~']).is_empty()) && !content.lines().any(|line| line.starts_with(fence))
}
