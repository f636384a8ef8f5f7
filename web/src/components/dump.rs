//! The dialog for a dump of a real cluster: how to get one, the progress, and the answer for each Deployment.

mod verdict;

use super::experiments::file_button;
use super::icon::icon;
use crate::app::{Action, Answer, DisplayAction, DumpAction, DumpView};
use crate::browser::dom::input_value;
use crate::browser::files::OpenedFile;
use crate::browser::storage::Refusal;
use crate::words::{t, tf};
use rollscope_api::time::Time;
use rollscope_explain::State;
use rollscope_playground::dump::COMMAND;
use std::rc::Rc;
use verdict::Entry;
use yew::prelude::*;

pub(crate) const DUMP_ID: &str = "dump";
pub(crate) const DUMP_TITLE_ID: &str = "dump-title";
pub(crate) const DUMP_FIELD_ID: &str = "dump-field";
/// So many answers are unfolded at first.
const UNFOLDED: usize = 1;

/// The last command that was copied, and whether that worked.
type Copied = Option<(String, bool)>;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DumpDialogProps {
    pub view: DumpView,
    pub copied: Copied,
    /// Why the experiment is not saved.
    pub refusal: Option<Refusal>,
    pub act: Callback<Action>,
}

/// Draws the dialog. `App` opens and closes it.
#[component]
pub(crate) fn DumpDialog(props: &DumpDialogProps) -> Html {
    let act = &props.act;
    let body = match &props.view {
        DumpView::Closed => None,
        DumpView::Asking(problems) => Some(request(problems, props)),
        DumpView::Working(progress) => Some(html! {
            <div class="working">
                <p role="status">{ t("Reading the dump, and trying what happens next …") }</p>
                <progress max="1" value={progress.to_string()} aria-label={t("Progress")}></progress>
            </div>
        }),
        DumpView::Answered(answer) => Some(answers(answer, props)),
    };
    let close = if matches!(props.view, DumpView::Working(_)) { t("Cancel") } else { t("Close") };
    let copied =
        props.copied.as_ref().map(|(_, is_copied)| if *is_copied { t("Copied") } else { t("The browser does not let this page copy.") });
    html! {
        <dialog class="dump" id={DUMP_ID} aria-labelledby={DUMP_TITLE_ID} oncancel={act.reform(|_: Event| Action::Display(DisplayAction::Escape))}>
            if let Some(body) = body {
                <div class="head">
                    <h2 id={DUMP_TITLE_ID} tabindex="-1">{ t("Explain my stuck rollout") }</h2>
                    <span class="spacer"></span>
                    <button type="button" class="btn quiet" onclick={act.reform(|_: MouseEvent| Action::Display(DisplayAction::Escape))}>{ close }</button>
                </div>
                <div class="dump-body">{ body }</div>
                <p class="sr" role="status">{ copied.unwrap_or_default() }</p>
            }
        </dialog>
    }
}

fn on_click(act: &Callback<Action>, action: DumpAction) -> Callback<MouseEvent> {
    act.reform(move |_: MouseEvent| Action::Dump(action.clone()))
}

fn request(problems: &[String], DumpDialogProps { copied, act, .. }: &DumpDialogProps) -> Html {
    // A paste arrives through `files::listen`. This is for text that is dragged in, or inserted by a phone's keyboard.
    let insert = act.reform(|event: InputEvent| Action::Dump(DumpAction::Open(vec![OpenedFile::pasted(input_value(&event))])));
    html! {
        <>
            <p class="lead">{ t("See why a rollout is stuck and what happens next, and try a fix before you run it.") }</p>
            <h3>{ t("1. Run this") }</h3>
            { command(COMMAND, copied, act) }
            <p class="note">{ t("It only reads. Add -n and your namespace. If you may not list nodes, leave them out.") }</p>
            <h3><label for={DUMP_FIELD_ID}>{ t("2. Paste its output") }</label></h3>
            <textarea id={DUMP_FIELD_ID} rows="4" value="" placeholder={t("Paste here, or drop files anywhere.")} spellcheck="false" autocapitalize="off" oninput={insert} />
            if !problems.is_empty() {
                <div class="problems" role="alert">{ lines(problems) }</div>
            }
            <div class="buttons">
                { file_button(act) }
                <button type="button" class="btn" onclick={on_click(act, DumpAction::OpenExample)}>{ t("Try an example") }</button>
            </div>
            <p class="secrets">{ icon("ok") }{ " " }<b>{ t("Nothing leaves this browser.") }</b>{ t(" ") }{ t("Rollscope contacts no cluster and no server.") }</p>
        </>
    }
}

/// Lists the first lines, and counts the others.
fn lines(lines: &[String]) -> Html {
    const MOST: usize = 8;
    html! {
        <ul>
            { for lines.iter().take(MOST).map(|line| html! { <li>{ line }</li> }) }
            if lines.len() > MOST {
                <li>{ tf("… and {} more", &[&(lines.len() - MOST)]) }</li>
            }
        </ul>
    }
}

/// Draws a command with a button that copies it.
fn command(line: &str, copied: &Copied, act: &Callback<Action>) -> Html {
    let state = copied.as_ref().filter(|(text, _)| text == line).map(|(_, is_copied)| *is_copied);
    html! {
        <div class="command">
            <code>{ line }</code>
            <button type="button" class="btn" onclick={on_click(act, DumpAction::Copy(line.to_string()))}>
                { t(if state == Some(true) { "Copied" } else { "Copy" }) }<span class="sr">{ " " }{ line }</span>
            </button>
            if state == Some(false) {
                <p class="bad">{ t("The browser does not let this page copy.") }</p>
            }
        </div>
    }
}

/// `2026-03-02 10:15:00 UTC`
pub(crate) fn dump_time(time: Time) -> String {
    time.to_string().replace('T', " ").replace('Z', " UTC")
}

fn answers(answer: &Rc<Answer>, DumpDialogProps { copied, refusal, act, .. }: &DumpDialogProps) -> Html {
    let complete = answer.verdicts.iter().filter(|verdict| verdict.state == State::Complete).count();
    let lead = match answer.verdicts.len() {
        1 => String::new(),
        count if count == complete => tf("All {} Deployments are complete.", &[&count]),
        count => tf("Not complete: {} of {} Deployments.", &[&(count - complete), &count]),
    };
    let entry = |index: usize| html! { <Entry answer={answer.clone()} {index} is_unfolded={index < UNFOLDED} copied={copied.clone()} act={act.clone()} /> };
    html! {
        <>
            <p class="lead"><b>{ lead }</b>{ t(" ") }<span class="note">{ tf("As of {}, the latest time in the dump.", &[&dump_time(answer.snapshot.now)]) }</span></p>
            if !answer.unread.is_empty() {
                <div class="problems"><p><b>{ t("Parts of the text cannot be read. The answer uses the rest, so it may be wrong.") }</b></p>{ lines(&answer.unread) }</div>
            }
            if *refusal == Some(Refusal::Full) {
                <p class="problems">{ t("This dump does not fit into the browser's storage. It is gone when you close the page, unless you choose Export everything.") }</p>
            }
            <ul class="verdicts">{ for (0..answer.verdicts.len()).map(entry) }</ul>
            <div class="buttons"><button type="button" class="btn" onclick={on_click(act, DumpAction::Ask)}>{ t("Explain another dump") }</button></div>
        </>
    }
}
