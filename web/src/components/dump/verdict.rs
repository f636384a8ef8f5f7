//! The answer about one Deployment. Each part says whether it was read, simulated or assumed.

use super::super::why::ledger;
use super::{Copied, command, on_click};
use crate::app::{Action, Answer, DumpAction};
use crate::words::t;
use rollscope_explain::{Blocked, Cause, FieldChange, Fix, State, Verdict};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct EntryProps {
    pub answer: Rc<Answer>,
    pub index: usize,
    /// The state until the user folds or unfolds the entry.
    pub is_unfolded: bool,
    pub copied: Copied,
    pub act: Callback<Action>,
}

#[component]
pub(super) fn Entry(props: &EntryProps) -> Html {
    let is_unfolded = use_state(|| props.is_unfolded);
    let verdict = &props.answer.verdicts[props.index];
    let key = format!("{}/{}", verdict.namespace, verdict.name);
    let line = html! {
        <>
            <span class={classes!("state", verdict.state.name())}>{ verdict.state.word(crate::words::language()) }</span>{ " " }
            <b>{ &key }</b>{ " " }<span class="summary">{ &verdict.summary }</span>
        </>
    };
    let toggle = {
        let is_unfolded = is_unfolded.clone();
        Callback::from(move |_: MouseEvent| is_unfolded.set(!*is_unfolded))
    };
    let has_more = verdict.state != State::Complete;
    html! {
        <li>
            <div class="verdict-line">
                if has_more {
                    <h3><button type="button" aria-expanded={is_unfolded.to_string()} onclick={toggle}>{ line }</button></h3>
                } else {
                    <p>{ line }</p>
                }
                <button type="button" class="btn quiet" onclick={on_click(&props.act, DumpAction::Show(key.clone()))}>{ t("Show") }<span class="sr">{ " " }{ &key }</span></button>
            </div>
            if has_more && *is_unfolded {
                { parts(verdict, &key, props) }
            }
        </li>
    }
}

fn parts(verdict: &Verdict, key: &str, props: &EntryProps) -> Html {
    let (read, simulated) = (t("read from the dump"), t("simulated"));
    let EntryProps { copied, act, .. } = props;
    let next = verdict.next.iter().map(|next| html! { <p><b>{ &next.when }</b>{ " " }{ &next.sentence }</p> });
    let gaps = verdict.gaps.iter().map(|gap| html! { <><p>{ &gap.sentence }</p>{ command(&gap.command, copied, act) }</> });
    let changes =
        verdict.changes.iter().map(|changes| html! { <><p>{ &changes.title }</p><ul>{ for changes.fields.iter().map(change) }</ul></> });
    html! {
        <div class="parts">
            { part(t("Cause"), read, verdict.causes.iter().map(cause).collect()) }
            { part(t("What changed"), read, changes.collect()) }
            { part(t("Why it goes no further"), t("by the controller's rules"), verdict.blocked.iter().map(blocked).collect()) }
            { part(t("What happens next"), simulated, next.collect()) }
            { part(t("Fixes"), t("each tried in a copy"), verdict.fixes.iter().map(|item| fix(item, key, props)).collect()) }
            { part(t("Assumed"), t("for the simulation"), verdict.assumed.iter().map(|line| html! { <p class="premise">{ line }</p> }).collect()) }
            { part(t("Not in the dump"), "", gaps.collect()) }
        </div>
    }
}

fn part(title: &'static str, source: &'static str, contents: Vec<Html>) -> Html {
    html! {
        if !contents.is_empty() {
            <h4>{ title }{ " " }<span class="note">{ source }</span></h4>
            <div>{ for contents }</div>
        }
    }
}

fn cause(cause: &Cause) -> Html {
    html! {
        <>
            <p><b>{ &cause.sentence }</b></p>
            <ul class="evidence">{ for cause.evidence.iter().map(|evidence| html! { <li><span>{ &evidence.object }</span>{ " " }<code>{ &evidence.text }</code></li> }) }</ul>
        </>
    }
}

fn blocked(blocked: &Blocked) -> Html {
    html! {
        <>
            <p>{ &blocked.sentence }</p>
            if !blocked.calculation.is_empty() {
                <details class="sums"><summary>{ t("The sum") }</summary>{ ledger(&blocked.calculation) }</details>
            }
        </>
    }
}

fn change(FieldChange { path, old, new }: &FieldChange) -> Html {
    let value = |value: &Option<String>| value.as_ref().map_or_else(|| html! { t("not set") }, |value| html! { <code>{ value }</code> });
    html! { <li><code class="path">{ path }</code>{ " " }{ value(old) }{ " → " }<b>{ value(new) }</b></li> }
}

fn fix(fix: &Fix, key: &str, EntryProps { copied, act, .. }: &EntryProps) -> Html {
    let play = on_click(act, DumpAction::PlayFix { deployment: key.to_string(), command: fix.command.clone() });
    html! {
        <div class="fix">
            <p><b>{ &fix.label }</b>{ t(" ") }<span class={fix.completes.then_some("ok")}>{ &fix.outcome }</span></p>
            <button type="button" class="btn" onclick={play}>{ t("Play in a branch") }<span class="sr">{ " " }{ &fix.label }</span></button>
            { command(&fix.command, copied, act) }
        </div>
    }
}
