//! Maps the keys that work anywhere on the page to actions. `browser/keys.rs` listens for them, and the other files in `app/` carry out
//! the actions. Keys of a single element, such as the terminal, are handled in `components/`.

use super::{Action, App, CompareAction, DisplayAction, LessonAction, Panel, ShareAction, TerminalAction, TimeAction};

/// Which keys the focused element needs for itself.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct FocusedElement {
    /// A text field or a dialog.
    pub takes_all_keys: bool,
    /// The field lets PageUp and PageDown through, so that a presenter's remote still works.
    pub leaves_page_keys: bool,
    /// A button or a link, which Space presses.
    pub takes_space: bool,
    /// A list, a menu or a slider.
    pub takes_arrows: bool,
}

/// Returns what a key does, given as `KeyboardEvent.key`.
pub(crate) fn action_of_key(key: &str, focused: FocusedElement) -> Option<Action> {
    if key == "Escape" {
        return Some(Action::Display(DisplayAction::Escape));
    }
    if focused.takes_all_keys && !(focused.leaves_page_keys && key.starts_with("Page")) {
        return None;
    }
    let time = match key {
        " " if !focused.takes_space => TimeAction::PlayPause,
        // The third button of a presenter's remote sends `.` or `b`.
        "." | "b" | "B" => TimeAction::StepForward,
        "," => TimeAction::StepBack,
        // Presenters' remotes send these.
        "PageDown" => TimeAction::NextEvent,
        "PageUp" => TimeAction::PreviousEvent,
        "ArrowRight" if !focused.takes_arrows => TimeAction::NextEvent,
        "ArrowLeft" if !focused.takes_arrows => TimeAction::PreviousEvent,
        "Home" if !focused.takes_arrows => TimeAction::ToStart,
        "End" if !focused.takes_arrows => TimeAction::ToEnd,
        "f" | "F" => TimeAction::Fork,
        "r" | "R" => TimeAction::Rerun,
        "/" => return Some(Action::Terminal(TerminalAction::FocusLine)),
        "c" | "C" => return Some(Action::Compare(CompareAction::Branches)),
        "s" | "S" => return Some(Action::Share(ShareAction::Toggle)),
        "?" => return Some(Action::Display(DisplayAction::ToggleHelp)),
        "1" | "2" | "3" | "4" | "5" => {
            let index = key.parse::<usize>().ok()? - 1;
            return Some(Action::Display(DisplayAction::TogglePanel(Panel::ALL[index])));
        }
        _ => return None,
    };
    Some(Action::Time(time))
}

impl App {
    /// Returns what a key does now. Escape always works. The other keys can be switched off, and do nothing while an experiment is being
    /// restored.
    pub(super) fn action_here(&self, action: Action) -> Option<Action> {
        let is_escape = action == Action::Display(DisplayAction::Escape);
        let is_accepted = !self.experiments.is_restoring() && (is_escape || self.display.settings.has_single_keys);
        let action = Some(action).filter(|_| is_accepted)?;
        if self.lesson.is_open() { action_in_lesson(action, self.lesson.hides_run()) } else { Some(action) }
    }
}

/// In a lesson, the keys for events go from step to step. As long as the run is hidden, no key shows it.
fn action_in_lesson(action: Action, hides_run: bool) -> Option<Action> {
    match action {
        Action::Time(TimeAction::NextEvent) => Some(Action::Lesson(LessonAction::Forward)),
        Action::Time(TimeAction::PreviousEvent) => Some(Action::Lesson(LessonAction::Back)),
        Action::Time(_) | Action::Terminal(_) | Action::Share(_) | Action::Display(DisplayAction::TogglePanel(_)) if hides_run => None,
        action => Some(action),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_focused_element_keeps_its_keys() {
        let nothing = FocusedElement::default();
        let slider = FocusedElement { takes_arrows: true, ..nothing };
        let button = FocusedElement { takes_space: true, ..nothing };
        let field = FocusedElement { takes_all_keys: true, ..nothing };
        let terminal = FocusedElement { leaves_page_keys: true, ..field };
        let play = Some(Action::Time(TimeAction::PlayPause));
        let escape = Some(Action::Display(DisplayAction::Escape));
        let cases = [
            (" ", nothing, play.clone()),
            (" ", slider, play),
            (" ", button, None),
            ("ArrowRight", nothing, Some(Action::Time(TimeAction::NextEvent))),
            ("ArrowRight", slider, None),
            ("PageDown", slider, Some(Action::Time(TimeAction::NextEvent))),
            (".", slider, Some(Action::Time(TimeAction::StepForward))),
            (".", field, None),
            ("PageDown", field, None),
            ("PageDown", terminal, Some(Action::Time(TimeAction::NextEvent))),
            ("b", terminal, None),
            ("b", nothing, Some(Action::Time(TimeAction::StepForward))),
            ("4", nothing, Some(Action::Display(DisplayAction::TogglePanel(Panel::Why)))),
            ("Escape", field, escape),
            ("x", nothing, None),
        ];
        for (key, focused, expected) in cases {
            assert_eq!(action_of_key(key, focused), expected, "{key} {focused:?}");
        }
    }

    #[test]
    fn no_key_shows_the_answer_of_a_lesson_too_early() {
        let play = || Action::Time(TimeAction::PlayPause);
        assert_eq!(action_in_lesson(play(), true), None);
        assert_eq!(action_in_lesson(play(), false), Some(play()));
        assert_eq!(action_in_lesson(Action::Time(TimeAction::NextEvent), true), Some(Action::Lesson(LessonAction::Forward)));
    }
}
