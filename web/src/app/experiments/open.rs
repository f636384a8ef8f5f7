//! Opens the scenarios of the page, links, and whatever a file or a paste turns out to be.

use super::export::is_export;
use super::restore::Source;
use super::scenario_error;
use crate::app::lesson::open::is_lesson;
use crate::app::limits::read_link;
use crate::app::{App, Notice};
use crate::browser::address;
use crate::browser::files::OpenedFile;
use crate::components::PLAY_ID;
use crate::words::{language, t, tf};
use rollscope_playground::branch::Branch;
use rollscope_playground::experiment::{Experiment, Restoring};
use rollscope_playground::gallery::Example;
use rollscope_playground::link::{Link, decode_comparison};
use rollscope_playground::reader::{self, Content, Text, recognise};
use rollscope_playground::scenario::{FirstView, Scenario};
use rollscope_playground::view::{SimTime, clock};
use std::time::Duration;
use yew::prelude::*;

/// A scenario from a file or a link, without its steps.
pub(super) struct OpenedScenario {
    name: String,
    about: String,
    example: Option<&'static Example>,
    view: FirstView,
    is_from_link: bool,
}

/// Converts the name in a scenario file to words.
fn name_from_file(name: &str) -> String {
    if name.contains(' ') {
        // A link holds the name as the user has written it.
        return name.to_string();
    }
    let words = name.replace('-', " ");
    let mut letters = words.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}

/// A scenario begins when its Deployment runs, a few seconds before something happens to it.
fn before_second_change(branch: &Branch) -> SimTime {
    const LEAD: Duration = Duration::from_secs(5);
    let second = branch.inputs().iter().filter(|input| input.command.changes()).nth(1);
    second.map_or(SimTime::START, |input| SimTime::from_millis(input.at.millis().saturating_sub(LEAD.as_millis() as u64)))
}

impl App {
    pub(super) fn start_example(&mut self, example: &'static Example) {
        let mut experiment = Experiment::from_scenario(example.scenario());
        let start = before_second_change(experiment.branch());
        experiment.branch_mut().seek(start);
        self.begin(experiment, String::new(), String::new(), Some(example));
        self.after_drawing.focus = Some(PLAY_ID);
    }

    /// Opens all manifests. Without one, opens the first file.
    pub(in crate::app) fn open_files(&mut self, ctx: &Context<App>, files: Vec<OpenedFile>) {
        self.lesson.is_list_open = false;
        if let [OpenedFile { text: Ok(Text { text, .. }), .. }] = &files[..]
            && is_export(text)
        {
            return self.import_everything(text);
        }
        self.experiments.is_open = false;
        let contents: Vec<Content> = files.iter().filter_map(|file| Some(recognise(&file.name, &file.text.as_ref().ok()?.text))).collect();
        let is_other = |content: &Content| matches!(content, Content::Scenario | Content::Lesson | Content::Link(_));
        let is_asked_for = self.dump.is_open() && !contents.iter().any(is_other);
        if is_asked_for || contents.contains(&Content::Dump) || contents == [Content::Printout] {
            return self.open_dumps(ctx, files);
        }
        self.dump.close();
        let (mut manifests, mut others) = (Vec::new(), Vec::new());
        for OpenedFile { name, text } in files {
            match text {
                Ok(text) if recognise(&name, &text.text) == Content::Manifest => manifests.push((name, text)),
                text => others.push(OpenedFile { name, text }),
            }
        }
        let skipped = |files: &[OpenedFile]| files.iter().map(|file| file.name.clone()).collect::<Vec<_>>();
        if !manifests.is_empty() {
            return self.open_manifests(manifests, &skipped(&others));
        }
        if others.len() > 1 {
            self.show_status(tf("Not opened: {}.", &[&language().list(&skipped(&others[1..]))]));
        }
        let Some(OpenedFile { name, text }) = others.into_iter().next() else { return };
        let is_scenario = text.as_ref().is_ok_and(|text| recognise(&name, &text.text) == Content::Scenario);
        if let Err(reason) = text.map_err(|reason| language().translate(&reason)).and_then(|text| self.open_text(ctx, &name, text)) {
            self.messages.notice = Some(Notice::NotOpened { name, reason, is_scenario });
        }
    }

