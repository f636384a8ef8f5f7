//! Dumps of real clusters: the dialog that asks for one, reads it, and explains its Deployments. Both take place in slices, frame by frame.

use super::{App, Message};
use crate::browser::files::{self, OpenedFile};
use crate::browser::frames::{Frames, time_limit};
use crate::components::{DUMP_FIELD_ID, DUMP_TITLE_ID, PLAY_ID};
use crate::words::{language, t, tf};
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::snapshot::Snapshot;
use rollscope_explain::{Analysis, Verdict, sort};
use rollscope_playground::command::Command;
use rollscope_playground::dump::{self, Dump, Reading, Unread};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::scenario::{Scenario, pack_dump};
use rollscope_words::Language;
use std::collections::VecDeque;
use std::rc::Rc;
use yew::prelude::*;

/// How long the work may take in each frame, in milliseconds.
const SLICE_MS: f64 = 25.0;
/// The share of the progress bar that reading takes.
const READING_SHARE: f64 = 0.6;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum DumpAction {
    /// Opens the dialog, and asks for a dump.
    Ask,
    Open(Vec<OpenedFile>),
    OpenExample,
    /// Reads the text in the editor as a dump.
    OpenDraft,
    /// Opens the dialog with the answer about this experiment's dump.
    ShowAnswer,
    /// Closes the dialog, and shows the Deployment with this key.
    Show(String),
    /// Runs a command in a new branch, at the time of the dump.
    PlayFix {
        deployment: String,
        command: String,
    },
    Copy(String),
    /// The browser has copied this text, or has refused to.
    Copied(String, bool),
}

/// The contents of the dialog.
#[derive(Clone, Default, PartialEq)]
pub(crate) enum DumpView {
    #[default]
    Closed,
    /// Has the reasons why the last text could not be used.
    Asking(Rc<[String]>),
    /// From 0 to 1.
    Working(f64),
    Answered(Rc<Answer>),
}

pub(crate) struct Answer {
    pub snapshot: Rc<Snapshot>,
    language: Language,
    /// Sorted so that the worst comes first.
    pub verdicts: Vec<Verdict>,
    /// The parts of the text that could not be read.
    pub unread: Vec<String>,
}

impl PartialEq for Answer {
    fn eq(&self, other: &Answer) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(Default)]
pub(super) struct DumpState {
    pub(super) view: DumpView,
    /// The last command that was copied, and whether that worked.
    pub(super) copied: Option<(String, bool)>,
    work: Option<(Work, Frames)>,
    answer: Option<Rc<Answer>>,
    /// The dump as it is stored, because packing it takes long.
    packed: Option<(Rc<Snapshot>, Rc<str>)>,
}

enum Work {
    Reading(Files),
    /// The dump is read. Starting a cluster from it takes a frame of its own.
    Starting(Dump, Vec<String>),
    Judging(Analysis, Answer),
}

#[derive(Default)]
struct Files {
    /// The files that are left, with their names.
    left: VecDeque<(String, Reading)>,
    count: usize,
    dump: Dump,
    unread: Vec<String>,
    /// The answer if there turns out to be no Deployment.
    if_empty: String,
}

impl DumpState {
    pub(super) fn is_open(&self) -> bool {
        self.view != DumpView::Closed
    }

    /// Also ends the work.
    pub(super) fn close(&mut self) {
        (self.view, self.work, self.copied) = (DumpView::Closed, None, None);
    }

    pub(super) fn packed(&mut self, snapshot: &Rc<Snapshot>) -> Rc<str> {
        self.packed.take_if(|(packed, _)| !Rc::ptr_eq(packed, snapshot));
        self.packed.get_or_insert_with(|| (snapshot.clone(), pack_dump(snapshot).into())).1.clone()
    }
}

