//! The manifest: the editor, or a text field until it is loaded, with problems and Apply.

use super::old_versions;
use crate::app::{Action, CompareAction, DumpAction, EditView, ManifestAction};
use crate::browser::dom::{input_value, is_apply_key};
use crate::browser::editor::Note;
use crate::check::OldVersion;
use crate::engine::page::apply::{ApplyOutcome, NextRollout};
use crate::words::{language, t, tf};
use rollscope_api::hint::Hint;
use rollscope_playground::view::duration;
use std::time::Duration;
use yew::prelude::*;

/// The element of the editor.
pub(crate) const EDITOR_ID: &str = "editor";
/// The text field that is used until the editor is loaded.
pub(crate) const FIELD_ID: &str = "manifest-field";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ManifestProps {
    pub text: String,
    /// The open `kubectl edit`, whose text is shown in place of the draft.
    pub edit: Option<EditView>,
    /// The text is the manifest that was applied last.
    pub is_applied: bool,
    /// Values that kubectl has changed since, and that Apply sets back.
    pub outdated: Vec<String>,
    /// kubectl has changed something since then.
    pub has_changed_since: bool,
    /// False until the editor is loaded.
    pub has_editor: bool,
    pub problems: Vec<Note>,
    pub notes: Vec<Note>,
    /// Namespaces that Apply creates first.
    pub missing_namespaces: Vec<String>,
    /// The manifest was read from a cluster, with the fields that the API server sets.
    pub is_live: bool,
    /// Names what copying has done to the text, if that can be repaired.
    pub slip: Option<String>,
    pub old: Option<OldVersion>,
    /// The differences in behaviour since the text was converted to apps/v1.
    pub conversion: Option<Vec<(String, Hint)>>,
    pub is_lesson: bool,
    /// The effect of applying the text, once it is known.
    pub outcome: Option<ApplyOutcome>,
    /// False on phones while Apply is beside Play.
    pub has_apply: bool,
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn Manifest(props: &ManifestProps) -> Html {
    let edit = props.act.reform(|event: InputEvent| Action::Manifest(ManifestAction::Edit(input_value(&event))));
    let act = props.act.clone();
    let keys = Callback::from(move |event: KeyboardEvent| {
        if is_apply_key(&event) {
            event.prevent_default();
            act.emit(Action::Manifest(ManifestAction::Apply));
        }
    });
    html! {
        <section class="panel manifest" aria-label={t("Manifest")}>
            { props.edit.as_ref().map_or_else(|| head(props), |edit| edit_bar(edit, props)) }
            if let Some(slip) = &props.slip {
                { offer(tf("Copying may have changed this text: {}.", &[slip]), t("Repair"), ManifestAction::Repair, &props.act) }
            } else if let Some(old) = &props.old {
                { old_versions::offers(old, props.is_lesson, &props.act) }
            } else if let Some(changes) = props.conversion.as_ref().filter(|_| props.edit.is_none()) {
                { old_versions::changes(changes, &props.act) }
            } else if props.is_live {
                { offer(t("This comes from a live cluster: it has fields that the server sets. Its status is ignored.").into(), t("Strip"), ManifestAction::Strip, &props.act) }
                <p class="explain-offer">
                    <button type="button" class="btn quiet" aria-haspopup="dialog" onclick={props.act.reform(|_: MouseEvent| Action::Dump(DumpAction::OpenDraft))}>{ t("Explain its rollout instead") }</button>
                </p>
            }
            <div class="body">
                <textarea id={FIELD_ID} aria-label={t("Manifest")} placeholder={t("Paste or write YAML. It stays in this browser.")} spellcheck="false" autocapitalize="off" hidden={props.has_editor}
                    value={props.text.clone()} oninput={edit} onkeydown={keys} />
                <div class="editor" id={EDITOR_ID} hidden={!props.has_editor}></div>
            </div>
            // It is drawn above the text, but follows it for the keyboard.
            if props.edit.is_none() && props.has_apply {
                { apply_button(props) }
            }
            if props.edit.is_none() && props.problems.is_empty() && !props.text.trim().is_empty() {
                <button type="button" class="btn quiet to-compare" onclick={props.act.reform(|_: MouseEvent| Action::Compare(CompareAction::Variations))}>{ t("Compare …") }</button>
            }
            { notes(props) }
            // The editor shows each problem at its line. This list is for screen readers, and for the text field.
            <div role="alert" class={props.has_editor.then_some("sr")}>
                if !props.problems.is_empty() {
                    <ul class="problem-list">{ for props.problems.iter().map(problem) }</ul>
                }
            </div>
        </section>
    }
}

/// Draws a note about the whole text, with a button that changes it.
fn offer(note: String, label: &'static str, action: ManifestAction, act: &Callback<Action>) -> Html {
    let onclick = act.reform(move |_: MouseEvent| Action::Manifest(action.clone()));
    html! { <p class="manifest-note strip">{ note }<button type="button" class="btn" {onclick}>{ label }</button></p> }
}

fn head(props: &ManifestProps) -> Html {
    html! {
        <>
            <div class="head">
                <h2 class="side-title">{ t("Manifest") }</h2>
                <span class="note">{ state(props) }</span>
                // The number of problems needs the room.
                if props.problems.is_empty() {
                    <span class="note leave-hint">{ t("To leave: Esc, then Tab") }</span>
                }
            </div>
            if !props.is_applied || props.has_changed_since {
                <p class="manifest-note outcome">
                    { props.outcome.as_ref().map(describe_outcome) }
                    if !props.outdated.is_empty() {
                        { t(" ") }<b>{ tf("Apply also reverts: {}.", &[&language().list(&props.outdated)]) }</b>
                    }
                </p>
            }
        </>
    }
}

/// The name of the button that applies the draft.
pub(crate) fn apply_label(missing_namespaces: &[String]) -> String {
    match missing_namespaces {
        [] => t("Apply").to_string(),
        [name] => tf("Create namespace {} and apply", &[name]),
        names => tf("Create {} namespaces and apply", &[&names.len()]),
    }
}

fn apply_button(props: &ManifestProps) -> Html {
    let apply = props.act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::Apply));
    let is_disabled = !props.problems.is_empty() || props.text.trim().is_empty();
    let is_long = !props.missing_namespaces.is_empty();
    let class = classes!("btn", "apply", is_long.then_some("long"), (!props.is_applied && !is_disabled).then_some("primary"));
    html! {
        <button type="button" {class} disabled={is_disabled} onclick={apply}
            title={format!("{}  {}", props.missing_namespaces.join(", "), t("Ctrl or ⌘ + Enter")).trim_start().to_string()}>
            { apply_label(&props.missing_namespaces) }
        </button>
    }
}

