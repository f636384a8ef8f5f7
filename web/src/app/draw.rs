//! Which component draws what: the page from its groups' states and from what the engine has computed.

use super::{Action, App, ExperimentsAction, NextStep, OpenPanels, Panel, Phase};
use crate::browser::dom;
use crate::browser::room::STAGE_ID;
use crate::components::{
    Compare, DetailPanel, DumpDialog, Experiments, Failures, FirstMoves, Help, LessonPanel, LessonText, Lessons, Manifest, NoticeBar,
    PanelNames, Planner, Records, Share, Stage, Staggered, Terminal, Time, Timeline, TopBar, Visit, Why, apply_label,
};
use crate::engine::page::Selection;
use crate::engine::page::forecast::Outlook;
use crate::words::{language, t};
use yew::prelude::*;

impl App {
    /// Returns the inputs from which the engine computes the page.
    pub(super) fn selection(&self) -> Selection {
        Selection {
            deployment: self.display.stage.deployment.clone(),
            details: self.display.details.clone(),
            failures: self.failures.choices.clone(),
            records: self.records.choices.clone(),
            unfolded: self.time.unfolded.clone(),
            first_entry: self.terminal.first_entry,
            open_edit: self.manifest.edit.as_ref().map(|edit| edit.entry()),
            draft: self.manifest.parsed(),
            can_apply: self.manifest.can_apply() && !self.time.is_playing(),
            is_playing: self.time.is_playing(),
            hides_cause: self.lesson.hides_cause(),
            language: language(),
        }
    }

    pub(super) fn draw(&self) -> Html {
        let act = &self.act;
        if self.lesson.is_first_load {
            return html! { <main class="shell-message"><h1>{ "Rollscope" }</h1><p role="status">{ t("Loading the lesson …") }</p></main> };
        }
        if let Some(progress) = self.experiments.progress() {
            return restoring(progress, act);
        }
        let (page, settings, layout, lesson) = (&self.page, &self.display.settings, self.layout(), self.lesson.view());
        let shown = self.shown_panels();
        let visit = self.visit(&shown);
        let (line, notice) = self.messages.shown(!layout.has_one_panel);
        let writing = self.lesson.writing.as_ref();
        let hides_cause = self.lesson.hides_cause();
        let has_names = !self.lesson.hides_run() && writing.is_none() && !self.compare.is_open();
        // The address keeps its link.
        let skip = Callback::from(|event: MouseEvent| {
            event.prevent_default();
            dom::focus(STAGE_ID);
        });
        // Another language replaces every element, so that none keeps an old text.
        let tag = language().tag();
        html! {
            <>
                <a class="sr skip" href="#stage" onclick={skip}>{ t("Skip to the stage") }</a>
                <p class="sr" role="status" aria-live="polite">{ &self.messages.live_text }</p>
                <div class={self.layout_classes(&shown, visit)} key={tag}>
                    <TopBar name={self.experiments.shown_name()} status={line.filter(|_| lesson.is_none_or(|lesson| lesson.has_goal()))} settings={settings.clone()}
                        lesson={lesson.map(|lesson| lesson.title.clone())} panels={(!layout.is_phone && has_names).then(|| shown.clone())} {hides_cause} act={act.clone()} />
                    <NoticeBar {notice} refusal={self.store.refusal()} is_lesson={lesson.is_some()} watched={self.experiments.watched().filter(|_| !self.compare.is_open())}
                        dumped_at={self.engine.branch().config().snapshot.as_ref().map(|snapshot| snapshot.now)} act={act.clone()} />
                    if let Some(lesson) = lesson {
                        <LessonPanel view={lesson.clone()} run={self.lesson.run.view.clone()} is_presenting={settings.is_projector} act={act.clone()} />
                    }
                    if let Some(writing) = writing {
                        <LessonText writing={writing.clone()} act={act.clone()} />
                    }
                    { self.draw_stage(&shown, visit) }
                    if layout.is_phone && has_names {
                        <PanelNames visible={shown.clone()} {hides_cause} act={act.clone()} />
                    }
                    { self.draw_right_column(&shown, visit) }
                    if !self.lesson.hides_run() && !self.compare.is_open() {
                        { self.draw_time(&shown, visit) }
                    }
                    { self.draw_left_column(&shown) }
                    if shown.has(Panel::Kubectl) && !self.compare.is_open() {
                        <Terminal entries={page.entries.clone()} line={self.terminal.line.clone()} unfinished={self.terminal.unfinished.clone()} refusal={self.terminal.refusal.clone()}
                            list={self.terminal.completing.list().cloned()}
                            tab_completes={self.tab_completes.clone()} is_playing={self.time.is_playing()} act={act.clone()} />
                    }
                </div>
                <Planner key="planner" is_open={self.planner.is_open} question={self.planner.question.clone()} answer={self.planner.answer().clone()}
                    is_busy={self.planner.is_busy()} look={self.planner.look.clone()} act={act.clone()} />
                <Help key={format!("help-{tag}")} settings={settings.clone()} act={act.clone()} />
                <Experiments key={format!("experiments-{tag}")} experiment={self.experiment_view()} is_open={self.experiments.is_open} act={act.clone()} />
                <Lessons key={format!("lessons-{tag}")} progress={self.lesson.progress.clone()} drafts={self.lesson.drafts.clone()} course={self.course.clone()}
                    is_open={self.lesson.is_list_open} act={act.clone()} />
                <DumpDialog key={format!("dump-{tag}")} view={self.dump.view.clone()} copied={self.dump.copied.clone()} refusal={self.store.refusal()} act={act.clone()} />
                <Share key={format!("share-{tag}")} link={self.share.link.clone()} is_code_large={self.share.is_code_large}
                    embed={self.share.shows_embed.then_some(self.share.embed)} copied={self.share.copied} act={act.clone()} />
            </>
        }
    }