impl Files {
    /// Returns whether all files are read.
    fn read(&mut self, go_on: &mut dyn FnMut() -> bool) -> bool {
        while let Some((name, mut reading)) = self.left.pop_front() {
            while reading.advance() {
                if !go_on() {
                    self.left.push_front((name, reading));
                    return false;
                }
            }
            let mut dump = reading.finish();
            self.unread.extend(dump.unread.drain(..).map(|unread| describe(&name, &unread)));
            self.dump.append(dump);
        }
        true
    }

    fn progress(&self) -> f64 {
        let first = self.left.front().map_or(0.0, |(_, reading)| reading.progress());
        ((self.count - self.left.len()) as f64 + first) / self.count.max(1) as f64
    }
}

/// `pods.yaml, line 120: Pod web-1: …`
fn describe(file: &str, unread: &Unread) -> String {
    let line = if file.is_empty() { tf("Line {}", &[&unread.line]) } else { tf("{}, line {}", &[&file, &unread.line]) };
    let reason = language().translate(&unread.reason);
    tf("{}: {}", &[&line, &unread.object.as_ref().map_or_else(|| reason.clone(), |object| tf("{}: {}", &[object, &reason]))])
}

impl App {
    pub(super) fn act_on_dump(&mut self, ctx: &Context<App>, action: DumpAction) {
        match action {
            DumpAction::Ask => self.ask_for_dump(Vec::new()),
            DumpAction::Open(files) => self.open_dumps(ctx, files),
            DumpAction::OpenExample => self.open_dumps(ctx, vec![OpenedFile::pasted(dump::example())]),
            DumpAction::OpenDraft => self.open_dumps(ctx, vec![OpenedFile::pasted(self.manifest.text().to_string())]),
            DumpAction::ShowAnswer => self.show_answer(ctx),
            DumpAction::Show(deployment) => self.leave_dialog_for(deployment),
            DumpAction::PlayFix { deployment, command } => {
                self.leave_dialog_for(deployment);
                let experiment = self.engine.change();
                let (config, until) = (experiment.branch().config().clone(), experiment.branch().config().start());
                let (name, about, steps, view) = Default::default();
                let branch = experiment.add_branch(Scenario { name, about, config, steps, until, view }, until);
                experiment.switch(branch);
                self.run_line(&command);
                self.play(ctx);
            }
            DumpAction::Copy(text) => {
                let copied = text.clone();
                files::copy(&text, self.act.reform(move |is_copied| super::Action::Dump(DumpAction::Copied(copied.clone(), is_copied))));
            }
            DumpAction::Copied(text, is_copied) => self.dump.copied = Some((text, is_copied)),
        }
    }

    fn ask_for_dump(&mut self, problems: Vec<String>) {
        (self.dump.view, self.dump.work, self.experiments.is_open) = (DumpView::Asking(problems.into()), None, false);
        self.after_drawing.focus = Some(DUMP_FIELD_ID);
    }

    fn leave_dialog_for(&mut self, deployment: String) {
        self.dump.close();
        self.display.stage.deployment = deployment;
        self.after_drawing.focus = Some(PLAY_ID);
    }

    /// Storage does not keep which Deployment was shown. Takes one that the last command names, or else one with missing or old Pods.
    pub(super) fn show_deployment_of_dump(&mut self) {
        let branch = self.engine.branch();
        let Some(snapshot) = &branch.config().snapshot else { return };
        let line =
            branch.inputs().iter().rev().find_map(|input| if let Command::Kubectl(line) = &input.command { Some(line) } else { None });
        let all = || snapshot.workloads.iter().map(|workload| &workload.deployment);
        let named = all().find(|d| line.is_some_and(|line| line.split([' ', '/']).any(|word| d.metadata.name == word)));
        let unfinished = || all().find(|d| d.status.available_replicas.min(d.status.updated_replicas) < d.spec.replicas);
        if let Some(d) = named.or_else(unfinished) {
            self.display.stage.deployment = format!("{}/{}", d.metadata.namespace, d.metadata.name);
        }
    }

