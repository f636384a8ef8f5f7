//! Elements of the page: their values, the focus, dialogs, scrolling, and what the reader prefers.

use std::cell::RefCell;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{
    ClipboardEvent, Document, Element, HtmlDialogElement, HtmlElement, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement, Window,
};
use yew::{Callback, Event, FocusEvent, KeyboardEvent, NodeRef, TargetCast};

fn window() -> Option<Window> {
    web_sys::window()
}

pub(super) fn document() -> Option<Document> {
    window()?.document()
}

fn by_id<T: JsCast>(id: &str) -> Option<T> {
    document()?.get_element_by_id(id)?.dyn_into().ok()
}

/// The text in the field of an event.
pub(crate) fn input_value(event: &Event) -> String {
    if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
        return input.value();
    }
    event.target_dyn_into::<HtmlTextAreaElement>().map(|area| area.value()).unwrap_or_default()
}

/// The value that was chosen in a list.
pub(crate) fn selected_value(event: &Event) -> String {
    event.target_dyn_into::<HtmlSelectElement>().map(|select| select.value()).unwrap_or_default()
}

pub(crate) fn is_checked(event: &Event) -> bool {
    event.target_dyn_into::<HtmlInputElement>().is_some_and(|input| input.checked())
}

pub(crate) fn pasted_text(event: &Event) -> String {
    let data = event.dyn_ref::<ClipboardEvent>().and_then(|event| event.clipboard_data());
    data.and_then(|data| data.get_data("text").ok()).unwrap_or_default()
}

/// The key is Enter with Ctrl, or with Command on a Mac.
pub(crate) fn is_apply_key(event: &KeyboardEvent) -> bool {
    event.key() == "Enter" && (event.ctrl_key() || event.meta_key())
}

pub(crate) fn target_of(event: &Event) -> Option<Element> {
    event.target_dyn_into()
}

pub(crate) fn focus(id: &str) {
    if let Some(element) = by_id::<HtmlElement>(id) {
        // An element that cannot have the focus does not get it.
        let _ = element.focus();
    }
}

pub(crate) fn has_focus(id: &str) -> bool {
    active_element().is_some_and(|element| element.id() == id)
}

fn active_element() -> Option<Element> {
    document()?.active_element()
}

/// An element that had the focus.
pub(crate) struct Focused(HtmlElement);

impl Focused {
    pub(crate) fn focus(&self) {
        // If the element is gone, `rescue_focus` finds another one.
        let _ = self.0.focus();
    }
}

/// The focused element, if the user moves the focus with the keyboard.
pub(crate) fn keyboard_focus() -> Option<Focused> {
    let element = active_element().filter(|element| element.matches(":focus-visible").unwrap_or(false))?;
    element.dyn_into().ok().map(Focused)
}

/// Removes the focus from the element that has it.
pub(crate) fn blur() {
    if let Some(element) = active_element().and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        let _ = element.blur();
    }
}