/// Draws the bar of an open `kubectl edit`. Escape cancels the edit while the focus is on the bar; in the text, it leaves the text.
fn edit_bar(edit: &EditView, props: &ManifestProps) -> Html {
    let save = props.act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::Apply));
    let cancel = props.act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::CancelEdit));
    let act = props.act.clone();
    let escape = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            act.emit(Action::Manifest(ManifestAction::CancelEdit));
        }
    });
    let state = match props.problems.len() {
        0 if edit.is_changed => t("changed").to_string(),
        0 => t("unchanged").to_string(),
        1 => t("1 problem").to_string(),
        count => tf("{} problems", &[&count]),
    };
    html! {
        <div class="edit-bar" role="group" aria-label={format!("kubectl edit {}", edit.subject)} onkeydown={escape}>
            <div class="head">
                <h2>{ "kubectl edit" }</h2>
                <span class="note">{ state }</span>
                <span class="spacer"></span>
                <button type="button" class="btn" onclick={cancel} title={format!("{}  Esc", t("Cancel"))}>{ t("Cancel") }</button>
                <button type="button" class="btn primary" onclick={save} title={format!("{}  {}", t("Save"), t("Ctrl or ⌘ + Enter"))}>{ t("Save") }</button>
            </div>
            <p><b>{ &edit.subject }</b>{ " " }<span class="note">{ tf("as it was at {}. Your own manifest returns when you save or cancel.", &[&edit.clock]) }</span></p>
        </div>
    }
}