    pub(super) fn open_dumps(&mut self, ctx: &Context<App>, opened: Vec<OpenedFile>) {
        let mut files = Files::default();
        for OpenedFile { name, text } in opened {
            match text {
                Ok(text) => {
                    files.if_empty = language().translate(&dump::why_empty(&text.text));
                    files.left.push_back((name, Reading::new(text.text)));
                }
                Err(reason) => files.unread.push(tf("{} cannot be opened: {}.", &[&name, &language().translate(&reason)])),
            }
        }
        files.count = files.left.len();
        self.time.pause();
        self.start_work(ctx, Work::Reading(files));
    }

    pub(super) fn show_answer(&mut self, ctx: &Context<App>) {
        let Some(snapshot) = self.engine.branch().config().snapshot.clone() else { return };
        self.time.pause();
        match self.dump.answer.clone().filter(|answer| Rc::ptr_eq(&answer.snapshot, &snapshot)) {
            Some(answer) if answer.language == language() => self.answer(answer),
            known => self.start_work(ctx, judging(snapshot, known.map(|answer| answer.unread.clone()).unwrap_or_default())),
        }
    }

    fn start_work(&mut self, ctx: &Context<App>, work: Work) {
        let frames = Frames::start(ctx.link().callback(|_| Message::WorkOnDump));
        (self.dump.view, self.dump.work, self.experiments.is_open) = (DumpView::Working(0.0), Some((work, frames)), false);
    }

    pub(super) fn work_on_dump(&mut self) {
        let Some((work, frames)) = self.dump.work.take() else { return };
        let go_on = &mut time_limit(SLICE_MS);
        let (work, progress) = match work {
            Work::Reading(mut files) => match files.read(go_on) {
                false => {
                    let progress = files.progress() * READING_SHARE;
                    (Work::Reading(files), progress)
                }
                true if files.dump.of_kind("Deployment").next().is_none() => {
                    let reason = (!files.if_empty.is_empty()).then(|| tf("Nothing to explain: {}.", &[&files.if_empty]));
                    return self.ask_for_dump(reason.into_iter().chain(files.unread).collect());
                }
                true => (Work::Starting(files.dump, files.unread), READING_SHARE),
            },
            Work::Starting(dump, unread) => {
                let snapshot = Rc::new(dump.into_snapshot());
                let name = match &snapshot.workloads[..] {
                    [only] => only.deployment.metadata.name.to_string(),
                    all => tf("Dump of {} Deployments", &[&all.len()]),
                };
                self.begin_with_dump(Experiment::new(ClusterConfig::of_snapshot(snapshot.clone())), name);
                (judging(snapshot, unread), READING_SHARE)
            }
            Work::Judging(analysis, mut answer) => {
                while answer.verdicts.len() < analysis.count() && go_on() {
                    answer.verdicts.push(analysis.verdict(answer.verdicts.len(), answer.language));
                }
                if answer.verdicts.len() == analysis.count() {
                    sort(&mut answer.verdicts);
                    return self.answer(Rc::new(answer));
                }
                let share = answer.verdicts.len() as f64 / analysis.count() as f64;
                (Work::Judging(analysis, answer), READING_SHARE + (1.0 - READING_SHARE) * share)
            }
        };
        (self.dump.view, self.dump.work) = (DumpView::Working(progress), Some((work, frames)));
    }

    fn answer(&mut self, answer: Rc<Answer>) {
        if let Some(worst) = answer.verdicts.first().filter(|_| self.display.stage.deployment.is_empty()) {
            self.display.stage.deployment = format!("{}/{}", worst.namespace, worst.name);
        }
        (self.dump.view, self.dump.answer) = (DumpView::Answered(answer.clone()), Some(answer));
        self.after_drawing.focus = Some(DUMP_TITLE_ID);
        self.announce_text(t("The explanation is ready.").to_string());
    }
}

fn judging(snapshot: Rc<Snapshot>, unread: Vec<String>) -> Work {
    Work::Judging(Analysis::new(snapshot.clone()), Answer { snapshot, language: language(), verdicts: Vec::new(), unread })
}