thread_local! {
    static LAST_FOCUSED: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Remembers which element has the focus, for `rescue_focus`.
pub(crate) fn follow_focus() {
    let Some(document) = document() else { return };
    let handler = Closure::<dyn FnMut(Event)>::new(|event: Event| LAST_FOCUSED.set(target_of(&event)));
    let _ = document.add_event_listener_with_callback("focusin", handler.as_ref().unchecked_ref());
    handler.forget();
}

/// If the element with the focus was removed or disabled, the one that has taken its place gets the focus, or else this one.
pub(crate) fn rescue_focus(id: &str) {
    let is_lost = active_element().is_none_or(|element| element.tag_name() == "BODY");
    let is_gone = |element: &Element| !element.is_connected() || element.matches(":disabled").unwrap_or(false);
    let lost = LAST_FOCUSED.with_borrow(|last| last.clone()).filter(|last| is_lost && is_gone(last));
    if let Some(lost) = lost {
        let has_successor = !lost.id().is_empty() && by_id::<Element>(&lost.id()).is_some_and(|element| !is_gone(&element));
        focus(if has_successor { lost.id() } else { id.to_string() }.as_str());
    }
}

/// Returns true if the focus moves from one element in `root` to another.
pub(crate) fn stays_in(root: &NodeRef, event: &FocusEvent) -> bool {
    let to = event.related_target().and_then(|to| to.dyn_into::<web_sys::Node>().ok());
    root.get().is_some_and(|root| to.as_ref().is_some_and(|to| root.contains(Some(to))))
}

/// The caret of a text field, in UTF-16 units.
pub(crate) fn caret(id: &str) -> Option<usize> {
    let caret = by_id::<HtmlInputElement>(id)?.selection_end().ok()??;
    Some(caret as usize)
}

/// Moves the caret of a text field, and scrolls to it if it is at the end.
pub(crate) fn set_caret(id: &str, units: usize) {
    let Some(field) = by_id::<HtmlInputElement>(id) else { return };
    let at = u32::try_from(units).unwrap_or(u32::MAX);
    let _ = field.set_selection_range(at, at);
    if units == field.value().encode_utf16().count() {
        field.set_scroll_left(field.scroll_width());
    }
}

/// Selects the text of a field, so that the user can copy it.
pub(crate) fn select_text(id: &str) {
    if let Some(field) = by_id::<HtmlInputElement>(id) {
        field.select();
    } else if let Some(field) = by_id::<HtmlTextAreaElement>(id) {
        field.select();
    }
}

/// Moves the caret of a text area to its start. Browsers put it at the end.
pub(crate) fn show_start(field: &NodeRef) {
    if let Some(field) = field.cast::<HtmlTextAreaElement>() {
        let _ = field.set_selection_range(0, 0);
        field.set_scroll_top(0);
    }
}

/// Selects a line of a text area, and scrolls to it.
pub(crate) fn select_line(id: &str, line: usize) {
    let Some(field) = by_id::<HtmlTextAreaElement>(id) else { return };
    let units = |text: &str| u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX);
    let text = field.value();
    let mut lines = text.split_inclusive('\n');
    let start: u32 = lines.by_ref().take(line.saturating_sub(1)).map(units).sum();
    let end = start + lines.next().map_or(0, |line| units(line.trim_end_matches('\n')));
    // Browsers scroll to the caret when the field gets the focus.
    let _ = field.blur();
    let _ = field.set_selection_range(start, start);
    let _ = field.focus();
    let _ = field.set_selection_range(start, end);
}

/// The event happened on the element itself, not on one in it. The backdrop of a dialog is the dialog itself.
pub(crate) fn is_target(event: &Event, id: &str) -> bool {
    target_of(event).is_some_and(|element| element.id() == id)
}

/// Scrolls an element down by most of what it shows, or else the page. Returns false if the end of both is in sight.
pub(crate) fn scroll_on(id: &str) -> bool {
    let page = document().and_then(|document| document.document_element());
    let has_more =
        |element: &Element| element.scroll_height() - element.scroll_top() - element.client_height() > element.client_height() / 20;
    let Some(element) = by_id::<Element>(id).into_iter().chain(page).find(has_more) else { return false };
    element.set_scroll_top(element.scroll_top() + element.client_height() * 2 / 3);
    true
}

/// Scrolls a list until an option is in sight.
pub(crate) fn reveal_option(list: &str, option: &str) {
    let Some((list, option)) = by_id::<HtmlElement>(list).zip(by_id::<HtmlElement>(option)) else { return };
    let (top, bottom) = (option.offset_top(), option.offset_top() + option.offset_height());
    let in_sight = list.scroll_top()..=list.scroll_top() + list.client_height();
    if !in_sight.contains(&top) {
        list.set_scroll_top(top);
    } else if !in_sight.contains(&bottom) {
        list.set_scroll_top(bottom - list.client_height());
    }
}

pub(crate) fn scroll_to_end(id: &str) {
    if let Some(element) = by_id::<Element>(id) {
        element.set_scroll_top(element.scroll_height());
    }
}

/// An element that is scrolled out of sight counts as visible.
pub(crate) fn is_visible(id: &str) -> bool {
    by_id::<HtmlElement>(id).is_some_and(|element| {
        let style = window().and_then(|window| window.get_computed_style(&element).ok().flatten());
        let is_hidden = style.and_then(|style| style.get_property_value("visibility").ok()).is_some_and(|value| value == "hidden");
        element.offset_parent().is_some() && !is_hidden
    })
}

/// Opens or closes a dialog.
pub(crate) fn show_dialog(id: &str, is_shown: bool) {
    match by_id::<HtmlDialogElement>(id) {
        Some(dialog) if is_shown && !dialog.open() => {
            // A dialog in the page can be opened.
            let _ = dialog.show_modal();
        }
        Some(dialog) if !is_shown && dialog.open() => dialog.close(),
        _ => {}
    }
}

/// Opens the browser's dialog for printing.
pub(crate) fn print() {
    if let Some(window) = window() {
        // The browser may forbid it.
        let _ = window.print();
    }
}

pub(crate) fn prefers_reduced_motion() -> bool {
    let query = window().and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok().flatten());
    query.is_some_and(|query| query.matches())
}

