//! A Pod on the stage: outline, pattern and colour show its state.

use crate::words::{language, t, tf};
use rollscope_figure::glyphs;
use rollscope_playground::view::{PodState, PodView};
use yew::prelude::*;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Size {
    /// 26 px, with the seconds that are left of minReadySeconds.
    #[default]
    Large,
    /// 16 px.
    Medium,
    /// 9 px, drawn as tiles: see `tiles.rs`.
    Small,
    /// Too many Pods: only bars and numbers are drawn.
    None,
}

impl Size {
    /// The largest size for this many Pods.
    pub(crate) fn for_pods(count: usize) -> Size {
        match count {
            0..=60 => Size::Large,
            61..=300 => Size::Medium,
            301..=2000 => Size::Small,
            _ => Size::None,
        }
    }

    /// The class of the element around the Pods.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Size::Large | Size::None => "pods",
            Size::Medium => "pods m",
            Size::Small => "pods s",
        }
    }
}

/// The class of a state's colour; `None` for the ReplicaSet's colour.
fn tint(state: PodState) -> Option<&'static str> {
    glyphs::colour(state).map(|colour| colour.class)
}

/// Draws a state, as in the legend.
pub(crate) fn sample(state: PodState) -> Html {
    html! {
        <svg class={classes!("pod", tint(state))} aria-hidden="true"><use href={format!("#g-{}", glyphs::name(state))} /></svg>
    }
}

/// `ready, 2 s to go`.
pub(crate) fn state_words(pod: &PodView) -> String {
    let state = match (pod.state, pod.seconds_left) {
        (PodState::Ready, Some(0)) => t("ready, 0 s to go, not counted yet").to_string(),
        (PodState::Ready, Some(left)) => tf("ready, {} s to go", &[&left]),
        (PodState::CrashLoop, _) if pod.restarts == 1 => t("crash loop, 1 restart").to_string(),
        (PodState::CrashLoop, _) => tf("crash loop, {} restarts", &[&pod.restarts]),
        (state, _) => state.word(language()).to_string(),
    };
    let requests = pod.answers.map(|answers| if answers { t("gets requests") } else { t("its requests fail") });
    [state.as_str()].into_iter().chain(requests).chain(pod.is_refused.then(|| t("eviction refused"))).collect::<Vec<_>>().join(t(", "))
}

/// `ppdkf, ready, 2 s to go, node-1`.
pub(crate) fn pod_words(pod: &PodView) -> String {
    let node = if pod.node.is_empty() { String::new() } else { format!("{}{}", t(", "), pod.node) };
    format!("{}{}{}{node}", pod.short_name(), t(", "), state_words(pod))
}

#[derive(Clone, Copy)]
pub(crate) struct Cell<'a> {
    pub pod: &'a PodView,
    pub size: Size,
    /// Of the Deployment. The gauge is full after this time.
    pub min_ready_seconds: u32,
    /// The keyboard's cursor is on it.
    pub is_current: bool,
    /// Another state is marked.
    pub is_dim: bool,
    /// The aimed failure would hit it.
    pub is_aimed: bool,
}

pub(crate) fn cell_id(pod: &str) -> String {
    format!("pod-{pod}")
}

/// Draws a Pod in a listbox. The key of its content is the state, so that another state fades in.
pub(crate) fn cell(cell: Cell<'_>) -> Html {
    let Cell { pod, size, .. } = cell;
    let class = classes!(
        "pod",
        tint(pod.state),
        pod.chosen.then_some("explained"),
        pod.is_refused.then_some("refused"),
        cell.is_aimed.then_some("aimed"),
        cell.is_current.then_some("current"),
        cell.is_dim.then_some("dim")
    );
    let name = glyphs::name(pod.state);
    let inside = match pod.seconds_left {
        Some(left) => gauge(left, cell.min_ready_seconds, size),
        None => html! { <use href={format!("#g-{name}")} /> },
    };
    html! {
        <svg key={pod.name.as_str()} id={cell_id(&pod.name)} {class} viewBox="0 0 24 24"
            role="option" aria-label={pod_words(pod)} aria-selected={if cell.is_current { "true" } else { "false" }} data-state={name}>
            <g key={name}>{ inside }</g>
            if let Some(answers) = pod.answers {
                <path class={if answers { "served" } else { "lost" }} d="M2 25h20" />
            }
        </svg>
    }
}

/// Draws a square that fills from below during minReadySeconds, with the seconds that are left.
fn gauge(left: u32, of: u32, size: Size) -> Html {
    let of = of.max(left).max(1);
    let (width, height) = glyphs::gauge_size(left, of, size == Size::Large);
    let (y, high) = (format!("{:.1}", 20.0 - height), format!("{height:.1}"));
    html! {
        <>
            <rect x="3" y="3" width="18" height="18" rx="2.5" fill="none" stroke="currentColor" stroke-width="2" />
            <rect x="4" {y} width={width.to_string()} height={high} fill="currentColor" />
            if size == Size::Large {
                <text x="14.8" y="16.4" class={(left > 99).then_some("long")}>{ left }</text>
            } else if left == of {
                // An empty gauge has a line at the bottom.
                <path d="M4 19h16" stroke="currentColor" stroke-width="2" />
            }
        </>
    }
}
