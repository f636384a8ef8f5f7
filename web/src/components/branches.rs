//! The menu of branches beside the clock. It appears with the second branch.

use super::icon::icon;
use crate::app::{Action, CompareAction, TimeAction};
use crate::browser::dom;
use crate::engine::page::timeline::BranchView;
use crate::words::{t, tf};
use std::rc::Rc;
use yew::prelude::*;

const BUTTON_ID: &str = "branches";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct BranchesProps {
    pub branches: Rc<Vec<BranchView>>,
    pub act: Callback<Action>,
}

/// The focus in the menu: the index of a branch, and whether it is on the button that deletes it.
type Place = (usize, bool);

#[component]
pub(crate) fn Branches(BranchesProps { branches, act }: &BranchesProps) -> Html {
    let place = use_state(|| None::<Place>);
    let root = use_node_ref();
    use_effect_with(*place, |place| {
        if let Some((row, deletes)) = place {
            dom::focus(&item_id(*row, *deletes));
        }
    });
    let current = branches.iter().position(|branch| branch.is_current).unwrap_or(0);
    let Some(shown) = branches.get(current).filter(|_| branches.len() > 1) else { return Html::default() };
    let is_open = place.is_some();
    let toggle = {
        let place = place.clone();
        move |_: MouseEvent| place.set(if is_open { None } else { Some((current, false)) })
    };
    let open = {
        let place = place.clone();
        move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "ArrowDown" | "ArrowUp") {
                event.prevent_default();
                place.set(Some((current, false)));
            }
        }
    };
    let choose = {
        let (place, act) = (place.clone(), act.clone());
        Callback::from(move |action: Action| {
            place.set(None);
            dom::focus(BUTTON_ID);
            act.emit(action);
        })
    };
    let keys = menu_keys(&place, branches.len(), &choose);
    let leave = {
        let (place, root) = (place.clone(), root.clone());
        move |event: FocusEvent| {
            if !dom::stays_in(&root, &event) {
                place.set(None);
            }
        }
    };
    html! {
        <div class="branches" ref={root} onfocusout={leave}>
            <button type="button" class="btn" id={BUTTON_ID} aria-haspopup="menu" aria-expanded={is_open.to_string()}
                title={t("Branches")} onclick={toggle} onkeydown={open}>
                { tf("Branch {}", &[&shown.number]) }{ icon("down") }
            </button>
            if is_open {
                <div class="menu" role="menu" aria-label={t("Branches")} onkeydown={keys}>
                    { for branches.iter().enumerate().map(|(row, branch)| item(row, branch, &choose)) }
                    { compare_item(branches.len(), &choose) }
                </div>
            }
        </div>
    }
}

fn item_id(row: usize, deletes: bool) -> String {
    format!("branch-{row}{}", if deletes { "-drop" } else { "" })
}

/// The last row, after the branches, compares them.
fn menu_keys(place: &UseStateHandle<Option<Place>>, branches: usize, choose: &Callback<Action>) -> Callback<KeyboardEvent> {
    let (place, choose) = (place.clone(), choose.clone());
    Callback::from(move |event: KeyboardEvent| {
        let Some((row, deletes)) = *place else { return };
        let rows = branches + 1;
        let go_to = |row: usize, deletes: bool| place.set(Some((row, deletes && row < branches)));
        match event.key().as_str() {
            "ArrowDown" => go_to((row + 1) % rows, deletes),
            "ArrowUp" => go_to((row + rows - 1) % rows, deletes),
            "ArrowRight" => go_to(row, true),
            "ArrowLeft" => place.set(Some((row, false))),
            "Home" => place.set(Some((0, false))),
            "End" => go_to(branches - 1, false),
            "Delete" if row < branches => choose.emit(Action::Time(TimeAction::DeleteBranch(row))),
            "Escape" => {
                place.set(None);
                dom::focus(BUTTON_ID);
            }
            _ => return,
        }
        event.prevent_default();
    })
}

fn compare_item(row: usize, choose: &Callback<Action>) -> Html {
    let compare = choose.reform(|_: MouseEvent| Action::Compare(CompareAction::Branches));
    html! {
        <div class="item" role="none">
            <button type="button" role="menuitem" tabindex="-1" class="to-compare" id={item_id(row, false)} onclick={compare}>
                { t("Compare branches") }{ " " }<kbd aria-hidden="true">{ "C" }</kbd>
            </button>
        </div>
    }
}

fn item(row: usize, branch: &BranchView, choose: &Callback<Action>) -> Html {
    let name = tf("Branch {}", &[&branch.number]);
    let delete = tf("Delete Branch {}", &[&branch.number]);
    let switch = choose.reform(move |_: MouseEvent| Action::Time(TimeAction::SwitchBranch(row)));
    let drop = choose.reform(move |_: MouseEvent| Action::Time(TimeAction::DeleteBranch(row)));
    html! {
        <div class="item" role="none">
            <button type="button" role="menuitemradio" tabindex="-1" id={item_id(row, false)} aria-checked={branch.is_current.to_string()} onclick={switch}>
                <span class="check">{ if branch.is_current { icon("ok") } else { Html::default() } }</span>
                <span>
                    <b>{ name }</b>
                    if let Some(release) = branch.release {
                        { t(", ") }{ "Kubernetes " }{ release.name() }
                    }
                    { t(", ") }{ &branch.from }
                    if let Some(command) = &branch.first_command {
                        { t(": ") }{ command }
                    }
                </span>
            </button>
            <button type="button" role="menuitem" tabindex="-1" class="drop" id={item_id(row, true)} aria-label={delete.clone()}
                title={format!("{delete}  Delete")} onclick={drop}>{ icon("drop") }</button>
        </div>
    }
}