/// The reader's languages as BCP 47 tags, the preferred one first.
pub(crate) fn languages() -> Vec<String> {
    let languages = window().map(|window| window.navigator().languages());
    languages.into_iter().flat_map(|tags| tags.iter().filter_map(|tag| tag.as_string()).collect::<Vec<_>>()).collect()
}

/// Sets the theme to `light` or `dark`; `None` for the system's.
pub(crate) fn set_theme(theme: Option<&str>) {
    set_root_attribute("data-theme", theme);
}

/// Sets the document's language and title, and whether everything is larger.
pub(crate) fn set_language_and_size(tag: &str, title: &str, is_projector: bool) {
    if let Some(document) = document() {
        document.set_title(title);
    }
    set_root_attribute("lang", Some(tag));
    set_root_attribute("data-size", is_projector.then_some("projector"));
}

/// How the layout is folded for small windows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Layout {
    /// All side panels share one place.
    pub has_one_panel: bool,
    pub is_phone: bool,
}

impl Layout {
    /// Reads the layout that `boot.js` has set.
    pub(crate) fn read() -> Layout {
        let root = document().and_then(|document| document.document_element());
        let folds = root.and_then(|root| root.get_attribute("data-fold")).unwrap_or_default();
        let has = |name: &str| folds.split(' ').any(|fold| fold == name);
        Layout { has_one_panel: has("single"), is_phone: has("narrow") }
    }
}

/// `boot.js` sends the event.
pub(crate) fn on_fold(folded: Callback<()>) {
    let Some(window) = window() else { return };
    let handler = Closure::<dyn FnMut()>::new(move || folded.emit(()));
    let _ = window.add_event_listener_with_callback("fold", handler.as_ref().unchecked_ref());
    handler.forget();
}

fn set_root_attribute(name: &str, value: Option<&str>) {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        // A plain name is always valid.
        let _ = match value {
            Some(value) => root.set_attribute(name, value),
            None => root.remove_attribute(name),
        };
    }
}

/// Calls `left` when the page is closed, and `back` when it comes back as it was.
pub(crate) fn on_leaving(left: fn(), back: fn()) {
    let Some(window) = window() else { return };
    for (name, call) in [("pagehide", left), ("pageshow", back)] {
        let handler = Closure::<dyn FnMut()>::new(call);
        let _ = window.add_event_listener_with_callback(name, handler.as_ref().unchecked_ref());
        handler.forget();
    }
}

/// Calls `hidden` when the user switches to another tab or closes the page.
pub(crate) fn on_hidden(hidden: Callback<()>) {
    let Some(document) = document() else { return };
    let observed = document.clone();
    let handler = Closure::<dyn FnMut()>::new(move || {
        if observed.hidden() {
            hidden.emit(());
        }
    });
    let _ = document.add_event_listener_with_callback("visibilitychange", handler.as_ref().unchecked_ref());
    handler.forget();
}

/// Returns the element that the page is drawn into, without the text that was shown while it loaded.
pub(crate) fn empty_root(id: &str) -> Option<Element> {
    let root: Element = by_id(id)?;
    root.set_inner_html("");
    Some(root)
}

/// Inserts markup before everything else. The page's drawings need it, because only the parser makes SVG of text.
pub(crate) fn insert_first(markup: &str) {
    if let Some(body) = document().and_then(|document| document.body()) {
        let _ = body.insert_adjacent_html("afterbegin", markup);
    }
}

/// A selection in the focused field counts too, although it is not part of the page's selection.
pub(crate) fn has_selection() -> bool {
    let on_page = window().and_then(|window| window.get_selection().ok().flatten());
    let field = active_element().and_then(|element| element.dyn_into::<HtmlInputElement>().ok());
    let is_in_field = field.is_some_and(|field| {
        let start = field.selection_start().ok().flatten();
        start.is_some() && start != field.selection_end().ok().flatten()
    });
    is_in_field || on_page.is_some_and(|selection| !selection.is_collapsed())
}

/// Returns left, top, width and height of an element in the window, in CSS pixels.
pub(crate) fn bounds(node: &NodeRef) -> Option<[f64; 4]> {
    let rect = node.cast::<Element>()?.get_bounding_client_rect();
    Some([rect.left(), rect.top(), rect.width(), rect.height()])
}

/// Sends all events of a pointer to an element until the pointer is released.
pub(crate) fn capture_pointer(node: &NodeRef, pointer: i32) {
    if let Some(element) = node.cast::<Element>() {
        // A pointer that was released meanwhile cannot be captured.
        let _ = element.set_pointer_capture(pointer);
    }
}

/// Makes the browser lay out the page now instead of in the next frame.
pub(super) fn lay_out() {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        root.get_bounding_client_rect();
    }
}
