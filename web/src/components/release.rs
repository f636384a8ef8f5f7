//! The release of Kubernetes: its list in the heading of the stage, and the notice about what a switch has changed.

use crate::app::Action;
use crate::browser::dom::selected_value;
use crate::words::{language, t, tf};
use rollscope_api::release::{Fact, Release};
use rollscope_playground::release_change::ReleaseChange;
use yew::prelude::*;

pub(super) fn chooser(current: Release, act: &Callback<Action>) -> Html {
    let choose = act.reform(move |event: Event| Action::Release(selected_value(&event).parse().unwrap_or(current)));
    // Once the user has chosen an option, the browser ignores its attribute `selected`. So an option that changes is a new element.
    let option = |release: &Release| {
        let selected = *release == current;
        html! { <option key={format!("{release}-{selected}")} value={release.name()} {selected}>{ release.name() }</option> }
    };
    html! {
        <label class="release" title={t("Replay the experiment in another release")}>
            <span>{ "Kubernetes" }</span>
            <select aria-label={t("Release of Kubernetes")} onchange={choose}>{ for Release::ALL.iter().rev().map(option) }</select>
        </label>
    }
}

/// Says where a release is not simulated as it was.
pub(super) fn caveat(release: Release) -> Html {
    html! {
        if release.has(Fact::ControllersAreStandIns) {
            <p class="note release-caveat">{ t(Fact::ControllersAreStandIns.sentence()) }</p>
        }
    }
}

pub(super) fn notice(change: &ReleaseChange, close: Html) -> Html {
    let ReleaseChange { from, to, outcome } = change;
    let sentences: Vec<String> = outcome.iter().map(|sentence| language().translate(sentence)).collect();
    let count = to.facts_missing_in(*from).chain(from.facts_missing_in(*to)).count();
    html! {
        <div class="notice calm release-change" role="status">
            <div>
                <p><b>{ tf("Kubernetes {} instead of {}.", &[to, from]) }</b>{ t(" ") }{ sentences.join(t(" ")) }</p>
                <details>
                    <summary>{ tf("Differences between the two releases: {}", &[&count]) }</summary>
                    <div class="differences" role="group" tabindex="0" aria-label={t("Differences")}>{ facts(*to, *from) }{ facts(*from, *to) }</div>
                </details>
            </div>
            { close }
        </div>
    }
}

/// Lists the facts that hold in one release but not in the other.
fn facts(release: Release, other: Release) -> Html {
    let facts: Vec<Fact> = release.facts_missing_in(other).collect();
    let part = |facts: &[Fact]| {
        html! { <><dt>{ t(facts[0].part()) }</dt>{ for facts.iter().map(|fact| html! { <dd>{ t(fact.sentence()) }</dd> }) }</> }
    };
    html! {
        if !facts.is_empty() {
            <section>
                <h2>{ tf("In {}, but not in {}", &[&release, &other]) }</h2>
                <dl>{ for facts.chunk_by(|a, b| a.part() == b.part()).map(part) }</dl>
            </section>
        }
    }
}