/// Tells whether the text is applied. The number of problems is a button that moves to the first one.
fn state(props: &ManifestProps) -> Html {
    let problems = match (props.problems.len(), props.is_applied) {
        (0, true) if props.has_changed_since => return html! { { t("Applied, then changed by kubectl") } },
        (0, true) => return html! { { t("Applied") } },
        (0, false) => return html! { { t("Draft") } },
        (1, _) => t("Draft, 1 problem").to_string(),
        (count, _) => tf("Draft, {} problems", &[&count]),
    };
    let go = props.act.reform(|_: MouseEvent| Action::Manifest(ManifestAction::GoToProblem));
    html! { <button type="button" class="plain" onclick={go} title={t("Go to the first problem")}>{ problems }</button> }
}

fn problem(problem: &Note) -> Html {
    html! { <li><b>{ &problem.place }</b>{ " " }<code>{ &problem.text }</code>{ " " }{ &problem.hint }</li> }
}

/// `Takes 45 s. A new image later: 2 min 15 s.`
fn describe_outcome(outcome: &ApplyOutcome) -> Html {
    let text = |span| duration(span, language());
    let about = |other: &Option<String>| other.as_ref().map(|key| format!("{key}{}", t(": ")));
    match outcome {
        ApplyOutcome::Refused(error) => html! { <span class="bad">{ tf("refused: {}", &[error]) }</span> },
        ApplyOutcome::TooLarge(limit) => html! { <span class="bad">{ limit }</span> },
        ApplyOutcome::Rollout { other, takes: None, .. } => html! { <b>{ about(other) }{ t("The rollout will not complete.") }</b> },
        ApplyOutcome::Rollout { other, takes: Some(takes), changes_pods, requests, next } => html! {
            <>
                <b>{ about(other) }{ match *takes {
                    _ if !changes_pods => t("Changes no Pods.").to_string(),
                    Duration::ZERO => t("Complete immediately.").to_string(),
                    takes => tf("The rollout will take {}.", &[&text(takes)]),
                } }</b>
                if let Some(all) = requests.as_ref().filter(|all| all.lasting.is_some() || !all.losses.is_empty()) {
                    { t(" ") }{ super::time::describe_losses(all) }{ t(".") }
                }
                { match next {
                    Some(NextRollout::Takes(takes)) => html! { <>{ t(" ") }{ tf("A later image update would take {}.", &[&text(*takes)]) }</> },
                    Some(NextRollout::GetsStuck) => html! { <>{ t(" ") }<b class="bad">{ t("But the next rollout will get stuck.") }</b></> },
                    None => Html::default(),
                } }
            </>
        },
    }
}

/// Counts the notes and lists them, each with a link to its line.
fn notes(props: &ManifestProps) -> Html {
    let note = |note: &Note| {
        let line = note.line;
        let go = props.act.reform(move |_: MouseEvent| Action::Manifest(ManifestAction::GoTo(line)));
        html! { <li><button type="button" class="plain" onclick={go}>{ tf("Line {}", &[&line]) }</button>{ " " }{ &note.text }{ " " }{ &note.hint }</li> }
    };
    match props.notes.len() {
        0 => html! {},
        1 => html! { <div class="notes"><b>{ t("1 note") }</b><ul>{ for props.notes.iter().map(note) }</ul></div> },
        count => html! {
            <details class="notes"><summary><b>{ tf("{} notes", &[&count]) }</b></summary><ul>{ for props.notes.iter().map(note) }</ul></details>
        },
    }
}
