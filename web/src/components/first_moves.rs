//! The first visit's other beginnings, beside the stage.

use crate::app::{Action, DumpAction, ExperimentsAction, LessonAction};
use crate::words::t;
use rollscope_words::key;
use yew::prelude::*;

/// Scenarios of the page, each with a short description.
const SCENARIOS: [(&str, &str, &str); 2] = [
    ("bad-image-detailed", key("A bad image, and undo"), key("A typo stalls the rollout.")),
    ("recreate", key("Recreate"), key("All old Pods are deleted before the first new one is created.")),
];

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct FirstMovesProps {
    pub act: Callback<Action>,
}

#[component]
pub(crate) fn FirstMoves(FirstMovesProps { act }: &FirstMovesProps) -> Html {
    let button = |title: &'static str, about: &'static str, action: Action| {
        let begin = act.reform(move |_: MouseEvent| action.clone());
        html! { <li><button type="button" class="pick" onclick={begin}><b>{ title }</b><span>{ about }</span></button></li> }
    };
    html! {
        <section class="panel first-moves" aria-labelledby="first-moves-title">
            <h2 id="first-moves-title">{ t("Or start here") }</h2>
            <ul class="picks">
                { button(t("Take the course"), t("Short lessons, from the first Pod to a stuck rollout."), Action::Lesson(LessonAction::ToggleList)) }
                { for SCENARIOS.map(|(id, title, about)| button(t(title), t(about), Action::Experiments(ExperimentsAction::StartExample(id)))) }
                { button(t("Explain my stuck rollout"), t("Paste what kubectl prints. Nothing leaves this browser."), Action::Dump(DumpAction::Ask)) }
                { button(t("Paste your own YAML"), t("It stays in this browser."), Action::Experiments(ExperimentsAction::Paste)) }
            </ul>
        </section>
    }
}
