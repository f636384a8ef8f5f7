//! One run of a command line: what it has printed so far, and whether it is still running.

use super::given::split_given;
use super::plan::{Input, Plan, Stage, plan};
use super::program::{Effects, Printed, Program, Refusal, World};
use super::sequence::Sequence;
use super::syntax::{Script, Sink, When};
use crate::manifest::Manifest;
use rollscope_api::hint::Hint;
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::{Files, Line, Process, RefusedEvictions};
use std::rc::Rc;

/// The exit status after Ctrl-C.
const INTERRUPTED: i32 = 130;

/// A command line that runs or has ended.
#[derive(Clone, Debug, Default)]
pub struct Job {
    /// The command line as the user typed it.
    pub line: String,
    pub started: SimTime,
    /// Standard output. Of `watch`, only the last screen.
    pub out: Vec<Line>,
    pub err: Vec<Line>,
    /// The number of lines that were ever printed.
    pub printed: usize,
    /// The exit status. `None` while the line runs.
    pub exit: Option<i32>,
    /// `None` while the line runs.
    pub ended: Option<SimTime>,
    /// Advice after an error, or a note of Rollscope. A real terminal does not show it.
    pub hint: Option<Hint>,
    /// The manifests that were applied or created from files and here-documents.
    pub applied: Vec<Rc<Manifest>>,
    running: Option<(Sequence, Files)>,
    /// The beginning of a line on standard output.
    unfinished: String,
}

impl Job {
    /// Runs a line until it ends or has to wait. `files` are those that earlier lines have written, and `status` is
    /// the exit status of the last one.
    pub(crate) fn start(cluster: &mut Cluster, files: &mut Files, status: Option<i32>, line: &str) -> Job {
        let (given, typed) = split_given(line);
        let mut job = Job { line: typed.to_string(), started: cluster.now(), hint: given.note, ..Job::default() };
        let script = Script::parse(typed).map_err(|error| Refusal::from(error.into_hint()));
        match script.and_then(|script| Ok((Sequence::after(status, plan(&script, typed)?)?, script.oddity))) {
            Ok((sequence, oddity)) => {
                job.hint = oddity.or(job.hint);
                job.running = Some((sequence, given.files));
                job.poll(cluster, files, &[]);
            }
            Err(refusal) => {
                job.print(Printed { text: format!("error: {}\n", refusal.reason), is_error: true }, job.started);
                job.end(job.started, refusal.exit);
            }
        }
        job
    }

    /// Continues a kubectl command that was started without the shell.
    pub(crate) fn adopt(cluster: &mut Cluster, process: Process) -> Job {
        let mut job = Job { line: process.line.clone(), started: process.started, ..Job::default() };
        let stage = Stage {
            program: Program::Running(Box::new(process), 0),
            input: Input::Pipe,
            output: Sink::Output,
            errors: Sink::Errors,
            echoes_status: false,
        };
        job.running = Some((Sequence::new(Plan::from([(When::Always, vec![stage])])), Files::default()));
        job.poll(cluster, &mut Files::default(), &[]);
        job
    }

    /// Continues after changes to the cluster (in order), or at the time that `next_due` returned.
    pub(crate) fn poll(&mut self, cluster: &mut Cluster, files: &mut Files, changes: &[Change]) {
        let Some((sequence, given)) = &mut self.running else { return };
        let (now, mut effects) = (cluster.now(), Effects::default());
        let exit = sequence.poll(&mut World { cluster, changes, files, given, effects: &mut effects });
        if effects.clears_screen {
            (self.out, self.err, self.hint) = Default::default();
        }
        effects.printed.into_iter().for_each(|printed| self.print(printed, now));
        self.hint = effects.hint.or_else(|| effects.applied.iter().find_map(|manifest| manifest.note(cluster))).or(self.hint.take());
        self.applied.extend(effects.applied.into_iter().map(Rc::new));
        if let Some(exit) = exit {
            self.end(now, exit);
        } else if effects.clears_screen {
            self.end_line(now);
        }
    }

    /// Returns all lines in the order in which they were printed, and whether each is on standard error.
    pub fn lines(&self) -> Vec<(&Line, bool)> {
        self.lines_from(0)
    }

    /// Like `lines`, but only those since `printed` had this value.
    pub fn lines_from(&self, printed: usize) -> Vec<(&Line, bool)> {
        lines_from(&self.out, &self.err, printed)
    }

    /// Returns when to poll the line even if nothing changes in the cluster.
    pub(crate) fn next_due(&self) -> Option<SimTime> {
        self.running.as_ref().and_then(|(sequence, _)| sequence.next_due())
    }

    /// Returns whether the line must be polled when it is due, before the cluster does anything at that time.
    pub(crate) fn goes_first(&self) -> bool {
        self.processes().any(Process::goes_first)
    }

    /// Returns the evictions that a running `kubectl drain` will try again, if there are any.
    pub fn refused_evictions(&self) -> Option<RefusedEvictions> {
        self.processes().find_map(Process::refused_evictions)
    }

    fn processes(&self) -> impl Iterator<Item = &Process> {
        self.running.iter().flat_map(|(sequence, _)| sequence.processes())
    }

    /// Ends the whole line, as Ctrl-C does.
    pub(crate) fn interrupt(&mut self, now: SimTime) {
        if self.running.is_some() {
            self.end(now, INTERRUPTED);
        }
    }

    fn end(&mut self, now: SimTime, exit: i32) {
        self.end_line(now);
        (self.exit, self.ended, self.running) = (Some(exit), Some(now), None);
    }

    fn end_line(&mut self, now: SimTime) {
        if !self.unfinished.is_empty() {
            self.print(Printed { text: "\n".to_string(), is_error: false }, now);
        }
    }

    /// Splits output into lines. On standard output, the rest after the last line break waits for more.
    fn print(&mut self, printed: Printed, at: SimTime) {
        for part in printed.text.split_inclusive('\n') {
            let (lines, text) = match part.strip_suffix('\n') {
                text if printed.is_error => (&mut self.err, text.unwrap_or(part).to_string()),
                Some(text) => (&mut self.out, std::mem::take(&mut self.unfinished) + text),
                None => return self.unfinished.push_str(part),
            };
            lines.push(Line { at, text, number: self.printed });
            self.printed += 1;
        }
    }
}

/// Merges the lines of both outputs whose number is at least `first`.
pub(super) fn lines_from<'a>(out: &'a [Line], err: &'a [Line], first: usize) -> Vec<(&'a Line, bool)> {
    let new = |lines: &'a [Line], is_error: bool| {
        lines[lines.partition_point(|line| line.number < first)..].iter().map(move |line| (line, is_error))
    };
    let mut lines: Vec<_> = new(out, false).chain(new(err, true)).collect();
    lines.sort_by_key(|(line, _)| line.number);
    lines
}