    /// Opens a text that is no manifest. Fails with the reason for the user.
    fn open_text(&mut self, ctx: &Context<App>, name: &str, Text { text, damaged_line }: Text) -> Result<(), String> {
        match (recognise(name, &text), damaged_line) {
            (Content::Unknown | Content::Manifest | Content::Dump | Content::Printout, _) => {
                return Err(t("it is not a manifest, scenario, lesson or link").to_string());
            }
            (_, Some(line)) => return Err(tf("line {} is not UTF-8: save the file with this encoding", &[&line])),
            (Content::Address, _) => return Err(t("Rollscope fetches nothing: download the file yourself, then drop it here").to_string()),
            (Content::Link(fragment), _) => self.follow_fragment(ctx, fragment),
            (Content::Lesson, _) => self.open_lesson(ctx, String::new(), Some(text)),
            (Content::Scenario, _) => self.open_scenario(ctx, reader::scenario(&text).map_err(|error| scenario_error(&error))?, false),
        }
        Ok(())
    }

    /// Opens the link that has come into the address, or says what is wrong with it.
    pub(in crate::app) fn follow_address(&mut self, ctx: &Context<App>) {
        if let Some(fragment) = address::fragment() {
            self.close_planner();
            self.follow_fragment(ctx, fragment);
        }
    }

    fn follow_fragment(&mut self, ctx: &Context<App>, fragment: String) {
        if is_lesson(&fragment) {
            self.follow_lesson(ctx, &fragment);
            return;
        }
        match read_link(&fragment) {
            Ok(link) => self.open_link(ctx, link, fragment),
            Err(notice) => self.messages.notice = Some(notice),
        }
    }

    pub(super) fn open_link(&mut self, ctx: &Context<App>, link: Link, fragment: String) {
        self.compare.linked = decode_comparison(&fragment).and_then(Result::ok);
        match link {
            Link::Example(example) => self.start_example(example),
            Link::Scenario(scenario) => self.open_scenario(ctx, *scenario, true),
        }
        self.experiments.storage.set_link(fragment);
    }

    pub(in crate::app) fn open_scenario(&mut self, ctx: &Context<App>, scenario: Scenario, is_from_link: bool) {
        if let Some(met) = (!is_from_link).then(|| scenario.limit_in_advance()).flatten() {
            (self.experiments.is_open, self.messages.notice) = (false, Some(Notice::TooLarge(met)));
            return;
        }
        if self.cancel_restoring() {
            self.experiments.storage.begin_new();
        }
        let example = Example::of(&scenario);
        let (name, about) = if example.is_some() { Default::default() } else { (name_from_file(&scenario.name), scenario.about.clone()) };
        let opened = OpenedScenario { name, about, example, view: scenario.view.clone(), is_from_link };
        self.replay(ctx, Restoring::open(scenario), Source::Opened(opened));
    }

    pub(super) fn show_opened(&mut self, ctx: &Context<App>, experiment: Experiment, opened: OpenedScenario) {
        let time = clock(experiment.branch().now());
        self.begin(experiment, opened.name, opened.about, opened.example);
        let stage = &mut self.display.stage;
        (stage.grouping, stage.deployment, self.display.details) = (opened.view.grouping, opened.view.deployment, opened.view.object);
        if opened.is_from_link {
            let state = &mut self.experiments;
            (state.is_from_link, state.is_touched, state.shows_watch_list) = (true, false, false);
            self.messages.notice = Some(Notice::FromLink(time));
        }
        self.show_linked_comparison(opened.is_from_link);
        if self.engine.branch().inputs().is_empty() {
            self.show_answer(ctx);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_files_become_words() {
        assert_eq!(name_from_file("frontend-25-replicas"), "Frontend 25 replicas");
        assert_eq!(name_from_file("my well-known name"), "my well-known name");
    }
}
