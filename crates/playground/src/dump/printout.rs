//! Recognises what people paste in place of a dump, and answers with the right command.

use super::COMMAND;
use rollscope_api::hint::Hint;
use rollscope_words::key;

/// Returns why a text has no Deployment, with the command that prints one.
pub fn why_empty(text: &str) -> Hint {
    let is_empty_list = ["items: []", "\"items\": []", "No resources found"].iter().any(|words| text.contains(words));
    let english = match printout(text) {
        Some(english) => english,
        None if text.trim().is_empty() => key("there is no text: give the output of `{}`"),
        None if text.contains("progressDeadlineSeconds") => key("no Deployment could be read: give the whole output of `{}`"),
        None if text.trim_start().starts_with("Error from server") => {
            key("this is only an error: leave the kinds that it names out of `{}`")
        }
        None if is_empty_list || text.contains("metadata") => key("there is no Deployment in it: run `{} -n NAMESPACE`"),
        None => key("this is not the YAML or JSON of a cluster's objects: run `{}`"),
    };
    Hint::new(english, &[&COMMAND])
}

/// Returns the answer to a table or the output of `describe`, with a placeholder for the command.
pub(crate) fn printout(text: &str) -> Option<&'static str> {
    let lines = || text.lines().take(200).map(str::trim);
    let is_heading = |line: &str| {
        let is_capitals = !line.contains(char::is_lowercase) && line.contains("  ");
        is_capitals && ["NAME ", "NAMESPACE ", "LAST SEEN ", "REVISION "].iter().any(|first| line.starts_with(first))
    };
    let has = |label: &str| lines().any(|line| line.starts_with(label));
    if has("Name:  ") && (has("Namespace:  ") || has("Labels:  ")) {
        Some(key("this is the output of `kubectl describe`, which leaves out too much: run `{}`"))
    } else {
        lines().any(is_heading).then_some(key("this is one of kubectl's tables, which leaves out too much: run `{}`"))
    }
}