    /// Where there is room for only one panel, the details take its place.
    pub(super) fn shown_panels(&self) -> OpenPanels {
        let layout = self.layout();
        if layout.has_one_panel && self.page.details.is_some() { OpenPanels::default() } else { self.panels().shown(layout) }
    }

    /// Tells the style sheet which parts there are. With `:has()`, the browser would check again after every change anywhere in the page.
    fn layout_classes(&self, shown: &OpenPanels, visit: Visit) -> Classes {
        let has_details = self.page.details.is_some();
        let classes = [
            ("app", true),
            ("is-comparing", self.compare.is_open()),
            ("has-lesson", self.lesson.view().is_some()),
            ("hides-run", visit.hides_run),
            ("hides-cause", self.lesson.hides_cause()),
            ("has-text", self.lesson.writing.is_some()),
            ("has-chart", self.has_chart(shown)),
            ("has-output", !self.page.entries.is_empty() || !self.terminal.unfinished.is_empty() || self.terminal.refusal.is_some()),
            ("has-details", has_details),
            ("has-left", shown.has(Panel::Manifest) || shown.has(Panel::Failures)),
            ("has-right", has_details || shown.has(Panel::Why) || shown.has(Panel::Events) || self.has_first_moves(shown, visit)),
            ("has-terminal", shown.has(Panel::Kubectl)),
        ];
        classes.into_iter().filter_map(|(class, applies)| applies.then_some(class)).collect()
    }

    /// In a lesson, the chart has the place of the panels. It would show the set-up of an incident, and its future.
    fn has_chart(&self, shown: &OpenPanels) -> bool {
        let is_free = shown.last().is_none() && self.page.details.is_none();
        !self.lesson.is_open() || is_free && !self.lesson.hides_run() && !self.lesson.hides_cause()
    }

    fn has_first_moves(&self, shown: &OpenPanels, visit: Visit) -> bool {
        let is_free = !shown.has(Panel::Why) && !shown.has(Panel::Events);
        visit.is_untouched && is_free && (!self.layout().has_one_panel || shown.last().is_none())
    }

    /// Whoever opens a panel other than Why has understood what the page is for.
    fn visit(&self, shown: &OpenPanels) -> Visit {
        let has_tools = Panel::ALL.into_iter().any(|panel| panel != Panel::Why && shown.has(panel));
        let is_first = self.experiments.is_first_visit && !has_tools;
        Visit {
            is_first,
            // Without a Deployment, the stage has no heading for it.
            has_play: is_first && !self.display.layout.is_phone && !self.page.snapshot.deployments.is_empty(),
            is_untouched: self.experiments.is_first_visit && !self.experiments.is_touched,
            is_lesson: self.lesson.is_open(),
            hides_run: self.lesson.hides_run(),
        }
    }

    /// Phones have Apply beside Play, where it is always in sight.
    fn is_apply_below(&self, shown: &OpenPanels) -> bool {
        self.display.layout.is_phone && self.manifest.edit.is_none() && self.next_step(shown) == NextStep::Apply
    }

    /// Draws the stage, or a comparison in its place.
    fn draw_stage(&self, shown: &OpenPanels, visit: Visit) -> Html {
        let (page, act) = (&self.page, &self.act);
        if let Some(view) = self.compare.view() {
            return html! { <Compare {view} act={act.clone()} /> };
        }
        html! {
            <Stage snapshot={page.snapshot.clone()} choices={self.display.stage.clone()} aimed={page.failures.aimed_pods.clone()}
                is_fast={self.time.is_fast()} has_commands_ahead={page.clock.has_commands_ahead} preview={page.preview.clone()}
                fixes={page.fixes.clone()} is_manifest_open={shown.has(Panel::Manifest)} progress={page.progress} next_step={self.next_step(shown)} {visit}
                is_playing={self.time.is_playing()} act={act.clone()} />
        }
    }

    /// Draws the panels that explain.
    fn draw_right_column(&self, shown: &OpenPanels, visit: Visit) -> Html {
        let (page, act, is_fast) = (&self.page, &self.act, self.time.is_fast());
        html! {
            <div class="column right">
                if let Some(detail) = &page.details {
                    <DetailPanel detail={detail.clone()} act={act.clone()} />
                }
                if self.has_first_moves(shown, visit) {
                    <FirstMoves act={act.clone()} />
                }
                if shown.has(Panel::Why) {
                    <Staggered {is_fast} delay_frames=3>
                        <Why snapshot={page.snapshot.clone()} action={page.explained.map_or(0, |action| action.number)}
                            deployment={page.deployment} progress={page.progress} upcoming={page.upcoming.clone()} fixes={page.fixes.clone()}
                            failed_requests={page.failed_requests.clone()} act={act.clone()} />
                    </Staggered>
                }
                if shown.has(Panel::Events) {
                    <Staggered {is_fast} delay_frames=5><Records view={page.records.clone()} {is_fast} act={act.clone()} /></Staggered>
                }
            </div>
        }
    }

    fn draw_time(&self, shown: &OpenPanels, visit: Visit) -> Html {
        let (page, act) = (&self.page, &self.act);
        let apply = self.is_apply_below(shown).then(|| apply_label(&page.missing_namespaces));
        // The forecast would tell the verdict before the run.
        let outlook = if self.lesson.run.view.phase == Phase::Over { page.outlook.clone() } else { Outlook::NoDeployment };
        html! {
            <div class="foot">
                <Time snapshot={page.snapshot.clone()} deployment={page.deployment} status={self.messages.status.clone()} clock={page.clock} timeline={page.timeline.clone()}
                    is_empty={page.timeline.marks.is_empty()} branches={page.branches.clone()} outlook={outlook.clone()} basis={page.basis.clone()}
                    is_playing={self.time.is_playing()} speed={self.time.speed} next_step={self.next_step(shown)} {apply} {visit} act={act.clone()} />
                if self.has_chart(shown) {
                    <Timeline view={page.timeline.clone()} clock={page.clock} has_controllers={shown.has(Panel::Events)}
                        explained_second={page.explained.map(|action| action.second)} {outlook} basis={page.basis.clone()}
                        bet={self.lesson.view().and_then(|lesson| lesson.bet_line.clone())} act={act.clone()} />
                }
            </div>
        }
    }

    /// Draws the panels that change something. The manifest is only hidden, because its editor keeps the user's changes for undo.
    fn draw_left_column(&self, shown: &OpenPanels) -> Html {
        let (page, manifest, act) = (&self.page, &self.manifest, &self.act);
        html! {
            <div class="column left">
                <div class="place" hidden={!shown.has(Panel::Manifest)}>
                    <Manifest text={manifest.text().to_string()} edit={manifest.edit.as_ref().map(|edit| edit.view())}
                        is_applied={page.is_draft_applied && manifest.is_parsed()} has_changed_since={page.has_changed_since_applied} outdated={page.outdated.clone()}
                        has_editor={manifest.editor.is_loaded} problems={manifest.findings.problems.clone()}
                        notes={manifest.findings.notes.clone()} missing_namespaces={page.missing_namespaces.clone()}
                        slip={manifest.findings.slip.clone()} is_live={manifest.findings.is_live}
                        old={manifest.findings.old.clone()} conversion={manifest.conversion.clone()} is_lesson={self.lesson.is_open()}
                        has_apply={!self.is_apply_below(shown)} outcome={page.apply_outcome.clone().filter(|_| manifest.can_apply() && !self.lesson.hides_run())} act={act.clone()} />
                </div>
                if shown.has(Panel::Failures) {
                    <Failures view={page.failures.clone()} act={act.clone()} />
                }
            </div>
        }
    }
}

/// Takes the place of the page while a large experiment is being restored.
fn restoring(progress: f64, act: &Callback<Action>) -> Html {
    let start_over = act.reform(|_: MouseEvent| Action::Experiments(ExperimentsAction::New));
    html! {
        <main class="shell-message">
            <h1>{ "Rollscope" }</h1>
            <p role="status">{ t("Restoring the experiment …") }</p>
            <p><progress max="1" value={progress.to_string()} aria-label={t("Restoring the experiment …")}></progress></p>
            <p><button type="button" class="btn" onclick={start_over}>{ t("Start a new experiment instead") }</button></p>
        </main>
    }
}
